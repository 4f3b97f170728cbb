#include "conformance/derived/contexts.hpp"

#include <fmt/format.h>
#include <utility>

#include "conformance/derived/decoy_routes.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using generation::DatabaseParts;

bool has_candidate_to(MutableCase const& test_case, RouteDestination destination) {
    return std::ranges::any_of(test_case.candidates(),
                               [&](Route const& route) { return destination_of(route) == destination; });
}

bool has_route_anywhere(MutableCase const& test_case, bool (*predicate)(Route const&)) {
    return std::ranges::any_of(test_case.scenario.databases, [&](DatabaseParts const& database) {
        return std::ranges::any_of(database.routes, predicate);
    });
}

bool is_transport(Route const& route) { return route.address.is_transport(); }

// Whether the decision ends before MATCH-6 under every reading.
bool ends_before_match_6(MutableCase const& test_case) {
    return !test_case.candidates().empty() || test_case.has(Rule::enabled_2) ||
           test_case.has(Rule::enabled_3);
}

bool is_incoming_reply(MutableCase const& test_case) {
    return !test_case.is_outgoing() && test_case.scenario.message.sent_by == SentBy::target;
}

// ---- The step that matches

// The CHOOSE rules do not depend on the step that found the routes.
Transformation routes_name_the_service() {
    return {"named", "the catch-all routes name the service", std::nullopt,
            [](MutableCase const& test_case) {
                return test_case.has(Rule::match_5) && !test_case.may_loop() &&
                       !has_route_anywhere(test_case, is_transport) &&
                       !has_route_anywhere(test_case, generation::is_to_dynamic_routing);
            },
            [](MutableCase& test_case) {
                for (auto& route : test_case.scenario.searched().routes)
                    if (scope_of(route) == RouteScope::catch_all)
                        route.remote_service_name = test_case.service();
                test_case.replace(Rule::match_5, Rule::match_2);
                test_case.rules.erase(Rule::null_1);
            }};
}

// The CHOOSE rules do not depend on the step, and LOCATE-1 already uses the conversation's identifier.
Transformation routes_have_the_identifier() {
    return {"identified", "the matching routes have the conversation's identifier", std::nullopt,
            [](MutableCase const& test_case) {
                return test_case.has(Rule::match_2) && test_case.identifier() && !test_case.may_loop();
            },
            [](MutableCase& test_case) {
                for (auto& route : test_case.scenario.searched().routes)
                    if (test_case.step_of(route) == Rule::match_2)
                        route.broker_instance = test_case.identifier();
                test_case.replace(Rule::match_2, Rule::match_1);
                test_case.rules.erase(Rule::null_1);
            }};
}

// ---- The service

// Only REPLY-1, MATCH-6, CHOOSE-2 and the LOCATE rules look at the instance's services.
Transformation service_is_here() {
    return {"service-here", "the instance has the service", std::nullopt,
            [](MutableCase const& test_case) {
                return !test_case.is_service_here() && !test_case.may_loop() &&
                       !test_case.has(Rule::reply_1) &&
                       !has_candidate_to(test_case, RouteDestination::local) &&
                       (!test_case.identifier() || ends_before_match_6(test_case));
            },
            [](MutableCase& test_case) {
                auto& scenario = test_case.scenario;
                if (auto const* identified = generation::identified(scenario)) {
                    scenario.database(identified->name).services.push_back(test_case.service());
                    return;
                }
                scenario.databases.push_back({unused_name(scenario.databases, "Warehouse"),
                                              unused_identifier(scenario),
                                              Broker::enabled,
                                              {test_case.service()}});
            }};
}

// ---- The identifier

// MATCH-2, MATCH-4 and MATCH-5 apply with or without an identifier, provided that no route has it.
bool can_get_an_identifier(MutableCase const& test_case) {
    return !test_case.identifier() && !test_case.may_loop() && !test_case.has(Rule::match_3) &&
           !test_case.may_end_in<Deliver>() &&
           (!test_case.is_service_here() || ends_before_match_6(test_case));
}

void address_to(MutableCase& test_case, DatabaseParts& database) {
    database.service_broker_guid = unused_identifier(test_case.scenario);
    test_case.scenario.message.to_broker_instance = database.service_broker_guid;
}

Transformation remote_identifier() {
    return {"remote-id", "the conversation has the identifier of a database elsewhere", std::nullopt,
            can_get_an_identifier, [](MutableCase& test_case) {
                test_case.scenario.message.to_broker_instance = unused_identifier(test_case.scenario);
            }};
}

// A LOCAL route would make the identified database a contested destination.
Transformation local_identifier() {
    return {"local-id", "the conversation has the identifier of a database in this instance", std::nullopt,
            [](MutableCase const& test_case) {
                return can_get_an_identifier(test_case) && !is_incoming_reply(test_case) &&
                       !has_candidate_to(test_case, RouteDestination::local);
            },
            [](MutableCase& test_case) {
                auto& databases = test_case.scenario.databases;
                auto const found = std::ranges::find_if(
                    databases, [&](DatabaseParts const& one) { return offers(one, test_case.service()); });
                address_to(test_case, found != databases.end()
                                          ? *found
                                          : test_case.scenario.database(unused_name(databases, "Warehouse")));
            }};
}

// LOCATE-1 finds the database that LOCATE-2 or LOCATE-3 found.
Transformation destination_identifier() {
    return {"destination-id", "the conversation has the identifier of its destination", std::nullopt,
            [](MutableCase const& test_case) {
                return (test_case.has(Rule::locate_2) || test_case.has(Rule::locate_3)) &&
                       test_case.permitted.size() == 1 && test_case.pinned_contested.empty() &&
                       !test_case.may_loop() && !is_incoming_reply(test_case);
            },
            [](MutableCase& test_case) {
                address_to(test_case, test_case.scenario.database(
                                          std::get<Deliver>(test_case.permitted.front()).database));
                test_case.replace(Rule::locate_2, Rule::locate_1);
                test_case.replace(Rule::locate_3, Rule::locate_1);
            }};
}

// ---- The direction

// Whether each contested delay or drop has a cause that `make_incoming` accounts for.
bool has_simple_contested_outcomes(MutableCase const& test_case) {
    return std::ranges::all_of(test_case.pinned_contested, [](auto const& one) {
        if (std::holds_alternative<Drop>(one.outcome))
            return one.readings == deviating_in(Reading::absent_service_outgoing);
        return one.outcome != Outcome(Delay{}) ||
               one.readings == deviating_in(Reading::pending_route_request);
    });
}

bool can_be_incoming(MutableCase const& test_case) {
    auto const& scenario = test_case.scenario;
    if (!test_case.has(Rule::scope_1) || test_case.may_loop() ||
        scenario.database("msdb").broker == Broker::disabled)
        return false;
    bool const would_be_a_reply =
        scenario.message.sent_by == SentBy::target && generation::identified(scenario) != nullptr;
    auto const offering = std::ranges::count_if(
        scenario.databases, [&](DatabaseParts const& one) { return offers(one, test_case.service()); });
    bool const prefers_the_sender = !test_case.identifier() && offering > 1 &&
                                    offers(scenario.searched(), test_case.service()) &&
                                    test_case.may_end_in<Deliver>();
    return !would_be_a_reply && !prefers_the_sender && has_simple_contested_outcomes(test_case);
}

// SCOPE-3: matching is the same. FORWARD-2 replaces SEND-1, and CHOOSE-5 drops instead of delaying.
void make_incoming(MutableCase& test_case) {
    auto& scenario = test_case.scenario;
    std::swap(scenario.searched().routes, scenario.database("msdb").routes);
    scenario.message.origin_database.reset();
    scenario.message_forwarding = MessageForwarding::enabled;
    test_case.replace(Rule::scope_1, Rule::scope_2);
    test_case.replace(Rule::send_1, Rule::forward_2);
    test_case.replace(Rule::locate_2, Rule::locate_3);
    test_case.change_outcomes([](Outcome& outcome) {
        if (auto const* send = std::get_if<Send>(&outcome))
            outcome = Forward{send->address, send->mirror_address};
    });
    if (test_case.has(Rule::choose_5)) {
        std::ranges::replace(test_case.permitted, Outcome(Delay{}), Outcome(Drop{}));
        for (auto* contested : {&test_case.contested, &test_case.pinned_contested})
            std::erase_if(*contested,
                          [](auto const& one) { return std::holds_alternative<Drop>(one.outcome); });
        test_case.add_contested(Delay{}, Reading::absent_service_incoming);
    }
    if (test_case.has(Rule::match_7)) test_case.add_contested(Drop{}, Reading::no_match_incoming);
}

Transformation incoming() {
    return {"incoming", "the message is incoming and the routes are in msdb", std::nullopt, can_be_incoming,
            make_incoming};
}

// ---- Forwarding

// Whether the case reaches neither FORWARD-1 nor FORWARD-2 under any reading.
bool ignores_forwarding(MutableCase const& test_case) {
    if (test_case.is_outgoing()) return !test_case.may_loop();
    return std::ranges::all_of(test_case.candidates(),
                               [](Route const& route) { return route.address.is_local(); }) ||
           (!test_case.may_end_in<Forward>() && !test_case.may_end_in<Drop>());
}

Transformation forwarding_on() {
    return {
        "forwarding-on", "message forwarding is on", std::nullopt,
        [](MutableCase const& test_case) {
            return !test_case.is_forwarding_on() && ignores_forwarding(test_case);
        },
        [](MutableCase& test_case) { test_case.scenario.message_forwarding = MessageForwarding::enabled; }};
}

Dimension forwarding_for(bool (*condition)(MutableCase const&)) {
    return {restricted(forwarding_on(), condition), restricted(forwarding_off(), condition)};
}

// ---- Neutral changes

// The identifier is the conversation's or, after LOOP-1, that of a route.
bool may_identify_a_database(MutableCase const& test_case) {
    if (!test_case.may_gain_identifier()) return generation::identified(test_case.scenario) != nullptr;
    return std::ranges::any_of(test_case.candidates(), [&](Route const& route) {
        return std::ranges::any_of(test_case.scenario.databases, [&](DatabaseParts const& database) {
            return database.service_broker_guid == route.broker_instance;
        });
    });
}

// REPLY-2: the sender matters only for an incoming message with the identifier of a database here.
Transformation sent_by(SentBy sender) {
    std::string_view const side = sender == SentBy::target ? "target" : "initiator";
    return {fmt::format("from-{}", side), fmt::format("the {} sends the message", side), std::nullopt,
            [sender](MutableCase const& test_case) {
                bool const may_arrive = !test_case.is_outgoing() || test_case.may_loop();
                bool const may_be_a_reply = may_arrive && may_identify_a_database(test_case);
                return test_case.scenario.message.sent_by != sender &&
                       (!may_be_a_reply || test_case.has(Rule::enabled_3));
            },
            [sender](MutableCase& test_case) { test_case.scenario.message.sent_by = sender; }};
}

// SCOPE-1: msdb is an ordinary sending database.
Transformation from_msdb() {
    return {"from-msdb", "the sending database and msdb exchange their names", std::nullopt,
            [](MutableCase const& test_case) {
                return test_case.is_outgoing() && !test_case.may_loop() &&
                       test_case.scenario.searched().name != "msdb";
            },
            [](MutableCase& test_case) {
                auto const sender = test_case.scenario.searched().name;
                auto const exchange = [&](std::string& name) {
                    if (name == sender)
                        name = "msdb";
                    else if (name == "msdb")
                        name = sender;
                };
                for (auto& database : test_case.scenario.databases) exchange(database.name);
                test_case.scenario.message.origin_database = "msdb";
                test_case.change_outcomes([&](Outcome& outcome) {
                    if (auto* delivery = std::get_if<Deliver>(&outcome)) exchange(delivery->database);
                });
            }};
}

// Only MATCH-4 looks at pending requests.
Transformation request_pending() {
    return {"pending", "a route request is pending for the service", std::nullopt,
            [](MutableCase const& test_case) {
                return test_case.scenario.pending_route_requests.empty() &&
                       (test_case.is_matched_by_name() ||
                        !has_route_anywhere(test_case, generation::is_to_dynamic_routing));
            },
            [](MutableCase& test_case) {
                test_case.scenario.pending_route_requests.push_back(test_case.service());
            }};
}

// Only TRANSPORT-1 reads an address from a service name.
Transformation address_in_name() {
    return {"address-in-name", "service names start with a network address", std::nullopt,
            [](MutableCase const& test_case) {
                return !Address::that_begins(test_case.service().text()) &&
                       (test_case.is_matched_by_name() || !has_route_anywhere(test_case, is_transport));
            },
            [](MutableCase& test_case) { test_case.prefix_service_names("TCP://in-name.example:4022/"); }};
}

// The start of a conversation matters only if a route has expired since then.
Transformation begun_earlier() {
    return {"begun-earlier", "the conversation began ten seconds ago", std::nullopt,
            [](MutableCase const& test_case) {
                return !has_route_anywhere(test_case,
                                           [](Route const& route) { return route.lifetime.has_value(); });
            },
            [](MutableCase& test_case) {
                test_case.scenario.message.conversation_begun_at = test_case.fix_now().after_seconds(-10);
            }};
}

// No route leads to the address, and no rule reaches the databases.
Transformation bystanders() {
    return {
        "bystanders", "the instance has another address and more databases", std::nullopt,
        [](MutableCase const& test_case) { return !test_case.may_loop(); },
        [](MutableCase& test_case) {
            auto& databases = test_case.scenario.databases;
            test_case.scenario.addresses.emplace_back("TCP://bystander.example:4022");
            databases.push_back({unused_name(databases, "Restored"), std::nullopt, Broker::disabled});
            if (test_case.is_service_here() && !test_case.may_end_in<Deliver>())
                databases.push_back(
                    {unused_name(databases, "Spare"), std::nullopt, Broker::enabled, {test_case.service()}});
        }};
}

// No rule refers to the order of databases, services or routes.
Transformation reversed() {
    return {"reversed", "databases, services and routes are listed in reverse order", std::nullopt,
            [](MutableCase const& test_case) {
                return test_case.scenario.databases.size() > 1 || test_case.table().size() > 1;
            },
            [](MutableCase& test_case) {
                std::ranges::reverse(test_case.scenario.databases);
                for (auto& database : test_case.scenario.databases) {
                    std::ranges::reverse(database.services);
                    std::ranges::reverse(database.routes);
                }
            }};
}

// ---- Loops

// Whether REPLY-1 is the only rule that would notice if an incoming message got an identifier.
bool matches_alike_with_an_identifier(MutableCase const& test_case) {
    return ends_before_match_6(test_case) && !has_candidate_to(test_case, RouteDestination::local) &&
           std::ranges::none_of(test_case.table(),
                                [](Route const& route) { return route.broker_instance.has_value(); });
}

// REPLY-1 delivers a target's message if a database has the identifier that it took from its route. The
// original outcomes then need route-identifier = not-carried.
void carry_identifier(MutableCase& test_case, BrokerIdentifier const& identifier) {
    auto const& databases = test_case.scenario.databases;
    auto const found = std::ranges::find_if(
        databases, [&](DatabaseParts const& one) { return generation::has_identifier(one, identifier); });
    if (!is_incoming_reply(test_case) || test_case.has(Rule::enabled_3) || found == databases.end()) return;
    for (auto* contested : {&test_case.contested, &test_case.pinned_contested})
        for (auto& one : *contested) one.readings.insert(Reading::route_identifier);
    for (auto const& outcome : std::exchange(test_case.permitted, {Deliver{found->name}}))
        test_case.add_contested(outcome, Reading::route_identifier);
    test_case.rules = {Rule::reply_1, Rule::locate_1};
}

}  // namespace

// FORWARD-1 drops whatever FORWARD-2 would forward.
Transformation forwarding_off() {
    return {"forwarding-off", "message forwarding is off", std::nullopt,
            [](MutableCase const& test_case) {
                return test_case.is_forwarding_on() &&
                       (ignores_forwarding(test_case) ||
                        (!test_case.is_outgoing() && test_case.pinned_contested.empty()));
            },
            [](MutableCase& test_case) {
                test_case.scenario.message_forwarding = MessageForwarding::disabled;
                if (!test_case.has(Rule::forward_2)) return;
                test_case.replace(Rule::forward_2, Rule::forward_1);
                test_case.rules.erase(Rule::transport_1);
                std::erase_if(test_case.permitted,
                              [](Outcome const& one) { return std::holds_alternative<Forward>(one); });
                test_case.permitted.emplace_back(Drop{});
                test_case.add_contested(Delay{}, Reading::forwarding_inactive);
            }};
}

std::vector<Dimension> const& main_dimensions() {
    static std::vector<Dimension> const dimensions = {
        {routes_name_the_service()},
        {service_is_here()},
        {remote_identifier(), local_identifier(), destination_identifier()},
        {routes_have_the_identifier()},
        {restricted(address_in_name(),
                    [](MutableCase const& test_case) { return test_case.has(Rule::match_7); })},
        {incoming()},
        forwarding_for([](MutableCase const& test_case) { return !test_case.is_outgoing(); }),
    };
    return dimensions;
}

std::vector<Dimension> const& neutral_dimensions() {
    static std::vector<Dimension> const dimensions = {
        {sent_by(SentBy::target), sent_by(SentBy::initiator)},
        forwarding_for([](MutableCase const& test_case) { return test_case.is_outgoing(); }),
        {from_msdb()},
        {request_pending()},
        {address_in_name()},
        {begun_earlier()},
        {bystanders()},
        {reversed()},
    };
    return dimensions;
}

// LOOP-1: the message is routed again as an incoming one.
Transformation sent_to_own_address(RouteKind const& kind) {
    return {
        fmt::format("loop-by-{}", kind.id),
        fmt::format("a {} route in another database sends the message to this instance", kind.id),
        Rule::loop_1,
        [kind](MutableCase const& test_case) {
            bool const gains_identifier = kind.scope == RouteScope::identified && !test_case.identifier();
            return !test_case.is_outgoing() &&
                   (!gains_identifier || matches_alike_with_an_identifier(test_case));
        },
        [kind](MutableCase& test_case) {
            auto route = decoy_route(test_case, kind, "loop");
            if (route.broker_instance && !test_case.identifier())
                carry_identifier(test_case, *route.broker_instance);
            if (route.mirror_address)
                test_case.add_contested(Send{route.address, route.mirror_address},
                                        Reading::mirrored_self_address);
            auto& scenario = test_case.scenario;
            scenario.addresses.push_back(route.address);
            test_case.rules.insert({Rule::scope_1, test_case.step_of(route).value(),
                                    route.mirror_address ? Rule::choose_1 : Rule::choose_3, Rule::loop_1});
            auto& sender = scenario.database(unused_name(scenario.databases, "Sender"));
            sender.routes.push_back(std::move(route));
            scenario.message.origin_database = sender.name;
        }};
}

}  // namespace ssbroute::conformance::derivation
