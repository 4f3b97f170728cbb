// Selects the failure to debug first, and blames a rule if the answers justify it.
#pragma once

#include <optional>
#include <vector>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// For decisions, the rule of a known mistake that explains every new failure and that no required case
/// refutes. Empty if mistakes in different rules qualify. `followed` has the implementation's readings.
///
/// For timelines, three rules that the histories break, ordered by the rank of their failures and then by
/// their number.
std::vector<Cause> likely_causes(Report const& report, PartialProfile const& followed);

std::optional<SmallestFailure> smallest_failure(Report const& report);

/// Whether the case transcribes one of Microsoft's routing examples, instead of varying it.
inline bool transcribes_example(CaseReport const& one) {
    return one.id.starts_with("examples/") && !one.transcribes.empty();
}

/// Whether the case transcribes an example, and is judged by what that example says.
inline bool is_example(CaseReport const& one) { return transcribes_example(one) && one.departure.empty(); }

}  // namespace ssbroute::conformance
