#include "diagnosis/import/exports/exports.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/model/built_in_services.hpp"
#include "model/instance.hpp"

namespace ssbroute::formats {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Optional;
using testing::SizeIs;

constexpr auto guid = "0F0E0D0C-0B0A-0908-0706-050403020100";

struct Read {
    Export exported;
    Instance instance;
};

Read read(std::string const& text, std::optional<std::string> const& database = std::nullopt) {
    Server server("S");
    auto exported = read_export("views.txt", find_tables(text), database);
    for (auto& remark : apply_rows(exported.servers.front(), server))
        exported.reported.push_back(std::move(remark));
    return {std::move(exported), server.instance().value()};
}

// `LINE:COLUMN SEVERITY: MESSAGE`.
std::vector<std::string> reported(Export const& exported) {
    std::vector<std::string> result;
    for (auto const& one : exported.reported)
        result.push_back(
            fmt::format("{}:{} {}: {}", one.place.line, one.place.column, name(one.severity), one.message));
    return result;
}

std::vector<std::string> faults_of_export(std::string const& text,
                                          std::optional<std::string> const& database = "A") {
    return reported(read(text, database).exported);
}

template <typename Value>
std::string or_null(std::optional<Value> const& value) {
    return value ? value->text() : "NULL";
}

// `R: NULL NULL NULL LOCAL NULL`: service, identifier, lifetime, address, mirror.
std::vector<std::string> routes(Read const& read, std::string_view database) {
    std::vector<std::string> result;
    for (auto const* route : read.instance.database(database)->routes.as_given())
        result.push_back(fmt::format("{}: {} {} {} {} {}", route->name, or_null(route->remote_service_name),
                                     or_null(route->broker_instance), or_null(route->lifetime),
                                     route->address.text(), or_null(route->mirror_address)));
    return result;
}

std::vector<std::string> services(Read const& read, std::string_view database) {
    std::vector<std::string> result;
    for (auto const& service : read.instance.database(database)->services)
        if (!is_built_in(service)) result.push_back(service.text());
    return result;
}

std::vector<std::string> addresses(Read const& read) {
    std::vector<std::string> result;
    for (auto const& address : read.instance.addresses()) result.push_back(address.text());
    return result;
}

// `A -> Svc (NULL) by initiator: status`.
std::vector<std::string> messages(Read const& read) {
    std::vector<std::string> result;
    for (auto const& one : read.exported.servers[0].messages)
        result.push_back(fmt::format("{} -> {} ({}) by {}: {}", *one.message.origin_database,
                                     one.message.to_service_name.text(),
                                     or_null(one.message.to_broker_instance),
                                     one.message.sent_by == SentBy::target ? "target" : "initiator",
                                     one.transmission_status.value_or("NULL")));
    return result;
}

constexpr auto default_route = "AutoCreatedLocal: NULL NULL NULL LOCAL NULL";

// sys.routes.

TEST(ExportedRoutes, HaveTheColumnsOfSysRoutes) {
    auto const found = read(
        "name,route_id,principal_id,remote_service_name,broker_instance,lifetime,address,mirror_address\n"
        "AutoCreatedLocal,65536,1,NULL,NULL,NULL,LOCAL,NULL\n"
        "R,65537,1,Svc,0f0e0d0c-0b0a-0908-0706-050403020100,2026-01-01 00:00:00.500,TCP://a:1,TCP://b:2\n",
        "A");
    EXPECT_THAT(found.exported.reported, IsEmpty());
    EXPECT_THAT(routes(found, "A"), ElementsAre(default_route,
                                                "R: Svc 0f0e0d0c-0b0a-0908-0706-050403020100 "
                                                "2026-01-01T00:00:00.5Z TCP://a:1 TCP://b:2"));
    EXPECT_THAT(routes(found, "msdb"), ElementsAre(default_route));
}

TEST(ExportedRoutes, MayHaveHeadersOfTheSameMeaning) {
    for (std::string const headers :
         {"Name,Remote_Service_Name,Broker_Instance,LIFETIME,ADDRESS",
          "Name,Remote Service Name,Broker Instance,Lifetime,Address",
          "\"Name\",\"RemoteService\",\"BrokerInstance\",\"ExpirationDate\",\"Address\"",
          "[name],[remote_service_name],[broker_instance],[lifetime],[address]"}) {
        auto const found = read(headers + "\nR,Svc,,1/1/0001 12:00:00 AM,TCP://a:1\n", "A");
        EXPECT_THAT(found.exported.reported, IsEmpty()) << headers;
        EXPECT_THAT(routes(found, "A"), ElementsAre("R: Svc NULL NULL TCP://a:1 NULL")) << headers;
    }
}

TEST(ExportedRoutes, HaveNullInEachSpelling) {
    for (std::string const null :
         {"NULL", "null", "(null)", "<null>", "[NULL]", "\\N", "", "\"NULL\"", "\"\"", "\"(null)\""}) {
        auto const found =
            read("name,remote_service_name,broker_instance,lifetime,mirror_address,address\nR," + null + "," +
                     null + "," + null + "," + null + ",LOCAL\n",
                 "A");
        EXPECT_THAT(found.exported.reported, IsEmpty()) << null;
        EXPECT_THAT(routes(found, "A"), ElementsAre("R: NULL NULL NULL LOCAL NULL")) << null;
    }
    // A route may have that name.
    EXPECT_THAT(routes(read(R"([{"name":"NULL","route_id":1,"address":"LOCAL"}])", "A"), "A"),
                ElementsAre("NULL: NULL NULL NULL LOCAL NULL"));
}

TEST(ExportedRoutes, AreOfTheDatabaseThatTheRowNames) {
    auto const found = read(
        "database_name,name,address,remote_service_name,broker_instance\nA,R,LOCAL\nb,S,LOCAL\nB,T,LOCAL\nA,"
        "U,LOCAL\n",
        "C");
    EXPECT_THAT(routes(found, "A"),
                ElementsAre("R: NULL NULL NULL LOCAL NULL", "U: NULL NULL NULL LOCAL NULL"));
    EXPECT_THAT(routes(found, "b"),
                ElementsAre("S: NULL NULL NULL LOCAL NULL", "T: NULL NULL NULL LOCAL NULL"));
    EXPECT_EQ(found.instance.database("C"), nullptr);
}

TEST(ExportedRoutes, WithoutADatabaseAreReportedOnce) {
    EXPECT_THAT(
        faults_of_export("name,address,remote_service_name,broker_instance\nR,LOCAL\nS,LOCAL\n",
                         std::nullopt),
        ElementsAre("2:1 error: missing column database_name; add it, or name the database with --database"));
}

TEST(ExportedRoutes, MayBeNone) {
    // Otherwise AutoCreatedLocal would be taken to be there.
    auto const json = R"([{"view_name":"sys.routes","database_name":"A"}])";
    EXPECT_THAT(routes(read(json), "A"), IsEmpty());
    EXPECT_THAT(routes(read(R"({"sys":{"routes":[{"database_name":"A"}]}})"), "A"), IsEmpty());
    EXPECT_THAT(
        routes(read("database_name,name,address,remote_service_name,broker_instance\nA,NULL,NULL\n"), "A"),
        IsEmpty());
    EXPECT_THAT(routes(read("name       address    remote_service_name broker_instance\n---------- "
                            "---------- ------------------- ---------------\n\n(0 rows affected)\n",
                            "A"),
                       "A"),
                IsEmpty());
    EXPECT_EQ(read("name       address    remote_service_name broker_instance\n---------- ---------- "
                   "------------------- ---------------\n\n(0 rows affected)\n")
                  .instance.database("A"),
              nullptr);
}

TEST(ExportedRoutes, OfOtherDatabasesStayAsTheyAre) {
    auto const found = read(
        "name,service_broker_guid\nA,NULL\n\nname,address,remote_service_name,broker_instance\nR,LOCAL\n",
        "msdb");
    EXPECT_THAT(routes(found, "A"), ElementsAre(default_route));
    EXPECT_THAT(routes(found, "msdb"), ElementsAre("R: NULL NULL NULL LOCAL NULL"));
}

TEST(ExportedRoutes, ThatCannotBeAreReportedAndLeftOut) {
    EXPECT_THAT(
        faults_of_export("name,address,lifetime,remote_service_name,broker_instance\nR,NULL,NULL\nNULL,LOCAL,"
                         "NULL\nS,LOCAL,tomorrow\n"),
        ElementsAre("2:1 error: sys.routes, address: expected a value, found none",
                    "3:1 error: sys.routes, name: expected a value, found none",
                    "4:9 error: sys.routes, lifetime: 'tomorrow' is not a time such as 2026-01-01T00:00:00, "
                    "with a four-digit year"));
    EXPECT_THAT(routes(read("name,address,remote_service_name,broker_instance\nR,NULL\nS,LOCAL\n", "A"), "A"),
                ElementsAre("S: NULL NULL NULL LOCAL NULL"));
}

TEST(ExportedRoutes, NeedTheirColumns) {
    EXPECT_THAT(faults_of_export("name,route_id\nR,65537\nS,65538\n"),
                ElementsAre("1:1 error: sys.routes: missing column address"));
    EXPECT_THAT(faults_of_export(R"([{"name":"R","route_id":1}])"),
                ElementsAre("1:1 error: sys.routes: missing column address"));
    EXPECT_THAT(faults_of_export("name,broker_instance,address\nR,NULL,LOCAL\n"),
                ElementsAre("1:1 error: sys.routes: missing column remote_service_name, without which "
                            "each route would match any service"));
    EXPECT_THAT(faults_of_export("name,remote_service_name,address\nR,NULL,LOCAL\n"),
                ElementsAre(HasSubstr("missing column broker_instance")));
}

TEST(ExportedRoutes, ThatAreCutOffAreNotTaken) {
    EXPECT_THAT(
        faults_of_export(
            "name,address,remote_service_name,broker_instance\nR,TCP://parts\u2026,,\nS,TCP://a:1,Svc...,\n"),
        ElementsAre(HasSubstr("2:3 error: sys.routes, address: 'TCP://parts\u2026' is cut off"),
                    HasSubstr("3:13 error: sys.routes, remote_service_name: 'Svc...' is cut off")));
    EXPECT_THAT(faults_of_export("name,remote_service_name,broker_instance,address\nR,Svc,\nx,TCP://a:1\n"),
                ElementsAre(HasSubstr("2:1 error: sys.routes, address: the row ends before this column"),
                            HasSubstr("3:1 error")));
}

TEST(ExportedRoutes, HaveNamesThatDifferInADatabase) {
    auto const found =
        read("name,address,remote_service_name,broker_instance\nR,LOCAL\nS,LOCAL\nr,TRANSPORT\n", "A");
    EXPECT_THAT(reported(found.exported),
                ElementsAre(HasSubstr("4:1 error: sys.routes: route 'r' appears twice in A (DEFINE-11)")));
    EXPECT_THAT(routes(found, "A"),
                ElementsAre("R: NULL NULL NULL LOCAL NULL", "S: NULL NULL NULL LOCAL NULL"));
}

TEST(ExportedRoutes, KeepWhatTheServerKeeps) {
    // What is not a GUID and no valid address, too: lint has to say so, not the reader.
    EXPECT_THAT(
        routes(read("name,remote_service_name,broker_instance,address\n\" R\",\" Svc \",x,nowhere\n", "A"),
               "A"),
        ElementsAre(" R:  Svc  x NULL nowhere NULL"));
}

TEST(ExportedRoutes, HaveOneValueForEachColumn) {
    std::string const header =
        "name,remote_service_name,broker_instance,address,route_name,route_id,route_id\n";
    for (
        auto const& text : std::vector<std::string>{
            header + "R,S,,LOCAL,Q,1,1\n", header + "R,S,,LOCAL,,1,1\n",
            R"([{"name": "R", "remote_service_name": null, "broker_instance": null, "address": "LOCAL", "remote_service_name": "S"}])",
            R"(<row name="R" remote_service_name="S" address="LOCAL" address="TRANSPORT"/>)"})
        EXPECT_THAT(faults_of_export(text), ElementsAre(HasSubstr("twice, with different values"))) << text;
    auto const found = read(header + "R,S,,LOCAL,R,1,2\n", "A");
    EXPECT_THAT(reported(found.exported), IsEmpty());
    EXPECT_THAT(routes(found, "A"), ElementsAre("R: S NULL NULL LOCAL NULL"));
}

TEST(RepeatedColumns, AreComparedAsTheyAreRead) {
    struct Case {
        std::string table, value, same, other;
    };
    std::string const route = "name,remote_service_name,broker_instance,address,";
    for (auto const& [table, value, same, other] : std::vector<Case>{
             {route + "Server Name,server_name\nR,S,,LOCAL,", "mill01", "MILL01", "mill02"},
             {route + "SqlInstance,Server\nR,S,,LOCAL,", "MILL01", "[MILL01]", "[MILL02]"},
             {route + "db,database\nR,S,,LOCAL,", "[Mill]", "mill", "Silo"},
             {route + "lifetime,lifetime\nR,S,,LOCAL,", "2030-01-01 00:00:00", "2030-01-01T00:00:00Z",
              "NULL"},
             {"remote_service_name,broker_instance,address,name,route_name\nS,,LOCAL,", "R", "r", "Q"},
             {"name,broker_instance,address,remote_service_name,RemoteService\nR,,LOCAL,", "S", "S", "s"},
             {"name,remote_service_name,address,broker_instance,broker_instance\nR,S,LOCAL,", guid,
              "0f0e0d0c-0b0a-0908-0706-050403020100", "1f0e0d0c-0b0a-0908-0706-050403020100"},
             {"service_id,name,name\n1,", "Flour", "Flour", "flour"},
             {"name,is_broker_enabled,BrokerEnabled\nMill,", "False", "0", "1"},
             {"to_service_name,count,cnt\nS,", "3000", "3000.0", "300"}}) {
        auto const row = table + value + ",";
        EXPECT_THAT(faults_of_export(row + same), IsEmpty()) << row;
        EXPECT_THAT(faults_of_export(row + other), ElementsAre(HasSubstr("twice"))) << row;
    }
    for (auto const* names : {"Mill,[Mill]", "[Mill],Mill"})
        EXPECT_THAT(routes(read(route + "db,database\nR,S,,LOCAL," + names), "Mill"), SizeIs(1));
}

TEST(UnreadableRows, AdviseLenientOnlyForWaitingMessages) {
    auto const refusal = [](std::string const& text) {
        return unreadable_row(read(text, "A").exported.reported, Strictness::as_the_server, {})
            .value()
            .message;
    };
    std::string const message = "to_service_name,message_count\nS,many\n\n";
    std::string const header = "name,remote_service_name,broker_instance,address";
    EXPECT_THAT(refusal(message), HasSubstr("--lenient"));
    for (auto const& text : {header + "\nR\uFFFD,S,,LOCAL\n", header + ",name\nR,S,,LOCAL,dbo\n",
                             message + header + "\nR,S,,\n"})
        EXPECT_THAT(refusal(text), testing::Not(HasSubstr("--lenient"))) << text;
}

TEST(Headers, ThatNameAColumnMustNotLoseCharacters) {
    for (auto const* text :
         {"name,remote_service_name,broker_instance,address,lifetime\uFFFD\nR,S,,LOCAL,2020-01-01\n",
          "\uFFFDname,is_broker_enabled\nMill,0\n", "name,is_broker\uFFFDenabled\nMill,0\n",
          "name\uFFFD,is_broker_enabled\nMill,0\n\nname,service_id\nFlour,1\n",
          "name is_broker_enabled\uFFFD\n---- ------------------\nMill 0\n",
          "name : Mill\nis_broker_enabled : 1\nstate_desc\uFFFD : OFFLINE\n",
          "[{\"name\": \"Mill\", \"is_broker_enabled\uFFFD\": 0}]",
          "<row name=\"Mill\" is_broker_enabled\uFFFD=\"0\"/>"})
        EXPECT_THAT(find_tables(text).end.value_or(Fault()).message, HasSubstr("save the file as UTF-8"))
            << text;
    EXPECT_FALSE(find_tables("name,is_broker_enabled,Gr\uFFFD\uFFFDe,\uFFFD\nMill,0,1,\uFFFD\n").end);
}

TEST(ExportedDatabases, MayHaveAColumnForEachKindOfRole) {
    std::string const header = "name,is_broker_enabled,role_desc,mirroring_role_desc\n";
    EXPECT_THAT(faults_of_export(header + "A,1,PRIMARY,NULL\nB,1,,MIRROR\n"), IsEmpty());
    EXPECT_THAT(faults_of_export(header + "A,1,PRIMARY,MIRROR\n"), ElementsAre(HasSubstr("twice")));
}

TEST(ExportedRoutes, NeedAColumnThatMayNotHaveBeenSelected) {
    for (auto const* text :
         {R"([{"name": "R", "remote_service_name": "S", "address": "LOCAL", "lifetime": null}])",
          R"([{"name": "R", "remote_service_name": "S", "address": "LOCAL", "lifetime": "NULL"}])",
          R"([{"name": "R", "remote_service_name": "S", "address": "LOCAL", "lifetime": {}}])",
          R"([{"name": "R", "remote_service_name": "S", "address": "LOCAL", "broker_id": "1A"}])",
          R"([{"name": "R", "route_id": 1, "service_name": "S", "address": "LOCAL"}])",
          R"([{"name": "R", "address": "LOCAL"}])",
          R"(<row name="R" remote_service_name="S" address="LOCAL"><lifetime xsi:nil="true"/></row>)"})
        EXPECT_THAT(faults_of_export(text), ElementsAre(HasSubstr("INCLUDE_NULL_VALUES"))) << text;
}

TEST(ExportedRoutes, MayOmitAColumnThatIsNullInEveryRow) {
    for (auto const* text :
         {R"([{"name": "R", "remote_service_name": "S", "address": "LOCAL"}])",
          R"([{"name": "R", "route_id": 1, "principal_id": 1, "address": "LOCAL"}])",
          R"([{"name": "R", "remote_service_name": null, "broker_instance": null, "address": "LOCAL"}])",
          R"([{"name": "AutoCreatedLocal", "address": "LOCAL"}])",
          R"([{"database_name": "master"}, {"database_name": "A", "name": "R", "address": "LOCAL"}])",
          R"(<sys.routes name="R" address="LOCAL"/>)"}) {
        auto const found = read(text, "A");
        EXPECT_THAT(reported(found.exported), IsEmpty()) << text;
        EXPECT_THAT(routes(found, "A"), SizeIs(1)) << text;
    }
}

TEST(ExportedRoutes, AreRefusedInAJoinWithAnotherView) {
    for (auto const& [column, view] : {std::pair("is_broker_enabled", "sys.databases"),
                                       {"service_id", "sys.services"},
                                       {"to_service_name", "sys.transmission_queue"}})
        EXPECT_THAT(
            faults_of_export(
                fmt::format("name,remote_service_name,broker_instance,address,{}\nR,S,,LOCAL,1\n", column)),
            ElementsAre(testing::AllOf(HasSubstr("error"), HasSubstr("sys.routes"), HasSubstr(view))));
}

TEST(ExportedRoutes, DoNotIncludeEventNotifications) {
    auto const found = read(
        "name,remote_service_name,broker_instance,address\nR,S,,LOCAL\n"
        "name,parent_class,service_name,broker_instance\nBlocked,100,Alerts,1A\n",
        "A");
    EXPECT_THAT(reported(found.exported), ElementsAre(HasSubstr("note: skipped sys.event_notifications")));
    EXPECT_THAT(routes(found, "A"), ElementsAre("R: S NULL NULL LOCAL NULL"));
    EXPECT_THAT(faults_of_export("name,remote_service_name,service_name,broker_instance\nR,S,S,1A\n"),
                ElementsAre(HasSubstr("missing column address")));
}

// sys.services.

TEST(ExportedServices, AreReadByTheirIds) {
    auto const found =
        read("name,service_id,principal_id,service_queue_id\nSvc,65536,1,901578250\nsvc,65537,1,5\n", "A");
    EXPECT_THAT(found.exported.reported, IsEmpty());
    EXPECT_THAT(services(found, "A"), ElementsAre("Svc", "svc"));
    EXPECT_THAT(routes(found, "A"), ElementsAre(default_route));
}

TEST(ExportedServices, AreReadByTheNameOfTheirView) {
    for (std::string const name : {"sys.services", "services", "SYS.Services"}) {
        EXPECT_THAT(services(read("view_name,name\n" + name + ",Svc\n", "A"), "A"), ElementsAre("Svc"))
            << name;
        EXPECT_THAT(services(read("[{\"catalog_view\":\"" + name + "\",\"name\":\"Svc\"}]", "A"), "A"),
                    ElementsAre("Svc"))
            << name;
        EXPECT_THAT(services(read("{\"" + name + "\":[{\"name\":\"Svc\"}]}", "A"), "A"), ElementsAre("Svc"))
            << name;
    }
}

TEST(ExportedServices, NeedANameInEachRow) {
    EXPECT_THAT(faults_of_export("name,service_id\nNULL,1\n"),
                ElementsAre("2:1 error: sys.services, name: expected a value, found none"));
}

// sys.databases.

TEST(ExportedDatabases, HaveIdentifierAndBroker) {
    auto const found =
        read(fmt::format("name       service_broker_guid                  is_broker_enabled\n"
                         "---------- ------------------------------------ -----------------\n"
                         "A          {}                 1\n"
                         "B          NULL                                                 0\n"
                         "C          00000000-0000-0000-0000-000000000000                 1\n"
                         "D          00000000-0000-0000-0000-000000000000                 1\n",
                         guid));
    EXPECT_THAT(found.exported.reported, IsEmpty());
    auto const* a = found.instance.database("A");
    ASSERT_NE(a, nullptr);
    EXPECT_THAT(a->service_broker_guid, Optional(BrokerIdentifier(guid)));
    EXPECT_EQ(a->broker, Broker::enabled);
    EXPECT_EQ(found.instance.database("B")->service_broker_guid, std::nullopt);
    EXPECT_EQ(found.instance.database("B")->broker, Broker::disabled);
    // The identifier of a database that never had a broker is nobody's, so two may have it.
    EXPECT_EQ(found.instance.database("C")->service_broker_guid, std::nullopt);
}

TEST(ExportedDatabases, TakeBitsAsTheyArePrinted) {
    for (std::string const word : {"0", "false", "False"})
        EXPECT_EQ(read("name,is_broker_enabled\nA," + word).instance.database("A")->broker, Broker::disabled)
            << word;
    for (std::string const word : {"1", "true", "True", "NULL"})
        EXPECT_EQ(read("name,is_broker_enabled\nA," + word).instance.database("A")->broker, Broker::enabled)
            << word;
    EXPECT_EQ(read(R"([{"name":"A","is_broker_enabled":false}])").instance.database("A")->broker,
              Broker::disabled);
}

TEST(ExportedDatabases, ThatCannotBeAreReported) {
    EXPECT_THAT(
        faults_of_export("name,service_broker_guid,is_broker_enabled\nA,x,1\nB,NULL,yes\nNULL,NULL,1\n"),
        ElementsAre("2:3 error: sys.databases, service_broker_guid: expected a GUID like "
                    "0f0e0d0c-0b0a-0908-0706-050403020100, found 'x'",
                    "3:8 error: sys.databases, is_broker_enabled: expected 0 or 1, found 'yes'",
                    "4:1 error: sys.databases, name: expected a value, found none"));
}

TEST(ExportedDatabases, MayComeBehindTheirRoutes) {
    auto const found = read(
        "database_name,name,address,remote_service_name,broker_instance\nsales,R,LOCAL\n\nname,is_broker_"
        "enabled\nSales,0\n");
    EXPECT_EQ(found.instance.database("sales"), nullptr);
    EXPECT_EQ(found.instance.database("Sales")->broker, Broker::disabled);
    EXPECT_THAT(routes(found, "Sales"), ElementsAre("R: NULL NULL NULL LOCAL NULL"));
}

TEST(ExportedDatabases, AreNoSnapshots) {
    auto const found = read("name,source_database_id,is_broker_enabled\nA,NULL,1\nA_snapshot,5,1\n");
    EXPECT_NE(found.instance.database("A"), nullptr);
    EXPECT_EQ(found.instance.database("A_snapshot"), nullptr);
}

// sys.service_broker_endpoints.

TEST(ExportedEndpoints, SayWhetherMessagesAreForwarded) {
    EXPECT_EQ(read("name,is_message_forwarding_enabled\nE,1\n").instance.message_forwarding(),
              MessageForwarding::enabled);
    EXPECT_EQ(read("name,is_message_forwarding_enabled\nE,0\n").instance.message_forwarding(),
              MessageForwarding::disabled);
    EXPECT_THAT(addresses(read("name,is_message_forwarding_enabled\nE,1\n")), IsEmpty());
}

TEST(ExportedEndpoints, MayKnowTheirPortAndTheComputer) {
    auto const found = read("is_message_forwarding_enabled,port,machine_name\n0,4022,HOST\n");
    EXPECT_THAT(addresses(found), ElementsAre("TCP://localhost:4022", "TCP://127.0.0.1:4022",
                                              "TCP://[::1]:4022", "TCP://HOST:4022"));
}

TEST(ExportedEndpoints, ThatAreNotStartedAreTold) {
    EXPECT_THAT(faults_of_export("is_message_forwarding_enabled,state_desc\n0,STOPPED\n"),
                ElementsAre(HasSubstr("2:1 warning: the Service Broker endpoint is STOPPED")));
    EXPECT_THAT(faults_of_export("is_message_forwarding_enabled,state_desc\n0,STARTED\n"), IsEmpty());
}

TEST(ExportedEndpoints, ThatCannotBeAreReported) {
    for (std::string const port : {"0", "65536", "-1", "4022x", "99999999999999999999"})
        EXPECT_THAT(
            faults_of_export("is_message_forwarding_enabled,port\n0," + port + "\n"),
            ElementsAre("2:3 error: sys.service_broker_endpoints, port: expected a port from 1 to 65535, "
                        "found '" +
                        port + "'"));
    EXPECT_THAT(faults_of_export("is_message_forwarding_enabled\nmaybe\n\n"), SizeIs(1));
}

// sys.transmission_queue.

TEST(ExportedMessages, AreRowsOfTheTransmissionQueue) {
    auto const found = read(
        "conversation_handle,to_service_name,to_broker_instance,from_service_name,enqueue_time,is_"
        "conversation_error,"
        "transmission_status\n"
        "0f0e0d0c-0b0a-0908-0706-050403020100,Svc,NULL,Me,2026-01-01 00:00:00.000,0,No route\n"
        "0f0e0d0c-0b0a-0908-0706-050403020100,Svc,x,Me,2026-01-01 00:00:00.000,1,\"\"\n"
        "0f0e0d0c-0b0a-0908-0706-050403020100,Svc,NULL,Me,2026-01-01 00:00:00.000,1,NULL\n",
        "A");
    EXPECT_THAT(found.exported.reported, IsEmpty());
    EXPECT_THAT(messages(found),
                ElementsAre("A -> Svc (NULL) by initiator: No route",
                            "A -> Svc (x) by initiator: ", "A -> Svc (NULL) by initiator: "));
    EXPECT_EQ(found.exported.servers[0].messages[1].place, (Place{"views.txt", 3, 1}));
    EXPECT_NE(found.instance.database("A"), nullptr);
}

TEST(ExportedMessages, AreSentByTheSideThatIsInitiatorTells) {
    EXPECT_THAT(messages(read(R"([{"database_name":"A","to_service_name":"S","is_initiator":0},
                                  {"database_name":"A","to_service_name":"S","is_initiator":1},
                                  {"database_name":"A","to_service_name":"S"}])")),
                ElementsAre("A -> S (NULL) by target: NULL", "A -> S (NULL) by initiator: NULL",
                            "A -> S (NULL) by initiator: NULL"));
}

TEST(ExportedMessages, ComeFromTheDatabaseAsItIsSpelled) {
    EXPECT_THAT(
        messages(
            read("to_service_name,transmission_status\nSvc,x\n\nname,is_broker_enabled\nSales,1\n", "SALES")),
        ElementsAre("Sales -> Svc (NULL) by initiator: x"));
}

TEST(ExportedMessages, WithoutATargetServiceDoNotHideTheOthers) {
    auto const found = read("to_service_name,from_service_name\nNULL,Me\nSvc,Me\nNULL,Me\n", "A");
    EXPECT_THAT(
        reported(found.exported),
        ElementsAre(HasSubstr("2:1 warning: sys.transmission_queue: messages without to_service_name")));
    EXPECT_THAT(messages(found), ElementsAre("A -> Svc (NULL) by initiator: NULL"));
}

TEST(ExportedMessages, AreNotThoseThatPassThrough) {
    // sys.dm_broker_forwarded_messages.
    EXPECT_THAT(find_tables("to_service_name,from_service_name,hops_remaining\nSvc,Me,10\n").of_views,
                IsEmpty());
}

// All.

TEST(Exports, MayMixViewsInOneResultSet) {
    auto const found = read(
        "view_name|database_name|name|address|to_service_name|is_broker_enabled|remote_service_name|broker_"
        "instance\n"
        "---------|-------------|----|-------|---------------|-----------------|-------------------|---------"
        "------\n"
        "sys.databases|NULL|A|NULL|NULL|0|NULL|NULL\n"
        "sys.routes|A|R|LOCAL|NULL|NULL|NULL|NULL\n"
        "sys.services|A|Svc|NULL|NULL|NULL|NULL|NULL\n"
        "sys.transmission_queue|A|NULL|NULL|Svc|NULL|NULL|NULL\n"
        "sys.tables|A|T|NULL|NULL|NULL|NULL|NULL\n"
        "NULL|A|T|NULL|NULL|NULL|NULL|NULL\n");
    EXPECT_THAT(
        reported(found.exported),
        ElementsAre("7:1 error: expected the name of a catalog view like sys.routes, found 'sys.tables'",
                    "8:1 error: expected the name of a catalog view like sys.routes, found 'NULL'"));
    EXPECT_EQ(found.instance.database("A")->broker, Broker::disabled);
    EXPECT_THAT(services(found, "A"), ElementsAre("Svc"));
    EXPECT_THAT(messages(found), ElementsAre("A -> Svc (NULL) by initiator: NULL"));
}

TEST(Exports, PassOverOtherResultSets) {
    auto const found = read(
        "name       object_id\n---------- ---------\nx                  1\n\n"
        R"([{"name":"R","route_id":1,"address":"LOCAL"}])",
        "A");
    EXPECT_THAT(reported(found.exported),
                ElementsAre("1:1 note: skipped a table with the columns name, object_id"));
    EXPECT_THAT(found.exported.views, ElementsAre(CatalogueView::routes));
    EXPECT_THAT(routes(found, "A"), ElementsAre("R: NULL NULL NULL LOCAL NULL"));
}

TEST(Exports, SayWhatIsWrongWithTheirForm) {
    EXPECT_THAT(faults_of_export("name,address,remote_service_name,broker_instance\nR\n"),
                ElementsAre("2:1 error: expected 4 values, as the header has, found 1"));
}

TEST(Exports, MayBeLong) {
    std::string text = "database_name,name,remote_service_name,address,broker_instance\n";
    for (int i = 0; i < 20'000; ++i) text += fmt::format("A,R{0},S{0},TCP://a:1\n", i);
    EXPECT_THAT(routes(read(text), "A"), SizeIs(20'000));
}

TEST(Export, ReadsListsOfDifferentViewsThatBeginWithTheSameProperty) {
    std::string const services = "Database : Sales\nServiceID : 1\nName : Orders\n\n";
    std::string const routes =
        "Database : Sales\nName : Out\nRemoteService : Stock\nBrokerInstance :\nAddress : TCP://a:1\n\n";
    std::string const queues = "Database : Sales\nName : OrderQueue\n\n";
    for (auto const& text : {services + routes, routes + services, services + queues + routes}) {
        auto const found = read(text);
        auto const* sales = found.instance.database("Sales");
        ASSERT_NE(sales, nullptr) << text;
        EXPECT_THAT(sales->routes.named("Stock").all(), SizeIs(1)) << text;
        EXPECT_THAT(found.instance.databases_with_service(ServiceName("Orders")), SizeIs(1)) << text;
        EXPECT_THAT(found.instance.databases_with_service(ServiceName("OrderQueue")), IsEmpty()) << text;
    }
}

TEST(Export, ReadsTheBrokerPortFromATableOfTcpEndpoints) {
    std::string const broker = "name,is_message_forwarding_enabled\nGate,1\n\n";
    std::string const typed =
        "name,type_desc,port\nAdmin,TSQL,0\nGate,SERVICE_BROKER,4031\nHadr,DATABASE_MIRRORING,5022\n\n";
    std::string const untyped = "name,endpoint_id,port\nAdmin,1,0\nHadr,65537,5022\nGate,65536,4031\n\n";
    for (auto const& text : {broker + typed, typed + broker, broker + untyped, untyped + broker}) {
        auto const found = read(text);
        EXPECT_TRUE(found.instance.is_own_address(Address("TCP://localhost:4031"))) << text;
        EXPECT_FALSE(found.instance.is_own_address(Address("TCP://localhost:5022"))) << text;
        EXPECT_EQ(found.instance.message_forwarding(), MessageForwarding::enabled) << text;
        EXPECT_THAT(reported(found.exported), IsEmpty()) << text;
    }
    EXPECT_TRUE(read(typed).instance.is_own_address(Address("TCP://localhost:4031")));
    EXPECT_THAT(reported(read(untyped).exported), ElementsAre(HasSubstr("add the column type_desc")));
}

}  // namespace
}  // namespace ssbroute::formats
