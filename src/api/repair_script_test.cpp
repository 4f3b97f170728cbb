#include "api/repair_script.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "test_support/builders.hpp"
#include "test_support/imports.hpp"

namespace ssbroute::api {
namespace {

using testing::HasSubstr;
using testing::Not;

struct Case {
    std::string title;
    /// Behind the databases Sales and Parts, in Sales.
    std::string tables;
    /// Of the message from Sales to OrderParts, once the repairs are imported behind the tables.
    std::string outcome;
    std::string service = "OrderParts";
};

formats::Import import_of(std::vector<std::string> const& scripts) {
    std::vector<formats::Source> sources;
    for (auto const& text : scripts) sources.push_back({"script.sql", text});
    return formats::import({{"", sources}}, test::import_options()).value();
}

std::vector<AskedMessage> from_sales(formats::Import const& import, std::string const& service) {
    return messages_like(import, {.origin_database = "Sales", .to_service_name = ServiceName(service)},
                         test::import_options().now)
        .value();
}

std::string outcomes(formats::Import const& import, std::string const& service) {
    RoutingProcess process(from_sales(import, service).front().scenario);
    std::string text;
    for (auto const& one : answer(process, {}, OtherReadings::left_out).permitted)
        text += (text.empty() ? "" : ", or ") + test::text(one);
    return text;
}

std::string const databases = R"(
CREATE DATABASE Sales
CREATE DATABASE Parts
GO
USE Sales
GO
)";

TEST(RepairScript, MakesTheAnswerRightBehindTheTables) {
    std::string const to_parts = "ADDRESS = 'TCP://parts:4022'\n";
    std::string const service_in_parts =
        "USE Parts\nGO\nCREATE SERVICE OrderParts ON QUEUE Q ([DEFAULT])\nGO\n";
    std::vector<Case> const cases = {
        {"letter case", "CREATE ROUTE R WITH SERVICE_NAME = 'orderparts', " + to_parts,
         "send TCP://parts:4022"},
        {"blank", "CREATE ROUTE R WITH SERVICE_NAME = 'OrderParts ', " + to_parts, "send TCP://parts:4022"},
        {"typing error", "CREATE ROUTE R WITH SERVICE_NAME = 'OrdrParts', " + to_parts,
         "send TCP://parts:4022"},
        {"names that need quotes",
         "CREATE ROUTE [it's ]] R] WITH SERVICE_NAME = N'//größe/it''s $(x) <a, b>', " + to_parts,
         "send TCP://parts:4022", "//Größe/it's $(x) <a, b>"},
        {"expired", "CREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', LIFETIME = 1, " + to_parts,
         "send TCP://parts:4022"},
        {"address without port", "CREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://parts'",
         "send TCP://parts:4022"},
        {"port of the clients",
         "CREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://parts:1433'",
         "send TCP://parts:4022"},
        {"LOCAL without the service", "CREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'LOCAL'",
         "send TCP://SERVER:4022"},
        {"no route", "", "send TCP://SERVER:4022"},
        {"no route to a service here", "DROP ROUTE AutoCreatedLocal\nGO\n" + service_in_parts,
         "deliver Parts"},
        {"route in msdb", "USE msdb\nGO\nCREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', " + to_parts,
         "send TCP://parts:4022"},
        {"the sender's broker is off",
         "CREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', " + to_parts +
             "GO\nALTER DATABASE Sales SET DISABLE_BROKER",
         "send TCP://parts:4022"},
        {"the target's broker is off", service_in_parts + "ALTER DATABASE Parts SET DISABLE_BROKER",
         "deliver Parts"},
        {"back to this server, which does not forward",
         "CREATE ENDPOINT E STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER ()\n"
         "CREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://localhost:4022'\nGO\n"
         "USE msdb\nGO\nCREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', " +
             to_parts,
         "forward TCP://parts:4022"},
        {"back to this server, where msdb has no route",
         "CREATE ENDPOINT E STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER ()\n"
         "CREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://localhost:4022'\nGO\n"
         "USE msdb\nGO\nDROP ROUTE AutoCreatedLocal\nGO\n" +
             service_in_parts,
         "deliver Parts"},
        {"several at once",
         "CREATE ROUTE R WITH SERVICE_NAME = 'orderparts', LIFETIME = 1, ADDRESS = 'TCP://parts:1433'\nGO\n"
         "ALTER DATABASE Sales SET DISABLE_BROKER",
         "send TCP://parts:4022"},
    };
    for (auto const& one : cases) {
        // A LIFETIME of a second is over a minute later.
        auto options = test::import_options();
        options.variables["x"] = "$(x)";
        options.strictness = formats::Strictness::lenient;
        auto tables = formats::import({{"", {{"tables.sql", databases + one.tables}}}}, options).value();
        options.now = options.now.after_seconds(60);
        auto const asked = messages_like(
            tables, {.origin_database = "Sales", .to_service_name = ServiceName(one.service)}, options.now);
        auto const script = repair_script(tables, asked.value());
        auto const import = formats::to_line(formats::write_import(tables));
        auto const mended =
            formats::import({{"", {{"tables.json", import}, {"repairs.sql", script}}}}, options);
        ASSERT_TRUE(mended) << one.title << ": " << mended.error().message;
        for (auto const& reported : mended->reported)
            if (reported.place.file == "repairs.sql") {
                EXPECT_EQ(reported.severity, Severity::note) << one.title << ": " << reported.message << "\n"
                                                             << script;
            }
        EXPECT_EQ(outcomes(*mended, one.service), one.outcome) << one.title << "\n" << script;
    }
}

TEST(RepairScript, ChangesNoRouteThatAnotherMessageNeeds) {
    auto const tables = import_of(
        {databases + "CREATE ROUTE R WITH SERVICE_NAME = 'orderparts', ADDRESS = 'TCP://parts:4022'"});
    auto asked = from_sales(tables, "orderparts");
    asked.push_back(from_sales(tables, "OrderParts").front());
    auto const script = repair_script(tables, asked);
    EXPECT_THAT(script, Not(HasSubstr("ALTER")));
    auto const mended = import_of({formats::to_line(formats::write_import(tables)), script});
    EXPECT_EQ(outcomes(mended, "orderparts"), "send TCP://parts:4022");
    EXPECT_EQ(outcomes(mended, "OrderParts"), "send TCP://parts:4022");
}

TEST(RepairScript, HasEachReasonAsAComment) {
    auto const tables = import_of(
        {databases + "CREATE ROUTE R WITH SERVICE_NAME = 'orderparts', ADDRESS = 'TCP://parts:4022'"});
    EXPECT_EQ(repair_script(tables, from_sales(tables, "OrderParts")),
              "USE Sales;\nGO\n"
              "-- Route R is for 'orderparts', the message for 'OrderParts': letter case counts.\n"
              "ALTER ROUTE R WITH SERVICE_NAME = 'OrderParts';\nGO\n");
    EXPECT_EQ(repair_script(tables, from_sales(tables, "orderparts")),
              "-- No route keeps a message from arriving.\n");
}

}  // namespace
}  // namespace ssbroute::api
