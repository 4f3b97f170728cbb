"""Adds links to a page: rule ids to their text, golden case ids to their pages, and titles of Microsoft's documents to their URLs."""
import json
import pathlib
import re
from dataclasses import asdict, dataclass
from html import escape, unescape
from typing import Callable

# A URL and a title. The URL is absolute or relative to the site's root, as in "specification/sources/".
Target = tuple[str, str]

TAG = re.compile(r"(<!--.*?-->|<[^>]+>)", re.S)
# One pattern for all names, so that the markup of a new link is never searched.
NAME = re.compile(
    r"(?<![\w/.#-])(?P<rule_or_case>[A-Z]+-\d+|[a-z0-9-]+(?:/[a-z0-9-]+)+)(?![\w/-])"
    r"|(?<=&quot;)(?P<short_case>[a-z0-9-]+)(?=&quot;)"
    r"|\bmessages? (?P<thousands>\d{1,2})\d{3}\b"
)
# Elements in which a link is invalid or would interfere with the element.
WITHOUT_LINKS = {"a", "button", "h1", "h2", "h3", "h4", "script", "style", "summary", "svg", "textarea"}


@dataclass
class Names:
    """The link targets. `messages` is keyed by the thousands of the error number."""

    rules: dict[str, Target]
    cases: dict[str, Target]
    documents: dict[str, str]
    messages: dict[str, str]

    @classmethod
    def read(cls, path: pathlib.Path) -> "Names":
        return cls(**json.loads(path.read_text(encoding="utf-8")))

    def write(self, path: pathlib.Path) -> None:
        path.write_text(json.dumps(asdict(self)), encoding="utf-8")


def _link(text: str, address: str, title: str = "") -> str:
    title_attribute = f' title="{escape(title)}"' if title else ""
    return f'<a href="{escape(address)}"{title_attribute}>{text}</a>'


class Linker:
    """Adds links to the HTML of one page. `relative` makes a site URL relative to that page."""

    def __init__(self, names: Names, relative: Callable[[str], str], group: str = ""):
        self._names = names
        self._relative = relative
        # In the file of a golden group, its cases are referred to by their short names.
        self._group = group

    def linked(self, html: str) -> str:
        unlinkable_depth = 0
        parts = TAG.split(html)
        for index, part in enumerate(parts):
            if index % 2 == 0:
                parts[index] = part if unlinkable_depth else self._text(part, is_title=index > 0 and parts[index - 1] == "<em>")
                continue
            name = re.match(r"</?([\w-]*)", part)
            if name and name[1] in WITHOUT_LINKS:
                unlinkable_depth += -1 if part.startswith("</") else 1
        return "".join(parts)

    def _text(self, text: str, is_title: bool) -> str:
        document = self._names.documents.get(" ".join(unescape(text).split())) if is_title else None
        if document:
            return _link(text, document)
        return NAME.sub(self._name, text)

    def _name(self, match: re.Match[str]) -> str:
        if match["thousands"]:
            address = self._names.messages.get(match["thousands"])
            return _link(match[0], address) if address else match[0]
        name = match["rule_or_case"] or f"{self._group}/{match['short_case']}"
        target = self._names.rules.get(name) or self._names.cases.get(name)
        return _link(match[0], self._relative(target[0]), target[1]) if target else match[0]
