"""Replaces methods of conversations.Broker, for the permitted variations and the planted bugs."""

from typing import Any, Callable

from conversations import Broker

Replacement = Callable[..., Any]


class Change:
    """A replacement gets the broker, the method that it replaces, and that method's arguments."""

    def __init__(self, what: str, **replacements: Replacement) -> None:
        self.what, self.replacements = what, replacements

    def applied_to(self, broker: type[Broker]) -> type[Broker]:
        return type("ChangedBroker", (broker,), {name: wrap(getattr(broker, name), new) for name, new in self.replacements.items()})


def wrap(method: Callable[..., Any], replacement: Replacement) -> Callable[..., Any]:
    return lambda broker, *given, **named: replacement(broker, method.__get__(broker), *given, **named)


def skip(*_: Any, **__: Any) -> None:
    """Replaces the method with a no-op."""


def when(condition: Callable[..., Any], instead: Replacement = skip) -> Replacement:
    """Replaces the method only if the condition holds for the broker and the positional arguments."""
    def replacement(broker: Broker, method: Callable[..., Any], *given: Any, **named: Any) -> Any:
        return instead(broker, method, *given, **named) if condition(broker, *given) else method(*given, **named)
    return replacement


def then(action: Callable[..., Any]) -> Replacement:
    """Runs the method, and then the action with the broker and the positional arguments."""
    def replacement(broker: Broker, method: Callable[..., Any], *given: Any, **named: Any) -> Any:
        result = method(*given, **named)
        action(broker, *given)
        return result
    return replacement


def count(holder: object, name: str) -> int:
    """Increments a counter that a change keeps on an object, and returns its new value."""
    vars(holder)[name] = vars(holder).get(name, 0) + 1
    return vars(holder)[name]
