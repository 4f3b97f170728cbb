#include "cli/commands/where.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "api/imported_network.hpp"
#include "api/message_answer.hpp"
#include "api/repair_script.hpp"
#include "api/whole_way.hpp"
#include "cli/options/question_options.hpp"
#include "cli/text/output.hpp"
#include "cli/text/where_summary.hpp"
#include "cli/text/where_text.hpp"

namespace ssbroute::cli {

Where::Where(CLI::App& program)
    : command_(program.add_subcommand("where",
                                      "Say where a message goes, and what to change if it does not arrive")) {
    auto* const to =
        command_
            ->add_option(
                "--to", to_,
                "The service that the message is for; without it: all messages of the scripts and of "
                "sys.transmission_queue")
            ->type_name("SERVICE");
    command_
        ->add_option(
            "--from", from_,
            "The sending database; without it: from outside, and from each database that knows the service")
        ->type_name("DATABASE")
        ->needs(to);
    command_
        ->add_option("--identifier", identifier_, "The Service Broker identifier that the conversation gives")
        ->type_name("GUID")
        ->needs(to);
    command_->add_option("--sent-by", sent_by_, "The side of the conversation: initiator (default) or target")
        ->type_name("SIDE")
        ->needs(to)
        ->check(CLI::IsMember({"initiator", "target"}));
    command_->add_option("--expected", expected_, "Explain why this route is not used")->type_name("ROUTE");
    command_->add_flag("--explain", explains_, "Print the rules that decided, too");
    auto* const summary =
        command_->add_flag("--summary", summary_, "Group the messages by cause, the most frequent first");
    command_->add_option("--fix", repairs_, "Write all repairs to FILE, as a script")->type_name("FILE");
    command_->add_flag("--json", json_, "Print one line of JSON for each answer");
    for (auto const* option : {"--expected", "--explain"}) summary->excludes(command_->get_option(option));
    command_
        ->add_option(
            "--alias", aliases_,
            "HOST is another name of the server NAME, such as a listener; may be given several times")
        ->type_name("HOST=NAME")
        ->take_all()
        ->expected(1)
        ->allow_extra_args(false);
    add_limit_of_ways(*command_, limits_);
    options_.add_to(*command_);
}

// Of several servers each has the addresses by which the others reach it.
Expected<formats::Import> Where::import(formats::ImportOptions const& reading) const {
    auto const sources = options_.sources();
    if (!sources) return tl::unexpected(sources.error());
    auto import = formats::import(*sources, reading);
    if (!import || (import->instances.size() < 2 && aliases_.empty())) return import;
    std::vector<api::OtherName> other_names;
    for (auto const& text : aliases_) {
        auto alias = name_and_value("--alias", text);
        if (!alias) return tl::unexpected(std::move(alias.error()));
        other_names.push_back({std::move(alias->name), std::move(alias->value)});
    }
    auto network = api::network_of(*import, other_names);
    if (!network) return tl::unexpected(std::move(network.error()));
    for (std::size_t i = 0; i < import->instances.size(); ++i)
        import->instances[i].instance = std::move(network->instances[i].instance);
    return import;
}

Expected<std::vector<api::AskedMessage>> Where::asked(formats::Import const& import, UtcTime now) const {
    if (to_) {
        Message message{.origin_database = from_, .to_service_name = ServiceName(*to_)};
        if (identifier_) message.to_broker_instance = BrokerIdentifier(*identifier_);
        if (sent_by_ == "target") message.sent_by = SentBy::target;
        return api::messages_like(import, message, now);
    }
    auto asked = api::messages_read(import, now);
    if (asked && asked->empty())
        return tl::unexpected(
            Error{"", "expected --to SERVICE, or a script or an export in which there are messages"});
    return asked;
}

ExitStatus Where::write_repairs(formats::Import const& import,
                                std::vector<api::AskedMessage> const& asked) const {
    return replace_script(*repairs_, api::repair_script(import, asked, api::first_obstacle));
}

Expected<std::string> Where::answer_to(formats::Import const& import, api::AskedMessage const& asked,
                                       api::Advisor const& advisor) const {
    auto answer = advisor.answer(asked);
    if (!answer) return tl::unexpected(std::move(answer.error()));
    answer->obstacle = api::first_obstacle(import, asked);
    if (json_) return formats::to_line(write_message_answer(import, asked, *answer)) + "\n";
    auto text = answer_text(import, asked, *answer, explains_ ? Depth::rules : Depth::causes);
    if (expected_) text += expected_text(asked.scenario, *expected_);
    return text;
}

ExitStatus Where::run() const {
    auto const reading = options_.reading();
    if (!reading) return complain(reading.error());
    auto const import = this->import(*reading);
    if (!import) return complain(import.error());
    tell(import->reported, Severity::warning);
    auto const messages = asked(*import, reading->now);
    if (!messages) return complain(messages.error());
    if (repairs_)
        if (auto const status = write_repairs(*import, *messages); status != ExitStatus::done) return status;

    api::Advisor const advisor(*import, *messages, limits_);
    Output output;
    if (summary_) {
        auto const text = summary(*import, *messages, advisor, json_ ? Form::json : Form::text);
        if (!text) return complain(text.error());
        output.write(*text);
        return output.finish();
    }
    auto status = ExitStatus::done;
    std::map<std::string, std::string> answered;  // many messages in a queue are alike
    for (auto const& one : *messages) {
        auto const [text, is_new] = answered.try_emplace(key_of(one));
        if (is_new) {
            auto answer = answer_to(*import, one, advisor);
            if (!answer) status = complain({message_in_words(*import, one), answer.error().message});
            text->second = answer.value_or("");
        }
        output.write(text->second);
    }
    auto const printed = output.finish();
    return printed == ExitStatus::done ? status : printed;
}

}  // namespace ssbroute::cli
