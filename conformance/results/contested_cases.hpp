// The contested cases of a run: the readings that permit their replies, and what they mean for a pass.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "conformance/results/report.hpp"

namespace ssbroute::conformance {

/// A required case is listed under the bit of each reading whose other answer it needs, preferring answers
/// that the implementation follows. The key is 0 if only the case itself lists the reply as contested.
std::map<Answers, std::vector<CaseReport const*>> contested_by_readings(Report const& report,
                                                                        ReadingProfile const& profile);

/// The sentence that qualifies a pass with contested answers to required cases. Empty if there are none.
std::string contested_caveat(Tally const& tally);

}  // namespace ssbroute::conformance
