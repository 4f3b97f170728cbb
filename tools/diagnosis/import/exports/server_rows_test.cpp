#include "diagnosis/import/exports/server_rows.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>

#include "diagnosis/import/exports/enqueue_times.hpp"
#include "diagnosis/import/exports/exports.hpp"

namespace ssbroute::formats {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::Field;
using testing::HasSubstr;
using testing::IsEmpty;

class ExportedFacts : public testing::Test {
protected:
    Background load(std::string const& text) {
        export_ = read_export("e.json", find_tables(text), "D");
        for (auto const& remark : apply_rows(export_.servers.front(), server_))
            export_.reported.push_back(remark);
        return server_.background();
    }

    Background load_whole(std::string const& is_sysadmin, std::string const& more_databases = "") {
        return load(R"({"server_properties":[{"server_name":"H\\I","engine_edition":8,"is_sysadmin":)" +
                    is_sysadmin + R"(}],
"sys":{"databases":[{"name":"D","role_desc":"PRIMARY","group_id":"A1","has_master_key":0,"has_valid_owner":1})" +
                    more_databases + R"(],
"routes":[{"db":"msdb"},{"db":"D","name":"R","address":"LOCAL"}],
"services":[{"db":"msdb"},{"db":"D","name":"S","contracts":1,"queue_name":"Q","is_enqueue_enabled":0}],
"service_contract_usages":[{"db":"D","service_name":"S","service_contract_name":"C"}],
"remote_service_bindings":[{"db":"D"}],
"availability_group_listeners":[{"dns_name":"L","ip_address":"192.0.2.1","group_id":"a1"},{"dns_name":"L"}],
"transmission_queue":[{"db":"D","to_service_name":"T","service_contract_name":"C","message_count":30000}]}})");
    }

    Server server_{"(local)"};
    Export export_;
};

TEST(WholeExports, ReportRowsOfAnUnlistedDatabase) {
    auto read = read_export("f",
                            find_tables(R"({"sys":{"databases":[{"name":"D"}],"services":[{"db":"D"}],)"
                                        R"("routes":[{"db":"D."}]}})"),
                            std::nullopt);
    Server server("S");
    auto const reported = apply_rows(read.servers.front(), server);
    ASSERT_EQ(reported.size(), 1U);
    EXPECT_THAT(reported.front().message, testing::HasSubstr("'D.' has rows here"));
}

TEST_F(ExportedFacts, HaveValuesAndLines) {
    auto const background = load_whole("true");
    auto const& facts = background.facts;
    EXPECT_THAT(background.assumptions, IsEmpty());
    EXPECT_EQ(facts.server_name.value().value, "H\\I");
    EXPECT_THAT(facts.hosts, ElementsAre("H"));
    EXPECT_THAT(facts.listeners, ElementsAre("L", "192.0.2.1"));
    EXPECT_TRUE(is_known_to_be(facts.is_managed_instance, true));
    EXPECT_TRUE(is_known_to_be(facts.endpoint.exists, false));
    auto const& database = facts.databases.at("D");
    EXPECT_TRUE(is_known_to_be(database.role, ReplicaRole::primary));
    EXPECT_EQ(database.group_id, "a1");
    EXPECT_EQ(facts.listener_groups, (ByName<std::string>{{"L", "a1"}, {"192.0.2.1", "a1"}}));
    EXPECT_TRUE(is_known_to_be(database.has_master_key, false));
    EXPECT_TRUE(is_known_to_be(database.has_valid_owner, true));
    EXPECT_FALSE(database.is_trustworthy);
    EXPECT_FALSE(database.broker);
    EXPECT_THAT(database.bound_services.value().value, IsEmpty());
    EXPECT_EQ(database.routes.at("R").line, 3U);
    EXPECT_THAT(database.services.at("S").contracts.value().value, ElementsAre("C"));
    EXPECT_TRUE(is_known_to_be(database.services.at("S").is_queue_enabled, false));
    EXPECT_EQ(export_.servers[0].messages.at(0).dialog,
              (DialogFacts{MessageSource::transmission_queue, 30'000, "C"}));
}

TEST_F(ExportedFacts, AreIncompleteForALimitedLogin) {
    auto const background = load_whole("false");
    EXPECT_FALSE(background.facts.endpoint.exists);
    EXPECT_FALSE(background.facts.databases.at("D").bound_services);
    EXPECT_TRUE(server_.has_route("msdb", "AutoCreatedLocal"));
    EXPECT_FALSE(server_.knows_routes("D"));
    EXPECT_THAT(background.assumptions, Contains(Field(&Doubt::reason, DoubtReason::services_assumed)));
}

TEST_F(ExportedFacts, AreUnknownForAnUnreadableDatabase) {
    auto const background =
        load_whole("true", R"(,{"name":"U","is_broker_enabled":0,"read_error":"OFFLINE"})");
    EXPECT_TRUE(background.facts.databases.at("U").is_unreadable);
    EXPECT_FALSE(background.facts.databases.at("U").broker);
    EXPECT_THAT(background.assumptions, ElementsAre(Field(&Doubt::database, "U"),
                                                    Field(&Doubt::reason, DoubtReason::services_assumed)));
    EXPECT_THAT(export_.reported, ElementsAre(Field(&Reported::message, HasSubstr("OFFLINE"))));
}

TEST_F(ExportedFacts, ShowThatAnUnreadDatabaseIsNotOnline) {
    auto const background = load_whole("true", R"(,{"name":"A","read_error":"The database is RECOVERING."},
{"name":"B","read_error":"The database is RESTORING."},
{"name":"Mirror","role_desc":"MIRROR","read_error":"The database is RESTORING."},
{"name":"Locked","read_error":"Lock request time out period exceeded."})");
    auto const& databases = background.facts.databases;
    for (auto const* name : {"A", "B"}) EXPECT_TRUE(is_known_to_be(databases.at(name).is_offline, true));
    for (auto const* name : {"Mirror", "Locked"}) EXPECT_FALSE(databases.at(name).is_offline);
}

TEST_F(ExportedFacts, OmitAnAmbiguousEnqueueTime) {
    load("to_service_name,enqueue_time\nT,03/04/2026\n");
    EXPECT_THAT(export_.reported, IsEmpty());
    EXPECT_FALSE(export_.servers.front().messages.at(0).dialog.enqueue_time);
}

TEST_F(ExportedFacts, UseAnAmbiguousEnqueueTimeIfBothReadingsGiveOneVerdict) {
    auto const settled = [&](char const* end) {
        load("to_service_name,enqueue_time\nT,03/04/2026 9:00 AM\n");
        auto& messages = export_.servers.front().messages;
        auto const remarks = settle_enqueue_times(messages, UtcTime::parse(end).value());
        auto const& sent = messages.at(0).dialog.enqueue_time;
        return (sent ? sent->text() : "unknown") +
               (remarks.empty() ? "" : ", " + std::string(name(remarks.front().severity)));
    };
    EXPECT_EQ(settled("2026-03-04T09:00:05Z"), "2026-03-04T09:00:00Z");
    EXPECT_EQ(settled("2026-04-03T09:00:05Z"), "unknown, warning");
    EXPECT_EQ(settled("2026-04-03T10:00:00Z"), "2026-04-03T09:00:00Z, note");
}

TEST_F(ExportedFacts, ReportUnreadableValuesOnceForEachColumn) {
    load("to_service_name,enqueue_time\nT,40:12.0\nT,41:12.0\n");
    EXPECT_EQ(export_.servers.front().messages.size(), 2U);
    EXPECT_THAT(export_.reported,
                ElementsAre(Field(&Reported::message, HasSubstr("enqueue_time: '40:12.0'"))));
}

TEST_F(ExportedFacts, ReportAColumnOnlyIfItMayBeARenamedOne) {
    load("conversation_handle,to_service_name,priority\n1,T,5\n");
    EXPECT_THAT(export_.reported, IsEmpty());
    load("to_service_name,oldest\nT,2026-01-01\n");
    EXPECT_THAT(export_.reported, ElementsAre(Field(&Reported::message, HasSubstr("column 'oldest'"))));
}

TEST_F(ExportedFacts, ExcludeTheRoutesOfASecondUnnamedDatabase) {
    std::string const header = "name,remote_service_name,broker_instance,address\n";
    std::string const first = header + "AutoCreatedLocal,,,LOCAL\n";
    for (auto const& text : {first + "\n" + header + "A,S,,TCP://a:1\nAutoCreatedLocal,,,LOCAL\n",
                             first + "AutoCreatedLocal,,,LOCAL\nA,S,,TCP://a:1\n"}) {
        load(text);
        EXPECT_FALSE(server_.has_route("D", "A")) << text;
        EXPECT_THAT(export_.reported, ElementsAre(Field(&Reported::is_omission, true))) << text;
    }
}

TEST_F(ExportedFacts, ReportATableOfOneColumnButNotATitle) {
    std::string const routes = "name,remote_service_name,broker_instance,address\nR,,,LOCAL\n";
    for (std::string const names : {"name\n----\nS\n\n", "name\nS\n\n"}) {
        load(names + routes);
        EXPECT_THAT(export_.reported, ElementsAre(Field(&Reported::message, HasSubstr("service_id"))))
            << names;
    }
    load("Routes\n------\n\n" + routes);
    EXPECT_THAT(export_.reported, IsEmpty());
}

TEST_F(ExportedFacts, DescribeTheEndpointOnlyIfItsViewWasRead) {
    EXPECT_FALSE(load("name,service_id\nS,1\n").facts.endpoint.exists);
    auto const endpoint = load("name,state_desc,is_message_forwarding_enabled\nE,STOPPED,1\n").facts.endpoint;
    EXPECT_EQ(endpoint.name, (Known<std::string>{"E", {"e.json", 2, 1}}));
    EXPECT_TRUE(is_known_to_be(endpoint.state, EndpointState::stopped));
    EXPECT_FALSE(endpoint.port);
}

TEST_F(ExportedFacts, WarnOfAnUnknownDatabaseColumn) {
    load("SourceDb,name,service_id\nD,S,1\nE,T,2\n");
    EXPECT_THAT(export_.reported,
                ElementsAre(Field(&Reported::message, HasSubstr("column 'SourceDb' has 'E'"))));
}

TEST_F(ExportedFacts, AcceptSpreadsheetNumberFormats) {
    for (std::string const count : {"30,000", "30.000", "30\u202F000", "30000.0"}) {
        load("to_service_name;message_count\nS;" + count + "\n");
        EXPECT_EQ(export_.servers[0].messages.at(0).dialog.count, 30'000U) << count;
    }
}

TEST(Footers, AreNotRows) {
    for (std::string const table :
         {"db,name,service_id\nD,S,1\n",
          "db          name  service_id\n----------- ----- ----------\nD           S              1\n",
          "+----+------+------------+\n| db | name | service_id |\n+----+------+------------+\n| D  | S    | "
          "1          |\n+----+------+------------+\n"})
        for (auto const* footer : {"(Righe interessate: 1)", "(затронуто строк: 1)", "(1 行受影响)",
                                   "SQLRowCount returns 1\n1 rows fetched", "1 Zeile", "Time: 0.456s",
                                   "Total execution time: 00:00:00.012", "Abschlusszeit: 2026-01-01T00:00:00",
                                   "(return status = 0)", "1>", "Query executed successfully."}) {
            auto const tables = find_tables(table + footer + "\n");
            EXPECT_EQ(tables.of_views.at(0).rows.size(), 1U) << table << footer;
            EXPECT_THAT(tables.faults, IsEmpty()) << table << footer;
        }
}

}  // namespace
}  // namespace ssbroute::formats
