#!/usr/bin/env python3
"""Passes requests to two implementations: alternating.py N FIRST SECOND. The second one gets every N-th request."""
import subprocess
import sys

period = int(sys.argv[1])
servers = [subprocess.Popen(command, shell=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) for command in sys.argv[2:]]
for number, line in enumerate(sys.stdin, 1):
    server = servers[number % period == 0]
    assert server.stdin and server.stdout
    print(line, end="", file=server.stdin, flush=True)
    print(server.stdout.readline(), end="", flush=True)
