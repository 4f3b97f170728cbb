#!/usr/bin/env python3
"""Checks that each erratum is complete, links to Microsoft's pages, and shows the routes of its golden cases. Prints TAP.

Each rule in the first paragraph of its resolution must link back to it. tools/docs/check_examples.py runs the commands.
"""
import json
import pathlib
import re
from collections.abc import Iterator

SPEC = pathlib.Path(__file__).resolve().parent
PARTS = ["Passages", "Reproduction", "Reported behavior", "Proposed wording", "Resolution"]
COLUMN_OF_OPTION = {"SERVICE_NAME": "remote_service_name"}

Route = dict[str, str]


def routes_in_table(entry: str) -> list[Route]:
    lines = [[cell.strip(" `") for cell in line.strip("|").split("|")] for line in re.findall(r"^\|.*", entry, re.M)]
    return [{column: value for column, value in zip(lines[0], row) if value != "NULL"} for row in lines[2:]]


def routes_in_script(entry: str) -> list[Route]:
    """The routes that the entry's T-SQL would leave if every statement succeeded."""
    routes: dict[str, Route] = {}
    for database, script in re.findall(r"^```sql\nUSE (\w+);\n(.*?)^```", entry, re.M | re.S):
        for name, options in re.findall(r"(?:CREATE|ALTER) ROUTE (\w+) WITH (.*?);", script, re.S):
            route = routes.setdefault(name, {"database": database, "name": name})
            route |= {COLUMN_OF_OPTION.get(option, option.lower()): value for option, value in re.findall(r"(\w+) = '(.*?)'", options)}
    return list(routes.values())


def missing_backlinks(identifier: str, entry: str) -> Iterator[str]:
    resolution = entry.partition("**Resolution")[2].partition("\n\n")[0]
    resolved = re.findall(r"\(routing\.md#([A-Z]+-\d+)\)", resolution)
    if not resolved:
        yield "the resolution links to no rule"
    rules = dict(re.findall(r"^### ([A-Z]+-\d+)\n(.*?)(?=^#)", (SPEC / "routing.md").read_text(encoding="utf-8"), re.M | re.S))
    yield from (f"{rule} does not link to this erratum" for rule in resolved if f"(errata.md#{identifier})" not in rules[rule])


def faults(identifier: str, entry: str) -> Iterator[str]:
    yield from (f"no part '{part}'" for part in PARTS if f"**{part}" not in entry)
    yield from missing_backlinks(identifier, entry)
    passages = re.findall(r"^- .*", entry.partition("**Reproduction")[0], re.M)
    if not passages or any("](https://learn.microsoft.com/" not in passage for passage in passages):
        yield "each passage must link to Microsoft's page"

    path = f"golden/errata/{identifier.lower()}.json"
    if f"](../{path})" not in entry:
        yield f"no link to {path}"
    group = json.loads((SPEC.parent / path).read_text(encoding="utf-8"))
    if sum(len(case["permitted"]) + len(case["contested"]) for case in group["cases"]) < 2:
        yield f"{path} has only one outcome"

    if "```console" in entry and not re.search(rf"^\$ ssbroute decide --case {group['group']}\b", entry, re.M):
        yield f"the command does not decide {path}"
    routes = [{"database": one["name"], **route} for one in group["instance"]["databases"] for route in one.get("routes", [])]
    if "```" in entry and routes_in_table(entry) + routes_in_script(entry) != routes:
        yield f"the routes differ from those in {path}"


def main() -> None:
    _, *pairs = re.split(r"^### (C-\d+): ", (SPEC / "errata.md").read_text(encoding="utf-8"), flags=re.M)
    entries = dict(zip(pairs[0::2], pairs[1::2]))
    if not entries:
        raise SystemExit("errata.md has no entries")
    print(f"1..{len(entries)}")
    for number, (identifier, entry) in enumerate(entries.items(), 1):
        found = list(faults(identifier, entry))
        print(f"{'not ok' if found else 'ok'} {number} - {identifier}")
        for fault in found:
            print(f"# {fault}")


if __name__ == "__main__":
    main()
