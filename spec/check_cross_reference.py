#!/usr/bin/env python3
"""Checks that cross-reference.md lists every rule and reading, and that everything it cites exists.

Also checks the list of inferences in readings.md against the notes. Prints TAP.
"""
import json
import pathlib
import re

SPEC = pathlib.Path(__file__).resolve().parent
GOLDEN = SPEC.parent / "golden"


def rows() -> list[dict[str, str]]:
    lines = (SPEC / "cross-reference.md").read_text(encoding="utf-8").splitlines()
    header, _, *body = ([cell.strip() for cell in line.split("|")] for line in lines if line.startswith("|"))
    return [dict(zip(header, cells)) for cells in body]


def cited(column: str) -> set[str]:
    """The comma-separated entries in one column of the table."""
    return {entry for row in rows() for entry in row[column].split(", ") if entry}


def cited_transcriptions() -> set[tuple[str, str]]:
    """The link and the passage of each decision in the rows for the examples."""
    pairs, example = set(), ""
    for row in rows():
        passage = f"{example} {row['passage']}" if row["passage"].startswith("¶") else row["passage"]
        heading = re.match(r"Example \d", passage)
        example = heading[0] if heading else ""
        pairs |= {(link, passage) for link in row["golden cases"].split(", ") if example and link and "/timelines/" not in link}
    return pairs


def marked_transcriptions() -> set[tuple[str, str]]:
    groups = [json.loads(path.read_text(encoding="utf-8")) for path in GOLDEN.rglob("*.json")]
    return {(f"[{case['id']}](../golden/{group['group']}.json)", case["transcribes"])
            for group in groups for case in group["cases"] if "transcribes" in case}


def links_to_entries(page: str) -> set[str]:
    ids = re.findall(r'^<a id="([^"]+)">', (SPEC / page).read_text(encoding="utf-8"), re.MULTILINE)
    return {f"[{name}]({page}#{name})" for name in ids}


def links_to_cases() -> set[str]:
    """A link shows the id of a group or of one of its cases, and leads to the group's file."""
    links = {f"[{folder.name}](../golden/{folder.name})" for folder in GOLDEN.iterdir() if folder.is_dir()}
    for path in GOLDEN.rglob("*.json"):
        group = json.loads(path.read_text(encoding="utf-8"))
        names = [group["group"], *(case["id"] for case in group["cases"])]
        links |= {f"[{name}](../golden/{group['group']}.json)" for name in names}
    return links


def marked_inferences() -> set[str]:
    """The link target of each rule or section that has an "Inferred" note."""
    targets = set()
    for page in ("routing.md", "histories.md"):
        for section in re.split(r"^#+ ", (SPEC / page).read_text(encoding="utf-8"), flags=re.MULTILINE):
            title = section.partition("\n")[0]
            anchor = title if title.isupper() else title.lower().replace(" ", "-")
            if "**Inferred:**" in section:
                targets.add(f"{page}#{anchor}")
    return targets


def listed_inferences() -> set[str]:
    section = (SPEC / "readings.md").read_text(encoding="utf-8").partition("\n## Inferences\n")[2].partition("\n## ")[0]
    return set(re.findall(r"^- \[[^]]+\]\(([^)]+)\)", section, re.MULTILINE))


def main() -> None:
    rules, readings = links_to_entries("routing.md"), links_to_entries("readings.md")
    listed, marked = cited_transcriptions(), marked_transcriptions()
    checks = {
        "every cited rule exists": cited("rules") - rules,
        "every cited reading exists": cited("readings") - readings,
        "every cited golden case exists": cited("golden cases") - links_to_cases(),
        "every rule is listed under a passage or another source": rules - cited("rules"),
        "every reading is listed": readings - cited("readings"),
        "every transcription is listed under its passage": {link for link, _ in marked - listed},
        "every case listed under an example is marked as a transcription": dict(listed).keys() - dict(marked).keys(),
        "every Inferred note is in the list of inferences": marked_inferences() - listed_inferences(),
        "every listed inference has a note": listed_inferences() - marked_inferences(),
    }
    print(f"1..{len(checks)}")
    for number, (name, faults) in enumerate(checks.items(), 1):
        print(f"{'not ok' if faults else 'ok'} {number} - {name}")
        for fault in sorted(faults):
            print(f"# {fault}")


if __name__ == "__main__":
    main()
