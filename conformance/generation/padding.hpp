// Makes the lists of a scenario long, with entries that have nothing to do with its message.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "conformance/generation/drawing.hpp"
#include "conformance/generation/scenario_parts.hpp"

namespace ssbroute::generation {

enum class ScenarioList : std::uint8_t { routes, databases, services, pending_requests, own_addresses };

/// Usual limits and page sizes.
inline constexpr std::array<std::size_t, 14> round_sizes = {10,  16,  20,  32,  50,  64,   100,
                                                            128, 200, 256, 500, 512, 1000, 1024};

/// Distinct entries for the searched table, the services of each database, or a list of the instance. Those
/// in front also sort before ordinary names, and those behind sort after them.
struct Padding {
    ScenarioList list = ScenarioList::routes;
    std::size_t before = 0;
    std::size_t after = 0;

    /// A list can be padded only once.
    void apply(ScenarioParts& parts) const;
};

/// Up to a few hundred entries.
Padding draw_padding(Dice& dice, ScenarioList list);

/// A different GUID for each number.
BrokerIdentifier numbered_guid(std::size_t number);

}  // namespace ssbroute::generation
