#include "conformance/generation/padded_scenario.hpp"

#include <array>
#include <utility>

#include "conformance/generation/conventions.hpp"
#include "conformance/generation/simpler.hpp"
#include "conformance/generation/substitution.hpp"

namespace ssbroute::generation {

PaddedScenario PaddedScenario::draw(std::uint64_t seed, Conventions conventions) {
    using enum ScenarioList;
    constexpr std::array lists = {routes, routes, databases, services, pending_requests, own_addresses};
    SeededDice dice(seed);
    PaddedScenario drawn;
    do {
        drawn.unpadded = draw_scenario(dice);
        if (dice.percent(70)) use_real_values(dice, drawn.unpadded);
        if (conventions == Conventions::optional) avoid_conventions(drawn.unpadded);
        drawn.padding = dice.percent(5) ? draw_padding(dice, lists.at(dice.below(lists.size()))) : Padding();
    } while (conventions == Conventions::optional && !convention_of(drawn.parts()).empty());
    return drawn;
}

ScenarioParts PaddedScenario::parts() const {
    auto padded = unpadded;
    padding.apply(padded);
    return padded;
}

std::vector<PaddedScenario> PaddedScenario::simpler() const {
    std::vector<PaddedScenario> all;
    for (auto const side : {&Padding::before, &Padding::after})
        for (auto removed = padding.*side; removed > 0; removed /= 2)
            all.emplace_back(*this).padding.*side -= removed;
    bool const is_optional = !convention_of(unpadded).empty();
    for (auto& one : generation::simpler(unpadded))
        if (is_optional || convention_of(one).empty()) all.push_back({std::move(one), padding});
    return all;
}

}  // namespace ssbroute::generation
