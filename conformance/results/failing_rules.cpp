#include "conformance/results/failing_rules.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>

#include "conformance/derived/derived_id.hpp"

namespace ssbroute::conformance {
namespace {

// A rule ranks high if it has most of the failures, and few other cases.
double failure_weight(FailingRule const& one) { return std::pow(one.failing, 2) / std::sqrt(one.cases); }

// A rule that applies when it should not is missing from the rules of the failing cases, but their group
// tests it.
bool is_about(CaseReport const& one, std::string_view rule) {
    return std::find(one.rules.begin(), one.rules.end(), rule) != one.rules.end() ||
           std::find(one.tested_rules.begin(), one.tested_rules.end(), rule) != one.tested_rules.end();
}

}  // namespace

std::vector<FailingRule> failing_rules(Report const& report) {
    constexpr std::size_t max_rules = 3;
    auto const has_failure = [&](bool is_of_derived_case) {
        return std::any_of(report.cases.begin(), report.cases.end(), [&](CaseReport const& one) {
            return is_derived(one.id) == is_of_derived_case && fails_a_rule(report, one);
        });
    };
    // Some golden cases have far more derived cases than others, which would distort the counts.
    bool const counts_derived = !has_failure(false);
    if (counts_derived && !has_failure(true)) return {};
    std::vector<CaseReport const*> judged;
    for (auto const& one : report.cases)
        if (one.verdict != Verdict::unsupported && one.was_asked && (counts_derived || !is_derived(one.id)))
            judged.push_back(&one);
    std::vector<FailingRule> ranked;
    for (auto const rule : rule_ids()) {
        FailingRule score{rule};
        for (auto const* one : judged) {
            if (!is_about(*one, rule)) continue;
            ++score.cases;
            if (fails_a_rule(report, *one)) ++score.failing;
        }
        // A rule that nine in ten cases use does not tell the failures from the rest.
        if (score.failing > 0 && 10 * score.cases < 9 * judged.size()) ranked.push_back(score);
    }
    std::stable_sort(ranked.begin(), ranked.end(), [](FailingRule const& a, FailingRule const& b) {
        return failure_weight(a) > failure_weight(b);
    });
    ranked.resize(std::min(ranked.size(), max_rules));
    return ranked;
}

}  // namespace ssbroute::conformance
