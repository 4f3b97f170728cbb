#include "conformance/verdicts/tally.hpp"

#include <numeric>

namespace ssbroute::conformance {

void Tally::add(TalliedCase const& one, std::size_t times) {
    bool const fails = one.fails(is_strict_);
    counts_[static_cast<std::size_t>(one.verdict)] += times;
    if (fails) failures_ += times;
    if (fails && one.verdict == Verdict::unsupported) gaps_ += times;
    if (!fails && is_failure(one.verdict)) known_failures_ += times;
    if (one.is_required && one.verdict == Verdict::contested) contested_required_cases_ += times;
    if (!one.was_asked) not_asked_ += times;
    if (one.known == Known::yes) listed_ += times;
    if (one.known == Known::newer_than_list) newer_than_list_ += times;
    if (one.known == Known::no && one.is_required) unlisted_required_cases_ += times;
}

std::size_t Tally::cases() const { return std::accumulate(counts_.begin(), counts_.end(), std::size_t{0}); }

bool Tally::has_tested_nothing() const {
    return count(Verdict::unsupported) + count(Verdict::differs) == cases();
}

bool Tally::fails_untested() const {
    return !has_ended_early_ && has_tested_nothing() && (listed_ == 0 || unlisted_required_cases_ > 0);
}

}  // namespace ssbroute::conformance
