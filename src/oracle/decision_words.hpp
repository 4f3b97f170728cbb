// A decision in words.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/outcome_words.hpp"
#include "model/scenario.hpp"
#include "oracle/explanation.hpp"

namespace ssbroute::picture {

/// `, by route OrderPartsRoute`: the route that was chosen last; empty: none was.
std::string by_route(std::optional<std::string> const& chosen);
std::string by_route(Explanation const& explanation);
/// `from Sales to OrderParts`, with the identifier if the conversation gives one.
std::string in_words(Scenario const& scenario);
/// The result of a step, such as `no catch-all route`.
std::string in_words(TraceStep const& step);
/// The result of each step. With the scenario, it can also name identical routes and a picked identifier.
std::vector<std::string> in_words(Scenario const& scenario, std::vector<TraceStep> const& trace);
/// What a rule that is a step asks or does, in a sentence.
std::string_view sentence(Rule rule);
/// Adds the outcome for a last step at which it depends on a reading.
std::string sentence(Rule rule, Outcome const& outcome);

}  // namespace ssbroute::picture
