#include "cli/commands/fuzz.hpp"

#include <cstdio>
#include <filesystem>
#include <fmt/format.h>
#include <random>
#include <system_error>
#include <utility>

#include "cli/interrupts.hpp"
#include "cli/options/numbers.hpp"
#include "cli/options/seconds.hpp"
#include "cli/text/output.hpp"
#include "cli/text/report_text.hpp"
#include "cli/text/shell_word.hpp"
#include "conformance/fuzz/fuzzer.hpp"
#include "conformance/reports/printable.hpp"
#include "files/output_file.hpp"
#include "json/answer_json.hpp"
#include "system/system.hpp"

namespace ssbroute::cli {
namespace {

using conformance::Disagreement;
using conformance::printable;
using formats::OrderedJson;

constexpr double a_year = 365 * a_day;

std::uint64_t random_seed() {
    std::random_device device;
    return (std::uint64_t{device()} << 16U) + device();
}

// A golden group of one case, ready for the corpus.
OrderedJson group_of(Disagreement const& found) {
    auto const& golden = found.golden;
    OrderedJson one = {{"id", "shrunk"}, {"title", "Found by ssbroute fuzz: " + found.judgement.explanation}};
    if (golden.scenario_json.contains("now")) one["now"] = golden.scenario_json["now"];
    one["message"] = golden.scenario_json["message"];
    auto flat = formats::write_flat(golden);
    for (auto const* name : {"rules", "permitted", "contested"}) one[name] = flat[name];
    return {{"group", fmt::format("found/{}", found.seed)},
            {"source", fmt::format("ssbroute fuzz --seed {} --cases 1", found.seed)},
            {"instance", golden.scenario_json["instance"]},
            {"cases", OrderedJson::array({std::move(one)})}};
}

Expected<std::string> write_group(std::string const& directory, Disagreement const& found) {
    auto const folder = std::filesystem::path(directory) / "found";
    auto const path = folder / fmt::format("{}.json", found.seed);
    std::error_code fault;
    std::filesystem::create_directories(folder, fault);
    auto const text = group_of(found).dump(2, ' ', false, OrderedJson::error_handler_t::replace) + "\n";
    return formats::write_output(path.string(), text).map([&] { return path.string(); });
}

std::size_t count_routes(Scenario const& scenario) {
    std::size_t count = 0;
    for (auto const& database : scenario.instance().databases()) count += database.routes.size();
    return count;
}

std::string found_text(Disagreement const& found, std::string const& path, std::string const& command) {
    auto text =
        fmt::format("{} {}, {} routes\n    {}\n", styled(id(found.judgement.verdict), Style::bad), path,
                    count_routes(found.golden.scenario), printable(found.judgement.explanation));
    if (!found.error_tail.empty())
        text += fmt::format("    end of standard error: {}\n", printable(found.error_tail));
    return text + fmt::format("    reproduce with: ssbroute fuzz --impl {} --seed {} --cases 1\n", command,
                              found.seed);
}

std::string totals_text(conformance::FuzzResult const& result) {
    auto text = fmt::format("\n{} {}: {} scenarios asked, {} answers wrong, {} kinds of disagreement",
                            printable(result.implementation.name), printable(result.implementation.version),
                            result.asked, result.wrong, result.disagreements.size());
    if (result.unsupported > 0) text += fmt::format("; {} not answered (unsupported)", result.unsupported);
    return text;
}

std::chrono::milliseconds milliseconds(double seconds) {
    return std::chrono::milliseconds(static_cast<std::int64_t>(seconds * 1000));
}

}  // namespace

Fuzz::Fuzz(CLI::App& program)
    : command_(program.add_subcommand("fuzz", "Search for scenarios that an implementation gets wrong")) {
    command_->add_option("--impl", implementation_, "Command that starts the implementation")
        ->type_name("CMD")
        ->required();
    add_whole_number(*command_, "--cases", "Number of scenarios (default: 10000, or no limit with --time)",
                     [this](std::uint64_t number) { cases_ = number; });
    add_whole_number(*command_, "--seed", "Random seed (default: a new one, which is printed)",
                     [this](std::uint64_t number) { seed_ = number; })
        ->type_name("SEED");
    command_->add_option("--time", time_, "Stop after this many seconds")->check(seconds_up_to(a_year));
    command_->add_flag("--first", first_, "Stop at the first disagreement");
    command_->add_flag("--strict", strict_, "Fail if any scenario is unsupported");
    command_->add_option("--timeout", timeout_, "Seconds to wait for each answer (default: 10)")
        ->check(seconds_up_to(a_day));
    command_
        ->add_option("--profile", profile_,
                     "Require the readings (answers to open questions) in this JSON file")
        ->type_name("FILE");
    command_
        ->add_option("--output", directory_,
                     "Save each disagreement as DIRECTORY/found/SEED.json (default: .)")
        ->type_name("DIRECTORY");
}

ExitStatus Fuzz::run() const {
    conformance::FuzzOptions options;
    options.command = implementation_;
    options.limits.timeout = milliseconds(timeout_);
    options.seed = seed_ ? *seed_ : random_seed();
    options.cases = cases_;
    if (time_) options.time = milliseconds(*time_);
    if (time_ && command_->count("--cases") == 0) options.cases = SIZE_MAX;
    if (first_) options.after_disagreement = conformance::FuzzOptions::AfterDisagreement::stop;
    if (!profile_.empty()) {
        auto const declared = conformance::read_profile_file(profile_);
        if (!declared) return complain(declared.error());
        options.declared = *declared;
    }

    Output output;
    output.line(fmt::format("seed {}", options.seed));
    output.flush();
    std::optional<Error> fault;
    bool const is_terminal = system::is_terminal(stderr);
    auto const show = [&](std::size_t asked, std::size_t wrong) {
        if (is_terminal) std::fputs(fmt::format("\r{} asked, {} wrong ", asked, wrong).c_str(), stderr);
    };
    auto const tell = [&](Disagreement const& found) {
        auto const path = write_group(directory_, found);
        if (!path) fault = path.error();
        if (is_terminal) std::fputs("\r\x1b[K", stderr);
        output.write(found_text(found, path.value_or("(not written)"), shell_word(implementation_)));
        output.flush();
    };
    auto const result = conformance::fuzz(options, stop_on_interrupt(), {show, tell});
    if (is_terminal) std::fputs("\r\x1b[K", stderr);
    if (!result) return complain_of(implementation_, result.error());

    output.write(readings_text(conformance::decision_readings, result->profile));
    output.line(totals_text(*result));
    bool const passed =
        result->wrong == 0 && result->profile.is_consistent() && (!strict_ || result->unsupported == 0);
    if (!passed) output.line(result_line(passed, result->profile, result->unsupported, result->asked));
    if (auto const status = output.finish(); status != ExitStatus::done) return status;
    if (fault) return complain(*fault);
    if (result->asked == 0) return complain({"", "no scenario was run; increase --cases or --time"});
    return passed ? ExitStatus::done : ExitStatus::failure;
}

}  // namespace ssbroute::cli
