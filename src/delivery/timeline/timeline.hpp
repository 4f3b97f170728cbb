// A timeline that can be run.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "delivery/rules/parameters.hpp"
#include "delivery/timeline/configuration.hpp"
#include "delivery/timeline/event.hpp"
#include "delivery/timeline/table_history.hpp"
#include "model/error.hpp"
#include "model/utc_time.hpp"

namespace ssbroute::delivery {

/// A time after the last one that can be written, and therefore after every event.
inline UtcTime never() { return UtcTime::from_unix_seconds(253402300800); }

struct TimelineParts {
    UtcTime start;
    Parameters parameters = {};
    std::vector<InstanceSetup> instances = {};
    std::vector<Conversation> conversations = {};
    std::vector<Event> events = {};
};

/// Numbers in its parts are places in its lists.
class Timeline {
public:
    /// An Error at `/instances/N/name`, `/conversations/N/...` or `/events/N/...` if a name is there twice or
    /// not at all, if an event is earlier than the one before it, or if it cannot happen.
    static Expected<Timeline> create(TimelineParts parts);

    /// A timeline that shares this one's network, and has only the events with these ascending numbers. They
    /// must include every change of the network. It ends at the same time.
    [[nodiscard]] Timeline with_events(std::vector<std::size_t> const& numbers) const;

    [[nodiscard]] TimelineParts parts() const {
        return {start(), parameters(), instances(), conversations(), events()};
    }
    [[nodiscard]] UtcTime start() const { return shared_->start; }
    /// When the last event happens.
    [[nodiscard]] UtcTime end() const { return events_.empty() ? start() : events_.back().at; }
    [[nodiscard]] Parameters const& parameters() const { return shared_->parameters; }
    [[nodiscard]] std::vector<InstanceSetup> const& instances() const { return shared_->instances; }
    [[nodiscard]] std::vector<Conversation> const& conversations() const { return shared_->conversations; }
    [[nodiscard]] std::vector<Event> const& events() const { return events_; }
    /// The network after so many events.
    [[nodiscard]] Configuration const& after(std::size_t events) const {
        return *versions_[events].configuration;
    }
    /// The input for routing the message at an instance after so many events. If events have changed its
    /// routes or databases, the result has only the databases, services and routes that can affect the
    /// decision.
    [[nodiscard]] Instance instance_for(Message const& message, InstanceNumber at, std::size_t events) const;
    /// A number that changes whenever the routes of `instance_for` do, from 0. `origin` is null for an
    /// incoming message.
    [[nodiscard]] std::size_t last_route_change(InstanceNumber at, std::string const* origin,
                                                ServiceName const& service,
                                                std::optional<BrokerIdentifier> const& identifier,
                                                std::size_t events) const;
    /// Some event acknowledges the message.
    [[nodiscard]] bool is_acknowledged_by_event(std::string const& message) const {
        return shared_->acknowledged.contains(message);
    }

private:
    struct Shared {
        UtcTime start;
        Parameters parameters;
        std::vector<InstanceSetup> instances;
        std::vector<Conversation> conversations;
        // Only the tables that an event changes.
        std::map<TableNumber, TableHistory> tables = {};
        std::set<std::string> acknowledged = {};
    };
    // The network between two events. The number is the one that `tables` uses.
    struct Version {
        std::shared_ptr<Configuration const> configuration;
        std::size_t number;
    };

    explicit Timeline(std::shared_ptr<Shared> shared) : shared_(std::move(shared)) {}

    Expected<void> change_routes(Endpoint const& table, std::size_t event);
    [[nodiscard]] TableHistory const* history_of(Endpoint const& table, std::size_t events) const;

    std::shared_ptr<Shared> shared_;  // changed only by `create`
    std::vector<Event> events_;
    std::vector<Version> versions_;
};

}  // namespace ssbroute::delivery
