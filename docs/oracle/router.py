"""A small router. It handles outgoing messages and network routes, without identifiers, mirrors or lifetimes."""
from typing import Any


def route(routes: list[dict[str, Any]], service: str) -> dict[str, str]:
    named = [row for row in routes if row["remote_service_name"] == service]
    catch_all = [row for row in routes if row["remote_service_name"] is None]
    matching = named or catch_all
    return {"outcome": "send", "address": matching[0]["address"]} if matching else {"outcome": "delay"}
