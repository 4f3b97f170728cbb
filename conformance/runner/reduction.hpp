// Reduces a failing scenario to the parts and values that cause the failure.
//
// This works on the JSON of the request. Unlike the shrinking of `fuzz`, it therefore keeps the spelling of
// every value, and it removes long lists in halves.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "formats/json/json_text.hpp"

namespace ssbroute::conformance {

/// Removes list elements and members for as long as `still_fails` accepts the result, which can be invalid.
/// Returns the smallest scenario so far when the deadline has passed.
formats::OrderedJson reduced(formats::OrderedJson scenario,
                             std::function<bool(formats::OrderedJson const&)> const& still_fails,
                             std::chrono::steady_clock::time_point deadline);

/// A scenario in which one value is replaced with an ordinary one.
// NOLINTNEXTLINE(bugprone-exception-escape): the default constructor of a JSON value does not throw.
struct Substitution {
    /// For example, `"Plain" in place of "sql-02"`.
    std::string description;
    formats::OrderedJson scenario;
};

/// One substitution for each name, identifier and address, in all of its spellings, and one for all times,
/// which keeps their order.
std::vector<Substitution> substitutions(formats::OrderedJson const& scenario);

}  // namespace ssbroute::conformance
