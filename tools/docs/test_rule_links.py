#!/usr/bin/env python3
"""Checks that the golden case linked under each rule catches a bug in that rule: test_rule_links.py PROGRAM"""

import json
import subprocess
import sys
import unittest
from argparse import Namespace

from rule_links import CASES, ROOT

sys.path.append(str(ROOT / "conformance/implementations/python"))
import broker  # noqa: E402
import router  # noqa: E402
from variants.deviations import deviating, fault, no, nothing  # noqa: E402

# The planted bugs of the Python router and broker.
ROUTER_BUGS = {
    "EXPIRY-1": "expiry-ignored",
    "NAME-1": "names-without-case",
    "ENABLED-1": "disabled-services-seen",
    "REPLY-1": "reply-rule-left-out",
    "MATCH-2": "match-2-left-out",
    "MATCH-4": "match-4-left-out",
    "CHOOSE-1": "choose-1-left-out",
    "SEND-1": "send-1-without-mirror",
    "FORWARD-2": "forward-2-left-out",
    "LOOP-1": "loop-1-left-out",
    "LOCATE-1": "locate-1-left-out",
}
BROKER_BUGS = {
    "LOOP-2": "forwarder-ignores-lifetime",
    "ORDER-1": "delivers-on-arrival",
    "DELAY-1": "never-matches-again",
    "ACK-1": "pin-is-not-used",
    "DYNAMIC-1": "requests-while-pending",
    "MIRROR-2": "knows-the-principal-without-asking",
    "MIRROR-3": "queries-the-mirror",
    "MIRROR-4": "fails-over-without-asking",
    "MIRROR-5": "sends-to-a-partner-that-denies",
    "MIRROR-6": "retries-the-partners-only-once",
}


def plant(rule, what, **replacements):
    """Adds a bug for a rule that has none, or only bugs that need special input."""
    ROUTER_BUGS[rule] = rule
    fault(rule, rule, what, **replacements)


for step in ("MATCH-1", "MATCH-3", "MATCH-5", "MATCH-6", "CHOOSE-2", "CHOOSE-3", "CHOOSE-4", "ENABLED-2", "ENABLED-3", "LOCATE-3"):
    plant(step, "The step is left out.", **{step.lower().replace("-", "_"): nothing})
plant("SCOPE-1", "An outgoing message uses msdb.", scope_1=lambda self, rule: self.scope_2())
plant("SCOPE-2", "An incoming message uses the first database.", scope_2=lambda self, rule: self.instance.databases[0].routes)
plant("SCOPE-3", "Step 6 is only for outgoing messages.", match_6=lambda self, rule, table: [] if self.incoming else rule(table))
plant("NULL-1", "NULL matches nothing.", match_2=nothing, match_5=nothing)
plant("REPLY-2", "Every incoming reply skips matching.", reply_1=lambda self, rule: self.incoming and self.message.sent_by == "target")
plant("MATCH-7", "A message without a route is dropped.", match_7=lambda self, rule, table: router.drop())
plant("CHOOSE-5", "A route is requested.", choose_5=lambda self, rule: router.delay() | {"route_requested": True})
plant("TRANSPORT-1", "TRANSPORT is an ordinary address.", is_transport=no)
plant("TRANSPORT-2", "Any service name is an address.", transport_1=lambda self, rule: rule() or self.message.to_service_name)
plant("FORWARD-1", "Forwarding is always enabled.", is_forwarding_active=lambda self, rule: True)
plant("LOCATE-2", "The first database with the service wins.", locate_2=lambda self, rule: self.databases_with_service()[0])
plant("LOCATE-4", "An unknown identifier is ignored.", locate_4=lambda self, rule: router.deliver(self.locate_3()))
plant("MIRROR-1", "Mirrored routes are matched first.",
      match=lambda self, rule, table: rule([route for route in table if route.mirror_address] or table))


def run(*arguments, records=()):
    """Writes the records to the program, and returns the JSON lines that it prints."""
    done = subprocess.run([PROGRAM, *arguments], input="\n".join(map(json.dumps, records)), capture_output=True, encoding="utf-8")
    assert done.returncode in (0, 1), done.stderr
    return [json.loads(line) for line in done.stdout.splitlines()]


def outcomes(bug, scenario):
    """Every outcome of the router with the bug, under any readings and picks."""
    decision = deviating(router.Decision, [bug])
    return [outcome for outcome, _ in router.every_way(decision, decision.read(scenario), router.PREFERRED, True)]


def histories(bug, timeline):
    """The histories of the broker with the bug, under the preferred answers and under each other answer."""
    preferred = {reading: answers[0] for reading, answers in broker.READINGS.items()}
    profiles = [preferred, *(preferred | {reading: answers[1]} for reading, answers in broker.READINGS.items())]
    options = {"deviate": [bug], "parameters": None, "vary": [], "vary_randomly": False, "seed": 0, "deliveries_only": False}
    played = [broker.play(timeline, Namespace(profile=profile, pick=pick, **options)) for profile in profiles for pick in ("first", "last")]
    return {json.dumps(history): history for history in played}.values()


class LinkedCases(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cases = {case["id"]: case for case in run("cases", "--no-derived") + run("cases", "--timelines")}
        cls.cases = {rule: cases[name] for rule, name in CASES.items()}

    def test_each_case_is_required_and_lists_its_rule(self):
        for rule, case in self.cases.items():
            with self.subTest(rule):
                self.assertNotIn("optional", case)
                self.assertIn(rule, case["rules"])

    def test_each_rule_has_a_bug_except_the_one_about_odds(self):
        self.assertCountEqual([*ROUTER_BUGS, *BROKER_BUGS, "CHOOSE-0"], CASES)

    def test_no_reading_permits_the_outcomes_of_a_router_with_the_bug(self):
        records = [{"id": rule, "scenario": self.cases[rule]["scenario"], "outcome": outcome}
                   for rule, bug in ROUTER_BUGS.items() for outcome in outcomes(bug, self.cases[rule]["scenario"])]
        verdicts = {(verdict["id"], verdict["verdict"]) for verdict in run("check-decisions", "--json", "-", records=records)}
        self.assertEqual(verdicts, {(rule, "not permitted") for rule in ROUTER_BUGS})

    def test_no_reading_permits_the_histories_of_a_broker_with_the_bug(self):
        for rule, bug in BROKER_BUGS.items():
            with self.subTest(rule):
                timeline = self.cases[rule]["timeline"]
                verdicts = [run("check-history", "--json", "-", records=[{"timeline": timeline, "history": history}])[0]
                            for history in histories(bug, timeline)]
                for verdict in verdicts:
                    self.assertNotEqual(verdict["verdict"], "permitted")
                    self.assertFalse(verdict.get("permitted_under") or verdict.get("not_tried"), verdict)
                self.assertIn(rule, [broken for verdict in verdicts for broken in verdict["rules"]])


if __name__ == "__main__":
    PROGRAM = sys.argv.pop(1)
    unittest.main()
