#!/usr/bin/env bats
# ssbroute rules, run as its users run it.

load commands

specification=$BATS_TEST_DIRNAME/../../../spec

# The ids of the rules or readings of a file of the specification, in its order.
ids_of() { sed -n 's/^<a id="\(.*\)"><\/a>$/\1/p' "$specification/$1"; }

@test "every rule and every reading is listed in the order of the specification" {
    run --separate-stderr ssbroute rules
    [ "$status" -eq 0 ]
    [ -z "$stderr" ]
    local known listed
    known=" $(ids_of routing.md | tr '\n' ' ') $(ids_of readings.md | tr '\n' ' ') "
    listed=$(awk -v known="$known" 'NF && index(known, " " $1 " ") && !seen[$1]++ { print $1 }' <<<"$output")
    [ "$listed" = "$(ids_of routing.md; ids_of readings.md)" ]
    [ "$(wc -l <<<"$listed")" -gt 60 ]
}

@test "a rule is listed with its text, a reading with its question" {
    run ssbroute rules
    contains "MATCH-2 " "A route matches if it has the conversation's service name and no broker identifier." \
        "expiry-instant " "Is a route expired at the exact instant its lifetime ends?"
}

@test "the list has the headings of the specification" {
    run -0 ssbroute rules
    contains $'\n\nFinding matching routes:\nMATCH-1 ' $'\n\nReadings over time:\n'
    [[ ${lines[0]} == *: && $output != *"Index of rules"* ]]
}

@test "a rule lists the functions that are part of it" {
    local source=src/routing/choosing_a_route.cpp
    run -0 ssbroute rules CHOOSE-0
    contains "Code (1):" "Helper functions ($(grep -c '// Part of CHOOSE-0' "$specification/../$source")):" "  identity_of ($source:"
}

@test "a rule is shown with text, explanation, source, code and cases" {
    run --separate-stderr ssbroute rules MATCH-2
    show
    [ "$status" -eq 0 ]
    [ "${lines[0]}" = "MATCH-2" ]
    contains "A route matches if it has the conversation's service name and no broker identifier." \
        "This step applies whether or not the conversation specifies an identifier." \
        'Source: Service Broker Routing, "Finding matching routes", step 2.' \
        "src/routing/finding_matching_routes.cpp:" \
        "Golden cases (" "  examples/"
}

@test "a rule without a step of its own is shown with the code that it shapes and cases" {
    run ssbroute rules NAME-1
    contains "NAME-1" "byte by byte" "src/" "rules/names-and-nulls/"
}

@test "a rule over time is shown with its code and its timelines" {
    run --separate-stderr ssbroute rules DELAY-1
    [ "$status" -eq 0 ]
    contains "A delayed conversation is matched again after a timeout." "Source: " "src/delivery/rules/delay.cpp:" \
        "Golden timelines (" "  timelines/delayed-conversation/"
    [[ $output != *"Golden cases"* ]]
}

@test "a rule of a decision that goes on over time is shown with cases and timelines" {
    run ssbroute rules FORWARD-2
    contains "src/routing/sending_on.cpp:" "Golden cases (" "Golden timelines ("
}

@test "a rule about definitions is shown with its golden script" {
    run ssbroute rules DEFINE-6
    contains "Golden definitions (" "  golden/definitions/DEFINE-6.sql"
}

@test "a reading over time is shown with its timelines" {
    run ssbroute rules both-claim
    contains "Which partner is the principal" "Golden timelines (" "timelines/both-claim/first-message-and-two-principals"
}

@test "a reading is shown with its question, its answers and its cases" {
    run --separate-stderr ssbroute rules expiry-instant
    [ "$status" -eq 0 ]
    [ "${lines[0]}" = "expiry-instant" ]
    contains "Is a route expired at the exact instant its lifetime ends?" '`expired` (preferred), `live`' \
        "readings/expiry-instant/"
}

@test "an erratum is shown with its title, reproduction and proposed wording" {
    run --separate-stderr ssbroute rules c-1
    [ "$status" -eq 0 ]
    [ "${lines[0]}" = "C-1" ]
    [ "${lines[1]}" = "Example 1 drops a message that five other examples delay" ]
    contains $'$ ssbroute decide --case errata/c-1\n' "Proposed wording." "absent-service-outgoing"
    [[ $output != *'```'* && $output != *C-6* ]]
}

@test "any other conflict is shown with its readings and cases" {
    run ssbroute rules C-5
    contains "An incoming message that matches no route" "reading no-match-incoming" "Cases: readings/no-match-incoming"
}

@test "each of the 43 conflicts is listed once" {
    [ "$(ssbroute rules | grep -oE '^C-[0-9]+' | cut -c3- | sort -n)" = "$(seq 43)" ]
}

# bats test_tags=long
@test "every id that is listed can be shown" {
    local id
    for id in $(ids_of routing.md) $(ids_of readings.md); do
        run --separate-stderr ssbroute rules "$id"
        [ "$status" -eq 0 ]
        [ "${lines[0]}" = "$id" ]
        [ "${#lines[@]}" -gt 2 ]
    done
}

@test "an id is taken in either case" {
    local expected
    expected=$(ssbroute rules MATCH-2)
    [[ $expected == MATCH-2* ]]
    prints "$expected" ssbroute rules match-2
    expected=$(ssbroute rules expiry-instant)
    [[ $expected == expiry-instant* ]]
    prints "$expected" ssbroute rules Expiry-Instant
}

@test "an unknown id is refused" {
    local id
    for id in MATCH-8 MATCH-22 match-2x zebra; do
        refused "$id: unknown id; " ssbroute rules "$id"
    done
}

@test "a word that is no id lists the rules, readings and errata that mention it" {
    run -0 ssbroute rules expired
    contains $'\nEXPIRY-1 ' $'\nexpiry-instant ' $'\nC-'
    [[ $output != *$'\nCHOOSE-3 '* && $output != *'Readings over time:'$'\n\n'* ]]
    prints "$output" ssbroute rules EXPIRED
}

@test "a search matches the start of a word, also in the explanation of an entry" {
    run -0 ssbroute rules mirror
    contains $'\nCHOOSE-1 '
    refused "irror: unknown id" ssbroute rules irror
    run -0 ssbroute rules deduplication
    contains $'\nCHOOSE-0 '
    run -0 ssbroute rules 'network address'
    contains $'\nCHOOSE-0 '
}

@test "a mistyped id suggests the right one" {
    refused 'MATCH2: unknown id; did you mean `MATCH-2`?' ssbroute rules MATCH2
    refused 'expiry-instnt: unknown id; did you mean `expiry-instant`?' ssbroute rules expiry-instnt
}

@test "a rule with many cases shows a few and counts the rest" {
    run -0 ssbroute rules SCOPE-1
    # The transcribed cases and the properties are always complete.
    [ "$(grep -vcE '\((Example |property-tests/)' <<<"$output")" -lt 30 ]
    contains "Golden cases (" "  and " " more"
}

@test "--all lists every golden case of a rule" {
    local expected
    expected=$(ssbroute cases --no-derived | grep '"rules":[^]]*"MATCH-3"' | cut -d'"' -f4)
    run -0 ssbroute rules --all MATCH-3
    [ "$(sed -n '/^Golden cases/,/^$/s/^  //p' <<<"$output")" = "$expected" ]
    refused "--all" ssbroute rules --all
}

@test "a rule shows its own code, then the transcribed cases, then its properties" {
    run -0 ssbroute rules FORWARD-2
    [ "$(grep -oE '^(Code|Transcribed|Properties|Golden cases)' <<<"$output" | xargs)" = "Code Transcribed Properties Golden cases" ]
    contains "/incoming-elsewhere-service-here (Example 6 ¶2)"
    run -0 ssbroute rules EXPIRY-1
    [[ $(grep -A1 '^Code' <<<"$output") == *"  src/routing/"* ]]
    contains "AnExpiredRouteIsAsIfItWereNotThere (property-tests/main_invariants_test.cpp)"
}

@test "EXPIRY-1 and CHOOSE-0 lead with the main invariants, and the page's links are not repeated" {
    run -0 ssbroute rules EXPIRY-1
    [[ $(grep -A1 '^Properties' <<<"$output") == *"  AnExpiredRouteIsAsIfItWereNotThere "* ]]
    run -0 ssbroute rules CHOOSE-0
    [[ $(grep -A1 '^Properties' <<<"$output") == *"  CopiesOfALiveRouteDoNotChangeTheOddsOfAnyAddress "* ]]
    [ "$(grep -c CopiesOfALiveRouteDoNot <<<"$output")" -eq 1 ]
    [ "$(grep -c '^- ..Code and tests' "$specification/routing.md")" -eq "$(ids_of routing.md | wc -l)" ]
}

@test "a reading shows the passages that its other answer changes, with both outcomes" {
    run -0 ssbroute rules forwarding-inactive
    [ "$(grep -oE '^  Example [0-9] ¶[0-9]' <<<"$output" | xargs)" = "Example 6 ¶2 Example 7 ¶2" ]
    contains 'with `drop` (preferred): drop' 'with `delay`: delay'
    run -0 ssbroute rules absent-service-outgoing
    contains "Example 1 ¶2 says drop" "C-1"
    run -0 ssbroute rules absent-service-incoming
    contains "The introduction of example 6 says delay"
    run -0 ssbroute rules expiry-instant
    contains "No outcome in Microsoft's examples changes."
}

@test "the impact of a reading counts the cases that a router with the other answer fails" {
    local failing
    failing=$(ssbroute conform --no-derived --profile "$specification/profiles/preferred.json" --report tap=- \
        --impl "'$SSBROUTE' serve --reading no-match-incoming=drop" | grep '^not ok' | grep -vc TODO)
    [ "$failing" -gt 0 ]
    run -0 ssbroute rules no-match-incoming
    contains "Required golden cases that change: $failing"$'\n'
}

@test "the impact of a reading over time is measured on the timelines" {
    run -0 ssbroute rules picked-identifier
    contains "Required golden timelines that change: " "For example  timelines/" 'with `anew` (preferred): ' 'with `kept`: '
    contains "No outcome in Microsoft's examples changes."
}

@test "--impact puts every reading into one of three groups" {
    run -0 ssbroute rules --impact
    [ "$(awk 'NR > 1 && /^[a-z]/ { print $1 }' <<<"$output" | sort)" = "$(ids_of readings.md | sort)" ]
    group() { sed -n "/$1.*:\$/,/^\$/p" <<<"$output" | awk '/^[a-z]/ { print $1 }' | xargs; }
    [ "$(group examples)" = "absent-service-outgoing absent-service-incoming forwarding-inactive" ]
    [ "$(group reported)" = "pending-route-request identified-database-without-service" ]
    refused "ID excludes --impact" ssbroute rules --impact MATCH-1
}

# bats test_tags=diagnosis
@test "a finding of lint is shown with its meaning and fix" {
    run -0 ssbroute rules replica-port-differs
    [ "${lines[0]}" = replica-port-differs ]
    contains port "Fix: "
}

@test "one id is shown at a time" {
    run --separate-stderr ssbroute rules MATCH-1 MATCH-2
    [ "$status" -eq 2 ]
    [ -z "$output" ]
    [[ $stderr == *MATCH-2* ]]
}

@test "there are no colours where standard output is no terminal" {
    run ssbroute rules MATCH-2
    [[ $output == MATCH-2* && $output != *$'\e'* ]]
}

@test "standard output that takes no more is told" {
    refused "standard output: could not be written completely" sh -c '"$SSBROUTE" rules >/dev/full'
    refused "standard output: could not be written completely" sh -c '"$SSBROUTE" rules MATCH-2 >&-'
}

@test "the id of a convention leads to its description" {
    for convention in invalid-route name-collation; do
        refused "$convention: this is a convention" ssbroute rules "$convention"
        [[ $stderr == *'"Conventions" in spec/routing.md'* ]]
    done
    run -0 ssbroute rules resend_after
    [[ $output != *convention* ]]
}
