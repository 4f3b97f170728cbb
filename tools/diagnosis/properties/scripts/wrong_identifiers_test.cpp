// A route has the broker identifier of a database that lacks its service, and no fix may repeat it.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/estate/copies.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::wrong_identifiers {
namespace {

using diagnosis::Diagnostic;
using diagnosis::Kind;
using testing::HasSubstr;

constexpr auto store_guid = "a3000000-0000-4000-8000-000000000001";
constexpr auto yard_guid = "b7000000-0000-4000-8000-000000000002";
constexpr auto other_guid = "c9000000-0000-4000-8000-000000000003";

Source identifier_export(std::string const& server, std::string const& database, std::string const& guid) {
    formats::Json views;
    views["server_properties"].push_back({{"server_name", server}});
    views["sys.databases"].push_back(
        {{"name", database}, {"is_broker_enabled", true}, {"service_broker_guid", guid}});
    return {server + ".json", views.dump()};
}

Source store_export() { return identifier_export("store", "Store", store_guid); }
Source yard_export() { return identifier_export("depot", "Yard", yard_guid); }

// Replaces the route from Store to Depot. An empty `guid` stands for a query for Store's own identifier.
std::string route_out(std::string const& guid, std::string const& address, std::string const& lifetime = "") {
    return fmt::format(R"sql(:connect store
USE Store DROP ROUTE Out
DECLARE @guid char(36) = {}
EXEC ('CREATE ROUTE Out WITH SERVICE_NAME = ''Depot'', BROKER_INSTANCE = ''' + @guid + ''', {}ADDRESS = ''{}''')
GO
)sql",
                       guid.empty() ? "(SELECT service_broker_guid FROM sys.databases WHERE name = DB_NAME())"
                                    : "'" + guid + "'",
                       lifetime, address);
}

diagnosis::Diagnosis diagnosis_after(std::string const& change, std::vector<Source> sources = {}) {
    sources.insert(sources.begin(), {"setup.sql", working_setup});
    sources.push_back({"change.sql", change});
    return diagnosis_of(std::move(sources));
}

// Why the dialog to Depot is blocked.
Diagnostic first_cause(diagnosis::Diagnosis const& found) { return found.answers.at(2).diagnostics.at(0); }

Diagnostic lint_finding(diagnosis::Diagnosis const& found, std::string const& route) {
    for (auto const& one : diagnosis::lint(found.estate).findings)
        if (one.routes == std::vector{route}) return one;
    ADD_FAILURE() << "lint does not report route " << route;
    return {};
}

void expect_advice(Diagnostic const& cause, std::string const& database) {
    EXPECT_THAT(cause.advice, HasSubstr("BROKER_INSTANCE to the service_broker_guid of " + database));
    EXPECT_FALSE(cause.fix);
}

Route new_route(Diagnostic const& cause) {
    return std::get<sql::CreateRoute>(cause.fix.value().change).route;
}

TEST(WrongIdentifier, GetsAdviceIfTheRightOneIsNotGiven) {
    for (auto const& exports : {std::vector<Source>(), std::vector{store_export()}}) {
        auto const found = diagnosis_after(route_out("", "TCP://depot:4022"), exports);
        expect_advice(first_cause(found), "database Yard on depot");
        expect_advice(lint_finding(found, "Out"), "database Yard on depot");
    }
}

TEST(WrongIdentifier, IsCorrectedIfTheRightOneIsGiven) {
    auto const cause = first_cause(
        diagnosis_after(route_out(store_guid, "TCP://depot:4022"), {store_export(), yard_export()}));
    EXPECT_EQ(std::get<sql::AlterRoute>(cause.fix.value().change).after.broker_instance,
              BrokerIdentifier(yard_guid));
}

TEST(WrongIdentifier, OfALocalRouteIsLeftOutOfTheNetworkRoute) {
    for (auto const& exports : {std::vector<Source>(), std::vector{store_export(), yard_export()}}) {
        auto const route = new_route(first_cause(diagnosis_after(route_out("", "LOCAL"), exports)));
        EXPECT_EQ(route.address, Address("TCP://depot:4022"));
        EXPECT_EQ(route.broker_instance, std::nullopt);
    }
}

TEST(WrongIdentifier, OfAReturnRouteGetsAdvice) {
    auto const found = diagnosis_after(R"sql(:connect depot
USE Yard DROP ROUTE Back
DECLARE @guid char(36) = (SELECT service_broker_guid FROM sys.databases WHERE name = DB_NAME())
EXEC ('CREATE ROUTE Back WITH SERVICE_NAME = ''Till'', BROKER_INSTANCE = ''' + @guid + ''', ADDRESS = ''TCP://store:4022''')
)sql");
    EXPECT_EQ(new_route(first_cause(found)).broker_instance, std::nullopt);
    expect_advice(lint_finding(found, "Back"), "database Store on store");
}

TEST(WrongIdentifier, IsNotPassedOnToAForwardersNewRoute) {
    auto const cause =
        first_cause(diagnosis_after(route_out(store_guid, "TCP://hub:4022") + R"sql(:connect hub
CREATE ENDPOINT Gate STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER (MESSAGE_FORWARDING = ENABLED)
USE msdb CREATE ROUTE Back WITH SERVICE_NAME = 'Till', ADDRESS = 'TCP://store:4022'
)sql",
                                    {store_export()}));
    EXPECT_EQ(cause.server, "hub");
    EXPECT_EQ(new_route(cause).address, Address("TCP://depot:4022"));
    EXPECT_EQ(new_route(cause).broker_instance, std::nullopt);
}

TEST(WrongIdentifier, IsNotRenewedWithAnExpiredRoute) {
    auto import = import_of({{"setup.sql", working_setup},
                             store_export(),
                             {"change.sql", route_out(store_guid, "TCP://depot:4022", "LIFETIME = 60, ")}});
    auto const estate = api::estate_of(std::move(import), {}, script_time().after_seconds(61)).value();
    auto const cause = first_cause(diagnosis::diagnose(estate).value());
    EXPECT_EQ(cause.kind, Kind::route_expired);
    EXPECT_EQ(new_route(cause).broker_instance, std::nullopt);
    EXPECT_NE(cause.fix.value().grade, sql::Grade::verified);
}

TEST(RouteIdentifier, StaysIfItsDatabaseHasTheService) {
    auto const route =
        new_route(first_cause(diagnosis_after(route_out(yard_guid, "LOCAL"), {yard_export()})));
    EXPECT_EQ(route.address, Address("TCP://depot:4022"));
    EXPECT_EQ(route.broker_instance, BrokerIdentifier(yard_guid));
}

TEST(RouteIdentifier, StaysIfItsDatabaseMayHaveTheService) {
    auto const identifier_after = [](std::string const& script) {
        auto const found = diagnosis_after(route_out(other_guid, "LOCAL") + script,
                                           {identifier_export("annex", "Shed", other_guid)});
        return new_route(first_cause(found)).broker_instance;
    };
    auto const with_service =
        std::string(":connect annex\nUSE Shed CREATE QUEUE Q CREATE SERVICE Tools ON QUEUE Q\n");
    EXPECT_EQ(identifier_after(""), BrokerIdentifier(other_guid));
    EXPECT_EQ(identifier_after(with_service + "IF EXISTS (SELECT * FROM T) CREATE SERVICE Depot ON QUEUE Q"),
              BrokerIdentifier(other_guid));
    EXPECT_EQ(identifier_after(with_service), std::nullopt);
}

// The causes for Store's dialog to Depot after its route has expired, if Yard has no such service yet.
std::vector<Diagnostic> causes_without_service(std::string const& change, std::vector<Source> more = {}) {
    std::vector<Source> sources = {
        {"setup.sql", working_setup},
        store_export(),
        yard_export(),
        {"change.sql",
         ":connect depot\nUSE Yard DROP SERVICE Depot CREATE SERVICE Other ON QUEUE DepotQueue\nGO\n" +
             change}};
    sources.insert(sources.end(), more.begin(), more.end());
    auto const estate =
        api::estate_of(import_of(std::move(sources)), {}, script_time().after_seconds(61)).value();
    return diagnosis::diagnose(estate).value().answers.at(2).diagnostics;
}

std::string expiring_route(std::string const& guid, std::string const& options = "") {
    return route_out(guid, "TCP://depot:4022", "LIFETIME = 60, " + options);
}

TEST(MissingService, KeepsTheIdentifierAndIsASecondCause) {
    for (std::string const mirror : {"", "MIRROR_ADDRESS = ''TCP://depot2:4022'', "}) {
        auto const causes = causes_without_service(expiring_route(yard_guid, mirror));
        ASSERT_GE(causes.size(), 2U);
        EXPECT_EQ(causes[0].kind, Kind::route_expired);
        EXPECT_EQ(new_route(causes[0]).broker_instance, BrokerIdentifier(yard_guid));
        EXPECT_EQ(new_route(causes[0]).mirror_address.has_value(), !mirror.empty());
        EXPECT_EQ(causes[1].server, "depot");
        EXPECT_THAT(causes[1].message, HasSubstr("service"));
    }
}

TEST(MissingService, DoesNotKeepTheIdentifierIfAnotherDatabaseMayHaveTheService) {
    auto const identifier_after = [](std::string const& script, std::vector<Source> more = {}) {
        return new_route(causes_without_service(expiring_route(yard_guid) + script, std::move(more)).at(0))
            .broker_instance;
    };
    std::string const shed = ":connect annex\nCREATE DATABASE Shed USE Shed CREATE QUEUE Q\n";
    EXPECT_EQ(identifier_after(shed), BrokerIdentifier(yard_guid));
    EXPECT_EQ(identifier_after(shed + "CREATE SERVICE Depot ON QUEUE Q"), std::nullopt);
    EXPECT_EQ(identifier_after(shed + "IF EXISTS (SELECT * FROM T) CREATE SERVICE Depot ON QUEUE Q"),
              std::nullopt);
    EXPECT_EQ(identifier_after("", {identifier_export("annex", "Shed", other_guid)}), std::nullopt);
}

TEST(MissingService, DoesNotKeepTheSendersIdentifier) {
    EXPECT_EQ(new_route(causes_without_service(expiring_route(store_guid)).at(0)).broker_instance,
              std::nullopt);
}

TEST(MissingService, KeepsOnlyAnIdentifierAheadOfAForwarder) {
    auto const identifier_at_hub = [](std::string const& guid) {
        auto const cause = causes_without_service(route_out(guid, "TCP://hub:4022") + R"sql(:connect hub
CREATE ENDPOINT Gate STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER (MESSAGE_FORWARDING = ENABLED)
USE msdb CREATE ROUTE Onward WITH SERVICE_NAME = 'Depot', LIFETIME = 60, ADDRESS = 'TCP://depot:4022'
)sql")
                               .at(0);
        EXPECT_EQ(cause.server, "hub");
        return new_route(cause).broker_instance;
    };
    EXPECT_EQ(identifier_at_hub(yard_guid), BrokerIdentifier(yard_guid));
    EXPECT_EQ(identifier_at_hub(store_guid), std::nullopt);
}

// Every database has the built-in services, although no script creates them.
TEST(RouteIdentifier, IsNeverWrongForABuiltInService) {
    auto const estate = diagnosis_after(":connect store\nUSE Store", {store_export()}).estate;
    auto const is_wrong_for = [&](std::string_view service) {
        return diagnosis::has_wrong_identifier(
            estate, {ServiceName(std::string(service)), BrokerIdentifier(store_guid)});
    };
    EXPECT_FALSE(is_wrong_for(built_in_services.front()));
    EXPECT_TRUE(is_wrong_for("Depot"));
}

}  // namespace
}  // namespace ssbroute::scripts::wrong_identifiers
