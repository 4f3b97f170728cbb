// Conversations are fixed in batches, because each change to a server means rebuilding its instance. A
// batch that does harm is split until the harmful fix stands alone.
#include "diagnosis/planner/planner.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>
#include <vector>

#include "diagnosis/fixes/grading.hpp"
#include "diagnosis/fixes/harm.hpp"
#include "diagnosis/fixes/link_rule.hpp"
#include "diagnosis/planner/final_causes.hpp"
#include "diagnosis/planner/trial.hpp"
#include "diagnosis/planner/trip_check.hpp"
#include "diagnosis/planner/unblocked_conversations.hpp"
#include "diagnosis/status/waiting.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr auto blocks_working_messages = "After the other fixes, this would block messages that arrive now.";
constexpr auto blocks_later_messages =
    "This would block the dialog's later messages, which carry the target's broker identifier.";

std::vector<Task> tasks_for(std::span<Conversation const> conversations) {
    std::vector<Task> tasks;
    tasks.reserve(conversations.size());
    for (auto const& one : conversations) tasks.push_back({one, tasks.size()});
    return tasks;
}

class Planner {
public:
    Planner(Estate const& estate, std::span<Conversation const> conversations, PlanOptions const& options)
        : given_(estate),
          options_(options),
          plan_{estate},
          unblocked_(estate),
          conversation_count_(conversations.size()),
          tasks_(tasks_for(conversations)),
          trials_(estate, options, tasks_, accepted_) {}

    Plan run() && {
        // The known conversations come first, so that `lint` gives them the same fixes as `where`.
        Batch known;
        Batch implied;
        for (std::size_t index = 0; index < conversation_count_; ++index)
            if (symptom_of(given_, tasks_[index].conversation) != Symptom::ended)
                (tasks_[index].conversation.is_implied ? implied : known).push_back(index);
        auto rejected = plan_with_load_balancing(known, {});
        if (!accepted_.empty()) trials_.record_given_causes(implied);
        if (!implied.empty()) plan_with_load_balancing(implied, std::move(rejected));
        for (std::size_t index = 0; index < conversation_count_; ++index)
            plan_.causes.push_back(
                final_causes(given_, plan_, accepted_, std::move(tasks_[index]), options_.limits));
        for (auto& one : plan_.verified) grade(one.fix, std::nullopt);
        return std::move(plan_);
    }

private:
    // Returns the rejected tasks of the caller.
    Batch plan_with_load_balancing(Batch const& batch, Batch rejected_earlier) {
        auto rejected = plan_until_stable(batch, std::move(rejected_earlier));
        auto const first = tasks_.size();
        for (auto const index : rejected)
            if (std::binary_search(batch.begin(), batch.end(), index)) add_load_balanced_targets(index);
        Batch targets(tasks_.size() - first);
        std::iota(targets.begin(), targets.end(), first);
        plan_until_stable(std::move(targets), {});
        return rejected;
    }

    // Returns the rejected tasks. Those that were rejected earlier are retried only after progress.
    Batch plan_until_stable(Batch pending, Batch rejected_earlier) {
        rejected_ = std::move(rejected_earlier);
        // A fix that was rejected can become acceptable once others are in place.
        for (bool progressed = true; progressed; pending = std::exchange(rejected_, {})) {
            auto const accepted_before = accepted_.size();
            plan_batch(pending);
            progressed = accepted_.size() > accepted_before;
        }
        return pending;
    }

    // With load balancing (MATCH-3), each database that a route names is a link of its own.
    void add_load_balanced_targets(std::size_t index) {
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

    // Accepts the fixes of the batch if they meet the policy together, and otherwise tries each half.
    void plan_batch(Batch const& batch) {
        auto trial = trials_.try_fixes(plan_.fixed, batch);
        // Another conversation's fix can uncover their next problem, so these are tried again.
        rejected_.insert(rejected_.end(), trial.without_fix.begin(), trial.without_fix.end());
        auto& proposing = trial.proposing;
        if (proposing.empty()) return;
        if (!trial.objection && (add_later_messages(trial) || reject_failed_trips(trial)))
            return plan_batch(proposing);
        if (auto harm =
                trial.objection ? std::nullopt : find_harm(given_, plan_.fixed, trial.estate, trial.fixes)) {
            if (proposing.size() == 1 && harm->exposed &&
                tasks_[proposing.front()].add_related({*harm->exposed, blocks_working_messages}))
                return plan_batch(proposing);
            trial.objection = {Condition::harmless, std::move(harm->sentence)};
        }
        if (!trial.objection) trial.objection = unblocked_.check(plan_.fixed, trial.estate, trial.fixes);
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
            plan_batch(Batch(proposing.begin(), middle));
            plan_batch(Batch(middle, proposing.end()));
        }
    }

    // Returns whether any conversation has gained a related one.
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
                is_new |= tasks_[index].add_related({std::move(later), blocks_later_messages});
        }
        return is_new;
    }

    // Removes the conversations whose own round trip fails a condition. Returns whether there were any.
    bool reject_failed_trips(Trial& trial) {
        return std::erase_if(trial.proposing, [&](std::size_t index) {
                   auto objection = check_trip(given_, trial, tasks_[index], index, options_.limits);
                   if (objection) reject(index, *objection);
                   return objection.has_value();
               }) > 0;
    }

    void reject(std::size_t index, Objection objection) {
        tasks_[index].objection = std::move(objection);
        rejected_.push_back(index);
    }

    Estate const& given_;
    PlanOptions const& options_;
    Plan plan_;
    UnblockedConversations unblocked_;
    std::size_t conversation_count_;  // the caller's conversations are the first tasks
    std::vector<Task> tasks_;
    std::set<std::string> accepted_;  // the effect_key of each verified fix
    Batch rejected_;
    TrialRunner trials_;
};

}  // namespace

std::string problem_key(Diagnostic const& diagnostic) {
    return diagnostic.server + '\0' + diagnostic.database + '\0' + diagnostic.message;
}

Plan plan_fixes(Estate const& estate, std::span<Conversation const> conversations,
                PlanOptions const& options) {
    return Planner(estate, conversations, options).run();
}

}  // namespace ssbroute::diagnosis
