// The embedded golden corpus, and the cases derived from it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "formats/json/golden_json.hpp"
#include "io/source.hpp"

namespace ssbroute::embedded {

/// The golden corpus. Each file takes two lines: its path, then its JSON.
std::string golden_corpus();

}  // namespace ssbroute::embedded

namespace ssbroute::conformance {

/// The files of the corpus, named by their relative paths.
std::vector<formats::Source> golden_corpus();

/// The golden cases, followed by the derived cases if `with_derived` is set. Derivation is skipped if `globs`
/// cannot select a derived case.
Expected<std::vector<formats::GoldenCase>> built_in_decisions(bool with_derived,
                                                              std::vector<std::string> const& globs = {});

/// The golden or derived case with this id.
std::optional<formats::GoldenCase> built_in_decision(std::string const& id);

}  // namespace ssbroute::conformance
