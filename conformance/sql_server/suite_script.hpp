// The golden cases as one T-SQL script that records what SQL Server does.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "conformance/sql_server/staging.hpp"
#include "formats/json/golden_json.hpp"
#include "model/error.hpp"

namespace ssbroute::conformance::sql_server {

/// What the script may change.
enum class Reach : std::uint8_t { own_databases, instance_wide };

/// Like `stage`, but also skips a case that needs more than `reach`.
Expected<StagedCase> stage_within(Reach reach, Scenario const& scenario, int port = first_loopback_port);

struct SuiteScript {
    std::string text;
    /// The other cases appear as comments, with the reason they are skipped.
    std::size_t cases_run = 0;
};

SuiteScript suite_script(std::span<formats::GoldenCase const> cases, Reach reach);

/// Removes what an interrupted run of any of these cases left behind.
std::string cleanup_script(std::span<formats::GoldenCase const> cases);

}  // namespace ssbroute::conformance::sql_server
