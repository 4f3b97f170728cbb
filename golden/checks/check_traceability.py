#!/usr/bin/env python3
"""Checks that each rule and each reading has its text, its code and its golden cases. Prints TAP."""
import json
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "packaging/compiler"))
from bundle import places_of_rules  # noqa: E402
from shown import cases_that_show  # noqa: E402

root = pathlib.Path(__file__).resolve().parents[2]
cases = cases_that_show(root / "golden")
places = places_of_rules(root)
results = []


def check(name, faults):
    results.append((name, list(faults)))


def anchors(document):
    return re.findall(r'^<a id="([^"]+)"></a>\n### \1$', (root / "spec" / document).read_text(encoding="utf-8"), re.M)


def entries(header, kind, folder="routing"):
    """The ids that a table of the code has, in its order."""
    text = (root / "src" / folder / header).read_text(encoding="utf-8")
    return re.findall(kind + r'Entry\{\s*\w+::\w+,\s*"([^"]+)"', text)


rules = entries("rule.hpp", "Rule")
readings = entries("reading.hpp", "Reading")
rules_over_time = entries("rule_over_time.hpp", "RuleOverTime", "delivery/rules")
readings_over_time = entries("reading_over_time.hpp", "ReadingOverTime", "delivery/rules")
paragraphs = anchors("routing.md")
questions = anchors("readings.md")

check("the code has rules and readings", [] if rules and readings else ["none found"])
check("every rule stands above its code", (r for r in paragraphs if r not in places))
check("every rule of a decision has a golden case", (r for r in rules if r not in cases))
check("every rule of a decision has a paragraph in spec/routing.md", (r for r in rules if r not in paragraphs))
check("no rule has two paragraphs", (r for r in set(paragraphs) if paragraphs.count(r) > 1))
check("the rules of the code stand in the order of spec/routing.md",
      [] if [r for r in paragraphs if r in rules] == [r for r in rules if r in paragraphs and r != "MIRROR-1"] + ["MIRROR-1"]
      else ["order differs"])
check("every reading has a paragraph in spec/readings.md, in order, those over time last",
      [] if questions == readings + readings_over_time else ["order or ids differ"])
check("every reading has cases that tell its answers apart",
      (r for r in readings if r not in cases))


def first_case(reading, folder="readings"):
    group = json.loads((root / "golden" / folder / f"{reading}.json").read_text(encoding="utf-8"))
    return f"{group['group']}/{group['cases'][0]['id']}"


check("the smallest case of a reading, first in its file, tells its answers apart",
      (r for r in readings if first_case(r) not in cases.get(r, [])))


def has_script(rule):
    """Whether golden/definitions/RULE.sql begins with the rule's sentence, and has a statement that breaks it."""
    sentence = re.search(rf"^### {rule}\n(.*)", (root / "spec" / "routing.md").read_text(encoding="utf-8"), re.M)[1].replace("`", "")
    script = root / "golden" / "definitions" / f"{rule}.sql"
    text = script.read_text(encoding="utf-8") if script.exists() else ""
    return text.startswith(f"-- {rule}. {sentence}") and re.search(rf"^-- refused: .*\b{rule}\b", text, re.M)


check("the code has rules and readings over time", [] if rules_over_time and readings_over_time else ["none found"])
check("every rule over time has a golden timeline",
      (r for r in rules_over_time if not any(case.startswith("timelines/") for case in cases.get(r, []))))
check("the rules over time of the code stand in the order of spec/routing.md",
      [] if [r for r in paragraphs if r in rules_over_time] == rules_over_time else ["order differs"])
check("every rule of spec/routing.md is one of a decision, over time, or of definitions",
      (r for r in paragraphs if r not in rules and r not in rules_over_time and not r.startswith("DEFINE-")))
check("every rule about definitions has a golden script that gives its sentence",
      (r for r in paragraphs if r.startswith("DEFINE-") and not has_script(r)))
models = "".join(path.read_text(encoding="utf-8") for path in (root / "spec" / "model").glob("*.pml"))
check("every rule over time is named in a Promela model",
      (r for r in rules_over_time if not re.search(rf"\b{r}\b", models)))
check("every reading over time has timelines that tell its answers apart",
      (r for r in readings_over_time if r not in cases))
check("the smallest timeline of a reading over time, first in its file, tells its answers apart",
      (r for r in readings_over_time if first_case(r, "timelines") not in cases.get(r, [])))

print(f"1..{len(results)}")
for number, (name, faults) in enumerate(results, 1):
    print(f"{'not ok' if faults else 'ok'} {number} - {name}")
    for fault in faults:
        print(f"# {fault}")
