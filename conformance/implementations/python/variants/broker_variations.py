"""Permitted variations of the example broker (`broker.py --vary NAME`). The suite must accept each of them.

spec/histories.md says why they are permitted. They can be combined, and are applied in the order of VARIATIONS.
"""

import json
import random
from collections import deque
from dataclasses import replace
from typing import Any, Callable

from variants.broker_change import Change, Replacement, count, then, when
from variants.route_cache import RouteCache, caching
from conversations import Broker, Copy, Decision, Inbox, Message, Side
from network import SECOND, Instant, Json, Route, read_instant, same_identifier, write_instant

FAILED_ATTEMPTS = ("delay", "unreachable", "no-answer", "denies")


def renamed(old: str, new: str, part: str | None = None, **members: str) -> Replacement:
    """Logs another step in place of `old`, with other members if any are given."""
    return when(lambda broker, copy, what: what == old and part in (None, copy.part),
                lambda broker, log, copy, what, **logged: log(copy, new, **(members or logged)))


def omitted(*steps: str) -> Replacement:
    return when(lambda broker, copy, what: what in steps)


def is_slow(broker: Broker, copy: Copy) -> bool:
    """Only a logged attempt postpones a deadline, so a broker that retries late has to log them all."""
    return max(broker.match_interval(copy), broker.resend_interval(copy) or 0) > 90 * SECOND


def omit_failed_retry(broker: Broker, attempt: Callable[..., None], copy: Copy, **options: bool) -> None:
    is_retry, start = copy.part == "message" and copy in broker.waiting, len(broker.history)
    attempt(copy, **options)
    if is_retry and not is_slow(broker, copy) and all(step["what"] in FAILED_ATTEMPTS for step in broker.history[start:]):
        del broker.history[start:]


def log_each_failure_once(broker: Broker, log: Callable[..., None], copy: Copy, what: str, **members: str) -> None:
    logged = vars(copy).setdefault("logged_failures", [])
    if what not in FAILED_ATTEMPTS or is_slow(broker, copy):
        logged.clear()
    elif (what, members) in logged:
        return
    logged.append((what, members))
    log(copy, what, **members)


def move_delay(is_kept: bool) -> Replacement:
    """Removes the delay that was logged for a route request, or moves it behind the request."""
    def request_route(broker: Broker, request: Callable[[Copy], None], copy: Copy) -> None:
        delay = {"at": write_instant(broker.now), "instance": copy.instance.name, "message": copy.message.name, "what": "delay"}
        removed = [broker.history.pop()] if broker.history[-1:] == [delay] else []
        request(copy)
        if is_kept:
            broker.history += removed
    return request_route


def query_until_a_claim(broker: Broker, query: Callable[..., list[str]], copy: Copy, route: Route, addresses: list[str]) -> list[str]:
    return next(([address] for address in addresses if query(copy, route, [address])), [])


def forget_mirrors(broker: Broker, event: Json) -> None:
    broker.mirrors = {key: state for key, state in broker.mirrors.items() if key[0].name != event["instance"]}


def holds_another_copy(broker: Broker, copy: Copy, *_: Any) -> bool:
    def key(one: Copy) -> tuple[object, ...]:
        return one.message, one.relay, one.part, one.identifier, one.recipient
    return copy.origin is None and any(key(other) == key(copy) for other in broker.waiting if other is not copy)


def is_second_arrival(broker: Broker, copy: Copy, *_: Any) -> bool:
    return copy.part == "message" and copy not in broker.waiting and holds_another_copy(broker, copy)


def discarded(because: str) -> Replacement:
    """Discards the copy. The result tells the caller of Broker.transmit not to retry."""
    def discard(broker: Broker, _: Any, copy: Copy, *given: Any) -> bool:
        broker.log(copy, "discard", because=because)
        return True
    return discard


def is_first_at_forwarder(broker: Broker, copy: Copy, *_: Any) -> bool:
    """The memory is full for 90 seconds after the forwarder gets its first copy."""
    return (copy.origin is None and count(copy.message, f"{copy.part} at {copy.instance.name}") == 1
            and broker.now <= vars(copy.instance).setdefault("full_since", broker.now) + 90 * SECOND)


def is_early(broker: Broker, copy: Copy, side: Side) -> bool:
    return copy.origin is None and copy.message.sequence > broker.inbox(side, copy.message.sender).next_sequence


def discard_early(broker: Broker, _: Any, copy: Copy, side: Side) -> None:
    """A discarded message does not make its database a target."""
    broker.log(copy, "discard", because="out of sequence")
    if side.role == "target" and not any(side in message.recipients for message in broker.messages.values()):
        copy.conversation.targets.remove(side)


def is_second_targets_reply(broker: Broker, copy: Copy, side: Side) -> bool:
    identifier = copy.message.sender.identifier
    return (side.role == "initiator" and copy.conversation.is_pinned and identifier is not None
            and not same_identifier(identifier, copy.conversation.to_identifier))


def refuse_reply(broker: Broker, _: Any, copy: Copy, side: Side) -> None:
    broker.log(copy, "refuse", identifier=copy.message.sender.identifier or "")
    broker.end(copy.message.sender)


def acknowledge_with_message(broker: Broker, transmit: Callable[..., bool], copy: Copy, *given: Any) -> bool:
    has_left = transmit(copy, *given)
    if has_left and copy.is_queued and broker.history[-1]["what"] == "send" and broker.parameters.acknowledgements == "at-once":
        received = [one for one in broker.messages.values() if copy.message.sender in one.recipients]
        if received:
            Broker.acknowledge(broker, received[-1], copy.message.sender)
    return has_left


def retry_failed_attempts_now(broker: Broker, event: Json) -> None:
    for copy in broker.waiting:
        if vars(copy).get("retry_at") == broker.waiting[copy] is not None:
            broker.wait(copy, broker.now)


def add_latency(broker: Broker, run: Callable[[], list[Json]]) -> list[Json]:
    return [step | {"at": write_instant(read_instant(step["at"]) + SECOND // 5)} for step in run()]


def breaks_connection(event: Json, ends: set[str]) -> bool:
    if event["event"] == "link-down":
        return {event["from"], event["to"]} == ends
    return event["event"] == "instance-down" and event["instance"] in ends


def lose_in_flight(broker: Broker, transmit: Callable[..., bool], copy: Copy, *given: Any) -> bool:
    before = len(broker.in_transit)
    has_left = transmit(copy, *given)
    if len(broker.in_transit) > before:
        ends = {copy.instance.name, broker.in_transit[before].instance.name}
        upcoming = broker.events[vars(broker).get("applied_events", 0):]
        if any(breaks_connection(one, ends) and read_instant(one["at"]) <= broker.now + SECOND for one in upcoming):
            del broker.in_transit[before]
    return has_left


def late(broker: Broker, interval: Callable[[Copy], int | None], copy: Copy) -> int | None:
    due = interval(copy)
    return due and due + 80 * SECOND


def after_20_seconds(broker: Broker) -> Instant:
    """A step that is owed must still come before the history ends."""
    return min(broker.now + 20 * SECOND, read_instant(broker.events[-1]["at"]))


def acknowledge_late(broker: Broker, acknowledge: Callable[[Message, Side], None], message: Message, recipient: Side) -> None:
    before = len(broker.in_transit)
    acknowledge(message, recipient)
    if len(broker.in_transit) > before:
        broker.wait(broker.in_transit.pop(), after_20_seconds(broker))


def note_covered(broker: Broker, attempt: Callable[..., None], copy: Copy, **options: bool) -> None:
    """An acknowledgement covers the messages that its database has when it leaves."""
    if copy.part == "acknowledgement" and copy.origin:
        vars(copy)["covered"] = [one for one in copy.message.sender.unacknowledged if copy.recipient in one.recipients]
    attempt(copy, **options)


def pass_covered_on(broker: Broker, transmit: Callable[..., bool], copy: Copy, *given: Any) -> bool:
    before = len(broker.in_transit)
    has_left = transmit(copy, *given)
    if len(broker.in_transit) > before:
        vars(broker.in_transit[before])["covered"] = vars(copy).get("covered")
    return has_left


def acknowledge_covered(broker: Broker, receive: Callable[[Copy], None], copy: Copy) -> None:
    """Logs the covered messages in the order of their sequence numbers, around the acknowledgement's own step."""
    def acknowledge(messages: list[Message]) -> None:
        for message in messages:
            broker.log(replace(copy, message=message), "acknowledge")
            broker.dequeue(message)

    assert copy.recipient
    identifier, sender = copy.recipient.identifier, copy.message.sender
    is_second = (sender.role == "initiator" and copy.conversation.is_pinned and identifier is not None
                 and not same_identifier(identifier, copy.conversation.to_identifier))
    covered = [] if is_second else vars(copy)["covered"]
    acknowledge([one for one in sender.unacknowledged if one in covered and one.sequence < copy.message.sequence])
    receive(copy)
    acknowledge([one for one in sender.unacknowledged if one in covered])


CUMULATIVE: dict[str, Replacement] = {"attempt": note_covered, "transmit": pass_covered_on, "receive_acknowledgement": acknowledge_covered}


def acknowledge_together(broker: Broker, acknowledge: Callable[[Message, Side], None], message: Message, recipient: Side) -> None:
    if not any(one.part == "acknowledgement" and one.origin and one.recipient is recipient and one.message.sender is message.sender
               for one in broker.waiting):
        acknowledge_late(broker, acknowledge, message, recipient)


def release_late(broker: Broker, _: Any, copy: Copy, side: Side, inbox: Inbox) -> None:
    """Delivers one message. A copy with the part "held" is the timer for the next one."""
    if copy.message.sequence != inbox.next_sequence:
        return
    broker.log(replace(copy, part="message"), "deliver", database=side.database.name)
    del inbox.held[inbox.next_sequence]
    inbox.next_sequence += 1
    if message := inbox.held.get(inbox.next_sequence):
        broker.wait(Copy(message, "held", side.database, recipient=side), after_20_seconds(broker))


def is_held(broker: Broker, copy: Copy, *_: Any) -> bool:
    return copy.part == "held"


def release_held(broker: Broker, _: Any, copy: Copy) -> None:
    del broker.waiting[copy]
    if copy.recipient and not copy.recipient.has_ended and not broker.is_expired(copy):
        broker.release(copy, copy.recipient, broker.inbox(copy.recipient, copy.message.sender))


def is_outside_window(broker: Broker, copy: Copy) -> bool:
    oldest = next(iter(copy.message.sender.unacknowledged), copy.message)
    return copy.message.sequence >= oldest.sequence + 16


def wait_for_window(broker: Broker, _: Any, copy: Copy) -> None:
    vars(broker).setdefault("outside_window", {}).setdefault(copy.message.sender, deque()).append(copy)
    broker.wait(copy, None)


def open_windows(broker: Broker, settle: Callable[[], None]) -> None:
    settle()
    queues = vars(broker).get("outside_window", {}).values()
    while queue := next((one for one in queues if one and not is_outside_window(broker, one[0])), None):
        copy = queue.popleft()
        if copy.message in copy.message.sender.unacknowledged:
            broker.start(copy)
            settle()


def exceeds_bounds(broker: Broker, copy: Copy, *_: Any) -> bool:
    """Whether an instance that cannot pass the message on has no room for it, or has kept it for too long."""
    if copy.origin or copy.part != "message":
        return False
    kept = sum(one.relay is copy.relay and one.part == "message" for one in broker.waiting)
    return kept >= 8 or broker.now > vars(copy).setdefault("kept_since", broker.now) + 200 * SECOND


def track_failures(broker: Broker, transmit: Callable[..., bool], copy: Copy, outcome: Json, *given: Any) -> bool:
    """Each failure doubles the time until the instance connects to that address again, up to 30 seconds."""
    backoffs, connection = vars(broker).setdefault("backoffs", {}), (copy.instance, outcome["address"])
    pause, until = backoffs.pop(connection, (SECOND, broker.now))
    has_left = transmit(copy, outcome, *given)
    if not has_left:
        backoffs[connection] = (pause, until) if broker.now < until else (min(2 * pause, 30 * SECOND), broker.now + pause)
        vars(copy)["reconnect_at"] = backoffs[connection][1]
    return has_left


def retry_at_reconnect(broker: Broker, copy: Copy) -> None:
    if broker.waiting.get(copy) is not None:
        broker.wait(copy, vars(copy)["reconnect_at"])


def fail_during_backoff(broker: Broker, transmit: Callable[..., bool], copy: Copy, outcome: Json, *given: Any) -> bool:
    _, until = vars(broker).get("backoffs", {}).get((copy.instance, outcome["address"]), (0, broker.now))
    if broker.now < until and "mirror_address" not in outcome:
        broker.log(copy, "unreachable", address=outcome["address"])
        return False
    return track_failures(broker, transmit, copy, outcome, *given)


def random_variations(seed: int, timeline: Json) -> list[str]:
    """One variation for a quarter of the timelines, and a combination for the others."""
    dice = random.Random(f"{seed} {json.dumps(timeline, sort_keys=True)}")
    return dice.sample(list(VARIATIONS), dice.choice([1, 4, 10, 20]))


def decide_without_listeners(broker: Broker, decide: Callable[[Copy], Decision], copy: Copy) -> Decision:
    decision = decide(copy)
    decision.instance.addresses = copy.instance.own_addresses
    return decision


VARIATIONS = {
    # Timing
    "retries-early": Change("Every wait lasts at most seven seconds.",
                            resend_interval=lambda broker, interval, copy: interval(copy) and min(interval(copy), 7 * SECOND),
                            match_interval=lambda broker, interval, copy: min(interval(copy), 7 * SECOND)),
    "retries-late": Change("Every retry comes 80 seconds after it is due.", resend_interval=late, match_interval=late),
    "retries-every-minute": Change("The resend interval is always a minute.",
                                   resend_interval=lambda broker, interval, copy: interval(copy) and 60 * SECOND),
    "retries-on-reconnect": Change("Failed attempts are retried as soon as a link or an instance is up.",
                                   retry_later=then(lambda broker, copy: setattr(copy, "retry_at", broker.waiting.get(copy))),
                                   resend_later=then(lambda broker, copy: setattr(copy, "retry_at", None)),
                                   on_link_up=then(retry_failed_attempts_now), on_instance_up=then(retry_failed_attempts_now)),
    "backs-off": Change("All failed attempts on a connection are retried together, after a growing pause.",
                        transmit=track_failures, retry_later=then(retry_at_reconnect)),
    "send-window": Change("A message waits while one 16 places before it is unacknowledged.",
                          start=when(is_outside_window, wait_for_window), settle=open_windows),
    "acknowledges-late": Change("An acknowledgement leaves after 20 seconds.", acknowledge=acknowledge_late),
    "acknowledges-after-the-lifetime": Change("A side still acknowledges when the conversation has expired.",
                                              is_expired=when(lambda broker, copy: copy.part == "acknowledgement", lambda *_: False)),
    "releases-late": Change("A held message is delivered 20 seconds after its predecessor.", release=release_late,
                            attempt=when(is_held, release_held), is_stored=when(is_held, lambda *_: True)),
    "latency": Change("Every step is logged 200 ms late.", run=add_latency),

    # Forwarders and acknowledgements
    "merges-copies": Change("A forwarder keeps only one copy of a message.", wait=when(holds_another_copy)),
    "merges-copies-silently": Change("An instance that holds a copy does not log the arrival of another.", attempt=when(is_second_arrival)),
    "retries-acknowledgements": Change("An acknowledgement that could not be passed on is retried.",
                                       retry_later=when(lambda broker, copy: copy.part == "acknowledgement" and not copy.origin,
                                                        lambda broker, _, copy: broker.wait(copy, broker.now + 30 * SECOND))),
    "forwarder-runs-out-of-memory": Change("For 90 seconds, a forwarder discards the first copy of everything.",
                                           transmit=when(is_first_at_forwarder, discarded("memory"))),
    "forwarder-gives-up": Change("A forwarder discards a copy that it cannot pass on.",
                                 retry_later=when(lambda broker, copy: copy.origin is None, discarded("send error"))),
    "bounded-forwarder": Change("An instance keeps at most eight messages in transit, each for 200 seconds.",
                                delay=when(exceeds_bounds, discarded("full or too old")),
                                retry_later=when(exceeds_bounds, discarded("full or too old"))),
    "messages-carry-acknowledgements": Change("Each message also acknowledges the last one that its sender received.",
                                              transmit=acknowledge_with_message),
    "acknowledges-cumulatively": Change("An acknowledgement covers every message that had arrived when it left.", **CUMULATIVE),
    "acknowledges-together": Change("One acknowledgement is sent for all messages that arrive within 20 seconds.",
                                    acknowledge=acknowledge_together, **CUMULATIVE),
    "refused-target-continues": Change("The error for a refused target is lost, so that target keeps sending.",
                                       reject_second_target=when(lambda broker, *_: broker.profile["second-acknowledgement"] == "refused",
                                                                 lambda broker, _, copy, target, identifier:
                                                                 broker.log(copy, "refuse", identifier=identifier))),

    # Routing
    "caches-routes": caching(RouteCache),
    "sends-to-its-listener": Change("A listener is not among an instance's own addresses.", decide=decide_without_listeners),

    # Network
    "lossy-network": Change("A copy is lost if its link, its sender or its receiver fails within a second after it left.",
                            apply=then(lambda broker, event: count(broker, "applied_events")), transmit=lose_in_flight),

    # Arrival
    "discards-early-messages": Change("A message that arrives out of order is discarded.", receive=when(is_early, discard_early)),
    "discards-second-reply": Change("A pinned initiator discards the replies of other targets.",
                                    receive=when(is_second_targets_reply, discarded("another target"))),
    "refuses-second-reply": Change("A pinned initiator refuses another target that replies.",
                                   receive=when(is_second_targets_reply, refuse_reply)),

    # Mirrored routes
    "queries-the-mirror-first": Change("The partners are queried in reverse order.",
                                       query=lambda broker, query, copy, route, addresses: query(copy, route, addresses[::-1])),
    "stops-at-the-first-claim": Change("The second partner is not queried if the first claims the role.", query=query_until_a_claim),
    "queries-twice": Change("Each retry queries the lost principal an extra time.",
                            mirror_6=lambda broker, retry, copy, route, principal, mirror:
                            principal if broker.query(copy, route, [principal]) else retry(copy, route, principal, mirror)),
    "confirms-the-principal": Change("The known principal is queried before every message.",
                                     mirror_3=lambda broker, _, copy, route, principal:
                                     principal if broker.query(copy, route, [principal]) else None),
    "forgets-mirrors-at-restart": Change("An instance queries both partners again after it restarts.",
                                         on_instance_down=then(forget_mirrors)),

    # Logging
    "logs-each-failure-once": Change("A retry that fails like an earlier one is not logged.", log=log_each_failure_once),
    "omits-failed-retries": Change("No retry that fails is logged.", attempt=omit_failed_retry),
    "omits-hold": Change("A held message is logged only when it is delivered.", log=omitted("hold")),
    "omits-duplicate": Change("Duplicates are not logged.", log=omitted("duplicate")),
    "omits-repeated-acknowledgements": Change("Only the first acknowledgement of a message is logged when it arrives.",
                                              log=when(lambda broker, copy, what: what == "acknowledge"
                                                       and copy.message not in copy.message.sender.unacknowledged)),
    "omits-error": Change("A send on an ended conversation is not logged.",
                          log=when(lambda broker, copy, what: what == "error" and copy.part == "message"
                                   and copy.message not in copy.message.sender.unacknowledged)),
    "acknowledges-after-pinning": Change("The first acknowledgement is logged as both pin and acknowledge.",
                                         pin=then(lambda broker, copy, identifier: broker.log(copy, "acknowledge"))),
    "requests-before-delay": Change("A route request is logged before its delay.", request_route=move_delay(is_kept=True)),
    "request-replaces-delay": Change("A route request is logged in place of its delay.", request_route=move_delay(is_kept=False)),
    "no-answer-for-unreachable": Change("A failed attempt is logged as no-answer.", log=renamed("unreachable", "no-answer")),
    "unreachable-for-no-answer": Change("An unanswered query is logged as unreachable.", log=renamed("no-answer", "unreachable")),
    "discard-for-drop": Change("A dropped copy is logged as discard.", log=renamed("drop", "discard", because="no route")),
    "drop-for-discard": Change("A discarded copy is logged as drop.",
                               log=when(lambda broker, copy, what: what == "discard",
                                        lambda broker, log, copy, what, **members: log(copy, "drop"))),
    "drop-for-stray": Change("A stray copy is logged as drop.",
                             log=when(lambda broker, copy, what: what == "stray",
                                      lambda broker, log, copy, what, **members: log(copy, "drop"))),
    "error-for-expire": Change("An expired message is logged as error.", log=renamed("expire", "error")),
    "own-reasons": Change("The reason for a discard is free text.", log=renamed("discard", "discard", because="TTL exceeded")),
}

# These are permitted only with `--network-timeout 30`.
SLOW_NETWORK_VARIATIONS = {
    "fails-during-backoff": Change("After a failure, attempts fail for up to 30 seconds without a new connection.",
                                   transmit=fail_during_backoff),
}
