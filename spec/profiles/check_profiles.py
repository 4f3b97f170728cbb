#!/usr/bin/env python3
"""Checks profiles against the pages that define them, and against implementations: check_profiles.py PROGRAM PROFILE...

Prints TAP.
"""
import json
import pathlib
import re
import shlex
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
PYTHON_EXAMPLE = HERE.parents[1] / "conformance/implementations/python"
ANSWER = re.compile(r"`([a-z-]+)=([a-z-]+)`")

Answers = dict[str, str]


def section(page: str, title: str) -> str:
    return (HERE.parent / page).read_text(encoding="utf-8").partition(f"## {title}\n")[2].partition("\n## ")[0]


def answers_in(rows: list[str]) -> Answers:
    return dict(answer for row in rows for answer in ANSWER.findall(row))


def schema_answers(position: int) -> Answers:
    """The schema lists the preferred answer of each reading first."""
    schema = json.loads((HERE.parent / "schema/profile.schema.json").read_text(encoding="utf-8"))
    return {reading: answers["enum"][position] for reading, answers in schema["$defs"]["any_readings"]["properties"].items()}


def shipped(profile: str) -> Answers:
    answers: Answers = json.loads((HERE / f"{profile}.json").read_text(encoding="utf-8"))["readings"]
    return answers


def exit_status(program: str, profile: str, implementation: list[str], answers: Answers, *selection: str) -> int:
    """Tests an implementation, following `answers`, against a profile."""
    adapter = shlex.join([*implementation, *(f"--reading={reading}={answer}" for reading, answer in answers.items())])
    command = [program, "conform", "--impl", adapter, "--profile", str(HERE / f"{profile}.json"), "--no-derived", *selection]
    return subprocess.run(command, stdout=subprocess.DEVNULL, check=False).returncode


def preferred_checks(program: str) -> dict[str, bool]:
    profile = shipped("preferred")
    readings = re.findall(r'^<a id="([^"]+)">', (HERE.parent / "readings.md").read_text(encoding="utf-8"), re.MULTILINE)
    return {"preferred.json has the preferred answer to every reading": profile == schema_answers(0) and set(profile) == set(readings)}


def default_checks(program: str) -> dict[str, bool]:
    def conform(*readings: str) -> subprocess.CompletedProcess[bytes]:
        adapter = shlex.join([program, "serve", *readings])
        command = [program, "conform", "--impl", adapter, "--filter", "readings/*", "--report", "json=-"]
        return subprocess.run(command, stdout=subprocess.PIPE, check=False)

    profile, other = shipped("default"), schema_answers(1)
    linked = re.findall(r"\]\(#([a-z-]+)\)", section("readings.md", "Readings that the suite requires").partition("\n\nThe others")[0])
    checks = {
        "default.json is what conform declares without a profile": json.loads(conform().stdout)["declared"] == profile,
        "it has the preferred answers of the readings that the page lists": profile == {one: schema_answers(0)[one] for one in linked},
    }
    for reading in profile:
        checks[f"the other answer to {reading} fails"] = conform(f"--reading={reading}={other[reading]}").returncode == 1
    return checks


def reported_checks(program: str) -> dict[str, bool]:
    def status(answers: Answers) -> int:
        return exit_status(program, "reported", [program, "serve"], answers, "--filter", "readings/*")

    profile = shipped("reported")
    rows = [line for line in section("sources.md", "Reported behavior").splitlines() if line.startswith("|")]
    marked = answers_in([row for row in rows if "**differs**" in row])
    differing = dict(profile.items() - schema_answers(0).items())
    return {
        "reported.json has exactly the answers in the table": answers_in(rows) == profile,
        "the table marks exactly the answers that are not preferred": marked == differing,
        "an implementation with the reported answers passes": status(profile) == 0,
        "an implementation with the preferred answers fails": status({}) == 1,
    }


def missing_service_records(program: str) -> list[str]:
    """The examples' outcomes for a service that exists nowhere, without an identifier and with that of each local database."""
    records = []
    for case in map(json.loads, subprocess.check_output([program, "cases", "--no-derived"]).splitlines()):
        scenario = case["scenario"]
        message, databases = scenario["message"], scenario["instance"]["databases"]
        # Only a catch-all route matches whatever the identifier is. Example 1 ¶2 is C-1.
        if case.get("transcribes") in (None, "Example 1 ¶2") or "MATCH-5" not in case["rules"]:
            continue
        if any(message["to_service_name"] in database.get("services", []) for database in databases):
            continue
        for identifier in dict.fromkeys([None, *(database.get("service_broker_guid") for database in databases)]):
            asked = scenario | {"message": message | {"to_broker_instance": identifier}}
            records.append(json.dumps({"id": case["id"], "scenario": asked, "outcome": case["permitted"][0]}))
    return records


def missing_service_checks(program: str) -> dict[str, bool]:
    records = missing_service_records(program)

    def status(*options: str) -> int:
        command = [program, "check-decisions", "--optional", "--profile", str(HERE / "literal.json"), *options, "-"]
        return subprocess.run(command, input="\n".join(records), text=True, stdout=sys.stderr, check=False).returncode

    return {
        "all seven examples have a missing service": len({json.loads(record)["id"].split("/")[1] for record in records}) == 7,
        "literal.json permits their outcomes, with and without a local identifier": status() == 0,
        "with only-route=taken, it would not": status("--reading", "only-route=taken") == 1,
    }


def literal_checks(program: str) -> dict[str, bool]:
    def router(answers: Answers, *selection: str) -> int:
        return exit_status(program, "literal", [sys.executable, str(PYTHON_EXAMPLE / "router.py")], answers, *selection)

    def broker(answers: Answers) -> int:
        selection = ("--timelines", "--filter", "timelines/fruitless-request/*")
        return exit_status(program, "literal", [sys.executable, str(PYTHON_EXAMPLE / "broker.py")], answers, *selection)

    preferred, other = schema_answers(0), schema_answers(1)
    selection = section("readings.md", "How the preferred answer is selected").partition("\n4. ")[0]
    decided = {reading: preferred[reading] for reading in re.findall(r"\]\(#([a-z-]+)\)", selection)}
    departures = section("readings.md", "Departures from Microsoft's text")
    exceptions = {reading: other[reading] for reading in re.findall(r"^\| \[([a-z-]+)\]", departures, re.MULTILINE)}
    of_decisions = {reading: answer for reading, answer in exceptions.items() if reading != "fruitless-request"}
    checks = {
        "literal.json has the answers of the named readings, and reverses the exceptions": shipped("literal") == decided | exceptions,
        "the Python router passes literal.json with the exceptions reversed": router(of_decisions) == 0,
        "the Python router fails literal.json with the preferred answers": router({}, "--filter", "readings/*") == 1,
        "the Python broker passes literal.json with fruitless-request reversed": broker(exceptions) == 0,
        "it also passes if it waits for the timeout, as the page says": broker(of_decisions) == 0,
    }
    for reading in sorted(of_decisions):
        answers = of_decisions | {reading: preferred[reading]}
        checks[f"the Python router fails literal.json unless {reading} is reversed"] = router(answers, "--filter", "readings/*") == 1
    return checks | missing_service_checks(program)


def main(program: str, *profiles: str) -> None:
    checks_of = {"default": default_checks, "preferred": preferred_checks, "reported": reported_checks, "literal": literal_checks}
    checks = {name: passed for profile in profiles for name, passed in checks_of[profile](program).items()}
    print(f"1..{len(checks)}")
    for number, (name, passed) in enumerate(checks.items(), 1):
        print(f"{'ok' if passed else 'not ok'} {number} - {name}")


if __name__ == "__main__":
    main(*sys.argv[1:])
