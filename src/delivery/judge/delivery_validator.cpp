#include "delivery/judge/delivery_validator.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "delivery/judge/paths.hpp"

namespace ssbroute::delivery::judge {
namespace {

// "Deliveries only" in spec/histories.md.
class DeliveryValidator final : public Validator {
public:
    DeliveryValidator(std::shared_ptr<Context> context, Level level)
        : context_(std::move(context)), level_(level) {}

    [[nodiscard]] std::unique_ptr<Validator> clone() const override {
        return std::make_unique<DeliveryValidator>(*this);
    }

    std::optional<Violation> accept(Observation const& step) override {
        bool const is_delivery = step.kind == ObservationKind::deliver && step.part == Part::message;
        auto const key = time_.message(step.message);
        if (key && level_ == Level::steps) record_step(*key, step);
        if (!is_delivery) return std::nullopt;
        auto const instance = time_.instance(step.instance);
        if (auto violation = check_names(time_, step, key, instance)) return violation;
        if (auto violation = times_.accept(time_, *key, *instance, step.at)) return violation;
        if (time_.has_expired(*key, step.at))
            return Violation{{id(RuleOverTime::loop_2)}, "the conversation's lifetime is over"};

        // The step is accepted if any network state that it may have seen permits it.
        std::optional<Violation> violation =
            Violation{{id(Rule::locate_1)}, "the database is not available at this instance"};
        std::set<Incarnation> receivers;
        for (auto const view : time_.views(step.at, key->event)) {
            auto const& network = time_.network(view);
            auto const number = network.database({*instance, step.object});
            if (!number || network.place(*number, *instance).instance != *instance ||
                network.instance(*instance).reach == Reach::down)
                continue;
            auto const database = time_.incarnation(*number, view);
            violation = check_route(*key, database, step.at);
            if (!violation) violation = check_order(*key, database, step.at);
            if (!violation) receivers.insert(database);
        }
        if (receivers.empty()) return violation;
        if (auto late = check_lateness(*key, step.at)) return late;
        record(*key, receivers, step.at);
        return std::nullopt;
    }

    std::optional<Violation> finish() override {
        for (std::size_t i = 0; i < time_.timeline().conversations().size(); ++i) {
            if (time_.dialog(i).initiator_sends.empty()) continue;
            for (auto const side : {SentBy::initiator, SentBy::target})
                if (auto violation = missing_delivery(i, side)) return violation;
        }
        return std::nullopt;
    }

    [[nodiscard]] Decisions const& decisions() const override { return decisions_; }
    [[nodiscard]] Chronology const& chronology() const override { return time_; }

    [[nodiscard]] std::vector<Delivery> deliveries() const override {
        std::vector<Delivery> result;
        for (auto const& [key, at] : delivered_) result.push_back({key.first, key.second, at});
        return result;
    }

    bool is_reply_sent(std::size_t event) override {
        MessageKey const reply{event, 1};
        auto const next = delivered_.lower_bound({reply, Incarnation{}});
        if (next != delivered_.end() && next->first.first.event == event) return true;
        auto const all = senders(reply);
        return std::any_of(all.begin(), all.end(), [&](Target one) { return follows_delivery(reply, one); });
    }

    UtcTime delivery_deadline(MessageKey key) override {
        auto const& send = time_.send(key);
        return first_undelivered(send.conversation, send.sent_by) == key ? deadline(key, never()).missing
                                                                         : never();
    }

private:
    struct Target {
        Incarnation side;
        InstanceNumber instance = 0;
        // When it can first take part in the conversation.
        UtcTime since = never();
    };
    using Times = std::set<UtcTime>;

    // What the history has shown about the messages of one side.
    struct Progress {
        // Its last delivered message, how many there are, and the time of the latest delivery.
        std::optional<MessageKey> last;
        std::size_t delivered = 0;
        std::optional<UtcTime> delivered_at;
        // The rest is known only at the level `steps`. The latest acknowledgement of a delivered message:
        std::optional<UtcTime> acknowledged_at;
        // Only the first `pin` changes the conversation.
        Times pinned;
        Times acknowledgement_discards;
    };
    // The steps of an undelivered message, at the level `steps`.
    struct Attempts {
        UtcTime first = never();
        Times discards = {};
    };

    Progress& progress(MessageKey key) {
        auto const& send = time_.send(key);
        return progress_[{send.conversation, send.sent_by}];
    }

    // ---- paths

    [[nodiscard]] std::size_t phase_at(UtcTime at) const {
        return last_phase([&](Phase const& one) { return one.begin <= at; });
    }
    [[nodiscard]] std::size_t phase_of(std::size_t event) const {
        return last_phase(
            [&](Phase const& one) { return one.begin <= time_.time_of(event) && one.view.version <= event; });
    }
    template <typename Predicate>
    [[nodiscard]] std::size_t last_phase(Predicate const& has_begun) const {
        auto const& phases = time_.phases();
        return static_cast<std::size_t>(std::partition_point(phases.begin() + 1, phases.end(), has_begun) -
                                        (phases.begin() + 1));
    }
    [[nodiscard]] std::size_t first_phase(std::size_t conversation) const {
        return phase_of(time_.dialog(conversation).initiator_sends.front());
    }

    Paths const& paths(DecisionInput const& sender, Incarnation side,
                       std::optional<DatabaseNumber> addressee) {
        auto const [known, is_new] = paths_.try_emplace({sender, side, addressee});
        if (is_new) known->second = find_paths(time_, decisions_, profile_, sender, side, addressee);
        return known->second;
    }

    Paths const& outward_paths(std::size_t conversation) {
        auto const& given = time_.timeline().conversations()[conversation];
        auto sender = decisions_.decision_input(conversation, SentBy::initiator,
                                                time_.dialog(conversation).initiator.database,
                                                given.initiator.instance);
        sender.identifier = given.to_broker_instance;
        return paths(sender, time_.dialog(conversation).initiator, std::nullopt);
    }

    Paths const& return_paths(std::size_t conversation, Target target, Part part = Part::message) {
        auto const& dialog = time_.dialog(conversation);
        auto sender =
            decisions_.decision_input(conversation, SentBy::target, target.side.database, target.instance);
        sender.identifier = dialog.initiator_identifier;
        sender.is_message = part == Part::message;
        return paths(sender, target.side, dialog.initiator.database);
    }

    Paths const& acknowledgement_paths(MessageKey key, Target target) {
        auto const& send = time_.send(key);
        if (send.sent_by == SentBy::initiator)
            return return_paths(send.conversation, target, Part::acknowledgement);
        auto const initiator = time_.dialog(send.conversation).initiator;
        auto sender =
            decisions_.decision_input(send.conversation, SentBy::initiator, initiator.database,
                                      time_.timeline().conversations()[send.conversation].initiator.instance);
        sender.identifier =
            time_.timeline().after(key.event).identifier(target.side.database, target.instance);
        sender.is_message = false;
        return paths(sender, initiator, target.side.database);
    }

    // The databases that the initiator's messages can reach by that time.
    std::vector<Target> targets(std::size_t conversation, UtcTime by = never()) {
        std::vector<Target> result;
        if (by < time_.dialog(conversation).begun || time_.dialog(conversation).initiator_sends.empty())
            return result;
        auto const& outward = outward_paths(conversation);
        for (auto const& [database, destination] : outward.destinations)
            if (auto const phase = outward.first_arrival(database, first_phase(conversation));
                phase && *phase <= phase_at(by))
                result.push_back({database, destination.instance, time_.phases()[*phase].begin});
        return result;
    }

    // When the target can first have a message. Without a delivery, it can only hold a later one.
    [[nodiscard]] UtcTime first_receipt(std::size_t conversation, Target target) const {
        auto const& sends = time_.dialog(conversation).initiator_sends;
        std::size_t const second = time_.last_message_of(sends.front()).number > 1 ? 0 : 1;
        auto at = second < sends.size() ? time_.time_of(sends[second]) : never();
        if (auto const first = first_deliveries_.find({conversation, target.side});
            first != first_deliveries_.end())
            at = std::min(at, first->second);
        return std::max(at, target.since);
    }

    // The targets that can affect the side's messages by that time. If all replies name the same sender, or
    // none does, a target affects them only by receiving a message before the conversation is pinned (ACK-1).
    std::vector<Target> parties(std::size_t conversation, SentBy side, UtcTime by = never()) {
        auto result = targets(conversation, by);
        if (side == SentBy::initiator || time_.dialog(conversation).repliers.size() > 1) return result;
        if (auto const& pinned = progress_[{conversation, SentBy::initiator}].pinned; !pinned.empty())
            by = std::min(by, time_.latest(*pinned.begin()));
        for (auto& one : result) one.since = first_receipt(conversation, one);
        std::erase_if(result, [&](Target one) { return by < one.since; });
        return result;
    }

    UtcTime second_party_since(std::size_t conversation, SentBy side) {
        auto all = parties(conversation, side);
        std::sort(all.begin(), all.end(), [](Target a, Target b) { return a.since < b.since; });
        return all.size() > 1 ? all[1].since : never();
    }

    // ---- replies

    // The targets that may have sent the reply.
    std::vector<Target> senders(MessageKey reply) {
        auto const& send = time_.send(reply);
        auto const latest = time_.latest(time_.time_of(reply.event));
        auto result = targets(send.conversation, latest);
        std::erase_if(result, [&](Target const& one) {
            return latest < first_receipt(send.conversation, one) ||
                   !time_.may_send(reply, one.side.database) ||
                   one.side < time_.timeline().after(reply.event).incarnation(one.side.database);
        });
        return result;
    }

    // The only party until the reply is sent, unless it is restored by then or the reply names another.
    std::optional<Target> only_target(MessageKey reply) {
        auto const by = time_.latest(time_.time_of(reply.event));
        auto const all = parties(time_.send(reply).conversation, SentBy::target, by);
        if (all.size() != 1 || time_.end_of(all.front().side) <= by ||
            !time_.may_send(reply, all.front().side.database))
            return std::nullopt;
        return all.front();
    }

    bool is_certainly_sent(MessageKey key) {
        if (time_.send(key).sent_by == SentBy::initiator) return true;
        auto const target = only_target(key);
        return target && follows_delivery(key, *target);
    }

    // Whether the reply's `send` event comes after the first delivery in the target.
    [[nodiscard]] bool follows_delivery(MessageKey key, Target target) const {
        auto const& send = time_.send(key);
        auto const first = first_deliveries_.find({send.conversation, target.side});
        if (first == first_deliveries_.end()) return false;
        auto const& dialog = time_.dialog(send.conversation);
        auto const at = time_.time_of(key.event);
        return first->second < at ||
               (first->second == at && dialog.begun == at && dialog.initiator_sends.front() < key.event);
    }

    // ---- permitted deliveries

    std::optional<Violation> check_route(MessageKey key, Incarnation database, UtcTime at) {
        auto const& send = time_.send(key);
        bool meets_forward_limit = false;
        auto const can_reach = [&](Paths const& from) {
            meets_forward_limit = meets_forward_limit || from.meets_forward_limit;
            auto const phase = from.first_arrival(database, phase_of(key.event));
            return phase && *phase <= phase_at(time_.latest(at));
        };
        if (send.sent_by == SentBy::initiator) {
            if (can_reach(outward_paths(send.conversation))) return std::nullopt;
        } else {
            auto const from = senders(key);
            if (from.empty())
                return Violation{{id(RuleOverTime::ack_1)}, "no target can have sent the message"};
            if (database != time_.dialog(send.conversation).initiator)
                return Violation{{id(Rule::reply_1)}, "the database is not the conversation's initiator"};
            for (auto const target : from)
                if (can_reach(return_paths(send.conversation, target))) return std::nullopt;
        }
        if (meets_forward_limit)
            return Violation{
                {id(RuleOverTime::loop_2), id(Rule::send_1), id(Rule::forward_2)},
                "no permitted path within the forward limit has led to this database since the message "
                "was sent"};
        return Violation{{id(Rule::send_1), id(Rule::forward_2)},
                         "no permitted path has led to this database since the message was sent"};
    }

    std::optional<Violation> check_order(MessageKey key, Incarnation database, UtcTime at) {
        auto const& send = time_.send(key);
        auto const order = id(RuleOverTime::order_1);
        if (delivered_.contains({key, database}))
            return Violation{{order}, "the message has already been delivered in this database"};
        auto const found = last_delivered_.find({send.conversation, send.sent_by, database});
        auto const last =
            found == last_delivered_.end() ? std::nullopt : std::optional(found->second.message);
        if (send.sent_by == SentBy::target && !only_target(std::max(key, last.value_or(key))))
            return std::nullopt;
        // A delivery at the time of a restore may have gone to the previous incarnation instead.
        if (last && key < *last && delivered_.contains({*last, database}))
            return Violation{{order}, "a later message has already been delivered"};
        if (last && time_.latest(at) < found->second.at)
            return Violation{{order},
                             fmt::format("the earlier message {} was not delivered until {}",
                                         time_.id_of(*last), found->second.at.text())};
        auto const next = first_sent_after(send.conversation, send.sent_by, last, key);
        if (!next || key <= *next) return std::nullopt;
        return Violation{{order},
                         fmt::format("the earlier message {} has not been delivered in this database",
                                     time_.id_of(*next))};
    }

    // The side's first message after `last` that was certainly sent. The search ends at `known`.
    std::optional<MessageKey> first_sent_after(std::size_t conversation, SentBy side,
                                               std::optional<MessageKey> last,
                                               std::optional<MessageKey> known = std::nullopt) {
        if (last && *last < time_.last_message_of(last->event))
            return MessageKey{last->event, last->number + 1};
        auto const& sends = time_.dialog(conversation).sends(side);
        for (auto event = last ? std::upper_bound(sends.begin(), sends.end(), last->event) : sends.begin();
             event != sends.end(); ++event)
            if ((known && known->event == *event) || is_certainly_sent({*event, 1}))
                return MessageKey{*event, 1};
        return std::nullopt;
    }

    // A delivery at the time of a restore may have gone to either incarnation, so it can be repeated in both.
    void record(MessageKey key, std::set<Incarnation> const& receivers, UtcTime at) {
        auto const& send = time_.send(key);
        delivered_.try_emplace({key, *receivers.begin()}, at);
        attempts_.erase(key);
        auto& side = progress(key);
        if (side.last < key) ++side.delivered;
        side.last = std::max(side.last, std::optional(key));
        side.delivered_at = std::max(side.delivered_at, std::optional(at));
        for (auto const database : receivers) {
            last_delivered_.insert_or_assign({send.conversation, send.sent_by, database},
                                             Delivery{key, database, at});
            if (send.sent_by == SentBy::initiator)
                first_deliveries_.try_emplace({send.conversation, database}, at);
        }
    }

    // Records the steps that restart a quiet period or end a conversation. A discard that is not optional
    // occurs only while the copy's path does not work, so it needs no distinction.
    void record_step(MessageKey key, Observation const& step) {
        auto& side = progress(key);
        bool const is_discard = step.kind == ObservationKind::discard || step.kind == ObservationKind::drop;
        if (step.part == Part::message && side.last < key) {
            auto& attempts = attempts_.try_emplace(key, Attempts{step.at}).first->second;
            if (is_discard) attempts.discards.insert(step.at);
        }
        if (step.part == Part::error && step.kind == ObservationKind::error)
            errors_.try_emplace(time_.send(key).conversation, step.at);
        if (step.part != Part::acknowledgement) return;
        if (is_discard) side.acknowledgement_discards.insert(step.at);
        if (step.kind == ObservationKind::pin && side.pinned.empty()) side.pinned.insert(step.at);
        if (confirms_delivery(step) && key <= side.last)
            side.acknowledged_at = std::max(side.acknowledged_at, std::optional(step.at));
    }

    // ---- required deliveries

    // The times at which a required message is missing, and at which its delivery is late. They count only if
    // they are before `until`, when one of the paths stops working or a second party changes the terms.
    struct Deadline {
        UtcTime until = never();
        UtcTime missing = never();
        UtcTime late = never();
    };

    // Only the first undelivered message of a side can be required, because the others wait for it.
    std::optional<MessageKey> first_undelivered(std::size_t conversation, SentBy side) {
        return first_sent_after(conversation, side, progress_[{conversation, side}].last);
    }

    // Part of ACK-1. A delivery is overdue once a whole quiet period without a forwarder has passed. Returns
    // the end of the first such period before `now`.
    std::optional<UtcTime> overdue_since(MessageKey key, UtcTime now) {
        now = std::min(now, time_.timeline().end());
        for (auto from = time_.time_of(key.event); from < now;) {
            auto const due = deadline(key, from);
            // The last attempt and the flight can each take the tolerance.
            if (time_.latest(time_.latest(due.late)) < std::min(now, due.until)) return due.late;
            from = due.until;
        }
        return std::nullopt;
    }

    std::optional<Violation> check_lateness(MessageKey key, UtcTime at) {
        if (at <= time_.time_of(key.event).after_seconds(grace) || key <= progress(key).last)
            return std::nullopt;
        auto const due = overdue_since(key, at);
        if (!due) return std::nullopt;
        return Violation{{id(RuleOverTime::ack_1)},
                         fmt::format("the path worked, so the delivery was due by {}", due->text())};
    }

    std::optional<Violation> missing_delivery(std::size_t conversation, SentBy side) {
        auto const key = first_undelivered(conversation, side);
        if (!key) return std::nullopt;
        auto const at_end = deadline(*key, never()).missing;
        bool const still_works = at_end <= time_.timeline().end();
        auto const due = still_works ? at_end : overdue_since(*key, never());
        if (!due) return std::nullopt;
        auto reason = fmt::format("the path {}, so the delivery was due by {}",
                                  still_works ? "works" : "worked", due->text());
        auto receiver = parties(conversation, side, time_.latest(*due)).front();
        if (may_have_small_window(*key, receiver)) reason += send_window_note();
        if (side == SentBy::target)
            receiver = {time_.dialog(conversation).initiator,
                        time_.timeline().conversations()[conversation].initiator.instance};
        auto const& place =
            time_.network(time_.view_at(*due)).place(receiver.side.database, receiver.instance);
        return Violation{{id(RuleOverTime::ack_1)},
                         reason,
                         {{*due, time_.timeline().instances()[place.instance].name, time_.id_of(*key),
                           Part::message, ObservationKind::deliver, place.database}}};
    }

    // Whether a send window that is too small can explain why the message was not delivered.
    bool may_have_small_window(MessageKey key, Target target) {
        auto const& side = progress(key);
        if (!side.last || send_window <= side.delivered || attempts_.contains(key)) return false;
        return time_.timeline().parameters().acknowledgements != Acknowledgements::at_once ||
               phase_at(time_.timeline().end()) < acknowledgement_paths(key, target).at_end.works_from;
    }

    // The phases from which a delivery's paths work, with or without forwarders, and until when.
    struct Period {
        std::size_t works_from = 0;
        std::size_t direct_from = 0;
        UtcTime until = never();
    };

    // The deadline of the side's first undelivered message, in the first period of its paths that ends after
    // `from`.
    Deadline deadline(MessageKey key, UtcTime from) {
        auto const& send = time_.send(key);
        auto const replier = send.sent_by == SentBy::target ? only_target(key) : std::nullopt;
        if (send.sent_by == SentBy::target && !replier) return {never()};
        auto const& paths =
            replier ? return_paths(send.conversation, *replier) : outward_paths(send.conversation);
        auto own = paths.period_after(from);
        if (auto const second = second_party_since(send.conversation, send.sent_by); from < second)
            own.until = std::min(own.until, second);
        auto const all = parties(send.conversation, send.sent_by, own.until.after_seconds(-1));
        if (all.empty() || (replier && all.size() > 1)) return {own.until};

        auto const& side = progress(key);
        auto const begin = first_phase(send.conversation);
        auto const sent = time_.time_of(key.event);
        // Until its predecessor is delivered, the receiver may discard every copy in transit (ORDER-1).
        auto start = std::max(sent, side.delivered_at.value_or(sent));
        bool const may_overtake = side.last && time_.earliest(sent) <= side.delivered_at;
        // A send window may hold the message back until its first attempt (SEND-1).
        auto const attempts = attempts_.find(key);
        bool const needs_window = send_window <= side.delivered && attempts == attempts_.end();
        bool const has_waited =
            send_window <= side.delivered && !needs_window && time_.latest(sent) < attempts->second.first;
        if (needs_window) start = std::max(start, side.acknowledged_at.value_or(start));
        if (has_waited) start = std::max(start, attempts->second.first);
        bool const may_be_lost = has_waited || may_meet_failure(paths, key, side.last);
        if (may_be_lost_for_good(key, own, may_overtake, may_be_lost)) return {own.until};

        Period period{own.works_from, own.direct_from(), own.until};
        auto wait = time_.longest_wait() + grace;
        std::vector restarts = {&side.pinned};
        if (attempts != attempts_.end()) restarts.push_back(&attempts->second.discards);
        // The message may be held by a target that lacks its predecessor, until a pin redirects it.
        bool const needs_pin = all.size() > 1 && side.last;
        if (needs_pin || needs_window) {
            if (!add_return_paths(key, all, own, from, period)) return {own.until};
            restarts.push_back(&side.acknowledgement_discards);
            wait *= 2;
        }
        bool const may_need_resend =
            !time_.timeline().parameters().resend_after.empty() && (may_be_lost || may_overtake);
        bool const is_immediate = !needs_pin && !needs_window && !may_need_resend &&
                                  std::max(own.works_from, own.lossless_from) <= begin &&
                                  time_.noticed(time_.phases()[own.works_from].begin) <= sent;
        auto const unless_ended = [&](UtcTime due) {
            return due == never() || may_have_ended(send.conversation, all, due, own.until) ? never() : due;
        };
        return {
            period.until,
            unless_ended(is_immediate ? sent : end_of_quiet_period(period.works_from, start, wait, restarts)),
            unless_ended(end_of_quiet_period(period.direct_from, start, wait, restarts))};
    }

    // The end of the first quiet period from that phase and time on that none of the `restarts` interrupts.
    [[nodiscard]] UtcTime end_of_quiet_period(std::size_t phase, UtcTime start, Seconds wait,
                                              std::vector<Times const*> const& restarts) const {
        // A route can expire after the timeline's end, but no path is known to work in such a phase.
        if (phase > phase_at(time_.timeline().end())) return never();
        for (start = std::max(start, time_.noticed(time_.phases()[phase].begin));;) {
            auto const end = start.after_seconds(wait);
            for (auto const* times : restarts)
                if (auto const next = times->upper_bound(time_.latest(time_.latest(end)));
                    next != times->begin())
                    start = std::max(start, *std::prev(next));
            if (start.after_seconds(wait) == end) return end;
        }
    }

    // Whether the message may never be tried again, although its conversation goes on.
    bool may_be_lost_for_good(MessageKey key, Guarantees const& own, bool may_overtake, bool may_be_lost) {
        auto const& send = time_.send(key);
        auto const last = progress(key).last;
        auto const begin = first_phase(send.conversation);
        // An earlier reply may have been sent and lost without a trace, which would block this one.
        auto const since =
            send.sent_by == SentBy::initiator ? phase_of(key.event) : (last ? phase_of(last->event) : begin);
        if (since < own.never_dropped_from) return true;
        bool const may_arrive_early =
            may_overtake && (begin < own.works_from || since < own.never_remote_from);
        if (time_.timeline().parameters().resend_after.empty() &&
            (since < own.lossless_from || may_arrive_early || may_be_lost))
            return true;
        return begin < own.never_delayed_from && time_.has_dynamic_routing() &&
               profile_.answer<WaitingForARequest>() == WaitingForARequest::request_end;
    }

    // Narrows the period to the time in which the acknowledgements of earlier messages return too. Returns
    // false if they may never do so.
    bool add_return_paths(MessageKey key, std::vector<Target> const& all, Guarantees const& own, UtcTime from,
                          Period& period) {
        auto const& parameters = time_.timeline().parameters();
        auto const begin = first_phase(time_.send(key).conversation);
        if (parameters.resend_after.empty() || parameters.acknowledgements != Acknowledgements::at_once ||
            begin < own.never_dropped_from)
            return false;
        auto const& network = time_.network(time_.view_at(own.until.after_seconds(-1)));
        for (auto const target : all) {
            auto const& back = acknowledgement_paths(key, target).period_after(from);
            // The sender need not resend a message that it has delivered itself.
            bool const may_lose_only_acknowledgement =
                begin < own.never_local_from && (all.size() > 1 || begin < back.direct_from());
            if (may_lose_only_acknowledgement ||
                (all.size() > 1 && !network.identifier(target.side.database, target.instance)))
                return false;
            period = {std::max(period.works_from, back.works_from),
                      std::max(period.direct_from, back.direct_from()), std::min(period.until, back.until)};
        }
        return true;
    }

    // Whether a message after `last`, up to `key`, can leave on a connection that is dead or about to fail.
    [[nodiscard]] bool may_meet_failure(Paths const& own, MessageKey key,
                                        std::optional<MessageKey> last) const {
        auto const& send = time_.send(key);
        auto const& sends = time_.dialog(send.conversation).sends(send.sent_by);
        auto const first =
            *std::lower_bound(sends.begin(), sends.end(), last ? std::min(last->event + 1, key.event) : 0);
        auto const timeout = time_.network_timeout();
        auto const dead_since = time_.earliest(time_.time_of(first)).after_seconds(-timeout);
        auto const since = timeout == 0
                               ? phase_of(first)
                               : last_phase([&](Phase const& one) { return one.begin < dead_since; });
        auto const failure = own.connection_failures.upper_bound(since);
        if (failure == own.connection_failures.end()) return false;
        // The first attempt and the flight can each take the tolerance.
        if (time_.earliest(time_.phases()[*failure].begin) <= time_.latest(time_.time_of(key.event)))
            return true;
        // A retry can leave at any time.
        auto const blocked = own.blocked.lower_bound(std::min(first_phase(send.conversation), since));
        return blocked != own.blocked.end() && *blocked < *own.connection_failures.rbegin();
    }

    // Whether the conversation may have ended `by` a deadline. A target's end or an error counts `until` the
    // period ends.
    bool may_have_ended(std::size_t conversation, std::vector<Target> const& all, UtcTime by, UtcTime until) {
        auto const& dialog = time_.dialog(conversation);
        if (std::min(dialog.expires, time_.end_of(dialog.initiator)) <= time_.latest(by)) return true;
        if (std::any_of(all.begin(), all.end(), [&](Target one) { return time_.end_of(one.side) < until; }))
            return true;
        if (level_ == Level::steps) return errors_.contains(conversation) && errors_.at(conversation) < until;
        auto const begin = first_phase(conversation);
        auto const may_drop_reply = [&](Target one) {
            return return_paths(conversation, one).may_drop(begin);
        };
        bool const may_be_dropped =
            outward_paths(conversation).may_drop(begin) ||
            (!dialog.target_sends.empty() && std::any_of(all.begin(), all.end(), may_drop_reply));
        return may_be_dropped && profile_.answer<UnroutableForward>() == UnroutableForward::error;
    }

    std::shared_ptr<Context> context_;
    Level level_;
    ProfileOverTime const& profile_ = context_->profile;
    Chronology const& time_ = context_->chronology;
    Decisions& decisions_ = context_->decisions;
    StepTimes times_;
    std::map<std::tuple<DecisionInput, Incarnation, std::optional<DatabaseNumber>>, Paths> paths_;
    std::map<std::pair<MessageKey, Incarnation>, UtcTime> delivered_;
    // By conversation, side and receiving database.
    std::map<std::tuple<std::size_t, SentBy, Incarnation>, Delivery> last_delivered_;
    // By conversation and side.
    std::map<std::pair<std::size_t, SentBy>, Progress> progress_;
    std::map<MessageKey, Attempts> attempts_;
    // By conversation, when the first error reached a sender. Known only at the level `steps`.
    std::map<std::size_t, UtcTime> errors_;
    // By conversation and target.
    std::map<std::pair<std::size_t, Incarnation>, UtcTime> first_deliveries_;
};

}  // namespace

std::unique_ptr<Validator> delivery_validator(std::shared_ptr<Context> context, Level level) {
    return std::make_unique<DeliveryValidator>(std::move(context), level);
}

}  // namespace ssbroute::delivery::judge
