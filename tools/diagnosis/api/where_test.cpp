#include "diagnosis/api/where.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <list>
#include <string>
#include <string_view>
#include <utility>

#include "api/oracle.hpp"

namespace ssbroute::api {
namespace {

using formats::Json;
using testing::HasSubstr;
using testing::Not;

class WhereInFiles : public testing::Test {
protected:
    void add_file(std::string name, std::string server, std::string text) {
        input_.push_back({texts_.emplace_back(std::move(text)), std::move(name), std::move(server)});
    }

    void put_files_in_folder(std::string const& folder) {
        for (auto& file : input_) {
            file.name = fmt::format("{}/{}", folder, file.name);
            file.folder = folder;
        }
    }

    void remove_last_file() { input_.pop_back(); }

    void add_server(std::string const& name, std::string_view service, std::string_view more = "") {
        add_file(name + ".sql", name,
                 fmt::format(
                     "CREATE ENDPOINT E STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER;\n"
                     "CREATE DATABASE App;\nGO\nUSE App; CREATE QUEUE Q;\n"
                     "CREATE SERVICE [{}] ON QUEUE Q ([DEFAULT]); DECLARE @h uniqueidentifier;\n{}",
                     service, more));
    }

    static std::string route_sql(std::string_view service, std::string_view host) {
        return fmt::format("CREATE ROUTE [to {1}] WITH SERVICE_NAME = '{0}', ADDRESS = 'TCP://{1}:4022';\n",
                           service, host);
    }

    static std::string dialog_sql(std::string_view from, std::string_view to) {
        return fmt::format("BEGIN DIALOG @h FROM SERVICE [{}] TO SERVICE '{}' WITH ENCRYPTION = OFF;\n", from,
                           to);
    }

    void add_sender() {
        add_server("hub", "Orders", route_sql("Stock", "depot") + dialog_sql("Orders", "Stock"));
    }

    // 30 spokes, of which 10 have no return route.
    void add_star(bool has_one_service) {
        std::string hub;
        for (int i = 0; i < 30; ++i) {
            auto const spoke = fmt::format("spoke{}", i);
            auto const service = has_one_service ? "Stock" : "Stock at " + spoke;
            add_server(spoke, service, i < 10 ? "" : route_sql("Orders", "hub"));
            hub += route_sql(service, spoke) + dialog_sql("Orders", service);
        }
        add_server("hub", "Orders", hub);
    }

    [[nodiscard]] Json result(std::string_view options = "") const {
        return Json::parse(where(input_, options).value());
    }
    [[nodiscard]] std::string map(std::string_view options = R"({"map": "svg"})") const {
        return result(options).at("map");
    }
    [[nodiscard]] std::string error_location(std::string_view options) const {
        auto const answer = where(input_, options);
        return answer ? "no error" : answer.error().where;
    }

private:
    std::list<std::string> texts_;
    Input input_;
};

TEST_F(WhereInFiles, MapIsGreenOnlyOnceTheRoundTripWorks) {
    add_sender();
    add_server("depot", "Stock");
    EXPECT_THAT(map(), HasSubstr("acknowledgement at depot: Blocked [1]"));
    EXPECT_THAT(map(), Not(HasSubstr(" arrives\"")));
    auto const fixed = map(R"({"map": "svg", "after_fixes": true})");
    EXPECT_THAT(fixed, HasSubstr("hop arrives\""));
    EXPECT_THAT(fixed, Not(HasSubstr("Blocked")));
}

TEST_F(WhereInFiles, AFoldersOtherFilesAreSkippedIfItsScriptsHaveServers) {
    add_sender();
    add_server("depot", "Stock", route_sql("Orders", "hub"));
    add_file("README.md", "", "# Setup\n\nTo undo it:\n\n```sql\nUSE App;\nDROP ROUTE [to depot];\n```\n");
    put_files_in_folder("deploy");
    Json const found = result();
    EXPECT_EQ(found["answers"][0]["verdict"], "arrives");
    EXPECT_EQ(found["files"][2]["is_skipped"], true);
}

TEST_F(WhereInFiles, AFolderWithoutInputIsRefused) {
    add_file("README.md", "", "# Setup");
    add_file("NOTES.md", "hub", "# Notes");
    put_files_in_folder("deploy");
    EXPECT_EQ(error_location(""), "deploy");
}

TEST_F(WhereInFiles, KnownSendersAreThoseWithMessagesOrElseDatabases) {
    add_sender();
    add_server("depot", "Stock", route_sql("Orders", "hub"));
    auto const senders = [&](Json const& options) {
        Json const answers = result(options.dump()).at("answers");
        std::string names;
        for (auto const& one : answers) {
            auto const& origin = one.at("message").at("origin_database");
            names += fmt::format("{}/{} ", one.at("instance").get<std::string>(),
                                 origin.is_null() ? "outside" : origin.get<std::string>());
        }
        return names;
    };
    EXPECT_EQ(senders({{"to", "Stock"}}), "hub/outside hub/App depot/outside depot/App ");
    EXPECT_EQ(senders({{"to", "Stock"}, {"known_senders", true}}), "hub/App ");
    EXPECT_EQ(senders({{"to", "Orders"}, {"known_senders", true}}), "hub/App depot/App ");
    EXPECT_EQ(senders({{"to", "Billing"}, {"known_senders", true}}), "hub/outside depot/outside ");
    add_server("shop", "Cart", dialog_sql("Cart", "Billing"));
    EXPECT_EQ(senders({{"to", "Billing"}, {"known_senders", true}}), "shop/App ");
}

TEST_F(WhereInFiles, AnAliasResolvesAServerThatWasNotGiven) {
    add_sender();
    add_server("sql02", "Stock", route_sql("Orders", "hub"));
    EXPECT_EQ(result()["unknown_hosts"]["TCP://depot:4022"], "depot");
    EXPECT_THAT(map(), HasSubstr(">not given<"));
    EXPECT_EQ(result(R"({"aliases": [{"host": "depot", "server": "sql02"}]})")["answers"][0]["verdict"],
              "arrives");
}

TEST_F(WhereInFiles, MapGroupsTripsByResultWithBlockedOnesFirst) {
    add_star(false);
    EXPECT_THAT(map(), testing::ContainsRegex(">Blocked: .*>10 servers<.*>Arrives: .*>20 servers<"));
}

TEST_F(WhereInFiles, MapGroupsLoadBalancedServersByResult) {
    add_star(true);
    EXPECT_THAT(map(), testing::AllOf(HasSubstr("at 10 servers: Blocked"), HasSubstr("at 20 servers: Sent")));
}

TEST_F(WhereInFiles, MarkupInNamesStaysText) {
    add_server("hub", "Orders", dialog_sql("Orders", R"(<b>"&\N)"));
    EXPECT_THAT(map(), testing::AllOf(HasSubstr(R"(&lt;b&gt;&quot;&amp;\N)"), Not(HasSubstr("<b>"))));
    EXPECT_THAT(map(R"({"map": "mmd"})"),
                testing::AllOf(HasSubstr("#60;b#62;#34;#38;"), Not(HasSubstr("<b>"))));
    EXPECT_THAT(map(R"({"map": "dot"})"),
                testing::AllOf(HasSubstr(R"(<b>\"&amp;\\N)"), Not(HasSubstr("<b>\""))));
}

TEST_F(WhereInFiles, HopDecisionFollowsTheHopsRouteAndOmitsStandIns) {
    add_server("hub", "Orders",
               route_sql("Stock", "a") + route_sql("Stock", "b") + dialog_sql("Orders", "Stock"));
    for (auto const& [hop, address] : {std::pair(0, "TCP://a:4022"), std::pair(1, "TCP://b:4022")}) {
        Json const decision = result(Json{{"decision", {{"answer", 0}, {"hop", hop}}}}.dump()).at("decision");
        auto const way = follow({}, decision["scenario"].dump(), Json{{"picks", decision["picks"]}}.dump());
        EXPECT_EQ(Json::parse(way.value())["outcome"]["address"], address);
        EXPECT_THAT(decision.dump(), Not(HasSubstr("00000000-")));
    }
}

TEST_F(WhereInFiles, ReportsThatUnnamedScriptsWereMerged) {
    add_file("a.sql", "", "USE A; CREATE SERVICE Orders ON QUEUE Q;");
    EXPECT_EQ(result()["files"][0]["is_server_assumed"], false);
    add_file("b.sql", "", "USE B; CREATE SERVICE Stock ON QUEUE Q;");
    EXPECT_EQ(result()["files"][0]["is_server_assumed"], true);
}

constexpr char const* depot_export = R"({
    "sys.databases": [{"name": "App", "is_broker_enabled": true}],
    "sys.service_broker_endpoints": [{"machine_name": "DEPOT", "is_message_forwarding_enabled": false}]})";

TEST_F(WhereInFiles, ReportsAnUnnamedScriptOnlyIfTheExportLacksItsDatabase) {
    add_file("depot.json", "", depot_export);
    add_file("a.sql", "", "USE App; CREATE SERVICE Stock ON QUEUE Q;");
    EXPECT_EQ(result()["files"][1]["is_server_assumed"], false);
    remove_last_file();
    add_file("a.sql", "", "USE Shop; CREATE SERVICE Orders ON QUEUE Q;");
    EXPECT_EQ(result()["files"][1]["is_server_assumed"], true);
}

TEST_F(WhereInFiles, ReportsAnUnnamedScriptThatIsKeptApartFromANamedServer) {
    add_file("a.sql", "", "USE App; CREATE SERVICE Stock ON QUEUE Q;");
    add_sender();
    EXPECT_EQ(result()["files"][0]["is_server_assumed"], true);
    remove_last_file();
    add_file("depot.json", "DEPOT", depot_export);
    EXPECT_EQ(result()["files"][0]["is_server_assumed"], true);
}

TEST_F(WhereInFiles, ReturnsTheQuestionInsteadOfARefusalOnRequest) {
    for (auto const* name : {"a.sql", "b.sql"})
        add_file(name, "", "CREATE ENDPOINT E AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER;");
    EXPECT_NE(error_location("{}"), "no error");
    Json const refusal = result(R"({"ask_for_servers": true})");
    EXPECT_EQ(refusal.at("server_question").at("files"), Json::array({"a.sql", "b.sql"}));
    EXPECT_FALSE(refusal.contains("answers"));
}

TEST_F(WhereInFiles, AnIncludedScriptFollowsTheServerOfItsOwner) {
    add_file("routes.sql", "", route_sql("Orders", "hub"));
    add_sender();
    add_server("depot", "Stock", "\n:r routes.sql\n");
    Json const found = result();
    EXPECT_EQ(found["files"][0]["part_of"], "depot.sql");
    EXPECT_FALSE(found.contains("server_question"));
    EXPECT_EQ(found["answers"][0]["verdict"], "arrives");
}

TEST_F(WhereInFiles, ReadsFilesInTheirOrderWhetherOrNotTheyNameAServer) {
    add_server("hub", "Orders", ":setvar Host depot\n" + dialog_sql("Orders", "Stock"));
    add_server("depot", "Stock", route_sql("Orders", "hub"));
    add_file("add.sql", "", ":connect hub\nUSE App;\n" + route_sql("Stock", "depot"));
    EXPECT_EQ(result()["answers"][0]["verdict"], "arrives");
    add_file("drop.sql", "HUB", "USE App; DROP ROUTE [to $(Host)];");
    EXPECT_EQ(result()["answers"][0]["verdict"], "blocked");
}

TEST_F(WhereInFiles, ListsTheUnknownHostOfARouteThatNoMessageTakes) {
    add_server("hub", "Orders",
               route_sql("stock", "depot") + route_sql("Self", "hub") + dialog_sql("Orders", "Stock"));
    EXPECT_EQ(result()["unknown_hosts"], Json({{"TCP://depot:4022", "depot"}}));
}

TEST_F(WhereInFiles, GivesTheNameThatASingleExportReports) {
    add_file("depot.json", "", depot_export);
    EXPECT_EQ(result()["servers"][0], Json({{"name", "(local)"}, {"connection_name", "DEPOT"}}));
}

TEST_F(WhereInFiles, TakesNoHostFromANameThatIsOnlyALabel) {
    add_server("depot", "Stock");
    for (auto const* label : {"my sales server", "my sales server, the old one", "my(sales)"}) {
        add_server(label, "Orders", route_sql("Stock", "depot") + dialog_sql("Orders", "Stock"));
        Json const found = result();
        EXPECT_EQ(found["servers"][1]["connection_name"], "") << label;
        EXPECT_EQ(found["answers"][0]["diagnostics"][0]["fix"]["grade"], "needs-a-value") << label;
        EXPECT_THAT(found.dump(), Not(HasSubstr("TCP://my"))) << label;
        remove_last_file();
    }
}

TEST_F(WhereInFiles, DiagnosesUnderTheChosenReadings) {
    add_server(
        "hub", "Orders",
        route_sql("SQL/ServiceBroker/BrokerConfiguration", "directory") + dialog_sql("Orders", "Orders"));
    EXPECT_EQ(result()["answers"][0]["verdict"], "blocked");
    Json const answer =
        result(R"({"readings": {"dynamic-routing-order": "when-nothing-matches"}})")["answers"][0];
    EXPECT_EQ(answer["verdict"], "arrives");
    EXPECT_EQ(answer["permitted"][0]["outcome"], "deliver");
    EXPECT_EQ(answer["contested"][0]["readings"], Json({{"dynamic-routing-order", "before-last-resort"}}));
}

TEST_F(WhereInFiles, RejectsInvalidOptions) {
    add_sender();
    EXPECT_EQ(error_location(R"({"map": "png"})"), "/map");
    EXPECT_THAT(error_location(R"({"readings": {"only-route": "maybe"}})"), testing::StartsWith("/readings"));
    EXPECT_EQ(error_location(R"({"map": "svg", "map_group": 1})"), "/map_group");
    EXPECT_EQ(error_location(R"({"decision": {"answer": 0, "hop": 1}})"), "/decision");
    EXPECT_EQ(error_location(R"({"aliases": [{"host": "a"}]})"), "/aliases/0");
}

TEST(WhereInAScenario, UsesItsTimeUnlessOneIsGiven) {
    Input const input = {{R"({"now": "2020-01-01T00:00:00Z",
        "message": {"origin_database": "msdb", "to_service_name": "S"},
        "instance": {"databases": [{"name": "msdb", "routes": [
            {"name": "R", "address": "TCP://a:4022", "lifetime": "2021-01-01T00:00:00Z"}]}]}})"}};
    EXPECT_EQ(Json::parse(where(input, "{}").value())["now"], "2020-01-01T00:00:00Z");
    EXPECT_THAT(where(input, "{}").value(), Not(HasSubstr("route-expired")));
    EXPECT_THAT(where(input, R"({"now": "2022-01-01T00:00:00Z"})").value(), HasSubstr("route-expired"));
}

}  // namespace
}  // namespace ssbroute::api
