#include "cli/commands/conform.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <exception>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <memory>
#include <numeric>
#include <optional>
#include <system_error>
#include <tuple>
#include <type_traits>
#include <utility>

#include "cli/bundled.hpp"
#include "cli/commands/conform_laws.hpp"
#include "cli/interrupts.hpp"
#include "cli/options/case_input.hpp"
#include "cli/options/given_options.hpp"
#include "cli/options/numbers.hpp"
#include "cli/options/profile_options.hpp"
#include "cli/options/question_options.hpp"
#include "cli/options/seconds.hpp"
#include "cli/options/timing_options.hpp"
#include "cli/text/exit_warnings.hpp"
#include "cli/text/explain_commands.hpp"
#include "cli/text/output.hpp"
#include "cli/text/report_text.hpp"
#include "cli/text/shell_word.hpp"
#include "conformance/deduplication/probe.hpp"
#include "conformance/derived/built_in_cases.hpp"
#include "conformance/derived/derived_id.hpp"
#include "conformance/derived/edition.hpp"
#include "conformance/fingerprint.hpp"
#include "conformance/fuzz/smallest_timeline.hpp"
#include "conformance/reports/comparison.hpp"
#include "conformance/review/passages.hpp"
#include "conformance/runner/distribution.hpp"
#include "conformance/runner/error_case.hpp"
#include "conformance/runner/investigation.hpp"
#include "conformance/runner/sampling.hpp"
#include "conformance/runner/suite_timelines.hpp"
#include "conformance/sql_server/judge.hpp"
#include "formats/json/corpus.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"
#include "io/files.hpp"
#include "io/output/output_file.hpp"
#include "oracle/exploration.hpp"

namespace ssbroute::cli {
namespace {

using conformance::ErrorCase;
using conformance::Report;
using conformance::SuiteTimeline;
using formats::GoldenCase;
using formats::GoldenTimeline;

template <typename Case>
std::vector<std::string> ids_of(std::vector<Case> const& corpus) {
    std::vector<std::string> ids;
    ids.reserve(corpus.size());
    for (auto const& one : corpus) ids.push_back(one.id);
    return ids;
}

// All that there is to a case, as text.
std::string text_of(GoldenCase const& one) { return formats::to_line(formats::write_flat(one)); }
std::string text_of(GoldenTimeline const& one) { return one.id + one.timeline_json.dump(); }
std::string text_of(SuiteTimeline const& one) {
    return conformance::is_derived(one.id) ? one.id : text_of(one.built());
}
std::string text_of(ErrorCase const& one) { return one.id + one.scenario; }

// The positions of the cases that filters and shards select from.
template <typename Case>
std::vector<std::size_t> eligible_places(std::vector<Case> const& corpus,
                                         [[maybe_unused]] bool only_transcribed) {
    std::vector<std::size_t> places(corpus.size());
    std::iota(places.begin(), places.end(), std::size_t{0});
    if constexpr (std::is_same_v<Case, GoldenCase>) {
        if (only_transcribed)
            std::erase_if(places,
                          [&](std::size_t place) { return !conformance::is_transcribed(corpus[place]); });
    }
    return places;
}

template <typename Case>
std::string fingerprint(std::vector<Case> const& corpus, std::vector<std::size_t> const& places) {
    std::string text;
    for (auto const place : places) text += text_of(corpus[place]) + "\n";
    return conformance::fingerprint_of(text);
}

std::unique_ptr<conformance::SuiteCase> suite_case(GoldenCase const& golden,
                                                   conformance::RunOptions const& options,
                                                   ReportOptions const& reports) {
    using conformance::Traces;
    auto traces = Traces::left_out;
    if (reports.show_traces())
        traces = conformance::is_derived(golden.id) ? Traces::on_failure : Traces::told;
    return std::make_unique<conformance::DecisionCase>(golden, options.declared, options.conventions(),
                                                       traces);
}

std::unique_ptr<conformance::SuiteCase> suite_case(GoldenTimeline const& golden,
                                                   conformance::RunOptions const& options,
                                                   ReportOptions const& /*reports*/) {
    return std::make_unique<conformance::TimelineCase>(golden, options.declared, options.conventions(),
                                                       options.timing);
}

std::unique_ptr<conformance::SuiteCase> suite_case(SuiteTimeline const& listed,
                                                   conformance::RunOptions const& options,
                                                   ReportOptions const& reports) {
    if (listed.golden) return suite_case(*listed.golden, options, reports);
    return std::make_unique<conformance::TimelineCase>(listed.id, options.declared, options.conventions(),
                                                       options.timing);
}

std::unique_ptr<conformance::SuiteCase> suite_case(ErrorCase const& input,
                                                   conformance::RunOptions const& /*options*/,
                                                   ReportOptions const& /*reports*/) {
    return std::make_unique<conformance::RefusalCase>(input);
}

// Judging and explaining an answer follow every way through its case, under every reading.
Expected<void> check_limits(GoldenCase const& golden, Limits const& limits) {
    RoutingProcess process(golden.scenario);
    Observer nobody;
    return explore_within(limits, process, {}, OtherReadings::explored, nobody, [](WayTaken const&) {})
        .map_error([&](Error const& error) {
            return Error{golden.id, error.message};
        });
}

Expected<std::vector<ErrorCase>> built_in_error_cases() {
    return formats::parse_json(embedded::error_cases()).and_then(conformance::read_error_cases);
}

// Of all suites, because they can share one list of known failures.
conformance::CaseIds built_in_ids(bool with_derived) {
    conformance::CaseIds all;
    for (auto const& ids :
         {conformance::built_in_decision_ids(with_derived), conformance::deduplication::case_ids(),
          ids_of(conformance::suite_timelines(true)), ids_of(built_in_error_cases().value())})
        all.insert(ids.begin(), ids.end());
    return all;
}

// A user's own cases belong to the first edition.
std::size_t edition_of_case(std::string const& id) {
    static auto const built_in = built_in_ids(false);
    return built_in.contains(id) || conformance::is_derived(id) ? conformance::edition_of(id) : 1;
}

// --laws runs no cases, and so takes few options.
std::optional<Error> option_without_laws(CLI::App const& command) {
    constexpr std::array<std::string_view, 6> accepted = {"--impl",   "--timeout",   "--profile",
                                                          "--strict", "--no-strict", "--optional"};
    for (auto const* option : command.parse_order())
        if (auto const name = option->get_name();
            name != "--laws" && std::find(accepted.begin(), accepted.end(), name) == accepted.end())
            return Error{name, fmt::format("cannot be used with --laws, which accepts only {}",
                                           fmt::join(accepted, ", "))};
    return std::nullopt;
}

}  // namespace

Conform::Conform(CLI::App& program)
    : command_(
          program.add_subcommand("conform", "Test an implementation against the golden and derived cases")) {
    command_
        ->add_option("--impl", implementations_,
                     "Command that starts the implementation; repeat to compare several")
        ->type_name("CMD")
        ->take_all()
        ->expected(1);
    command_
        ->add_option("--cases", paths_,
                     "Your own cases, golden groups or the output of `cases` (default: the built-in cases)")
        ->type_name("PATH")
        ->take_all()
        ->expected(1);
    command_
        ->add_option("--filter", globs_,
                     "Run only the cases of this rule or group, or those whose id matches; * also matches /. "
                     "'rules/*' skips the derived cases, even with --derived; '*rules/*' includes them")
        ->type_name("GLOB")
        ->take_all()
        ->expected(1);
    command_->add_flag("--transcribed", transcribed_,
                       "Run only the cases transcribed from Microsoft's examples");
    command_->add_flag_callback(
        "--derived", [this] { derived_ = true; },
        "Include the derived cases (default, except with --cases or --results)");
    command_
        ->add_flag_callback(
            "--no-derived", [this] { derived_ = false; }, "Run only the golden cases")
        ->excludes("--derived");
    command_->add_flag("--list", list_, "List the cases without running them");
    command_->add_flag("--timelines", timelines_, "Test conversations over time instead of single decisions");
    add_timing_options(*command_, timing_);
    command_->add_flag("--errors", errors_, "Test that invalid scenarios are rejected");
    command_->add_flag("--deduplication", deduplication_,
                       "Run only the cases that test whether copies of a route raise its share");
    command_->add_flag("--laws", laws_, "Test the laws that reduce any scenario to those of --exhaustive");
    auto* exhaustive = command_->add_flag("--exhaustive", exhaustive_,
                                          "Test the complete two-route scope (about a million scenarios)");
    command_->add_option("--every", every_, "Run only one of every N scenarios")
        ->type_name("N")
        ->transform(whole_number_between(1, 1'000'000'000))
        ->needs(exhaustive);
    command_->add_option("--jobs", jobs_, "Number of processes to run in parallel (default: 1)")
        ->type_name("N")
        ->transform(whole_number_between(1, 1024));
    command_
        ->add_option("--timeout", timeout_, "Seconds to wait for each answer, and for the exit (default: 10)")
        ->check(seconds_up_to(a_day));
    command_->add_option("--repeat", repeat_, "Ask each case N times and count the permitted outcomes")
        ->type_name("N")
        ->transform(whole_number_between(1, 1'000'000));
    command_
        ->add_option("--max-failures", most_failures_,
                     "Stop after N failures (default: no limit, or 100 with --exhaustive)")
        ->type_name("N")
        ->transform(whole_number_between(1, 1'000'000'000));
    add_limit_of_ways(*command_, limits_);
    command_->add_option("--shard", shard_, "Run only part K of N")->type_name("K/N");
    auto* known = command_
                      ->add_option("--known", known_,
                                   "Expect exactly the failures and answers in FILE; a failed protocol check "
                                   "still fails the run")
                      ->type_name("FILE");
    command_
        ->add_option(
            "--update-known", known_to_update_,
            "Record the failing, tolerated and unsupported cases, and the answers to readings, in FILE")
        ->type_name("FILE")
        ->excludes(known);
    command_->add_flag_callback(
        "--strict", [this] { strict_ = true; },
        "Fail on unsupported cases that --known does not list (default, except with --results)");
    command_
        ->add_flag_callback(
            "--no-strict", [this] { strict_ = false; }, "Accept unsupported cases")
        ->excludes("--strict");
    command_->add_flag("--optional", optional_,
                       "Also require the optional cases, and fail on tolerated replies");
    command_
        ->add_option("--profile", profile_,
                     profile_help("other answers fail. It overrides the six default answers"))
        ->type_name("FILE");
    command_
        ->add_option("--results", results_,
                     "Judge the output of the `cases --format tsql` script on SQL Server")
        ->type_name("FILE")
        ->excludes("--impl", "--timelines", "--errors", "--exhaustive", "--repeat", "--max-failures");
    command_->get_option("--transcribed")->excludes("--derived", "--timelines", "--errors", "--exhaustive");
    command_->get_option("--deduplication")
        ->excludes("--cases", "--transcribed", "--timelines", "--errors", "--exhaustive", "--results");
    reports_.add_to(*command_);
}

ExitStatus Conform::run() const {
    auto const status = run_chosen_mode();
    warn_of_unclean_exits(*exits_);
    return status;
}

ExitStatus Conform::run_chosen_mode() const {
    // A report can be written before these are read.
    formats::record_inputs(paths_);
    formats::record_inputs({profile_, known_, results_});
    if (auto const sound = reports_.check(known_to_update_); !sound) return complain(sound.error());
    if (auto const error = contradiction()) return complain(*error);
    if (!conformance::shard_from(shard_))
        return complain({"--shard " + shard_, "expected K/N with K from 1 to N"});
    if (exhaustive_) return run_exhaustive();
    if (laws_) {
        auto const options = this->options();
        return options ? check_laws(implementations_, *options, stop_on_interrupt())
                       : complain(options.error());
    }
    if (list_) return run_suite();
    reports_.replace_existing(stopped_report("the run has not finished, or could not write this report"));
    try {
        return run_suite();
    } catch (std::exception const& error) {
        std::ignore = reports_.write_stopped(stopped_report(error.what()));
        throw;
    }
}

ExitStatus Conform::run_suite() const {
    if (errors_) {
        auto const corpus = built_in_error_cases();
        return corpus ? run(*corpus) : stop(corpus.error());
    }
    if (deduplication_) return run(std::vector<GoldenCase>());
    if (timelines_ && paths_.empty())
        return run(conformance::suite_timelines(derived_.value_or(true), globs_));
    if (paths_.empty())
        return run(conformance::built_in_decisions(derived_.value_or(results_.empty() && !transcribed_),
                                                   conformance::candidates_for(globs_)));
    auto const sources = read_case_sources(paths_);
    if (!sources) return stop(sources.error());
    if (timelines_) {
        auto const corpus = formats::timeline_cases_of(*sources);
        return corpus ? run(*corpus) : stop(corpus.error());
    }
    auto const corpus = formats::decisions_of(*sources);
    return corpus ? run(*corpus) : stop(corpus.error());
}

// Options that do not go together.
std::optional<Error> Conform::contradiction() const {
    if (auto error = laws_ ? option_without_laws(*command_) : std::nullopt) return error;
    for (auto const* name :
         {"--cases", "--timelines", "--errors", "--repeat", "--known", "--update-known", "--report"})
        if (exhaustive_ && command_->count(name) > 0) return Error{name, "cannot be used with --exhaustive"};
    for (auto const* name : {"--cases", "--errors", "--exhaustive"})
        if (derived_.value_or(false) && command_->count(name) > 0)
            return Error{"--derived", fmt::format("cannot be used with {}, because only the built-in "
                                                  "decisions and timelines have derived cases",
                                                  name)};
    if (timelines_ && errors_) return Error{"--errors", "cannot be used with --timelines"};
    if (errors_ && !paths_.empty())
        return Error{"--errors", "cannot be used with --cases, because its cases are built in"};
    if (errors_ && !profile_.empty()) return Error{"--profile", "cannot be used with --errors"};
    if (!list_ && implementations_.empty() && results_.empty())
        return Error{"--impl", "this option is required; give the command that starts your implementation"};
    if (implementations_.size() < 2) return std::nullopt;
    if (exhaustive_) return Error{"--exhaustive", "cannot be used with more than one --impl"};
    if (!known_.empty() || !known_to_update_.empty())
        return Error{known_.empty() ? "--update-known" : "--known",
                     "cannot be used with more than one --impl"};
    return reports_.only_html()
               ? std::nullopt
               : std::optional(Error{"--report", "only html reports can compare several implementations"});
}

Expected<std::vector<std::size_t>> Conform::select(std::vector<conformance::CaseLabel> const& labels,
                                                   std::size_t shape_count) const {
    if (labels.empty() && !transcribed_)
        return tl::unexpected(Error{"--cases", timelines_
                                                   ? "no timelines found; omit --timelines to run decisions"
                                                   : "no decisions found; add --timelines to run timelines"});
    auto places = conformance::select(labels, globs_, shard());
    if (!places)
        return tl::unexpected(
            Error{places.error().where, fmt::format("no case matches{}; give --list instead to print the ids",
                                                    transcribed_ ? " with --transcribed" : "")});
    auto const is_shape = [&](std::size_t place) { return place >= labels.size() - shape_count; };
    std::erase_if(*places, is_shape);
    if (shape_count > 0 && shard().number == 1) {
        auto const of_all_shards = conformance::select(labels, globs_).value();
        std::copy_if(of_all_shards.begin(), of_all_shards.end(), std::back_inserter(*places), is_shape);
    }
    if (places->empty())
        return tl::unexpected(
            Error{"", fmt::format("no cases selected; check {}--cases, --filter and --shard",
                                  transcribed_ ? "--transcribed, " : "")});
    return places;
}

std::vector<std::string> Conform::shape_ids() const {
    bool const has_shapes =
        suite() == conformance::Suite::decisions && paths_.empty() && results_.empty() && !transcribed_;
    return has_shapes ? conformance::deduplication::case_ids() : std::vector<std::string>();
}

template <typename Case>
ExitStatus Conform::run(std::vector<Case> const& corpus) const {
    auto const ids = ids_of(corpus);
    auto const eligible = eligible_places(corpus, transcribed_);
    std::vector<conformance::CaseLabel> labels;
    labels.reserve(eligible.size());
    for (auto const place : eligible) labels.push_back(conformance::label_of(corpus[place]));
    for (auto& one : shape_ids()) labels.push_back({std::move(one), {id(Rule::choose_0)}});
    auto const selected = select(labels, labels.size() - eligible.size());
    if (!selected) return stop(selected.error());
    if (list_) {
        Output output;
        for (auto const place : *selected) output.line(labels[place].id);
        return output.finish();
    }
    std::vector<std::size_t> places;
    std::vector<std::string> shapes;
    for (auto const place : *selected)
        if (place < eligible.size())
            places.push_back(eligible[place]);
        else
            shapes.push_back(labels[place].id);
    if constexpr (std::is_same_v<Case, GoldenCase>) {
        if (!paths_.empty())
            for (auto const place : places)
                if (auto const fits = check_limits(corpus[place], limits_); !fits) return stop(fits.error());
    }
    auto options = this->options();
    if (!options) return stop(options.error());
    // A mistake in the list is reported before the run.
    auto const known = known_failures();
    if (!known) return stop(known.error());
    options->known = known->listed_verdicts();
    // An update records the unsupported cases.
    conformance::RunStatus const mode{suite(), is_strict() && known_to_update_.empty(), optional_};
    if (!known->file.empty()) options->fails_list = conformance::fails_list(mode, *known, edition_of_case);

    std::vector<conformance::SelectedCase> cases;
    cases.reserve(places.size());
    for (auto const place : places)
        cases.push_back({place, corpus[place].id, suite_case(corpus[place], *options, reports_)});
    for (auto const& one : cases) one.suite_case->is_users_own = !paths_.empty();

    std::vector<Report> reports;
    if constexpr (std::is_same_v<Case, GoldenCase>) {
        if (!results_.empty()) {
            auto report = conformance::sql_server::judge_results(results_, corpus, cases, *options);
            if (!report) return stop(report.error());
            reports.push_back(std::move(*report));
        }
    }
    for (auto const& implementation : implementations_) {
        options->command = implementation;
        auto report = conformance::run(cases, *options, stop_on_interrupt(), progress_line());
        if (!report) return stop(implementation, report.error());
        using conformance::Sampled;
        if (!known_.empty() || !known_to_update_.empty())
            sample(*report, cases, known_.empty() ? Sampled::all_cases : Sampled::listed_cases, *options,
                   stop_on_interrupt(), progress_line("repeating cases"));
        run_deduplication_cases(*report, shapes, corpus.size(), *options, stop_on_interrupt());
        reports.push_back(std::move(*report));
    }
    for (auto& report : reports) {
        report.shard = shard();
        // Merging shards compares their selections.
        if (!reports_.wanted.empty()) report.selection = {globs_, fingerprint(corpus, eligible)};
        // The corpus lacks the derived cases that the filters exclude.
        report.is_partial = places.size() < corpus.size() || is_filtered();
        report.reproduce = reproduce(report.command);
        report.exit_warning = exits_->warning(report.command);
    }
    if (!paths_.empty() && !stop_on_interrupt().requested()) warn_of_wrong_cases(reports, cases);
    if (reports.size() > 1) return compare(reports);
    auto& report = reports.front();
    if (auto const applied = apply_known(report, {ids.begin(), ids.end()}); !applied)
        return stop(applied.error());
    auto summary = diagnose(report, *options);
    // The diagnosis starts more processes.
    report.exit_warning = exits_->warning(report.command);
    return conclude(report, std::move(summary), reports_, paths_);
}

conformance::Summary Conform::diagnose(Report const& report, conformance::RunOptions const& options) const {
    auto summary = summarize(report);
    if (results_.empty()) conformance::investigate(summary, report, options, stop_on_interrupt());
    if (timelines_ && paths_.empty())
        conformance::find_smallest_timeline(summary, report, options, stop_on_interrupt(),
                                            progress_line("reducing the failure"));
    if (auto& example = summary.smallest_failure)
        for (auto const& [case_id, command] : explain_commands(report, paths_, example->case_id))
            example->notes.push_back("To explain the whole case, run: " + command);
    return summary;
}

Expected<conformance::KnownFailures> Conform::known_failures() const {
    if (!known_.empty()) return conformance::read_known_failures(known_);
    if (known_to_update_.empty()) return conformance::KnownFailures{};
    auto const writable = formats::check_output(known_to_update_, formats::Overwrite::allow_input);
    if (!writable) return tl::unexpected(writable.error());
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(known_to_update_, ignored))
        return conformance::KnownFailures{known_to_update_, {}};
    return conformance::read_known_failures(known_to_update_, formats::InvalidBytes::refused);
}

Expected<void> Conform::apply_known(Report& report, conformance::CaseIds existing) const {
    if (known_.empty() && known_to_update_.empty()) return {};
    // Other shards may update the same list. An interrupted run only reads it.
    auto const is_interrupted = [] { return stop_on_interrupt().requested(); };
    auto const lock = formats::lock_output(known_to_update_, is_interrupted);
    if (!lock && !is_interrupted()) return tl::unexpected(lock.error());
    auto known = known_failures();
    if (!known) return tl::unexpected(known.error());
    // Deriving the decisions is slow, and an unfiltered run of the built-in ones has already done it.
    bool const has_derived = !timelines_ && globs_.empty() && paths_.empty() &&
                             std::any_of(existing.begin(), existing.end(), conformance::is_derived);
    bool const may_list_derived =
        std::any_of(known->failures.begin(), known->failures.end(),
                    [](auto const& failure) { return conformance::may_match_derived(failure.cases); });
    auto const built_in = built_in_ids(may_list_derived && !has_derived);
    existing.insert(built_in.begin(), built_in.end());
    // A listed case may not have been repeated often enough to fail.
    if (!known_to_update_.empty() && is_interrupted()) report.ending = conformance::Ending::interrupted;
    if (auto const tally = tally_of(report); !known_to_update_.empty() && !tally.is_sound()) {
        std::string_view reason = tally.is_finished() ? "a check failed" : "some cases were not asked";
        if (is_interrupted()) reason = "the run was interrupted";
        report.notes.push_back(fmt::format("{} was not updated, because {}", known_to_update_, reason));
    } else if (!known_to_update_.empty()) {
        auto const text = conformance::updated(*known, existing, report);
        known = formats::write_output(known_to_update_, text, formats::Overwrite::allow_input).and_then([&] {
            return conformance::parse_known_failures(known_to_update_, text);
        });
    }
    if (!known) return tl::unexpected(known.error());
    conformance::apply(*known, existing, edition_of_case, report);
    return {};
}

ExitStatus Conform::compare(std::vector<Report> const& reports) const {
    if (auto const status = reports_.write_comparison(reports); status != ExitStatus::done) return status;
    for (auto const& report : reports) {
        for (auto const& warning : report.warnings)
            complain({"--impl " + report.command, "warning: " + warning});
        for (auto const& note : report.notes) complain({"--impl " + report.command, "note: " + note});
    }
    Output output;
    if (!reports_.use_standard_output()) output.write(conformance::comparison_text(reports));
    if (auto const status = output.finish(); status != ExitStatus::done) return status;
    bool const all_pass = std::all_of(reports.begin(), reports.end(),
                                      [](Report const& report) { return summarize(report).tally.passes(); });
    return all_pass ? ExitStatus::done : ExitStatus::failure;
}

conformance::Shard Conform::shard() const {
    return conformance::shard_from(shard_).value_or(conformance::Shard{});
}

conformance::Suite Conform::suite() const {
    if (errors_) return conformance::Suite::errors;
    return timelines_ ? conformance::Suite::timelines : conformance::Suite::decisions;
}

Expected<conformance::RunOptions> Conform::options() const {
    conformance::RunOptions options;
    options.suite = suite();
    options.limits.timeout = std::chrono::milliseconds(static_cast<std::int64_t>(timeout_ * 1000));
    options.limits.exits = exits_;
    options.jobs = jobs_;
    options.requires_optional = optional_;
    options.is_strict = is_strict();
    options.timing = timing_;
    options.repeat = repeat_;
    if (most_failures_ > 0) options.most_failures = most_failures_;
    if (errors_ || (profile_.empty() && !results_.empty())) return options;
    // Results from a server settle the readings, so they get no default answers.
    auto const declared = results_.empty() ? load_required_profile(profile_) : load_profile(profile_);
    if (!declared) return tl::unexpected(declared.error());
    options.declared = *declared;
    return options;
}

std::string Conform::reproduce(std::string const& implementation) const {
    // The HTML report appends a filter for each case, and rerunning a case must not overwrite any file.
    return "ssbroute conform" + (results_.empty() ? " --impl " + shell_word(implementation) : "") +
           given_options(*command_,
                         {"--impl", "--filter", "--shard", "--known", "--update-known", "--report"});
}

}  // namespace ssbroute::cli
