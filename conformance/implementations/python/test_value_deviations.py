#!/usr/bin/env python3
"""Tests that the required cases catch each bug of value_deviations.py: test_value_deviations.py PROGRAM"""

import json
import subprocess
import sys
import unittest

from variants import deviations
import router
from variants.value_deviations import TOPICS


class ValueCases(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        printed = subprocess.run([PROGRAM, "cases", "--filter", "derived/*.*"], stdout=subprocess.PIPE, check=True).stdout
        cls.cases = [case for case in map(json.loads, printed.splitlines()) if "optional" not in case]

    def fails(self, decision, pick, topic):
        """Whether a single answer to a case of the topic is wrong under every reading."""
        options = router.arguments(["--pick", pick])
        for case in self.cases:
            if case["id"].replace("+", "/").rpartition("/")[2].startswith(topic):
                outcome = router.answer(case["scenario"], options, decision)["outcome"]
                if router.outcome_key(outcome) not in map(router.outcome_key, case["permitted"] + case["contested"]):
                    return True
        return False

    def test_each_bug_fails_a_case_of_its_topic_whichever_route_it_picks(self):
        for name, topic in TOPICS.items():
            for pick in ("first", "last"):
                with self.subTest(name=name, pick=pick):
                    self.assertTrue(self.fails(deviations.deviating(router.Decision, [name]), pick, topic))

    def test_the_router_without_a_bug_fails_no_case(self):
        self.assertFalse(self.fails(router.Decision, "last", ""))


if __name__ == "__main__":
    PROGRAM = sys.argv.pop(1)
    unittest.main()
