#!/usr/bin/env python3
"""The Python broker with model-written bugs that need the loads, overlaps and activity of the derived timelines."""
import importlib
import sys
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "implementations/python"))
adapter = importlib.import_module("broker")
bug = importlib.import_module("variants.broker_deviations").bug
change = importlib.import_module("variants.broker_change")
SECOND = importlib.import_module("network").SECOND


def has_full_queue(broker: Any, copy: Any) -> bool:
    return bool(copy.is_queued and sum(one.origin is copy.origin for one in broker.waiting) >= 100)


def enable_after_restart(broker: Any, event: Any) -> None:
    for database in broker.network.instances[event["instance"]].databases.values():
        database.is_broker_enabled = True


def is_local_duplicate(broker: Any, copy: Any, what: str) -> bool:
    return what == "duplicate" and copy.origin is not None


def postpone_held(broker: Any, copy: Any, *_: Any) -> None:
    for held in broker.waiting if copy.origin is None and copy.attempts == 1 else ():
        if held.origin is None and held.message.sender is copy.message.sender:
            broker.waiting[held] = broker.now + 4 * SECOND


def has_many_peers(broker: Any, copy: Any) -> bool:
    return len({one.service for one in broker.waiting if one.instance is copy.instance} - {copy.service}) >= 16


def drop_namesakes(broker: Any, event: Any) -> None:
    for database in broker.network.instances[event["instance"]].databases.values():
        broker.remove_route(database, event["name"])


bug("drops-routes-of-other-databases", "SCOPE-1", "DROP ROUTE affects every database of the instance.",
    on_route_dropped=change.then(drop_namesakes))
bug("retry-queue-of-100", "ACK-1", "A database retries at most 100 messages.", retry_later=change.when(has_full_queue))
bug("startup-enables-brokers", "ENABLED-2", "A disabled broker is enabled at startup.", on_instance_up=change.then(enable_after_restart))
bug("delivers-local-duplicates", "ORDER-1", "Duplicates within an instance are delivered.",
    log=change.when(is_local_duplicate, lambda broker, log, copy, what, **members: log(copy, "deliver", **members)))
bug("traffic-starves-the-forwarder", "FORWARD-2", "Each forward restarts the timer of its side's held messages.",
    transmit=change.then(postpone_held))
bug("retries-16-services", "ACK-1", "An instance retries messages to at most 16 services.", retry_later=change.when(has_many_peers))

adapter.main()
