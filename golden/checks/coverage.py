#!/usr/bin/env python3
"""Checks that the golden corpus alone runs every line of the rules: coverage.py BUILD, set up with -Drule_coverage=true. Prints TAP.

The rules are the source files of src/routing and src/delivery/rules. Headers contain no rule:
only tables, list operations and the cache. Optional decisions do not count, because they cannot fail a conformance run.
"""
import os
import pathlib
import re
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
# machine_steps.cpp is a test driver.
RULES = [path for folder in ("src/routing", "src/delivery/rules") for path in sorted((ROOT / folder).glob("*.cpp"))
         if not path.stem.endswith("_test") and path.name != "machine_steps.cpp"]
# Statements and blocks that these cases do not reach, by their first line. Other tests run them.
EXEMPT = {
    "finding_matching_routes.cpp": [
        # These need a route with an identifier and no service name, which DEFINE-4 forbids.
        "        return !decision.identifier() || route.broker_instance == decision.identifier();",
        "    return decision.identifier() ? matched : pick_identifier(decision, Rule::match_5, matched);",
    ],
    "dynamic_routing.cpp": [
        # No timeline begins with pending requests.
        "RouteRequests::RouteRequests(std::vector<ServiceName> pending) : pending_(std::move(pending)) {",
        # MATCH-4 never asks for a route while a request is pending.
        "        return Asking::waits;",
    ],
}


def measure(build: pathlib.Path) -> dict[pathlib.Path, dict[int, int]]:
    """Runs the corpus. For each file, how often each line ran."""
    programs = [build / name for name in ("golden/checks/corpus-test", "golden/checks/timeline-test",
                                          "tools/diagnosis/tests/definition-test")]
    with tempfile.TemporaryDirectory() as folder:
        for program in programs:
            options = ["--required"] if program.name == "corpus-test" else []
            subprocess.run([program, ROOT / "golden", *options], env={**os.environ, "LLVM_PROFILE_FILE": f"{folder}/%p.profraw"},
                           check=True, stdout=subprocess.DEVNULL)
        subprocess.run(["llvm-profdata", "merge", *pathlib.Path(folder).iterdir(), "-o", f"{folder}/all"], check=True)
        objects = [f"-object={program}" for program in programs]
        lcov = subprocess.check_output(["llvm-cov", "export", "-format=lcov", f"-instr-profile={folder}/all", *objects], text=True)
    return {(build / name).resolve(): {int(line): int(count) for line, count in re.findall(r"^DA:(\d+),(\d+)", record, re.M)}
            for name, record in re.findall(r"^SF:(.*?)\n(.*?)^end_of_record", lcov, re.M | re.S)}


def exempt_lines(path: pathlib.Path) -> set[int]:
    lines = path.read_text(encoding="utf-8").splitlines()
    # The compiler writes these functions.
    numbers = {number for number, line in enumerate(lines, 1) if line.endswith("= default;")}
    for begin, line in enumerate(lines):
        if line in EXEMPT.get(path.name, []):
            end = lines.index(line.removesuffix(line.lstrip()) + "}", begin) if line.endswith("{") else begin
            numbers.update(range(begin + 1, end + 2))
    return numbers


def main() -> int:
    if {path.parent.name for path in RULES} != {"routing", "rules"}:
        sys.exit("no rules found in src/routing or src/delivery/rules")
    counts = measure(pathlib.Path(sys.argv[1]).resolve())
    missed = {path: sorted({line for line, count in counts[path].items() if count == 0} - exempt_lines(path)) for path in RULES}
    print(f"1..{len(missed)}")
    for path, lines in missed.items():
        name = path.relative_to(ROOT)
        print(f"not ok - {name}: no golden case runs line {', '.join(map(str, lines))}" if lines else f"ok - {name}")
    return 1 if any(missed.values()) else 0


if __name__ == "__main__":
    sys.exit(main())
