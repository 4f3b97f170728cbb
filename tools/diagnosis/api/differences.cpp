#include "diagnosis/api/differences.hpp"

#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "diagnosis/lookup.hpp"
#include "formats/json/answer_json.hpp"
#include "formats/json/scenario_json.hpp"

namespace ssbroute::api {
namespace {

using diagnosis::StandsFor;
using formats::OrderedJson;

std::vector<diagnosis::Server> servers_to_compare(formats::Import const& import) {
    std::vector<diagnosis::Server> servers;
    servers.reserve(import.instances.size());
    for (auto const& one : import.instances) servers.push_back({one.name, one.instance, one.background});
    return servers;
}

std::string_view scope_id(StandsFor stands_for) {
    switch (stands_for) {
        case StandsFor::itself: return "itself";
        case StandsFor::any_other: return "any-other";
        case StandsFor::any_other_with_address: return "any-other-with-address";
        case StandsFor::any_other_with_own_address: return "any-other-with-own-address";
    }
    return "";
}

std::string_view sender_id(std::optional<SentBy> sent_by) {
    if (!sent_by) return "either";
    return *sent_by == SentBy::target ? "target" : "initiator";
}

OrderedJson write_identifiers(std::set<BrokerIdentifier> const& identifiers) {
    auto texts = OrderedJson::array();
    for (auto const& one : identifiers) texts.push_back(one.text());
    return texts;
}

OrderedJson write_difference(diagnosis::Difference const& one, diagnosis::EstateComparison const& result) {
    Profile const profile;
    OrderedJson value = {{"message", formats::write_message(one.witness)},
                         {"service", scope_id(one.service)},
                         {"identifier", scope_id(one.identifier)},
                         {"sent_by", sender_id(one.sent_by)},
                         {"first", formats::write_answer(one.first, profile)},
                         {"second", formats::write_answer(one.second, profile)}};
    if (auto const& identifier = one.witness.to_broker_instance;
        identifier && one.identifier == StandsFor::itself)
        if (auto const& owner = diagnosis::values_of(result.stand_ins, *identifier); !owner.empty())
            value["identifier_of"] = owner;
    for (auto const& change : one.identifier_changes)
        value["identifier_changes"].push_back({{"outcome", formats::write_outcome(change.outcome)},
                                               {"first", write_identifiers(change.first)},
                                               {"second", write_identifiers(change.second)}});
    return value;
}

}  // namespace

Expected<diagnosis::EstateComparison> compare_imports(formats::Import const& first,
                                                      formats::Import const& second, UtcTime now,
                                                      diagnosis::ComparisonOptions const& options) {
    return diagnosis::compare_estates(servers_to_compare(first), servers_to_compare(second), now, options);
}

OrderedJson write_differences(diagnosis::EstateComparison const& result) {
    OrderedJson value = {{"instances_only_in_first", result.servers_only_in_first},
                         {"instances_only_in_second", result.servers_only_in_second},
                         {"instances", OrderedJson::array()}};
    for (auto const& one : result.servers) {
        OrderedJson compared = OrderedJson::object();
        if (!one.name.empty()) compared["name"] = one.name;
        compared["databases_only_in_first"] = one.comparison.databases_only_in_first;
        compared["databases_only_in_second"] = one.comparison.databases_only_in_second;
        compared["differences"] = OrderedJson::array();
        for (auto const& difference : one.comparison.differences)
            compared["differences"].push_back(write_difference(difference, result));
        for (auto const& [setting, first, second] : one.endpoint_changes)
            compared["endpoint_differences"].push_back(
                {{"setting", setting}, {"first", first}, {"second", second}});
        if (!one.not_compared.empty()) compared["not_compared"] = one.not_compared;
        value["instances"].push_back(std::move(compared));
    }
    for (auto const& one : result.assumptions) {
        auto assumption = formats::write_assumption(one.assumption);
        if (!one.server.empty()) assumption["instance"] = one.server;
        assumption["side"] = one.side == diagnosis::ComparedSide::first ? "first" : "second";
        value["assumptions"].push_back(std::move(assumption));
    }
    return value;
}

}  // namespace ssbroute::api
