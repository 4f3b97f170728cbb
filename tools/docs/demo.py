#!/usr/bin/env python3
"""A short tour, with every result computed by the program: demo.py PROGRAM"""
import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# The golden case that shows the point of each documented example.
EXAMPLES = {
    "Default configuration": "outgoing-service-here",
    "Route to one service": "outgoing-order-parts",
    "Mirrored database": "outgoing-order-parts",
    "Catch-all route": "outgoing-service-absent",
    "Load balancing": "outgoing-balanced-service",
    "Forwarding one service": "incoming-elsewhere-service",
    "Forwarding everything": "incoming-service-absent",
}


def run(command: str) -> str:
    return subprocess.check_output(shlex.split(command), cwd=ROOT, text=True).rstrip()


def decide(number: int, case: str, options: str = "") -> str:
    [group] = ROOT.glob(f"golden/examples/{number}-*.json")
    return run(f"ssbroute decide {options} --no-contested --case examples/{group.stem}/{case}")


def show_examples() -> None:
    print("Microsoft's seven routing examples, one case of each")
    for number, (title, case) in enumerate(EXAMPLES.items(), 1):
        permitted = json.loads(decide(number, case, "--json"))["permitted"]
        targets = [outcome[key] for outcome in permitted for key in ("database", "address", "mirror_address") if key in outcome]
        print(f"  {number}  {title:<24}{permitted[0]['outcome']:<9}" + f"\n{'or ':>38}".join(targets))


def show_steps() -> None:
    print("\nExample 2, rule by rule")
    steps = [line.strip() for line in decide(2, EXAMPLES["Route to one service"]).splitlines() if line.startswith("    ")]
    for number, step in enumerate(steps, 1):
        print(f"  {number}  {step}")


def show_invariant(title: str, case: str, rules: tuple[str, ...]) -> None:
    print(f"\n{title}")
    steps = dict(line.split(maxsplit=1) for line in run(f"ssbroute decide --case {case}").splitlines() if line.startswith("    "))
    for rule in rules:
        print(f"     {rule:<12}{steps[rule]}")


def show(title: str, command: str, only_lines_with: str = "") -> None:
    print(f"\n{title}: {command}")
    for line in run(command).splitlines():
        if only_lines_with in line:
            print(f"  {line}")


def main(program: Path) -> None:
    os.environ["PATH"] = f"{program.resolve().parent}{os.pathsep}{os.environ['PATH']}"
    show_examples()
    show_steps()
    show_invariant("An expired route is ignored", "rules/expiry/outgoing-earlier-today", ("EXPIRY-1", "MATCH-2", "MATCH-5"))
    show_invariant("Identical routes count as one", "choices/identical-routes/outgoing-names-differ", ("MATCH-2", "CHOOSE-0", "CHOOSE-3"))
    show("Conformance", "ssbroute conform --no-derived --impl 'python3 conformance/implementations/python/router.py'", " cases, ")
    has_diagnosis = "For DBAs" in run("ssbroute help")
    if has_diagnosis:
        show("Diagnosis", "ssbroute where docs/guide/two-servers.sql")
    print(f'\nNext: export PATH="$PWD/{os.path.relpath(program.parent, ROOT)}:$PATH", then')
    print("  ssbroute decide --explain docs/first/scenario.json    why the other routes were not used")
    print("  ssbroute rules MATCH-2                                one rule, with its source and test cases")
    if has_diagnosis:
        print("  ssbroute import --queries                             a query that exports your own configuration")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
