#!/usr/bin/env bats
# The tutorial, README.md: its commands, in an empty folder, with the program as installed.

load conform

# block KIND N: the N-th block of a kind.
block() {
    awk -v kind="$1" -v number="$2" '
        $0 == "```" && inside { inside = 0 }
        inside && count == number { print }
        $0 == "```" kind { inside = 1; count++ }
    ' "$root/conformance/README.md" "$root/conformance/ci.md"
}

# Each line of the N-th block of text is in the output, with whatever numbers.
shows_block() {
    block text "$1" | while read -r line; do
        grep -qF -- "$(without_numbers <<<"$line")" < <(without_numbers <<<"$output") || { echo "not shown: $line"; exit 1; }
    done
}
without_numbers() { sed -E 's/ [0-9]+/ N/g'; }

@test "the help's example is right, and its replies pass the protocol checks" {
    "$SSBROUTE" conform --help >help.txt
    cat >from_help.py <<'PYTHON'
import json, re, sys
shown = [(mark, json.JSONDecoder().raw_decode(rest)[0])
         for mark, rest in re.findall(r"^  ([<>]) (?=(.*))", open("help.txt").read(), re.M | re.S)]
greeting, outcome, declined, refusal = (value for mark, value in shown if mark == "<")
if sys.argv[1:] == ["record"]:
    print(json.dumps(next(value for _, value in shown if "scenario" in value) | outcome))
    sys.exit()
for request in map(json.loads, sys.stdin):
    reply = declined if "scenario" in request else refusal
    print(json.dumps(greeting if "protocol" in request else reply | {"id": request["id"]}), flush=True)
PYTHON
    judged 0 'python3 from_help.py' --update-known known.txt
    python3 from_help.py record >log.jsonl
    run -0 "$SSBROUTE" check-decisions log.jsonl
    for outcome in deliver send forward delay drop; do grep -q "^  {\"outcome\": \"$outcome\"" help.txt; done
}

@test "every command of the tutorial does what it says there" {
    mkdir bin empty
    ln -s "$SSBROUTE" bin/ssbroute
    PATH=$PWD/bin:$PATH
    cd empty
    block python 1 >adapter.py
    ln -s "$root/conformance" .

    # The adapter that knows nothing, and the one that answers something.
    run sh -c "$(block sh 1)"
    printf '%s\n' "$output"
    [ "$status" -eq 1 ]
    shows_block 1
    { sed '/^def route/,$d' adapter.py; block python 2; echo; sed -n '/^for line/,$p' adapter.py; } >second.py
    mv second.py adapter.py
    run sh -c "$(block sh 1)"
    printf '%s\n' "$output"
    [ "$status" -eq 1 ]
    shows_block 2
    shows_not 'Likely cause'
    [ "$(wc -l <<<"$output")" -le 48 ]

    # No command is refused.
    local number=1 command count=0
    while number=$((number + 1)) && [ -n "$(block sh "$number")" ]; do
        while read -r command; do
            # The first two commands have run the derived cases.
            command=${command/conform --impl/conform --no-derived --impl}
            command=${command/--every 100/--every 10000}
            run --separate-stderr sh -c "${command/--time 60/--time 1}"
            printf '%s: %s\n' "$command" "$status"
            [ "$status" -le 1 ] || { printf '%s\n' "$output" "$stderr"; return 1; }
            count=$((count + 1))
        done < <(block sh "$number")
    done
    [ "$count" -ge 10 ]
    for file in report.html found known-failures.txt conformance.xml conformance.json comparison.html; do [ -s "$file" ]; done
}
