#!/usr/bin/python3
"""Compares ssbroute, the declarative model and the Python router on the scenarios of `ssbroute conform --exhaustive`.

This is stricter than `conform`: contested outcomes, their readings and their order must be equal too. It also sends scenarios in
batches, so that the model does not start clingo for each one. With --cases, it compares them on the golden and derived cases instead.

Each disagreement is printed with all answers. The last line is `N passed, M failed`.
"""
import argparse
import collections
import concurrent.futures
import functools
import itertools
import json
import os
import pathlib
import subprocess
import sys
from collections.abc import Callable, Iterable, Iterator
from typing import Any

PROJECT = pathlib.Path(__file__).resolve().parents[2]
ROUTER = [sys.executable, str(PROJECT / "conformance" / "implementations" / "python" / "router.py"), "--answer", "contested"]
MODEL = [sys.executable, str(PROJECT / "spec" / "model" / "model.py"), "--batch", "256"]
BATCH = 4096

Json = dict[str, Any]


def requests(program: str, group: str, every: int) -> Iterator[str]:
    """One group of the scope, as lines of the protocol."""
    command = [program, "conform", "--exhaustive", "--list", "--every", str(every), "--filter", f"{group}/*"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as generator:
        yield from generator.stdout or ()
    if generator.returncode:
        raise subprocess.CalledProcessError(generator.returncode, command)


def ask(command: list[str], lines: list[str]) -> list[Json]:
    done = subprocess.run(command, input="".join(lines), stdout=subprocess.PIPE, encoding="utf-8", check=True)
    return [json.loads(line) for line in done.stdout.splitlines()]


def compare(commands: list[list[str]], lines: Iterable[str]) -> Iterator[tuple[str, Json | None]]:
    """Yields each request with the commands' common answer, or with None if they disagree or report an error."""
    remaining = iter(lines)
    batches = iter(lambda: list(itertools.islice(remaining, BATCH)), [])
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        waiting: collections.deque[tuple[list[str], list[concurrent.futures.Future[list[Json]]]]] = collections.deque()
        for batch in itertools.chain(batches, [None, None]):
            if batch is not None:
                waiting.append((batch, [pool.submit(ask, command, batch) for command in commands]))
            if waiting and (batch is None or len(waiting) > 2):
                asked, futures = waiting.popleft()
                for request, *answers in zip(asked, *(future.result() for future in futures), strict=True):
                    yield request, agreed(request, answers)


def agreed(request: str, answers: list[Json]) -> Json | None:
    if "error" not in answers[0] and all(answer == answers[0] for answer in answers):
        return answers[0]
    print(request.rstrip(), *map(json.dumps, answers), sep="\n  ", flush=True)
    return None


def permitted(answer: Json) -> frozenset[str]:
    return frozenset(map(json.dumps, answer["permitted"]))


def by_pairs(routes: list[str], permits: Callable[[frozenset[str]], frozenset[str]]) -> set[str]:
    """The law PAIR: the outcomes that some route permits alone and next to each other route."""
    return set().union(*(frozenset.intersection(*(permits(frozenset((one, other))) for other in routes)) for one in routes))


@functools.cache
def permitted_with(program: str, without_routes: str, routes: frozenset[str]) -> frozenset[str]:
    scenario = json.loads(without_routes)
    scenario["instance"]["databases"][0]["routes"] = [json.loads(route) | {"name": f"R{i}"} for i, route in enumerate(routes)]
    return permitted(ask([program, "serve"], [json.dumps({"id": 0, "scenario": scenario})])[0])


def obeys_pair(program: str, request: str, answer: Json) -> bool:
    scenario = json.loads(request)["scenario"]
    routes = [json.dumps(route | {"name": ""}) for route in scenario["instance"]["databases"][0].pop("routes")]
    predicted = by_pairs(routes, functools.partial(permitted_with, program, json.dumps(scenario)))
    if predicted != permitted(answer):
        print(request.rstrip(), json.dumps(answer), f"PAIR predicts {sorted(predicted)}", sep="\n  ", flush=True)
    return predicted == permitted(answer)


def results(program: str, every: int) -> Iterator[bool]:
    server = [program, "serve"]
    for group in ("pairs", "front"):
        for _, answer in compare([server, MODEL, ROUTER], requests(program, group, every)):
            yield answer is not None
    for request, answer in compare([server, MODEL], requests(program, "sets", every)):
        yield answer is not None and obeys_pair(program, request, answer)


def results_of_cases(program: str, every: int) -> Iterator[bool]:
    cases = ask([program, "cases"], [])[::every]
    lines = (json.dumps({"id": case["id"], "scenario": case["scenario"]}) + "\n" for case in cases)
    for _, answer in compare([[program, "serve"], MODEL, ROUTER], lines):
        yield answer is not None


def main() -> int:
    parser = argparse.ArgumentParser(description="Compares three implementations of the rules on the scope, and two on its group `sets`.")
    parser.add_argument("--every", type=int, default=1, metavar="N", help="only one of every N scenarios")
    parser.add_argument("--cases", action="store_true", help="the golden and derived cases instead of the scope")
    parser.add_argument("--program", default=str(PROJECT / "build" / "ssbroute"), help="the program (build/ssbroute)")
    options = parser.parse_args()
    passed = failed = 0
    try:
        for is_right in (results_of_cases if options.cases else results)(options.program, options.every):
            passed, failed = passed + is_right, failed + (not is_right)
            if sys.stderr.isatty() and (passed + failed) % BATCH == 0:
                print(f"\r{passed + failed:,}", end="\r", file=sys.stderr)
    except (subprocess.CalledProcessError, OSError) as fault:
        print(f"exhaust.py: {fault}", file=sys.stderr)
        return 2
    print(f"{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
