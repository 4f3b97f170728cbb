#include "diagnosis/diff/identifier_changes.hpp"

#include <map>
#include <string>

#include "diagnosis/walk/decision.hpp"

namespace ssbroute::diagnosis {
namespace {

struct Departure {
    Outcome outcome;
    std::set<BrokerIdentifier> identifiers;
};

// The outcomes that leave the instance, by their canonical text.
std::map<std::string, Departure> departures_in(Scenario const& scenario) {
    std::map<std::string, Departure> departures;
    auto const decisions = permitted_decisions(scenario, no_limits).value();
    for (auto const& one : decisions) {
        if (one.last_rule != Rule::send_1 && one.last_rule != Rule::forward_2) continue;
        auto& departure = departures[canonical(one.outcome)];
        departure.outcome = one.outcome;
        if (auto const& identifier = one.identifier_on_leaving()) departure.identifiers.insert(*identifier);
    }
    return departures;
}

}  // namespace

std::vector<CarriedIdentifierChange> carried_identifier_changes(Scenario const& first,
                                                                Scenario const& second) {
    if (first.origin() == nullptr || first.message().to_broker_instance) return {};
    std::vector<CarriedIdentifierChange> changes;
    auto const later = departures_in(second);
    for (auto const& [key, before] : departures_in(first))
        if (auto const after = later.find(key);
            after != later.end() && after->second.identifiers != before.identifiers)
            changes.push_back({before.outcome, before.identifiers, after->second.identifiers});
    return changes;
}

}  // namespace ssbroute::diagnosis
