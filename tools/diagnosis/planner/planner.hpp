// Finds the causes of blocked conversations and verifies their fixes.
#pragma once

#include <functional>
#include <span>
#include <vector>

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/fixes/apply.hpp"
#include "diagnosis/progress.hpp"
#include "oracle/limits.hpp"

namespace ssbroute::diagnosis {

struct PlanOptions {
    Limits limits = {};
    ReportProgress progress = {};
    /// Causes to leave unfixed. May be empty.
    std::function<bool(std::size_t conversation, Diagnostic const& cause)> is_ignored = {};
};

struct Plan {
    /// The estate after the verified fixes.
    Estate fixed;
    /// At most one for each object.
    std::vector<PlannedFix> verified = {};
    /// For each conversation, with final grades. Includes causes that appear only once earlier ones are
    /// fixed.
    std::vector<std::vector<Diagnostic>> causes = {};
};

/// A fix is verified if, together with the others, it meets the policy of grading.hpp.
Plan plan_fixes(Estate const& estate, std::span<Conversation const> conversations,
                PlanOptions const& options);

/// The contents of the script: the verified fixes, then the other fixes and the problems that have none.
sql::FixPlan script_plan(Plan const& plan, std::vector<Diagnostic const*> const& reported);

/// Equal for two reports of the same problem.
std::string problem_key(Diagnostic const& diagnostic);

}  // namespace ssbroute::diagnosis
