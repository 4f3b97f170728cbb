#!/usr/bin/python3
"""Writes the site's pages: generate.py BUILD PAGES, with the project's build folder and a folder for Markdown and assets.

PAGES/mkdocs.yml is what mkdocs then builds. What there is to know is read from where it stands anyway: spec/, the documents, the sources,
the golden corpus, and what the build has measured.
"""
import json
import pathlib
import re
import shutil
import subprocess
import sys

import formats
from corpus import Corpus, Timelines
from definitions import Definitions
from documents import README_SECTIONS, Documents
from measured import Measured
from names import Names
from sources import Sources
from specification import Specification
from text import slug, table

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent
CORPUS = "implementers/corpus.md"


def write_documents(documents):
    """Each document of the project that is a page as it stands."""
    for source, page in documents.all.items():
        path = ROOT / source
        own = source in ("README.md", "spec/routing.md", "spec/errata.md", "spec/readings.md", "spec/sources.md")
        if path.suffix == ".md" and path.exists() and not own:
            documents.write(page, documents.rewrite(path.read_text(encoding="utf-8"), source, page))


def write_readme_sections(documents):
    text = (ROOT / "README.md").read_text(encoding="utf-8")
    sections = dict(section.split("\n", 1) for section in re.split(r"^## ", text, flags=re.M)[1:])
    for title, page in README_SECTIONS.items():
        documents.write(page, documents.rewrite(f"# {title}\n{sections[title]}", "README.md", page))


def write_home(documents, corpus):
    """`@lead` stands for the first paragraph of the README, and `@case ID` for a running golden case."""

    def running(match):
        return corpus.running_case(corpus.case(match[1]), "case-home", "absent-service-outgoing", brief=True)

    lead = (ROOT / "README.md").read_text(encoding="utf-8").split("\n\n")[1]
    text = (HERE / "index.md").read_text(encoding="utf-8").replace("@lead", documents.rewrite(lead, "README.md", "index.md"))
    documents.write("index.md", re.sub(r"^@case (\S+)$", running, text, flags=re.M))


def write_corpus(documents, corpus, timelines):
    page = CORPUS
    titles = corpus.titles()
    groups = {}
    for name, title in titles.items():
        group, _, case = name.rpartition("/")
        groups.setdefault(group, []).append((documents.case(name, case, page), title))
    for name, title in timelines.titles().items():
        group, _, case = name.rpartition("/")
        groups.setdefault(group, []).append((case, title))
    parts = [f"# The golden corpus\n\n{len(titles)} decisions and a set of timelines, "
             "written from our rules or transcribed from Microsoft's examples. "
             "`ssbroute cases` prints each decision as one self-contained line.\n"]
    for group, cases in groups.items():
        file = documents.link(f"golden/{group}.json", "", page)
        parts.append(f"## {group}\n\n[golden/{group}.json]({file})\n\n{table(['case', 'what it shows'], cases)}")
    documents.write(page, "\n".join(parts))


def write_names(output, specification, corpus, timelines):
    """What there is to link to: for the pages as they are built, and for the cases that run in them."""
    places = specification.places()
    sources = Sources((ROOT / "spec/sources.md").read_text(encoding="utf-8"))
    cases = {name: (f"playground/#case={name}", title) for name, title in corpus.titles().items()}
    cases |= {name: (f"{CORPUS.removesuffix('.md')}/#{slug(name.rpartition('/')[0])}", title) for name, title in timelines.titles().items()}
    Names(places, cases, sources.documents(), sources.messages()).write(output / "names.json")
    (output / "pages/assets/places.mjs").write_text(f"export const places = {json.dumps(places, indent=4)};\n", encoding="utf-8")


def title_of(source):
    return re.search(r"^# (.*)", (ROOT / source).read_text(encoding="utf-8"), re.M)[1]


def navigation(documents, specification, schemas):
    """The tabs and what is below them: (title, page) or (title, [...])."""

    def others(folder):
        return [(title_of(source), page) for source, page in documents.others.items() if page.startswith(folder)]

    def titled(*sources):
        return [(title_of(source), documents.page_of(source)) for source in sources]

    return [
        ("Home", "index.md"),
        ("Guide", [*titled("docs/guide.md", "docs/installation.md", "docs/changelog.md",
                           "docs/guide/sources.md", "docs/guide/over-time.md"),
                   *others("guide/"), *README_SECTIONS.items()]),
        ("Specification", [("Overview", "specification/index.md"), ("Errata", "specification/errata.md"), *specification.pages(),
                           ("Readings", "specification/readings.md"), ("Sources", "specification/sources.md"),
                           *titled("spec/two-routes.md"), *others("specification/")]),
        ("Implementers", [*titled("conformance/README.md"), ("The golden corpus", CORPUS), *others("implementers/")]),
        ("Evidence", "evidence/index.md"),
        ("Reference", [*titled("docs/commands.md", "docs/scenarios.md"), ("Formats", [("Overview", "formats/index.md"), *schemas]),
                       *others("reference/"), *titled("bindings/c/README.md", "bindings/js/README.md", "CONTRIBUTING.md")]),
        ("Playground", "playground/index.html"),
    ]


def as_mkdocs(entries):
    return [{title: as_mkdocs(target) if isinstance(target, list) else target} for title, target in entries]


def write_configuration(pages, entries):
    """JSON is YAML, too."""
    configuration = {
        "INHERIT": str(HERE / "mkdocs.yml"),
        "docs_dir": str(pages / "pages"),
        "hooks": [str(HERE / "hooks.py")],
        "theme": {"custom_dir": str(HERE / "overrides")},
        "nav": as_mkdocs(entries),
    }
    (pages / "mkdocs.yml").write_text(json.dumps(configuration, indent=2), encoding="utf-8")


def printed(*command):
    return subprocess.run(command, text=True, capture_output=True, check=True).stdout


def main(build, output):
    shutil.rmtree(output, ignore_errors=True)
    pages = output / "pages"
    pages.mkdir(parents=True)
    program = build / "ssbroute"
    measured = Measured(ROOT, printed(program, "lint", "--list", "--format", "json"))
    corpus = Corpus((build / "golden/corpus.jsonl").read_text(encoding="utf-8"), measured)
    timelines = Timelines(ROOT / "golden/timelines", program, measured)
    documents = Documents(ROOT, pages)
    specification = Specification(ROOT, documents, measured, corpus, timelines, Definitions(ROOT, program))

    shutil.copytree(HERE / "assets", pages / "assets")
    specification.write()
    write_names(output, specification, corpus, timelines)
    write_documents(documents)
    write_readme_sections(documents)
    write_home(documents, corpus)
    write_corpus(documents, corpus, timelines)
    schemas = formats.write(ROOT, documents)
    documents.write_shown()
    write_configuration(output, navigation(documents, specification, schemas))


if __name__ == "__main__":
    main(*(pathlib.Path(argument).resolve() for argument in sys.argv[1:]))
