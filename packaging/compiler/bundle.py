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

RULE_COMMENT = re.compile(r"^\s*///? ([A-Z]+-\d+)\. ")
HELPER = re.compile(r"^ *///? Part of ([A-Z]+-\d+(?: and [A-Z]+-\d+)*)\..*\n(?: *//.*\n)*[^(;]*?([\w:]+)\(", re.MULTILINE)
PROPERTY = re.compile(r'^PROPERTY\(\s*(\w+),((?:\s*"[^"]*")+),', re.MULTILINE)
CODE = ("src", "tools/diagnosis")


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
    locations: dict[str, list[str]] = {}
    for path in (path for folder in CODE for path in contents(root / folder) if path.suffix in (".cpp", ".hpp")):
        text, name = path.read_text(encoding="utf-8"), path.relative_to(root).as_posix()
        for number, line in enumerate(text.splitlines(), 1):
            if found := RULE_COMMENT.match(line):
                locations.setdefault(found[1], []).append(f"{name}:{number}")
        for helper in HELPER.finditer(text):
            number = text.count("\n", 0, helper.start()) + 1
            for rule in helper[1].split(" and "):
                locations.setdefault(f"Part of {rule}", []).append(f"{helper[2]} ({name}:{number})")
    return locations


def properties_of_rules(root: pathlib.Path) -> dict[str, list[str]]:
    properties: dict[str, list[str]] = {}
    for path in sorted((root / "property-tests").glob("*_test.cpp")):
        text = path.read_text(encoding="utf-8")
        found = PROPERTY.findall(text)
        if len(found) != text.count("\nPROPERTY("):
            sys.exit(f"{path}: a PROPERTY does not name its rules in a string literal")
        for name, about in found:
            for identifier in re.findall(r"[\w-]+", about):
                properties.setdefault(identifier, []).append(f"{name} ({path.relative_to(root).as_posix()})")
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
        text, read = json.dumps(properties_of_rules(folder)), contents(folder / "property-tests")
    output.write_text(text + "\n", encoding="utf-8")
    names = " ".join(str(path).replace(" ", "\\ ") for path in read)
    depfile.write_text(f"{output}: {names}\n", encoding="utf-8")


if __name__ == "__main__":
    main()
