#!/usr/bin/env python3
"""Prints the failures in Meson's logs, and counts the test cases: count_tests.py BUILD/meson-logs/NAME...

Fails if any failed or none passed. With SSBROUTE_FAIL_ON_SKIP=true, an unexpected skip also fails.
"""
import json
import os
import re
import sys
from collections import Counter
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

FAILURES_SHOWN = 3
LINES_SHOWN = 80
# Debian 12's Node.js 18 lacks this.
EXPECTED_SKIPS = ("no raw deflate in this Node.js",)
# TAP, GoogleTest, unittest and pytest.
SKIP = re.compile(r"^(?: *(?:ok |1\.\.0).*# (?i:skip)\b.*|\[  SKIPPED \] .* ms\)|OK \(skipped=.*|.*\d skipped.* in [\d.]+s.*)$", re.M)
TAP_FAILURE = re.compile(r"^not ok.*(?:\n(?!ok|not ok|# Subtest).*)*", re.M)
GTEST_FAILURE = re.compile(r"^\[ RUN      \] .*\n(?:(?!\[ RUN      \] |\[  FAILED  \] ).*\n)*\[  FAILED  \] .* ms\)$", re.M)


def say(*lines: str) -> None:
    print(*lines, sep="\n", file=sys.stderr)


def report_failures(test: dict[str, Any], base: str) -> int:
    """Prints the first failed cases of a test program, and returns the number of all."""
    stdout, stderr = test.get("stdout", ""), test.get("stderr", "")
    failures = TAP_FAILURE.findall(stdout) or GTEST_FAILURE.findall(stdout)
    say("", f"==== {test['name']}: {test['result']} (full output in {base}.txt)")
    for failure in failures[:FAILURES_SHOWN]:
        lines = failure.splitlines()
        say(*lines[:LINES_SHOWN], "..." if lines[LINES_SHOWN:] else "")
    if others := failures[FAILURES_SHOWN:]:
        say(f"and {len(others)} more, including:", *(one.partition("\n")[0].replace("[ RUN      ]", " ") for one in others[:10]))
    # The program has no cases, or it crashed or timed out.
    if not failures or test["returncode"] not in (0, 1):
        say(*stdout.splitlines()[-LINES_SHOWN:], *stderr.splitlines()[-LINES_SHOWN:])
    return len(failures) or 1


def unexpected_skips(test: dict[str, Any]) -> list[str]:
    # A Bats file whose tests are all deselected by their tags prints no directive, and is not reported.
    skips = ["exit status 77"] if test["returncode"] == 77 else SKIP.findall(f"{test.get('stdout', '')}\n{test.get('stderr', '')}")
    return [skip for skip in skips if not skip.endswith(EXPECTED_SKIPS)]


def count(base: str) -> Counter[str]:
    counts: Counter[str] = Counter()
    # Meson copies a test's color codes into the file, although XML forbids them.
    junit = Path(f"{base}.junit.xml").read_bytes().replace(b"\x1b", b"")
    for case in ElementTree.fromstring(junit).iter("testcase"):
        if case.find("failure") is None and case.find("error") is None:
            counts["passed" if case.find("skipped") is None else "skipped"] += 1
    with open(f"{base}.json", encoding="utf-8") as log:
        for test in map(json.loads, log):
            if test["result"] not in ("OK", "SKIP", "EXPECTEDFAIL"):
                counts["failed"] += report_failures(test, base)
            elif os.environ.get("SSBROUTE_FAIL_ON_SKIP") == "true" and (skips := unexpected_skips(test)):
                say("", f"==== {test['name']}: unexpected skip", *skips)
                counts["failed"] += 1
    return counts


def main() -> int:
    # A run that selected no tests has no log.
    counts = sum((count(base) for base in sys.argv[1:] if os.path.exists(f"{base}.json")), Counter[str]())
    if not counts:
        say("no test ran: the build failed, or no name matched (names are case-sensitive)")
    print(f"{counts['passed']} passed, {counts['failed']} failed, {counts['skipped']} skipped")
    return 1 if counts["failed"] or not counts["passed"] else 0


if __name__ == "__main__":
    sys.exit(main())
