#include "diagnosis/status/waiting.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <vector>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/standbys.hpp"
#include "diagnosis/model/message_age.hpp"
#include "formats/status/known_status.hpp"
#include "text/phrases.hpp"

namespace ssbroute::diagnosis {
namespace {

// A standby's queue is a delayed copy of the active database's.
bool is_replicated_queue(Estate const& estate, Conversation const& conversation) {
    auto const& origin = conversation.message.origin_database;
    if (!origin || !estate.server(conversation.server).is_standby(*origin)) return false;
    Site const site{conversation.server, *origin};
    auto const* active = active_copy_of(estate, site);
    return active != nullptr && is_same_database(estate, *active, site);
}

Waiting::State waiting_state(std::optional<MessageAge> age, std::string_view status) {
    if (!age) return Waiting::State::unknown_age;
    if (age == MessageAge::backlog) return Waiting::State::backlog;
    return age == MessageAge::in_flight && (is_blank_status(status) || is_temporary_status(status))
               ? Waiting::State::in_flight
               : Waiting::State::delayed;
}

std::string age_in_words(std::int64_t seconds) {
    constexpr std::uint64_t minute = 60;
    constexpr std::uint64_t hour = 60 * minute;
    constexpr std::uint64_t day = 24 * hour;
    auto const age = static_cast<std::uint64_t>(seconds);
    if (age >= day) return counted(age / day, "day");
    if (age >= 2 * hour) return counted(age / hour, "hour");
    return age >= 2 * minute ? counted(age / minute, "minute") : counted(age, "second");
}

}  // namespace

void Waiting::add(Waiting const& other) {
    auto const total = count + other.count;
    auto const worst = count == 0 ? other.state : std::max(state, other.state);
    if (count == 0 || other.seconds > seconds) *this = other;
    count = total;
    state = worst;
}

std::string_view id(Waiting::State state) {
    switch (state) {
        case Waiting::State::copy: return "copy";
        case Waiting::State::in_flight: return "in-flight";
        case Waiting::State::delayed: return "delayed";
        case Waiting::State::unknown_age: return "unknown-age";
        case Waiting::State::backlog: return "backlog";
    }
    return "";
}

std::optional<Waiting> waiting_of(Estate const& estate, Conversation const& conversation) {
    auto const& dialog = conversation.dialog;
    if (dialog.source != MessageSource::transmission_queue) return std::nullopt;
    auto const& exported_at = estate.server(conversation.server).background.facts.exported_at;
    auto const end = exported_at.value_or(estate.now());
    auto const age = dialog.enqueue_time ? message_age(*dialog.enqueue_time, end) : std::nullopt;
    Waiting waiting{.state = is_replicated_queue(estate, conversation)
                                 ? Waiting::State::copy
                                 : waiting_state(age, conversation.transmission_status.value_or("")),
                    .count = dialog.count,
                    .since = dialog.enqueue_time,
                    .has_export_time = exported_at.has_value()};
    if (age) waiting.seconds = std::max<std::int64_t>(end.unix_seconds() - waiting.since->unix_seconds(), 0);
    return waiting;
}

std::string describe(Waiting const& waiting, std::string_view service) {
    bool const is_one = waiting.count == 1;
    auto text =
        counted(waiting.count, "message") + (service.empty() ? "" : fmt::format(" for '{}'", service));
    if (waiting.seconds)
        text += fmt::format(" {} {}, since {}.", is_one ? "has waited for" : "have waited for up to",
                            age_in_words(*waiting.seconds), waiting.since->text());
    else if (waiting.since)
        text +=
            fmt::format(" of unknown age: enqueue_time {} is later than {}. Check its time zone.",
                        waiting.since->text(), waiting.has_export_time ? "the export" : "--now or the clock");
    else
        text += " of unknown age (no enqueue_time).";
    if (waiting.state == Waiting::State::copy) return text + " A standby's queue is only a copy.";
    if (waiting.state == Waiting::State::in_flight) return text + " That is normal for messages in flight.";
    if (waiting.seconds && !waiting.has_export_time)
        text += " The export has no time of its own, so the age is measured from --now or the clock.";
    return text;
}

std::string destination_sentence(RoundTrip const& trip) {
    constexpr std::size_t most_named = 3;
    std::vector<std::string> routes;
    for (auto const& hop : trip.outward().hops) {
        if (hop.previous || !hop.link || !hop.decision.lookup.route) continue;
        if (routes.size() == most_named) {
            routes.emplace_back("another route");
            break;
        }
        add_once(routes,
                 fmt::format("route {} to {}", hop.decision.lookup.route->name, hop.link->address.text()));
    }
    return routes.empty() ? "" : fmt::format(" The messages take {}.", fmt::join(routes, " or "));
}

}  // namespace ssbroute::diagnosis
