#!/usr/bin/env bats
# What holds for the program as a whole.

load commands

# The commands that the help lists.
commands() { ssbroute --help | sed -n '/^Subcommands:/,/^$/p' | sed -n 's/^  \([a-z-]*\) .*/\1/p'; }

# misused WORDS COMMAND...: exit status 2, nothing on standard output, the words on standard error.
misused() {
    local words=$1
    shift
    run --separate-stderr "$@"
    show
    [ "$status" -eq 2 ]
    [ -z "$output" ]
    [[ $stderr == *"$words"* ]]
}

@test "--help lists the commands" {
    run --separate-stderr ssbroute --help
    [ "$status" -eq 0 ]
    [ -z "$stderr" ]
    contains decide
    contains serve
    contains rules
}

@test "every command tells of itself and its options" {
    local command
    [ "$(commands | wc -l)" -ge 3 ]
    for command in $(commands); do
        run --separate-stderr ssbroute "$command" --help
        show
        [ "$status" -eq 0 ]
        [ -z "$stderr" ]
        contains "ssbroute $command" --help
    done
    run ssbroute decide --help
    contains FILE
    for option in --json --explain --reading --no-contested --sample; do contains "$option"; done
    run ssbroute serve --help
    for option in --sample --reading --no-contested; do contains "$option"; done
}

@test "--version names program and version, of every command too" {
    run --separate-stderr ssbroute --version
    [ "$status" -eq 0 ]
    [ -z "$stderr" ]
    [[ $output =~ ^ssbroute\ [0-9]+\.[0-9]+\.[0-9]+\ \([0-9a-f]{8}\)$ ]]
    local version=$output command
    for command in $(commands); do prints "$version" ssbroute "$command" --version; done
}

# bats test_tags=diagnosis
@test "no command prints the usage, with the commands grouped by audience" {
    run -2 ssbroute
    [ "$output" = "$(ssbroute --help)" ]
    [[ $output == *"For implementers"*conform*"For reviewers"*decide*"For DBAs"*where* ]]
    [ "$(commands | wc -l)" -eq 15 ]
}

# bats test_tags=diagnosis
@test "help COMMAND is COMMAND --help" {
    prints "$(ssbroute --help)" ssbroute help
    prints "$(ssbroute where --help)" ssbroute help where
    prints "$(ssbroute report merge --help)" ssbroute help report merge
    misused 'did you mean `where`?' ssbroute help wehre
}

@test "every command has examples that use its own options" {
    local command example option
    for command in $(commands); do
        run ssbroute "$command" --help
        [[ $output == *"Examples:"*"\$ ssbroute $command "* ]]
        [[ $output != *REQUIRED* && $output != *" TEXT"* ]]
        while read -r example; do
            while read -r option; do
                # shellcheck disable=SC2086  # a nested command is two words
                ssbroute ${command/#report/report merge} --help | grep -q -- "^  $option "
            done < <(grep -oE -- '--[a-z-]+' <<<"$example")
        done < <(grep '^  \$ ' <<<"$output")
    done
}

# bats test_tags=diagnosis
@test "a mistyped command or option suggests the right one" {
    misused "unknown command 'confrom'; did you mean \`conform\`?" ssbroute confrom --impl x
    misused 'did you mean `trace-route`?' ssbroute trace
    misused 'did you mean `lint`?' ssbroute lnt
    misused 'did you mean `merge`?' ssbroute report marge
    misused "unknown option '--explian'; did you mean \`--explain\`?" ssbroute decide --explian send.json
    misused 'did you mean `--impl`?' ssbroute fuzz --imp=x
    misused "unknown option '--zzz'; see \`ssbroute help lint\`" ssbroute lint --zzz
}

# bats test_tags=diagnosis
@test "habits from other tools get advice" {
    misused 'did you mean `--to`?' ssbroute where -To Orders send.json
    misused 'did you mean `--json`?' ssbroute where --format json send.json
    misused 'put it after `decide`' ssbroute --json decide send.json
    misused 'did you mean `--version`?' ssbroute version
    misused 'did you mean `help`?' ssbroute hepl
    prints "$(ssbroute --help)" ssbroute help help
    prints "$(ssbroute --version)" ssbroute report merge --version
}

# bats test_tags=diagnosis
@test "lint accepts --json, like the other commands" {
    prints "$(ssbroute lint --format json send.json)" ssbroute lint --json send.json
    [[ $output == '{'*'"findings"'* ]]
    misused --json ssbroute lint --json --format sarif send.json
}

# bats test_tags=diagnosis
@test "a malformed option value is answered with the form in the help" {
    refused "--instance send.json: expected NAME=FILE" ssbroute where --instance send.json
    refused "--alias listener: expected HOST=NAME" ssbroute where --alias listener send.json
}

@test "several files can follow --reading and --report" {
    local both
    both=$(ssbroute decide send.json deliver.json --json)
    prints "$both" ssbroute decide --json --reading expiry-instant=live send.json deliver.json
    prints "$both" ssbroute decide --reading=expiry-instant=live --reading self-address=address-or-mirror send.json deliver.json --json
    for shard in 1 2; do
        ssbroute conform --cases group.json --impl "${SSBROUTE@Q} serve" --shard "$shard/2" --report "json=$shard.json"
    done
    ssbroute report merge --report tap=all.tap --report junit=all.xml 1.json 2.json
    [ "$(grep -c '^ok [0-9]* - rules/matching/' all.tap)" -eq 2 ]
    [ -s all.xml ]
}

# bats test_tags=diagnosis
@test "a script, diagram or report on a closed pipe ends the program quietly" {
    local guide=$BATS_TEST_DIRNAME/../../../docs/guide
    mkfifo pipe
    # shellcheck disable=SC2094  # descriptor 9 is a pipe whose reader is gone
    exec 8<>pipe 9>pipe 8<&-
    into_closed_pipe() { "$SSBROUTE" "$@" >&9; }
    ends_quietly() {
        run -141 into_closed_pipe "$@"
        [ -z "$output" ]
    }
    ends_quietly where --fix - "$guide/sales.sql"
    ends_quietly where --diagram - "$guide/sales.sql"
    ends_quietly simulate --diagram - "$guide/failover.json"
    ends_quietly conform --cases group.json --impl "${SSBROUTE@Q} serve" --report json=-
}

@test "help wraps at the width of the terminal" {
    command -v script >/dev/null || skip "script (bsdutils) is not installed"
    script -qec 'stty cols 72; "$SSBROUTE" help conform' /dev/null </dev/null | tr -d '\r' >wrapped
    ssbroute help conform >plain
    grep -q '.\{73\}' plain
    run ! grep -v '^  \$ \|^.\{0,72\}$' wrapped
    diff <(tr -s ' \n' '\n' <plain) <(tr -s ' \n' '\n' <wrapped)
}

@test "the scenario in the help of decide can be decided" {
    ssbroute help decide | sed -n '/^A minimal scenario:/,/^$/p' | tail -n +2 >minimal.json
    prints '{"permitted":[{"outcome":"send","address":"TCP://parts01:4022"}],"contested":[]}' ssbroute decide --json minimal.json
}

@test "the help of decide lists the topic of every group of examples" {
    ssbroute help decide | sed -n 's/ (.*)$//; s/^  \([0-9]\)  /\1 /p' | tr 'A-Z ' 'a-z-' >listed
    diff listed <(basename -s .json "$BATS_TEST_DIRNAME"/../../../golden/examples/*.json)
}

@test "an unknown command is refused" {
    misused "route" ssbroute route
    misused "decid" ssbroute decid send.json
    misused "send.json" ssbroute send.json
    misused "" ssbroute ''
}

@test "an unknown option is refused by its name" {
    misused "" ssbroute --verbose
    misused "--verbose" ssbroute --verbose rules
    misused "--verbose" ssbroute decide --verbose send.json
    misused "--verbose" ssbroute serve --verbose
    misused "--verbose" ssbroute rules --verbose
}

@test "an option without its value is refused by its name" {
    misused "--reading" ssbroute decide send.json --reading
    misused "--sample" ssbroute decide send.json --sample
}

@test "an option is not taken for the value of the option before it" {
    local conform=(conform --cases group.json --impl "${SSBROUTE@Q} serve")
    local missing='the value is missing before the option'
    refused "--update-known: the value is empty;" ssbroute "${conform[@]}" --update-known= --strict
    refused "--update-known: $missing --strict;" ssbroute "${conform[@]}" --update-known --strict
    [ ! -e ./--strict ]
    refused "--update-known: $missing --profile;" ssbroute "${conform[@]}" --update-known --profile=preferred
    # These have a second error, which only follows from the first.
    refused "--known: $missing --profile;" ssbroute "${conform[@]}" --known --profile preferred
    refused "--jobs: $missing --strict;" ssbroute "${conform[@]}" --jobs --strict
    refused "--output: $missing --strict;" ssbroute fuzz --impl true --output --strict
    refused "--profile: $missing --json;" ssbroute decide send.json --profile --json
    refused "--report: $missing --help;" ssbroute report merge a.json --report --help
}

@test "a value may contain or resemble an option" {
    local conform=(conform --cases group.json --impl "${SSBROUTE@Q} serve --sample 1 # --strict")
    run -0 ssbroute "${conform[@]}" --update-known ./--strict
    [ -s ./--strict ]
    # Only other commands have this option.
    run -0 ssbroute "${conform[@]}" --update-known --explain
    [ -s ./--explain ]
    cp send.json ./--json
    prints "$sent" ssbroute decide --json -- --json
}

@test "an empty value is refused" {
    local option impl=(--impl "${SSBROUTE@Q} serve")
    for option in --profile --known --update-known --filter --jobs; do
        refused "$option: the value is empty" ssbroute conform --cases group.json "${impl[@]}" "$option" ''
    done
    refused "--profile: the value is empty" ssbroute decide --profile= send.json send.json
}

@test "a value is taken as it was typed" {
    cp send.json '[a,b]'
    cp send.json 'a='
    prints "$sent" ssbroute decide --json '[a,b]'
    prints "$sent" ssbroute decide --json a=
    refused "unexpected argument '[x]';" ssbroute conform --impl true '[x]'
    run -0 ssbroute conform --cases group.json --impl "${SSBROUTE@Q} serve" --repeat 010 --report json=-
    contains '"repeat": 10,'
    refused "--jobs: expected a whole number" ssbroute conform --impl true --jobs 0x2
}

@test "help and version are results: standard output that takes no more is told" {
    refused "standard output: could not be written completely" sh -c '"$SSBROUTE" --help >/dev/full'
    refused "standard output: could not be written completely" sh -c '"$SSBROUTE" --version >&-'
    refused "standard output: could not be written completely" sh -c '"$SSBROUTE" decide --help >/dev/full'
}

@test "fuzz reports an interrupt that arrives before its first case" {
    run -2 --separate-stderr ssbroute fuzz --impl 'kill -TERM $PPID; exec sleep 60'
    [ "$stderr" = "ssbroute: interrupted" ]
}
