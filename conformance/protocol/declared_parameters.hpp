// The parameters that an implementation declares in its handshake, because it cannot change them.
#pragma once

#include <map>
#include <string>

#include "formats/json/json_text.hpp"
#include "model/error.hpp"

namespace ssbroute::conformance {

/// Valid members of a timeline's `parameters`, by name.
using DeclaredParameters = std::map<std::string, formats::Json>;

/// A member that is null is not declared.
Expected<DeclaredParameters> read_declared_parameters(formats::Json const& value);

/// Says why a handshake must not declare these parameters: they turn resending or forwarding off. Empty if
/// they do not.
std::string disabled_rule_text(DeclaredParameters const& parameters);

/// As JSON on one line.
std::string parameters_text(DeclaredParameters const& parameters);

}  // namespace ssbroute::conformance
