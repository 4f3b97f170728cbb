#include "diagnosis/status/queue_evidence.hpp"

#include <fmt/format.h>

#include "diagnosis/backlog.hpp"
#include "diagnosis/fixes/link_rule.hpp"
#include "diagnosis/fixes/preview.hpp"
#include "diagnosis/walk/round_trip.hpp"
#include "formats/status/known_status.hpp"

namespace ssbroute::diagnosis {
namespace {

bool reports_failure(Conversation const& one) {
    return one.transmission_status && !is_blank_status(*one.transmission_status);
}

}  // namespace

QueueEvidence::QueueEvidence(Estate const& given, Estate const& current) : given_(given), current_(current) {
    for (auto const& one : given.index().conversations)
        if (one.message.origin_database && (reports_failure(one) || backlog_since(given, one)))
            queues_[{origin_of(one), one.message.to_service_name}].unexamined.push_back(&one);
}

QueueEvidence::Failure const* QueueEvidence::against(Conversation const& conversation) {
    auto const found = queues_.find({origin_of(conversation), conversation.message.to_service_name});
    if (!conversation.message.origin_database || found == queues_.end()) return nullptr;
    auto const weight = [](Failure const& one) {
        return std::pair(!one.is_explained, one.warning.kind == Kind::reported_by_the_server);
    };
    auto& worst = found->second.failure;
    for (auto const* waiting : std::exchange(found->second.unexamined, {}))
        if (auto failure = failure_of(*waiting); failure && (!worst || weight(*worst) < weight(*failure)))
            worst = std::move(failure);
    return worst ? &*worst : nullptr;
}

std::optional<QueueEvidence::Failure> QueueEvidence::failure_of(Conversation const& waiting) const {
    auto const trip = round_trip(current_, waiting);
    bool const is_fixed = !trip.is_blocked() &&
                          (uses_previewed_fix(current_, trip) || round_trip(given_, waiting).is_blocked());
    if (is_fixed) return std::nullopt;
    auto const backlog = backlog_warning(given_, waiting);
    if (!reports_failure(waiting)) return Failure{*backlog, trip.is_blocked()};
    auto const meaning = explain_status(*waiting.transmission_status);
    Diagnostic warning{.kind = Kind::reported_by_the_server,
                       .severity = Severity::warning,
                       .server = given_.server(waiting.server).name,
                       .database = *waiting.message.origin_database,
                       .message = fmt::format("Other messages from {} to this service are waiting. {}",
                                              *waiting.message.origin_database, meaning.sentence),
                       .advice = trip.is_blocked() ? "" : meaning.advice,
                       .place = waiting.place};
    if (backlog) warning.notes.push_back(backlog->message);
    return Failure{std::move(warning), trip.is_blocked()};
}

}  // namespace ssbroute::diagnosis
