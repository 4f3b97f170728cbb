// A hop in the context of its round trip: the input for finding causes and fixes.
#pragma once

#include <optional>
#include <string>

#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

struct TripHop {
    Estate const& estate;
    Conversation const& conversation;
    RoundTrip const& trip;
    Walk const& walk;
    Hop const& hop;
    /// The lookup of interest: the hop's last one, or the one before LOOP-1.
    TableLookup const& lookup = hop.decision.lookup;

    [[nodiscard]] Server const& server() const { return estate.server(hop.server); }
    [[nodiscard]] ServiceName const& service() const { return walk.message.to_service_name; }
    /// The identifier that the message has at this lookup. Past the sender's table, it can be a route's.
    [[nodiscard]] std::optional<BrokerIdentifier> const& identifier() const {
        return is_incoming() ? hop.decision.identifier : walk.message.to_broker_instance;
    }
    [[nodiscard]] Destinations destinations() const { return destinations_of(estate, walk.addressee(hop)); }
    [[nodiscard]] bool is_incoming() const { return walk.is_incoming(hop) || has_looped(); }

    /// The database whose routes apply.
    [[nodiscard]] Site table() const {
        return {hop.server, is_incoming() ? "msdb" : *walk.message.origin_database};
    }
    [[nodiscard]] RoutingTable const& routes() const { return estate.database(table()).routes; }

    [[nodiscard]] TripHop at(Hop const& other) const { return {estate, conversation, trip, walk, other}; }

    /// The lookup whose route brought the message here.
    [[nodiscard]] std::optional<TripHop> upstream() const {
        if (has_looped()) return TripHop{estate, conversation, trip, walk, hop, *hop.decision.looped};
        if (hop.previous) return at(*walk.before(hop));
        return std::nullopt;
    }

    /// The first lookup on the path that leads here.
    [[nodiscard]] TripHop first() const {
        auto const before = upstream();
        return before ? before->first() : *this;
    }

private:
    [[nodiscard]] bool has_looped() const { return hop.decision.looped && &lookup == &hop.decision.lookup; }
};

}  // namespace ssbroute::diagnosis
