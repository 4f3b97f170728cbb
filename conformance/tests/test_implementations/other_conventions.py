"""Correct routers that do not share ssbroute's conventions: --deviate lenient, or --deviate strict."""
import functools
import ipaddress
import pathlib
import re
import sys
import unicodedata
import urllib.parse
import uuid
from collections.abc import Callable
from datetime import datetime
from typing import Any, Optional

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "implementations" / "python"))
import router  # noqa: E402
from variants.deviations import fault  # noqa: E402

Rule = Callable[..., Any]


@functools.cache
def attempt(parse: Rule, text: str) -> Any:
    try:
        return parse(text)
    except ValueError:
        return None


# ---- Lenient: the standard library parses the values, and times are rounded as by datetime

def endpoint(text: str) -> Optional[tuple[object, int]]:
    url = urllib.parse.urlsplit(text.strip())
    if url.scheme != "tcp" or not url.hostname:
        return None
    host = url.hostname.rstrip(".").encode("idna").decode()
    if ip := attempt(ipaddress.ip_address, host.partition("%")[0]):
        host = "localhost" if ip.is_loopback else getattr(ip, "ipv4_mapped", None) or ip
    return host, url.port or 4022


def address_in_name(self: router.Decision, rule: Rule) -> Optional[str]:
    name = self.message.to_service_name
    return attempt(endpoint, name) and "TCP://" + urllib.parse.urlsplit(name.strip()).netloc


def ticks(seconds: int, fraction: str) -> int:
    return seconds * 300 + round(float(f"0.{fraction}") * 300)


fault("lenient", "", "", transport_1=address_in_name,
      address_key=lambda self, rule, text: attempt(endpoint, text) or text.strip().lower(),
      identifier_key=lambda self, rule, text: attempt(uuid.UUID, text.strip("() \n")) or text.lower(),
      live=lambda self, rule, route, instant: ticks(*instant) < ticks(*route.lifetime))


# ---- Strict: the loader rejects whatever a server's catalog or a strict parser might

def require(condition: object) -> None:
    if not condition:
        raise router.Refused("", "the catalog cannot hold this value")


def check_names(objects: list[Any]) -> None:
    require(len({unicodedata.normalize("NFC", one.name).casefold().rstrip() for one in objects}) == len(objects))


def check_identifier(text: Optional[str]) -> None:
    require(text is None or str(attempt(uuid.UUID, text)) == text.lower())


def check_address(text: str) -> None:
    require(re.fullmatch(r"tcp://([\w-]+(\.[\w-]+)*|\[[0-9a-f:]+]):[1-9][0-9]*/?", text, re.ASCII | re.IGNORECASE))


def check_route(route: Any) -> None:
    service = route.remote_service_name
    check_identifier(route.broker_instance)
    require(service is None or (0 < len(service) <= 256 and route.address != "TRANSPORT"))
    require(route.broker_instance is None or service not in (None, router.DYNAMIC_ROUTING_SERVICE))
    if route.mirror_address is not None:
        check_address(route.mirror_address)
        require(service and route.address != route.mirror_address)
    if route.mirror_address is not None or route.address not in ("LOCAL", "TRANSPORT"):
        check_address(route.address)


def read_strictly(read: Rule, document: dict[str, Any]) -> Any:
    scenario = read(document)
    if now := document.get("now"):
        require((attempt(datetime.fromisoformat, now) or datetime.min).year >= 1753)
    check_identifier(scenario.message.to_broker_instance)
    check_names(scenario.instance.databases)
    for address in scenario.instance.addresses:
        check_address(address)
    for database in scenario.instance.databases:
        check_identifier(database.service_broker_guid)
        check_names(database.routes)
        require(all(0 < len(service) <= 128 for service in database.services))
        for route in database.routes:
            check_route(route)
    return scenario


fault("strict", "", "", read=read_strictly)
router.main()
