#include "conformance/derived/mutable_case.hpp"

#include <fmt/format.h>
#include <iterator>

#include "conformance/derived/pinned_outcomes.hpp"
#include "conformance/derived/route_kind.hpp"
#include "conformance/generation/drawing.hpp"
#include "conformance/generation/substitution.hpp"
#include "model/match.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using generation::DatabaseParts;
using generation::ScenarioParts;

template <typename Predicate>
bool has_route(ScenarioParts const& scenario, Predicate predicate) {
    return std::ranges::any_of(scenario.databases, [&](DatabaseParts const& database) {
        return std::ranges::any_of(database.routes, predicate);
    });
}

}  // namespace

std::optional<MutableCase> MutableCase::of(formats::GoldenCase const& golden) {
    auto parts = ScenarioParts::of(golden.scenario);
    auto const& message = parts.message;
    auto const& name = message.to_service_name.text();
    bool const has_unusual_route = has_route(parts, [&](Route const& route) {
        return !generation::is_well_formed(route) || (route.lifetime && route.lifetime == parts.now);
    });
    bool const has_unusual_message = name.size() < 2 || name.starts_with("SQL/") ||
                                     message.conversation_begun_at.has_value() ||
                                     (message.to_broker_instance && !message.to_broker_instance->is_guid());
    if (has_unusual_route || has_unusual_message) return std::nullopt;
    return MutableCase{std::move(parts),
                       {golden.rules.begin(), golden.rules.end()},
                       golden.permitted,
                       golden.contested,
                       pinned_contested_outcomes(golden)};
}

void MutableCase::replace(Rule old_rule, Rule new_rule) {
    if (rules.erase(old_rule) > 0) rules.insert(new_rule);
}

bool MutableCase::searches(DatabaseParts const& database) const {
    return (has(Rule::scope_1) && database.name == scenario.message.origin_database) ||
           (has(Rule::scope_2) && database.name == "msdb");
}

bool MutableCase::may_loop() const {
    if (!is_outgoing() || scenario.addresses.empty()) return false;
    auto const is_own = [&](std::optional<Address> const& address) {
        return address && std::ranges::find(scenario.addresses, *address) != scenario.addresses.end();
    };
    return is_own(Address::that_begins(service().text())) ||
           std::ranges::any_of(table(), [&](Route const& route) {
               return is_own(route.address) || is_own(route.mirror_address);
           });
}

bool MutableCase::may_gain_identifier() const {
    return may_loop() && std::ranges::any_of(candidates(), [&](Route const& route) {
               return step_of(route) == Rule::match_3;
           });
}

bool MutableCase::is_live(Route const& route) const {
    return !route.lifetime || route.lifetime > scenario.now;
}

std::optional<Rule> MutableCase::step_of(Route const& route) const {
    auto const scope = scope_of(route);
    if (scope == RouteScope::dynamic_routing) return Rule::match_4;
    if (scope == RouteScope::catch_all) return Rule::match_5;
    if (route.remote_service_name != service()) return std::nullopt;
    if (scope == RouteScope::named) return Rule::match_2;
    if (!identifier()) return Rule::match_3;
    return route.broker_instance == identifier() ? std::optional(Rule::match_1) : std::nullopt;
}

bool MutableCase::is_matched_by_name() const {
    return !may_loop() && (has(Rule::match_1) || has(Rule::match_2) || has(Rule::match_3));
}

std::vector<Route> MutableCase::candidates() const {
    if (!searches(scenario.searched())) return {};
    for (auto const step : {Rule::match_1, Rule::match_2, Rule::match_3, Rule::match_5}) {
        std::vector<Route> found;
        std::ranges::copy_if(table(), std::back_inserter(found),
                             [&](Route const& route) { return is_live(route) && step_of(route) == step; });
        if (!found.empty()) return found;
    }
    return {};
}

void MutableCase::add_contested(Outcome const& outcome, Reading reading) {
    contested.push_back({outcome, deviating_in(reading)});
    pinned_contested.push_back(contested.back());
}

void MutableCase::change_outcomes(std::function<void(Outcome&)> const& change) {
    for (auto& outcome : permitted) change(outcome);
    for (auto& one : contested) change(one.outcome);
    for (auto& one : pinned_contested) change(one.outcome);
}

void MutableCase::change_hops(std::function<void(Address&)> const& change) {
    change_outcomes([&](Outcome& outcome) {
        std::visit(Match{[](Deliver&) {}, [](Delay&) {}, [](Drop&) {},
                         [&](auto& hop) {
                             change(hop.address);
                             if (hop.mirror_address) change(*hop.mirror_address);
                         }},
                   outcome);
    });
}

Outcome MutableCase::hop_to(Route const& route) const {
    if (is_outgoing()) return Send{route.address, route.mirror_address};
    return Forward{route.address, route.mirror_address};
}

void MutableCase::replace_address(Address const& from, Address const& to) {
    generation::replace_address(scenario, from, to);
    // TRANSPORT-1 ends the address at its port.
    auto const reported = has(Rule::transport_1) ? Address::that_begins(to.text()).value() : to;
    change_hops([&](Address& address) {
        if (address == from) address = reported;
    });
}

void MutableCase::rename_database(std::string const& from, std::string const& to) {
    // `from` may refer to one of the names that change.
    Outcome const old_delivery = Deliver{from};
    generation::rename_database(scenario, std::get<Deliver>(old_delivery).database, to);
    change_outcomes([&](Outcome& outcome) {
        if (outcome == old_delivery) outcome = Deliver{to};
    });
}

void MutableCase::change_routes(std::function<void(Route&)> const& change) {
    for (auto& database : scenario.databases) std::ranges::for_each(database.routes, change);
}

void MutableCase::prefix_service_names(std::string const& prefix) {
    auto const rename = [&](ServiceName& name) {
        if (name.text() != dynamic_routing_service) name = ServiceName(prefix + name.text());
    };
    rename(scenario.message.to_service_name);
    std::ranges::for_each(scenario.pending_route_requests, rename);
    for (auto& database : scenario.databases) std::ranges::for_each(database.services, rename);
    change_routes([&](Route& route) {
        if (route.remote_service_name) rename(*route.remote_service_name);
    });
}

UtcTime MutableCase::fix_now() {
    bool const has_times = scenario.message.conversation_begun_at.has_value() ||
                           has_route(scenario, [](Route const& route) { return route.lifetime.has_value(); });
    if (!has_times) scenario.now = UtcTime::parse("2026-06-15T12:30:30Z");
    return scenario.now.value();
}

Deviations deviating_in(Reading reading) {
    Deviations deviations;
    deviations.insert(reading);
    return deviations;
}

Transformation restricted(Transformation transformation, bool (*condition)(MutableCase const&)) {
    transformation.applies = [condition,
                              applies = std::move(transformation.applies)](MutableCase const& test_case) {
        return condition(test_case) && applies(test_case);
    };
    return transformation;
}

BrokerIdentifier unused_identifier(ScenarioParts const& scenario) {
    for (int number = 1;; ++number) {
        BrokerIdentifier identifier(fmt::format("dec0de{:02}-face-4bad-8ace-abcdefabcdef", number));
        bool const is_used =
            scenario.message.to_broker_instance == identifier ||
            has_route(scenario, [&](Route const& route) { return route.broker_instance == identifier; }) ||
            std::ranges::any_of(scenario.databases, [&](DatabaseParts const& database) {
                return database.service_broker_guid == identifier;
            });
        if (!is_used) return identifier;
    }
}

}  // namespace ssbroute::conformance::derivation
