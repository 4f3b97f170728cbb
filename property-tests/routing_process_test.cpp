// "Routing process": which table is searched, and what of it is alive.
#include <algorithm>

#include "model/ascii.hpp"
#include "support/asking.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"
#include "support/situations.hpp"

namespace ssbroute::testing {
namespace {

// Puts other routes into every table but that of the database `kept`.
void redraw_other_tables(Dice& dice, ScenarioParts& parts, std::string const& kept) {
    for (auto& database : parts.databases)
        if (database.name != kept) database.routes = draw_database(dice, "", parts.message).routes;
    if (!parts.now) clear_lifetimes(parts);
}

// Whether the answer would be another if the other tables were looked at.
bool other_tables_would_differ(ScenarioParts parts, std::string const& searched) {
    auto const answer = whole_answer(parts);
    for (auto const& database : ScenarioParts(parts).databases) {
        if (database.name == searched) continue;
        parts.searched().routes = database.routes;
        if (whole_answer(parts) != answer) return true;
    }
    return false;
}

PROPERTY(AnOutgoingMessageUsesItsDatabasesTableAndAnIncomingOneUsesMsdbs, "SCOPE-1, SCOPE-2", at_least(90)) {
    auto parts = with_one_matching_route();
    auto const routes = parts.searched().routes;
    for (auto& database : parts.databases) database.routes = routes;
    parts = with_distinct_addresses(parts);
    auto const& origin = parts.message.origin_database;
    interest.when(true);
    if (origin)
        expect_permitted(parts, Send{parts.database(*origin).routes.front().address});
    else
        expect_permitted(parts, Forward{parts.database("msdb").routes.front().address});
}

PROPERTY(AnOutgoingMessageLooksAtNoOtherTable, "SCOPE-1, LOOP-1", at_least(55)) {
    auto const parts = *scenario_parts({.from = From::a_database});
    auto dice = any_dice();
    auto changed = parts;
    redraw_other_tables(dice, changed, *parts.message.origin_database);
    if (may_pass_under_any_reading(parts, Rule::loop_1)) return;
    interest.when(other_tables_would_differ(changed, *parts.message.origin_database));
    REQUIRE_EQ(whole_answer(changed), whole_answer(parts));
}

PROPERTY(AnIncomingMessageLooksAtMsdbOnly, "SCOPE-2", at_least(55)) {
    auto const parts = *scenario_parts({.from = From::outside});
    auto dice = any_dice();
    auto changed = parts;
    redraw_other_tables(dice, changed, "msdb");
    interest.when(other_tables_would_differ(changed, "msdb"));
    REQUIRE_EQ(whole_answer(changed), whole_answer(parts));
}

PROPERTY(AMessageThatComesBackLooksAtItsOwnTableAndAtMsdbOnly, "SCOPE-1, SCOPE-2, LOOP-1", at_least(14)) {
    auto parts = *scenario_parts({.from = From::a_database});
    auto dice = any_dice();
    point_to_itself(dice, parts);
    auto changed = parts;
    redraw_other_tables(dice, changed, *parts.message.origin_database);
    changed.database("msdb").routes = parts.database("msdb").routes;
    interest.when(may_pass(parts, Rule::loop_1));
    REQUIRE_EQ(whole_answer(changed), whole_answer(parts));
}

PROPERTY(MatchingIsTheSameForOutgoingAndIncomingMessages, "SCOPE-3", at_least(50)) {
    auto incoming = *scenario_parts({.from = From::outside});
    incoming.message.sent_by = SentBy::initiator;  // replies are not matched
    incoming.database("msdb").broker = Broker::enabled;
    incoming.database("A").broker = Broker::enabled;
    auto outgoing = incoming;
    outgoing.message.origin_database = std::string("A");
    outgoing.database("A").routes = incoming.database("msdb").routes;
    if (!incoming.build() || !outgoing.build()) return;  // enabled databases may now share an identifier
    interest.when(first_matching_step(incoming) < Rule::match_6);
    REQUIRE_EQ(first_matches(outgoing), first_matches(incoming));
}

PROPERTY(AnIncomingMessageIsForwardedWhereAnOutgoingOneIsSent, "SCOPE-3", at_least(50)) {
    auto const incoming = with_distinct_addresses(reaching_matching({.from = From::outside}));
    auto outgoing = incoming;
    outgoing.message.origin_database = std::string("Sender");
    outgoing.searched().routes = incoming.searched().routes;
    outgoing.database("msdb").routes.clear();
    if (first_matching_step(outgoing) == Rule::match_6) return;  // Locating does depend on the direction.
    Lines expected;
    for (auto const& way : ways(outgoing)) {
        auto const* send = std::get_if<Send>(&way.outcome);
        interest.when(send != nullptr);
        expected = joined(expected, {line(send != nullptr ? Forward{send->address} : way.outcome)});
    }
    expect_permitted(incoming, expected);
}

PROPERTY(ExactlyTheRoutesWhoseLifetimeHasNotPassedAreUsed, "EXPIRY-1", at_least(45)) {
    auto parts = with_distinct_addresses(with_matching_routes());
    auto dice = any_dice();
    std::vector<std::optional<UtcTime>> const lifetimes = {std::nullopt,
                                                           seconds_after_noon(-86400),
                                                           seconds_after_noon(-1),
                                                           *UtcTime::parse("2026-01-01T11:59:59.999Z"),
                                                           *UtcTime::parse("2026-01-01T12:00:00.001Z"),
                                                           seconds_after_noon(86400)};
    // An expired route has no effect on a live one that is identical to it.
    add_route(parts.searched(), parts.searched().routes.back());
    for (auto& route : parts.searched().routes) route.lifetime = lifetimes[dice.below(lifetimes.size())];
    auto const is_live = [](Route const& route) { return !route.lifetime || noon() < *route.lifetime; };
    auto const expected = passed_on_by(parts, is_live);
    if (expected.empty()) return;
    interest.when(expected != passed_on_by(parts, [](Route const& /*route*/) { return true; }));
    expect_permitted(parts, expected);
}

PROPERTY(ARouteThatHasNotExpiredIsAsIfItHadNoLifetime, "EXPIRY-1", at_least(20)) {
    auto parts = *scenario_parts();
    auto dice = any_dice();
    parts.now = noon();
    for (auto& route : parts.searched().routes)
        if (dice.percent(60)) route.lifetime = seconds_after_noon(1 + static_cast<int>(dice.below(2)));
    auto without_lifetime = parts;
    auto removed = parts;
    for (auto& database : without_lifetime.databases)
        for (auto& route : database.routes)
            if (route.lifetime > parts.now) route.lifetime.reset();
    for (auto& database : removed.databases)
        std::erase_if(database.routes, [&](Route const& route) { return route.lifetime > parts.now; });
    interest.when(permitted(removed) != permitted(parts));
    REQUIRE_EQ(spelled_answer(without_lifetime), spelled_answer(parts));
}

PROPERTY(AllButTheMomentOfExpiryIsOneMoment, "EXPIRY-1, expiry-instant", at_least(20)) {
    auto parts = *scenario_parts();
    auto dice = any_dice();
    let_routes_meet(dice, parts);
    parts.now = noon();
    for (auto& route : parts.searched().routes)
        if (dice.percent(50)) route.lifetime = noon();

    auto earlier = parts;
    auto later = parts;
    for (std::size_t i = 0; i < parts.databases.size(); ++i)
        for (std::size_t j = 0; j < parts.databases[i].routes.size(); ++j) {
            if (parts.databases[i].routes[j].lifetime != noon()) continue;
            earlier.databases[i].routes[j].lifetime = seconds_after_noon(-1);
            later.databases[i].routes[j].lifetime = seconds_after_noon(1);
        }
    interest.when(permitted(earlier) != permitted(later));
    REQUIRE_EQ(permitted(parts, with_reading(ExpiryInstant::expired)), permitted(earlier));
    REQUIRE_EQ(permitted(parts, with_reading(ExpiryInstant::live)), permitted(later));
}

PROPERTY(AnOldConversationKeepsItsRoutesOnlyIfThatIsHowItIsRead,
         "EXPIRY-1, expired-route-existing-conversation", at_least(9)) {
    auto parts = *scenario_parts();
    auto dice = any_dice();
    let_routes_meet(dice, parts);
    parts.now = noon();
    parts.message.conversation_begun_at = seconds_after_noon(-2);
    for (auto& route : parts.searched().routes)
        if (dice.percent(60)) route.lifetime = seconds_after_noon(-1 - static_cast<int>(dice.below(3)));

    auto const begun_at = *parts.message.conversation_begun_at;
    auto ignored = parts;
    auto kept = parts;
    for (auto& database : ignored.databases)
        std::erase_if(database.routes,
                      [&](Route const& route) { return route.lifetime && *route.lifetime <= noon(); });
    for (auto& database : kept.databases) {
        std::erase_if(database.routes,
                      [&](Route const& route) { return route.lifetime && *route.lifetime <= begun_at; });
        for (auto& route : database.routes) route.lifetime.reset();
    }
    using Existing = ExpiredRouteExistingConversation;
    interest.when(permitted(ignored) != permitted(kept));
    REQUIRE_EQ(permitted(parts, with_reading(Existing::ignored)), permitted(ignored));
    REQUIRE_EQ(permitted(parts, with_reading(Existing::kept)), permitted(kept));

    // For a route that expired just as the conversation began, expiry-instant decides.
    auto also_live = with_reading(Existing::kept);
    also_live.prefer(Reading::expiry_instant, static_cast<AnswerNumber>(ExpiryInstant::live));
    auto begun_earlier = parts;
    begun_earlier.message.conversation_begun_at = UtcTime::parse("2026-01-01T11:59:57.5Z");
    REQUIRE_EQ(permitted(parts, also_live), permitted(begun_earlier, with_reading(Existing::kept)));
}

PROPERTY(ARouteForAnotherServiceIsAsIfItWereNotThere, "MATCH-1, MATCH-2, MATCH-3, NAME-1", at_least(15)) {
    auto const parts = *scenario_parts();
    auto removed = parts;
    for (auto& database : removed.databases) {
        auto const count = std::erase_if(database.routes, [&](Route const& route) {
            return route.remote_service_name && *route.remote_service_name != parts.message.to_service_name &&
                   route.remote_service_name->text() != dynamic_routing_service;
        });
        interest.when(count > 0 && database.name == parts.searched().name);
    }
    REQUIRE_EQ(whole_answer(removed), whole_answer(parts));
}

std::string in_other_case(std::string_view text) {
    auto lower = ascii::lower(text);
    if (lower != text) return lower;
    std::string upper(text);
    std::transform(upper.begin(), upper.end(), upper.begin(),
                   [](char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; });
    return upper;
}

PROPERTY(OnlyTheSameBytesNameTheSameService, "NAME-1", at_least(40)) {
    auto parts = with_distinct_addresses(reaching_matching({.identifiers = Identifiers::none}));
    auto dice = any_dice();
    auto const& target = parts.message.to_service_name;
    if (target.text() == dynamic_routing_service) return;
    auto const name = dice.percent(25) ? target : ServiceName(near_miss(dice, target.text()));
    bool const is_same = name.text() == target.text();
    interest.when(!is_same);
    Address const address("TCP://host:4022");
    auto& routes = parts.searched().routes;

    routes = {{"ForTheName", name, {}, {}, address, {}}};
    expect_permitted(parts, is_same ? passed_on(parts, address) : Delay{});

    routes = {{"Dynamic", ServiceName(dynamic_routing_service), {}, {}, address, {}}};
    parts.pending_route_requests = {name};
    expect_permitted(parts, Delay{is_same ? RouteRequest::none : RouteRequest::made});

    routes = {{"Local", {}, {}, {}, Address("LOCAL"), {}}};
    remove_service(parts);
    parts.searched().services.push_back(name);
    expect_permitted(parts, is_same ? Deliver{parts.searched().name} : undeliverable(parts));
}

PROPERTY(CaseOfServiceNamesMatters, "NAME-1, MATCH-1, MATCH-2, MATCH-3, LOCATE-2, LOCATE-3", at_least(35)) {
    auto const parts = *scenario_parts();
    auto route = *routes(parts.message);
    auto const& target = parts.message.to_service_name;
    ServiceName const other(in_other_case(target.text()));
    if (other == target || other.text() == dynamic_routing_service) return;

    route.lifetime.reset();
    auto with_target = parts;
    auto with_other = parts;
    route.remote_service_name = target;
    add_route(with_target.searched(), route);
    route.remote_service_name = other;
    add_route(with_other.searched(), route);
    for (auto& database : with_target.databases) database.services.push_back(target);
    for (auto& database : with_other.databases) database.services.push_back(other);
    interest.when(whole_answer(with_target) != whole_answer(parts));
    REQUIRE_EQ(whole_answer(with_other), whole_answer(parts));
}

}  // namespace
}  // namespace ssbroute::testing
