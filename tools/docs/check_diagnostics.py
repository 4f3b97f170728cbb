#!/usr/bin/env python3
"""Runs the example of each diagnostic and checks that the program reports it: check_diagnostics.py PROGRAM

Prints TAP.
"""
import json
import subprocess
import sys

from reference import Kind, kinds_of

# The input readers reject a table with two routes of one name, so no file can reach this check.
WITHOUT_EXAMPLE = {"duplicate-route-name"}


def failure(program: str, kind: Kind) -> str:
    """Returns why the kind's example fails, or an empty string."""
    if "example" not in kind:
        return "it has no example"
    command = kind["example"]["command"].split()
    run = subprocess.run([program, *command, "--json", "-"], input=kind["example"]["input"], capture_output=True, encoding="utf-8")
    if run.returncode not in (0, 1):
        return f"exit status {run.returncode}: {run.stderr.strip()}"
    member = "findings" if command[0] == "lint" else "diagnostics"
    ids = [one["id"] for line in run.stdout.splitlines() for one in json.loads(line)[member]]
    return "" if kind["id"] in ids else f"its example reports {ids}"


def main(program: str) -> int:
    failures = {kind["id"]: failure(program, kind) for kind in kinds_of(program) if kind["id"] not in WITHOUT_EXAMPLE}
    print(f"1..{len(failures)}")
    for number, (name, reason) in enumerate(failures.items(), 1):
        print(f"not ok {number} - {name}: {reason}" if reason else f"ok {number} - {name}")
    return 1 if any(failures.values()) else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
