// A small router that follows the preferred readings. Wherever the rules leave a choice, it takes the first
// candidate.
#pragma once

#include <algorithm>
#include <optional>
#include <ssbroute/ssbroute.hpp>
#include <vector>

namespace example {

using namespace ssbroute;

struct Router {
    Scenario const& scenario;
    Database const* sender = nullptr;  // null for an incoming message
    std::optional<BrokerIdentifier> identifier;
    Instance const& instance = scenario.instance();
    ServiceName const& service = scenario.message().to_service_name;

    Outcome route() const {
        auto const& database = sender != nullptr ? *sender : instance.msdb();  // SCOPE-1, SCOPE-2
        if (database.broker == Broker::disabled) return undeliverable();       // ENABLED-2, ENABLED-3
        if (sender == nullptr && scenario.message().sent_by == SentBy::target && identifier &&
            instance.database_with_identifier(*identifier) != nullptr)
            return locate(identifier);  // REPLY-1

        auto table = database.routes.as_given();
        std::erase_if(table,
                      [&](Route const* one) { return one->lifetime && one->lifetime <= scenario.now(); });
        auto matched = match(table, service, identifier);                    // MATCH-1
        if (matched.empty()) matched = match(table, service, std::nullopt);  // MATCH-2
        if (auto const* any = first_for(table, service); matched.empty() && !identifier && any != nullptr)
            matched = match(table, service, any->broker_instance);  // MATCH-3
        if (matched.empty() && first_for(table, ServiceName(dynamic_routing_service)) != nullptr &&
            !instance.is_route_request_pending(service))
            return Delay{RouteRequest::made};                                     // MATCH-4
        if (matched.empty()) matched = match(table, std::nullopt, std::nullopt);  // MATCH-5
        if (!matched.empty()) return choose(matched);
        if (identifier && has_service()) return locate(identifier);  // MATCH-6
        return Delay{};                                              // MATCH-7
    }

    Outcome choose(std::vector<Route const*> const& matched) const {
        for (auto const* one : matched)
            if (one->mirror_address) return use(*one);  // CHOOSE-1
        for (auto const kind : {Address::Kind::local, Address::Kind::network, Address::Kind::transport})
            for (auto const* one : matched)
                if (one->address.kind() == kind && (kind != Address::Kind::local || has_service()))
                    return use(*one);  // CHOOSE-2, CHOOSE-3, CHOOSE-4
        return undeliverable();        // CHOOSE-5
    }

    Outcome use(Route const& chosen) const {
        auto const carried = identifier ? identifier : chosen.broker_instance;
        if (chosen.address.is_local()) return locate(carried);
        if (sender == nullptr && instance.message_forwarding() == MessageForwarding::disabled)
            return Drop{};  // FORWARD-1
        bool const is_transport = chosen.address.is_transport();
        auto const address = is_transport ? Address::that_begins(service.text()) : chosen.address;
        auto const mirror = is_transport ? std::nullopt : chosen.mirror_address;
        if (!address) return undeliverable();                     // TRANSPORT-2
        if (sender == nullptr) return Forward{*address, mirror};  // FORWARD-2
        if (instance.is_own_address(*address)) return Router{scenario, nullptr, carried}.route();  // LOOP-1
        return Send{*address, mirror};                                                             // SEND-1
    }

    Outcome locate(std::optional<BrokerIdentifier> const& wanted) const {
        if (!wanted && sender != nullptr && instance.has_service(*sender, service))
            return Deliver{sender->name};  // LOCATE-2
        for (auto const* database : instance.databases_with_service(service))
            if (!wanted || database->service_broker_guid == wanted)
                return Deliver{database->name};  // LOCATE-1, LOCATE-3
        return undeliverable();                  // LOCATE-4
    }

    Outcome undeliverable() const { return sender != nullptr ? Outcome(Delay{}) : Outcome(Drop{}); }
    bool has_service() const { return !instance.databases_with_service(service).empty(); }

    static std::vector<Route const*> match(std::vector<Route const*> table,
                                           std::optional<ServiceName> const& name,
                                           std::optional<BrokerIdentifier> const& broker) {
        std::erase_if(table, [&](Route const* one) {
            return one->remote_service_name != name || one->broker_instance != broker;
        });
        return table;
    }

    static Route const* first_for(std::vector<Route const*> const& table, ServiceName const& name) {
        auto const found = std::find_if(table.begin(), table.end(),
                                        [&](Route const* one) { return one->remote_service_name == name; });
        return found == table.end() ? nullptr : *found;
    }
};

}  // namespace example

inline ssbroute::Outcome my_router(ssbroute::Scenario const& scenario) {
    return example::Router{scenario, scenario.origin(), scenario.message().to_broker_instance}.route();
}
