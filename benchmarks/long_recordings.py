"""check-history on recordings in which both the conversations and the changes of the network grow."""
import json
import statistics
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from outages import QUIET_SECONDS, Json, event, instance, route
from over_time import RUNS, Measure, identifier, time_text

CONVERSATIONS = 5
CYCLE_SECONDS = 600


def server(name: str, number: int, service: str, routes: list[Json]) -> Json:
    database = {"name": "Data", "service_broker_guid": identifier(number), "services": [service], "routes": routes}
    return instance(name, [{"name": "AutoCreatedLocal", "address": "LOCAL"}], database)


def timeline(instances: list[Json], cycles: int, changes: Callable[[int, int], list[Json]],
             dialog: Callable[[int], Json], has_replies: bool = False) -> Json:
    """Each cycle has its changes, and 20 seconds later five new conversations from the hub."""
    conversations, events = [], []
    for cycle in range(cycles):
        second = cycle * CYCLE_SECONDS
        events += changes(cycle, second)
        for name in (f"{cycle}.{number}" for number in range(CONVERSATIONS)):
            conversations.append({"id": name, "instance": "hub", "database": "Data", "from_service_name": "Orders",
                                  "to_service_name": "Parts", **dialog(cycle)})
            events.append(event(second + 20, "send", message=f"m{name}", conversation=name))
            if has_replies:
                events.append(event(second + 30, "send", message=f"r{name}", conversation=name, sent_by="target"))
    events.append(event(cycles * CYCLE_SECONDS + QUIET_SECONDS, "advance"))
    return {"start": time_text(0), "instances": instances, "conversations": conversations,
            "events": sorted(events, key=lambda one: str(one["at"]))}


def pair() -> list[Json]:
    return [server("hub", 0, "Orders", [route("Parts", "store")]), server("store", 1, "Parts", [route("Orders", "hub")])]


def outage(second: int, length: int, name: str) -> list[Json]:
    return [event(second, "instance-down", instance=name), event(second + length, "instance-up", instance=name)]


def expiring(outages: int) -> Json:
    return timeline(pair(), outages, lambda cycle, second: outage(second, 100, "store"), lambda cycle: {"lifetime_seconds": 30})


def stores(count: int) -> Json:
    """The stores share a service name, and the hub routes by identifier. Every second one is still down when its messages are sent."""
    routes = [route("Parts", f"store{number}") | {"name": f"Store{number}", "broker_instance": identifier(number + 1)}
              for number in range(count)]
    instances = [server("hub", 0, "Orders", routes)]
    instances += [server(f"store{number}", number + 1, "Parts", [route("Orders", "hub")]) for number in range(count)]
    return timeline(instances, count, lambda cycle, second: outage(second, 200 if cycle % 2 else 10, f"store{cycle}"),
                    lambda cycle: {"to_broker_instance": identifier(cycle + 1)}, has_replies=True)


def hub_with_stores(count: int) -> Json:
    """Each store begins its conversations while its link is down. The hub is restored halfway, so half of the last messages are lost."""
    def changes(cycle: int, second: int) -> list[Json]:
        link = {"from": "hub", "to": f"store{cycle}"}
        restore = event(second, "identifier-changed", instance="hub", database="Data", service_broker_guid=identifier(count + 1))
        return [event(second, "link-down", **link), event(second + 22, "link-up", **link), *([restore] if cycle == count // 2 else [])]

    routes = [route("Orders", f"store{number}") | {"name": f"Store{number}", "broker_instance": identifier(number + 1)}
              for number in range(count)]
    instances = [server("hub", 0, "Parts", routes)]
    instances += [server(f"store{number}", number + 1, "Orders", [route("Parts", "hub")]) for number in range(count)]
    given = timeline(instances, count, changes, lambda cycle: {"instance": f"store{cycle}"}, has_replies=True)
    given["events"][-1:-1] = [event(count * CYCLE_SECONDS, "send", message=f"last{one['id']}", conversation=one["id"])
                              for one in given["conversations"]]
    return given


def restores(count: int) -> Json:
    def restore(cycle: int, second: int) -> list[Json]:
        return [event(second, "identifier-changed", instance="store", database="Data", service_broker_guid=identifier(cycle + 2))]

    return timeline(pair(), count, restore, lambda cycle: {})


def record(program: Path, path: Path, given: Json, level: str) -> list[Any]:
    """Writes the simulator's history as a recording, and returns the command that permits it."""
    text = json.dumps(given)
    steps = subprocess.check_output([program, "simulate", "--json", "-"], input=text, text=True).splitlines()
    path.write_text(f'{{"timeline": {text}, "history": [{",".join(steps)}]}}', encoding="utf-8")
    command: list[Any] = [program, "check-history", "--level", level, path]
    subprocess.check_output(command)
    return command


def lines(program: Path, measure: Measure) -> Iterator[tuple[str, float, float | None]]:
    shapes = (("outages in which conversations expire", expiring, 1_500, "steps"), ("stores that each restart", stores, 500, "steps"),
              ("new identifiers of a target", restores, 300, "steps"),
              ("stores whose links to a hub each fail, deliveries only", hub_with_stores, 300, "deliveries"))
    with tempfile.TemporaryDirectory() as folder:
        for name, shape, size, level in shapes:
            small, large = (record(program, Path(folder, f"{count}.json"), shape(count), level) for count in (size // 10, size))
            ratios = [measure(large)[0] / measure(small)[0] for _ in range(RUNS)]
            yield f"check-history, {size:,} {name} / {size // 10}", statistics.median(ratios), 15
