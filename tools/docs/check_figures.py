#!/usr/bin/env python3
"""Checks the README's counts of rules, cases and lines against the program and the sources: check_figures.py PROGRAM. Prints TAP."""
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
NUMBERS = "zero one two three four five six seven eight nine ten".split()


def entries(page: str) -> int:
    return len(re.findall(r'^<a id="([^"]+)"></a>\n### \1$', (ROOT / "spec" / page).read_text(encoding="utf-8"), re.M))


def rule_files() -> list[str]:
    """The texts of the files that implement a decision. Route definitions are not part of one."""
    return [path.read_text(encoding="utf-8") for path in (ROOT / "src/routing").glob("*.cpp")
            if not path.stem.endswith("_test") and path.stem != "route_definition"]


def claims(program: str) -> list[str]:
    def lines(*arguments: str) -> list[str]:
        return subprocess.check_output([program, *arguments], encoding="utf-8").splitlines()

    golden, files = lines("cases", "--no-derived"), rule_files()
    transcribed = sum('"transcribes":' in case for case in golden)
    timelines = ("conform", "--list", "--timelines")
    size = round(sum(text.count("\n") for text in files), -1)
    return [
        f"{NUMBERS[len(files)]} files of rules, about {size} lines",
        f"{entries('routing.md')} rules and {entries('readings.md')} readings",
        f"{len(golden)} decisions ({len(lines('conform', '--list')):,} with derived and deduplication cases)",
        f"{len(lines(*timelines, '--no-derived'))} timelines ({len(lines(*timelines)):,} with derived ones)",
        f"{transcribed} decisions are transcribed",
    ]


def main(program: str) -> None:
    readme = " ".join((ROOT / "README.md").read_text(encoding="utf-8").split())
    expected = claims(program)
    print(f"1..{len(expected)}")
    for number, claim in enumerate(expected, 1):
        print(f"{'ok' if f' {claim}' in readme else 'not ok'} {number} - the README says: {claim}")


if __name__ == "__main__":
    main(*sys.argv[1:])
