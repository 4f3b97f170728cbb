#!/usr/bin/env python3
"""Checks that the code states each rule in the words of the specification: check_wording.py SPECIFICATION FOLDER...

A rule is stated by a comment that begins with its id, `// MATCH-2. The routes match ...`, and ends at a blank comment line.
Prints TAP, with one test for each rule.
"""
import collections
import pathlib
import re
import sys

IN_SPECIFICATION = re.compile(r"^### ([A-Z]+-\d+)\n(.+?)\n\n", re.MULTILINE | re.DOTALL)
IN_CODE = re.compile(r"^ *//+ ([A-Z]+-\d+)\. (.+(?:\n *//+ (?![A-Z]+-\d+\. ).+)*)", re.MULTILINE)


def words(text: str) -> str:
    """The text without line breaks, comment markers or Markdown."""
    without_marks = re.sub(r"\n *//+", " ", text)
    without_links = re.sub(r"\[([^]]+)\]\([^)]+\)", r"\1", without_marks)
    return " ".join(without_links.replace("`", "").split())


def stated_in(folders: list[pathlib.Path]) -> dict[str, list[tuple[str, str]]]:
    """Maps each rule id to the location and text of every comment that states it."""
    found: dict[str, list[tuple[str, str]]] = collections.defaultdict(list)
    for folder in folders:
        for path in sorted(folder.rglob("*.[ch]pp")):
            code = path.read_text(encoding="utf-8")
            for match in IN_CODE.finditer(code):
                line = code.count("\n", 0, match.start()) + 1
                found[match[1]].append((f"{path}:{line}", words(match[2])))
    return found


def main() -> None:
    specification = pathlib.Path(sys.argv[1]).read_text(encoding="utf-8")
    stated = stated_in([pathlib.Path(folder) for folder in sys.argv[2:]])
    rules = IN_SPECIFICATION.findall(specification)
    print(f"1..{len(rules)}")
    for number, (rule, paragraph) in enumerate(rules, 1):
        others = [place for place, text in stated[rule] if text != words(paragraph)]
        print(f"{'not ok' if others or not stated[rule] else 'ok'} {number} - {rule}")
        if not stated[rule]:
            print(f"# no code states it: {words(paragraph)}")
        for place in others:
            print(f"# {place}: expected the words of the specification: {words(paragraph)}")


main()
