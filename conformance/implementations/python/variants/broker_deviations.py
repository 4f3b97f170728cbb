"""Bugs planted in the example broker (`broker.py --deviate NAME`). The suite must report each of them.

Each bug lists the rules that it breaks. None of them is a reading or a granted choice.
"""

from dataclasses import replace
from typing import Any, Callable, NamedTuple

import router
from variants.broker_change import Change, Replacement, count, skip, then, when
from conversations import Broker, Copy, Decision, Inbox, Message, MirrorState, Side
from network import SECOND, Instant, Json, Route, read_instant


class Deviation(NamedTuple):
    rules: list[str]
    change: Change


DEVIATIONS: dict[str, Deviation] = {}


def bug(name: str, rules: str, what: str, **replacements: Replacement) -> None:
    assert name not in DEVIATIONS, name
    DEVIATIONS[name] = Deviation(rules.split(), Change(what, **replacements))


def returns(value: Any) -> Replacement:
    return lambda *given, **named: value


def sides_at(broker: Broker, event: Json) -> list[Side]:
    """The sides in the databases of the event's instance."""
    databases = broker.network.instances[event["instance"]].databases.values()
    return [side for one in broker.conversations.values() for side in (one.initiator, *one.targets) if side.database in databases]


def is_later(broker: Broker, copy: Copy, *_: Any) -> bool:
    return copy.message.sequence > 0


def is_reply(broker: Broker, copy: Copy, *_: Any) -> bool:
    return copy.message.sender.role == "target"


def is_in_transit(broker: Broker, copy: Copy, *_: Any) -> bool:
    return copy.origin is None


def is_acknowledgement(broker: Broker, copy: Copy, *_: Any) -> bool:
    return copy.part == "acknowledgement"


def is_reply_itself(broker: Broker, copy: Copy, *_: Any) -> bool:
    return copy.part == "message" and is_reply(broker, copy)


def doubling(name: str, first_seconds: int) -> Replacement:
    return lambda broker, _, copy: first_seconds * SECOND * 2 ** (count(copy, name) - 1)


def unbounded_backoff(broker: Broker, interval: Callable[[Copy], int | None], copy: Copy) -> int | None:
    return interval(copy) and broker.parameters.resend_after[0] * SECOND * 2 ** (copy.attempts - 1)


# ---- Resending and retrying at the sender ----

def dequeue_all(broker: Broker, dequeue: Callable[[Message], None], message: Message) -> None:
    for other in list(message.sender.unacknowledged):
        dequeue(other)


def forget_queue(broker: Broker, event: Json) -> None:
    for side in sides_at(broker, event):
        for message in list(side.unacknowledged):
            broker.dequeue(message)


def decide_on_first_tables(broker: Broker, decide: Callable[[Copy], router.Decision], copy: Copy) -> router.Decision:
    decision = decide(copy)
    for database in decision.instance.databases:
        database.routes = vars(copy).setdefault("first_tables", {}).setdefault(database.name, list(database.routes))
    return decision


bug("never-resends", "ACK-1", "An unacknowledged message is not resent.", resend_later=skip)
bug("resends-only-once", "ACK-1", "A message is resent only once.", resend_later=when(lambda broker, copy: copy.attempts > 1))
bug("resends-five-times", "ACK-1", "Resending stops after the last listed interval.",
    resend_later=when(lambda broker, copy: copy.attempts > 5))
bug("resends-only-the-first-message", "ACK-1", "Only the first message of a side is resent.", resend_later=when(is_later))
bug("resends-only-the-newest-message", "ACK-1", "A side has one resend timer, for its newest message.",
    resend_later=when(lambda broker, copy: copy.message.sequence + 1 < copy.message.sender.messages_sent))
bug("never-resends-replies", "ACK-1", "The target does not resend.", resend_later=when(is_reply))
bug("resends-without-a-ceiling", "ACK-1 MIRROR-6", "The resend interval doubles forever.", resend_interval=unbounded_backoff)
bug("resends-after-acknowledgement", "ACK-1", "An acknowledged message stays in the transmission queue.", dequeue=skip)
bug("acknowledgement-clears-the-queue", "ACK-1 DELAY-1", "One acknowledgement counts for all messages of the side.", dequeue=dequeue_all)
bug("never-retries", "ACK-1 MIRROR-6", "The sender gives up if the address is unreachable.",
    retry_later=when(lambda broker, copy: copy.is_queued))
bug("retries-only-once", "ACK-1 MIRROR-6", "The sender retries a failed attempt only once.",
    retry_later=when(lambda broker, copy: copy.is_queued and copy.attempts > 1))
bug("retries-only-the-first-message", "ACK-1 MIRROR-6", "The sender retries only its first message.",
    retry_later=when(lambda broker, copy: copy.is_queued and is_later(broker, copy)))
bug("never-retries-replies", "ACK-1 MIRROR-6", "The target gives up if the address is unreachable.",
    retry_later=when(lambda broker, copy: copy.is_queued and is_reply(broker, copy)))
bug("retries-with-old-routes", "ACK-1 MATCH-1 MATCH-2 MATCH-7", "Every attempt uses the routes that the first one saw.",
    decide=decide_on_first_tables)
bug("queue-lost-at-restart", "ACK-1 DELAY-1", "The transmission queue is lost when the instance goes down.",
    on_instance_down=then(forget_queue))
bug("delayed-messages-lost-at-restart", "DELAY-1", "Delayed messages are lost when their sender goes down.",
    is_stored=when(lambda broker, copy: copy.is_delayed, returns(False)))
bug("queue-lost-at-failover", "ACK-1", "The transmission queue does not fail over with its database.", on_mirror_role=then(forget_queue))
bug("queue-lost-at-move", "ACK-1 DELAY-1 DYNAMIC-1", "The transmission queue does not move with its database.",
    on_database_moved=then(lambda broker, event: forget_queue(broker, {"instance": event["to"]})))


# ---- Acknowledgements and pinning ----

def unpin(broker: Broker, event: Json) -> None:
    for side in sides_at(broker, event):
        if side.role == "initiator" and side.conversation.is_pinned:
            side.conversation.to_identifier = None


def pin_all(broker: Broker, copy: Copy, identifier: str) -> None:
    for dialog, _ in broker.dialogs.values():
        dialog["to_broker_instance"] = identifier


def acknowledge_once(broker: Broker, message: Message, recipient: Side) -> bool:
    return broker.parameters.acknowledgements == "at-once" and count(message, "acknowledgements") > 1


def acknowledge_all(broker: Broker, copy: Copy) -> None:
    for message in list(copy.message.sender.unacknowledged):
        broker.log(replace(copy, message=message), "acknowledge")
        broker.dequeue(message)


def acknowledge_at_forwarder(broker: Broker, copy: Copy, outcome: Json, decision: router.Decision) -> None:
    if copy.part == "message" and not copy.is_queued:
        broker.dequeue(copy.message)


bug("never-acknowledges", "ACK-1 ORDER-1", "No message is acknowledged.", acknowledge=skip)
bug("acknowledges-only-the-first-message", "ACK-1 ORDER-1", "Later messages are not acknowledged.",
    acknowledge=when(lambda broker, message, recipient: message.sequence > 0))
bug("never-acknowledges-replies", "ACK-1 ORDER-1", "The initiator does not acknowledge.",
    acknowledge=when(lambda broker, message, recipient: recipient.role == "initiator"))
bug("never-acknowledges-duplicates", "ACK-1 ORDER-1", "A duplicate is not acknowledged again.", acknowledge=when(acknowledge_once))
bug("never-acknowledges-held-messages", "ACK-1 ORDER-1", "A message that arrives out of order is not acknowledged.",
    acknowledge=when(lambda broker, message, recipient: message.sequence in broker.inbox(recipient, message.sender).held))
bug("pin-is-not-used", "ACK-1", "Messages do not carry the pinned identifier.",
    target_identifier=when(lambda broker, copy: copy.is_from_initiator and copy.conversation.is_pinned, returns(None)))
bug("retries-are-not-pinned", "ACK-1", "Only a first attempt carries the pinned identifier.",
    target_identifier=when(lambda broker, copy: copy.is_from_initiator and copy.conversation.is_pinned and copy.attempts, returns(None)))
bug("pin-lost-at-restart", "ACK-1", "The initiator forgets the pinned identifier when it goes down.", on_instance_down=then(unpin))
bug("pin-lost-at-failover", "ACK-1", "The pinned identifier does not fail over with the initiator.", on_mirror_role=then(unpin))
bug("pin-lost-at-move", "ACK-1", "The pinned identifier does not move with the initiator.",
    on_database_moved=then(lambda broker, event: unpin(broker, {"instance": event["to"]})))
bug("pin-is-shared", "MATCH-2 MATCH-3", "New conversations use the identifier that another one pinned.", pin=then(pin_all))
bug("last-acknowledgement-pins", "ACK-1", "A second target's acknowledgement replaces the pinned identifier.",
    reject_second_target=lambda broker, _, copy, target, identifier: broker.pin(copy, identifier))
bug("acknowledgement-covers-everything", "ACK-1", "An acknowledgement also covers messages that have not arrived.",
    receive_acknowledgement=then(acknowledge_all))
bug("forwarder-acknowledges", "ACK-1", "A message counts as acknowledged once a forwarder has it.", transmit=then(acknowledge_at_forwarder))


# ---- Order ----

def deliver_held(broker: Broker, _: Any, copy: Copy, side: Side, inbox: Inbox) -> None:
    broker.log(copy, "deliver", database=side.database.name)


def release_in(order: Callable[[list[Message]], list[Message]]) -> Replacement:
    """Delivers the due messages after `order` has reordered or filtered them."""
    def release(broker: Broker, _: Any, copy: Copy, side: Side, inbox: Inbox) -> None:
        due = []
        while inbox.next_sequence in inbox.held:
            due.append(inbox.held.pop(inbox.next_sequence))
            inbox.next_sequence += 1
        for message in order(due):
            broker.log(replace(copy, message=message), "deliver", database=side.database.name)
    return release


def forget_inboxes(broker: Broker, event: Json) -> None:
    for side in sides_at(broker, event):
        side.inboxes.clear()


def forget_held(broker: Broker, event: Json) -> None:
    for side in sides_at(broker, event):
        for inbox in side.inboxes.values():
            inbox.held.clear()


def renaming(old: str, new: str, condition: Callable[..., bool] = lambda broker, copy: True) -> Replacement:
    return when(lambda broker, copy, what: what == old and condition(broker, copy),
                lambda broker, log, copy, what, **members: log(copy, new, **members))


bug("delivers-duplicates", "ORDER-1", "A duplicate is delivered again.", log=renaming("duplicate", "deliver"))
bug("delivers-later-duplicates", "ORDER-1", "Only duplicates of the first message are recognized.",
    log=renaming("duplicate", "deliver", is_later))
bug("delivers-duplicate-replies", "ORDER-1", "The initiator does not recognize duplicates.", log=renaming("duplicate", "deliver", is_reply))
bug("delivers-on-arrival", "ORDER-1", "Messages are delivered in the order in which they arrive.", release=deliver_held)
bug("delivers-replies-on-arrival", "ORDER-1", "The initiator does not restore the order.", release=when(is_reply, deliver_held))
bug("releases-in-reverse", "ORDER-1", "Held messages are delivered newest first.", release=release_in(lambda due: due[::-1]))
bug("never-releases", "ORDER-1", "Held messages are never delivered.", release=release_in(lambda due: due[:1]))
bug("releases-only-one", "ORDER-1", "An arrival releases at most one held message.", release=release_in(lambda due: due[:2]))
bug("sequence-is-shared", "ORDER-1", "All conversations of a database share one sequence.",
    inbox=lambda broker, _, side, sender: vars(side.database).setdefault("inbox", Inbox()))
bug("sequence-lost-at-restart", "ORDER-1", "A side forgets what it received when it goes down.", on_instance_down=then(forget_inboxes))
bug("sequence-lost-at-failover", "ORDER-1", "The new principal does not know what was received.", on_mirror_role=then(forget_inboxes))
bug("early-messages-vanish", "ACK-1 FORWARD-2", "A message that arrives out of order is lost without a step.",
    receive=when(lambda broker, copy, side: copy.message.sequence > broker.inbox(side, copy.message.sender).next_sequence))
bug("held-messages-lost-at-restart", "ORDER-1", "Held messages are kept only in memory.", on_instance_down=then(forget_held))


# ---- Delays and route expiry ----

def never_matched(broker: Broker, wait_for_match: Callable[..., None], copy: Copy, until: Instant) -> None:
    wait_for_match(copy, None)


def ignore_lifetimes(broker: Broker, decide: Callable[[Copy], router.Decision], copy: Copy) -> router.Decision:
    decision = decide(copy)
    vars(decision)["expiry_1"] = lambda routes: routes
    return decision


bug("never-matches-again", "DELAY-1 DYNAMIC-1", "A delayed message has no timeout.", wait_for_match=never_matched)
bug("matches-again-only-once", "DELAY-1 DYNAMIC-1", "A message that is delayed a second time has no timeout.",
    wait_for_match=when(lambda broker, copy, until: count(copy, "delays") > 1, never_matched))
bug("matches-only-the-first-message-again", "DELAY-1", "Only the first message of a side has a timeout.",
    wait_for_match=when(is_later, never_matched))
bug("never-matches-replies-again", "DELAY-1", "A delayed reply has no timeout.", wait_for_match=when(is_reply, never_matched))
bug("matches-again-without-a-ceiling", "DELAY-1 DYNAMIC-1", "The timeout doubles forever.",
    match_interval=when(lambda broker, copy: not copy.attempts, doubling("timeouts", 60)))
bug("routes-never-expire", "EXPIRY-1", "The lifetime of a route is ignored.", decide=ignore_lifetimes)
bug("routes-in-msdb-never-expire", "EXPIRY-1", "The lifetime of a route is ignored for incoming messages.",
    decide=when(is_in_transit, ignore_lifetimes))
bug("return-routes-in-msdb-never-expire", "EXPIRY-1", "A forwarder ignores the lifetime of a route to the initiator.",
    decide=when(lambda broker, copy: is_in_transit(broker, copy) and not copy.is_from_initiator, ignore_lifetimes))


# ---- Dynamic routing ----

def match_without_pending(broker: Broker, decide: Callable[[Copy], router.Decision], copy: Copy) -> router.Decision:
    decision = decide(copy)
    decision.instance.pending_route_requests = []
    return decision


bug("never-requests", "DYNAMIC-1 MATCH-4", "No route is requested.", request_route=skip)
bug("requests-only-once", "DYNAMIC-1 MATCH-4", "An instance makes only one request.",
    request_route=when(lambda broker, copy: count(copy.instance, f"requests for {copy.service}") > 1))
bug("requests-while-pending", "DYNAMIC-1 MATCH-4", "A pending request does not prevent another.", decide=match_without_pending)
bug("request-end-resumes-nothing", "DYNAMIC-1", "Messages wait for their timeout after the request ends.", waiting_for_route=returns([]))
bug("request-end-resumes-one", "DYNAMIC-1", "Only the first waiting message is matched when the request ends.",
    waiting_for_route=lambda broker, waiting, instance, service: waiting(instance, service)[:1])


# ---- Forwarders and loops ----

def held(condition: Callable[[Broker, Copy], bool]) -> Replacement:
    """A forwarder loses the copies that meet the condition."""
    return when(lambda broker, copy: is_in_transit(broker, copy) and condition(broker, copy))


def forward_when_disabled(broker: Broker, decide: Callable[[Copy], router.Decision], copy: Copy) -> router.Decision:
    decision = decide(copy)
    decision.instance.is_message_forwarding_enabled = True
    return decision


def discard_at_forwarder(condition: Callable[[Broker, Copy], bool]) -> Replacement:
    def discard(broker: Broker, _: Any, copy: Copy, *given: Any) -> bool:
        broker.log(copy, "drop")
        return True
    return when(lambda broker, copy, *_: is_in_transit(broker, copy) and condition(broker, copy), discard)


def limit_on(forwards: Callable[[Copy], int]) -> Replacement:
    return lambda broker, _, copy: forwards(copy) >= broker.parameters.forward_limit


bug("forwarder-loses-messages", "FORWARD-2 MIRROR-6", "A forwarder loses a message if the next hop is down.",
    retry_later=held(lambda broker, copy: True))
bug("forwarder-retries-only-once", "FORWARD-2 MIRROR-6", "A forwarder loses a message after the second failed attempt.",
    retry_later=held(lambda broker, copy: copy.attempts > 1))
bug("forwarder-holds-only-the-first-message", "FORWARD-2 MIRROR-6", "A forwarder loses later messages if the next hop is down.",
    retry_later=held(is_later))
bug("forwarder-loses-replies", "FORWARD-2", "A forwarder loses a reply if the next hop is down.", retry_later=held(is_reply))
bug("forwarder-retries-without-a-ceiling", "FORWARD-2 MIRROR-6", "The retry interval of a forwarder doubles forever.",
    resend_interval=when(is_in_transit, doubling("retries", 4)))
bug("forwarder-loses-delayed-messages", "DELAY-1 DYNAMIC-1", "A message that is delayed in transit is lost.",
    wait_for_match=when(is_in_transit))
bug("forwarder-matches-again-only-once", "DELAY-1", "A message is lost when it is delayed in transit a second time.",
    wait_for_match=when(lambda broker, copy, until: is_in_transit(broker, copy) and count(copy, "delays") > 1))
bug("forwarder-stores-messages", "FORWARD-2", "A forwarder still has its messages after a restart.", is_stored=returns(True))
bug("forwarder-loses-acknowledgements", "FORWARD-2", "Acknowledgements are not forwarded.",
    transmit=when(lambda broker, copy, *_: copy.part == "acknowledgement" and is_in_transit(broker, copy), returns(True)))
bug("forwards-when-disabled", "FORWARD-1", "Messages are forwarded although forwarding is disabled.", decide=forward_when_disabled)
bug("forwards-acknowledgements-when-disabled", "FORWARD-1", "Acknowledgements are forwarded although forwarding is disabled.",
    decide=when(is_acknowledgement, forward_when_disabled))
bug("forwards-replies-when-disabled", "FORWARD-1", "Replies are forwarded although forwarding is disabled.",
    decide=when(is_reply_itself, forward_when_disabled))
bug("forwarder-discards-everything", "FORWARD-2", "A forwarder discards every copy.",
    transmit=discard_at_forwarder(lambda broker, copy: True))
bug("forwarder-discards-acknowledgements", "FORWARD-2", "A forwarder discards every acknowledgement.",
    transmit=discard_at_forwarder(is_acknowledgement))
bug("forwarder-discards-replies", "FORWARD-2", "A forwarder discards every reply.", transmit=discard_at_forwarder(is_reply_itself))
bug("limit-spares-acknowledgements", "LOOP-2", "An acknowledgement gets ten forwards more than the limit.",
    is_at_forward_limit=when(is_acknowledgement, limit_on(lambda copy: copy.forwards - 10)))
bug("limit-spares-replies", "LOOP-2", "A reply gets ten forwards more than the limit.",
    is_at_forward_limit=when(is_reply_itself, limit_on(lambda copy: copy.forwards - 10)))
bug("limit-is-one-too-low", "LOOP-2", "The last permitted forward is refused.",
    is_at_forward_limit=limit_on(lambda copy: copy.forwards + 1))
bug("limit-counts-failed-attempts", "LOOP-2", "A failed attempt increments the forward count.",
    is_at_forward_limit=limit_on(lambda copy: copy.forwards + copy.attempts - 1))
bug("limit-counts-all-copies", "LOOP-2", "All copies of a message share one forward count.",
    is_at_forward_limit=limit_on(lambda copy: count(copy.message, "forwards") - 1))
bug("limit-is-one-too-high", "LOOP-2", "One forward too many is permitted.", is_at_forward_limit=limit_on(lambda copy: copy.forwards - 1))
bug("limit-is-fixed", "LOOP-2", "The limit is 50, whatever the timeline says.",
    is_at_forward_limit=lambda broker, _, copy: copy.forwards >= 50)
bug("sender-ignores-lifetime", "LOOP-2", "The sender keeps trying after the conversation has expired.",
    begin=then(lambda broker, name: setattr(broker.conversations[name], "expires_at", None)))
bug("forwarder-ignores-lifetime", "LOOP-2", "A forwarder passes on an expired message.", is_expired=when(is_in_transit, returns(False)))
bug("target-ignores-lifetime", "LOOP-2", "A message that waited at the target's instance is delivered after it expires.",
    is_expired=when(lambda broker, copy: is_in_transit(broker, copy) and not copy.instance.is_forwarding_enabled, returns(False)))
bug("replies-ignore-lifetime", "LOOP-2", "A reply never expires.", is_expired=when(is_reply, returns(False)),
    wait=when(is_reply, lambda broker, _, copy, until: broker.waiting.update({copy: until})))
bug("expires-early", "LOOP-2", "A message with a lifetime expires at its first retry.",
    is_expired=lambda broker, _, copy: copy.conversation.expires_at is not None and count(copy, "checks") > 1)


# ---- Mirrored routes ----

def query_the_mirror(broker: Broker, mirror_3: Callable[..., str | None], copy: Copy, route: Route, principal: str) -> str | None:
    broker.query(copy, route, [route.mirror_address if principal == route.address else route.address])
    return mirror_3(copy, route, principal)


def retry_only(partner: int) -> Replacement:
    return lambda broker, _, copy, route, *partners: next(iter(broker.query(copy, route, [partners[partner]])), None)


def forget_failover(broker: Broker, find: Callable[..., str | None], copy: Copy, route: Route, state: MirrorState) -> str | None:
    first = state.principal
    found = find(copy, route, state)
    state.principal = first or state.principal
    return found


def reset_all(broker: Broker, *_: Any) -> None:
    broker.mirrors.clear()


def keep_mirror_state(broker: Broker, apply: Callable[[Json], None], event: Json) -> None:
    kept = dict(broker.mirrors)
    apply(event)
    broker.mirrors = kept


bug("ignores-the-mirror-address", "MIRROR-2 MIRROR-5", "A mirrored route is used like a plain one.",
    find_principal=lambda broker, _, copy, route, state: route.address)
bug("replies-ignore-the-mirror-address", "MIRROR-2 MIRROR-3 MIRROR-4 MIRROR-6", "A reply always goes to the first address.",
    find_principal=when(is_reply_itself, lambda broker, _, copy, route, state: route.address))
bug("acknowledgements-ignore-the-mirror-address", "MIRROR-2", "An acknowledgement always goes to the first address.",
    find_principal=when(is_acknowledgement, lambda broker, _, copy, route, state: route.address))
bug("knows-the-principal-without-asking", "MIRROR-2", "The principal is used without a query.",
    mirror_2=lambda broker, _, copy, route: next(
        (address for address in (route.address, route.mirror_address) if broker.answer(copy, route, address) == "claims"), None))
bug("queries-only-the-first-address", "MIRROR-2 MIRROR-6", "The mirror address is not queried before the first delivery.",
    mirror_2=lambda broker, _, copy, route: next(iter(broker.query(copy, route, [route.address])), None))
bug("queries-the-mirror", "MIRROR-3", "The mirror is queried before every message.", mirror_3=query_the_mirror)
bug("mirror-state-per-conversation", "MIRROR-3", "Each conversation queries both partners for itself.",
    mirror_state=lambda broker, shared, copy, decision:
    vars(shared(copy, decision)).setdefault("by_conversation", {}).setdefault(copy.conversation, MirrorState()))
bug("any-change-resets-mirror-state", "MIRROR-3", "Altering or dropping any route resets all mirrored routes.",
    reset_mirror_state=reset_all)
bug("forgets-the-failover", "MIRROR-3 MIRROR-4", "Every message tries the first principal first.", find_principal=forget_failover)
bug("mirror-state-survives-alter", "MIRROR-2", "Altering a route does not reset its state.", on_route_altered=keep_mirror_state)
bug("mirror-state-survives-drop", "MIRROR-2", "A new route inherits the state of a dropped one.", on_route_dropped=keep_mirror_state)
bug("stays-with-a-former-principal", "MIRROR-4 MIRROR-5", "A principal that gave up its role still gets the messages.",
    mirror_3=when(lambda broker, copy, route, principal: broker.answer(copy, route, principal) == "denies",
                  lambda broker, _, copy, route, principal: principal))
bug("fails-over-without-asking", "MIRROR-4 MIRROR-5", "The other partner is used without a query.",
    mirror_4=lambda broker, _, copy, route, mirror: mirror)
bug("sends-to-a-partner-that-denies", "MIRROR-5", "The other partner is used although it denies the role.",
    mirror_4=lambda broker, mirror_4, copy, route, mirror:
    mirror_4(copy, route, mirror) or (mirror if broker.answer(copy, route, mirror) == "denies" else None))
bug("never-retries-the-mirror", "MIRROR-6", "A retry queries only the lost principal.", mirror_6=retry_only(0))
bug("never-retries-the-principal", "MIRROR-6", "A retry queries only the mirror.", mirror_6=retry_only(1))
bug("retries-the-partners-only-once", "MIRROR-6", "The partners are not queried after the first retry.",
    mirror_6=when(lambda broker, copy, *_: count(copy, "retries") > 1))


# ---- State that is lost on a retry ----

def decide_without_route_identifier(broker: Broker, decide: Callable[[Copy], router.Decision], copy: Copy) -> router.Decision:
    profile, broker.profile = broker.profile, broker.profile | {"route-identifier": "not-carried"}
    decision = decide(copy)
    broker.profile = profile
    return decision


bug("retries-20-times", "ACK-1 MIRROR-6", "The sender gives up after 20 failed attempts.",
    retry_later=when(lambda broker, copy: copy.is_queued and copy.attempts >= 20))
bug("resends-20-times", "ACK-1", "The sender gives up after 20 resends.", resend_later=when(lambda broker, copy: copy.attempts > 20))
bug("matches-20-times", "DELAY-1", "A message that is delayed 20 times has no timeout.",
    wait_for_match=when(lambda broker, copy, until: count(copy, "delays") >= 20, never_matched))
bug("retry-loses-the-route-identifier", "MATCH-1", "Only a first attempt carries its route's identifier.",
    decide=when(lambda broker, copy: copy.attempts, decide_without_route_identifier))
bug("waiting-loses-the-identifier", "MATCH-1 REPLY-1", "A copy that waits at a forwarder loses its identifier.",
    wait=then(lambda broker, copy, until: setattr(copy, "identifier", None)))
bug("waiting-resets-the-count", "LOOP-2", "A copy that waits at a forwarder loses its forward count.",
    wait=then(lambda broker, copy, until: setattr(copy, "forwards", 0)))
bug("refused-acknowledgement-counts", "ACK-1", "A message is not resent after its acknowledgement is refused.",
    reject_second_target=then(lambda broker, copy, *_: broker.dequeue(copy.message)))


# ---- State that is kept at the wrong scope ----

def lifetime_from(start: Callable[[Broker], Instant]) -> Replacement:
    def send(broker: Broker, method: Callable[[str, Side], None], name: str, sender: Side) -> None:
        one = sender.conversation
        if (old := one.expires_at) is not None:
            one.expires_at = start(broker) + vars(one).setdefault("lifetime", old - one.begun_at)
            broker.waiting |= {copy: one.expires_at for copy, at in broker.waiting.items() if copy.conversation is one and at == old}
        method(name, sender)
    return send


def is_another_databases_request(broker: Broker, copy: Copy) -> bool:
    return copy.service not in vars(copy.origin or copy.instance).get("requested", [])


def match_with_all_pending(broker: Broker, decide: Callable[[Copy], router.Decision], copy: Copy) -> router.Decision:
    decision = decide(copy)
    decision.instance.pending_route_requests = [service for one in broker.network.instances.values() for service in one.pending_requests]
    return decision


def join_any_delay(broker: Broker, joins_delay: Callable[[Side], bool], sender: Side) -> bool:
    sender.delayed_until = next((at for copy, at in broker.waiting.items() if copy.is_delayed and copy.is_queued), None)
    return joins_delay(sender)


bug("lifetime-starts-with-the-timeline", "LOOP-2", "A lifetime counts from the timeline's first event.",
    send=lifetime_from(lambda broker: read_instant(broker.events[0]["at"])))
bug("each-message-renews-the-lifetime", "LOOP-2", "A lifetime counts from the latest message.",
    send=lifetime_from(lambda broker: broker.now))
bug("requests-per-database", "DYNAMIC-1 MATCH-4", "Each database has its own pending requests.",
    request_route=then(lambda broker, copy: vars(copy.origin or copy.instance).setdefault("requested", []).append(copy.service)),
    decide=when(is_another_databases_request, match_without_pending))
bug("requests-are-shared", "DYNAMIC-1", "A request prevents those of other instances.", decide=match_with_all_pending)
bug("mirror-state-per-name", "MIRROR-2", "Routes with the same name share their state.",
    mirror_state=lambda broker, _, copy, decision:
    broker.__dict__.setdefault("by_name", {}).setdefault(decision.chosen.name, MirrorState()))
bug("delay-is-shared", "MATCH-1 MATCH-2 MATCH-3 DYNAMIC-1", "A new message is delayed whenever another one is.",
    joins_delay=join_any_delay)


# ---- State that outlives its side ----

def acknowledge_for_removed_side(broker: Broker, event: Json) -> None:
    message = broker.messages.get(event["message"])
    if message and message.recipients:
        side = message.recipients[0]
        if side.identifier != side.database.identifier:
            broker.acknowledge(message, replace(side, has_ended=False))


bug("queue-survives-the-end", "ACK-1", "A side that has ended still sends its queued messages.",
    end=lambda broker, _, side: setattr(side, "has_ended", True))
bug("sequence-survives-a-new-identifier", "ORDER-1", "A target remembers what it received before its new identifier.",
    inbox=lambda broker, _, side, sender: vars(side.database).setdefault("inboxes", {}).setdefault(sender, Inbox()))
bug("acknowledges-after-the-end", "ACK-1", "A side that a new identifier has ended still acknowledges.",
    on_acknowledge=then(acknowledge_for_removed_side))


def decide_with_first_addresses(broker: Broker, decide: Callable[[Copy], Decision], copy: Copy) -> Decision:
    decision = decide(copy)
    decision.instance.addresses = vars(copy.instance).setdefault("first_addresses", decision.instance.addresses)
    return decision


bug("own-addresses-never-change", "MATCH-2", "An instance keeps the own addresses of its first decision.",
    decide=decide_with_first_addresses)
