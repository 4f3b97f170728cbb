// Runs cases against an implementation.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "conformance/derived/case_filter.hpp"
#include "conformance/protocol/implementation.hpp"
#include "conformance/results/report.hpp"
#include "conformance/runner/suite_case.hpp"
#include "conformance/verdicts/ratchet.hpp"

namespace ssbroute::conformance {

struct RunOptions {
    std::string command;
    Suite suite = Suite::decisions;
    Implementation::Limits limits;
    /// How many processes work at a time.
    std::size_t jobs = 1;
    std::size_t repeat = 1;
    /// What the cases are judged under, for the report.
    PartialProfile declared;
    /// The run ends after so many failures, or with a list, answers that fail it.
    std::optional<std::size_t> most_failures;
    ListedVerdicts known;
    bool requires_optional = false;
    delivery::Timing timing = {};
    /// An unsupported case fails the run, unless it is known.
    bool is_strict = true;
    FailsList fails_list = {};

    [[nodiscard]] Conventions conventions() const { return conventions_required_if(requires_optional); }
};

/// Selects the ids that match one of the globs, or all ids if there is no glob. The name of a group matches
/// its cases.
CaseFilter filter_of(std::vector<std::string> const& globs);

/// A filter that keeps at least the cases that `select` picks, so that the others need not be built.
CaseFilter candidates_for(std::vector<std::string> const& filters);

/// What a filter can match.
struct CaseLabel {
    std::string id;
    std::vector<std::string_view> rules = {};
};

template <typename Case>
CaseLabel label_of(Case const& one) {
    CaseLabel label{one.id};
    if constexpr (requires { one.rules; })
        for (auto const rule : one.rules) label.rules.push_back(id(rule));
    if constexpr (requires { one.tested_rules; })
        for (auto const rule : one.tested_rules) label.rules.push_back(id(rule));
    return label;
}

/// The places of the cases that match a filter (all, if there is none), and of these every N-th for a shard
/// K/N. The cases of a sequence stay in one shard. A filter is a glob, a group or the id of a rule. One that
/// matches no case is an Error, even beside others.
Expected<std::vector<std::size_t>> select(std::span<CaseLabel const> cases,
                                          std::vector<std::string> const& filters, Shard shard = {});

/// A case that is to be run, and its place in the corpus.
struct SelectedCase {
    std::size_t position;
    std::string id;
    std::unique_ptr<SuiteCase> suite_case;
};

struct Progress {
    std::size_t done;
    std::size_t failures;
    std::size_t all;
};

/// Runs the checks of the run itself, then asks every case. The implementation is started once a job and
/// kept, and asked one question at a time. `watch` is told now and then how far it is. Of cases that were not
/// answered when the run ends early nothing is reported. A Fault if the implementation does not start.
OrFault<Report> run(std::span<SelectedCase const> cases, RunOptions const& options, Stop const& stop,
                    std::function<void(Progress const&)> const& watch);

/// The report of a run that stopped without results. Its only check has failed, and gives the reason.
Report stopped_report(std::string check, std::string reason);

/// Makes the verdicts final, which requires comparing the answers of all cases.
void settle(Report& report, std::span<SelectedCase const> cases, RunOptions const& options);

/// Judges responses that were recorded earlier. The caller names the implementation.
Report replay(std::span<SelectedCase const> cases, RunOptions const& options,
              std::function<Response(SelectedCase const&)> const& recorded);

/// Adds one warning for the cases that contradict the oracle, because a router with the same mistake passes.
/// Only the first report gets the warning, but each gets its caveat.
void warn_of_wrong_cases(std::span<Report> reports, std::span<SelectedCase const> cases);

}  // namespace ssbroute::conformance
