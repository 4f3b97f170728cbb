"""Previews for a hub whose stores are described only by scripts: many generated fixes, and a new master key."""
import statistics
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from estates import MAX_GROWTH, RUNS, Server
from over_time import Measure
from results import Result

STORES = 300
FEW_FIXES, MANY_FIXES = 5, 100
MAX_RATIO = 4
NEW_KEY = "CREATE MASTER KEY ENCRYPTION BY PASSWORD = 'example';\n"

Command = list[str | Path]


def write_script(path: Path, text: str) -> Path:
    path.write_text(text, encoding="utf-8")
    return path


def store_script(number: int, state: str) -> str:
    return f""":connect store{number}
CREATE ENDPOINT Gate STATE = {state} AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER;
CREATE DATABASE Till;
GO
USE Till;
CREATE QUEUE Inbox;
CREATE SERVICE Checkout{number} ON QUEUE Inbox ([DEFAULT]);
CREATE ROUTE ToHub WITH SERVICE_NAME = 'Pricing', ADDRESS = 'TCP://hub:4022';
{NEW_KEY}GO
"""


def hub_for(stores: int, status: str) -> Server:
    hub = Server("hub")
    hub.views["server_properties"].append({"server_name": hub.name})
    hub.add_database("Central", "Pricing")
    for number in range(stores):
        hub.add_route("Central", f"Checkout{number}", f"store{number}")
        hub.enqueue("Central", "Pricing", f"Checkout{number}")
        hub.views["sys.transmission_queue"][-1]["transmission_status"] = status
    return hub


def checked(command: Command, expected: str) -> Command:
    """Guards against measuring input that is not treated as a preview."""
    output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    assert expected in output, f"the preview does not print {expected}"
    return command


def fixes_preview(program: Path, folder: Path, count: int) -> Command:
    """Each of the first `count` stores has a stopped endpoint, and a generated fix that starts it."""
    folder = Path(tempfile.mkdtemp(dir=folder))
    export = hub_for(STORES, "").export(folder / "hub.json")
    setups = [write_script(folder / f"setup{number}.sql", store_script(number, "STOPPED" if number < count else "STARTED"))
              for number in range(STORES)]
    fixes = [folder / f"fix{number}.sql" for number in range(count)]
    for setup, fix in zip(setups, fixes):
        subprocess.run([program, "where", "--fix", fix, export, setup], check=True, capture_output=True)
    return checked([program, "where", export, *setups, *fixes], "had not run")


def master_key_preview(program: Path, folder: Path, stores: int) -> Command:
    """Every status names the hub's missing key. Its endpoint is stopped too, so only a plan reveals that fault."""
    folder = Path(tempfile.mkdtemp(dir=folder))
    hub = hub_for(stores, "The database master key is required for this operation.")
    hub.views["sys.databases"][-1]["has_master_key"] = False
    hub.views["sys.service_broker_endpoints"][0].update(name="Gate", state_desc="STOPPED")
    for number in range(stores):
        hub.add("remote_service_bindings", database_name="Central", remote_service_name=f"Checkout{number}")
    setup = write_script(folder / "setup.sql", "".join(store_script(number, "STARTED") for number in range(stores)))
    repair = write_script(folder / "repair.sql", ":connect hub\nALTER ENDPOINT Gate STATE = STARTED;\nUSE Central;\n" + NEW_KEY)
    return checked([program, "where", "--json", "--from", "Central", "--to", "Checkout0", setup, hub.export(folder / "hub.json"), repair],
                   '"verdict":"arrives"')


def lines(program: Path, measure: Measure) -> Iterator[Result]:
    with tempfile.TemporaryDirectory() as folder:
        few, many = (fixes_preview(program, Path(folder), count) for count in (FEW_FIXES, MANY_FIXES))
        runs = [(measure(many), measure(few)) for _ in range(RUNS)]
        label = f"where on {STORES} scripted stores, {MANY_FIXES} generated fixes / {FEW_FIXES}"
        yield label, statistics.median(a[0] / b[0] for a, b in runs), MAX_RATIO
        yield f"memory of {label}", statistics.median(a[1] / b[1] for a, b in runs), MAX_RATIO
        small, large = (master_key_preview(program, Path(folder), stores) for stores in (STORES // 10, STORES))
        growth = statistics.median(measure(large)[0] / measure(small)[0] for _ in range(RUNS))
        yield f"where --to with a new master key, {STORES} scripted stores / {STORES // 10}", growth, MAX_GROWTH
