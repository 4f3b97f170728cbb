#!/usr/bin/env python3
"""Checks the built site: check_site.py FOLDER CORPUS, with the golden cases as JSON lines. Prints TAP.

Every link and every anchor within the site leads somewhere, and no page loads anything from another origin.
Each page that shows a file of the project has that file's text.
"""
import json
import pathlib
import re
import sys
from html.parser import HTMLParser
from urllib.parse import unquote, urljoin, urlsplit

REFERENCES = {"href", "src", "srcset", "poster", "action", "data"}
HERE = "http://site"
ROOT = pathlib.Path(__file__).resolve().parent.parent.parent


class Page(HTMLParser):
    """The anchors and the references of a page; `shown` are those that it shows itself, `loaded` all but links.

    `code` is the text of its code blocks, in pieces.
    """

    def __init__(self, path):
        super().__init__()
        self.anchors = set()
        self.references = []
        self.shown = set()
        self.loaded = set()
        self.code = []
        self._is_in_code = False
        self.feed(path.read_text(encoding="utf-8"))

    def handle_data(self, data):
        if self._is_in_code:
            self.code.append(data)

    def handle_endtag(self, tag):
        self._is_in_code = self._is_in_code and tag != "pre"

    def handle_starttag(self, tag, attributes):
        self._is_in_code = self._is_in_code or tag == "pre"
        for name, value in attributes:
            if name == "id" or (tag == "a" and name == "name"):
                self.anchors.add(value)
            elif name in REFERENCES and value is not None:
                self.references.append(value)
                if tag in ("img", "script", "source"):
                    self.shown.add(value)
                if tag != "a":
                    self.loaded.add(value)


class Site:
    def __init__(self, folder, cases):
        self._folder = folder
        self._cases = cases
        self.pages = {path: Page(path) for path in sorted(folder.rglob("*.html"))}

    def _address(self, path):
        return f"{HERE}/{path.relative_to(self._folder)}"

    def resolved(self):
        """(page, reference, its whole address)."""
        for path, page in self.pages.items():
            for reference in page.references:
                yield path.relative_to(self._folder), reference, urljoin(self._address(path), reference)

    def foreign(self):
        for name, reference, address in self.resolved():
            is_elsewhere = urlsplit(address).scheme in ("http", "https") and not address.startswith(f"{HERE}/")
            if is_elsewhere and reference in self.pages[self._folder / name].loaded:
                yield f"{name}: {reference}"
        for path in sorted(self._folder.rglob("*.css")):
            for reference in re.findall(r"(?:url\(|@import )\s*[\"']?((?:https?:)?//[^)\"']+)", path.read_text(encoding="utf-8")):
                yield f"{path.relative_to(self._folder)}: {reference}"

    def dead(self):
        for name, reference, address in self.resolved():
            if not address.startswith(f"{HERE}/"):
                continue
            parts = urlsplit(address)
            target = self._folder / unquote(parts.path).lstrip("/")
            if target.is_dir():
                target /= "index.html"
            if not target.is_file():
                yield f"{name}: {reference}: there is no {target.relative_to(self._folder)}"
            elif target in self.pages and reference in self.pages[self._folder / name].shown:
                yield f"{name}: {reference}: this is a page"
            elif not self._has_anchor(target, unquote(parts.fragment)):
                yield f"{name}: {reference}: there is no such anchor"

    def _has_anchor(self, target, fragment):
        """The playground opens the golden case that `case=ID` names."""
        if target == self._folder / "playground/index.html" and fragment.startswith("case="):
            return fragment.removeprefix("case=") in self._cases
        return not fragment or target not in self.pages or fragment in self.pages[target].anchors

    def altered(self):
        """The files whose page has another text. A folder's page has no file."""
        for path in (self._folder / "source").rglob("index.html"):
            file = ROOT / path.parent.relative_to(self._folder / "source")
            if not file.is_dir() and "".join(self.pages[path].code).rstrip() != file.read_text(encoding="utf-8").rstrip():
                yield str(file.relative_to(ROOT))


def main(folder, corpus):
    if not (folder / "index.html").exists():
        print("1..0 # SKIP the site is not built: ./dev site")
        return
    site = Site(folder, {json.loads(line)["id"] for line in corpus.read_text(encoding="utf-8").splitlines()})
    checks = {
        "the site has pages": [] if len(site.pages) > 20 else [f"{len(site.pages)} pages"],
        "every link leads to a page and an anchor that are there": sorted(set(site.dead())),
        "no page loads anything from another origin": sorted(set(site.foreign())),
        "each source page has the text of its file": sorted(site.altered()),
    }
    print(f"1..{len(checks)}")
    for number, (name, faults) in enumerate(checks.items(), 1):
        print(f"{'not ok' if faults else 'ok'} {number} - {name}")
        for fault in faults:
            print(f"# {fault}")


main(*map(pathlib.Path, sys.argv[1:]))
