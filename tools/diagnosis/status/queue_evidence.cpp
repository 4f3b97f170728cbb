#include "diagnosis/status/queue_evidence.hpp"

#include <fmt/format.h>
#include <utility>

#include "diagnosis/backlog.hpp"
#include "diagnosis/fixes/preview.hpp"
#include "diagnosis/status/waiting.hpp"
#include "diagnosis/walk/export_time.hpp"
#include "diagnosis/walk/round_trip.hpp"
#include "formats/status/known_status.hpp"

namespace ssbroute::diagnosis {
namespace {

// In a key, this stands for every identifier. An empty one means that the message has none.
constexpr auto every_identifier = "*";

bool reports_failure(Conversation const& one) {
    return one.transmission_status && !is_blank_status(*one.transmission_status);
}

bool is_evidence_of_failure(Estate const& estate, Conversation const& one) {
    auto const waiting = waiting_of(estate, one);
    auto const status = one.transmission_status.value_or("");
    if (!waiting || !one.message.origin_database || waiting->state == Waiting::State::copy ||
        is_ended_status(status))
        return false;
    return waiting->state == Waiting::State::backlog ||
           (reports_failure(one) &&
            (!is_temporary_status(status) || waiting->state == Waiting::State::unknown_age));
}

bool is_weaker_evidence(QueueEvidence::Failure const& a, QueueEvidence::Failure const& b) {
    auto const weight = [](QueueEvidence::Failure const& one) {
        return std::pair(!one.is_explained, one.warning.kind == Kind::reported_by_the_server);
    };
    return weight(a) < weight(b);
}

}  // namespace

QueueEvidence::QueueEvidence(Estate const& given, Estate const& current) : given_(given), current_(current) {
    for (auto const& one : given.index().conversations)
        if (is_evidence_of_failure(given, one)) queues_[one.server].unexamined.push_back(&one);
}

QueueEvidence::Failure const* QueueEvidence::against(Conversation const& conversation,
                                                     RoundTrip const& trip) {
    auto const found = queues_.find(conversation.server);
    if (!conversation.message.origin_database || found == queues_.end()) return nullptr;
    auto& queues = found->second;
    for (auto const* waiting : std::exchange(queues.unexamined, {})) examine(*waiting, queues);
    Failure const* worst = nullptr;
    for (auto const& [address, database, service, identifier] : destinations(conversation, trip))
        for (auto const& key :
             {Key{address, database, service, identifier.empty() ? every_identifier : identifier},
              Key{address, database, service, ""}, Key{address, "", "", ""}})
            if (auto const one = queues.failures.find(key);
                one != queues.failures.end() && (worst == nullptr || is_weaker_evidence(*worst, one->second)))
                worst = &one->second;
    return worst;
}

std::vector<QueueEvidence::Key> QueueEvidence::destinations(Conversation const& conversation,
                                                            RoundTrip const& trip) const {
    std::vector<Key> keys;
    for (auto const& hop : trip.outward().hops) {
        if (hop.previous) continue;
        auto const identifier = hop.ending == Ending::delivered
                                    ? current_.database({hop.server, hop.database}).service_broker_guid
                                    : trip.outward().addressee(hop).identifier;
        keys.emplace_back(hop.link ? std::optional(hop.link->address) : std::nullopt,
                          *conversation.message.origin_database, conversation.message.to_service_name.text(),
                          identifier ? identifier->canonical() : "");
    }
    return keys;
}

void QueueEvidence::examine(Conversation const& waiting, Queues& queues) const {
    auto const trip = round_trip(estate_at_export(current_, waiting).value_or(current_), waiting);
    bool const is_fixed =
        !trip.is_blocked() &&
        (uses_previewed_fix(current_, trip) ||
         round_trip(estate_at_export(given_, waiting).value_or(given_), waiting).is_blocked());
    if (is_fixed) return;
    auto const failure = failure_of(waiting, trip);
    auto const record = [&](Key const& key) {
        auto const [known, is_new] = queues.failures.try_emplace(key, failure);
        if (!is_new && is_weaker_evidence(known->second, failure)) known->second = failure;
    };
    bool const cannot_connect =
        !failure.is_explained && is_connection_status(waiting.transmission_status.value_or(""));
    for (auto const& [address, database, service, identifier] : destinations(waiting, trip)) {
        record({address, database, service, identifier});
        record({address, database, service, every_identifier});
        if (address && cannot_connect) record({address, "", "", ""});
    }
}

QueueEvidence::Failure QueueEvidence::failure_of(Conversation const& waiting, RoundTrip const& trip) const {
    if (!reports_failure(waiting)) return {unexplained_backlog(given_, waiting), trip.is_blocked()};
    auto const meaning = explain_status(*waiting.transmission_status);
    auto const& origin = *waiting.message.origin_database;
    return {{.kind = Kind::reported_by_the_server,
             .severity = Severity::warning,
             .server = given_.server(waiting.server).name,
             .database = origin,
             .message = fmt::format("Other messages from {} are waiting. {}{}", origin, meaning.sentence,
                                    destination_sentence(trip)),
             .advice = trip.is_blocked() ? "" : meaning.advice,
             .place = waiting.place,
             .notes = {describe(*waiting_of(given_, waiting), waiting.message.to_service_name.text())}},
            trip.is_blocked()};
}

}  // namespace ssbroute::diagnosis
