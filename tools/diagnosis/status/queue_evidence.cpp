#include "diagnosis/status/queue_evidence.hpp"

#include <fmt/format.h>
#include <utility>

#include "diagnosis/backlog.hpp"
#include "diagnosis/fixes/preview.hpp"
#include "diagnosis/walk/export_time.hpp"
#include "diagnosis/walk/round_trip.hpp"
#include "formats/status/known_status.hpp"

namespace ssbroute::diagnosis {
namespace {

// In a key, this stands for every identifier. An empty one means that the message has none.
constexpr auto every_identifier = "*";

bool is_weaker_evidence(QueueEvidence::Failure const& a, QueueEvidence::Failure const& b) {
    auto const weight = [](QueueEvidence::Failure const& one) {
        return std::pair(!one.is_explained, one.symptom);
    };
    return weight(a) < weight(b);
}

// An incoming message was held by a disabled queue, so a failure in its status may be out of date.
bool is_evidence(Estate const& estate, Conversation const& one) {
    auto const symptom = symptom_of(estate, one);
    return symptom >= Symptom::unknown && (one.message.origin_database || symptom <= Symptom::backlog);
}

}  // namespace

QueueEvidence::QueueEvidence(Estate const& given, Estate const& current) : given_(given), current_(current) {
    for (auto const& one : given.index().conversations)
        if (is_evidence(given, one)) queues_[one.server].unexamined.push_back(&one);
}

QueueEvidence::Failure const* QueueEvidence::against(RoundTrip const& trip) {
    Failure const* worst = nullptr;
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops) {
            auto& queues = queues_[hop.server];
            for (auto const* waiting : std::exchange(queues.unexamined, {})) examine(*waiting, queues);
            auto const consider = [&](Key const& key, bool needs_same_side) {
                for (auto const side : {SentBy::initiator, SentBy::target}) {
                    auto const one = queues.failures.find({key, side});
                    if (one == queues.failures.end() || (needs_same_side && side != walk.message.sent_by))
                        continue;
                    if (worst == nullptr || is_weaker_evidence(*worst, one->second)) worst = &one->second;
                }
            };
            auto const [address, database, service, identifier] = destination(walk, hop);
            // Dialogs that the target begins can fail for reasons that do not affect its replies.
            consider({address, database, service, identifier.empty() ? every_identifier : identifier},
                     walk.is_return());
            consider({address, database, service, ""}, walk.is_return());
            consider({address, "", "", ""}, false);
        }
    return worst;
}

QueueEvidence::Key QueueEvidence::destination(Walk const& walk, Hop const& hop) const {
    auto const identifier = hop.ending == Ending::delivered
                                ? current_.database({hop.server, hop.database}).service_broker_guid
                                : walk.addressee(hop).identifier;
    return {hop.link ? std::optional(hop.link->address) : std::nullopt,
            walk.is_incoming(hop) ? "" : *walk.message.origin_database, walk.message.to_service_name.text(),
            identifier ? identifier->canonical() : ""};
}

void QueueEvidence::examine(Conversation const& waiting, Queues& queues) const {
    auto const trip = round_trip(estate_at_export(current_, waiting).value_or(current_), waiting);
    bool const is_fixed =
        !trip.is_blocked() &&
        (uses_previewed_fix(current_, trip) ||
         round_trip(estate_at_export(given_, waiting).value_or(given_), waiting).is_blocked());
    if (is_fixed) return;
    auto const symptom = symptom_of(given_, waiting);
    Failure const failure{warning_about(waiting, symptom, trip), is_explained_by(symptom, trip), symptom};
    auto const record = [&](Key const& key) {
        auto const [known, is_new] = queues.failures.try_emplace({key, waiting.message.sent_by}, failure);
        if (!is_new && is_weaker_evidence(known->second, failure)) known->second = failure;
    };
    for (auto const& hop : trip.outward().hops) {
        if (hop.previous) continue;
        auto const [address, database, service, identifier] = destination(trip.outward(), hop);
        record({address, database, service, identifier});
        record({address, database, service, every_identifier});
        if (address && symptom == Symptom::failed_connection && !failure.is_explained)
            record({address, "", "", ""});
    }
}

Diagnostic QueueEvidence::warning_about(Conversation const& waiting, Symptom symptom,
                                        RoundTrip const& trip) const {
    if (symptom == Symptom::backlog) return unexplained_backlog(given_, waiting);
    auto const status = waiting.transmission_status.value_or("");
    auto const meaning = is_blank_status(status)
                             ? StatusMeaning{"They have no status, and may be slow or stuck.",
                                             "Export the queue again in a few minutes, with enqueue_time, to "
                                             "see whether they leave."}
                             : explain_status(status);
    auto const& origin = waiting.message.origin_database;
    return {.kind = Kind::reported_by_the_server,
            .severity = Severity::warning,
            .server = given_.server(waiting.server).name,
            .database = origin.value_or(""),
            .message = fmt::format("Other messages from {} are waiting. {}{}", origin.value_or("outside"),
                                   meaning.sentence, destination_sentence(trip)),
            .advice = is_explained_by(symptom, trip) ? "" : meaning.advice,
            .place = waiting.place,
            .notes = {backlog_sentence(given_, waiting)}};
}

}  // namespace ssbroute::diagnosis
