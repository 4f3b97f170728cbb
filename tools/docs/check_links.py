#!/usr/bin/env python3
"""Checks that relative links in Markdown lead to existing files and anchors: check_links.py FILE.md|FOLDER... Prints TAP."""
import functools
import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote, urlsplit

# The links on the site's home page lead to generated pages; site/check_site.py checks those.
SKIPPED_FOLDERS = {"node_modules", "site"}


def prose(page: Path) -> str:
    return re.sub(r"^ *```.*?^ *```", "", page.read_text(encoding="utf-8"), flags=re.M | re.S)


@functools.cache
def anchors(page: Path) -> set[str]:
    """Explicit anchors, and those that git hosts derive from headings."""
    text = prose(page)
    headings = {re.sub(r"<[^>]*>|[^\w -]", "", title).strip().lower().replace(" ", "-") for title in re.findall(r"^#+ (.*)", text, re.M)}
    return headings | set(re.findall(r'<a (?:id|name)="([^"]+)"', text))


def broken_links(page: Path) -> Iterator[str]:
    for link in re.findall(r"\]\(<?([^)>\s]+)", re.sub(r"`[^`\n]*`", "", prose(page))):
        url = urlsplit(link)
        if url.scheme:
            continue
        target = page.parent / unquote(url.path) if url.path else page
        if not target.exists() or (url.fragment and target.suffix == ".md" and url.fragment not in anchors(target)):
            yield link


def pages_in(path: Path) -> list[Path]:
    if not path.is_dir():
        return [path]
    return sorted(page for page in path.rglob("*.md") if SKIPPED_FOLDERS.isdisjoint(page.relative_to(path).parts))


def main(*paths: str) -> None:
    pages = [page for path in paths for page in pages_in(Path(path))]
    print(f"1..{len(pages)}")
    for number, page in enumerate(pages, 1):
        broken = list(broken_links(page))
        print(f"{'not ok' if broken else 'ok'} {number} - {os.path.relpath(page)}")
        for link in broken:
            print(f"# broken link: {link}")


if __name__ == "__main__":
    main(*sys.argv[1:])
