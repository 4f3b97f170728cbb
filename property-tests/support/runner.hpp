// Runs one property with RapidCheck.
#pragma once

#include <rapidcheck.h>
#include <string>

#include "support/property.hpp"

namespace ssbroute::testing {

struct PropertyResult {
    /// Both counts are zero after a failure.
    int runs = 0;
    int interesting_runs = 0;
    /// The failed assertion and its shrunk counterexample, or the missed share. Empty if the property holds.
    std::string failure;
};

PropertyResult run_property(void (*check)(Interest&), rc::detail::TestParams const& parameters,
                            AtLeast share = {0}, rc::detail::TestMetadata const& metadata = {});

}  // namespace ssbroute::testing
