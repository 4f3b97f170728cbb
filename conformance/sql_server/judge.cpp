#include "conformance/sql_server/judge.hpp"

#include <algorithm>
#include <fmt/format.h>

#include "conformance/derived/derived_id.hpp"
#include "conformance/sql_server/observation.hpp"
#include "conformance/sql_server/results.hpp"
#include "io/files.hpp"
#include "text/escape.hpp"

namespace ssbroute::conformance::sql_server {
namespace {

// The cases without a record may not have been reached, so they get no verdict.
void keep_finished_cases(Report& report, Results const& results) {
    std::erase_if(report.cases, [&](CaseReport const& one) { return !results.cases.contains(one.id); });
    report.ending = Ending::interrupted;
    auto const cause =
        results.server_error.empty() ? "" : ". The server reported: " + printable(results.server_error);
    report.checks.push_back(
        {"finished", Held::no,
         "the run was interrupted; run the script from `ssbroute cases --format tsql --cleanup`, "
         "then run the cases again" +
             cause});
}

// Without this check, a run could pass although its derived cases were never judged.
bool skips_derived_records(Results const& results, std::span<formats::GoldenCase const> corpus) {
    return std::none_of(corpus.begin(), corpus.end(), [](auto const& one) { return is_derived(one.id); }) &&
           std::any_of(results.cases.begin(), results.cases.end(),
                       [](auto const& record) { return is_derived(record.first); });
}

}  // namespace

Expected<Report> judge_results(std::string const& path, std::span<formats::GoldenCase const> corpus,
                               std::span<SelectedCase const> cases, RunOptions const& options) {
    auto const sources =
        formats::read_sources({path}, formats::largest_source, formats::InvalidBytes::replaced);
    if (!sources) return tl::unexpected(sources.error());
    if (sources->size() != 1) return tl::unexpected(Error{path, "is a directory; pass the results file"});
    auto const results = read_results(sources->front().text);
    if (!results) return tl::unexpected(formats::in_source(sources->front(), results.error()));

    auto report = replay(cases, options,
                         [&](SelectedCase const& one) { return observe(corpus[one.position], *results); });
    report.implementation = {results->is_synthetic ? "Synthetic results for SQL Server" : "SQL Server",
                             results->product_version};
    if (!results->is_finished) keep_finished_cases(report, *results);
    if (cases.size() == corpus.size() && skips_derived_records(*results, corpus))
        report.checks.push_back(
            {"derived", Held::no, "the results include derived cases; add --derived to judge them"});
    auto const settled = std::count_if(report.cases.begin(), report.cases.end(), [](CaseReport const& one) {
        return one.verdict != Verdict::unsupported;
    });
    report.checks.push_back({"observed", settled > 0 ? Held::yes : Held::no,
                             fmt::format("the results settle {} of {} cases", settled, cases.size())});
    return report;
}

}  // namespace ssbroute::conformance::sql_server
