// Probes: each names a transformation to test, and the features of a base case that could affect the result.
//
// A probe adds, for example, an expired route. Doing so to every base case would give too many cases, so the
// probe groups the base cases by some features, such as the direction and the matching step, and uses one of
// each group.
//
// Each of those yields two derived cases. They differ in the *neutral dimensions* (contexts.hpp): aspects
// that must not affect routing, such as the order of the routes. Each such aspect is changed in one of the
// two. README.md has a whole example.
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
    /// The transformation to test: one for both derived cases, or one for each. If there is none, only the
    /// neutral dimensions change.
    std::vector<Transformation> variants;
    /// A base case is used if it is the first of its group under any of these.
    std::vector<Grouping> groupings;
    /// Only the first `neutral_count` entries of `neutral_dimensions()` are changed.
    std::size_t neutral_count = neutral_dimensions().size();
    /// Applied before the variant, where its side condition holds.
    std::optional<Transformation> preparation = std::nullopt;
};

/// In the order of their cases.
std::vector<Probe> const& probes();

}  // namespace ssbroute::conformance::derivation
