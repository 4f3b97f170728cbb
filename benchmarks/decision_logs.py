"""check-decisions against serve on the same scenarios, and its memory on a long log."""
import itertools
import json
import statistics
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from results import Result

RUNS = 3

Record = dict[str, Any]
Measure = Callable[[list[Any]], tuple[float, int]]  # the CPU seconds and peak bytes of a command


def respelled(outcome: Record) -> Record:
    return {**outcome, "address": outcome["address"].replace("TCP://", "tcp://")} if "address" in outcome else outcome


def records_by_kind(program: Path) -> dict[str, list[Record]]:
    """Records made from the golden cases, with each kind of outcome."""
    cases = [json.loads(line) for line in subprocess.check_output([program, "cases", "--no-derived"]).splitlines()]
    records = [{"scenario": case["scenario"], "outcome": outcome}
               for case in cases for outcome in (respelled(case["permitted"][0]), {"outcome": "drop"})]
    judged = subprocess.run([program, "check-decisions", "--json", "-"], input="\n".join(map(json.dumps, records)).encode(),
                            stdout=subprocess.PIPE, check=False)
    kinds: dict[str, list[Record]] = {"permitted": [], "tolerated": [], "wrong": []}
    for record, verdict in zip(records, map(json.loads, judged.stdout.splitlines()), strict=True):
        kinds[verdict["verdict"] if verdict["passed"] else "wrong"].append(record)
    assert all(kinds.values()), "the golden cases lack a kind of outcome"
    return kinds


def write_lines(path: Path, records: list[Record], count: int) -> None:
    texts = [json.dumps({"id": number, **record}) + "\n" for number, record in enumerate(records)]
    with path.open("w", encoding="utf-8") as out:
        out.writelines(itertools.islice(itertools.cycle(texts), count))


def lines(program: Path, measure: Measure, count: int = 100_000) -> Iterator[Result]:
    kinds = records_by_kind(program)
    # The longest log takes about 1 GB, which is too much for a /tmp in memory.
    with tempfile.TemporaryDirectory(dir=program.parent) as folder:
        log, requests = Path(folder, "log.jsonl"), Path(folder, "requests.jsonl")
        serve: list[Any] = ["sh", "-c", 'exec "$0" serve <"$1"', program, requests]
        check: list[Any] = [program, "check-decisions", log]
        for kind, records in kinds.items():
            write_lines(log, records, count)
            write_lines(requests, [{"scenario": record["scenario"]} for record in records], count)
            runs = [[measure(command)[0] for command in (serve, check, [*check, "--json"])] for _ in range(RUNS)]
            served, checked, as_json = (statistics.median(seconds) for seconds in zip(*runs))
            if kind == "permitted":
                yield "serve, thousands of requests per second", count / served / 1000, None
                yield "check-decisions, thousands of records per second", count / checked / 1000, None
            yield f"check-decisions / serve, {kind} outcomes", checked / served, 1.5
            yield f"check-decisions --json / serve, {kind} outcomes", as_json / served, None if kind == "wrong" else 1.5

        peaks = []
        for length in (count, 10 * count):
            write_lines(log, list(itertools.chain(*kinds.values())), length)
            peaks.append(measure(check)[1])
        yield f"memory of check-decisions, {10 * count:,} records / {count:,}", peaks[1] / peaks[0], 1.1
