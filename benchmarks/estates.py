"""Diagnosis of large estates: many servers, databases, similar service names or queued messages."""
import json
import statistics
import tempfile
import uuid
from collections import defaultdict
from collections.abc import Callable, Iterator
from pathlib import Path

from over_time import Measure
from results import Result

RUNS = 3
MAX_GROWTH = 15
MAX_MEGABYTES = 500
MANY_SERVERS = 2_000
MISSING_ROUTE_INTERVAL = 8


class Server:
    """The catalog views of one instance."""

    def __init__(self, name: str):
        self.name = name
        self.views: dict[str, list[dict[str, object]]] = defaultdict(list)
        self.add("service_broker_endpoints", machine_name=name, port=4022, state_desc="STARTED", is_message_forwarding_enabled=False)
        self.add_database("msdb", f"//{name}/Mail")

    def add(self, view: str, **row: object) -> None:
        self.views[f"sys.{view}"].append(row)

    def identifier(self, database: str) -> str:
        return str(uuid.uuid5(uuid.NAMESPACE_URL, f"{self.name}/{database}"))

    def add_database(self, name: str, service: str) -> None:
        self.add("databases", name=name, service_broker_guid=self.identifier(name), is_broker_enabled=True)
        self.add("routes", database_name=name, name="AutoCreatedLocal", address="LOCAL")
        self.add("services", database_name=name, name=service, contracts=1)

    def add_route(self, database: str, service: str, host: str, identifier: str | None = None) -> None:
        self.add("routes", database_name=database, name=f"To_{host}", remote_service_name=service, address=f"TCP://{host}:4022",
                 broker_instance=identifier)

    def enqueue(self, database: str, sender: str, target: str, identifier: str | None = None) -> None:
        self.add("transmission_queue", database_name=database, from_service_name=sender, to_service_name=target,
                 to_broker_instance=identifier, is_initiator=True, transmission_status="")

    def export(self, path: Path) -> Path:
        path.write_text(json.dumps(self.views), encoding="utf-8")
        return path


# Builds an estate of a given size, either healthy or with faults. `diff` compares only its first server.
Shape = Callable[[int, bool], list[Server]]


def branch_service(number: int) -> str:
    return f"//bank.example/branches/{number:05}/Payments"


def similar_names(size: int, healthy: bool) -> list[Server]:
    head = Server("head")
    head.add_database("Ledger", "Clearing")
    for number in range(size):
        head.enqueue("Ledger", "Clearing", branch_service(number))
        if healthy or number % MISSING_ROUTE_INTERVAL:
            head.add_route("Ledger", branch_service(number), f"branch{number}")
    return [head]


def servers(size: int, healthy: bool) -> list[Server]:
    branches = [Server(f"branch{number}") for number in range(size)]
    for number, branch in enumerate(branches):
        branch.add_database("Branch", branch_service(number))
        branch.add_route("Branch", "Clearing", "head")
        branch.enqueue("Branch", branch_service(number), "Clearing")
    return similar_names(size, healthy) + branches


def servers_without_routes(size: int, healthy: bool) -> list[Server]:
    """Every second branch lacks its route, so each fix has many other routes to take its address from."""
    head, *branches = servers(size, True)
    if not healthy:
        for branch in branches[::2]:
            branch.views["sys.routes"].pop()
    return [head, *branches]


def chain(size: int, hub_database: str, has_all_routes: bool) -> list[Server]:
    """Stores that share a service name. Their routes have the identifier of the hub's database Central."""
    hub = Server("hub")
    hub.add_database(hub_database, "Replenishment")
    members = [Server(f"store{number}") for number in range(size)]
    for number, store in enumerate(members):
        store.add_database("Till", "Checkout")
        store.add_route("Till", "Replenishment", "hub", hub.identifier("Central"))
        store.enqueue("Till", "Checkout", "Replenishment")
        hub.enqueue(hub_database, "Replenishment", "Checkout", store.identifier("Till"))
        if has_all_routes or number % MISSING_ROUTE_INTERVAL:
            hub.add_route(hub_database, "Checkout", store.name, store.identifier("Till"))
    return [hub, *members]


def stores(size: int, healthy: bool) -> list[Server]:
    return chain(size, "Central", has_all_routes=healthy)


def stores_of_a_restored_hub(size: int, healthy: bool) -> list[Server]:
    return chain(size, "Central" if healthy else "Restored", has_all_routes=True)


def databases(size: int, healthy: bool) -> list[Server]:
    host = Server("host")
    for number in range(size):
        database = f"Branch{number}"
        host.add_database(database, branch_service(number))
        host.enqueue(database, branch_service(number), "Clearing")
        if healthy or number % MISSING_ROUTE_INTERVAL:
            host.add_route(database, "Clearing", "head")
    return [host]


def queued_messages(size: int, healthy: bool) -> list[Server]:
    targets = 16
    [head] = similar_names(targets, healthy)
    for number in range(targets, size):
        head.enqueue("Ledger", "Clearing", branch_service(number % targets))
    return [head]


def commands(folder: Path, shape: Shape, size: int) -> dict[str, list[str | Path]]:
    """Exports an estate and returns the arguments of each command that reads it."""
    folder = Path(tempfile.mkdtemp(dir=folder))
    exports = [server.export(folder / f"{server.name}.json") for server in shape(size, False)]
    inputs = [f"--instance={path.stem}={path}" for path in exports]
    return {
        "import": ["import", *inputs],
        "where": ["where", *inputs],
        "where --to": ["where", "--to", "Clearing", *inputs],
        "where --fix": ["where", "--fix", folder / "fix.sql", *inputs],
        "lint": ["lint", *inputs],
        "diff": ["diff", exports[0], shape(size, True)[0].export(folder / "healthy.json")],
    }


def growth_label(shape: Shape, size: int) -> str:
    return f"{10 * size:,} {shape.__name__.replace('_', ' ')} / {size:,}"


def lines(program: Path, measure: Measure) -> Iterator[Result]:
    def ratio(numerator: list[str | Path], denominator: list[str | Path]) -> float:
        return statistics.median(measure([program, *numerator])[0] / measure([program, *denominator])[0] for _ in range(RUNS))

    with tempfile.TemporaryDirectory() as folder:
        for shape, size in ((servers, 50), (databases, 100), (similar_names, 1_000), (queued_messages, 10_000),
                            (stores, 100), (stores_of_a_restored_hub, 100)):
            small, large = (commands(Path(folder), shape, count) for count in (size, 10 * size))
            for name in ("where", "where --fix", "lint", "diff"):
                yield f"{name}, {growth_label(shape, size)}", ratio(large[name], small[name]), MAX_GROWTH
        for name, shape, size in (("where", servers_without_routes, 200), ("where --to", databases, 1_000)):
            small, large = (commands(Path(folder), shape, count) for count in (size, 10 * size))
            yield f"{name} on {growth_label(shape, size)}", ratio(large[name], small[name]), MAX_GROWTH
        largest = commands(Path(folder), servers, MANY_SERVERS)
        yield f"where / import, {MANY_SERVERS:,} servers", ratio(largest["where"], largest["import"]), None
        seconds, memory = measure([program, *largest["where"]])
        yield f"where on {MANY_SERVERS:,} servers, seconds", seconds, None
        yield f"where on {MANY_SERVERS:,} servers, MB", memory / 1e6, MAX_MEGABYTES
