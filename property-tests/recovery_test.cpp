// "Over time": lost messages and acknowledgements, and failovers.
#include <vector>

#include "support/property.hpp"
#include "support/simulating.hpp"

namespace ssbroute::testing {
namespace {

// Without a return route, each acknowledgement is discarded instead of delayed.
PROPERTY(AMessageIsResentUntilADuplicateIsAcknowledged, "ACK-1, ORDER-1, DELAY-1", at_least(25)) {
    auto dice = any_dice();
    auto parts = draw_network(dice, NetworkFocus::one_target);
    auto const interval = 1 + seconds_up_to(dice, 90);
    parts.parameters.resend_after = {interval};
    parts.parameters.acknowledgements = Acknowledgements::at_once;
    set_routes(parts, {at_b, "Parts"}, {});
    Times attempts = {parts.start};
    for (auto left = 1 + dice.below(2); left > 0; --left)
        attempts.push_back(attempts.back().after_seconds(interval));
    parts.events = {{parts.start, SendMessage{"m"}},
                    {attempts.back().after_seconds(1 - interval),
                     RouteCreated{{at_b, "Parts"}, catch_all_route(address_of_a)}},
                    {attempts.back().after_seconds(2 * interval), Advance{}}};
    auto const history = drawn_from(built(parts), 1);
    interest.when(attempts.size() > 2);
    REQUIRE_EQ(times_of(history, "m", ObservationKind::send), attempts);
    REQUIRE_EQ(times_of(history, "m", ObservationKind::deliver), Times{parts.start});
    REQUIRE_EQ(times_of(history, "m", ObservationKind::send, Part::acknowledgement), Times{attempts.back()});
}

PROPERTY(ADelayedMessageSurvivesAnOutageOnlyAtItsSender, "DELAY-1", at_least(35)) {
    auto dice = any_dice();
    auto parts = draw_network(dice, NetworkFocus::one_target);
    bool const is_at_sender = dice.percent(50);
    auto const table = is_at_sender ? Endpoint{at_a, "Shop"} : Endpoint{at_b, "msdb"};
    set_routes(parts, table, {});
    auto const outage = parts.start.after_seconds(seconds_up_to(dice, 59));
    auto const timeout = parts.start.after_seconds(60);
    parts.events = {{parts.start, SendMessage{"m"}},
                    {outage, InstanceReach{table.instance, Reach::down}},
                    {outage, InstanceReach{table.instance, Reach::up}},
                    {outage, RouteCreated{table, catch_all_route(is_at_sender ? address_of_b : "LOCAL")}},
                    {timeout.after_seconds(60), Advance{}}};
    auto const history = drawn_from(built(parts), 1);
    interest.when(!is_at_sender);
    REQUIRE_EQ(times_of(history, "m", ObservationKind::deliver), is_at_sender ? Times{timeout} : Times());
}

PROPERTY(AForwarderDiscardsAnAcknowledgementAfterTheLifetime, "LOOP-2, FORWARD-2", at_least(35)) {
    auto dice = any_dice();
    auto parts = draw_network(dice, NetworkFocus::forwarding);
    parts.parameters.acknowledgements = Acknowledgements::by_event;
    set_routes(parts, {at_b, "msdb"}, {catch_all_route("LOCAL")});
    set_routes(parts, {at_b, "Parts"}, {catch_all_route(address_of_c)});
    set_routes(parts, {at_c, "msdb"}, {catch_all_route(address_of_a)});
    bool const is_late = dice.percent(50);
    parts.conversations.front().lifetime = 10 + (is_late ? -1 : 1) * seconds_up_to(dice, 3);
    auto const at = parts.start.after_seconds(10);
    parts.events = {{parts.start, SendMessage{"m"}}, {at, Acknowledge{"m"}}};
    // The target may also omit a late acknowledgement.
    History steps;
    for (auto const& history : all_histories(built(parts)).histories)
        steps.insert(steps.end(), history.begin(), history.end());
    interest.when(is_late);
    REQUIRE_EQ(times_of(steps, "m", ObservationKind::forward, Part::acknowledgement),
               is_late ? Times() : Times{at});
    REQUIRE_EQ(times_of(steps, "m", ObservationKind::discard, Part::acknowledgement),
               is_late ? Times{at} : Times());
}

PROPERTY(AfterAFailoverTheNextMessageGoesToTheNewPrincipal, "MIRROR-4", at_least(35)) {
    auto dice = any_dice();
    auto const former = dice.percent(50) ? at_c : at_b;
    bool const is_unreachable = dice.percent(50);
    auto parts = mirrored_network(dice, former);
    auto const later = parts.start.after_seconds(seconds_up_to(dice, 90));
    parts.events = {{parts.start, SendMessage{"m1"}},
                    {later, RoleChanged{former == at_b ? at_c : at_b, MirrorRole::principal}}};
    if (is_unreachable) parts.events.push_back({later, InstanceReach{former, Reach::down}});
    parts.events.push_back({later, SendMessage{"m2"}});
    auto const history = drawn_from(built(parts), 1);
    interest.when(is_unreachable);
    REQUIRE_EQ(destinations_of({history}, "m2"), Addresses{former == at_b ? address_of_c : address_of_b});
}

PROPERTY(ThePartnersAreQueriedAgainOnlyIfTheRouteIsAltered, "MIRROR-2, MIRROR-3", at_least(35)) {
    auto dice = any_dice();
    bool const is_altered = dice.percent(50);
    auto parts = mirrored_network(dice, dice.percent(50) ? at_c : at_b);
    auto const route = routes_of(*parts.instances[at_a].instance.database("Shop")).front();
    auto const later = parts.start.after_seconds(seconds_up_to(dice, 90));
    parts.events = {{parts.start, SendMessage{"m1"}}};
    if (is_altered) parts.events.push_back({later, RouteAltered{{at_a, "Shop"}, route}});
    parts.events.push_back({later, SendMessage{"m2", dice.below(2)}});
    auto const history = drawn_from(built(parts), 1);
    interest.when(is_altered);
    REQUIRE_EQ(times_of(history, "m2", ObservationKind::denies), is_altered ? Times{later} : Times());
    REQUIRE_EQ(times_of(history, "m2", ObservationKind::send), Times{later});
}

}  // namespace
}  // namespace ssbroute::testing
