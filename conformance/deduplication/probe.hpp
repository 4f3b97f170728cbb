// Measures whether copies of a route raise its share of the messages, which CHOOSE-0 forbids.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/protocol/fault.hpp"
#include "conformance/protocol/reply.hpp"
#include "model/scenario.hpp"

namespace ssbroute::conformance::deduplication {

/// Asks the router once. The second argument is the scenario as JSON.
using Ask = std::function<OrFault<Response>(Scenario const&, std::string const&)>;

enum class Finding : std::uint8_t { fair_share, raised_share, wrong_answer, answered_with_set, unsupported };

struct ShapeResult {
    std::string_view shape;
    Finding finding = Finding::fair_share;
    /// One line with the counts, or the reason why there are none.
    std::string summary;
    /// The lines that show the table and the message of a failure.
    std::vector<std::string> details = {};
    /// The shape can neither fail a run nor make it pass.
    bool only_warns = false;
};

/// One result for each shape. A crash, timeout or protocol mistake ends the probe.
std::vector<ShapeResult> probe(Ask const& ask);

/// Whether a shape that only warns has found a raised share or a wrong answer.
bool is_warning(ShapeResult const& result);

/// Whether a shape was measured and none failed. If `is_strict`, an unsupported shape fails.
bool passes(std::vector<ShapeResult> const& results, bool is_strict);

/// A line for each shape, the details of the first failure or warning, a pass's `caveats`, and the totals.
std::string results_text(std::vector<ShapeResult> const& results, bool is_strict,
                         std::string_view caveats = {});

}  // namespace ssbroute::conformance::deduplication
