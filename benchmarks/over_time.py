"""Benchmarks of simulate, check-history and trace-route on inputs of a realistic size."""
import json
import statistics
import tempfile
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

RUNS = 3
BRANCHES = 100
CONVERSATIONS = 1_000
MESSAGES = 25_000
EVENTS_PER_MESSAGE = 4
START = datetime(2026, 1, 1)

Measure = Callable[[list[Any]], tuple[float, float]]  # CPU seconds and peak bytes of a command


def time_text(seconds: int) -> str:
    return f"{START + timedelta(seconds=seconds):%FT%TZ}"


def identifier(number: int) -> str:
    return f"{number:08}-0000-4000-8000-000000000000"


def server(number: int, name: str, others: list[str]) -> dict[str, Any]:
    routes = [{"name": other, "remote_service_name": other, "address": f"TCP://{other}:4022"} for other in others]
    return {"name": name, "instance": {"addresses": [f"TCP://{name}:4022"], "databases": [
        {"name": "msdb", "routes": [{"name": "AutoCreatedLocal", "address": "LOCAL"}]},
        {"name": "Data", "service_broker_guid": identifier(number), "services": [name], "routes": routes}]}}


def event(second: int, kind: str, **members: Any) -> dict[str, Any]:
    return {"at": time_text(second), "event": kind, **members}


def head_office(branch_count: int, conversations: int, events: list[dict[str, Any]]) -> dict[str, Any]:
    branches = [f"branch{number}" for number in range(branch_count)]
    return {
        "start": time_text(0),
        "instances": [server(0, "head", branches)] + [server(number + 1, name, ["head"]) for number, name in enumerate(branches)],
        "conversations": [{"id": f"c{number}", "instance": branches[number % branch_count], "database": "Data",
                           "from_service_name": branches[number % branch_count], "to_service_name": "head"}
                          for number in range(conversations)],
        "events": events,
    }


def timeline(messages: int) -> dict[str, Any]:
    """Branches send one message per second to the head office, cycling through the conversations."""
    return head_office(BRANCHES, CONVERSATIONS, [
        event(number, "send", message=f"m{number}", conversation=f"c{number % CONVERSATIONS}") for number in range(messages)])


def recorded(messages: int) -> Iterator[dict[str, Any]]:
    """The history of a correct broker for `timeline(messages)`."""
    for number in range(messages):
        branch = f"branch{number % BRANCHES}"
        one = {"at": time_text(number), "message": f"m{number}"}
        answer = {**one, "part": "acknowledgement"}
        yield {**one, "instance": branch, "what": "send", "address": "TCP://head:4022"}
        yield {**one, "instance": "head", "what": "deliver", "database": "Data"}
        yield {**answer, "instance": "head", "what": "send", "address": f"TCP://{branch}:4022"}
        first = number < CONVERSATIONS
        yield {**answer, "instance": branch, **({"what": "pin", "identifier": identifier(0)} if first else {"what": "acknowledge"})}


def write_timeline(path: Path, messages: int) -> Path:
    path.write_text(json.dumps(timeline(messages)), encoding="utf-8")
    return path


def write_recording(path: Path, messages: int) -> Path:
    with path.open("w", encoding="utf-8") as file:
        file.write(f'{{"timeline": {json.dumps(timeline(messages))}, "history": [')
        for number, one in enumerate(recorded(messages)):
            file.write((",\n" if number > 0 else "") + json.dumps(one))
        file.write("]}")
    return path


def queued_messages(count: int) -> dict[str, Any]:
    return head_office(1, 1, [event(0, "instance-down", instance="head"), event(0, "send", message="m", conversation="c0", count=count),
                              event(20, "instance-up", instance="head"), event(320, "advance")])


def many_branches(count: int) -> dict[str, Any]:
    return head_office(count, count, [event(number, "send", message=f"m{number}", conversation=f"c{number}") for number in range(count)])


def broker_events(count: int) -> dict[str, Any]:
    """The head office has as many services as events."""
    result = head_office(1, 1, [event(number, ("broker-disabled", "broker-enabled")[number % 2], instance="head", database="Data")
                                for number in range(count)])
    result["instances"][0]["instance"]["databases"][1]["services"] += [f"service{number}" for number in range(count)]
    return result


def growth_lines(program: Path, measure: Measure) -> Iterator[tuple[str, float, float | None]]:
    shapes = {"messages in an outage": queued_messages, "branches": many_branches, "broker events and services": broker_events}
    with tempfile.TemporaryDirectory() as folder:
        small, large = Path(folder, "small.json"), Path(folder, "large.json")
        for name, shape in shapes.items():
            small.write_text(json.dumps(shape(500)), encoding="utf-8")
            large.write_text(json.dumps(shape(5_000)), encoding="utf-8")
            runs = [[measure([program, "simulate", "--all", path]) for path in (small, large)] for _ in range(RUNS)]
            for column, cost in enumerate(("time", "memory")):
                ratio = statistics.median(many[column] / few[column] for few, many in runs)
                yield f"{cost} of simulate --all, 5,000 {name} / 500", ratio, 15


def lines(program: Path, measure: Measure) -> list[tuple[str, float, float | None]]:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        sent = write_timeline(folder / "timeline.json", MESSAGES)
        small, middle, large = (
            write_recording(folder / f"{messages}.json", messages) for messages in (MESSAGES // 5, MESSAGES, 2 * MESSAGES))
        judged = [measure([program, "check-history", large])[0] / measure([program, "check-history", small])[0] for _ in range(RUNS)]
        printed = [measure([program, "simulate", sent])[0] / measure([program, "simulate", "--json", sent])[0] for _ in range(RUNS)]
        memory = measure([program, "check-history", middle])[1]
        links = measure([program, "trace-route", "--what-if", "link-down", sent])[0]
    events = MESSAGES * EVENTS_PER_MESSAGE
    return [
        (f"check-history, {2 * events:,} events / {events // 5:,}", statistics.median(judged), 13),
        (f"megabytes to check {events:,} events", memory / 1e6, 150),
        (f"simulate {events:,} events, as text / as JSON", statistics.median(printed), None),
        (f"seconds for --what-if link-down, {CONVERSATIONS:,} conversations on {BRANCHES} links", links, None),
        *growth_lines(program, measure),
    ]
