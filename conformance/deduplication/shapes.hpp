// Routing tables in which two sides compete, and one side has nine copies of each of its routes.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "conformance/generation/drawing.hpp"

namespace ssbroute::conformance::deduplication {

inline constexpr std::size_t copies = 9;

enum class RouteType : std::uint8_t {
    catch_all,
    service_name,
    given_identifier,
    picked_identifier,
    mirrored
};
/// How the copies differ, besides their names.
enum class Difference : std::uint8_t { none, lifetime, mirror, address_spelling, identifier_spelling };

enum class Layout : std::uint8_t {
    /// Each side has one address, and all routes have the same identifier, or none.
    adjacent,
    /// Each side has two addresses. The copies alternate between them, in row order and in name order.
    interleaved,
    /// Each side has its own identifier, as in example 5, so MATCH-3 picks the side.
    two_identifiers
};

/// A kind of table, which a router may handle on a code path of its own.
struct Shape {
    std::string_view id;
    RouteType type = RouteType::service_name;
    Difference difference = Difference::none;
    bool is_incoming = false;
    Layout layout = Layout::adjacent;

    /// Microsoft says that an identifier is picked "arbitrarily", so its shares never fail a run.
    [[nodiscard]] constexpr bool only_warns() const { return layout == Layout::two_identifiers; }
    [[nodiscard]] constexpr std::size_t addresses_per_side() const {
        return layout == Layout::interleaved ? 2 : 1;
    }
};

inline constexpr std::array shapes = {
    Shape{"service-name"},
    Shape{.id = "incoming", .is_incoming = true},
    Shape{"catch-all", RouteType::catch_all},
    Shape{"given-identifier", RouteType::given_identifier},
    Shape{"picked-identifier", RouteType::picked_identifier},
    Shape{"mirrored", RouteType::mirrored},
    Shape{"different-mirrors", RouteType::mirrored, Difference::mirror},
    Shape{"different-lifetimes", RouteType::service_name, Difference::lifetime},
    Shape{"address-spellings", RouteType::service_name, Difference::address_spelling},
    Shape{"identifier-spellings", RouteType::given_identifier, Difference::identifier_spelling},
    Shape{.id = "interleaved", .layout = Layout::interleaved},
    Shape{.id = "two-identifiers", .type = RouteType::picked_identifier, .layout = Layout::two_identifiers},
};

/// The routes of the first side come first in the table, and when sorted by any column. A router that prefers
/// the first or last route therefore takes the same side, whichever has the copies.
enum class Side : std::uint8_t { first, second };

struct Contest {
    /// Uses only required values. Each of its routes may be chosen, under every reading.
    generation::ScenarioParts scenario;
    std::vector<Address> copied_addresses;
};

/// Draws new names, hosts and an identifier, so that a router that hashes any of them picks independently.
Contest draw_contest(Shape const& shape, Side copied, generation::Dice& dice);

}  // namespace ssbroute::conformance::deduplication
