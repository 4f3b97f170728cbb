"""check-history on a forwarder in front of a mirrored pair, with outages."""
import json
import statistics
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from over_time import RUNS, Measure, identifier, time_text

Json = dict[str, Any]

QUIET_SECONDS = 300
CYCLE_SECONDS = 600
CONVERSATIONS = 10
STEPS = 100_000


def instance(name: str, routes: list[Json], database: Json | None = None) -> Json:
    databases = [{"name": "msdb", "routes": routes}] + ([database] if database else [])
    return {"name": name, "instance": {
        "addresses": [f"TCP://{name}:4022"], "is_message_forwarding_enabled": database is None, "databases": databases}}


def route(service: str, host: str) -> Json:
    return {"name": service, "remote_service_name": service, "address": f"TCP://{host}:4022"}


def network() -> list[Json]:
    local = [{"name": "AutoCreatedLocal", "address": "LOCAL"}]
    shop = {"name": "Shop", "service_broker_guid": identifier(1), "services": ["Orders"], "routes": [route("Parts", "hub")]}
    store = {"name": "Store", "service_broker_guid": identifier(2), "services": ["Parts"], "routes": [route("Orders", "hub")]}
    pair = route("Parts", "north") | {"mirror_address": "TCP://south:4022", "broker_instance": identifier(2)}
    return [instance("shop", local, shop), instance("hub", [pair, route("Orders", "shop")])] + [
        instance(name, local, store) | {"mirrored_databases": ["Store"], "mirror_role": role}
        for name, role in (("north", "principal"), ("south", "mirror"))]


def event(second: int, kind: str, **members: Any) -> Json:
    return {"at": time_text(second), "event": kind, **members}


def failover(second: int, length: int, old: str, new: str) -> list[Json]:
    return [event(second, "instance-down", instance=old), event(second + length, "mirror-role", instance=new, role="principal"),
            event(second + length + 10, "instance-up", instance=old)]


def steady(messages: int) -> list[Json]:
    """A message a second, and a 20-second failover every ten minutes."""
    events = [event(second, "send", message=f"m{second}", conversation=f"c{second % CONVERSATIONS}") for second in range(messages)]
    for cycle, second in enumerate(range(CYCLE_SECONDS // 2, messages, CYCLE_SECONDS)):
        events += failover(second, 20, *(("north", "south") if cycle % 2 == 0 else ("south", "north")))
    return events + [event(messages + QUIET_SECONDS, "advance")]


def backlog(messages: int, outage: int) -> list[Json]:
    """One conversation's messages, and all their resent copies, wait at the forwarder during an outage."""
    return failover(0, outage, "north", "south") + [
        event(5, "send", message="m", conversation="c0", count=messages), event(outage + QUIET_SECONDS, "advance")]


def record(program: Path, path: Path, events: list[Json], instances: list[Json]) -> int:
    """Writes the simulator's history as a recording, and returns the number of steps."""
    timeline = json.dumps({
        "start": time_text(0), "instances": instances, "events": sorted(events, key=lambda one: str(one["at"])),
        "conversations": [{"id": f"c{number}", "instance": "shop", "database": "Shop", "from_service_name": "Orders",
                           "to_service_name": "Parts"} for number in range(CONVERSATIONS)]})
    steps = subprocess.run([str(program), "simulate", "--json", "-"], input=timeline, capture_output=True, text=True,
                           check=True).stdout.splitlines()
    path.write_text(f'{{"timeline": {timeline}, "history": [{",".join(steps)}]}}', encoding="utf-8")
    # A rejected history would be measured only up to its first wrong step.
    subprocess.run([str(program), "check-history", str(path)], stdout=subprocess.DEVNULL, check=True)
    return len(steps)


def lines(program: Path, measure: Measure) -> list[tuple[str, float, float | None]]:
    pairs = {
        "20,000 messages / 2,000": (steady(2_000), steady(20_000)),
        "2,000 messages in flight / 200": (backlog(200, 120), backlog(2_000, 120)),
        "an outage of 10 hours / 1": (backlog(10, 3_600), backlog(10, 36_000)),
    }
    result: list[tuple[str, float, float | None]] = []
    with tempfile.TemporaryDirectory() as folder:
        small, large = Path(folder, "small.json"), Path(folder, "large.json")
        check: list[Any] = [program, "check-history"]
        for name, (few, many) in pairs.items():
            record(program, small, few, network())
            record(program, large, many, network())
            ratios = [measure([*check, large])[0] / measure([*check, small])[0] for _ in range(RUNS)]
            result.append((f"check-history with failovers, {name}", statistics.median(ratios), 15))
        if record(program, large, steady(20_000), network()) < STEPS:
            raise ValueError(f"the recording has fewer than {STEPS:,} steps")
        result.append((f"megabytes to check over {STEPS:,} events with failovers", measure([*check, large])[1] / 1e6, 150))
    return result
