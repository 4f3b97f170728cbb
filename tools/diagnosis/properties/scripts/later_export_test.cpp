// A script uses a database's identifier, and a later export shows what it is.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <string>
#include <vector>

#include "diagnosis/properties/scripts/verdicts.hpp"
#include "model/stand_in.hpp"

namespace ssbroute::scripts::later_export {
namespace {

std::string guid(int number) { return fmt::format("6f9619ff-8b86-d011-b42d-{:012}", number); }

struct Target {
    std::string server;
    std::string database;
    int guid_number = 1;
};

// Gives only the identifiers. The targets are on one server.
Source export_of(std::vector<Target> const& targets) {
    formats::Json views;
    views["server_properties"].push_back({{"server_name", targets.front().server}});
    for (auto const& one : targets)
        views["sys.databases"].push_back(
            {{"name", one.database}, {"service_broker_guid", guid(one.guid_number)}});
    return {fmt::format("{}-{}.json", targets.front().server, targets.front().guid_number), views.dump()};
}

constexpr auto dialog =
    "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE '{1}', 'current database' WITH ENCRYPTION = OFF";
constexpr auto notification =
    "CREATE EVENT NOTIFICATION To{1} ON DATABASE FOR CREATE_TABLE TO SERVICE '{1}', 'current database'";
constexpr auto queried_dialog =
    "DECLARE @id sysname SELECT @id = service_broker_guid FROM sys.databases WHERE name = '{0}'\n"
    "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE '{1}', @id WITH ENCRYPTION = OFF";
constexpr auto queried_route =
    "DECLARE @id sysname = (SELECT service_broker_guid FROM sys.databases WHERE database_id = DB_ID())\n"
    "EXEC ('CREATE ROUTE To{1} WITH SERVICE_NAME = ''{1}'', BROKER_INSTANCE = ''' + @id + ''', ADDRESS = "
    "''LOCAL''')\n"
    "BEGIN DIALOG @h FROM SERVICE Till TO SERVICE '{1}' WITH ENCRYPTION = OFF";

std::string setup_of(Target const& target) {
    return fmt::format(
        ":connect {0}\nCREATE DATABASE {1} USE {1} CREATE QUEUE Inbox CREATE SERVICE Till ON QUEUE "
        "Inbox\nGO\n",
        target.server, target.database);
}

// Creates a service, and sends to it with the identifier of the current database.
std::string use_of(Target const& target, std::string const& form, std::string const& service = "Stock") {
    return fmt::format(
        "CREATE SERVICE {} ON QUEUE Inbox ([DEFAULT], "
        "[http://schemas.microsoft.com/SQL/Notifications/PostEventNotification])\nGO\n{}\nGO\n",
        service, fmt::format(fmt::runtime(form), target.database, service));
}

Target shop(int guid_number = 1) { return {"shop", "Sales", guid_number}; }

Source script_with(std::string const& form, std::string const& after = "") {
    return {"setup.sql", setup_of(shop()) + use_of(shop(), form) + after};
}

Source saved(std::vector<Source> const& files, std::string const& name = "saved.json") {
    return {name, formats::write_import(import_of(files)).dump()};
}

TEST(LaterExport, BlocksNoDialogThatUsedTheIdentifier) {
    EXPECT_TRUE(rc::check([] {
        std::vector<Source> files;
        std::vector<Source> exports;
        int count = 0;
        for (auto const* server : {"shop", "depot"}) {
            std::vector<Target> targets;
            std::string script;
            for (int databases = *rc::gen::inRange(1, 3); databases > 0; --databases) {
                auto const& target =
                    targets.emplace_back(Target{server, fmt::format("Db{}", databases), ++count});
                script += setup_of(target) +
                          *rc::gen::element<std::string>("", "ALTER DATABASE CURRENT SET NEW_BROKER\n");
                for (int uses = *rc::gen::inRange(1, 3); uses > 0; --uses) {
                    std::string form = *rc::gen::element(dialog, notification, queried_dialog, queried_route);
                    if ((form == dialog || form == queried_dialog) && *rc::gen::arbitrary<bool>())
                        form.insert(0, "CREATE PROCEDURE Post{1} AS ");
                    script += use_of(target, form, fmt::format("Stock{}", ++count));
                }
            }
            RC_LOG() << script;
            files.push_back({fmt::format("{}.sql", server), script});
            exports.insert(*rc::gen::arbitrary<bool>() ? exports.begin() : exports.end(), export_of(targets));
        }
        auto const before = verdicts_of(files);
        RC_ASSERT(!before.empty() && before.find_first_not_of('+') == std::string::npos);
        if (*rc::gen::arbitrary<bool>()) files = {saved(files)};
        files.insert(files.end(), exports.begin(), exports.end());
        RC_ASSERT(verdicts_of(files) == before);
        RC_ASSERT(!has_stand_in_identifier(saved(files).text));
    }));
}

TEST(LaterExport, DoesNotReviveAnIdentifierThatWasReplaced) {
    for (auto const* form : {dialog, notification, queried_dialog, queried_route}) {
        SCOPED_TRACE(form);
        EXPECT_EQ(verdicts_of({script_with(form), export_of({shop()})}), "+");
        EXPECT_EQ(verdicts_of({script_with(form), export_of({shop(1)}), export_of({shop(2)})}), "-");
        EXPECT_EQ(
            verdicts_of({script_with(form, "ALTER DATABASE Sales SET NEW_BROKER"), export_of({shop()})}),
            "-");
    }
}

TEST(LaterExport, RevealsOnlyAnIdentifierThatWasUsedAfterAPossibleNewBroker) {
    std::string const renewal = "IF RAND() > 0.5 ALTER DATABASE Sales SET NEW_BROKER\nGO\n";
    EXPECT_EQ(verdicts_of({script_with(renewal + dialog + "\nALTER DATABASE Sales SET ENABLE_BROKER"),
                           export_of({shop()})}),
              "+");
    EXPECT_NE(verdicts_of({script_with(dialog, renewal), export_of({shop()})}), "+");
}

TEST(LaterExport, DoesNotOverwriteARouteThatHasTheSameIdentifier) {
    auto const with_routes = [](int guid_number) {
        auto views = formats::Json::parse(export_of({shop()}).text);
        views["sys.routes"].push_back({{"database_name", "Sales"},
                                       {"name", "ToStock"},
                                       {"remote_service_name", "Stock"},
                                       {"broker_instance", guid(guid_number)},
                                       {"address", "LOCAL"}});
        return import_of({script_with(queried_route), {"shop.json", views.dump()}}).reported;
    };
    auto const has_warning =
        testing::Contains(testing::Field(&formats::Reported::severity, Severity::warning));
    EXPECT_THAT(with_routes(1), testing::Not(has_warning));
    EXPECT_THAT(with_routes(2), has_warning);
}

// Each import numbers its placeholders from 1.
TEST(LaterExport, LeavesThePlaceholderOfAnotherSavedImportAlone) {
    Target const depot{"depot", "Parts", 2};
    auto const import = import_of(
        {saved({script_with(dialog)}),
         saved({{"depot.sql", setup_of(depot) + use_of(depot, dialog)}}, "depot.json"), export_of({shop()})});
    EXPECT_EQ(import.messages.at(0).message.to_broker_instance, BrokerIdentifier(guid(1)));
    EXPECT_EQ(import.messages.at(1).message.to_broker_instance, stand_in_identifier(2));
}

TEST(LaterExport, RevealsTheIdentifierInTheRoutesOfOtherServers) {
    Source const depot{"depot.sql",
                       fmt::format(":connect depot\nUSE Parts CREATE ROUTE Out WITH SERVICE_NAME = 'Stock', "
                                   "BROKER_INSTANCE = '{}', ADDRESS = 'TCP://shop:4022'",
                                   guid(9))};
    auto both = saved({script_with(dialog), depot});
    both.text.replace(both.text.find(guid(9)), guid(9).size(), stand_in_identifier(1).text());
    EXPECT_FALSE(has_stand_in_identifier(saved({both, export_of({shop()})}).text));
}

}  // namespace
}  // namespace ssbroute::scripts::later_export
