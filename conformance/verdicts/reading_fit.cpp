#include "conformance/verdicts/reading_fit.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "conformance/verdicts/profile_search.hpp"

namespace ssbroute::conformance {
namespace {

// The result of one evaluation. It holds for every profile that agrees on the readings that were consulted.
struct Trial {
    PartialProfile profiles;
    Fit fit;
};

// Each profile belongs to exactly one of the trials.
std::vector<Trial> all_trials(std::function<Fit(delivery::ProfileOverTime const&)> const& fit_under) {
    std::vector<Trial> trials;
    for (ProfileSearch search(0); !search.is_finished();) {
        Answers consulted = 0;
        auto profile = profile_over_time(search.current());
        profile.consulted = &consulted;
        auto const fit = fit_under(profile);
        trials.push_back({search.advance(consulted), fit});
    }
    return trials;
}

// A reading matters if two profiles that differ only in it fit differently.
Answers readings_that_matter(std::vector<Trial> const& trials) {
    Answers matter = 0;
    for (auto const& one : trials)
        for (auto const& other : trials) {
            auto const differing = one.profiles.conflicts_with(other.profiles);
            if (one.fit != other.fit && std::has_single_bit(differing)) matter |= differing;
        }
    return matter;
}

}  // namespace

std::vector<Answers> combinations_of(Answers met) {
    std::vector<Answers> all(1);
    while (all.back() != met) all.push_back(((all.back() | ~met) + 1) & met);
    return all;
}

ReadingFit::ReadingFit(Answers met, std::function<Fit(Answers)> const& fit_under) : met_(met) {
    for (auto const answers : combinations_of(met)) fits_.emplace_back(answers, fit_under(answers));
}

ReadingFit ReadingFit::explore(std::function<Fit(delivery::ProfileOverTime const&)> const& fit_under) {
    auto const trials = all_trials(fit_under);
    auto const look_up = [&](Answers answers) {
        auto const covers = [&](Trial const& one) { return one.profiles.agrees_with(answers); };
        return std::find_if(trials.begin(), trials.end(), covers)->fit;
    };
    return {readings_that_matter(trials), look_up};
}

Fit ReadingFit::under(delivery::ProfileOverTime profile) const {
    // Detached, because `answers_in` would consult every reading.
    if (auto* consulted = std::exchange(profile.consulted, nullptr)) *consulted |= met_;
    return std::lower_bound(fits_.begin(), fits_.end(), std::pair(answers_in(profile) & met_, Fit::wrong))
        ->second;
}

std::optional<PartialProfile> ReadingFit::nearest(Fit least, PartialProfile const& declared,
                                                  Answers preferred) const {
    auto const changes = minimal_changes(least, declared, preferred);
    return changes.empty() ? std::nullopt : std::optional(changes.front());
}

std::vector<PartialProfile> ReadingFit::minimal_changes(Fit least, PartialProfile const& declared,
                                                        Answers preferred) const {
    std::vector<Answers> sufficient;
    for (auto const& [answers, fit] : fits_)
        if (fit >= least && declared.conflicts_with({met_, answers}) == 0)
            sufficient.push_back((answers ^ preferred) & met_);
    std::stable_sort(sufficient.begin(), sufficient.end(),
                     [](Answers a, Answers b) { return std::popcount(a) < std::popcount(b); });
    std::vector<PartialProfile> minimal;
    for (auto const changed : sufficient) {
        auto const is_subset = [&](PartialProfile const& one) { return (one.fixed & ~changed) == 0; };
        if (std::none_of(minimal.begin(), minimal.end(), is_subset))
            minimal.push_back(PartialProfile::reversing(changed, preferred));
    }
    return minimal;
}

std::optional<Evidence> ReadingFit::evidence() const {
    // If no answers make the response fully right, use those under which it is an incomplete set.
    for (auto const least : {Fit::right, Fit::part}) {
        Evidence result{met_, {}};
        for (auto const& [answers, fit] : fits_)
            if (fit >= least) result.allowed.push_back(answers);
        if (result.allowed.size() == fits_.size()) return std::nullopt;
        if (!result.allowed.empty()) return result;
    }
    return std::nullopt;
}

}  // namespace ssbroute::conformance
