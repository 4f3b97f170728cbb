// Long lists, in which the entry that decides the outcome is first, last or at a page boundary.
#include <fmt/format.h>
#include <utility>

#include "conformance/derived/contexts.hpp"
#include "conformance/derived/outcome_preserving_changes.hpp"
#include "conformance/derived/value_probes.hpp"
#include "conformance/generation/padding.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using generation::DatabaseParts;
using generation::Padding;
using generation::ScenarioList;

// ---- Unrelated entries. The outcomes follow from the laws UNRELATED, BYSTANDER and ARRIVAL.

struct LongList {
    ScenarioList list;
    std::string_view id;
    std::string_view noun;
    std::size_t longest;
};

constexpr LongList long_table{ScenarioList::routes, "routes", "routes", 1100};
constexpr LongList many_databases{ScenarioList::databases, "databases", "databases", 300};
constexpr LongList many_services{ScenarioList::services, "services", "services", 300};
constexpr LongList many_requests{ScenarioList::pending_requests, "requests", "pending requests", 150};
constexpr LongList many_addresses{ScenarioList::own_addresses, "addresses", "own addresses", 150};

// Makes the deciding entry the first of its list, so that the padding alone determines its position.
void prepare_list(MutableCase& test_case, ScenarioList list) {
    if (list == ScenarioList::own_addresses)
        sent_to_own_address(route_kind("named-network")).apply(test_case);
    if (list != ScenarioList::databases) return;
    auto const* delivery = std::get_if<Deliver>(&test_case.permitted.front());
    auto const name = delivery != nullptr ? delivery->database : test_case.scenario.searched().name;
    auto& databases = test_case.scenario.databases;
    std::stable_partition(databases.begin(), databases.end(),
                          [&](DatabaseParts const& one) { return one.name == name; });
}

void add_padding(ValueProbe& probe, LongList const& list, std::size_t before, std::size_t after) {
    probe.add(fmt::format("size-{}.{}-{}", list.id, before, after),
              fmt::format("there are {} unrelated {} before the deciding one and {} after it", before,
                          list.noun, after),
              [padding = Padding{list.list, before, after}](MutableCase& test_case) {
                  prepare_list(test_case, padding.list);
                  padding.apply(test_case.scenario);
              });
}

ValueProbe at_both_ends(LongList const& list, std::vector<RulePath const*> where) {
    ValueProbe probe{std::move(where)};
    add_padding(probe, list, list.longest, 0);
    add_padding(probe, list, 0, list.longest);
    return probe;
}

// The deciding entry ends a full page, or is alone on the last page.
ValueProbe at_page_boundaries(LongList const& list, RulePath const& path) {
    ValueProbe probe{{&path}};
    for (auto const size : generation::round_sizes) {
        if (size > list.longest) break;
        add_padding(probe, list, size - 1, 3);
        add_padding(probe, list, size, 0);
    }
    return probe;
}

// An implementation may switch to an index above some size, and that code must apply the rules too.
ValueProbe with_decoys(LongList const& list, std::vector<Transformation> const& changes,
                       std::vector<RulePath const*> where) {
    constexpr std::size_t half = 140;
    ValueProbe probe{std::move(where)};
    probe.add(fmt::format("size-{}.with-decoys", list.id),
              fmt::format("there are decoys among {} unrelated {}", 2 * half, list.noun),
              [changes, padding = Padding{list.list, half, half}](MutableCase& test_case) {
                  for (auto const& change : changes)
                      if (change.applies(test_case)) change.apply(test_case);
                  padding.apply(test_case.scenario);
              });
    probe.transformations.push_back(without_braces(probe.transformations.front()));
    return probe;
}

// ---- Entries for the target service, which share one bucket of an index

constexpr std::size_t bucket_size = 130;
// More than the bits of a mask.
constexpr std::size_t choice_count = 70;

// Copies the chosen route to other addresses.
std::vector<Route> copies_of_route(MutableCase const& test_case, std::size_t count) {
    std::vector<Route> copies(count, test_case.table().front());
    for (std::size_t i = 0; i < count; ++i) {
        copies[i].name = fmt::format("copy{:03}", i + 1);
        copies[i].address = Address(fmt::format("TCP://{}:4022", copies[i].name));
        copies[i].mirror_address.reset();
    }
    return copies;
}

void add_many_expired_routes(MutableCase& test_case, Placement placement) {
    auto const now = test_case.fix_now();
    auto copies = copies_of_route(test_case, bucket_size);
    for (auto& copy : copies) copy.lifetime = now.after_seconds(-3600);
    add_routes(test_case.scenario.searched(), std::move(copies), placement);
    test_case.rules.insert(Rule::expiry_1);
}

void add_many_identified_routes(MutableCase& test_case, Placement placement) {
    auto copies = copies_of_route(test_case, bucket_size);
    for (std::size_t i = 0; i < copies.size(); ++i) {
        copies[i].remote_service_name = test_case.service();
        copies[i].broker_instance = generation::numbered_guid(i);
    }
    add_routes(test_case.scenario.searched(), std::move(copies), placement);
}

// CHOOSE-1 and CHOOSE-2 come before CHOOSE-3.
void add_many_outranked_routes(MutableCase& test_case, Placement placement) {
    add_routes(test_case.scenario.searched(), copies_of_route(test_case, bucket_size), placement);
}

// PAIR: routes that tie all permit their outcome.
void add_many_balanced_routes(MutableCase& test_case, Placement placement) {
    auto copies = copies_of_route(test_case, choice_count);
    for (auto const& copy : copies) test_case.permitted.push_back(test_case.hop_to(copy));
    add_routes(test_case.scenario.searched(), std::move(copies), placement);
}

void add_tenants(MutableCase& test_case, std::size_t count, Broker broker, Placement placement) {
    for (std::size_t i = 1; i <= count; ++i)
        insert(
            test_case.scenario.databases,
            DatabaseParts{
                fmt::format("Tenant{:03}", i), generation::numbered_guid(i), broker, {test_case.service()}},
            placement);
}

// LOCATE-1 and LOCATE-2 do not search other databases.
void add_many_rival_databases(MutableCase& test_case, Placement placement) {
    add_tenants(test_case, bucket_size, Broker::enabled, placement);
}

void add_many_disabled_databases(MutableCase& test_case, Placement placement) {
    add_tenants(test_case, bucket_size, Broker::disabled, placement);
}

// BYSTANDER: each database with the service is permitted.
void add_many_providers(MutableCase& test_case, Placement placement) {
    add_tenants(test_case, choice_count, Broker::enabled, placement);
    for (auto const& database : test_case.scenario.databases)
        if (database.name.starts_with("Tenant")) test_case.permitted.emplace_back(Deliver{database.name});
}

ValueProbe large_bucket(std::string_view topic, std::string const& description,
                        void (*add)(MutableCase&, Placement), std::vector<RulePath const*> where) {
    ValueProbe probe{std::move(where)};
    for (auto const placement : {Placement::first, Placement::last})
        probe.add(fmt::format("size-{}.{}", topic, id(placement)), description,
                  [=](MutableCase& test_case) { add(test_case, placement); });
    return probe;
}

}  // namespace

ValueProbes size_probes() {
    auto const& at = rule_paths();
    auto const many = [](std::string_view what) { return fmt::format("{} {}", bucket_size, what); };
    auto const choices = [](std::string_view what) { return fmt::format("{} more {}", choice_count, what); };
    return {
        at_both_ends(long_table, {&at.named_hop, &at.remote_identified_hop, &at.catch_all_hop, &at.request}),
        at_page_boundaries(long_table, at.named_hop),
        with_decoys(
            long_table,
            {later_routes(Placement::first), outranked_routes(Placement::first),
             expired_routes(Placement::first), similar_routes(Placement::first),
             routes_with_other_identifiers(Placement::first), respelled_identifiers(Respelled::message)},
            {&at.named_hop, &at.remote_identified_hop, &at.any_identifier_hop, &at.mirrored_hop,
             &at.transport_hop, &at.request, &at.delivery_to_any, &at.delivery_without_route}),
        at_both_ends(many_databases, {&at.outgoing_hop, &at.incoming_hop, &at.delivery_to_any,
                                      &at.delivery_to_sender, &at.delivery_by_identifier, &at.reply}),
        at_page_boundaries(many_databases, at.delivery_to_any),
        with_decoys(many_databases,
                    {rival_databases(Placement::first), disabled_database(Placement::first),
                     similar_services(Placement::first), respelled_identifiers(Respelled::message)},
                    {&at.hop_instead_of_local, &at.delivery_to_any, &at.delivery_to_sender,
                     &at.delivery_by_identifier}),
        at_both_ends(many_services,
                     {&at.delivery_to_any, &at.delivery_to_sender, &at.delivery_without_route, &at.reply}),
        at_page_boundaries(many_services, at.delivery_to_any),
        with_decoys(many_services, {similar_services(Placement::first)}, {&at.hop_instead_of_local}),
        at_both_ends(many_requests, {&at.hop_while_pending, &at.request_while_others_pending}),
        at_page_boundaries(many_requests, at.hop_while_pending),
        at_both_ends(many_addresses, {&at.incoming_delivery}),
        at_page_boundaries(many_addresses, at.incoming_delivery),
        large_bucket("expired-routes", many("more routes for the service have expired"),
                     add_many_expired_routes, {&at.named_hop, &at.remote_identified_hop, &at.catch_all_hop}),
        large_bucket("other-identifiers", many("routes for the service have other identifiers"),
                     add_many_identified_routes, {&at.named_hop, &at.remote_identified_hop}),
        large_bucket("outranked-routes", many("matching routes have a lower priority"),
                     add_many_outranked_routes, {&at.mirrored_hop, &at.delivery_to_any}),
        large_bucket("balanced-routes", choices("routes match and have the same priority"),
                     add_many_balanced_routes, {&at.named_hop}),
        large_bucket("rival-databases", many("other databases have the service"), add_many_rival_databases,
                     {&at.delivery_to_sender, &at.delivery_by_identifier}),
        large_bucket("disabled-databases", many("databases with disabled brokers have the service"),
                     add_many_disabled_databases, {&at.delivery_to_any}),
        large_bucket("providers", choices("databases have the service"), add_many_providers,
                     {&at.delivery_to_any}),
    };
}

}  // namespace ssbroute::conformance::derivation
