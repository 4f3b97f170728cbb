// Probes that try real values, sizes, JSON forms and sequences on the rule paths that read them.
//
// A probe's transformations are valid only on its paths, which are their side condition. Their ids have the
// form TOPIC.VARIANT.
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
