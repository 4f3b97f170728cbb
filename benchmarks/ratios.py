#!/usr/bin/env python3
"""Runs the benchmarks and prints a Markdown table. Exits 1 if a result exceeds its threshold.

Comparisons between different programs depend on the machine, so they are only reported.
"""
import argparse
import itertools
import json
import os
import pathlib
import resource
import shlex
import statistics
import subprocess
import sys
import tempfile
import time

import ctest_example
import decision_logs
import estates
import long_recordings
import outages
import over_time
import previews
import results
import route_changes
import timeline_suite

SERVED_LINES = 100_000
SERVED_RUNS = 3
FEW_ROUTES, MANY_ROUTES = 10, 10_000
FEW_ALTERNATIVES, MANY_ALTERNATIVES = 100, 1_000
CORPUS_REPEATED = 20
CORPUS_REPEATED_BY_WASM = 100
CONFORM_RUNS = 5
FEW_ROUTES_TO_READ = 10_000
FEW_QUEUES = 3_000
IMPORT_RUNS = 11
FEW_CASES, MANY_CASES = 100_000, 1_000_000
FEW_MESSAGES, MANY_MESSAGES = 100_000, 1_000_000
FEW_FORWARDERS, MANY_FORWARDERS = 1, 10
CHAIN_RUNS = 3


def decision_times(build):
    """Median CPU nanoseconds of each benchmark of decision-benchmark."""
    output = subprocess.run(
        [
            build / "benchmarks" / "decision-benchmark",
            "--benchmark_format=json",
            "--benchmark_repetitions=7",
            "--benchmark_enable_random_interleaving=true",
            "--benchmark_report_aggregates_only=true",
        ],
        check=True,
        capture_output=True,
    ).stdout
    nanoseconds = {"ns": 1, "us": 1e3, "ms": 1e6, "s": 1e9}
    return {
        entry["run_name"]: entry["cpu_time"] * nanoseconds[entry["time_unit"]]
        for entry in json.loads(output)["benchmarks"]
        if entry["aggregate_name"] == "median"
    }


def cpu_seconds(command, lines):
    """User and system seconds of a command that reads `lines`."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    with open(lines, "rb") as stdin:
        subprocess.run(command, stdin=stdin, stdout=subprocess.DEVNULL, check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def corpus_scenarios(build):
    flat = subprocess.check_output([build / "ssbroute", "cases", "--no-derived"], text=True)
    return [json.dumps(json.loads(line)["scenario"]) for line in flat.splitlines()]


def recorded_questions(build, scenarios, count):
    """The corpus's scenarios, over and over, as questions in a file."""
    path = build / "questions.jsonl"
    with open(path, "w", encoding="utf-8") as out:
        for number, scenario in zip(range(count), itertools.cycle(scenarios)):
            out.write(f'{{"id": {number}, "scenario": {scenario}}}\n')
    return path


def serve_against_echo(build):
    questions = recorded_questions(build, corpus_scenarios(build), SERVED_LINES)
    pairs = [
        (
            cpu_seconds([build / "ssbroute", "serve"], questions),
            cpu_seconds([build / "benchmarks" / "json-echo"], questions),
        )
        for _ in range(SERVED_RUNS)
    ]
    size = questions.stat().st_size / SERVED_LINES
    return statistics.median(a / b for a, b in pairs), size


def elapsed(command, stdin=subprocess.DEVNULL):
    begun = time.monotonic()
    subprocess.run(command, stdin=stdin, stdout=subprocess.DEVNULL, check=True)
    return time.monotonic() - begun


def conform_against_serve(build):
    """The corpus over and over: through the runner and a pipe, against the oracle alone with the same lines."""
    scenarios = corpus_scenarios(build)
    questions = recorded_questions(build, scenarios, CORPUS_REPEATED * len(scenarios))
    oracle = [build / "ssbroute", "serve"]
    runner = [build / "ssbroute", "conform", "--no-derived", "--impl", shlex.join(map(str, oracle)),
              "--repeat", str(CORPUS_REPEATED), "--cases", "golden"]
    ratios = []
    for _ in range(CONFORM_RUNS):
        with open(questions, "rb") as stdin:
            ratios.append(elapsed(runner) / elapsed(oracle, stdin))
    return statistics.median(ratios)


def wasm_against_serve(build, package):
    """The corpus over and over: by WebAssembly in Node.js, against the program with the same lines."""
    scenarios = corpus_scenarios(build)
    questions = recorded_questions(build, scenarios, CORPUS_REPEATED_BY_WASM * len(scenarios))
    javascript = ["node", pathlib.Path(__file__).with_name("answer_lines.mjs"), package]
    return statistics.median(
        cpu_seconds(javascript, questions) / cpu_seconds([build / "ssbroute", "serve"], questions)
        for _ in range(SERVED_RUNS)
    )


def peak_memory(command):
    """Bytes, of the command or of a process that it waited for, whichever is more."""
    return time_and_memory(command, statuses=(0,))[1]


def fuzz_memory(build, cases):
    with tempfile.TemporaryDirectory() as folder:
        return peak_memory([build / "ssbroute", "fuzz", "--impl", f"{shlex.quote(str(build / 'ssbroute'))} serve",
                            "--cases", str(cases), "--seed", "1", "--output", folder])


def script_of(statements):
    """A script of CREATE ROUTE statements, about 100 bytes each."""
    lines = ["CREATE DATABASE Sales;", "GO", "USE Sales;", "GO"]
    for number in range(statements):
        lines.append(f"CREATE ROUTE [Route{number}] WITH SERVICE_NAME = N'Service{number}', -- to its host\n"
                     f"    ADDRESS = N'TCP://host{number % 500}.example:4022';")
        if number % 100 == 99:
            lines.append("GO")
    return "\n".join(lines) + "\n"


def time_and_memory(command, statuses=(0, 1)):
    """CPU seconds and peak bytes of a command; findings are no failure."""
    # A direct child would inherit Python's own peak memory, which can hide the command's.
    with tempfile.NamedTemporaryFile("r") as kilobytes:
        timed = ["time", "--quiet", "--format=%M", f"--output={kilobytes.name}", *command]
        process = subprocess.Popen(timed, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
        assert os.waitstatus_to_exitcode(status) in statuses, f"{command[:8]} failed"
        return usage.ru_utime + usage.ru_stime, int(kilobytes.read()) * 1024


def export_of(rows):
    """sys.routes as a CSV file, with as many bytes a row as a statement of the script."""
    lines = ["database_name,name,remote_service_name,broker_instance,lifetime,address,mirror_address"]
    lines += [f"Sales,Route{number},//warehouse.example/orders/incoming/Service{number},NULL,2031-12-31T23:59:59.000,"
              f"TCP://host{number % 500}.example:4022,NULL" for number in range(rows)]
    return "\n".join(lines) + "\n"


def reading_lines(build):
    """Scripts and exports with ten times as many routes: the time that they take more, and the memory of the larger."""
    lines, gigabytes = [], 0
    for command, ending, text_of, bar in (("import", "sql", script_of, 13), ("import", "csv", export_of, 13),
                                          ("lint", "sql", script_of, 15)):
        small, large = (build / f"{size}.{ending}" for size in ("small", "large"))
        small.write_text(text_of(FEW_ROUTES_TO_READ), encoding="utf-8")
        large.write_text(text_of(10 * FEW_ROUTES_TO_READ), encoding="utf-8")
        runs = [[time_and_memory([build / "ssbroute", command, path]) for path in (small, large)] for _ in range(IMPORT_RUNS)]
        gigabytes = max(gigabytes, *(larger[1] / 1e9 for _, larger in runs))
        name = f"{command} of {large.stat().st_size / 1e6:.0f} MB of {ending}, {10 * FEW_ROUTES_TO_READ:,} routes / {FEW_ROUTES_TO_READ:,}"
        lines.append((name, statistics.median(larger[0] / smaller[0] for smaller, larger in runs), bar))
    return [*lines, ("peak memory of these imports, GB", gigabytes, 1)]


def dropping_lines(build: pathlib.Path) -> list[results.Result]:
    def seconds(count: int) -> float:
        statements = ["CREATE DATABASE Sales", "USE Sales"]
        statements += [f"CREATE QUEUE Q{number}; CREATE SERVICE S{number} ON QUEUE Q{number}" for number in range(count)]
        statements += [f"DROP SERVICE S{number}; DROP QUEUE Q{number}" for number in range(count)]
        script = build / "queues.sql"
        script.write_text("\nGO\n".join(statements), encoding="utf-8")
        return time_and_memory([build / "ssbroute", "import", script], statuses=(0,))[0]

    ratio = statistics.median(seconds(10 * FEW_QUEUES) / seconds(FEW_QUEUES) for _ in range(IMPORT_RUNS))
    return [(f"import of {10 * FEW_QUEUES:,} created and dropped queues / {FEW_QUEUES:,}", ratio, 15)]


def error_lines(build: pathlib.Path) -> list[results.Result]:
    """Each contract has its own message type and a shared one. Every third statement in the transaction may abort it."""
    def seconds(count: int) -> float:
        numbers = range(count)
        statements = ["CREATE DATABASE Sales", "USE Sales", "CREATE QUEUE Q; CREATE MESSAGE TYPE Shared", "SET XACT_ABORT ON; BEGIN TRAN"]
        statements += [f"CREATE MESSAGE TYPE M{n}; CREATE CONTRACT C{n} (M{n} SENT BY ANY, Shared SENT BY ANY);"
                       " IF EXISTS (SELECT * FROM dbo.Flags) DROP MESSAGE TYPE Shared" for n in numbers]
        statements += ["COMMIT", *(f"DROP CONTRACT C{n}; DROP MESSAGE TYPE M{n}" for n in numbers)]
        script = build / "contracts.sql"
        script.write_text("\nGO\n".join(statements), encoding="utf-8")
        return time_and_memory([build / "ssbroute", "import", script], statuses=(0,))[0]

    ratio = statistics.median(seconds(10 * FEW_QUEUES) / seconds(FEW_QUEUES) for _ in range(IMPORT_RUNS))
    return [(f"import of {10 * FEW_QUEUES:,} contracts, message types and possible errors / {FEW_QUEUES:,}", ratio, 15)]


def chain(build, messages, forwarders):
    return [build / "benchmarks" / "delivery-benchmark", "chain", str(messages), str(forwarders)]


def chain_seconds(build, messages, forwarders):
    return cpu_seconds(chain(build, messages, forwarders), os.devnull)


def states_of_two_targets(build, messages):
    command = [build / "benchmarks" / "delivery-benchmark", "two-targets", str(messages)]
    return int(subprocess.run(command, check=True, capture_output=True, text=True).stdout)


def delivery_lines(build):
    sizes = [(MANY_MESSAGES, MANY_FORWARDERS), (FEW_MESSAGES, MANY_FORWARDERS), (MANY_MESSAGES, FEW_FORWARDERS)]
    runs = [[chain_seconds(build, *size) for size in sizes] for _ in range(CHAIN_RUNS)]
    memory = [peak_memory(chain(build, messages, MANY_FORWARDERS)) for messages in (MANY_MESSAGES, FEW_MESSAGES)]
    return [
        (f"sample over {MANY_FORWARDERS} forwarders, {MANY_MESSAGES:,} messages / {FEW_MESSAGES:,}",
         statistics.median(many / few_messages for many, few_messages, _ in runs), 13),
        (f"sample of {MANY_MESSAGES:,} messages, {MANY_FORWARDERS} forwarders / {FEW_FORWARDERS}",
         statistics.median(many / few_forwarders for many, _, few_forwarders in runs), 13),
        (f"memory of a sample, {MANY_MESSAGES:,} messages / {FEW_MESSAGES:,}", memory[0] / memory[1], 1.1),
        ("states of two targets, 20 messages / 10", states_of_two_targets(build, 20) / states_of_two_targets(build, 10), 2.5),
    ]


def oracle_lines(build, package):
    times = decision_times(build)
    served, size = serve_against_echo(build)
    return [
        (f"decision, {MANY_ROUTES:,} routes / {FEW_ROUTES}", times[f"decision/{MANY_ROUTES}"] / times[f"decision/{FEW_ROUTES}"], 4),
        (f"whole answer, {MANY_ALTERNATIVES:,} alternatives / {FEW_ALTERNATIVES}",
         times[f"whole_answer/{MANY_ALTERNATIVES}"] / times[f"whole_answer/{FEW_ALTERNATIVES}"], 15),
        (f"serve / parse and print, {SERVED_LINES:,} lines of {size:.0f} bytes", served, None),
        (f"conform / serve, the corpus {CORPUS_REPEATED} times", conform_against_serve(build), None),
        (f"WebAssembly in Node.js / serve, the corpus {CORPUS_REPEATED_BY_WASM} times", wasm_against_serve(build, package), None),
        (f"memory of fuzz, {MANY_CASES:,} cases / {FEW_CASES:,}", fuzz_memory(build, MANY_CASES) / fuzz_memory(build, FEW_CASES), 1.1),
    ]


def library_lines(build: pathlib.Path) -> list[results.Result]:
    program, benchmark = build / "ssbroute", build / "benchmarks" / "in-process-benchmark"
    conform = [program, "conform", "--optional", "--impl", shlex.quote(str(build / "conformance" / "cpp-adapter"))]
    ratios = [elapsed([benchmark, "suite"]) / elapsed(conform) for _ in range(CONFORM_RUNS)]
    return [("elapsed time of the suite, in process / conform with the C++ adapter", statistics.median(ratios), None)]


def main():
    groups = {
        "throughput": lambda: decision_logs.throughput(build, time_and_memory),
        "oracle": lambda: oracle_lines(build, arguments.package),
        "logs": lambda: decision_logs.lines(build / "ssbroute", time_and_memory),
        "library": lambda: library_lines(build) + ctest_example.lines(build),
        "import": lambda: reading_lines(build) + dropping_lines(build) + error_lines(build),
        "simulation": lambda: delivery_lines(build) + [
            line for module in (over_time, outages, route_changes, long_recordings)
            for line in module.lines(build / "ssbroute", time_and_memory)] + list(timeline_suite.lines(build / "ssbroute")),
        "estates": lambda: (
            line for module in (estates, previews) for line in module.lines(build / "ssbroute", time_and_memory)),
    }
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=pathlib.Path, help="the folder of a release build")
    parser.add_argument("package", type=pathlib.Path, help="the folder of the npm package")
    parser.add_argument("--only", choices=groups, action="append", help="run only this group")
    parser.add_argument("--write", action="store_true", help="record the results in docs/performance.md")
    arguments = parser.parse_args()
    build = arguments.build.resolve()

    passed = [results.report(group, groups[group](), arguments.write) for group in arguments.only or groups]
    sys.exit(not all(passed))


main()
