// Which assumptions an answer rests on.
#pragma once

#include <span>
#include <vector>

#include "diagnosis/checks/finding.hpp"
#include "diagnosis/checks/lint.hpp"
#include "model/background.hpp"
#include "model/scenario.hpp"
#include "oracle/explanation.hpp"

namespace ssbroute::diagnosis {

/// Those of the assumptions about an instance that the ways to the outcomes of an answer made use of, in
/// their order.
std::vector<Assumption> resting_on(Scenario const& scenario, std::vector<ExplainedOutcome> const& answer,
                                   std::vector<Assumption> const& assumptions);

/// What was assumed for a finding, of its instance and of those to which messages were followed.
std::vector<AssumedThere> resting_on(Finding const& finding, std::span<NamedInstance const> instances);

/// What a review cannot see, even where it finds nothing: databases of which no route was given, and
/// statements that were not evaluated.
std::vector<AssumedThere> unseen(std::span<NamedInstance const> instances);

}  // namespace ssbroute::diagnosis
