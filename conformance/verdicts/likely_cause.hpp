// Which rule is most likely to be the one that an implementation gets wrong.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/reports/report.hpp"

namespace ssbroute::conformance {

/// The rules that go with failure most strongly, the strongest first, at most three; none where nothing
/// fails.
///
/// How strongly is Ochiai's coefficient: the failing cases that pass the rule, over the geometric mean of all
/// failing cases and all cases that pass it. A usual mistake (usual_mistakes.hpp) speaks for its rule in the
/// same measure, with the cases that it would get wrong in place of those that pass the rule.
std::vector<Cause> likely_causes(Report const& report);

/// `It answers as if routes never expired: 9 of 9 failing cases.`
std::string in_words(Cause const& cause);

}  // namespace ssbroute::conformance
