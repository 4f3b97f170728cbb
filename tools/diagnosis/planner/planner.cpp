// Conversations are fixed in batches, because each change to a server means rebuilding its instance. A
// batch that does harm is split until the harmful fix stands alone.
#include "diagnosis/planner/planner.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <numeric>
#include <set>
#include <utility>

#include "diagnosis/causes/cause.hpp"
#include "diagnosis/fixes/change_check.hpp"
#include "diagnosis/fixes/dba_decisions.hpp"
#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/harm.hpp"
#include "diagnosis/fixes/link_rule.hpp"
#include "diagnosis/fixes/proposals.hpp"
#include "diagnosis/fixes/unblocked_conversations.hpp"
#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {
namespace {

using Batch = std::vector<std::size_t>;

constexpr auto blocks_working_messages = "After the other fixes, this would block messages that arrive now.";
constexpr auto blocks_later_messages =
    "This would block the dialog's later messages, which carry the target's broker identifier.";
constexpr auto blocks_new_dialogs =
    "This would block a new dialog, which carries the current broker identifier.";
constexpr auto leaves_trip_blocked = "This alone does not complete the round trip.";
constexpr auto solved_by_another_fix = "The verified fix for another problem solves this one too.";

// Equal for changes that differ at most in the name of a new route.
std::string effect_key(std::string const& server, sql::Change change, UtcTime now) {
    if (auto* create = std::get_if<sql::CreateRoute>(&change)) create->route.name.clear();
    return fmt::format("{}\n{}\n{}", server, sql::database_of(change), sql::statement(change, now));
}

// Equal for changes to the same route or setting.
std::string object_key(PlannedFix const& one, UtcTime now) {
    auto const& change = one.fix.change;
    auto const* route = resulting_route(change);
    return fmt::format("{}\n{}\n{}", one.server, sql::database_of(change),
                       route != nullptr ? folded(route->name) : sql::statement(change, now));
}

// Whether both changes create a route for the same service in the same table, and either can carry the
// messages of the other (MATCH-2, MATCH-3).
bool add_same_route(sql::Change const& a, sql::Change const& b) {
    auto const* first = std::get_if<sql::CreateRoute>(&a);
    auto const* second = std::get_if<sql::CreateRoute>(&b);
    return first != nullptr && second != nullptr &&
           (!first->route.broker_instance || !second->route.broker_instance ||
            first->route.broker_instance == second->route.broker_instance) &&
           first->database == second->database &&
           first->route.remote_service_name == second->route.remote_service_name;
}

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

// The first message of a dialog can arrive although the later ones are blocked (ACK-1).
std::vector<Conversation> blocked_later_messages(Estate const& estate, Conversation const& conversation,
                                                 RoundTrip const& trip) {
    std::vector<Conversation> found;
    if (conversation.is_implied) return found;
    for (auto const& target : Arrivals(trip.outward()).sites)
        if (auto const later = walk_of_later_messages(estate, conversation, target);
            later && later->is_blocked())
            found.emplace_back(conversation).message = later->message;
    return found;
}

// The target of the conversation once the cause is fixed.
std::optional<Site> target_of(TripHop const& at, Diagnostic const& cause) {
    if (auto const* route = resulting_route(cause.fix->change);
        route != nullptr && route->broker_instance && !at.walk.is_return())
        return likely_destination(at, destinations_of(at.estate, {at.service(), route->broker_instance}));
    return likely_target(at);
}

class Planner {
public:
    Planner(Estate const& estate, std::span<Conversation const> conversations, PlanOptions const& options)
        : given_(estate), options_(options), plan_{estate}, released_(estate), asked_(conversations.size()) {
        tasks_.reserve(asked_);
        for (auto const& one : conversations) tasks_.push_back({one, tasks_.size()});
    }

    Plan run() && {
        // The known conversations come first, so that `lint` gives them the same fixes as `where`.
        Batch known;
        Batch implied;
        for (std::size_t index = 0; index < asked_; ++index)
            (tasks_[index].conversation.is_implied ? implied : known).push_back(index);
        auto rejected = settle_with_members(known, {});
        if (!accepted_.empty()) record_given_causes(implied);
        if (!implied.empty()) settle_with_members(implied, std::move(rejected));
        for (std::size_t index = 0; index < asked_; ++index)
            plan_.causes.push_back(graded_causes(tasks_[index]));
        for (auto& one : plan_.verified) grade(one.fix, std::nullopt);
        return std::move(plan_);
    }

private:
    struct Trial {
        Estate estate;
        std::vector<PlannedFix> fixes = {};
        std::set<std::string> effects = {};
        // The conversations that proposed a fix, and those among them that are still blocked.
        Batch proposing = {};
        std::set<std::size_t> still_blocked = {};
        // For a conversation, the first of its fixes that only the DBA can choose.
        std::map<std::size_t, sql::Change> choices = {};
        std::optional<Objection> objection = {};
    };
    // A cause, the objection to its fix alone, and the target that the fix is for.
    struct Record {
        Diagnostic cause;
        std::optional<Objection> objection;
        std::optional<Site> target;
    };
    // A conversation that must work together with the one that is being fixed.
    struct Companion {
        Conversation conversation;
        // Tells the user why its causes are reported.
        std::string_view note;
    };
    // A conversation to fix.
    struct Task {
        Conversation conversation;
        std::size_t asked = 0;  // the caller's conversation that it belongs to
        std::vector<Record> records = {};
        std::map<std::string, std::size_t> positions = {};  // of the records, by problem
        std::map<std::string, Companion> companions = {};
        Objection objection = {Condition::effective, leaves_trip_blocked};

        void record(Record one) {
            auto const [known, is_new] = positions.try_emplace(problem_key(one.cause), records.size());
            (is_new ? records.emplace_back() : records[known->second]) = std::move(one);
        }
    };
    struct Round {
        std::vector<PlannedFix> fixes = {};
        std::set<std::string> effects = {};
        std::set<std::string> objects = {};
        // The first new route for each table and service.
        std::map<std::pair<Site, std::optional<ServiceName>>, sql::Change> new_routes = {};
    };

    [[nodiscard]] UtcTime now() const { return plan_.fixed.now(); }

    [[nodiscard]] bool is_ignored(std::size_t index, Diagnostic const& cause) const {
        return options_.is_ignored && options_.is_ignored(tasks_[index].asked, cause);
    }

    // Returns the rejected tasks of the caller.
    Batch settle_with_members(Batch const& batch, Batch rejected_earlier) {
        auto rejected = settle_all(batch, std::move(rejected_earlier));
        auto const first = tasks_.size();
        for (auto const index : rejected)
            if (std::binary_search(batch.begin(), batch.end(), index)) add_members(index);
        Batch members(tasks_.size() - first);
        std::iota(members.begin(), members.end(), first);
        settle_all(std::move(members), {});
        return rejected;
    }

    // Records the causes that the accepted fixes would hide.
    void record_given_causes(Batch const& batch) {
        Trial trial{given_};
        Round unused;
        for (auto const index : batch) examine(index, trial, unused);
    }

    // Returns the rejected tasks. Those that were rejected earlier are retried only after progress.
    Batch settle_all(Batch pending, Batch rejected_earlier) {
        rejected_ = std::move(rejected_earlier);
        // A fix that was rejected can become acceptable once others are in place.
        for (bool progressed = true; progressed; pending = std::exchange(rejected_, {})) {
            auto const accepted_before = accepted_.size();
            settle(pending);
            progressed = accepted_.size() > accepted_before;
        }
        return pending;
    }

    // With load balancing (MATCH-3), each database that a route names is a link of its own.
    void add_members(std::size_t index) {
        auto const whole = tasks_[index].conversation;
        auto const routes =
            given_.database(origin_of(whole)).routes.named(whole.message.to_service_name.text());
        if (whole.message.to_broker_instance || routes.by_identifier().size() < 2 ||
            !routes.without_identifier().empty())
            return;
        for (auto const& route : routes.all())
            if (given_.is_live(route))
                tasks_.emplace_back(Task{whole, index}).conversation.message.to_broker_instance =
                    route.broker_instance;
    }

    void settle(Batch const& batch) {
        auto trial = try_fixes(batch);
        auto& proposing = trial.proposing;
        if (proposing.empty()) return;
        if (!trial.objection && (add_later_messages(trial) || reject_unfit(trial))) return settle(proposing);
        if (auto harm =
                trial.objection ? std::nullopt : find_harm(given_, plan_.fixed, trial.estate, trial.fixes)) {
            if (proposing.size() == 1 && harm->exposed &&
                add_companion(proposing.front(), {*harm->exposed, blocks_working_messages}))
                return settle(proposing);
            trial.objection = {Condition::harmless, std::move(harm->sentence)};
        }
        if (!trial.objection) trial.objection = released_.check(plan_.fixed, trial.estate, trial.fixes);
        if (!trial.objection) {
            plan_.fixed = std::move(trial.estate);
            plan_.verified.insert(plan_.verified.end(), trial.fixes.begin(), trial.fixes.end());
            accepted_.merge(trial.effects);
        } else if (proposing.size() == 1 ||
                   (trial.fixes.size() == 1 && resulting_route(trial.fixes.front().fix.change) == nullptr)) {
            // Splitting would not help if all wait for the same setting.
            for (auto const index : proposing) reject(index, *trial.objection);
        } else {
            auto const middle = proposing.begin() + static_cast<std::ptrdiff_t>(proposing.size() / 2);
            settle(Batch(proposing.begin(), middle));
            settle(Batch(middle, proposing.end()));
        }
    }

    // Returns whether the companion is new.
    bool add_companion(std::size_t index, Companion const& companion) {
        return tasks_[index].companions.emplace(conversation_key(companion.conversation), companion).second;
    }

    // Returns whether any conversation has gained a companion.
    bool add_later_messages(Trial const& trial) {
        bool is_new = false;
        for (auto const index : trial.proposing) {
            auto const& conversation = tasks_[index].conversation;
            if (conversation.is_implied || conversation.message.to_broker_instance ||
                trial.still_blocked.contains(index))
                continue;
            auto const trip = round_trip(trial.estate, conversation, options_.limits);
            // Among several targets, one that the later messages cannot reach may not be meant at all.
            if (Arrivals(trip.outward()).sites.size() > 1) continue;
            for (auto& later : blocked_later_messages(trial.estate, conversation, trip))
                is_new |= add_companion(index, {std::move(later), blocks_later_messages});
        }
        return is_new;
    }

    // Removes the conversations whose own round trip fails a condition. Returns whether there were any.
    bool reject_unfit(Trial& trial) {
        return std::erase_if(trial.proposing, [&](std::size_t index) {
                   auto objection = check_trip(index, trial);
                   if (objection) reject(index, *objection);
                   return objection.has_value();
               }) > 0;
    }

    [[nodiscard]] std::optional<Objection> check_trip(std::size_t index, Trial const& trial) const {
        if (auto const choice = trial.choices.find(index); choice != trial.choices.end())
            return Objection{Condition::needs_no_decision,
                             "This depends on another decision: " + sql::statement(choice->second, now()),
                             "Will you make that change?"};
        auto const& conversation = tasks_[index].conversation;
        auto const trip = round_trip(trial.estate, conversation, options_.limits);
        if (trip.is_blocked()) return Objection{Condition::effective, leaves_trip_blocked};
        if (auto found = confirm_trip(given_, trial.estate, conversation, trip)) return found;
        if (!blocked_later_messages(trial.estate, conversation, trip).empty())
            return Objection{Condition::effective,
                             "Only the first message would arrive. Later ones carry the target's broker "
                             "identifier, and take a route that is blocked."};
        if (trial.still_blocked.contains(index))
            return Objection{Condition::harmless,
                             "This would let messages that arrive now take a path that is blocked."};
        for (auto const& [key, other] : tasks_[index].companions)
            if (auto found = check_links(given_, other.conversation,
                                         round_trip(trial.estate, other.conversation, options_.limits),
                                         Requirement::no_contradiction))
                return found;
        return std::nullopt;
    }

    void reject(std::size_t index, Objection objection) {
        tasks_[index].objection = std::move(objection);
        rejected_.push_back(index);
    }

    // Applies proposed fixes until there are no new ones. This terminates because no effect is applied twice.
    Trial try_fixes(Batch const& batch) {
        Trial trial{plan_.fixed};
        Round round;
        for (auto const index : batch) {
            if (examine(index, trial, round))
                trial.proposing.push_back(index);
            else if (trial.still_blocked.contains(index) && !tasks_[index].conversation.is_implied)
                rejected_.push_back(index);  // another conversation's fix can uncover its next problem
        }
        while (!round.fixes.empty()) {
            auto changed = with_fixes(trial.estate, round.fixes);
            if (!changed) {
                trial.objection = {Condition::runnable, fmt::format("The change could not be applied: {}.",
                                                                    changed.error().message)};
                break;
            }
            trial.estate = std::move(*changed);
            trial.fixes.insert(trial.fixes.end(), round.fixes.begin(), round.fixes.end());
            trial.effects.merge(round.effects);
            trial.still_blocked.clear();
            round = {};
            for (auto const index : trial.proposing) examine(index, trial, round);
        }
        return trial;
    }

    // Returns whether the conversation has a fix to try.
    bool examine(std::size_t index, Trial& trial, Round& round) {
        if (options_.progress) options_.progress(tasks_[index].asked, asked_);
        bool has_candidate = examine(index, nullptr, trial, round);
        for (auto const& [key, other] : tasks_[index].companions)
            if (examine(index, &other, trial, round)) has_candidate = true;
        return has_candidate;
    }

    bool examine(std::size_t index, Companion const* companion, Trial& trial, Round& round) {
        auto const& conversation =
            companion != nullptr ? companion->conversation : tasks_[index].conversation;
        if (is_obsolete_probe(given_, trial.estate, conversation)) return false;
        auto trip = round_trip(trial.estate, conversation, options_.limits);
        if (companion != nullptr && !conversation.from_service)
            trip.walks.erase(trip.walks.begin() + 1, trip.walks.end());
        bool has_candidate = false;
        for (auto const& walk : trip.walks)
            for (auto const& hop : walk.hops) {
                if (!hop.is_blocked()) continue;
                trial.still_blocked.insert(index);
                TripHop const at{trial.estate, conversation, trip, walk, hop};
                auto cause = cause_of(at);
                if (is_ignored(index, cause)) cause.fix.reset();
                bool const is_complete = cause.fix && cause.fix->grade != sql::Grade::needs_value;
                auto objection = is_complete ? check_change(at, cause) : std::nullopt;
                bool const is_candidate = is_complete && !objection;
                if (is_candidate) add_note(*cause.fix, unread_databases_note(at));
                // The DBA's choices are tried too, but only to find the causes behind them.
                if (auto choice = is_complete ? check_dba_decision(at, cause) : std::nullopt) {
                    trial.choices.emplace(index, cause.fix->change);
                    if (objection) choice->sentence += " " + objection->sentence;
                    objection = std::move(choice);
                }
                if (is_candidate && propose(cause, trial, round)) has_candidate = true;
                if (auto dialog = companion == nullptr ? replacing_dialog(at, cause) : std::nullopt)
                    add_companion(index, {std::move(*dialog), blocks_new_dialogs});
                if (companion != nullptr) {
                    if (tasks_[index].positions.contains(problem_key(cause))) continue;
                    cause.severity = Severity::warning;
                    cause.notes.emplace_back(companion->note);
                }
                auto target = is_complete ? target_of(at, cause) : std::nullopt;
                tasks_[index].record({std::move(cause), std::move(objection), std::move(target)});
            }
        return has_candidate;
    }

    bool propose(Diagnostic const& cause, Trial const& trial, Round& round) const {
        auto effect = effect_key(cause.fix_server, cause.fix->change, now());
        if (trial.effects.contains(effect) || accepted_.contains(effect)) return false;
        PlannedFix planned{trial.estate.index().servers.at(cause.fix_server), cause.message, *cause.fix};
        for (auto const& one : cause.assumptions)
            add_note(planned.fix, fmt::format("This assumes that {}.", one.sentence));
        // One missing route gets one fix. Another version of it waits, and is usually not needed in the next
        // round.
        if (auto const* create = std::get_if<sql::CreateRoute>(&planned.fix.change)) {
            auto const [first, is_new] = round.new_routes.try_emplace(
                {{planned.server, create->database}, create->route.remote_service_name}, *create);
            if (!is_new && add_same_route(first->second, planned.fix.change)) return true;
        }
        // A different change to the same object waits for the next round.
        if (!round.effects.contains(effect) && round.objects.insert(object_key(planned, now())).second) {
            round.effects.insert(std::move(effect));
            round.fixes.push_back(std::move(planned));
        }
        return true;
    }

    [[nodiscard]] PlannedFix const* verified_version_of(Diagnostic const& cause) const {
        auto const server = given_.index().servers.at(cause.fix_server);
        for (auto const& one : plan_.verified)
            if (one.server == server && add_same_route(one.fix.change, cause.fix->change)) return &one;
        return nullptr;
    }

    std::vector<Diagnostic> graded_causes(Task& task) const {
        std::vector<Diagnostic> causes;
        bool const is_blocked =
            !task.records.empty() &&
            (accepted_.empty() || round_trip(plan_.fixed, task.conversation, options_.limits).is_blocked());
        for (auto& record : task.records) {
            auto& cause = causes.emplace_back(std::move(record.cause));
            if (!cause.fix) continue;
            if (accepted_.contains(effect_key(cause.fix_server, cause.fix->change, now()))) {
                grade(*cause.fix, std::nullopt);
            } else if (is_blocked) {
                auto const objection = record.objection.value_or(task.objection);
                if (record.target && objection.condition <= Condition::unambiguous &&
                    objection.question.empty())
                    add_candidates(*cause.fix, given_, task.conversation, *record.target, cause.leg);
                grade(*cause.fix, objection);
            } else if (auto const* same = verified_version_of(cause)) {
                cause.fix = same->fix;
                grade(*cause.fix, std::nullopt);
            } else {
                cause.fix.reset();
                cause.advice = solved_by_another_fix;
            }
        }
        return causes;
    }

    Estate const& given_;
    PlanOptions const& options_;
    Plan plan_;
    UnblockedConversations released_;
    std::size_t asked_;  // the number of the caller's conversations, which are the first tasks
    std::vector<Task> tasks_;
    std::set<std::string> accepted_;  // effects
    Batch rejected_;
};

}  // namespace

std::string problem_key(Diagnostic const& diagnostic) {
    return diagnostic.server + '\0' + diagnostic.database + '\0' + diagnostic.message;
}

Plan plan_fixes(Estate const& estate, std::span<Conversation const> conversations,
                PlanOptions const& options) {
    return Planner(estate, conversations, options).run();
}

sql::FixPlan script_plan(Plan const& plan, std::vector<Diagnostic const*> const& reported) {
    auto const& estate = plan.fixed;
    sql::FixPlan script{.has_several_servers = estate.size() > 1};
    std::set<std::string> listed_already;
    for (auto const& one : plan.verified) {
        auto const& server = estate.server(one.server);
        script.steps.push_back({server.connection_name(), one.reason, one.fix});
        listed_already.insert(effect_key(server.name, one.fix.change, estate.now()));
    }
    for (auto const* one : reported) {
        if (one->fix ? one->fix->grade == sql::Grade::verified : one->advice == solved_by_another_fix)
            continue;
        // The script may start a replica's endpoint for another conversation.
        if (one->kind == Kind::replica_endpoint_down &&
            !estate.server(estate.index().servers.at(one->server)).is_endpoint_down())
            continue;
        auto key = one->fix ? effect_key(one->fix_server, one->fix->change, estate.now()) : problem_key(*one);
        if (!listed_already.insert(std::move(key)).second) continue;
        if (one->fix)
            script.steps.push_back(
                {estate.server(estate.index().servers.at(one->fix_server)).connection_name(), one->message,
                 *one->fix});
        else
            script.remaining.push_back(
                fmt::format("{}{}{}{}", script.has_several_servers ? one->server + ": " : "", one->message,
                            one->advice.empty() ? "" : " ", one->advice));
    }
    return script;
}

}  // namespace ssbroute::diagnosis
