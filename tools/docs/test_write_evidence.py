#!/usr/bin/env python3
"""Tests the results that write_evidence.py records."""
import unittest

from write_evidence import run


class Results(unittest.TestCase):
    def test_counts_of_test_functions_are_not_recorded(self):
        self.assertEqual(run("echo 4 passed, 0 failed, 0 skipped"), (True, "passes"))

    def test_other_counts_are_recorded(self):
        line = "12 of 12 shapes passed, 0 failed, 0 skipped"
        self.assertEqual(run(f"echo {line}"), (True, line))

    def test_a_skipped_test_is_not_a_pass(self):
        self.assertEqual(run("echo 1 passed, 0 failed, 3 skipped"), (False, "**incomplete**: 1 passed, 0 failed, 3 skipped"))

    def test_a_failure_keeps_its_counts(self):
        self.assertEqual(run("echo 3 passed, 1 failed, 0 skipped; false"),
                         (False, "**failed** (exit status 1): 3 passed, 1 failed, 0 skipped"))


if __name__ == "__main__":
    unittest.main(buffer=True)
