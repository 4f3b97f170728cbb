#!/usr/bin/env python3
"""Generates data to embed: bundle.py corpus|rules FOLDER OUTPUT DEPFILE.

`corpus` writes two lines for each golden file: its path and its minified JSON. `rules` writes a JSON object that maps each rule id to
the source locations of the comments that begin with it.
"""
import json
import pathlib
import re
import sys

RULE_COMMENT = re.compile(r"^\s*///? ([A-Z]+-\d+)\. ")


def corpus_lines(golden: pathlib.Path) -> list[str]:
    lines = []
    for path in sorted(golden.rglob("*.json")):
        group = json.loads(path.read_text(encoding="utf-8"))
        lines += [path.relative_to(golden).as_posix(), json.dumps(group, ensure_ascii=False, separators=(",", ":"))]
    return lines


def places_of_rules(sources: pathlib.Path) -> dict[str, list[str]]:
    locations: dict[str, list[str]] = {}
    for path in sorted(path for path in sources.rglob("*") if path.suffix in (".cpp", ".hpp")):
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
            if found := RULE_COMMENT.match(line):
                locations.setdefault(found[1], []).append(f"src/{path.relative_to(sources).as_posix()}:{number}")
    return locations


def main() -> None:
    folder, output, depfile = map(pathlib.Path, sys.argv[2:])
    text = "\n".join(corpus_lines(folder)) if sys.argv[1] == "corpus" else json.dumps(places_of_rules(folder))
    output.write_text(text + "\n", encoding="utf-8")
    # Directories are dependencies too, so that a new file triggers a rebuild.
    read = [path for path in [folder, *folder.rglob("*")] if "__pycache__" not in path.parts]
    depfile.write_text(f"{output}: {' '.join(map(str, read))}\n", encoding="utf-8")


if __name__ == "__main__":
    main()
