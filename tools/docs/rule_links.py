"""Generates the line under each rule in spec/routing.md that links to its code, a property and a golden case."""
import json
import re
import sys
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "packaging/compiler"))
from bundle import places_of_rules, properties_of_rules  # noqa: E402

# tools/api/catalogue.cpp and tools/site/specification.py skip the lines that start with this.
LABEL = "- **Code and tests:** "
# A rule's entry, up to the end of its list of notes.
ENTRY = re.compile(r"^### ([A-Z]+-\d+)\n(?:(?!- \*\*|#).*\n)*(?:.+\n)+", re.M)
# The first line of a class or a function.
DEFINITION = re.compile(r" *(?:(?:class|struct) (\w+)|(?!return )\w[\w:<>&*, ]*[\w>&*] ([\w:]+)\()")
Group = dict[str, Any]


def code_link(place: str) -> str:
    """Names the definition below the rule's comment, or the function around it."""
    path, _, number = place.rpartition(":")
    lines = (ROOT / path).read_text(encoding="utf-8").splitlines()
    below = next(line for line in lines[int(number) :] if not line.lstrip().startswith("//"))
    enclosing = (line for line in reversed(lines[: int(number)]) if not line.startswith(" "))
    definition = next(filter(None, map(DEFINITION.match, [below, *enclosing])))
    return f"[`{definition[1] or definition[2]}`](../{path})"


def cited_cases(rule: str) -> list[str]:
    """The cases and groups that the cross-reference gives for the rule. Passages with an erratum come last."""
    rows = [row for row in (ROOT / "spec/cross-reference.md").read_text(encoding="utf-8").splitlines() if f"[{rule}](" in row]
    rows.sort(key=lambda row: "errata.md" in row)
    return [link for row in rows for link in row.split("|")[-2].strip().split(", ")]


def case_link(rule: str, groups: list[Group]) -> str:
    """Prefers a transcribed case, and then follows the cross-reference."""
    if rule.startswith("DEFINE-"):
        return f"golden script [{rule}.sql](../golden/definitions/{rule}.sql)"
    candidates = [(group, case) for group in groups for case in group["cases"] if rule in case["rules"]]
    cited = cited_cases(rule)

    def rank(candidate: tuple[Group, dict[str, Any]]) -> tuple[bool, int]:
        group, case = candidate
        links = {f"[{name}](../golden/{group['group']}.json)" for name in (case["id"], group["group"])}
        return "transcribes" not in case, next((index for index, link in enumerate(cited) if link in links), len(cited))

    group, case = min(candidates, key=rank)
    passage = f" ({case['transcribes']})" if "transcribes" in case else ""
    return f"golden case [{case['id']}](../golden/{group['group']}.json){passage}"


def without_links(page: str) -> str:
    return re.sub(f"^{re.escape(LABEL)}.*\n", "", page, flags=re.M)


def with_links(page: str) -> str:
    places, properties = places_of_rules(ROOT), properties_of_rules(ROOT)
    groups = [json.loads(path.read_bytes()) for path in sorted((ROOT / "golden").rglob("*.json"))]

    def linked(entry: re.Match[str]) -> str:
        rule = entry[1]
        if rule not in places or rule not in properties:
            sys.exit(f"spec/routing.md: {rule} needs code with its id in the comment, and a property that names it")
        first = properties[rule][0]
        return f"{entry[0]}{LABEL}{code_link(places[rule][0])}; property [{first.name}](../{first.path}); {case_link(rule, groups)}.\n"

    return ENTRY.sub(linked, without_links(page))
