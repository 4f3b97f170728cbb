#include "cli/text/recording_report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string_view>
#include <vector>

#include "cli/text/history_text.hpp"
#include "cli/text/output.hpp"
#include "conformance/results/report.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "text/phrases.hpp"

namespace ssbroute::cli {
namespace {

using delivery::Check;
using delivery::Level;
using formats::Account;
using formats::OrderedJson;

std::string_view verdict_text(JudgedRecording const& judged) {
    if (judged.is_inconclusive()) return "inconclusive";
    switch (judged.check.verdict) {
        case Check::Verdict::permitted: return "permitted";
        case Check::Verdict::not_permitted: return "not permitted";
        case Check::Verdict::incomplete: return "incomplete";
    }
    return "";
}

std::string merge_hint(std::size_t cause) {
    return fmt::format(
        "the step may precede its send at /history/{}; if each instance has its own log, use --merge-logs",
        cause);
}

std::string timing_arguments(delivery::Timing longer, delivery::Timing given) {
    std::vector<std::string> options;
    if (longer.tolerance != given.tolerance)
        options.push_back(fmt::format("--tolerance {}", longer.tolerance));
    if (longer.network_timeout != given.network_timeout)
        options.push_back(fmt::format("--network-timeout {}", longer.network_timeout));
    return fmt::to_string(fmt::join(options, " "));
}

// Longer times also hide real bugs, so the hint states when they are justified.
std::string timing_hint(delivery::Timing longer, delivery::Timing given) {
    std::vector<std::string_view> conditions;
    if (longer.tolerance != given.tolerance) conditions.emplace_back("your clocks can differ that much");
    if (longer.network_timeout != given.network_timeout)
        conditions.emplace_back("your broker can take that long to notice a dead connection or to reconnect");
    return fmt::format("the history passes with {}; use that only if {}", timing_arguments(longer, given),
                       fmt::join(conditions, " and "));
}

std::vector<std::string> untried_options(conformance::HistoryHints const& hints, delivery::Timing given) {
    std::vector<std::string> options;
    for (auto const timing : hints.untried_timings) options.push_back(timing_arguments(timing, given));
    for (auto const& reading : conformance::all_readings)
        if (hints.untried_readings.fixes(reading))
            options.push_back(fmt::format("--reading {}={}", reading.id,
                                          reading.answer_in(hints.untried_readings.answers)));
    return options;
}

OrderedJson timing_json(delivery::Timing timing) {
    return {{"tolerance", timing.tolerance}, {"network_timeout", timing.network_timeout}};
}

OrderedJson coverage_json(delivery::Coverage const& coverage) {
    OrderedJson value = {{"sent", coverage.sent}, {"undelivered", coverage.undelivered}};
    if (auto const& early = coverage.early_end)
        value["too_short"] = {{"message", early->message}, {"record_until", early->record_until.text()}};
    if (auto const& loss = coverage.unexplained)
        value["unexplained"] = {{"message", loss->message}, {"reason", loss->reason}};
    return value;
}

std::string coverage_lines(delivery::Coverage const& coverage) {
    auto lines =
        fmt::format("{} sent, {} not delivered\n", counted(coverage.sent, "message"), coverage.undelivered);
    if (auto const& early = coverage.early_end)
        lines += fmt::format(
            "the recording is too short to tell whether {} is {}; record until {}, and end the "
            "timeline with an `advance` event at that time\n",
            visible(early->message), early->is_delivered ? "acknowledged" : "lost",
            early->record_until.text());
    if (auto const& loss = coverage.unexplained)
        lines += fmt::format(
            "{} may be lost: a path to its receiver was open, but its delivery cannot be required, "
            "because {}\n",
            visible(loss->message), loss->reason);
    if (coverage.sent == 0) lines += "the recording tests nothing; add a `send` event to the timeline\n";
    return lines;
}

}  // namespace

OrderedJson recording_json(JudgedRecording const& judged, conformance::HistoryHints const& hints,
                           delivery::JudgeOptions const& options) {
    auto const& check = judged.check;
    OrderedJson value = {{"verdict", verdict_text(judged)}};
    if (options.level == Level::deliveries) value["level"] = "deliveries";
    if (options.timing != delivery::Timing()) value.update(timing_json(options.timing));
    if (judged.coverage) value.update(coverage_json(*judged.coverage));
    if (check.verdict == Check::Verdict::permitted) return value;
    value["place"] = fmt::format("/history/{}", check.place);
    value["instead"] = formats::write_history(check.instead, Account::observable);
    value["rules"] = check.rules;
    value["reason"] = check.reason;
    if (judged.later_cause) value["hint"] = merge_hint(*judged.later_cause);
    for (auto const timing : hints.permitted_with) value["permitted_with"].push_back(timing_json(timing));
    for (auto const& reading : conformance::all_readings)
        if (hints.permitted_under.fixes(reading))
            value["permitted_under"][std::string(reading.id)] =
                reading.answer_in(hints.permitted_under.answers);
    for (auto const& option : untried_options(hints, options.timing)) value["not_tried"].push_back(option);
    return value;
}

std::string recording_text(JudgedRecording const& judged, delivery::JudgeOptions const& options) {
    auto const& check = judged.check;
    std::string const text(verdict_text(judged));
    std::string scope = options.level == Level::deliveries ? " (deliveries only)" : "";
    if (options.timing != delivery::Timing())
        scope += fmt::format(" ({})", conformance::timing_text(options.timing));
    if (judged.coverage)
        return styled(text, judged.is_inconclusive() ? Style::bad : Style::good) + scope + "\n" +
               coverage_lines(*judged.coverage);
    auto lines = styled(text, Style::bad) + fmt::format(" at /history/{}{}\n", check.place, scope);
    if (judged.wrong) lines += message_line(*judged.wrong);
    lines += fmt::format("{}: {}\n", fmt::join(check.rules, ", "), visible(check.reason));
    if (!check.instead.empty())
        lines += check.verdict == Check::Verdict::incomplete ? "missing:\n" : "permitted there:\n";
    for (auto const& one : check.instead) lines += message_line(one);
    if (judged.later_cause) lines += fmt::format("hint: {}\n", merge_hint(*judged.later_cause));
    return lines;
}

std::string hints_text(conformance::HistoryHints const& hints, delivery::Timing given) {
    std::string lines;
    for (auto const timing : hints.permitted_with)
        lines += fmt::format("hint: {}\n", timing_hint(timing, given));
    if (hints.permitted_under.fixed != 0)
        lines += fmt::format("permitted only under other readings, such as {}\n",
                             conformance::text(hints.permitted_under));
    if (auto const options = untried_options(hints, given); !options.empty())
        lines += fmt::format(
            "note: some hints were not tried; to see whether the history passes, try these options, alone or "
            "combined:\n  {}\n",
            fmt::join(options, "\n  "));
    return lines;
}

}  // namespace ssbroute::cli
