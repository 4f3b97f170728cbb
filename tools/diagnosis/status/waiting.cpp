#include "diagnosis/status/waiting.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <vector>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/estate/standbys.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/message_age.hpp"
#include "diagnosis/walk/export_time.hpp"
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

Waiting::State waiting_state(std::optional<MessageAge> age, StatusKind status) {
    if (!age) return Waiting::State::unknown_age;
    if (age == MessageAge::backlog) return Waiting::State::backlog;
    return age == MessageAge::in_flight && (status == StatusKind::blank || status == StatusKind::temporary)
               ? Waiting::State::in_flight
               : Waiting::State::delayed;
}

Symptom classify(Waiting::State state, StatusKind status, bool is_leftover) {
    if (state == Waiting::State::copy || state == Waiting::State::in_flight) return Symptom::none;
    switch (status) {
        case StatusKind::blank: return state == Waiting::State::backlog ? Symptom::backlog : Symptom::unknown;
        case StatusKind::temporary:
            return state == Waiting::State::delayed ? Symptom::unknown : Symptom::other_failure;
        case StatusKind::failed_connection: return Symptom::failed_connection;
        case StatusKind::ended: return Symptom::ended;
        case StatusKind::ended_with_error: return is_leftover ? Symptom::ended : Symptom::rejected;
        case StatusKind::other: break;
    }
    return Symptom::other_failure;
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

// The conversations from the database of `asked` to its service, except those for another identifier.
std::vector<Conversation const*> rows_for(Estate const& estate, Conversation const& asked) {
    auto const& identifier = asked.message.to_broker_instance;
    std::vector<Conversation const*> found;
    for (auto const index : conversations_like(estate, asked)) {
        auto const& one = estate.index().conversations[index];
        if (!identifier || one.message.to_broker_instance.value_or(*identifier) == *identifier)
            found.push_back(&one);
    }
    return found;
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
    if (!conversation.is_waiting()) return std::nullopt;
    auto const exported_at = export_time(estate, conversation);
    auto const end = exported_at.value_or(estate.now());
    auto const age = dialog.enqueue_time ? message_age(*dialog.enqueue_time, end) : std::nullopt;
    auto const status = status_kind(conversation.transmission_status.value_or(""));
    auto const state =
        is_replicated_queue(estate, conversation) ? Waiting::State::copy : waiting_state(age, status);
    auto const latest = std::max(dialog.newest_enqueue_time, dialog.enqueue_time).value_or(end);
    Waiting waiting{
        .state = state,
        .symptom = classify(state, status, end.unix_seconds() - latest.unix_seconds() >= leftover_seconds),
        .count = dialog.count,
        .since = dialog.enqueue_time,
        .has_export_time = exported_at.has_value()};
    // Without these two columns, an export is only a list of dialogs.
    if (!conversation.transmission_status && !dialog.enqueue_time) waiting.symptom = Symptom::none;
    if (age) waiting.seconds = std::max<std::int64_t>(end.unix_seconds() - waiting.since->unix_seconds(), 0);
    return waiting;
}

std::optional<Waiting> waiting_for(Estate const& estate, Conversation const& asked) {
    Waiting total;
    std::uint64_t ended = 0;
    for (auto const* one : rows_for(estate, asked)) {
        auto const row = waiting_of(estate, *one);
        if (!row) continue;
        total.add(*row);
        if (row->symptom == Symptom::ended) ended += row->count;
    }
    if (ended > 0)
        total.leftovers = fmt::format(" Ended conversations account for {}.", counted(ended, "message"));
    return total.count > 0 ? std::optional(total) : std::nullopt;
}

bool may_still_be_rejected(Estate const& estate, Conversation const& conversation) {
    return conversation.may_have_newer_messages && symptom_of(estate, conversation) == Symptom::ended &&
           status_kind(conversation.transmission_status.value_or("")) == StatusKind::ended_with_error;
}

std::string unclaimed_identifier_sentence(Estate const& estate, Conversation const& asked) {
    std::uint64_t count = 0;
    for (auto const* one : rows_for(estate, asked))
        if (auto const& identifier = one->message.to_broker_instance;
            identifier && estate.sites_with(*identifier).empty() &&
            symptom_of(estate, *one) >= Symptom::unknown)
            count += one->dialog.count;
    if (count == 0) return "";
    return fmt::format(
        " A broker identifier that no given database has accounts for {}; a new dialog does not use it.",
        counted(count, "message"));
}

bool are_queues_empty(Estate const& estate) {
    for (ServerId id = 0; id < estate.size(); ++id) {
        auto const& server = estate.server(id);
        auto const& facts = server.background.facts;
        if (!facts.are_queues_empty.value_or(false)) return false;
        for (auto const& [name, database] : facts.databases)
            if (database.is_unreadable &&
                (!server.is_standby(name) || is_known_to_be(database.role, ReplicaRole::resolving)))
                return false;
    }
    return true;
}

bool is_explained_by(Symptom symptom, RoundTrip const& trip) {
    // A connection that fails before the message reaches the fault is a problem of its own.
    if (symptom == Symptom::failed_connection) return trip.is_blocked_at_sender();
    return can_be_released(symptom) && trip.is_blocked();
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
    text += waiting.leftovers;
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
