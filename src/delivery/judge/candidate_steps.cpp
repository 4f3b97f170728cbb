#include "delivery/judge/candidate_steps.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "delivery/rules/delay.hpp"
#include "delivery/rules/order.hpp"

namespace ssbroute::delivery::validation {
namespace {

using Kind = ObservationKind;

class MoveLister {
public:
    MoveLister(Ledger& ledger, MessageRecord& message, Copies& copies, UtcTime at, Logged logged)
        : ledger_(ledger),
          time_(ledger.chronology),
          message_(message),
          copies_(copies),
          at_(at),
          logged_(logged),
          view_{0, at} {}

    std::vector<Move> list(InstanceNumber instance) {
        auto const floor = message_.key.floor();
        for (auto const& header : headers()) {
            header_ = header;
            auto question = ledger_.question(message_, copies_, header);
            if (copies_.origin) question.at = instance;
            for (auto const view : time_.views(at_, floor)) {
                view_ = view;
                instance_ = ledger_.decisions.location(question, view);
                if (time_.network(view).instance(instance_).reach == Reach::down) continue;
                auto const first = moves_.size();
                for (auto& pending : ledger_.requests.pending(instance_, question.service, at_, floor)) {
                    question.pending = std::move(pending);
                    auto const ways = ledger_.decisions.ways(question, view);
                    for (auto const& way : *ways) add_way(way);
                }
                add_moves_without_a_decision(question.service);
                for (auto i = first; i < moves_.size(); ++i)
                    if (auto objection = object_to(moves_[i], question.service))
                        moves_[i].objection = objection;
            }
        }
        return std::move(moves_);
    }

private:
    // An omitted step is inferred later, when the conversation may already be pinned.
    [[nodiscard]] std::vector<Header> headers() const {
        auto result = ledger_.headers(message_, copies_);
        auto const& conversation = ledger_.conversation(message_);
        if (logged_ == Logged::no && copies_.is_senders() && message_.sent_by == SentBy::initiator &&
            conversation.pin.pinned() && at_ <= conversation.identified_at)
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
        return ledger_.profile.answer<Answer>() == answer;
    }

    Move& add(Kind kind, Effect effect, std::string object = {}, std::string spelled = {}) {
        Observation step{at_, {}, {}, copies_.part, kind, std::move(object), std::move(spelled)};
        moves_.push_back({&copies_, header_, view_, std::move(step), effect});
        auto& move = moves_.back();
        move.at = instance_;
        move.kept = header_.identifier;
        return move;
    }
    Move& add(Kind kind, Effect effect, Address const& address) {
        return add(kind, effect, address.canonical(), address.text());
    }
    Move& add(Kind kind, Effect effect, BrokerIdentifier const& identifier) {
        return add(kind, effect, identifier.canonical(), identifier.text());
    }

    // ---- routing

    void add_way(Way const& way) {
        auto const first = moves_.size();
        if (auto const* deliver = std::get_if<Deliver>(&way.outcome))
            add_arrival(deliver->database);
        else if (std::holds_alternative<Delay>(way.outcome))
            add_delay(way);
        else if (std::holds_alternative<Drop>(way.outcome))
            add(Kind::drop, Effect::drop).synonyms = {Kind::discard};
        else
            add_departures(way);
        bool const may_pick = copies_.is_senders() && message_.sent_by == SentBy::initiator;
        for (auto i = first; i < moves_.size(); ++i) {
            moves_[i].step.table = way.decided.table;
            moves_[i].step.rules = way.decided.rules;
            if (may_pick) moves_[i].kept = ledger_.decisions.kept(header_.identifier, way);
        }
    }

    // A delayed acknowledgement is discarded (DELAY-1).
    void add_delay(Way const& way) {
        if (!is_message()) {
            auto& move = add(Kind::drop, Effect::discard);
            move.synonyms = {Kind::discard, Kind::delay};
            move.step.rules_over_time.insert(RuleOverTime::delay_1);
            return;
        }
        add(Kind::delay, Effect::delay).step.rules_over_time.insert(RuleOverTime::delay_1);
        moves_.back().owes_request = requests_route(way);
        if (!copies_.origin && copies_.attempts > 0) add_discard(Effect::discard);
        if (!requests_route(way)) return;
        auto& move = add(Kind::request_route, Effect::request_route, way.decided.service.text());
        move.step.rules_over_time.insert(RuleOverTime::dynamic_1);
        if (is_fruitless_repeat(way.decided.service))
            move.objection = {
                RuleOverTime::dynamic_1,
                "a request is repeated only after the timeout (fruitless-request=after-time-out)"};
    }

    void add_departures(Way const& way) {
        auto const kind = std::holds_alternative<Send>(way.outcome) ? Kind::send : Kind::forward;
        auto leaving = header_;
        leaving.identifier = way.decided.carried;
        auto const limit = kind == Kind::forward ? count_forward(leaving) : std::nullopt;
        auto const next = ledger_.decisions.next_instances(way, instance_, view_);
        for (std::size_t side = 0; side < next.size(); ++side) {
            auto& move = add(kind, Effect::depart, next[side].address);
            move.header = leaving;
            move.to = next[side].instance.value_or(0);
            if (next.size() == 2) {
                move.partner = partner(way, next, side);
                move.objection = ledger_.partners.may_send(*move.partner, next);
            }
            if (limit) move.objection = limit;
        }
        if (next.size() == 2) {
            add_query(way, next, 0);
            add_query(way, next, 1);
        } else if (!next.front().accepts) {
            moves_.pop_back();
            add(Kind::unreachable, Effect::fail, next.front().address).synonyms = {Kind::no_answer};
        }
        bool const is_forwarder = !copies_.origin;
        if (!ledger_.decisions.is_passable(next)) {
            if (is_forwarder || !is_message()) add_discard(Effect::discard);
        } else if (is_forwarder) {
            auto& move = add_discard(Effect::shed);
            auto const first = message_.shed_since.find({copies_.part, instance_});
            if (first != message_.shed_since.end() && first->second.after_seconds(grace) < at_)
                move.objection = {RuleOverTime::forward_2,
                                  "the forwarder keeps discarding copies that it could pass on"};
        }
    }

    // A copy that the instance is free to discard, although it could also keep or accept it.
    Move& add_discard(Effect effect) {
        auto& move = add(Kind::discard, effect);
        move.synonyms = {Kind::drop};
        move.is_alternative = true;
        return move;
    }

    // Counts the forward in `leaving`, and adds the step that stops a copy at the limit (LOOP-2).
    std::optional<Objection> count_forward(Header& leaving) {
        auto const& parameters = ledger_.parameters();
        auto const reading = leaving.most < parameters.forward_limit ? ForwardLimit::discards
                                                                     : ledger_.profile.answer<ForwardLimit>();
        auto const at_fewest = loop_2(leaving.fewest, false, parameters, reading);
        auto const at_most = loop_2(leaving.most, false, parameters, reading);
        if (at_most != PassingOn::passed_on) {
            auto& move = at_most == PassingOn::goes_round
                             ? add(Kind::go_round, Effect::discard)
                             : add(Kind::discard, Effect::discard, "forward count");
            if (move.step.kind == Kind::discard) move.synonyms = {Kind::drop};
            move.step.rules_over_time.insert(RuleOverTime::loop_2);
        }
        if (at_fewest != PassingOn::discarded_for_its_count) return std::nullopt;
        return Objection{RuleOverTime::loop_2, "the forward count has reached the limit"};
    }

    [[nodiscard]] Partner partner(Way const& way, std::vector<NextInstance> const& pair,
                                  std::size_t side) const {
        auto const table = time_.network(view_).database({instance_, way.decided.table}).value_or(0);
        return {{instance_, table, way.decided.route, time_.generation(table, way.decided.route, view_)},
                side,
                pair[side].accepts,
                pair[1 - side].address,
                way,
                view_.version};
    }

    void add_query(Way const& way, std::vector<NextInstance> const& pair, std::size_t side) {
        auto const& asked = pair[side];
        auto const failure = asked.instance ? Kind::denies : Kind::no_answer;
        auto& move = asked.accepts ? add(Kind::claims, Effect::hear_claim, asked.address)
                                   : add(failure, Effect::fail, asked.address);
        if (!asked.instance) move.synonyms = {Kind::unreachable};
        move.partner = partner(way, pair, side);
        move.objection = ledger_.partners.may_query(*move.partner, pair, at_);
    }

    // ---- arrival

    void add_arrival(std::string const& name) {
        auto const first = moves_.size();
        auto const database =
            time_.incarnation(time_.network(view_).database({instance_, name}).value_or(0), view_);
        bool const is_to_target = is_message() && message_.sent_by == SentBy::initiator;
        auto const party = is_message() ? ledger_.dialog(message_).initiator : message_.sender;
        bool const is_stray = !is_to_target && database.database != party.database;
        auto end = is_message() ? ledger_.end_of(message_.conversation) : ledger_.end_of_sender(message_);
        if (is_to_target) end = std::min(end, refusal_of(database));

        if (is_to_target || (is_message() && database == party)) add_receipt(name, database);
        if (!is_stray && is_message() && !is_to_target) add_rejected_reply();
        if (!is_stray && copies_.part == Part::acknowledgement) add_acknowledgement();
        if (!is_stray && copies_.part == Part::error)
            add(Kind::error, Effect::end_with_error).step.rules_over_time.insert(RuleOverTime::forward_2);
        if (is_stray || may_have_ended(end)) {
            auto& move = add(Kind::stray, is_stray ? Effect::stray : Effect::discard, name);
            move.synonyms = {Kind::drop, Kind::discard};
            if (is_stray && message_.receipt(database) != nullptr) move.synonyms.push_back(Kind::duplicate);
            move.is_optional = move.is_alternative = !is_stray;
        }
        for (auto i = first; i < moves_.size(); ++i) moves_[i].database = database;
    }

    [[nodiscard]] UtcTime refusal_of(Incarnation target) const {
        auto const& refused = ledger_.conversation(message_).refused;
        auto const found = refused.find(target);
        return found == refused.end() ? never() : found->second;
    }

    // Part of ORDER-1. The steps of a message that reaches its database.
    void add_receipt(std::string const& name, Incarnation database) {
        auto const* receipt = message_.receipt(database);
        bool const is_delivered = receipt != nullptr && receipt->delivered && !receipt->is_delivery_in_doubt;
        auto const previous = ledger_.predecessor_delivered(message_, database);
        bool const is_early = previous == never();
        // An omitted step is inferred later, when the predecessor may already be in the ledger.
        bool const may_be_held = is_early ||
                                 (logged_ == Logged::no && previous && time_.earliest(at_) <= *previous) ||
                                 ledger_.doubtful_predecessor(message_, database) != nullptr;
        auto const add_step = [&](Kind kind, bool is_permitted, std::string_view reason) {
            auto& move = add(kind, Effect::receive, name);
            move.step.rules_over_time.insert(RuleOverTime::order_1);
            move.is_optional = kind != Kind::deliver;
            if (!is_permitted) move.objection = {RuleOverTime::order_1, reason};
        };
        std::string_view const again = "the message has already been delivered in this database";
        add_step(Kind::deliver, order_1(is_delivered, is_early) == Received::delivered,
                 is_delivered ? again : "an earlier message has not been delivered in this database");
        add_step(Kind::duplicate, receipt != nullptr, "the message has not arrived in this database before");
        bool const is_held = order_1(is_delivered, may_be_held) == Received::held;
        add_step(Kind::hold, is_held,
                 is_delivered ? again : "no earlier message is missing in this database");
        if (!copies_.origin && is_held) add_discard(Effect::discard);
    }

    // Under ACK-1, once the conversation is pinned, the initiator need not accept another target's reply.
    void add_rejected_reply() {
        auto const& pinned = ledger_.conversation(message_).pin.pinned();
        auto const& from =
            time_.timeline().after(message_.key.event).identifier(message_.sender.database, message_.sent_at);
        if (!pinned || !from || pinned == from) return;
        add_discard(Effect::discard).synonyms.push_back(Kind::stray);
        auto& move = add(Kind::refuse, Effect::acknowledge, *from);
        move.header.acknowledger = message_.sender;
        move.is_alternative = true;
    }

    // Part of ACK-1. The steps of an acknowledgement that reaches the sender.
    void add_acknowledgement() {
        auto const first = moves_.size();
        auto const& by = header_.acknowledged_as;
        auto pin = ledger_.conversation(message_).pin;
        bool const is_second = by && pin.pinned() && pin.pinned() != by;
        auto effect = Acknowledged::counts;
        if (message_.sent_by == SentBy::initiator)
            effect = pin.acknowledge(by, is_second ? ledger_.profile.answer<SecondAcknowledgement>()
                                                   : SecondAcknowledgement::refused);
        if (effect == Acknowledged::counts) {
            auto& move = add(Kind::acknowledge, Effect::acknowledge);
            move.is_optional = message_.is_acknowledged();
            if (message_.is_acknowledged()) move.synonyms = {Kind::duplicate};
            if (by && message_.sent_by == SentBy::initiator)
                add(Kind::pin, Effect::acknowledge, *by).is_alternative = true;
        } else if (effect == Acknowledged::pins) {
            add(Kind::pin, Effect::acknowledge, *by);
            add(Kind::acknowledge, Effect::announce_pin).is_alternative = true;
        } else {
            add(effect == Acknowledged::refuses ? Kind::refuse : Kind::ignore, Effect::acknowledge, *by);
        }
        for (auto i = first; i < moves_.size(); ++i)
            moves_[i].step.rules_over_time.insert(RuleOverTime::ack_1);
    }

    // ---- rules that apply whatever the decision is

    void add_moves_without_a_decision(ServiceName const& service) {
        if (!copies_.is_senders() && is_past_lifetime(time_.latest(at_), ledger_.dialog(message_).expires)) {
            auto& move = add(Kind::discard, Effect::discard, "lifetime");
            move.synonyms = {Kind::drop, Kind::expire};
            move.is_optional = true;
            move.step.rules_over_time.insert(RuleOverTime::loop_2);
        }
        if (is_acknowledger_removed()) add_discard(Effect::discard);
        auto const* request = ledger_.requests.latest(instance_, service);
        bool const has_just_requested = request != nullptr && copies_.is_delayed() &&
                                        copies_.retry->since == request->made &&
                                        at_ <= time_.latest(request->made);
        if (may_wait_with_side() || has_just_requested || awaits_request(service))
            add(Kind::delay, Effect::wait_with_side).step.rules_over_time.insert(RuleOverTime::delay_1);
    }

    [[nodiscard]] std::optional<Objection> object_to(Move const& move, ServiceName const& service) const {
        auto const kind = move.step.kind;
        bool const advances = move.effect == Effect::depart || move.effect == Effect::acknowledge ||
                              kind == Kind::deliver || kind == Kind::hold;
        if (advances && is_acknowledger_removed())
            return Objection{RuleOverTime::ack_1,
                             "a new broker identifier has ended the side that would acknowledge"};
        if (advances && is_message() && time_.has_expired(message_.key, at_))
            return Objection{RuleOverTime::loop_2, "the conversation's lifetime is over"};
        if (copies_.is_senders() && has_sender_ended())
            return Objection{RuleOverTime::ack_1, "the conversation has ended for the sender"};
        bool const keeps_waiting = kind == Kind::delay || (kind == Kind::discard && move.is_optional);
        if (keeps_waiting) return std::nullopt;
        if (must_wait_with_side(service))
            return Objection{RuleOverTime::delay_1,
                             "the conversation is delayed until the timeout (delayed-conversation=waits)"};
        if (awaits_request(service))
            return Objection{RuleOverTime::dynamic_1,
                             "the route request is still pending (waiting-for-a-request=request-end)"};
        return std::nullopt;
    }

    [[nodiscard]] bool has_sender_ended() const {
        return ledger_.side(message_).has_error || is_removed(message_.sender) ||
               (message_.sent_by == SentBy::target && refusal_of(message_.sender) < time_.earliest(at_));
    }
    [[nodiscard]] bool is_removed(Incarnation side) const {
        return side < time_.incarnation(side.database, view_);
    }
    [[nodiscard]] bool is_acknowledger_removed() const {
        return copies_.origin && copies_.part == Part::acknowledgement && is_removed(header_.acknowledger);
    }

    // DELAY-1, delayed-conversation.
    [[nodiscard]] bool may_wait_with_side() const {
        if (!copies_.is_senders() || copies_.is_delayed()) return false;
        return ledger_.side(message_).may_be_delayed() && reads(DelayedConversation::waits);
    }

    [[nodiscard]] bool must_wait_with_side(ServiceName const& service) const {
        if (!copies_.is_senders() || !is_fresh()) return false;
        auto const& side = ledger_.side(message_);
        if (!side.delayed_at || side.may_resume_silently) return false;
        auto const* request = ledger_.requests.latest(instance_, service);
        bool const is_released = request != nullptr &&
                                 !ledger_.requests.is_certainly_pending(*request, at_) &&
                                 *side.delayed_at <= ledger_.requests.time_of(request->last_end);
        return !is_released && joins_delay(time_.latest(at_), delay_1(*side.delayed_at, ledger_.parameters()),
                                           ledger_.profile);
    }

    // DYNAMIC-1, waiting-for-a-request.
    [[nodiscard]] bool awaits_request(ServiceName const& service) const {
        if (!copies_.awaited_request || is_fresh()) return false;
        auto const* request = ledger_.requests.latest(instance_, service);
        return request != nullptr && request->serial == *copies_.awaited_request &&
               ledger_.requests.is_certainly_pending(*request, at_) && reads(WaitingForARequest::request_end);
    }

    // DYNAMIC-1, fruitless-request. The timeout, a restart or another copy can cause a request at that time
    // too.
    [[nodiscard]] bool is_fruitless_repeat(ServiceName const& service) const {
        auto const* request = ledger_.requests.latest(instance_, service);
        if (request == nullptr || request->first_end != request->last_end) return false;
        if (is_fresh() || !copies_.is_delayed() || copies_.awaited_request != request->serial) return false;
        auto const end = ledger_.requests.time_of(request->last_end);
        auto const since = copies_.retry->since;
        auto const timeout = std::max<Seconds>(ledger_.parameters().match_again_after, 1);
        bool const has_other_cause =
            ledger_.matches_early || (at_.unix_seconds() - since.unix_seconds()) % timeout == 0 ||
            time_.may_be_down(instance_, since, at_) || time_.earliest(end) <= copies_.last_arrival;
        return at_ < end.after_seconds(1) && !has_other_cause && reads(FruitlessRequest::after_time_out);
    }

    Ledger& ledger_;
    Chronology const& time_;
    MessageRecord& message_;
    Copies& copies_;
    UtcTime at_;
    Logged logged_;
    // The combination that is being listed.
    View view_;
    Header header_;
    InstanceNumber instance_ = 0;
    std::vector<Move> moves_;
};

}  // namespace

bool Move::matches(Observation const& recorded) const {
    if (recorded.kind != step.kind &&
        std::find(synonyms.begin(), synonyms.end(), recorded.kind) == synonyms.end())
        return false;
    bool const has_same_member = entry(recorded.kind).object == entry(step.kind).object;
    // The reason for a discard is free text, but the two reasons of LOOP-2 must be true.
    bool const is_free_text =
        step.kind == ObservationKind::discard &&
        (!step.object.empty() || (recorded.object != "lifetime" && recorded.object != "forward count"));
    return !has_same_member || is_free_text || recorded.object == step.object;
}

std::vector<Move> moves_of(Ledger& ledger, MessageRecord& message, Copies& copies, InstanceNumber instance,
                           UtcTime at, Logged logged) {
    if (copies.is_empty()) return {};
    return MoveLister(ledger, message, copies, at, logged).list(instance);
}

}  // namespace ssbroute::delivery::validation
