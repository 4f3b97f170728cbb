// "A disabled broker".
#include "support/asking.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"
#include "support/situations.hpp"

namespace ssbroute::testing {
namespace {

PROPERTY(OnlyAnEnabledDatabaseHasItsServicesAndItsIdentifier, "ENABLED-1", at_least(45)) {
    auto parts = with_one_matching_route();
    auto dice = any_dice();
    parts.searched().routes.front().address = Address("LOCAL");
    auto const home = place_service(dice, parts);
    // A restored copy has the same services and identifier. Its name sorts first or last.
    auto copy = parts.database(home);
    copy.name = dice.percent(50) ? "0" : "z";
    copy.broker = Broker::disabled;
    parts.databases.push_back(copy);
    shuffle(dice, parts.databases);
    expect_permitted(parts, Deliver{home});

    if (home == parts.searched().name) return;
    interest.when(true);
    parts.database(home).broker = Broker::disabled;
    expect_permitted(parts, undeliverable(parts));
}

PROPERTY(OnlyADisabledSenderDelaysAndOnlyADisabledMsdbDrops, "ENABLED-2, ENABLED-3", at_least(30)) {
    auto parts = with_distinct_addresses(with_one_matching_route());
    auto dice = any_dice();
    for (auto& database : parts.databases)
        if (dice.percent(50)) database.broker = Broker::disabled;
    if (parts.searched().broker == Broker::enabled) {
        expect_permitted(parts, passed_on(parts, parts.searched().routes.front().address));
        return;
    }
    interest.when(true);
    expect_permitted(parts, parts.is_outgoing() ? Outcome(Delay{}) : Outcome(Drop{}));
}

PROPERTY(AnIncomingMessageIsDroppedWhileMsdbIsDisabledWhateverElse, "ENABLED-3", at_least(75)) {
    auto parts = *scenario_parts({.from = From::outside});
    auto const enabled = parts;
    parts.database("msdb").broker = Broker::disabled;
    interest.when(whole_answer(enabled) != whole_answer(parts));
    REQUIRE_EQ(whole_answer(parts), Lines{line(Drop{})});
}

PROPERTY(ADisabledMsdbDropsRepliesToo, "ENABLED-3, REPLY-1", at_least(45)) {
    auto parts = with_one_matching_route({.from = From::outside, .identifiers = Identifiers::given});
    auto dice = any_dice();
    interest.when(place_service(dice, parts) != "msdb");
    parts.message.sent_by = SentBy::target;
    parts.database("msdb").broker = Broker::disabled;
    expect_permitted(parts, Drop{});
}

PROPERTY(ADisabledBrokerIsAsIfItsServicesAndItsIdentifierWereGone,
         "ENABLED-1, REPLY-1, MATCH-6, CHOOSE-2, LOCATE-1, LOCATE-3", at_least(11)) {
    auto parts = *scenario_parts();
    auto dice = any_dice();
    if (dice.percent(70)) let_services_be_found(dice, parts, 50);
    auto const enabled = parts;
    for (auto& database : parts.databases)
        if (database.name != parts.searched().name && dice.percent(60)) database.broker = Broker::disabled;
    auto emptied = parts;
    for (auto& database : emptied.databases) {
        if (database.broker == Broker::enabled) continue;
        database.services.clear();
        database.service_broker_guid.reset();
    }
    interest.when(whole_answer(enabled) != whole_answer(parts));
    REQUIRE_EQ(spelled_answer(emptied), spelled_answer(parts));
}

PROPERTY(ADisabledBrokerWithoutServicesAndIdentifierMayAsWellBeEnabled, "ENABLED-1", at_least(75)) {
    auto disabled = *scenario_parts();
    for (auto& database : disabled.databases) {
        if (database.name == disabled.searched().name || database.name == "msdb") continue;
        database.services.clear();
        database.service_broker_guid.reset();
        database.broker = Broker::disabled;
    }
    auto enabled = disabled;
    for (auto& database : enabled.databases)
        if (database.name != disabled.searched().name && database.name != "msdb")
            database.broker = Broker::enabled;
    interest.when(first_matching_step(disabled).has_value());
    REQUIRE_EQ(spelled_answer(enabled), spelled_answer(disabled));
}

PROPERTY(AnOutgoingMessageOfADisabledDatabaseIsDelayedWhateverElse, "ENABLED-2", at_least(65)) {
    auto parts = *scenario_parts({.from = From::a_database});
    auto const enabled = parts;
    parts.searched().broker = Broker::disabled;
    interest.when(whole_answer(enabled) != whole_answer(parts));
    REQUIRE_EQ(whole_answer(parts), Lines{line(Delay{})});
}

PROPERTY(ADisabledMsdbIsNoHindranceToOutgoingMessages, "ENABLED-3, ENABLED-2", at_least(55)) {
    auto parts = *scenario_parts({.from = From::a_database});
    auto& msdb = parts.database("msdb");
    msdb.services.clear();
    msdb.service_broker_guid.reset();
    msdb.broker = Broker::enabled;
    if (parts.message.origin_database == "msdb" || may_pass_under_any_reading(parts, Rule::loop_1)) return;
    auto disabled = parts;
    disabled.database("msdb").broker = Broker::disabled;
    interest.when(first_matching_step(parts) < Rule::match_7);
    REQUIRE_EQ(whole_answer(disabled), whole_answer(parts));
}

}  // namespace
}  // namespace ssbroute::testing
