// A case that is being transformed, and the queries that side conditions use.
//
// Nothing here runs the routing process. The facts come from the scenario and from the rules and outcomes
// that the golden case lists.
#pragma once

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "conformance/generation/scenario_parts.hpp"
#include "formats/json/golden_json.hpp"

namespace ssbroute::conformance::derivation {

struct MutableCase {
    generation::ScenarioParts scenario;
    std::set<Rule> rules;
    std::vector<Outcome> permitted;
    std::vector<formats::ContestedOutcomeRead> contested;
    /// The types and readings that `contested` had when the golden case was released. Anything that affects
    /// an id or a scenario reads these instead, so that a correction or a new reading keeps the released
    /// cases.
    std::vector<formats::ContestedOutcomeRead> pinned_contested;
    /// Rewrites the JSON of the finished scenario without changing its meaning.
    void (*rewrite_json)(formats::OrderedJson&) = nullptr;

    /// Returns nullopt if the side conditions do not cover the case: it has an invalid route, an unusual
    /// service name or identifier, or a time that a reading depends on.
    static std::optional<MutableCase> of(formats::GoldenCase const& golden);

    [[nodiscard]] bool has(Rule rule) const { return rules.contains(rule); }
    /// Does nothing if the case does not have `old_rule`.
    void replace(Rule old_rule, Rule new_rule);

    [[nodiscard]] ServiceName const& service() const { return scenario.message.to_service_name; }
    [[nodiscard]] std::optional<BrokerIdentifier> const& identifier() const {
        return scenario.message.to_broker_instance;
    }
    [[nodiscard]] bool is_outgoing() const { return scenario.is_outgoing(); }
    [[nodiscard]] bool is_service_here() const { return is_offered(scenario, service()); }
    [[nodiscard]] bool is_forwarding_on() const {
        return scenario.message_forwarding == MessageForwarding::enabled;
    }

    /// SCOPE-1 or SCOPE-2.
    [[nodiscard]] Rule scope_rule() const { return is_outgoing() ? Rule::scope_1 : Rule::scope_2; }
    /// The table that is searched first.
    [[nodiscard]] std::vector<Route> const& table() const { return scenario.searched().routes; }
    /// Whether the case searches this database's table: first, or after LOOP-1.
    [[nodiscard]] bool searches(generation::DatabaseParts const& database) const;
    /// Whether LOOP-1 could apply under some reading.
    [[nodiscard]] bool may_loop() const;
    /// Whether LOOP-1 could give the message the identifier of a route.
    [[nodiscard]] bool may_gain_identifier() const;

    [[nodiscard]] bool is_live(Route const& route) const;
    /// The MATCH step that would find the route if it were live and the step were reached.
    [[nodiscard]] std::optional<Rule> step_of(Route const& route) const;
    /// Whether matching ends at MATCH-1, MATCH-2 or MATCH-3, which no reading affects.
    [[nodiscard]] bool is_matched_by_name() const;
    /// The routes of the first table that can be chosen under some reading.
    [[nodiscard]] std::vector<Route> candidates() const;

    /// Whether a permitted or pinned contested outcome has this type.
    template <typename Kind>
    [[nodiscard]] bool may_end_in() const {
        return std::ranges::any_of(permitted,
                                   [](auto const& one) { return std::holds_alternative<Kind>(one); }) ||
               std::ranges::any_of(pinned_contested,
                                   [](auto const& one) { return std::holds_alternative<Kind>(one.outcome); });
    }
    /// Adds a contested outcome and pins it. To correct a released transformation, change only `contested`.
    void add_contested(Outcome const& outcome, Reading reading);
    /// Applies `change` to the permitted, contested and pinned outcomes.
    void change_outcomes(std::function<void(Outcome&)> const& change);
    /// Applies `change` to the addresses in the outcomes.
    void change_hops(std::function<void(Address&)> const& change);
    /// The outcome of sending or forwarding the message by a network route.
    [[nodiscard]] Outcome hop_to(Route const& route) const;

    /// RENAMING: these change the scenario and its outcomes alike.
    void replace_address(Address const& from, Address const& to);
    void rename_database(std::string const& from, std::string const& to);

    /// Applies `change` to the routes of all databases.
    void change_routes(std::function<void(Route&)> const& change);
    /// Renames every service except the dynamic routing service.
    void prefix_service_names(std::string const& prefix);
    /// Returns `now`. If nothing in the scenario depends on the time, sets it to a fixed time first.
    UtcTime fix_now();
};

/// A change to a scenario whose effect on the outcomes follows from the rules, under every reading.
struct Transformation {
    std::string id;
    /// A clause that says what is different, such as "the message is sent by the target".
    std::string description;
    /// The rule that is most likely broken if only the changed case fails.
    std::optional<Rule> tested_rule;
    /// The side condition.
    std::function<bool(MutableCase const&)> applies;
    /// Changes the scenario, and the rules and outcomes with it.
    std::function<void(MutableCase&)> apply;
};

/// The readings of an outcome that needs one non-preferred answer.
Deviations deviating_in(Reading reading);

/// The transformation with an additional side condition.
Transformation restricted(Transformation transformation, bool (*condition)(MutableCase const&));

/// `name`, with a number appended if one of `things` already has it.
template <typename Named>
std::string unused_name(std::vector<Named> const& things, std::string const& name) {
    auto result = name;
    for (int number = 2; std::ranges::any_of(things, [&](Named const& one) { return one.name == result; });
         ++number)
        result = name + "-" + std::to_string(number);
    return result;
}

/// An identifier that no route, database or message of the scenario has.
BrokerIdentifier unused_identifier(generation::ScenarioParts const& scenario);

}  // namespace ssbroute::conformance::derivation
