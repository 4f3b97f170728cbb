"""Bugs in the example broker (`broker.py --deviate NAME`) that need large values or many conversations.

The suite's replayed decisions must report each of them.
"""

import re
from collections.abc import Callable
from itertools import islice
from typing import Any

from conversations import Broker, Copy, Decision
from network import Json, router_time
from variants.broker_change import Change, then, when

LARGEST_INT16 = 2**15 - 1
LONGEST_TIMER_SECONDS = (2**31 - 1) // 1000
SWEEP_SIZE = 100


def has_high_port(broker: Broker, copy: Copy, outcome: Json, decision: Decision) -> bool:
    port = re.search(r":(\d+)/?$", outcome["address"])
    return port is not None and int(port[1]) > LARGEST_INT16


def fail_to_connect(broker: Broker, _: Callable[..., bool], copy: Copy, outcome: Json, decision: Decision) -> bool:
    broker.log(copy, "unreachable", address=outcome["address"])
    return False


def expire_distant_routes(broker: Broker, decide: Callable[[Copy], Decision], copy: Copy) -> Decision:
    now = router_time(broker.now)
    for database in copy.instance.databases.values():
        for route in database.routes:
            if route.lifetime and route.lifetime[0] - now[0] > LONGEST_TIMER_SECONDS:
                route.lifetime = (now[0] - 1, "")
    return decide(copy)


def delayed(broker: Broker) -> dict[Copy, None]:
    """The delayed copies, in the order of their first delay."""
    copies: dict[Copy, None] = vars(broker).setdefault("delayed", {})
    return copies


def attempt_if_swept(broker: Broker, attempt: Callable[..., None], copy: Copy, **named: Any) -> None:
    if copy in delayed(broker) and copy not in islice(delayed(broker), SWEEP_SIZE):
        broker.wait(copy, broker.now + broker.match_interval(copy))
        return
    attempt(copy, **named)
    if not copy.is_delayed or copy not in broker.waiting:
        delayed(broker).pop(copy, None)


LIMIT_BUGS = {
    "port-is-signed": Change("A port above 32,767 cannot be reached.", transmit=when(has_high_port, fail_to_connect)),
    "lifetime-timer-overflows": Change("A route expires at once if its lifetime is over 24.8 days away.", decide=expire_distant_routes),
    "sweeps-the-same-messages": Change("Only the first 100 delayed messages are matched again.", attempt=attempt_if_swept,
                                       wait_for_match=then(lambda broker, copy, _: delayed(broker).setdefault(copy))),
}
