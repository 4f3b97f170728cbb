#include "conformance/fuzz/laws.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "json/scenario_json.hpp"

namespace ssbroute::conformance {
namespace {

using generation::DatabaseParts;
using generation::Dice;
using generation::ScenarioParts;

// A table that msdb searches for itself and for what comes back counts as two: of a sender with this name,
// and of msdb.
constexpr auto sender_instead_of_msdb = "sender instead of msdb";

ScenarioParts with_sender_apart(ScenarioParts parts) {
    if (parts.message.origin_database != "msdb") return parts;
    auto& sender = parts.database("msdb");
    DatabaseParts msdb{.name = "msdb", .broker = sender.broker, .routes = sender.routes};
    sender.name = sender_instead_of_msdb;
    parts.message.origin_database = sender.name;
    parts.databases.push_back(std::move(msdb));
    return parts;
}

Outcomes with_sender_as_msdb(Outcomes outcomes) {
    if (outcomes.erase(canonical(Deliver{sender_instead_of_msdb})) != 0)
        outcomes.insert(canonical(Deliver{"msdb"}));
    return outcomes;
}

bool are_alike(Route const& a, Route const& b) {
    return a.remote_service_name == b.remote_service_name && a.broker_instance == b.broker_instance &&
           a.lifetime == b.lifetime && a.address == b.address && a.mirror_address == b.mirror_address;
}

std::vector<Route> without_repetitions(std::vector<Route> const& routes) {
    std::vector<Route> kept;
    for (auto const& route : routes)
        if (std::none_of(kept.begin(), kept.end(), [&](Route const& one) { return are_alike(one, route); }))
            kept.push_back(route);
    return kept;
}

Outcomes in_both(Outcomes const& a, Outcomes const& b) {
    Outcomes both;
    std::set_intersection(a.begin(), a.end(), b.begin(), b.end(), std::inserter(both, both.end()));
    return both;
}

// Whether the message or a route that may be chosen for it gives the database's identifier.
bool is_identified(DatabaseParts const& database, ScenarioParts const& parts) {
    auto const names_it = [&](Route const& route) {
        return route.broker_instance && has_identifier(database, *route.broker_instance);
    };
    auto const is_named_in = [&](DatabaseParts const& searched) {
        return std::any_of(searched.routes.begin(), searched.routes.end(), names_it);
    };
    return generation::identified(parts) == &database || is_named_in(parts.searched()) ||
           is_named_in(parts.database("msdb"));
}

// Nothing but having the service tells the databases apart to which the message may be delivered.
void let_databases_be_alike(Dice& dice, ScenarioParts& parts) {
    parts.message.to_broker_instance.reset();
    for (auto& route : parts.searched().routes) {
        route.broker_instance.reset();
        route.mirror_address.reset();
    }
    generation::let_services_be_found(dice, parts, 70);
    if (parts.is_outgoing()) parts.searched().services.clear();
}

// The message goes on to another server, by routes with its identifier.
void let_identifiers_be_alike(Dice& dice, ScenarioParts& parts) {
    BrokerIdentifier const identifier("aaaaaaaa-0000-0000-0000-00000000000a");
    parts.message.to_broker_instance = identifier;
    parts.message_forwarding = MessageForwarding::enabled;
    for (auto& route : parts.searched().routes) {
        if (!dice.percent(80)) continue;
        route.remote_service_name = parts.message.to_service_name;
        route.broker_instance = generation::respelled(dice, identifier);
        route.lifetime.reset();
        route.address = generation::draw_network_address(dice);
    }
}

void replace_all(std::string& text, std::string_view from, std::string_view to) {
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
}

}  // namespace

Outcomes outcomes_of(std::vector<Outcome> const& permitted) {
    Outcomes outcomes;
    for (auto const& outcome : permitted) outcomes.insert(canonical(outcome));
    return outcomes;
}

Prediction by_pairs(ScenarioParts const& parts) {
    auto const apart = with_sender_apart(parts);
    auto const routes = without_repetitions(apart.searched().routes);
    if (routes.empty()) return {{parts}, [](auto const& answers) { return answers.front(); }};

    // Each with each before it, and then with itself.
    std::vector<ScenarioParts> pairs;
    for (auto one = routes.begin(); one != routes.end(); ++one)
        for (auto other = routes.begin(); other <= one; ++other) {
            pairs.push_back(apart);
            pairs.back().searched().routes = {*one};
            if (other != one) pairs.back().searched().routes.push_back(*other);
        }
    return {std::move(pairs), [count = routes.size()](std::vector<Outcomes> const& answers) {
                auto const beside = [&](std::size_t one, std::size_t other) {
                    auto const [lesser, greater] = std::minmax(one, other);
                    return answers[greater * (greater + 1) / 2 + lesser];
                };
                Outcomes permitted;
                for (std::size_t one = 0; one < count; ++one) {
                    auto beside_all = beside(one, one);
                    for (std::size_t other = 0; other < count; ++other)
                        beside_all = in_both(beside_all, beside(one, other));
                    permitted.merge(beside_all);
                }
                return with_sender_as_msdb(std::move(permitted));
            }};
}

// In the first scenario what comes back is seen by a marker; the second is the message that arrives.
Prediction by_arrival(ScenarioParts const& parts) {
    if (!parts.is_outgoing()) return {{parts}, [](auto const& answers) { return answers.front(); }};
    Address const marker("TCP://marker:4022");
    auto departing = with_sender_apart(parts);
    auto& msdb = departing.database("msdb");
    if (msdb.broker == Broker::disabled) msdb = {.name = "msdb"};
    msdb.routes = {Route{.name = "marker", .address = marker}};
    departing.message_forwarding = MessageForwarding::enabled;
    departing.message.sent_by = SentBy::initiator;
    auto arriving = parts;
    arriving.message.origin_database.reset();
    return {{std::move(departing), std::move(arriving)},
            [marked = canonical(Forward{marker})](std::vector<Outcomes> const& answers) {
                auto permitted = with_sender_as_msdb(answers[0]);
                if (permitted.erase(marked) != 0) permitted.insert(answers[1].begin(), answers[1].end());
                return permitted;
            }};
}

Prediction by_bystanders(ScenarioParts const& parts) {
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
    return {std::move(scenarios), [](std::vector<Outcomes> const& answers) {
                Outcomes permitted;
                for (auto const& answer : answers) permitted.insert(answer.begin(), answer.end());
                return permitted;
            }};
}

// The words are those of which generation/drawing.cpp makes scenarios, however it spells them.
Prediction by_renaming(ScenarioParts const& parts) {
    auto text = formats::to_line(formats::write_scenario(parts.built()));
    replace_all(text, "Svc", "Orders");
    replace_all(text, "-0000-0000-0000-", "-1234-5678-9012-");
    replace_all(text, "4022", "5033");
    replace_all(text, "2026-01-01T", "2031-07-09T");
    auto const renamed = formats::parse_json(text).and_then(formats::read_scenario).value();
    return {{ScenarioParts::of(renamed)}, [](std::vector<Outcomes> const& answers) {
                Outcomes permitted;
                for (auto outcome : answers.front()) {
                    replace_all(outcome, "5033", "4022");
                    permitted.insert(std::move(outcome));
                }
                return permitted;
            }};
}

// Where MATCH-1 takes routes, in the second scenario MATCH-2 takes the same ones.
Prediction by_identifier(ScenarioParts const& parts) {
    auto const& service = parts.message.to_service_name;
    auto const& identifier = parts.message.to_broker_instance;
    auto apart = with_sender_apart(parts);
    auto& routes = apart.searched().routes;
    std::erase_if(routes, [&](Route const& route) {
        return !identifier || route.remote_service_name != service || route.broker_instance != identifier;
    });
    bool const are_taken =
        std::any_of(routes.begin(), routes.end(), [](Route const& route) { return !route.lifetime; });
    if (!are_taken) return {{parts}, [](auto const& answers) { return answers.front(); }};
    for (auto& route : routes) route.broker_instance.reset();
    return {{std::move(apart)}, [](auto const& answers) { return with_sender_as_msdb(answers.front()); }};
}

Expected<bool> holds(Law const& law, ScenarioParts const& parts, Ask const& ask) {
    auto const permitted = ask(parts);
    if (!permitted) return tl::unexpected(permitted.error());
    auto const prediction = law.predict(parts);
    std::vector<Outcomes> answers;
    for (auto const& scenario : prediction.scenarios) {
        auto answer = ask(scenario);
        if (!answer) return tl::unexpected(answer.error());
        answers.push_back(*std::move(answer));
    }
    return prediction.conclude(answers) == *permitted;
}

void enlarge(Dice& dice, ScenarioParts& parts) {
    constexpr std::size_t most_kinds = 12;
    for (auto* database : {&parts.searched(), &parts.database("msdb")}) {
        auto& routes = database->routes;
        while (routes.size() < most_kinds) routes.push_back(generation::draw_route(dice, parts.message));
    }
    if (dice.percent(70)) generation::let_routes_meet(dice, parts);
    for (auto* database : {&parts.searched(), &parts.database("msdb")}) {
        auto& routes = database->routes;
        for (auto left = 4 + dice.below(30); left > 0; --left)
            routes.push_back(routes[dice.below(most_kinds)]);
        generation::shuffle(dice, routes);
        for (std::size_t i = 0; i < routes.size(); ++i) routes[i].name = "R" + std::to_string(i);
    }
    for (auto left = dice.below(9); left > 0; --left) {
        auto database = generation::draw_database(dice, "D" + std::to_string(left), parts.message);
        database.service_broker_guid.reset();
        parts.databases.push_back(std::move(database));
    }
    switch (dice.below(4)) {
        case 0: let_databases_be_alike(dice, parts); break;
        case 1: let_identifiers_be_alike(dice, parts); break;
        default: break;
    }
    if (!parts.now) generation::clear_lifetimes(parts);
}

void leave_out_exceptions(ScenarioParts& parts) {
    bool const is_here = generation::is_offered(parts, parts.message.to_service_name);
    for (auto& database : parts.databases) {
        if (!is_here) database.service_broker_guid.reset();
        auto& routes = database.routes;
        for (auto route = routes.begin(); route != routes.end(); ++route) {
            if (!route->remote_service_name) route->broker_instance.reset();
            auto const alike = std::find_if(routes.begin(), route,
                                            [&](Route const& one) { return one.address == route->address; });
            route->mirror_address = alike->mirror_address;
        }
    }
}

}  // namespace ssbroute::conformance
