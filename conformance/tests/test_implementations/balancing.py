#!/usr/bin/env python3
"""Balances messages over all routes of a scenario: balancing.py PICK rows|distinct.

With `distinct`, routes to one address count as one. With `rows`, they do not.
"""
import collections
import itertools
import json
import random
import sys
import zlib

random.seed(1)
turns = collections.defaultdict(itertools.count)
services = collections.defaultdict(itertools.count().__next__)
PICKS = {
    "first": lambda scenario: 0,
    "last": lambda scenario: -1,
    "random": lambda scenario: random.getrandbits(32),
    "turns": lambda scenario: next(turns[""]),
    "turns-per-table": lambda scenario: next(turns[str(scenario["instance"])]),
    "turns-between-services": lambda scenario: services[scenario["message"]["to_service_name"]],
    "hash-of-message": lambda scenario: zlib.crc32(str(scenario["message"]).encode()),
    "hash-of-table": lambda scenario: zlib.crc32(str(scenario["instance"]).encode()),
}

for line in sys.stdin:
    request = json.loads(line)
    reply = {"id": request.get("id"), "error": "no route"}
    if "protocol" in request:
        reply = {"protocol": 1, "implementation": "balancing", "version": "1"}
    elif "scenario" in request:
        scenario = request["scenario"]
        routes = [route for database in scenario["instance"]["databases"] for route in database.get("routes", [])]
        if sys.argv[2] == "distinct":
            routes = list({route["address"].lower().rstrip("/"): route for route in routes}.values())
        route = routes[PICKS[sys.argv[1]](scenario) % len(routes)]
        kind = "send" if scenario["message"].get("origin_database") else "forward"
        if route["address"] != "LOCAL":
            outcome = {"outcome": kind, "address": route["address"], "mirror_address": route.get("mirror_address")}
            reply = {"id": request["id"], "outcome": outcome}
    print(json.dumps(reply), flush=True)
