// The part of a run that known failures and sampling depend on. `conform` takes it from a report,
// and the testing library from one test.
#pragma once

#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

#include "conformance/verdicts/known_list.hpp"
#include "conformance/verdicts/suite.hpp"
#include "conformance/verdicts/tally.hpp"
#include "conformance/verdicts/verdict.hpp"

namespace ssbroute::conformance {

struct CaseStatus {
    std::string_view id;
    /// The worst verdict of its replies.
    Verdict verdict = Verdict::conforms;
    bool is_optional = false;
    std::size_t distinct_replies = 1;
    /// Whether a reply was `error`. The verdict `differs` does not show that.
    bool has_error = false;
    /// The same for a crash, a timeout or a protocol mistake.
    bool has_fault = false;
    bool was_asked = true;
    std::span<Evidence const> evidence = {};
    bool fails_deliveries = false;

    /// How a line would list the case.
    [[nodiscard]] ListedVerdict listed() const {
        return {verdict, verdict == Verdict::violates && fails_deliveries};
    }
    [[nodiscard]] bool is_tolerated() const { return verdict == Verdict::differs && !is_optional; }
};

struct RunStatus {
    Suite suite = Suite::decisions;
    bool is_strict = true;
    bool requires_optional = false;
    /// Whether a filter or shard left out cases that could contradict an answer.
    bool is_partial = false;
    PartialProfile declared = {};
    std::vector<CaseStatus> cases = {};

    [[nodiscard]] bool is_required(CaseStatus const& one) const {
        return !one.is_optional || requires_optional;
    }
    [[nodiscard]] TalliedCase tallied(CaseStatus const& one, Known known = Known::no) const {
        return {one.verdict, is_required(one), known, one.was_asked};
    }
};

}  // namespace ssbroute::conformance
