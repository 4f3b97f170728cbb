#include "diagnosis/trace/unknown_paths.hpp"

#include <fmt/format.h>
#include <string_view>

#include "diagnosis/estate/doubt_advice.hpp"
#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {
namespace {

bool takes_hop(delivery::Leg const& leg, std::string const& server, Hop const& hop) {
    if (hop.link)
        return any_of(leg.hops, [&](delivery::Observation const& one) {
            return one.instance == server && Address(one.object) == hop.link->address;
        });
    return !leg.hops.empty() && leg.hops.back().instance == server &&
           leg.hops.back().kind != delivery::ObservationKind::unreachable;
}

}  // namespace

std::string why_untraceable(Estate const& estate, Conversation const& conversation,
                            Assessment const& assessment) {
    auto const text = [&](std::string_view verdict, Diagnostic const& reason) {
        bool const is_elsewhere = reason.server != estate.server(conversation.server).name;
        return fmt::format("{}{}: {}{}{}", verdict, is_elsewhere ? " on " + reason.server : "",
                           reason.message, reason.advice.empty() ? "" : " ", reason.advice);
    };
    for (auto const& one : assessment.problems)
        if (one.severity == Severity::error) return text("blocked", one);
    auto const reasons = cannot_tell_reasons(estate, assessment);
    if (assessment.trip.is_blocked()) {
        constexpr auto verdict = "one path is blocked, but cannot tell about another";
        if (!reasons.empty()) return text(verdict, reasons.front());
        auto const* doubt = assessment.trip.doubt_on_path();
        return doubt != nullptr ? text(verdict, note_about(estate, *doubt)) : "";
    }
    if (!reasons.empty()) return text("cannot tell", reasons.front());
    if (!assessment.problems.empty()) return text("cannot tell", assessment.problems.front());
    // The simulator always sends a reply.
    if (!conversation.from_service &&
        user_services(estate.database({conversation.server, *conversation.message.origin_database})).size() !=
            1)
        return "cannot tell: The sending service was not given. Export the queue with from_service_name.";
    return "";
}

bool remove_unknown_paths(Estate const& estate, RoundTrip const& trip,
                          std::vector<delivery::RouteTrace>& traces) {
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops) {
            auto const& server = estate.server(hop.server).name;
            if (!hop.doubts.empty())
                std::erase_if(traces, [&](delivery::RouteTrace const& trace) {
                    return walk.is_return() ? takes_hop(trace.acknowledgement, server, hop) ||
                                                  takes_hop(trace.reply, server, hop)
                                            : takes_hop(trace.message, server, hop);
                });
        }
    return trip.is_blocked() &&
           any_of(traces, [](delivery::RouteTrace const& trace) { return !trace.arrives(); });
}

}  // namespace ssbroute::diagnosis
