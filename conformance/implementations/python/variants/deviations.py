"""Typical mistakes, made by router.py on purpose (`--deviate NAME`), to try the suite with.

A mistake replaces methods of router.Decision. A replacement gets the decision, the method that it replaces, and what
that method would get. None of them is a reading or a granted choice.
"""

import copy
import re

DEVIATIONS = {}


def fault(name, rule, what, **replacements):
    assert name not in DEVIATIONS, name
    DEVIATIONS[name] = (rule, what, replacements)


def listing():
    for name, (rule, what, _) in DEVIATIONS.items():
        yield {"name": name, "rule": rule, "what": what}


def deviating(decision, names):
    """The class of decisions with the named mistakes; KeyError for a name that is none."""
    for name in names:
        _, _, replacements = DEVIATIONS[name]
        members = {method: replaced(decision, method, new) for method, new in replacements.items()}
        decision = type("Deviating", (decision,), members)
    return decision


def replaced(decision, method, replacement):
    old = getattr(decision, method)
    if method == "read":
        return staticmethod(lambda document: replacement(old, document))

    def new(self, *given):
        return replacement(self, lambda *passed: old(self, *passed), *given)

    new.__name__ = method
    return new


def nothing(self, rule, *given):
    return []


def no(self, rule, *given):
    return False


def without_offsets(rule, document):
    """Reads the scenario as if every time in it were UTC."""
    rule(document)  # what is an error stays one
    document = copy.deepcopy(document)
    routes = [route for database in document["instance"]["databases"] for route in database.get("routes") or []]
    for holder, member in [(document, "now"), (document["message"], "conversation_begun_at"), *((route, "lifetime") for route in routes)]:
        if holder.get(member) is not None:
            holder[member] = re.sub(r"[+-][0-9]{2}:[0-9]{2}\Z", "", holder[member])
    return rule(document)


fault("names-without-case", "NAME-1", "Service names are compared without regard to case.",
      same_service=lambda self, rule, one, other: one.lower() == other.lower())
fault("expiry-ignored", "EXPIRY-1", "Expired routes stay in the table.",
      expiry_1=lambda self, rule, routes: routes)
fault("expiry-without-offset", "EXPIRY-1", "The offset of a time is ignored.",
      read=without_offsets)
fault("disabled-services-seen", "ENABLED-1", "The services of a database with a disabled broker are seen.",
      services=lambda self, rule, database: database.services)
fault("reply-rule-left-out", "REPLY-1", "Replies go through matching like any other message.",
      reply_1=no)
fault("match-2-left-out", "MATCH-2", "Routes with the service name and without identifier do not match.",
      match_2=nothing)
fault("match-4-left-out", "MATCH-4", "No route is ever requested.",
      match_4=nothing)
fault("pending-requests-ignored", "MATCH-4", "A route is requested even while a request is pending.",
      is_request_pending=no)
fault("choose-0-takes-one", "CHOOSE-0", "One of the matched routes is taken before the steps of choosing.",
      choose_0=lambda self, rule, matched: rule(matched)[:1])
fault("choose-1-left-out", "CHOOSE-1", "Mirrored routes are not preferred.",
      choose_1=nothing)
fault("choose-2-without-service", "CHOOSE-2", "A LOCAL route is chosen without asking whether the instance has the service.",
      choose_2=lambda self, rule, routes: [route for route in routes if self.is_local(route)])
fault("send-1-without-mirror", "SEND-1", "The outcome of sending does not name the mirror address.",
      send_1=lambda self, rule, address, mirror_address: rule(address, None))
fault("forward-2-left-out", "FORWARD-2", "Incoming messages are never forwarded, but dropped.",
      forward_2=lambda self, rule, *addresses: {"outcome": "drop"})
fault("loop-1-left-out", "LOOP-1", "An outgoing message is sent even to this instance itself.",
      loop_1=no)
fault("locate-1-left-out", "LOCATE-1", "Identifiers are ignored when the service is located.",
      identifier_to_locate=lambda self, rule: None)
fault("twelve-routes-seen", "SCOPE-1", "Only the first twelve routes of a table are looked at.",
      table_in_scope=lambda self, rule: rule()[:12])
fault("six-databases-seen", "LOCATE-3", "Only the first six databases are searched for a service.",
      databases_with_service=lambda self, rule: [one for one in self.instance.databases[:6] if self.has_service(one)])
fault("choose-1-without-identifier", "CHOOSE-1", "Mirrored routes are preferred only if they have no identifier.",
      choose_1=lambda self, rule, routes: [route for route in rule(routes) if route.broker_instance is None])
