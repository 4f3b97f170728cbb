#!/usr/bin/env python3
"""Checks that the kit catches each bug of variants/invariant_deviations.py: test_invariant_deviations.py PROGRAM"""

import json
import shlex
import subprocess
import sys
import unittest

from variants import invariant_deviations

GROUP = "rules/order-of-rules"


def conform(router_options, *options):
    command = shlex.join([sys.executable, invariant_deviations.__file__, *router_options])
    return subprocess.run([PROGRAM, "conform", "--impl", command, *options], capture_output=True, encoding="utf-8", check=False)


def verdicts(*router_options):
    report = json.loads(conform(router_options, "--filter", f"{GROUP}/*", "--report", "json=-").stdout)
    return {case["id"].removeprefix(f"{GROUP}/"): case["verdict"] for case in report["cases"]}


class OrderOfRules(unittest.TestCase):
    def test_each_bug_fails_in_each_direction_and_each_case_catches_a_bug(self):
        healthy = verdicts("--answer", "permitted")
        self.assertEqual(set(healthy.values()), {"conforms"})
        catching = set()
        for name, order in invariant_deviations.BROKEN_ORDERS.items():
            # A late pick only loses permitted outcomes, which a single answer cannot show.
            loses_outcomes = order.startswith("pick-")
            for options in [("--answer", "permitted")] if loses_outcomes else [("--pick", "first"), ("--pick", "last")]:
                with self.subTest(name, options=options):
                    failed = {case for case, verdict in verdicts("--deviate", name, *options).items()
                              if order in case and verdict == ("incomplete" if loses_outcomes else "violates")}
                    directions = {"incoming"} if order.endswith("forwarding") else {"incoming", "outgoing"}
                    self.assertEqual({case.partition("-")[0] for case in failed}, directions)
                    catching |= failed
        self.assertEqual(catching, set(healthy))


class Deduplication(unittest.TestCase):
    def test_each_bug_fails_its_shape(self):
        for name, shape in invariant_deviations.FAILING_SHAPES.items():
            with self.subTest(name):
                run = conform(["--deviate", name, "--pick", "random"], "--deduplication", "--report", "json=-")
                self.assertEqual(run.returncode, 1, run.stderr)
                cases = {case["id"].removeprefix("deduplication/"): case for case in json.loads(run.stdout)["cases"]}
                self.assertIn("copies of a route raise its share", cases[shape]["explanation"])
                self.assertEqual(cases["service-name"]["verdict"] == "conforms", shape != "service-name")


if __name__ == "__main__":
    PROGRAM = sys.argv.pop(1)
    unittest.main()
