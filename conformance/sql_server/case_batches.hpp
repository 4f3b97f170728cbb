// The batches that set up one case, send its message and print the evidence.
#pragma once

#include "conformance/sql_server/staging.hpp"
#include "json/golden_json.hpp"
#include "sql/script.hpp"

namespace ssbroute::conformance::sql_server {

/// Failing to create a database stops the run. A later error is recorded, and the run continues.
void write_case(sql::Script& script, formats::GoldenCase const& golden, StagedCase const& staged);

}  // namespace ssbroute::conformance::sql_server
