"""The Python router with more deviations, each confined to one kind of route and one kind of message."""
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "implementations" / "python"))
import router  # noqa: E402
from variants.deviations import fault  # noqa: E402


def keep_expired_transport(self, rule, routes):
    live = rule(routes)
    return [route for route in routes if route in live or (self.message.sent_by == "target" and self.is_transport(route))]


def name_by_prefix(self, rule, route):
    name = route.remote_service_name
    return rule(route) or bool(self.is_local(route) and name and self.message.to_service_name.startswith(name))


def any_mirrored_identifier(self, rule, table):
    is_affected = self.incoming and self.message.to_broker_instance is not None
    return [route for route in table if rule([route]) or (is_affected and route.mirror_address and self.names_service(route))]


fault("expired-transport-for-targets", "EXPIRY-1", "", expiry_1=keep_expired_transport)
fault("local-names-by-prefix", "NAME-1", "", names_service=name_by_prefix)
fault("mirrored-any-identifier-incoming", "MATCH-1", "", match_1=any_mirrored_identifier)
router.main()
