#include "conformance/results/contested_cases.hpp"

#include <algorithm>
#include <bit>
#include <fmt/format.h>
#include <utility>

#include "text/phrases.hpp"

namespace ssbroute::conformance {

std::map<Answers, std::vector<CaseReport const*>> contested_by_readings(Report const& report,
                                                                        ReadingProfile const& profile) {
    auto const followed = profile.followed(report.declared).answers;
    auto const cost = [&](Answers answers) {
        return std::pair(std::popcount(answers & ~followed),
                         std::popcount(report.declared.open_among(answers)));
    };
    std::map<Answers, std::vector<CaseReport const*>> groups;
    for (auto const& one : report.cases) {
        if (one.verdict != Verdict::contested || !is_required(report, one)) continue;
        Answers needed = 0;
        for (auto const& evidence : one.evidence)
            needed |= *std::min_element(evidence.allowed.begin(), evidence.allowed.end(),
                                        [&](Answers a, Answers b) { return cost(a) < cost(b); });
        needed = report.declared.open_among(needed);
        if (needed == 0) groups[0].push_back(&one);
        for (auto const& reading : all_readings)
            if ((needed & reading.mask) != 0) groups[reading.mask].push_back(&one);
    }
    return groups;
}

std::string contested_caveat(Tally const& tally) {
    auto const required = tally.contested_required_cases();
    if (required == 0) return "";
    auto text = "This pass depends on " + counted(required, "contested answer");
    if (auto const optional = tally.count(Verdict::contested) - required; optional > 0)
        text += fmt::format(" (not counting {})", counted(optional, "optional case"));
    return text + ", whose readings the profile leaves open.";
}

}  // namespace ssbroute::conformance
