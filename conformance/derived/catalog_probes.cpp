// Puts each value of the catalog where a rule reads it, and its lookalikes where they would change the
// outcome.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <utility>

#include "conformance/derived/contexts.hpp"
#include "conformance/derived/value_probes.hpp"
#include "conformance/generation/real_values.hpp"
#include "conformance/generation/substitution.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using generation::DatabaseParts;

// One value of a catalog entry, and the rest of the entry.
struct CatalogValue {
    generation::CatalogEntry const* entry;
    std::size_t number;

    [[nodiscard]] std::string const& value() const { return entry->values[number]; }
    [[nodiscard]] std::string const& next_value() const {
        return entry->values[(number + 1) % entry->values.size()];
    }
    [[nodiscard]] std::vector<std::string> lookalikes() const {
        auto others = entry->values;
        others.erase(others.begin() + static_cast<std::ptrdiff_t>(number));
        others.insert(others.end(), entry->decoys.begin(), entry->decoys.end());
        return others;
    }
    // If an index confuses two keys, either the first or the last entry wins.
    [[nodiscard]] Placement placement() const { return number % 2 == 0 ? Placement::first : Placement::last; }
};

// A JSON string in ASCII, which shows invisible characters. The middle of a long value is left out.
std::string quoted_value(std::string const& value) {
    constexpr std::size_t longest = 72;
    constexpr std::size_t end_size = 25;
    auto const text = formats::Json(value).dump(-1, ' ', true);
    return text.size() <= longest ? text
                                  : text.substr(0, end_size) + "..." + text.substr(text.size() - end_size);
}

// How to try the values of a catalog.
struct Usage {
    std::string_view topic;
    // Has the placeholders {value}, {next} and {lookalikes}.
    std::string_view description;
    void (*apply)(MutableCase&, CatalogValue const&);
    std::optional<Rule> tested_rule = std::nullopt;
};

ValueProbe probe_for(generation::ValueCatalog const& catalog, Usage const& usage,
                     std::vector<RulePath const*> where) {
    ValueProbe probe{std::move(where)};
    for (auto const& entry : catalog)
        for (CatalogValue pick{&entry, 0}; pick.number < entry.values.size(); ++pick.number) {
            auto others = pick.lookalikes();
            std::ranges::transform(others, others.begin(), quoted_value);
            probe.add(
                fmt::format("{}-{}.{}", usage.topic, entry.id, pick.number + 1),
                fmt::format(fmt::runtime(usage.description), fmt::arg("value", quoted_value(pick.value())),
                            fmt::arg("next", quoted_value(pick.next_value())),
                            fmt::arg("lookalikes", fmt::to_string(fmt::join(others, " or ")))),
                [apply = usage.apply, pick](MutableCase& test_case) { apply(test_case, pick); },
                usage.tested_rule);
        }
    return probe;
}

// A route that beats the chosen one, or ties with it. MATCH-1 can be beaten only at CHOOSE-1.
Route rival_route(MutableCase const& test_case, std::string_view label) {
    return decoy_route(test_case, route_kind(test_case.has(Rule::match_1) ? "mirrored" : "named-network"),
                       label);
}

// REPLY-1 skips the table. The route shows whether an implementation recognized the reply.
void guard_reply(MutableCase& test_case) {
    if (test_case.has(Rule::reply_1))
        add_routes(test_case.scenario.searched(), {rival_route(test_case, "not-for-replies")},
                   Placement::last);
}

// A copy of the mirrored route that has no mirror, and so loses at CHOOSE-1.
void add_outranked_route(MutableCase& test_case, Address const& address, Placement placement) {
    auto route = test_case.table().front();
    route.address = address;
    route.mirror_address.reset();
    add_routes(test_case.scenario.searched(), {std::move(route)}, placement);
}

// ---- Service names

void use_service_name(MutableCase& test_case, CatalogValue const& pick) {
    auto& scenario = test_case.scenario;
    generation::rename_service(scenario, test_case.service(), ServiceName(pick.value()));
    guard_reply(test_case);
    for (auto const& text : pick.lookalikes()) {
        ServiceName const lookalike(text);
        auto route = rival_route(test_case, "lookalike");
        route.remote_service_name = lookalike;
        add_routes(scenario.searched(), {std::move(route)}, pick.placement());
        for (auto& database : scenario.databases) insert(database.services, lookalike, pick.placement());
        // The first pending request would change the outcome under pending-request-for.
        if (!scenario.pending_route_requests.empty())
            insert(scenario.pending_route_requests, lookalike, pick.placement());
    }
}

void use_remote_service_name(MutableCase& test_case, CatalogValue const& pick) {
    use_service_name(test_case, pick);
    for (auto& database : test_case.scenario.databases) database.services.clear();
}

void use_false_address(MutableCase& test_case, CatalogValue const& pick) {
    generation::rename_service(test_case.scenario, test_case.service(), ServiceName(pick.value()));
}

// An index may join two columns with a separator. These rows have the same key as the ones that the message
// looks for, although their columns differ.
void add_rows_with_joined_keys(MutableCase& test_case, std::string const& separator) {
    auto& scenario = test_case.scenario;
    auto const tail = test_case.service();
    generation::rename_service(scenario, tail, ServiceName("EU" + separator + tail.text()));
    auto route = rival_route(test_case, "joined");
    route.remote_service_name = tail;
    auto const neighbor = scenario.searched().name + separator + "EU";
    scenario.databases.push_back({neighbor, std::nullopt, Broker::enabled, {tail}, {route}});
    if (!test_case.identifier()) return;
    auto const& name = test_case.service().text();
    auto const& identifier = test_case.identifier()->text();
    for (auto const& joined : {name + separator + identifier, identifier + separator + name}) {
        route.remote_service_name = ServiceName(joined);
        add_routes(scenario.searched(), {route}, Placement::first);
    }
}

ValueProbe joined_key_probe(std::vector<RulePath const*> where) {
    ValueProbe probe{std::move(where), {}, Contexts::all};
    for (std::string const separator :
         {"", "|", ":", "/", ".", "-", "_", ",", ";", "#", "@", " ", "\t", "::"})
        probe.add(
            fmt::format("service-joined-key.{}", probe.transformations.size() + 1),
            fmt::format("other rows have the same key if columns are joined with {}",
                        quoted_value(separator)),
            [separator](MutableCase& test_case) { add_rows_with_joined_keys(test_case, separator); },
            Rule::name_1);
    return probe;
}

// ---- Identifiers

// The conversation's identifier, or else that of the matching route.
BrokerIdentifier deciding_identifier(MutableCase const& test_case) {
    return test_case.identifier() ? *test_case.identifier()
                                  : test_case.candidates().front().broker_instance.value();
}

void use_identifier(MutableCase& test_case, CatalogValue const& pick) {
    auto& scenario = test_case.scenario;
    generation::for_each_identifier(scenario,
                                    [old = deciding_identifier(test_case), &pick](BrokerIdentifier& one) {
                                        if (one == old) one = BrokerIdentifier(pick.value());
                                    });
    guard_reply(test_case);
    // REPLY-2. Taking a rival for the addressed database would make this a reply.
    if (!test_case.is_outgoing() && generation::identified(scenario) == nullptr)
        scenario.message.sent_by = SentBy::target;
    for (auto const& text : pick.lookalikes()) {
        BrokerIdentifier const lookalike(text);
        if (test_case.identifier()) {
            auto route = decoy_route(test_case, route_kind("mirrored"), "lookalike");
            route.broker_instance = lookalike;
            add_routes(scenario.searched(), {std::move(route)}, pick.placement());
        }
        if (lookalike.is_guid())
            add_database(test_case, {"Rival", lookalike, Broker::enabled, {test_case.service()}},
                         pick.placement());
    }
}

// The spellings alternate, so that each comparison has both.
void use_guid_spellings(MutableCase& test_case, CatalogValue const& pick) {
    // MATCH-3 must not take this route for one with another identifier.
    if (test_case.has(Rule::choose_1))
        add_outranked_route(test_case, Address("TCP://outranked.example:4022"), pick.placement());
    bool is_first = false;
    generation::for_each_identifier(test_case.scenario,
                                    [&, old = deciding_identifier(test_case)](BrokerIdentifier& one) {
                                        if (one != old) return;
                                        is_first = !is_first;
                                        one = BrokerIdentifier(is_first ? pick.value() : pick.next_value());
                                    });
    guard_reply(test_case);
}

// ---- Addresses

// The addresses in the permitted outcomes.
std::vector<Address> hops_of(MutableCase test_case) {
    test_case.contested.clear();
    test_case.pinned_contested.clear();
    std::vector<Address> hops;
    test_case.change_hops([&](Address const& address) {
        if (std::ranges::find(hops, address) == hops.end()) hops.push_back(address);
    });
    return hops;
}

// A mirror or a second route gets the next value. The other lookalikes are own addresses, which must not
// cause a loop.
void use_address(MutableCase& test_case, CatalogValue const& pick) {
    auto const hops = hops_of(test_case);
    test_case.replace_address(hops.front(), Address(pick.value()));
    if (hops.size() > 1) test_case.replace_address(hops.back(), Address(pick.next_value()));
    for (auto const& text : pick.lookalikes())
        if (hops.size() == 1 || text != pick.next_value()) test_case.scenario.addresses.emplace_back(text);
    // CHOOSE-0 must not merge the mirrored route into this one.
    if (test_case.has(Rule::choose_1))
        add_outranked_route(test_case, Address(pick.next_value()), pick.placement());
}

// With a TRANSPORT route, the spelling is the whole service name.
void use_address_spelling(MutableCase& test_case, CatalogValue const& pick) {
    test_case.replace_address(hops_of(test_case).back(), Address(pick.value()));
    if (test_case.has(Rule::transport_1))
        generation::rename_service(test_case.scenario, test_case.service(), ServiceName(pick.value()));
}

void loop_through(MutableCase& test_case, std::string const& in_route, std::string const& own) {
    sent_to_own_address(route_kind("named-network")).apply(test_case);
    test_case.scenario.searched().routes.front().address = Address(in_route);
    test_case.scenario.addresses = {Address(own)};
}

void loop_through_address(MutableCase& test_case, CatalogValue const& pick) {
    loop_through(test_case, pick.value(), pick.value());
}

void loop_through_spellings(MutableCase& test_case, CatalogValue const& pick) {
    loop_through(test_case, pick.value(), pick.next_value());
}

// ---- Times

// The value is `now`. The chosen route expires at the next time, and a rival expired at the previous one.
void use_time(MutableCase& test_case, CatalogValue const& pick) {
    auto& scenario = test_case.scenario;
    auto const& texts = pick.entry->values;
    scenario.now = generation::spell_time(scenario, pick.value());
    if (test_case.identifier()) scenario.message.conversation_begun_at = scenario.now;
    if (pick.number + 1 < texts.size())
        scenario.searched().routes.front().lifetime =
            generation::spell_time(scenario, texts[pick.number + 1]);
    if (pick.number == 0) return;
    auto rival = rival_route(test_case, "expired");
    rival.lifetime = generation::spell_time(scenario, texts[pick.number - 1]);
    add_routes(scenario.searched(), {std::move(rival)}, pick.placement());
    test_case.rules.insert(Rule::expiry_1);
}

// ---- Names of databases and routes

// The value names the destination or else the sender. The lookalikes have a route that must not be used.
void use_database_name(MutableCase& test_case, CatalogValue const& pick) {
    auto others = pick.lookalikes();
    if (auto const* delivery = std::get_if<Deliver>(&test_case.permitted.front()))
        test_case.rename_database(delivery->database, pick.value());
    else if (test_case.is_outgoing())
        test_case.rename_database(test_case.scenario.searched().name, pick.value());
    else
        others.push_back(pick.value());
    guard_reply(test_case);
    // LOCATE-1 and LOCATE-2 do not search other databases.
    auto const services = test_case.has(Rule::locate_1) || test_case.has(Rule::locate_2)
                              ? std::vector{test_case.service()}
                              : std::vector<ServiceName>();
    for (auto const& name : others)
        add_database(
            test_case,
            {name, std::nullopt, Broker::enabled, services, {rival_route(test_case, "out-of-scope")}},
            pick.placement());
}

// The lookalikes name routes for another service.
void use_route_name(MutableCase& test_case, CatalogValue const& pick) {
    auto& sender = test_case.scenario.searched();
    sender.routes.front().name = pick.value();
    for (auto const& name : pick.lookalikes()) {
        auto route = rival_route(test_case, "unrelated");
        route.name = name;
        route.remote_service_name = ServiceName("Unrelated");
        add_routes(sender, {std::move(route)}, pick.placement());
    }
}

// ALTER ROUTE can change every column of the default route, so its name says nothing about it.
ValueProbes altered_default_route_probes() {
    static constexpr auto name = "AutoCreatedLocal";
    auto const& at = rule_paths();
    ValueProbe chosen{{&at.catch_all_hop, &at.named_hop, &at.remote_identified_hop, &at.mirrored_hop,
                       &at.transport_hop, &at.request, &at.delivery_by_route_identifier},
                      {},
                      Contexts::all};
    chosen.add("route-altered-default.chosen", "the route is named AutoCreatedLocal",
               [](MutableCase& test_case) { test_case.scenario.searched().routes.front().name = name; });

    auto const add_default = [](MutableCase& test_case) -> Route& {
        auto& routes = test_case.scenario.searched().routes;
        routes.front().name = "Remote";
        return routes.emplace_back(Route{.name = name, .address = Address("LOCAL")});
    };
    ValueProbe ignored{{&at.hop_past_the_service}, {}, Contexts::all};
    ignored.add("route-altered-default.unrelated", "AutoCreatedLocal is a route for another service",
                [=](MutableCase& test_case) {
                    add_default(test_case).remote_service_name = ServiceName("Unrelated");
                });
    ignored.add(
        "route-altered-default.expired", "AutoCreatedLocal has expired",
        [=](MutableCase& test_case) {
            auto const now = test_case.fix_now();
            add_default(test_case).lifetime = now.after_seconds(-3600);
            test_case.rules.insert(Rule::expiry_1);
        },
        Rule::expiry_1);
    return {chosen, ignored};
}

}  // namespace

ValueProbes catalog_probes() {
    using namespace generation;
    auto const& at = rule_paths();
    Usage const identifier{"identifier", "the identifier is {value}, not {lookalikes}", use_identifier};
    ValueProbes probes = {
        probe_for(similar_service_names(),
                  {"service", "the service is {value}, not {lookalikes}", use_service_name, Rule::name_1},
                  {&at.outgoing_delivery, &at.hop_instead_of_local, &at.named_hop, &at.remote_identified_hop,
                   &at.no_match, &at.reply, &at.request_while_others_pending, &at.hop_while_pending}),
        probe_for(long_service_names(),
                  {"service-remote", "the service is {value}, not {lookalikes}", use_remote_service_name,
                   Rule::name_1},
                  {&at.named_hop, &at.remote_identified_hop, &at.request_while_others_pending}),
        joined_key_probe({&at.catch_all_hop, &at.delivery_to_any}),
        probe_for(similar_guids(), identifier,
                  {&at.remote_identified_hop, &at.remote_catch_all_hop, &at.unknown_identifier,
                   &at.delivery_by_identifier, &at.delivery_by_route_identifier, &at.delivery_without_route,
                   &at.reply}),
        probe_for(similar_identifier_texts(), {"identifier-text", identifier.description, use_identifier},
                  {&at.remote_identified_hop, &at.remote_catch_all_hop, &at.unknown_identifier}),
        probe_for(guid_spellings(),
                  {"identifier-spelling", "the identifier is spelled {value} and {next}", use_guid_spellings},
                  {&at.remote_identified_hop, &at.mirrored_hop, &at.delivery_by_identifier,
                   &at.delivery_by_route_identifier, &at.reply}),
        probe_for(similar_network_addresses(),
                  {"address", "the address is {value}, not {lookalikes}", use_address},
                  {&at.outgoing_hop, &at.incoming_hop, &at.mirrored_hop, &at.balanced_hop,
                   &at.outgoing_transport_hop}),
        probe_for(similar_network_addresses(),
                  {"address-own", "the message is sent to the instance's own address {value}",
                   loop_through_address, Rule::loop_1},
                  {&at.incoming_delivery}),
        probe_for(address_spellings(),
                  {"address-spelling", "the address is spelled {value}", use_address_spelling},
                  {&at.catch_all_hop, &at.mirrored_hop, &at.transport_hop}),
        probe_for(address_spellings(),
                  {"address-own-spelling",
                   "the message is sent to {value}, and the instance has the address {next}",
                   loop_through_spellings, Rule::loop_1},
                  {&at.incoming_delivery}),
        probe_for(false_addresses(), {"transport", "the service is {value}", use_false_address},
                  {&at.transport_without_address}),
        probe_for(
            ascending_times(),
            {"time", "the time is {value}, and routes expire at {lookalikes}", use_time, Rule::expiry_1},
            {&at.delivery_to_any, &at.remote_identified_hop}),
        probe_for(similar_object_names(),
                  {"database", "a database is named {value}, not {lookalikes}", use_database_name},
                  {&at.outgoing_hop, &at.incoming_hop, &at.delivery_to_any, &at.delivery_to_sender,
                   &at.delivery_by_identifier, &at.reply}),
        probe_for(similar_object_names(),
                  {"route", "the route is named {value}, not {lookalikes}", use_route_name},
                  {&at.named_hop, &at.delivery_to_any}),
    };
    std::ranges::move(altered_default_route_probes(), std::back_inserter(probes));
    return probes;
}

}  // namespace ssbroute::conformance::derivation
