#!/usr/bin/env python3
"""Checks the C++ includes against docs/architecture.md. Tests may include anything. Prints TAP."""
import collections
import graphlib
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TIERS = ("src", "conformance", "tools")
INCLUDE_PATH = ("src", "tools", ".", "conformance/testing/include")
TEST = re.compile(r"_test(ing)?\.|/(tests|test_support|properties|fuzzing|node_modules)/")

files = [file for tier in TIERS for file in (ROOT / tier).rglob("*.[ch]pp") if not TEST.search(f"/{file.relative_to(ROOT).as_posix()}")]
includes = [(file.relative_to(ROOT), header.resolve().relative_to(ROOT))
            for file in files for name in re.findall(r'^#include ["<](.*\.hpp)[">]', file.read_text(encoding="utf-8"), re.M)
            if (header := next(filter(Path.exists, [file.parent / name, *(ROOT / folder / name for folder in INCLUDE_PATH)]), None))]


def cycle() -> list[str]:
    """Sibling folders that include each other, directly or through other siblings."""
    graph = collections.defaultdict(set)
    for file, header in includes:
        for depth, (one, other) in enumerate(zip(file.parent.parts, header.parent.parts), 1):
            if one != other:
                graph["/".join(file.parts[:depth])].add("/".join(header.parts[:depth]))
                break
    try:
        graphlib.TopologicalSorter(graph).prepare()
    except graphlib.CycleError as error:
        return list(error.args[1])
    return []


def text_searches() -> list[str]:
    """The files of the T-SQL reader that search text, although only the grammar may decide what it means."""
    reader = Path("tools/diagnosis/import/tsql")
    # These split a script into batches, choose what to parse, or add remarks and doubts.
    allowed = {"broker_text", "liquibase", "markdown", "outline", "parse", "prose", "run_script", "sqlcmd"}
    searches = {reader / "broker_text.hpp"}
    if not any(header in searches for _, header in includes):
        return ["nothing includes broker_text.hpp"]
    while more := {file for file, header in includes if header in searches} - searches:
        searches |= more
    word_search = re.compile(r'\.(r?find|contains)\("[^"\\]*[A-Za-z]{2}|<regex>|std::search')
    return [file.name for file in files if file.parent == ROOT / reader and file.stem not in allowed
            and (file.relative_to(ROOT) in searches or word_search.search(file.read_text(encoding="utf-8")))]


problems = {
    "every tier has includes": [tier for tier in TIERS if not any(file.parts[0] == tier for file, _ in includes)],
    "no tier includes a later one": [f"{file} includes {header}" for file, header in includes
                                     if header.parts[0] not in TIERS[:TIERS.index(file.parts[0]) + 1]],
    "only the diagnosis includes the diagnosis": [f"{file} includes {header}" for file, header in includes
                                                  if "diagnosis" in header.parts and "diagnosis" not in file.parts],
    "no sibling folders include each other": cycle(),
    "the T-SQL interpreter and builders search no text": text_searches(),
}
print(f"1..{len(problems)}")
for rule, found in problems.items():
    print(f"not ok - {rule}: {', '.join(found)}" if found else f"ok - {rule}")
