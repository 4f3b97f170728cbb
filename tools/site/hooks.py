"""What mkdocs does beside building the pages."""
import functools
import pathlib
import re
import sys
from dataclasses import replace
from typing import Any

from mkdocs.utils import get_relative_url

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))
from names import Linker, Names  # noqa: E402
from search_index import index_of  # noqa: E402

# The pages that the search knows; files that are shown are not among them.
searched: list[Any] = []


@functools.lru_cache
def names_beside(configuration: str) -> Names:
    return Names.read(pathlib.Path(configuration).with_name("names.json"))


def on_page_content(html: str, page: Any, config: Any, **_: Any) -> str:
    """What is named is linked. Code that is wider than the page scrolls, so the keyboard must reach it."""
    golden = re.fullmatch(r"source/golden/(.*)\.json\.md", page.file.src_path)
    names = names_beside(config["config_file_path"])
    if page.file.src_path == "specification/sources.md":
        # There each edition of a document has its own address, if it has any.
        names = replace(names, documents={})
    linker = Linker(names, lambda url: get_relative_url(url, page.url), golden[1] if golden else "")
    return linker.linked(html).replace("<pre><span></span><code>", '<pre><span></span><code tabindex="0">')


def on_env(env: Any, files: Any, **_: Any) -> None:
    searched[:] = [file.page for file in files.documentation_pages() if not file.src_path.startswith("source/")]


def on_post_build(config: Any) -> None:
    path = pathlib.Path(config["site_dir"]) / "search/search_index.json"
    path.write_text(index_of(searched, config["plugins"]["search"].config), encoding="utf-8")
