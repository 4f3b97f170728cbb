#include "delivery/timeline/timeline.hpp"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>
#include <map>
#include <optional>

#include "model/route_index.hpp"

namespace ssbroute::delivery {
namespace {

std::optional<Error> fault_of_names(TimelineParts const& parts) {
    std::set<std::string> names;
    std::map<Address, std::size_t> owners;
    for (std::size_t i = 0; i < parts.instances.size(); ++i) {
        auto const& setup = parts.instances[i];
        if (!names.insert(setup.name).second)
            return Error{fmt::format("/instances/{}/name", i), "duplicate instance name"};
        auto const& mirrored = setup.mirrored_databases;
        auto const unknown = std::find_if(mirrored.begin(), mirrored.end(), [&](MirroredDatabase const& one) {
            return setup.instance.database(one.name) == nullptr;
        });
        if (unknown != mirrored.end())
            return Error{fmt::format("/instances/{}/mirrored_databases/{}", i, unknown - mirrored.begin()),
                         "expected a database of the instance"};
        auto const own = setup.instance.addresses();
        for (std::size_t j = 0; j < own.size(); ++j)
            if (!is_loopback(own[j]) && owners.emplace(own[j], i).first->second != i)
                return Error{fmt::format("/instances/{}/instance/addresses/{}", i, j),
                             "another instance has this address"};
    }
    for (std::size_t i = 0; i < parts.instances.size(); ++i) {
        auto const& mirrored = parts.instances[i].mirrored_databases;
        for (std::size_t j = 0; j < mirrored.size(); ++j) {
            if (!mirrored[j].listener) continue;
            auto const owner = owners.find(*mirrored[j].listener);
            if (owner != owners.end() && owner->second != i)
                return Error{fmt::format("/instances/{}/mirrored_databases/{}/listener", i, j),
                             "this is another instance's own address"};
        }
    }
    std::set<std::string> conversations;
    for (std::size_t i = 0; i < parts.conversations.size(); ++i) {
        auto const& one = parts.conversations[i];
        if (!conversations.insert(one.id).second)
            return Error{fmt::format("/conversations/{}/id", i), "duplicate conversation id"};
        if (parts.instances[one.initiator.instance].instance.database(one.initiator.database) == nullptr)
            return Error{fmt::format("/conversations/{}/database", i), "expected a database of the instance"};
    }
    return std::nullopt;
}

// Whether an id is one of `name-1` to `name-count`.
bool is_counted(std::string const& id, std::string const& name, std::uint64_t count) {
    std::uint64_t const number = std::strtoull(id.c_str() + (id.rfind('-') + 1), nullptr, 10);
    return number >= 1 && number <= count && id == fmt::format("{}-{}", name, number);
}

// The ids of the messages that were sent. Those of a counted event can be too many to list.
class SentMessages {
public:
    [[nodiscard]] bool contains(std::string const& id) const {
        if (single_.contains(id)) return true;
        auto const counted = counted_.find(id.substr(0, id.rfind('-')));
        if (counted == counted_.end()) return false;
        return is_counted(id, counted->first, counted->second);
    }
    // False if an earlier message has the id, or one of the ids.
    bool insert(SendMessage const& send) {
        auto const& name = send.message;
        if (!send.count) return !contains(name) && single_.insert(name).second;
        // In between are those that begin with the name and a dash.
        bool const is_taken =
            std::any_of(single_.lower_bound(name + "-"), single_.lower_bound(name + "."),
                        [&](std::string const& id) { return is_counted(id, name, *send.count); });
        return !is_taken && counted_.emplace(name, *send.count).second;
    }

private:
    std::set<std::string> single_;
    std::map<std::string, std::uint64_t> counted_;
};

// The messages that an event sends, and those that are acknowledged, are known.
std::optional<Error> fault_of_messages(EventKind const& event, SentMessages& sent) {
    if (auto const* send = std::get_if<SendMessage>(&event))
        if (!sent.insert(*send)) return Error{"/message", "duplicate message id"};
    if (auto const* acknowledge = std::get_if<Acknowledge>(&event))
        if (!sent.contains(acknowledge->message))
            return Error{"/message", "no earlier event sends this message"};
    return std::nullopt;
}

// The part of the instance that a decision can look at: the databases in `tables`, with those routes, and the
// databases in which it can locate the service.
Instance excerpt_of(Instance const& whole, Message const& message,
                    std::vector<Database const*> const& listing_service,
                    std::map<Database const*, RoutingTable> const& tables) {
    auto const& service = message.to_service_name;
    std::map<Database const*, std::vector<ServiceName>> services;
    auto const add_identified = [&](std::optional<BrokerIdentifier> const& identifier) {
        if (!identifier) return;
        for (auto const* database : whole.databases_listing(*identifier)) services.try_emplace(database);
    };
    for (auto const* database : listing_service) services[database] = {service};
    add_identified(message.to_broker_instance);
    for (auto const& [database, table] : tables) {
        services.try_emplace(database);
        for (auto const& route : relevant_routes(table, service, message.to_broker_instance))
            add_identified(route.broker_instance);
    }
    InstanceParts parts{whole.message_forwarding(), {whole.addresses().begin(), whole.addresses().end()}};
    // The databases are elements of one array, so the map keeps their order.
    for (auto& [database, listed] : services) {
        auto const table = tables.find(database);
        parts.databases.push_back({database->name, database->service_broker_guid, database->broker,
                                   std::move(listed),
                                   table == tables.end() ? database->routes : table->second});
    }
    return Instance::create(std::move(parts)).value();
}

}  // namespace

Expected<Timeline> Timeline::create(TimelineParts parts) {
    if (auto fault = fault_of_names(parts)) return tl::unexpected(std::move(*fault));
    Timeline timeline(
        std::make_shared<Shared>(Shared{parts.start, std::move(parts.parameters), std::move(parts.instances),
                                        std::move(parts.conversations)}));
    timeline.events_ = std::move(parts.events);
    auto now = std::make_shared<Configuration const>(timeline.instances());
    timeline.versions_.push_back({now, 0});
    SentMessages sent;
    auto last = timeline.start();
    for (std::size_t i = 0; i < timeline.events_.size(); ++i) {
        auto const& event = timeline.events_[i];
        auto const at = [&](Error error) {
            return tl::unexpected(
                Error{fmt::format("/events/{}{}", i, error.where), std::move(error.message)});
        };
        if (event.at < last)
            return at({"/at",
                       fmt::format("expected a time not before {}, found {}", last.text(), event.at.text())});
        last = event.at;
        if (auto fault = fault_of_messages(event.kind, sent)) return at(std::move(*fault));
        if (auto const* acknowledge = std::get_if<Acknowledge>(&event.kind))
            timeline.shared_->acknowledged.insert(acknowledge->message);
        if (auto const* table = changed_table(event.kind)) {
            if (auto changed = timeline.change_routes(*table, i); !changed)
                return at(std::move(changed.error()));
        } else if (changes_network(event.kind)) {
            auto next = std::make_shared<Configuration>(*now);
            if (auto applied = next->apply(event.kind); !applied) return at(std::move(applied.error()));
            now = std::move(next);
        }
        timeline.versions_.push_back({now, i + 1});
    }
    return timeline;
}

Timeline Timeline::with_events(std::vector<std::size_t> const& numbers) const {
    Timeline result(shared_);
    result.versions_.push_back(versions_.front());
    for (auto const number : numbers) {
        result.events_.push_back(events_[number]);
        result.versions_.push_back(versions_[number + 1]);
    }
    if (!events_.empty() && (numbers.empty() || result.end() < end())) {
        result.events_.push_back({end(), Advance{}});
        result.versions_.push_back(versions_.back());
    }
    return result;
}

// Changes every copy of the database. Only the named copy has to accept the change.
Expected<void> Timeline::change_routes(Endpoint const& table, std::size_t event) {
    auto const& network = after(event);
    auto const copies = network.copies(table);
    if (!copies) return tl::unexpected(copies.error());
    for (auto const& copy : *copies) {
        auto const& initial = network.instance(copy.instance).effective_.database(copy.database)->routes;
        auto& history = shared_->tables.try_emplace(network.table(copy), initial).first->second;
        if (auto applied = history.apply(events_[event].kind, event + 1); !applied && copy == table)
            return applied;
    }
    return {};
}

TableHistory const* Timeline::history_of(Endpoint const& table, std::size_t events) const {
    auto const found = shared_->tables.find(after(events).table(table));
    return found == shared_->tables.end() ? nullptr : &found->second;
}

// An outgoing message can use msdb's table too (LOOP-1).
std::size_t Timeline::last_route_change(InstanceNumber at, std::string const* origin,
                                        ServiceName const& service,
                                        std::optional<BrokerIdentifier> const& identifier,
                                        std::size_t events) const {
    if (shared_->tables.empty()) return 0;
    auto const last_in = [&](std::string const& database) {
        auto const* history = history_of({at, database}, events);
        return history == nullptr ? 0 : history->last_change(service, identifier, versions_[events].number);
    };
    return std::max(last_in("msdb"), origin == nullptr ? 0 : last_in(*origin));
}

Instance Timeline::instance_for(Message const& message, InstanceNumber at, std::size_t events) const {
    auto const& state = after(events).instance(at);
    auto const& whole = state.effective_;
    auto const* origin = message.origin_database ? &*message.origin_database : nullptr;
    if (state.has_services_ &&
        last_route_change(at, origin, message.to_service_name, message.to_broker_instance, events) == 0)
        return whole;
    std::map<Database const*, RoutingTable> tables;
    auto const add_table = [&](Database const& database) {
        auto const* history = history_of({at, database.name}, events);
        tables.emplace(&database, history == nullptr ? database.routes
                                                     : history->excerpt(message, versions_[events].number));
    };
    add_table(whole.msdb());
    if (origin != nullptr) add_table(*whole.database(*origin));
    return excerpt_of(whole, message, after(events).databases_listing(at, message.to_service_name), tables);
}

}  // namespace ssbroute::delivery
