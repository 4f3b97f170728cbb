#include "cli/options/report_options.hpp"

#include <algorithm>
#include <cstdio>
#include <fmt/format.h>
#include <iterator>
#include <tuple>

#include "api/catalogue.hpp"
#include "api/embedded.hpp"
#include "cli/text/explain_commands.hpp"
#include "cli/text/failure_hints.hpp"
#include "cli/text/output.hpp"
#include "cli/text/report_text.hpp"
#include "conformance/reports/comparison.hpp"
#include "conformance/reports/report_html.hpp"
#include "conformance/reports/report_json.hpp"
#include "conformance/reports/report_junit.hpp"
#include "conformance/reports/report_tap.hpp"
#include "io/output/output_file.hpp"
#include "text/trim.hpp"

namespace ssbroute::cli {
namespace {

using conformance::Report;
using conformance::Summary;

enum class Traced : std::uint8_t { no, yes };

struct Kind {
    std::string_view name;
    Traced traced;
    std::string (*write)(Report const&, Summary const&);
};

constexpr Kind kinds[] = {{"junit", Traced::no, conformance::junit_report},
                          {"json", Traced::yes, conformance::json_report},
                          {"html", Traced::yes, conformance::html_report},
                          {"tap", Traced::no, conformance::tap_report}};

struct Wanted {
    Kind const* kind;
    std::string file;
};

Wanted wanted_from(std::string const& text) {
    auto const equals = text.find('=');
    auto const found = std::find_if(std::begin(kinds), std::end(kinds),
                                    [&](Kind const& kind) { return kind.name == text.substr(0, equals); });
    bool const is_complete =
        found != std::end(kinds) && equals != std::string::npos && equals + 1 < text.size();
    return is_complete ? Wanted{found, text.substr(equals + 1)} : Wanted{nullptr, ""};
}

constexpr std::string_view standard_output = "-";

}  // namespace

void ReportOptions::add_to(CLI::App& command) {
    command
        .add_option("--report", wanted,
                    "Write a report (KIND: junit, json, html or tap); - is standard output")
        ->type_name("KIND=FILE")
        ->take_all()
        ->expected(1);
}

Expected<void> ReportOptions::check(std::string const& other_output) const {
    std::vector files = {other_output};
    for (auto const& text : wanted) {
        auto const one = wanted_from(text);
        if (one.kind == nullptr)
            return tl::unexpected(
                Error{"--report " + text, "expected KIND=FILE with junit, json, html or tap"});
        if (auto writable = formats::check_output(one.file); !writable) return writable;
        files.push_back(one.file);
    }
    return formats::check_distinct_outputs(files);
}

void ReportOptions::replace_existing(Report const& unfinished) const {
    for (auto const& text : wanted) {
        auto const one = wanted_from(text);
        // The final write reports a lasting error.
        if (one.kind != nullptr && formats::replaces_file(one.file))
            std::ignore = formats::write_output(one.file, one.kind->write(unfinished, summarize(unfinished)));
    }
}

ExitStatus ReportOptions::write_stopped(Report const& stopped) const {
    std::ignore = write(stopped, summarize(stopped));
    return ExitStatus::unusable;
}

bool ReportOptions::show_traces() const {
    return std::any_of(wanted.begin(), wanted.end(), [](std::string const& text) {
        auto const* kind = wanted_from(text).kind;
        return kind != nullptr && kind->traced == Traced::yes;
    });
}

bool ReportOptions::use_standard_output() const {
    return std::any_of(wanted.begin(), wanted.end(),
                       [](std::string const& text) { return wanted_from(text).file == standard_output; });
}

bool ReportOptions::only_html() const {
    return std::all_of(wanted.begin(), wanted.end(),
                       [](std::string const& text) { return text.rfind("html=", 0) == 0; });
}

ExitStatus ReportOptions::write_comparison(std::vector<Report> const& reports) const {
    for (auto const& text : wanted) {
        auto const status = replace_file(wanted_from(text).file, conformance::comparison_html(reports));
        if (status != ExitStatus::done) return status;
    }
    return ExitStatus::done;
}

ExitStatus ReportOptions::write(Report const& report, Summary const& summary) const {
    auto result = ExitStatus::done;
    for (auto const& text : wanted) {
        auto const one = wanted_from(text);
        auto const status = replace_file(one.file, one.kind->write(report, summary));
        if (result == ExitStatus::done) result = status;
    }
    return result;
}

ExitStatus conclude(Report const& report, Summary summary, ReportOptions const& options,
                    std::vector<std::string> const& case_paths) {
    for (auto& rule : api::parse_catalogue(embedded::routing()))
        summary.rule_texts.emplace(std::move(rule.id), std::move(rule.text));
    if (auto hints = failure_hints(report, summary); !hints.empty())
        summary.hints.push_back(std::move(hints));
    if (!options.wanted.empty()) {
        summary.opening = trim_end(opening_text(report, summary, unstyled));
        summary.explain_commands = explain_commands(report, case_paths);
    }
    if (auto const status = options.write(report, summary); status != ExitStatus::done) return status;
    if (!options.use_standard_output()) {
        Output output;
        output.write(report_text(report, summary));
        if (auto const status = output.finish(); status != ExitStatus::done) return status;
    }
    return summary.tally.passes() ? ExitStatus::done : ExitStatus::failure;
}

}  // namespace ssbroute::cli
