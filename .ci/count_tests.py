#!/usr/bin/env python3
"""Counts the test cases in Meson's logs: count_tests.py BUILD/meson-logs/NAME... Fails if any failed or none passed."""
import json
import os
import re
import sys
from collections import Counter
from collections.abc import Iterator
from xml.etree import ElementTree


def results(base: str) -> Iterator[str]:
    for case in ElementTree.parse(f"{base}.junit.xml").iter("testcase"):
        if case.find("failure") is not None or case.find("error") is not None:
            yield "failed"
        else:
            yield "passed" if case.find("skipped") is None else "skipped"
    # A test program that timed out or died has no failed case in the JUnit file.
    with open(f"{base}.json", encoding="utf-8") as log:
        for test in map(json.loads, log):
            if test["result"] not in ("OK", "SKIP", "EXPECTEDFAIL"):
                print(f"{base.partition('/meson-logs')[0]}: {test['name']}: {test['result']}", file=sys.stderr)
                # Meson does not print the details of a TAP failure.
                for failure in re.findall(r"^not ok.*(?:\n(?!ok|not ok|# Subtest).*){0,30}", test["stdout"], re.MULTILINE):
                    print(failure, file=sys.stderr)
                yield "failed"


def main() -> int:
    # A run that selected no tests has no log.
    counts = Counter(result for base in sys.argv[1:] if os.path.exists(f"{base}.json") for result in results(base))
    print(f"{counts['passed']} passed, {counts['failed']} failed, {counts['skipped']} skipped")
    return 1 if counts["failed"] or not counts["passed"] else 0


if __name__ == "__main__":
    sys.exit(main())
