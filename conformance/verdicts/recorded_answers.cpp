#include "conformance/verdicts/recorded_answers.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>
#include <variant>

#include "conformance/derived/derived_id.hpp"

namespace ssbroute::conformance {
namespace {

// The other answers to these readings only permit more histories, so no history shows the preferred ones.
constexpr Answers one_sided_readings =
    bit(delivery::ReadingOverTime::fruitless_request) | bit(delivery::ReadingOverTime::role_given_up);
// From this edition on, a section for timelines implies those preferred answers.
constexpr std::size_t first_edition_implying_answers = 10;

}  // namespace

bool AnswerComparison::conflicts_with(CaseStatus const& one) const {
    return std::any_of(one.evidence.begin(), one.evidence.end(), [&](Evidence const& evidence) {
        return std::any_of(standing.begin(), standing.end(),
                           [&](PartialProfile const& answer) { return evidence.rules_out(answer); });
    });
}

PartialProfile AnswerComparison::unambiguous() const {
    Answers preferred = implied;
    Answers other = 0;
    for (auto const& one : standing) (one.answers == 0 ? preferred : other) |= one.fixed;
    return PartialProfile::keeping(preferred ^ other, other);
}

ReadingProfile open_answers(std::vector<EvidenceOfCase> evidence, PartialProfile const& declared) {
    for (auto& one : evidence)
        std::erase_if(one.evidence.allowed, [&](Answers answers) {
            return declared.conflicts_with({one.evidence.met, answers}) != 0;
        });
    // A user's case can accept a reply that the profile excludes.
    std::erase_if(evidence, [](EvidenceOfCase const& one) { return one.evidence.allowed.empty(); });
    return derive_profile(evidence);
}

AnswerComparison compare_answers(RunStatus const& run, KnownFailures const& known,
                                 std::function<bool(CaseStatus const&)> const& is_listed_as_failing,
                                 NamesMissingCase const& is_missing) {
    std::vector<EvidenceOfCase> evidence;
    std::vector<std::string_view> counted_cases;
    for (auto const& one : run.cases) {
        if (!run.is_required(one) || is_failure(one.verdict) || is_listed_as_failing(one)) continue;
        counted_cases.push_back(one.id);
        for (auto const& clue : one.evidence) evidence.push_back({std::string(one.id), clue});
    }
    auto const profile = open_answers(std::move(evidence), run.declared);
    auto const is_refuted = [&](RecordedAnswer const& recorded) {
        auto const& witness = recorded.shown_by;
        return witness.empty() || std::count(counted_cases.begin(), counted_cases.end(), witness) > 0 ||
               is_missing({recorded.line, Verdict::conforms, std::string(original_of(witness))});
    };

    bool const implies_answers =
        run.suite == Suite::timelines && known.edition(run.suite) >= first_edition_implying_answers;
    AnswerComparison result;
    for (auto const& reading : all_readings) {
        if (run.declared.fixes(reading)) continue;
        auto lines = known.answers;
        std::erase_if(lines, [&](RecordedAnswer const& one) {
            return !one.answer.fixes(reading) || one.section.value_or(run.suite) != run.suite;
        });
        auto const* follows = std::get_if<Follows>(&profile.of(reading));
        auto const shown = PartialProfile::keeping(reading.mask, profile.followed({}).answers);
        bool const is_recorded = std::any_of(lines.begin(), lines.end(),
                                             [&](RecordedAnswer const& one) { return one.answer == shown; });
        auto const new_line = follows == nullptr || is_recorded ? "" : reading_line(shown, follows->shown_by);
        if (lines.empty() && follows != nullptr) result.unrecorded.push_back(new_line);
        if (lines.empty() && implies_answers && (reading.mask & one_sided_readings) != 0) {
            if (shown.answers == 0)
                result.implied |= reading.mask;
            else
                result.required.push_back(new_line);
        }
        for (auto const& one : lines) {
            if (follows != nullptr && one.answer != shown && (!is_recorded || is_refuted(one)))
                result.contradicted.push_back({one, new_line, is_refuted(one)});
            else
                result.standing.push_back(one.answer);
        }
    }
    return result;
}

}  // namespace ssbroute::conformance
