// Sequences of three requests, which catch a cache or an index that outlives a change.
//
// The first and the last request are equal. The second differs in one member, which changes the outcome.
#include <fmt/format.h>
#include <iterator>
#include <utility>

#include "conformance/derived/contexts.hpp"
#include "conformance/derived/near_misses.hpp"
#include "conformance/derived/outcome_preserving_changes.hpp"
#include "conformance/derived/value_probes.hpp"
#include "conformance/generation/padding.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using generation::DatabaseParts;
using Edit = std::function<void(MutableCase&)>;

void unchanged(MutableCase& /*test_case*/) {}

// `prepare` makes the first request, and `change` is applied after it.
ValueProbe sequence(RulePath const& path, std::string const& topic, std::string const& what,
                    Edit const& prepare, Edit const& change) {
    ValueProbe probe{{&path}, {}, Contexts::all};
    auto const id = "sequence-" + topic;
    probe.add(id + ".initial", "the next request changes only " + what, prepare);
    probe.add(id + ".changed", "the previous request differs only in " + what, [=](MutableCase& test_case) {
        prepare(test_case);
        change(test_case);
    });
    probe.add(id + ".restored", "the previous request had changed only " + what, prepare);
    return probe;
}

// The same length and all but one character.
ServiceName with_other_ending(ServiceName const& service) {
    auto text = service.text();
    text.back() = '2';
    return ServiceName(text);
}

// ---- A detour: a network route that beats the catch-all route as soon as it matches

Route detour_route(MutableCase const& test_case) {
    return decoy_route(test_case, route_kind("named-network"), "detour");
}

Route& add_detour(MutableCase& test_case) {
    return test_case.scenario.searched().routes.emplace_back(detour_route(test_case));
}

Route& detour_of(MutableCase& test_case) {
    return *std::ranges::find(test_case.scenario.searched().routes, detour_route(test_case).name,
                              &Route::name);
}

// Matching ends at the first step that finds a route.
ValueProbe detour_sequence(RulePath const& path, std::string const& topic, std::string const& what,
                           Edit const& prepare, Edit const& activate) {
    return sequence(path, topic, what, prepare, [activate](MutableCase& test_case) {
        activate(test_case);
        auto const& detour = detour_of(test_case);
        test_case.permitted = {test_case.hop_to(detour)};
        test_case.replace(Rule::match_5, test_case.step_of(detour).value());
        test_case.rules.erase(Rule::expiry_1);
        test_case.rules.erase(Rule::null_1);
    });
}

// The detour expires at the second of four ascending fractions of a second, and `now` is the third.
ValueProbes time_sequences(std::string const& suffix, std::array<int, 4> const& milliseconds) {
    auto const at = [=](std::size_t step, int day = 15) {
        return UtcTime::parse(fmt::format("2026-06-{}T12:30:30.{}Z", day, milliseconds.at(step)));
    };
    auto const expire = [=](MutableCase& test_case) {
        test_case.scenario.now = at(2);
        add_detour(test_case).lifetime = at(1);
        test_case.rules.insert(Rule::expiry_1);
    };
    auto const with = [&](std::string const& topic, std::string const& what, Edit const& activate) {
        return detour_sequence(rule_paths().catch_all_hop, topic + suffix, what, expire, activate);
    };
    return {
        with("now-milliseconds", "the milliseconds of now", [=](MutableCase& d) { d.scenario.now = at(0); }),
        with("now-date", "the date of now", [=](MutableCase& d) { d.scenario.now = at(2, 14); }),
        with("lifetime", "a route's lifetime", [=](MutableCase& d) { detour_of(d).lifetime = at(3); }),
        with("no-lifetime", "whether a route has a lifetime",
             [](MutableCase& d) { detour_of(d).lifetime.reset(); }),
    };
}

ValueProbes matching_sequences() {
    auto const& at = rule_paths();
    auto const misname = [](MutableCase& d) {
        add_detour(d).remote_service_name = with_other_ending(d.service());
    };
    auto const miscase = [](MutableCase& d) {
        add_detour(d).remote_service_name = ServiceName(with_other_case(d.service().text()));
    };
    auto const name_target = [](MutableCase& d) { detour_of(d).remote_service_name = d.service(); };
    auto const address_detour = [](MutableCase& d) {
        d.scenario.message.to_service_name = detour_of(d).remote_service_name.value();
    };
    auto const misidentify = [](MutableCase& d) {
        add_detour(d).broker_instance = near_misses(d.identifier().value()).front().value;
    };
    auto const add_spare = [](MutableCase& d) {
        add_database(d, {.name = "Spare", .routes = {d.table().front(), detour_route(d)}}, Placement::last);
    };
    return {
        detour_sequence(at.catch_all_hop, "route-added", "whether a route exists", unchanged, add_detour),
        detour_sequence(at.catch_all_hop, "route-moved", "the database that has a route", add_spare,
                        [](MutableCase& d) {
                            d.scenario.database("Spare").routes.pop_back();
                            add_detour(d);
                        }),
        detour_sequence(at.catch_all_hop, "route-service", "a route's service name", misname, name_target),
        detour_sequence(
            at.outgoing_hop, "route-in-long-table", "a service name in the middle of a long table",
            [=](MutableCase& d) {
                misname(d);
                generation::Padding{generation::ScenarioList::routes, 60, 60}.apply(d.scenario);
            },
            name_target),
        detour_sequence(at.remote_catch_all_hop, "route-identifier", "a route's identifier", misidentify,
                        [](MutableCase& d) { detour_of(d).broker_instance = d.identifier(); }),
        detour_sequence(at.catch_all_hop, "target", "the target service", misname, address_detour),
        detour_sequence(at.catch_all_hop, "target-case", "the case of the target service's name", miscase,
                        address_detour),
        detour_sequence(at.catch_all_hop, "route-service-case", "the case of a route's service name", miscase,
                        name_target),
        detour_sequence(
            at.remote_catch_all_hop, "identifier", "the conversation's identifier", misidentify,
            [](MutableCase& d) { d.scenario.message.to_broker_instance = detour_of(d).broker_instance; }),
        detour_sequence(at.remote_catch_all_hop, "no-identifier",
                        "whether the conversation has an identifier", misidentify,
                        [](MutableCase& d) { d.scenario.message.to_broker_instance.reset(); }),
        detour_sequence(at.outgoing_hop, "sender", "the sending database", add_spare,
                        [](MutableCase& d) { d.scenario.message.origin_database = "Spare"; }),
        // MATCH-4 makes no second request, and no other route matches.
        sequence(at.request, "pending", "the pending requests", unchanged,
                 [](MutableCase& d) {
                     d.scenario.pending_route_requests = {d.service()};
                     d.permitted = {Delay{}};
                     d.rules = {d.scope_rule(), Rule::match_7};
                     if (!d.is_outgoing()) d.contested = {{Drop{}, deviating_in(Reading::no_match_incoming)}};
                 }),
    };
}

// ---- The next hop

// Edits the only route, which the message still takes.
Edit with_route(void (*edit)(Route&)) {
    return [edit](MutableCase& test_case) {
        auto& route = test_case.scenario.searched().routes.front();
        edit(route);
        test_case.permitted = {test_case.hop_to(route)};
        if (route.mirror_address) test_case.replace(Rule::choose_3, Rule::choose_1);
    };
}

// Without LOOP-1, the message leaves by the route that led to the instance itself.
void leave_instance(MutableCase& test_case) {
    test_case.permitted = {test_case.hop_to(test_case.table().front())};
    test_case.rules = {Rule::scope_1, Rule::match_2, Rule::choose_3, Rule::send_1};
}

ValueProbes hop_sequences() {
    auto const& at = rule_paths();
    auto const first_address = with_route([](Route& r) { r.address = Address("TCP://sql01:4022"); });
    auto const first_mirror = with_route([](Route& r) { r.mirror_address = Address("TCP://sql02:4022"); });
    auto const loop = sent_to_own_address(route_kind("named-network")).apply;
    return {
        sequence(at.named_hop, "host", "a route's host", first_address,
                 with_route([](Route& r) { r.address = Address("TCP://sql02:4022"); })),
        sequence(at.named_hop, "port", "a route's port", first_address,
                 with_route([](Route& r) { r.address = Address("TCP://sql01:4023"); })),
        sequence(at.remote_identified_hop, "no-mirror", "whether a route has a mirror", unchanged,
                 first_mirror),
        sequence(at.mirrored_hop, "mirror", "a route's mirror address", first_mirror,
                 with_route([](Route& r) { r.mirror_address = Address("TCP://sql03:4022"); })),
        sequence(at.transport_hop, "address-in-name", "the address in the service name", unchanged,
                 [](MutableCase& d) {
                     d.replace_address(Address::that_begins(d.service().text()).value(),
                                       Address("TCP://sql02:4022"));
                 }),
        sequence(at.incoming_hop, "forwarding", "the forwarding setting", unchanged, forwarding_off().apply),
        // SCOPE-1 and SCOPE-2 both name the table of msdb.
        sequence(at.incoming_hop, "direction", "whether the message comes from msdb or from outside",
                 unchanged,
                 [](MutableCase& d) {
                     d.scenario.message.origin_database = "msdb";
                     d.permitted = {d.hop_to(d.table().front())};
                     d.replace(Rule::scope_2, Rule::scope_1);
                     d.replace(Rule::forward_2, Rule::send_1);
                 }),
        sequence(at.catch_all_hop, "searched-broker", "whether the searched database has an enabled broker",
                 unchanged,
                 [](MutableCase& d) {
                     d.scenario.searched().broker = Broker::disabled;
                     d.permitted = {d.is_outgoing() ? Outcome(Delay{}) : Outcome(Drop{})};
                     d.rules = {d.is_outgoing() ? Rule::enabled_2 : Rule::enabled_3};
                 }),
        sequence(at.incoming_delivery, "own-address", "the instance's address", loop,
                 [](MutableCase& d) {
                     d.scenario.addresses = {Address("TCP://sql02:4022")};
                     leave_instance(d);
                 }),
        sequence(
            at.incoming_delivery, "route-after-loop", "a route in msdb, which a loop reaches",
            [=](MutableCase& d) {
                loop(d);
                d.scenario.message_forwarding = MessageForwarding::enabled;
            },
            [](MutableCase& d) {
                Address const next_hop("TCP://sql02:4022");
                d.scenario.database("msdb").routes.front().address = next_hop;
                d.permitted = {Forward{next_hop}};
                d.rules = {Rule::scope_1, Rule::match_2, Rule::choose_3, Rule::loop_1,
                           Rule::scope_2, Rule::match_5, Rule::forward_2};
            }),
        // REPLY-2: a message from the initiator is matched.
        sequence(
            at.reply, "sent-by", "the side that sends the message",
            [](MutableCase& d) {
                add_detour(d);
                d.scenario.message_forwarding = MessageForwarding::enabled;
            },
            [](MutableCase& d) {
                d.scenario.message.sent_by = SentBy::initiator;
                d.permitted = {d.hop_to(detour_of(d))};
                d.rules = {Rule::scope_2, Rule::match_2, Rule::choose_3, Rule::forward_2};
            }),
    };
}

// Mirrored routes for another service and another identifier have the address of the chosen route.
ValueProbe shared_address_sequence(RulePath const& path, Placement placement) {
    auto const twin = [](MutableCase const& test_case) {
        auto route = decoy_route(test_case, route_kind("mirrored"), "same-address");
        route.address = test_case.table().front().address;
        route.remote_service_name = with_other_ending(test_case.service());
        return route;
    };
    return sequence(
        path, fmt::format("shared-address-{}", id(placement)),
        "the target service, whose routes share an address",
        [=](MutableCase& d) {
            auto other = twin(d);
            other.remote_service_name = d.service();
            other.broker_instance = near_misses(other.broker_instance.value()).front().value;
            other.mirror_address = Address("TCP://sql02:4022");
            add_routes(d.scenario.searched(), {twin(d), other}, placement);
        },
        [=](MutableCase& d) {
            d.permitted = {d.hop_to(twin(d))};
            d.scenario.message.to_service_name = with_other_ending(d.service());
            d.replace(Rule::match_2, d.identifier() ? Rule::match_1 : Rule::match_3);
            d.replace(Rule::choose_3, Rule::choose_1);
        });
}

// ---- A rival route that wins for a minute

// `add_rival` adds the route with the given lifetime, and sets the outcome. `prepare` keeps the outcome.
ValueProbe expiry_sequence(RulePath const& path, std::string const& topic, Edit const& prepare,
                           std::function<void(MutableCase&, UtcTime)> const& add_rival) {
    auto const before = [=](MutableCase& test_case) {
        prepare(test_case);
        add_rival(test_case, test_case.fix_now().after_seconds(60));
    };
    auto probe = sequence(path, topic, "now, which passes a lifetime", before, unchanged);
    probe.transformations[1].apply = [=](MutableCase& test_case) {
        auto earlier = test_case;
        before(earlier);
        prepare(test_case);
        test_case.scenario = earlier.scenario;
        test_case.scenario.now = earlier.fix_now().after_seconds(120);
        test_case.rules.insert(Rule::expiry_1);
    };
    return probe;
}

// The route of the golden case expires much later. The rival beats it, or ties with it at CHOOSE-3.
ValueProbe earlier_lifetime_sequence(RulePath const& path, RouteKind const& kind, Placement placement) {
    return expiry_sequence(path, fmt::format("earlier-lifetime-{}", id(placement)),
                           future_lifetimes(Expires::late).apply, [=](MutableCase& d, UtcTime lifetime) {
                               auto rival = decoy_route(d, kind, "expiring");
                               rival.lifetime = lifetime;
                               if (!d.has(Rule::match_2)) d.permitted.clear();
                               d.permitted.push_back(d.hop_to(rival));
                               d.replace(Rule::match_5, Rule::match_2);
                               if (rival.mirror_address) d.replace(Rule::choose_3, Rule::choose_1);
                               add_routes(d.scenario.searched(), {rival}, placement);
                           });
}

ValueProbes rival_sequences() {
    auto const& at = rule_paths();
    ValueProbes probes = {expiry_sequence(
        at.incoming_hop, "lifetime-after-loop", sent_to_own_address(route_kind("named-network")).apply,
        [](MutableCase& d, UtcTime lifetime) {
            auto& rival = d.scenario.database("msdb").routes.emplace_back(detour_route(d));
            rival.lifetime = lifetime;
            d.permitted = {Forward{rival.address}};
            d.rules.erase(Rule::match_5);
        })};
    for (auto const placement : {Placement::first, Placement::last})
        probes.insert(probes.end(),
                      {earlier_lifetime_sequence(at.catch_all_hop, route_kind("named-network"), placement),
                       earlier_lifetime_sequence(at.named_hop, route_kind("named-network"), placement),
                       earlier_lifetime_sequence(at.remote_identified_hop, route_kind("mirrored"), placement),
                       shared_address_sequence(at.named_hop, placement),
                       shared_address_sequence(at.remote_identified_hop, placement)});
    return probes;
}

// ---- The destination

DatabaseParts& spare_of(MutableCase& test_case) { return test_case.scenario.database("Spare"); }

DatabaseParts& destination_database(MutableCase& test_case) {
    return test_case.scenario.database(std::get<Deliver>(test_case.permitted.front()).database);
}

// CHOOSE-2 takes the LOCAL route as soon as the database Spare offers the service.
ValueProbe offer_sequence(std::string const& topic, std::string const& what, Edit const& prepare) {
    return sequence(rule_paths().hop_instead_of_local, topic, what, prepare, [](MutableCase& test_case) {
        spare_of(test_case).broker = Broker::enabled;
        spare_of(test_case).services = {test_case.service()};
        test_case.permitted = {Deliver{"Spare"}};
        test_case.rules = {test_case.scope_rule(), Rule::match_5, Rule::choose_2, Rule::locate_3};
    });
}

// The database Spare takes the place of the destination.
ValueProbe takeover_sequence(RulePath const& path, std::string const& topic, std::string const& what,
                             Edit const& take_over) {
    auto const add_spare = [](MutableCase& test_case) {
        auto const identifier = unused_identifier(test_case.scenario);
        spare_of(test_case).service_broker_guid = identifier;
        if (test_case.has(Rule::locate_1)) spare_of(test_case).services = {test_case.service()};
    };
    return sequence(path, topic, what, add_spare, [take_over](MutableCase& test_case) {
        take_over(test_case);
        test_case.permitted = {Deliver{"Spare"}};
    });
}

ValueProbes destination_sequences() {
    auto const& at = rule_paths();
    auto const swap_guids = [](MutableCase& d) {
        std::swap(destination_database(d).service_broker_guid, spare_of(d).service_broker_guid);
    };
    return {
        offer_sequence("database-added", "whether a database exists", unchanged),
        offer_sequence("service-added", "whether a service exists",
                       [](MutableCase& d) { spare_of(d).services.clear(); }),
        offer_sequence("service-renamed", "the name of a database's service",
                       [](MutableCase& d) { spare_of(d).services = {with_other_ending(d.service())}; }),
        offer_sequence("destination-broker", "whether the destination has an enabled broker",
                       [](MutableCase& d) {
                           spare_of(d).broker = Broker::disabled;
                           spare_of(d).services = {d.service()};
                       }),
        takeover_sequence(
            at.delivery_to_any, "service-moved", "the database that has the service",
            [](MutableCase& d) { std::swap(destination_database(d).services, spare_of(d).services); }),
        takeover_sequence(at.delivery_by_identifier, "guid-moved", "the database that has the identifier",
                          swap_guids),
        takeover_sequence(at.reply, "guid-moved", "the database that has the identifier", swap_guids),
        takeover_sequence(
            at.delivery_by_identifier, "destination-identifier", "the conversation's identifier",
            [](MutableCase& d) { d.scenario.message.to_broker_instance = spare_of(d).service_broker_guid; }),
        sequence(at.delivery_to_any, "database-renamed", "the name of the destination", unchanged,
                 [](MutableCase& d) { d.rename_database(destination_database(d).name, "Renamed"); }),
    };
}

}  // namespace

ValueProbes sequence_probes() {
    ValueProbes probes;
    // datetime cannot hold the first times, so their cases are optional.
    for (auto const& part :
         {time_sequences("", {501, 502, 503, 504}), time_sequences("-datetime", {510, 520, 530, 540}),
          matching_sequences(), hop_sequences(), rival_sequences(), destination_sequences()})
        std::ranges::copy(part, std::back_inserter(probes));
    return probes;
}

}  // namespace ssbroute::conformance::derivation
