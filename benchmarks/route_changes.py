"""check-history on a network whose routes change every second."""
import json
import statistics
import tempfile
from collections.abc import Callable
from pathlib import Path

from outages import CONVERSATIONS, QUIET_SECONDS, Json, event, instance, record, route
from over_time import RUNS, Measure, identifier

MESSAGES = 4_000
FEW_ROUTES, MANY_ROUTES = 300, 3_000


def network() -> list[Json]:
    local = [{"name": "AutoCreatedLocal", "address": "LOCAL"}]
    shop = {"name": "Shop", "service_broker_guid": identifier(1), "services": ["Orders"], "routes": [route("Parts", "store")]}
    store = {"name": "Store", "service_broker_guid": identifier(2), "services": ["Parts"], "routes": [route("Orders", "shop")]}
    return [instance("shop", local, shop), instance("store", local, store)]


def add_tenant(second: int) -> Json:
    return event(second, "route-created", instance="shop", database="Shop", route=route(f"Tenant{second}", f"tenant{second}"))


def redeploy(second: int) -> Json:
    """One unrelated route is created and dropped in turn."""
    if second % 2 == 0:
        return event(second, "route-created", instance="shop", database="Shop", route=route("Reports", "reports"))
    return event(second, "route-dropped", instance="shop", database="Shop", name="Reports")


def events(change: Callable[[int], Json], seconds: int) -> list[Json]:
    sends = [event(second, "send", message=f"m{second}", conversation=f"c{second % CONVERSATIONS}") for second in range(seconds)]
    return sends + [change(second) for second in range(seconds)] + [event(seconds + QUIET_SECONDS, "advance")]


def repeat_last_delivery(source: Path, target: Path) -> None:
    recording = json.loads(source.read_text(encoding="utf-8"))
    history = recording["history"]
    history.append(next(step for step in reversed(history) if step["what"] == "deliver"))
    target.write_text(json.dumps(recording), encoding="utf-8")


def lines(program: Path, measure: Measure) -> list[tuple[str, float, float | None]]:
    with tempfile.TemporaryDirectory() as folder:
        permitted, rejected = Path(folder, "permitted.json"), Path(folder, "rejected.json")

        def check(path: Path) -> tuple[float, float]:
            return measure([program, "check-history", path])

        steps = record(program, permitted, events(redeploy, MESSAGES), network())
        repeat_last_delivery(permitted, rejected)
        rejecting, permitting = (statistics.median(check(path)[0] for _ in range(RUNS)) for path in (rejected, permitted))
        memory = []
        for routes in (FEW_ROUTES, MANY_ROUTES):
            record(program, permitted, events(add_tenant, routes), network())
            memory.append(check(permitted)[1])
    return [
        (f"seconds to permit {steps:,} steps with route changes", permitting, None),
        # The search for hints has a fixed budget, on top of a few more passes over the history.
        ("seconds to reject the last of those steps", rejecting, round(5 * permitting + 1, 2)),
        (f"memory of check-history, {MANY_ROUTES:,} created routes / {FEW_ROUTES}", memory[1] / memory[0], 15),
        (f"megabytes to check {MANY_ROUTES:,} created routes", memory[1] / 1e6, 300),
    ]
