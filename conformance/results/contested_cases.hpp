// Groups the contested cases of a run by the readings that permit their replies.
#pragma once

#include <map>
#include <vector>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// A required case is listed under the bit of each reading whose other answer it needs, preferring answers
/// that the implementation follows. The key is 0 if only the case itself lists the reply as contested.
std::map<Answers, std::vector<CaseReport const*>> contested_by_readings(Report const& report,
                                                                        ReadingProfile const& profile);

}  // namespace ssbroute::conformance
