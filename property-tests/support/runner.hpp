// Runs one property with RapidCheck.
#pragma once

#include <rapidcheck.h>
#include <string>

#include "support/property.hpp"

namespace ssbroute::testing {

struct PropertyResult {
    int runs = 0;
    int interesting_runs = 0;
    /// The failed assertion and its shrunk counterexample. Empty if the property holds.
    std::string failure;
};

PropertyResult run_property(void (*check)(Interest&), rc::detail::TestParams const& parameters,
                            rc::detail::TestMetadata const& metadata = {});

}  // namespace ssbroute::testing
