// The path of a message and of its round trip, as data. walk.hpp and round_trip.hpp compute it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/destinations.hpp"
#include "diagnosis/estate/estate.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/walk/decision.hpp"

namespace ssbroute::diagnosis {

/// How a hop ends.
enum class Ending : std::uint8_t {
    passed_on,  ///< the next server takes over
    delivered,
    unknown_server,  ///< sent to a server that was not given
    undecided,       ///< the outcome depends on something that was not given
    // The message is blocked:
    not_routed,      ///< delayed or dropped
    wrong_database,  ///< delivered to another copy of the database
    loop,
    bad_address,
    wrong_port,
    no_endpoint_here,
    no_endpoint_there,
    no_principal,  ///< neither mirroring partner has the route's identifier
    no_primary,    ///< the availability group at the address has no primary replica of the database
};

/// One permitted outcome of one routing decision.
struct Hop {
    ServerId server = 0;
    /// The hop by which the message first reached this server.
    std::optional<std::size_t> previous = {};
    Decision decision = {};
    Ending ending = Ending::passed_on;
    std::optional<Link> link = {};
    /// The database that receives the message.
    std::string database = {};
    /// What this hop depends on. An uncertain doubt also applies to the hops after it.
    std::vector<Doubt> doubts = {};
    /// The ending that an uncertain doubt has replaced with `undecided`.
    std::optional<Ending> apparent_ending = {};
    /// For `no_primary`: the replica that shows it.
    std::optional<Site> replica = {};

    [[nodiscard]] bool is_blocked() const { return ending >= Ending::not_routed; }
    /// The first doubt that has at least this effect; null if there is none.
    [[nodiscard]] Doubt const* doubt(Effect least) const {
        for (auto const& one : doubts)
            if (one.effect() >= least) return &one;
        return nullptr;
    }
    /// Why the hop's own outcome is unknown or only presumed; null if it is neither.
    [[nodiscard]] Doubt const* why_unknown() const {
        if (ending == Ending::undecided && apparent_ending) return doubt(Effect::uncertain);
        for (auto const& one : doubts)
            if (one.effect() != Effect::uncertain) return &one;
        return nullptr;
    }

    void leave_undecided(Doubt why) {
        ending = Ending::undecided;
        doubts = {std::move(why)};
    }
    /// A blocked hop that has an uncertain doubt becomes undecided.
    void apply_doubts() {
        if (!apparent_ending && doubt(Effect::uncertain) != nullptr &&
            (is_blocked() || ending == Ending::undecided))
            apparent_ending = std::exchange(ending, Ending::undecided);
    }
};

/// Every path that one message can take.
struct Walk {
    Message message;
    /// The one database that must receive the message, if that is known.
    std::optional<Site> intended = {};
    Leg leg = Leg::message;
    /// For a return leg: the hop of the outward walk at which it starts.
    std::optional<std::size_t> answered_hop = {};
    /// Each server decides once for each identifier that arrives, however many paths lead to it.
    std::vector<Hop> hops = {};

    [[nodiscard]] bool is_blocked() const {
        return any_of(hops, [](Hop const& hop) { return hop.is_blocked(); });
    }
    [[nodiscard]] bool is_return() const { return answered_hop.has_value(); }
    [[nodiscard]] Hop const* before(Hop const& hop) const {
        return hop.previous ? &hops[*hop.previous] : nullptr;
    }
    [[nodiscard]] bool is_incoming(Hop const& hop) const { return hop.previous || !message.origin_database; }
    [[nodiscard]] Addressee addressee(Hop const& hop) const {
        auto identifier = hop.decision.identifier;
        for (auto const* one = &hop; one != nullptr && !identifier; one = before(*one))
            if (auto const& route = one->decision.lookup.route) identifier = route->broker_instance;
        return {message.to_service_name, std::move(identifier), intended};
    }
};

struct RoundTrip {
    /// The outward walk first, then the return legs.
    std::vector<Walk> walks = {};
    /// The sending service was not given, and the database has several or none.
    bool is_sender_unknown = false;

    [[nodiscard]] Walk const& outward() const { return walks.front(); }
    [[nodiscard]] bool is_blocked() const {
        return any_of(walks, [](Walk const& walk) { return walk.is_blocked(); });
    }
    /// The first doubt that decides where the message or its reply goes; null if there is none.
    [[nodiscard]] Doubt const* doubt_on_path() const {
        for (auto const& walk : walks)
            for (auto const& hop : walk.hops)
                if (auto const* doubt = hop.doubt(Effect::uncertain)) return doubt;
        return nullptr;
    }
    [[nodiscard]] bool is_blocked_at_sender() const {
        return any_of(outward().hops, [](Hop const& hop) { return !hop.previous && hop.is_blocked(); });
    }
};

}  // namespace ssbroute::diagnosis
