// The addresses that a fix may introduce.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>

#include "diagnosis/fixes/grading_testing.hpp"

namespace ssbroute::test {
namespace {

using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;

// Parts lacks its return route to shop.
class NewAddress : public GradeTest {
public:
    NewAddress() { parts.routes.clear(); }

    void add_neighbor(std::string const& address, std::string const& server = "depot") {
        auto& databases = hosts[server].databases;
        auto const name = "Neighbor" + std::to_string(databases.size());
        databases[name].routes = {route("Other").to("Orders").at("TCP://" + address)};
    }

    [[nodiscard]] std::string fix_note() const { return answered().diagnostics.at(0).fix.value().note; }
};

TEST_F(NewAddress, UsesTheHostOfAnotherRouteOnlyWithAnAlias) {
    for (std::string const host : {"staging", "shop.lab.test", "192.0.2.7"}) {
        aliases.clear();
        hosts["depot"].databases["Lab"].routes = {route_via("Orders", host)};
        EXPECT_THAT(fixes(), EndsWith("'TCP://shop:4022';"));
        EXPECT_THAT(fix_note(), testing::AllOf(HasSubstr(host), HasSubstr("--alias")));
        aliases = {{host, "shop"}};
        EXPECT_THAT(fixes(), EndsWith("'TCP://" + host + ":4022';"));
        EXPECT_THAT(fix_note(), Not(HasSubstr("--alias")));
    }
}

TEST_F(NewAddress, NeedsAnAliasToChooseAmongDomains) {
    for (auto const* address : {"shop:4022", "shop.lab.test:4022"}) add_neighbor(address);
    add_neighbor("shop.live.test:4022", "west");
    EXPECT_EQ(failed_condition(), Condition::verifiable);
    aliases = {{"shop.live.test", "shop"}};
    EXPECT_THAT(fixes(), EndsWith("'TCP://shop.live.test:4022';"));
}

TEST_F(NewAddress, KeepsThePortOfAnAliasAndPrefersTheNameThatThisServerUses) {
    aliases = {{"gate:14022", "shop"}};
    EXPECT_THAT(fixes(), EndsWith("'TCP://gate:14022';"));
    add_neighbor("gate:14022", "west");
    EXPECT_THAT(fixes(), EndsWith("'TCP://gate:14022';"));
    add_neighbor("shop:4022");
    EXPECT_THAT(fixes(), EndsWith("'TCP://shop:4022';"));
}

TEST_F(NewAddress, PrefersANameThatRoutesUseToAnUnusedAlias) {
    aliases = {{"gate", "shop"}};
    EXPECT_THAT(fixes(), EndsWith("'TCP://gate:4022';"));
    add_neighbor("shop:4022", "west");
    EXPECT_THAT(fixes(), EndsWith("'TCP://shop:4022';"));
}

TEST_F(NewAddress, NeverHasTheUnmappedPortOfAnAliasedHost) {
    aliases = {{"shop:14022", "shop"}};
    EXPECT_THAT(fixes(), EndsWith("'TCP://shop:14022';"));
    add_neighbor("SHOP:4022");
    EXPECT_THAT(fixes(), EndsWith("'TCP://shop:14022';"));
}

TEST_F(NewAddress, IsNeverAClientOnlyAliasEvenIfTheServerHasNoOtherName) {
    hosts["localhost"].databases["Parts"] = {guid_2, {"Stock"}, {route_via("Orders", "shop")}};
    hosts.erase("depot");
    sales.routes.clear();
    aliases = {{"front", "localhost"}};
    EXPECT_THAT(fixes(), EndsWith("'TCP://front:4022';"));
    aliases.front().binds_files = true;
    EXPECT_EQ(fixes(), "");
}

TEST_F(NewAddress, NeverComesFromAnAliasWithAComma) {
    aliases = {{"gate,14022", "shop"}};
    add_neighbor("gate:14022");
    EXPECT_THAT(fixes(), EndsWith("'TCP://shop:4022';"));
}

TEST_F(NewAddress, IgnoresALoopbackNameOfAnotherComputer) {
    aliases = {{"localhost:14022", "shop"}};
    add_neighbor("localhost:14022");
    EXPECT_THAT(fixes(), EndsWith("'TCP://shop:4022';"));
}

TEST_F(NewAddress, TakesAnUnknownPortOnlyFromRoutesThatAgree) {
    hosts["shop"].port.reset();
    add_neighbor("shop.lab.test:5022");
    EXPECT_THAT(fixes(), EndsWith("'TCP://shop:5022';"));
    add_neighbor("shop:6022");
    EXPECT_EQ(failed_condition(), Condition::verifiable);
}

TEST_F(NewAddress, UsesAListenerOnlyForTheDatabasesOfItsGroup) {
    hosts["shop"].background.facts.listeners = {"front"};
    add_neighbor("front:4022");
    EXPECT_THAT(fixes(), EndsWith("'TCP://shop:4022';"));
    add_neighbor("shop:4022");
    facts("shop", "Sales").role = Known<ReplicaRole>{ReplicaRole::primary};
    EXPECT_THAT(fixes(), EndsWith("'TCP://front:4022';"));
}

TEST_F(NewAddress, NamesAMirrorOnlyIfThePartnerIsGiven) {
    facts("shop", "Sales").role = Known<ReplicaRole>{ReplicaRole::principal};
    Route other = route_via("Orders", "shop").with(guid_1);
    other.mirror_address.emplace("TCP://spare.lab.test:4022");
    hosts["depot"].databases["Lab"].routes = {other};
    EXPECT_THAT(fixes(), EndsWith(" ADDRESS = 'TCP://shop:4022';"));
    EXPECT_THAT(fix_note(), HasSubstr("add MIRROR_ADDRESS"));
    hosts["spare"].databases["Sales"] = {guid_1};
    facts("spare", "Sales").role = Known<ReplicaRole>{ReplicaRole::mirror};
    EXPECT_THAT(fixes(), EndsWith("'TCP://shop:4022', MIRROR_ADDRESS = 'TCP://spare:4022';"));
    EXPECT_THAT(fix_note(), Not(HasSubstr("add MIRROR_ADDRESS")));
}

TEST_F(NewAddress, IsNotNeededToRenewARouteOrCorrectItsServiceName) {
    add_neighbor("shop.lab.test:4022");
    Route expired = route_via("Orders", "shop.live.test").with(guid_1);
    expired.mirror_address.emplace("TCP://spare:4022");
    auto misspelled = expired;
    misspelled.remote_service_name.emplace("Ordesr");
    expired.lifetime = time("2001-01-01T00:00:00Z");
    for (auto const& old : {expired, misspelled}) {
        parts.routes = {old};
        EXPECT_THAT(fixes(), EndsWith("'TCP://shop.live.test:4022', MIRROR_ADDRESS = 'TCP://spare:4022';"));
    }
}

TEST_F(NewAddress, IsOnlySuggestedByAnotherRouteIfTheTargetIsNotGiven) {
    hosts["shop"].databases["Lab"].routes = sales.routes;
    sales.routes.clear();
    hosts.erase("depot");
    EXPECT_EQ(failed_condition(), Condition::verifiable);
    EXPECT_THAT(decisions(), EndsWith("'TCP://depot:4022';"));
}

}  // namespace
}  // namespace ssbroute::test
