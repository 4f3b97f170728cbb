#!/usr/bin/env bats
# The output says whether a verdict depends on Microsoft's text, an inference or a reading.

load conform

@test "only transcribed cases are attributed to Microsoft, and they are listed first" {
    run -1 conform --cases "$examples" --impl "$drops"
    shows "of the $(cat "$examples"/*.json | grep '"transcribes"' | grep -vc 'Example 1 ¶2') cases transcribed from Microsoft's examples fail"
    [ "$(grep -c '^violates ' <<<"$output")" -eq "$(grep -c "^violates .*(Microsoft's Example " <<<"$output")" ]
    run -1 conform --cases "$examples" --impl "$router --deviate disabled-services-seen"
    shows_not Microsoft
}

@test "a router that does what a passage says is not told that it violates the passage" {
    local first=(--cases "$examples" --filter '*/1-*/outgoing-service-absent') second=(--cases "$examples" --filter '*/2-*/outgoing-other-service-absent')
    run -1 conform "${first[@]}" --impl "$drops" --profile "$root/spec/profiles/preferred.json" --report json=report.json --report html=report.html
    shows '^violates .*Example 1 ¶2 says drop, but .* see C-1'
    shows_not Microsoft
    grep -q 'Example 1 ¶2 says drop' report.html
    run -1 "$SSBROUTE" report merge report.json
    shows 'Example 1 ¶2 says drop'

    echo '{"readings": {"absent-service-outgoing": "drop"}}' >drop.json
    run -1 conform "${second[@]}" --impl "$router" --profile drop.json
    shows '^violates .*Example 2 ¶3 says delay, but the profile'
    shows_not Microsoft
    run -1 conform "${first[@]}" --impl "$router" --profile drop.json
    shows "^violates .*Microsoft's Example 1 ¶2"
}

@test "an answer that agrees with its passage but contradicts the other answers is not attributed to Microsoft" {
    cat >mostly_drops.py <<'EOF'
import json, sys
for line in sys.stdin:
    request = json.loads(line)
    reply = {"id": request.get("id"), "outcome": {"outcome": "delay" if "OrderPartsRoute" in line else "drop"}}
    print(json.dumps({"protocol": 1, "implementation": "mostly drops", "version": "1"} if "protocol" in request else reply), flush=True)
EOF
    run -1 conform --cases "$examples" --filter '*/[17]-*/outgoing-service-absent' --filter '*/2-*/outgoing-other-service-absent' \
        --impl 'python3 mostly_drops.py'
    shows '^violates .*the answer agrees with Example 2 ¶3'
    shows_not "^violates .*Microsoft"
}

@test "a failure names exactly the inferred rules, with the sources in the specification" {
    local marked rule source
    marked=$(awk '/^### /{rule=$2} /Source:\*\* inferred/{print rule, $0}' "$root/spec/routing.md" | tr -d '*`')
    run -1 conform --no-derived --report tap=report.tap --impl "$(always '{"outcome": {"outcome": "deliver", "database": "X"}}')"
    grep -oE '[A-Z]+-[0-9]+ is not documented, but inferred from [^;"]*[0-9]' report.tap | sed 's/ is not .* from / /' | sort -u >named
    [ "$(wc -l <named)" -eq "$(wc -l <<<"$marked")" ]
    while read -r rule source; do grep "^$rule " <<<"$marked" | grep -qF "$source"; done <named
}

@test "a router that swaps drop and delay is contested by reading, and fails the preferred profile" {
    local swapped=(--cases "$examples" --impl "$router --reading absent-service-outgoing=drop --reading absent-service-incoming=delay")
    run -0 conform "${swapped[@]}"
    shows '^[0-9]+ contested cases need absent-service-outgoing=drop'
    shows '^[0-9]+ contested cases need absent-service-incoming=delay'
    shows_not 'not conform'
    run -1 conform "${swapped[@]}" --profile "$root/spec/profiles/preferred.json"
}
