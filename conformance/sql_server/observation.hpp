// Derives the outcome of a case from the recorded evidence.
#pragma once

#include "conformance/protocol/reply.hpp"
#include "conformance/sql_server/results.hpp"
#include "formats/json/golden_json.hpp"

namespace ssbroute::conformance::sql_server {

/// One outcome, or Unsupported with a reason that starts with `skipped:` or `not observed:`.
Response observe(formats::GoldenCase const& golden, Results const& results);

}  // namespace ssbroute::conformance::sql_server
