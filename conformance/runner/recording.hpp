// Collects the replies to a case in its report.
#pragma once

#include <optional>

#include "conformance/runner/suite_case.hpp"

namespace ssbroute::conformance {

/// Counts a reply if the report already has an equal one. Returns false if it does not.
bool count_repeated_reply(CaseReport& report, OrFault<Response> const& reply);

/// Adds a new reply. The case gets the worst verdict of its replies, and each of them is evidence.
void add_reply(CaseReport& report, SuiteCase const& asked, OrFault<Response> const& reply,
               Judgement const& judgement);

void add_evidence(CaseReport& report, std::optional<Evidence> const& evidence);

}  // namespace ssbroute::conformance
