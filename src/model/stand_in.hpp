// A script can read a broker GUID that no file gives, but the oracle and the JSON of an import need a value.
// They get a stand-in. Only code that reads or writes those values includes this file; the diagnosis asks its
// estate whether an identifier was given.
#pragma once

#include <cstdint>
#include <fmt/format.h>
#include <string>
#include <string_view>

#include "model/broker_identifier.hpp"

namespace ssbroute {

inline constexpr std::string_view stand_in_prefix = "00000000-0000-0000-0000-";

/// The number must be positive and fit in 48 bits.
inline BrokerIdentifier stand_in_identifier(std::uint64_t number) {
    return BrokerIdentifier(fmt::format("{}{:012x}", stand_in_prefix, number));
}

/// A stand-in is never shown to users or written into T-SQL.
inline bool is_stand_in(BrokerIdentifier const& identifier) {
    return identifier.text().starts_with(stand_in_prefix) && !identifier.text().ends_with("000000000000");
}

inline bool has_stand_in_identifier(std::string_view text) {
    constexpr std::size_t guid_length = 36;
    for (auto at = text.find(stand_in_prefix); at != std::string_view::npos;
         at = text.find(stand_in_prefix, at + 1))
        if (is_stand_in(BrokerIdentifier(std::string(text.substr(at, guid_length))))) return true;
    return false;
}

}  // namespace ssbroute
