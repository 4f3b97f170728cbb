"""Benchmark results as Markdown, on standard output and in docs/performance.md."""
import os
import platform
import re
from collections.abc import Iterable
from pathlib import Path

PAGE = Path(__file__).resolve().parents[1] / "docs/performance.md"

Result = tuple[str, float, float | None]  # name, value, threshold


def machine() -> str:
    model = re.search(r"^model name\s*: (.*)", Path("/proc/cpuinfo").read_text(), re.M)
    return f"{model[1] if model else platform.machine()}, {len(os.sched_getaffinity(0))} cores"


def record(group: str, table: str) -> None:
    begin, end = f"<!-- results: {group} -->", "<!-- end -->"
    before, rest = PAGE.read_text(encoding="utf-8").split(begin)
    PAGE.write_text(f"{before}{begin}\n\n{table}\nMeasured on {machine()}.\n\n{rest[rest.index(end):]}", encoding="utf-8")


def report(group: str, results: Iterable[Result], write: bool) -> bool:
    """Prints each result as it arrives. Returns whether all are within their thresholds."""
    table = "| Benchmark | Result | Threshold |\n|---|--:|--:|\n"
    print(f"\n{group}\n\n{table}", end="", flush=True)
    passed = True
    for name, value, threshold in results:
        exceeded = threshold is not None and value > threshold
        passed = passed and not exceeded
        row = f"| {name} | {value:.2f} | {threshold or 'none'}{' (exceeded)' if exceeded else ''} |\n"
        print(row, end="", flush=True)
        table += row
    if write:
        record(group, table)
    return passed
