// Dice whose rolls RapidCheck shrinks. A generator runs again on the simpler rolls, so it keeps its own
// conditions. Hypothesis shrinks in the same way.
#pragma once

#include <cstddef>
#include <memory>
#include <variant>
#include <vector>

#include "conformance/generation/drawing.hpp"

namespace ssbroute::testing {

/// The results of `below` and of `keeps`, each in order.
struct Rolls {
    std::vector<std::size_t> numbers;
    std::vector<bool> kept;
};

class ShrinkingDice final : public generation::Dice {
public:
    /// Random rolls, or rolls to replay. Zeros follow the replayed ones.
    using Source = std::variant<generation::SeededDice, Rolls>;

    /// Replaces the contents of `record` with the rolls that are used.
    ShrinkingDice(Source source, std::shared_ptr<Rolls> record);

    std::size_t below(std::size_t count) override;
    /// Whether to keep an optional element, such as a route or an event. Only shrinking makes this false.
    /// Draw the element either way, so that the later rolls keep their meaning.
    bool keeps();

private:
    Source source_;
    std::shared_ptr<Rolls> record_;
};

/// Works only inside a property.
ShrinkingDice any_dice();

template <typename Value>
Value draw_from(generation::Dice& dice, std::vector<Value> const& values) {
    return values[dice.below(values.size())];
}

}  // namespace ssbroute::testing
