// Placeholders for broker identifiers, beside saved imports, literals and exports.
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/properties/scripts/export_testing.hpp"
#include "model/stand_in.hpp"

namespace ssbroute::scripts::saved_placeholders {
namespace {

std::string dialog_to_own_database(std::string const& from, std::string const& to) {
    return "BEGIN DIALOG @h FROM SERVICE " + from + " TO SERVICE '" + to +
           "', 'current database' WITH ENCRYPTION = OFF\n";
}

Source store_script(std::string const& after = "") {
    return {"store.sql", working_setup + dialog_to_own_database("Till", "Stock") + after};
}

Source kiosk_script(std::string const& target) {
    return {"kiosk.sql", R"sql(:connect kiosk
CREATE ENDPOINT Gate STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER
CREATE DATABASE Booth USE Booth CREATE QUEUE Inbox CREATE SERVICE Kiosk ON QUEUE Inbox ([DEFAULT])
CREATE ROUTE Out WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://store:4022'
)sql" + dialog_to_own_database("Kiosk", target)};
}

Source saved(Source const& script) {
    return {script.name + ".json", formats::write_import(import_of({script})).dump()};
}

TEST(SavedPlaceholder, IsNotGivenToAnotherDatabaseOfItsServer) {
    Source const books{"books.sql",
                       ":connect store\nUSE Books " + dialog_to_own_database("Ledger", "Ledger")};
    EXPECT_EQ(verdicts_of({store_script(), books}), "+++++");
    EXPECT_EQ(verdicts_of({saved(store_script()), books}), "+++++");
}

// The kiosk's dialog names its own database, so Stock on the other server is not its target.
TEST(SavedPlaceholder, IsNotGivenToAnotherServerInEitherOrder) {
    auto const store =
        store_script("CREATE ROUTE ToKiosk WITH SERVICE_NAME = 'Kiosk', ADDRESS = 'TCP://kiosk:4022'");
    auto const kiosk = kiosk_script("Stock");
    EXPECT_EQ(verdicts_of({store, kiosk}), "++++-");
    EXPECT_EQ(verdicts_of({saved(store), kiosk}), "++++-");
    EXPECT_EQ(verdicts_of({kiosk, saved(store)}), "-++++");
}

TEST(SavedPlaceholder, KeepsItsNumberAndIsReservedWhereverItAppears) {
    Source const script{"new.sql", ":connect kiosk\nUSE Booth " + dialog_to_own_database("Kiosk", "Kiosk")};
    Source const scenario{"scenario.json", R"({
        "instance": {"databases": [
            {"name": "Sales", "service_broker_guid": "00000000-0000-0000-0000-000000000001"},
            {"name": "msdb", "routes": [{"name": "R", "remote_service_name": "S", "address": "LOCAL",
                                         "broker_instance": "00000000-0000-0000-0000-000000000002"}]}]},
        "message": {"to_service_name": "S", "to_broker_instance": "00000000-0000-0000-0000-000000000003"}})"};
    auto const import =
        formats::import({{"kiosk", {script}}, {"shop", {scenario}}}, {.now = script_time()}).value();
    EXPECT_EQ(import.messages.at(0).message.to_broker_instance, stand_in_identifier(4));
    EXPECT_EQ(import.messages.at(1).message.to_broker_instance,
              BrokerIdentifier(stand_in_identifier(3).text()));
    EXPECT_EQ(import_of({script}).messages.at(0).message.to_broker_instance, stand_in_identifier(1));
}

TEST(SavedPlaceholder, IsRenumberedIfAnotherSavedImportHasIt) {
    auto const store =
        store_script("CREATE ROUTE ToKiosk WITH SERVICE_NAME = 'Kiosk', ADDRESS = 'TCP://kiosk:4022'");
    EXPECT_EQ(verdicts_of({saved(store), saved(kiosk_script("Stock"))}), "++++-");
    EXPECT_EQ(verdicts_of({saved(store), saved(kiosk_script("Kiosk"))}), "+++++");
}

TEST(Placeholder, IsNeverAnIdentifierThatTheInputGives) {
    auto const literal = "'" + stand_in_identifier(1).text() + "'";
    auto const dialog = "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock', " + literal;
    auto const import = import_of({store_script(dialog)});
    EXPECT_NE(import.messages.at(3).message.to_broker_instance, stand_in_identifier(1));
    EXPECT_EQ(verdicts_of({store_script("INSERT T VALUES (" + literal + ")")}), "++++");
}

// Earlier releases did not list the placeholders.
Source without_list(Source const& import) {
    auto json = formats::Json::parse(import.text);
    json.erase("placeholders");
    json.erase("ssbroute_import");
    return {import.name, json.dump()};
}

TEST(SavedPlaceholder, IsToldFromAGuidThatIsSpelledLikeOne) {
    auto const literal = stand_in_identifier(1).text();
    Source const given{
        "given.sql",
        ":connect till\nUSE Shop BEGIN DIALOG @h FROM SERVICE A TO SERVICE 'B', '" + literal + "'"};
    auto const own = saved(store_script());
    for (auto const& files :
         {std::vector{own, saved(given)}, std::vector{without_list(own), without_list(saved(given))}}) {
        auto const messages = import_of(files).messages;
        EXPECT_TRUE(messages.at(3).message.to_broker_instance->is_placeholder());
        EXPECT_NE(messages.at(3).message.to_broker_instance->text(), literal);
        EXPECT_EQ(messages.at(4).message.to_broker_instance, BrokerIdentifier(literal));
        EXPECT_EQ(verdicts_of(files).substr(0, 4), "++++");
    }
}

TEST(SavedPlaceholder, IsRecognizedInAnEarlierImportAfterItsDatabaseHasLostIt) {
    auto const old = without_list(saved(store_script("ALTER DATABASE Store SET NEW_BROKER")));
    EXPECT_TRUE(import_of({old}).messages.at(3).message.to_broker_instance->is_placeholder());
}

constexpr auto guid = "6f9619ff-8b86-d011-b42d-00c04fc964ff";

TEST(Placeholder, MayEqualAnyIdentifier) {
    std::string const query =
        "DECLARE @g char(36) = (SELECT service_broker_guid FROM sys.databases WHERE name = 'Store') ";
    EXPECT_EQ(verdicts_after(query + "IF @g = '" + guid + "' DROP ROUTE Out"), "++?");
    EXPECT_EQ(verdicts_after(query + "IF @g LIKE '6%' DROP ROUTE Out"), "++?");
    EXPECT_EQ(verdicts_after(query + "IF @g = '' DROP ROUTE Out"), "+++");
    EXPECT_EQ(verdicts_after(query + "IF @g = @g DROP ROUTE Out"), "++-");
}

Source exported(int hour, std::string const& identifier) {
    auto shop = shop_at(hour).complete();
    shop.views["sys.databases"].back()["service_broker_guid"] = identifier;
    return shop;
}

Source sales_script(std::string const& after = "") {
    return {"sales.sql", ":connect shop\nUSE Sales " + dialog_to_own_database("Orders", "Orders") + after};
}

TEST(Placeholder, IsInDoubtIfTheIdentifierMayHaveChangedBeforeTheExport) {
    std::string const renewal = "ALTER DATABASE Sales SET NEW_BROKER";
    EXPECT_EQ(verdicts_of({sales_script(), exported(9, guid)}), "+");
    EXPECT_EQ(verdicts_of({sales_script("IF EXISTS (SELECT * FROM T) " + renewal), exported(9, guid)}), "?");
    EXPECT_EQ(verdicts_of({sales_script(renewal), exported(9, guid)}), "-");
}

TEST(Placeholder, IsInDoubtIfTwoExportsGiveDifferentIdentifiers) {
    EXPECT_EQ(verdicts_of({sales_script(), exported(9, guid), exported(14, guid)}), "+");
    EXPECT_EQ(verdicts_of(
                  {sales_script(), exported(9, "7a9619ff-8b86-d011-b42d-00c04fc964ff"), exported(14, guid)}),
              "?");
}

}  // namespace
}  // namespace ssbroute::scripts::saved_placeholders
