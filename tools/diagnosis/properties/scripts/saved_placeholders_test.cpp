// A script needs a placeholder, and a JSON input already has some.
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/properties/scripts/verdicts.hpp"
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

Source saved(Source const& script) {
    return {"saved.json", formats::write_import(import_of({script})).dump()};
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
    Source const kiosk{"kiosk.sql", R"sql(:connect kiosk
CREATE ENDPOINT Gate STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER
CREATE DATABASE Booth USE Booth CREATE QUEUE Inbox CREATE SERVICE Kiosk ON QUEUE Inbox
CREATE ROUTE Out WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://store:4022'
)sql" + dialog_to_own_database("Kiosk", "Stock")};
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
    EXPECT_EQ(import.messages.at(1).message.to_broker_instance, stand_in_identifier(3));
    EXPECT_EQ(import_of({script}).messages.at(0).message.to_broker_instance, stand_in_identifier(1));
}

}  // namespace
}  // namespace ssbroute::scripts::saved_placeholders
