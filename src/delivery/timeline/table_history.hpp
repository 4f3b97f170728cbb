// Every version of one routing table, in memory that grows linearly with its changes.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "delivery/timeline/event.hpp"
#include "model/error.hpp"
#include "model/message.hpp"
#include "model/routing_table.hpp"

namespace ssbroute::delivery {

/// The table that a route event changes, or null for any other event.
Endpoint const* changed_table(EventKind const& event);

/// A version is a number of events, and the initial table is version 0.
class TableHistory {
public:
    explicit TableHistory(RoutingTable const& initial);

    /// Applies a route event. Versions must increase. The JSON pointer of an Error is relative to the event.
    Expected<void> apply(EventKind const& event, std::size_t version);

    /// The routes that decide the message: its `relevant_routes`, and the route that expires first, because a
    /// decision reports EXPIRY-1 if any route of the table has expired.
    [[nodiscard]] RoutingTable excerpt(Message const& message, std::size_t version) const;
    /// The version in which the excerpt for such a message last changed.
    [[nodiscard]] std::size_t last_change(ServiceName const& service,
                                          std::optional<BrokerIdentifier> const& identifier,
                                          std::size_t version) const;

private:
    struct Row {
        Route route;
        /// The first version without the route.
        std::optional<std::size_t> removed = std::nullopt;
    };
    // From `version` on, a group consists of the rows in `members[begin, end)` that are not removed.
    struct Revision {
        std::size_t version;
        std::size_t begin;
        std::size_t end;
    };
    // Routes that are looked up together. Both lists only grow.
    struct Group {
        [[nodiscard]] Revision at(std::size_t version) const;

        std::vector<std::size_t> members;
        std::vector<Revision> revisions = {{0, 0, 0}};
        std::size_t current_size = 0;
    };
    struct ServiceGroups {
        Group all;
        std::map<std::optional<BrokerIdentifier>, Group> by_identifier;
    };

    void add(Route const& route, std::size_t version);
    bool remove(std::string const& name, std::size_t version);
    void revise(Group& group, std::size_t version) const;
    void revise_first_to_expire(std::size_t version);
    template <typename Visit>
    void visit_groups(ServiceName const& service, std::optional<BrokerIdentifier> const& identifier,
                      Visit const& visit) const;

    std::vector<Row> rows_;
    std::map<std::optional<ServiceName>, ServiceGroups, std::less<>> by_service_;
    Group first_to_expire_;
    // The rows of the latest version.
    std::map<std::string, std::size_t> by_name_;
    std::set<std::pair<UtcTime, std::size_t>> by_lifetime_;
};

}  // namespace ssbroute::delivery
