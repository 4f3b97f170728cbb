#include "diagnosis/planner/final_causes.hpp"

#include <fmt/format.h>
#include <set>
#include <utility>
#include <vector>

#include "diagnosis/fixes/dba_decisions.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/planner/change_keys.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {
namespace {

PlannedFix const* verified_version_of(Plan const& plan, Diagnostic const& cause) {
    auto const server = plan.fixed.index().servers.at(cause.fix_server);
    for (auto const& one : plan.verified)
        if (one.server == server && add_same_route(one.fix.change, cause.fix->change)) return &one;
    return nullptr;
}

void withdraw_fix(Diagnostic& cause, Address const& address) {
    cause.fix.reset();
    cause.notes.push_back(
        fmt::format("No fix is offered: the input suggests the address {}, but that would not reach the "
                    "service from here.",
                    address.text()));
    if (cause.advice.empty())
        cause.advice =
            "Give the route an address that reaches the service. For a port mapping or another name of a "
            "given server, add --alias HOST:PORT=NAME.";
}

}  // namespace

std::vector<Diagnostic> final_causes(Estate const& given, Plan const& plan,
                                     std::set<std::string> const& accepted, Task task, Limits const& limits) {
    std::vector<Diagnostic> causes;
    bool const is_task_blocked =
        !task.causes.empty() &&
        (accepted.empty() || round_trip(plan.fixed, task.conversation, limits).is_blocked());
    std::set<std::string> unsolved;
    for (auto& [key, other] : task.related)
        if (!is_task_blocked && !other.problems.empty() && other.trip(plan.fixed, limits).is_blocked())
            unsolved.merge(other.problems);
    for (auto& found : task.causes) {
        auto& cause = causes.emplace_back(std::move(found.cause));
        if (!cause.fix) continue;
        auto const effect = effect_key(cause.fix_server, cause.fix->change, given.now());
        bool const is_blocked = is_task_blocked || (unsolved.contains(problem_key(cause)) &&
                                                    verified_version_of(plan, cause) == nullptr);
        if (accepted.contains(effect)) {
            grade(*cause.fix, std::nullopt);
        } else if (auto const futile = task.futile_fixes.find(effect);
                   is_blocked && futile != task.futile_fixes.end()) {
            withdraw_fix(cause, futile->second);
        } else if (is_blocked) {
            auto const objection = found.objection.value_or(task.objection);
            if (found.target && objection.condition <= Condition::unambiguous && objection.question.empty())
                add_candidates(*cause.fix, given, task.conversation, *found.target, cause.leg);
            grade(*cause.fix, objection);
        } else if (auto const* same = verified_version_of(plan, cause)) {
            cause.fix = same->fix;
            grade(*cause.fix, std::nullopt);
        } else {
            cause.fix.reset();
            cause.advice = "The verified fix for another problem solves this one too.";
            cause.is_solved_by_another_fix = true;
        }
    }
    return causes;
}

}  // namespace ssbroute::diagnosis
