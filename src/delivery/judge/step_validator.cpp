#include "delivery/judge/step_validator.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "delivery/judge/candidate_steps.hpp"
#include "delivery/judge/connections.hpp"
#include "delivery/judge/covered_messages.hpp"
#include "delivery/judge/delivery_validator.hpp"
#include "delivery/judge/effects.hpp"
#include "delivery/judge/history_state.hpp"
#include "delivery/judge/obligations.hpp"
#include "delivery/judge/omitted_arrivals.hpp"
#include "delivery/judge/omitted_retries.hpp"

namespace ssbroute::delivery::judge {
namespace {

// If several copies match a step, the one with the most urgent obligation takes it. The sender's copy is
// never consumed, so it ranks above other waiting copies.
int urgency(Copies const& copies) {
    if (!copies.fresh.empty()) return copies.origin ? 2 : 3;
    return copies.is_senders() ? 1 : 0;
}

// The ids of the rules that permit the candidates but not the wrong step. A rule that is rarely applied is
// the likeliest to have been overlooked, so those come first.
std::vector<std::string_view> rules_behind(std::vector<CandidateStep> const& candidates,
                                           Observation const& wrong, bool ignores_pin) {
    auto const member = entry(wrong.kind).object;
    bool const is_arrival =
        member == "database" || member == "identifier" || wrong.kind == ObservationKind::acknowledge;
    RuleSet routing;
    RuleOverTimeSet over_time;
    for (auto const& candidate : candidates) {
        routing |= candidate.step.rules;
        if (is_arrival || (candidate.effect != Effect::receive && candidate.effect != Effect::acknowledge))
            over_time |= candidate.step.rules_over_time;
        if (candidate.partner) over_time.insert(RuleOverTime::mirror_2);
    }
    if (ignores_pin) over_time.insert(RuleOverTime::ack_1);
    if (wrong.kind == ObservationKind::discard || wrong.kind == ObservationKind::go_round)
        over_time.insert(RuleOverTime::loop_2);
    std::vector<std::string_view> ids;
    auto const add = [&](auto const& applied, auto rule) {
        if (applied.contains(rule) && std::find(ids.begin(), ids.end(), id(rule)) == ids.end())
            ids.push_back(id(rule));
    };
    for (auto const rule : {Rule::enabled_2, Rule::enabled_3, Rule::expiry_1, Rule::forward_1, Rule::loop_1})
        add(routing, rule);
    for (auto const& one : rules_over_time)
        if (one.rule != RuleOverTime::delay_1) add(over_time, one.rule);
    for (auto const& one : rules)
        if (one.rule != Rule::scope_1 && one.rule != Rule::scope_2) add(routing, one.rule);
    add(over_time, RuleOverTime::delay_1);
    return ids;
}

bool gives_up(Observation const& step) {
    return step.part == Part::message &&
           (step.kind == ObservationKind::error || step.kind == ObservationKind::discard ||
            step.kind == ObservationKind::drop);
}

bool gives_up_expired(Chronology const& time, MessageKey key, Observation const& step) {
    return (gives_up(step) || (step.part == Part::message && step.kind == ObservationKind::expire)) &&
           is_past_lifetime(time.latest(step.at), time.dialog(time.send(key).conversation).expires);
}

// Checks one step of a known message at a known instance.
class StepCheck {
public:
    StepCheck(HistoryState& state, MessageRecord& message, InstanceNumber instance, Observation const& step)
        : state_(state), time_(state.chronology), message_(message), instance_(instance), step_(step) {}

    std::optional<Violation> run() {
        if (auto violation = check_deadlines_here()) return violation;
        if (gives_up_expired(time_, message_.key, step_) && may_give_up(state_.dialog(message_).expires)) {
            auto& expired_at = state_.side(message_).expired_at;
            expired_at = std::min(expired_at, step_.at);
            if (auto violation = missing_expiry(state_, message_)) return violation;
            // Only a `drop` can also be the outcome of a decision.
            if (step_.kind != ObservationKind::drop || !accept_candidate()) record_giving_up();
            return std::nullopt;
        }
        if (auto const held = held_here()) return release(held->first, held->second);
        if (step_.kind == ObservationKind::delay && is_first_attempt())
            assume_delay(state_, message_, step_.at);
        if (accept_candidate() || needs_no_copy()) return std::nullopt;
        if (is_first_attempt()) {
            if (step_.kind == ObservationKind::delay) {
                add_unlogged_predecessors();
                assume_delay(state_, message_, step_.at);
            }
            assume_end_of_delay(state_, message_, step_.at);
            if (accept_candidate()) return std::nullopt;
        }
        if (step_.part == Part::acknowledgement && accept_inferred_acknowledgement()) return std::nullopt;
        if (step_.part == Part::message &&
            (step_.kind == ObservationKind::deliver || step_.kind == ObservationKind::duplicate)) {
            // The message may have been held, without a step, before its database failed over or moved here.
            for (auto& copies : message_.copies)
                if (!is_here(copies)) assume_arrival(state_, message_, copies, instance_, step_.at);
            if (auto const held = held_here()) return release(held->first, held->second);
            if (accept_candidate()) return std::nullopt;
        }
        auto violation = explain();
        if (follows_unlogged_arrival()) return std::nullopt;
        return violation;
    }

private:
    [[nodiscard]] bool is_here(Copies const& copies) const {
        return copies.origin ? state_.may_be_at(*copies.origin, instance_, step_.at) : copies.at == instance_;
    }
    [[nodiscard]] bool is_at_sender() const {
        return state_.may_be_at(message_.sender.database, instance_, step_.at);
    }
    [[nodiscard]] bool is_first_attempt() const {
        return step_.part == Part::message &&
               std::any_of(message_.copies.begin(), message_.copies.end(), [&](Copies const& one) {
                   return one.is_senders() && !one.has_logged_attempt() && is_here(one);
               });
    }

    // A message that was sent during an outage has no step until a retry succeeds, but can delay its side.
    void add_unlogged_predecessors() {
        for (auto const event : state_.dialog(message_).sends(message_.sent_by)) {
            MessageKey const key{event, 1};
            if (message_.key.event <= event) break;
            if (state_.messages.contains(key)) continue;
            auto const senders = state_.senders(key);
            if (!senders.is_certain || senders.possible.front().first != message_.sender) continue;
            auto& earlier = state_.add_message(key, message_.sender, senders.possible.front().second);
            // A missing step is reported when the history ends, or mentions that message.
            check_deadlines(state_, earlier, earlier.copies.front(), step_.at);
        }
    }

    // Only this instance's log is known to be complete up to the step.
    std::optional<Violation> check_deadlines_here() {
        auto const check_all = [&](bool of_message) -> std::optional<Violation> {
            for (auto& copies : message_.copies)
                if ((copies.part == Part::message) == of_message && is_here(copies))
                    if (auto violation = check_deadlines(state_, message_, copies, step_.at))
                        return violation;
            return std::nullopt;
        };
        if (auto violation = check_all(true)) return violation;
        if (step_.part == Part::acknowledgement) record_acknowledge_events(state_, message_, step_.at);
        return check_all(false);
    }

    [[nodiscard]] std::vector<CandidateStep> candidates_here() const {
        std::vector<CandidateStep> result;
        for (auto& copies : message_.copies) {
            if (copies.part != step_.part || !copies.exists_by(time_.latest(step_.at)) || !is_here(copies))
                continue;
            auto candidates = candidate_steps(state_, message_, copies, instance_, step_.at);
            std::copy_if(std::make_move_iterator(candidates.begin()),
                         std::make_move_iterator(candidates.end()), std::back_inserter(result),
                         [&](CandidateStep const& one) { return one.at == instance_; });
        }
        return result;
    }

    bool accept_candidate() {
        auto candidates = candidates_here();
        std::erase_if(candidates,
                      [&](CandidateStep const& one) { return one.broken_rule || !one.matches(step_); });
        if (candidates.empty()) return false;
        // An event at the very end of the tolerance window is used only if nothing else explains the step.
        auto const is_far_ahead = [&](CandidateStep const& one) {
            return one.view.version > 0 && time_.time_of(one.view.version - 1) == time_.latest(step_.at);
        };
        if (step_.at < time_.latest(step_.at) &&
            std::any_of(candidates.begin(), candidates.end(),
                        [&](CandidateStep const& one) { return !is_far_ahead(one) && !one.needs_timeout; }))
            std::erase_if(candidates, is_far_ahead);
        auto const rank = [](CandidateStep const& one) {
            return std::tuple(!one.needs_timeout, urgency(*one.copies), !one.is_alternative);
        };
        std::iter_swap(candidates.begin(),
                       std::max_element(candidates.begin(), candidates.end(),
                                        [&](CandidateStep const& one, CandidateStep const& other) {
                                            return rank(one) < rank(other);
                                        }));
        record_step(state_, message_, candidates, step_, Logged::yes);
        return true;
    }

    bool accept_inferred_acknowledgement() {
        // An acknowledgement that a message can have carried does not show that a waiting copy has arrived.
        bool const is_carried = may_carry_acknowledgement(state_, message_, instance_, step_.at);
        for (auto& copies : message_.copies)
            if (is_carried && !copies.origin && copies.fresh.empty())
                excuse_arrival(state_, message_, copies, instance_, step_.at);
            else
                assume_arrival(state_, message_, copies, instance_, step_.at);
        record_acknowledge_events(state_, message_, time_.latest(step_.at));
        if (accept_candidate()) return true;
        record_spare_acknowledgements(state_, message_, instance_, step_.at);
        return accept_candidate() || accept_covered();
    }

    // Of two copies that arrive together, the first may have been held without a step. A copy may also have
    // arrived in one database while another one here sent a message.
    bool follows_unlogged_arrival() {
        if (step_.kind != ObservationKind::duplicate && step_.part != Part::acknowledgement) return false;
        for (auto& copies : message_.copies) assume_arrival(state_, message_, copies, instance_, step_.at);
        return accept_candidate();
    }

    // ---- steps that use no copy

    // If the step delivers a held message, returns the database that holds it.
    [[nodiscard]] std::optional<std::pair<Incarnation, NetworkView>> held_here() const {
        if (step_.kind != ObservationKind::deliver || step_.part != Part::message) return std::nullopt;
        for (auto const view : time_.views(step_.at, message_.key.event)) {
            auto const& network = time_.network(view);
            auto const number = network.database({instance_, step_.object});
            if (!number || network.place(*number, instance_).instance != instance_) continue;
            auto const database = time_.incarnation(*number, view);
            auto const* receipt = message_.receipt(database);
            if (receipt != nullptr && !receipt->delivered && !receipt->is_stray &&
                receipt->arrived <= time_.latest(step_.at) && network.instance(instance_).reach == Reach::up)
                return std::pair(database, view);
        }
        return std::nullopt;
    }

    std::optional<Violation> release(Incarnation database, NetworkView view) {
        if (time_.has_expired(message_.key, step_.at))
            return Violation{{id(RuleOverTime::loop_2)}, "the conversation's lifetime is over"};
        auto const due = state_.predecessor_delivered(message_, database).value_or(step_.at);
        auto const order = id(RuleOverTime::order_1);
        if (time_.latest(step_.at) < due)
            return Violation{{order}, "an earlier message has not been delivered in this database"};
        if (message_.receipt(database)->is_certain && time_.after_grace(database.database, due) < step_.at)
            return Violation{{order},
                             fmt::format("the delivery of the held message was due at {}", due.text())};
        record_release(state_, message_, database, view);
        return std::nullopt;
    }

    bool accept_covered() {
        if (step_.kind != ObservationKind::acknowledge || !is_at_sender() ||
            !is_covered(state_, message_, instance_, step_.at))
            return false;
        record_acknowledged(state_, message_, step_.at);
        return true;
    }

    // Whether the sender is here, and has had the message in its queue since its side could end at `end`.
    [[nodiscard]] bool may_give_up(UtcTime end) const {
        return end <= time_.latest(step_.at) && time_.earliest(end) <= message_.acknowledged_at &&
               !message_.is_given_up && is_at_sender();
    }

    void record_giving_up() {
        // The step may instead be that of a copy in transit, or the outcome of a decision.
        auto const candidates = candidates_here();
        message_.is_given_up =
            std::none_of(candidates.begin(), candidates.end(),
                         [&](CandidateStep const& one) { return !one.broken_rule && one.matches(step_); });
    }

    bool accept_giving_up() {
        if (!may_give_up(state_.end_of_sender(message_))) return false;
        record_giving_up();
        if (message_.sent_by == SentBy::target &&
            state_.refusal_of(message_.conversation, message_.sender) <= time_.latest(step_.at))
            state_.side(message_).has_error = true;
        return true;
    }

    bool needs_no_copy() {
        auto const kind = step_.kind;
        if (gives_up(step_)) return accept_giving_up();
        if (kind == ObservationKind::drop || kind == ObservationKind::discard) {
            auto const delayed = message_.responses_delayed.extract({step_.part, instance_});
            return delayed && time_.earliest(step_.at) <= delayed.mapped();
        }
        if (kind == ObservationKind::acknowledge)
            return step_.part == Part::acknowledgement && message_.is_acknowledged() &&
                   step_.at <= time_.latest(message_.acknowledged_at) && is_at_sender();
        if (outlasts_acknowledgement()) return true;
        return entry(kind).object == "address" && state_.partners.accept_late_answer(instance_, step_);
    }

    // An attempt that is under way can still fail after an earlier copy has been acknowledged.
    [[nodiscard]] bool outlasts_acknowledgement() const {
        return step_.part == Part::message && is_connection_failure(step_.kind) &&
               message_.is_acknowledged() &&
               step_.at <= message_.acknowledged_at.after_seconds(time_.network_timeout()) &&
               is_at_sender() && may_time_out(time_, instance_, Address(step_.object), step_.at);
    }

    // ---- reporting

    Violation explain() {
        auto violation = reason_for_rejection();
        auto const suggest_steps_of = [&](auto const& is_wanted) {
            if (!violation.instead.empty()) return;
            for (auto& copies : message_.copies)
                if (is_wanted(copies))
                    suggest(state_, message_, candidate_steps(state_, message_, copies, copies.at, step_.at),
                            violation.instead);
        };
        // Copies that await their first step explain more than the possible retries do.
        suggest_steps_of([](Copies const& one) { return !one.fresh.empty(); });
        suggest_steps_of([&](Copies const& one) { return is_here(one); });
        suggest_steps_of([](Copies const&) { return true; });
        return violation;
    }

    [[nodiscard]] Violation reason_for_rejection() const {
        auto const candidates = candidates_here();
        for (auto const& candidate : candidates)
            if (candidate.broken_rule && candidate.matches(step_))
                return {{id(candidate.broken_rule->rule)}, std::string(candidate.broken_rule->reason)};
        if (step_.kind == ObservationKind::expire && !gives_up_expired(time_, message_.key, step_))
            return {{id(RuleOverTime::loop_2)}, "the conversation's lifetime is not over"};
        if (auto const* reason = why_nothing_is_given_up()) return {{id(RuleOverTime::loop_2)}, reason};
        if (step_.kind == ObservationKind::error && step_.part == Part::message)
            return {candidates.empty() ? missing_copy().rules : rules_behind(candidates, step_, false),
                    "the conversation has not ended for a sender at this instance"};
        if (candidates.empty()) {
            auto violation = missing_copy();
            violation.lacks_copy = true;
            return violation;
        }
        if (step_.kind == ObservationKind::request_route)
            return {{id(Rule::match_4), id(RuleOverTime::dynamic_1)},
                    "matching does not end at MATCH-4, or a request is already pending"};

        return {rules_behind(candidates, step_, ignores_pin()), "no permitted decision leads to this step"};
    }

    [[nodiscard]] char const* why_nothing_is_given_up() const {
        bool const tries = gives_up(step_) || gives_up_expired(time_, message_.key, step_);
        if (!tries || !is_at_sender() || time_.latest(step_.at) < state_.end_of_sender(message_))
            return nullptr;
        return message_.is_given_up ? "the sender has already given up the message"
                                    : "the message was acknowledged before the conversation ended";
    }

    // Whether the step would be permitted if the conversation were not pinned.
    [[nodiscard]] bool ignores_pin() const {
        auto& conversation = state_.conversation(message_);
        auto const& given = time_.timeline().conversations()[message_.conversation].to_broker_instance;
        auto pinned = std::exchange(conversation.identifiers, {given});
        auto unpinned = message_;
        for (auto& copies : unpinned.copies) {
            if (copies.part != Part::message || message_.sent_by != SentBy::initiator) continue;
            for (auto& header : copies.headers)
                if (header.identifier == conversation.pin.pinned()) header.identifier = given;
        }
        auto const candidates = StepCheck(state_, unpinned, instance_, step_).candidates_here();
        conversation.identifiers = std::move(pinned);
        return std::any_of(candidates.begin(), candidates.end(),
                           [&](CandidateStep const& one) { return one.matches(step_); });
    }

    [[nodiscard]] std::string why_sender_has_no_copy() const {
        if (message_.is_acknowledged()) return "the message has already been acknowledged";
        bool const is_queued =
            std::any_of(message_.copies.begin(), message_.copies.end(),
                        [](Copies const& one) { return one.is_senders() && !one.is_empty(); });
        return is_queued ? "the sender's copy of the message is with its database at another instance"
                         : "the message has left, and the timeline turns resending off";
    }

    [[nodiscard]] Violation missing_copy() const {
        auto const in_transit = id(RuleOverTime::forward_2);
        if (time_.network(time_.view_at(step_.at)).instance(instance_).reach == Reach::down)
            return {{in_transit}, "the instance is down"};
        if (step_.part == Part::error) return {{in_transit}, "no error for this message is at the instance"};
        if (step_.part == Part::acknowledgement)
            return {{id(RuleOverTime::ack_1)}, "no acknowledgement of this message is at the instance"};
        if (is_at_sender()) return {{id(RuleOverTime::ack_1)}, why_sender_has_no_copy()};
        return {
            {step_.kind == ObservationKind::deliver && !message_.receipts.empty() ? id(RuleOverTime::order_1)
                                                                                  : in_transit},
            "no copy of the message is at the instance"};
    }

    HistoryState& state_;
    Chronology const& time_;
    MessageRecord& message_;
    InstanceNumber instance_;
    Observation const& step_;
};

class StepValidator final : public Validator {
public:
    StepValidator(Timeline const& timeline, ProfileOverTime const& profile, Timing timing)
        : state_(timeline, profile, timing) {}

    [[nodiscard]] std::unique_ptr<Validator> clone() const override {
        return std::make_unique<StepValidator>(*this);
    }

    std::optional<Violation> accept(Observation const& step) override {
        ++state_.step_number;
        auto const& chronology = state_.chronology;
        auto const key = chronology.message(step.message);
        auto const instance = chronology.instance(step.instance);
        if (auto violation = check_names(chronology, step, key, instance)) return violation;
        if (auto violation = times_.accept(chronology, *key, *instance, step.at)) return violation;
        if (auto violation = check_step(*key, *instance, step))
            return unless_guessed(*key, *violation, &step);
        return std::nullopt;
    }

    std::optional<Violation> finish() override {
        // Arrivals that were left out come first, because they create targets and acknowledgements.
        for (auto& [key, message] : state_.messages)
            if (auto violation = finish_copies(message)) return unless_guessed(key, *violation);
        if (auto violation = finish_unmentioned_messages()) return violation;
        for (auto& [key, message] : state_.messages) {
            if (auto violation = missing_release(state_, message)) return unless_guessed(key, *violation);
            if (auto violation = missing_expiry(state_, message)) return unless_guessed(key, *violation);
        }
        return state_.forwarders.missing_forward();
    }

    [[nodiscard]] Decisions const& decisions() const override { return state_.decisions; }
    [[nodiscard]] Chronology const& chronology() const override { return state_.chronology; }

    [[nodiscard]] std::vector<Delivery> deliveries() const override {
        std::vector<Delivery> result;
        for (auto const& [key, message] : state_.messages)
            for (auto const& receipt : message.receipts)
                if (receipt.delivered) result.push_back({key, receipt.database, *receipt.delivered});
        return result;
    }

    bool is_reply_sent(std::size_t event) override {
        auto const next = state_.messages.lower_bound({event, 1});
        return next != state_.messages.end() && next->first.event == event;
    }

    // This level sees a loss as a missing retry, which can be due later than the delivery. Retries alone set
    // no deadline, because they never end on a path that does not work.
    UtcTime delivery_deadline(MessageKey key) override {
        auto const& time = state_.chronology;
        if (!delivery_level_)
            delivery_level_ =
                delivery_validator(time.timeline(), state_.profile, time.timing(), deliveries());
        auto const due = delivery_level_->delivery_deadline(key);
        auto const found = state_.messages.find(key);
        auto const retry =
            found == state_.messages.end() ? never() : next_retry_deadline(state_, found->second);
        return retry == never() ? due : std::max(due, retry);
    }

private:
    std::optional<Violation> check_step(MessageKey key, InstanceNumber instance, Observation const& step) {
        auto* message = find_or_add(key, instance, step.at);
        if (message == nullptr) {
            if (rejects_reply(key, instance, step)) return std::nullopt;
            return Violation{{id(RuleOverTime::ack_1)},
                             "no target at this instance can have sent the message"};
        }
        if (step.kind == ObservationKind::request_route)
            if (auto violation = check_delayed(instance, step)) return violation;
        auto violation = StepCheck(state_, *message, instance, step).run();
        message->copies.remove_if([](Copies const& one) { return one.is_empty(); });
        return violation;
    }

    // A guessed sender affects the conversation's replies, and the acknowledgements that a reply can carry.
    [[nodiscard]] Violation unless_guessed(MessageKey key, Violation violation,
                                           Observation const* step = nullptr) const {
        auto const& time = state_.chronology;
        auto const guess = guesses_.find(time.send(key).conversation);
        bool const may_be_carried = step != nullptr && step->part == Part::acknowledgement &&
                                    state_.parameters().acknowledgements == Acknowledgements::at_once;
        if (guess == guesses_.end() || (time.send(key).sent_by == SentBy::initiator && !may_be_carried))
            return violation;
        auto const fault = step == nullptr
                               ? "lacks a step"
                               : fmt::format("has a wrong `{}` on {} at {}", entry(step->kind).word,
                                             step->instance, step->at.text());
        violation.reason = fmt::format(
            "cannot tell which of two targets at one instance sent {}; add `from` to its `send` event "
            "(with one of them, {} {}: {})",
            time.id_of(guess->second), time.id_of(key), fault, violation.reason);
        violation.is_undecided = true;
        return violation;
    }

    MessageRecord* find_or_add(MessageKey key, InstanceNumber instance, UtcTime at) {
        if (auto const found = state_.messages.find(key); found != state_.messages.end())
            return &found->second;
        auto const add = [&]() -> MessageRecord* {
            auto senders = state_.senders(key);
            senders.possible.insert(senders.possible.end(), senders.refused.begin(), senders.refused.end());
            MessageRecord* message = nullptr;
            for (auto const& [sender, last] : senders.possible) {
                if (state_.chronology.send(key).sent_by == SentBy::target &&
                    !state_.may_be_at(sender.database, instance, at))
                    continue;
                if (message == nullptr) message = &state_.add_message(key, sender, last);
                if (sender.database != message->sender.database)
                    guesses_.try_emplace(message->conversation, key);
            }
            if (message != nullptr) message->is_given_up = rejected_replies_.contains(key);
            return message;
        };
        if (auto* message = add()) return message;
        auto const& time = state_.chronology;
        if (state_.end_of(time.send(key).conversation) < time.earliest(time.time_of(key.event)))
            return nullptr;
        while (assume_target(key, instance))
            if (auto* message = add()) return message;
        return add();
    }

    // A request must not excuse the earlier requests that other messages failed to make.
    std::optional<Violation> check_delayed(InstanceNumber instance, Observation const& request) {
        for (auto& [key, message] : state_.messages)
            for (auto& copies : message.copies)
                if (copies.is_delayed() && copies.at == instance &&
                    state_.decision_input(message, copies).service.text() == request.object)
                    if (auto violation = check_deadlines(state_, message, copies, request.at))
                        return violation;
        return std::nullopt;
    }

    // The sender of a reply may have been reached only by a held message that was not logged, even one that
    // another target has received. Returns whether that used up a fresh copy. The next may reach another
    // target, as after a restore.
    bool assume_target(MessageKey reply, InstanceNumber instance) {
        auto const& chronology = state_.chronology;
        auto const conversation = chronology.send(reply).conversation;
        auto const at = chronology.time_of(reply.event);
        auto const oldest_fresh = [](Copies const& copies) {
            return copies.fresh.empty() ? std::nullopt : std::optional(*copies.fresh.begin());
        };
        bool has_used_copy = false;
        for (auto const event : chronology.dialog(conversation).initiator_sends)
            for (auto next = state_.messages.lower_bound({event, 1});
                 next != state_.messages.end() && next->first.event == event; ++next)
                for (auto& copies : next->second.copies) {
                    auto const before = oldest_fresh(copies);
                    assume_arrival(state_, next->second, copies, instance, chronology.latest(at));
                    has_used_copy = has_used_copy || oldest_fresh(copies) != before;
                }
        return has_used_copy;
    }

    // A target whose side has ended may reject a `send` event, even if its own arrival was not logged.
    bool rejects_reply(MessageKey key, InstanceNumber instance, Observation const& step) {
        if (!gives_up(step) && !gives_up_expired(state_.chronology, key, step)) return false;
        if (!state_.may_reject(key, instance, step.at)) assume_target(key, instance);
        return state_.may_reject(key, instance, step.at) && rejected_replies_.insert(key).second;
    }

    std::optional<Violation> finish_copies(MessageRecord& message) {
        for (auto& copies : message.copies)
            if (copies.part == Part::message)
                if (auto violation = check_deadlines(state_, message, copies, std::nullopt)) return violation;
        record_acknowledge_events(state_, message, never());
        for (auto& copies : message.copies)
            if (copies.part != Part::message)
                if (auto violation = check_deadlines(state_, message, copies, std::nullopt)) return violation;
        return std::nullopt;
    }

    // The first unmentioned message of an event stands for the rest, which may be too many to list.
    std::optional<Violation> finish_unmentioned_messages() {
        auto const& chronology = state_.chronology;
        auto const& events = chronology.timeline().events();
        for (std::size_t event = 0; event < events.size(); ++event) {
            if (!std::holds_alternative<SendMessage>(events[event].kind)) continue;
            MessageKey key{event, 1};
            while (state_.messages.contains(key)) ++key.number;
            if (chronology.last_message_of(event) < key) continue;
            auto const senders = state_.senders(key);
            if (!senders.is_certain || !senders.refused.empty()) continue;
            // A step is missing only if every possible sender owes one.
            std::optional<Violation> violation;
            for (auto const& [sender, at] : senders.possible) {
                state_.messages.erase(key);
                violation = finish_copies(state_.add_message(key, sender, at));
                if (!violation) break;
            }
            if (violation) return violation;
        }
        return std::nullopt;
    }

    HistoryState state_;
    StepTimes times_;
    std::set<MessageKey> rejected_replies_;
    // By conversation, the first reply that several targets at one instance can have sent.
    std::map<std::size_t, MessageKey> guesses_;
    // Created only if a message is undelivered.
    std::shared_ptr<Validator> delivery_level_;
};

}  // namespace

std::unique_ptr<Validator> step_validator(Timeline const& timeline, ProfileOverTime const& profile,
                                          Timing timing) {
    return std::make_unique<StepValidator>(timeline, profile, timing);
}

}  // namespace ssbroute::delivery::judge
