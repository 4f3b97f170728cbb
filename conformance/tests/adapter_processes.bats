#!/usr/bin/env bats
# Every kind of run lets an adapter exit before it starts the next process, and warns of an unclean exit.
load conform

# locked STATUS ROUTER ARGUMENTS...: runs ssbroute on a router that holds a lock until its input ends.
locked() {
    run "-$1" --separate-stderr "$SSBROUTE" "${@:3}" --impl "mkdir data || { touch collision; exit 1; }; $2; rmdir data"
    [ ! -e collision ]
    [ ! -e data ]
    [[ $stderr != *'input was closed'* ]]
}

right_and_wrong() {
    locked 0 "$router" "$@"
    locked 1 "$drops" "$@"
}

# warns_once TEXT
warns_once() {
    [ "$(grep -c 'warning: the implementation' <<<"$stderr")" -eq 1 ]
    [[ $stderr == *"$1"* ]]
}

@test "a lock is released after the protocol checks, the cases and the reduction of a failure" {
    right_and_wrong conform --no-derived --filter 'examples/1-*'
    shows 'reduced'
}

@test "a lock is released between repeated rounds" {
    two_outcomes
    right_and_wrong conform --cases corpus --repeat 2
    locked 0 "$router" conform --cases corpus --update-known known.txt
    locked 0 "$drops" conform --cases corpus --update-known known.txt
    locked 0 "$drops" conform --cases corpus --known known.txt
    locked 1 "$router" conform --cases corpus --known known.txt
}

@test "a lock is released with --errors" { right_and_wrong conform --errors; }

@test "a lock is released with --laws" {
    locked 0 "${SSBROUTE@Q} serve" conform --laws
    locked 1 "$(always '{"permitted": [{"outcome": "drop"}]}')" conform --laws
}

@test "a lock is released with --deduplication" { right_and_wrong conform --deduplication; }

@test "a lock is released with --exhaustive" { right_and_wrong conform --exhaustive --every 20000; }

@test "a lock is released before and after shrinking" { right_and_wrong fuzz --cases 120 --seed 1; }

@test "a lock is released with --timelines" {
    local router="${SSBROUTE@Q} serve --sample 1" drops
    drops=$(always '{"error": "no timelines"}')
    right_and_wrong conform --timelines --optional --filter '*/example-3-mirroring/*'
    right_and_wrong fuzz --timelines --cases 2 --seed 1
}

@test "a lock is released between implementations" {
    absent
    locked 0 "$router" conform --cases corpus --impl "mkdir data || exit 1; $drops; rmdir data"
}

@test "a lock is released after a protocol mistake" {
    absent
    locked 1 "$misbehaving never-asked 1; sleep 0.3" conform --cases corpus
    shows '^garbage '
}

@test "a slow shutdown is awaited, and its late output is no fault" {
    absent
    locked 0 "$router; sleep 3; echo goodbye" conform --cases corpus
}

# Prints a command that starts a server in the background. It holds a lock until a second after SIGTERM.
slow_server() {
    echo "mkdir data || exit 1; (trap 'sleep 1; rmdir data; exit' TERM; touch up
        while :; do sleep 0.05; done) 2>&- & until rm up 2>&-; do sleep 0.05; done"
}

@test "a child that is slow to handle SIGTERM releases its lock, also after a crash or a timeout" {
    judged 0 "$(slow_server); $router"
    [ -z "$stderr" ]
    judged 1 "$(slow_server); $misbehaving crash 19"
    shows ', 1 crash$'
    shows 'the process ended with status 3'
    timeout=3 judged 1 "$(slow_server); $misbehaving hang 19"
    shows ', 1 timeout$'
    [ ! -e data ]
}

@test "a child that ignores SIGTERM is awaited once, is killed, and causes a warning" {
    timeout=5 judged 0 "trap '' TERM; $router; (sleep 3; echo awaited >>log; sleep 100) &"
    warns_once 'still running 5 s after SIGTERM, and was killed'
    [ "$(xargs <log)" = awaited ]
}

@test "output after the last reply causes one warning, and no known failure" {
    judged 0 "$router; echo bye; exit 4" --jobs 2 --update-known known.txt
    warns_once 'ended with status 4 after its input was closed. It also wrote to standard output after its last reply'
    run ! grep -q garbage known.txt
    run -0 --separate-stderr "$SSBROUTE" fuzz --cases 5 --seed 1 --impl "$router; echo bye"
    warns_once ': bye'
}

@test "a failure at exit gets one warning with standard error, and the run passes" {
    local leaks="$router; echo 24 bytes leaked >&2; exit 23"
    judged 0 "$leaks" --jobs 2
    warns_once $'ended with status 23 after its input was closed\n    24 bytes leaked'
    run -0 --separate-stderr "$SSBROUTE" fuzz --cases 5 --seed 1 --impl "$leaks"
    warns_once $'\n    24 bytes leaked'
}

@test "an adapter that ignores the end of its input is awaited once, gets SIGTERM, and passes" {
    timeout=5 judged 0 "trap 'echo terminated >>log; exit' TERM; $router; sleep 3; echo awaited >>log; sleep 100"
    warns_once 'was still running 5 s after its input was closed, and was terminated'
    [[ $stderr != *killed* ]]
    [ "$(xargs <log)" = 'awaited terminated terminated' ]
}
