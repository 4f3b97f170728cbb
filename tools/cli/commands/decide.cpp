#include "cli/commands/decide.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <optional>
#include <utility>

#include "cli/options/case_input.hpp"
#include "cli/options/case_selection.hpp"
#include "cli/options/numbers.hpp"
#include "cli/text/decision_text.hpp"
#include "cli/text/output.hpp"
#include "conformance/derived/built_in_cases.hpp"
#include "conformance/runner/runner.hpp"
#include "formats/json/corpus.hpp"
#include "formats/json/explanation_json.hpp"
#include "formats/json/golden_json.hpp"
#include "formats/json/own_formats.hpp"
#include "formats/json/scenario_json.hpp"
#include "formats/picture/decision_picture.hpp"
#include "formats/picture/format.hpp"
#include "io/text_encoding.hpp"
#include "oracle/answer.hpp"
#include "oracle/explanation.hpp"
#include "oracle/follow.hpp"
#include "oracle/sample.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::cli {
namespace {

using formats::Json;
using formats::OrderedJson;
using formats::OwnFormat;

// A scenario and where it stands.
struct Question {
    std::string file;
    std::string golden_case;  // empty: the file is a scenario
    std::string title;
    Scenario scenario;
    std::string passage = {};  // empty unless the case transcribes one
};

std::string passage_of(std::string const& source, std::string const& transcribes) {
    return source.empty() || transcribes.empty() ? transcribes : fmt::format("{} ({})", transcribes, source);
}

Question question_of(std::string const& file, formats::GoldenCase golden) {
    return {file, std::move(golden.id), std::move(golden.title), std::move(golden.scenario),
            passage_of(golden.source, golden.transcribes)};
}

Error not_a_scenario(std::string_view found) {
    return {"", fmt::format("expected a scenario in JSON, with `instance` and `message`, found {}; for T-SQL "
                            "scripts and exports, use `ssbroute where`",
                            found)};
}

// Text that does not begin as JSON is probably meant for another command, so its syntax error would
// not help.
std::optional<Error> advice_for_other_text(std::string const& text) {
    auto const first = text.find_first_not_of(" \t\r\n");
    if (first == std::string::npos || text[first] == '{' || text[first] == '[' ||
        formats::zero_byte_error(text))
        return std::nullopt;
    auto const line = text.substr(first, text.find_first_of("\r\n", first) - first);
    return not_a_scenario(fmt::format("text that begins with '{}'", shortened(line, 60)));
}

Expected<std::vector<Question>> questions_in_lines(formats::Source const& source) {
    auto const lines = formats::case_lines(source);
    if (!lines) return tl::unexpected(lines.error());
    std::vector<Question> questions;
    for (auto const& line : *lines) {
        auto const& value = line.value;
        auto scenario = formats::read_scenario(value.contains("scenario") ? value.at("scenario") : Json());
        if (!scenario)
            return tl::unexpected(in_source(
                source, {fmt::format("line {}", line.number), formats::place_and_message(scenario.error())}));
        auto const text_of = [&](char const* member) {
            auto const found = value.find(member);
            return found != value.end() && found->is_string() ? found->get<std::string>() : std::string();
        };
        questions.push_back({source.name, text_of("id"), text_of("title"), std::move(*scenario),
                             passage_of(text_of("source"), text_of("transcribes"))});
    }
    return questions;
}

std::optional<Error> for_another_command(formats::Source const& source) {
    return formats::other_format(source.text, {OwnFormat::scenario, OwnFormat::golden_group,
                                               OwnFormat::decision_lines, OwnFormat::decision_log});
}

Expected<std::vector<Question>> questions_in(formats::Source source) {
    auto const at_file = [&](Error error) { return formats::in_source(source, std::move(error)); };
    if (auto other = for_another_command(source)) return tl::unexpected(at_file(std::move(*other)));
    if (formats::has_case_lines(source)) return questions_in_lines(source);
    auto document = formats::parse_json(source.text);
    if (!document)
        return tl::unexpected(at_file(advice_for_other_text(source.text).value_or(document.error())));

    std::vector<Question> questions;
    if (!formats::is_golden_group(*document)) {
        auto scenario = formats::read_scenario(*document);
        bool const has_rows = document->is_array() && !document->empty();
        if (!scenario)
            return tl::unexpected(
                at_file(has_rows ? not_a_scenario("an array") : std::move(scenario.error())));
        questions.push_back({source.name, "", "", std::move(*scenario)});
        return questions;
    }
    source.text = {};  // not needed any more, and it may be large
    auto cases = formats::read_golden_group(*document);
    if (!cases) return tl::unexpected(at_file(std::move(cases.error())));
    for (auto& golden : *cases) questions.push_back(question_of(source.name, std::move(golden)));
    return questions;
}

Expected<std::vector<Question>> built_in_questions(std::string const& glob) {
    if (glob.empty()) return tl::unexpected(Error{"FILE", "no input; give a file or --case ID"});
    if (auto exact = conformance::built_in_decision(glob))
        return std::vector{question_of("", std::move(*exact))};
    if (glob.starts_with("timelines"))
        return tl::unexpected(
            Error{"--case " + glob, "timelines are not decisions; use `ssbroute simulate --case`"});
    std::vector<Question> questions;
    for (auto& golden : conformance::built_in_decisions(true, conformance::filter_of({glob})))
        questions.push_back(question_of("", std::move(golden)));
    return questions;
}

Expected<std::vector<Question>> all_questions(std::vector<std::string> const& files) {
    auto sources = read_case_sources(files);
    if (!sources) return tl::unexpected(std::move(sources.error()));
    // A folder of golden groups can also hold timelines and profiles. They are errors only if nothing else is
    // there.
    auto const is_skipped = [&](formats::Source const& source) {
        return for_another_command(source) &&
               std::find(files.begin(), files.end(), source.name) == files.end();
    };
    if (!std::all_of(sources->begin(), sources->end(), is_skipped)) std::erase_if(*sources, is_skipped);
    std::vector<Question> questions;
    for (auto& source : *sources) {
        auto found = questions_in(std::move(source));
        if (!found) return tl::unexpected(std::move(found.error()));
        questions.insert(questions.end(), std::make_move_iterator(found->begin()),
                         std::make_move_iterator(found->end()));
    }
    return questions;
}

OrderedJson source_of(Question const& question) {
    OrderedJson source = {{"file", question.file}};
    if (!question.golden_case.empty()) source["case"] = question.golden_case;
    return source;
}

// The whole answer, or the one outcome that a seed draws.
Expected<std::vector<OutcomeWithWay>> ask(RoutingProcess& process, QuestionOptions const& options,
                                          Profile const& profile) {
    if (!options.seed)
        return answer_with_ways_within(options.limits, process, profile, options.other_readings());
    return std::vector{OutcomeWithWay{
        sample(process, *options.seed, profile), {}, sampled_picks(process, *options.seed, profile)}};
}

// The same as members of a line.
Expected<OrderedJson> add_answer(OrderedJson line, RoutingProcess& process, QuestionOptions const& options,
                                 Profile const& profile) {
    if (options.seed) {
        line["outcome"] = formats::write_outcome(sample(process, *options.seed, profile));
        return line;
    }
    return answer_within(options.limits, process, profile, options.other_readings())
        .map([&](Answer const& answer) {
            line.update(formats::write_answer(answer, profile));
            return std::move(line);
        });
}

Expected<OrderedJson> add_explained_answer(OrderedJson line, RoutingProcess& process,
                                           QuestionOptions const& options, Profile const& profile) {
    if (options.seed) {
        auto const found = ask(process, options, profile)->front();
        line["outcome"] =
            formats::write_outcome(explained(process, found, profile, options.other_readings()), profile);
        return line;
    }
    return explained_answer_within(options.limits, process, profile, options.other_readings())
        .map([&](std::vector<ExplainedOutcome> const& answer) {
            formats::write_answer(line, answer, profile);
            return std::move(line);
        });
}

}  // namespace

Decide::Decide(CLI::App& program)
    : command_(program.add_subcommand("decide", "Route the message in a scenario and show each step")) {
    command_->add_option("FILE", files_,
                         "Scenarios or golden groups, or a directory of them; - reads standard input");
    command_->add_flag("--json", json_, "Print one line of JSON for each answer");
    command_->add_flag("--explain", explain_, "Explain why the other routes are not used");
    command_
        ->add_option(
            "--case", case_,
            "Decide only the cases that match this id, group or wildcard; without FILE, built-in cases")
        ->type_name("ID");
    diagram_.add_to(*command_, "the first permitted (or the sampled) outcome", {".svg", ".mmd", ".dot"});
    options_.add_to(*command_);
    add_whole_number(
        *command_, "--explanations",
        fmt::format("Maximum number of explanations (outcomes times routes) for --explain --json; default {}",
                    options_.limits.explanations),
        [this](std::uint64_t number) { options_.limits.explanations = number; });
}

ExitStatus Decide::run() const {
    auto const profile = options_.profile();
    if (!profile) return complain(profile.error());
    auto questions = files_.empty() ? built_in_questions(case_) : all_questions(files_);
    if (!questions) return complain(questions.error());
    if (!keep_cases(*questions, &Question::golden_case, case_)) {
        auto const advice = group_suggestion(*questions, &Question::golden_case, case_);
        return complain(files_.empty() ? no_built_in_case(case_, "--no-derived", advice)
                                       : no_case_in_files(case_, advice));
    }
    if (diagram_.wanted() && questions->size() != 1)
        return complain({"--diagram " + diagram_.name(),
                         fmt::format("expected one scenario to draw, found {}; select one with --case ID",
                                     questions->size())});
    if (diagram_.wanted()) {
        auto const drawn = draw(questions->front().scenario, *profile);
        if (drawn != ExitStatus::done || diagram_.name() == "-") return drawn;
    }

    bool const is_glob = !case_.empty() && questions->front().golden_case != case_;
    if (is_glob && !json_)
        std::stable_partition(questions->begin(), questions->end(),
                              [](Question const& one) { return !one.passage.empty(); });

    Output output;
    auto status = ExitStatus::done;
    for (auto const& question : *questions) {
        if (!output.works()) break;
        RoutingProcess process(question.scenario);
        auto const& name = question.golden_case.empty() ? question.file : question.golden_case;
        auto line = OrderedJson::object();
        if (is_glob || questions->size() > 1) line["source"] = source_of(question);
        auto const text = json_ ? answer_line(process, *profile, std::move(line))
                                : answer_text(process, *profile, name, question.title, question.passage);
        if (text)
            output.write(*text);
        else
            status = complain({name, text.error().message});
    }
    auto const printed = output.finish();
    return printed == ExitStatus::done ? status : printed;
}

Expected<std::string> Decide::answer_line(RoutingProcess& process, Profile const& profile,
                                          formats::OrderedJson line) const {
    auto const add = explain_ ? add_explained_answer : add_answer;
    return add(std::move(line), process, options_, profile).map([](OrderedJson const& answered) {
        return formats::to_line(answered) + "\n";
    });
}

Expected<std::string> Decide::answer_text(RoutingProcess& process, Profile const& profile,
                                          std::string const& name, std::string const& title,
                                          std::string const& passage) const {
    auto const detail = explain_ ? Detail::everything : Detail::rules;
    return ask(process, options_, profile).map([&](std::vector<OutcomeWithWay> const& outcomes) {
        return decision_text(
            {name, title, process, outcomes, profile, options_.other_readings(), detail, passage});
    });
}

ExitStatus Decide::draw(Scenario const& scenario, Profile const& profile) const {
    RoutingProcess process(scenario);
    auto const answer = ask(process, options_, profile);
    if (!answer) return complain(answer.error());
    auto const picks = picks_of(process, profile, options_.other_readings(), answer->front().way);
    auto const way = follow(process, picks, profile);
    if (!way) return complain(way.error());
    auto const drawing = picture::draw(scenario, *way);
    return diagram_.write(picture::render(drawing, diagram_.format()));
}

}  // namespace ssbroute::cli
