// A script can read a broker GUID that no file gives, but the oracle and the JSON of an import need a value.
// They get a stand-in. Only code that reads or writes those values includes this file; the diagnosis asks its
// estate whether an identifier was given.
#pragma once

#include <cstdint>
#include <fmt/format.h>
#include <string>
#include <string_view>
#include <vector>

#include "model/broker_identifier.hpp"

namespace ssbroute {

inline constexpr std::string_view stand_in_prefix = "00000000-0000-0000-0000-";

/// The number must be positive and fit in 48 bits.
inline BrokerIdentifier stand_in_identifier(std::uint64_t number) {
    return BrokerIdentifier::placeholder(fmt::format("{}{:012x}", stand_in_prefix, number));
}

/// A stand-in is never shown to users or written into T-SQL.
inline bool is_stand_in(BrokerIdentifier const& identifier) { return identifier.is_placeholder(); }

/// The pieces of a text that are spelled like stand-ins. A user's GUID can be, too.
inline std::vector<std::string_view> stand_in_candidates(std::string_view text) {
    constexpr std::size_t guid_length = 36;
    std::vector<std::string_view> found;
    for (auto at = text.find(stand_in_prefix); at != std::string_view::npos;
         at = text.find(stand_in_prefix, at + 1))
        if (auto const one = text.substr(at, guid_length); !one.ends_with("000000000000"))
            found.push_back(one);
    return found;
}

inline bool has_stand_in_identifier(std::string_view text) { return !stand_in_candidates(text).empty(); }

}  // namespace ssbroute
