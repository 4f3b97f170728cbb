// Gives each fix its grade, once the plan is complete.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "diagnosis/planner/task.hpp"

namespace ssbroute::diagnosis {

/// The task's causes with graded fixes. `accepted` has the effect_key of each verified fix of the plan.
std::vector<Diagnostic> final_causes(Estate const& given, Plan const& plan,
                                     std::set<std::string> const& accepted, Task task, Limits const& limits);

}  // namespace ssbroute::diagnosis
