"""Correct routers that give the tolerated replies: --deviate rejects-mirror, or --deviate drops-loop."""
import pathlib
import sys
from collections.abc import Callable
from typing import Any, Optional

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "implementations" / "python"))
import router  # noqa: E402
from variants.deviations import fault  # noqa: E402

Rule = Callable[..., Any]


def create_routes(read: Rule, document: dict[str, Any]) -> Any:
    scenario = read(document)
    for database in scenario.instance.databases:
        if any(route.mirror_address is not None and route.broker_instance is None for route in database.routes):
            raise router.Refused("", "MIRROR_ADDRESS requires BROKER_INSTANCE")
    return scenario


def drop_loop(self: router.Decision, forward: Rule, address: str, mirror_address: Optional[str]) -> Any:
    return router.drop() if self.resolves_here(address) else forward(address, mirror_address)


fault("rejects-mirror", "", "", read=create_routes)
fault("drops-loop", "", "", forward_2=drop_loop)
router.main()
