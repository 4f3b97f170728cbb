"""The golden corpus, and for each rule and reading the smallest case, or the smallest timeline, that shows it."""
import json
import pathlib
import subprocess
from html import escape
from typing import Any, Iterator

import jsonpatch

from text import fence, folded


# Where a rule leaves a choice: the group of golden/choices with cases that have it.
CHOICES = {
    "MATCH-3": "identifiers", "CHOOSE-0": "identical-routes", "CHOOSE-1": "routes", "CHOOSE-2": "routes", "CHOOSE-3": "routes",
    "CHOOSE-4": "routes", "LOCATE-3": "databases", "LOCATE-4": "going-back",
}


def _difficulty(case):
    """Outcomes to choose from or to argue about count first. Microsoft's own examples are known, and cases of a reading are about that."""
    outcomes = len(case["permitted"]) + len(case["contested"])
    familiarity = {"examples": 0, "readings": 2}.get(case["id"].partition("/")[0], 1)
    routes = sum(len(database.get("routes", [])) for database in case["scenario"]["instance"]["databases"])
    return outcomes, familiarity, routes, len(case["rules"]), len(json.dumps(case["scenario"]))


def outcome_text(outcome):
    """An outcome in the words of the pages that run."""
    kind = outcome["outcome"]
    mirror = outcome.get("mirror_address")
    address = f"{outcome.get('address')} or {mirror}, whichever is the principal" if mirror else outcome.get("address")
    requested = ", and a route is requested" if outcome.get("route_requested") else ""
    return {
        "deliver": f"Delivered to {outcome.get('database')}",
        "send": f"Sent to {address}",
        "forward": f"Forwarded to {address}",
        "delay": f"Delayed{requested}",
        "drop": "Dropped",
    }[kind]


def contested_text(outcome):
    readings = " and ".join(f"{reading} is {answer}" for reading, answer in outcome["readings"].items())
    return f"{outcome_text(outcome)}, if {readings}"


def _lines(text):
    return {case["id"]: case for case in map(json.loads, text.splitlines())}


def _timelines(folder: pathlib.Path) -> Iterator[dict[str, Any]]:
    for path in sorted(folder.glob("*.json")):
        group = json.loads(path.read_text(encoding="utf-8"))
        for case in group["cases"]:
            yield {"id": f"{group['group']}/{case['id']}", "title": case["title"],
                   "timeline": jsonpatch.apply_patch(group["timeline"], case.get("given", []))}


class Timelines:
    """The golden timelines of a folder; `program` plays them."""

    def __init__(self, folder, program, measured):
        self._by_id = {one["id"]: one for one in _timelines(folder)}
        self._program = program
        self._measured = measured

    def titles(self):
        """{id: title}."""
        return {name: one["title"] for name, one in self._by_id.items()}

    def smallest(self, identifier):
        """The smallest timeline of a rule; that of a reading is the first of its file."""
        found = [self._by_id[name] for name in self._measured.cases(identifier) if name in self._by_id]
        own = [timeline for timeline in found if timeline["id"].startswith(f"timelines/{identifier}/")]
        return own[0] if own else min(found, key=lambda one: len(json.dumps(one["timeline"])), default=None)

    def shown(self, identifier, documents, page):
        """The timeline, and one history that it permits: what `ssbroute simulate` prints and draws."""
        found = self.smallest(identifier)
        if not found:
            return ""
        timeline = json.dumps(found["timeline"], indent=2, ensure_ascii=False)
        picture = f"{page.rpartition('/')[0]}/{identifier}.svg"
        history = subprocess.run(
            [self._program, "simulate", "-", "--diagram", documents.place(picture)],
            input=timeline, text=True, capture_output=True, check=True,
        ).stdout
        return (
            f"{found['title']} (`{found['id']}`):\n\n"
            f"![One permitted history]({identifier}.svg){{ .history }}\n\n"
            + folded("History as text", fence(history), "history")
            + folded("Timeline", f"<!-- schema: timeline -->\n\n{fence(timeline, 'json')}", "scenario")
        )


class Corpus:
    """The golden cases, as `flat` has them a line each; `measured` says which show what."""

    def __init__(self, flat, measured):
        self._cases = _lines(flat)
        self._measured = measured

    def _of(self, identifier):
        return [self._cases[name] for name in self._measured.cases(identifier) if name in self._cases]

    def simplest(self, identifier):
        """The simplest case of a rule; that of a reading is the first of its file."""
        cases = self._of(identifier)
        own = [case for case in cases if case["id"].startswith(f"readings/{identifier}/")]
        return own[0] if own else min(cases, key=_difficulty, default=None)

    def choosing(self, rule):
        """The simplest case in which a rule leaves a choice, if it leaves any."""
        group = f"choices/{CHOICES.get(rule)}/"
        cases = [case for case in self._of(rule) if case["id"].startswith(group) and len(case["permitted"]) > 1]
        return min(cases, key=_difficulty, default=None)

    def running(self, identifier):
        """The case that shows a rule or reading, running: the simplest with the rule's arbitrary choice, or else the simplest of all."""
        case = self.choosing(identifier) or self.simplest(identifier)
        return self.running_case(case, f"case-{identifier}", identifier) if case else ""

    def case(self, name):
        return self._cases[name]

    def titles(self):
        """{id: title}."""
        return {name: case["title"] for name, case in self._cases.items()}

    def running_case(self, case, name, about, brief=False):
        """A case that runs in the page; without script, its scenario and its answer."""
        scenario = json.dumps(case["scenario"], indent=2, ensure_ascii=False)
        answers = [f"Permitted: {escape(outcome_text(one))}." for one in case["permitted"]]
        answers += [f"Contested: {escape(contested_text(one))}." for one in case["contested"]]
        return (
            f'<div class="running">\n'
            f'<ssbroute-case scenario="{name}" case="{case["id"]}" about="{about}"{" brief" if brief else ""} '
            f'shows="{escape(case["title"], quote=True)}">'
            f'<p>{escape(case["title"])}.</p><p>{"<br>".join(answers)}</p>'
            f"<noscript><p>Enable JavaScript and WebAssembly to step through this case.</p></noscript>"
            f"</ssbroute-case>\n</div>\n\n"
            + folded("Scenario", f"<!-- schema: scenario -->\n\n{fence(scenario, 'json')}", "scenario", name)
        )
