#include "conformance/generation/simpler.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace ssbroute::generation {
namespace {

// Collects variations of one value.
template <typename Value>
class Variations {
public:
    explicit Variations(Value const& value) : value_(value) {}

    void add(std::function<void(Value&)> const& change) {
        variations_.push_back(value_);
        change(variations_.back());
    }
    void add_if(bool worthwhile, std::function<void(Value&)> const& change) {
        if (worthwhile) add(change);
    }
    std::vector<Value> take() && { return std::move(variations_); }

private:
    Value const& value_;
    std::vector<Value> variations_;
};

Address canonical_form(Address const& address) { return Address(address.canonical()); }

bool is_canonical(std::optional<Address> const& address) {
    return !address || address->text() == address->canonical();
}

BrokerIdentifier canonical_form(BrokerIdentifier const& identifier) {
    return BrokerIdentifier(identifier.canonical());
}

bool is_canonical(std::optional<BrokerIdentifier> const& identifier) {
    return !identifier || identifier->text() == identifier->canonical();
}

constexpr auto simplest_service = "Svc";

void simplify_database(Variations<ScenarioParts>& variations, DatabaseParts const& database,
                       std::size_t place) {
    variations.add_if(database.routes.size() > 1,
                      [=](ScenarioParts& it) { it.databases[place].routes.clear(); });
    for (std::size_t route = 0; route < database.routes.size(); ++route)
        variations.add([=](ScenarioParts& it) { erase_at(it.databases[place].routes, route); });
    for (std::size_t service = 0; service < database.services.size(); ++service)
        variations.add([=](ScenarioParts& it) { erase_at(it.databases[place].services, service); });
    variations.add_if(database.service_broker_guid.has_value(),
                      [=](ScenarioParts& it) { it.databases[place].service_broker_guid.reset(); });
    variations.add_if(database.broker == Broker::disabled,
                      [=](ScenarioParts& it) { it.databases[place].broker = Broker::enabled; });
}

// If a failure depends on which route is first, the first route can only be removed by moving another into
// its place.
void simplify_order(Variations<ScenarioParts>& variations, DatabaseParts const& database, std::size_t place) {
    for (std::size_t last = 2; last < database.routes.size(); ++last)
        variations.add([=](ScenarioParts& it) {
            auto& routes = it.databases[place].routes;
            routes.front() = routes[last];
            erase_at(routes, last);
        });
}

void simplify_message(Variations<ScenarioParts>& variations, Message const& message) {
    variations.add_if(message.conversation_begun_at.has_value(),
                      [](ScenarioParts& it) { it.message.conversation_begun_at.reset(); });
    variations.add_if(message.to_broker_instance.has_value(),
                      [](ScenarioParts& it) { it.message.to_broker_instance.reset(); });
    variations.add_if(message.sent_by == SentBy::target,
                      [](ScenarioParts& it) { it.message.sent_by = SentBy::initiator; });
    variations.add_if(message.origin_database.has_value(),
                      [](ScenarioParts& it) { it.message.origin_database.reset(); });
}

// Replaces one unusual spelling at a time with the canonical one.
void simplify_spelling(Variations<ScenarioParts>& variations, ScenarioParts const& parts) {
    variations.add_if(parts.message.to_service_name.text() != simplest_service, [](ScenarioParts& it) {
        rename_service(it, it.message.to_service_name, ServiceName(simplest_service));
    });
    variations.add_if(!parts.time_spellings.empty(), [](ScenarioParts& it) { it.time_spellings.clear(); });
    variations.add_if(!is_canonical(parts.message.to_broker_instance), [](ScenarioParts& it) {
        it.message.to_broker_instance = canonical_form(*it.message.to_broker_instance);
    });
    for (std::size_t i = 0; i < parts.addresses.size(); ++i)
        variations.add_if(!is_canonical(parts.addresses[i]),
                          [=](ScenarioParts& it) { it.addresses[i] = canonical_form(it.addresses[i]); });
    for (std::size_t i = 0; i < parts.databases.size(); ++i)
        variations.add_if(!is_canonical(parts.databases[i].service_broker_guid), [=](ScenarioParts& it) {
            it.databases[i].service_broker_guid = canonical_form(*it.databases[i].service_broker_guid);
        });
}

void simplify_routes(Variations<ScenarioParts>& variations, DatabaseParts const& database,
                     std::size_t place) {
    for (std::size_t i = 0; i < database.routes.size(); ++i)
        for (auto const& route : simpler(database.routes[i]))
            variations.add([&](ScenarioParts& it) { it.databases[place].routes[i] = route; });
}

}  // namespace

std::vector<Route> simpler(Route const& route) {
    Variations variations(route);
    variations.add_if(route.mirror_address.has_value(), [](Route& it) { it.mirror_address.reset(); });
    variations.add_if(route.lifetime.has_value(), [](Route& it) { it.lifetime.reset(); });
    variations.add_if(route.broker_instance.has_value(), [](Route& it) { it.broker_instance.reset(); });
    variations.add_if(route.remote_service_name.has_value(),
                      [](Route& it) { it.remote_service_name.reset(); });
    variations.add_if(!route.address.is_local(), [](Route& it) { it.address = Address("LOCAL"); });
    variations.add_if(!is_canonical(route.address),
                      [](Route& it) { it.address = canonical_form(it.address); });
    variations.add_if(!is_canonical(route.mirror_address),
                      [](Route& it) { it.mirror_address = canonical_form(*it.mirror_address); });
    variations.add_if(!is_canonical(route.broker_instance),
                      [](Route& it) { it.broker_instance = canonical_form(*it.broker_instance); });
    return std::move(variations).take();
}

std::vector<ScenarioParts> simpler(ScenarioParts const& parts, Shape const& shape) {
    Variations variations(parts);
    for (std::size_t i = 0; i < parts.databases.size(); ++i)
        variations.add([=](ScenarioParts& it) { erase_at(it.databases, i); });
    for (std::size_t i = 0; i < parts.databases.size(); ++i)
        simplify_database(variations, parts.databases[i], i);
    for (std::size_t i = 0; i < parts.databases.size(); ++i)
        simplify_order(variations, parts.databases[i], i);
    simplify_message(variations, parts.message);
    for (std::size_t i = 0; i < parts.addresses.size(); ++i)
        variations.add([=](ScenarioParts& it) { erase_at(it.addresses, i); });
    for (std::size_t i = 0; i < parts.pending_route_requests.size(); ++i)
        variations.add([=](ScenarioParts& it) { erase_at(it.pending_route_requests, i); });
    variations.add_if(parts.message_forwarding == MessageForwarding::enabled,
                      [](ScenarioParts& it) { it.message_forwarding = MessageForwarding::disabled; });
    for (std::size_t i = 0; i < parts.databases.size(); ++i)
        simplify_routes(variations, parts.databases[i], i);
    simplify_spelling(variations, parts);
    variations.add_if(parts.now.has_value(), [](ScenarioParts& it) { it.now.reset(); });

    auto candidates = std::move(variations).take();
    std::erase_if(candidates,
                  [&](ScenarioParts const& one) { return !one.build() || !has_shape(one, shape); });
    return candidates;
}

}  // namespace ssbroute::generation
