// Probes: each names a transformation to test, and the features of a base case that could affect the result.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "conformance/derived/base_cases.hpp"
#include "conformance/derived/contexts.hpp"

namespace ssbroute::conformance::derivation {

enum Feature : std::uint8_t {
    // The golden case.
    origin,
    // Outgoing or incoming, and whether the message loops.
    direction,
    // Whether an incoming message can be forwarded.
    forwarding,
    has_identifier,
    // Whether a database of the instance has the conversation's identifier.
    has_local_identifier,
    has_service,
    // The rule that ends matching or prevents it.
    match_step,
    // Whether a TRANSPORT decoy would send a message that is otherwise delayed.
    shows_transport,
    // The types of the permitted outcomes.
    outcome_types,
    all_rules,
    // The kinds of the routes that MATCH-4 or the CHOOSE rules can use.
    route_kind_set,
    // The kind of those routes if they all have one kind, and otherwise the CHOOSE rules that apply.
    deciding_route,
    feature_count,
};

using Features = std::array<std::uint64_t, feature_count>;

Features features_of(BaseCase const& base, std::span<formats::GoldenCase const> originals);

/// Base cases are in the same group if they agree in these features.
using Grouping = std::vector<Feature>;

struct Probe {
    /// The transformation for the first and the second case of a base case. If empty, the base case is tested
    /// as it is.
    std::vector<Transformation> variants;
    /// A base case is used if it is the first of its group under any of these.
    std::vector<Grouping> groupings;
    /// How many of the neutral dimensions are varied, counted from the first.
    std::size_t neutral_count = neutral_dimensions().size();
    /// Applied before the variant, where its side condition holds.
    std::optional<Transformation> preparation = std::nullopt;
};

/// In the order of their cases.
std::vector<Probe> const& probes();

}  // namespace ssbroute::conformance::derivation
