#!/usr/bin/env python3
"""Drops every message, with one flaw: stateful.py FLAW.

Optional cases are for services whose names start with "optional".
"""
import json
import sys

flaw = sys.argv[1]
services: list[str] = []
reply: dict[str, object] = {}
for request in map(json.loads, sys.stdin):
    reply = {"id": request.get("id"), "error": "unknown request"}
    if "protocol" in request:
        reply = {"protocol": 1, "implementation": "stateful", "version": "1"}
    elif "scenario" in request:
        services.append(request["scenario"]["message"]["to_service_name"])
        crashes = {"none": False, "last-twice": False, "crash": True, "crash-on-even-turns": len(services) % 2 == 0,
                   "crash-after-required": services[0] == "required"}
        if services[-1].startswith("optional") and crashes[flaw]:
            sys.exit("crashed")
        reply = {"id": request["id"], "outcome": {"outcome": "drop"}}
    print(json.dumps(reply), flush=True)
if flaw == "last-twice" and "required" in services:
    print(json.dumps(reply))
