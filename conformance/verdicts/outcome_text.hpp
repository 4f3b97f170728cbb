// Outcomes and answers in a few words of one line.
#pragma once

#include <span>
#include <string>

#include "conformance/protocol/reply.hpp"
#include "model/outcome.hpp"
#include "routing/rule.hpp"

namespace ssbroute::conformance {

/// The outcomes with commas; more than a few are counted.
std::string text(std::span<Outcome const> outcomes);
/// What an implementation answered.
std::string text(Response const& response);
/// The same beside what is permitted: a member that alone is missing is named, as in `delay without
/// route_requested`.
std::string text(Response const& response, std::span<Outcome const> permitted);
/// `MATCH-2, SEND-1`.
std::string text(std::span<Rule const> passed);

}  // namespace ssbroute::conformance
