// Descriptions of an outcome for users.
#pragma once

#include <string>
#include <vector>

#include "model/outcome.hpp"

namespace ssbroute {

/// As an instruction: `send to TCP://a:1 or TCP://b:1, whichever is the principal`.
std::string in_words(Outcome const& outcome);

/// In the past tense: `sent to TCP://a:1 or TCP://b:1`.
std::string as_done(Outcome const& outcome);

/// Alternatives in the past tense: `delivered to the service in database 'A', or dropped`.
std::string as_done(std::vector<Outcome> const& outcomes);

/// Using the JSON member names: `send to TCP://a:1 with mirror_address TCP://b:1`.
std::string by_members(Outcome const& outcome);

/// `TCP://a:1`, or both addresses of a mirrored pair.
std::string addresses_in_words(std::string const& address, std::string const* mirror_address);

}  // namespace ssbroute
