#include "conformance/verdicts/profile.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "formats/json/object_reader.hpp"
#include "formats/json/own_formats.hpp"
#include "io/files.hpp"
#include "model/match.hpp"

namespace ssbroute::conformance {
namespace {

using formats::Json;
using formats::OrderedJson;

using Clues = std::vector<EvidenceOfCase>;

// Each different piece of evidence, with the first case that gave it.
Clues distinct(Clues const& evidence) {
    Clues clues;
    std::set<Evidence> seen;
    for (auto const& one : evidence)
        if (seen.insert(one.evidence).second) clues.push_back(one);
    return clues;
}

// Whether some profile agrees with all clues and with `given`. There are too many profiles to list, so this
// backtracks, always on the clue that leaves the fewest combinations.
bool can_agree(std::span<EvidenceOfCase const> clues, PartialProfile given = {}) {
    std::vector<PartialProfile> fewest;
    for (auto const& clue : clues) {
        auto const met = clue.evidence.met;
        std::vector<PartialProfile> left;
        for (auto const answers : clue.evidence.allowed)
            if (given.conflicts_with({met, answers}) == 0)
                left.push_back({given.fixed | met, given.answers | answers});
        if (left.empty()) return false;
        bool const is_open = (met & ~given.fixed) != 0;
        if (is_open && (fewest.empty() || left.size() < fewest.size())) fewest = std::move(left);
    }
    return fewest.empty() || std::any_of(fewest.begin(), fewest.end(),
                                         [&](PartialProfile const& more) { return can_agree(clues, more); });
}

// The answer to `reading` that the clues require, if they leave only one.
std::optional<AnswerNumber> required_answer(std::span<EvidenceOfCase const> clues, Answers reading) {
    bool const may_be_other = can_agree(clues, {reading, reading});
    if (may_be_other == can_agree(clues, {reading, 0})) return std::nullopt;
    return static_cast<AnswerNumber>(may_be_other ? 1 : 0);
}

Clues without_regard_to(Answers reading, Clues clues) {
    for (auto& clue : clues) {
        std::set<Answers> allowed;
        for (auto const answers : clue.evidence.allowed) allowed.insert(answers & ~reading);
        clue.evidence = {clue.evidence.met & ~reading, {allowed.begin(), allowed.end()}};
    }
    return clues;
}

// The first clue that cannot agree with those before it and with `given`.
Clues::const_iterator first_conflict(Clues const& clues, PartialProfile given = {}) {
    return std::partition_point(clues.begin(), clues.end(), [&](EvidenceOfCase const& last) {
        return can_agree({clues.data(), &last + 1}, given);
    });
}

// Clues that contradict each other, and of which none can be spared.
Clues contradiction(Clues clues) {
    // Those that are known to be needed collect at the front.
    for (std::size_t needed = 0; needed < clues.size(); ++needed) {
        clues.erase(first_conflict(clues) + 1, clues.end());
        if (needed < clues.size()) std::rotate(clues.begin(), clues.end() - 1, clues.end());
    }
    return clues;
}

bool depends_on(Evidence const& evidence, Answers reading) {
    auto const& allowed = evidence.allowed;
    return (evidence.met & reading) != 0 && std::any_of(allowed.begin(), allowed.end(), [&](Answers answers) {
               return !std::binary_search(allowed.begin(), allowed.end(), answers ^ reading);
           });
}

// The first reading without regard to which the clues agree; otherwise the first that any clue depends on.
Answers blamed(Clues const& clues) {
    Answers first = 0;
    for (auto const& reading : all_readings) {
        if (std::none_of(clues.begin(), clues.end(),
                         [&](EvidenceOfCase const& clue) { return depends_on(clue.evidence, reading.mask); }))
            continue;
        if (can_agree(without_regard_to(reading.mask, clues))) return reading.mask;
        if (first == 0) first = reading.mask;
    }
    return first;
}

// What each of the clues shows of `reading`, given what the others leave of the other readings.
Inconsistent shown(Clues const& clues, Answers reading) {
    auto context = without_regard_to(reading, clues);
    if (!can_agree(context)) context.clear();
    Inconsistent result;
    for (auto const& clue : clues) {
        context.push_back(clue);
        if (auto const required = required_answer(context, reading))
            result.cases.push_back({*required, clue.case_id});
        context.pop_back();
    }
    return result;
}

// The first case that rules out `other` alone, or else together with the cases before it.
std::string ruled_out_by(Clues const& clues, PartialProfile other) {
    for (auto const& clue : clues)
        if (!can_agree({&clue, 1}, other)) return clue.case_id;
    return first_conflict(clues, other)->case_id;
}

}  // namespace

bool ReadingProfile::is_consistent() const {
    return std::none_of(findings.begin(), findings.end(),
                        [](Finding const& one) { return std::holds_alternative<Inconsistent>(one); });
}

PartialProfile ReadingProfile::followed(PartialProfile declared) const {
    for (auto const& reading : all_readings) {
        auto const* follows = std::get_if<Follows>(&of(reading));
        if (follows == nullptr || (declared.fixed & reading.mask) != 0) continue;
        declared.fixed |= reading.mask;
        if (follows->answer != 0) declared.answers |= reading.mask;
    }
    return declared;
}

bool is_consistent(std::vector<EvidenceOfCase> const& evidence) { return can_agree(distinct(evidence)); }

ReadingProfile derive_profile(std::vector<EvidenceOfCase> const& evidence) {
    ReadingProfile result;
    auto clues = distinct(evidence);
    while (!can_agree(clues)) {
        auto const core = contradiction(clues);
        auto const reading = blamed(core);
        result.findings[ReadingProfile::place_of(reading)] = shown(core, reading);
        clues = without_regard_to(reading, std::move(clues));
    }
    for (auto const& reading : all_readings)
        if (auto const required = required_answer(clues, reading.mask))
            result.findings[ReadingProfile::place_of(reading.mask)] =
                Follows{*required, ruled_out_by(clues, {reading.mask, *required == 0 ? reading.mask : 0})};
    return result;
}

std::string text(AnyReading const& reading, Finding const& finding) {
    auto const response = std::visit(
        Match{[](NotSeen const&) { return std::string("not seen"); },
              [&](Follows const& one) {
                  return fmt::format("{}{} ({})", reading.answers[one.answer],
                                     one.answer == 0 ? "" : ", not the preferred answer", one.shown_by);
              },
              [&](Inconsistent const& one) {
                  std::vector<std::string> parts;
                  for (auto const& shown : one.cases)
                      parts.push_back(fmt::format("{} in {}", reading.answers[shown.answer], shown.case_id));
                  return fmt::format("inconsistent: {}", fmt::join(parts, ", "));
              }},
        finding);
    return fmt::format("{}: {}", reading.id, response);
}

Expected<PartialProfile> read_profile(Json const& value) {
    formats::ObjectReader reader(value, {"readings"});
    auto const profile = reader.made("readings", reader.require("readings"), read_profile_answers);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return *profile;
}

Expected<PartialProfile> read_profile_answers(Json const& value) {
    if (!value.is_object()) return tl::unexpected(Error{"", formats::expected_but_found("an object", value)});
    PartialProfile profile;
    for (auto const& [name, answer] : value.get_ref<Json::object_t const&>()) {
        auto const place = formats::pointer_token(name);
        auto const* reading = find_any_reading(name);
        if (reading == nullptr) return tl::unexpected(Error{place, "expected the id of a reading"});
        auto const given = answer.is_string() ? answer.get<std::string>() : "";
        if (given != reading->answers[0] && given != reading->answers[1])
            return tl::unexpected(Error{
                place,
                formats::expected_but_found(fmt::format("{}", fmt::join(reading->answers, " or ")), answer)});
        profile.fixed |= reading->mask;
        if (given == reading->answers[1]) profile.answers |= reading->mask;
    }
    return profile;
}

Expected<PartialProfile> read_profile_file(std::string const& path) {
    auto const sources = formats::read_sources({path});
    if (!sources) return tl::unexpected(sources.error());
    if (sources->size() != 1) return tl::unexpected(Error{path, "expected one file"});
    auto const& source = sources->front();
    return formats::parse_json(source.text)
        .and_then([](Json const& value) { return read_profile(value); })
        .map_error([&](Error error) {
            return formats::in_source(
                source,
                formats::other_format(source.text, {formats::OwnFormat::profile}).value_or(std::move(error)));
        });
}

OrderedJson write_profile(PartialProfile const& profile) {
    OrderedJson value = OrderedJson::object();
    for (auto const& reading : all_readings)
        if ((profile.fixed & reading.mask) != 0)
            value[std::string(reading.id)] = reading.answer_in(profile.answers);
    return value;
}

}  // namespace ssbroute::conformance
