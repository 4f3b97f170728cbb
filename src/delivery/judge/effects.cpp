#include "delivery/judge/effects.hpp"

#include <algorithm>
#include <variant>

#include "delivery/judge/connections.hpp"
#include "delivery/judge/obligations.hpp"
#include "delivery/judge/omitted_retries.hpp"
#include "delivery/rules/delay.hpp"

namespace ssbroute::delivery::judge {
namespace {

// Creates an acknowledgement or error that leaves the database for the message's sender.
Copies& create_response(HistoryState& state, MessageRecord& message, Part part, Incarnation side,
                        InstanceNumber at, std::vector<NetworkView> const& views, bool is_required) {
    auto const& chronology = state.chronology;
    auto const from = side.database;
    auto const now = views.front().now;
    auto& copies = state.prepare_copies(message, part, from,
                                        chronology.network(views.front()).place(from, at).instance, now);
    for (auto const view : views) {
        if (views.size() > 1 && part == Part::acknowledgement && chronology.incarnation(from, view) != side)
            continue;
        Header header;
        if (part == Part::acknowledgement) {
            header.acknowledger = side;
            header.acknowledged_as = chronology.network(view).identifier(from, at);
        }
        // A target that was restored after it sent the message may be addressed by its new or old identifier.
        for (auto const version : {view.version, message.key.event}) {
            header.identifier = message.sent_by == SentBy::initiator
                                    ? state.dialog(message).initiator_identifier
                                    : chronology.timeline().after(version).identifier(message.sender.database,
                                                                                      message.sent_at);
            copies.add(header);
        }
    }
    if (is_required) {
        ++copies.fresh[now];
        // A step does not show whether it uses this copy or a spare one.
        copies.spare_until =
            std::max(copies.spare_until, std::optional(chronology.after_grace(from, chronology.latest(now))));
        return copies;
    }
    copies.last_seen = copies.waiting == 0 ? now : std::max(copies.last_seen, now);
    ++copies.waiting;
    return copies;
}

// Creates an acknowledgement that may leave until `until`, but need not.
void create_spare(HistoryState& state, MessageRecord& message, Receipt const& receipt,
                  std::vector<NetworkView> const& views, UtcTime until) {
    auto& copies =
        create_response(state, message, Part::acknowledgement, receipt.database, receipt.at, views, false);
    copies.remove_lapsed(views.front().now);
    ++copies.spare;
    copies.spare_until = std::max(copies.spare_until, std::optional(until));
}

// Whether the side has just sent a message of its own, after it received this one.
bool may_be_carried(HistoryState& state, MessageRecord const& message, Incarnation side, UtcTime at) {
    if (state.parameters().acknowledgements != Acknowledgements::at_once) return false;
    auto const role = message.sent_by == SentBy::initiator ? SentBy::target : SentBy::initiator;
    auto const& left = state.conversation(message).sides[{role, side}].last_departure;
    auto const* receipt = message.receipt(side);
    return left && state.chronology.earliest(at) <= left->at && receipt != nullptr &&
           receipt->step < left->step && receipt->arrived <= state.chronology.latest(left->at);
}

// A resend within one instance needs no step at all, and its acknowledgement can outlast the sender's copy.
bool may_answer_local_resend(HistoryState const& state, MessageRecord const& message, Receipt const& receipt,
                             InstanceNumber instance, UtcTime at) {
    auto const& parameters = state.parameters();
    auto const has_sender = [&](InstanceNumber host) {
        return host == message.sent_at || state.may_be_at(message.sender.database, host, at);
    };
    return parameters.acknowledgements == Acknowledgements::at_once && !parameters.resend_after.empty() &&
           !receipt.is_stray && (has_sender(receipt.at) || has_sender(instance)) &&
           at.after_seconds(-grace) <= message.acknowledged_at;
}

// Marks the side's acknowledged messages that no longer follow an unacknowledged one.
void advance_window(HistoryState& state, MessageRecord const& of_side) {
    for (auto& ahead = state.acknowledgements(of_side).ahead; !ahead.empty(); ahead.erase(ahead.begin())) {
        auto& message = state.messages.at(*ahead.begin());
        auto const earlier = state.earlier_acknowledged_at(message, 1);
        if (earlier == never()) return;
        message.all_acknowledged_at =
            std::max(message.acknowledged_at, earlier.value_or(message.acknowledged_at));
    }
}

class StepRecorder {
public:
    StepRecorder(HistoryState& state, MessageRecord& message, std::vector<CandidateStep> const& candidates,
                 Observation const& step, Logged logged)
        : state_(state),
          message_(message),
          candidates_(candidates),
          candidate_(candidates.front()),
          copies_(*candidate_.copies),
          step_(step),
          logged_(logged),
          was_tried_here_(copies_.has_logged_attempt() && copies_.at == candidate_.at),
          was_fresh_(!copies_.fresh.empty() &&
                     copies_.fresh.begin()->first <= state.chronology.latest(step.at)),
          was_spare_(!was_fresh_ && copies_.spare > 0),
          may_be_lost_(copies_.may_oldest_be_lost()) {}

    void record() {
        if (copies_.origin) copies_.at = candidate_.at;
        if (was_fresh_) copies_.start_waiting(step_.at);
        if (was_spare_) --copies_.spare;
        if (copies_.origin && copies_.part == Part::acknowledgement) {
            message_.acknowledgement_left = step_.at;
            // It also answers the arrivals in that database before it failed over or moved.
            for (auto const& one : candidates_)
                if (one.copies->origin == copies_.origin) merge_fresh_copies(*one.copies);
        }
        record_acknowledgement_departure();
        if (is_early_retry() && !may_end_request()) state_.matches_early = true;
        if (copies_.is_senders()) record_at_sender();
        record_partners();
        if (makes_progress(candidate_.effect))
            record_progress();
        else
            record_waiting();
        if (copies_.is_senders() && copies_.is_delayed()) ++state_.side(message_).delayed_messages;
    }

private:
    template <typename Predicate>
    [[nodiscard]] bool all(Predicate const& predicate) const {
        return std::all_of(candidates_.begin(), candidates_.end(), predicate);
    }
    [[nodiscard]] std::vector<NetworkView> views() const {
        std::vector<NetworkView> result;
        for (auto const& one : candidates_) result.push_back({one.view.version, step_.at});
        return result;
    }
    [[nodiscard]] bool is_step_certain() const {
        return logged_ == Logged::yes || (was_fresh_ && !may_be_lost_);
    }
    [[nodiscard]] bool is_delay() const {
        return step_.kind == ObservationKind::delay || step_.kind == ObservationKind::request_route;
    }

    // Whether the step matches a delayed message again before its timeout.
    [[nodiscard]] bool is_early_retry() const {
        return copies_.is_delayed() && !was_fresh_ && candidate_.effect != Effect::discard &&
               state_.chronology.latest(copies_.retry->since) < step_.at &&
               state_.chronology.latest(step_.at) < delay_1(copies_.retry->since, state_.parameters());
    }
    [[nodiscard]] bool may_end_request() const {
        auto const* request =
            state_.requests.latest(candidate_.at, state_.decision_input(message_, copies_).service);
        return request != nullptr && !state_.requests.is_certainly_pending(*request, step_.at) &&
               state_.chronology.earliest(step_.at) <= state_.requests.time_of(request->last_end);
    }

    void record_acknowledgement_departure() {
        if (copies_.part != Part::acknowledgement) return;
        for (auto const& one : candidates_)
            if (one.copies->origin)
                state_.acknowledgements(message_).logs[one.header.acknowledger].record_departure(
                    departure_of(state_, one));
    }

    void record_at_sender() {
        auto& side = state_.side(message_);
        if (copies_.is_delayed()) --side.delayed_messages;
        // A broker with a shorter timeout may match again at any time, even when the next message is sent.
        if (is_early_retry() && is_delay()) side.may_resume_silently = true;
        bool const may_have_joined =
            !all([](CandidateStep const& one) { return one.effect != Effect::join_delay; });
        if (is_delay()) {
            if (!may_have_joined) side.delayed_at = step_.at;
        } else if (is_step_certain() &&
                   all([](CandidateStep const& one) { return one.copies->is_senders(); })) {
            side.delayed_at.reset();
        } else {
            // A copy in transit may have taken the step, or an omitted step may have come before the delay.
            side.may_resume_silently = true;
        }
        if (candidate_.effect == Effect::fail || candidate_.effect == Effect::receive_claim)
            side.may_resume_silently = true;
        if (candidate_.effect == Effect::depart) side.last_departure = {step_.at, state_.step_number};
        if (message_.sent_by == SentBy::target || state_.conversation(message_).pin.pinned()) return;

        // A query belongs to an attempt that may go on with the identifier that it began with.
        std::vector<std::optional<BrokerIdentifier>> identifiers;
        if (candidate_.partner && candidate_.effect != Effect::depart)
            identifiers = state_.conversation(message_).identifiers;
        for (auto const& one : candidates_)
            if (one.copies == &copies_ &&
                std::find(identifiers.begin(), identifiers.end(), one.kept) == identifiers.end())
                identifiers.push_back(one.kept);
        identify(std::move(identifiers));
    }

    void identify(std::vector<std::optional<BrokerIdentifier>> identifiers) {
        auto& conversation = state_.conversation(message_);
        if (identifiers == conversation.identifiers) return;
        conversation.identifiers = std::move(identifiers);
        conversation.identified_at = step_.at;
    }

    void record_partners() {
        bool const is_certain = all([&](CandidateStep const& one) {
            return one.partner && candidate_.partner && one.partner->route == candidate_.partner->route &&
                   one.partner->side == candidate_.partner->side;
        });
        auto version = candidate_.view.version;
        for (auto const& one : candidates_)
            version = std::min(version, one.partner ? one.partner->version : one.view.version);
        for (auto const& one : candidates_) {
            if (!one.partner) continue;
            if (one.effect == Effect::depart) {
                state_.partners.record_send(*one.partner, {version, step_.at}, is_certain);
                state_.partners.open_query(*one.partner, one.partner->other, {message_.key, copies_.part},
                                           one.copies->created);
            }
            if (one.effect == Effect::receive_claim) state_.partners.record_claim(*one.partner);
            if (one.effect == Effect::fail) state_.partners.record_failure(*one.partner, step_.at);
        }
    }

    // ---- the copy waits

    void record_waiting() {
        auto const preceding_events = message_.key.preceding_events();
        auto const service = state_.decision_input(message_, copies_).service;
        bool const is_request = candidate_.effect == Effect::request_route;
        bool const has_timed_out = all([](CandidateStep const& one) { return one.needs_timeout; });
        bool const could_progress = !is_request && !has_timed_out &&
                                    state_.guarantees_progress(message_, copies_, step_.at, preceding_events);
        copies_.last_seen = step_.at;
        // A failed query neither creates nor fulfills the obligation to send a response.
        bool const must_finish = candidate_.effect == Effect::receive_claim ||
                                 (copies_.part != Part::message && (was_fresh_ || copies_.unfinished));
        copies_.unfinished.reset();
        if (could_progress && candidate_.partner && must_finish) copies_.unfinished = step_.at;
        if (copies_.part != Part::message) return;

        copies_.may_be_held = true;
        if (std::any_of(candidates_.begin(), candidates_.end(),
                        [](CandidateStep const& one) { return !one.copies->origin; }))
            state_.forwarders.record_wait(candidate_.at, step_.at);
        if (!could_progress) copies_.departures.reset();
        // A repeated attempt that could have moved the copy on does not postpone the deadline.
        bool const keeps_deadline =
            could_progress && copies_.retry && was_tried_here_ && !ends_fruitless_request(service);
        auto const since = keeps_deadline ? copies_.retry->since : step_.at;
        bool const follows_delay = keeps_deadline ? copies_.retry->follows_delay : is_delay();
        auto const failure = candidate_.partner ? Retry::After::mirror_failure : Retry::After::failure;
        bool const are_all_delayed = copies_.waiting == 1 || copies_.awaited_request;
        copies_.retry = {is_delay() ? Retry::After::delay : failure, since, follows_delay,
                         !all([](CandidateStep const& one) { return !one.ends_request; })};
        copies_.awaited_request.reset();
        if (!is_delay()) {
            ++copies_.attempts;
            return;
        }
        // If another copy was waiting here, the step may be its attempt at the end of a request.
        if (was_fresh_ && all([](CandidateStep const& one) { return one.owes_request; }) &&
            (copies_.waiting == 1 || !ends_fruitless_request(service)))
            copies_.owes_request = step_.at;
        auto const* request = is_request
                                  ? &state_.requests.add(candidate_.at, service, step_.at, preceding_events)
                                  : state_.requests.latest(candidate_.at, service);
        if (request != nullptr && are_all_delayed) copies_.awaited_request = request->serial;
    }

    // Whether this is the delay at the end of a request, which may not make a new one (fruitless-request).
    [[nodiscard]] bool ends_fruitless_request(ServiceName const& service) const {
        auto const* request = state_.requests.latest(candidate_.at, service);
        if (!is_delay() || request == nullptr) return false;
        auto const end = state_.requests.time_of(request->last_end);
        return state_.chronology.earliest(step_.at) <= end && end <= state_.chronology.latest(step_.at) &&
               state_.profile.answer<FruitlessRequest>() == FruitlessRequest::after_time_out;
    }

    // ---- the copy moves on

    void record_progress() {
        for (auto const& one : candidates_)
            if (one.copies != &copies_) relax_obligations(*one.copies);
        record_load();
        add_optional_predecessor();
        consume();
        switch (candidate_.effect) {
            case Effect::depart: depart(); break;
            case Effect::receive: receive(); break;
            case Effect::acknowledge: acknowledge(); break;
            case Effect::end_with_error: end_with_error(); break;
            default: record_loss(); break;
        }
    }

    // If nothing else explains why a reply is early, the `send` event before it took effect.
    void add_optional_predecessor() {
        if (is_step_certain() && all([](CandidateStep const& one) { return one.needs_optional_predecessor; }))
            state_.add_message(state_.optional_predecessor(message_).value(), message_.sender,
                               message_.sent_at);
    }

    // FORWARD-2 limits a forwarder's discards, both of one message and of all of them.
    void record_load() {
        std::pair const place(copies_.part, candidate_.at);
        if (step_.kind == ObservationKind::forward)
            state_.forwarders.record_forward(candidate_.at, message_.conversation, step_.at);
        if (all([](CandidateStep const& one) { return one.effect == Effect::discard_under_load; })) {
            message_.discarding_since.emplace(place, step_.at);
            std::vector<Observation> instead;
            suggest(state_, message_, candidate_steps(state_, message_, copies_, candidate_.at, step_.at),
                    instead);
            state_.forwarders.record_discard(candidate_.at, message_.conversation, step_.at, instead);
        } else if (!copies_.origin) {
            message_.discarding_since.erase(place);
        }
    }

    // Relaxes the obligations of other copies that may have taken the step instead.
    void relax_obligations(Copies& others) const {
        others.unfinished.reset();
        others.departures.reset();
        if (!others.is_senders())
            others.retry.reset();
        else if (others.retry)
            others.retry->since = step_.at;
    }

    void consume() {
        // Copies with different headers are routed separately, so another one may still be held.
        if (copies_.origin || copies_.waiting == 1 || copies_.headers.size() == 1)
            copies_.may_be_held = false;
        copies_.retry.reset();
        copies_.unfinished.reset();
        copies_.awaited_request.reset();
        if (copies_.is_senders()) {
            ++copies_.attempts;
            if (!all([&](CandidateStep const& one) {
                    return one.effect == Effect::depart && one.copies == &copies_;
                }))
                copies_.departures.reset();
            if (copies_.departures) ++*copies_.departures;
            if (state_.parameters().resend_after.empty())
                copies_.waiting = 0;
            else if (candidate_.effect == Effect::depart)
                copies_.retry = {Retry::After::sending, step_.at};
            return;
        }
        if (!may_remain())
            --copies_.waiting;
        else if (was_fresh_ || was_spare_)
            ++copies_.spare;
        if (copies_.headers.size() == 1) merge_fresh_copies(copies_);
    }

    // Whether an acknowledgement can still follow, because the step may be that of one which a message
    // carried, or of another database's.
    [[nodiscard]] bool may_remain() const {
        auto const is_own = [&](CandidateStep const& one) {
            return !one.copies->origin || one.copies->origin == copies_.origin;
        };
        return copies_.origin && copies_.part == Part::acknowledgement &&
               (!all(is_own) || may_be_carried(state_, message_, candidate_.header.acknowledger, step_.at));
    }

    // Equal copies may be merged, so the others need no step of their own.
    void merge_fresh_copies(Copies& copies) const {
        while (!copies.fresh.empty() && copies.fresh.begin()->first <= step_.at)
            copies.start_waiting(step_.at);
    }

    // If the address may have reached several instances, each has a copy that need not take a step.
    void depart() {
        bool const is_certain =
            all([&](CandidateStep const& one) { return one.needs_timeout || one.to == candidate_.to; });
        bool const must_arrive = all([&](CandidateStep const& one) {
            return !one.needs_timeout &&
                   !may_lose_in_flight(state_.chronology, one.at, one.to, {one.view.version, step_.at});
        });
        std::vector<Copies*> reached;
        for (auto const& one : candidates_) {
            if (one.needs_timeout) continue;
            auto& there = state_.prepare_copies(message_, copies_.part, std::nullopt, one.to, step_.at);
            if (std::find(reached.begin(), reached.end(), &there) == reached.end()) {
                reached.push_back(&there);
                if (is_certain) {
                    ++there.fresh[step_.at];
                    if (!must_arrive) there.possibly_lost.insert(step_.at);
                } else {
                    ++there.waiting;
                    there.last_seen = step_.at;
                    there.last_arrival = step_.at;
                }
            }
            auto header = one.header;
            header.left = departure_of(state_, one);
            there.add(header);
        }
    }

    void record_loss() {
        if (copies_.part != Part::message) {
            if (step_.kind == ObservationKind::delay)
                message_.responses_delayed.insert_or_assign({copies_.part, candidate_.at}, step_.at);
            return;
        }
        if (candidate_.effect == Effect::stray && message_.receipt(candidate_.database) == nullptr)
            message_.receipts.push_back({candidate_.database, candidate_.at, step_.at, true, true});
        // FORWARD-2, unroutable-forward. The sender's copy is in transit only after LOOP-1.
        if (all([](CandidateStep const& one) {
                return one.effect != Effect::drop ||
                       (one.copies->origin && !one.step.rules.contains(Rule::loop_1));
            }))
            return;
        if (state_.profile.answer<UnroutableForward>() == UnroutableForward::silent) return;
        bool const is_required =
            all([](CandidateStep const& one) { return one.effect == Effect::drop && !one.copies->origin; });
        auto const msdb =
            state_.chronology.network(candidate_.view).database({candidate_.at, "msdb"}).value_or(0);
        create_response(state_, message_, Part::error, {msdb}, candidate_.at, views(), is_required);
    }

    void receive() {
        bool const is_certain =
            all([&](CandidateStep const& one) { return one.database == candidate_.database; }) &&
            is_step_certain();
        std::vector<Incarnation> databases;
        for (auto const& one : candidates_)
            if (std::find(databases.begin(), databases.end(), one.database) == databases.end())
                databases.push_back(one.database);
        for (auto const database : databases) receive_in(database, is_certain, databases.size() > 1);
    }

    void receive_in(Incarnation database, bool is_certain, bool is_one_of_several) {
        // An arrival of a waiting copy that was not logged may have happened at any time.
        auto const arrived =
            logged_ == Logged::no && !was_fresh_ ? std::min(copies_.last_seen, step_.at) : step_.at;
        Receipt receipt{database, candidate_.at, arrived, is_certain};
        if (logged_ == Logged::yes) receipt.step = state_.step_number;
        auto& receipts = message_.receipts;
        auto known = std::find_if(receipts.begin(), receipts.end(),
                                  [&](Receipt const& one) { return one.database == database; });
        auto const is_later = [&](Receipt const& one) { return arrived < one.arrived; };
        if (known == receipts.end())
            known = receipts.insert(std::find_if(receipts.begin(), receipts.end(), is_later), receipt);
        if (step_.kind == ObservationKind::deliver && logged_ == Logged::yes) {
            known->is_delivery_in_doubt = is_one_of_several && !known->delivered;
            known->delivered = step_.at;
            state_.side(message_).last_delivered = message_.key;
        }
        if (step_.kind == ObservationKind::hold && !is_one_of_several) {
            retract_doubtful_delivery(&*known);
            retract_doubtful_delivery(state_.doubtful_predecessor(message_, database));
        }
        if (message_.sent_by == SentBy::initiator) add_target(receipt);
        if (state_.parameters().acknowledgements != Acknowledgements::at_once) return;

        auto const end = state_.end_of_receiver(message_, database);
        // An omitted arrival has its time from the sender's clock.
        bool const may_be_answered =
            logged_ == Logged::no && state_.chronology.earliest(step_.at) <= message_.acknowledgement_left;
        create_response(state_, message_, Part::acknowledgement, database, candidate_.at, views(),
                        is_certain && !may_be_answered && state_.chronology.latest(step_.at) < end);
    }

    // A held message shows that neither it nor its predecessor was delivered in this incarnation.
    static void retract_doubtful_delivery(Receipt* receipt) {
        if (receipt == nullptr || !receipt->is_delivery_in_doubt) return;
        receipt->delivered.reset();
        receipt->is_delivery_in_doubt = false;
    }

    void add_target(Receipt const& receipt) {
        auto& targets = state_.conversation(message_).targets;
        auto const known = std::find_if(targets.begin(), targets.end(), [&](Target const& one) {
            return one.receipt.database == receipt.database;
        });
        Target target{receipt, message_.key.event};
        if (step_.kind == ObservationKind::deliver) target.first_delivery = {receipt, message_.key.event};
        if (known != targets.end()) {
            if (!known->first_delivery) known->first_delivery = target.first_delivery;
            if (known->receipt.arrived <= receipt.arrived) return;
            target.first_delivery = known->first_delivery;
            targets.erase(known);
        }
        auto const later = std::find_if(targets.begin(), targets.end(), [&](Target const& one) {
            return receipt.arrived < one.receipt.arrived;
        });
        targets.insert(later, target);
    }

    void acknowledge() {
        auto& conversation = state_.conversation(message_);
        if (candidate_.step.kind == ObservationKind::ignore) return;
        if (candidate_.step.kind == ObservationKind::refuse) {
            conversation.refused.emplace(candidate_.header.acknowledger, step_.at);
            return;
        }
        if (candidate_.step.kind == ObservationKind::pin) {
            conversation.pin.acknowledge(candidate_.header.acknowledged_as, SecondAcknowledgement::ignored);
            identify({conversation.pin.carried()});
            if (auto& due = conversation.due_pin;
                due && (due->is_ambiguous || due->step.object == step_.object))
                due.reset();
        }
        record_acknowledgement_arrival(state_, message_, candidates_);
        record_acknowledged(state_, message_, step_.at);
    }

    void end_with_error() {
        auto& conversation = state_.conversation(message_);
        conversation.failed_at = std::min(conversation.failed_at, step_.at);
        state_.side(message_).has_error = true;
    }

    HistoryState& state_;
    MessageRecord& message_;
    std::vector<CandidateStep> const& candidates_;
    CandidateStep const& candidate_;
    Copies& copies_;
    Observation const& step_;
    Logged logged_;
    bool was_tried_here_;
    bool was_fresh_;
    bool was_spare_;
    bool may_be_lost_;
};

}  // namespace

LogPosition departure_of(HistoryState const& state, CandidateStep const& candidate) {
    return candidate.copies->origin ? LogPosition{candidate.step.at, state.step_number}
                                    : candidate.header.left;
}

void record_step(HistoryState& state, MessageRecord& message, std::vector<CandidateStep> const& candidates,
                 Observation const& step, Logged logged) {
    StepRecorder(state, message, candidates, step, logged).record();
}

void record_acknowledgement_arrival(HistoryState& state, MessageRecord const& message,
                                    std::vector<CandidateStep> const& candidates) {
    for (auto const& one : candidates) {
        bool const counts = confirms_delivery(one.step);
        if (!counts || one.broken_rule) continue;
        auto& log = state.acknowledgements(message).logs[one.header.acknowledger];
        auto const left = departure_of(state, one);
        if (one.copies->origin) log.record_departure(left);
        log.record_arrival(left, one.step.at);
    }
}

void record_acknowledged(HistoryState& state, MessageRecord& message, UtcTime at) {
    if (!message.is_acknowledged()) state.acknowledgements(message).ahead.insert(message.key);
    message.acknowledged_at = std::min(message.acknowledged_at, at);
    advance_window(state, message);
    // After the lifetime, the sender's copy only shows when its expiry is due.
    if (state.chronology.has_expired(message.key, at)) return;
    for (auto& one : message.copies) {
        if (!one.is_senders()) continue;
        assume_last_retries(state, message, one, at);
        if (one.is_delayed()) --state.side(message).delayed_messages;
        one = {one.part, one.origin, one.at};
    }
}

void record_release(HistoryState& state, MessageRecord& message, Incarnation database, NetworkView view) {
    for (auto& receipt : message.receipts) {
        if (receipt.database != database) continue;
        receipt.delivered = view.now;
        state.side(message).last_delivered = message.key;
        if (state.parameters().acknowledgements == Acknowledgements::at_once)
            create_spare(state, message, receipt, {view},
                         state.chronology.after_grace(database.database, state.chronology.latest(view.now)));
    }
}

bool may_carry_acknowledgement(HistoryState& state, MessageRecord const& message, InstanceNumber instance,
                               UtcTime at) {
    return std::any_of(message.receipts.begin(), message.receipts.end(), [&](Receipt const& one) {
        return may_be_carried(state, message, one.database, at) &&
               state.may_be_at(one.database.database, instance, at);
    });
}

void record_spare_acknowledgements(HistoryState& state, MessageRecord& message, InstanceNumber instance,
                                   UtcTime at) {
    for (auto const& receipt : message.receipts)
        if ((may_be_carried(state, message, receipt.database, at) ||
             may_answer_local_resend(state, message, receipt, instance, at)) &&
            state.may_be_at(receipt.database.database, instance, at))
            create_spare(state, message, receipt, state.chronology.views(at, 0), state.chronology.latest(at));
}

void record_acknowledge_events(HistoryState& state, MessageRecord& message, UtcTime until) {
    auto const& chronology = state.chronology;
    auto const events = chronology.acknowledge_events(chronology.id_of(message.key));
    for (; message.acknowledge_events < events.size(); ++message.acknowledge_events) {
        auto const event = events[message.acknowledge_events];
        NetworkView const view{event, chronology.time_of(event)};
        if (until < view.now) return;
        auto const& by = std::get<Acknowledge>(chronology.timeline().events()[event].kind).by;
        std::vector<Receipt> acknowledgers;
        std::vector<Receipt> certain;
        for (auto const& receipt : message.receipts) {
            auto const database = receipt.database.database;
            if (receipt.is_stray || chronology.latest(view.now) < receipt.arrived) continue;
            if (by && chronology.network(view).database(*by) != database) continue;
            bool const is_removed = receipt.database < chronology.incarnation(database, view);
            if ((by && is_removed) || state.follows_any(receipt, certain)) continue;
            acknowledgers.push_back(receipt);
            if (!is_removed && state.precedes(receipt, message.key.event, event)) certain.push_back(receipt);
        }
        for (auto const& receipt : acknowledgers)
            create_response(
                state, message, Part::acknowledgement, receipt.database, receipt.at, {view},
                !certain.empty() && acknowledgers.size() == 1 &&
                    chronology.latest(view.now) < state.end_of_receiver(message, receipt.database));
        // The arrival may still be logged, or inferred from the acknowledgement, unless a later event is due.
        auto const next = message.acknowledge_events + 1;
        bool const is_last = next == events.size() || until < chronology.time_of(events[next]);
        if (acknowledgers.empty() && is_last &&
            chronology.earliest(until) <= chronology.latest(view.now.after_seconds(grace)))
            return;
    }
}

}  // namespace ssbroute::delivery::judge
