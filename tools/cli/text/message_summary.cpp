#include "cli/text/message_summary.hpp"

#include <algorithm>
#include <cstdint>
#include <fmt/format.h>
#include <span>
#include <variant>

#include "delivery/timeline/observation_words.hpp"

namespace ssbroute::cli {
namespace {

using delivery::Observation;
using delivery::ObservationKind;

bool is_failed_contact(Observation const& step) {
    return step.kind == ObservationKind::unreachable || step.kind == ObservationKind::no_answer ||
           step.kind == ObservationKind::denies;
}

// Whether the two steps try different addresses in vain, at the same time and place.
bool are_one_attempt(Observation const& earlier, Observation const& later) {
    return is_failed_contact(earlier) && is_failed_contact(later) && earlier.at == later.at &&
           earlier.instance == later.instance && earlier.object != later.object;
}

std::string delivery_words(std::int64_t seconds, std::size_t duplicates) {
    auto text = seconds == 0 ? "delivered immediately" : fmt::format("delivered after {} s", seconds);
    if (duplicates > 0)
        text +=
            duplicates == 1 ? ", arrived again once" : fmt::format(", arrived again {} times", duplicates);
    return text;
}

std::string retry_line(delivery::Timeline const& timeline, delivery::QueuedMessage const& queued,
                       delivery::History const& last_attempt) {
    if (queued.stopped_sender) return fmt::format("  {} is down\n", visible(*queued.stopped_sender));
    if (!queued.next_retry) return "";
    auto const later =
        std::span(timeline.events()).subspan(last_attempt.empty() ? 0 : last_attempt.back().events);
    bool const has_changed = std::any_of(later.begin(), later.end(),
                                         [](auto const& event) { return changes_network(event.kind); });
    return fmt::format(
        "  the timeline ends before the next retry at {}{}\n", queued.next_retry->text(),
        has_changed ? R"(; the network has changed, so add an "advance" event to see the result)" : "");
}

std::string step_with_reason(Observation const& step) {
    return step_in_words(step) + (step.reason.empty() ? "" : ", because " + step.reason);
}

}  // namespace

void MessageSummary::record(Observation const& step) {
    auto& progress = progress_[step.message];
    auto& attempt = progress.last_attempt;
    if (step.kind == ObservationKind::duplicate) ++progress.duplicates;
    if (confirms_delivery(step)) progress.is_acknowledged = true;
    if (step.kind == ObservationKind::deliver && !progress.delivered_at) {
        progress.delivered_at = step.at;
        attempt.clear();
    }
    if (progress.delivered_at && progress.is_acknowledged) {
        attempt = delivery::History();  // Frees the memory: there can be millions of messages.
        return;
    }
    // A route request accompanies a delay, which is the step to report.
    if (step.kind == ObservationKind::request_route) return;
    auto const part = progress.delivered_at ? delivery::Part::acknowledgement : delivery::Part::message;
    bool const ends_conversation =
        step.kind == ObservationKind::error || step.kind == ObservationKind::expire;
    if (!ends_conversation) {
        if (step.part != part || (!attempt.empty() && step.at < attempt.back().at)) return;
        std::erase_if(attempt, [&](Observation const& earlier) { return !are_one_attempt(earlier, step); });
    }
    attempt.push_back(step);
}

std::string MessageSummary::text_of(std::string const& message, UtcTime sent_at,
                                    delivery::Backlog const& backlog) {
    auto const queued = backlog.find(message);
    bool const is_queued = queued != backlog.end();
    if (is_queued)
        for (auto const& step : queued->second.omitted_steps) record(step);
    auto const& [delivered_at, duplicates, is_acknowledged, attempt] = progress_[message];

    std::string result = is_queued ? "still waiting" : "not delivered";
    if (delivered_at)
        result = delivery_words(delivered_at->unix_seconds() - sent_at.unix_seconds(), duplicates) +
                 (attempt.empty() ? "" : ", but not acknowledged");
    else if (!is_queued && attempt.empty())
        result = "not sent: the conversation is not open on its sender's side";

    auto text = fmt::format("{}: {}\n", styled(visible(message), Style::bold),
                            styled(result, delivered_at && attempt.empty() ? Style::good : Style::bad));
    for (auto const& step : attempt)
        text += fmt::format("  {}  {}  {}\n", step.at.text(), visible(step.instance),
                            visible(step_with_reason(step)));
    if (is_queued && (!delivered_at || !attempt.empty()))
        text += retry_line(timeline_, queued->second, attempt);
    return text;
}

void MessageSummary::print(delivery::Backlog const& backlog, Output& output) {
    for (auto const& event : timeline_.events()) {
        auto const* send = std::get_if<delivery::SendMessage>(&event.kind);
        if (send == nullptr || (only_ && send->conversation != *only_)) continue;
        for (std::uint64_t number = 1; number <= send->count.value_or(1); ++number)
            output.write(text_of(send->count ? fmt::format("{}-{}", send->message, number) : send->message,
                                 event.at, backlog));
    }
    if (progress_.empty()) output.write("nothing is sent\n");
}

}  // namespace ssbroute::cli
