#include "diagnosis/fixes/preview.hpp"

#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {
namespace {

bool uses_fix(Server const& server, Hop const& hop, ServiceName const& service) {
    auto const is_fixed = [&](auto const& fact) {
        return fact && server.fix_scripts.contains(fact->place.file);
    };
    auto const uses_fixed_table = [&](TableLookup const& lookup) {
        return is_fixed(server.facts(lookup.table).broker) ||
               (lookup.route &&
                server.fix_scripts.contains(server.place_of(lookup.table, lookup.route->name).file));
    };
    auto const& decision = hop.decision;
    bool const uses_endpoint = hop.link || hop.previous || decision.looped;
    return uses_fixed_table(decision.lookup) || (decision.looped && uses_fixed_table(*decision.looped)) ||
           is_fixed(server.facts(hop.database).broker) ||
           is_fixed(server.facts(hop.database, service).is_queue_enabled) ||
           (hop.previous && is_fixed(server.facts("msdb").broker)) ||
           (uses_endpoint && is_fixed(server.endpoint().state)) ||
           (hop.previous && hop.link && is_fixed(server.endpoint().forwarding));
}

}  // namespace

bool uses_previewed_fix(Estate const& estate, RoundTrip const& trip) {
    return any_of(trip.walks, [&](Walk const& walk) {
        return any_of(walk.hops, [&](Hop const& hop) {
            return uses_fix(estate.server(hop.server), hop, walk.message.to_service_name);
        });
    });
}

}  // namespace ssbroute::diagnosis
