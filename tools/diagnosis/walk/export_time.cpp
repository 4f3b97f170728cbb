#include "diagnosis/walk/export_time.hpp"

#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

std::optional<UtcTime> export_time(Estate const& estate, Conversation const& conversation) {
    if (!conversation.is_waiting() || conversation.dialog.is_after_export) return std::nullopt;
    if (conversation.dialog.exported_at) return conversation.dialog.exported_at;
    return estate.server(conversation.server).background.facts.exported_at;
}

std::optional<Estate> estate_at_export(Estate const& estate, Conversation const& conversation) {
    auto const exported_at = export_time(estate, conversation);
    if (!exported_at || estate.index().last_expiry < exported_at) return std::nullopt;
    return estate.at(*exported_at);
}

RoundTrip trip_at_export(Estate const& estate, Conversation const& conversation) {
    return round_trip(estate_at_export(estate, conversation).value_or(estate), conversation);
}

bool is_blocked_only_since_export(Estate const& estate, Conversation const& conversation) {
    auto const earlier = estate_at_export(estate, conversation);
    return earlier && !round_trip(*earlier, conversation).is_blocked() &&
           round_trip(estate, conversation).is_blocked();
}

}  // namespace ssbroute::diagnosis
