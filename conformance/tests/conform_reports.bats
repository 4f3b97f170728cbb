#!/usr/bin/env bats
# The reports of ssbroute conform, and ssbroute report merge.

load conform

@test "the examples of the profile's schema are profiles" {
    local number
    for number in 0 1; do
        python3 -c 'import json, sys; print(json.dumps(json.load(open(sys.argv[1]))["examples"][int(sys.argv[2])]))' \
            "$root/spec/schema/profile.schema.json" $number >profile.json
        check_report profile profile.json
        judged 0 "'$SSBROUTE' serve --profile profile.json" --profile profile.json
    done
}

@test "json: every kind of report holds to its schema" {
    judged 0 "$router" --report json=good.json
    judged 1 "$misbehaving crash" --report json=crash.json
    judged 1 "$misbehaving twice" --report json=garbage.json --repeat 2
    judged 1 "$(always '{"unsupported": "all"}')" --report json=unsupported.json
    judged 1 "$drops" --report json=violates.json
    judged 0 "'$SSBROUTE' serve" --report json=sets.json
    conform --errors --impl "$router" --report json=errors.json
    check_report report ./*.json
    python3 - <<'PYTHON'
import json
report = json.load(open("violates.json"))
assert report["passed"] is False and report["implementation"] == {"name": "always", "version": "1"}
assert "--impl" in report["reproduce"] and "--timeout 20" in report["reproduce"] and "--report" not in report["reproduce"]
assert report["platform"].startswith("Linux")
assert report["cases"][0]["permitted"][0]["trace"], "a trace"
PYTHON
}

@test "junit: sound XML with the failures and why" {
    judged 1 "$drops" --report junit=r.xml
    python3 - <<'PYTHON'
import xml.etree.ElementTree as xml
suite = xml.parse("r.xml").getroot().find("testsuite")
failures = [one for one in suite.iter("testcase") if one.find("failure") is not None]
assert int(suite.get("failures")) == len(failures) > 5
assert int(suite.get("tests")) == len(list(suite.iter("testcase")))
assert "no reading of the specification permits it" in failures[0].find("failure").get("message")
assert float(failures[0].get("time")) <= float(suite.get("time")) > 0
assert all(len(one.get("time", "").partition(".")[2]) <= 3 for one in suite.iter())
PYTHON
    judged 1 "$misbehaving crash" --report junit=r.xml
    grep -q 'something went wrong inside' r.xml
}

@test "tap: counted, with diagnostics" {
    judged 1 "$drops" --report tap=r.tap
    head -2 r.tap | grep -q '^1\.\.41$'
    [ "$(grep -cE '^(not )?ok [0-9]+ - ' r.tap)" -eq 41 ]
    grep -q '^# violates: expected' r.tap
    judged 1 "$drops" --report tap=-
    [ "${lines[0]}" = 'TAP version 13' ]
}

@test "what an implementation writes cannot break a report" {
    local evil='<script>alert(1)</script>]]>\u0001\ud83d\ude00 # SKIP'
    judged 1 "$(always "{\"unsupported\": \"$evil\"}")" --report junit=r.xml --report json=r.json --report html=r.html --report tap=r.tap
    python3 -c 'import json, xml.etree.ElementTree as xml; xml.parse("r.xml"); json.load(open("r.json"))'
    run ! grep -q '<script' r.html
    run ! grep -q 'unsupported # SKIP.*SKIP' r.tap
    judged 1 "printf '\377\376\033[31m' >&2; $misbehaving crash" --report junit=r.xml --report json=r.json --report html=r.html
    python3 -c 'import json, xml.etree.ElementTree as xml; xml.parse("r.xml"); json.load(open("r.json"))'
    python3 -c 'open("r.html", encoding="utf-8").read()'
}

@test "the warning about a process reaches every report as text, and survives a merge" {
    cat >leaks.sh <<'SH'
echo '<b>bye</b>'
printf '<script>24 bytes leaked\033\377\nnot ok 1\n' >&2
exit 23
SH
    local reports=(--report json=r.json --report junit=r.xml --report tap=r.tap --report html=r.html)
    judged 0 "$router; sh leaks.sh" --shard 2/2 "${reports[@]}"
    shows_not leaked
    judged 0 "$router; exit 5" --shard 1/2 --report json=first.json
    mkdir merged
    run -0 "$SSBROUTE" report merge first.json r.json "${reports[@]/=/=merged/}"
    shows '^warning: .*status 5'
    shows '^warning: .*status 23'
    for file in {.,merged}/r.{json,xml,tap,html}; do
        grep -q 'status 23.*bye' "$file"
        grep -q '24 bytes leaked' "$file"
    done
    run ! grep -qE '<script|<b>' {.,merged}/r.{xml,html}
    run ! grep -qE $'^not ok|\x1b' {.,merged}/r.tap
    python3 -c 'import xml.etree.ElementTree as xml; xml.parse("r.xml")'
    conform --cases "$examples" --filter 'examples/1-*' --impl "$router" --impl "$router; sh leaks.sh" --report html=both.html
    grep -q '&lt;script&gt;24 bytes leaked' both.html
    check_report report r.json merged/r.json
}

@test "html: states the blamed rule, and words outcomes and steps as the terminal does" {
    run -1 conform --impl "$router --deviate expiry-ignored" --filter 'rules/expiry/*' --report html=r.html
    grep -F '<p><strong>EXPIRY-1</strong>' r.html | grep -qF "<blockquote>$("$SSBROUTE" rules EXPIRY-1 | sed -n 2p | cut -c1-20)"
    grep -q '<dt>EXPIRY-1</dt><dd>expired: ' r.html
    grep -q '<li>delay</li>' r.html
    grep -q '<td>no route with this service name and no identifier</td>' r.html
    run ! grep -q '&quot;outcome&quot;' r.html
}

# bats test_tags=browser
@test "html: whole in a real browser, without scrolling sideways on a phone, and without network" {
    judged 1 "$drops" --report html=r.html
    run ! grep -qE 'src=|href="[^#]|@import|url\(' r.html
    local browser
    browser=$(command -v chromium-headless-shell) || skip 'chromium-headless-shell is not installed'
    cat >measure.html <<'HTML'
<iframe id="phone" src="r.html" width="360" height="640"></iframe><pre id="measured"></pre>
<script>
onload = () => {
  const page = document.getElementById("phone").contentDocument, root = page.documentElement;
  const color = page.defaultView.getComputedStyle(page.body).backgroundColor;
  const open = page.querySelectorAll(".case[open]").length, first = page.querySelector("h2").textContent;
  const listed = () => [...page.querySelectorAll(".case")].filter(one => page.defaultView.getComputedStyle(one).display != "none").length;
  const all = listed();
  page.getElementById("only-SCOPE-2").click();
  const filtered = listed();
  page.getElementById("all-rules").click();
  document.getElementById("measured").textContent = [`width ${root.scrollWidth}`, `cases ${page.querySelectorAll("details.case").length}`,
    `tables ${page.querySelectorAll("details table").length > 20}`, `title ${page.title}`, `ground ${color}`,
    `open ${open}`, `first ${first}`, `filter ${all} ${filtered} ${listed()}`, ""].join("\n");
};
</script>
HTML
    local flags=(--no-sandbox --disable-gpu --allow-file-access-from-files --virtual-time-budget=5000)
    HOME=$PWD timeout 120 "$browser" "${flags[@]}" --dump-dom "file://$PWD/measure.html" >dom 2>browser.log
    grep -A6 'id="measured"' dom
    [ "$(sed -n 's/.*width \([0-9]*\)$/\1/p' dom | tail -1)" -le 360 ]
    grep -q '^cases 20$' dom
    grep -q '^open 0$' dom
    grep -q '^first Smallest failing scenario$' dom
    grep -q "^filter 20 $("$SSBROUTE" cases --filter 'examples/1-*' | grep -c SCOPE-2) 20\$" dom
    grep -q '^tables true$' dom
    grep -q '^title Conformance of always$' dom
    grep -q 'rgb(255, 255, 255)' dom
    HOME=$PWD timeout 120 "$browser" "${flags[@]}" --force-dark-mode --blink-settings=preferredColorScheme=0 --dump-dom "file://$PWD/measure.html" >dark 2>browser.log
    grep -q 'rgb(13, 17, 23)' dark
}

@test "merge joins shards to what the whole run says" {
    local cases=(--cases "$golden/readings" --cases "$golden/rules" --filter 'r*')
    run conform --impl "$router" "${cases[@]}" --report json=whole.json
    for k in 1 2 3; do conform --impl "$router" "${cases[@]}" --shard $k/3 --report json=part$k.json; done
    run "$SSBROUTE" report merge part3.json part1.json part2.json --report json=merged.json --report html=merged.html
    echo "$output"
    [ "$status" -eq 0 ]
    python3 - <<'PYTHON'
import json
whole, merged = json.load(open("whole.json")), json.load(open("merged.json"))
for one in whole["cases"] + merged["cases"]:
    one.pop("seconds", None)
for member in ("cases", "summary", "rules", "profile", "selected", "passed", "shard"):
    assert whole[member] == merged[member], member
PYTHON
    # What was merged can be merged again.
    run "$SSBROUTE" report merge merged.json
    [ "$status" -eq 0 ]
}

@test "merge refuses a missing shard, one that is there twice, and strangers" {
    for k in 1 2; do judged 0 "$router" --shard $k/2 --report json=part$k.json; done
    run --separate-stderr "$SSBROUTE" report merge part1.json
    [ "$status" -eq 2 ]
    [[ $stderr == *'shard 2/2 is missing'* ]]
    run --separate-stderr "$SSBROUTE" report merge part1.json part1.json
    [ "$status" -eq 2 ]
    judged 0 "'$SSBROUTE' serve" --shard 2/2 --report json=other.json
    run --separate-stderr "$SSBROUTE" report merge part1.json other.json
    [ "$status" -eq 2 ]
    [[ $stderr == *'the implementation differs'* ]]
    run conform --impl "$router" --cases "$examples" --filter 'examples/2-*' --shard 2/2 --report json=part2.json
    run --separate-stderr "$SSBROUTE" report merge part1.json part2.json
    [ "$status" -eq 2 ]
    [[ $stderr == *'--filter differs'* ]]
    absent
    run conform --impl "$router" --cases "$examples" --cases corpus --filter 'examples/1-*' --shard 2/2 --report json=part2.json
    run --separate-stderr "$SSBROUTE" report merge part1.json part2.json
    [ "$status" -eq 2 ]
    [[ $stderr == *'the corpus differs'* ]]
    echo '{}' >none.json
    run --separate-stderr "$SSBROUTE" report merge none.json
    [ "$status" -eq 2 ]
}

@test "merge finds a contradiction that no shard shows" {
    pending
    sed 's/"one"/"other"/; s/"S"/"T"/' corpus/one.json >corpus/other.json
    local delays
    delays=$(always '{"outcome": {"outcome": "delay"}}')
    conform --impl "$drops" --cases corpus --shard 1/2 --report json=1.json
    conform --impl "$delays" --cases corpus --shard 2/2 --report json=2.json
    run "$SSBROUTE" report merge 1.json 2.json
    echo "$output"
    [ "$status" -eq 1 ]
    shows '^violates other/absent'
    shows 'this contradicts pending-route-request=continue'
}

@test "ctrl-c ends with what is known" {
    cat >hangs.py <<'PYTHON'
import json, sys, time
asked = 0
for line in sys.stdin:
    request = json.loads(line)
    if "protocol" in request:
        print('{"protocol": 1, "implementation": "hangs", "version": "1"}', flush=True)
    elif "scenario" not in request:
        print(json.dumps({"id": request["id"], "error": "no question"}), flush=True)
    else:
        asked += 1
        if asked == 30:
            open("hanging", "w").close()
            time.sleep(1000)
        print(json.dumps({"id": request["id"], "outcome": {"outcome": "drop"}}), flush=True)
PYTHON
    # A process in the background, and one whose parent does, would ignore the signal.
    env --default-signal=INT "$SSBROUTE" conform --impl 'python3 hangs.py' --cases "$examples" --timeout 100 \
        --report json=r.json >out &
    local pid=$!
    while [ ! -e hanging ]; do sleep 0.1; done
    sleep 0.5
    kill -INT $pid
    local status=0
    wait $pid || status=$?
    [ "$status" -eq 1 ]
    grep -q 'ended after 29 of ' out
    python3 -c 'import json; assert json.load(open("r.json"))["ending"] == "interrupted"'
}

@test "sequence diagrams draw an outage and a failover on the server that they affect" {
    "$SSBROUTE" simulate --diagram failover.mmd "$root/docs/guide/failover.json"
    grep -q 'participant i1 as north' failover.mmd
    grep -q 'Note over i1: north is down' failover.mmd
    grep -q 'Note over i2: south is the principal' failover.mmd
    grep -q 'i0->>i2: m2' failover.mmd
}

@test "optional cases show a reading only if the run requires them" {
    local options=(--filter 'readings/identifier-only-route/*' --filter 'examples/1-*'
        --impl "${SSBROUTE@Q} serve --reading identifier-only-route=last-resort")
    run -0 conform "${options[@]}"
    shows 'identifier-only-route needs --optional'
    shows_not last-resort
    run -0 conform "${options[@]}" --optional
    shows 'contested cases? needs? identifier-only-route=last-resort'
    shows 'identifier-only-route: last-resort'
    shows_not 'needs --optional'
}

@test "an optional case that passes does not refute the likely cause" {
    local expired=rules/expiry/outgoing-earlier-today
    "$SSBROUTE" cases --filter "$expired" >cases.jsonl
    "$SSBROUTE" cases --filter "$expired" | sed -E 's/"id":"[^"]*/"optional":"time-precision",&-microsecond/; s/("now":"[^"Z]*)/\1.000001/' >>cases.jsonl
    # It ignores lifetimes, except in the optional case.
    local lucky="sed -u '/[.]000001/!s/\"lifetime\":\"[^\"]*\"/\"lifetime\":null/g' | $router"
    run -1 conform --cases cases.jsonl --impl "$lucky"
    shows '1 conforms, 1 violates'
    shows '^EXPIRY-1 .*It answers as if'
    run -1 conform --cases cases.jsonl --impl "$lucky" --optional
    shows_not 'Likely cause'
}

@test "a router that crashes on the scenario of the protocol checks is told that it can decline it" {
    absent
    run -1 conform --cases corpus --impl "$misbehaving crash 1"
    shows '^check failed string-id: .*declining it .*unsupported'
    shows '^check failed unknown-request: .*declining it '
    run -1 conform --cases corpus --impl "$misbehaving dies-of-unknown"
    shows_not declining
}
