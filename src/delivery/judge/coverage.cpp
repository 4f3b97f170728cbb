#include "delivery/judge/coverage.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <variant>
#include <vector>

#include "delivery/judge/validator.hpp"

namespace ssbroute::delivery::judge {
namespace {

// In order. A message that reached several targets is listed once.
std::vector<MessageKey> delivered_messages(Validator const& validator) {
    std::vector<MessageKey> keys;
    for (auto const& one : validator.deliveries())
        if (keys.empty() || keys.back() != one.message) keys.push_back(one.message);
    return keys;
}

std::optional<EarlyEnd> find_early_end(Validator& validator, std::vector<MessageKey> const& delivered,
                                       std::vector<MessageKey> const& undelivered) {
    auto const& time = validator.chronology();
    auto const end_of_quiet_period =
        time.noticed(start_of_quiet_period(time.timeline())).after_seconds(time.quiet_period());
    auto deadlines = validator.steps_due_after_end();
    for (auto const key : undelivered) {
        auto const deadline = validator.delivery_deadline(key);
        auto const until = deadline == never() ? end_of_quiet_period : deadline;
        auto& latest = deadlines.try_emplace(key, until).first->second;
        latest = std::max(latest, until);
    }
    std::optional<EarlyEnd> result;
    for (auto const& [key, deadline] : deadlines) {
        auto const until = std::min(deadline, never().after_seconds(-1));
        if (until <= time.timeline().end()) continue;
        if (!result)
            result =
                EarlyEnd{time.id_of(key), until, std::binary_search(delivered.begin(), delivered.end(), key)};
        result->record_until = std::max(result->record_until, until);
    }
    return result;
}

}  // namespace

Coverage coverage_of(Validator& validator) {
    auto const& events = validator.chronology().timeline().events();
    auto const delivered = delivered_messages(validator);
    Coverage result;
    // Only the first undelivered message of each side has a deadline, because the others wait for it.
    std::vector<MessageKey> first_undelivered;
    std::set<std::pair<std::size_t, SentBy>> waiting_sides;
    for (std::size_t event = 0; event < events.size(); ++event) {
        auto const* send = std::get_if<SendMessage>(&events[event].kind);
        if (send == nullptr || (send->sent_by == SentBy::target && !validator.is_reply_sent(event))) continue;
        auto const count = send->count.value_or(1);
        result.sent += count;
        MessageKey key{event, 1};
        while (std::binary_search(delivered.begin(), delivered.end(), key)) ++key.number;
        if (key.number <= count && waiting_sides.emplace(send->conversation, send->sent_by).second)
            first_undelivered.push_back(key);
    }
    result.undelivered = result.sent - delivered.size();
    result.early_end = find_early_end(validator, delivered, first_undelivered);
    for (auto const key : first_undelivered) {
        if (result.early_end || result.unexplained) break;
        if (auto const reason = validator.unexplained_loss(key))
            result.unexplained = {validator.chronology().id_of(key), *reason};
    }
    return result;
}

}  // namespace ssbroute::delivery::judge
