#!/usr/bin/env bats
# The output says whether a verdict depends on Microsoft's text, an inference or a reading.

load conform

@test "only transcribed cases are attributed to Microsoft, and they are listed first" {
    run -1 conform --cases "$examples" --impl "$drops"
    shows "of the $(cat "$examples"/*.json | grep -c '"transcribes"') cases transcribed from Microsoft's examples fail"
    [ "$(grep -c '^violates ' <<<"$output")" -eq "$(grep -c "^violates .*(Microsoft's Example " <<<"$output")" ]
    run -1 conform --cases "$examples" --impl "$router --deviate disabled-services-seen"
    shows "36 cases transcribed from Microsoft's examples all pass.$"
    shows_not '^violates .*Microsoft'
    run -1 conform --cases "$examples" --impl "$misbehaving string-ids-as-numbers" --update-known known.txt
    shows_not 'all pass'
}

@test "--transcribed selects exactly the cases that transcribe a passage" {
    "$SSBROUTE" cases --filter '*examples/3-*' >all.jsonl
    diff <("$SSBROUTE" cases --transcribed --filter '*examples/3-*') <(grep '"transcribes"' all.jsonl)
    diff <(conform --transcribed --list --cases all.jsonl) <(conform --transcribed --list --filter '*examples/3-*')
    [ "$(conform --transcribed --list --shard 2/4 | wc -l)" -eq 9 ]
    run -0 conform --transcribed --impl "$router --deviate disabled-services-seen"
    shows ': 36 cases, 36 conforms$'
    shows_not 'all pass'
    for option in --derived --timelines --errors --exhaustive --laws --deduplication '--filter=rules/*'; do
        run -2 conform --transcribed --impl "$router" "$option"
        shows --transcribed
    done
}

@test "--transcribed keeps the other known failures, and its shards merge only with each other" {
    run -0 conform --filter 'derived/examples/3-*/outgoing-order-parts-valid-route/*' --filter 'rules/expiry/*' --impl "$drops" --update-known known.txt
    cp known.txt before.txt
    run -0 conform --transcribed --impl "$router" --known known.txt --shard 1/2 --report json=1.json
    run -0 conform --transcribed --impl "$router" --update-known known.txt --shard 2/2 --report json=2.json
    diff <(grep -v ^reading known.txt) <(grep -v ^reading before.txt)
    run -0 "$SSBROUTE" report merge 1.json 2.json
    run -0 conform --no-derived --impl "$router" --shard 2/2 --report json=2.json
    run -2 "$SSBROUTE" report merge 1.json 2.json
    shows 'not from the same run'
}

@test "a router that does what a passage says is not told that it violates the passage" {
    local first=(--cases "$examples" --filter '*/1-*/outgoing-service-absent') second=(--cases "$examples" --filter '*/2-*/outgoing-other-service-absent')
    run -1 conform "${first[@]}" --impl "$drops" --report json=report.json --report html=report.html
    shows '^violates .*Example 1 ¶2 says drop, but .* see C-1'
    shows_not "Microsoft's Example"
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

@test "failures name three inferences, with the sources in the specification" {
    local marked rule source
    marked=$(awk '/^### /{rule=$2} /^- \*\*Source:/{source=$0} /^- \*\*Inferred:/{print rule, source}' "$root/spec/routing.md" | tr -d '*`')
    run -1 conform --no-derived --report tap=report.tap --impl "$(always '{"outcome": {"outcome": "deliver", "database": "X"}}')"
    grep -oE '[A-Z]+-[0-9]+\)? is not documented, but inferred from [^;"]*' report.tap | sed -E 's/\)? is not .* from / /' | sort -u >named
    [ "$(cut -d ' ' -f 1 named | xargs)" = 'ENABLED-1 ENABLED-3 TRANSPORT-2' ]
    while read -r rule source; do grep "^$rule " <<<"$marked" | grep -qF "$source"; done <named
}

@test "a router that swaps drop and delay fails with the passages, until a profile declares its answer" {
    local swapped=(--transcribed --impl "$router --reading absent-service-outgoing=drop")
    run -1 conform "${swapped[@]}"
    shows 'only under absent-service-outgoing=drop, but Microsoft.s examples .*\(C-1\)'
    shows_not 'the profile declares'
    grep -m 1 -o '{"readings".*' <<<"$output" >printed.json
    run -0 conform "${swapped[@]}" --profile printed.json
    echo '{"readings": {"expiry-instant": "expired"}}' >unrelated.json
    run -1 conform "${swapped[@]}" --profile unrelated.json
    run -1 "$SSBROUTE" fuzz --seed 1 --first --impl "${swapped[2]}"
    shows 'C-1'
}
