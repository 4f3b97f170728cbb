// Judges a recorded SQL Server run like the answers of any other implementation.
#pragma once

#include <span>
#include <string>

#include "conformance/results/report.hpp"
#include "conformance/runner/runner.hpp"
#include "formats/json/golden_json.hpp"
#include "model/error.hpp"

namespace ssbroute::conformance::sql_server {

/// `cases` are selected from `corpus`. A run fails if it was interrupted, or if no outcome was observed.
Expected<Report> judge_results(std::string const& path, std::span<formats::GoldenCase const> corpus,
                               std::span<SelectedCase const> cases, RunOptions const& options);

}  // namespace ssbroute::conformance::sql_server
