// The oracle needs a complete instance, so it cannot read facts one by one. A Decision records which tables,
// services and settings the rules consulted, and these are read afterward.
#pragma once

#include "diagnosis/estate/fact_reader.hpp"
#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

void read_decision_facts(Estate const& estate, Walk const& walk, Hop const& hop, FactReader& facts);

/// The doubt about which database the unnamed one of this server is.
Doubt missing_use(Server const& server);

}  // namespace ssbroute::diagnosis
