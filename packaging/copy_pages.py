#!/usr/bin/env python3
"""Copies Markdown pages from one folder to another: copy_pages.py DESTINATION PAGE...

A link to a file that is not copied becomes plain text.
"""
import re
import sys
from pathlib import Path
from urllib.parse import urlsplit

LINK = re.compile(r"\[(?P<text>[^][]+)]\((?P<target>[^)\s]+)\)")


def main(destination: Path, *pages: Path) -> None:
    names = {page.name for page in pages}

    def link_or_text(link: re.Match[str]) -> str:
        url = urlsplit(link["target"])
        return link[0] if url.scheme or not url.path or url.path in names else link["text"]

    for page in pages:
        (destination / page.name).write_text(LINK.sub(link_or_text, page.read_text(encoding="utf-8")), encoding="utf-8")


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
