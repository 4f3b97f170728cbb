#!/bin/sh
# node_test.sh PREREQUISITE TEST: runs a Node.js test that needs a file from outside the Meson build, and prints TAP.
command -v node >/dev/null || { echo '1..0 # SKIP Node.js is not installed'; exit; }
exec "$(dirname "$0")/if_present.sh" "$1" node --test-reporter=tap "$2"
