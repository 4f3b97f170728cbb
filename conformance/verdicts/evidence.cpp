#include "conformance/verdicts/evidence.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "oracle/answer.hpp"

namespace ssbroute::conformance {
namespace {

Answers readings_met(RoutingProcess& process) {
    Answers met = 0;
    Observer nobody;
    explore(process, {}, OtherReadings::explored, nobody, [&](WayTaken const& taken) {
        for (auto const& reading : readings)
            if (taken.deviations.contains(reading.reading)) met |= bit(reading.reading);
        met |= readings_of_tolerance(process.scenario().instance(), taken.outcome);
    });
    return met;
}

std::vector<std::string> canonical_set(std::vector<Outcome> const& outcomes) {
    std::vector<std::string> result;
    result.reserve(outcomes.size());
    for (auto const& outcome : outcomes) result.push_back(canonical(outcome));
    std::sort(result.begin(), result.end());
    return result;
}

// What was said, as a sorted set; nothing if it was no answer.
struct Claim {
    std::vector<std::string> outcomes;
    /// Whether these are said to be all that is permitted.
    enum class Extent : std::uint8_t { some, all } extent;
};

std::optional<Claim> claim_of(Response const& response) {
    if (auto const* one = std::get_if<OneOutcome>(&response))
        return Claim{{canonical(one->outcome)}, Claim::Extent::some};
    if (auto const* set = std::get_if<WholeSet>(&response))
        return Claim{canonical_set(set->outcomes), Claim::Extent::all};
    return std::nullopt;
}

// `permitted` is sorted.
Fit fit_of(std::optional<Claim> const& claim, std::vector<std::string> const& permitted) {
    if (!claim ||
        !std::includes(permitted.begin(), permitted.end(), claim->outcomes.begin(), claim->outcomes.end()))
        return Fit::wrong;
    return claim->extent == Claim::Extent::all && claim->outcomes != permitted ? Fit::part : Fit::right;
}

}  // namespace

Expectation::Expectation(Scenario const& scenario, Conventions conventions) {
    RoutingProcess process(scenario);
    met_ = readings_met(process);
    for (auto const answers : combinations_of(met_)) {
        auto const permitted = answer(process, profile_of(answers), OtherReadings::left_out).permitted;
        combinations_.push_back({answers, canonical_set(permitted), {}});
        if (conventions == Conventions::optional)
            combinations_.back().tolerated = tolerated_replies(scenario.instance(), permitted, answers);
    }
}

Expectation::Under const& Expectation::under(Answers answers) const {
    auto const wanted = answers & met_;
    return *std::lower_bound(combinations_.begin(), combinations_.end(), wanted,
                             [](Under const& one, Answers other) { return one.answers < other; });
}

bool Expectation::is_right(Response const& response, Answers answers) const {
    return fit_of(claim_of(response), under(answers).canonical) == Fit::right;
}

ReadingFit Expectation::fit(Response const& response) const {
    auto const claim = claim_of(response);
    return {met_, [&](Answers answers) { return fit_of(claim, under(answers).canonical); }};
}

ReadingFit Expectation::tolerant_fit(Response const& response) const {
    auto const claim = claim_of(response);
    auto const fit_under = [&](Answers answers) {
        auto const& one = under(answers);
        return one.tolerance(response).empty() ? fit_of(claim, one.canonical) : Fit::right;
    };
    return {met_, fit_under};
}

std::optional<Evidence> Expectation::evidence(Response const& response) const {
    return tolerant_fit(response).evidence();
}

std::string_view Expectation::Under::tolerance(Response const& response) const {
    for (auto const& reply : tolerated)
        if (reply.matches(response)) return reply.reason;
    return {};
}

std::string_view Expectation::tolerance(Response const& response, PartialProfile const& profile) const {
    for (auto const& one : combinations_) {
        auto const reason = one.tolerance(response);
        if (!reason.empty() && profile.conflicts_with({met_, one.answers}) == 0) return reason;
    }
    return {};
}

std::vector<Response> Expectation::tolerated() const {
    std::vector<Response> replies;
    for (auto const& one : combinations_)
        for (auto const& reply : one.tolerated)
            if (std::find(replies.begin(), replies.end(), reply.response) == replies.end())
                replies.push_back(reply.response);
    return replies;
}

std::vector<std::vector<Outcome>> contested_sets(Scenario const& scenario) {
    RoutingProcess process(scenario);
    std::set<std::vector<std::string>> seen;
    std::vector<std::vector<Outcome>> sets;
    // The preferred answers come first.
    for (auto const answers : combinations_of(readings_met(process))) {
        auto permitted = answer(process, profile_of(answers), OtherReadings::left_out).permitted;
        if (seen.insert(canonical_set(permitted)).second && answers != 0)
            sets.push_back(std::move(permitted));
    }
    return sets;
}

}  // namespace ssbroute::conformance
