#include "conformance/verdicts/known_list.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <sstream>
#include <string_view>
#include <utility>

#include "formats/json/own_formats.hpp"
#include "io/files.hpp"
#include "io/text_encoding.hpp"
#include "text/utf_8.hpp"
#include "text/whole_number.hpp"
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
        edition = parse_whole_number<std::size_t>(words[3]).value_or(0);
        if (edition == 0) return std::nullopt;
    } else if (words.size() != 2) {
        return std::nullopt;
    }
    for (auto const suite : {Suite::decisions, Suite::timelines, Suite::errors})
        if (words[0] == "complete" && words[1] == section_name(suite)) return SectionHeader{suite, edition};
    return std::nullopt;
}

// `reading ID=ANSWER`, optionally followed by a case.
std::optional<PartialProfile> answer_recorded_by(std::vector<std::string> const& words) {
    if (words.size() != 2 && words.size() != 3) return std::nullopt;
    for (auto const& reading : all_readings)
        for (auto const answers : {Answers{0}, reading.mask})
            if (PartialProfile const answer{reading.mask, answers}; words[1] == text(answer)) return answer;
    return std::nullopt;
}

}  // namespace

bool KnownFailure::has_wildcards() const {
    return verdict == Verdict::unsupported && cases.find_first_of("*?[\\") != std::string::npos;
}

bool KnownFailure::names_any(CaseIds const& ids) const {
    if (!has_wildcards()) return ids.contains(cases);
    return std::any_of(ids.begin(), ids.end(),
                       [&](std::string const& one) { return matches_glob(cases, one); });
}

bool KnownFailure::is_missing_from(CaseIds const& ids) const {
    auto const folder = cases.substr(0, cases.find('/'));
    auto const sibling = ids.lower_bound(folder + '/');
    bool const has_sibling =
        ids.contains(folder) || (sibling != ids.end() && sibling->starts_with(folder + '/'));
    return has_sibling && !names_any(ids);
}

std::size_t KnownFailures::edition(Suite suite) const {
    auto const found = editions.find(suite);
    return found == editions.end() ? 1 : found->second;
}

ListedVerdicts KnownFailures::listed_verdicts() const {
    ListedVerdicts listed;
    for (auto const& failure : failures) listed.emplace(failure.cases, failure.listed());
    return listed;
}

std::string section_header(Suite suite, std::size_t edition) {
    return fmt::format("complete {} edition {}", section_name(suite), edition);
}

std::string reading_line(PartialProfile const& answer, std::string const& shown_by) {
    return fmt::format("reading {}{}{}", text(answer), shown_by.empty() ? "" : " ", shown_by);
}

Expected<KnownFailures> read_known_failures(std::string const& path, formats::InvalidBytes invalid_bytes) {
    auto const sources = formats::read_sources({path}, formats::largest_document, invalid_bytes);
    if (!sources) return tl::unexpected(sources.error());
    if (sources->size() != 1) return tl::unexpected(Error{path, "expected one file"});
    auto const& text = sources->front().text;
    auto error = formats::zero_byte_error(text);
    if (!error) error = formats::other_format(text, {formats::OwnFormat::known_failures});
    if (error) return tl::unexpected(Error{path, error->message});
    return parse_known_failures(path, text);
}

Expected<KnownFailures> parse_known_failures(std::string const& path, std::string const& text) {
    KnownFailures known{path, {}};
    // Each section has its own patterns.
    std::map<std::pair<std::string, std::optional<Suite>>, std::size_t> listed;
    std::optional<Suite> section;
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) {
        known.lines.push_back(line);
        auto const number = known.lines.size();
        auto const words = words_before_comment(std::string(formats::without_leading_marks(line)));
        if (words.empty()) continue;
        if (auto const header = section_begun_by(words)) {
            section = header->suite;
            known.complete[header->suite] = number;
            known.editions[header->suite] = header->edition;
            continue;
        }
        auto const place = fmt::format("{}:{}", path, number);
        if (words[0] == "reading") {
            auto const answer = answer_recorded_by(words);
            if (!answer)
                return tl::unexpected(
                    Error{place, fmt::format("expected reading ID=ANSWER [CASE], found '{}'; "
                                             "`ssbroute rules` lists the readings",
                                             shortened(line))});
            known.answers.push_back({number, *answer, words.size() == 3 ? words[2] : "", section});
            continue;
        }
        bool const fails_deliveries = words[0] == ListedVerdict{Verdict::violates, true}.word();
        auto const verdict = fails_deliveries ? Verdict::violates : verdict_with_id(words[0]);
        if (words.size() != 2 || !verdict || *verdict < Verdict::differs)
            return tl::unexpected(
                Error{place,
                      fmt::format(
                          "expected VERDICT CASE with a failing verdict, misdelivers or differs, "
                          "unsupported PATTERN, reading ID=ANSWER, or complete SUITE [edition N]; found '{}'",
                          shortened(line))});
        auto const& failure =
            known.failures.emplace_back(KnownFailure{number, *verdict, words[1], section, fails_deliveries});
        auto const scope = failure.has_wildcards() ? section : std::nullopt;
        if (auto const [earlier, is_new] = listed.emplace(std::pair(words[1], scope), number); !is_new)
            return tl::unexpected(
                Error{place, fmt::format("this case is already listed in line {}", earlier->second)});
    }
    return known;
}

}  // namespace ssbroute::conformance
