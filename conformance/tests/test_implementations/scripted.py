"""Drops each message, but gives a wrong reply to every N-th one: scripted.py N [WRONG-REPLY].

It counts across processes, and logs each scenario to requests.log.
"""
import json
import sys

period = int(sys.argv[1])
wrong = json.loads(sys.argv[2]) if sys.argv[2:] else {"outcome": {"outcome": "deliver", "database": "Wrong"}}
with open("requests.log", "a+", encoding="utf-8") as log:
    log.seek(0)
    count = len(log.readlines())
    for request in map(json.loads, sys.stdin):
        if "protocol" in request:
            reply = {"protocol": 1, "implementation": "scripted", "version": "1"}
        elif "scenario" in request:
            count += 1
            print(json.dumps(request["scenario"], sort_keys=True), file=log, flush=True)
            reply = {"id": request["id"], **(wrong if count % period == 0 else {"outcome": {"outcome": "drop"}})}
        else:
            reply = {"id": request.get("id"), "error": "unknown request"}
        print(json.dumps(reply), flush=True)
