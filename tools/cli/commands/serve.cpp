#include "cli/commands/serve.hpp"

#include <fmt/format.h>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/text/output.hpp"
#include "conformance/verdicts/outcome_verdict.hpp"
#include "delivery/simulation/histories.hpp"
#include "formats/json/answer_json.hpp"
#include "formats/json/outline.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "formats/json/timelines/protocol_json.hpp"
#include "io/files.hpp"
#include "io/line_reader.hpp"
#include "oracle/answer.hpp"
#include "oracle/sample.hpp"
#include "version.hpp"

namespace ssbroute::cli {
namespace {

using delivery::ProfileOverTime;
using formats::OrderedJson;

enum class Place { first_line, later };

OrderedJson reply(formats::Question const& question, QuestionOptions const& options, Profile const& profile,
                  conformance::Conventions conventions) {
    RoutingProcess process(question.scenario);
    auto line = formats::answer_to(question.id);
    if (question.outcome) {
        conformance::OutcomeJudge const checker{profile, conventions, options.limits};
        auto const verdict = checker.verdict(question.scenario, *question.outcome);
        if (!verdict) return formats::write_error({question.id, verdict.error()});
        checker.write(line, *verdict, question.scenario, *question.outcome);
    }
    if (options.seed) {
        line["outcome"] = formats::write_outcome(sample(process, *options.seed, profile));
        return line;
    }
    auto const found = answer_within(options.limits, process, profile, options.other_readings());
    if (!found) return formats::write_error({question.id, found.error()});
    formats::write_answer(line, *found, profile);
    return line;
}

// Every history, unless there are too many.
std::optional<std::vector<delivery::History>> all_histories(delivery::Timeline const& timeline,
                                                            ProfileOverTime const& profile) {
    // N paths have fewer than N choices.
    delivery::Bounds bounds;
    bounds.choices = bounds.histories;
    auto found = delivery::explore(timeline, profile, bounds);
    if (found.end != delivery::Histories::End::complete) return std::nullopt;
    return std::move(found.histories);
}

// Histories are told by what can be observed of them.
OrderedJson reply(formats::TimelineQuestion const& question, QuestionOptions const& options,
                  ProfileOverTime const& profile) {
    using formats::Account;
    auto line = formats::answer_to(question.id);
    if (auto const all = options.seed ? std::nullopt : all_histories(question.timeline, profile)) {
        line["histories"] = OrderedJson::array();
        for (auto const& history : *all)
            line["histories"].push_back(formats::write_history(history, Account::observable));
        return line;
    }
    constexpr std::size_t most_states = 150'000;
    if (auto const one =
            delivery::sample_within(most_states, question.timeline, options.seed.value_or(0), profile))
        line["history"] = formats::write_history(*one, Account::observable);
    else
        line["unsupported"] =
            fmt::format("one history has more than {} states; use `ssbroute simulate`", most_states);
    return line;
}

OrderedJson reply(formats::Request const& request, Place place, QuestionOptions const& options,
                  ProfileOverTime const& profile, conformance::Conventions conventions) {
    if (auto const* question = std::get_if<formats::Question>(&request))
        return reply(*question, options, profile.decision, conventions);
    if (auto const* question = std::get_if<formats::TimelineQuestion>(&request))
        return reply(*question, options, profile);
    if (auto const* fault = std::get_if<formats::Unanswerable>(&request)) return formats::write_error(*fault);
    if (place == Place::first_line) return formats::write_greeting("ssbroute", version);
    return formats::write_error({std::nullopt, {"", "protocol: allowed only on the first line"}});
}

formats::Request request_in(formats::InputLine const& line) {
    if (line.error) return formats::Unanswerable{formats::outline_of(line.text).id, *line.error};
    return formats::read_request(line.text);
}

}  // namespace

Serve::Serve(CLI::App& program)
    : command_(program.add_subcommand(
          "serve", "Run as an oracle: answer JSON requests from standard input, one per line")) {
    options_.add_to(*command_);
    command_->add_flag("--optional", optional_, "Fail a request's outcome if it is only tolerated");
}

ExitStatus Serve::run() const {
    auto const profile = options_.answers.profile();
    if (!profile) return complain(profile.error());
    auto const input = formats::open_input("-");
    if (!input) return complain(input.error());

    Output output;
    formats::LineReader lines(**input);
    auto const conventions = conformance::conventions_required_if(optional_);
    for (auto place = Place::first_line; output.works(); place = Place::later) {
        auto const* line = lines.next();
        if (line == nullptr) break;
        output.line(formats::to_line(reply(request_in(*line), place, options_, *profile, conventions)));
        output.flush();
    }
    auto const status = output.finish();
    return lines.error() ? complain({"standard input", lines.error()->message}) : status;
}

}  // namespace ssbroute::cli
