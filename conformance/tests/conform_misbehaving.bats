#!/usr/bin/env bats
# ssbroute conform, against implementations that end, hang, write what is no answer, or do not keep to the protocol.

load conform

# not_started IMPLEMENTATION: it is told once, in a few lines, and nothing is judged.
not_started() {
    judged 2 "$1"
    [ -z "$output" ]
    [ "${#stderr_lines[@]}" -le 6 ]
    [[ $stderr == "ssbroute: --impl $1: the implementation "* ]]
}

tells() { [[ $stderr == *"$1"* ]] || { echo "not told: $1"; return 1; }; }

# ---- It does not start ---------------------------------------------------------------------------------------

@test "one that exits at once, one that does not exist, one that closes its output" {
    not_started 'echo no such table >&2; exit 3'
    tells 'closed its output instead of answering the handshake: the process ended with status 3'
    tells '    no such table'
    tells $'request: {"protocol": 1}\n    expected reply: {"protocol": 1, "implementation": '
    [ "${stderr_lines[-1]}" = 'failed check: handshake' ]
    not_started './no-such-program'
    tells 'not found'
    timeout=1 not_started 'exec 1>&-; sleep 100'
}

@test "one that only echoes, one that babbles, another protocol" {
    not_started 'cat'
    timeout=1 not_started 'yes'
    not_started "$misbehaving bad-handshake"
    tells '/protocol: expected 1, found 2'
}

@test "one that never answers is ended with its children" {
    command -v pgrep || skip 'pgrep is not installed'
    timeout=0.2 not_started 'sleep 1234 & sleep 1235'
    tells 'wrote nothing for 0.2 s'
    run ! pgrep -f 'sleep 123[45]'
}

# ---- Mistakes that people make -------------------------------------------------------------------------------

@test "a log line on standard output is named" {
    not_started "echo 'loading 5 routes'; $drops"
    tells 'log to standard error): loading 5 routes'
    judged 1 "$misbehaving no-json"
    shows 'log to standard error\): I do not know'
}

@test "answers that wait in a buffer are named" {
    sed 's/, flush=True//' "$here/test_implementations/always.py" >buffered.py
    timeout=2 not_started "env -u PYTHONUNBUFFERED python3 buffered.py '{\"outcome\": {\"outcome\": \"drop\"}}'"
    tells 'it is slow or buffers its output; increase --timeout, or flush standard output after each line'
}

@test "an answer over several lines, and an id that comes back as text, are named" {
    sed 's/print(json.dumps(said)/print(json.dumps(said, indent=2 if "outcome" in said else None)/' \
        "$here/test_implementations/always.py" >indented.py
    judged 1 "python3 indented.py '{\"outcome\": {\"outcome\": \"drop\"}}'"
    shows 'spread an answer over 6 lines; it has to be one line of JSON'
    sed 's/{"id": request\["id"\]}/{"id": str(request["id"])}/' "$here/test_implementations/always.py" >text.py
    judged 1 "python3 text.py '{\"outcome\": {\"outcome\": \"drop\"}}'"
    shows 'with the id "[0-9]+" instead of [0-9]+; return the id unchanged'
    [ "$(grep -c 'with the id' <<<"$output")" -eq 1 ]
    shows '^19 more cases do not conform'
    shows_not 'Likely cause'
}

# ---- It fails at some questions ------------------------------------------------------------------------------

@test "crash: the status and the end of standard error are shown, and the next cases get theirs" {
    judged 1 "$misbehaving crash"
    shows '^crash '
    shows 'the process ended with status 3'
    shows 'something went wrong inside'
    shows '^(conforms|violates|contested) | conforms'
}

@test "one that crashes at every question is given up, and the other cases are counted on one line" {
    run conform --optional --no-derived --impl "$misbehaving crash 1" --report json=r.json
    [ "$status" -eq 1 ]
    shows '^19 more cases do not conform'
    [ "$(grep -c '^crash ' <<<"$output")" -eq 2 ]
    shows '^crash [0-9]+ cases: the implementation was abandoned after it closed its output .*status 3$'
    [ "$(grep -c '"verdict": "crash"' r.json)" -gt 400 ]
}

@test "an implementation that breaks the protocol in every reply is abandoned" {
    run -1 conform --optional --no-derived --impl "$(always '{"outcome": "drop"}')"
    shows '^19 more cases do not conform'
    shows '^garbage [0-9]+ cases: the implementation was abandoned after it wrote an invalid answer'
}

@test "one that cannot be started again is given up" {
    judged 1 "[ ! -e gone ] || { echo no licence >&2; exit 4; }; $misbehaving crash || touch gone" --report tap=r.tap
    shows ', 17 crash$'
    shows '^crash 16 cases: the implementation was abandoned after it .*handshake: the process ended with status 4$'
    [ "$(grep -c '^not ok [0-9]* - examples/' r.tap)" -ge 17 ]
}

@test "crash by a signal" {
    judged 1 "exec $misbehaving signal"
    shows 'terminated by signal 11'
}

@test "timeout: one that hangs, one that says nothing, one that closes its output" {
    local how
    for how in hang silent close-stdout; do
        timeout=2 judged 1 "$misbehaving $how 12"
        shows '^timeout '
        shows 'wrote nothing for 2 s'
    done
}

@test "garbage of every kind" {
    local how
    for how in never-asked unknown-outcome both twice; do
        judged 1 "$misbehaving $how"
        shows '^garbage '
    done
    shows 'answered twice'
    judged 1 "$misbehaving never-asked"
    shows 'answered with an unknown id: .*never asked'
}

@test "a gigabyte without the end of a line is garbage, and does not fill the memory" {
    # A sanitizer reserves more than that for itself.
    if [ "${SANITIZE:-none}" = none ]; then ulimit -v 1000000; fi
    judged 1 "$misbehaving gigabyte 18"
    shows 'wrote more than 64 MiB on one line'
}

@test "much standard error does no harm, and its end is kept" {
    timeout=100 judged 1 "$misbehaving gigabyte-of-errors 20"
    shows_not '^(timeout|garbage|crash) '
}

@test "control characters do not reach the terminal" {
    judged 1 "$(always '{"unsupported": "\u001b[31mred\u0007"}')" --report tap=r.tap
    shows '\\u001b\[31mred'
    run ! grep -q $'[\x1b\x07]' r.tap
}

@test "the run ends after so many failures" {
    judged 1 "$drops" --max-failures 3
    shows 'ended after [0-9]+ of 20 cases'
    [ "$(grep -c '^violates ' <<<"$output")" -eq 3 ]
}

# ---- Checks of the run itself --------------------------------------------------------------------------------

@test "an implementation that takes an unknown request for a question fails the run" {
    judged 1 "$misbehaving accepts-unknown"
    shows 'check failed unknown-request: .*did not refuse an unknown request'
}

@test "an implementation that dies of an unknown request fails the run" {
    judged 1 "$misbehaving dies-of-unknown"
    shows 'check failed unknown-request: .*ended with status 1'
    shows '^    request: \{"id": "unknown-request", "unknown_request": \{\}\}$'
    shows '^    expected reply: \{"id": "unknown-request", "error": '
}

@test "a failed check changes no list and is not excused by one, and the last line names it" {
    judged 1 "$misbehaving dies-of-unknown" --update-known known.txt
    shows 'known.txt was not updated, because a check failed'
    [ ! -e known.txt ]
    judged 0 "$drops" --update-known known.txt
    judged 1 "$misbehaving dies-of-unknown" --known known.txt
    [[ ${lines[-1]} == 'failed; failed check: unknown-request; '*' known failures' ]]
}

@test "an implementation that turns string ids into numbers fails the run" {
    judged 1 "$misbehaving string-ids-as-numbers"
    shows 'check failed string-id: .*with the id [0-9]+ instead of "[0-9]+"'
    shows '^    request: \{"id": "2", "scenario": \{'
    shows '^    expected reply: \{"id": "2", "outcome": '
}

@test "who passes a case that nobody can pass is not believed" {
    judged 1 "$(always '{"outcome": {"outcome": "deliver", "database": "ssbroute canary: no database has this name"}}')"
    shows 'check failed canary: the suite is at fault'
}

@test "running out of file descriptors in a job is an error of the run, not a crash of the implementation" {
    run -2 --separate-stderr bash -c 'ulimit -n 30 && exec "$@"' bash \
        "$SSBROUTE" conform --no-derived --jobs 16 --cases "$examples" --impl "sleep 1; exec $drops"
    [[ $stderr == "ssbroute: "*"Too many open files; lower --jobs"* ]]
    shows_not crash
}

@test "a command that was not quoted is refused with that advice" {
    run -2 conform --transcribed --impl node adapter.js
    shows "unexpected argument 'adapter.js'; quote a command"
    run -2 conform --list adapter.js
    shows_not quote
}
