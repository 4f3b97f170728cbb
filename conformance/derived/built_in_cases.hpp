// The embedded golden corpus, and the cases derived from it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "conformance/derived/case_filter.hpp"
#include "formats/json/golden_json.hpp"
#include "io/source.hpp"

namespace ssbroute::embedded {

/// The golden corpus. Each file takes two lines: its path, then its JSON.
std::string golden_corpus();

}  // namespace ssbroute::embedded

namespace ssbroute::conformance {

/// The files of the corpus, named by their relative paths.
std::vector<formats::Source> golden_corpus();

/// The golden decisions, which are read once.
std::vector<formats::GoldenCase> const& golden_decisions();

/// The derived cases that the filter selects. No other case is built.
std::vector<formats::GoldenCase> derived_decisions(CaseFilter const& filter = {});

/// Every golden decision, followed by `derived_decisions(filter)` if `with_derived` is set.
std::vector<formats::GoldenCase> built_in_decisions(bool with_derived, CaseFilter const& filter = {});

/// The ids of `built_in_decisions(with_derived)`, without building a derived case.
std::vector<std::string> built_in_decision_ids(bool with_derived);

/// A golden decision, followed by the cases derived from it. Empty if no golden decision has this id.
std::vector<formats::GoldenCase> built_in_family(std::string const& golden_id);

/// The golden or derived case with this id.
std::optional<formats::GoldenCase> built_in_decision(std::string const& id);

}  // namespace ssbroute::conformance
