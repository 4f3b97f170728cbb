// Consistent renaming of the values in a scenario, and of the outcomes that mention them.
#pragma once

#include <map>
#include <string>

#include "conformance/generation/scenario_parts.hpp"
#include "model/outcome.hpp"

namespace ssbroute::conformance {

/// Maps the new names in an outcome to the original ones.
struct OriginalNames {
    std::map<std::string, std::string> databases = {};
    std::map<Address, Address> addresses = {};

    Outcome operator()(Outcome outcome) const;
};

/// Replaces every name, identifier, address and time with a plain numbered value in its standard spelling.
/// Equal values stay equal, and times keep their order.
OriginalNames rename_all(generation::ScenarioParts& parts);

}  // namespace ssbroute::conformance
