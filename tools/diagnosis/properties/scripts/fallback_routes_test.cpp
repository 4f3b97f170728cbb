// LOCATE-4 permits both stopping and going back, so a cause names the route that going back would take.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/properties/scripts/export_testing.hpp"

namespace ssbroute::scripts::fallback_routes {
namespace {

using testing::Each;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr auto parts_guid = "6f9619ff-8b86-d011-b42d-00c04fc964ff";

TimedExport sender() {
    auto shop = shop_at(9).complete().waiting(5, 3);
    shop.last_row()["to_broker_instance"] = parts_guid;
    shop.views["sys.databases"][0]["service_broker_guid"] = test::guid_1;
    shop.views["sys.databases"][1]["service_broker_guid"] = test::guid_2;
    return shop;
}

TimedExport target() {
    auto depot = depot_at(9).complete();
    depot.views["sys.databases"][0]["service_broker_guid"] = test::guid_3;
    depot.views["sys.databases"][1]["service_broker_guid"] = parts_guid;
    return depot;
}

TimedExport with_catch_all(TimedExport server, std::string const& database, std::string const& address) {
    server.views["sys.routes"].push_back(
        {{"database_name", database}, {"name", "Rest"}, {"address", address}});
    return server;
}

// The notes about LOCATE-4 from `where`, and those from `lint`. The message must be blocked.
std::vector<std::vector<std::string>> notes(std::vector<Source> const& files) {
    auto const found = diagnosis_of(files);
    EXPECT_EQ(found.answers.at(0).verdict, diagnosis::Verdict::blocked);
    std::vector<std::vector<std::string>> all;
    for (auto const& diagnostics :
         {found.answers.at(0).diagnostics, diagnosis::lint(found.estate).findings}) {
        auto& of_command = all.emplace_back();
        for (auto const& one : diagnostics)
            for (auto const& note : one.notes)
                if (note.find("LOCATE-4") != std::string::npos) of_command.push_back(note);
    }
    return all;
}

TEST(FallbackRoutes, AreNamedInBothDirections) {
    auto const shop = sender().routes_to("").service("Sales", "Stock");
    EXPECT_THAT(notes({with_catch_all(shop, "Sales", "TCP://depot:4022"), target()}),
                Each(ElementsAre(HasSubstr("route Rest in database Sales"))));
    auto const depot = target().routes_to("").service("Parts", "Orders");
    EXPECT_THAT(notes({sender(), with_catch_all(depot, "Parts", "TCP://shop:4022")}),
                Each(ElementsAre(HasSubstr("route Rest in database Parts"))));
}

TEST(FallbackRoutes, AreNotNamedUnlessTheyWouldSendTheMessage) {
    auto const shop = sender().routes_to("").service("Sales", "Stock");
    EXPECT_THAT(notes({shop, target()}), Each(IsEmpty()));
    EXPECT_THAT(notes({with_catch_all(shop, "Sales", "TRANSPORT"), target()}), Each(IsEmpty()));
    auto expired = with_catch_all(shop, "Sales", "TCP://depot:4022");
    expired.views["sys.routes"].back()["lifetime"] = at_hour(1);
    EXPECT_THAT(notes({expired, target()}), Each(IsEmpty()));
}

TEST(FallbackRoutes, NeedForwardingForAnIncomingMessage) {
    auto shop =
        with_catch_all(sender().routes_to("shop:4022").service("Sales", "Stock"), "msdb", "TCP://depot:4022");
    EXPECT_THAT(notes({shop, target()}), Each(IsEmpty()));
    shop.views["sys.service_broker_endpoints"][0]["is_message_forwarding_enabled"] = true;
    EXPECT_THAT(notes({shop, target()}), Each(ElementsAre(HasSubstr("route Rest in database msdb"))));
}

TEST(FallbackRoutes, AreNamedInTheFindingOfATableCheck) {
    auto const shop = sender().routes_to("").route("Typo", "stock", "depot:4022").service("Sales", "Stock");
    EXPECT_THAT(notes({with_catch_all(shop, "Sales", "TCP://depot:4022"), target()}),
                Each(ElementsAre(HasSubstr("route Rest in database Sales"))));
}

}  // namespace
}  // namespace ssbroute::scripts::fallback_routes
