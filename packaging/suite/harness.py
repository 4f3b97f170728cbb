#!/usr/bin/env python3
"""Runs decisions or invalid scenarios against an adapter: harness.py [--optional] FILE.jsonl COMMAND [ARGUMENT...]"""
import collections
import json
import re
import subprocess
import sys
from typing import Any, Optional

Json = dict[str, Any]


def canonical_address(address: Optional[str]) -> Optional[bytes]:
    """Equal addresses can differ in ASCII case, in leading zeros of the port, and in any text after the port."""
    if address is None:
        return None
    text = address.encode().lower()
    valid = re.fullmatch(rb"(tcp://(?:\[[^]/\0- \x7f]+]|[^][/:\0- \x7f]+):)0*([1-9][0-9]{0,4})(?:/.*)?", text, re.DOTALL)
    return valid[1] + valid[2] if valid and int(valid[2]) <= 65535 else text


def comparable(outcomes: list[Json]) -> set[tuple[Any, ...]]:
    return {(one["outcome"], one.get("database"), canonical_address(one.get("address")),
             canonical_address(one.get("mirror_address")), one.get("route_requested") or False) for one in outcomes}


def verdict(case: Json, reply: Json) -> str:
    if "unsupported" in reply:
        return "unsupported"
    answer = comparable([reply["outcome"]] if "outcome" in reply else reply.get("permitted", []))
    if "permitted" not in case:
        is_right = bool(answer) if case.get("control") else "error" in reply
        return "conforms" if is_right else "fails"
    permitted, contested = comparable(case["permitted"]), comparable(case["contested"])
    if answer == permitted or ("outcome" in reply and answer <= permitted):
        return "conforms"
    return "contested" if answer & contested and answer <= permitted | contested else "fails"


def ask(adapter: "subprocess.Popen[str]", request: str) -> Json:
    assert adapter.stdin and adapter.stdout
    print(request, file=adapter.stdin, flush=True)
    line = adapter.stdout.readline()
    try:
        return dict(json.loads(line))
    except (TypeError, ValueError):
        sys.exit(f"the adapter did not reply with a JSON object: {line!r}\nrequest: {request[:200]}")


def main(path: str, *command: str, requires_optional: bool) -> int:
    with open(path, encoding="utf-8") as lines:
        cases = [json.loads(line) for line in lines]
    if any("timeline" in case for case in cases):
        sys.exit("this harness cannot judge timelines; see README.md")
    counts: collections.Counter[str] = collections.Counter()
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8") as adapter:
        ask(adapter, '{"protocol": 1}')
        for number, case in enumerate(cases):
            # An invalid scenario is stored as text, because it can repeat a member.
            scenario = case["scenario"] if isinstance(case["scenario"], str) else json.dumps(case["scenario"], ensure_ascii=False)
            reply = ask(adapter, f'{{"id": {number}, "scenario": {scenario}}}')
            result = verdict(case, reply) if reply.get("id") in (number, None) else "fails"
            if result == "fails" and case.get("optional") and not requires_optional:
                result = "differs"
            counts[result] += 1
            if result == "fails":
                expected = case.get("permitted", "an outcome" if case.get("control") else "an error")
                print(f"fails {case['id']}\n    expected {json.dumps(expected)}\n    got {json.dumps(reply)}")
    print(f"{len(cases)} cases:", ", ".join(f"{count} {result}" for result, count in sorted(counts.items())))
    return 1 if counts["fails"] or not counts["conforms"] else 0


if __name__ == "__main__":
    has_flag = sys.argv[1:2] == ["--optional"]
    arguments = sys.argv[2:] if has_flag else sys.argv[1:]
    sys.exit(main(*arguments, requires_optional=has_flag) if len(arguments) > 1 else __doc__)
