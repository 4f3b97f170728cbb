// Implements "Locating the destination service". That section is prose, and the rule numbers are ours.
// LOCATE-4 comes from item 3 of "Routing process description".
#include "routing/locating_the_destination_service.hpp"

#include "routing/enabled_databases.hpp"

namespace ssbroute::routing {
namespace {

// LOCATE-1. If the conversation or the chosen route specifies a broker identifier, the message is delivered
// to the database with that identifier, provided that it has the service.
//
// If not, LOCATE-4 follows: LOCATE-2 and LOCATE-3 are for the case without identifier only.
// "Provided that it has the service" is our addition to Microsoft's text (C-26).
Database const* locate_1(Decision const& decision, BrokerIdentifier const& identifier) {
    auto const* identified = database_with_identifier(decision, identifier);
    if (identified == nullptr) {
        decision.observer.handed_on(
            {Rule::locate_1, Reason{"no database of the instance has the identifier"}});
        return nullptr;
    }
    bool const deliver =
        has_service(decision, *identified) || decision.arbiter.answer<IdentifiedDatabaseWithoutService>() ==
                                                  IdentifiedDatabaseWithoutService::deliver;
    if (!deliver) {
        decision.observer.handed_on({Rule::locate_1, ServiceLacking{*identified}});
        return nullptr;
    }
    decision.observer.passed({Rule::locate_1, DatabaseFound{*identified}});
    return identified;
}

// LOCATE-2. If no identifier is specified and the sending database has the service, an outgoing message is
// delivered to that database.
Database const* locate_2(Decision const& decision) {
    if (!decision.is_outgoing()) {
        decision.observer.handed_on({Rule::locate_2, Reason{"the message comes from outside"}});
        return nullptr;
    }
    Database const& origin = *decision.scenario.origin();
    if (!has_service(decision, origin)) {
        decision.observer.handed_on({Rule::locate_2, Reason{"the sending database lacks the service"}});
        return nullptr;
    }
    decision.observer.passed({Rule::locate_2, DatabaseFound{origin}});
    return &origin;
}

// LOCATE-3. If no identifier is specified and LOCATE-2 does not find the service, the message is delivered to
// any database that has it. The search order is unspecified and can differ between conversations.
Database const* locate_3(Decision const& decision) {
    auto const having_it = databases_with_service(decision);
    if (having_it.empty()) {
        decision.observer.handed_on({Rule::locate_3, Reason{"no database of the instance has the service"}});
        return nullptr;
    }
    Database const& found = *having_it[decision.arbiter.pick(Rule::locate_3, having_it.size())];
    decision.observer.passed({Rule::locate_3, DatabaseFound{found}});
    return &found;
}

}  // namespace

Database const* locate_service(Decision const& decision,
                               std::optional<BrokerIdentifier> const& route_identifier) {
    if (decision.identifier()) return locate_1(decision, *decision.identifier());
    if (route_identifier) return locate_1(decision, *route_identifier);
    if (auto const* database = locate_2(decision)) return database;
    return locate_3(decision);
}

// LOCATE-4. If the service is not found, the process can either go back and choose among the matched routes
// that are not LOCAL, or stop with the outcome of CHOOSE-5.
std::optional<Routes> locate_4(Decision const& decision, Routes matched) {
    constexpr std::size_t stop = 1;
    if (decision.arbiter.pick(Rule::locate_4, 2) == stop) {
        decision.observer.passed({Rule::locate_4, Reason{"stop"}});
        return std::nullopt;
    }
    decision.observer.passed({Rule::locate_4, Reason{"go back and choose again, without the LOCAL routes"}});
    return decision.filter(matched, [](Route const& route) { return !route.address.is_local(); });
}

}  // namespace ssbroute::routing
