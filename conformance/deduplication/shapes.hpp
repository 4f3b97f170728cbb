// Routing tables in which nine identical routes compete with one route to another address.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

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

/// A kind of table, which a router may handle on a code path of its own.
struct Shape {
    std::string_view id;
    RouteType type = RouteType::service_name;
    Difference difference = Difference::none;
    bool is_incoming = false;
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
};

/// The routes of the first side come first in the table, and when sorted by any column. A router that prefers
/// the first or last route therefore takes the same side, whichever has the copies.
enum class Side : std::uint8_t { first, second };

struct Contest {
    /// Uses only required values. Each of its routes may be chosen, under every reading.
    generation::ScenarioParts scenario;
    Address copied_address;
};

/// Draws new names, hosts and an identifier, so that a router that hashes any of them picks independently.
Contest draw_contest(Shape const& shape, Side copied, generation::Dice& dice);

}  // namespace ssbroute::conformance::deduplication
