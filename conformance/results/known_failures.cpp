#include "conformance/results/known_failures.hpp"

#include <cstddef>

#include "conformance/timelines/derived_timelines.hpp"

namespace ssbroute::conformance {
namespace {

CaseStatus status_of_case(CaseReport const& one) {
    CaseStatus status{one.id, one.verdict, !one.convention.empty(), one.seen.size()};
    for (auto const& seen : one.seen) {
        auto const kind = verdict_with_id(seen.response.begin().key());
        status.has_error = status.has_error || kind == Verdict::error;
        status.has_fault = status.has_fault || kind >= Verdict::crash;
    }
    status.was_asked = one.was_asked;
    status.evidence = one.evidence;
    status.fails_deliveries = one.fails_deliveries;
    return status;
}

// Every valid derived timeline exists, even if the suite does not list it.
NamesMissingCase missing_from(CaseIds const& existing) {
    return [&existing](KnownFailure const& line) {
        return line.is_missing_from(existing) && !names_derived_timeline(line.cases);
    };
}

}  // namespace

RunStatus status_of(Report const& report) {
    RunStatus run{report.suite, report.is_strict, report.requires_optional, report.is_partial,
                  report.declared};
    for (auto const& one : report.cases) run.cases.push_back(status_of_case(one));
    return run;
}

void apply(KnownFailures const& known, CaseIds const& existing, EditionOf const& edition, Report& report) {
    auto const comparison = compare_with_list(status_of(report), known, missing_from(existing), edition);
    for (std::size_t i = 0; i < report.cases.size(); ++i) report.cases[i].known = comparison.known[i];
    report.ratchet.insert(report.ratchet.end(), comparison.changes.begin(), comparison.changes.end());
    report.notes.insert(report.notes.end(), comparison.notes.begin(), comparison.notes.end());
    report.recorded_answers = comparison.recorded_answers;
}

std::string updated(KnownFailures const& known, CaseIds const& existing, Report const& report) {
    return updated_list(status_of(report), known, missing_from(existing));
}

}  // namespace ssbroute::conformance
