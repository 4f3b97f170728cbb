// A script can read a broker GUID that no file gives, but the oracle and the JSON of an import need a value.
// They get a stand-in. Only code that reads or writes those values includes this file; the diagnosis asks its
// estate whether an identifier was given.
#pragma once

#include <cstdint>
#include <fmt/format.h>

#include "model/broker_identifier.hpp"

namespace ssbroute {

/// The number must be positive and fit in 48 bits.
inline BrokerIdentifier stand_in_identifier(std::uint64_t number) {
    return BrokerIdentifier(fmt::format("00000000-0000-0000-0000-{:012x}", number));
}

/// A stand-in is never shown to users or written into T-SQL.
inline bool is_stand_in(BrokerIdentifier const& identifier) {
    return identifier.text().starts_with("00000000-0000-0000-0000-") &&
           !identifier.text().ends_with("000000000000");
}

}  // namespace ssbroute
