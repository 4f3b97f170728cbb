#!/usr/bin/env bats
# A cancelled run fails, keeps its report, and leaves no process behind.
load conform

# Starts conform with an implementation that never answers. A background job would ignore SIGINT.
start_hanging_run() {
    env --default-signal=INT "$SSBROUTE" conform --cases "$examples" --no-derived --filter 'examples/1-*' --timeout 100 \
        --report junit=report.xml --impl 'echo $$ >pid; exec sleep 100' >out 2>&1 3>&- &
    runner=$!
    until [ -s pid ]; do sleep 0.1; done
}

# Waits for the run, sets `status`, and asserts that the implementation has ended.
finish_run() {
    status=0
    wait "$runner" || status=$?
    for _ in $(seq 100); do
        [[ $(ps -o stat= -p "$(cat pid)") == [RSD]* ]] || return 0
        sleep 0.1
    done
    return 1
}

@test "a second SIGTERM does not lose the report" {
    start_hanging_run
    while kill -TERM "$runner" 2>/dev/null && [ ! -s report.xml ]; do sleep 0.001; done
    finish_run
    [ "$status" -eq 1 ]
    grep -q interrupted report.xml
}

@test "repeated Ctrl-C stops the implementation" {
    start_hanging_run
    for _ in 1 2 3; do kill -INT "$runner" 2>/dev/null && sleep 0.001; done || true
    finish_run
    [ "$status" -ne 0 ]
}

@test "an interrupted fuzz fails although every answer was right" {
    cat >interrupts.sh <<SH
for _ in 1 2 3 4 5; do read -r line; printf '%s\n' "\$line"; done
kill -TERM "\$1"
exec cat
SH
    run -1 "$SSBROUTE" fuzz --cases 100000000 --seed 1 --impl "sh interrupts.sh \$PPID | $router"
    shows ' 0 answers wrong'
    shows 'interrupted'
}

# Starts an update of known.txt while the process $holder has its lock.
start_waiting_update() {
    absent
    echo '# mine' >known.txt
    (flock 4 && touch locked && exec sleep 100) 4>known.txt.ssbroute.lock >/dev/null 2>&1 3>&- &
    holder=$!
    until [ -e locked ]; do sleep 0.1; done
    "$SSBROUTE" conform --cases corpus --impl "$(always '{"error": "no"}'); touch answered" --update-known known.txt --report json=r.json >out 2>&1 3>&- &
    runner=$!
    until [ -e answered ]; do sleep 0.1; done
    sleep 2
    [ "$(<known.txt)" = '# mine' ]
}

@test "an update of the known failures continues when the holder of the lock is killed" {
    start_waiting_update
    kill -KILL "$holder"
    wait "$runner"
    grep -qx 'error one/absent' known.txt
    [ ! -e known.txt.ssbroute.lock ]
}

@test "SIGTERM ends the wait for the lock, and the report keeps its cases" {
    start_waiting_update
    kill -TERM "$runner"
    status=0
    wait "$runner" || status=$?
    kill "$holder"
    [ "$status" -eq 1 ]
    grep -q 'known.txt was not updated' out
    grep -q '"one/absent"' r.json
    grep -q '"ending": "interrupted"' r.json
    [ "$(<known.txt)" = '# mine' ]
}
