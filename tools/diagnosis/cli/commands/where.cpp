#include "diagnosis/cli/commands/where.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "cli/options/question_options.hpp"
#include "cli/text/output.hpp"
#include "cli/text/progress.hpp"
#include "diagnosis/api/diagnosis_json.hpp"
#include "diagnosis/api/imported_estate.hpp"
#include "diagnosis/cli/options/fix_file.hpp"
#include "diagnosis/cli/text/where_text.hpp"
#include "diagnosis/map/map_formats.hpp"
#include "formats/picture/format.hpp"
#include "io/output/output_file.hpp"

namespace ssbroute::cli {
namespace {

constexpr auto nothing_waits =
    "No messages are waiting in the exported queues, so no route was checked. To check routes, use --to "
    "SERVICE --from DATABASE, or lint.";

bool may_hide_messages(formats::Reported const& one) {
    return one.is_omission &&
           (one.severity >= Severity::warning || one.kind == formats::RemarkKind::dialog_not_evaluated);
}

}  // namespace

Where::Where(CLI::App& program)
    : command_(
          program.add_subcommand("where", "Show where messages go, why they are stuck, and how to fix it")) {
    auto* const to =
        command_
            ->add_option("--to", to_,
                         "The target service (default: all dialogs and waiting messages in the input)")
            ->type_name("SERVICE");
    command_
        ->add_option("--from", from_,
                     "The sending database (default: outside, and each database that mentions the service)")
        ->type_name("[SERVER/]DATABASE")
        ->needs(to);
    command_
        ->add_option("--from-service", from_service_, "The sending service, whose return route is checked")
        ->type_name("SERVICE")
        ->needs(to);
    command_->add_option("--identifier", identifier_, "The broker identifier that the dialog specifies")
        ->type_name("GUID")
        ->needs(to);
    command_->add_option("--sent-by", sent_by_, "The sending side: initiator (default) or target")
        ->type_name("SIDE")
        ->needs(to)
        ->check(CLI::IsMember({"initiator", "target"}));
    command_->add_option("--expected", expected_, "Explain why this route is not used")->type_name("ROUTE");
    command_->add_flag("--explain", explains_, "Also print the rules, the path and the source locations");
    command_->add_flag("--assumptions", lists_assumptions_,
                       "Also list the assumptions that no answer depends on");
    auto* const summary =
        command_->add_flag("--summary", summary_, "Group the messages by cause, the most frequent first");
    command_
        ->add_option("--fix", fix_file_, "Write the fixes to FILE as a T-SQL script; - is standard output")
        ->type_name("FILE");
    diagram_.add_to(*command_, "a map of the messages' paths", {".svg", ".mmd", ".dot"});
    command_->add_flag("--check", check_,
                       "Exit with status 1 if a message is blocked or the input has an error");
    command_->add_flag("--json", json_, "Print one line of JSON for each answer");
    for (auto const* option : {"--expected", "--explain"}) summary->excludes(command_->get_option(option));
    add_limit_of_ways(*command_, limits_);
    options_.add_to(*command_);
}

Expected<diagnosis::Diagnosis> Where::diagnose(diagnosis::Estate const& estate) const {
    diagnosis::Question question{.lists_expired_routes = explains_, .limits = limits_};
    if (to_)
        question.message =
            Message{from_, sent_by_ == "target" ? SentBy::target : SentBy::initiator, ServiceName(*to_)};
    if (from_) question.message->origin_database = api::imported_origin(estate, *from_);
    if (identifier_) question.message->to_broker_instance.emplace(*identifier_);
    if (from_service_) question.from_service.emplace(*from_service_);
    Progress progress("following messages");
    question.progress = [&](std::size_t done, std::size_t total) { progress.update(done, total); };
    return diagnosis::diagnose(estate, question);
}

std::string Where::format(diagnosis::Estate const& estate, diagnosis::MessageAnswer const& answer,
                          std::string const& source) const {
    if (answer.error) return "";
    if (json_) return formats::to_line(api::write_message_answer(estate, answer)) + "\n";
    auto text = answer_text(estate, answer, source, explains_ ? Depth::rules : Depth::causes);
    if (expected_) text += expected_text(answer.scenario, *expected_);
    return text;
}

std::string Where::format(diagnosis::Diagnosis const& found, diagnosis::MessageGroup const& group) const {
    if (!json_) return group_text(found, group);
    formats::OrderedJson line = {{"messages", group.messages}};
    line["example"] = api::write_message_answer(found.estate, found.answers[group.answers.front()]);
    return formats::to_line(line) + "\n";
}

ExitStatus Where::print(diagnosis::Diagnosis const& found,
                        std::vector<formats::Reported> const& reported) const {
    Output output;
    if (summary_) {
        for (auto const& group : found.groups) output.write(format(found, group));
    } else {
        std::vector<std::string> texts;
        auto const sources =
            to_ || json_ ? std::vector<std::string>(found.answers.size()) : answer_sources(found);
        for (std::size_t i = 0; i < found.answers.size(); ++i)
            texts.push_back(format(found.estate, found.answers[i], sources[i]));
        // JSON has a line for each message, but text has each answer only once.
        for (auto const index : found.order)
            output.write(json_ ? texts[index] : std::exchange(texts[index], ""));
    }
    if (!json_ && found.answers.empty()) output.write(std::string(nothing_waits) + "\n");
    if (!json_) output.write(closing_text(found, reported, lists_assumptions_));
    return output.finish();
}

ExitStatus Where::run() const {
    // Standard output can take both in turn.
    if (fix_file_ && *fix_file_ != "-") {
        auto const distinct = formats::check_distinct_outputs({*fix_file_, diagram_.name()});
        if (!distinct) return complain(distinct.error());
    }
    auto input = options_.read();
    if (!input) return complain(input.error());
    // The dialogs of the input do not affect the answer about another message.
    if (to_)
        for (auto& one : input->reported)
            if (one.kind == formats::RemarkKind::dialog_not_evaluated) one.is_omission = false;
    if (!to_ && input->estate.index().conversations.empty() &&
        (!diagnosis::are_queues_empty(input->estate) ||
         std::any_of(input->reported.begin(), input->reported.end(), may_hide_messages))) {
        tell_important(input->reported);
        return complain({"",
                         "there are no dialogs or waiting messages to check; name a message with --to "
                         "SERVICE --from DATABASE, or use lint"});
    }
    auto const status = answer(*input);
    tell_important(input->reported);
    return status;
}

ExitStatus Where::answer(EstateInput const& input) const {
    auto const found = diagnose(input.estate);
    if (!found) return complain(found.error());

    auto status = ExitStatus::done;
    if (fix_file_)
        status = write_fix_file(*fix_file_, found->plan, found->estate.now(), options_.import.live.user);
    if (status == ExitStatus::done && diagram_.wanted())
        status = diagram_.write(picture::render(picture::map_of(*found), diagram_.format()));
    bool const is_output_taken = fix_file_ == "-" || diagram_.name() == "-";
    if (status == ExitStatus::done && !is_output_taken) status = print(*found, input.reported);
    if (found->answers.empty() && (json_ || is_output_taken)) complain({"note", nothing_waits});
    for (auto const& answer : found->answers)
        if (answer.error) status = complain({message_in_words(found->estate, answer), answer.error->message});
    bool const is_blocked = std::any_of(found->answers.begin(), found->answers.end(), [](auto const& answer) {
        return answer.verdict == diagnosis::Verdict::blocked;
    });
    bool const has_error = std::any_of(input.reported.begin(), input.reported.end(), [](auto const& one) {
        return one.can_fail_check() && one.weight() == Severity::error;
    });
    return status == ExitStatus::done && check_ && (is_blocked || has_error) ? ExitStatus::failure : status;
}

}  // namespace ssbroute::cli
