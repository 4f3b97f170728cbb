#include "delivery/judge/delivery_validator.hpp"

#include <algorithm>
#include <fmt/format.h>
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
    DeliveryValidator(Timeline const& timeline, ProfileOverTime const& profile, Timing timing,
                      std::vector<Delivery> const& known)
        : context_(std::make_shared<Context>(timeline, profile, timing)) {
        for (auto const& one : known) record(one.message, {one.database}, one.at);
    }

    [[nodiscard]] std::unique_ptr<Validator> clone() const override {
        return std::make_unique<DeliveryValidator>(*this);
    }

    std::optional<Violation> accept(Observation const& step) override {
        if (step.kind != ObservationKind::deliver || step.part != Part::message) return std::nullopt;
        auto const key = time_.message(step.message);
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
        auto const required = next_required(time_.send(key).conversation, time_.send(key).sent_by);
        return required && required->first == key ? required->second : never();
    }

private:
    struct Target {
        Incarnation side;
        InstanceNumber instance = 0;
    };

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
                       std::optional<DatabaseNumber> initiator) {
        auto const [known, is_new] = paths_.try_emplace({sender, side, initiator});
        if (is_new) known->second = find_paths(time_, decisions_, profile_, sender, side, initiator);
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

    Paths const& return_paths(std::size_t conversation, Target target) {
        auto const& dialog = time_.dialog(conversation);
        auto sender =
            decisions_.decision_input(conversation, SentBy::target, target.side.database, target.instance);
        sender.identifier = dialog.initiator_identifier;
        return paths(sender, target.side, dialog.initiator.database);
    }

    // The databases that the initiator's messages can reach by that time.
    std::vector<Target> targets(std::size_t conversation, UtcTime by = never()) {
        std::vector<Target> result;
        if (by < time_.dialog(conversation).begun || time_.dialog(conversation).initiator_sends.empty())
            return result;
        auto const& outward = outward_paths(conversation);
        for (auto const& [database, destination] : outward.destinations)
            if (outward.can_reach(database, first_phase(conversation), phase_at(by)))
                result.push_back({database, destination.instance});
        return result;
    }

    // ---- replies

    // The targets that may have sent the reply.
    std::vector<Target> senders(MessageKey reply) {
        auto const& send = time_.send(reply);
        auto const latest = time_.latest(time_.time_of(reply.event));
        auto result = targets(send.conversation, latest);
        if (result.empty()) return result;
        // A target without a delivery can reply only if it holds a later message that arrived out of order.
        auto const& sends = time_.dialog(send.conversation).initiator_sends;
        bool const may_hold = time_.last_message_of(sends.front()).number > 1 ||
                              (sends.size() > 1 && time_.time_of(sends[1]) <= latest);
        std::erase_if(result, [&](Target const& one) {
            auto const first = first_deliveries_.find({send.conversation, one.side});
            bool const has_received = first != first_deliveries_.end() && first->second <= latest;
            return !(has_received || may_hold) || !time_.may_send(reply, one.side.database) ||
                   one.side < time_.timeline().after(reply.event).incarnation(one.side.database);
        });
        return result;
    }

    // The conversation's only possible target until the reply is sent, unless it is restored by then.
    std::optional<Target> only_target(MessageKey reply) {
        auto const by = time_.latest(time_.time_of(reply.event));
        auto const all = targets(time_.send(reply).conversation, by);
        if (all.size() != 1 || time_.end_of(all.front().side) <= by) return std::nullopt;
        return all.front();
    }

    bool is_certainly_sent(MessageKey key) {
        if (time_.send(key).sent_by == SentBy::initiator) return true;
        auto const target = only_target(key);
        return target && time_.may_send(key, target->side.database) && follows_delivery(key, *target);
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
            return from.can_reach(database, phase_of(key.event), phase_at(time_.latest(at)));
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
        if (last && key < *last) return Violation{{order}, "a later message has already been delivered"};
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
        auto& latest = last_delivery_times_.try_emplace({send.conversation, send.sent_by}, at).first->second;
        latest = std::max(latest, at);
        for (auto const database : receivers) {
            last_delivered_.insert_or_assign({send.conversation, send.sent_by, database},
                                             Delivery{key, database, at});
            if (send.sent_by == SentBy::initiator)
                first_deliveries_.try_emplace({send.conversation, database}, at);
        }
    }

    // ---- required deliveries

    // The times at which a required message is missing, and at which its delivery is late.
    struct Deadline {
        UtcTime missing = never();
        UtcTime late = never();
    };

    [[nodiscard]] std::optional<MessageKey> last_delivered(std::size_t conversation, SentBy side) const {
        std::optional<MessageKey> last;
        for (auto one = last_delivered_.lower_bound({conversation, side, Incarnation{}});
             one != last_delivered_.end() && std::get<0>(one->first) == conversation &&
             std::get<1>(one->first) == side;
             ++one)
            last = std::max(last, std::optional(one->second.message));
        return last;
    }

    // The paths of the side's messages, or null if none of them can be required.
    Paths const* required_paths(std::size_t conversation, SentBy side, std::vector<Target> const& all) {
        if (all.empty() || (side == SentBy::target && all.size() > 1)) return nullptr;
        return side == SentBy::initiator ? &outward_paths(conversation)
                                         : &return_paths(conversation, all.front());
    }

    // Only the first undelivered message of a side can be required, because the others wait for it.
    // Returns that message and its deadline, which can be after the timeline's end.
    std::optional<std::pair<MessageKey, UtcTime>> next_required(std::size_t conversation, SentBy side) {
        auto const last = last_delivered(conversation, side);
        auto const key = first_sent_after(conversation, side, last);
        auto const all = key ? targets(conversation) : std::vector<Target>();
        auto const* paths = required_paths(conversation, side, all);
        if (paths == nullptr) return std::nullopt;
        auto const due = deadline(*key, last, all, *paths, paths->at_end).missing;
        if (due == never() || may_have_ended(conversation, all, due)) return std::nullopt;
        return std::pair(*key, due);
    }

    // Part of ACK-1. A delivery is late if a whole quiet period without a forwarder has passed before it.
    std::optional<Violation> check_lateness(MessageKey key, UtcTime at) {
        auto const& send = time_.send(key);
        auto const sent = time_.time_of(key.event);
        auto const last = last_delivered(send.conversation, send.sent_by);
        if (at <= sent.after_seconds(grace) || key <= last) return std::nullopt;
        auto const all = targets(send.conversation);
        auto const* paths = required_paths(send.conversation, send.sent_by, all);
        if (paths == nullptr) return std::nullopt;
        auto period = std::partition_point(paths->earlier.begin(), paths->earlier.end(),
                                           [&](Guarantees const& one) { return one.until <= sent; });
        for (;; ++period) {
            bool const is_last = period == paths->earlier.end();
            auto const& known = is_last ? paths->at_end : *period;
            auto const due = deadline(key, last, all, *paths, known).late;
            // The last attempt and the flight can each take the tolerance.
            auto const limit = time_.latest(time_.latest(due));
            if (limit < std::min(at, known.until) && !may_have_ended(send.conversation, all, due))
                return Violation{{id(RuleOverTime::ack_1)},
                                 fmt::format("the path worked, so the delivery was due by {}", due.text())};
            if (is_last || at <= known.until) return std::nullopt;
        }
    }

    std::optional<Violation> missing_delivery(std::size_t conversation, SentBy side) {
        auto const required = next_required(conversation, side);
        if (!required || time_.timeline().end() < required->second) return std::nullopt;
        auto const [key, due] = *required;
        auto const& dialog = time_.dialog(conversation);
        auto receiver = targets(conversation).front();
        if (side == SentBy::target)
            receiver = {dialog.initiator, time_.timeline().conversations()[conversation].initiator.instance};
        auto const& place =
            time_.network(time_.view_at(due)).place(receiver.side.database, receiver.instance);
        return Violation{{id(RuleOverTime::ack_1)},
                         fmt::format("the path works, so the delivery was due by {}", due.text()),
                         {{due, time_.timeline().instances()[place.instance].name, time_.id_of(key),
                           Part::message, ObservationKind::deliver, place.database}}};
    }

    // `last` is the side's last delivered message, and `own` is one period of the side's `paths`.
    Deadline deadline(MessageKey key, std::optional<MessageKey> last, std::vector<Target> const& all,
                      Paths const& paths, Guarantees const& own) {
        auto const& send = time_.send(key);
        auto const& parameters = time_.timeline().parameters();
        auto const begin = first_phase(send.conversation);
        // An earlier reply may have been sent and lost without a trace, which would block this one.
        auto const since =
            send.sent_by == SentBy::initiator ? phase_of(key.event) : (last ? phase_of(last->event) : begin);
        if (since < own.never_dropped_from) return {};
        auto const sent = time_.time_of(key.event);
        // Until its predecessor is delivered, the receiver may discard every copy in transit (ORDER-1).
        auto const in_order_from = last ? last_delivery_times_.at({send.conversation, send.sent_by}) : sent;
        bool const may_overtake = last && time_.earliest(sent) <= in_order_from;
        bool const may_arrive_early =
            may_overtake && (begin < own.works_from || since < own.never_remote_from);
        bool const may_be_lost = may_meet_failure(paths, key, last);
        if (parameters.resend_after.empty() && (since < own.lossless_from || may_arrive_early || may_be_lost))
            return {};
        if (begin < own.never_delayed_from && time_.has_dynamic_routing() &&
            profile_.answer<WaitingForARequest>() == WaitingForARequest::request_end)
            return {};

        auto works_from = own.works_from;
        auto direct_from = own.never_forwarded_from;
        auto wait = time_.longest_wait() + grace;
        bool const needs_pin = all.size() > 1 && last;
        if (needs_pin) {
            // The message may be held by a target that lacks its predecessor, until a pin redirects it.
            if (parameters.resend_after.empty() || parameters.acknowledgements != Acknowledgements::at_once ||
                begin < own.never_local_from || begin < own.never_dropped_from)
                return {};
            auto const& network = time_.network(time_.view_at(time_.timeline().end()));
            for (auto const target : all) {
                if (!network.identifier(target.side.database, target.instance)) return {};
                auto const& back = return_paths(send.conversation, target).at_end;
                works_from = std::max(works_from, back.works_from);
                direct_from = std::max(direct_from, back.never_forwarded_from);
            }
            wait *= 2;
        }
        auto const end_of_quiet_period = [&](std::size_t phase) {
            // A route can expire after the timeline's end, but no path is known to work in such a phase.
            if (phase > phase_at(time_.timeline().end())) return never();
            return std::max({sent, in_order_from, time_.noticed(time_.phases()[phase].begin)})
                .after_seconds(wait);
        };
        bool const may_need_resend = !parameters.resend_after.empty() && (may_be_lost || may_overtake);
        bool const is_immediate = !needs_pin && std::max(works_from, own.lossless_from) <= begin &&
                                  !may_need_resend && time_.noticed(time_.phases()[works_from].begin) <= sent;
        return {is_immediate ? sent : end_of_quiet_period(works_from),
                end_of_quiet_period(std::max(works_from, direct_from))};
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

    bool may_have_ended(std::size_t conversation, std::vector<Target> const& all, UtcTime by) {
        auto const& dialog = time_.dialog(conversation);
        if (std::min(dialog.expires, time_.end_of(dialog.initiator)) <= time_.latest(by)) return true;
        auto const begin = first_phase(conversation);
        bool may_be_dropped = outward_paths(conversation).may_drop(begin);
        for (auto const target : all) {
            if (time_.end_of(target.side) != never()) return true;
            may_be_dropped = may_be_dropped || (!dialog.target_sends.empty() &&
                                                return_paths(conversation, target).may_drop(begin));
        }
        return may_be_dropped && profile_.answer<UnroutableForward>() == UnroutableForward::error;
    }

    std::shared_ptr<Context> context_;
    ProfileOverTime const& profile_ = context_->profile;
    Chronology const& time_ = context_->chronology;
    Decisions& decisions_ = context_->decisions;
    StepTimes times_;
    std::map<std::tuple<DecisionInput, Incarnation, std::optional<DatabaseNumber>>, Paths> paths_;
    std::map<std::pair<MessageKey, Incarnation>, UtcTime> delivered_;
    // By conversation, side and receiving database.
    std::map<std::tuple<std::size_t, SentBy, Incarnation>, Delivery> last_delivered_;
    // By conversation and side.
    std::map<std::pair<std::size_t, SentBy>, UtcTime> last_delivery_times_;
    // By conversation and target.
    std::map<std::pair<std::size_t, Incarnation>, UtcTime> first_deliveries_;
};

}  // namespace

std::unique_ptr<Validator> delivery_validator(Timeline const& timeline, ProfileOverTime const& profile,
                                              Timing timing, std::vector<Delivery> const& known) {
    return std::make_unique<DeliveryValidator>(timeline, profile, timing, known);
}

}  // namespace ssbroute::delivery::judge
