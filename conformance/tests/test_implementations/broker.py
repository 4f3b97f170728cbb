#!/usr/bin/env python3
"""Answers timelines with what a network of brokers of another design does: broker.py [FAULT]

Here every instance works by itself, and everything takes some milliseconds. A mirror is asked before the principal, and who claims
first gets the message. Each target keeps the order. What is tried again is told again. Decisions are those of the Python router.
A FAULT is one of the mistakes in FAULTS, made on purpose.
"""
import copy
import heapq
import json
import random
import sys
from collections import defaultdict
from datetime import datetime, timedelta
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "implementations/python"))
import router  # noqa: E402

FAULTS = {
    "delivers-again": "a message that arrives twice is delivered twice",
    "out-of-order": "what arrives early is delivered at once",
    "to-the-mirror": "the first partner gets the message, whatever it says",
    "asks-the-mirror": "the mirror is asked for every message",
    "forgets-the-target": "an acknowledgement fixes nothing",
    "old-routes": "routes never expire",
    "forwards-always": "messages are forwarded though forwarding is off",
    "round-and-round": "the forward count has no limit",
    "new-on-failover": "the partner that takes over knows nothing of what was received",
    "gives-up": "nothing is tried again",
    "silent": "nothing is acknowledged",
}


def milliseconds(text, start):
    return round((datetime.fromisoformat(text.replace("Z", "+00:00")) - start).total_seconds() * 1000)


class Wrong(router.Decision):
    """The router's decisions with the faults that are about these."""
    fault = None

    def live(self, route, instant):
        return self.fault == "old-routes" or super().live(route, instant)

    def is_forwarding_active(self):
        return self.fault == "forwards-always" or super().is_forwarding_active()


class Message:
    def __init__(self, name, conversation, by_initiator, database, number):
        self.name, self.conversation, self.by_initiator, self.database, self.number = name, conversation, by_initiator, database, number
        self.is_acknowledged, self.sent, self.tries, self.received_by = False, 0, 0, []


class Conversation:
    def __init__(self, document, database):
        self.document, self.initiator = document, database
        self.identifier = document.get("to_broker_instance")
        self.is_pinned = self.is_over = False
        self.begun = self.initiator_identifier = None
        self.targets, self.refused = [], set()
        self.numbers, self.waits_until = defaultdict(int), {}
        self.inboxes = defaultdict(dict)  # by receiver and sender: what is held back; and the next number


class Network:
    def __init__(self, timeline, fault=None):
        self.start = datetime.fromisoformat(timeline["start"].replace("Z", "+00:00"))
        self.random, self.fault = random.Random(json.dumps(timeline["events"])), fault
        self.parameters = {"match_again_after": 60, "resend_after": [4, 8, 16, 32, 64], "forward_limit": 255,
                           "acknowledgements": "at-once"} | (timeline.get("parameters") or {})
        self.instances = {one["name"]: copy.deepcopy(one["instance"]) for one in timeline["instances"]}
        self.down, self.broken, self.pairs, self.requests = set(), set(), {}, defaultdict(set)
        self.roles, self.listeners, self.plain_roles = {}, {}, {one["name"]: one.get("mirror_role") for one in timeline["instances"]}
        self.keys, self.homes = {}, {}
        for one in timeline["instances"]:
            for mirrored in one.get("mirrored_databases") or []:
                mirrored = {"name": mirrored} if isinstance(mirrored, str) else mirrored
                self.roles[one["name"], mirrored["name"]] = mirrored.get("mirror_role") or one.get("mirror_role")
                self.listeners[one["name"], mirrored["name"]] = mirrored.get("listener")
        for name, instance in self.instances.items():
            for database in instance["databases"]:
                place = name, database["name"]
                key = ("mirrored", database["name"]) if place in self.roles else place
                self.keys[place] = key
                if key not in self.homes or (self.roles.get(place) == "principal" != self.roles.get(self.homes[key])):
                    self.homes[key] = place
        self.conversations = {one["id"]: Conversation(one, self.keys[one["instance"], one["database"]])
                              for one in timeline.get("conversations") or []}
        self.messages, self.history, self.queue, self.count, self.now = {}, [], [], 0, 0
        self.end = max([milliseconds(one["at"], self.start) for one in timeline["events"]], default=0)
        for event in timeline["events"]:
            self.at(milliseconds(event["at"], self.start), self.happen, event)

    # ---- time

    def at(self, time, what, *arguments, waits=False):
        self.count += 1
        heapq.heappush(self.queue, (time, self.count, waits, what, arguments))

    def soon(self, what, *arguments):
        self.at(self.now + self.random.randint(1, 9), what, *arguments)

    def later(self, seconds, what, *arguments):
        if self.fault != "gives-up":
            self.at(self.now + round(seconds * 1000) + self.random.randint(0, 40), what, *arguments, waits=True)

    def run(self):
        while self.queue and len(self.history) < 3000:
            time, _, waits, what, arguments = heapq.heappop(self.queue)
            if waits and time > self.end:
                continue
            self.now = max(self.now, time)
            what(*arguments)
        return self.history

    def text(self, time):
        return (self.start + timedelta(milliseconds=time)).isoformat(timespec="milliseconds").replace("+00:00", "Z")

    def tell(self, instance, message, what, part="message", **more):
        one = {"at": self.text(self.now), "instance": instance, "message": message.name, "what": what, **more}
        self.history.append(one | ({} if part == "message" else {"part": part}))

    # ---- the network

    def database(self, place):
        return next((one for one in self.instances[place[0]]["databases"] if one["name"] == place[1]), None)

    def home(self, key, last=None):
        here = (last, self.homes[key][1])
        return here if last and self.roles.get(here) == "principal" else self.homes[key]

    def identifier(self, key):
        return self.database(self.homes[key]).get("service_broker_guid")

    def answering(self, name):
        """The instance as it answers: mirrors have no broker, and listeners are with principals."""
        instance = dict(self.instances[name])
        instance["databases"] = [one | ({"is_broker_enabled": False} if self.roles.get((name, one["name"])) == "mirror" else {})
                                 for one in instance["databases"]]
        instance["addresses"] = list(instance.get("addresses") or []) + [
            listener for place, listener in self.listeners.items()
            if listener and place[0] == name and self.roles[place] == "principal"]
        return instance

    def reached(self, name, address):
        key = router.address_key(address)
        for other in self.instances:
            if any(router.address_key(one) == key for one in self.answering(other)["addresses"]):
                return None if other in self.down or frozenset((name, other)) in self.broken else other
        return None

    def claims(self, name, service):
        for database in self.instances[name]["databases"]:
            if (name, database["name"]) in self.roles and service in (database.get("services") or []):
                return self.roles[name, database["name"]] == "principal"
        return self.plain_roles[name] == "principal"

    # ---- events

    def happen(self, event):
        getattr(self, event["event"].replace("-", "_"))(event)

    def advance(self, event):
        pass

    def send(self, event):
        names = [f"{event['message']}-{number + 1}" for number in range(event["count"])] if event.get("count") else [event["message"]]
        for name in names:
            self.send_one(event, name)

    def send_one(self, event, name):
        conversation, by_initiator = self.conversations[event["conversation"]], event.get("sent_by") != "target"
        key = conversation.initiator
        if not by_initiator:
            wanted = event.get("from") and self.keys.get((event["from"]["instance"], event["from"]["database"]))
            targets = [one for one in conversation.targets if not event.get("from") or one == wanted]
            if not targets:
                return
            key = targets[0]
        message = Message(name, conversation, by_initiator, key, None)
        if conversation.is_over:
            self.tell(self.home(key)[0], message, "error")
            return
        message.number = conversation.numbers[key, by_initiator]
        conversation.numbers[key, by_initiator] += 1
        self.messages[name] = message
        if conversation.begun is None:
            conversation.begun, conversation.initiator_identifier = self.now, self.identifier(key)
            if conversation.document.get("lifetime_seconds"):
                self.at(self.now + conversation.document["lifetime_seconds"] * 1000, self.expire, conversation, waits=True)
        self.soon(self.send_out, message, True)

    def acknowledge(self, event):
        message = self.messages.get(event["message"])
        wanted = event.get("by") and self.keys.get((event["by"]["instance"], event["by"]["database"]))
        for key in message.received_by if message else []:
            if not event.get("by") or key == wanted:
                self.soon(self.send_acknowledgement, message, key)
                return

    def routes(self, event):
        key = self.keys[event["instance"], event["database"]]
        for place in [one for one, other in self.keys.items() if other == key]:
            yield place, self.database(place).setdefault("routes", [])

    def route_created(self, event):
        for _, routes in self.routes(event):
            routes.append(event["route"])

    def route_dropped(self, event, replaced_by=()):
        name = event["name"] if "name" in event else event["route"]["name"]
        for place, routes in self.routes(event):
            routes[:] = [one for one in routes if one["name"] != name] + list(replaced_by)
            self.pairs.pop((*place, name), None)

    def route_altered(self, event):
        self.route_dropped(event, [event["route"]])

    def awaited_route(self, what, arguments):
        """Where a queued step waits for a route, and to which service. A sender's messages move with its database."""
        if what not in (self.match_out, self.match_on) or arguments[-1] is None:
            return None
        instance, service = arguments[-1]
        return (self.home(arguments[0].database)[0] if what == self.match_out else instance), service

    def request_ended(self, event):
        if event["service"] in self.requests[event["instance"]]:
            self.requests[event["instance"]].remove(event["service"])
            waiting = [one for one in self.queue if self.awaited_route(*one[3:]) == (event["instance"], event["service"])]
            for one in sorted(waiting):
                self.queue.remove(one)
                heapq.heapify(self.queue)
                self.soon(one[3], *one[4][:-1], None)

    def instance_down(self, event):
        self.down.add(event["instance"])

    def instance_up(self, event):
        self.down.discard(event["instance"])

    def link_down(self, event):
        self.broken.add(frozenset((event["from"], event["to"])))

    def link_up(self, event):
        self.broken.discard(frozenset((event["from"], event["to"])))

    def mirror_role(self, event):
        if not event.get("database"):
            self.plain_roles[event["instance"]] = event["role"]
        for place in [one for one in self.roles if one[0] == event["instance"] and event.get("database") in (None, one[1])]:
            self.roles[place] = event["role"]
            if event["role"] == "principal":
                self.homes[self.keys[place]] = place
                for other in self.roles:
                    if other != place and self.keys[other] == self.keys[place]:
                        self.roles[other] = "mirror"
                if self.fault == "new-on-failover":
                    for conversation in self.conversations.values():
                        for way in [one for one in conversation.inboxes if one[0] == self.keys[place]]:
                            del conversation.inboxes[way]

    def broker_disabled(self, event):
        for place in [one for one, other in self.keys.items() if other == self.keys[event["instance"], event["database"]]]:
            self.database(place)["is_broker_enabled"] = event["event"] == "broker-enabled"

    broker_enabled = broker_disabled

    def identifier_changed(self, event):
        key = self.keys[event["instance"], event["database"]]
        for place in [one for one, other in self.keys.items() if other == key]:
            self.database(place)["service_broker_guid"] = event["service_broker_guid"]
        for conversation in self.conversations.values():
            conversation.is_over |= conversation.begun is not None and conversation.initiator == key
            conversation.targets = [one for one in conversation.targets if one != key]
            conversation.refused.discard(key)
            for way in [one for one in conversation.inboxes if one[0] == key]:
                del conversation.inboxes[way]

    def database_moved(self, event):
        place, there = (event["instance"], event["database"]), (event["to"], event["database"])
        database = self.database(place)
        self.instances[place[0]]["databases"].remove(database)
        self.instances[there[0]]["databases"].append(database)
        self.keys[there] = self.keys.pop(place)
        self.homes[self.keys[there]] = there

    def expire(self, conversation):
        for message in self.messages.values():
            if message.conversation is conversation and not self.is_over(message):
                self.tell(self.home(message.database)[0], message, "expire")
        conversation.is_over = True

    # ---- what a sender does

    def is_over(self, message):
        has_ended = not message.by_initiator and message.database not in message.conversation.targets
        return message.is_acknowledged or message.conversation.is_over or has_ended

    def decide(self, name, message, part, origin, identifier):
        conversation, to_target = message.conversation, message.by_initiator == (part == "message")
        document = {
            "instance": self.answering(name) | {"pending_route_requests": sorted(self.requests[name])},
            "now": self.text(self.now),
            "message": {"to_service_name": conversation.document["to_service_name" if to_target else "from_service_name"],
                        "sent_by": "initiator" if to_target else "target", "origin_database": origin, "to_broker_instance": identifier,
                        "conversation_begun_at": conversation.begun is not None and self.text(conversation.begun) or None}}
        Wrong.fault = self.fault
        outcome = router.one_outcome(Wrong, Wrong.read(json.loads(json.dumps(document))), router.PREFERRED, self.random.choice)
        return outcome, document["message"]["to_service_name"]

    def match_out(self, message, _):
        self.send_out(message, False)

    def send_out(self, message, is_new=False):
        """A message leaves the transmission queue of its database, or stays there."""
        if self.is_over(message):
            return
        conversation, (name, database) = message.conversation, self.home(message.database)
        if name in self.down:
            self.wait_to_send(message)
            return
        side = message.database, message.by_initiator
        if is_new and conversation.waits_until.get(side, -1) > self.now:
            self.tell(name, message, "delay")
            service = conversation.document["to_service_name" if message.by_initiator else "from_service_name"]
            self.at(conversation.waits_until[side] + 1, self.match_out, message, (name, service), waits=True)
            return
        identifier = conversation.identifier if message.by_initiator else conversation.initiator_identifier
        outcome, service = self.decide(name, message, "message", database, identifier)
        if outcome["outcome"] == "delay":
            seconds = self.parameters["match_again_after"]
            conversation.waits_until[side] = self.now + seconds * 1000
            self.delay(name, message, outcome, service, seconds, self.match_out, message)
            return
        conversation.waits_until.pop(side, None)
        if outcome["outcome"] == "deliver":
            self.arrive(name, outcome["database"], message, "message", None)
        elif outcome["outcome"] == "drop":
            self.tell(name, message, "drop")
        elif self.pass_on(name, message, "message", outcome["outcome"], outcome, service, identifier, int(outcome["outcome"] == "forward"),
                          None):
            waits = self.parameters["resend_after"]
            if waits:
                self.later(waits[min(message.sent, len(waits) - 1)], self.send_out, message)
            message.sent += 1
            message.tries = 0
        else:
            self.wait_to_send(message)

    def wait_to_send(self, message):
        waits = self.parameters["resend_after"] or [self.parameters["match_again_after"]]
        self.later(waits[min(message.tries, len(waits) - 1)], self.send_out, message)
        message.tries += 1

    def delay(self, name, message, outcome, service, seconds, again, *arguments):
        self.tell(name, message, "delay")
        if outcome.get("route_requested") and service not in self.requests[name]:
            self.requests[name].add(service)
            self.tell(name, message, "request-route", service=service)
        self.later(seconds, again, *arguments, (name, service))

    def send_acknowledgement(self, message, key):
        name, database = self.home(key)
        if name in self.down or self.fault == "silent":
            return
        identifier = message.conversation.initiator_identifier if message.by_initiator else self.identifier(message.database)
        outcome, service = self.decide(name, message, "acknowledgement", database, identifier)
        proof = key, self.identifier(key)
        if outcome["outcome"] == "deliver":
            self.arrive(name, outcome["database"], message, "acknowledgement", proof)
        elif outcome["outcome"] in ("delay", "drop"):
            self.tell(name, message, "drop", "acknowledgement")
        else:
            self.pass_on(name, message, "acknowledgement", "send", outcome, service, identifier, 0, proof)

    # ---- on the way

    def pass_on(self, name, message, part, what, outcome, service, identifier, forwarded, proof):
        """Whether somebody took it."""
        address = outcome["address"]
        if outcome.get("mirror_address"):
            address = self.principal(name, message, part, [outcome["mirror_address"], address], service)
            if address is None:
                return False
        other = self.reached(name, address)
        if other is None:
            self.tell(name, message, "unreachable", part, address=address)
            return False
        self.tell(name, message, what, part, address=address)
        self.soon(self.get, other, message, part, identifier, forwarded, proof)
        return True

    def principal(self, name, message, part, addresses, service):
        pair = name, service, *addresses
        known = self.pairs.get(pair)
        order = addresses if known is None else [known] + [one for one in addresses if one != known]
        if self.fault == "asks-the-mirror":
            order = addresses
        for address in order:
            other = self.reached(name, address)
            claims = other is not None and self.claims(other, service)
            if claims and address == known:
                return address
            self.tell(name, message, "claims" if claims else "no-answer" if other is None else "denies", part, address=address)
            if claims or (self.fault == "to-the-mirror" and other is not None):
                self.pairs[pair] = address
                return address
        return None

    def get(self, name, message, part, identifier, forwarded, proof):
        """Something arrives from outside."""
        if name not in self.down:
            self.match_on(name, message, part, identifier, forwarded, proof, None)

    def match_on(self, name, message, part, identifier, forwarded, proof, _):
        if name in self.down:
            return
        outcome, service = self.decide(name, message, part, None, identifier)
        if outcome["outcome"] == "deliver":
            self.arrive(name, outcome["database"], message, part, proof)
        elif outcome["outcome"] == "drop" or (outcome["outcome"] == "delay" and part != "message"):
            self.tell(name, message, "drop", part)
        elif outcome["outcome"] == "delay":
            self.delay(name, message, outcome, service, self.parameters["match_again_after"], self.match_on, name, message, part,
                       identifier, forwarded, proof)
        else:
            self.forward(name, message, part, identifier, forwarded, proof, outcome, service)

    def forward(self, name, message, part, identifier, forwarded, proof, outcome, service):
        lifetime = message.conversation.document.get("lifetime_seconds")
        if lifetime and self.now >= message.conversation.begun + lifetime * 1000:
            self.tell(name, message, "discard", part, because="lifetime")
        elif forwarded >= self.parameters["forward_limit"] and self.fault != "round-and-round":
            self.tell(name, message, "discard", part, because="forward count")
        elif not self.pass_on(name, message, part, "forward", outcome, service, identifier, forwarded + 1, proof) and part == "message":
            waits = self.parameters["resend_after"] or [self.parameters["match_again_after"]]
            self.later(waits[0], self.match_on, name, message, part, identifier, forwarded, proof, None)

    # ---- at a database

    def arrive(self, name, database, message, part, proof):
        key = self.keys[name, database]
        if part == "acknowledgement":
            self.be_acknowledged(name, database, key, message, proof)
            return
        conversation = message.conversation
        if not message.by_initiator and key != conversation.initiator:
            self.tell(name, message, "stray", database=database)
            return
        inbox = conversation.inboxes[key, message.database, message.by_initiator]
        expected = inbox.setdefault("next", 0)
        is_known = message.number < expected or message.number in inbox
        if is_known and self.fault != "delivers-again":
            self.tell(name, message, "duplicate", database=database)
        elif message.number > expected and self.fault != "out-of-order":
            inbox[message.number] = message
        else:
            inbox[message.number] = message
            while inbox["next"] in inbox:
                self.tell(name, inbox[inbox["next"]], "deliver", database=database)
                inbox["next"] += 1
            if message.number != expected:
                self.tell(name, message, "deliver", database=database)
        if key not in message.received_by:
            message.received_by.append(key)
        if message.by_initiator and key not in conversation.targets and key not in conversation.refused:
            conversation.targets.append(key)
        if self.parameters["acknowledgements"] == "at-once":
            self.soon(self.send_acknowledgement, message, key)

    def be_acknowledged(self, name, database, key, message, proof):
        conversation, (target, identifier) = message.conversation, proof
        if key != message.database:
            self.tell(name, message, "stray", "acknowledgement", database=database)
        elif message.by_initiator and identifier and not conversation.is_pinned:
            self.tell(name, message, "pin", "acknowledgement", identifier=identifier)
            message.is_acknowledged = conversation.is_pinned = True
            if self.fault != "forgets-the-target":
                conversation.identifier = identifier
        elif message.by_initiator and identifier and self.fault != "forgets-the-target" and \
                router.identifier_key(identifier) != router.identifier_key(conversation.identifier):
            self.tell(name, message, "refuse", "acknowledgement", identifier=identifier)
            conversation.targets = [one for one in conversation.targets if one != target]
            conversation.refused.add(target)
        else:
            if not message.is_acknowledged:
                self.tell(name, message, "acknowledge", "acknowledgement")
            message.is_acknowledged = True


def main():
    fault = sys.argv[1] if len(sys.argv) > 1 else None
    if fault is not None and fault not in FAULTS:
        sys.exit(__doc__ + "\n" + "\n".join(f"{name}: {what}" for name, what in FAULTS.items()))
    for line in sys.stdin:
        request = json.loads(line)
        if "protocol" in request:
            reply = {"protocol": 1, "implementation": "broker of another design", "version": "1"}
        elif "timeline" not in request:
            reply = {"id": request.get("id"), "error": "expected a timeline"}
        else:
            reply = {"id": request["id"], "history": Network(request["timeline"], fault).run()}
        print(json.dumps(reply), flush=True)


if __name__ == "__main__":
    main()
