// "Reply messages from a target service".
#include "support/asking.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"
#include "support/situations.hpp"

namespace ssbroute::testing {
namespace {

// Lets a database have the message's identifier, and no other; nothing if no database can.
std::optional<ScenarioParts> with_identified_database(ScenarioParts parts, Dice& dice) {
    auto const& identifier = parts.message.to_broker_instance;
    if (!identifier || !identifier->is_guid()) return std::nullopt;
    for (auto& database : parts.databases)
        if (database.service_broker_guid == identifier) database.service_broker_guid.reset();
    auto& database = parts.databases[dice.below(parts.databases.size())];
    database.service_broker_guid = identifier;
    // What was disabled with an identifier must not come to share it.
    database.broker = Broker::enabled;
    parts.database("msdb").broker = Broker::enabled;
    if (!parts.build()) return std::nullopt;
    return parts;
}

PROPERTY(OnlyAnIncomingReplyWithALocalIdentifierSkipsMatching, "REPLY-1, REPLY-2", at_least(12)) {
    auto dice = any_dice();
    auto parts = with_distinct_addresses(
        with_one_matching_route({.from = dice.percent(75) ? From::outside : From::a_database,
                                 .identifiers = dice.percent(85) ? Identifiers::given : Identifiers::none}));
    auto& message = parts.message;
    if (dice.percent(40)) place_service(dice, parts);
    message.sent_by = dice.percent(75) ? SentBy::target : SentBy::initiator;

    auto const* database = identified(parts);
    if (parts.is_outgoing() || message.sent_by != SentBy::target || database == nullptr) {
        expect_permitted(parts, passed_on(parts, parts.searched().routes.front().address));
        return;
    }
    interest.when(true);
    if (dice.percent(50)) parts.message_forwarding = MessageForwarding::disabled;
    expect_permitted(parts, offers(*database, message.to_service_name) ? Outcome(Deliver{database->name})
                                                                       : Outcome(Drop{}));
}

PROPERTY(AReplyIsDeliveredWhereItsIdentifierIsWhateverTheRoutes, "REPLY-1, LOCATE-1, LOCATE-4",
         at_least(40)) {
    auto const drawn = *scenario_parts({.from = From::outside, .identifiers = Identifiers::given});
    auto dice = any_dice();
    auto parts = with_identified_database(drawn, dice);
    if (!parts) return;
    parts->message.sent_by = SentBy::initiator;
    auto const as_initiator = whole_answer(*parts);
    parts->message.sent_by = SentBy::target;
    auto emptied = *parts;
    for (auto& database : emptied.databases) database.routes.clear();

    auto const& database = *identified(*parts);
    bool const found = offers(database, parts->message.to_service_name);
    interest.when(whole_answer(*parts) != as_initiator);
    REQUIRE_EQ(permitted(*parts), Lines{found ? line(Deliver{database.name}) : line(Drop{})});
    REQUIRE_EQ(whole_answer(*parts), whole_answer(emptied));
}

PROPERTY(AnyOtherMessageOfATargetIsRoutedLikeAnInitiators, "REPLY-2, SCOPE-1", at_least(60)) {
    auto parts = *scenario_parts({.identifiers = Identifiers::given});
    parts.message.sent_by = SentBy::target;
    bool const outgoing = parts.is_outgoing() && !may_pass_under_any_reading(parts, Rule::loop_1);
    if (!outgoing && identified(parts) != nullptr) return;
    auto by_initiator = parts;
    by_initiator.message.sent_by = SentBy::initiator;
    interest.when(first_matching_step(parts) < Rule::match_7);
    REQUIRE_EQ(whole_answer(by_initiator), whole_answer(parts));
}

PROPERTY(WithoutIdentifierNoMessageIsTakenForAReply, "REPLY-1, REPLY-2", at_least(70)) {
    auto parts = *scenario_parts({.identifiers = Identifiers::none});
    parts.addresses.clear();  // LOOP-1 could supply an identifier
    parts.message.sent_by = SentBy::target;
    auto by_initiator = parts;
    by_initiator.message.sent_by = SentBy::initiator;
    interest.when(first_matching_step(parts) < Rule::match_7);
    REQUIRE_EQ(whole_answer(by_initiator), whole_answer(parts));
}

}  // namespace
}  // namespace ssbroute::testing
