#!/usr/bin/python3
"""Measures what notices a wrong rule: mutate.py [--only PATH] [--survivors FILE] [--jobs N]

Runs each mutant of a rule's code (see mutants.py) against the golden cases, the properties that name the rule, and the declarative
model. Prints for each rule how many mutants each of the three kills; `-` means that the model does not cover the rule. Mutants that
all three miss, mostly changes to explanations, go to the unit tests and then to all properties. A survivor needs an entry in
equivalent.json that explains why it is equivalent.

The run also fails if a rule's own properties miss a mutant that skips the rule or one of its filters, or that changes the outcomes
of a required golden decision. It lists the rules that have no mutant of the first kind. The last line has the totals.
"""
import argparse
import collections
import concurrent.futures
import functools
import json
import math
import os
import pathlib
import re
import resource
import shlex
import shutil
import subprocess
import sys
import time
from typing import Callable, Iterable

import mutants

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "packaging/compiler"))
import bundle  # noqa: E402

WORK = ROOT / "build-mutants"
TREE = WORK / "tree"
BUILD = TREE / "build"
FOLDERS = ["src/model", "src/routing", "src/delivery"]
DEFINITIONS = "src/routing/route_definition.cpp"
EQUIVALENT = pathlib.Path(__file__).with_name("equivalent.json")
MUTANT_HEADER = """\
#pragma once
#include <cstdlib>
inline int const ssbroute_active_mutant = [] {
    char const* number = std::getenv("SSBROUTE_MUTANT");
    return number == nullptr ? 0 : std::atoi(number);
}();
constexpr bool ssbroute_mutant(int number) {
    if (__builtin_is_constant_evaluated()) return false;
    return number == ssbroute_active_mutant;
}
template <typename Value>
Value const& ssbroute_first(Value const& value) {
    static Value const first = value;
    return first;
}
"""
# Begins each mutated file. The pragma silences the warnings that mutants cause.
PREAMBLE = '#pragma GCC system_header\n#include "mutant.hpp"\n'
UNIT_TESTS = ["src/unit-tests", "src/delivery/delivery-tests"]
PROPERTY_TESTS = "property-tests/property-tests"
PROGRAMS = ["ssbroute", "golden/checks/corpus-test", "golden/checks/timeline-test", "tools/diagnosis/tests/definition-test",
            "conformance/generation/random-scenarios", PROPERTY_TESTS, *UNIT_TESTS]
SKIPS = ("skipped", "skipped filter")
# A mutant that needs this many times the program's normal time is in an endless loop.
SLOWDOWN_LIMIT = 5

# Whether something notices the mutant of this number; 0 is none.
Judge = Callable[[int], bool]

# The longest time that each program took without a mutant.
normal_seconds: dict[str, float] = collections.defaultdict(float)


def copy_if_new(source: str, target: str) -> None:
    # A file with mutants is newer than its original, and so is left as it is until write_tree writes it anew.
    if not os.path.exists(target) or pathlib.Path(source).stat().st_mtime > pathlib.Path(target).stat().st_mtime:
        shutil.copy2(source, target)


def write_if_new(path: pathlib.Path, text: str) -> None:
    if not path.exists() or path.read_text() != text:
        path.write_text(text)


def write_tree(files: list[mutants.File], disabled: set[int]) -> None:
    """The project with the mutants in it; a file that did not change keeps its time."""
    tracked = subprocess.run(["git", "ls-files"], cwd=ROOT, check=True, capture_output=True, text=True).stdout.splitlines()
    for name in tracked:
        (TREE / name).parent.mkdir(parents=True, exist_ok=True)
        copy_if_new(str(ROOT / name), str(TREE / name))
    write_if_new(TREE / "src/mutant.hpp", MUTANT_HEADER)
    for file in files:
        if file.mutants:
            write_if_new(TREE / file.name, PREAMBLE + file.rewritten(disabled))


def configure() -> None:
    """Uses the compiler options of ./dev build, so that ccache supplies every target without a mutant."""
    environment = {**os.environ, "CXXFLAGS": shlex.quote(f"-fmacro-prefix-map={BUILD}/=")}
    if shutil.which("ccache"):
        environment.setdefault("CXX", "ccache g++")
    options = ["-Dtests=enabled", "-Ddefault_library=static", f"-Dwerror={os.environ.get('SSBROUTE_WERROR', 'false')}"]
    subprocess.run(["meson", "setup", BUILD, TREE, *options], env=environment, check=True, stdout=sys.stderr)


def build(files: list[mutants.File], programs: list[str], jobs: int) -> set[int]:
    """Builds the programs with all mutants but those that do not compile, whose numbers it returns."""
    disabled: set[int] = set()
    write_tree(files, disabled)
    if not (BUILD / "build.ninja").exists():
        configure()
    while True:
        done = subprocess.run(["ninja", "-k", "0", f"-j{jobs}", "-C", BUILD, *programs], env={**os.environ, "CCACHE_BASEDIR": str(TREE)},
                              text=True, capture_output=True, check=False)
        if done.returncode == 0:
            return disabled
        faulty = faulty_mutants(done.stdout)
        if not faulty - disabled:
            sys.exit("the mutated tree does not build:\n" + done.stdout[-4000:])
        disabled |= faulty
        write_tree(files, disabled)


def faulty_mutants(output: str) -> set[int]:
    """The numbers of the mutants that stand where the compiler complains."""
    faulty = set()
    for path, line, column in re.findall(r"^(\S+?):(\d+):(\d+): error", output, re.M):
        source = (BUILD / path).resolve()
        if not source.is_relative_to(TREE):
            continue
        lines = source.read_text().splitlines()
        before = re.findall(r"ssbroute_mutant\((\d+)\)", lines[int(line) - 1][: int(column)])
        here = re.findall(r"ssbroute_mutant\((\d+)\)", lines[int(line) - 1])
        # An expression may have begun some lines before.
        above = re.findall(r"ssbroute_mutant\((\d+)\)", "\n".join(lines[max(0, int(line) - 10) : int(line) - 1]))
        if before or here or above:
            faulty.add(int(before[-1] if before else here[0] if here else above[-1]))
    return faulty


def limit_resources(seconds: int) -> None:
    two_gigabytes = 2 << 30
    resource.setrlimit(resource.RLIMIT_AS, (two_gigabytes, two_gigabytes))
    # An endless loop is recognized by CPU time, so that a busy machine does not kill healthy mutants.
    resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))


def output_of(number: int, command: list[str], given: str = "", **variables: str) -> str | None:
    """What a program with a mutant prints; nothing if it fails, crashes or does not come to an end."""
    environment = {**os.environ, "RC_PARAMS": "max_success=200 noshrink=1 seed=20260101", "SSBROUTE_MUTANT": str(number), **variables}
    seconds = 1 + math.ceil(SLOWDOWN_LIMIT * normal_seconds[command[0]]) if number else 600
    start = time.monotonic()
    try:
        done = subprocess.run(command, cwd=ROOT, env=environment, input=given, text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, timeout=900, preexec_fn=lambda: limit_resources(seconds), check=False)
    except subprocess.TimeoutExpired:
        return None
    if not number:
        normal_seconds[command[0]] = max(normal_seconds[command[0]], time.monotonic() - start)
    return done.stdout if done.returncode == 0 else None


def fails(program: str, *arguments: str, **variables: str) -> Judge:
    command = [str(BUILD / program), *arguments, "--gtest_brief=1", "--gtest_fail_fast"]
    return lambda number: output_of(number, command, **variables) is None


def differs_from_model() -> Judge:
    """Compares the answers to random scenarios with those of the declarative model, which is asked once."""
    scenarios = output_of(0, [str(BUILD / "conformance/generation/random-scenarios"), "2000", "1"]) or ""
    questions = '{"protocol": 1}\n' + "".join(f'{{"id": {number}, "scenario": {scenario}}}\n'
                                              for number, scenario in enumerate(scenarios.splitlines()))

    def answers(text: str) -> dict[int, object]:
        return {answer["id"]: answer for answer in map(json.loads, text.splitlines()) if "id" in answer}

    # clingo slows down sharply on large batches of random scenarios.
    done = subprocess.run([sys.executable, ROOT / "spec/model/model.py", "--batch", "16"], input=questions, text=True,
                          stdout=subprocess.PIPE, check=True)
    expected = answers(done.stdout)

    def judge(number: int) -> bool:
        text = output_of(number, [str(BUILD / "ssbroute"), "serve"], questions)
        return text is None or answers(text) != expected

    return judge


@functools.cache
def listed_properties() -> dict[str, list[bundle.Property]]:
    return bundle.properties_of_rules(TREE)


def breaks_a_property_about(rules: Iterable[str]) -> Judge:
    """Runs only the properties that name one of the rules. An assertion must fail: too few interesting runs do not count."""
    names = [f"*.{one.name}" for rule in rules for one in listed_properties().get(rule, [])]
    return fails(PROPERTY_TESTS, f"--gtest_filter={':'.join(names)}", SSBROUTE_IGNORE_SHARES="1")


def fails_a_unit_test(number: int) -> bool:
    return any(fails(program)(number) for program in UNIT_TESTS)


def judges() -> dict[str, dict[str, Judge]]:
    """The golden cases and the model, for the mutants of decisions, of definitions and over time."""
    definitions = [sys.executable, str(ROOT / "spec/model/check_definitions.py"), str(BUILD / "ssbroute")]
    golden = str(ROOT / "golden")
    return {
        "decisions": {"golden": fails("golden/checks/corpus-test", golden), "model": differs_from_model()},
        "definitions": {"golden": fails("tools/diagnosis/tests/definition-test", golden),
                        "model": lambda number: output_of(number, definitions) is None},
        "time": {"golden": fails("golden/checks/timeline-test", golden)},
    }


def subject_of(file: str) -> str:
    if file == DEFINITIONS:
        return "definitions"
    return "time" if file.startswith("src/delivery/") else "decisions"


def put_to_all(chosen: list[mutants.Mutant], jobs: int) -> dict[int, set[str]]:
    """For each mutant who notices it."""
    asked = judges()
    fallbacks = {"unit tests": fails_a_unit_test, "other properties": fails(PROPERTY_TESTS)}
    required = fails("golden/checks/corpus-test", str(ROOT / "golden"), "--required")
    for subject in [*asked.values(), fallbacks, {"required cases": required}]:
        for name, judge in subject.items():
            if judge(0):
                sys.exit(f"without a mutant, the {name} fail")

    def noticed_by(mutant: mutants.Mutant) -> set[str]:
        own = {**asked[subject_of(mutant.file)], "properties": breaks_a_property_about(mutant.rules)}
        if names := {name for name, judge in own.items() if judge(mutant.number)}:
            # The required cases are among the golden ones.
            if "golden" in names and subject_of(mutant.file) == "decisions" and required(mutant.number):
                names.add("required")
            return names
        return next(({name} for name, judge in fallbacks.items() if judge(mutant.number)), set())

    verdicts = {}
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        for done, (mutant, verdict) in enumerate(zip(chosen, pool.map(noticed_by, chosen)), 1):
            verdicts[mutant.number] = verdict
            if done % 50 == 0:
                print(f"{done} of {len(chosen)} mutants", file=sys.stderr)
    return verdicts


def in_order(rule: str) -> tuple[str, int]:
    name, number = rule.split("-")
    return name, int(number)


def table(chosen: list[mutants.Mutant], verdicts: dict[int, set[str]]) -> Iterable[str]:
    by_rule: dict[str, list[mutants.Mutant]] = collections.defaultdict(list)
    for mutant in chosen:
        for rule in mutant.rules:
            by_rule[rule].append(mutant)
    yield "| rule | mutants | noticed by golden cases | by properties | by the model |"
    yield "|---|---:|---:|---:|---:|"
    for rule, members in sorted(by_rule.items(), key=lambda item: in_order(item[0])):
        counts = [str(sum(name in verdicts[one.number] for one in members)) for name in ("golden", "properties", "model")]
        if all(subject_of(one.file) == "time" for one in members):
            counts[-1] = "-"
        yield f"| {rule} | {len(members)} | {' | '.join(counts)} |"


def described(mutant: mutants.Mutant) -> str:
    return f"{mutant.file}:{mutant.line}: {mutant.operator}: {mutant.original} -> {mutant.text}"


def check_own_properties(chosen: list[mutants.Mutant], verdicts: dict[int, set[str]]) -> bool:
    """Prints the mutants that a rule's own properties must kill but miss, and the counts. Returns whether none is missed."""
    skipping = [mutant for mutant in chosen if mutant.operator in SKIPS]
    changing = [mutant for mutant in chosen if "required" in verdicts[mutant.number]]
    missed = [mutant for mutant in chosen if mutant in skipping + changing and "properties" not in verdicts[mutant.number]]
    for mutant in missed:
        print(f"missed by the properties of {', '.join(mutant.rules)}: {described(mutant)}")

    def share(group: list[mutants.Mutant]) -> str:
        return f"{sum(mutant not in missed for mutant in group)} of the {len(group)}"

    print(f"A rule's own properties catch {share(skipping)} mutants that skip a rule or a filter, "
          f"and {share(changing)} that change the outcomes of a required golden decision")
    return not missed


def totals(chosen: list[mutants.Mutant], verdicts: dict[int, set[str]], unexplained: int) -> str:
    subjects = collections.Counter(subject_of(mutant.file) for mutant in chosen)
    killed = sum(bool(verdict) for verdict in verdicts.values())
    return (f"Of {len(chosen)} mutants ({subjects['decisions']} of decisions, {subjects['definitions']} of route definitions, "
            f"{subjects['time']} of rules over time), {killed} are killed, {len(chosen) - killed - unexplained} are equivalent "
            f"and {unexplained} survive")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", default="src", metavar="PATH", help="only the mutants of this file, or of the files below this folder")
    parser.add_argument("--survivors", type=pathlib.Path, metavar="FILE", help="write the survivors there, as equivalent.json has them")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), metavar="N", help="number of parallel processes")
    arguments = parser.parse_args()

    files = mutants.find(ROOT, FOLDERS, ["-std=c++20", f"-I{ROOT / 'src'}"])
    if empty := [folder for folder in FOLDERS if not any(file.name.startswith(folder) for file in files)]:
        sys.exit(f"no rules found in {', '.join(empty)}")
    disabled = build(files, PROGRAMS, arguments.jobs)
    built = [mutant for file in files for mutant in file.mutants if mutant.number not in disabled]
    chosen = [mutant for mutant in built if pathlib.PurePath(mutant.file).is_relative_to(arguments.only)]
    verdicts = put_to_all(chosen, arguments.jobs)
    print("\n".join(table(chosen, verdicts)))
    never_skipped = set(mutants.rule_ids(ROOT)) - {rule for mutant in built if mutant.operator in SKIPS for rule in mutant.rules}
    print(f"rules without a `skipped` or `skipped filter` mutant: {', '.join(sorted(never_skipped, key=in_order)) or 'none'}")
    properties_suffice = check_own_properties(chosen, verdicts)

    fields = ("file", "function", "operator", "original", "text")
    explained = collections.Counter(tuple(entry[field] for field in fields) for entry in json.loads(EQUIVALENT.read_text()))
    survivors = [mutant for mutant in chosen if not verdicts[mutant.number]]
    # Mutants of one function may look alike: an entry excuses only one of them.
    alive = collections.Counter(mutant.key() for mutant in survivors)
    unexplained = [mutant for mutant in survivors if mutant.key() in alive - explained]
    noticed = [key for key in explained - alive if pathlib.PurePath(key[0]).is_relative_to(arguments.only)]
    for mutant in unexplained:
        print(f"noticed by none: {described(mutant)}")
    for key in noticed:
        print(f"called equivalent, yet noticed or gone: {key}")
    if arguments.survivors:
        entries = [dict(zip(fields, mutant.key()), why="") for mutant in unexplained]
        arguments.survivors.write_text(json.dumps(entries, indent=2) + "\n")
    print(totals(chosen, verdicts, len(unexplained)))
    return 1 if unexplained or noticed or not properties_suffice or not chosen else 0


if __name__ == "__main__":
    sys.exit(main())
