// Probes that try real values, sizes, JSON forms and sequences on the rule paths that read them.
//
// A probe lists rule paths and transformations. It applies the transformations to base cases on those paths,
// and they are valid only there. Their ids have the form TOPIC.VARIANT.
//
// For example, one size probe has the path `named_hop`: a single route names the service, and the message is
// sent or forwarded by it. The transformation `size-routes.1100-0` puts 1,100 unrelated routes before that
// route. The permitted outcome stays the same, so a router that reads only the start of a table fails.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "conformance/derived/decoy_routes.hpp"
#include "conformance/derived/rule_paths.hpp"

namespace ssbroute::conformance::derivation {

/// A path has up to four contexts: outgoing or incoming, with or without an identifier.
enum class Contexts : std::uint8_t { one, all };

struct ValueProbe {
    std::vector<RulePath const*> paths;
    /// With `Contexts::all`, the cases of one context are consecutive and in this order.
    std::vector<Transformation> transformations = {};
    Contexts contexts = Contexts::one;

    void add(std::string id, std::string description, std::function<void(MutableCase&)> apply,
             std::optional<Rule> tested_rule = std::nullopt);
};
using ValueProbes = std::vector<ValueProbe>;

/// The values of the catalog. The outcomes follow from the laws RENAMING, UNRELATED, LIFETIME and ORDER.
ValueProbes catalog_probes();
/// Long lists.
ValueProbes size_probes();
/// Other JSON for the same scenario.
ValueProbes json_probes();
/// Consecutive requests that differ in one member.
ValueProbes sequence_probes();

/// All of the above.
ValueProbes const& value_probes();

}  // namespace ssbroute::conformance::derivation
