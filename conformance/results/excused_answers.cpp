#include "conformance/results/excused_answers.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <string_view>

#include "text/escape.hpp"
#include "text/phrases.hpp"

namespace ssbroute::conformance {

void report_excused_answers(Report& report, bool needs_right_answer) {
    std::size_t answer_count = 0;
    std::size_t excused_count = 0;
    std::set<std::string_view> convention_ids;
    for (auto const& one : report.cases) {
        if (one.verdict != Verdict::unsupported) ++answer_count;
        if (!one.is_excused) continue;
        ++excused_count;
        convention_ids.insert(one.convention);
    }
    if (excused_count == 0) return;
    auto const& first = *std::find_if(report.cases.begin(), report.cases.end(),
                                      [](CaseReport const& one) { return one.is_excused; });
    report.notes.push_back(
        fmt::format("{} excused, because a convention makes the case optional ({}); --optional makes such "
                    "cases required. For example, {} has {}",
                    counted(excused_count, "wrong answer was", "wrong answers were"),
                    fmt::join(convention_ids, ", "), visible(first.id), visible(first.optional_value)));
    if (needs_right_answer && excused_count == answer_count)
        report.checks.push_back(
            {"answered", Held::no, "every answer was wrong, and was excused as optional"});
}

}  // namespace ssbroute::conformance
