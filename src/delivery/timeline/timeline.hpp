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

    [[nodiscard]] TimelineParts const& parts() const { return parts_; }
    [[nodiscard]] UtcTime start() const { return parts_.start; }
    /// When the last event happens.
    [[nodiscard]] UtcTime end() const { return parts_.events.empty() ? start() : parts_.events.back().at; }
    [[nodiscard]] Parameters const& parameters() const { return parts_.parameters; }
    [[nodiscard]] std::vector<InstanceSetup> const& instances() const { return parts_.instances; }
    [[nodiscard]] std::vector<Conversation> const& conversations() const { return parts_.conversations; }
    [[nodiscard]] std::vector<Event> const& events() const { return parts_.events; }
    /// The network after so many events.
    [[nodiscard]] Configuration const& after(std::size_t events) const { return *configurations_[events]; }
    /// The input for routing the message at an instance after so many events. If events have changed its
    /// routes, the result has only the databases, services and routes that can affect the decision.
    [[nodiscard]] Instance instance_for(Message const& message, InstanceNumber at, std::size_t events) const;
    /// The number of events after which the routes of `instance_for` last changed. `origin` is null for an
    /// incoming message.
    [[nodiscard]] std::size_t last_route_change(InstanceNumber at, std::string const* origin,
                                                ServiceName const& service,
                                                std::optional<BrokerIdentifier> const& identifier,
                                                std::size_t events) const;
    /// Some event acknowledges the message.
    [[nodiscard]] bool is_acknowledged_by_event(std::string const& message) const {
        return acknowledged_.contains(message);
    }

private:
    explicit Timeline(TimelineParts parts) : parts_(std::move(parts)) {}

    Expected<void> change_routes(Endpoint const& table, std::size_t event);
    [[nodiscard]] TableHistory const* history_of(Endpoint const& table, std::size_t events) const;

    TimelineParts parts_;
    std::vector<std::shared_ptr<Configuration const>> configurations_;
    // Only the tables that an event changes.
    std::map<TableNumber, TableHistory> tables_;
    std::set<std::string> acknowledged_;
};

}  // namespace ssbroute::delivery
