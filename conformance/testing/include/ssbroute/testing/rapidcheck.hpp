// Random scenarios for RapidCheck. They are those of `ssbroute fuzz`, and shrink in the same way.
#pragma once

#include <rapidcheck.h>

#include "core.hpp"

namespace ssbroute {

/// A property's `Scenario` parameter uses this generator, without the optional scenarios.
inline rc::Gen<Scenario> arbitrary_scenarios(OptionalCases optional = OptionalCases::left_out) {
    using testing_detail::ShrinkableScenario;
    return [optional](rc::Random random, int /*size*/) {
        return rc::shrinkable::map(
            rc::shrinkable::shrinkRecur(
                testing_detail::random_scenario(random.next(), optional),
                [](ShrinkableScenario const& one) { return rc::seq::fromContainer(one.shrinks()); }),
            [](ShrinkableScenario const& one) { return one.scenario; });
    };
}

}  // namespace ssbroute

template <>
struct rc::Arbitrary<ssbroute::Scenario> {
    static Gen<ssbroute::Scenario> arbitrary() { return ssbroute::arbitrary_scenarios(); }
};
