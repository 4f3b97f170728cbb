#!/usr/bin/env python3
"""Generates data to embed: bundle.py corpus GOLDEN|editions FOLDER|rules ROOT|properties ROOT OUTPUT DEPFILE.

`corpus` writes two lines for each golden file: its path and its minified JSON. `rules` writes a JSON object that maps each rule id to
the source locations of the comments that begin with it, and `Part of ID` to the functions whose comments begin with that.
`properties` maps each rule or reading id to its property tests.
`editions` writes a line for each released edition, with the ids in its file.
"""
import json
import pathlib
import re
import sys
from typing import NamedTuple

RULE_COMMENT = re.compile(r"^\s*///? ([A-Z]+-\d+)\. ")
HELPER = re.compile(r"^ *///? Part of ([A-Z]+-\d+(?: and [A-Z]+-\d+)*)\..*\n(?: *//.*\n)*[^(;]*?([\w:]+)\(", re.MULTILINE)
PROPERTY = re.compile(r'^PROPERTY\(\s*(\w+),((?:\s*"[^"]*")+),', re.MULTILINE)
CODE = ("src", "tools/diagnosis")
MAIN_INVARIANTS = "property-tests/main_invariants_test.cpp"


class Property(NamedTuple):
    name: str
    path: str
    line: int
    about: list[str]


def contents(folder: pathlib.Path) -> list[pathlib.Path]:
    if not folder.is_dir():
        sys.exit(f"{folder} is not a folder")
    return [folder, *sorted(path for path in folder.rglob("*") if "__pycache__" not in path.parts)]


def corpus_lines(golden: pathlib.Path) -> list[str]:
    lines = []
    for path in sorted(golden.rglob("*.json")):
        try:
            group = json.loads(path.read_bytes())
        except ValueError as error:
            sys.exit(f"{path}: {error}")
        lines += [path.relative_to(golden).as_posix(), json.dumps(group, ensure_ascii=False, separators=(",", ":"))]
    return lines


def edition_lines(folder: pathlib.Path) -> list[str]:
    lines = []
    for number, _ in enumerate(folder.glob("edition-*.txt"), 1):
        text = (folder / f"edition-{number}.txt").read_text(encoding="utf-8")
        lines.append(" ".join(re.findall(r"^[^#\s]\S*", text, re.MULTILINE)))
    return lines


def places_of_rules(root: pathlib.Path) -> dict[str, list[str]]:
    """A rule's own code comes before the code that only refers to it."""
    locations: dict[str, list[str]] = {}
    sources = [path for folder in CODE for path in contents(root / folder) if path.suffix in (".cpp", ".hpp")]
    for path in sorted(sources, key=lambda source: source.parent not in (root / "src/routing", root / "src/delivery/rules")):
        text, name = path.read_text(encoding="utf-8"), path.relative_to(root).as_posix()
        for number, line in enumerate(text.splitlines(), 1):
            if found := RULE_COMMENT.match(line):
                locations.setdefault(found[1], []).append(f"{name}:{number}")
        for helper in HELPER.finditer(text):
            number = text.count("\n", 0, helper.start()) + 1
            for rule in helper[1].split(" and "):
                locations.setdefault(f"Part of {rule}", []).append(f"{helper[2]} ({name}:{number})")
    return locations


def properties_of_rules(root: pathlib.Path) -> dict[str, list[Property]]:
    """The properties that name each id. Those that name it first state the rule, so they lead, beginning with the main invariants."""
    properties: dict[str, list[Property]] = {}
    for path in sorted((root / "property-tests").glob("*_test.cpp")):
        text = path.read_text(encoding="utf-8")
        matches = list(PROPERTY.finditer(text))
        if len(matches) != text.count("\nPROPERTY("):
            sys.exit(f"{path}: a PROPERTY does not name its rules in a string literal")
        for match in matches:
            line = text.count("\n", 0, match.start()) + 1
            found = Property(match[1], path.relative_to(root).as_posix(), line, re.findall(r"[\w-]+", match[2]))
            for identifier in found.about:
                properties.setdefault(identifier, []).append(found)
    for identifier, members in properties.items():
        members.sort(key=lambda one: (one.about[0] != identifier, one.path != MAIN_INVARIANTS))
    return properties


def main() -> None:
    folder, output, depfile = map(pathlib.Path, sys.argv[2:])
    # Directories are dependencies too, so that a new file triggers a rebuild.
    if sys.argv[1] == "corpus":
        text, read = "\n".join(corpus_lines(folder)), contents(folder)
    elif sys.argv[1] == "editions":
        text, read = "\n".join(edition_lines(folder)), contents(folder)
    elif sys.argv[1] == "rules":
        text, read = json.dumps(places_of_rules(folder)), [path for name in CODE for path in contents(folder / name)]
    else:
        listed = {rule: [f"{one.name} ({one.path})" for one in members] for rule, members in properties_of_rules(folder).items()}
        text, read = json.dumps(listed), contents(folder / "property-tests")
    output.write_text(text + "\n", encoding="utf-8")
    names = " ".join(str(path).replace(" ", "\\ ") for path in read)
    depfile.write_text(f"{output}: {names}\n", encoding="utf-8")


if __name__ == "__main__":
    main()
