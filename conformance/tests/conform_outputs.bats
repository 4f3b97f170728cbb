#!/usr/bin/env bats
# A run leaves no stale report, and loses no input or result.

load conform

@test "a failed handshake replaces every report, and leaves the known failures alone" {
    absent
    local options=(--cases corpus --update-known known.txt --report junit=r.xml --report json=r.json --report tap=r.tap --report html=r.html)
    run -0 conform "${options[@]}" --impl "$drops"
    cp known.txt before.txt
    echo 'no such module' >message
    run -2 conform "${options[@]}" --impl 'cat message >&2'
    for report in r.{xml,json,tap,html}; do grep -q 'no such module' "$report"; done
    grep -q '<failure' r.xml
    grep -q '"passed": false' r.json
    grep -q '^not ok 1 - check handshake' r.tap
    grep -q '<h1>.*>failed<' r.html
    for report in r.{xml,tap,html}; do grep -q 'the run did not start' "$report"; done
    grep -q 'tests="2" failures="2"' r.xml
    grep -qx '1\.\.1' r.tap
    grep -q '"ending": "interrupted"' r.json
    cmp known.txt before.txt
    check_report report r.json
}

@test "an unusable input is the reason in the report" {
    absent
    for option in --cases --profile --known; do
        run -2 conform --cases corpus "$option" "missing$option" --impl "$drops" --report json=decisions.json
        grep -q "missing$option: cannot open" decisions.json
    done
    run -2 conform --timelines --cases corpus --impl "$drops" --report json=timelines.json
    grep -q 'no timelines found' timelines.json
    run -2 conform --cases missing --impl "$drops" --report tap=-
    shows '^Bail out! the run ended without results$'
    check_report report ./*.json
}

@test "an earlier report is replaced before the implementation starts, in case the run is killed" {
    absent
    run -0 conform --cases corpus --report junit=r.xml --impl "$drops"
    run -0 conform --cases corpus --report junit=r.xml --impl "cp r.xml during.xml; $drops"
    grep -q '<failure.*has not finished' during.xml
    grep -q 'failures="0"' r.xml
}

@test "a rejected command line and --list write no report" {
    echo earlier >r.tap
    run -2 conform --shard 3/2 --impl false --report tap=r.tap
    run -2 conform --list --cases missing --report tap=r.tap
    [ "$(<r.tap)" = earlier ]
}

@test "a shard that stopped early or is missing fails the merged report" {
    judged 2 'exit 7' --shard 1/2 --report json=1.json
    judged 0 "$router" --shard 2/2 --report json=2.json
    run -1 "$SSBROUTE" report merge 1.json 2.json
    shows '^check failed handshake: .*status 7'
    run -2 "$SSBROUTE" report merge 2.json --report junit=all.xml
    grep -q '<failure.*shard 1/2 is missing' all.xml
}

@test "a merged report has each check once, with the reason of every shard that failed it" {
    judged 0 "$router" --shard 1/4 --report json=1.json
    judged 2 'exit 7' --shard 2/4 --report json=2.json
    judged 2 'exit 8' --shard 3/4 --report json=3.json
    judged 0 "$router" --shard 4/4 --report json=4.json
    run -1 "$SSBROUTE" report merge {1,2,3,4}.json --report tap=-
    [ "$(grep -c ' - check handshake$' <<<"$output")" -eq 1 ]
    [ "$(grep -c ' - check canary$' <<<"$output")" -eq 1 ]
    shows '^not ok 1 - check handshake$'
    shows 'status 7'
    shows 'status 8'
    shows_not 'reports its name and version'
    shows '^Bail out! a shard did not start$'
}

@test "a run that stops early overwrites no input, even one that it has not read" {
    mkdir folder
    echo mine >folder/input.json
    for option in --cases --profile --known --update-known; do
        run -2 conform --cases missing "$option" folder/input.json --impl false --report tap=./folder/input.json
    done
    run -2 conform --cases missing --cases folder --impl false --report tap=folder/input.json
    run -2 conform --cases missing --results folder/input.json --report tap=folder/input.json
    run -2 "$SSBROUTE" report merge missing folder --report tap=folder/input.json
    [ "$(<folder/input.json)" = mine ]
    run -2 conform --known new.txt --impl false --report tap=new.txt
    [ ! -e new.txt ]
}

@test "two outputs cannot share a file, but can share a device" {
    absent
    ln -s new link
    for name in new corpus/../new link; do
        run -2 conform --cases corpus --impl "$drops" --update-known new --report "tap=$name"
        shows 'two outputs'
        run -2 conform --cases corpus --impl "$drops" --report json=new --report "tap=$name"
        [ ! -e new ]
    done
    run -0 conform --cases corpus --impl "$drops" --update-known /dev/null --report tap=/dev/null --report json=/dev/null
}

@test "shards that update one list at the same time keep all entries" {
    local options=(--cases "$examples/1-default-configuration.json" --impl "$(always '{"error": "no"}')") shards=()
    for k in 1 2 3 4; do
        conform "${options[@]}" --shard "$k/4" --update-known known.txt 3>&- &
        shards+=($!)
    done
    for shard in "${shards[@]}"; do wait "$shard"; done
    diff <(conform "${options[@]}" --list | sort) <(sed -n 's/^error //p' known.txt | sort)
    [ ! -e known.txt.ssbroute.lock ]
}

@test "an own case with too many ways is refused before the run" {
    two_outcomes
    run -2 conform --cases corpus --ways 1 --impl 'touch started'
    shows 'two/either: there are more than 1 ways'
    [ ! -e started ]
    run -0 conform --cases corpus --impl "${SSBROUTE@Q} serve"
}
