#include "conformance/replay/embedding.hpp"

#include <algorithm>
#include <deque>
#include <fmt/format.h>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include "conformance/generation/timelines/timelines.hpp"
#include "conformance/replay/probes.hpp"

namespace ssbroute::conformance::replays {
namespace {

using delivery::Endpoint;
using delivery::InstanceNumber;

// The seconds of a round.
constexpr delivery::Seconds first_message_at = 3;
constexpr delivery::Seconds second_message_at = 6;
constexpr delivery::Seconds request_ends_at = 8;
// An older conversation could send near the end of its delay, where a timer with jitter looks like
// delayed-conversation=matched-at-once.
constexpr std::size_t rounds_established = 4;
// Two quiet periods with the default waits, and the tolerance of a hop.
constexpr delivery::Seconds final_pause = 310;

Route route_to(Address address, std::string name, std::optional<ServiceName> service = std::nullopt,
               std::optional<BrokerIdentifier> identifier = std::nullopt) {
    return {std::move(name), std::move(service), std::move(identifier), {}, std::move(address), {}};
}

template <typename Value>
bool has(std::vector<Value> const& values, Value const& value) {
    return std::find(values.begin(), values.end(), value) != values.end();
}

class Embedding {
public:
    Embedding(std::vector<Round> const& rounds, std::vector<Probe> const& probes)
        : rounds_(rounds), probes_(probes), hosts_{{name_of_here, probes.front().scenario}} {
        add_host("spare", address_of("spare"));
        for (auto const& database : hosts_[here].parts.databases)
            if (database.broker == Broker::enabled || !homes_.contains(database.service_broker_guid.value()))
                homes_[database.service_broker_guid.value()] = {here, database.name};
        for (auto const& probe : probes) services_.insert(probe.scenario.message.to_service_name);
    }

    Expected<delivery::Timeline> build() && {
        for (auto const& probe : probes_) add_destinations(probe);
        for (auto host = spare + 1; host < hosts_.size(); ++host) ensure_database(host);
        for (std::size_t i = 1; i < rounds_.size(); ++i)
            for (auto const& change : rounds_[i].changes) timeline_.events.push_back({start_of(i), change});
        for (auto const& probe : probes_) add_messages(probe);
        for (auto const& [caller, place] : callers_) add_return_routes(caller, place);
        for (auto host = spare; host < hosts_.size(); ++host) prefer_first_database(hosts_[host].parts);
        for (auto const& host : hosts_)
            timeline_.instances.push_back({host.name, host.parts.built().instance(), host.role});
        std::stable_sort(timeline_.events.begin(), timeline_.events.end(),
                         [](auto const& one, auto const& other) { return one.at < other.at; });
        return generation::with_quiet_period(std::move(timeline_), final_pause);
    }

private:
    struct Host {
        std::string name;
        ScenarioParts parts;
        delivery::MirrorRole role = delivery::MirrorRole::none;
    };

    struct Established {
        std::size_t conversation;
        std::size_t round;
    };

    // ---- instances and databases

    InstanceNumber add_host(std::string name, Address const& address) {
        for (InstanceNumber i = 0; i < hosts_.size(); ++i)
            if (has(hosts_[i].parts.addresses, address)) return i;
        hosts_.push_back({std::move(name), {.addresses = {address}}});
        hosts_.back().parts.database("msdb").routes = {route_to(Address("LOCAL"), "AutoCreatedLocal")};
        return hosts_.size() - 1;
    }

    // The other instance that receives a route's messages, or else `here`. The mirror address is the
    // principal.
    InstanceNumber destination(Address const& address, std::optional<Address> const& mirror_address) {
        auto const host_at = [&](Address const& one) {
            return one.is_network() ? add_host(fmt::format("remote{}", hosts_.size() - 1), one) : here;
        };
        auto const first = host_at(address);
        if (!mirror_address) return first;
        auto const second = host_at(*mirror_address);
        auto const principal = second == here ? first : second;
        if (principal != here) hosts_[principal].role = delivery::MirrorRole::principal;
        return principal;
    }

    // An identifier belongs to one database, which is created where it is first needed.
    Endpoint home(BrokerIdentifier const& identifier, InstanceNumber host,
                  std::set<ServiceName> const& services) {
        auto const [entry, is_new] =
            homes_.try_emplace(identifier, Endpoint{host, fmt::format("Remote{}", homes_.size())});
        if (is_new)
            hosts_[host].parts.databases.push_back(
                {entry->second.database, identifier, Broker::enabled, {services.begin(), services.end()}});
        return entry->second;
    }

    void ensure_database(InstanceNumber host) {
        auto const& parts = hosts_[host].parts;
        if (host != here && parts.databases.size() == 1)
            home(identifier_at(parts.addresses.front()), host, services_);
    }

    void add_destinations(Probe const& probe) {
        auto const& message = probe.scenario.message;
        std::vector<Route> routes = probe.scenario.database("msdb").routes;
        if (probe.scenario.is_outgoing())
            routes.insert(routes.begin(), probe.scenario.searched().routes.begin(),
                          probe.scenario.searched().routes.end());
        auto const add_hop = [&](auto const& hop) {
            if constexpr (requires { hop.address; }) {
                auto const host = destination(hop.address, hop.mirror_address);
                if (host == here) return;
                if (message.to_broker_instance) home(*message.to_broker_instance, host, services_);
                for (auto const& route : routes)
                    if (!message.to_broker_instance && route.broker_instance &&
                        route.address == hop.address && route.remote_service_name == message.to_service_name)
                        home(*route.broker_instance, host, services_);
                ensure_database(host);
            }
        };
        for (auto const& outcome : probe.permitted) std::visit(add_hop, outcome);
        // A pinned or waiting message can take any route that has its service, or none.
        for (auto const& route : routes)
            if (route.remote_service_name.value_or(message.to_service_name) == message.to_service_name)
                destination(route.address, route.mirror_address);
    }

    // A message without an identifier then has one target there, so its delivery can be required.
    void prefer_first_database(ScenarioParts& host) const {
        if (host.databases.size() <= 2) return;
        auto& routes = host.database("msdb").routes;
        for (auto const& service : services_)
            routes.push_back(route_to(Address("LOCAL"), fmt::format("First{}", routes.size()), service,
                                      host.databases[1].service_broker_guid));
    }

    // ---- conversations

    // An incoming message comes from an instance whose catch-all route leads here.
    Endpoint upstream() {
        auto place = home(identifier_numbered(997), add_host("upstream", address_of("upstream")), {});
        hosts_[place.instance].parts.database(place.database).routes = {
            route_to(address_of(name_of_here), "ToHere")};
        return place;
    }

    // Each origin has its own service. A reply answers a conversation from its identifier's database.
    void add_messages(Probe const& probe) {
        auto const& message = probe.scenario.message;
        auto const& origin = message.origin_database;
        ServiceName const caller("Caller" + origin.value_or(""));
        auto const place = callers_[caller] = origin ? Endpoint{here, *origin} : upstream();
        auto const number = timeline_.conversations.size();
        auto const id = fmt::format("c{}", number + 1);
        bool const is_reply = message.sent_by == SentBy::target;
        timeline_.conversations.push_back(
            is_reply ? delivery::Conversation{id, home(message.to_broker_instance.value(), spare, services_),
                                              message.to_service_name, caller}
                     : delivery::Conversation{id, place, caller, message.to_service_name,
                                              message.to_broker_instance});

        auto const add = [&](delivery::Seconds second, delivery::EventKind kind) {
            timeline_.events.push_back({start_of(probe.round).after_seconds(second), std::move(kind)});
        };
        auto const send = [&](delivery::Seconds second, std::size_t conversation, SentBy side) {
            add(second, delivery::SendMessage{fmt::format("m{}", ++messages_), conversation, side});
        };
        send(first_message_at, number, SentBy::initiator);
        bool const is_golden = rounds_[probe.round].messages.empty();
        if (is_golden && established_) send(second_message_at, established_->conversation, message.sent_by);
        bool const takes_over =
            is_golden && (!established_ || established_->round + rounds_established <= probe.round);
        if (is_reply || takes_over) send(second_message_at, number, message.sent_by);
        if (takes_over) established_ = {number, probe.round};
        // Otherwise only the first of a service's messages would request a route.
        if (has(probe.permitted, Outcome(Delay{RouteRequest::made})) &&
            hosts_[here].parts.pending_route_requests.empty() &&
            requests_.emplace(probe.round, message.to_service_name).second)
            add(request_ends_at, delivery::RequestEnded{here, message.to_service_name});
    }

    void add_return_routes(ServiceName const& caller, Endpoint const& place) {
        hosts_[place.instance].parts.database(place.database).services.push_back(caller);
        for (InstanceNumber i = 0; i < hosts_.size(); ++i) {
            auto const address =
                i == place.instance ? Address("LOCAL") : address_of(hosts_[place.instance].name);
            for (auto& database : hosts_[i].parts.databases)
                if (i == here || database.name != "msdb")
                    database.routes.push_back(route_to(address, "To" + caller.text(), caller));
        }
    }

    std::vector<Round> const& rounds_;
    std::vector<Probe> const& probes_;
    std::deque<Host> hosts_;
    std::set<ServiceName> services_;
    std::map<BrokerIdentifier, Endpoint> homes_;
    std::map<ServiceName, Endpoint> callers_;
    std::set<std::pair<std::size_t, ServiceName>> requests_;
    std::optional<Established> established_;
    std::size_t messages_ = 0;
    delivery::TimelineParts timeline_{start_of(0)};
};

}  // namespace

std::optional<delivery::Timeline> embed(ScenarioParts const& golden, std::vector<Round> const& rounds) {
    auto const probes = probes_of(golden, rounds);
    if (!probes || probes->empty()) return std::nullopt;
    auto timeline = Embedding(rounds, *probes).build();
    return timeline ? std::optional(std::move(*timeline)) : std::nullopt;
}

}  // namespace ssbroute::conformance::replays
