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
    /// Says that copies raise the share of their identifier, in the shape `two-identifiers`.
    std::string warning = {};
};

/// The result for a reply that does not take one of the routes. Returns nothing for a correct set.
std::optional<ShapeResult> unmeasured(Scenario const& scenario, OrFault<Response> const& response);

/// Runs one of `case_ids()`. A correct set shows no shares, so it counts for the rival. Returns nothing if
/// every reply is such a set. The case `picked-identifier` also runs the shape `two-identifiers`.
std::optional<ShapeResult> measure(std::string_view case_id, Ask const& ask);

}  // namespace ssbroute::conformance::deduplication
