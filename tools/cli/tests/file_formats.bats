#!/usr/bin/env bats
# Hand-written JSON, and files that are meant for another command.

load commands

timelines=$BATS_TEST_DIRNAME/../../../golden/timelines
timeline=$BATS_TEST_DIRNAME/../../../docs/guide/failover.json

recording() { printf '{"timeline":\n%s,\n"history": [%s]}\n' "$(cat "$timeline")" "${1:-}" >recording.json; }

@test "decide names the command for another format" {
    recording
    cp "$timelines/order.json" timeline-group.json
    refused "timeline-group.json: the file is a group of golden timelines, which this command does not read; use \`ssbroute simulate\`" \
        ssbroute decide timeline-group.json
    refused "recording.json: the file is a recorded history" ssbroute decide recording.json
    refused "$timeline: the file is a timeline" ssbroute decide "$timeline"
}

@test "decide skips the timelines in a folder, unless there is nothing else" {
    mkdir folder
    cp "$timeline" folder/timeline.json
    refused "folder/timeline.json: the file is a timeline" ssbroute decide folder
    cp send.json folder
    prints "$sent" ssbroute decide --json folder
}

@test "simulate, check-history and conform name the command for another format" {
    refused "group.json: the file is a group of golden cases" ssbroute simulate group.json
    refused "send.json: the file is a scenario, which this command does not read; use \`ssbroute decide\`" ssbroute check-history send.json
    refused "$timeline: the file is a timeline" ssbroute check-history "$timeline"
    refused "send.json: the file is a scenario" ssbroute conform --list --cases send.json
    refused "send.json: the file is a scenario" ssbroute report merge send.json
}

# bats test_tags=diagnosis
@test "where names the command for another format" {
    recording
    ssbroute cases --no-derived --filter 'examples/1-*' >cases.jsonl
    refused "recording.json: the file is a recorded history" ssbroute where recording.json
    refused "cases.jsonl: the file is a list of cases" ssbroute lint cases.jsonl
    ssbroute where --json send.json >answer.json
    refused 'answer.json: the file is the output of `ssbroute where`, which no command reads' ssbroute where answer.json
}

@test "a document can name its schema" {
    sed '1s|{|{"$schema": "scenario.schema.json", |' send.json >with-schema.json
    prints "$sent" ssbroute decide --json with-schema.json
    recording
    sed -i '1s|{|{"$schema": "timeline.schema.json", |' recording.json
    run -1 ssbroute check-history recording.json
    contains incomplete
}

@test "a trailing comma is named" {
    printf '{"instance": {"databases": [\n  {"name": "msdb"},\n]}}' >comma.json
    refused "comma.json: line 2, column 19: JSON does not allow a trailing comma" ssbroute decide comma.json
    printf '{"history": [\n{},\n]}' >comma.json
    refused "comma.json: line 3, column 1: JSON does not allow a trailing comma" ssbroute check-history comma.json
}

@test "a comment in JSON is named" {
    printf '{"instance": {"databases": [\n  {"name": "msdb"}  // the only one\n]}}' >comment.json
    refused "comment.json: line 2, column 21: JSON does not allow a comment" ssbroute decide comment.json
    printf '// saved by hand\n{"instance": {}}' >comment.json
    refused "comment.json: expected a scenario in JSON" ssbroute decide comment.json
    [[ $stderr == *"found text that begins with '// saved by hand'"* ]]
}

@test "the lines of a recording are counted from the start of the file" {
    recording $'\n{"at": oops}'
    refused "recording.json: /history/0: line $(grep -n oops recording.json | cut -d: -f1), column 8: " ssbroute check-history recording.json
}
