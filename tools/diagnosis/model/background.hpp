// Imported facts about an instance that routing does not use, and the assumptions made about missing input.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "diagnosis/model/facts.hpp"

namespace ssbroute {

struct ServiceOfDatabase {
    std::string database;
    std::string service;

    friend bool operator==(ServiceOfDatabase const&, ServiceOfDatabase const&) = default;
};

/// The waiting messages of a database, if a script's NEW_BROKER discards them.
struct DiscardedMessages {
    std::string script;
    std::uint64_t count = 0;
};

struct Background {
    /// The defaults that the importer used, and the statements behind the facts in doubt.
    std::vector<Doubt> assumptions = {};
    /// These can only begin conversations. A message is routed to them and then rejected (CREATE SERVICE).
    std::vector<ServiceOfDatabase> services_without_contract = {};
    ServerFacts facts = {};

    friend bool operator==(Background const&, Background const&) = default;
};

}  // namespace ssbroute
