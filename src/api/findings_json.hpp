// Findings as JSON (spec/schema/findings.schema.json) and as SARIF 2.1.0.
#pragma once

#include <vector>

#include "diagnosis/checks/finding.hpp"
#include "diagnosis/checks/lint.hpp"
#include "import/catalog/reported.hpp"
#include "import/import.hpp"
#include "json/json_text.hpp"

namespace ssbroute::api {

/// The instances of an import, as a review takes them.
std::vector<diagnosis::NamedInstance> named_instances(formats::Import const& import);

/// `findings`, what was remarked about the input, and, in `assumptions`, what the review could not see.
formats::OrderedJson write_findings(std::vector<diagnosis::Finding> const& findings,
                                    std::vector<formats::Reported> const& reported,
                                    std::vector<diagnosis::AssumedThere> const& unseen = {});

/// The same for what shows findings beside code. Where a route was made is not known, so a finding is placed
/// in the first file of its instance, and names its routes; remarks have line and column.
formats::OrderedJson write_sarif(std::vector<diagnosis::Finding> const& findings,
                                 std::vector<formats::Reported> const& reported,
                                 std::vector<formats::InstanceSources> const& sources,
                                 std::vector<diagnosis::AssumedThere> const& unseen = {});

}  // namespace ssbroute::api
