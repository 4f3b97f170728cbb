#include "conformance/results/known_failures.hpp"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <map>
#include <optional>
#include <sstream>
#include <string_view>
#include <utility>

#include "conformance/derived/derived_id.hpp"
#include "conformance/results/relaxed_cases.hpp"
#include "formats/json/own_formats.hpp"
#include "io/files.hpp"
#include "io/text_encoding.hpp"
#include "text/phrases.hpp"
#include "text/utf_8.hpp"
#include "text/wildcard.hpp"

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

struct SectionHeader {
    Suite suite;
    std::size_t edition;
};

// `complete SUITE`, optionally followed by `edition N`.
std::optional<SectionHeader> section_begun_by(std::vector<std::string> const& words) {
    std::size_t edition = 1;
    if (words.size() == 4 && words[2] == "edition") {
        auto const* const end = words[3].data() + words[3].size();
        auto const [rest, fault] = std::from_chars(words[3].data(), end, edition);
        if (fault != std::errc() || rest != end || edition == 0) return std::nullopt;
    } else if (words.size() != 2) {
        return std::nullopt;
    }
    for (auto const suite : {Suite::decisions, Suite::timelines, Suite::errors})
        if (words[0] == "complete" && words[1] == section_name(suite)) return SectionHeader{suite, edition};
    return std::nullopt;
}

std::string header_text(SectionHeader const& header) {
    return fmt::format("complete {}{}", section_name(header.suite),
                       header.edition > 1 ? fmt::format(" edition {}", header.edition) : "");
}

std::size_t listed_edition(KnownFailures const& known, Suite suite) {
    auto const found = known.editions.find(suite);
    return found == known.editions.end() ? 1 : found->second;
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

bool has_wildcards(KnownFailure const& failure) {
    return failure.verdict == Verdict::unsupported && !is_id(failure.cases);
}

// The cases of a run that its list of known failures must describe, by id.
using CasesById = std::map<std::string_view, CaseReport const*>;

// Whether the line of an older list may be outdated by a change in the suite, not in the implementation.
bool is_outdated(KnownFailure const& failure, KnownFailures const& known, CasesById const& cases,
                 Suite suite) {
    auto const found = cases.find(failure.cases);
    return listed_edition(known, suite) < first_relaxed_edition && found != cases.end() &&
           may_pass_by_relaxation(*found->second, suite, failure.verdict);
}

// What is to change about a line; empty if it holds.
std::string fault_of(KnownFailure const& failure, CaseIds const& existing, CasesById const& cases,
                     Report const& report) {
    auto const line = fmt::format("`{} {}`", id(failure.verdict), failure.cases);
    auto const is_matched = [&](std::string const& case_id) { return matches_glob(failure.cases, case_id); };
    auto const is_wrong = [&](CaseReport const& one) {
        return is_failure(one.verdict) || (report.is_strict && one.verdict == Verdict::unsupported);
    };
    bool const exists = has_wildcards(failure) ? std::any_of(existing.begin(), existing.end(), is_matched)
                                               : existing.contains(failure.cases);
    if (!exists && failure.section.value_or(report.suite) == report.suite)
        return fmt::format("remove {}: there is no such case", line);
    if (has_wildcards(failure)) {
        // What fails can be listed beside the pattern.
        for (auto const& one : report.cases)
            if (cases.contains(one.id) && one.verdict != failure.verdict && !is_wrong(one) &&
                is_matched(one.id))
                return fmt::format("narrow {}: {} is answered now", line, one.id);
        return "";
    }
    auto const found = cases.find(failure.cases);
    if (found == cases.end() || found->second->verdict == failure.verdict) return "";
    auto const& one = *found->second;
    // A run with --optional needs the line.
    if (one.verdict == Verdict::differs && is_failure(failure.verdict)) return "";
    // The answers that overrule this one may be in the rest of the suite.
    if (report.is_partial && failure.verdict == Verdict::violates && one.verdict == Verdict::contested)
        return "";
    return is_wrong(one) ? fmt::format("change {} to `{} {}`", line, id(one.verdict), one.id)
                         : fmt::format("remove {}: the verdict is {} now", line, id(one.verdict));
}

// The lines of a list, indexed because both the lines and the cases can number thousands.
class Entries {
public:
    void add(KnownFailure const& failure) {
        if (has_wildcards(failure))
            unsupported_patterns_.push_back(failure.cases);
        else
            verdicts_.emplace(failure.cases, failure.verdict);
    }

    [[nodiscard]] bool names(std::string const& case_id) const { return verdicts_.contains(case_id); }

    // Whether a line gives the case's verdict, for the case or for the golden case that it was derived from.
    [[nodiscard]] bool cover(CaseReport const& one) const {
        return list(one.id, one.verdict) ||
               (is_derived(one.id) && list(std::string(original_of(one.id)), one.verdict));
    }

private:
    [[nodiscard]] bool list(std::string const& case_id, Verdict verdict) const {
        if (auto const found = verdicts_.find(case_id); found != verdicts_.end() && found->second == verdict)
            return true;
        return verdict == Verdict::unsupported &&
               std::any_of(unsupported_patterns_.begin(), unsupported_patterns_.end(),
                           [&](std::string const& pattern) { return matches_glob(pattern, case_id); });
    }

    std::map<std::string, Verdict> verdicts_;
    std::vector<std::string> unsupported_patterns_;
};

}  // namespace

Expected<KnownFailures> read_known_failures(std::string const& path) {
    auto const sources = formats::read_sources({path});
    if (!sources) return tl::unexpected(sources.error());
    if (sources->size() != 1) return tl::unexpected(Error{path, "expected one file"});
    auto const decoded = formats::decode(sources->front().text);
    if (!decoded) return tl::unexpected(Error{path, decoded.error().message});
    if (auto const other = formats::other_format(decoded->text, {formats::OwnFormat::known_failures}))
        return tl::unexpected(Error{path, other->message});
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
        if (auto const header = section_begun_by(words)) {
            section = header->suite;
            known.complete[header->suite] = number;
            known.editions[header->suite] = header->edition;
            continue;
        }
        auto const place = fmt::format("{}:{}", path, number);
        auto const verdict = verdict_with_id(words[0]);
        if (words.size() != 2 || !verdict || !may_be_known(*verdict))
            return tl::unexpected(
                Error{place, fmt::format("expected VERDICT CASE with a failing verdict, unsupported PATTERN, "
                                         "or complete SUITE [edition N]; found '{}'",
                                         shortened(line))});
        if (auto const [earlier, is_new] = listed.emplace(words[1], number); !is_new)
            return tl::unexpected(
                Error{place, fmt::format("this case is already listed in line {}", earlier->second)});
        known.failures.push_back({number, *verdict, words[1], section});
    }
    return known;
}

void apply(KnownFailures const& known, CaseIds const& existing, EditionOf const& edition, Report& report) {
    if (known.complete.contains(report.suite)) report.is_strict = true;
    Entries entries;
    for (auto const& failure : known.failures) {
        entries.add(failure);
        if (failure.verdict == Verdict::unsupported) report.is_strict = true;
    }
    auto const is_new = [&](CaseReport const& one) {
        return edition(one.id) > listed_edition(known, report.suite) && !entries.names(one.id);
    };
    CasesById described;
    for (auto const& one : report.cases)
        if (!is_new(one) && is_required(report, one)) described.emplace(one.id, &one);
    std::vector<std::string_view> outdated;
    for (auto const& failure : known.failures) {
        if (is_outdated(failure, known, described, report.suite))
            outdated.emplace_back(failure.cases);
        else if (auto const fault = fault_of(failure, existing, described, report); !fault.empty())
            report.ratchet.push_back(fmt::format("{}:{}: {}", known.file, failure.line, fault));
    }
    if (!outdated.empty())
        report.notes.push_back(
            fmt::format("{} lists {}, such as {}; this version accepts more replies, so run --update-known",
                        known.file, counted(outdated.size(), "passing case"), outdated.front()));
    // One new line for a golden case is enough for the cases derived from it.
    auto proposed = entries;
    for (auto& one : report.cases) {
        if (entries.cover(one)) one.known = Known::yes;
        if (fails(report, one) && one.verdict == Verdict::unsupported && is_new(one)) {
            one.known = Known::yes;
            ++report.newer_than_known;
        }
        // A case that is listed with another verdict is reported above.
        if (!fails(report, one) || entries.names(one.id) || proposed.cover(one)) continue;
        proposed.add({0, one.verdict, one.id});
        report.ratchet.push_back(
            fmt::format("{}: add `{} {}`, or fix the failure", known.file, id(one.verdict), one.id));
    }
}

std::string updated(KnownFailures const& known, CaseIds const& existing, EditionOf const& edition,
                    Report const& report) {
    SectionHeader header{report.suite, listed_edition(known, report.suite)};
    CasesById cases;
    for (auto const& one : report.cases) {
        cases.emplace(one.id, &one);
        header.edition = std::max(header.edition, edition(one.id));
        // A later fix of this failure must not be attributed to the change of edition.
        if (report.suite == Suite::timelines && one.verdict == Verdict::violates)
            header.edition = std::max(header.edition, first_relaxed_edition);
    }
    // Indexed by line number, so that new lines can also go before the first one.
    std::vector<std::string> lines(1);
    for (auto const& line : known.lines) lines.push_back(line + "\n");
    Entries entries;
    for (auto const& failure : known.failures) {
        if (fault_of(failure, existing, cases, report).empty() &&
            !is_outdated(failure, known, cases, report.suite))
            entries.add(failure);
        else
            lines[failure.line].clear();
    }
    auto& end = lines[end_of_section(known, report.suite)];
    if (auto const old = known.complete.find(report.suite); old == known.complete.end()) {
        end += header_text(header) + "\n";
    } else if (header.edition != listed_edition(known, report.suite)) {
        auto& line = lines[old->second];
        auto const comment_or_end = line.find_first_of("#\r\n");
        line.replace(0, line.find_last_not_of(" \t", comment_or_end - 1) + 1, header_text(header));
    }
    for (auto const& one : report.cases) {
        if (!may_be_known(one.verdict) || entries.cover(one)) continue;
        entries.add({0, one.verdict, one.id});
        end += fmt::format("{} {}\n", id(one.verdict), one.id);
    }
    return fmt::format("{}", fmt::join(lines, ""));
}

}  // namespace ssbroute::conformance
