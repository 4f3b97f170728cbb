"""Benchmarks of conform --timelines: its own CPU time, without that of the broker."""
import json
import os
import shlex
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from over_time import RUNS, event, head_office, identifier

BURST = 5_000
BROKER = Path(__file__).resolve().parents[1] / "conformance/implementations/python/broker.py"


def own_and_child_seconds(command: list[Any]) -> tuple[float, float]:
    """The CPU time of a command that must succeed, and that of the processes it started."""
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        # The two times are separate only until the process is reaped.
        os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)
        fields = Path(f"/proc/{process.pid}/stat").read_text(encoding="utf-8").rpartition(")")[2].split()
    assert process.returncode == 0, f"{command} failed"
    user, system, child_user, child_system = (int(ticks) / os.sysconf("SC_CLK_TCK") for ticks in fields[11:15])
    return user + system, child_user + child_system


def delayed_burst(count: int) -> dict[str, Any]:
    """A burst that waits for a route with an identifier, so that several readings apply."""
    table = {"instance": "branch0", "database": "Data"}
    route = {"name": "head", "remote_service_name": "head", "address": "TCP://head:4022", "broker_instance": identifier(0)}
    return head_office(1, 1, [
        event(0, "route-dropped", **table, name="head"), event(5, "send", message="m", conversation="c0", count=count),
        event(20, "route-created", **table, route=route), event(320, "advance")])


def burst_lines(program: Path, count: int = BURST) -> Iterator[tuple[str, float, float | None]]:
    timeline = delayed_burst(count)
    steps = subprocess.check_output([program, "simulate", "--json", "-"], input=json.dumps(timeline), text=True)
    with tempfile.TemporaryDirectory() as folder:
        recording, case = Path(folder, "recording.json"), Path(folder, "case.jsonl")
        recording.write_text(json.dumps({"timeline": timeline, "history": list(map(json.loads, steps.splitlines()))}), encoding="utf-8")
        case.write_text(json.dumps({"id": "own/burst", "timeline": timeline}) + "\n", encoding="utf-8")
        check = [program, "check-history", recording]
        for reply, options in (("a history", "--sample 1"), ("a set with one member", "")):
            conform = [program, "conform", "--timelines", "--cases", case, "--impl", f"{shlex.quote(str(program))} serve {options}"]
            ratios = [own_and_child_seconds(conform)[0] / own_and_child_seconds(check)[0] for _ in range(RUNS)]
            yield f"conform / check-history, {count:,} messages as {reply}", statistics.median(ratios), 3


def lines(program: Path) -> Iterator[tuple[str, float, float | None]]:
    yield from burst_lines(program)
    own, broker = own_and_child_seconds([program, "conform", "--timelines", "--impl", shlex.join([sys.executable, str(BROKER)])])
    yield "CPU time of conform --timelines / that of the Python broker", own / broker, 1
