#!/bin/sh
# node_test.sh PREREQUISITE TEST: runs a Node.js test that needs a file from outside the Meson build, and prints TAP.
command -v node >/dev/null || { echo '1..0 # SKIP Node.js is not installed'; exit; }
[ -e "$1" ] || { echo "1..0 # SKIP $1 is missing; ./dev test --all creates it"; exit; }
exec node --test-reporter=tap "$2"
