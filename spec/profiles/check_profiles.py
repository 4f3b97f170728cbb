#!/usr/bin/env python3
"""Checks preferred.json, and reported.json against "Reported behavior" in sources.md: check_profiles.py PROGRAM. Prints TAP."""
import json
import pathlib
import re
import shlex
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
PROFILE = HERE / "reported.json"
ANSWER = re.compile(r"`([a-z-]+)=([a-z-]+)`")


def table_rows() -> list[str]:
    section = (HERE.parent / "sources.md").read_text(encoding="utf-8").partition("## Reported behavior\n")[2].partition("\n## ")[0]
    return [line for line in section.splitlines() if line.startswith("|")]


def answers_in(rows: list[str]) -> dict[str, str]:
    return dict(answer for row in rows for answer in ANSWER.findall(row))


def preferred_answers() -> dict[str, str]:
    """The schema lists the preferred answer of each reading first."""
    schema = json.loads((HERE.parent / "schema/profile.schema.json").read_text(encoding="utf-8"))
    return {reading: answers["enum"][0] for reading, answers in schema["$defs"]["any_readings"]["properties"].items()}


def exit_status(program: str, answers: dict[str, str]) -> int:
    """Tests the reference implementation, following `answers`, against the profile."""
    implementation = shlex.join([program, "serve", *(f"--reading={reading}={answer}" for reading, answer in answers.items())])
    command = [program, "conform", "--impl", implementation, "--profile", str(PROFILE), "--no-derived", "--filter", "readings/*"]
    return subprocess.run(command, stdout=subprocess.DEVNULL, check=False).returncode


def main(program: str) -> None:
    profile: dict[str, str] = json.loads(PROFILE.read_text(encoding="utf-8"))["readings"]
    rows = table_rows()
    preferred = preferred_answers()
    differing = {reading: answer for reading, answer in profile.items() if answer != preferred[reading]}
    marked = answers_in([row for row in rows if "**differs**" in row])
    shipped = json.loads((HERE / "preferred.json").read_text(encoding="utf-8"))["readings"]
    readings = re.findall(r'^<a id="([^"]+)">', (HERE.parent / "readings.md").read_text(encoding="utf-8"), re.MULTILINE)
    checks = {
        "preferred.json has the preferred answer to every reading": shipped == preferred and set(shipped) == set(readings),
        "the profile has exactly the answers in the table": answers_in(rows) == profile,
        "the table marks exactly the answers that are not preferred": marked == differing,
        "an implementation with the reported answers passes": exit_status(program, profile) == 0,
        "an implementation with the preferred answers fails": exit_status(program, {}) == 1,
    }
    print(f"1..{len(checks)}")
    for number, (name, passed) in enumerate(checks.items(), 1):
        print(f"{'ok' if passed else 'not ok'} {number} - {name}")


if __name__ == "__main__":
    main(*sys.argv[1:])
