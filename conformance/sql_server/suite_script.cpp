#include "conformance/sql_server/suite_script.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sstream>
#include <utility>
#include <vector>

#include "conformance/sql_server/case_batches.hpp"
#include "conformance/sql_server/recorder.hpp"
#include "conformance/sql_server/safeguards.hpp"
#include "conformance/verdicts/outcome_text.hpp"
#include "formats/sql/script.hpp"
#include "formats/sql/tsql_text.hpp"
#include "model/outcome_words.hpp"

namespace ssbroute::conformance::sql_server {
namespace {

using formats::GoldenCase;

struct RunnableCase {
    GoldenCase const* golden;
    StagedCase staged;
};

void write_introduction(sql::Script& script, Footprint const& footprint) {
    script.comment(
        fmt::format("Use a test instance. This script creates and drops TRUSTWORTHY databases and an event "
                    "session, all named {}*. It has not been tested against SQL Server.",
                    reserved_prefix));
    if (footprint.changes_instance)
        script.comment(
            "It also REPLACES THE ROUTES IN msdb and creates an endpoint, a certificate and, if master has "
            "none, a master key. It undoes these changes after each case.");
    script.comment(fmt::format("  Run:       sqlcmd -S TEST -C -b -i {} | tee results.txt",
                               footprint.changes_instance ? "instance-wide.sql" : "cases.sql"));
    script.comment("  Judge:     ssbroute conform --results results.txt");
    script.comment(
        "  Clean up an interrupted run with cleanup.sql (ssbroute cases --format tsql --cleanup).");
}

void write_recorder(sql::Script& script) {
    std::istringstream lines(embedded::sql_server_recorder());
    for (std::string line; std::getline(lines, line);) script.add(line);
}

void write_expectation(sql::Script& script, GoldenCase const& golden) {
    script.blank_line();
    script.comment("Case " + golden.id);
    script.comment(golden.title);
    script.comment(fmt::format("Expected: {} ({})", text(std::span<Outcome const>(golden.permitted)),
                               text(std::span<Rule const>(golden.rules))));
    for (auto const& other : golden.contested) {
        std::vector<std::string> answers;
        for (auto const& reading : readings)
            if (other.readings.contains(reading.reading))
                answers.push_back(fmt::format("{} is {}", reading.id, reading.answers[1]));
        script.comment(fmt::format("Or, if {}: {}", fmt::join(answers, " and "), by_members(other.outcome)));
    }
}

void write_run(sql::Script& script, std::vector<RunnableCase> const& cases) {
    Footprint whole;
    for (auto const& one : cases) whole.add(one.staged);
    write_introduction(script, whole);
    write_session_start(script);
    write_preflight(script, whole);
    write_recorder(script);
    script.add("EXEC #ssbroute_print_run;");
    script.end_batch();
    std::size_t number = 0;
    for (auto const& one : cases) {
        write_expectation(script, *one.golden);
        // The server buffers PRINT until the batch ends.
        script.add(fmt::format("PRINT {};", tsql_string(fmt::format("Case {} of {}: {}", ++number,
                                                                    cases.size(), one.golden->id))));
        script.end_batch();
        write_case(script, *one.golden, one.staged);
        Footprint own;
        own.add(one.staged);
        write_teardown(script, own);
    }
    script.blank_line();
    script.add(fmt::format(R"(EXEC #ssbroute_print '{{"cases_run":{}}}';)", cases.size()));
    write_session_end(script);
}

}  // namespace

Expected<StagedCase> stage_within(Reach reach, Scenario const& scenario, int port) {
    auto staged = stage(scenario, port);
    if (staged && staged->instance_changes && reach == Reach::own_databases)
        return tl::unexpected(Error{"", "needs msdb and an endpoint (--instance-wide)"});
    return staged;
}

SuiteScript suite_script(std::span<GoldenCase const> cases, Reach reach) {
    std::vector<RunnableCase> runnable;
    std::vector<std::string> skipped;
    int endpoints = 0;
    for (auto const& golden : cases) {
        auto staged =
            stage_within(reach, golden.scenario, first_loopback_port + (endpoints % loopback_ports));
        if (!staged) {
            skipped.push_back(fmt::format("Skipped {}: {}", golden.id, staged.error().message));
            continue;
        }
        if (staged->instance_changes) ++endpoints;
        runnable.push_back({&golden, std::move(*staged)});
    }
    sql::Script script(
        fmt::format("conformance cases ({} to run, {} skipped)", runnable.size(), skipped.size()));
    if (!runnable.empty()) write_run(script, runnable);
    for (auto const& line : skipped) script.comment(line);
    return {script.text(), runnable.size()};
}

std::string cleanup_script(std::span<GoldenCase const> cases) {
    Footprint footprint;
    for (auto const& golden : cases)
        if (auto const staged = stage(golden.scenario)) footprint.add(*staged);
    sql::Script script("cleanup after an interrupted run of the conformance cases");
    write_session_start(script);
    write_teardown(script, footprint);
    write_session_end(script);
    return script.text();
}

}  // namespace ssbroute::conformance::sql_server
