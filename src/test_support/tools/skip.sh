#!/bin/sh
# Runs in place of a test tool that is missing, and prints TAP.
echo '1..0 # SKIP a tool is missing; meson setup lists the tools that it did not find'
