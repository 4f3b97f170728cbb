// A decision for people.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "oracle/decision_words.hpp"
#include "oracle/explanation.hpp"

namespace ssbroute::cli {

using picture::by_route;
using picture::in_words;

enum class Detail : std::uint8_t { rules, everything };

struct DecisionToPrint {
    std::string const& name;
    std::string const& title;
    RoutingProcess& process;
    /// What answer_with_ways has found with this profile and `other_readings`.
    std::vector<OutcomeWithWay> const& outcomes;
    Profile const& profile;
    OtherReadings other_readings;
    Detail detail;
    /// The passage of the documentation that the case transcribes, if any.
    std::string passage = {};
};

/// The outcomes, each with its route, its address or database and the rules in order with what each looked
/// at; with `everything` also the routes not taken, and the ways to contested outcomes.
std::string decision_text(DecisionToPrint const& decision);

/// A line with the rule and what it looked at.
std::string step_line(TraceStep const& step);
/// `contested: drop (under the other answer to absent-service-outgoing)`; `outcome` is in words.
std::string contested_text(std::string const& outcome, Deviations deviations);

}  // namespace ssbroute::cli
