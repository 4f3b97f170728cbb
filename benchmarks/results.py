"""Benchmark results as Markdown, on standard output and in docs/performance.md."""
import os
import platform
import re
from collections.abc import Iterable
from pathlib import Path

PAGE = Path(__file__).resolve().parents[1] / "docs/performance.md"
HEADER = "| Benchmark | Result | Threshold |\n|---|--:|--:|\n"
# In these groups, the page shows results named "COLUMN, ROW" as a grid.
GRID_COLUMNS = {"estates": ["where", "where --fix", "lint", "diff"]}

Result = tuple[str, float, float | None]  # name, value, threshold


def machine() -> str:
    model = re.search(r"^model name\s*: (.*)", Path("/proc/cpuinfo").read_text(), re.M)
    return f"{model[1] if model else platform.machine()}, {len(os.sched_getaffinity(0))} cores"


def version() -> str:
    return str(re.findall(r"\bversion: '([^']+)'", (PAGE.parents[1] / "meson.build").read_text(encoding="utf-8"))[0])


def record(group: str, table: str) -> None:
    begin, end = f"<!-- results: {group} -->", "<!-- end -->"
    before, rest = PAGE.read_text(encoding="utf-8").split(begin)
    table += f"\nMeasured with version {version()} on {machine()}.\n"
    PAGE.write_text(f"{before}{begin}\n\n{table}\n{rest[rest.index(end):]}", encoding="utf-8")


def is_exceeded(result: Result) -> bool:
    _, value, threshold = result
    return threshold is not None and value > threshold


def row(name: str, cells: list[Result]) -> str:
    """One row of a table. Its results share a threshold."""
    values = " | ".join(f"{value:.2f}" for _, value, _ in cells)
    return f"| {name} | {values} | {cells[0][2] or 'none'}{' (exceeded)' if any(map(is_exceeded, cells)) else ''} |\n"


def tables(results: list[Result], columns: list[str]) -> str:
    grid: dict[str, dict[str, Result]] = {}
    others = HEADER
    for result in results:
        column, _, name = result[0].partition(", ")
        if column in columns:
            grid.setdefault(name, {})[column] = result
        else:
            others += row(result[0], [result])
    if not grid:
        return others
    header = f"| Input | {' | '.join(columns)} | Threshold |\n|---|{'--:|' * (len(columns) + 1)}\n"
    return header + "".join(row(name, [cells[column] for column in columns]) for name, cells in grid.items()) + "\n" + others


def report(group: str, results: Iterable[Result], write: bool) -> bool:
    """Prints each result as it arrives. Returns whether all are within their thresholds."""
    print(f"\n{group}\n\n{HEADER}", end="", flush=True)
    measured = []
    for result in results:
        print(row(result[0], [result]), end="", flush=True)
        measured.append(result)
    if write:
        record(group, tables(measured, GRID_COLUMNS.get(group, [])))
    return not any(map(is_exceeded, measured))
