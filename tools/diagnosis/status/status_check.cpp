#include "diagnosis/status/status_check.hpp"

#include <string>
#include <utility>

#include "diagnosis/lookup.hpp"
#include "diagnosis/status/waiting.hpp"
#include "diagnosis/walk/export_time.hpp"
#include "diagnosis/walk/first_outcomes.hpp"
#include "diagnosis/walk/round_trip.hpp"
#include "formats/status/known_status.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr int disabled_sender_status = 9791;
constexpr int missing_binding_status = 9727;

// A failed connection needs the key in master instead.
bool reports_master_key(std::string const& text) {
    return security_fault(text) == SecurityFault::master_key && status_kind(text) == StatusKind::other;
}

// A server reports only its own faults. The numbers are those of sys.messages.
bool is_named_by_status(Estate const& estate, Conversation const& waiting, Diagnostic const& fault) {
    auto const& server = estate.server(waiting.server);
    if (fault.server != server.name || symptom_of(estate, waiting) == Symptom::none) return false;
    auto const text = waiting.transmission_status.value_or("");
    auto const status = known_status(text) != nullptr ? *known_status(text) : KnownStatus{};
    int const number = status.number.value_or(0);
    int const inner = inner_error(text) != nullptr ? inner_error(text)->number.value_or(0) : 0;
    bool const is_unavailable_target =
        number == 28012 &&
        is_one_of(Site{waiting.server, fault.database}, estate.sites_with(waiting.message.to_service_name));
    switch (fault.kind) {
        case Kind::master_key_missing:
        case Kind::master_key_not_openable: return reports_master_key(text);
        case Kind::remote_service_binding_missing: return number == missing_binding_status;
        case Kind::cross_database_not_trusted: return inner == 916;
        case Kind::invalid_database_owner: return inner == 15517 || inner == 33009;
        case Kind::endpoint_missing:
        case Kind::endpoint_stopped: return number == 9666 || number == 9748;
        case Kind::queue_disabled:  // only the target's is an error
            return fault.severity == Severity::error && status.goes_with == GoesWith::local &&
                   status.kind != StatusKind::temporary;
        case Kind::broker_disabled: return is_unavailable_target;
        case Kind::database_unavailable:
            return is_unavailable_target ||
                   (number == 28075 && fault.database == waiting.message.origin_database) ||
                   ((number == 9788 || number == 9790) && fault.database == "msdb");
        default: return false;
    }
}

bool has_known_cause(WaitingMessage const& waiting) {
    return waiting.trip.is_blocked() ||
           any_of(waiting.problems, [](Diagnostic const& one) { return one.severity == Severity::error; });
}

bool is_explained(WaitingMessage const& waiting, StatusComparison const& status) {
    if (is_blank_status(waiting.status())) return has_known_cause(waiting);
    if (status.agreement != Agreement::disagrees && any_of(waiting.problems, [&](Diagnostic const& one) {
            return one.severity == Severity::error &&
                   is_named_by_status(waiting.estate, waiting.conversation, one);
        }))
        return true;
    return status.agreement == Agreement::agrees &&
           (waiting.trip.outward().hops.front().ending == Ending::not_routed ||
            (status.number == unreachable_broker_status && has_known_cause(waiting)));
}

// The usual advice lists suspects, which only distracts from a fault that was found.
std::string status_advice(WaitingMessage const& waiting, Symptom symptom, std::string usual) {
    auto const& trip = waiting.trip;
    if (!is_blank_status(waiting.status()))
        return can_be_released(symptom) && trip.is_blocked_at_sender() ? std::string() : std::move(usual);
    if (trip.walks.size() == 1 || waiting.has_doubts) return usual;
    if (!waiting.problems.empty()) return "";
    return "The routes work in both directions. If it keeps waiting, check the SEND permission on "
           "the target service, the certificates and the firewalls.";
}

// Such messages have arrived, and were held back by a queue that has been enabled since.
bool awaits_enabled_queue(WaitingMessage const& waiting, StatusComparison const& status) {
    auto const* known = known_status(waiting.status());
    return !waiting.conversation.message.origin_database && known != nullptr &&
           known->goes_with == GoesWith::local && status.agreement == Agreement::agrees &&
           any_of(waiting.trip.outward().hops, [&](Hop const& hop) {
               auto const& service = waiting.conversation.message.to_service_name;
               return is_known_to_be(
                   waiting.estate.server(hop.server).facts(hop.database, service).is_queue_enabled, true);
           });
}

void report_meaning(WaitingMessage const& waiting, Waiting const& row, StatusComparison const& status,
                    Diagnostic& found) {
    auto const text = waiting.status();
    auto meaning = explain_status(text);
    found.kind = Kind::reported_by_the_server;
    found.message = std::move(meaning.sentence);
    found.advice = status_advice(waiting, row.symptom, std::move(meaning.advice));
    if (row.symptom == Symptom::unknown || row.symptom == Symptom::backlog) return;
    found.severity = Severity::error;
    if (!can_be_released(row.symptom)) return;
    found.message += destination_sentence(waiting.trip);
    // The status was written before the fixes, so it may no longer apply.
    if (waiting.predates_fix) found.severity = Severity::warning;
    if (status_kind(text) == StatusKind::temporary) {
        if (row.state == Waiting::State::backlog)
            found.advice =
                "This status should pass within minutes. If a new export still shows it, read the error log.";
    } else if (awaits_enabled_queue(waiting, status)) {
        found.severity = Severity::warning;
        found.advice =
            "The messages have reached this database, and the service's queue is enabled. If they are "
            "still here after a few minutes, read the error log.";
    }
}

StatusCheck check_against_routes(WaitingMessage const& waiting, Waiting const& row) {
    auto const& conversation = waiting.conversation;
    auto const text = waiting.status();
    auto const status = compare_status(text, waiting.outcomes);
    bool const is_outdated = status.agreement == Agreement::disagrees &&
                             waiting.trip.outward().hops.front().ending != Ending::undecided;
    bool const is_old_connection = waiting.predates_fix && row.symptom == Symptom::failed_connection;
    if (waiting.predates_fix && !is_old_connection && (is_outdated || is_blank_status(text))) return {};
    auto const& server = waiting.estate.server(conversation.server);
    auto const origin = conversation.message.origin_database.value_or("");
    bool const is_normal = row.symptom == Symptom::none ||
                           (status.number == disabled_sender_status && server.is_standby(origin));
    auto const comparison = conversation.transmission_status ? std::optional(status) : std::nullopt;
    if (is_normal || is_explained(waiting, status)) return {comparison};
    Diagnostic found{.kind = Kind::status_disagrees,
                     .server = server.name,
                     .database = origin,
                     .message = status.sentence,
                     .place = conversation.place};
    if (is_old_connection) {
        found.kind = Kind::reported_by_the_server;
        found.message =
            "The connection error of these messages predates the script, which changes the address or "
            "repairs an endpoint. Only a later export can show whether they leave.";
        return {std::nullopt, std::move(found)};
    }
    if (!is_outdated) report_meaning(waiting, row, status, found);
    return {comparison, std::move(found)};
}

}  // namespace

void confirm_by_status(Estate const& estate, Conversation const& waiting, Diagnostic& fault) {
    if (!is_named_by_status(estate, waiting, fault)) return;
    fault.severity = Severity::error;
    fault.add_kept_note(explain_status(waiting.transmission_status.value_or("")).sentence);
}

bool is_known_to_be_encrypted(Conversation const& conversation) {
    auto const text = conversation.transmission_status.value_or("");
    auto const* status = known_status(text);
    return conversation.dialog.is_encrypted.value_or(
        reports_master_key(text) || (status != nullptr && status->number == missing_binding_status));
}

StatusCheck check_status(WaitingMessage const& waiting) {
    auto const& conversation = waiting.conversation;
    auto const row = waiting_of(waiting.estate, conversation).value_or(Waiting());
    auto const earlier = estate_at_export(waiting.estate, conversation);
    if (!earlier) return check_against_routes(waiting, row);
    auto const outcomes = first_outcomes(
        *Scenario::create(earlier->targets(conversation.server), conversation.message, earlier->now()),
        earlier->profile());
    if (!outcomes) return check_against_routes(waiting, row);
    return check_against_routes({*earlier, conversation, round_trip(*earlier, conversation), *outcomes,
                                 waiting.problems, waiting.predates_fix, waiting.has_doubts},
                                row);
}

}  // namespace ssbroute::diagnosis
