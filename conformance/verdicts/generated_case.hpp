// Verdicts for generated scenarios, whose expected outcomes come from the oracle.
#pragma once

#include <optional>

#include "conformance/verdicts/evidence.hpp"
#include "conformance/verdicts/verdict.hpp"

namespace ssbroute::conformance {

/// The oracle's answer as a golden case without id, title or source.
formats::GoldenCase generated_case(Scenario const& scenario);

struct Assessment {
    /// A conforming answer has no explanation.
    Judgement judgement;
    std::optional<Evidence> evidence;
};

Assessment assess(Scenario const& scenario, PartialProfile const& declared, OrFault<Response> const& response,
                  Conventions conventions);

}  // namespace ssbroute::conformance
