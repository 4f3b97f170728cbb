#include "cli/text/failure_hints.hpp"

#include <algorithm>
#include <fmt/format.h>

#include "cli/text/recording_report.hpp"
#include "conformance/results/json_members.hpp"
#include "delivery/judge/judge.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "formats/json/timelines/timeline_json.hpp"
#include "text/trim.hpp"

namespace ssbroute::cli {
namespace {

// A report can come from a file, so the history may be missing or malformed.
Expected<delivery::History> first_rejected_history(conformance::CaseReport const& one) {
    for (auto const& seen : one.seen) {
        if (!seen.wrong_step) continue;
        auto const& all = conformance::list(seen.response, "histories");
        auto const index = seen.wrong_step->history;
        return formats::read_history(
            formats::Json(index < all.size() ? all[index] : conformance::list(seen.response, "history")));
    }
    return tl::unexpected(Error{one.id, "no history has a wrong step"});
}

}  // namespace

std::string failure_hints(conformance::Report const& report, conformance::Summary const& summary) {
    if (report.suite != conformance::Suite::timelines || summary.causes.empty()) return "";
    auto const& case_id =
        summary.smallest_failure ? summary.smallest_failure->case_id : summary.causes.front().simplest;
    auto const& failing = *std::find_if(report.cases.begin(), report.cases.end(),
                                        [&](auto const& one) { return one.id == case_id; });
    auto const timeline = formats::read_timeline(formats::Json(failing.question));
    auto const history = first_rejected_history(failing);
    if (!timeline || !history) return "";

    auto const answers = summary.profile.followed(report.declared).answers;
    conformance::Answers consulted = 0;
    auto profile = conformance::profile_over_time(answers);
    profile.consulted = &consulted;
    delivery::JudgeOptions const options{report.timing, report.implementation.level};
    delivery::Judge judge(*timeline, profile, options);
    for (auto const& step : *history)
        if (!judge.accept_step(step)) break;
    auto const verdict = judge.finish().verdict;
    auto hints =
        conformance::find_hints({*timeline, *history, false, answers, options, verdict, consulted, true},
                                conformance::hint_budget(judge.work()));
    // The run has already judged the history under every reading.
    hints.untried_readings = {};
    auto const lines = hints_text(hints, report.timing);
    return lines.empty() ? "" : fmt::format("About the failure of {}:\n{}", case_id, trim_end(lines));
}

}  // namespace ssbroute::cli
