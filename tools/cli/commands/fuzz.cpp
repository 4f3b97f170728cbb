#include "cli/commands/fuzz.hpp"

#include <cstdio>
#include <filesystem>
#include <fmt/format.h>
#include <random>
#include <system_error>
#include <utility>

#include "cli/interrupts.hpp"
#include "cli/options/given_options.hpp"
#include "cli/options/numbers.hpp"
#include "cli/options/profile_options.hpp"
#include "cli/options/seconds.hpp"
#include "cli/options/timing_options.hpp"
#include "cli/text/exit_warnings.hpp"
#include "cli/text/output.hpp"
#include "cli/text/report_text.hpp"
#include "conformance/fuzz/fuzzer.hpp"
#include "conformance/verdicts/expected_steps.hpp"
#include "io/output/output_file.hpp"
#include "text/escape.hpp"
#include "text/phrases.hpp"

namespace ssbroute::cli {
namespace {

using conformance::Disagreement;
using formats::OrderedJson;

constexpr double a_year = 365 * a_day;

std::uint64_t random_seed() {
    std::random_device device;
    return (std::uint64_t{device()} << 16U) + device();
}

Expected<std::string> write_group(std::string const& directory, Disagreement const& found) {
    auto const path = std::filesystem::path(directory) / (found.group["group"].get<std::string>() + ".json");
    std::error_code fault;
    std::filesystem::create_directories(path.parent_path(), fault);
    auto const text = found.group.dump(2, ' ', false, OrderedJson::error_handler_t::replace) + "\n";
    return formats::write_output(path.string(), text).map([&] { return path.string(); });
}

// Empty for a timeline, or for a reply that points to no route or database.
std::string mistake_line(Disagreement const& found, conformance::PartialProfile const& declared) {
    auto const& replied = found.judgement.replied;
    if (replied.empty()) return "";
    auto const cases = formats::read_golden_group(formats::Json(found.group));
    auto const mistake = cases ? expected_steps(cases->front().scenario_json, declared, replied).mistake : "";
    return mistake.empty() ? "" : fmt::format("    {}\n", visible(mistake));
}

std::string found_text(Disagreement const& found, conformance::PartialProfile const& declared,
                       std::string const& path, std::string const& arguments) {
    auto text = fmt::format("{} {}, {}\n    {}\n", styled(id(found.judgement.verdict), Style::bad), path,
                            found.size, printable(found.judgement.explanation));
    text += mistake_line(found, declared);
    if (!found.error_tail.empty())
        text += fmt::format("    end of standard error: {}\n", printable(found.error_tail));
    return text +
           fmt::format("    reproduce with: ssbroute fuzz{} --seed {} --cases 1\n", arguments, found.seed);
}

std::string totals_text(conformance::FuzzResult const& result, conformance::Subject subject,
                        delivery::Timing timing) {
    auto text =
        fmt::format("\n{} {}: {} asked, {} wrong, {} of disagreement", printable(result.implementation.name),
                    printable(result.implementation.version), counted(result.asked, id(subject)),
                    counted(result.wrong, "answer"), counted(result.disagreements.size(), "kind"));
    if (auto const count = result.tally.count(conformance::Verdict::unsupported); count > 0)
        text += fmt::format("; {} not answered (unsupported)", count);
    if (auto const count = result.tally.count(conformance::Verdict::differs); count > 0)
        text += fmt::format("; {} tolerated", count);
    if (result.abandoned)
        text += fmt::format("\nstopped early: the implementation {}", printable(*result.abandoned));
    if (subject == conformance::Subject::timeline)
        text +=
            fmt::format("\nlevel: {}\ntiming: {}", conformance::level_in_words(result.implementation.level),
                        conformance::timing_text(timing));
    if (subject == conformance::Subject::timeline && !result.implementation.parameters.empty())
        text += "\ndeclared parameters: " + conformance::parameters_text(result.implementation.parameters);
    return text;
}

std::chrono::milliseconds milliseconds(double seconds) {
    return std::chrono::milliseconds(static_cast<std::int64_t>(seconds * 1000));
}

}  // namespace

Fuzz::Fuzz(CLI::App& program)
    : command_(program.add_subcommand("fuzz", "Search for cases that an implementation gets wrong")) {
    command_->add_option("--impl", implementation_, "Command that starts the implementation")
        ->type_name("CMD")
        ->required();
    command_->add_flag("--timelines", timelines_, "Test conversations over time instead of single decisions");
    add_timing_options(*command_, timing_);
    add_whole_number(*command_, "--cases", "Number of cases (default: 10000, or no limit with --time)",
                     [this](std::uint64_t number) { cases_ = number; });
    add_whole_number(*command_, "--seed", "Random seed (default: a new one, which is printed)",
                     [this](std::uint64_t number) { seed_ = number; })
        ->type_name("SEED");
    command_->add_option("--time", time_, "Stop after this many seconds")->check(seconds_up_to(a_year));
    command_->add_flag("--first", first_, "Stop at the first disagreement");
    command_->add_flag("--strict", strict_, "Fail if any case is unsupported (default)");
    command_
        ->add_flag_callback(
            "--no-strict", [this] { strict_ = false; }, "Accept unsupported cases")
        ->excludes("--strict");
    command_->add_flag("--optional", optional_, "Also draw optional scenarios, and fail on tolerated replies")
        ->excludes("--timelines");
    command_
        ->add_option("--timeout", timeout_, "Seconds to wait for each answer, and for the exit (default: 10)")
        ->check(seconds_up_to(a_day));
    command_
        ->add_option("--profile", profile_,
                     profile_help("other answers fail. It overrides the six default answers"))
        ->type_name("FILE");
    command_->add_option("--output", directory_, "Save each disagreement in DIRECTORY/found (default: .)")
        ->type_name("DIRECTORY");
}

ExitStatus Fuzz::run() const {
    conformance::FuzzOptions options;
    options.command = implementation_;
    if (timelines_) options.subject = conformance::Subject::timeline;
    options.limits.timeout = milliseconds(timeout_);
    options.seed = seed_ ? *seed_ : random_seed();
    options.timing = timing_;
    options.cases = cases_;
    options.with_optional = optional_;
    options.is_strict = strict_;
    if (time_) options.time = milliseconds(*time_);
    if (time_ && command_->count("--cases") == 0) options.cases = SIZE_MAX;
    if (first_) options.after_disagreement = conformance::FuzzOptions::AfterDisagreement::stop;
    auto const declared = load_required_profile(profile_);
    if (!declared) return complain(declared.error());
    options.declared = *declared;

    Output output;
    output.line(fmt::format("seed {}", options.seed));
    output.flush();
    // A disagreement's own seed and `--cases 1` replace the options that bound the search.
    auto const arguments = given_options(*command_, {"--seed", "--cases", "--time", "--first"});
    std::optional<Error> fault;
    bool const is_terminal = is_interactive(stderr);
    auto const show = [&](std::size_t asked, std::size_t wrong) {
        if (is_terminal) std::fputs(fmt::format("\r{} asked, {} wrong ", asked, wrong).c_str(), stderr);
    };
    auto const tell = [&](Disagreement const& found) {
        auto const path = write_group(directory_, found);
        if (!path) fault = path.error();
        if (is_terminal) std::fputs("\r\x1b[K", stderr);
        output.write(found_text(found, options.declared, path.value_or("(not written)"), arguments));
        output.flush();
    };
    auto& interrupt = stop_on_interrupt();
    auto const result = conformance::fuzz(options, interrupt, {show, tell});
    if (is_terminal) std::fputs("\r\x1b[K", stderr);
    warn_of_unclean_exits(*options.limits.exits);
    if (!result) return complain_of(implementation_, result.error());

    output.write(readings_text(timelines_ ? conformance::all_readings : conformance::decision_readings,
                               result->profile));
    output.line(totals_text(*result, options.subject, timing_));
    auto const disabled_rule =
        timelines_ ? conformance::disabled_rule_text(result->implementation.parameters) : "";
    if (!disabled_rule.empty())
        output.line(styled("check failed", Style::bad) + " parameters: " + disabled_rule);
    auto tally = result->tally;
    tally.require(disabled_rule.empty());
    output.write(remarks_text(tally, *options.limits.exits, implementation_));
    bool const was_interrupted = interrupt.requested();
    if (!tally.passes() && !was_interrupted) output.line(result_line(tally, result->profile));
    if (was_interrupted) output.line(styled("failed: the run was interrupted", Style::bad));
    if (auto const status = output.finish(); status != ExitStatus::done) return status;
    if (fault) return complain(*fault);
    if (result->asked == 0 && was_interrupted) return complain({"", "interrupted"});
    if (result->asked == 0)
        return complain({"", fmt::format("no {} was run; increase --cases or --time", id(options.subject))});
    return tally.passes() && !was_interrupted ? ExitStatus::done : ExitStatus::failure;
}

}  // namespace ssbroute::cli
