#include "conformance/verdicts/known_failures.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <map>
#include <optional>
#include <sstream>
#include <string_view>
#include <utility>

#include "files/files.hpp"
#include "import/tsql/text_encoding.hpp"
#include "model/utf_8.hpp"
#include "system/system.hpp"

namespace ssbroute::conformance {
namespace {

std::string_view section_name(Suite suite) {
    if (suite == Suite::errors) return "errors";
    return suite == Suite::timelines ? "timelines" : "decisions";
}

std::vector<std::string> words_before_comment(std::string const& line) {
    std::istringstream words(line.substr(0, line.find('#')));
    return {std::istream_iterator<std::string>(words), std::istream_iterator<std::string>()};
}

std::optional<Suite> section_begun_by(std::vector<std::string> const& words) {
    for (auto const suite : {Suite::decisions, Suite::timelines, Suite::errors})
        if (words.size() == 2 && words[0] == "complete" && words[1] == section_name(suite)) return suite;
    return std::nullopt;
}

bool may_be_known(Verdict verdict) { return is_failure(verdict) || verdict == Verdict::unsupported; }

// The number of the last line of the suite's section, or of the file if there is no such section.
std::size_t end_of_section(KnownFailures const& known, Suite suite) {
    auto end = known.lines.size();
    if (auto const own = known.complete.find(suite); own != known.complete.end())
        for (auto const& [other, line] : known.complete)
            if (line > own->second) end = std::min(end, line - 1);
    return end;
}

// Whether a pattern is one id.
bool is_id(std::string_view pattern) { return pattern.find_first_of("*?[\\") == std::string_view::npos; }

bool is_about(KnownFailure const& failure, std::string const& case_id) {
    if (failure.verdict == Verdict::unsupported) return system::matches(failure.cases, case_id);
    return failure.cases == case_id;
}

// What is to change about a line; empty if it holds.
std::string fault_of(KnownFailure const& failure, CaseIds const& existing, Report const& report) {
    auto const line = fmt::format("`{} {}`", id(failure.verdict), failure.cases);
    bool const exists = std::any_of(existing.begin(), existing.end(),
                                    [&](std::string const& one) { return is_about(failure, one); });
    if (!exists && failure.section.value_or(report.suite) == report.suite)
        return fmt::format("remove {}: there is no such case", line);
    for (auto const& one : report.cases) {
        if (!is_about(failure, one.id) || one.verdict == failure.verdict) continue;
        bool const is_wrong =
            is_failure(one.verdict) || (report.is_strict && one.verdict == Verdict::unsupported);
        if (is_id(failure.cases))
            return is_wrong ? fmt::format("change {} to `{} {}`", line, id(one.verdict), one.id)
                            : fmt::format("remove {}: the verdict is {} now", line, id(one.verdict));
        // What fails can be listed beside the pattern.
        if (!is_wrong) return fmt::format("narrow {}: {} is answered now", line, one.id);
    }
    return "";
}

// Whether a line says of the case what the run has found.
bool covers(KnownFailure const& failure, CaseReport const& one) {
    return failure.verdict == one.verdict && is_about(failure, one.id);
}

}  // namespace

Expected<KnownFailures> read_known_failures(std::string const& path) {
    auto const sources = formats::read_sources({path});
    if (!sources) return tl::unexpected(sources.error());
    if (sources->size() != 1) return tl::unexpected(Error{path, "expected one file"});
    auto const decoded = formats::decode(sources->front().text);
    if (!decoded) return tl::unexpected(Error{path, decoded.error().message});
    return parse_known_failures(path, decoded->text);
}

Expected<KnownFailures> parse_known_failures(std::string const& path, std::string const& text) {
    KnownFailures known{path, {}};
    std::map<std::string, std::size_t> listed;
    std::optional<Suite> section;
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) {
        known.lines.push_back(line);
        auto const number = known.lines.size();
        auto const words = words_before_comment(line);
        if (words.empty()) continue;
        if (auto const suite = section_begun_by(words)) {
            section = suite;
            known.complete[*suite] = number;
            continue;
        }
        auto const place = fmt::format("{}:{}", path, number);
        auto const verdict = verdict_with_id(words[0]);
        if (words.size() != 2 || !verdict || !may_be_known(*verdict))
            return tl::unexpected(
                Error{place, fmt::format("expected VERDICT CASE with a failing verdict, unsupported PATTERN, "
                                         "or complete SUITE; found '{}'",
                                         shortened(line))});
        if (auto const [earlier, is_new] = listed.emplace(words[1], number); !is_new)
            return tl::unexpected(
                Error{place, fmt::format("this case is already listed in line {}", earlier->second)});
        known.failures.push_back({number, *verdict, words[1], section});
    }
    return known;
}

void apply(KnownFailures const& known, CaseIds const& existing, Report& report) {
    if (known.complete.contains(report.suite)) report.is_strict = true;
    for (auto const& failure : known.failures)
        if (failure.verdict == Verdict::unsupported) report.is_strict = true;
    for (auto const& failure : known.failures) {
        if (auto const fault = fault_of(failure, existing, report); !fault.empty())
            report.ratchet.push_back(fmt::format("{}:{}: {}", known.file, failure.line, fault));
    }
    for (auto& one : report.cases) {
        bool is_named = false;  // with another verdict, which is told above
        for (auto const& failure : known.failures) {
            if (covers(failure, one)) one.known = Known::yes;
            is_named = is_named || failure.cases == one.id;
        }
        if (fails(report, one) && !is_named)
            report.ratchet.push_back(
                fmt::format("{}: add `{} {}`, or fix the failure", known.file, id(one.verdict), one.id));
    }
}

std::string updated(KnownFailures const& known, CaseIds const& existing, Report const& report) {
    // Indexed by line number, so that new lines can also go before the first one.
    std::vector<std::string> lines(1);
    for (auto const& line : known.lines) lines.push_back(line + "\n");
    std::vector<KnownFailure> kept;
    for (auto const& failure : known.failures) {
        if (fault_of(failure, existing, report).empty())
            kept.push_back(failure);
        else
            lines[failure.line].clear();
    }
    auto& end = lines[end_of_section(known, report.suite)];
    if (!known.complete.contains(report.suite))
        end += fmt::format("complete {}\n", section_name(report.suite));
    for (auto const& one : report.cases) {
        bool const is_listed = std::any_of(kept.begin(), kept.end(),
                                           [&](KnownFailure const& failure) { return covers(failure, one); });
        if (may_be_known(one.verdict) && !is_listed) end += fmt::format("{} {}\n", id(one.verdict), one.id);
    }
    return fmt::format("{}", fmt::join(lines, ""));
}

}  // namespace ssbroute::conformance
