#include "delivery/simulation/message_verdicts.hpp"

#include <fmt/format.h>
#include <variant>

namespace ssbroute::delivery {
namespace {

std::string times(std::size_t count) { return count == 1 ? "once" : fmt::format("{} times", count); }

std::string after(std::int64_t seconds) {
    return seconds == 0 ? "immediately" : fmt::format("after {} s", seconds);
}

}  // namespace

void MessageVerdicts::hear(Observation const& one) {
    auto const [place, is_new] = indexes_.emplace(one.message, progress_.size());
    if (is_new) progress_.push_back({one.message, messages_.event(one.message).value_or(0)});
    auto& progress = progress_[place->second];
    bool const is_without_route = !one.status || one.rules.contains(Rule::match_7);
    LastStep last{one.kind, one.instance, shown_object(one), one.rules.contains(Rule::forward_1),
                  is_without_route ? std::string() : std::string(one.status->meaning)};
    if (one.part != Part::message) {
        // Once an acknowledgement has arrived, its later copies do not matter.
        bool const has_arrived = progress.acknowledgement_last &&
                                 (progress.acknowledgement_last->kind == ObservationKind::pin ||
                                  progress.acknowledgement_last->kind == ObservationKind::acknowledge);
        if (one.part == Part::acknowledgement && !has_arrived)
            progress.acknowledgement_last = std::move(last);
        return;
    }
    if (one.kind == ObservationKind::deliver && !progress.delivered_at) progress.delivered_at = one.at;
    if (one.kind == ObservationKind::duplicate) ++progress.duplicates;
    progress.message_last = std::move(last);
}

std::vector<MessageVerdict> MessageVerdicts::all() const {
    std::vector<MessageVerdict> result;
    result.reserve(progress_.size());
    for (auto const& progress : progress_)
        result.push_back({progress.message, words(progress), progress.delivered_at.has_value()});
    for (auto const& event : timeline_.events()) {
        auto const* send = std::get_if<SendMessage>(&event.kind);
        bool const has_no_steps = send != nullptr && !send->count && !indexes_.contains(send->message);
        if (has_no_steps && (!only_ || send->conversation == *only_)) result.push_back(without_steps(*send));
    }
    return result;
}

MessageVerdict MessageVerdicts::without_steps(SendMessage const& send) const {
    auto const& conversation = timeline_.conversations()[send.conversation];
    if (send.sent_by == SentBy::target)
        return {send.message, "not sent: its sender has received no message of the conversation"};
    return {send.message, fmt::format("still waiting: {} is down",
                                      timeline_.instances()[conversation.initiator.instance].name)};
}

std::string MessageVerdicts::words(Progress const& progress) const {
    if (!progress.delivered_at) {
        if (!progress.message_last) return "not sent";
        return why_not(progress, *progress.message_last, Part::message);
    }
    auto const sent_at = timeline_.events()[progress.event].at;
    auto text = "delivered " + after(progress.delivered_at->unix_seconds() - sent_at.unix_seconds());
    if (progress.duplicates == 0) return text;
    text += ", arrived again " + times(progress.duplicates);
    auto const& last = progress.acknowledgement_last;
    bool const is_lost =
        last && (last->kind == ObservationKind::drop || last->kind == ObservationKind::discard ||
                 last->kind == ObservationKind::unreachable || last->kind == ObservationKind::stray);
    if (is_lost) text += ": its acknowledgement " + why_not(progress, *last, Part::acknowledgement);
    return text;
}

std::string MessageVerdicts::why_not(Progress const& progress, LastStep const& last, Part part) const {
    auto const& send = messages_.send(progress.event);
    auto const& conversation = timeline_.conversations()[send.conversation];
    bool const to_target = (send.sent_by == SentBy::initiator) == (part == Part::message);
    auto const& service = (to_target ? conversation.to_service_name : conversation.from_service_name).text();
    auto const waits = part == Part::message ? "still waiting" : "does not arrive";
    switch (last.kind) {
        case ObservationKind::drop:
            if (last.may_not_forward)
                return fmt::format("{}: {} has message forwarding disabled", waits, last.instance);
            return fmt::format("{}: its {}route is missing at {}, which has no service {} either", waits,
                               to_target ? "" : "return ", last.instance, service);
        case ObservationKind::delay:
            if (!last.status.empty()) return fmt::format("{} at {}: {}", waits, last.instance, last.status);
            return fmt::format("{}: its {}route is missing at {}", waits, to_target ? "" : "return ",
                               last.instance);
        case ObservationKind::unreachable:
        case ObservationKind::no_answer:
            return fmt::format("{}: {} cannot reach {}", waits, last.instance, last.object);
        case ObservationKind::denies:
        case ObservationKind::claims:
            return fmt::format("{}: {} finds no principal for {}", waits, last.instance, service);
        case ObservationKind::request_route:
            return fmt::format("{}: {} has asked for a route to {}", waits, last.instance, service);
        case ObservationKind::hold: return fmt::format("waits at {} for an earlier message", last.instance);
        case ObservationKind::discard:
        case ObservationKind::go_round:
            return fmt::format("{}: it is in a forwarding loop, last seen at {}", waits, last.instance);
        case ObservationKind::stray:
            return fmt::format("{}: it is misrouted to {} at {}", waits, last.object, last.instance);
        case ObservationKind::expire: return "never arrives: its conversation lifetime expired";
        case ObservationKind::error: return "never arrives: its conversation has ended in an error";
        default: return "is on its way";
    }
}

}  // namespace ssbroute::delivery
