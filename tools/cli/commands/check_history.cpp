#include "cli/commands/check_history.hpp"

#include <fmt/format.h>
#include <istream>
#include <optional>
#include <utility>

#include "cli/options/case_input.hpp"
#include "cli/options/timing_options.hpp"
#include "cli/text/output.hpp"
#include "cli/text/recording_report.hpp"
#include "conformance/timelines/history_hints.hpp"
#include "delivery/judge/log_merge.hpp"
#include "delivery/judge/order_search.hpp"
#include "formats/json/decision_log.hpp"
#include "formats/json/own_formats.hpp"
#include "formats/json/timelines/recording_json.hpp"
#include "io/files.hpp"

namespace ssbroute::cli {
namespace {

using delivery::Check;
using delivery::Level;

// Longer histories are only streamed, so they cannot be judged again for hints.
constexpr std::size_t most_kept_steps = 20'000;

// A recording after its first judgment.
struct Recording {
    std::optional<delivery::Timeline> timeline;
    // In the order of the file. `has_all_steps` is false if there are too many, or some cannot be read.
    delivery::History steps;
    bool has_all_steps = true;
    JudgedRecording judged;
    std::size_t work = 0;
};

Expected<Recording> judge_in_file_order(std::istream& stream, delivery::ProfileOverTime const& profile,
                                        delivery::JudgeOptions const& options) {
    Recording recording;
    auto& judged = recording.judged;
    std::optional<delivery::Judge> checker;
    std::optional<delivery::judge::Chronology> chronology;
    std::size_t position = 0;
    auto const start = [&](delivery::Timeline one) {
        checker.emplace(recording.timeline.emplace(std::move(one)), profile, options);
    };
    auto const accept_step = [&](delivery::Observation const& step) {
        if (!judged.wrong && !checker->accept_step(step)) {
            judged.wrong = step;
            if (checker->finish().lacks_copy) chronology.emplace(*recording.timeline, options.timing);
        }
        bool const seeks_cause = chronology && !judged.later_cause;
        if (seeks_cause && may_cause(*chronology, step, *judged.wrong)) judged.later_cause = position;
        recording.has_all_steps = ++position <= most_kept_steps;
        if (recording.has_all_steps) recording.steps.push_back(step);
        return !judged.wrong || recording.has_all_steps || seeks_cause;
    };
    if (auto const read = formats::read_recording(stream, {start, accept_step}); !read) {
        if (!judged.wrong) return tl::unexpected(read.error());
        recording.has_all_steps = false;
    }
    judged.check = checker->finish();
    judged.coverage = checker->coverage();
    recording.work = checker->work();
    return recording;
}

Expected<Recording> judge_merged(std::istream& stream, delivery::ProfileOverTime const& profile,
                                 delivery::JudgeOptions const& options) {
    Recording recording;
    auto& logs = recording.steps;
    auto const start = [&](delivery::Timeline one) { recording.timeline = std::move(one); };
    auto const keep = [&](delivery::Observation const& step) {
        logs.push_back(step);
        return true;
    };
    if (auto const read = formats::read_recording(stream, {start, keep}); !read)
        return tl::unexpected(read.error());
    auto const result =
        judge_logs(*recording.timeline, profile, logs, options, delivery::search_budget(logs.size()));
    auto& judged = recording.judged;
    judged = {result.check, result.coverage};
    if (judged.check.verdict == Check::Verdict::not_permitted) judged.wrong = logs[judged.check.place];
    recording.work = result.work;
    return recording;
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
    command_->add_flag("--strict", strict_, "Fail an inconclusive recording (default)");
    command_
        ->add_flag_callback(
            "--no-strict", [this] { strict_ = false; }, "Accept an inconclusive recording")
        ->excludes("--strict");
    command_->add_flag("--json", json_, "Print the verdict as JSON");
    options_.add_to(*command_);
}

ExitStatus CheckHistory::run() const {
    auto profile = options_.profile();
    if (!profile) return complain(profile.error());
    auto const input = formats::open_input(file_);
    if (!input) return complain(input.error());
    if ((*input)->peek() == std::istream::traits_type::eof())
        return complain({formats::known_as(file_), "the file is empty or cannot be read"});
    auto const answers = conformance::answers_in(*profile);
    conformance::Answers consulted = 0;
    profile->consulted = &consulted;
    auto* const judge = merges_logs_ ? judge_merged : judge_in_file_order;
    auto const recording = judge(**input, *profile, judge_);
    if (!recording) return complain(formats::in_source({file_, ""}, refusal_of(file_, recording.error())));
    auto const& judged = recording->judged;
    if (judged.check.is_undecided) return complain({file_, judged.check.reason});
    Output output;
    // The search for hints can take longer than the verdict did.
    if (!json_) output.write(recording_text(judged, judge_));
    output.flush();
    auto const hints =
        conformance::find_hints({*recording->timeline, recording->steps, merges_logs_, answers, judge_,
                                 judged.check.verdict, consulted},
                                recording->has_all_steps ? conformance::hint_budget(recording->work) : 0);
    output.write(json_ ? formats::to_line(recording_json(judged, hints, judge_)) + "\n"
                       : hints_text(hints, judge_.timing));
    auto const status = output.finish();
    bool const has_failed = !judged.coverage || (strict_ && judged.is_inconclusive());
    return status == ExitStatus::done && has_failed ? ExitStatus::failure : status;
}

}  // namespace ssbroute::cli
