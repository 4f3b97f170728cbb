// Base cases: the golden cases, each moved to every context that the main dimensions reach.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "conformance/derived/mutable_case.hpp"

namespace ssbroute::conformance::derivation {

struct BaseCase {
    formats::GoldenCase const* original;
    MutableCase test_case;
    /// In the order of application.
    std::vector<Transformation const*> transformations;

    /// The transformation must outlive this case.
    void apply(Transformation const& transformation);
    /// `derived/ORIGINAL/FIRST+SECOND`.
    [[nodiscard]] std::string id() const;
};

/// The base cases of a corpus, best first. They point into `originals`.
std::vector<BaseCase> base_cases_of(std::span<formats::GoldenCase const> originals);

}  // namespace ssbroute::conformance::derivation
