#include "diagnosis/moves.hpp"

#include <cstddef>
#include <fmt/format.h>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "diagnosis/assessment/assessment.hpp"
#include "diagnosis/causes/cause.hpp"
#include "diagnosis/fixes/change_check.hpp"
#include "diagnosis/fixes/dba_decisions.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/proposals.hpp"
#include "diagnosis/planner/change_keys.hpp"
#include "diagnosis/planner/planner.hpp"
#include "diagnosis/status/waiting.hpp"

namespace ssbroute::diagnosis {
namespace {

// The old server was not given, or its database is offline.
std::optional<Diagnostic> move_at(TripHop const& at) {
    if (at.hop.ending == Ending::not_routed) return move_from_offline_database(at);
    auto fix = at.hop.ending == Ending::unknown_server ? follow_move(at) : std::nullopt;
    auto found = fix ? cannot_tell_reason(at.estate, at.walk, at.hop) : std::nullopt;
    if (found) offer(at.estate, *found, std::move(*fix));
    return found;
}

std::optional<Diagnostic> first_move(Estate const& estate, Conversation const& conversation,
                                     Limits const& limits) {
    auto const trip = assess(estate, conversation, follow(estate, conversation, limits), {}).trip;
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops)
            if (auto found = move_at({estate, conversation, trip, walk, hop}); found && found->fix)
                return found;
    return std::nullopt;
}

bool has_offline_database(Estate const& estate) {
    for (ServerId id = 0; id < estate.size(); ++id)
        for (auto const& [name, facts] : estate.server(id).background.facts.databases)
            if (is_known_to_be(facts.is_offline, true)) return true;
    return false;
}

// The move is only a guess, so a problem behind it is a warning, and its fix is never executable.
Diagnostic behind_move(Diagnostic problem, sql::Change const& move, UtcTime now) {
    problem.severity = Severity::warning;
    problem.notes.emplace_back("This would still block the messages once the route leads to the new server.");
    if (problem.fix && problem.fix->grade == sql::Grade::verified)
        grade(*problem.fix, depends_on_decision(move, now));
    return problem;
}

}  // namespace

std::vector<std::vector<Diagnostic>> diagnose_moves(Estate const& estate,
                                                    std::span<Conversation const> conversations,
                                                    Limits const& limits) {
    std::vector<std::vector<Diagnostic>> found(conversations.size());
    // All moves are applied at once, each route only once.
    std::vector<PlannedFix> fixes;
    std::map<std::string, std::string> effects;  // by object_key
    std::vector<std::size_t> indexes;
    std::vector<Conversation> followed;
    bool const has_offline = has_offline_database(estate);
    for (std::size_t index = 0; index < conversations.size(); ++index) {
        auto const& one = conversations[index];
        if (one.is_implied || (!one.is_waiting() && !has_offline) ||
            symptom_of(estate, one) == Symptom::ended)
            continue;
        auto move = first_move(estate, one, limits);
        if (!move) continue;
        PlannedFix planned{estate.index().servers.at(move->fix_server), move->message, *move->fix};
        auto const effect = effect_key(move->fix_server, planned.fix.change, estate.now());
        found[index].push_back(std::move(*move));
        if (planned.fix.grade == sql::Grade::needs_value) continue;
        auto const [known, is_new] = effects.try_emplace(object_key(planned, estate.now()), effect);
        if (known->second != effect) continue;
        if (is_new) fixes.push_back(std::move(planned));
        indexes.push_back(index);
        followed.push_back(one);
    }
    if (fixes.empty()) return found;
    auto const moved = with_fixes(estate, fixes);
    if (!moved) return found;

    auto plan = plan_fixes(*moved, followed, {limits});
    for (std::size_t position = 0; position < followed.size(); ++position) {
        auto const& conversation = followed[position];
        auto& problems = plan.causes[position];
        for (auto& one : assess(plan.fixed, conversation, follow(plan.fixed, conversation, limits)).problems)
            if (one.severity == Severity::error) problems.push_back(std::move(one));
        auto& reported = found[indexes[position]];
        auto const change = reported.front().fix->change;
        for (auto& one : problems) reported.push_back(behind_move(std::move(one), change, estate.now()));
    }
    return found;
}

}  // namespace ssbroute::diagnosis
