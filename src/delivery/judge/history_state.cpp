#include "delivery/judge/history_state.hpp"

#include <algorithm>
#include <utility>

namespace ssbroute::delivery::judge {

std::size_t Copies::count_fresh() const {
    std::size_t count = 0;
    for (auto const& one : fresh) count += one.second;
    return count;
}

void Copies::add(Header const& header) {
    auto const same = std::find_if(headers.begin(), headers.end(), [&](Header const& one) {
        return one.identifier == header.identifier && one.acknowledger == header.acknowledger &&
               one.acknowledged_as == header.acknowledged_as;
    });
    if (same == headers.end()) {
        headers.push_back(header);
        return;
    }
    same->fewest = std::min(same->fewest, header.fewest);
    same->most = std::max(same->most, header.most);
    same->left = std::max(same->left, header.left);
}

void Copies::remove_oldest_fresh() {
    auto const oldest = fresh.begin();
    if (--oldest->second > 0) return;
    possibly_lost.erase(oldest->first);
    fresh.erase(oldest);
}

void Copies::remove_lapsed(UtcTime now) {
    if (spare_until < now) waiting -= std::exchange(spare, 0);
}

void Copies::start_waiting(UtcTime now) {
    last_arrival = fresh.begin()->first;
    remove_oldest_fresh();
    last_seen = waiting == 0 ? now : std::max(last_seen, now);
    ++waiting;
}

Receipt const* MessageRecord::receipt(Incarnation database) const {
    auto const found = std::find_if(receipts.begin(), receipts.end(),
                                    [&](Receipt const& one) { return one.database == database; });
    return found == receipts.end() ? nullptr : &*found;
}

Copies& MessageRecord::copies_at(Part part, std::optional<DatabaseNumber> origin, InstanceNumber at) {
    auto const found = std::find_if(copies.begin(), copies.end(), [&](Copies const& one) {
        return one.part == part && one.origin == origin && one.at == at;
    });
    if (found != copies.end()) return *found;
    copies.push_back({part, origin, at});
    return copies.back();
}

HistoryState::HistoryState(std::shared_ptr<Context> context)
    : context_(std::move(context)), requests(chronology), partners(chronology, decisions, profile) {
    auto const& timeline = chronology.timeline();
    for (auto const& one : timeline.conversations())
        conversations_.push_back({{one.to_broker_instance}, timeline.start()});
}

bool HistoryState::precedes(Receipt const& receipt, std::size_t send_event, std::size_t event) const {
    auto const at = chronology.time_of(event);
    // Messages in transit are processed before the next event, but retries after it.
    bool const is_in_transit = receipt.arrived == at && chronology.time_of(send_event) == at;
    return receipt.is_certain && (receipt.arrived < at || (is_in_transit && send_event < event));
}

bool HistoryState::follows_any(Receipt const& receipt, std::vector<Receipt> const& earlier) const {
    return std::any_of(earlier.begin(), earlier.end(), [&](Receipt const& one) {
        return one.at == receipt.at || chronology.latest(one.arrived) < receipt.arrived;
    });
}

// Part of ORDER-1. A target that has only held messages has nothing to reply to, so its `send` event may do
// nothing.
bool HistoryState::has_received(Target const& target, std::size_t event) const {
    if (!target.first_delivery) return false;
    auto const& [delivery, send_event] = *target.first_delivery;
    return delivery.step == target.receipt.step || precedes(delivery, send_event, event);
}

bool HistoryState::is_mentioned(std::size_t event) const {
    auto const next = messages.lower_bound({event, 1});
    return next != messages.end() && next->first.event == event;
}

Senders HistoryState::senders(MessageKey key) const {
    auto const& send = chronology.send(key);
    if (send.sent_by == SentBy::initiator)
        return {{{chronology.dialog(send.conversation).initiator,
                  chronology.timeline().conversations()[send.conversation].initiator.instance}},
                true};
    auto const at = chronology.time_of(key.event);
    Senders result;
    std::vector<Receipt> certain;
    bool have_all_received = true;
    for (auto const& target : conversations_[send.conversation].targets) {
        auto const& receipt = target.receipt;
        if (!chronology.may_send(key, receipt.database.database) || follows_any(receipt, certain)) continue;
        if (receipt.database < chronology.incarnation(receipt.database.database, {key.event, at})) continue;
        auto const end = end_of_target(send.conversation, receipt.database);
        if (chronology.latest(at) < receipt.arrived) continue;
        if (end < chronology.earliest(at)) {
            result.refused.emplace_back(receipt.database, receipt.at);
            continue;
        }
        result.possible.emplace_back(receipt.database, receipt.at);
        have_all_received = have_all_received && has_received(target, key.event);
        if (precedes(receipt, target.event, key.event) && chronology.latest(at) < end)
            certain.push_back(receipt);
    }
    result.is_certain = !certain.empty() && (have_all_received || is_mentioned(key.event));
    return result;
}

MessageRecord& HistoryState::add_message(MessageKey key, Incarnation sender, InstanceNumber at) {
    auto const& send = chronology.send(key);
    auto& message =
        messages.emplace(key, MessageRecord{key, send.conversation, send.sent_by, sender, at}).first->second;
    added_.push_back(key);
    auto const sent = chronology.time_of(key.event);
    prepare_copies(message, Part::message, sender.database, at, sent).fresh[sent] = 1;
    return message;
}

std::optional<MessageKey> HistoryState::find_predecessor(MessageRecord const& message,
                                                         bool counts_optional) const {
    if (message.key.number > 1) {
        // If a target's side ends during an event, the next target sends the rest.
        MessageKey const key{message.key.event, message.key.number - 1};
        auto const found = messages.find(key);
        if (found == messages.end() || found->second.sender == message.sender) return key;
    }
    auto const& sends = dialog(message).sends(message.sent_by);
    for (auto event = std::lower_bound(sends.begin(), sends.end(), message.key.event);
         event != sends.begin();) {
        auto const key = chronology.last_message_of(*--event);
        if (auto const found = messages.find(key); found != messages.end()) {
            if (found->second.sender == message.sender) return key;
            continue;
        }
        auto const from = senders(key);
        // A refused target that sends this message had not ended at the earlier event either.
        if (!from.refused.empty() && from.refused.front().first == message.sender) return key;
        if (from.possible.empty() || !(from.is_certain || counts_optional)) continue;
        // Of the same targets, the same one was reached first for both events.
        if (from.possible.size() == 1 ? from.possible.front().first == message.sender
                                      : from.possible == senders(message.key).possible)
            return key;
    }
    return std::nullopt;
}

std::optional<MessageKey> HistoryState::optional_predecessor(MessageRecord const& message) const {
    if (message.sent_by == SentBy::initiator) return std::nullopt;
    auto const key = find_predecessor(message, true);
    return key == predecessor(message) ? std::nullopt : key;
}

std::optional<UtcTime> HistoryState::earlier_acknowledged_at(MessageRecord const& message,
                                                             std::size_t places) const {
    MessageRecord earlier{message.key, message.conversation, message.sent_by, message.sender,
                          message.sent_at};
    for (; places > 0; --places) {
        auto const key = predecessor(earlier);
        if (!key) return std::nullopt;
        earlier.key = *key;
    }
    auto const found = messages.find(earlier.key);
    return found == messages.end() ? never() : found->second.all_acknowledged_at;
}

std::optional<UtcTime> HistoryState::predecessor_delivered(MessageRecord const& message,
                                                           Incarnation database) const {
    auto const key = predecessor(message);
    if (!key) return std::nullopt;
    auto const found = messages.find(*key);
    auto const* receipt = found == messages.end() ? nullptr : found->second.receipt(database);
    return receipt == nullptr ? never() : receipt->delivered.value_or(never());
}

Receipt* HistoryState::doubtful_predecessor(MessageRecord const& message, Incarnation database) {
    auto const key = predecessor(message);
    if (!key) return nullptr;
    auto const found = messages.find(*key);
    if (found == messages.end()) return nullptr;
    for (auto& receipt : found->second.receipts)
        if (receipt.database == database && receipt.is_delivery_in_doubt) return &receipt;
    return nullptr;
}

UtcTime HistoryState::end_of(std::size_t conversation) const {
    auto const& facts = chronology.dialog(conversation);
    return std::min(
        {facts.expires, chronology.end_of(facts.initiator), conversations_[conversation].failed_at});
}

UtcTime HistoryState::refusal_of(std::size_t conversation, Incarnation target) const {
    auto const& refused = conversations_[conversation].refused;
    auto const found = refused.find(target);
    return found == refused.end() ? never() : found->second;
}

UtcTime HistoryState::end_of_target(std::size_t conversation, Incarnation target) const {
    return std::min(chronology.end_of(target), refusal_of(conversation, target));
}

bool HistoryState::may_reject(MessageKey reply, InstanceNumber instance, UtcTime at) const {
    auto const conversation = chronology.send(reply).conversation;
    auto end = never();
    for (auto const& [receipt, event, first_delivery] : conversations_[conversation].targets)
        if (chronology.may_send(reply, receipt.database.database) &&
            may_be_at(receipt.database.database, instance, at))
            end = std::min({end, end_of(conversation), end_of_target(conversation, receipt.database)});
    return end <= chronology.latest(chronology.time_of(reply.event));
}

UtcTime HistoryState::end_of_sender(MessageRecord const& message) const {
    auto const end = end_of(message.conversation);
    if (message.sent_by == SentBy::initiator) return end;
    return std::min(end, end_of_target(message.conversation, message.sender));
}

UtcTime HistoryState::end_of_receiver(MessageRecord const& message, Incarnation database) const {
    auto const end = end_of(message.conversation);
    if (message.sent_by == SentBy::target) return end;
    return std::min(end, end_of_target(message.conversation, database));
}

Copies& HistoryState::prepare_copies(MessageRecord& message, Part part, std::optional<DatabaseNumber> origin,
                                     InstanceNumber at, UtcTime now) {
    if (part == Part::acknowledgement) acknowledgements(message).index[{origin, at}].insert(message.key);
    auto& copies = message.copies_at(part, origin, at);
    if (copies.is_empty()) copies.headers.clear();
    copies.created = copies.is_empty() ? now : std::min(copies.created, now);
    return copies;
}

std::vector<Header> HistoryState::headers(MessageRecord const& message, Copies const& copies) const {
    if (!copies.is_senders()) return copies.headers;
    if (message.sent_by == SentBy::target) return {Header{dialog(message).initiator_identifier}};
    std::vector<Header> result;
    for (auto const& identifier : conversations_[message.conversation].identifiers)
        result.push_back({identifier});
    return result;
}

DecisionInput HistoryState::decision_input(MessageRecord const& message, Copies const& copies,
                                           Header const& header) const {
    bool const is_message = copies.part == Part::message;
    // An acknowledgement or error travels like a message from the other side.
    bool const is_to_target = (message.sent_by == SentBy::initiator) == is_message;
    auto result = decisions.decision_input(
        message.conversation, is_to_target ? SentBy::initiator : SentBy::target, copies.origin, copies.at);
    result.identifier = header.identifier;
    result.is_message = is_message;
    return result;
}

bool HistoryState::may_be_at(DatabaseNumber database, InstanceNumber instance, UtcTime at) const {
    auto const views = chronology.views(at, 0);
    return std::any_of(views.begin(), views.end(), [&](NetworkView view) {
        return chronology.network(view).place(database, instance).instance == instance;
    });
}

bool HistoryState::guarantees_progress(MessageRecord const& message, Copies const& copies, UtcTime at,
                                       std::size_t preceding_events) {
    for (auto const& header : headers(message, copies)) {
        auto asked = decision_input(message, copies, header);
        for (auto const view : chronology.views(at, preceding_events))
            for (auto& pending :
                 requests.pending(decisions.location(asked, view), asked.service, at, preceding_events)) {
                asked.pending = std::move(pending);
                if (!decisions.guarantees_progress(asked, view)) return false;
            }
    }
    return true;
}

Transaction::Transaction(HistoryState& state, MessageRecord const& message)
    : state_(state),
      messages_{message},
      conversation_(state.conversation(message)),
      added_(state.added_.size()),
      matches_early_(state.matches_early) {
    if (auto const key = state.predecessor(message); key && state.messages.contains(*key))
        messages_.push_back(state.messages.at(*key));
}

Transaction::~Transaction() {
    if (is_committed_) return;
    state_.matches_early = matches_early_;
    state_.conversation(messages_.front()) = std::move(conversation_);
    for (auto& saved : messages_) state_.messages.find(saved.key)->second = std::move(saved);
    for (; state_.added_.size() > added_; state_.added_.pop_back())
        state_.messages.erase(state_.added_.back());
}

}  // namespace ssbroute::delivery::judge
