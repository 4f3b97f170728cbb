#!/usr/bin/env python3
"""Runs the commands in the tables of docs/evidence.md and records each result, with the current commit, as soon as it is known.

Each command's output is printed. A result is its last line that contains a number, apart from the timing options of a run of timelines.
Counts of test functions say nothing about what a row checks, so they are recorded as "passes", unless a test was skipped.
A failure is recorded as such, and the remaining commands still run.
"""
import argparse
import pathlib
import re
import subprocess
import sys
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs" / "evidence.md"
ROW = re.compile(r"^(?P<start>(?:\| [^|\n]* ){1,2}?\| `(?P<command>[^`\n]+)` \|).*\|$", re.M)
TEST_COUNTS = re.compile(r"\d+ passed, \d+ failed, (?P<skipped>\d+) skipped")


def run(command: str) -> tuple[bool, str]:
    """Whether the command passed, and the text for its row."""
    done = subprocess.run(["bash", "-c", command], cwd=ROOT, text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, check=False)
    print(done.stdout, end="")
    lines = [line.strip("# ") for line in done.stdout.splitlines() if re.search(r"\d", line) and not line.startswith("timing: ")]
    result = lines[-1].replace("|", r"\|") if lines else "no result"
    if done.returncode == 0 and lines:
        if counts := TEST_COUNTS.fullmatch(result):
            return (True, "passes") if counts["skipped"] == "0" else (False, f"**incomplete**: {result}")
        return True, result
    return False, f"**failed** (exit status {done.returncode}): {result}"


def record(command: str, result: str) -> None:
    commit = subprocess.check_output(["git", "rev-parse", "--short=8", "HEAD"], cwd=ROOT, text=True).strip()
    cells = f" {result} | {commit} |"
    page = ROW.sub(lambda row: row["start"] + cells if row["command"] == command else row[0], PAGE.read_text(encoding="utf-8"))
    PAGE.write_text(page, encoding="utf-8")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("filter", nargs="?", default="", help="run only the commands that contain this text")
    wanted = parser.parse_args().filter
    commands = [row["command"] for row in ROW.finditer(PAGE.read_text(encoding="utf-8")) if wanted in row["command"]]
    if not commands:
        parser.error(f"no command in {PAGE.name} contains '{wanted}'")
    # An interrupted run must not leave old results that look current.
    for command in commands:
        record(command, "not run")
    failures = 0
    for command in commands:
        print(f"$ {command}", flush=True)
        start = time.monotonic()
        passed, result = run(command)
        record(command, result)
        print(f"{result} ({time.monotonic() - start:.0f} s)", flush=True)
        failures += not passed
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
