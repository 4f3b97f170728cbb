#include "conformance/laws/renaming.hpp"

#include <cstddef>
#include <fmt/format.h>
#include <iterator>
#include <optional>
#include <set>
#include <utility>
#include <variant>
#include <vector>

#include "conformance/generation/drawing.hpp"
#include "conformance/laws/law_scenarios.hpp"
#include "model/match.hpp"

namespace ssbroute::conformance {
namespace {

// Numbers values in the order of their first appearance.
template <typename Value>
std::size_t number_in(std::map<Value, std::size_t>& numbers, Value const& value) {
    return numbers.try_emplace(value, numbers.size() + 1).first->second;
}

class Renamer {
public:
    OriginalNames run(generation::ScenarioParts& parts) {
        rename(parts.message.to_service_name);
        rename(parts.message.to_broker_instance);
        if (parts.message.origin_database) rename_database(*parts.message.origin_database);
        for (auto& address : parts.addresses) rename(address);
        for (auto& service : parts.pending_route_requests) rename(service);
        for (auto& database : parts.databases) {
            rename_database(database.name);
            rename(database.service_broker_guid);
            for (auto& service : database.services) rename(service);
            for (auto& route : database.routes) rename(route);
            number_routes(database.routes);
        }
        return originals_;
    }

private:
    template <typename Value>
    void rename(std::optional<Value>& value) {
        if (value) rename(*value);
    }

    // LOCAL and TRANSPORT are special only in the address column.
    void rename(Route& route) {
        rename(route.remote_service_name);
        rename(route.broker_instance);
        rename(route.mirror_address);
        if (route.address.is_network())
            rename(route.address);
        else
            route.address = Address(route.address.is_local() ? "LOCAL" : "TRANSPORT");
    }

    void rename(ServiceName& service) {
        if (service.text() == dynamic_routing_service) return;
        auto address = Address::that_begins(service.text());
        rename(address);
        service = ServiceName(fmt::format("{}Service{:03}", address ? address->text() + "/" : "",
                                          number_in(services_, service)));
    }

    void rename(BrokerIdentifier& identifier) {
        identifier = BrokerIdentifier(
            fmt::format("{:08}-0000-4000-8000-000000000000", number_in(identifiers_, identifier)));
    }

    void rename(Address& address) {
        Address const renamed(fmt::format("TCP://host{}:1", number_in(addresses_, address)));
        originals_.addresses.emplace(renamed, std::exchange(address, renamed));
    }

    void rename_database(std::string& name) {
        if (name == "msdb") return;
        auto const renamed = fmt::format("Database{}", number_in(databases_, name));
        originals_.databases.emplace(renamed, std::exchange(name, renamed));
    }

    std::map<ServiceName, std::size_t> services_;
    std::map<BrokerIdentifier, std::size_t> identifiers_;
    std::map<Address, std::size_t> addresses_;
    std::map<std::string, std::size_t> databases_;
    OriginalNames originals_;
};

void space_times_a_day_apart(generation::ScenarioParts& parts) {
    constexpr int seconds_per_day = 86'400;
    parts.time_spellings.clear();
    std::vector<std::optional<UtcTime>*> times = {&parts.now, &parts.message.conversation_begun_at};
    for (auto& database : parts.databases)
        for (auto& route : database.routes) times.push_back(&route.lifetime);
    std::erase_if(times, [](auto const* time) { return !time->has_value(); });
    std::set<std::optional<UtcTime>> instants;
    for (auto const* time : times) instants.insert(*time);
    for (auto* time : times) {
        auto const rank = std::distance(instants.begin(), instants.find(*time));
        *time = generation::noon().after_seconds(rank * seconds_per_day);
    }
}

}  // namespace

Outcome OriginalNames::operator()(Outcome outcome) const {
    auto const restore = [](auto const& originals, auto& value) {
        if (auto const found = originals.find(value); found != originals.end()) value = found->second;
    };
    std::visit(
        Match{[&](Deliver& delivery) { restore(databases, delivery.database); }, [](Delay&) {}, [](Drop&) {},
              [&](auto& hop) {
                  restore(addresses, hop.address);
                  if (hop.mirror_address) restore(addresses, *hop.mirror_address);
              }},
        outcome);
    return outcome;
}

OriginalNames rename_all(generation::ScenarioParts& parts) {
    space_times_a_day_apart(parts);
    return Renamer().run(parts);
}

}  // namespace ssbroute::conformance
