#include "cli/commands/serve.hpp"

#include <iostream>
#include <string>

#include "cli/options/history_options.hpp"
#include "cli/text/output.hpp"
#include "delivery/simulation/histories.hpp"
#include "formats/json/answer_json.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "formats/json/timelines/protocol_json.hpp"
#include "io/files.hpp"
#include "oracle/answer.hpp"
#include "oracle/sample.hpp"
#include "version.hpp"

namespace ssbroute::cli {
namespace {

using delivery::ProfileOverTime;
using formats::OrderedJson;

enum class Place { first_line, later };

OrderedJson reply(formats::Question const& question, QuestionOptions const& options, Profile const& profile) {
    RoutingProcess process(question.scenario);
    auto line = formats::answer_to(question.id);
    if (options.seed) {
        line["outcome"] = formats::write_outcome(sample(process, *options.seed, profile));
        return line;
    }
    auto const found = answer_within(options.limits, process, profile, options.other_readings());
    if (!found) return formats::write_error({question.id, found.error()});
    formats::write_answer(line, *found, profile);
    return line;
}

// Histories are told by what can be observed of them.
OrderedJson reply(formats::TimelineQuestion const& question, QuestionOptions const& options,
                  ProfileOverTime const& profile) {
    using formats::Account;
    auto line = formats::answer_to(question.id);
    if (options.seed) {
        delivery::History history;
        delivery::sample(question.timeline, *options.seed, profile,
                         [&](delivery::Observation const& one) { history.push_back(one); });
        line["history"] = formats::write_history(history, Account::observable);
        return line;
    }
    auto const found = delivery::explore(question.timeline, profile);
    if (found.end != delivery::Histories::End::complete) {
        line["unsupported"] = "the timeline has too many states or histories; use --sample";
        return line;
    }
    line["histories"] = OrderedJson::array();
    for (auto const& history : found.histories)
        line["histories"].push_back(formats::write_history(history, Account::observable));
    return line;
}

OrderedJson reply(formats::Request const& request, Place place, QuestionOptions const& options,
                  ProfileOverTime const& profile) {
    if (auto const* question = std::get_if<formats::Question>(&request))
        return reply(*question, options, profile.decision);
    if (auto const* question = std::get_if<formats::TimelineQuestion>(&request))
        return reply(*question, options, profile);
    if (auto const* fault = std::get_if<formats::Unanswerable>(&request)) return formats::write_error(*fault);
    if (place == Place::first_line) return formats::write_greeting("ssbroute", version);
    return formats::write_error({std::nullopt, {"", "protocol: allowed only on the first line"}});
}

bool is_blank(std::string const& line) { return line.find_first_not_of(" \t\r") == std::string::npos; }

}  // namespace

Serve::Serve(CLI::App& program)
    : command_(program.add_subcommand(
          "serve", "Run as an oracle: answer JSON requests from standard input, one per line")) {
    options_.add_to(*command_);
}

ExitStatus Serve::run() const {
    auto const profile = HistoryOptions{options_.fixed_readings}.profile();
    if (!profile) return complain(profile.error());

    Output output;
    auto place = Place::first_line;
    for (std::string line; output.works();) {
        auto const read = formats::read_line(std::cin, line);
        if (read == formats::LineRead::end) break;
        if (read == formats::LineRead::too_long)
            return complain({"standard input", "a line is " + formats::too_large(formats::largest_document)});
        if (is_blank(line)) continue;
        output.line(formats::to_line(reply(formats::read_request(line), place, options_, *profile)));
        output.flush();
        place = Place::later;
    }
    auto const status = output.finish();
    return std::cin.bad() ? complain({"standard input", "could not be read completely"}) : status;
}

}  // namespace ssbroute::cli
