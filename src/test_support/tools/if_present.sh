#!/bin/sh
# if_present.sh PREREQUISITE COMMAND...: runs a TAP test that needs a file from outside the Meson build, or skips it.
[ -e "$1" ] || { echo "1..0 # SKIP $1 is missing; ./dev test --all creates it"; exit; }
shift
exec "$@"
