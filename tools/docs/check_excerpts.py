#!/usr/bin/env python3
"""Checks that each code block after `<!-- excerpt: FILE -->` is part of that file: check_excerpts.py PAGE... Prints TAP."""
import re
import sys
from pathlib import Path

EXCERPT = re.compile(r"^<!-- excerpt: (\S+) -->\n+```\w+\n(.+?)^```", re.M | re.S)


def main() -> None:
    pages = [Path(name) for name in sys.argv[1:]]
    print(f"1..{len(pages)}")
    for number, page in enumerate(pages, 1):
        excerpts = EXCERPT.findall(page.read_text(encoding="utf-8"))
        stale = [name for name, code in excerpts if code not in (page.parent / name).read_text(encoding="utf-8")]
        print(f"{'ok' if excerpts and not stale else 'not ok'} {number} - {page.name} has {len(excerpts)} excerpts; out of date: {stale}")


if __name__ == "__main__":
    main()
