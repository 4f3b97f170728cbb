"""The throughput of serve, check-decisions and is_permitted on the same scenarios, and the memory that a long log takes."""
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


def serve_command(program: Path, requests: Path) -> list[Any]:
    return ["sh", "-c", 'exec "$0" serve <"$1"', program, requests]


def throughput(build: Path, measure: Measure, count: int = 100_000) -> Iterator[Result]:
    program, in_process = build / "ssbroute", build / "benchmarks/in-process-benchmark"
    records = records_by_kind(program)["permitted"]
    scenarios = "\n".join(json.dumps(record["scenario"]) for record in itertools.islice(itertools.cycle(records), count))
    with tempfile.TemporaryDirectory(dir=build) as folder:
        log, requests = Path(folder, "log.jsonl"), Path(folder, "requests.jsonl")
        write_lines(log, records, count)
        write_lines(requests, [{"scenario": record["scenario"]} for record in records], count)
        timers: dict[str, Callable[[], float]] = {
            "serve": lambda: measure(serve_command(program, requests))[0],
            "check-decisions": lambda: measure([program, "check-decisions", log])[0],
            "is_permitted": lambda: float(subprocess.check_output([in_process, "is-permitted"], input=scenarios, text=True)),
        }
        for name, seconds in timers.items():
            yield f"{name}, thousands of decisions per second", count / statistics.median(seconds() for _ in range(RUNS)) / 1000, None


def lines(program: Path, measure: Measure, count: int = 100_000) -> Iterator[Result]:
    kinds = records_by_kind(program)
    # The longest log takes about 1 GB, which is too much for a /tmp in memory.
    with tempfile.TemporaryDirectory(dir=program.parent) as folder:
        log, requests = Path(folder, "log.jsonl"), Path(folder, "requests.jsonl")
        serve = serve_command(program, requests)
        check: list[Any] = [program, "check-decisions", log]
        for kind, records in kinds.items():
            write_lines(log, records, count)
            write_lines(requests, [{"scenario": record["scenario"]} for record in records], count)
            runs = [[measure(command)[0] for command in (serve, check, [*check, "--json"])] for _ in range(RUNS)]
            served, checked, as_json = (statistics.median(seconds) for seconds in zip(*runs))
            yield f"check-decisions / serve, {kind} outcomes", checked / served, 1.5
            yield f"check-decisions --json / serve, {kind} outcomes", as_json / served, None if kind == "wrong" else 1.5

        peaks = []
        for length in (count, 10 * count):
            write_lines(log, list(itertools.chain(*kinds.values())), length)
            peaks.append(measure(check)[1])
        yield f"memory of check-decisions, {10 * count:,} records / {count:,}", peaks[1] / peaks[0], 1.1
