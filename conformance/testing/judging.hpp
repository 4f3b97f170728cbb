// Asks a router and explains its verdict, in the terms of the public headers.
#pragma once

#include <ssbroute/testing/core.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/verdicts/outcome_verdict.hpp"
#include "conformance/verdicts/tally.hpp"

namespace ssbroute::in_process {

/// Declares every reading, so that none is inferred. Throws `std::invalid_argument` for an invalid answer.
conformance::PartialProfile declared(Profile const& profile);

conformance::Conventions conventions(OptionalCases optional);

bool is_selected(formats::GoldenCase const& golden, OptionalCases optional);

/// A golden decision, followed by its selected derived cases. Throws `std::invalid_argument` for an unknown
/// id.
std::vector<formats::GoldenCase> selected_family(std::string const& case_id, OptionalCases optional);

/// `case_id` is empty for a random scenario.
conformance::Response response_of(RouterUnderTest const& router, Scenario const& scenario,
                                  std::string_view case_id);

/// Whether the oracle lists the outcome. This is much faster than a verdict, which explores the other
/// readings.
bool oracle_permits(Scenario const& scenario, Outcome const& outcome, Profile const& profile);

/// A result with only the counts that a test reports.
testing_detail::TestResult counts_of(conformance::Tally const& tally);

using conformance::explanation_of;

}  // namespace ssbroute::in_process
