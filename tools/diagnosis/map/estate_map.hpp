// The content of a map: the round trips of a diagnosis, with similar servers and trips grouped.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "diagnosis/diagnose.hpp"

namespace ssbroute::picture {

/// A label has several values where the map groups servers or trips.
using Labels = std::set<std::string>;

enum class Presence : std::uint8_t { on_path, not_reached, not_given };

struct MapServer {
    Presence presence = Presence::on_path;
    /// Host names, for servers that were not given.
    Labels names = {};
    Labels databases = {};
};

struct MapHop {
    diagnosis::Leg leg = diagnosis::Leg::message;
    diagnosis::HopResult result = diagnosis::HopResult::unknown;
    /// Indexes into the trip's servers and causes.
    std::size_t from = 0;
    std::optional<std::size_t> to = {};
    std::optional<std::size_t> cause = {};
    Labels tables = {};
    Labels routes = {};
    Labels receivers = {};
    /// An index into the path of the trip's answer.
    std::size_t path_index = 0;
};

struct MapCause {
    diagnosis::Kind kind = {};
    Labels messages = {};
    bool blocks = false;
};

struct MapTrip {
    /// The first of the diagnosis's answers that the trip represents.
    std::size_t answer = 0;
    diagnosis::Verdict verdict = diagnosis::Verdict::cannot_tell;
    std::uint64_t messages = 0;
    Labels services = {};
    Labels origins = {};
    /// In the order in which the message reaches them.
    std::vector<MapServer> servers = {};
    std::vector<MapHop> hops = {};
    std::vector<MapCause> causes = {};
};

struct EstateMap {
    /// Blocked trips first, then undecided ones.
    std::vector<MapTrip> trips = {};
    std::size_t omitted_trips = 0;
    /// Servers that take part in no trip.
    std::vector<MapServer> other_servers = {};
};

/// More trips than this, or more servers in a row, are grouped by result.
inline constexpr std::size_t most_ungrouped = 4;
inline constexpr std::size_t most_trips = 24;

/// The map of all answers, or of one of the diagnosis's groups.
EstateMap map_of(diagnosis::Diagnosis const& found, std::optional<std::size_t> group = {});

}  // namespace ssbroute::picture
