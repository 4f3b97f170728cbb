#include "delivery/timeline/table_history.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <map>
#include <random>
#include <string>
#include <vector>

#include "delivery/timeline/decided.hpp"
#include "delivery/timeline/path_arbiter.hpp"
#include "test_support/timelines.hpp"

namespace ssbroute::table_history_test {
namespace {

using namespace ssbroute::delivery;
using namespace ssbroute::test;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

std::vector<std::string> names(RoutingTable const& table) {
    std::vector<std::string> result;
    for (auto const* one : table.as_given()) result.push_back(one->name);
    return result;
}

Message from(std::optional<std::string> origin, std::optional<BrokerIdentifier> identifier = std::nullopt) {
    return {std::move(origin), SentBy::initiator, ServiceName("OrderParts"), std::move(identifier)};
}

Expected<Timeline> timeline_of(std::vector<InstanceSetup> instances, std::vector<EventKind> const& events) {
    TimelineParts parts{start, {}, std::move(instances)};
    for (auto const& event : events) parts.events.push_back({start, event});
    return Timeline::create(std::move(parts));
}

TEST(TableHistoryTest, OmitsRoutesForOtherServicesAndIdentifiers) {
    TableHistory history({});
    std::size_t version = 0;
    for (Route const one : {route("Own").to("OrderParts").with(guid_1), route("Any"),
                            route("Ask").to(dynamic_routing_service).with(guid_3),
                            route("Twin").to("OrderParts").with(guid_2), route("Other").to("Billing")})
        ASSERT_TRUE(history.apply(RouteCreated{{}, one}, ++version));
    auto const identified = from("Shop", BrokerIdentifier(guid_1));
    EXPECT_THAT(names(history.excerpt(identified, 5)), UnorderedElementsAre("Own", "Any", "Ask"));
    EXPECT_EQ(history.last_change(identified.to_service_name, identified.to_broker_instance, 5), 3U);
    EXPECT_THAT(names(history.excerpt(from("Shop"), 5)), UnorderedElementsAre("Own", "Any", "Ask", "Twin"));
    EXPECT_EQ(history.last_change(identified.to_service_name, std::nullopt, 5), 4U);
    EXPECT_THAT(names(history.excerpt(identified, 0)), IsEmpty());
}

TEST(TableHistoryTest, RejectsADuplicateOrUnknownName) {
    auto const fault = [](std::vector<EventKind> const& events) {
        auto const made = timeline_of({instance("a", {database("Shop").routing_by({route("R")})})}, events);
        return made ? "" : made.error().where;
    };
    Endpoint const shop{0, "Shop"};
    EXPECT_EQ(fault({RouteCreated{shop, route("R")}}), "/events/0/route/name");
    EXPECT_EQ(fault({RouteAltered{shop, route("S")}}), "/events/0/route/name");
    EXPECT_EQ(fault({RouteDropped{shop, "R"}, RouteDropped{shop, "R"}}), "/events/1/name");
    EXPECT_EQ(fault({RouteDropped{{0, "Parts"}, "R"}}), "/events/0/database");
    EXPECT_EQ(fault({RouteDropped{shop, "R"}, RouteCreated{shop, route("R")}}), "");
}

TEST(TableHistoryTest, ChangedRoutesFollowAFailoverAndAMove) {
    auto principal = instance("a", {target(guid_1)});
    principal.mirrored_databases = {{"Parts", MirrorRole::principal}};
    auto mirror = instance("b", {target(guid_1), database("Shop")});
    mirror.mirrored_databases = {{"Parts", MirrorRole::mirror}};
    auto const timeline =
        timeline_of({principal, mirror},
                    {RouteCreated{{0, "Parts"}, route("Back")}, RouteCreated{{1, "Shop"}, route("Out")},
                     RoleChanged{1, MirrorRole::principal}, DatabaseMoved{{1, "Shop"}, 0}})
            .value();
    EXPECT_THAT(names(timeline.instance_for(from("Parts"), 1, 4).database("Parts")->routes),
                ElementsAre("Back"));
    EXPECT_THAT(names(timeline.instance_for(from("Shop"), 0, 4).database("Shop")->routes),
                ElementsAre("Out"));
}

TEST(TableHistoryTest, ARouteEventCopiesNoConfiguration) {
    auto const timeline =
        timeline_of({instance("a", {database("Shop")})}, {RouteCreated{{0, "Shop"}, route("R")}}).value();
    EXPECT_EQ(&timeline.after(0), &timeline.after(1));
}

// Every path of the decision, with its outcome, its route and whether it passed each rule.
std::string decisions(Instance const& at, Message const& message) {
    auto const scenario = Scenario::create(at, message, start.after_seconds(2)).value();
    ProfileOverTime const profile;
    PathArbiter arbiter(profile);
    Observer untraced;
    std::string result;
    do {
        auto const routed = route_copy(scenario, true, profile, arbiter, untraced);
        result += text(routed.outcome) + " by " + routed.decided.route + ":";
        for (auto const& one : rules)
            if (routed.decided.rules.contains(one.rule)) result += " " + std::string(one.id);
        result += "\n";
    } while (arbiter.move_on());
    return result;
}

// Two tables under random events, kept as plain lists.
class ChangingTables {
public:
    explicit ChangingTables(unsigned seed) : random_(seed) {}

    EventKind change() {
        Endpoint const table{0, one_of({"Shop", "msdb"})};
        auto& routes = tables_[table.database];
        std::string const name = one_of({"A", "B", "C", "D"});
        bool const existed = std::erase_if(routes, [&](Route const& one) { return one.name == name; }) > 0;
        if (existed && random_() % 2 == 0) return RouteDropped{table, name};
        auto next =
            route(name).at(one_of({"LOCAL", "LOCAL", "TCP://a.example:4022", "TCP://b.example:4022"}));
        if (random_() % 4 > 0)
            next.to(one_of({"OrderParts", "OrderParts", "Billing", dynamic_routing_service}));
        if (random_() % 2 == 0) next.with(one_of({guid_1, guid_2, guid_3}));
        if (random_() % 4 == 0) next.until(one_of({"1970-01-01T00:00:01Z", "1970-01-01T00:00:03Z"}));
        routes.push_back(next);
        return existed ? EventKind(RouteAltered{table, next}) : RouteCreated{table, next};
    }

    InstanceSetup setup() {
        return forwarder("a", tables_["msdb"],
                         {target(guid_1), database("Shop").routing_by(tables_["Shop"]),
                          database("Bills").identified_by(guid_2).offering({"Billing"}),
                          database("Spare").offering({"Billing", "OrderParts"})});
    }

private:
    char const* one_of(std::vector<char const*> const& values) { return values[random_() % values.size()]; }

    std::mt19937 random_;
    std::map<std::string, std::vector<Route>> tables_;
};

TEST(TableHistoryTest, DecidesAsTheWholeTablesOfEachVersionDo) {
    ChangingTables tables(1);
    for (int i = 0; i < 8; ++i) tables.change();
    std::vector<InstanceSetup> versions = {tables.setup()};
    std::vector<EventKind> events;
    for (int i = 0; i < 200; ++i) {
        events.push_back(tables.change());
        versions.push_back(tables.setup());
    }
    auto const timeline = timeline_of({versions.front()}, events).value();
    for (auto const& message : {from("Shop"), from("Shop", BrokerIdentifier(guid_2)), from(std::nullopt)}) {
        auto const* origin = message.origin_database ? &*message.origin_database : nullptr;
        std::vector<std::string> expected;
        for (std::size_t version = 0; version < versions.size(); ++version) {
            expected.push_back(decisions(versions[version].instance, message));
            ASSERT_EQ(decisions(timeline.instance_for(message, 0, version), message), expected.back())
                << version;
            auto const last = timeline.last_route_change(0, origin, message.to_service_name,
                                                         message.to_broker_instance, version);
            ASSERT_EQ(expected.at(last), expected.back()) << version;
        }
    }
}

}  // namespace
}  // namespace ssbroute::table_history_test
