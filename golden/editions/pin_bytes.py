#!/usr/bin/env python3
"""Checks that the built-in cases and the seeds give the same bytes with every toolchain.

The digests in digests.txt say nothing about correctness. After changing a case or a generator, record new ones with --write.
"""
import argparse
import hashlib
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

DIGESTS = Path(__file__).with_name("digests.txt")


def outputs(program: str) -> Iterator[tuple[str, bytes]]:
    for command in ("cases", "cases --timelines", "cases --timelines --derived"):
        yield command, subprocess.check_output([program, *command.split()])
    for command in ("fuzz --cases 500", "fuzz --optional --cases 500", "fuzz --timelines --cases 50"):
        with tempfile.TemporaryDirectory() as folder:
            recorder = f"tee requests | {shlex.quote(program)} serve --sample 1"
            subprocess.check_output([program, *command.split(), "--seed", "1", "--impl", recorder], cwd=folder)
            requests = Path(folder, "requests").read_bytes()
        yield f"requests of {command}", requests
        replies = subprocess.check_output([program, "serve", "--sample", "1"], input=requests)
        # The first reply has the version.
        yield f"sampled replies to {command}", replies.partition(b"\n")[2]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("--write", action="store_true", help="record the digests instead of checking them")
    arguments = parser.parse_args()
    lines = [f"{hashlib.sha256(data).hexdigest()[:16]} {len(data):9} {name}" for name, data in outputs(str(arguments.program.resolve()))]
    if arguments.write:
        DIGESTS.write_text("\n".join(lines) + "\n", encoding="utf-8")
    changed = [line for line in lines if line not in DIGESTS.read_text(encoding="utf-8").splitlines()]
    for line in changed:
        print(f"not in golden/editions/digests.txt: {line}")
    if changed:
        print("If you changed a case or a generator, run ./dev refresh")
    print(f"{len(lines) - len(changed)} passed, {len(changed)} failed")
    return 1 if changed else 0


if __name__ == "__main__":
    sys.exit(main())
