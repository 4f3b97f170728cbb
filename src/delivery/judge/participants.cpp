#include "delivery/judge/participants.hpp"

#include <algorithm>
#include <utility>

namespace ssbroute::delivery::judge {

// ---- targets

std::vector<Participant> Participants::targets(std::size_t conversation, UtcTime by) {
    std::vector<Participant> result;
    if (by < time_.dialog(conversation).begun || time_.dialog(conversation).initiator_sends.empty())
        return result;
    auto const& paths = outward_paths(conversation);
    for (auto const& [database, destination] : paths.destinations)
        if (auto const phase = paths.first_arrival(database, time_.first_phase(conversation));
            phase && *phase <= time_.phase_at(by))
            result.push_back({database, destination.instance, time_.phases()[*phase].begin});
    return result;
}

// When the target can first have a message. Without a delivery, it can only hold a later one.
UtcTime Participants::first_receipt(std::size_t conversation, Participant target) const {
    auto const& sends = time_.dialog(conversation).initiator_sends;
    std::size_t const second = time_.last_message_of(sends.front()).number > 1 ? 0 : 1;
    auto at = second < sends.size() ? time_.time_of(sends[second]) : never();
    auto const& deliveries = log_.progress(conversation, SentBy::initiator).first_in;
    if (auto const first = deliveries.find(target.side); first != deliveries.end())
        at = std::min(at, first->second);
    return std::max(at, target.since);
}

// If all replies name the same sender, or none does, a target affects them only by receiving a message before
// the conversation is pinned (ACK-1).
std::vector<Participant> Participants::parties(std::size_t conversation, SentBy side, UtcTime by) {
    auto result = targets(conversation, by);
    if (side == SentBy::initiator || time_.dialog(conversation).repliers.size() > 1) return result;
    if (auto const pinned = log_.progress(conversation, SentBy::initiator).pinned_at)
        by = std::min(by, time_.latest(*pinned));
    for (auto& one : result) one.since = first_receipt(conversation, one);
    std::erase_if(result, [&](Participant one) { return by < one.since; });
    return result;
}

// ---- replies

bool Participants::can_send(MessageKey reply, Incarnation target) const {
    return time_.may_send(reply, target.database) &&
           time_.timeline().after(reply.event).incarnation(target.database) <= target;
}

std::vector<Participant> Participants::senders(MessageKey reply) {
    auto const conversation = time_.send(reply).conversation;
    auto const latest = time_.latest(time_.time_of(reply.event));
    auto result = targets(conversation, latest);
    std::erase_if(result, [&](Participant one) {
        return latest < first_receipt(conversation, one) || !can_send(reply, one.side);
    });
    return result;
}

std::optional<Participant> Participants::only_sender(MessageKey reply) {
    auto const by = time_.latest(time_.time_of(reply.event));
    auto const all = parties(time_.send(reply).conversation, SentBy::target, by);
    if (all.size() != 1 || time_.end_of(all.front().side) <= by ||
        !time_.may_send(reply, all.front().side.database))
        return std::nullopt;
    return all.front();
}

bool Participants::follows_delivery(MessageKey reply, Participant target) const {
    auto const conversation = time_.send(reply).conversation;
    auto const& deliveries = log_.progress(conversation, SentBy::initiator).first_in;
    auto const first = deliveries.find(target.side);
    if (first == deliveries.end()) return false;
    auto const& dialog = time_.dialog(conversation);
    auto const at = time_.time_of(reply.event);
    return first->second < at ||
           (first->second == at && dialog.begun == at && dialog.initiator_sends.front() < reply.event);
}

UtcTime Participants::pinned_elsewhere(MessageKey reply, Participant sender) const {
    auto const& initiator = log_.progress(time_.send(reply).conversation, SentBy::initiator);
    auto const& own = time_.timeline().after(reply.event).identifier(sender.side.database, sender.instance);
    return own == initiator.pinned_to ? never() : initiator.pinned_at.value_or(never());
}

std::optional<MessageKey> Participants::first_sent_after(std::size_t conversation, SentBy side,
                                                         std::optional<MessageKey> last,
                                                         std::optional<MessageKey> known) {
    if (last && *last < time_.last_message_of(last->event)) return MessageKey{last->event, last->number + 1};
    auto const& sends = time_.dialog(conversation).sends(side);
    for (auto event = last ? std::upper_bound(sends.begin(), sends.end(), last->event) : sends.begin();
         event != sends.end(); ++event) {
        MessageKey const key{*event, 1};
        if (side == SentBy::initiator || (known && known->event == *event)) return key;
        if (auto const sender = only_sender(key); sender && follows_delivery(key, *sender)) return key;
    }
    return std::nullopt;
}

// ---- paths

Paths const& Participants::paths(PathQuery const& query) {
    auto const [known, is_new] = cache_.try_emplace(query);
    if (is_new) known->second = find_paths(context_, query);
    return known->second;
}

PathQuery Participants::outward(std::size_t conversation) const {
    auto const& given = time_.timeline().conversations()[conversation];
    auto const initiator = time_.dialog(conversation).initiator;
    auto sender = context_.decisions.decision_input(conversation, SentBy::initiator, initiator.database,
                                                    given.initiator.instance);
    sender.identifier = given.to_broker_instance;
    return {std::move(sender), initiator};
}

PathQuery Participants::back(std::size_t conversation, Participant target) const {
    auto const& dialog = time_.dialog(conversation);
    auto sender = context_.decisions.decision_input(conversation, SentBy::target, target.side.database,
                                                    target.instance);
    sender.identifier = dialog.initiator_identifier;
    return {std::move(sender), target.side, dialog.initiator.database};
}

// Part of ACK-1. Only a target that has received a message can acknowledge one, and so pin the conversation.
Paths const& Participants::pinned_paths(std::size_t conversation) {
    auto query = outward(conversation);
    auto const& any = paths(query);
    auto& pinners = query.pinners.emplace();
    for (auto const target : targets(conversation))
        if (first_receipt(conversation, target) != never()) pinners.insert(target.side.database);
    return pinners.size() == any.destinations.size() ? any : paths(query);
}

Paths const& Participants::acknowledgement_paths(MessageKey key, Participant target) {
    auto const& send = time_.send(key);
    auto query =
        send.sent_by == SentBy::initiator ? back(send.conversation, target) : outward(send.conversation);
    query.sender.is_message = false;
    if (send.sent_by == SentBy::target) {
        query.sender.identifier =
            time_.timeline().after(key.event).identifier(target.side.database, target.instance);
        query.addressee = target.side.database;
    }
    return paths(query);
}

bool Participants::is_open_at(MessageKey key, Incarnation database, UtcTime at) {
    auto const& send = time_.send(key);
    auto const is_open = [&](PathQuery query) {
        query.only_phase = std::max(time_.phase_of(key.event), time_.phase_at(at));
        return paths(query).destinations.contains(database);
    };
    if (send.sent_by == SentBy::initiator) return is_open(outward(send.conversation));
    auto const& receivers = log_.progress(send.conversation, SentBy::initiator).first_in;
    return database == time_.dialog(send.conversation).initiator &&
           std::any_of(receivers.begin(), receivers.end(), [&](auto const& one) {
               return one.second <= time_.time_of(key.event) && can_send(key, one.first) &&
                      is_open(back(send.conversation, {one.first}));
           });
}

}  // namespace ssbroute::delivery::judge
