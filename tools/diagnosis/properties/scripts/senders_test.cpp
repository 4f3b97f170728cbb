// Which of the statements that send messages remain, and whether they certainly send one.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::senders {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

// The line and the event notification of each message that is left. The senders begin on line 2.
std::vector<std::string> remaining(std::string const& senders, std::string const& later = "") {
    auto const import = import_of(
        {{"1.sql", "CREATE DATABASE Shop USE Shop CREATE QUEUE Q CREATE SERVICE Till ON QUEUE Q\n" + senders},
         {"2.sql", "USE Shop\nGO\n" + later}});
    std::vector<std::string> found;
    found.reserve(import.messages.size());
    for (auto const& one : import.messages)
        found.push_back(fmt::format("{} {}", one.place.line, one.dialog.notification));
    return found;
}

std::string notification(std::string const& name) {
    return "CREATE EVENT NOTIFICATION " + name +
           " ON SERVER FOR DEADLOCK_GRAPH TO SERVICE 'Sink', '6f9619ff-8b86-d011-b42d-00c04fc964ff'\n";
}

std::string drop(std::string const& name) { return "DROP EVENT NOTIFICATION " + name + " ON SERVER\n"; }

TEST(EqualMessages, NameTheFirstEventNotificationThatRemains) {
    auto const three = notification("A") + notification("B") + notification("C");
    EXPECT_THAT(remaining(three), ElementsAre("2 A"));
    EXPECT_THAT(remaining(three, drop("B")), ElementsAre("2 A"));
    EXPECT_THAT(remaining(three, drop("A")), ElementsAre("3 B"));
    EXPECT_THAT(remaining(three, drop("B") + drop("A")), ElementsAre("4 C"));
    EXPECT_THAT(remaining(three, drop("A") + drop("B") + drop("C")), IsEmpty());
}

TEST(EqualMessages, PointToTheEventNotificationThatWasCreatedAgain) {
    EXPECT_THAT(remaining(notification("A") + drop("A") + notification("A")), ElementsAre("4 A"));
}

TEST(DroppedDatabase, TakesItsDialogsUnlessTheirServiceIsCreatedAgain) {
    std::string const dialog = "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock'\n";
    std::string const reset = "USE master DROP DATABASE Shop CREATE DATABASE Shop USE Shop CREATE QUEUE Q\n";
    std::string const service = "CREATE SERVICE Till ON QUEUE Q\n";
    EXPECT_THAT(remaining(dialog, reset), IsEmpty());
    EXPECT_THAT(remaining("BEGIN DIALOG @h FROM SERVICE @s TO SERVICE 'Stock'", reset), IsEmpty());
    EXPECT_THAT(remaining(dialog, reset + service + reset), IsEmpty());
    EXPECT_THAT(remaining(dialog, reset + service), ElementsAre("2 "));
    EXPECT_THAT(remaining(dialog, reset + "IF RAND() > 0.5 " + service), ElementsAre("2 "));
    // A later dialog lacks its service, which is a fault.
    EXPECT_THAT(remaining(dialog + reset + dialog), ElementsAre("4 "));
}

TEST(EqualMessages, PointToTheFirstDialogThatRemains) {
    std::string const dialog = "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock'\n";
    auto const three =
        "GO\nCREATE PROCEDURE A AS " + dialog + "GO\nCREATE PROCEDURE B AS " + dialog + "GO\n" + dialog;
    EXPECT_THAT(remaining(three), ElementsAre("3 "));
    EXPECT_THAT(remaining(three, "ALTER PROCEDURE A AS RETURN"), ElementsAre("5 "));
    EXPECT_THAT(remaining(three, "DROP PROCEDURE A, B"), ElementsAre("7 "));
}

// A teardown is skipped, so its procedures remain. Any other closing DROP is applied.
TEST(EqualMessages, HaveATeardownOnlyIfTheScriptDropsAllOfTheirSenders) {
    std::string const body = " AS BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock'\nGO\n";
    auto const two = "GO\nCREATE PROCEDURE A" + body + "CREATE PROCEDURE B" + body;
    EXPECT_THAT(remaining(two + "DROP PROCEDURE A"), ElementsAre("5 "));
    EXPECT_THAT(remaining(two + "DROP PROCEDURE B"), ElementsAre("3 "));
    EXPECT_THAT(remaining(two + "DROP PROCEDURE B, A"), ElementsAre("3 "));
}

// The verdicts of the dialogs that follow the working setup.
std::string added(std::string const& script) { return verdicts_after(script).substr(3); }

// Till has no contract, so it rejects every message.
constexpr auto to_till = "BEGIN DIALOG @t FROM SERVICE Stock TO SERVICE 'Till' WITH ENCRYPTION = OFF\n";
std::string const timer = "BEGIN CONVERSATION TIMER (@t) TIMEOUT = 60\n";

TEST(Timer, MakesAFaultUncertainAndGetsNoFix) {
    EXPECT_EQ(added(to_till + timer), "?");
    EXPECT_EQ(added(to_till + timer + "SEND ON CONVERSATION @other"), "?");
    auto const found = diagnosis_of({{"s.sql", working_setup + (to_till + timer)}});
    for (auto const& one : found.answers.at(3).diagnostics) EXPECT_FALSE(one.fix) << one.message;
    auto const saved = formats::write_import(import_of({{"s.sql", working_setup + (to_till + timer)}}));
    EXPECT_EQ(verdicts_of({{"saved.json", saved.dump()}}), "+++?");
}

TEST(Timer, ChangesNothingIfThePathIsSoundOrAMessageIsSent) {
    EXPECT_EQ(added("BEGIN DIALOG @t FROM SERVICE Stock TO SERVICE 'Stock' WITH ENCRYPTION = OFF\n" + timer),
              "+");
    EXPECT_EQ(added(to_till), "-");
    EXPECT_EQ(added(to_till + timer + "SEND ON CONVERSATION @T"), "-");
    EXPECT_EQ(added(to_till + timer + "SEND ON CONVERSATION (@other, @t)"), "-");
    EXPECT_EQ(added(to_till + timer + to_till + "SEND ON CONVERSATION @t"), "-");
}

std::string const watch =
    "CREATE SERVICE Watch ON QUEUE StockQueue "
    "([http://schemas.microsoft.com/SQL/Notifications/PostEventNotification])\n";

std::string wake(std::string const& scope, std::string const& service) {
    return fmt::format(
        "CREATE EVENT NOTIFICATION Wake ON {} FOR QUEUE_ACTIVATION TO SERVICE '{}', 'current database'\n",
        scope, service);
}

TEST(EventNotification, IsKeptBesideOneWithItsNameOnAnotherQueue) {
    auto const both = watch + wake("QUEUE TillQueue", "watch") + wake("QUEUE StockQueue", "Watch");
    EXPECT_EQ(added(both), "-+");
    EXPECT_EQ(added(both + "DROP EVENT NOTIFICATION Wake ON QUEUE dbo.TillQueue"), "+");
}

TEST(EventNotification, MayRemainIfItIsCreatedAgainWithoutADrop) {
    auto const first = watch + "CREATE QUEUE Spare " + wake("QUEUE Spare", "watch");
    auto const second = wake("QUEUE Spare", "Watch");
    EXPECT_EQ(added(first + second), "?+");
    EXPECT_EQ(added(first + "DROP EVENT NOTIFICATION Wake ON QUEUE Spare " + second), "+");
    EXPECT_EQ(added(first + "DROP QUEUE Spare CREATE QUEUE Spare " + second), "+");
}

TEST(EventNotification, HasNoDefiniteFaultIfItMayNotExist) {
    auto const wrong = wake("DATABASE", "watch");
    EXPECT_EQ(added(watch + "BEGIN TRAN " + wrong + "ROLLBACK"), "?");
    EXPECT_EQ(added(watch + wake("DATABASE", "Watch") + wrong), "+?");
}

TEST(EventNotification, KeepsItsFaultIfItExistsEitherWay) {
    auto const wrong = wake("DATABASE", "watch");
    EXPECT_EQ(added(watch + "BEGIN TRAN " + wrong + "SAVE TRAN s ROLLBACK TRAN s COMMIT"), "-");
    EXPECT_EQ(added(watch + "BEGIN TRAN " + wrong + "ROLLBACK " + wrong), "-");
    EXPECT_EQ(verdicts_of({{"1.sql", working_setup + watch + wrong},
                           {"2.sql", ":connect store\nUSE Store " + wrong}}),
              "+++-");
}

TEST(EventNotification, IsDroppedByATestOfItsOwnScope) {
    auto const drop_if_in = [](std::string const& rows) {
        return added(watch + wake("QUEUE TillQueue", "watch") + "IF EXISTS (SELECT * FROM " + rows +
                     ") DROP EVENT NOTIFICATION Wake ON QUEUE TillQueue");
    };
    EXPECT_EQ(
        drop_if_in("sys.event_notifications WHERE name = 'Wake' AND parent_id = OBJECT_ID('dbo.TillQueue')"),
        "");
    EXPECT_EQ(drop_if_in("sys.event_notifications WHERE name = 'Wake' AND parent_class = 0"), "?");
    EXPECT_EQ(drop_if_in("sys.server_event_notifications WHERE name = 'Wake'"), "?");
}

}  // namespace
}  // namespace ssbroute::scripts::senders
