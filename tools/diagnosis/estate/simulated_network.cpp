#include "diagnosis/estate/simulated_network.hpp"

#include <fmt/format.h>
#include <map>
#include <set>
#include <utility>

#include "diagnosis/estate/destinations.hpp"
#include "diagnosis/estate/sending_service.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"

namespace ssbroute::diagnosis {
namespace {

class NetworkBuilder {
public:
    explicit NetworkBuilder(Estate const& estate) : estate_(estate), network_{{estate.now()}} {}

    SimulatedNetwork run(ConversationFilter const& why_left_out) && {
        for (ServerId id = 0; id < estate_.size(); ++id) add_server(id);
        for (ServerId id = 0; id < estate_.size(); ++id)
            for (auto const& database : estate_.routing(id).databases())
                for (auto const* route : database.routes.as_given()) add_links({id, database.name}, *route);
        for (auto const index : estate_.index().order)
            add_conversation(estate_.index().conversations[index], why_left_out);
        return std::move(network_);
    }

private:
    void remark(std::string text) {
        if (remarked_.insert(text).second) network_.remarks.push_back(std::move(text));
    }

    void add_server(ServerId id) {
        auto const& server = estate_.server(id);
        auto parts = parts_of(server.instance);
        // A reply carries the sender's identifier, whether or not the input gives it.
        for (auto& database : parts.databases)
            if (!database.service_broker_guid)
                database.service_broker_guid = estate_.database({id, database.name}).service_broker_guid;
        // A timeline allows an address for one instance only.
        std::erase_if(parts.addresses, [&](Address const& one) {
            return !delivery::is_loopback(one) && !owned_.insert(one).second;
        });
        delivery::InstanceSetup setup{server.name, *Instance::create(std::move(parts))};
        setup.links.emplace();
        for (auto const& database : server.instance.databases())
            if (server.facts(database.name).role || server.is_standby(database.name))
                setup.mirrored_databases.push_back({database.name, server.is_standby(database.name)
                                                                       ? delivery::MirrorRole::mirror
                                                                       : delivery::MirrorRole::principal});
        network_.parts.instances.push_back(std::move(setup));
    }

    void add_links(Site const& table, Route const& route) {
        if (route.address.is_transport())
            for (auto const& service : estate_.index().services)
                if (auto const address = Address::that_begins(service.first))
                    add_link(table, route, *address, {ServiceName(service.first)});
        Addressee const addressee{route.remote_service_name.value_or(ServiceName("")), route.broker_instance};
        auto const addresses = network_addresses_of(route);
        for (auto const& address : addresses) add_link(table, route, address, addressee);
        if (addresses.size() < 2) return;
        if (route.remote_service_name) return assume_principal(table.server, addresses, addressee);
        for (auto const& service : estate_.index().services)
            assume_principal(table.server, addresses, {ServiceName(service.first), route.broker_instance});
    }

    void add_link(Site const& table, Route const& route, Address const& address, Addressee const& addressee) {
        auto const& from = estate_.server(table.server);
        auto const link = links_to(estate_, table.server, {address}, addressee).front();
        auto const& match = link.to;
        if (link.given_replicas != ListenerRole::none)
            return remark(
                fmt::format("{}: route {} in {} leads to {}, a listener whose primary replica is not known",
                            from.name, route.name, table.database, address.text()));
        if (auto const ambiguity = address_ambiguity(estate_, table.server, address))
            return remark(fmt::format("{}: route {} in {} is not followed to {} ({})", from.name, route.name,
                                      table.database, address.text(), *ambiguity));
        if (!match || !match->has_port || !address.is_well_formed())
            return remark(fmt::format("{}: route {} in {} leads to {}, where no given server listens",
                                      from.name, route.name, table.database, address.text()));
        auto const& to = estate_.server(match->server);
        auto const used = host_and_port(address.text());
        if (match->is_by_short_name)
            remark(fmt::format("{} is assumed to be another name for {}", used.host, to.name));
        if (!to.port())
            remark(fmt::format("{}: the endpoint's port was not given and is assumed to be {}", to.name,
                               used.port.value_or(0)));
        for (auto const* end : {&from, &to})
            if (end->is_endpoint_down())
                return remark(end->name + ": the Service Broker endpoint is stopped or missing");
        network_.parts.instances[table.server].links->emplace(address, match->server);
    }

    [[nodiscard]] Database const* identified(ServerId id, Addressee const& addressee) const {
        return addressee.identifier ? estate_.routing(id).database_with_identifier(*addressee.identifier)
                                    : nullptr;
    }

    [[nodiscard]] bool has_role(ServerId id, Addressee const& addressee) const {
        auto const gives_role = [&](Database const* one) {
            return estate_.server(id).facts(one->name).role.has_value();
        };
        if (auto const* database = identified(id, addressee)) return gives_role(database);
        return any_of(estate_.routing(id).databases_with_service(addressee.service), gives_role);
    }

    [[nodiscard]] bool may_be_addressee(ServerId id, Database const& database,
                                        Addressee const& addressee) const {
        if (auto const* known = identified(id, addressee)) return known->name == database.name;
        if (addressee.identifier && estate_.server(id).knows_identifier(database.name))
            return addressee.identifier == database.service_broker_guid;
        return has_service(database, addressee.service);
    }

    // If the input gives no role, the partner that the walk follows is the principal.
    void assume_principal(ServerId from, std::vector<Address> const& addresses, Addressee const& addressee) {
        auto const links = links_to(estate_, from, addresses, addressee);
        auto const gives_role = [&](Link const& link) {
            return link.to && has_role(link.to->server, addressee);
        };
        if (!links.front().to || any_of(links, gives_role)) return;
        auto const id = links.front().to->server;
        if (only_forwards(estate_, id, addressee)) return;
        auto& mirrored = network_.parts.instances[id].mirrored_databases;
        for (auto const& database : estate_.routing(id).databases())
            if (may_be_addressee(id, database, addressee) &&
                !any_of(mirrored, [&](auto const& one) { return one.name == database.name; }))
                mirrored.push_back({database.name, delivery::MirrorRole::principal});
    }

    void add_conversation(Conversation const& one, ConversationFilter const& why_left_out) {
        auto const& message = one.message;
        auto name = fmt::format("{} from {}{}", message.to_service_name.text(),
                                estate_.size() > 1 ? estate_.server(one.server).name + "/" : "",
                                message.origin_database.value_or("outside"));
        if (auto const count = ++names_[name]; count > 1) name += fmt::format(" ({})", count);
        if (!message.origin_database || message.sent_by == SentBy::target)
            return remark(name + ": left out, because the input does not begin its conversation");
        if (lacks_sender(estate_, one))
            return remark(name + ": left out, because its sending service does not exist");
        if (auto const reason = why_left_out ? why_left_out(one) : ""; !reason.empty())
            return remark(fmt::format("{}: left out: {}", name, reason));
        auto from = one.from_service;
        if (!from)
            if (auto const own = user_services(estate_.database({one.server, *message.origin_database}));
                own.size() == 1)
                from = *own.front();
        if (!from) remark(name + ": the sending service was not given, so replies do not arrive");
        network_.conversations.push_back(&one);
        auto& parts = network_.parts;
        parts.events.push_back({estate_.now(), delivery::SendMessage{name, parts.conversations.size()}});
        parts.conversations.push_back({std::move(name),
                                       {one.server, *message.origin_database},
                                       from.value_or(ServiceName("unknown")),
                                       message.to_service_name,
                                       message.to_broker_instance});
    }

    Estate const& estate_;
    SimulatedNetwork network_;
    std::set<Address> owned_;
    std::set<std::string> remarked_;
    std::map<std::string, std::size_t> names_;
};

}  // namespace

SimulatedNetwork simulated_network(Estate const& estate, ConversationFilter const& why_left_out) {
    return NetworkBuilder(estate).run(why_left_out);
}

}  // namespace ssbroute::diagnosis
