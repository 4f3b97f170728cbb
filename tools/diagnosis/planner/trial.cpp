#include "diagnosis/planner/trial.hpp"

#include <fmt/format.h>
#include <set>
#include <utility>
#include <vector>

#include "diagnosis/assessment/assessment.hpp"
#include "diagnosis/causes/cause.hpp"
#include "diagnosis/fixes/change_check.hpp"
#include "diagnosis/fixes/dba_decisions.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/link_rule.hpp"
#include "diagnosis/fixes/proposals.hpp"
#include "diagnosis/planner/change_keys.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr auto blocks_new_dialogs =
    "This would block a new dialog, which carries the current broker identifier.";

// A conversation with a stale identifier stays blocked after its route is corrected. The dialog that replaces
// it shows what else has to change.
std::optional<Conversation> replacing_dialog(TripHop const& at, Diagnostic const& cause) {
    auto const& stale = at.conversation.message.to_broker_instance;
    if (cause.kind != Kind::route_for_another_identifier || !cause.fix || at.walk.is_return() ||
        at.conversation.is_implied || !stale || !at.estate.sites_with(*stale).empty())
        return std::nullopt;
    auto dialog = at.conversation;
    dialog.message.to_broker_instance = resulting_route(cause.fix->change)->broker_instance;
    return dialog.message.to_broker_instance == stale ? std::nullopt : std::optional(dialog);
}

// A probe takes its identifier from a route, so it no longer exists once a fix has replaced that identifier.
bool is_obsolete_probe(Estate const& given, Estate const& fixed, Conversation const& one) {
    auto const& identifier = one.message.to_broker_instance;
    if (!one.is_implied || !identifier) return false;
    auto const routes = [&](Estate const& estate) {
        return estate.database(origin_of(one)).routes.named(one.message.to_service_name.text());
    };
    return !routes(given).with_identifier(*identifier).empty() && !routes(fixed).empty() &&
           routes(fixed).with_identifier(*identifier).empty();
}

// The target of the conversation once the cause is fixed.
std::optional<Site> target_of(TripHop const& at, Diagnostic const& cause) {
    if (auto const* route = resulting_route(cause.fix->change);
        route != nullptr && route->broker_instance && !at.walk.is_return())
        return likely_destination(at, destinations_of(at.estate, {at.service(), route->broker_instance}));
    return likely_target(at);
}

void record_supplied_address(Trial& trial, PlannedFix const& one) {
    auto const& change = one.fix.change;
    auto const* route = resulting_route(change);
    auto const* alter = std::get_if<sql::AlterRoute>(&change);
    if (route == nullptr || (alter != nullptr && alter->before.address == route->address)) return;
    trial.supplied_addresses.insert_or_assign(
        {{one.server, std::string(sql::database_of(change))}, route->name},
        SuppliedAddress{effect_key(trial.estate.server(one.server).name, change, trial.estate.now()),
                        route->address});
}

// Null unless the cause blames an address that comes from a fix, and not from the input.
SuppliedAddress const* blamed_fix(Trial const& trial, Diagnostic const& cause) {
    if (cause.kind != Kind::route_with_wrong_address && cause.kind != Kind::forwarding_loop) return nullptr;
    auto const found = trial.supplied_addresses.find(
        {{trial.estate.index().servers.at(cause.server), cause.database}, cause.routes.front()});
    return found == trial.supplied_addresses.end() ? nullptr : &found->second;
}

}  // namespace

// The fixes that are applied together, before the conversations are examined again.
struct TrialRunner::Round {
    std::vector<PlannedFix> fixes = {};
    std::set<std::string> effects = {};
    std::set<std::string> objects = {};
    // The first new route for each table and service.
    std::map<std::pair<Site, std::optional<ServiceName>>, sql::Change> new_routes = {};
};

Trial TrialRunner::try_fixes(Estate const& start, Batch const& batch) {
    Trial trial{start};
    Round round;
    for (auto const index : batch) {
        if (examine(index, trial, round))
            trial.proposing.push_back(index);
        else if (trial.still_blocked.contains(index) && !tasks_[index].conversation.is_implied)
            trial.without_fix.push_back(index);
    }
    while (!round.fixes.empty()) {
        auto changed = with_fixes(trial.estate, round.fixes);
        if (!changed) {
            trial.objection = {Condition::runnable,
                               fmt::format("The change could not be applied: {}.", changed.error().message)};
            break;
        }
        trial.estate = std::move(*changed);
        trial.fixes.insert(trial.fixes.end(), round.fixes.begin(), round.fixes.end());
        for (auto const& one : round.fixes) record_supplied_address(trial, one);
        trial.effects.merge(round.effects);
        trial.still_blocked.clear();
        round = {};
        for (auto const index : trial.proposing) examine(index, trial, round);
    }
    return trial;
}

// Returns whether the conversation has a fix to try.
bool TrialRunner::examine(std::size_t index, Trial& trial, Round& round) {
    if (options_.progress) options_.progress(tasks_[index].conversation_index, conversation_count_);
    bool has_candidate = examine(index, nullptr, trial, round);
    for (auto& [key, other] : tasks_[index].related)
        if (examine(index, &other, trial, round)) has_candidate = true;
    return has_candidate;
}

bool TrialRunner::examine(std::size_t index, RelatedConversation* related, Trial& trial, Round& round) {
    auto const& conversation = related != nullptr ? related->conversation : tasks_[index].conversation;
    if (is_obsolete_probe(given_, trial.estate, conversation)) return false;
    auto const trip = related != nullptr ? related->trip(trial.estate, options_.limits)
                                         : follow(trial.estate, conversation, options_.limits);
    bool has_candidate = false;
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops) {
            if (!hop.is_blocked()) continue;
            trial.still_blocked.insert(index);
            TripHop const at{trial.estate, conversation, trip, walk, hop};
            auto cause = cause_of(at);
            if (auto const* fix = blamed_fix(trial, cause)) {
                tasks_[index].futile_fixes.emplace(fix->effect, fix->address);
                continue;
            }
            if (is_ignored(index, cause)) cause.fix.reset();
            bool const is_complete = cause.fix && cause.fix->grade != sql::Grade::needs_value;
            auto target = is_complete ? target_of(at, cause) : std::nullopt;
            if (target) list_assumed_names(given_, at, *target, cause);
            auto objection = is_complete ? check_change(at, cause) : std::nullopt;
            bool const is_candidate = is_complete && !objection;
            if (is_candidate) add_note(*cause.fix, unread_databases_note(at));
            // The DBA's decisions are tried too, but only to find the causes behind them.
            if (auto decision = is_complete ? check_dba_decision(at, cause) : std::nullopt) {
                trial.dba_decisions.emplace(index, cause.fix->change);
                if (objection) decision->sentence += " " + objection->sentence;
                objection = std::move(decision);
            }
            if (is_candidate && propose(cause, trial, round)) has_candidate = true;
            if (auto dialog = related == nullptr ? replacing_dialog(at, cause) : std::nullopt)
                tasks_[index].add_related({std::move(*dialog), blocks_new_dialogs});
            if (related != nullptr) {
                related->problems.insert(problem_key(cause));
                if (tasks_[index].positions.contains(problem_key(cause))) continue;
                cause.severity = Severity::warning;
                cause.notes.emplace_back(related->note);
            }
            tasks_[index].record({std::move(cause), std::move(objection), std::move(target)});
        }
    return has_candidate;
}

bool TrialRunner::propose(Diagnostic const& cause, Trial const& trial, Round& round) const {
    auto effect = effect_key(cause.fix_server, cause.fix->change, given_.now());
    if (trial.effects.contains(effect) || accepted_.contains(effect)) return false;
    PlannedFix planned{trial.estate.index().servers.at(cause.fix_server), cause.message,
                       with_assumptions(*cause.fix, cause.assumptions)};
    // One missing route gets one fix. Another version of it waits, and is usually not needed in the next
    // round.
    if (auto const* create = std::get_if<sql::CreateRoute>(&planned.fix.change)) {
        auto const [first, is_new] = round.new_routes.try_emplace(
            {{planned.server, create->database}, create->route.remote_service_name}, *create);
        if (!is_new && add_same_route(first->second, planned.fix.change)) return true;
    }
    // A different change to the same object waits for the next round.
    if (!round.effects.contains(effect) && round.objects.insert(object_key(planned, given_.now())).second) {
        round.effects.insert(std::move(effect));
        round.fixes.push_back(std::move(planned));
    }
    return true;
}

void TrialRunner::record_given_causes(Batch const& batch) {
    Trial trial{given_};
    Round unused;
    for (auto const index : batch) examine(index, trial, unused);
}

bool TrialRunner::is_ignored(std::size_t index, Diagnostic const& cause) const {
    return options_.is_ignored && options_.is_ignored(tasks_[index].conversation_index, cause);
}

}  // namespace ssbroute::diagnosis
