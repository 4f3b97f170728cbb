// A way on which a message does not arrive. Internal to review.
#pragma once

#include <optional>
#include <vector>

#include "diagnosis/causes/cause.hpp"
#include "model/outcome.hpp"
#include "model/scenario.hpp"
#include "oracle/trace.hpp"

namespace ssbroute::diagnosis {

/// What is known beside a scenario, and which other servers have the service that its message is for.
struct Known {
    Surroundings const& surroundings;
    std::vector<NamedInstance> having_it;

    Known(ServiceName const& service, Surroundings const& around);
};

struct Failure {
    Outcome outcome;
    std::vector<TraceStep> trace;
};

/// Nothing: the message arrives, or goes on to another server, or can take too many ways to say.
std::optional<Failure> first_failure(Scenario const& scenario, Known const& known);

/// The address that a message is sent on to; nullptr: it is not.
Address const* next_address(Outcome const& outcome);

/// The same message in the tables after the change; nothing if the change cannot be.
std::optional<Scenario> after(Scenario const& scenario, Change const& change);

}  // namespace ssbroute::diagnosis
