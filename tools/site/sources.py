"""Reads Microsoft's documents from spec/sources.md, which lists them with a link definition for each."""
import re

DOCUMENT = re.compile(r"^[|-] .*?\[\*([^*]+)\*\]\[([A-Z0-9-]+)\]", re.M)
ADDRESS = re.compile(r"^\[([A-Z0-9-]+)\]: <?([^\s>]+)>?$", re.M)
# The key of each list of error messages, by the thousands of the error number.
MESSAGES = {"8": "ERR8", "9": "ERR9", "11": "ERR11", "28": "ERR28"}
FIRST_SECTION_WITH_KEYS = "## Reported behavior"


class Sources:
    def __init__(self, markdown: str):
        self._markdown = markdown
        self._addresses = dict(ADDRESS.findall(markdown))

    def documents(self) -> dict[str, str]:
        """Returns {title: URL}. If a document has several editions, the first one wins."""
        found: dict[str, str] = {}
        for title, key in DOCUMENT.findall(self._markdown):
            found.setdefault(title, self._addresses[key])
        return found

    def messages(self) -> dict[str, str]:
        """Returns {thousands of the error number: URL of the list}."""
        return {thousands: self._addresses[key] for thousands, key in MESSAGES.items()}

    def with_linked_keys(self) -> str:
        """Returns the Markdown with a link on each document key in the reports, facts and conflicts."""
        before, heading, after = self._markdown.partition(FIRST_SECTION_WITH_KEYS)
        keys = "|".join(sorted(self._addresses, key=len, reverse=True))
        return before + heading + re.sub(rf"(?<![\w\[#`-])({keys})(?![\w\]`-])", r"[\1]", after)
