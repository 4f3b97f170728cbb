// The complete verdict on a single decision.
#pragma once

#include <vector>

#include "conformance/verdicts/verdict.hpp"

namespace ssbroute::conformance {

/// Judges a reply on its own, without inferring readings from other replies. Unless the conventions are
/// required, a tolerated reply and a failure of an optional case get `differs`.
Judgement judge_decision(formats::GoldenCase const& golden, Response const& response,
                         PartialProfile const& declared, Conventions conventions);

/// The replies to a case that are tolerated when no reading is declared, for an exported case.
std::vector<Response> tolerated_replies(formats::GoldenCase const& golden);

}  // namespace ssbroute::conformance
