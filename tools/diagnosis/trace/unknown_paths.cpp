#include "diagnosis/trace/unknown_paths.hpp"

#include <fmt/format.h>

#include "diagnosis/checks/dialog_checks.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/walk/cannot_tell.hpp"
#include "diagnosis/walk/doubts.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

UnknownPaths::UnknownPaths(Estate const& estate, Conversation const& conversation) {
    auto const trip = round_trip(estate, conversation);
    is_blocked_ = trip.is_blocked();
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops)
            if (hop.doubt || cannot_tell_reason({estate, conversation, trip, walk, hop}))
                hops_.push_back({walk.is_return(), estate.server(hop.server).name,
                                 hop.link ? std::optional(hop.link->address) : std::nullopt});

    auto reasons = cannot_tell_reasons(estate, conversation, trip);
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops)
            if (!is_blocked_ && hop.ending == Ending::delivered)
                if (auto found =
                        use_of_master(estate.server(hop.server), estate.database({hop.server, hop.database})))
                    reasons.push_back(std::move(*found));
    Gap gap;
    if (!reasons.empty())
        gap = {reasons.front().message, reasons.front().advice};
    else if (auto const doubt = doubt_on_path(trip))
        gap = gap_of(estate, *doubt);
    else if (!is_blocked_ && !conversation.from_service &&
             user_services(estate.database({conversation.server, *conversation.message.origin_database}))
                     .size() != 1)
        gap = {"The sending service was not given.", "Export the queue with from_service_name."};
    else
        return;
    bool const is_elsewhere =
        !reasons.empty() && reasons.front().server != estate.server(conversation.server).name;
    reason_ = fmt::format("{}{}: {}{}{}",
                          is_blocked_ ? "one path is blocked, but cannot tell about another" : "cannot tell",
                          is_elsewhere ? " on " + reasons.front().server : "", gap.sentence,
                          gap.advice.empty() ? "" : " ", gap.advice);
}

bool UnknownPaths::UnknownHop::is_on(delivery::Leg const& leg) const {
    if (address)
        return any_of(leg.hops, [&](delivery::Observation const& one) {
            return one.instance == server && Address(one.object) == *address;
        });
    return !leg.hops.empty() && leg.hops.back().instance == server &&
           leg.hops.back().kind != delivery::ObservationKind::unreachable;
}

bool UnknownPaths::remove_from(std::vector<delivery::RouteTrace>& traces) const {
    if (reason_.empty()) return true;
    std::erase_if(traces, [&](delivery::RouteTrace const& trace) {
        return any_of(hops_, [&](UnknownHop const& hop) {
            return hop.is_return ? hop.is_on(trace.acknowledgement) || hop.is_on(trace.reply)
                                 : hop.is_on(trace.message);
        });
    });
    return is_blocked_ && any_of(traces, [](delivery::RouteTrace const& trace) { return !trace.arrives(); });
}

}  // namespace ssbroute::diagnosis
