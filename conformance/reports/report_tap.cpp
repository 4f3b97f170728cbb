#include "conformance/reports/report_tap.hpp"

#include <fmt/format.h>
#include <span>

#include "conformance/results/caveats.hpp"
#include "text/escape.hpp"

namespace ssbroute::conformance {
namespace {

// `#` would begin a directive, and a line end a line.
std::string for_tap(std::string_view text) {
    std::string result;
    for (char const c : printable(text)) {
        if (c == '#' || c == '\\') result += '\\';
        result += c == '\n' || c == '\r' ? ' ' : c;
    }
    return result;
}

std::string diagnostic(std::string_view text) {
    std::string result = "# ";
    for (char const c : printable(text)) result += c == '\n' ? "\n# " : std::string(1, c);
    return result + "\n";
}

std::string case_line(Report const& report, CaseReport const& one, std::size_t number) {
    bool const failed = is_failure(one.verdict) || fails(report, one);
    auto line = fmt::format("{}ok {} - {}", failed ? "not " : "", number, for_tap(one.id));
    if (one.verdict == Verdict::unsupported && !failed) line += " # SKIP unsupported";
    if (one.verdict == Verdict::differs)
        line += one.convention.empty() ? " # SKIP tolerated" : " # SKIP optional";
    // In TAP, TODO marks a test that is expected to fail.
    if (one.known == Known::yes && failed) line += fmt::format(" # TODO known: {}", id(one.verdict));
    line += "\n";
    if (one.verdict != Verdict::conforms)
        line += diagnostic(fmt::format("{}: {}", id(one.verdict), one.explanation));
    if (!one.error_tail.empty()) line += diagnostic(one.error_tail);
    return line;
}

}  // namespace

std::string tap_report(Report const& report, Summary const& summary) {
    auto const listed = has_results(report) ? readings_of(report) : std::span<AnyReading const>();
    bool const is_untested = summary.tally.fails_untested();
    auto const count = report.checks.size() + report.cases.size() + listed.size() + report.ratchet.size() +
                       (is_untested ? 1 : 0);
    auto text = fmt::format("TAP version 13\n1..{}\n", count);
    if (report.suite == Suite::timelines)
        text += diagnostic(fmt::format("level: {}", level_in_words(report.implementation.level))) +
                diagnostic("timing: " + timing_text(report.timing));
    if (auto const parameters = parameters_text(report); !parameters.empty())
        text += diagnostic("declared parameters: " + parameters);
    if (!summary.opening.empty()) text += diagnostic(summary.opening);
    std::size_t number = 0;
    for (auto const& check : report.checks) {
        bool const held = check.held == Held::yes;
        text += fmt::format("{}ok {} - check {}\n", held ? "" : "not ", ++number, for_tap(check.id));
        text += held ? "" : diagnostic(check.text);
    }
    for (auto const& one : report.cases) text += case_line(report, one, ++number);
    for (auto const& reading : listed)
        text += fmt::format("ok {} - reading {}\n", ++number,
                            for_tap(conformance::text(reading, summary.profile.of(reading))));
    for (auto const& warning : all_warnings(report)) text += diagnostic("warning: " + warning);
    for (auto const& caveat : ci_caveats(report, summary)) text += diagnostic("caveat: " + caveat);
    for (auto const& line : report.ratchet) text += fmt::format("not ok {} - {}\n", ++number, for_tap(line));
    if (is_untested) text += fmt::format("not ok {} - {}\n", ++number, untested_text);
    if (report.ending == Ending::interrupted) text += "Bail out! " + early_ending_text(report) + "\n";
    return text;
}

}  // namespace ssbroute::conformance
