#include "conformance/results/caveats.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "conformance/results/contested_cases.hpp"
#include "text/escape.hpp"
#include "text/phrases.hpp"

namespace ssbroute::conformance {
namespace {

std::string replacement_caveat(Report const& report) {
    std::vector<std::string_view> ids;
    for (auto const& one : report.cases)
        if (one.needs_profile && !is_failure(one.verdict)) ids.emplace_back(one.id);
    if (ids.empty()) return "";
    return fmt::format("{} only because the profile replaces the case's outcomes{} {}",
                       counted(ids.size(), "answer passes", "answers pass"),
                       ids.size() == 1 ? ":" : "; the first is", ids.front());
}

}  // namespace

void add_caveat(Report& report, std::string caveat) {
    auto& all = report.caveats;
    if (std::find(all.begin(), all.end(), caveat) == all.end()) all.push_back(std::move(caveat));
}

void add_warning(Report& report, std::string warning, std::string caveat) {
    report.warnings.push_back(std::move(warning));
    add_caveat(report, std::move(caveat));
}

std::vector<std::string> run_caveats(Report const& report) {
    auto caveats = report.caveats;
    if (!report.exit_warning.empty()) caveats.emplace_back(unclean_exit_caveat);
    return caveats;
}

std::vector<std::string> pass_caveats(Report const& report, Summary const& summary) {
    if (!summary.tally.passes()) return {};
    auto caveats = run_caveats(report);
    caveats.push_back(replacement_caveat(report));
    caveats.push_back(contested_caveat(summary.tally));
    std::erase(caveats, "");
    std::transform(caveats.begin(), caveats.end(), caveats.begin(), visible);
    return caveats;
}

std::vector<std::string> ci_caveats(Report const& report, Summary const& summary) {
    auto caveats = pass_caveats(report, summary);
    if (summary.tally.passes() && summary.tally.has_tested_nothing())
        caveats.emplace_back("This run passes with nothing tested: every case was skipped.");
    return caveats;
}

}  // namespace ssbroute::conformance
