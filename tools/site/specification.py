"""The pages of the specification: spec/routing.md with a page for each section, the readings and the sources.

Below its text each rule and each reading has what the project knows of it: its smallest case, running; its code; its properties;
its golden cases.
"""
import re
from dataclasses import dataclass

from code_excerpt import excerpt
from sources import Sources
from text import code, fence, folded, slug, table

ENTRY = re.compile(r'^<a id="([^"]+)"></a>\n### \1\n', re.M)
CONFLICT = re.compile(r'^<a id="(C-\d+)"></a>\n### \1: (.*)\n', re.M)
CONFLICT_PAGES = {"spec/errata.md": "specification/errata.md", "spec/sources.md": "specification/sources.md"}
LINKS = re.compile(r"^- \*\*Code and tests:.*\n", re.M)
# The table of titles in spec/routing.md.
TITLE = re.compile(r"^\| \[([A-Z]+-\d+)\]\(#\1\) \| (.*) \|$", re.M)


@dataclass
class Entry:
    """A rule or a reading: its text, the list below it, and what follows before the next one."""

    id: str
    text: str
    notes: str
    rest: str

    @property
    def sentence(self):
        return self.text.strip().split("\n\n")[0]


@dataclass
class Section:
    title: str
    preamble: str
    entries: list


def _entry(identifier, body):
    found = re.search(r"^- \*\*.*?(?=\n\n(?!-)|\Z)", body.strip(), re.M | re.S)
    if not found:
        return Entry(identifier, body.strip(), "", "")
    text = body.strip()
    return Entry(identifier, text[: found.start()].strip(), found[0].strip(), text[found.end():].strip())


def sections(markdown):
    """(what stands before the first section, the sections)."""
    introduction, *rest = re.split(r"^## ", markdown, flags=re.M)
    found = []
    for part in rest:
        title, _, body = part.partition("\n")
        preamble, *pairs = ENTRY.split(body)
        found.append(Section(title, preamble.strip(), [_entry(*pair) for pair in zip(pairs[0::2], pairs[1::2])]))
    return introduction.strip(), found


class Specification:
    """Writes the pages, from what was measured and the golden cases and timelines."""

    def __init__(self, root, documents, measured, corpus, timelines, definitions):
        self._root = root
        self._documents = documents
        self._measured = measured
        self._corpus = corpus
        self._timelines = timelines
        self._definitions = definitions
        markdown = (root / "spec/routing.md").read_text(encoding="utf-8")
        # The site shows the code and the tests themselves.
        self._introduction, self._sections = sections(LINKS.sub("", markdown))
        self._titles = dict(TITLE.findall(markdown))
        documents.add_anchors(self._anchors())

    def pages(self):
        """(title, page) of each section, for the navigation."""
        return [(section.title, self._page(section)) for section in self._sections]

    def places(self):
        """{id: (the address of its paragraph from the site's root, its title)} of each rule, reading (untitled) and conflict."""
        rules = {entry.id: self._page(section) for section in self._sections for entry in section.entries}
        readings = dict.fromkeys(ENTRY.findall((self._root / "spec/readings.md").read_text(encoding="utf-8")), "specification/readings.md")
        places = {id: (f"{page.removesuffix('.md')}/#{id}", self._titles.get(id, "")) for id, page in (rules | readings).items()}
        for source, page in CONFLICT_PAGES.items():
            conflicts = CONFLICT.findall((self._root / source).read_text(encoding="utf-8"))
            places |= {id: (f"{page.removesuffix('.md')}/#{id}", title) for id, title in conflicts}
        return places

    def write(self):
        self._write_overview()
        for section in self._sections:
            self._write_section(section, "spec/routing.md", self._page(section))
        self._write_readings()
        self._write_errata()
        self._write_sources()

    @staticmethod
    def _page(section):
        return f"specification/{slug(section.title)}.md"

    def _anchors(self):
        anchors = {}
        for section in self._sections:
            page = self._page(section)
            anchors[slug(section.title)] = page
            anchors |= {slug(heading): page for heading in re.findall(r"^### (.*)$", section.preamble, re.M)}
            anchors |= {entry.id: page for entry in section.entries}
        return anchors

    def _write_errata(self):
        """Each reproduction ends with links that open its cases in the playground."""
        source, page = "spec/errata.md", "specification/errata.md"

        def with_links(reproduction):
            groups = re.findall(r"\[(errata/c-\d+)\]", reproduction[0])
            names = [name for name in self._corpus.titles() if name.rpartition("/")[0] in groups]
            links = ", ".join(self._documents.case(name, name.rpartition("/")[2], page) for name in names)
            return f"{reproduction[0]}Open in the playground: {links}.\n\n"

        text = self._documents.rewrite(_with_heading_anchors((self._root / source).read_text(encoding="utf-8")), source, page)
        self._documents.write(page, re.sub(r"^\*\*Reproduction.*?(?=^\*\*Reported)", with_links, text, flags=re.M | re.S))

    def _write_sources(self):
        source, page = "spec/sources.md", "specification/sources.md"
        text = Sources((self._root / source).read_text(encoding="utf-8")).with_linked_keys()
        self._documents.write(page, self._documents.rewrite(_with_heading_anchors(text), source, page))

    def _write_overview(self):
        page = "specification/index.md"
        procedure = self._sections[0]
        opening = f"{self._introduction}\n\n## {procedure.title}\n\n{procedure.preamble}\n"
        parts = [self._documents.rewrite(opening, "spec/routing.md", page)]
        for section in self._sections:
            sentences = [self._documents.rewrite(entry.sentence, "spec/routing.md", page) for entry in section.entries]
            rows = [[f'<span id="{entry.id}">{entry.id}</span>', self._titles[entry.id], sentence]
                    for entry, sentence in zip(section.entries, sentences)]
            head = f"## [{section.title}]({self._documents.link('spec/routing.md', slug(section.title), page)})\n"
            parts += [head, table(["rule", "title", "statement"], rows)] if rows else []
        self._documents.write(page, "\n".join(parts))

    def _write_section(self, section, source, page):
        text = f"# {section.title}\n\n{self._subsections(section.preamble)}\n\n"
        text = self._documents.rewrite(text, source, page)
        text += "".join(self._shown(entry, source, page) for entry in section.entries)
        self._documents.write(page, text)

    @staticmethod
    def _subsections(preamble):
        """A section is a page here, so what stands below it goes up one level."""
        return re.sub(r"^### ", "## ", preamble, flags=re.M)

    def _write_readings(self):
        source, page = "spec/readings.md", "specification/readings.md"
        introduction, parts = sections((self._root / source).read_text(encoding="utf-8"))
        text = self._documents.rewrite(introduction, source, page) + "\n\n"
        for part in parts:
            text += self._documents.rewrite(f"## {part.title}\n\n{part.preamble}\n\n", source, page)
            text += "".join(self._shown(entry, source, page, level="###") for entry in part.entries)
        self._documents.write(page, text)

    def _shown(self, entry, source, page, level="##"):
        def rewritten(markdown):
            return self._documents.rewrite(markdown, source, page)

        title = f": {self._titles[entry.id]}" if entry.id in self._titles else ""
        blocks = [
            f"{level} {entry.id}{title} {{ #{entry.id} }}\n",
            rewritten(entry.text) + "\n",
            rewritten(entry.notes) + "\n",
            self._corpus.running(entry.id) or self._timelines.shown(entry.id, self._documents, page)
            or self._definitions.shown(entry.id),
            *self._code(entry.id, page),
            self._findings(entry.id),
            self._properties(entry.id, page),
            self._cases(entry.id, page),
            self._golden_definitions(entry.id),
            rewritten(entry.rest) + "\n",
        ]
        return "\n".join(block for block in blocks if block.strip()) + "\n"

    def _code(self, rule, page):
        """A folded block for each place in the code; two reports of one function are one place."""
        shown = {}
        for place in self._measured.places(rule):
            path, _, line = place.rpartition(":")
            first, text = excerpt((self._root / path).read_text(encoding="utf-8"), rule, int(line))
            shown[path, first] = text
        for (path, first), text in shown.items():
            whole = f"[View the file]({self._documents.link(path, f'L{first}', page)})"
            yield folded(f"Code <span>{path}:{first}</span>", f"{fence(text, 'cpp', first_line=first)}\n{whole}", "code")

    def _findings(self, identifier):
        found = self._measured.findings(identifier)
        if not found:
            return ""
        rows = [[code(finding), severity, text] for finding, severity, text in found]
        return folded(f"Lint findings <span>{len(found)}</span>", table(["finding", "severity", "meaning"], rows), "findings")

    def _properties(self, identifier, page):
        found = list(self._measured.properties(identifier))
        if not found:
            return ""
        listed = "".join(
            f"- [{_words(name)}]({self._documents.link(path, f'L{line}', page)})\n" for path, line, name in found
        )
        return folded(f"Properties <span>{len(found)}</span>", listed, "properties")

    def _cases(self, identifier, page):
        found = self._measured.cases(identifier)
        if not found:
            return ""
        groups = {}
        for name in found:
            group, _, case = name.rpartition("/")
            groups.setdefault(group, []).append(case if group.startswith("timelines/") else self._documents.case(name, case, page))
        listed = "".join(
            f"- [{group}]({self._documents.link(f'golden/{group}.json', '', page)}): {', '.join(cases)}\n"
            for group, cases in groups.items()
        )
        return folded(f"Golden cases <span>{len(found)}</span>", listed, "cases")

    def _golden_definitions(self, rule):
        script = self._root / "golden" / "definitions" / f"{rule}.sql"
        if not script.exists():
            return ""
        text = script.read_text(encoding="utf-8")
        statements = len(re.findall("^-- (?:taken|refused: )", text, re.M))
        return folded(f"Golden definitions <span>{statements}</span>", fence(text, "tsql"), "cases")


def _with_heading_anchors(markdown):
    """Moves the anchor of each conflict into its heading."""
    return CONFLICT.sub(r"### \1: \2 { #\1 }\n", markdown)


def _words(name):
    """AnExpiredRouteIsIgnored -> an expired route is ignored."""
    words = re.findall(r"[A-Z][a-z]*|\d+", name)
    return " ".join(word if len(word) > 1 and word.isupper() else word.lower() for word in words).capitalize()
