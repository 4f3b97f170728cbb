// Broker identifiers that a dialog or a route gets only at run time.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/properties/scripts/export_testing.hpp"

namespace ssbroute::scripts::identifiers {
namespace {

using diagnosis::Verdict;
using testing::HasSubstr;

constexpr auto guid = "6f9619ff-8b86-d011-b42d-00c04fc964ff";

// The verdicts of the given dialogs, without those of the working setup.
std::string after_new_broker(std::string const& dialogs) {
    auto const verdicts = verdicts_of({{"1.sql", working_setup + dialogs},
                                       {"2.sql", ":connect store\nALTER DATABASE Store SET NEW_BROKER"}});
    return verdicts.substr(3);
}

std::string dialog_to(std::string const& broker) {
    return "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock', '" + broker +
           "' WITH ENCRYPTION = OFF\nGO\n";
}

TEST(CurrentDatabase, IsTheFinalIdentifierInAProcedureOrTrigger) {
    auto const dialog = dialog_to("current database");
    EXPECT_EQ(after_new_broker("CREATE PROCEDURE Post AS " + dialog), "+");
    EXPECT_EQ(after_new_broker("CREATE TRIGGER Post ON Sales AFTER INSERT AS " + dialog), "+");
    EXPECT_EQ(after_new_broker(dialog + "CREATE PROCEDURE Post AS " + dialog), "-+");
}

TEST(CurrentDatabase, DoesNotUpdateALiteralOrAnEventNotification) {
    EXPECT_NE(after_new_broker("CREATE PROCEDURE Post AS " + dialog_to(guid)), "+");
    auto const import = import_of({{"1.sql",
                                    "USE Store CREATE EVENT NOTIFICATION N ON DATABASE FOR CREATE_TABLE TO "
                                    "SERVICE 'Stock', 'current database'\n"
                                    "ALTER DATABASE Store SET NEW_BROKER"}});
    EXPECT_NE(import.messages.at(0).message.to_broker_instance,
              import.instances.at(0).instance.database("Store")->service_broker_guid);
}

// The first message takes the route by name, and later ones take a route by identifier to this host.
diagnosis::MessageAnswer with_later_messages_to(std::string const& host) {
    auto shop = shop_at(9).complete().route("ById", "Stock", host);
    shop.views["sys.routes"].back()["broker_instance"] = guid;
    auto depot = depot_at(9).complete();
    depot.views["sys.databases"].back()["service_broker_guid"] = guid;
    return new_dialog({shop, depot});
}

TEST(LaterMessages, PutTheDialogInDoubtIfTheyCannotBeFollowed) {
    auto const answer = with_later_messages_to("retired:4022");
    EXPECT_EQ(answer.verdict, Verdict::cannot_tell);
    ASSERT_EQ(answer.diagnostics.size(), 1U);
    auto const& reason = answer.diagnostics[0];
    EXPECT_EQ(reason.kind, diagnosis::Kind::server_not_given);
    EXPECT_THAT(reason.advice, HasSubstr("--alias retired"));
    EXPECT_THAT(reason.notes, testing::ElementsAre(HasSubstr("route ById")));
    EXPECT_FALSE(reason.fix);
    EXPECT_EQ(with_later_messages_to("depot:4022").verdict, Verdict::arrives);
}

// The findings about hidden services, after a route for Ledger gets the identifier of Books.
std::string hidden_services(std::string const& address, std::string const& more = "") {
    auto const script = fmt::format(R"sql({}
DECLARE @guid nvarchar(40), @statement nvarchar(400)
SELECT @guid = service_broker_guid FROM sys.databases WHERE name = 'Books'
SET @statement = 'CREATE ROUTE ToBooks WITH SERVICE_NAME = ''Ledger'', BROKER_INSTANCE = ''' + @guid +
    ''', ADDRESS = ''{}'''
EXEC (@statement)
{})sql",
                                    working_setup, address, more);
    std::string messages;
    for (auto const& one : diagnosis::lint(diagnosis_of({Source{"s.sql", script}}).estate).findings)
        if (one.kind == diagnosis::Kind::identifier_hides_local_service) messages += one.message;
    return messages;
}

TEST(QueriedIdentifier, HidesOnlyTheDatabasesThatTheRouteDoesNotReach) {
    EXPECT_EQ(hidden_services("LOCAL"), "");
    EXPECT_THAT(hidden_services("LOCAL", "CREATE SERVICE Ledger ON QUEUE StockQueue ([DEFAULT])"),
                HasSubstr("also in database 'Store'."));
    EXPECT_THAT(hidden_services("TCP://depot:4022"), HasSubstr("also in database 'Books'."));
}

// The dialog to Ledger is blocked: its LOCAL route has the identifier of Store instead of Books.
diagnosis::Diagnosis with_wrong_identifier(std::vector<Source> sources, std::string const& more = "") {
    sources.push_back({"route.sql", R"sql(:connect store
USE Store
DECLARE @guid char(36) = (SELECT service_broker_guid FROM sys.databases WHERE name = DB_NAME())
EXEC ('CREATE ROUTE ToBooks WITH SERVICE_NAME = ''Ledger'', BROKER_INSTANCE = ''' + @guid + ''', ADDRESS = ''LOCAL''')
)sql" + more});
    return diagnosis_of(std::move(sources));
}

TEST(QueriedIdentifier, OfAnotherLocalDatabaseIsNamedAndGetsNoNetworkRoute) {
    auto const found = with_wrong_identifier({{"1.sql", working_setup}});
    auto const& cause = found.answers.at(1).diagnostics.at(0);
    EXPECT_EQ(cause.kind, diagnosis::Kind::route_for_another_identifier);
    EXPECT_THAT(cause.message, HasSubstr("the broker identifier of database Store"));
    EXPECT_THAT(cause.advice, testing::AllOf(HasSubstr("BROKER_INSTANCE"), HasSubstr("Books")));
    EXPECT_FALSE(cause.fix);
    auto const findings = diagnosis::lint(found.estate).findings;
    EXPECT_THAT(findings,
                testing::Contains(testing::Field(&diagnosis::Diagnostic::kind,
                                                 diagnosis::Kind::local_route_to_database_without_service)));
    for (auto const& one : findings) EXPECT_FALSE(one.fix) << one.message;
}

TEST(QueriedIdentifier, OfAnotherLocalDatabaseIsCorrectedIfTheRightOneIsGiven) {
    Source const databases{
        "databases.json",
        fmt::format(R"({{"server_properties": [{{"server_name": "store"}}], "sys.databases": [
        {{"name": "Books", "is_broker_enabled": true, "service_broker_guid": "{}"}},
        {{"name": "Store", "is_broker_enabled": true}}]}})",
                    guid)};
    auto const found = with_wrong_identifier({{"1.sql", working_setup}, databases});
    auto const& cause = found.answers.at(1).diagnostics.at(0);
    EXPECT_THAT(cause.message, HasSubstr("the broker identifier of database Store"));
    ASSERT_TRUE(cause.fix);
    EXPECT_EQ(std::get<sql::AlterRoute>(cause.fix->change).after.broker_instance, BrokerIdentifier(guid));
}

TEST(QueriedIdentifier, IsAFormerOneAfterNewBroker) {
    auto const found =
        with_wrong_identifier({{"1.sql", working_setup}}, "ALTER DATABASE Store SET NEW_BROKER");
    auto const& cause = found.answers.at(1).diagnostics.at(0);
    EXPECT_THAT(cause.message, HasSubstr("a former broker identifier"));
    ASSERT_TRUE(cause.fix);
    EXPECT_TRUE(std::get<sql::CreateRoute>(cause.fix->change).route.address.is_local());
}

TEST(QueriedIdentifier, IsTheFinalOneInAProcedure) {
    std::string const dialog =
        "DECLARE @g char(36) SELECT @g = service_broker_guid FROM sys.databases WHERE name = 'Store'\n"
        "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock', @g WITH ENCRYPTION = OFF\nGO\n";
    EXPECT_EQ(after_new_broker("CREATE PROCEDURE Post AS " + dialog), "+");
    EXPECT_EQ(after_new_broker(dialog), "-");
}

}  // namespace
}  // namespace ssbroute::scripts::identifiers
