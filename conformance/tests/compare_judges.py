"""Gives conform and harness.py the replies that also test the protocol's schema: compare_judges.py PROGRAM CASE.jsonl"""
import json
import shlex
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
HANDSHAKE = '{"protocol": 1, "implementation": "fixed", "version": "1"}'
DROP = '{"id": 7, "outcome": {"outcome": "drop"}}'
PASSING = ("conforms", "contested", "unsupported")


def adapter(handshake: str, reply: str) -> list[str]:
    """A command that gives every request the same reply, with the request's id in place of 7."""
    template = reply.replace('"id": 7,', r'"id": \1,')
    return ["sed", "-uE", f'1s|.*|{handshake}|; 1!s|^."id": ([^,]*),.*|{template}|']


def verdict_of(*judge: str) -> str:
    output = subprocess.run(judge, capture_output=True, text=True, timeout=120).stdout
    return next((verdict for verdict in PASSING if f" 1 {verdict}" in output), "fails")


def main(program: str, case: str) -> int:
    seen, problems = set(), []
    for entry in json.loads((ROOT / "src/formats/json/inputs/protocol.json").read_text(encoding="utf-8")):
        name, text = entry["name"], entry["text"]
        # The harness ignores the contents of a reply's `contested`.
        if not name.startswith("reply-") or name.startswith("reply-whose-contested"):
            continue
        command = adapter(text, DROP) if "handshake" in name or "protocol" in name else adapter(HANDSHAKE, text)
        conform = verdict_of(program, "conform", "--cases", case, "--impl", shlex.join(command))
        harness = verdict_of(sys.executable, str(ROOT / "packaging/suite/harness.py"), case, *command)
        seen.add(conform)
        if conform != harness or (not entry["good"] and conform != "fails"):
            problems.append(f"{name}: conform says {conform}, harness.py says {harness}")
    problems += [f"no reply has the verdict {verdict}" for verdict in (*PASSING, "fails") if verdict not in seen]
    print(*problems, sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
