#include "diagnosis/queue_evidence.hpp"

#include <fmt/format.h>
#include <utility>

#include "diagnosis/assessment/assessment.hpp"
#include "diagnosis/backlog.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/walk/export_time.hpp"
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

// The databases whose transmission queue can hold the message: its sender, and the one that receives it.
std::vector<std::string> holding_databases(Walk const& walk, Hop const& hop) {
    std::vector<std::string> names;
    if (!walk.is_incoming(hop)) names.push_back(*walk.message.origin_database);
    if (hop.ending == Ending::delivered) add_once(names, hop.database);
    return names;
}

// A routing fault does not account for a security error.
bool routes_explain(Conversation const& waiting, Symptom symptom, RoundTrip const& trip) {
    return is_explained_by(symptom, trip) &&
           security_fault(waiting.transmission_status.value_or("")) == SecurityFault::none;
}

}  // namespace

QueueEvidence::QueueEvidence(Estate const& estate)
    : estate_(estate), preview_assumptions_(preview_assumptions(estate)) {
    for (auto const& one : estate.index().conversations)
        if (symptom_of(estate, one) >= Symptom::unknown || may_still_be_rejected(estate, one))
            queues_[one.server].unexamined.push_back(&one);
}

void QueueEvidence::add_preview_assumption(ServerId server, std::vector<Doubt>& assumptions) const {
    if (preview_assumptions_.contains(server)) add_once(assumptions, preview_assumptions_.at(server));
}

QueueEvidence::Failure const* QueueEvidence::against(Conversation const& conversation, RoundTrip const& trip,
                                                     std::vector<Doubt>& assumptions) {
    Failure const* worst = nullptr;
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops) {
            auto& queues = queues_[hop.server];
            for (auto const* waiting : std::exchange(queues.unexamined, {})) examine(*waiting, queues);
            auto const consider = [&](Key const& key, bool needs_same_side) {
                for (auto const side : {SentBy::initiator, SentBy::target}) {
                    if (needs_same_side && side != walk.message.sent_by) continue;
                    if (queues.set_aside.contains({key, side}))
                        add_preview_assumption(hop.server, assumptions);
                    auto const one = queues.failures.find({key, side});
                    if (one == queues.failures.end()) continue;
                    if (worst == nullptr || is_weaker_evidence(*worst, one->second)) worst = &one->second;
                }
            };
            auto const from_service = walk.is_return() ? std::optional(conversation.message.to_service_name)
                                                       : conversation.from_service;
            // Dialogs that the target begins can fail for reasons that do not affect its replies.
            for (auto const& key : keys_for(walk, hop, from_service)) consider(key, walk.is_return());
            consider({next_of(hop), {}, "", ""}, false);
            if (hop.link) consider({hop.link->address, {}, "", ""}, false);
        }
    return worst;
}

QueueEvidence::Next QueueEvidence::next_of(Hop const& hop) {
    if (!hop.link) return {};
    auto const& to = hop.link->to;
    return to && to->has_port ? Next(to->server) : Next(hop.link->address);
}

std::string QueueEvidence::identifier_at(Walk const& walk, Hop const& hop) const {
    auto const identifier = hop.ending == Ending::delivered
                                ? estate_.database({hop.server, hop.database}).service_broker_guid
                                : walk.addressee(hop).identifier;
    return identifier ? identifier->canonical() : "";
}

// The keys of the waiting messages that may have the same destination as this hop.
std::vector<QueueEvidence::Key> QueueEvidence::keys_for(
    Walk const& walk, Hop const& hop, std::optional<ServiceName> const& from_service) const {
    auto const databases = holding_databases(walk, hop);
    std::vector<Sender> senders(databases.begin(), databases.end());
    if (from_service) senders.emplace_back(*from_service);
    auto const& service = walk.message.to_service_name.text();
    auto const identifier = identifier_at(walk, hop);
    std::vector<Key> keys;
    for (auto const& sender : senders) {
        keys.emplace_back(next_of(hop), sender, service, identifier.empty() ? every_identifier : identifier);
        keys.emplace_back(next_of(hop), sender, service, "");
    }
    return keys;
}

// The script has moved these messages off the address that failed, but other routes may still use it.
void QueueEvidence::examine_old_connection(Estate const& baseline, Conversation const& waiting,
                                           Queues& queues) const {
    constexpr auto symptom = Symptom::failed_connection;
    auto const trip = trip_at_export(baseline, waiting);
    if (is_explained_by(symptom, trip)) return;
    for (auto const& hop : trip.outward().hops)
        if (!hop.previous && hop.link)
            queues.failures.try_emplace({{hop.link->address, {}, "", ""}, waiting.message.sent_by},
                                        Failure{warning_about(waiting, symptom, trip), false, symptom});
}

void QueueEvidence::examine(Conversation const& waiting, Queues& queues) {
    auto const symptom = symptom_of(estate_, waiting);
    auto const* baseline = repaired_baseline(estate_, waiting);
    if (baseline != nullptr && symptom == Symptom::failed_connection)
        examine_old_connection(*baseline, waiting, queues);
    bool const is_repaired =
        baseline != nullptr && !security_fault_remains(*baseline, estate_, waiting, fixed_baselines_);
    // If a server's setup follows the export, a generated fix for it may be as old as that setup.
    bool const is_set_aside = is_repaired && baseline == &estate_.preview()->baseline;
    auto const trip = trip_at_export(estate_, waiting);
    Failure failure{warning_about(waiting, symptom, trip), routes_explain(waiting, symptom, trip), symptom};
    if (is_repaired)
        failure.warning.advice =
            "The generated fix may have run before the export. If it has not, list the setup scripts as file "
            "arguments before the export, and the fix after it.";
    else if (symptom == Symptom::ended)
        failure.warning.advice =
            "Export the queue with newest_enqueue_time, to see whether dialogs are still being rejected.";
    auto const record = [&](Key const& key) {
        if (is_set_aside) {
            queues.set_aside.emplace(key, waiting.message.sent_by);
            return;
        }
        auto const [known, is_new] = queues.failures.try_emplace({key, waiting.message.sent_by}, failure);
        if (!is_new && is_weaker_evidence(known->second, failure)) known->second = failure;
    };
    // A known cause, such as a missing master key, says nothing about the same service in another database.
    bool const has_known_cause =
        is_explained_by(symptom, trip) || assess(estate_, waiting, trip, first_message_checks).has_error();
    // A status that is not recognized, such as one in another language, may report a failed connection too.
    bool const may_be_connection =
        symptom == Symptom::failed_connection || (symptom == Symptom::other_failure && !has_known_cause &&
                                                  known_status(*waiting.transmission_status) == nullptr);
    auto const& service = waiting.message.to_service_name.text();
    for (auto const& hop : trip.outward().hops) {
        if (hop.previous) continue;
        std::vector<Sender> senders = {waiting.message.origin_database.value_or(hop.database)};
        if (waiting.from_service && !has_known_cause) senders.emplace_back(*waiting.from_service);
        for (auto const& sender : senders) {
            record({next_of(hop), sender, service, identifier_at(trip.outward(), hop)});
            record({next_of(hop), sender, service, every_identifier});
        }
        if (hop.link && may_be_connection && !failure.is_explained) record({next_of(hop), {}, "", ""});
    }
}

Diagnostic QueueEvidence::warning_about(Conversation const& waiting, Symptom symptom,
                                        RoundTrip const& trip) const {
    if (symptom == Symptom::backlog) return unexplained_backlog(estate_, waiting);
    auto const status = waiting.transmission_status.value_or("");
    auto const meaning = is_blank_status(status)
                             ? StatusMeaning{"They have no status, and may be slow or stuck.",
                                             "Export the queue again in a few minutes, with enqueue_time, to "
                                             "see whether they leave."}
                             : explain_status(status);
    auto const& origin = waiting.message.origin_database;
    auto const subject =
        origin ? "Other messages from " + *origin
               : fmt::format("Incoming messages for '{}'", waiting.message.to_service_name.text());
    return {
        .kind = Kind::reported_by_the_server,
        .severity = Severity::warning,
        .server = estate_.server(waiting.server).name,
        .database = origin.value_or(""),
        .message = fmt::format("{} are waiting. {}{}", subject, meaning.sentence, destination_sentence(trip)),
        .advice = routes_explain(waiting, symptom, trip) ? "" : meaning.advice,
        .place = waiting.place,
        .notes = {backlog_sentence(estate_, waiting)}};
}

}  // namespace ssbroute::diagnosis
