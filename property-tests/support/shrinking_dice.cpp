#include "support/shrinking_dice.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <rapidcheck.h>
#include <utility>

namespace ssbroute::testing {
namespace {

// A generator that redraws until two values differ would never finish on zeros.
constexpr std::size_t most_added_zeros = 10'000;
// The most rolls that are deleted together with the roll that caused them.
constexpr std::ptrdiff_t most_dependent_rolls = 4;
// Numbers up to this one are usually counts, which are worth lowering one by one.
constexpr std::size_t largest_count = 8;

// Every candidate keeps fewer elements or has a smaller sum, so shrinking ends.
std::vector<Rolls> simpler_rolls(Rolls const& rolls) {
    std::vector<Rolls> candidates;
    for (auto i = rolls.kept.size(); i-- > 0;)
        if (rolls.kept[i]) candidates.emplace_back(rolls).kept[i] = false;

    for (auto roll = rolls.numbers.begin(); roll != rolls.numbers.end(); ++roll) {
        if (*roll == 0) continue;
        auto const lower = [&](std::size_t value, std::ptrdiff_t deleted) {
            auto& numbers = candidates.emplace_back(rolls).numbers;
            auto const changed = numbers.begin() + (roll - rolls.numbers.begin());
            *changed = value;
            numbers.erase(changed + 1, changed + 1 + deleted);
        };
        auto const following = rolls.numbers.end() - roll - 1;
        lower(0, following);
        for (std::ptrdiff_t deleted = 0; deleted < following && deleted <= most_dependent_rolls; ++deleted)
            lower(0, deleted);
        if (*roll > 1) lower(*roll > largest_count ? *roll / 2 : *roll - 1, 0);
    }
    return candidates;
}

// RapidCheck runs the property on a value before it asks for the shrinks, so `record` is complete by then.
// The candidates before `first` have just been tried, and therefore come last.
rc::Shrinkable<ShrinkingDice> shrinkable_dice(ShrinkingDice::Source const& source, std::size_t first) {
    auto const record = std::make_shared<Rolls>();
    auto const shrinks = [record, first] {
        auto const candidates = std::make_shared<std::vector<Rolls>>(simpler_rolls(*record));
        return rc::seq::map(rc::seq::range(first, first + candidates->size()),
                            [candidates](std::size_t number) {
                                auto const index = number % candidates->size();
                                return shrinkable_dice((*candidates)[index], index);
                            });
    };
    return rc::shrinkable::lambda([source, record] { return ShrinkingDice(source, record); }, shrinks);
}

}  // namespace

ShrinkingDice::ShrinkingDice(Source source, std::shared_ptr<Rolls> record)
    : source_(std::move(source)), record_(std::move(record)) {
    *record_ = {};
}

std::size_t ShrinkingDice::below(std::size_t count) {
    auto& used = record_->numbers;
    if (auto* random = std::get_if<generation::SeededDice>(&source_))
        return used.emplace_back(random->below(count));
    auto const& replayed = std::get<Rolls>(source_).numbers;
    if (used.size() > replayed.size() + most_added_zeros) RC_DISCARD("the generator does not finish");
    return used.emplace_back(used.size() < replayed.size() ? std::min(replayed[used.size()], count - 1) : 0);
}

bool ShrinkingDice::keeps() {
    auto const* replayed = std::get_if<Rolls>(&source_);
    auto& used = record_->kept;
    used.push_back(replayed == nullptr || used.size() >= replayed->kept.size() ||
                   replayed->kept[used.size()]);
    return used.back();
}

ShrinkingDice any_dice() {
    return *rc::Gen<ShrinkingDice>([](rc::Random random, int /*size*/) {
        return shrinkable_dice(
            generation::SeededDice(random.next() % std::numeric_limits<std::uint32_t>::max()), 0);
    });
}

}  // namespace ssbroute::testing
