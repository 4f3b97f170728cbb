#!/usr/bin/env python3
"""Tests `ssbroute conform --timelines` with the example broker: test_broker.py PROGRAM [UNITTEST-ARGUMENTS]"""

import json
import shlex
import subprocess
import sys
import unittest
from pathlib import Path

import conversations
from variants.broker_deviations import DEVIATIONS
from variants.broker_variations import VARIATIONS
from variants.limit_bugs import LIMIT_BUGS
from variants.route_cache import CACHE_BUGS

BROKER = [sys.executable, str(Path(__file__).resolve().with_name("broker.py"))]

# Each of these loses, repeats, reorders or misdirects a message in a way that applications see.
VISIBLE_TO_APPLICATIONS = [
    "never-resends", "resends-only-once", "retries-only-once", "retries-only-the-first-message", "never-retries-replies",
    "resends-without-a-ceiling", "queue-lost-at-restart", "delivers-duplicates", "delivers-on-arrival", "never-releases",
    "held-messages-lost-at-restart", "matches-again-only-once", "routes-never-expire", "forwards-when-disabled",
    "sender-ignores-lifetime", "never-retries-the-mirror", "never-retries-the-principal",
]

REPLAYS = ["--filter", "derived/timelines/replay/*"]
# Deliveries cannot show which route a pinned message took.
CACHE_BUGS_THAT_NEED_STEPS = {"cache-ignores-pin"}

OWN_PARAMETERS = ["--parameters", '{"acknowledgements": "at-once", "resend_after": [4, 8, 16, 32, 64], "match_again_after": 60}']
# With these parameters, the golden timelines miss each of these bugs, and the derived timelines of a state catch it.
NEED_DERIVED_TIMELINES = {
    "forwarder-holds-only-the-first-message": "held-at-forwarder", "forwarder-loses-replies": "held-at-forwarder",
    "forwarder-retries-without-a-ceiling": "held-at-forwarder", "last-acknowledgement-pins": "outrun",
    "refused-acknowledgement-counts": "outrun",
}
# README.md names this one. It changes only the handling of `acknowledge` events, which such a broker never gets.
UNOBSERVABLE_WITH_OWN_PARAMETERS = "acknowledges-after-the-end"


def conform(broker_options, *options, derived=False):
    """The exit status and the JSON report."""
    command = [PROGRAM, "conform", "--timelines", "--derived" if derived else "--no-derived", "--impl", shlex.join(BROKER + broker_options),
               "--timeout", "60", "--report", "json=-", *options]
    done = subprocess.run(command, capture_output=True, text=True, timeout=600)
    assert done.returncode in (0, 1), done.stderr
    return done.returncode, json.loads(done.stdout)


def cases_without(report, *verdicts):
    return [f"{case['id']}: {case['verdict']}: {case.get('explanation')}" for case in report["cases"] if case["verdict"] not in verdicts]


class PermittedBrokers(unittest.TestCase):
    def assert_conforms(self, *options):
        status, report = conform(list(options))
        self.assertEqual(cases_without(report, "conforms"), [])
        self.assertEqual(status, 0)
        return report

    def test_the_example_conforms_with_any_granted_choice(self):
        for pick in ("first", "last", "random"):
            with self.subTest(pick):
                self.assert_conforms("--pick", pick)

    def test_the_example_conforms_with_deliveries_only(self):
        self.assertEqual(self.assert_conforms("--deliveries-only")["level"], "deliveries")

    def test_the_example_conforms_with_its_own_parameters(self):
        self.assert_conforms(*OWN_PARAMETERS)
        self.assert_conforms(*OWN_PARAMETERS, "--deliveries-only")

    def test_the_example_conforms_with_a_long_network_timeout(self):
        for level in ([], ["--deliveries-only"]):
            status, report = conform(level, "--network-timeout", "300")
            self.assertEqual((status, cases_without(report, "conforms")), (0, []))

    def test_failing_during_a_backoff_needs_a_network_timeout(self):
        backoff = ["--vary", "fails-during-backoff"]
        self.assertEqual(conform(backoff, "--max-failures", "1")[0], 1)
        status, report = conform(backoff, "--network-timeout", "30")
        self.assertEqual((status, cases_without(report, "conforms")), (0, []))

    def test_each_variation_conforms(self):
        for name in VARIATIONS:
            with self.subTest(name):
                self.assert_conforms("--vary", name)

    def test_each_reading_over_time_passes(self):
        for reading, (_, answer) in conversations.READINGS.items():
            with self.subTest(reading):
                status, report = conform(["--reading", f"{reading}={answer}"])
                self.assertEqual(cases_without(report, "conforms", "contested"), [])
                self.assertEqual(status, 0)

    def test_a_second_target_does_not_acknowledge_for_a_refused_one(self):
        def instance(name, identifier, service, routes):
            database = {"name": "Data", "service_broker_guid": identifier, "services": [service], "routes": routes}
            msdb = {"name": "msdb", "routes": [{"name": "Local", "address": "LOCAL"}]}
            return {"name": name, "instance": {"addresses": [f"TCP://{name}:4022"], "databases": [database, msdb]}}

        def route(service, host):
            return {"name": "Out", "remote_service_name": service, "address": f"TCP://{host}:4022"}

        def event(second, kind, **members):
            return {"at": f"2026-01-01T00:00:{second:02}Z", "event": kind, **members}

        guid = "00000000-0000-4000-8000-00000000000{}".format
        timeline = {
            "start": "2026-01-01T00:00:00Z",
            "parameters": {"acknowledgements": "by-event"},
            "instances": [instance("shop", guid(1), "Orders", [route("Parts", "one")]),
                          instance("one", guid(2), "Parts", [route("Orders", "shop")]),
                          instance("two", guid(3), "Parts", [route("Orders", "shop")])],
            "conversations": [{"id": "c", "instance": "shop", "database": "Data",
                               "from_service_name": "Orders", "to_service_name": "Parts"}],
            "events": [event(0, "send", message="m", conversation="c"),
                       event(2, "route-altered", instance="shop", database="Data", route=route("Parts", "two")),
                       event(6, "acknowledge", message="m", by={"instance": "two", "database": "Data"}),
                       event(8, "acknowledge", message="m"),
                       event(10, "acknowledge", message="m")],
        }
        done = subprocess.run(BROKER, input=json.dumps({"id": 1, "timeline": timeline}), capture_output=True, text=True, timeout=60)
        steps = [(step["instance"], step["what"]) for step in json.loads(done.stdout)["history"] if "part" in step]
        self.assertEqual(steps, [("two", "send"), ("shop", "pin"), ("one", "send"), ("shop", "refuse")])


class PermittedBrokersOnDerivedTimelines(unittest.TestCase):
    """Each broker but the plain one gets its own shard, to keep this test short."""

    def assert_passes(self, options, shard, *verdicts):
        status, report = conform(options, "--filter", "derived/*", "--shard", shard, derived=True)
        self.assertEqual((status, cases_without(report, "conforms", *verdicts)), (0, []))

    def test_the_example_conforms(self):
        self.assert_passes([], "1/1")

    def test_each_variation_conforms(self):
        for number, name in enumerate(VARIATIONS, 1):
            with self.subTest(name):
                self.assert_passes(["--vary", name], f"{number}/{len(VARIATIONS)}")

    def test_a_route_cache_conforms_on_every_replay_at_both_levels(self):
        for level in ([], ["--deliveries-only"]):
            with self.subTest(level=level):
                status, report = conform(["--vary", "caches-routes", "--pick", "random", *level], *REPLAYS, derived=True)
                self.assertEqual((status, cases_without(report, "conforms")), (0, []))

    def test_a_broker_with_production_bounds_conforms_on_bursts_at_both_levels(self):
        bounds = ["--vary", "send-window", "--vary", "bounded-forwarder", "--vary", "backs-off", "--vary", "acknowledges-together"]
        for level in ([], ["--deliveries-only"]):
            with self.subTest(level=level):
                status, report = conform(bounds + level, "--filter", "derived/*burst*", derived=True)
                self.assertEqual((status, cases_without(report, "conforms")), (0, []))

    def test_combined_variations_conform_at_both_levels_and_with_declared_parameters(self):
        other_timers = ["--parameters", '{"resend_after": [7, 200], "match_again_after": 20, "forward_limit": 6}']
        for seed in range(20):
            options = [[], ["--deliveries-only"], OWN_PARAMETERS, other_timers][seed % 4]
            with self.subTest(seed=seed):
                self.assert_passes(["--vary-randomly", "--seed", str(seed), *options], f"{seed + 1}/20")

    def test_each_reading_over_time_passes(self):
        for number, (reading, (_, answer)) in enumerate(conversations.READINGS.items(), 1):
            with self.subTest(reading):
                self.assert_passes(["--reading", f"{reading}={answer}"], f"{number}/20", "contested")


class RecordedHistories(unittest.TestCase):
    """After an outage, the retries of a backlog come in reverse order. The first message is in flight when the link fails."""

    @classmethod
    def setUpClass(cls):
        def event(second, kind, **members):
            return {"at": f"2026-01-01T00:{second // 60:02}:{second % 60:02}Z", "event": kind, **members}

        link = {"from": "here", "to": "one"}
        sends = [event(62 * number, "send", message=f"m{number}", conversation="c1") for number in range(6)]
        events = [sends[0], event(0, "link-down", **link), *sends[1:], event(400, "link-up", **link), event(900, "advance")]
        group = Path(__file__).resolve().parents[3] / "golden/timelines/restarts.json"
        cls.timeline = json.loads(group.read_text())["timeline"] | {"events": events}
        request = json.dumps({"id": 1, "timeline": cls.timeline})
        cls.histories = {name: json.loads(subprocess.check_output([*BROKER, "--vary", name], input=request, text=True))["history"]
                         for name in VARIATIONS}

    def assert_permitted(self, history, *options):
        recording = json.dumps({"timeline": self.timeline, "history": history})
        done = subprocess.run([PROGRAM, "check-history", "-", *options], input=recording, capture_output=True, text=True, timeout=60)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_deliveries_permits_what_steps_permits(self):
        for name, history in self.histories.items():
            with self.subTest(name):
                self.assert_permitted(history)
                self.assert_permitted(history, "--level", "deliveries")

    def test_concatenated_logs_are_permitted_after_a_merge(self):
        for name, history in self.histories.items():
            with self.subTest(name):
                self.assert_permitted(sorted(history, key=lambda step: step["instance"], reverse=True), "--merge-logs")


class PlantedBugs(unittest.TestCase):
    def violations(self, count, *options):
        status, report = conform(list(options), "--max-failures", str(count))
        # A case that only contradicts the readings of other cases names no rule, and does not count as a catch.
        found = [case for case in report["cases"] if case["verdict"] == "violates" and case.get("violated_rule")]
        self.assertEqual((status, len(found)), (1, count))
        return found

    def test_two_timelines_catch_each_bug_and_name_its_rule(self):
        for name, deviation in DEVIATIONS.items():
            with self.subTest(name):
                for case in self.violations(2, "--deviate", name):
                    self.assertIn(case["violated_rule"], deviation.rules, f"{case['id']}: {case['explanation']}")

    def test_the_readme_has_the_number_of_bugs(self):
        self.assertIn(f" {len(DEVIATIONS)} planted bugs", Path(__file__).with_name("README.md").read_text(encoding="utf-8"))

    def test_declared_parameters_hide_no_observable_bug(self):
        for name in DEVIATIONS.keys() - {UNOBSERVABLE_WITH_OWN_PARAMETERS}:
            with self.subTest(name):
                state = NEED_DERIVED_TIMELINES.get(name)
                selection = ["--filter", f"derived/timelines/{state}/*"] if state else []
                _, report = conform([*OWN_PARAMETERS, "--deviate", name], "--max-failures", "2", *selection, derived=bool(state))
                self.assertTrue(any(case.get("violated_rule") for case in report["cases"]))

    def test_the_replays_catch_each_cache_bug_and_limit_bug(self):
        for name in CACHE_BUGS | LIMIT_BUGS:
            for level in [[]] if name in CACHE_BUGS_THAT_NEED_STEPS else [[], ["--deliveries-only"]]:
                with self.subTest(name, level=level):
                    status, report = conform(["--deviate", name, *level], *REPLAYS, "--max-failures", "1", derived=True)
                    self.assertEqual((status, report["summary"]["violates"] > 0), (1, True))

    def test_a_long_network_timeout_does_not_hide_lost_messages(self):
        for name in ("never-resends", "queue-lost-at-failover"):
            for level in ([], ["--deliveries-only"]):
                with self.subTest(name, level=level):
                    status, report = conform(["--deviate", name, *level], "--network-timeout", "300", "--max-failures", "2")
                    self.assertEqual(status, 1)
                    self.assertTrue(any(case.get("violated_rule") for case in report["cases"]))

    def test_deliveries_reveal_the_bugs_that_applications_see(self):
        for name in VISIBLE_TO_APPLICATIONS:
            with self.subTest(name):
                # The first failure may be one that an undeclared reading permits, which names no rule.
                status, report = conform(["--deviate", name, "--deliveries-only"], "--max-failures", "2")
                self.assertEqual(status, 1)
                self.assertTrue(any(case.get("violated_rule") for case in report["cases"]))


class Adapter(unittest.TestCase):
    def test_an_invalid_timeline_is_an_error_and_the_next_one_is_answered(self):
        instance = {"name": "here", "instance": {"databases": [{"name": "msdb"}]}}
        valid = {"start": "2026-01-01T00:00:00Z", "instances": [instance], "events": []}
        unknown_event = valid | {"events": [{"at": valid["start"], "event": "flood"}]}
        timelines = [7, {}, valid | {"start": "noon"}, unknown_event, valid]
        requests = "".join(json.dumps({"id": number, "timeline": one}) + "\n" for number, one in enumerate(timelines))
        done = subprocess.run(BROKER, input=requests, capture_output=True, text=True, timeout=60, check=True)
        replies = [json.loads(line) for line in done.stdout.splitlines()]
        self.assertEqual([sorted(reply) for reply in replies[:-1]], [["error", "id"]] * 4)
        self.assertEqual(replies[-1], {"id": 4, "history": []})


if __name__ == "__main__":
    PROGRAM = sys.argv.pop(1)
    unittest.main()
