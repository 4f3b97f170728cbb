// Names and identifiers that a careless comparison confuses with a given one.
#pragma once

#include <string>
#include <vector>

#include "model/broker_identifier.hpp"
#include "model/service_name.hpp"

namespace ssbroute::conformance::derivation {

/// Exchanges upper-case and lower-case ASCII letters.
std::string with_other_case(std::string text);

template <typename Value>
struct NearMiss {
    /// How it differs, as part of an id.
    std::string id;
    Value value;
};

/// Names that differ slightly from `name`, which must have at least two bytes.
std::vector<NearMiss<ServiceName>> near_misses(ServiceName const& name);
/// GUIDs that differ from `guid` in one digit.
std::vector<NearMiss<BrokerIdentifier>> near_misses(BrokerIdentifier const& guid);

}  // namespace ssbroute::conformance::derivation
