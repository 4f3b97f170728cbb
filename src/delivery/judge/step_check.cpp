#include "delivery/judge/step_check.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <fmt/format.h>
#include <iterator>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "delivery/judge/candidate_steps.hpp"
#include "delivery/judge/connections.hpp"
#include "delivery/judge/covered_messages.hpp"
#include "delivery/judge/effects.hpp"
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

// Whether the step discards a message in transit that the candidate delays. A `drop` is a wrong decision
// instead, and two reasons belong to LOOP-2.
bool discards_delayed(CandidateStep const& candidate, Observation const& step) {
    return candidate.effect == Effect::delay && !candidate.copies->origin &&
           step.kind == ObservationKind::discard && step.object != "lifetime" &&
           step.object != "forward count";
}

bool gives_up_expired(Chronology const& time, MessageKey key, Observation const& step) {
    return (gives_up(step) || (step.part == Part::message && step.kind == ObservationKind::expire)) &&
           is_past_lifetime(time.latest(step.at), time.dialog(time.send(key).conversation).expires);
}

// The steps that a history may have omitted before the one that is being checked.
enum class Omission : std::uint8_t {
    none,
    // Failed retries of the side's other messages, which start or end its delay.
    retries,
    // The same, for replies whose `send` event may have done nothing.
    optional_replies,
    // A `hold` or `duplicate` of the message.
    arrival,
    // The same, and the database has an optional acknowledgement to send.
    spare_acknowledgement,
    // The own step of an acknowledgement that covers the message.
    covering_step,
    // The same, and the message's arrival in the database that sent that acknowledgement.
    covered_arrival,
    // The `hold` that makes the step a `duplicate`, although the copy is here.
    hold,
    // A `hold` and its `duplicate`, or arrivals in two databases.
    two_arrivals,
    // The `hold` of an earlier resend, although the sender's copy has taken later steps or is gone.
    held_resend,
};

// Those that assume the least come first.
constexpr std::array omissions = {Omission::none,
                                  Omission::retries,
                                  Omission::optional_replies,
                                  Omission::arrival,
                                  Omission::spare_acknowledgement,
                                  Omission::covering_step,
                                  Omission::covered_arrival,
                                  Omission::hold,
                                  Omission::two_arrivals,
                                  Omission::held_resend};

class StepCheck {
public:
    StepCheck(HistoryState& state, MessageRecord& message, InstanceNumber instance, Observation const& step)
        : state_(state), time_(state.chronology), message_(message), instance_(instance), step_(step) {}

    // A step is permitted if some omission explains it. Each is tried on the same state, and only the first
    // that succeeds is kept.
    std::optional<Violation> run() {
        if (auto violation = check_deadlines_here()) return violation;
        if (gives_up_expired(time_, message_.key, step_) && may_give_up(state_.dialog(message_).expires))
            return check_expiry();
        for (auto const omission : omissions)
            if (can_explain(omission) && accept_after(omission)) return std::nullopt;
        return explain();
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

    // ---- omitted steps

    [[nodiscard]] bool can_explain(Omission omission) const {
        bool const is_acknowledgement = step_.part == Part::acknowledgement;
        auto const is = [&](ObservationKind kind) {
            return step_.part == Part::message && step_.kind == kind;
        };
        switch (omission) {
            // A first `delay` may be a decision or may join an earlier delay, and the state must allow for
            // both.
            case Omission::none: return !is(ObservationKind::delay) || !is_first_attempt();
            case Omission::retries: return is_first_attempt();
            case Omission::optional_replies: return is(ObservationKind::delay) && is_first_attempt();
            case Omission::arrival:
                return is_acknowledgement || is(ObservationKind::deliver) || is(ObservationKind::duplicate);
            case Omission::spare_acknowledgement: return is_acknowledgement;
            case Omission::covering_step:
            case Omission::covered_arrival:
                return is_acknowledgement && step_.kind == ObservationKind::acknowledge && is_at_sender();
            case Omission::hold: return is(ObservationKind::duplicate);
            case Omission::two_arrivals: return is_acknowledgement;
            case Omission::held_resend: return is_acknowledgement || is(ObservationKind::deliver);
        }
        return false;
    }

    void assume(Omission omission) {
        switch (omission) {
            case Omission::none:
            case Omission::covering_step: break;
            case Omission::retries: assume_retries(Sends::certain); break;
            case Omission::optional_replies: assume_retries(Sends::possible); break;
            case Omission::arrival: assume_first_arrival(); break;
            case Omission::spare_acknowledgement:
                assume_first_arrival();
                record_spare_acknowledgements(state_, message_, instance_, step_.at);
                break;
            case Omission::covered_arrival:
                for (InstanceNumber host = 0; host < time_.timeline().instances().size(); ++host)
                    assume_arrivals_at(host);
                record_acknowledge_events(state_, message_, time_.latest(step_.at));
                break;
            case Omission::hold: assume_hold(state_, message_, instance_, step_.at); break;
            case Omission::two_arrivals:
                assume_first_arrival();
                assume_arrivals_at(instance_);
                break;
            case Omission::held_resend: assume_held_resend(state_, message_, instance_, step_.at); break;
        }
    }

    bool accept_after(Omission omission) {
        if (omission == Omission::none) return accept();
        Transaction transaction(state_, message_);
        bool const is_covered = omission == Omission::covering_step || omission == Omission::covered_arrival;
        // Each round assumes one more arrival, because earlier copies may have reached other databases.
        std::size_t rounds = 1;
        if (omission == Omission::covered_arrival)
            for (auto const& copies : message_.copies) rounds = std::max(rounds, copies.count_fresh());
        for (; rounds > 0; --rounds) {
            assume(omission);
            if (is_covered ? !accept_as_covered(state_, message_, instance_, step_.at) : !accept()) continue;
            transaction.commit();
            return true;
        }
        return false;
    }

    void assume_retries(Sends sends) {
        if (step_.kind != ObservationKind::delay) return assume_end_of_delay(state_, message_, step_.at);
        if (!state_.side(message_).may_be_delayed())
            add_unmentioned_messages(state_, time_.send(message_.key), message_.key.event, step_.at, sends);
        assume_delay(state_, message_, step_.at);
    }

    void assume_arrivals_at(InstanceNumber host) {
        for (auto& copies : message_.copies) assume_arrival(state_, message_, copies, host, step_.at);
    }

    void assume_first_arrival() {
        // An acknowledgement that a message can have carried does not show that a waiting copy has arrived.
        bool const is_acknowledgement = step_.part == Part::acknowledgement;
        bool const is_carried =
            is_acknowledgement && may_carry_acknowledgement(state_, message_, instance_, step_.at);
        for (auto& copies : message_.copies)
            if (is_carried && !copies.origin && copies.fresh.empty())
                excuse_arrival(state_, message_, copies, instance_, step_.at);
            // A copy that is here could take the message's step itself. Another may have been held before its
            // database failed over or moved here.
            else if (is_acknowledgement || !is_here(copies))
                assume_arrival(state_, message_, copies, instance_, step_.at);
        if (is_acknowledgement) record_acknowledge_events(state_, message_, time_.latest(step_.at));
    }

    // ---- the step itself

    // Records the step if the state permits it.
    bool accept() {
        auto const held = held_here();
        if (!held) return accept_candidate() || needs_no_copy();
        if (check_release(held->first)) return false;
        record_release(state_, message_, held->first, held->second);
        return true;
    }

    std::optional<Violation> check_expiry() {
        auto& expired_at = state_.side(message_).expired_at;
        expired_at = std::min(expired_at, step_.at);
        if (auto violation = missing_expiry(state_, message_)) return violation;
        // Only a `drop` can also be the outcome of a decision.
        if (step_.kind != ObservationKind::drop || !accept_candidate()) record_giving_up();
        return std::nullopt;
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
        if (auto const& pin = state_.conversation(message_).due_pin;
            pin && pin->at == instance_ && time_.latest(pin->step.at) < step_.at)
            if (auto violation = missing_pin(state_, message_)) return violation;
        if (auto violation = check_all(true)) return violation;
        // Elsewhere, the arrival that an `acknowledge` event concerns may not have been inferred yet.
        auto const is_received_here = [&](Receipt const& one) {
            return state_.may_be_at(one.database.database, instance_, step_.at);
        };
        if (step_.part == Part::acknowledgement &&
            std::any_of(message_.receipts.begin(), message_.receipts.end(), is_received_here))
            record_acknowledge_events(state_, message_, step_.at);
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

    [[nodiscard]] std::optional<Violation> check_release(Incarnation database) const {
        if (time_.has_expired(message_.key, step_.at))
            return Violation{{id(RuleOverTime::loop_2)}, "the conversation's lifetime is over"};
        auto const due = state_.predecessor_delivered(message_, database).value_or(step_.at);
        auto const order = id(RuleOverTime::order_1);
        if (time_.latest(step_.at) < due)
            return Violation{{order}, "an earlier message has not been delivered in this database"};
        if (message_.receipt(database)->is_certain && time_.after_grace(database.database, due) < step_.at)
            return Violation{{order},
                             fmt::format("the delivery of the held message was due at {}", due.text())};
        return std::nullopt;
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
            return (delayed && time_.earliest(step_.at) <= delayed.mapped()) || is_left_behind();
        }
        if (kind == ObservationKind::acknowledge)
            return step_.part == Part::acknowledgement && message_.is_acknowledged() &&
                   step_.at <= time_.latest(message_.acknowledged_at) && is_at_sender();
        if (outlasts_acknowledgement()) return true;
        return entry(kind).object == "address" && accept_late_answer();
    }

    // Whether an acknowledgement may have been pending here when its database moved or failed over.
    [[nodiscard]] bool is_left_behind() const {
        return step_.part == Part::acknowledgement &&
               std::any_of(message_.receipts.begin(), message_.receipts.end(), [&](Receipt const& one) {
                   return time_.may_leave(one.database.database, instance_,
                                          std::max(one.arrived, step_.at.after_seconds(-grace)), step_.at);
               });
    }

    // Part of MIRROR-3. Each copy that waited for the route's first send may still get the other answer.
    bool accept_late_answer() {
        PartnerLog::Copy const copy(message_.key, step_.part);
        for (auto const& one : candidates_here())
            if (one.partner && one.matches(step_))
                state_.partners.open_query(*one.partner, one.partner->address, copy, one.copies->created);
        return state_.partners.accept_late_answer(instance_, copy, step_);
    }

    // An attempt that is under way can still fail after an earlier copy has been acknowledged.
    [[nodiscard]] bool outlasts_acknowledgement() const {
        return step_.part == Part::message && is_connection_failure(step_.kind) &&
               message_.is_acknowledged() &&
               step_.at <= message_.acknowledged_at.after_seconds(time_.network_timeout()) &&
               is_at_sender() && may_time_out(time_, instance_, Address(step_.object), step_.at);
    }

    // ---- reporting

    // The first omission that gives the step a copy explains the most.
    Violation explain() {
        for (auto const omission : omissions)
            if (can_explain(omission)) {
                Transaction const transaction(state_, message_);
                assume(omission);
                if (auto violation = rejection(); !violation.lacks_copy) return violation;
            }
        return rejection();
    }

    Violation rejection() {
        if (auto const held = held_here())
            if (auto late = check_release(held->first)) return *late;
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
        if (std::any_of(candidates.begin(), candidates.end(),
                        [&](CandidateStep const& one) { return discards_delayed(one, step_); }))
            return {
                {id(RuleOverTime::forward_2)},
                "an instance that has not yet kept any message in transit must delay this one; this is not "
                "documented, but inferred from DELAY-1"};
        if (step_.kind == ObservationKind::request_route)
            return {{id(Rule::match_4), id(RuleOverTime::dynamic_1)},
                    "matching does not end at MATCH-4, or a request is already pending"};
        if (step_.kind == ObservationKind::unreachable &&
            std::any_of(candidates.begin(), candidates.end(), [&](CandidateStep const& one) {
                return !one.broken_rule && !one.partner && one.step.object == step_.object;
            }))
            return {{id(is_at_sender() ? RuleOverTime::ack_1 : RuleOverTime::forward_2)},
                    "the address is right, but it can be reached at that time"};
        return {rules_behind(candidates, step_, ignores_pin()), "no permitted decision leads to this step"};
    }

    [[nodiscard]] char const* why_nothing_is_given_up() const {
        bool const tries = can_give_up(time_, message_.key, step_);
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

}  // namespace

std::optional<Violation> check_message_step(HistoryState& state, MessageRecord& message,
                                            InstanceNumber instance, Observation const& step) {
    return StepCheck(state, message, instance, step).run();
}

bool can_give_up(Chronology const& time, MessageKey key, Observation const& step) {
    return gives_up(step) || gives_up_expired(time, key, step);
}

void add_unmentioned_messages(HistoryState& state, SendMessage const& side, std::size_t before, UtcTime now,
                              Sends sends) {
    for (auto const event : state.chronology.dialog(side.conversation).sends(side.sent_by)) {
        if (before <= event) return;
        MessageKey key{event, 1};
        for (int added = 0; added < 2 && key <= state.chronology.last_message_of(event); ++key.number) {
            if (state.messages.contains(key)) continue;
            auto const senders = state.senders(key);
            if (senders.possible.size() != 1 || (sends == Sends::certain && !senders.is_certain)) break;
            auto& message =
                state.add_message(key, senders.possible.front().first, senders.possible.front().second);
            // A missing step is reported when the history ends, or mentions that message.
            check_deadlines(state, message, message.copies.front(), now);
            ++added;
        }
    }
}

}  // namespace ssbroute::delivery::judge
