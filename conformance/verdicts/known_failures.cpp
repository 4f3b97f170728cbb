#include "conformance/verdicts/known_failures.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <optional>
#include <sstream>
#include <utility>

#include "files/files.hpp"
#include "model/utf_8.hpp"
#include "system/system.hpp"

namespace ssbroute::conformance {
namespace {

using CaseReports = std::map<std::string, CaseReport const*, std::less<>>;

// Nothing for a line without a word before its comment.
Expected<std::optional<KnownFailure>> read_line(std::string text, std::size_t number) {
    text.erase(std::min(text.find('#'), text.size()));
    std::istringstream words(text);
    std::string verdict;
    std::string cases;
    std::string more;
    if (!(words >> verdict)) return std::nullopt;
    words >> cases;
    auto const found = verdict_with_id(verdict);
    bool const may_be_known = found && (is_failure(*found) || *found == Verdict::unsupported);
    if (!may_be_known || cases.empty() || words >> more)
        return tl::unexpected(Error{"", fmt::format("expected VERDICT CASE with the verdict of a failure, or "
                                                    "unsupported PATTERN, found '{}'",
                                                    shortened(text))});
    return KnownFailure{number, *found, std::move(cases)};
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
    if (!exists) return fmt::format("remove {}: there is no such case", line);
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

    KnownFailures known{path, {}};
    std::map<std::string, std::size_t> lines;
    std::istringstream text(sources->front().text);
    std::size_t number = 0;
    for (std::string line; std::getline(text, line);) {
        auto failure = read_line(line, ++number);
        auto const place = fmt::format("{}:{}", path, number);
        if (!failure) return tl::unexpected(Error{place, failure.error().message});
        if (!*failure) continue;
        auto const [earlier, is_new] = lines.emplace((*failure)->cases, number);
        if (!is_new)
            return tl::unexpected(Error{
                place, fmt::format("expected each case once, found it in line {} too", earlier->second)});
        known.failures.push_back(std::move(**failure));
    }
    return known;
}

void apply(KnownFailures const& known, CaseIds const& existing, Report& report) {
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
                fmt::format("{}: add `{} {}`, or mend it", known.file, id(one.verdict), one.id));
    }
}

std::string updated(std::string_view text, CaseIds const& existing, Report const& report) {
    std::string result;
    std::vector<KnownFailure> kept;
    std::istringstream lines{std::string(text)};
    for (std::string line; std::getline(lines, line);) {
        auto const failure = read_line(line, 0);
        bool const is_comment = failure && !*failure;
        bool const holds = failure && *failure && fault_of(**failure, existing, report).empty();
        if (!is_comment && !holds) continue;
        result += line + "\n";
        if (holds) kept.push_back(**failure);
    }
    for (auto const& one : report.cases) {
        bool const is_listed = std::any_of(kept.begin(), kept.end(),
                                           [&](KnownFailure const& failure) { return covers(failure, one); });
        bool const is_answered = one.verdict == Verdict::conforms || one.verdict == Verdict::contested;
        if (!is_answered && !is_listed) result += fmt::format("{} {}\n", id(one.verdict), one.id);
    }
    return result;
}

}  // namespace ssbroute::conformance
