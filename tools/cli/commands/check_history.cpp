#include "cli/commands/check_history.hpp"

#include <cerrno>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>
#include <iostream>
#include <optional>
#include <system_error>

#include "cli/options/case_input.hpp"
#include "cli/options/numbers.hpp"
#include "cli/options/timing_options.hpp"
#include "cli/text/history_text.hpp"
#include "cli/text/output.hpp"
#include "conformance/results/report.hpp"
#include "conformance/verdicts/reading_fit.hpp"
#include "delivery/judge/log_merge.hpp"
#include "formats/json/decision_log.hpp"
#include "formats/json/own_formats.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "formats/json/timelines/recording_json.hpp"
#include "io/files.hpp"

namespace ssbroute::cli {
namespace {

using delivery::Check;
using delivery::Level;
using formats::Account;
using formats::OrderedJson;

std::string_view word(Check::Verdict verdict) {
    switch (verdict) {
        case Check::Verdict::permitted: return "permitted";
        case Check::Verdict::not_permitted: return "not permitted";
        case Check::Verdict::incomplete: return "incomplete";
    }
    return "";
}

ExitStatus status_of(Check::Verdict verdict) {
    return verdict == Check::Verdict::permitted ? ExitStatus::done : ExitStatus::failure;
}

// What the recording was judged to be, and the thing in it that is not permitted.
struct Judged {
    Check check;
    std::optional<delivery::Observation> wrong = std::nullopt;
    /// The fewest other answers to readings under which a rejected history is permitted, if there are any.
    conformance::PartialProfile permitted_under = {};
    /// The position of a later step that may have sent the copy that the wrong step lacks.
    std::optional<std::size_t> later_cause = std::nullopt;
};

// Longer histories are only streamed, so no readings are named for them.
constexpr std::size_t most_kept_steps = 20'000;

conformance::PartialProfile permitting_readings(delivery::Timeline const& timeline,
                                                delivery::History const& history,
                                                delivery::ProfileOverTime const& profile,
                                                delivery::JudgeOptions const& options) {
    using conformance::Fit;
    auto const fit = conformance::ReadingFit::explore([&](delivery::ProfileOverTime const& other) {
        return check(timeline, other, history, options).verdict == Check::Verdict::permitted ? Fit::right
                                                                                             : Fit::wrong;
    });
    return fit.nearest(Fit::right, {}, conformance::answers_in(profile))
        .value_or(conformance::PartialProfile());
}

Expected<Judged> judge_in_file_order(std::istream& stream, delivery::ProfileOverTime const& profile,
                                     delivery::JudgeOptions const& options) {
    std::optional<delivery::Timeline> timeline;
    std::optional<delivery::Judge> checker;
    std::optional<delivery::judge::Chronology> chronology;
    Judged judged;
    std::size_t position = 0;
    delivery::History kept;
    bool is_too_long = false;
    auto const start = [&](delivery::Timeline one) {
        timeline = std::move(one);
        checker.emplace(*timeline, profile, options);
    };
    auto const accept_step = [&](delivery::Observation const& step) {
        if (!judged.wrong && !checker->accept_step(step)) {
            judged.wrong = step;
            if (checker->finish().lacks_copy) chronology.emplace(*timeline, options.timing);
        }
        bool const seeks_cause = chronology && !judged.later_cause;
        if (seeks_cause && may_cause(*chronology, step, *judged.wrong)) judged.later_cause = position;
        ++position;
        is_too_long = kept.size() == most_kept_steps;
        if (!is_too_long) kept.push_back(step);
        return !judged.wrong || !is_too_long || seeks_cause;
    };
    auto const read = formats::read_recording(stream, {start, accept_step});
    if (!read && !judged.wrong) return tl::unexpected(read.error());
    judged.check = checker->finish();
    if (read && !is_too_long && judged.check.verdict != Check::Verdict::permitted)
        judged.permitted_under = permitting_readings(*timeline, kept, profile, options);
    return judged;
}

Expected<Judged> judge_merged(std::istream& stream, delivery::ProfileOverTime const& profile,
                              delivery::JudgeOptions const& options) {
    std::optional<delivery::Timeline> timeline;
    delivery::History logs;
    auto const start = [&](delivery::Timeline one) { timeline = std::move(one); };
    auto const keep = [&](delivery::Observation const& step) {
        logs.push_back(step);
        return true;
    };
    if (auto const read = formats::read_recording(stream, {start, keep}); !read)
        return tl::unexpected(read.error());
    auto const order = delivery::judge::causal_order({*timeline, options.timing}, logs);
    delivery::History history;
    history.reserve(order.size());
    for (auto const position : order) history.push_back(std::move(logs[position]));
    Judged judged{check(*timeline, profile, history, options)};
    if (judged.check.verdict == Check::Verdict::not_permitted) {
        judged.wrong = history[judged.check.place];
        judged.check.place = order[judged.check.place];
    }
    if (history.size() <= most_kept_steps && judged.check.verdict != Check::Verdict::permitted)
        judged.permitted_under = permitting_readings(*timeline, history, profile, options);
    return judged;
}

std::string merge_hint(std::size_t cause) {
    return fmt::format(
        "the step may precede its send at /history/{}; if each instance has its own log, use --merge-logs",
        cause);
}

OrderedJson to_json(Judged const& judged, delivery::JudgeOptions const& options) {
    auto const& check = judged.check;
    OrderedJson value = {{"verdict", word(check.verdict)}};
    if (options.level == Level::deliveries) value["level"] = "deliveries";
    if (options.timing != delivery::Timing()) {
        value["tolerance"] = options.timing.tolerance;
        value["network_timeout"] = options.timing.network_timeout;
    }
    if (check.verdict == Check::Verdict::permitted) return value;
    value["place"] = fmt::format("/history/{}", check.place);
    value["instead"] = formats::write_history(check.instead, Account::observable);
    value["rules"] = check.rules;
    value["reason"] = check.reason;
    if (judged.later_cause) value["hint"] = merge_hint(*judged.later_cause);
    for (auto const& reading : conformance::all_readings)
        if ((judged.permitted_under.fixed & reading.mask) != 0)
            value["permitted_under"][std::string(reading.id)] =
                reading.answer_in(judged.permitted_under.answers);
    return value;
}

std::string to_text(Judged const& judged, delivery::JudgeOptions const& options) {
    auto const& check = judged.check;
    std::string const text(word(check.verdict));
    std::string scope = options.level == Level::deliveries ? " (deliveries only)" : "";
    if (options.timing.network_timeout > 0)
        scope += fmt::format(" ({})", conformance::timing_text(options.timing));
    if (check.verdict == Check::Verdict::permitted) return styled(text, Style::good) + scope + "\n";
    auto lines = styled(text, Style::bad) + fmt::format(" at /history/{}{}\n", check.place, scope);
    if (judged.wrong) lines += message_line(*judged.wrong);
    lines += fmt::format("{}: {}\n", fmt::join(check.rules, ", "), visible(check.reason));
    if (!check.instead.empty())
        lines += check.verdict == Check::Verdict::incomplete ? "missing:\n" : "permitted there:\n";
    for (auto const& one : check.instead) lines += message_line(one);
    if (judged.later_cause) lines += fmt::format("hint: {}\n", merge_hint(*judged.later_cause));
    if (judged.permitted_under.fixed != 0)
        lines += fmt::format("permitted only under {}\n", conformance::text(judged.permitted_under));
    return lines;
}

// A file in another format fails at a member that recordings do not have. Other errors are the reader's to
// explain.
Error refusal_of(std::string const& file, Error const& error) {
    if (formats::is_decision_log(formats::read_beginning(file, formats::log_sample_bytes).text))
        return {"", std::string(decision_log_hint)};
    // Standard input cannot be read again, so only its first member is known.
    if (file == "-" && (error.where == "/id" || error.where == "/scenario" || error.where == "/outcome"))
        return {error.where, fmt::format("{}; {}", error.message, decision_log_hint)};
    if (error.where.starts_with("/timeline") || error.where.empty()) return error;
    auto const beginning = formats::read_beginning(file, formats::largest_source);
    return formats::other_format(beginning.text, {formats::OwnFormat::recording}).value_or(error);
}

}  // namespace

CheckHistory::CheckHistory(CLI::App& program)
    : command_(program.add_subcommand("check-history", "Check a recorded history against the rules")) {
    command_->add_option("FILE", file_, "JSON object with a timeline and a history; - is standard input")
        ->required();
    add_timing_options(*command_, judge_.timing);
    command_->add_flag("--merge-logs", merges_logs_, "Trust only the order of steps within each instance");
    command_
        ->add_option_function<std::string>(
            "--level",
            [this](std::string const& level) {
                judge_.level = level == "deliveries" ? Level::deliveries : Level::steps;
            },
            "Judge every step (the default), or only what applications receive")
        ->check(CLI::IsMember({"steps", "deliveries"}))
        ->type_name("LEVEL");
    add_whole_number(*command_, "--states", "Has no effect; accepted for compatibility",
                     [](std::uint64_t /*number*/) {});
    command_->add_flag("--json", json_, "Print the verdict as JSON");
    options_.add_to(*command_);
}

ExitStatus CheckHistory::run() const {
    auto const profile = options_.profile();
    if (!profile) return complain(profile.error());
    std::ifstream file;
    if (file_ != "-") {
        errno = 0;
        file.open(file_, std::ios::binary);
        if (!file || file.peek() == std::ifstream::traits_type::eof())
            return complain({file_, "the file is empty or cannot be read" +
                                        (errno != 0 ? ": " + std::generic_category().message(errno) : "")});
    }
    auto* const judge = merges_logs_ ? judge_merged : judge_in_file_order;
    auto const judged = judge(file_ == "-" ? std::cin : file, *profile, judge_);
    if (!judged) return complain(formats::in_source({file_, ""}, refusal_of(file_, judged.error())));
    Output output;
    output.write(json_ ? formats::to_line(to_json(*judged, judge_)) + "\n" : to_text(*judged, judge_));
    auto const status = output.finish();
    return status == ExitStatus::done ? status_of(judged->check.verdict) : status;
}

}  // namespace ssbroute::cli
