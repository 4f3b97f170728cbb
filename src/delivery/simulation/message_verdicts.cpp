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
    auto const [place, is_new] = places_.emplace(one.message, courses_.size());
    if (is_new) courses_.push_back({one.message, messages_.event(one.message).value_or(0)});
    auto& course = courses_[place->second];
    bool const is_without_route = !one.status || one.rules.contains(Rule::match_7);
    Last last{one.kind, one.instance, shown_object(one), one.rules.contains(Rule::forward_1),
              is_without_route ? std::string() : std::string(one.status->meaning)};
    if (one.part != Part::message) {
        // That it comes again changes nothing once it has come.
        bool const has_come = course.acknowledgement_last &&
                              (course.acknowledgement_last->kind == ObservationKind::pin ||
                               course.acknowledgement_last->kind == ObservationKind::acknowledge);
        if (one.part == Part::acknowledgement && !has_come) course.acknowledgement_last = std::move(last);
        return;
    }
    if (one.kind == ObservationKind::deliver && !course.delivered_at) course.delivered_at = one.at;
    if (one.kind == ObservationKind::duplicate) ++course.again;
    course.message_last = std::move(last);
}

std::vector<MessageVerdict> MessageVerdicts::all() const {
    std::vector<MessageVerdict> result;
    result.reserve(courses_.size());
    for (auto const& course : courses_)
        result.push_back({course.message, words(course), course.delivered_at.has_value()});
    for (auto const& event : timeline_.events()) {
        auto const* send = std::get_if<SendMessage>(&event.kind);
        bool const is_unheard = send != nullptr && !send->count && !places_.contains(send->message);
        if (is_unheard && (!only_ || send->conversation == *only_)) result.push_back(unheard(*send));
    }
    return result;
}

MessageVerdict MessageVerdicts::unheard(SendMessage const& send) const {
    auto const& conversation = timeline_.conversations()[send.conversation];
    if (send.sent_by == SentBy::target)
        return {send.message, "not sent: its sender has received no message of the conversation"};
    return {send.message, fmt::format("still waiting: {} is down",
                                      timeline_.instances()[conversation.initiator.instance].name)};
}

std::string MessageVerdicts::words(Course const& course) const {
    if (!course.delivered_at) {
        if (!course.message_last) return "not sent";
        return why_not(course, *course.message_last, Part::message);
    }
    auto const sent_at = timeline_.events()[course.event].at;
    auto text = "delivered " + after(course.delivered_at->unix_seconds() - sent_at.unix_seconds());
    if (course.again == 0) return text;
    text += ", arrived again " + times(course.again);
    auto const& last = course.acknowledgement_last;
    bool const is_lost =
        last && (last->kind == ObservationKind::drop || last->kind == ObservationKind::discard ||
                 last->kind == ObservationKind::unreachable || last->kind == ObservationKind::stray);
    if (is_lost) text += ": its acknowledgement " + why_not(course, *last, Part::acknowledgement);
    return text;
}

std::string MessageVerdicts::why_not(Course const& course, Last const& last, Part part) const {
    auto const& send = messages_.send(course.event);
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
