// Files that name no server, beside other files.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/import/import.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/test_support/imports.hpp"

namespace ssbroute::formats::assumed_servers_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

auto read(std::vector<Source> const& files, std::string const& server = "") {
    return import({{server, files}}, test::import_options());
}

Source services_of(std::string const& database, std::string const& server = "") {
    return {database + ".csv", fmt::format("server,db,name,service_id\n{},{},Desk,1\n", server, database)};
}

Source script_for(std::string const& database, std::string const& start = "") {
    return {database + ".sql",
            fmt::format("{}\nUSE {} CREATE QUEUE Q CREATE SERVICE Desk ON QUEUE Q", start, database)};
}

Source saved(std::vector<Source> const& files) {
    return {"saved.json", to_line(write_import(read(files).value()))};
}

// Whether the input shows that the databases East and West are on one server.
bool are_together(std::vector<Source> const& files, std::string const& server = "") {
    auto const described = read(files, server).value().instances.at(0).background.facts.describing_files;
    return described.empty() || diagnosis::any_of(described.at("East"), [&](std::string const& file) {
               return diagnosis::is_one_of(file, described.at("West"));
           });
}

std::vector<std::string> asked_about(std::vector<Source> const& files) {
    auto const result = read(files);
    return result ? result->server_question.files : result.error().question.files;
}

TEST(TwoDatabases, ShareAServerIfOneFileHasBothOrTheirFilesNameIt) {
    Source const both{"both.csv", "name,is_broker_enabled\nEast,1\nWest,1\n"};
    EXPECT_TRUE(are_together({both, services_of("East"), script_for("West")}));
    EXPECT_TRUE(are_together({services_of("East"), services_of("West"), both}));
    EXPECT_TRUE(are_together({services_of("East", "A"), services_of("West", "A"), services_of("North")}));
    EXPECT_TRUE(are_together({services_of("East"), services_of("West")}, "A"));
    EXPECT_TRUE(are_together({services_of("East", "A"), script_for("West", ":connect A")}));
    EXPECT_TRUE(
        are_together({{"all.sql", script_for("East").text + script_for("West").text}, script_for("North")}));
}

TEST(TwoDatabases, MayBeOnTwoServersOtherwise) {
    for (auto const& files : std::vector<std::vector<Source>>{{services_of("East"), services_of("West")},
                                                              {services_of("East", "A"), services_of("West")},
                                                              {services_of("East"), script_for("West")},
                                                              {script_for("East"), script_for("West")}}) {
        EXPECT_FALSE(are_together(files)) << files.back().text;
        EXPECT_FALSE(are_together({saved(files)})) << files.back().text;
    }
}

TEST(TwoDatabases, StayApartInASavedImportWithoutDescribingFiles) {
    auto json = Json::parse(
        saved({script_for("East", "CREATE DATABASE East"), script_for("West", "CREATE DATABASE West")}).text);
    ASSERT_EQ(json["instances"][0]["facts"].erase("describing_files"), 1);
    json.erase("ssbroute_import");
    EXPECT_FALSE(are_together({{"old.json", json.dump()}}));
}

TEST(UnnamedScript, IsRefusedIfItChangesADatabaseThatOnlyAConnectedServerHas) {
    auto const setup = script_for("East", ":connect A\nCREATE DATABASE East");
    Source const change{"change.sql", "USE East DROP ROUTE AutoCreatedLocal"};
    for (auto const& files : std::vector<std::vector<Source>>{
             {setup, change}, {change, setup}, {services_of("West", "B"), setup, change}}) {
        auto const result = read(files);
        ASSERT_FALSE(result);
        EXPECT_THAT(result.error().message, HasSubstr("--instance"));
        EXPECT_THAT(result.error().question.files, ElementsAre("change.sql"));
        EXPECT_THAT(result.error().question.servers, ElementsAre("A"));
    }
    EXPECT_FALSE(read({setup, {"both.sql", change.text + "\nGO\n:connect B\nCREATE DATABASE West"}}));
    EXPECT_TRUE(read({setup, {"both.sql", change.text + "\nGO\n:connect A\nCREATE DATABASE West"}}));
    EXPECT_TRUE(read({setup, change}, "A"));
    EXPECT_TRUE(read({setup, {"own.sql", "CREATE DATABASE East"}, change}));
    EXPECT_TRUE(read({setup, script_for("West")}));
}

TEST(ServerQuestion, ListsOnlyTheFilesThatNameNoServer) {
    EXPECT_THAT(asked_about({services_of("East"), services_of("West")}), ElementsAre("East.csv", "West.csv"));
    EXPECT_THAT(asked_about({services_of("East", "A"), script_for("West")}), ElementsAre("West.sql"));
    EXPECT_THAT(asked_about({script_for("East", ":connect A"), script_for("West")}), ElementsAre("West.sql"));
    EXPECT_THAT(asked_about({services_of("East", "A"), services_of("West", "B"), script_for("East")}),
                ElementsAre("East.sql"));
    EXPECT_THAT(asked_about({{"main.sql", ":r East.sql"}, script_for("East"), script_for("West")}),
                ElementsAre("main.sql", "West.sql"));
}

TEST(ServerQuestion, IsNotAskedAboutAScriptThatBeginsWithConnect) {
    EXPECT_THAT(asked_about({services_of("East", "A"), script_for("West", ":connect A")}), IsEmpty());
    EXPECT_THAT(asked_about({services_of("East", "A"), script_for("West", ":connect (local)")}),
                ElementsAre("West.sql"));
    EXPECT_THAT(
        asked_about({services_of("East", "A"), script_for("East", "CREATE DATABASE West\nGO\n:connect A")}),
        ElementsAre("East.sql"));
}

TEST(ServerQuestion, IsNotAskedAboutOneDatabase) {
    EXPECT_THAT(asked_about({script_for("East")}), IsEmpty());
    EXPECT_THAT(asked_about({services_of("East"),
                             {"routes.csv",
                              "db,name,remote_service_name,broker_instance,address\nEast,R,,,LOCAL\n"}}),
                IsEmpty());
    EXPECT_THAT(asked_about({services_of("East", "A"), {"a.sql", "USE East DROP ROUTE AutoCreatedLocal"}}),
                IsEmpty());
}

TEST(ServerQuestion, StatesItsRemedyBeforeAShortList) {
    std::vector<Source> files = {services_of("East", "A"), services_of("West", "B")};
    for (int i = 0; i < 40; ++i) files.push_back({fmt::format("{:-<90}.sql", i), "USE East DROP ROUTE R"});
    auto const error = read(files).error();
    EXPECT_EQ(error.question.files.size(), 40);
    EXPECT_THAT(place_and_message(error), testing::ContainsRegex("--instance.* more$"));
}

TEST(OwnServers, AreListedEvenIfTheCallerGivesAnotherName) {
    EXPECT_THAT(read({services_of("East", "A")}, "B").value().sources.at(0).own_servers, ElementsAre("A"));
    EXPECT_THAT(read({saved({services_of("East", "A")})}, "B").value().sources.at(0).own_servers,
                ElementsAre("A"));
}

}  // namespace
}  // namespace ssbroute::formats::assumed_servers_test
