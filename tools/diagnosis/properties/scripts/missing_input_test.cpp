// Faults that only a lack of input suggests, and the reasons that a saved import keeps.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::missing_input {
namespace {

using testing::Contains;
using testing::Each;
using testing::Field;
using testing::HasSubstr;
using testing::Not;

Source sender(std::string const& before = "") {
    return {"send.sql",
            before + "\nUSE Shop BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock' WITH ENCRYPTION = OFF"};
}

Source saved(std::vector<Source> const& files) {
    return {"saved.json", formats::write_import(import_of(files)).dump()};
}

diagnosis::Diagnostic first_cause(std::vector<Source> const& files) {
    return diagnosis_of(files).answers.back().diagnostics.at(0);
}

TEST(ServerWithoutServices, GetsCannotTellInsteadOfAMissingService) {
    EXPECT_EQ(verdicts_of({sender()}), "?");
    EXPECT_EQ(verdicts_of({saved({sender()})}), "?");
    EXPECT_THAT(first_cause({sender()}).advice, HasSubstr("script that creates the service"));
    auto const estate = api::estate_of(import_of({sender()}), {}, script_time()).value();
    EXPECT_THAT(diagnosis::lint(estate).findings,
                Each(Field(&diagnosis::Diagnostic::severity, Severity::note)));
}

TEST(ServerWithoutServices, IsBlockedOnceTheInputHasCreatedAny) {
    std::string const other =
        "CREATE DATABASE Old USE Old CREATE QUEUE Q CREATE SERVICE Other ON QUEUE Q\nGO\n";
    for (auto const& before : {other, other + "DROP SERVICE Other", other + "USE master DROP DATABASE Old"}) {
        EXPECT_EQ(verdicts_of({sender(before)}), "-") << before;
        EXPECT_EQ(verdicts_of({saved({sender(before)})}), "-") << before;
    }
}

TEST(ServerWithoutServices, IsToldByItsServicesInAnImportOfAnEarlierRelease) {
    auto json = formats::write_import(import_of({sender("USE Shop CREATE SERVICE Other ON QUEUE Q")}));
    ASSERT_EQ(json["instances"][0]["facts"].erase("describes_services"), 1U);
    json.erase("ssbroute_import");
    EXPECT_EQ(verdicts_of({{"old.json", json.dump()}}), "-");
}

TEST(ServerWithoutServices, KeepsEveryOtherCause) {
    EXPECT_EQ(first_cause({sender("ALTER DATABASE Shop SET DISABLE_BROKER")}).kind,
              diagnosis::Kind::broker_disabled);
    EXPECT_EQ(verdicts_of({sender(
                  "USE Shop CREATE ROUTE R WITH SERVICE_NAME = 'stock', ADDRESS = 'TCP://far:4022'")}),
              "-");
}

TEST(DroppedEndpoint, IsNamedAtEitherEnd) {
    for (std::string const server : {"store", "depot"}) {
        std::vector<Source> const files = {{"setup.sql", working_setup},
                                           {"drop.sql", ":connect " + server + "\nDROP ENDPOINT Gate"}};
        EXPECT_THAT(first_cause(files).notes, Contains(HasSubstr("dropped at drop.sql:2")));
        EXPECT_THAT(first_cause({saved(files)}).notes, Contains(HasSubstr("dropped at drop.sql:2")));
    }
}

TEST(ExportedRoutes, ListTheMissingDatabasesEvenWithoutThoseOfMsdb) {
    auto const assumes_brokers = Contains(Field(&Doubt::reason, DoubtReason::brokers_assumed));
    Source const routes{"routes.csv",
                        "database_name,name,remote_service_name,broker_instance,address\nShop,Out,Stock,NULL,"
                        "TCP://far:4022\n"};
    EXPECT_THAT(diagnosis_of({routes, sender()}).answers.at(0).assumptions, assumes_brokers);
    auto const script =
        sender("USE Shop CREATE ROUTE Out WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://far:4022'");
    EXPECT_THAT(diagnosis_of({script}).answers.at(0).assumptions, Not(assumes_brokers));
}

TEST(SavedDoubt, KeepsItsReasonWhateverItsSentenceIs) {
    auto const advice_for = [](std::string const& doubt) {
        auto json = formats::write_import(import_of({{"setup.sql", working_setup}}));
        for (auto& server : json["instances"])
            if (server["name"] == "store")
                server["facts"]["databases"]["Store"]["doubted_routes"][""] =
                    formats::OrderedJson::parse(doubt);
        return first_cause({{"saved.json", json.dump()}}).advice;
    };
    EXPECT_THAT(advice_for(R"({"reason": "missing-use", "statement": "reworded"})"), HasSubstr("Add USE"));
    // Earlier releases saved only the sentence.
    EXPECT_THAT(advice_for(R"({"statement": "no USE names its database"})"), HasSubstr("Add USE"));
    EXPECT_THAT(
        advice_for(R"({"reason": "statement-not-evaluated", "statement": "no USE names its database"})"),
        Not(HasSubstr("Add USE")));
}

}  // namespace
}  // namespace ssbroute::scripts::missing_input
