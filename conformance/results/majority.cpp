#include "conformance/results/majority.hpp"

#include <algorithm>
#include <bit>
#include <fmt/format.h>
#include <map>
#include <vector>

#include "conformance/verdicts/outcome_text.hpp"

namespace ssbroute::conformance {
namespace {

using Votes = std::map<Evidence, std::size_t>;

std::size_t votes_for(Votes const& votes, Answers profile) {
    std::size_t sum = 0;
    for (auto const& [evidence, weight] : votes)
        if (evidence.allows(profile)) sum += weight;
    return sum;
}

// The smallest sets of readings whose answers must change for the evidence to support the profile.
std::vector<Answers> smallest_changes(Evidence const& evidence, Answers profile, Answers fixed) {
    std::vector<Answers> changes;
    for (auto const allowed : evidence.allowed) {
        auto const change = (allowed ^ profile) & evidence.met;
        if ((change & fixed) != 0) continue;
        if (!changes.empty() && std::popcount(change) < std::popcount(changes.front())) changes.clear();
        if (changes.empty() || std::popcount(change) == std::popcount(changes.front()))
            changes.push_back(change);
    }
    return changes;
}

// There are too many profiles to try. This starts with the preferred answers and keeps making the change that
// gains the most votes. A change can cover several readings, because some only take effect together.
Answers best_supported(Votes const& votes, PartialProfile const& declared) {
    auto best = declared.answers;
    auto most = votes_for(votes, best);
    for (;;) {
        auto const current = best;
        for (auto const& [evidence, weight] : votes) {
            if (evidence.allows(current)) continue;
            for (auto const change : smallest_changes(evidence, current, declared.fixed)) {
                auto const sum = votes_for(votes, current ^ change);
                if (sum <= most) continue;
                most = sum;
                best = current ^ change;
            }
        }
        if (best == current) return best;
    }
}

void overrule(CaseReport& one, Answers profile, PartialProfile const& declared) {
    auto const contradicts = [&](Evidence const& evidence) { return !evidence.allows(profile); };
    auto const first = std::find_if(one.evidence.begin(), one.evidence.end(), contradicts);
    if (first == one.evidence.end()) return;
    if (!is_failure(one.verdict)) {
        auto const changes = smallest_changes(*first, profile, declared.fixed);
        auto const disputed = changes.empty() ? first->met : changes.front();
        if (one.verdict == Verdict::conforms && !one.transcribes.empty() && one.departure.empty())
            one.departure =
                fmt::format("the answer agrees with {}, but not with the other answers", one.transcribes);
        one.verdict = Verdict::violates;
        one.some_reading_permits = true;
        // If the case expects a rejected answer, only the other answers speak against it.
        auto const own = permitted_answers(one);
        for (auto const& evidence : one.evidence)
            one.is_only_inconsistent |=
                !own.empty() && contradicts(evidence) && evidence.allows(declared.answers);
        if (one.is_only_inconsistent) one.explanation = "got " + text(std::span<Outcome const>(own));
        one.explanation += fmt::format("; this contradicts {}, which other answers show",
                                       text(PartialProfile::keeping(disputed, profile)));
    }
    std::erase_if(one.evidence, contradicts);
}

}  // namespace

void overrule_minority(Report& report, std::function<bool(CaseReport const&)> const& is_known) {
    Votes votes;
    std::size_t all = 0;
    for (auto const& one : report.cases) all += one.evidence.size();
    for (auto const& one : report.cases) {
        auto const weight = one.convention.empty() ? all * all : all;
        for (auto const& evidence : one.evidence) votes[evidence] += is_known(one) ? 1 : weight;
    }
    std::vector<EvidenceOfCase> distinct;
    for (auto const& [evidence, weight] : votes) distinct.push_back({"", evidence});
    if (is_consistent(distinct)) return;
    auto const profile = best_supported(votes, report.declared);
    for (auto& one : report.cases) overrule(one, profile, report.declared);
}

}  // namespace ssbroute::conformance
