"""Finds the golden cases that demonstrate each rule and reading."""
import json
import pathlib
from typing import Any, Iterable


def _shown_by(case: dict[str, Any]) -> Iterable[str]:
    yield from case["rules"]
    for other in [*case.get("contested", ()), *case.get("otherwise", ())]:
        yield from other["readings"]


def cases_that_show(golden: pathlib.Path) -> dict[str, list[str]]:
    """Maps each rule or reading id to the cases (`group/case`) that apply the rule or depend on the reading."""
    cases: dict[str, list[str]] = {}
    for path in sorted(golden.rglob("*.json")):
        group = json.loads(path.read_text(encoding="utf-8"))
        for case in group["cases"]:
            for identifier in dict.fromkeys(_shown_by(case)):
                cases.setdefault(identifier, []).append(f"{group['group']}/{case['id']}")
    return cases
