#include "diagnosis/diagnose.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

#include "diagnosis/assessment/assessment.hpp"
#include "diagnosis/backlog.hpp"
#include "diagnosis/causes/cause.hpp"
#include "diagnosis/causes/hidden_mistakes.hpp"
#include "diagnosis/checks/failover_checks.hpp"
#include "diagnosis/estate/sending_service.hpp"
#include "diagnosis/groups.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/moves.hpp"
#include "diagnosis/planner/planner.hpp"
#include "diagnosis/preview.hpp"
#include "diagnosis/question.hpp"
#include "diagnosis/queue_evidence.hpp"
#include "diagnosis/status/status_check.hpp"
#include "diagnosis/walk/assumptions.hpp"
#include "diagnosis/walk/export_time.hpp"

namespace ssbroute::diagnosis {
namespace {

// Builds the answer for one conversation.
class AnswerBuilder {
public:
    AnswerBuilder(Estate const& estate, Conversation const& conversation, Question const& question,
                  MessageAnswer& answer)
        : estate_(estate),
          conversation_(conversation),
          question_(question),
          answer_(answer),
          assessment_(assess(estate, conversation, follow(estate, conversation, question.limits))),
          trip_(assessment_.trip),
          predates_script_(status_predates_script(estate, conversation)) {}

    void build(std::vector<Diagnostic> causes, std::vector<Diagnostic> move, Estate const& fixed,
               QueueEvidence& evidence) {
        answer_.waiting = waiting_of(estate_, conversation_);
        // A route that expired after the export is not why the messages were waiting, so it comes last.
        auto const later_causes = is_blocked_only_since_export(estate_, conversation_)
                                      ? std::exchange(causes, {})
                                      : std::vector<Diagnostic>();
        for (auto& cause : causes) {
            confirm_by_status(estate_, conversation_, cause);
            report(cause);
        }
        // Problems outside routing are checked on the path that the message takes after the fixes.
        auto const& later = trip_.is_blocked() ? fixed : estate_;
        auto const after_fixes =
            trip_.is_blocked()
                ? std::optional(assess(fixed, conversation_, follow(fixed, conversation_, question_.limits)))
                : std::nullopt;
        auto const& checked = after_fixes ? *after_fixes : assessment_;
        auto others = checked.problems;
        for (auto& one : later_message_reasons(estate_, conversation_, trip_))
            others.push_back(std::move(one));
        for (auto const& one : others)
            if (one.severity == Severity::error) report(one);
        auto reasons = cannot_tell_reasons(estate_, assessment_);
        if (answer_.waiting) {
            causes.insert(causes.end(), others.begin(), others.end());
            auto status = check_status({estate_, conversation_, trip_, answer_.outcomes, causes,
                                        predates_script_, !reasons.empty()});
            answer_.status = std::move(status.comparison);
            if (status.diagnostic) report(std::move(*status.diagnostic));
            if (predates_script_ && answer_.waiting->symptom >= Symptom::unknown)
                evidence.add_preview_assumption(conversation_.server, answer_.assumptions);
        }
        // The message will not be routed again, so it has no path to diagnose.
        if (answer_.waiting && answer_.waiting->symptom == Symptom::ended) {
            report_backlog();
            answer_.verdict = Verdict::blocked;
            return;
        }
        for (auto& one : move) report(std::move(one));
        for (auto& one : reasons) report(std::move(one));
        for (auto& one : others) report(std::move(one));
        report_backlog();
        for (auto const& cause : later_causes) report(cause);
        for (auto const& walk : trip_.walks)
            for (auto const& hop : walk.hops) add_hop({estate_, conversation_, trip_, walk, hop});
        answer_.verdict = verdict();
        answer_.is_asked = question_.message.has_value();
        if (answer_.is_asked) answer_.waiting = waiting_for(estate_, conversation_);
        if (answer_.verdict == Verdict::blocked && answer_.waiting &&
            answer_.waiting->state == Waiting::State::in_flight)
            answer_.waiting->state = Waiting::State::delayed;
        if (auto const* failure = answer_.verdict == Verdict::arrives ||
                                          (answer_.verdict == Verdict::cannot_tell && question_.message)
                                      ? evidence.against(conversation_, trip_, answer_.assumptions)
                                      : nullptr) {
            report(failure->warning);
            if (!failure->is_explained) answer_.verdict = Verdict::cannot_tell;
        }
        if (answer_.is_asked && answer_.waiting && answer_.verdict == Verdict::arrives)
            answer_.waiting->leftovers += unclaimed_identifier_sentence(estate_, conversation_);
        for (auto& one : failover_risks(later, checked.trip)) report(std::move(one));
        if (auto sender = sender_assumption(estate_, conversation_);
            sender && answer_.verdict != Verdict::blocked)
            add_once(answer_.assumptions, std::move(*sender));
    }

private:
    std::size_t report(Diagnostic diagnostic) {
        auto const [position, is_new] = positions_.try_emplace(problem_key(diagnostic), positions_.size());
        if (!is_new) return position->second;
        for (auto const& one : diagnostic.assumptions) add_once(answer_.assumptions, one);
        answer_.diagnostics.push_back(std::move(diagnostic));
        return position->second;
    }

    // A backlog is a note on its cause, or else a warning of its own.
    void report_backlog() {
        auto const waiting = answer_.waiting.value_or(Waiting());
        if (waiting.state != Waiting::State::backlog ||
            (can_be_released(waiting.symptom) && predates_script_))
            return;
        auto& all = answer_.diagnostics;
        auto const cause = std::find_if(
            all.begin(), all.end(), [](Diagnostic const& one) { return one.severity == Severity::error; });
        if (cause != all.end())
            cause->notes.push_back(backlog_sentence(estate_, conversation_));
        else
            report(unexplained_backlog(estate_, conversation_));
    }

    void add_hop(TripHop const& at) {
        auto const& hop = at.hop;
        auto message = at.walk.message;
        if (hop.previous) {
            message.origin_database.reset();
            message.to_broker_instance = at.identifier();
        }
        PathHop shown{at.walk.leg, at.server().name, as_given(std::move(message)), at.lookup.table};
        if (at.lookup.route) shown.route = at.lookup.route->name;
        if (hop.link) shown.address = hop.link->address.text();
        if (hop.link && hop.link->to) shown.next_server = estate_.server(hop.link->to->server).name;
        shown.database = hop.database;
        shown.result = hop.ending == Ending::delivered ? HopResult::delivered : HopResult::passed_on;
        if (auto why = hop.is_blocked() ? cause_of(at) : cannot_tell_reason(estate_, at.walk, hop)) {
            shown.result = hop.is_blocked() ? HopResult::blocked : HopResult::unknown;
            shown.diagnostic = report(std::move(*why));
        }
        for (auto& one : assumptions_about_omitted_input(estate_, at.walk, hop))
            add_once(answer_.assumptions, std::move(one));
        for (auto& one : assumptions_of(estate_, hop)) add_once(answer_.assumptions, std::move(one));
        if (at.server().discarded.contains(at.table().database))
            add_once(answer_.assumptions, discard_assumption(at.server(), at.table().database));
        answer_.path.push_back(std::move(shown));
    }

    [[nodiscard]] Verdict verdict() const {
        auto const& all = answer_.diagnostics;
        if (any_of(all, [](Diagnostic const& one) { return one.severity == Severity::error; }))
            return Verdict::blocked;
        // Even a blank status is a doubt: the message is waiting, and nothing that was given explains why.
        return all.empty() ? Verdict::arrives : Verdict::cannot_tell;
    }

    Estate const& estate_;
    Conversation const& conversation_;
    Question const& question_;
    MessageAnswer& answer_;
    Assessment assessment_;
    RoundTrip const& trip_;
    bool predates_script_;
    std::map<std::string, std::size_t> positions_;
};

bool shows_blocked_or_stuck_message(Diagnostic const& one) {
    return one.severity == Severity::error || one.kind == Kind::reported_by_the_server ||
           one.kind == Kind::message_backlog || one.kind == Kind::status_disagrees;
}

// These warnings change neither a verdict nor the fix script, so they are added last.
void add_hidden_mistakes(Diagnosis& found, std::vector<Conversation> const& conversations,
                         Limits const& limits) {
    auto const without = without_network_catch_alls(found.estate);
    if (!without) return;
    for (std::size_t index = 0; index < conversations.size(); ++index) {
        auto& answer = found.answers[index];
        auto& all = answer.diagnostics;
        if (answer.verdict == Verdict::arrives || answer.path.empty() ||
            !any_of(all, shows_blocked_or_stuck_message))
            continue;
        auto const trip = round_trip(found.estate, conversations[index], limits);
        for (auto& mistake : hidden_mistakes(*without, conversations[index], trip, limits))
            if (!any_of(all, [&](Diagnostic const& one) { return problem_key(one) == problem_key(mistake); }))
                all.push_back(std::move(mistake));
    }
}

Diagnosis diagnose_all(Estate const& estate, std::vector<Conversation> const& conversations,
                       Question const& question) {
    PlanOptions const options{question.limits, question.progress};
    Diagnosis found{question.after_fixes
                        ? plan_fixes(estate, conversations, options).fixed.previewing({estate})
                        : estate};
    bool const has_waiting = any_of(conversations, [](Conversation const& one) { return one.is_waiting(); });
    // A message past the limit of paths is refused here, and not explored again.
    std::vector<Conversation> within_limit;
    found.answers.reserve(conversations.size());
    for (auto const& one : conversations) {
        MessageAnswer answer{estate.server(one.server).name,
                             *Scenario::create(found.estate.targets(one.server), one.message, estate.now()),
                             one.from_service, one.is_waiting() || !has_waiting ? one.dialog.count : 0};
        if (auto outcomes = first_outcomes(answer.scenario, estate.profile(), question.limits,
                                           question.lists_expired_routes)) {
            answer.outcomes = std::move(*outcomes);
            within_limit.push_back(one);
        } else {
            answer.error = outcomes.error();
        }
        found.answers.push_back(std::move(answer));
    }
    auto plan = plan_fixes(found.estate, within_limit, options);
    note_backlogs(found.estate, plan, within_limit);
    auto moves = diagnose_moves(found.estate, within_limit, question.limits);
    QueueEvidence evidence(found.estate);
    std::size_t index = 0;
    for (auto& answer : found.answers) {
        if (answer.error) continue;
        if (question.progress) question.progress(index, within_limit.size());
        AnswerBuilder(found.estate, within_limit[index], question, answer)
            .build(std::move(plan.causes[index]), std::move(moves[index]), plan.fixed, evidence);
        ++index;
    }
    std::vector<Diagnostic const*> reported;
    for (auto const& answer : found.answers)
        for (auto const& one : answer.diagnostics) reported.push_back(&one);
    found.plan = script_plan(plan, reported);
    found.plan.checks = server_checks(estate);
    add_hidden_mistakes(found, conversations, question.limits);
    found.groups = groups_of(found.answers);
    return found;
}

}  // namespace

Expected<Diagnosis> diagnose(Estate const& estate, Question const& question) {
    if (!question.message) {
        auto found = diagnose_all(estate, estate.index().conversations, question);
        found.order = estate.index().order;
        return found;
    }
    auto const asked = conversations_asked(estate, question);
    if (!asked) return tl::unexpected(asked.error());
    auto found = diagnose_all(estate, *asked, question);
    found.order.resize(asked->size());
    std::iota(found.order.begin(), found.order.end(), std::size_t{0});
    return found;
}

}  // namespace ssbroute::diagnosis
