#!/usr/bin/env bash
# One manual page out of the help of the program and of each command: man_page.sh PROGRAM OUTPUT
set -euo pipefail
program=$(realpath "$1") output=$2
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT

# To help2man a description begins behind two spaces; of a long option the program puts only one.
cat >"$place/ssbroute" <<SHELL
#!/bin/sh
'$program' "\$@" | sed -E 's/^(  -.{25}[^ ]) ([A-Z])/\1  \2/'
SHELL
chmod +x "$place/ssbroute"

for command in $("$program" --help | sed -n '/^Subcommands:/,$ s/^  \([a-z-]\+\) .*/\1/p'); do
    printf '[ssbroute %s]\n' "$command"
    # What help2man makes of a help, without its head and without what all commands have.
    help2man --no-info "$place/ssbroute $command" |
        sed -e '1,/^\.SH DESCRIPTION/d' -e 's/^\.SH OPTIONS/.SS "Options:"/' -e '/^\.TP$/ { N; /-help$\|-version$/ { N; d } }'
    echo
done >"$place/commands"
help2man --no-info --section 1 --name 'executable specification of SQL Server Service Broker routing' \
    --include "$place/commands" --output "$output" "$place/ssbroute"
