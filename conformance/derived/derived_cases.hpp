// Cases derived from golden cases, so that each rule is tested on each of an implementation's code paths.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "conformance/derived/case_filter.hpp"
#include "conformance/derived/mutable_case.hpp"

namespace ssbroute::conformance {
namespace derivation {
class Plan;
}

/// The cases derived from a corpus. They depend only on the corpus. The oracle is not consulted.
class DerivedCases {
public:
    /// Chooses what to derive, but builds no case. `originals` must have accurate `rules`, and must outlive
    /// this object.
    explicit DerivedCases(std::span<formats::GoldenCase const> originals);

    [[nodiscard]] std::vector<std::string> ids() const;
    /// The selected cases, in the order of `ids`. The filter does not affect their contents.
    [[nodiscard]] std::vector<formats::GoldenCase> build(CaseFilter const& filter = {}) const;

private:
    std::shared_ptr<derivation::Plan const> plan_;
};

namespace derivation {

/// Every transformation that `DerivedCases` uses, apart from those of the value probes.
std::vector<Transformation> all_transformations();

/// A case without id, title or source. Its outcomes are in the order of the oracle's answers.
formats::GoldenCase finished(MutableCase test_case);

}  // namespace derivation
}  // namespace ssbroute::conformance
