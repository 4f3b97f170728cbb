// Files that the build embeds in the program.
#pragma once

#include <string>

namespace ssbroute::embedded {

/// conformance/runner/error_cases.json.
std::string error_cases();
/// The source locations of each rule: `{"MATCH-2": ["src/routing/finding_matching_routes.cpp:38"]}`.
std::string code_of_rules();
/// The property tests of each rule and reading: `{"MATCH-2": ["NAME (FILE)"]}`.
std::string properties_of_rules();
/// spec/errata.md
std::string errata();
/// spec/sources.md, which has the conflicts that are not errata.
std::string sources();

}  // namespace ssbroute::embedded
