#!/usr/bin/python3
"""Speaks the conformance protocol for the extracted Coq model: adapter.py DRIVER

The model's values are abstract, so this script numbers them: equal values get the same number, and times keep their order.
Parsing and equality come from the declarative model. driver.ml describes the encoding.
"""
import json
import pathlib
import subprocess
import sys
from collections.abc import Callable, Hashable
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "model"))
from model import DYNAMIC, address_key, identifier_key, instant, instants_of, read_line, valid_prefix  # noqa: E402

Json = dict[str, Any]


class Numbering:
    """Numbers texts from 0, starting with the reserved ones. Texts with the same key share a number."""

    def __init__(self, key: Callable[[str], Hashable], *reserved: str) -> None:
        self._key = key
        self._numbers = {key(text): number for number, text in enumerate(reserved)}
        self.texts = list(reserved)

    def __call__(self, text: str) -> int:
        number = self._numbers.setdefault(self._key(text), len(self.texts))
        if number == len(self.texts):
            self.texts.append(text)
        return number


def fields(*values: int | str) -> str:
    return " ".join(map(str, values))


def listed(encode: Callable[[Any], int | str], values: list[Any] | None) -> str:
    return fields(len(values), *map(encode, values)) if values else "0"


def optional(encode: Callable[[str], int], value: str | None) -> str:
    return listed(encode, [] if value is None else [value])


class Codec:
    """Encodes one scenario and decodes its outcomes."""

    def __init__(self, scenario: Json) -> None:
        self._scenario = scenario
        self._name = Numbering(str, "msdb", DYNAMIC)
        self._identifier = Numbering(identifier_key)
        self._address = Numbering(address_key, "LOCAL", "TRANSPORT")
        self._instants = sorted(instants_of(scenario))

    def encode(self) -> str:
        now, instance, message = (self._scenario[member] for member in ("now", "instance", "message"))
        tables = {database["name"]: database["routes"] for database in instance["databases"]}
        return fields(
            0 if now is None else self._time(now),
            self._name(message["to_service_name"]),
            optional(self._identifier, message["to_broker_instance"]),
            optional(self._address, valid_prefix(message["to_service_name"])),
            listed(self._name, instance["pending_route_requests"]),
            listed(self._database, instance["databases"]),
            optional(self._name, message["origin_database"]),
            listed(self._row, tables.get(message["origin_database"])),
            listed(self._row, tables["msdb"]),
            listed(self._address, instance["addresses"]),
            int(instance["is_message_forwarding_enabled"] is True),
            int(message["sent_by"] == "target"))

    def decode(self, line: str) -> Json:
        if line.strip() == "invalid":
            return {"error": "ssbroute accepts this scenario, but it does not satisfy is_valid in Laws.v"}
        return {"permitted": [self._outcome(one) for one in line.split(",")]}

    def _outcome(self, outcome: str) -> Json:
        kind, *numbers = outcome.split()
        if kind == "request":
            return {"outcome": "delay", "route_requested": True}
        if kind == "deliver":
            return {"outcome": kind, "database": self._name.texts[int(numbers[0])]}
        addresses = (self._address.texts[int(number)] for number in numbers)
        return {"outcome": kind, **dict(zip(("address", "mirror_address"), addresses))}

    def _time(self, text: str) -> int:
        return self._instants.index(instant(text))

    def _database(self, database: Json) -> str:
        return fields(self._name(database["name"]), optional(self._identifier, database["service_broker_guid"]),
                      int(database["is_broker_enabled"] is not False), listed(self._name, database["services"]))

    def _row(self, route: Json) -> str:
        return fields(optional(self._name, route["remote_service_name"]), optional(self._identifier, route["broker_instance"]),
                      self._address(route["address"]), optional(self._address, route["mirror_address"]),
                      optional(self._time, route["lifetime"]))


def main(program: str) -> None:
    with subprocess.Popen([program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as driver:
        assert driver.stdout is not None
        for line in sys.stdin.buffer:
            reply, request_id, scenario = read_line(line)
            if reply is None:
                codec = Codec(scenario)
                print(codec.encode(), file=driver.stdin, flush=True)
                reply = {"id": request_id, **codec.decode(driver.stdout.readline())}
            elif "implementation" in reply:
                reply["implementation"] = "Coq model"
            print(json.dumps(reply), flush=True)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit("usage: adapter.py DRIVER")
    main(sys.argv[1])
