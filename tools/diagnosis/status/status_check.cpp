#include "diagnosis/status/status_check.hpp"

#include <string>
#include <utility>

#include "diagnosis/lookup.hpp"
#include "diagnosis/walk/cannot_tell.hpp"
#include "formats/status/known_status.hpp"

namespace ssbroute::diagnosis {
namespace {

// The sender gets this status whatever keeps the destination from accepting the message.
constexpr int unreachable_status = 9753;

bool has_known_cause(WaitingMessage const& waiting) {
    return waiting.trip.is_blocked() ||
           any_of(waiting.problems, [](Diagnostic const& one) { return one.severity == Severity::error; });
}

bool is_explained(WaitingMessage const& waiting, StatusComparison const& status) {
    if (is_blank_status(*waiting.conversation.transmission_status)) return has_known_cause(waiting);
    return status.agreement == Agreement::agrees &&
           (waiting.trip.outward().hops.front().ending == Ending::not_routed ||
            (status.number == unreachable_status && has_known_cause(waiting)));
}

// The usual advice lists suspects, which only distracts from a fault that was found. A connection that fails
// before the message reaches that fault is a problem of its own.
std::string status_advice(WaitingMessage const& waiting, std::string usual) {
    auto const& trip = waiting.trip;
    if (!is_blank_status(*waiting.conversation.transmission_status)) {
        bool const cannot_connect =
            any_of(trip.outward().hops, [](Hop const& hop) { return !hop.previous && hop.is_blocked(); });
        return cannot_connect ? std::string() : std::move(usual);
    }
    if (trip.walks.size() == 1 || !cannot_tell_reasons(waiting.estate, waiting.conversation, trip).empty())
        return usual;
    if (!waiting.problems.empty()) return "";
    return "The routes work in both directions. If it keeps waiting, check the SEND permission on "
           "the target service, the certificates and the firewalls.";
}

}  // namespace

StatusCheck check_status(WaitingMessage const& waiting) {
    auto const& conversation = waiting.conversation;
    auto const& text = *conversation.transmission_status;
    bool const is_blank = is_blank_status(text);
    auto const status = compare_status(text, waiting.outcomes);
    bool const is_outdated = status.agreement == Agreement::disagrees &&
                             waiting.trip.outward().hops.front().ending != Ending::undecided;
    if (waiting.predates_fix && (is_outdated || is_blank)) return {};
    if (is_explained(waiting, status)) return {status};
    Diagnostic found{.kind = Kind::status_disagrees,
                     .server = waiting.estate.server(conversation.server).name,
                     .database = conversation.message.origin_database.value_or(""),
                     .message = status.sentence,
                     .place = conversation.place};
    if (!is_outdated) {
        auto meaning = explain_status(text);
        found.kind = Kind::reported_by_the_server;
        found.message = std::move(meaning.sentence);
        found.advice = status_advice(waiting, std::move(meaning.advice));
        // The status was written before the fixes, so it may no longer apply.
        if (!is_blank) found.severity = waiting.predates_fix ? Severity::warning : Severity::error;
    }
    return {status, std::move(found)};
}

}  // namespace ssbroute::diagnosis
