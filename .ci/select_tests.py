#!/usr/bin/env python3
"""Prints the names of the Meson tests to run for a filter or for changed files, so that only those are built."""
import argparse
import json
import re
import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

# The suites that do not run on the unoptimized build.
OTHER_COMMANDS = {"long": "./dev test --long"} | dict.fromkeys(("site", "javascript", "dotnet", "projects"), "./dev test --extras")
# Folders that have checks outside Meson.
OTHER_CHECKS = {"packaging": "./dev package --test", "spec/proof": "./dev prove", "benchmarks": "./dev bench"}


def names_and_contents(paths: Iterable[Path]) -> str:
    return "".join(f"{path}\n{path.read_text(encoding='utf-8', errors='replace')}\n" for path in paths if path.is_file())


@dataclass
class Test:
    name: str
    suites: set[str]
    is_gtest: bool
    # Its sources, scripts and data folders, relative to the project.
    inputs: list[Path]

    def other_command(self) -> str | None:
        return next((command for suite, command in OTHER_COMMANDS.items() if suite in self.suites), None)

    def folders(self) -> set[Path]:
        return {path.parent for path in self.inputs if path.is_file()}

    def mentions(self, words: list[str]) -> bool:
        text = names_and_contents(self.inputs)
        # Such a program names its cases after its data.
        if "RegisterTest" in text:
            text += names_and_contents(file for path in self.inputs for file in path.rglob("*"))
        return all(word in text for word in words)


def sources_of(program: Path) -> Iterator[str]:
    """The files in the unity build of a program, or of the static library with its name."""
    for target in (program.name, f"lib{program.name}.a"):
        for unity in (program.parent / f"{target}.p").glob("*-unity*.c*"):
            if unity.suffix in (".c", ".cpp"):
                yield from re.findall(r"^#include ?<(.*)>$", unity.read_text(encoding="utf-8"), re.M)


def read_tests(build: Path) -> Iterator[Test]:
    root = Path.cwd()
    for test in json.loads((build / "meson-info/intro-tests.json").read_text(encoding="utf-8")):
        program, *arguments = test["cmd"]
        paths = [Path(word).resolve() for word in (*sources_of(Path(program)), *arguments) if Path(word).is_absolute()]
        inputs = [path.relative_to(root) for path in paths if path.is_relative_to(root) and not path.is_relative_to(build)]
        yield Test(test["name"], {suite.partition(":")[2] for suite in test["suite"]}, test["protocol"] == "gtest", inputs)


def matching(tests: list[Test], pattern: str) -> list[Test]:
    """The GoogleTest programs that can have a case with this name. A generated name is in no file, so it selects all."""
    programs = [test for test in tests if test.is_gtest]
    return [test for test in programs if test.mentions(re.findall(r"[\w-]+", pattern))] or programs


def nearest(tests: list[Test], file: Path) -> list[Test]:
    """The tests in the closest enclosing folder that has any, directly or in its subfolder `tests`."""
    for folder in list(file.parents)[:-1]:
        if found := [test for test in tests if test.folders() & {folder, folder / "tests"}]:
            return found
    return []


def affected(tests: list[Test], files: list[Path]) -> list[Test]:
    """The golden cases, the tests nearest to each file, and the suites that are named after one of its folders."""
    selected = [test for test in tests if "golden" in test.suites]
    remaining: dict[str, set[str]] = {}
    for file in files:
        folders = {*file.parent.parts, *map(str, file.parents)}
        found = nearest(tests, file) + [test for test in tests if file in test.inputs or test.suites & folders]
        selected += found
        commands = [command for test in found if (command := test.other_command())]
        commands += [command for folder, command in OTHER_CHECKS.items() if file.is_relative_to(folder)]
        for command in commands if found or commands else ["./dev test --all"]:
            remaining.setdefault(command, set()).add(str(file.parent if file.parent.name else file))
    for command, places in remaining.items():
        print(f"For the changes in {', '.join(sorted(places))}, also run {command}", file=sys.stderr)
    return selected


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--suite", help="consider only this suite")
    choice = parser.add_mutually_exclusive_group(required=True)
    choice.add_argument("--filter", help="a part of the name of a GoogleTest case")
    choice.add_argument("--changed", type=Path, nargs="*", help="files, relative to the project")
    arguments = parser.parse_args()
    tests = [test for test in read_tests(arguments.build.resolve()) if not arguments.suite or arguments.suite in test.suites]
    selected = affected(tests, arguments.changed) if arguments.filter is None else matching(tests, arguments.filter)
    print(*sorted({test.name for test in selected if not test.other_command()}), sep="\n")


if __name__ == "__main__":
    main()
