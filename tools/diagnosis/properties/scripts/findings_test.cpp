// The causes and findings that scripts get when a sender, an identifier or a statement's effect is unknown.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/estate/simulated_network.hpp"
#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::findings_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

// Each as `severity id`.
std::vector<std::string> findings(std::string const& script) {
    auto const estate = api::estate_of(import_of({{"s.sql", script}}), {}, script_time());
    std::vector<std::string> found;
    for (auto const& one : diagnosis::lint(estate.value()).findings)
        found.push_back(std::string(name(one.severity)) + " " + std::string(id(one.kind)));
    return found;
}

std::string dialog(std::string const& from, std::string const& to) {
    return " BEGIN DIALOG @h FROM SERVICE " + from + " TO SERVICE " + to + " WITH ENCRYPTION = OFF ";
}

TEST(Sender, IsAssumedOnlyIfTheServicesAreUnknown) {
    auto const script = "USE D CREATE SERVICE Stock ON QUEUE Q ([DEFAULT])" + dialog("Web", "'Stock'");
    EXPECT_EQ(verdicts_of({{"s.sql", script}}), "+");
    auto const created = "CREATE DATABASE D " + script;
    EXPECT_EQ(verdicts_of({{"s.sql", created}}), "-");
    EXPECT_EQ(
        diagnosis::simulated_network(diagnosis_of({{"s.sql", created}}).estate).parts.conversations.size(),
        0U);
    EXPECT_THAT(findings(created), ElementsAre("error sending-service-missing"));
    EXPECT_EQ(verdicts_of({{"s.sql", created + "IF @x = 1 CREATE SERVICE Web ON QUEUE Q"}}), "?");
    EXPECT_EQ(verdicts_of({{"s.sql", created + "EXEC ('CREATE SERVICE ' + @x + ' ON QUEUE Q')"}}), "?");
    EXPECT_THAT(findings(working_setup + dialog("till", "'Depot'")),
                ElementsAre("error sending-service-misspelled"));
}

TEST(Sender, StaysMissingOrAssumedAfterASavedImport) {
    auto const after = [](std::string const& start) {
        auto const saved =
            import_of({{"s.sql", start + "USE D CREATE SERVICE Stock ON QUEUE Q ([DEFAULT])"}});
        return verdicts_of({{"i.json", formats::to_line(formats::write_import(saved))},
                            {"t.sql", "USE D" + dialog("Web", "'Stock'")}});
    };
    EXPECT_EQ(after(""), "+");
    EXPECT_EQ(after("CREATE DATABASE D "), "-");
}

TEST(Sender, IsNotATargetIfItIsOnlyAssumed) {
    for (std::string const target :
         {"'Web'", "'Web', 'CURRENT DATABASE'", "'Web', '11111111-1111-1111-1111-111111111111'"}) {
        auto const script = "USE D" + dialog("Web", target);
        EXPECT_THAT(diagnosis_of({{"s.sql", script}}).answers.at(0).diagnostics.at(0).message,
                    HasSubstr("does not define it"));
        EXPECT_THAT(findings(script), IsEmpty());
    }
    EXPECT_THAT(findings("USE D CREATE ROUTE R WITH SERVICE_NAME = 'Web', ADDRESS = 'TCP://far:4022'" +
                         dialog("Web", "'Web'")),
                IsEmpty());
}

TEST(ReturnRoute, IsFollowedAlthoughTheSendersIdentifierIsUnknown) {
    auto const cause = [](std::string const& hub) {
        auto const script = std::string(working_setup) + R"(:connect depot
USE Yard ALTER ROUTE Back WITH BROKER_INSTANCE = '11111111-1111-1111-1111-111111111111', ADDRESS = 'TCP://hub:4022'
GO
:connect hub
CREATE ENDPOINT E STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER )" +
                            hub;
        return diagnosis_of({{"s.sql", script}}).answers.at(2).diagnostics.at(0).message;
    };
    EXPECT_THAT(cause("(MESSAGE_FORWARDING = ENABLED)"), HasSubstr("msdb has no return route"));
    // This route belongs to another store.
    EXPECT_THAT(cause("USE Branch CREATE SERVICE Till ON QUEUE Q"), HasSubstr("Yard has no return route"));
}

TEST(Lint, ReportsAFaultInDoubtAsANote) {
    auto const broken = std::string(working_setup) + "DROP ROUTE Out ";
    EXPECT_THAT(findings(working_setup), IsEmpty());
    EXPECT_THAT(findings(broken), ElementsAre(HasSubstr("error ")));
    EXPECT_THAT(
        findings(broken +
                 "IF @x = 1 CREATE ROUTE Out WITH SERVICE_NAME = 'Depot', ADDRESS = 'TCP://depot:4022'"),
        testing::Contains("note route-missing"));
    EXPECT_THAT(findings(std::string(working_setup) + "IF @x = 1 ALTER QUEUE StockQueue WITH STATUS = OFF"),
                ElementsAre("note not-given"));
}

TEST(Lint, FailsOnABlockedDialogEvenIfTheRoutesAreAssumed) {
    EXPECT_THAT(findings("USE D CREATE SERVICE Web ON QUEUE Q" + dialog("Web", "'Stock'")),
                ElementsAre("error service-missing"));
}

TEST(Advice, NeverExcludesTheScriptThatSetsUpTheBroker) {
    auto const advice = [](std::vector<Source> sources) {
        return diagnosis_of(std::move(sources)).answers.at(0).diagnostics.at(0).advice;
    };
    std::string const drop = ":connect store\nUSE Store IF @x = 1 DROP SERVICE Stock";
    EXPECT_THAT(advice({{"s.sql", working_setup}, {"t.sql", drop}}), HasSubstr("--exclude"));
    EXPECT_THAT(advice({{"s.sql", working_setup + drop}, {"t.sql", "SELECT 1"}}),
                Not(HasSubstr("--exclude")));
}

}  // namespace
}  // namespace ssbroute::scripts::findings_test
