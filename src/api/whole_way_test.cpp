#include "api/whole_way.hpp"

#include <gtest/gtest.h>
#include <string>

#include "api/imported_network.hpp"
#include "api/repair_script.hpp"
#include "test_support/imports.hpp"

namespace ssbroute::api {
namespace {

constexpr auto ordering_server = R"(CREATE DATABASE Sales
GO
USE Sales
CREATE SERVICE OrderEntry ON QUEUE Q ([DEFAULT])
CREATE ROUTE ToParts WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://parts:4022'
)";
constexpr auto answering_server = R"(CREATE DATABASE Parts
GO
USE Parts
CREATE SERVICE OrderParts ON QUEUE Q ([DEFAULT])
)";

// The servers sales and parts, as a network.
formats::Import two_servers(std::string const& sales, std::string const& parts) {
    auto import = formats::import({{"sales", {{"sales.sql", sales}}}, {"parts", {{"parts.sql", parts}}}},
                                  test::import_options())
                      .value();
    auto network = network_of(import).value();
    for (std::size_t i = 0; i < import.instances.size(); ++i)
        import.instances[i].instance = network.instances[i].instance;
    return import;
}

std::vector<AskedMessage> order_from_sales(formats::Import const& import) {
    return messages_like(import, {.origin_database = "Sales", .to_service_name = ServiceName("OrderParts")},
                         test::import_options().now)
        .value();
}

std::optional<Obstacle> obstacle_in(formats::Import const& import) {
    return first_obstacle(import, order_from_sales(import).front());
}

TEST(FirstObstacle, IsNoneWhereMessageAndReplyArrive) {
    auto const parts = std::string(answering_server) +
                       "CREATE ROUTE Back WITH SERVICE_NAME = 'OrderEntry', ADDRESS = 'TCP://sales:4022'";
    EXPECT_FALSE(obstacle_in(two_servers(ordering_server, parts)));
}

TEST(FirstObstacle, IsTheServerThatLacksTheService) {
    auto const found = obstacle_in(two_servers(ordering_server, "CREATE DATABASE Parts"));
    ASSERT_TRUE(found);
    EXPECT_EQ(found->part, WayPart::message);
    EXPECT_EQ(found->server, 1U);
    ASSERT_FALSE(found->causes.empty());
    EXPECT_EQ(found->causes.front().kind, diagnosis::CauseKind::service_missing);
}

TEST(FirstObstacle, IsTheMissingWayBack) {
    auto const import = two_servers(ordering_server, answering_server);
    auto const found = obstacle_in(import);
    ASSERT_TRUE(found);
    EXPECT_EQ(found->part, WayPart::acknowledgement);
    ASSERT_FALSE(found->causes.empty());
    ASSERT_TRUE(found->causes.front().change);
    EXPECT_EQ(diagnosis::tsql(*found->causes.front().change),
              "CREATE ROUTE OrderEntry WITH SERVICE_NAME = 'OrderEntry', ADDRESS = 'TCP://sales:4022';");

    auto const script = repair_script(import, order_from_sales(import), first_obstacle);
    EXPECT_FALSE(obstacle_in(two_servers(ordering_server, answering_server + script)));
}

TEST(FirstObstacle, MayBeAnAddressOfNoServerThatIsKnown) {
    auto const sales = std::string("CREATE DATABASE Sales\nGO\nUSE Sales\n") +
                       "CREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://elsewhere:4022'";
    auto const found = obstacle_in(two_servers(sales, answering_server));
    ASSERT_TRUE(found);
    EXPECT_EQ(found->address, "TCP://elsewhere:4022");
}

}  // namespace
}  // namespace ssbroute::api
