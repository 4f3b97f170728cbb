#!/usr/bin/env python3
"""Runs decisions or invalid scenarios against an adapter."""
import argparse
import collections
import contextlib
import json
import os
import queue
import re
import subprocess
import sys
import threading
from collections.abc import Iterator
from typing import Any, Optional

Json = dict[str, Any]

ANSWERS = {"outcome": dict, "permitted": list, "unsupported": str, "error": str}
# The required and optional members of each outcome.
OUTCOMES: dict[str, tuple[Json, Json]] = {
    "deliver": ({"database": str}, {}),
    "send": ({"address": str}, {"mirror_address": str}),
    "forward": ({"address": str}, {"mirror_address": str}),
    "delay": ({}, {"route_requested": bool}),
    "drop": ({}, {}),
}
OUTCOME_MEMBERS = {"outcome", "database", "address", "mirror_address", "route_requested", "readings"}
UTC_NAMES = {"", "localtime", "utc", "uct", "gmt", "z", "zulu", "universal", "greenwich"}
# The answers that Microsoft's text settles, as in profiles/default.json.
DEFAULT_PROFILE = {
    "expired-route-existing-conversation": "ignored",
    "absent-service-outgoing": "delay",
    "absent-service-incoming": "drop",
    "no-match-incoming": "delay",
    "dynamic-routing-order": "before-last-resort",
    "forwarding-inactive": "drop",
}


def require(condition: bool, problem: str) -> None:
    if not condition:
        raise ValueError(problem)


def check_members(value: Json, required: Json, optional: Json) -> None:
    types = required | optional
    for name, member in value.items():
        require(name in types, f"unexpected member {name}")
        require(type(member) is types[name], f"{name} has the wrong type")
    for name in required:
        require(name in value, f"{name} is missing")


def unique_members(members: list[tuple[str, Any]]) -> Json:
    require(len(dict(members)) == len(members), "duplicate member")
    return dict(members)


def parse_reply(line: bytes, kept: str) -> Json:
    """Drops the members that have a serializer's default value. The member `kept` is dropped only if it is null."""
    require(line != b"", "the adapter closed its output")
    reply = json.loads(line.decode("utf-8-sig"), object_pairs_hook=unique_members)
    require(isinstance(reply, dict), "not a JSON object")
    return {name: value for name, value in reply.items() if value is not None and (name == kept or value not in (False, 0, []))}


def check_outcome(outcome: Any) -> None:
    require(isinstance(outcome, dict), "an outcome must be an object")
    require(outcome.keys() <= OUTCOME_MEMBERS, f"unexpected member {', '.join(sorted(outcome.keys() - OUTCOME_MEMBERS))}")
    require(outcome.get("outcome") in list(OUTCOMES), f"the outcome must be one of {', '.join(OUTCOMES)}")
    required, optional = OUTCOMES[outcome["outcome"]]
    used = {name: value for name, value in outcome.items() if value is not None and not (name == "route_requested" and value is False)}
    check_members(used, {"outcome": str} | required, optional)


def canonical_address(address: Optional[str]) -> Optional[bytes]:
    """Equal addresses can differ in ASCII case, in leading zeros of the port, and in any text after the port."""
    if address is None:
        return None
    text = address.encode().lower()
    valid = re.fullmatch(rb"(tcp://(?:\[[^]/\0- \x7f]+]|[^][/:\0- \x7f]+):)0*([1-9][0-9]{0,4})(?:/.*)?", text, re.DOTALL)
    return valid[1] + valid[2] if valid and int(valid[2]) <= 65535 else text


def comparable(outcomes: list[Json]) -> set[tuple[Any, ...]]:
    return {(one["outcome"], one.get("database"), canonical_address(one.get("address")),
             canonical_address(one.get("mirror_address")), one.get("route_requested") or False) for one in outcomes}


def outcomes_of(reply: Json) -> list[Json]:
    return [reply["outcome"]] if "outcome" in reply else reply.get("permitted", [])


def read_answer(line: bytes, request_id: int) -> Json:
    reply = parse_reply(line, kept="id")
    check_members(reply, {} if "error" in reply else {"id": int}, ANSWERS | {"id": int, "contested": list})
    require(reply.get("id", request_id) == request_id, "the id is not that of the request")
    require(len(reply.keys() & ANSWERS) == 1, f"exactly one of {', '.join(ANSWERS)} must have a value")
    require("contested" not in reply or "permitted" in reply, "contested requires permitted")
    outcomes = outcomes_of(reply)
    for outcome in outcomes:
        check_outcome(outcome)
    require(len(comparable(outcomes)) == len(outcomes), "duplicate outcome")
    return reply


def is_tolerated(case: Json, reply: Json) -> bool:
    """The text of an error does not matter."""
    return any(one.keys() <= reply.keys() and comparable(outcomes_of(one)) == comparable(outcomes_of(reply))
               for one in case.get("tolerated", []))


def has_other_explanation(case: Json, profile: Json) -> bool:
    """A contested outcome names only one set of readings. In these cases, answers that the profile allows can give it too:
    those to the readings on pending requests and on invalid routes, and a declared answer to forwarding-inactive."""
    instance = case["scenario"]["instance"]
    delays_forwarding = profile["forwarding-inactive"] == "delay" and not instance.get("is_message_forwarding_enabled")
    return bool(instance.get("pending_route_requests") or case.get("optional") or delays_forwarding)


def contradicted(case: Json, reply: Json, profile: Json) -> Json:
    """The readings behind the reply's contested outcomes that the profile answers differently."""
    given = comparable(outcomes_of(reply))
    return {reading: answer for one in case.get("contested", [])
            if comparable([one]) <= given and not has_other_explanation(case, profile)
            for reading, answer in one["readings"].items() if profile.get(reading, answer) != answer}


def verdict(case: Json, reply: Json, options: argparse.Namespace) -> str:
    if not options.optional and is_tolerated(case, reply):
        return "differs"
    if "unsupported" in reply:
        return "unsupported"
    answer = comparable(outcomes_of(reply))
    if "permitted" not in case:
        is_right = bool(answer) if case.get("control") else "error" in reply
        return "conforms" if is_right else "fails"
    if "outcome" in reply:
        conforms, is_contested = answer <= comparable(case["permitted"]), answer <= comparable(case["contested"])
    else:
        conforms, is_contested = answer == comparable(case["permitted"]), answer in map(comparable, case.get("contested_sets", []))
    return "conforms" if conforms else "contested" if is_contested and not contradicted(case, reply, options.profile) else "fails"


def adapter_time_zone() -> str:
    """UTC would hide a router that reads a time without an offset as local. .NET needs the zone's file, and C needs JST-9 without it."""
    zone = os.environ.get("TZ", "")
    if zone.rpartition("/")[2].removeprefix(":").rstrip("+-0:").lower() not in UTC_NAMES:
        return zone
    return "Asia/Tokyo" if os.path.isfile(os.path.join(os.environ.get("TZDIR") or "/usr/share/zoneinfo", "Asia/Tokyo")) else "JST-9"


class Adapter:
    """One process. A thread reads its output, which a child process may keep open after the adapter has exited."""

    def __init__(self, command: list[str]) -> None:
        environment = os.environ | {"TZ": adapter_time_zone()}
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=environment)
        self.lines: queue.SimpleQueue[bytes] = queue.SimpleQueue()
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()

    def read(self) -> None:
        for line in self.process.stdout or ():
            self.lines.put(line)
        self.lines.put(b"")

    def ask(self, request: str) -> bytes:
        """Returns no bytes if the adapter has closed its output."""
        assert self.process.stdin
        with contextlib.suppress(OSError):
            self.process.stdin.write(request.encode() + b"\n")
            self.process.stdin.flush()
        return self.lines.get()

    def end(self) -> list[bytes]:
        """Returns the unread lines."""
        assert self.process.stdin
        with contextlib.suppress(OSError):
            self.process.stdin.close()
        self.process.wait()
        self.reader.join(1)
        return [self.lines.get() for _ in range(self.lines.qsize())]


def check_parameters(parameters: Json) -> None:
    """Only timelines use them, but conform rejects a handshake with invalid ones."""
    check_members(parameters, {}, {"match_again_after": int, "resend_after": list, "forward_limit": int, "acknowledgements": str})
    waits = [parameters.get("match_again_after", 1), *parameters.get("resend_after", [])]
    require(all(type(wait) is int and wait > 0 for wait in waits), "a wait must be a positive number of seconds")
    require(0 <= parameters.get("forward_limit", 0) <= 255, "forward_limit must be from 0 to 255")
    require(parameters.get("acknowledgements") in ("at-once", "by-event", None), "acknowledgements must be at-once or by-event")


def shake_hands(adapter: Adapter) -> None:
    line = adapter.ask('{"protocol": 1}')
    try:
        reply = parse_reply(line, kept="protocol")
        check_members(reply, {"protocol": int, "implementation": str, "version": str}, {"level": str, "parameters": dict})
        check_parameters({name: value for name, value in reply.get("parameters", {}).items() if value is not None})
        require(reply["protocol"] == 1, "protocol must be 1")
    except ValueError as problem:
        sys.exit(f"invalid reply to the handshake: {problem}\n    got {line.decode(errors='replace')!a}")


def is_reply_to(line: bytes, request_id: int) -> bool:
    try:
        return "id" in read_answer(line, request_id)
    except ValueError:
        return False


def ask_one_process(cases: list[Json], options: argparse.Namespace) -> list[Json]:
    """The replies to the cases, up to the first invalid one. That one has only the member `problem`."""
    adapter = Adapter([options.command, *options.arguments])
    replies: list[Json] = []
    try:
        shake_hands(adapter)
        for number, case in enumerate(cases, 1):
            # An invalid scenario is stored as text, because it can repeat a member.
            scenario = case["scenario"] if isinstance(case["scenario"], str) else json.dumps(case["scenario"], ensure_ascii=False)
            line = adapter.ask(f'{{"id": {number}, "scenario": {scenario}}}')
            try:
                replies.append(read_answer(line, number))
            except ValueError as problem:
                return [*replies, {"problem": f"{problem}: {line.decode(errors='replace').strip()!a}"}]
    finally:
        unread = adapter.end()
    if any(is_reply_to(line, len(cases)) for line in unread):
        replies[-1] = {"problem": "the adapter answered twice"}
    return replies


def is_invalid_alone(case: Json, options: argparse.Namespace) -> bool:
    """Whether the case causes an invalid reply without other requests. A router may pick at random or take turns."""
    return any("problem" in ask_one_process([case] * 5, options)[-1] for _ in range(6))


def run(cases: list[Json], options: argparse.Namespace) -> Iterator[tuple[Json, str, Json]]:
    """Yields each case, its verdict and the reply. After an invalid reply, the adapter is restarted."""
    while cases:
        replies = ask_one_process(cases, options)
        for case, reply in zip(cases, replies):
            yield case, "invalid" if "problem" in reply else verdict(case, reply, options), reply
        cases = cases[len(replies):]


def print_failure(case: Json, reply: Json, profile: Json) -> None:
    expected = case.get("permitted", "an outcome" if case.get("control") else "an error")
    print(f"fails {case['id']}\n    expected {json.dumps(expected)}\n    got {json.dumps(reply)}")
    if readings := contradicted(case, reply, profile):
        print(f"    to declare this answer, pass --profile a file with {json.dumps({'readings': readings})}; see spec/readings.md")


def main(options: argparse.Namespace) -> int:
    with open(options.cases, encoding="utf-8") as lines:
        cases = [json.loads(line) for line in lines]
    if any("timeline" in case for case in cases):
        sys.exit("this harness cannot judge timelines; see README.md")
    counts: collections.Counter[str] = collections.Counter()
    has_failure = False
    for case, result, reply in run(cases, options):
        is_required = options.optional or not case.get("optional")
        if not is_required and (result == "fails" or (result == "invalid" and is_invalid_alone(case, options))):
            result = "differs"
        if result == "invalid":
            sys.exit(f"stopped at {case['id']} after an invalid reply: {reply['problem']}")
        counts[result] += 1
        if result == "fails" or (result == "unsupported" and options.strict and is_required):
            has_failure = True
            print_failure(case, reply, options.profile)
    print(f"{len(cases)} cases:", ", ".join(f"{count} {result}" for result, count in sorted(counts.items())))
    return 1 if has_failure or counts["unsupported"] + counts["differs"] == len(cases) else 0


def read_profile(path: str) -> Json:
    with open(path, encoding="utf-8-sig") as text:
        profile = json.load(text)
    if not isinstance(profile, dict) or not isinstance(profile.get("readings"), dict):
        raise argparse.ArgumentTypeError(f"{path} has no object named readings")
    return DEFAULT_PROFILE | dict(profile["readings"])


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--optional", action="store_true", help="require the optional cases, and tolerate no reply")
    parser.add_argument("--no-strict", dest="strict", action="store_false", help="let unsupported cases pass")
    parser.add_argument("--profile", type=read_profile, default=DEFAULT_PROFILE, help="a JSON file with the router's answers to readings")
    parser.add_argument("cases", help="decisions.jsonl or invalid.jsonl")
    parser.add_argument("command", help="the adapter")
    parser.add_argument("arguments", nargs=argparse.REMAINDER, help="the adapter's arguments")
    return parser.parse_args()


if __name__ == "__main__":
    try:
        sys.exit(main(parse_options()))
    except OSError as error:
        sys.exit(f"harness.py: {error}")
