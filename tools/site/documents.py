"""Where each document of the project has its page, and how links between documents lead from page to page.

A page is named by its path below the folder of the pages (`specification/readings.md`). A file that has no page of its own and
is linked to gets one that shows it, below `source/`; a folder, one that lists it.
"""
import os
import posixpath
import re
import shutil
import subprocess

from text import fence, outside_code, slug

DOCUMENTS = {
    "README.md": "index.md",
    "CONTRIBUTING.md": "contributing.md",
    "docs/guide.md": "guide/index.md",
    "docs/guide/sources.md": "guide/sources.md",
    "docs/guide/over-time.md": "guide/over-time.md",
    "conformance/README.md": "implementers/index.md",
    "golden": "implementers/corpus.md",
    "spec/routing.md": "specification/index.md",
    "spec/errata.md": "specification/errata.md",
    "spec/readings.md": "specification/readings.md",
    "spec/sources.md": "specification/sources.md",
    "spec/two-routes.md": "specification/two-routes.md",
    "spec/schema": "formats/index.md",
    "docs/evidence.md": "evidence/index.md",
    "bindings/js/README.md": "bindings/javascript.md",
    "bindings/c/README.md": "bindings/c.md",
    "docs/installation.md": "install.md",
    "docs/changelog.md": "changelog.md",
    "docs/scenarios.md": "scenario.md",
    "docs/commands.md": "command-line.md",
    "tools/playground": "playground/index.html",
}
# The site's home page replaces the README, but these sections get pages of their own.
README_SECTIONS = {"Limitations": "limits.md"}
LANGUAGES = {
    ".bash": "bash", ".bats": "bash", ".cpp": "cpp", ".cs": "csharp", ".hpp": "cpp", ".js": "javascript", ".json": "json",
    ".lp": "prolog", ".md": "markdown", ".mjs": "javascript", ".py": "python", ".sh": "bash", ".sql": "tsql", ".ts": "typescript",
}
# Any other Markdown file gets its page, and its place in the navigation, from its folder. The first match wins.
SECTIONS = {
    "docs/guide/": "guide/", "docs/": "reference/", "spec/": "specification/", "conformance/": "implementers/", "": "reference/",
}


def other_documents(root):
    """{file: page} for the Markdown files that DOCUMENTS does not list."""
    pages = {}
    for path in subprocess.check_output(["git", "ls-files", "*.md"], cwd=root, text=True).splitlines():
        if path not in DOCUMENTS and not path.startswith(("tools/site/", "src/")):
            folder = next(folder for folder in SECTIONS if path.startswith(folder))
            pages[path] = SECTIONS[folder] + path.removeprefix(folder).replace("/README.md", ".md")
    return pages


class Documents:
    """The pages that there are, and those that links ask for."""

    def __init__(self, root, pages):
        self._root = root
        self._pages = pages
        self.others = other_documents(root)
        self.all = DOCUMENTS | self.others
        self._rule_pages = {}
        self._readme_pages = {slug(title): page for title, page in README_SECTIONS.items()}
        self._asked = set()
        self._shown = set()

    def add_anchors(self, anchors):
        """`anchors` of spec/routing.md are on pages of their own: {anchor: page}."""
        self._rule_pages.update(anchors)

    def place(self, name):
        """Where the file of that name below the pages is; its folder is there."""
        path = self._pages / name
        path.parent.mkdir(parents=True, exist_ok=True)
        return path

    def write(self, page, markdown):
        self.place(page).write_text(markdown, encoding="utf-8")

    def page_of(self, path):
        """The page of a file or folder of the project; asks for one if there is none yet."""
        schema = re.fullmatch(r"spec/schema/([\w-]+)\.schema\.json", path)
        if schema:
            return f"formats/{schema[1]}.md"
        if path in self.all:
            return self.all[path]
        if not (self._root / path).exists():
            raise SystemExit(f"a link leads to {path}, which does not exist")
        self._asked.add(path)
        is_folder = (self._root / path).is_dir()
        return f"source/{path}/index.md" if is_folder else f"source/{path}.md"

    def link(self, path, anchor, page):
        """The address, as seen from `page`, of a place in a file of the project."""
        target = self.page_of(path)
        line = re.fullmatch(r"L(\d+)", anchor)
        if line:
            anchor = f"__codelineno-0-{line[1]}"
        if path == "spec/routing.md" and anchor:
            target = self._rule_pages[anchor]
        if path == "README.md" and anchor:
            target = self._readme_pages[anchor]
        address = posixpath.relpath(target, posixpath.dirname(page) or ".")
        return f"{address}#{anchor}" if anchor else address

    def case(self, name, text, page):
        """A link to a golden case, running; `name` is its whole id."""
        return f"[{text}]({self.link('tools/playground', f'case={name}', page)})"

    def image(self, path, page):
        """The address, as seen from `page`, of a copy of a picture of the project."""
        copy = f"assets/{path}"
        shutil.copyfile(self._root / path, self.place(copy))
        return posixpath.relpath(copy, posixpath.dirname(page) or ".")

    def rewrite(self, markdown, source, page):
        """The Markdown of the file `source` as it stands on `page`."""

        def target(match):
            image, (address, _, anchor) = match[1] or "", match[2].partition("#")
            if re.match(r"\w+:", address):
                return match[0]
            folder = posixpath.dirname(source)
            path = posixpath.normpath(posixpath.join(folder, address)) if address else source
            found = self.image(path, page) if image else self.link(path, anchor, page)
            return f"{image}]({found})"

        def linked(text):
            """Each link led to its page; in the specification a page has no file's name."""
            text = re.sub(r"(!\[[^\]]*)?\]\(([^)\s]+)\)", target, text)
            return re.sub(r"\[(\w+)\.md\]", r"[\1]", text) if source.startswith("spec/") else text

        return outside_code(markdown, linked)

    def write_shown(self):
        """Writes the pages of the files and folders that were asked for, until no link asks for another."""
        while waiting := sorted(self._asked - self._shown):
            for path in waiting:
                self._shown.add(path)
                self._write_folder(path) if (self._root / path).is_dir() else self._write_file(path)

    def _write_file(self, path):
        language = LANGUAGES.get(posixpath.splitext(path)[1], "text")
        text = (self._root / path).read_text(encoding="utf-8")
        self.write(self.page_of(path), f"# {path}\n\n{fence(text, language, first_line=1)}")

    def _write_folder(self, path):
        page = self.page_of(path)
        listed = subprocess.run(["git", "ls-files", path], cwd=self._root, text=True, capture_output=True, check=True)
        files = listed.stdout.split()
        lines = [f"- [{os.path.relpath(name, path)}]({self.link(name, '', page)})\n" for name in files]
        self.write(page, f"# {path}\n\n{''.join(lines)}")
