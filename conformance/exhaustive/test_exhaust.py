#!/usr/bin/python3
"""Tests that exhaust.py finds faults."""
import contextlib
import io
import json
import unittest

import exhaust


def request(services):
    database = {"name": "msdb", "services": services, "routes": [{"name": "R", "address": "LOCAL"}]}
    scenario = {"instance": {"databases": [database]}, "message": {"origin_database": "msdb", "to_service_name": "S"}}
    return json.dumps({"id": 1, "scenario": scenario}) + "\n"


def agreements(other, lines=(request(["S"]), request([]))):
    with contextlib.redirect_stdout(io.StringIO()) as printed:
        return [answer is not None for _, answer in exhaust.compare([exhaust.ROUTER, other], lines)], printed.getvalue()


class Comparison(unittest.TestCase):
    def test_agreement(self):
        self.assertEqual(agreements(exhaust.ROUTER), ([True, True], ""))

    def test_disagreement(self):
        agreed, printed = agreements([*exhaust.ROUTER, "--reading", "absent-service-outgoing=drop"])
        self.assertEqual(agreed, [True, False])
        self.assertIn(request([]), printed)

    def test_error(self):
        self.assertEqual(agreements(exhaust.ROUTER, ["{}\n"])[0], [False])

    def test_missing_answers(self):
        self.assertRaises(ValueError, agreements, ["true"])

    def test_prediction_by_pairs(self):
        permitted = {"1": "a", "2": "b", "3": "c", "12": "ab", "13": "a", "23": "b"}
        self.assertEqual(exhaust.by_pairs(list("123"), lambda pair: frozenset(permitted["".join(sorted(pair))])), {"a", "b"})


if __name__ == "__main__":
    unittest.main()
