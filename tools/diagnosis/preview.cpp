#include "diagnosis/preview.hpp"

#include <set>

#include "diagnosis/checks/dialog_checks.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/status/waiting.hpp"
#include "diagnosis/walk/export_time.hpp"

namespace ssbroute::diagnosis {
namespace {

// The addresses to which the sending server connects.
struct SenderConnections {
    explicit SenderConnections(RoundTrip const& trip) {
        for (auto const& hop : trip.outward().hops) {
            auto const& looped = hop.decision.looped;
            if (hop.previous || (!hop.link && !looped)) continue;
            auto const& address = hop.link ? hop.link->address : looped->route->address;
            all.insert(address);
            if (hop.ending == Ending::bad_address || hop.ending == Ending::wrong_port ||
                hop.ending == Ending::no_endpoint_here || hop.ending == Ending::no_endpoint_there)
                broken.insert(address);
        }
    }

    std::set<Address> all;
    std::set<Address> broken;
};

// The status names no address, so any may have failed, unless the configuration shows which one did.
bool is_failed_connection_gone(SenderConnections const& before, SenderConnections const& after) {
    auto const& failed = before.broken.empty() ? before.all : before.broken;
    auto const& remaining = before.broken.empty() ? after.all : after.broken;
    return !failed.empty() && !any_of(failed, [&](Address const& one) { return remaining.contains(one); });
}

bool configuration_blocks(Estate const& estate, Conversation const& waiting) {
    auto const trip = trip_at_export(estate, waiting);
    return trip.is_blocked() || any_of(check_dialog(estate, waiting, trip),
                                       [](Diagnostic const& one) { return one.severity == Severity::error; });
}

}  // namespace

bool status_predates_script(Estate const& estate, Conversation const& waiting) {
    auto const* baseline = estate.baseline();
    if (baseline == nullptr || !waiting.is_waiting()) return false;
    if (symptom_of(estate, waiting) == Symptom::failed_connection)
        return is_failed_connection_gone(SenderConnections(trip_at_export(*baseline, waiting)),
                                         SenderConnections(trip_at_export(estate, waiting)));
    return configuration_blocks(*baseline, waiting) && !configuration_blocks(estate, waiting);
}

}  // namespace ssbroute::diagnosis
