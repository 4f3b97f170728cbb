// Checks a RapidCheck property, and how often its generator produces the situations that it is about.
#pragma once

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <rapidcheck.h>
#include <string>
#include <vector>

namespace ssbroute::test {

/// A claim about a generator: the property calls `RC_TAG(situation)` in at least this share of its runs.
struct Share {
    std::string situation;
    int percent;

    [[nodiscard]] int count_in(rc::detail::SuccessResult const& sample) const {
        auto const tag = rc::toString(situation);
        int count = 0;
        for (auto const& [tags, runs] : sample.distribution)
            if (std::find(tags.begin(), tags.end(), tag) != tags.end()) count += runs;
        return count;
    }

    /// The logarithm of how much likelier the sample is with this share than with half of it.
    [[nodiscard]] double log_likelihood_ratio(rc::detail::SuccessResult const& sample) const {
        auto const share = percent / 100.0;
        auto const count = count_in(sample);
        return count * std::log(2.0) + (sample.numSuccess - count) * std::log((1 - share) / (1 - share / 2));
    }
};

/// Runs the property, and returns an `Error` if the generator is below a share. A success counts all runs.
///
/// A share passes if the first sample meets it. Otherwise, Wald's sequential probability ratio test draws
/// more samples until it shows that the generator is below the share, or above half of it. Each of these
/// conclusions is wrong less than once in a billion times.
inline rc::detail::TestResult check_with_shares(
    rc::detail::Property const& property, std::vector<Share> undecided,
    rc::detail::TestParams parameters = rc::detail::configuration().testParams,
    rc::detail::TestMetadata const& metadata = {}) {
    // A short run, or the replay of one failure, must stay short.
    constexpr int fewest_runs_for_a_share = 100;
    auto const decisive = std::log(1e9);

    rc::detail::SuccessResult all{};
    for (bool is_first = true; is_first || !undecided.empty(); is_first = false) {
        auto result = rc::detail::checkProperty(property, metadata, parameters);
        if (result.is<rc::detail::FailureResult>())
            result.get<rc::detail::FailureResult>().numSuccess += all.numSuccess;
        rc::detail::SuccessResult sample{};
        if (!result.match(sample) || sample.numSuccess < fewest_runs_for_a_share) return result;
        all.numSuccess += sample.numSuccess;
        for (auto const& [tags, runs] : sample.distribution) all.distribution[tags] += runs;

        std::erase_if(undecided, [&](Share const& share) {
            return (is_first && share.count_in(all) * 100.0 >= 1.0 * share.percent * all.numSuccess) ||
                   share.log_likelihood_ratio(all) > decisive;
        });
        for (auto const& share : undecided)
            if (share.log_likelihood_ratio(all) < -decisive)
                return rc::detail::Error(
                    fmt::format("{} occurred in {} of {} runs ({:.1f}%), but at least {}% is required",
                                share.situation, share.count_in(all), all.numSuccess,
                                100.0 * share.count_in(all) / all.numSuccess, share.percent));
        parameters.seed = rc::Random(parameters.seed).next();
    }
    return all;
}

}  // namespace ssbroute::test
