"""Builds the site's search index. The default MkDocs index includes all code and each text twice, and takes a second to load."""
import json
import re
from itertools import groupby
from typing import Any

from mkdocs.contrib.search.search_index import SearchIndex

# Collapsed reference material, which is not indexed.
FOLDED = re.compile(r'<details class="(?:cases|code|history|properties|scenario|schema)".*?</details>', re.S)
# `sys.transmission_queue` is indexed as one word, so add `transmission_queue` as well.
WITHOUT_SCHEMA = re.compile(r"\b[a-z]+\.(\w{3,})")


def _searchable(text: str) -> str:
    return " ".join([text, *dict.fromkeys(WITHOUT_SCHEMA.findall(text))])


def _summarize_page(entries: list[dict[str, str]]) -> None:
    """Gives a page the text of its first section plus the words of the others. Otherwise the search shows a section as the page."""
    page, *sections = entries
    words = dict.fromkeys(" ".join(section["text"] for section in sections[1:]).split())
    if sections:
        page["text"] = " ".join([sections[0]["text"], *words])


def index_of(pages: list[Any], configuration: dict[str, Any]) -> str:
    """Returns the index as JSON. Modifies the content of the pages."""
    index = SearchIndex(**configuration)
    for page in pages:
        page.content = FOLDED.sub("", page.content)
        index.add_entry_from_context(page)
    written = json.loads(index.generate_search_index())
    for entry in written["docs"]:
        entry["text"] = _searchable(entry["text"])
    for _, entries in groupby(written["docs"], lambda entry: entry["location"].partition("#")[0]):
        _summarize_page(list(entries))
    return json.dumps(written)
