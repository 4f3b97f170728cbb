// An absent member equals null and its default, the order of members has no meaning, and route_id and
// principal_id are ignored. A deserializer can get each of these wrong.
#include <initializer_list>
#include <iterator>
#include <utility>

#include "conformance/derived/value_probes.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using formats::OrderedJson;

// Sets the members that are absent.
void fill_in(OrderedJson& object, OrderedJson const& members) {
    for (auto const& member : members.items())
        if (!object.contains(member.key())) object[member.key()] = member.value();
}

void fill_in_nulls(OrderedJson& object, std::initializer_list<char const*> names) {
    for (auto const* name : names) object.emplace(name, nullptr);
}

void write_nulls(OrderedJson& scenario) {
    for (auto& database : scenario["instance"]["databases"]) {
        for (auto& route : database["routes"])
            fill_in_nulls(route, {"route_id", "principal_id", "remote_service_name", "broker_instance",
                                  "lifetime", "mirror_address"});
        if (database["routes"].empty()) database.erase("routes");
        fill_in_nulls(database, {"service_broker_guid", "is_broker_enabled", "services", "routes"});
    }
    fill_in_nulls(scenario["instance"],
                  {"is_message_forwarding_enabled", "addresses", "pending_route_requests"});
    fill_in_nulls(scenario["message"], {"sent_by", "to_broker_instance", "conversation_begun_at"});
    fill_in_nulls(scenario, {"now"});
}

void write_defaults(OrderedJson& scenario) {
    auto const none = OrderedJson::array();
    for (auto& database : scenario["instance"]["databases"])
        fill_in(database, {{"is_broker_enabled", true}, {"services", none}});
    fill_in(
        scenario["instance"],
        {{"is_message_forwarding_enabled", false}, {"addresses", none}, {"pending_route_requests", none}});
    fill_in(scenario["message"], {{"sent_by", "initiator"}});
}

void omit_defaults(OrderedJson& scenario) {
    for (auto& database : scenario["instance"]["databases"])
        if (database["routes"].empty()) database.erase("routes");
    if (scenario["message"]["origin_database"].is_null()) scenario["message"].erase("origin_database");
}

void reverse_members(OrderedJson& value) {
    if (!value.is_structured()) return;
    for (auto& element : value) reverse_members(element);
    if (value.is_array()) return;
    auto reversed_object = OrderedJson::object();
    for (auto member = value.rbegin(); member != value.rend(); ++member)
        reversed_object[member.key()] = *member;
    value = std::move(reversed_object);
}

// As on a server, each database numbers its own routes. Earlier rows have higher ids here.
void write_route_ids(OrderedJson& scenario) {
    for (auto& database : scenario["instance"]["databases"]) {
        auto number = database["routes"].size();
        for (auto& route : database["routes"]) {
            --number;
            fill_in(route, {{"route_id", 65536 + number}, {"principal_id", 5 + number}});
        }
    }
}

}  // namespace

ValueProbes json_probes() {
    auto const& at = rule_paths();
    ValueProbe probe{
        {&at.hop_instead_of_local, &at.remote_identified_hop, &at.transport_hop, &at.request, &at.no_match,
         &at.delivery_to_any, &at.delivery_by_route_identifier, &at.reply, &at.dropped_hop},
        {},
        Contexts::all};
    auto const add = [&](std::string const& id, std::string description, void (*rewrite)(OrderedJson&)) {
        probe.add("json-" + id + ".1", std::move(description),
                  [rewrite](MutableCase& test_case) { test_case.rewrite_json = rewrite; });
    };
    add("nulls", "optional members are null instead of absent", write_nulls);
    add("defaults", "optional members have their default value instead of being absent", write_defaults);
    add("omissions", "null members and empty lists are absent", omit_defaults);
    add("member-order", "the members of objects are in reverse order", reverse_members);
    add("route-ids", "routes have a route_id and a principal_id", write_route_ids);
    return {probe};
}

}  // namespace ssbroute::conformance::derivation
