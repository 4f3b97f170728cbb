#include "cli/commands/check_history.hpp"

#include <cerrno>
#include <fmt/format.h>
#include <fstream>
#include <functional>
#include <iostream>
#include <optional>
#include <system_error>
#include <vector>

#include "cli/options/case_input.hpp"
#include "cli/options/numbers.hpp"
#include "cli/options/timing_options.hpp"
#include "cli/text/output.hpp"
#include "cli/text/recording_report.hpp"
#include "conformance/verdicts/reading_fit.hpp"
#include "delivery/judge/log_merge.hpp"
#include "formats/json/decision_log.hpp"
#include "formats/json/own_formats.hpp"
#include "formats/json/timelines/recording_json.hpp"
#include "io/files.hpp"

namespace ssbroute::cli {
namespace {

using delivery::Check;
using delivery::Level;

// Longer histories are only streamed, so no readings or times are named for them.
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

// Raises each time alone, and both only if neither is enough.
std::vector<delivery::Timing> permitting_timings(delivery::Timing given,
                                                 std::function<bool(delivery::Timing)> const& permits) {
    constexpr delivery::Timing generous{.tolerance = 10, .network_timeout = 60};
    std::vector<delivery::Timing> timings;
    if (given.tolerance < generous.tolerance) timings.push_back({generous.tolerance, given.network_timeout});
    if (given.network_timeout < generous.network_timeout)
        timings.push_back({given.tolerance, generous.network_timeout});
    bool const can_raise_both = timings.size() == 2;
    std::erase_if(timings, std::not_fn(permits));
    if (timings.empty() && can_raise_both && permits(generous)) timings.push_back(generous);
    return timings;
}

// Adds the readings and the times that would permit a rejected history.
void add_alternatives(JudgedRecording& judged, delivery::Timeline const& timeline,
                      std::function<delivery::History(delivery::Timing)> const& history_for,
                      delivery::ProfileOverTime const& profile, delivery::JudgeOptions const& options) {
    if (judged.check.verdict == Check::Verdict::permitted) return;
    judged.permitted_under = permitting_readings(timeline, history_for(options.timing), profile, options);
    // For a missing step, longer times would only move its deadline past the end of the recording.
    if (judged.check.verdict == Check::Verdict::incomplete) return;
    judged.permitted_with = permitting_timings(options.timing, [&](delivery::Timing timing) {
        return check(timeline, profile, history_for(timing), {timing, options.level}).verdict ==
               Check::Verdict::permitted;
    });
}

Expected<JudgedRecording> judge_in_file_order(std::istream& stream, delivery::ProfileOverTime const& profile,
                                              delivery::JudgeOptions const& options) {
    std::optional<delivery::Timeline> timeline;
    std::optional<delivery::Judge> checker;
    std::optional<delivery::judge::Chronology> chronology;
    JudgedRecording judged;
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
    judged.coverage = checker->coverage();
    auto const unmerged = [&](delivery::Timing /*timing*/) { return kept; };
    if (read && !is_too_long) add_alternatives(judged, *timeline, unmerged, profile, options);
    return judged;
}

Expected<JudgedRecording> judge_merged(std::istream& stream, delivery::ProfileOverTime const& profile,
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
    delivery::Judge checker(*timeline, profile, options);
    for (auto const position : order)
        if (!checker.accept_step(logs[position])) break;
    JudgedRecording judged{checker.finish(), checker.coverage()};
    if (judged.check.verdict == Check::Verdict::not_permitted) {
        judged.check.place = order[judged.check.place];
        judged.wrong = logs[judged.check.place];
    }
    // The order of the merged logs depends on the times.
    auto const merged = [&](delivery::Timing timing) {
        delivery::History history;
        for (auto const position : delivery::judge::causal_order({*timeline, timing}, logs))
            history.push_back(logs[position]);
        return history;
    };
    if (logs.size() <= most_kept_steps) add_alternatives(judged, *timeline, merged, profile, options);
    return judged;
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
    command_->add_flag("--strict", strict_,
                       "Fail if the recording is too short to tell whether a message is lost");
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
    output.write(json_ ? formats::to_line(recording_json(*judged, judge_)) + "\n"
                       : recording_text(*judged, judge_));
    auto const status = output.finish();
    bool const has_failed = !judged->coverage || (strict_ && judged->coverage->early_end);
    return status == ExitStatus::done && has_failed ? ExitStatus::failure : status;
}

}  // namespace ssbroute::cli
