// The entry point of `lint`: the diagnostics of an estate and of its known conversations.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"
#include "diagnosis/model/fix_script.hpp"
#include "diagnosis/progress.hpp"

namespace ssbroute::diagnosis {

struct LintOptions {
    /// Routes that expire within this many seconds are reported.
    std::int64_t soon = std::int64_t{7} * 86400;
    /// Kinds that are neither reported nor fixed.
    std::vector<Kind> ignored = {};
    ReportProgress progress = {};
};

struct LintReport {
    /// Those of single tables first, by server and database; then those found by following messages.
    std::vector<Diagnostic> findings = {};
    /// What could not be checked, because the input does not give it.
    std::vector<Doubt> unseen = {};
    sql::FixPlan plan = {};
    /// The count and age of the waiting messages that no finding describes. Empty if there are none.
    std::string waiting = {};
};

LintReport lint(Estate const& estate, LintOptions const& options = {});

}  // namespace ssbroute::diagnosis
