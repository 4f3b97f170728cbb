// The complete verdict on a single decision.
#pragma once

#include <cstddef>
#include <vector>

#include "conformance/verdicts/verdict.hpp"

namespace ssbroute::conformance {

/// Judges a reply on its own, without inferring readings from other replies. Unless the conventions are
/// required, a tolerated reply and a failure of an optional case get `differs`.
Judgement judge_decision(formats::GoldenCase const& golden, Response const& response,
                         PartialProfile const& declared, Conventions conventions);

/// The replies to a case that are tolerated when no reading is declared, for an exported case.
std::vector<Response> tolerated_replies(formats::GoldenCase const& golden);

/// Whether that edition could give `violates` to a reply that now passes. Before edition 5, a drop that is
/// permitted under one reading and tolerated under the other could contradict the other answers of a run.
bool was_stricter(std::size_t edition, Scenario const& scenario);

}  // namespace ssbroute::conformance
