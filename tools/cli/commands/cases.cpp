#include "cli/commands/cases.hpp"

#include <cstdio>
#include <functional>
#include <utility>

#include "cli/text/output.hpp"
#include "conformance/derived/built_in_cases.hpp"
#include "conformance/derived/derived_id.hpp"
#include "conformance/derived/request_json.hpp"
#include "conformance/review/passages.hpp"
#include "conformance/runner/runner.hpp"
#include "conformance/runner/suite_timelines.hpp"
#include "conformance/sql_server/suite_script.hpp"
#include "conformance/verdicts/decision_verdict.hpp"
#include "conformance/verdicts/evidence.hpp"
#include "formats/json/answer_json.hpp"
#include "formats/json/corpus.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"

namespace ssbroute::cli {
namespace {

template <typename Case>
Expected<std::vector<Case>> matching_cases(Expected<std::vector<Case>> corpus,
                                           std::vector<std::string> const& globs) {
    if (!corpus) return corpus;
    std::vector<conformance::CaseLabel> labels;
    for (auto const& one : *corpus) labels.push_back(conformance::label_of(one));
    return conformance::select(labels, globs).map([&](std::vector<std::size_t> const& places) {
        std::vector<Case> selected;
        selected.reserve(places.size());
        for (auto const place : places) selected.push_back(std::move((*corpus)[place]));
        return selected;
    });
}

formats::OrderedJson with_convention(std::string_view convention, formats::OrderedJson flat) {
    if (!convention.empty()) flat["optional"] = convention;
    return flat;
}

formats::OrderedJson flat_case(formats::GoldenCase const& golden) {
    auto flat = formats::write_flat(golden);
    for (auto const& set : conformance::contested_sets(golden.scenario)) {
        auto& outcomes = flat["contested_sets"].emplace_back();
        for (auto const& outcome : set) outcomes.push_back(formats::write_outcome(outcome));
    }
    for (auto const& reply : conformance::tolerated_replies(golden))
        flat["tolerated"].push_back(conformance::write_response(reply));
    return with_convention(conformance::convention_of(golden), std::move(flat));
}

formats::OrderedJson flat_case(conformance::SuiteTimeline const& listed) {
    auto const golden = listed.built();
    auto const report = conformance::TimelineCase(golden, {}).report();
    return with_convention(generation::convention_of(golden.timeline), {{"id", report.id},
                                                                        {"title", report.title},
                                                                        {"source", report.source},
                                                                        {"timeline", report.question},
                                                                        {"rules", report.rules},
                                                                        {"permitted", report.permitted},
                                                                        {"otherwise", report.contested}});
}

template <typename Case>
ExitStatus print_case_lines(Expected<std::vector<Case>> const& cases) {
    if (!cases) return complain(cases.error());
    Output output;
    for (auto const& one : *cases) output.line(formats::to_line(flat_case(one)));
    return output.finish();
}

}  // namespace

Cases::Cases(CLI::App& program)
    : command_(program.add_subcommand("cases",
                                      "Print the conformance cases for a test harness or for SQL Server")) {
    auto* filter =
        command_
            ->add_option(
                "--filter", globs_,
                "Print only the cases of this rule or group, or those whose id matches; * also matches /")
            ->type_name("GLOB")
            ->take_all()
            ->expected(1);
    command_
        ->add_option(
            "--format", format_,
            "jsonl: one case per line (default); tsql: a script whose output `conform --results` judges")
        ->type_name("FORMAT")
        ->check(CLI::IsMember({"jsonl", "tsql"}));
    command_->add_flag("--timelines", timelines_, "Print timelines instead of single decisions (jsonl)");
    command_->add_flag_callback(
        "--derived", [this] { derived_ = true; },
        "Include the derived cases (default for decisions in jsonl)");
    command_
        ->add_flag_callback(
            "--no-derived", [this] { derived_ = false; }, "Print only the golden cases (default otherwise)")
        ->excludes("--derived");
    command_->add_flag(
        "--instance-wide", instance_wide_,
        "Include cases that change msdb and create an endpoint; needs an empty instance (tsql)");
    command_->add_flag("--cleanup", cleanup_, "Print a script that cleans up after an interrupted run (tsql)")
        ->excludes(filter);
    command_
        ->add_flag("--transcribed", transcribed_,
                   "Print only the cases transcribed from Microsoft's examples")
        ->excludes("--derived", "--timelines", "--cleanup");
}

Expected<std::vector<formats::GoldenCase>> Cases::decisions(bool derived_by_default,
                                                            conformance::CaseFilter const& filter) const {
    auto cases =
        conformance::built_in_decisions(!transcribed_ && derived_.value_or(derived_by_default), filter);
    if (transcribed_) std::erase_if(cases, std::not_fn(conformance::is_transcribed));
    return matching_cases<formats::GoldenCase>(std::move(cases), globs_);
}

ExitStatus Cases::run() const {
    if (format_ == "tsql")
        return timelines_ ? complain({"--timelines", "cannot be used with --format tsql"}) : print_script();
    if (cleanup_ || instance_wide_)
        return complain({cleanup_ ? "--cleanup" : "--instance-wide", "requires --format tsql"});
    if (timelines_)
        return print_case_lines(matching_cases<conformance::SuiteTimeline>(
            conformance::suite_timelines(derived_.value_or(false), globs_), globs_));
    return print_case_lines(decisions(true, conformance::candidates_for(globs_)));
}

ExitStatus Cases::print_script() const {
    using conformance::sql_server::Reach;
    auto filter = conformance::candidates_for(globs_);
    // Staging a case on a server replaces its names, hosts and times, which are the point of a value case.
    filter.condition = [matching = filter](std::string const& id) {
        return matching.selects(id) && !conformance::is_value_case(id);
    };
    auto const cases = decisions(cleanup_, filter);
    if (!cases) return complain(cases.error());
    Output output;
    if (cleanup_) {
        output.write(conformance::sql_server::cleanup_script(*cases));
        return output.finish();
    }
    auto const script = suite_script(*cases, instance_wide_ ? Reach::instance_wide : Reach::own_databases);
    if (script.cases_run == 0)
        std::fputs("ssbroute: every selected case is skipped; the script lists the reasons\n", stderr);
    output.write(script.text);
    return output.finish();
}

}  // namespace ssbroute::cli
