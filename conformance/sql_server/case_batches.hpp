// The batch that sets up one case, sends its message and prints the evidence.
#pragma once

#include "conformance/sql_server/staging.hpp"
#include "formats/json/golden_json.hpp"
#include "formats/sql/script.hpp"

namespace ssbroute::conformance::sql_server {

/// An error is recorded as the result of this case, and the run continues.
void write_case(sql::Script& script, formats::GoldenCase const& golden, StagedCase const& staged);

}  // namespace ssbroute::conformance::sql_server
