#include "conformance/laws/laws.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <iterator>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <variant>

#include "conformance/laws/law_scenarios.hpp"
#include "conformance/laws/renaming.hpp"
#include "routing/routes_in_scope.hpp"

namespace ssbroute::conformance {
namespace law {
namespace {

using generation::DatabaseParts;
using generation::ScenarioParts;

template <typename Answer>
Answer answer_in(Profile const& profile) {
    return static_cast<Answer>(profile.preferred(reading_of<Answer>));
}

Outcomes restored(Outcomes const& outcomes, OriginalNames const& originals) {
    Outcomes result;
    for (auto const& outcome : outcomes) result.insert(originals(outcome));
    return result;
}

Prediction same_as(ScenarioParts other, OriginalNames originals = {}) {
    return {{std::move(other)}, [names = std::move(originals)](std::vector<Outcomes> const& answers) {
                return restored(answers.front(), names);
            }};
}

Prediction union_of(std::vector<ScenarioParts> scenarios) {
    return {std::move(scenarios), [](std::vector<Outcomes> const& answers) {
                Outcomes permitted;
                for (auto const& answer : answers) permitted.insert(answer.begin(), answer.end());
                return permitted;
            }};
}

template <typename Test>
bool has_route(ScenarioParts const& parts, Test const& test) {
    return std::any_of(parts.databases.begin(), parts.databases.end(), [&](DatabaseParts const& database) {
        return std::any_of(database.routes.begin(), database.routes.end(), test);
    });
}

bool is_own(ScenarioParts const& parts, std::optional<Address> const& address) {
    return std::find(parts.addresses.begin(), parts.addresses.end(), address) != parts.addresses.end();
}

// The conversation specifies the database's identifier, or it specifies none and a route does.
bool is_identified(DatabaseParts const& database, ScenarioParts const& parts) {
    if (parts.message.to_broker_instance) return generation::identified(parts) == &database;
    return has_route(parts, [&](Route const& route) {
        return route.broker_instance && has_identifier(database, *route.broker_instance);
    });
}

Route local_route(std::optional<ServiceName> service, std::optional<UtcTime> lifetime = std::nullopt) {
    return {"Local", std::move(service), std::nullopt, lifetime, Address("LOCAL"), std::nullopt};
}

// Moves msdb's services, identifier and role as the sender to a user database, which gets a copy of its
// table.
OriginalNames split_msdb(ScenarioParts& parts) {
    constexpr auto stand_in = "msdb as a user database";
    auto& msdb = parts.database("msdb");
    auto user_database = std::exchange(msdb, {.name = "msdb", .broker = msdb.broker, .routes = msdb.routes});
    user_database.name = stand_in;
    // Without an own address, an outgoing message never reaches msdb's table.
    if (parts.is_outgoing() && parts.addresses.empty()) msdb.routes.clear();
    if (parts.message.origin_database == "msdb")
        parts.message.origin_database = stand_in;
    else
        user_database.routes.clear();
    parts.databases.push_back(std::move(user_database));
    return {.databases = {{stand_in, "msdb"}}};
}

// If msdb is the sender, its table counts as two copies, one for each search.
OriginalNames separate_sender(ScenarioParts& parts) {
    return parts.message.origin_database == "msdb" ? split_msdb(parts) : OriginalNames();
}

// ---- LIFETIME

Expiry expiry_in(ScenarioParts const& parts, Profile const& profile) {
    return {parts.now, parts.message.conversation_begun_at, answer_in<ExpiryInstant>(profile),
            answer_in<ExpiredRouteExistingConversation>(profile)};
}

Prediction by_lifetimes(ScenarioParts const& parts, Profile const& profile) {
    auto const expiry = expiry_in(parts, profile);
    auto timeless = parts;
    for (auto& database : timeless.databases)
        std::erase_if(database.routes, [&](Route const& route) { return expiry.removes(route); });
    generation::clear_lifetimes(timeless);
    timeless.now.reset();
    timeless.message.conversation_begun_at.reset();
    return same_as(std::move(timeless));
}

// ---- CARRIED

// The identifiers among which MATCH-3 picks for an outgoing message. There are none if the message could loop
// without its pick.
std::set<BrokerIdentifier> carried_identifiers(ScenarioParts const& parts, Profile const& profile) {
    if (!parts.is_outgoing() || parts.message.to_broker_instance) return {};
    if (answer_in<RouteIdentifier>(profile) == RouteIdentifier::not_carried && !parts.addresses.empty())
        return {};
    auto const expiry = expiry_in(parts, profile);
    std::set<BrokerIdentifier> identifiers;
    for (auto const& route : parts.searched().routes) {
        if (route.remote_service_name != parts.message.to_service_name || expiry.removes(route)) continue;
        if (!route.broker_instance) return {};
        identifiers.insert(*route.broker_instance);
    }
    return identifiers;
}

Prediction by_carried_identifiers(ScenarioParts const& parts, Profile const& profile) {
    std::vector<ScenarioParts> scenarios;
    for (auto const& identifier : carried_identifiers(parts, profile))
        scenarios.emplace_back(parts).message.to_broker_instance = identifier;
    if (scenarios.empty()) return same_as(parts);
    return union_of(std::move(scenarios));
}

// ---- ARRIVAL

ScenarioParts with_one_table(ScenarioParts parts, std::optional<std::string> const& origin) {
    parts.message.origin_database = origin;
    parts.addresses.clear();
    for (auto& database : parts.databases)
        if (database.name != origin.value_or("msdb")) database.routes.clear();
    return parts;
}

Prediction by_arrival(ScenarioParts const& parts, Profile const& profile) {
    if (!carried_identifiers(parts, profile).empty()) return same_as(parts);
    auto arriving = with_one_table(parts, std::nullopt);
    if (!parts.is_outgoing()) return same_as(std::move(arriving));
    auto departing = with_one_table(parts, parts.message.origin_database);
    departing.message_forwarding = MessageForwarding::disabled;
    departing.message.sent_by = SentBy::initiator;
    auto const loops_back = [parts, profile](Outcome const& outcome) {
        auto const* send = std::get_if<Send>(&outcome);
        if (send == nullptr) return false;
        if (send->mirror_address && answer_in<MirroredSelfAddress>(profile) == MirroredSelfAddress::send)
            return false;
        bool const counts_mirror = answer_in<SelfAddress>(profile) == SelfAddress::address_or_mirror;
        return is_own(parts, send->address) || (counts_mirror && is_own(parts, send->mirror_address));
    };
    return {{std::move(departing), std::move(arriving)}, [loops_back](std::vector<Outcomes> const& answers) {
                auto permitted = answers[0];
                if (std::erase_if(permitted, loops_back) != 0)
                    permitted.insert(answers[1].begin(), answers[1].end());
                return permitted;
            }};
}

// ---- DISABLED

// The searched database is disabled and has the default route.
ScenarioParts stopped(bool is_outgoing) {
    ScenarioParts parts{.databases = {{.name = "msdb"}},
                        .message = {.to_service_name = ServiceName("Target")}};
    if (is_outgoing) parts.message.origin_database = "Sender";
    parts.searched().broker = Broker::disabled;
    parts.searched().routes = {local_route(std::nullopt)};
    return parts;
}

Prediction by_disabled_brokers(ScenarioParts const& parts, Profile const& /*profile*/) {
    if (parts.searched().broker == Broker::disabled) return same_as(stopped(parts.is_outgoing()));
    auto enabled = parts;
    std::erase_if(enabled.databases, [](DatabaseParts const& one) { return one.broker == Broker::disabled; });
    // A disabled msdb stays disabled, because it drops a message that loops back (LOOP-1).
    auto& msdb = enabled.database("msdb");
    if (!parts.addresses.empty()) msdb.broker = parts.database("msdb").broker;
    return same_as(std::move(enabled));
}

// ---- MSDB

Prediction by_msdb(ScenarioParts const& parts, Profile const& /*profile*/) {
    auto split = parts;
    auto originals = split_msdb(split);
    return same_as(std::move(split), std::move(originals));
}

// ---- REPLY

Prediction by_replies(ScenarioParts const& parts, Profile const& /*profile*/) {
    if (parts.is_outgoing() || parts.message.sent_by != SentBy::target) return same_as(parts);
    auto simpler = parts;
    if (generation::identified(parts) != nullptr)
        simpler.searched().routes.clear();
    else
        simpler.message.sent_by = SentBy::initiator;
    return same_as(std::move(simpler));
}

// ---- DYNAMIC

Prediction by_dynamic_routes(ScenarioParts const& parts, Profile const& /*profile*/) {
    ServiceName const dynamic(dynamic_routing_service);
    auto ordinary = parts;
    generation::rename_service(ordinary, dynamic, ServiceName("An ordinary service"));
    for (auto const& database : parts.databases)
        for (auto const& route : database.routes)
            if (generation::is_to_dynamic_routing(route))
                generation::add_route(ordinary.database(database.name), local_route(dynamic, route.lifetime));
    return same_as(std::move(ordinary));
}

// ---- PAIR

bool are_alike(Route const& a, Route const& b) {
    return a.remote_service_name == b.remote_service_name && a.broker_instance == b.broker_instance &&
           a.lifetime == b.lifetime && a.address == b.address && a.mirror_address == b.mirror_address;
}

std::vector<Route> without_duplicates(std::vector<Route> const& routes) {
    std::vector<Route> kept;
    for (auto const& route : routes)
        if (std::none_of(kept.begin(), kept.end(), [&](Route const& one) { return are_alike(one, route); }))
            kept.push_back(route);
    return kept;
}

Outcomes intersection_of(Outcomes const& a, Outcomes const& b) {
    Outcomes both;
    std::set_intersection(a.begin(), a.end(), b.begin(), b.end(), std::inserter(both, both.end()),
                          CanonicalOrder());
    return both;
}

Prediction by_pairs(ScenarioParts const& parts, Profile const& /*profile*/) {
    auto apart = parts;
    auto const originals = separate_sender(apart);
    auto const routes = without_duplicates(std::exchange(apart.searched().routes, {}));
    if (routes.empty()) return same_as(parts);

    // Each route is paired with every earlier one, and then taken alone.
    std::vector<ScenarioParts> pairs;
    for (auto one = routes.begin(); one != routes.end(); ++one)
        for (auto other = routes.begin(); other != std::next(one); ++other) {
            pairs.push_back(apart);
            pairs.back().searched().routes = {*one};
            if (other != one) pairs.back().searched().routes.push_back(*other);
        }
    return {std::move(pairs), [count = routes.size(), originals](std::vector<Outcomes> const& answers) {
                auto const beside = [&](std::size_t one, std::size_t other) {
                    auto const [lesser, greater] = std::minmax(one, other);
                    return answers[greater * (greater + 1) / 2 + lesser];
                };
                Outcomes permitted;
                for (std::size_t one = 0; one < count; ++one) {
                    auto beside_all = beside(one, one);
                    for (std::size_t other = 0; other < count; ++other)
                        beside_all = intersection_of(beside_all, beside(one, other));
                    permitted.merge(beside_all);
                }
                return restored(permitted, originals);
            }};
}

// ---- UNRELATED

Prediction by_unrelated_services(ScenarioParts const& parts, Profile const& profile) {
    auto const& target = parts.message.to_service_name;
    auto const only_target = [&](std::vector<ServiceName>& services) {
        bool const has_target = std::find(services.begin(), services.end(), target) != services.end();
        services.assign(has_target ? 1 : 0, target);
    };
    auto related = parts;
    for (auto& database : related.databases)
        std::erase_if(database.routes, [&](Route const& route) {
            return route.remote_service_name.value_or(target) != target &&
                   !generation::is_to_dynamic_routing(route);
        });
    for (auto& database : related.databases) {
        only_target(database.services);
        if (!is_identified(database, related)) database.service_broker_guid.reset();
    }
    auto& pending = related.pending_route_requests;
    if (!has_route(related, generation::is_to_dynamic_routing)) pending.clear();
    if (!pending.empty() && answer_in<PendingRequestFor>(profile) == PendingRequestFor::any_service)
        pending = {target};
    only_target(pending);
    return same_as(std::move(related));
}

// ---- TRANSPORT

Prediction by_address_in_name(ScenarioParts const& parts, Profile const& /*profile*/) {
    auto const& target = parts.message.to_service_name;
    auto const named = Address::that_begins(target.text());
    if (!named || is_own(parts, named)) return same_as(parts);
    Address const unused("TCP://unused.example:4022");
    bool const is_read = has_route(parts, [](Route const& route) { return route.address.is_transport(); });
    auto renamed = parts;
    generation::rename_service(renamed, target,
                               ServiceName((is_read ? unused.text() + "/" : "") + "Renamed"));
    return same_as(std::move(renamed), {.addresses = {{unused, *named}}});
}

// ---- BYSTANDER

Prediction by_bystanders(ScenarioParts const& parts, Profile const& /*profile*/) {
    auto alone = parts;
    alone.databases.clear();
    std::vector<DatabaseParts> bystanders;
    for (auto const& database : parts.databases) {
        if (database.name == "msdb" || database.name == parts.message.origin_database ||
            is_identified(database, parts))
            alone.databases.push_back(database);
        else if (generation::offers(database, parts.message.to_service_name))
            bystanders.push_back(database);
    }
    std::vector<ScenarioParts> scenarios(std::max<std::size_t>(bystanders.size(), 1), alone);
    for (std::size_t i = 0; i < bystanders.size(); ++i) scenarios[i].databases.push_back(bystanders[i]);
    return union_of(std::move(scenarios));
}

// ---- ORDER

Prediction by_order(ScenarioParts const& parts, Profile const& /*profile*/) {
    auto const columns = [](Route const& route) {
        return std::tie(route.remote_service_name, route.broker_instance, route.address, route.mirror_address,
                        route.lifetime);
    };
    auto sorted = parts;
    std::stable_sort(sorted.addresses.begin(), sorted.addresses.end());
    std::sort(sorted.pending_route_requests.begin(), sorted.pending_route_requests.end());
    std::sort(sorted.databases.begin(), sorted.databases.end(),
              [](DatabaseParts const& a, DatabaseParts const& b) { return a.name < b.name; });
    for (auto& database : sorted.databases) {
        std::sort(database.services.begin(), database.services.end());
        std::stable_sort(database.routes.begin(), database.routes.end(),
                         [&](Route const& a, Route const& b) { return columns(a) < columns(b); });
        number_routes(database.routes);
    }
    return same_as(std::move(sorted));
}

// ---- RENAMING

Prediction by_renaming(ScenarioParts const& parts, Profile const& /*profile*/) {
    auto renamed = parts;
    auto originals = rename_all(renamed);
    return same_as(std::move(renamed), std::move(originals));
}

// ---- IDENTIFIER

// MATCH-2 finds the same routes in the second scenario as MATCH-1 does in the first.
Prediction by_identifier(ScenarioParts const& parts, Profile const& /*profile*/) {
    auto const& service = parts.message.to_service_name;
    auto const& identifier = parts.message.to_broker_instance;
    auto apart = parts;
    auto originals = separate_sender(apart);
    auto& routes = apart.searched().routes;
    std::erase_if(routes, [&](Route const& route) {
        return !identifier || route.remote_service_name != service || route.broker_instance != identifier;
    });
    if (std::all_of(routes.begin(), routes.end(),
                    [](Route const& route) { return route.lifetime.has_value(); }))
        return same_as(parts);
    for (auto& route : routes) route.broker_instance.reset();
    return same_as(std::move(apart), std::move(originals));
}

using generation::ScenarioList;
constexpr std::array address_lists = {ScenarioList::own_addresses};
constexpr std::array service_lists = {ScenarioList::routes, ScenarioList::services,
                                      ScenarioList::pending_requests};
constexpr std::array database_lists = {ScenarioList::databases};

constexpr std::array all = {
    Law{"LIFETIME", "an expired route is like no route, and a live route is like one without a lifetime",
        by_lifetimes, provoke::lifetimes, 1200},
    Law{"CARRIED",
        "an identifier that is picked for an outgoing message acts like one that its conversation specifies",
        by_carried_identifiers, provoke::identified_loops},
    Law{"ARRIVAL",
        "each search uses one table, and a message sent to its own instance arrives as from outside",
        by_arrival, provoke::loops, 600, address_lists},
    Law{"DISABLED", "a disabled broker stops a search of its own table, and is otherwise like no database",
        by_disabled_brokers, provoke::disabled_brokers},
    Law{"MSDB", "as a sender or a target, msdb is like a user database", by_msdb, provoke::busy_msdb},
    Law{"REPLY",
        "a reply to a database of the instance ignores the routes, and other replies are not special",
        by_replies, provoke::replies, 600},
    Law{"DYNAMIC", "a route to the dynamic routing service is an ordinary route that also requests a route",
        by_dynamic_routes, provoke::dynamic_routes},
    Law{"PAIR", "an outcome is permitted if some route permits it when paired with each other route",
        by_pairs, provoke::competing_routes, 200},
    Law{"UNRELATED", "other services, their routes and unused identifiers have no effect",
        by_unrelated_services, provoke::similar_names, 1200, service_lists},
    Law{"TRANSPORT", "an address in the service name is only the destination of TRANSPORT routes",
        by_address_in_name, provoke::address_in_name},
    Law{"BYSTANDER", "uninvolved databases that have the service can be considered one at a time",
        by_bystanders, provoke::bystanders, 400, database_lists},
    Law{"ORDER", "the order of routes, databases and services, and the names of routes, have no effect",
        by_order, provoke::disorder},
    Law{"RENAMING", "renaming or respelling values consistently renames the outcomes in the same way",
        by_renaming, provoke::similar_values, 4000},
    Law{"IDENTIFIER", "the choice among routes is the same with and without the conversation's identifier",
        by_identifier, provoke::shared_identifier}};

}  // namespace
}  // namespace law

Outcomes outcomes_of(std::vector<Outcome> const& permitted) { return {permitted.begin(), permitted.end()}; }

std::span<Law const> laws() { return law::all; }

void avoid_exceptions(generation::ScenarioParts& parts, Profile const& profile) {
    using law::answer_in;
    auto const& target = parts.message.to_service_name;
    if (answer_in<TransportSelfAddress>(profile) == TransportSelfAddress::send)
        std::erase(parts.addresses, Address::that_begins(target.text()));
    for (auto& database : parts.databases) {
        auto& routes = database.routes;
        if (answer_in<IdentifierOnlyRoute>(profile) == IdentifierOnlyRoute::last_resort)
            for (auto& route : routes)
                if (!route.remote_service_name) route.broker_instance.reset();
        if (answer_in<IdenticalRoutes>(profile) == IdenticalRoutes::one_representative)
            for (auto& route : routes)
                route.mirror_address = std::find_if(routes.begin(), routes.end(), [&](Route const& first) {
                                           return first.address == route.address;
                                       })->mirror_address;
    }
}

}  // namespace ssbroute::conformance
