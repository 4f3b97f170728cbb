#include "api/message_answer.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>

namespace ssbroute::api {
namespace {

constexpr auto sales_script = R"(CREATE DATABASE Sales
GO
USE Sales
CREATE ROUTE R WITH SERVICE_NAME = 'orderparts', ADDRESS = 'TCP://parts:4022'
)";

formats::Json answers(std::string const& text, std::string const& options) {
    auto const result = where(text, options);
    EXPECT_TRUE(result) << result.error().message;
    return formats::parse_json(*result).value();
}

TEST(Where, SaysTheCauseAndTheRepair) {
    auto const found = answers(sales_script, R"({"to": "OrderParts", "from": "Sales"})");
    ASSERT_EQ(found["answers"].size(), 1U);
    auto const& answer = found["answers"][0];
    EXPECT_EQ(answer["permitted"], formats::Json::parse(R"([{"outcome": "delay"}])"));
    EXPECT_EQ(answer["causes"], formats::Json::parse(R"([{
        "id": "route-for-another-service",
        "sentence": "Route R is for 'orderparts', the message for 'OrderParts': letter case counts.",
        "repair": {"statement": "ALTER ROUTE R WITH SERVICE_NAME = 'OrderParts';", "database": "Sales"}}])"));
    EXPECT_THAT(found["script"].get<std::string>(), testing::HasSubstr("ALTER ROUTE R"));
}

TEST(Where, AsksAlsoForEachDatabaseThatKnowsTheService) {
    auto const found = answers(sales_script, R"({"to": "OrderParts"})");
    ASSERT_EQ(found["answers"].size(), 2U);
    EXPECT_TRUE(found["answers"][0]["message"]["origin_database"].is_null());
    EXPECT_EQ(found["answers"][1]["message"]["origin_database"], "Sales");
}

TEST(Where, SaysWhatTheServerReports) {
    auto const found = answers(std::string("database_name,to_service_name,transmission_status\n") +
                                   "Sales,OrderParts,\"Target queue is disabled.\"\n",
                               "");
    EXPECT_EQ(found["answers"][0]["transmission_status"]["agrees"], false);
}

TEST(Where, SaysWhatWasAssumed) {
    auto const queue = "database_name,to_service_name,transmission_status\nSales,OrderParts,\n";
    auto const found = answers(queue, "");
    ASSERT_FALSE(found["answers"][0]["assumptions"].empty());
    EXPECT_EQ(found["answers"][0]["assumptions"][0]["id"], "routes-not-given");
    EXPECT_EQ(found["answers"][0]["assumptions"][0]["database"], "Sales");
}

TEST(Where, SaysThatAServiceWithoutContractRefusesMessages) {
    auto const shop = "CREATE DATABASE Shop\nGO\nUSE Shop\nCREATE QUEUE Q\nCREATE SERVICE Stock ON QUEUE Q";
    auto const refused = answers(shop, R"({"to": "Stock", "from": "Shop"})");
    ASSERT_FALSE(refused["answers"][0]["causes"].empty());
    EXPECT_EQ(refused["answers"][0]["causes"][0]["id"], "service-without-contract");
    auto const taken = answers(std::string(shop) + " ([DEFAULT])", R"({"to": "Stock", "from": "Shop"})");
    EXPECT_TRUE(taken["answers"][0]["causes"].empty());
}

TEST(Where, RefusesAnotherSide) {
    auto const result = where(sales_script, R"({"to": "OrderParts", "sent_by": "both"})");
    ASSERT_FALSE(result);
    EXPECT_EQ(result.error().where, "/sent_by");
}

}  // namespace
}  // namespace ssbroute::api
