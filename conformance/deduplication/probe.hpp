// Measures whether copies of a route raise its share of the messages, which CHOOSE-0 forbids.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/protocol/fault.hpp"
#include "conformance/protocol/reply.hpp"
#include "conformance/verdicts/verdict.hpp"
#include "model/scenario.hpp"

namespace ssbroute::conformance::deduplication {

/// Asks the router once. The second argument is the scenario as JSON.
using Ask = std::function<OrFault<Response>(Scenario const&, std::string const&)>;

/// `deduplication/SHAPE`, for each shape that can fail.
std::vector<std::string> const& case_ids();
bool is_case(std::string_view case_id);

struct ShapeResult {
    /// The explanation of a measured shape has the counts.
    Judgement judgement;
    /// The request that ended the shape early, or else the first one.
    Scenario scenario;
    OrFault<Response> response;
    /// False if a reply did not take one of the routes.
    bool is_measured = false;
};

/// Runs one of `case_ids()`. Returns nothing if the router answers with a correct set, which shows no shares.
std::optional<ShapeResult> measure(std::string_view case_id, Ask const& ask);

/// Runs the shape `two-identifiers`, which is no case. Returns a warning if the copies raise their share.
std::string identifier_warning(Ask const& ask);

}  // namespace ssbroute::conformance::deduplication
