#!/usr/bin/env python3
"""An example adapter for timelines. It plays them with conversations.py, and leaves single decisions to router.py.

    broker.py                                     one history for each timeline on standard input
    broker.py --deliveries-only                   only the steps that applications see
    broker.py --parameters JSON                   with timers of its own, which the handshake declares
    broker.py --reading both-claim=neither        the same under another reading
    broker.py --vary merges-copies                different, but still permitted (see variants/broker_variations.py)
    broker.py --deviate resends-only-once         wrong on purpose, to test the suite (see variants/broker_deviations.py)
"""

import argparse
import json
import sys

import conversations
import router
from variants.broker_deviations import DEVIATIONS
from variants.broker_variations import SLOW_NETWORK_VARIATIONS, VARIATIONS, random_variations
from variants.limit_bugs import LIMIT_BUGS
from variants.route_cache import CACHE_BUGS
from network import Json

IMPLEMENTATION, VERSION = "python broker", "1.0"
READINGS = router.READINGS | conversations.READINGS
REPLAY_BUGS = CACHE_BUGS | LIMIT_BUGS


def with_own_parameters(timeline: Json, parameters: Json) -> Json:
    """Like a real broker, this one then obeys neither other timers nor commands to acknowledge."""
    own = {name: value for name, value in parameters.items() if value is not None}
    events = [{"at": one["at"], "event": "advance"} if one["event"] == "acknowledge" and own.get("acknowledgements") == "at-once" else one
              for one in timeline["events"]]
    return timeline | {"parameters": (timeline.get("parameters") or {}) | own, "events": events}


def play(timeline: Json, options: argparse.Namespace) -> list[Json]:
    broker = conversations.Broker
    if options.parameters:
        timeline = with_own_parameters(timeline, options.parameters)
    names = options.vary + (random_variations(options.seed, timeline) if options.vary_randomly else [])
    variations = [change for name, change in (VARIATIONS | SLOW_NETWORK_VARIATIONS).items() if name in names]
    for change in [*variations, *(REPLAY_BUGS.get(name) or DEVIATIONS[name].change for name in options.deviate)]:
        broker = change.applied_to(broker)
    history = broker(timeline, options.profile, router.picker(options.pick, options.seed, timeline)).run()
    return [step for step in history if step["what"] == "deliver"] if options.deliveries_only else history


def reply(line: bytes, options: argparse.Namespace) -> Json:
    """Returns router.py's reply, but amends the greeting and plays the timelines that router.py declines."""
    answer = router.reply(line, options)
    if "protocol" in answer:
        level = {"level": "deliveries"} if options.deliveries_only else {}
        parameters = {"parameters": options.parameters} if options.parameters else {}
        return answer | {"implementation": IMPLEMENTATION, "version": VERSION} | level | parameters
    if "unsupported" not in answer:
        return answer
    try:
        return {"id": answer["id"], "history": play(json.loads(line)["timeline"], options)}
    except (AttributeError, LookupError, OverflowError, TypeError, ValueError) as error:
        return {"id": answer["id"], "error": f"cannot play the timeline: {error!r}"}


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description="Answers timelines and scenarios, one JSON object per line.")
    parser.add_argument("--deliveries-only", action="store_true", help="report only the steps that applications see")
    parser.add_argument("--parameters", type=json.loads, metavar="JSON", help="declare these parameters, and use them in every timeline")
    parser.add_argument("--reading", action="append", default=[], metavar="ID=ANSWER", help="follow this answer to a reading")
    parser.add_argument("--pick", choices=("first", "last", "random"), default="first", help="the option to take in a granted choice")
    parser.add_argument("--seed", type=int, default=0, metavar="N", help="the seed for --pick random and --vary-randomly")
    parser.add_argument("--vary", action="append", default=[], choices=VARIATIONS | SLOW_NETWORK_VARIATIONS, metavar="NAME",
                        help="apply a permitted variation")
    parser.add_argument("--vary-randomly", action="store_true", help="apply one or more random variations to each timeline")
    parser.add_argument("--deviate", action="append", default=[], choices=[*DEVIATIONS, *REPLAY_BUGS], metavar="NAME", help="plant a bug")
    parser.add_argument("--list-variations", action="store_true", help="print the permitted variations and exit")
    parser.add_argument("--list-deviations", action="store_true", help="print the bugs and exit")
    parser.set_defaults(answer="outcome")
    options = parser.parse_args()
    options.profile = {reading: answers[0] for reading, answers in READINGS.items()}
    for reading in options.reading:
        name, _, answer = reading.partition("=")
        if answer not in READINGS.get(name, ()):
            parser.error(f"--reading {reading}: no such reading or answer")
        options.profile[name] = answer
    return options


def main() -> None:
    options = arguments()
    if options.list_variations:
        for name, change in VARIATIONS.items():
            print(json.dumps({"name": name, "what": change.what}))
    elif options.list_deviations:
        for name, deviation in DEVIATIONS.items():
            print(json.dumps({"name": name, "rules": deviation.rules, "what": deviation.change.what}))
        for name, change in REPLAY_BUGS.items():
            print(json.dumps({"name": name, "rules": [], "what": change.what}))
    else:
        for line in sys.stdin.buffer:
            if line.strip():
                print(json.dumps(reply(line, options)), flush=True)


if __name__ == "__main__":
    main()
