// Several statements of a script send equal messages, and some of them are removed later.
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

TEST(EqualMessages, PointToTheFirstDialogThatRemains) {
    std::string const dialog = "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock'\n";
    auto const three =
        "GO\nCREATE PROCEDURE A AS " + dialog + "GO\nCREATE PROCEDURE B AS " + dialog + "GO\n" + dialog;
    EXPECT_THAT(remaining(three), ElementsAre("3 "));
    EXPECT_THAT(remaining(three, "ALTER PROCEDURE A AS RETURN"), ElementsAre("5 "));
    EXPECT_THAT(remaining(three, "DROP PROCEDURE A, B"), ElementsAre("7 "));
}

// A teardown is skipped, so its procedure remains. Any other closing DROP is applied.
TEST(EqualMessages, HaveATeardownOnlyIfTheScriptDropsTheirFirstSender) {
    std::string const body = " AS BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock'\nGO\n";
    auto const two = "GO\nCREATE PROCEDURE A" + body + "CREATE PROCEDURE B" + body;
    EXPECT_THAT(remaining(two + "DROP PROCEDURE A", "DROP PROCEDURE B"), ElementsAre("3 "));
    EXPECT_THAT(remaining(two + "DROP PROCEDURE B", "DROP PROCEDURE A"), IsEmpty());
}

}  // namespace
}  // namespace ssbroute::scripts::senders
