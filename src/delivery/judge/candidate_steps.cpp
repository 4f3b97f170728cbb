#include "delivery/judge/candidate_steps.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "delivery/judge/connections.hpp"
#include "delivery/rules/delay.hpp"
#include "delivery/rules/order.hpp"
#include "delivery/timeline/loop.hpp"

namespace ssbroute::delivery::judge {
namespace {

using Kind = ObservationKind;

class CandidateLister {
public:
    CandidateLister(HistoryState& state, MessageRecord& message, Copies& copies, UtcTime at, Logged logged)
        : state_(state),
          time_(state.chronology),
          message_(message),
          copies_(copies),
          at_(at),
          logged_(logged),
          view_{0, at} {}

    std::vector<CandidateStep> list(InstanceNumber instance) {
        auto const preceding_events = message_.key.preceding_events();
        // An omitted step is inferred later, when the conversation may already be pinned.
        for (auto const& header : headers_since(logged_ == Logged::no ? at_ : never()))
            for (auto const view : time_.views(at_, preceding_events))
                add_attempt(header, view, instance, Attempt::prompt);
        for (auto const view : time_.views_within_timeout(at_, preceding_events))
            for (auto const& header :
                 headers_since(time_.earliest(at_).after_seconds(-time_.network_timeout())))
                add_attempt(header, view, instance, Attempt::timed_out);
        return std::move(candidates_);
    }

private:
    enum class Attempt : std::uint8_t { prompt, timed_out };

    void add_attempt(Header const& header, NetworkView view, InstanceNumber instance, Attempt attempt) {
        auto input = state_.decision_input(message_, copies_, header);
        if (copies_.origin) input.at = instance;
        header_ = header;
        view_ = view;
        instance_ = state_.decisions.location(input, view);
        if (time_.network(view).instance(instance_).reach == Reach::down) return;
        auto const first = candidates_.size();
        auto const begun = attempt == Attempt::prompt ? at_ : at_.after_seconds(-time_.network_timeout());
        for (auto& pending :
             state_.requests.pending(instance_, input.service, begun, message_.key.preceding_events())) {
            input.pending = std::move(pending);
            auto const results = state_.decisions.results(input, view);
            for (auto const& decision : *results) add_decision(decision, attempt);
        }
        if (attempt == Attempt::prompt) add_steps_without_a_decision(input.service);
        for (auto i = first; i < candidates_.size(); ++i)
            if (auto broken_rule = rule_broken_by(candidates_[i], input.service))
                candidates_[i].broken_rule = broken_rule;
    }

    // The current headers, and the unpinned one if the conversation was pinned at `since` or later.
    [[nodiscard]] std::vector<Header> headers_since(UtcTime since) const {
        auto result = state_.headers(message_, copies_);
        auto const& conversation = state_.conversation(message_);
        if (copies_.is_senders() && message_.sent_by == SentBy::initiator && conversation.pin.pinned() &&
            since <= conversation.identified_at)
            result.push_back({time_.timeline().conversations()[message_.conversation].to_broker_instance});
        return result;
    }
    [[nodiscard]] bool is_message() const { return copies_.part == Part::message; }
    [[nodiscard]] bool is_fresh() const {
        return !copies_.fresh.empty() && copies_.fresh.begin()->first <= time_.latest(at_);
    }
    [[nodiscard]] bool may_have_ended(UtcTime end) const { return end <= time_.latest(at_); }
    template <typename Answer>
    [[nodiscard]] bool reads(Answer answer) const {
        return state_.profile.answer<Answer>() == answer;
    }

    CandidateStep& add(Kind kind, Effect effect, std::string object = {}, std::string spelled = {}) {
        Observation step{at_, {}, {}, copies_.part, kind, std::move(object), std::move(spelled)};
        candidates_.push_back({&copies_, header_, view_, std::move(step), effect});
        auto& candidate = candidates_.back();
        candidate.at = instance_;
        candidate.kept = header_.identifier;
        return candidate;
    }
    CandidateStep& add(Kind kind, Effect effect, Address const& address) {
        return add(kind, effect, address.canonical(), address.text());
    }
    CandidateStep& add(Kind kind, Effect effect, BrokerIdentifier const& identifier) {
        return add(kind, effect, identifier.canonical(), identifier.text());
    }

    // ---- routing

    void add_decision(DecisionResult const& decision, Attempt attempt) {
        auto const first = candidates_.size();
        if (attempt == Attempt::timed_out)
            add_timeouts(decision);
        else if (auto const* deliver = std::get_if<Deliver>(&decision.outcome))
            add_arrival(deliver->database);
        else if (std::holds_alternative<Delay>(decision.outcome))
            add_delay(decision);
        else if (std::holds_alternative<Drop>(decision.outcome))
            add(Kind::drop, Effect::drop).synonyms = {Kind::discard};
        else
            add_departures(decision);
        bool const may_pick = copies_.is_senders() && message_.sent_by == SentBy::initiator;
        for (auto i = first; i < candidates_.size(); ++i) {
            candidates_[i].step.table = decision.decided.table;
            candidates_[i].step.rules = decision.decided.rules;
            if (may_pick) candidates_[i].kept = state_.decisions.kept(header_.identifier, decision);
        }
    }

    // A delayed acknowledgement is discarded (DELAY-1).
    void add_delay(DecisionResult const& decision) {
        if (!is_message()) {
            auto& candidate = add(Kind::drop, Effect::discard);
            candidate.synonyms = {Kind::discard, Kind::delay};
            candidate.step.rules_over_time.insert(RuleOverTime::delay_1);
            return;
        }
        add(Kind::delay, Effect::delay).step.rules_over_time.insert(RuleOverTime::delay_1);
        bool const is_repeat = requests_route(decision) && is_fruitless_repeat(decision.decided.service);
        candidates_.back().owes_request = requests_route(decision);
        candidates_.back().ends_request = is_repeat;
        // Its memory may be full, or the copy's time to live may be over (FORWARD-2).
        if (!copies_.origin && state_.forwarders.has_kept_message(instance_, time_.latest(at_)))
            add_discard(Effect::discard);
        if (!requests_route(decision)) return;
        auto& candidate = add(Kind::request_route, Effect::request_route, decision.decided.service.text());
        candidate.step.rules_over_time.insert(RuleOverTime::dynamic_1);
        if (is_repeat)
            candidate.broken_rule = {
                RuleOverTime::dynamic_1,
                "a request is repeated only after the timeout (fruitless-request=after-time-out)"};
    }

    void add_departures(DecisionResult const& decision) {
        auto const kind = std::holds_alternative<Send>(decision.outcome) ? Kind::send : Kind::forward;
        auto leaving = header_;
        leaving.identifier = decision.decided.carried;
        auto const limit = kind == Kind::forward ? count_forward(leaving) : std::nullopt;
        auto const next = state_.decisions.next_instances(decision, instance_, view_);
        auto const add_departure = [&](std::vector<NextInstance> const& known,
                                       std::size_t side) -> CandidateStep& {
            auto& candidate = add(kind, Effect::depart, known[side].address);
            candidate.header = leaving;
            candidate.to = known[side].instance.value_or(0);
            if (known.size() == 2) {
                candidate.partner = partner(decision, known, side);
                candidate.broken_rule = state_.partners.may_send(*candidate.partner, known);
            }
            if (limit) candidate.broken_rule = limit;
            return candidate;
        };
        for (std::size_t side = 0; side < next.size(); ++side) {
            if (next.size() == 2 || next[side].accepts) add_departure(next, side);
            // The instance may not have noticed yet that the connection is dead.
            auto const before = view_before_failure(time_, instance_, next[side].address, at_);
            if (!before) continue;
            auto& candidate =
                add_departure(state_.decisions.next_instances(decision, instance_, *before), side);
            candidate.needs_timeout = candidate.is_alternative = true;
            if (candidate.partner) candidate.partner->version = before->version;
        }
        if (next.size() == 2) {
            add_query(decision, next, 0);
            add_query(decision, next, 1);
        } else if (!next.front().accepts) {
            add(Kind::unreachable, Effect::fail, next.front().address).synonyms = {Kind::no_answer};
        }
        add_discard_on_departure(next);
    }

    void add_discard_on_departure(std::vector<NextInstance> const& next) {
        bool const is_forwarder = !copies_.origin;
        if (!state_.decisions.is_passable(next)) {
            if (is_forwarder || !is_message()) add_discard(Effect::discard);
        } else if (is_forwarder) {
            auto& candidate = add_discard(Effect::discard_under_load);
            auto const first = message_.discarding_since.find({copies_.part, instance_});
            if (first != message_.discarding_since.end() && first->second.after_seconds(grace) < at_)
                candidate.broken_rule = {RuleOverTime::forward_2,
                                         "the forwarder keeps discarding copies that it could pass on"};
        }
    }

    // The failures of an attempt that began up to a network timeout ago.
    void add_timeouts(DecisionResult const& decision) {
        auto const outage = time_.next_outage(instance_, time_.latest(at_));
        if (outage.down < time_.earliest(at_)) return;
        auto const first = candidates_.size();
        auto next = state_.decisions.next_instances(decision, instance_, view_);
        for (std::size_t side = 0; side < next.size(); ++side) {
            if (!may_time_out(time_, instance_, next[side].address, at_)) continue;
            next[side].instance.reset();
            next[side].accepts = false;
            if (next.size() == 2)
                add_query(decision, next, side);
            else
                add(Kind::unreachable, Effect::fail, next[side].address).synonyms = {Kind::no_answer};
        }
        if (first < candidates_.size() && !state_.decisions.is_passable(next)) add_discard_on_departure(next);
        for (auto i = first; i < candidates_.size(); ++i)
            candidates_[i].needs_timeout = candidates_[i].is_alternative = true;
    }

    // A copy that the instance is free to discard, although it could also keep or accept it.
    CandidateStep& add_discard(Effect effect) {
        auto& candidate = add(Kind::discard, effect);
        candidate.synonyms = {Kind::drop};
        candidate.is_alternative = true;
        return candidate;
    }

    // Counts the forward in `leaving`, and adds the step that stops a copy at the limit (LOOP-2).
    std::optional<BrokenRule> count_forward(Header& leaving) {
        auto const& parameters = state_.parameters();
        auto const reading = leaving.most < parameters.forward_limit ? ForwardLimit::discards
                                                                     : state_.profile.answer<ForwardLimit>();
        auto const at_fewest = loop_2(leaving.fewest, parameters, reading);
        auto const at_most = loop_2(leaving.most, parameters, reading);
        if (at_most != PassingOn::passed_on) {
            auto& candidate = at_most == PassingOn::goes_round
                                  ? add(Kind::go_round, Effect::discard)
                                  : add(Kind::discard, Effect::discard, "forward count");
            if (candidate.step.kind == Kind::discard) candidate.synonyms = {Kind::drop};
            if (at_most == PassingOn::goes_round) {
                if (!may_be_looping(leaving.most))
                    candidate.broken_rule = {RuleOverTime::loop_2, "the routes do not form a loop"};
                ++leaving.most;
            }
            candidate.step.rules_over_time.insert(RuleOverTime::loop_2);
        }
        if (at_fewest != PassingOn::discarded_for_its_count) return std::nullopt;
        return BrokenRule{RuleOverTime::loop_2, "the forward count has reached the limit"};
    }

    // Part of LOOP-2. Only a copy in a loop may be followed no further.
    [[nodiscard]] bool may_be_looping(ForwardingCount count) const {
        if (proves_loop(time_.timeline(), count)) return true;
        auto input = state_.decision_input(message_, copies_, header_);
        input.origin.reset();
        input.at = instance_;
        return state_.decisions.can_loop(input, view_);
    }

    [[nodiscard]] Partner partner(DecisionResult const& decision, std::vector<NextInstance> const& pair,
                                  std::size_t side) const {
        auto const table = time_.network(view_).database({instance_, decision.decided.table}).value_or(0);
        return {{instance_, table, decision.decided.route,
                 time_.generation(table, decision.decided.route, view_)},
                side,
                pair[side].accepts,
                pair[side].address,
                pair[1 - side].address,
                decision,
                view_.version};
    }

    void add_query(DecisionResult const& decision, std::vector<NextInstance> const& pair, std::size_t side) {
        auto const& asked = pair[side];
        auto const failure = asked.instance ? Kind::denies : Kind::no_answer;
        auto& candidate = asked.accepts ? add(Kind::claims, Effect::receive_claim, asked.address)
                                        : add(failure, Effect::fail, asked.address);
        if (!asked.instance) candidate.synonyms = {Kind::unreachable};
        candidate.partner = partner(decision, pair, side);
        candidate.broken_rule = state_.partners.may_query(*candidate.partner, pair, at_);
    }

    // ---- arrival

    void add_arrival(std::string const& name) {
        auto const first = candidates_.size();
        auto const database =
            time_.incarnation(time_.network(view_).database({instance_, name}).value_or(0), view_);
        bool const is_to_target = is_message() && message_.sent_by == SentBy::initiator;
        auto const party = is_message() ? state_.dialog(message_).initiator : message_.sender;
        bool const is_stray = !is_to_target && database.database != party.database;
        auto end = is_message() ? state_.end_of(message_.conversation) : state_.end_of_sender(message_);
        if (is_to_target) end = std::min(end, state_.refusal_of(message_.conversation, database));

        if (is_to_target || (is_message() && database == party)) add_receipt(name, database);
        if (!is_stray && is_message() && !is_to_target) add_rejected_reply();
        if (!is_stray && copies_.part == Part::acknowledgement) add_acknowledgement();
        if (!is_stray && copies_.part == Part::error)
            add(Kind::error, Effect::end_with_error).step.rules_over_time.insert(RuleOverTime::forward_2);
        if (is_stray || may_have_ended(end)) {
            auto& candidate = add(Kind::stray, is_stray ? Effect::stray : Effect::discard, name);
            candidate.synonyms = {Kind::drop, Kind::discard};
            if (is_stray && message_.receipt(database) != nullptr)
                candidate.synonyms.push_back(Kind::duplicate);
            candidate.is_optional = candidate.is_alternative = !is_stray;
        }
        for (auto i = first; i < candidates_.size(); ++i) candidates_[i].database = database;
    }

    // Part of ORDER-1. The steps of a message that reaches its database.
    void add_receipt(std::string const& name, Incarnation database) {
        auto const* receipt = message_.receipt(database);
        bool const is_delivered = receipt != nullptr && receipt->delivered && !receipt->is_delivery_in_doubt;
        auto const previous = state_.predecessor_delivered(message_, database);
        bool const is_early = time_.latest(at_) < previous;
        // An omitted step is inferred later, when the predecessor may already have been delivered.
        bool const may_be_held = is_early ||
                                 (logged_ == Logged::no && previous && time_.earliest(at_) <= *previous) ||
                                 state_.doubtful_predecessor(message_, database) != nullptr;
        bool const may_follow_optional = !may_be_held && state_.optional_predecessor(message_);
        auto const add_step = [&](Kind kind, bool is_permitted, std::string_view reason) {
            auto& candidate = add(kind, Effect::receive, name);
            candidate.step.rules_over_time.insert(RuleOverTime::order_1);
            candidate.is_optional = kind != Kind::deliver;
            if (!is_permitted) candidate.broken_rule = {RuleOverTime::order_1, reason};
        };
        std::string_view const again = "the message has already been delivered in this database";
        add_step(Kind::deliver, order_1(is_delivered, is_early) == Received::delivered,
                 is_delivered ? again : "an earlier message has not been delivered in this database");
        // An event that may have done nothing loses its place once a later reply is delivered.
        if (receipt == nullptr && message_.sent_by == SentBy::target &&
            message_.key < state_.side(message_).last_delivered)
            candidates_.back().broken_rule = {RuleOverTime::order_1,
                                              "a later message has already been delivered"};
        bool const has_arrived =
            receipt != nullptr && (logged_ == Logged::no || receipt->arrived <= time_.latest(at_));
        add_step(Kind::duplicate, has_arrived, "the message has not arrived in this database before");
        bool const is_held = order_1(is_delivered, may_be_held || may_follow_optional) == Received::held;
        add_step(Kind::hold, is_held,
                 is_delivered ? again : "no earlier message is missing in this database");
        candidates_.back().needs_optional_predecessor = may_follow_optional;
        if (!copies_.origin && is_held)
            add_discard(Effect::discard).needs_optional_predecessor = may_follow_optional;
    }

    // Under ACK-1, once the conversation is pinned, the initiator need not accept another target's reply.
    void add_rejected_reply() {
        auto const& pinned = state_.conversation(message_).pin.pinned();
        auto const& from =
            time_.timeline().after(message_.key.event).identifier(message_.sender.database, message_.sent_at);
        if (!pinned || !from || pinned == from) return;
        add_discard(Effect::discard).synonyms.push_back(Kind::stray);
        auto& candidate = add(Kind::refuse, Effect::acknowledge, *from);
        candidate.header.acknowledger = message_.sender;
        candidate.is_alternative = true;
    }

    // Part of ACK-1. The steps of an acknowledgement that reaches the sender.
    void add_acknowledgement() {
        auto const first = candidates_.size();
        auto const& by = header_.acknowledged_as;
        auto pin = state_.conversation(message_).pin;
        bool const is_second = by && pin.pinned() && pin.pinned() != by;
        auto effect = Acknowledged::counts;
        if (message_.sent_by == SentBy::initiator)
            effect = pin.acknowledge(by, is_second ? state_.profile.answer<SecondAcknowledgement>()
                                                   : SecondAcknowledgement::refused);
        if (effect == Acknowledged::counts) {
            auto& candidate = add(Kind::acknowledge, Effect::acknowledge);
            candidate.is_optional = message_.is_acknowledged();
            if (message_.is_acknowledged()) candidate.synonyms = {Kind::duplicate};
            if (by && message_.sent_by == SentBy::initiator)
                add(Kind::pin, Effect::acknowledge, *by).is_alternative = true;
        } else if (effect == Acknowledged::pins) {
            add(Kind::pin, Effect::acknowledge, *by);
        } else {
            add(effect == Acknowledged::refuses ? Kind::refuse : Kind::ignore, Effect::acknowledge, *by);
        }
        for (auto i = first; i < candidates_.size(); ++i)
            candidates_[i].step.rules_over_time.insert(RuleOverTime::ack_1);
    }

    // ---- rules that apply whatever the decision is

    void add_steps_without_a_decision(ServiceName const& service) {
        if (!copies_.is_senders() && is_past_lifetime(time_.latest(at_), state_.dialog(message_).expires)) {
            auto& candidate = add(Kind::discard, Effect::discard, "lifetime");
            candidate.synonyms = {Kind::drop, Kind::expire};
            candidate.is_optional = true;
            candidate.step.rules_over_time.insert(RuleOverTime::loop_2);
        }
        if (is_acknowledger_removed()) add_discard(Effect::discard);
        auto const* request = state_.requests.latest(instance_, service);
        bool const has_just_requested = request != nullptr && copies_.is_delayed() &&
                                        copies_.retry->since == request->made &&
                                        at_ <= time_.latest(request->made);
        if (may_join_delay() || has_just_requested || awaits_request(service))
            add(Kind::delay, Effect::join_delay).step.rules_over_time.insert(RuleOverTime::delay_1);
    }

    [[nodiscard]] std::optional<BrokenRule> rule_broken_by(CandidateStep const& candidate,
                                                           ServiceName const& service) const {
        auto const kind = candidate.step.kind;
        bool const advances = candidate.effect == Effect::depart || candidate.effect == Effect::acknowledge ||
                              kind == Kind::deliver || kind == Kind::hold;
        if (advances && is_acknowledger_removed())
            return BrokenRule{RuleOverTime::ack_1,
                              "a new broker identifier has ended the side that would acknowledge"};
        if (advances && is_message() && time_.has_expired(message_.key, at_))
            return BrokenRule{RuleOverTime::loop_2, "the conversation's lifetime is over"};
        if (copies_.is_senders() && has_sender_ended())
            return BrokenRule{RuleOverTime::ack_1, "the conversation has ended for the sender"};
        if (copies_.is_senders() && is_senders_copy_gone(candidate.needs_timeout && !advances))
            return BrokenRule{RuleOverTime::loop_2, message_.is_given_up
                                                        ? "the sender has given up the message"
                                                        : "the conversation's lifetime is over"};
        bool const keeps_waiting = kind == Kind::delay || (kind == Kind::discard && candidate.is_optional);
        // An attempt that times out may have begun before the delay.
        if (keeps_waiting || (candidate.needs_timeout && !advances)) return std::nullopt;
        if (must_join_delay(service))
            return BrokenRule{RuleOverTime::delay_1,
                              "the conversation is delayed until the timeout (delayed-conversation=waits)"};
        if (awaits_request(service))
            return BrokenRule{RuleOverTime::dynamic_1,
                              "the route request is still pending (waiting-for-a-request=request-end)"};
        return std::nullopt;
    }

    // Part of LOOP-2. After the lifetime, the sender's copy can only end an attempt that was under way.
    [[nodiscard]] bool is_senders_copy_gone(bool is_under_way) const {
        if (is_under_way) return time_.has_expired(message_.key, at_.after_seconds(-time_.network_timeout()));
        return time_.has_expired(message_.key, at_) || (message_.is_given_up && logged_ == Logged::yes);
    }
    [[nodiscard]] bool has_sender_ended() const {
        return state_.side(message_).has_error || is_removed(message_.sender);
    }
    [[nodiscard]] bool is_removed(Incarnation side) const {
        return side < time_.incarnation(side.database, view_);
    }
    [[nodiscard]] bool is_acknowledger_removed() const {
        return copies_.origin && copies_.part == Part::acknowledgement && is_removed(header_.acknowledger);
    }

    // DELAY-1, delayed-conversation.
    [[nodiscard]] bool may_join_delay() const {
        if (!copies_.is_senders() || copies_.is_delayed()) return false;
        return state_.side(message_).may_be_delayed() && reads(DelayedConversation::waits);
    }

    [[nodiscard]] bool must_join_delay(ServiceName const& service) const {
        if (!copies_.is_senders() || !is_fresh()) return false;
        auto const& side = state_.side(message_);
        if (!side.delayed_at || side.may_resume_silently) return false;
        auto const* request = state_.requests.latest(instance_, service);
        bool const is_released = request != nullptr && !state_.requests.is_certainly_pending(*request, at_) &&
                                 *side.delayed_at <= state_.requests.time_of(request->last_end);
        return !is_released &&
               joins_delay(time_.latest(at_), delay_1(*side.delayed_at, state_.parameters()), state_.profile);
    }

    // DYNAMIC-1, waiting-for-a-request.
    [[nodiscard]] bool awaits_request(ServiceName const& service) const {
        if (!copies_.awaited_request || is_fresh()) return false;
        auto const* request = state_.requests.latest(instance_, service);
        return request != nullptr && request->serial == *copies_.awaited_request &&
               state_.requests.is_certainly_pending(*request, at_) && reads(WaitingForARequest::request_end);
    }

    // DYNAMIC-1, fruitless-request. The timeout, a restart or another copy can cause a request at that time
    // too.
    [[nodiscard]] bool is_fruitless_repeat(ServiceName const& service) const {
        auto const* request = state_.requests.latest(instance_, service);
        if (request == nullptr || request->first_end != request->last_end) return false;
        if (is_fresh() || !copies_.is_delayed()) return false;
        auto const end = state_.requests.time_of(request->last_end);
        auto const since = copies_.retry->since;
        // The end of an earlier request restarts the timeout without a step.
        bool const was_waiting = copies_.waiting == 1 && request->previous_end < time_.earliest(since);
        if (copies_.awaited_request != request->serial && !was_waiting) return false;
        auto const timeout = std::max<Seconds>(state_.parameters().match_again_after, 1);
        // A request that follows its `delay` has the same cause.
        bool const may_be_due = since == at_ ? !copies_.retry->ends_request
                                             : (at_.unix_seconds() - since.unix_seconds()) % timeout == 0;
        bool const has_other_cause = state_.matches_early || may_be_due ||
                                     time_.may_be_down(instance_, since, at_) ||
                                     time_.earliest(end) <= copies_.last_arrival;
        return at_ < end.after_seconds(1) && !has_other_cause && reads(FruitlessRequest::after_time_out);
    }

    HistoryState& state_;
    Chronology const& time_;
    MessageRecord& message_;
    Copies& copies_;
    UtcTime at_;
    Logged logged_;
    // The combination that is being listed.
    NetworkView view_;
    Header header_;
    InstanceNumber instance_ = 0;
    std::vector<CandidateStep> candidates_;
};

}  // namespace

bool CandidateStep::matches(Observation const& recorded) const {
    if (recorded.kind != step.kind &&
        std::find(synonyms.begin(), synonyms.end(), recorded.kind) == synonyms.end())
        return false;
    bool const has_same_member = entry(recorded.kind).object == entry(step.kind).object;
    // The reason for a discard is free text, but two reasons are reserved for LOOP-2.
    bool const is_free_text =
        step.kind == ObservationKind::discard &&
        (!step.object.empty() || (recorded.object != "lifetime" && recorded.object != "forward count"));
    return !has_same_member || is_free_text || recorded.object == step.object;
}

std::vector<CandidateStep> candidate_steps(HistoryState& state, MessageRecord& message, Copies& copies,
                                           InstanceNumber instance, UtcTime at, Logged logged) {
    if (copies.is_empty()) return {};
    return CandidateLister(state, message, copies, at, logged).list(instance);
}

}  // namespace ssbroute::delivery::judge
