// Sets of files, without a file system.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/import/exports/queries.hpp"
#include "diagnosis/import/import.hpp"
#include "diagnosis/test_support/imports.hpp"

namespace ssbroute::formats::sets_test {
namespace {

using test::said;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;
using testing::StartsWith;

Expected<Import> read(std::vector<Source> const& files) {
    return import({{"", files}}, test::import_options());
}

Expected<Import> read_folder(std::vector<Source> files) {
    for (auto& file : files) file.folder = "f";
    return read(files);
}

std::string error_of(Expected<Import> const& result) {
    return result ? "accepted" : result.error().where + ": " + result.error().message;
}

// `SERVER/DATABASE/ROUTE`, without AutoCreatedLocal.
std::vector<std::string> routes_of(Expected<Import> const& result) {
    if (!result) return {error_of(result)};
    std::vector<std::string> found;
    for (auto const& one : result->instances)
        for (auto const& database : one.instance.databases())
            for (auto const* route : database.routes.as_given())
                if (route->name != "AutoCreatedLocal")
                    found.push_back(one.name + "/" + database.name + "/" + route->name);
    return found;
}

std::string create(std::string const& route) {
    return "CREATE ROUTE " + route + " WITH ADDRESS = 'TCP://a:1'\n";
}
std::string script(std::string const& route) { return "USE D\n" + create(route); }

// An export in the format of earlier releases, in which only the endpoint row names the machine.
Source exported(std::string const& route, std::string const& machine, int port = 4022) {
    auto const endpoint = fmt::format(
        R"("service_broker_endpoints":[{{"is_message_forwarding_enabled":0,"port":{},"machine_name":"{}"}}],)",
        port, machine);
    return {route + ".json",
            fmt::format(R"({{"sys":{{{}"databases":[{{"name":"D"}}],"services":[{{"database_name":"D"}}],)"
                        R"("routes":[{{"database_name":"D","name":"{}","address":"LOCAL"}}],)"
                        R"("transmission_queue":[{{"database_name":"D","to_service_name":"S"}}]}}}})",
                        machine.empty() ? "" : endpoint, route)};
}

Source server_group() {
    return {
        "group.csv",
        "Server "
        "Name,DBName,name,remote_service_name,broker_instance,address\nH\\A,D,R,,,LOCAL\nH\\B,D,R,,,LOCAL\n"};
}

TEST(SeveralServers, NeedNamesIfTheirExportsGiveMsdbDifferentIdentifiers) {
    auto const databases = [](std::string const& file, char digit, std::string const& server = "") {
        return Source{
            file,
            fmt::format("server,name,service_broker_guid\n{},msdb,{}F9619FF-8B86-D011-B42D-00C04FC964FF\n",
                        server, digit)};
    };
    auto const refusal = AllOf(HasSubstr("different broker identifiers"), HasSubstr("--instance"));
    EXPECT_THAT(error_of(read({databases("a.csv", '1'), databases("b.csv", '2')})), refusal);
    EXPECT_THAT(error_of(read({databases("a.csv", '1'), databases("b.csv", '2', "B")})),
                AllOf(StartsWith("a.csv"), refusal));
    EXPECT_EQ(error_of(read({databases("a.csv", '1'), databases("b.csv", '1', "B")})), "accepted");
    EXPECT_EQ(
        error_of(import({{"A", {databases("a.csv", '1'), databases("b.csv", '2')}}}, test::import_options())),
        "accepted");
}

TEST(SeveralServers, NeedNoNameForAnEmptyQueue) {
    Source queue{"queue.csv", "database_name,to_service_name\n"};
    auto const result = read({exported("R", "A"), exported("S", "B"), queue});
    ASSERT_THAT(routes_of(result), ElementsAre("A/D/R", "B/D/S"));
    EXPECT_THAT(result->sources.back().servers, IsEmpty());
    EXPECT_THAT(result->reported.back().message, HasSubstr("skipped an empty transmission queue"));
    queue.text += "D,S\n";
    EXPECT_THAT(error_of(read({exported("R", "A"), exported("S", "B"), queue})), HasSubstr("--instance"));
}

TEST(EqualExports, AreCopiesOnlyIfTheyAreForOneDatabase) {
    std::string const text = "name,remote_service_name,broker_instance,address\nR,,,LOCAL\n";
    auto options = test::import_options();
    options.scoped_databases = {{"1.csv", "East"}, {"2.csv", "West"}, {"3.csv", "WEST"}};
    auto const result = import({{"A", {{"1.csv", text}, {"2.csv", text}, {"3.csv", text}}}}, options);
    ASSERT_THAT(routes_of(result), ElementsAre("A/East/R", "A/West/R"));
    EXPECT_EQ(result->sources.back().read_as, "a copy of 2.csv");
}

TEST(TcpEndpoints, AreReadFromAFolder) {
    auto const port_with = [](std::string const& name, std::string const& text) {
        auto const result =
            read_folder({{"f/endpoint.csv", "name,is_message_forwarding_enabled\nGate,0\n"}, {name, text}});
        auto const& port = result.value().instances.at(0).background.facts.endpoint.port;
        return port ? port->value : 0;
    };
    EXPECT_EQ(port_with("f/a.csv", "name,port,type_desc\nAdmin,0,TSQL\nGate,4030,SERVICE_BROKER\n"), 4030);
    EXPECT_EQ(port_with("f/z.json", R"([{"name": "Gate", "port": 4030, "type_desc": "SERVICE_BROKER"}])"),
              4030);
    EXPECT_EQ(port_with("f/z.csv", "name,endpoint_id,port\nGate,65536,4030\n"), 4030);
    EXPECT_EQ(port_with("f/z.csv", "name,port,type_desc\nGate,8080,proxy\n"), 0);
}

TEST(RestoringDatabase, StaysSoUntilALaterFileShowsOtherwise) {
    auto const is_restoring_after = [](std::string const& later) {
        auto const result =
            read({{"1.csv", "name,is_broker_enabled,state_desc\nD,1,RESTORING\n"}, {"later.txt", later}});
        return result.value().instances.at(0).background.facts.databases.at("D").is_restoring;
    };
    EXPECT_TRUE(is_restoring_after("name,is_broker_enabled\nD,1\n"));
    EXPECT_FALSE(is_restoring_after("name,is_broker_enabled,state_desc\nD,1,ONLINE\n"));
    EXPECT_FALSE(is_restoring_after("RESTORE DATABASE D WITH RECOVERY\nGO\nALTER DATABASE D SET ONLINE"));
}

TEST(SeveralServers, AreKeptApart) {
    EXPECT_THAT(routes_of(read({exported("R", "A"), exported("S", "B")})), ElementsAre("A/D/R", "B/D/S"));
    EXPECT_THAT(routes_of(read({{"both.json", exported("R", "A").text + exported("S", "B").text}})),
                ElementsAre("A/D/R", "B/D/S"));
    EXPECT_THAT(routes_of(read({server_group()})), ElementsAre("H\\A/D/R", "H\\B/D/R"));
    EXPECT_THAT(read({server_group()}).value().sources[0].servers, ElementsAre("H\\A", "H\\B"));
}

TEST(SeveralServers, MatchByShortOrFullName) {
    auto const result =
        read(
            {exported("R", "A"), exported("S", "B"), {"q.csv", "server,db,to_service_name\nb.example,D,T\n"}})
            .value();
    EXPECT_THAT(result.instances, SizeIs(2));
    EXPECT_EQ(result.messages.back().instance, "b.example");
}

TEST(SeveralServers, MakeAnUnnamedFileAmbiguous) {
    for (auto const& file : {Source{"x.sql", script("T")}, Source{"x.csv", "db,to_service_name\nD,S\n"}})
        EXPECT_THAT(error_of(read({exported("R", "A"), exported("S", "B"), file})),
                    AllOf(StartsWith(file.name), HasSubstr("(A, B)"), HasSubstr("--instance")));
    EXPECT_THAT(error_of(read({exported("R", "H"), server_group()})),
                StartsWith("R.json: this file could belong"));
    EXPECT_THAT(error_of(read({exported("R", ""), exported("S", "B")})), StartsWith("R.json: cannot tell"));
    EXPECT_THAT(error_of(read({exported("R", "A"), exported("S", "A", 4023)})),
                HasSubstr("another instance on A"));
}

TEST(SeveralServers, AreChosenByConnectOrByTheCaller) {
    auto const expected = ElementsAre("A/D/R", "B/D/S", "B/D/T");
    EXPECT_THAT(
        routes_of(read({exported("R", "A"), exported("S", "B"), {"x.sql", ":connect b\n" + script("T")}})),
        expected);
    Source const change{"x.sql", script("T")};
    EXPECT_THAT(routes_of(import({{"", {exported("R", "A"), exported("S", "B"), change}}, {"B", {change}}},
                                 test::import_options())),
                expected);
    EXPECT_THAT(routes_of(import({{"h\\b", {server_group()}}}, test::import_options())),
                ElementsAre("h\\b/D/R"));
}

TEST(SeveralServers, CannotShareAName) {
    EXPECT_THAT(error_of(import({{"X", {exported("R", "A"), exported("S", "B")}}}, test::import_options())),
                StartsWith("S.json: this export is from B"));
}

TEST(OneServer, GetsScriptsWithAndWithoutItsName) {
    auto const result =
        read({exported("R", "A"), {"s.sql", script("S")}, {"t.sql", ":connect A\n" + script("T")}});
    ASSERT_THAT(routes_of(result), ElementsAre("(local)/D/R", "(local)/D/S", "(local)/D/T"));
    EXPECT_FALSE(result->sources[0].is_by_default);
    EXPECT_TRUE(result->sources[1].is_by_default);
    EXPECT_THAT(result->instances[0].background.facts.unnamed_scripts, Contains("s.sql"));
}

TEST(OneServer, ReportsWhatAnExportReplaces) {
    EXPECT_THAT(said(read({{"s.sql", script("S")}, exported("R", "A")}).value()),
                Contains(HasSubstr("replaces routes of 'D' from an earlier file (S)")));
    auto const twice = read({exported("R", "A"), exported("S", "A")}).value();
    EXPECT_THAT(twice.messages, SizeIs(1));
    EXPECT_THAT(said(twice), ElementsAre(HasSubstr("replaces R.json")));
}

TEST(Folders, AreReadInNaturalOrder) {
    EXPECT_THAT(routes_of(read_folder({{"f/V10.sql", script("B")},
                                       {"f/v2.sql", script("A")},
                                       {"f/.git/x.sql", script("C")},
                                       {"f/empty.sql", ""}})),
                ElementsAre("(local)/D/A", "(local)/D/B"));
}

TEST(Folders, RunAnIncludedScriptOnlyWhereItIsIncluded) {
    EXPECT_THAT(
        routes_of(read_folder({{"f/a/part.sql", create("R")}, {"f/main.sql", "USE D\n:r .\\A\\Part.sql\n"}})),
        ElementsAre("(local)/D/R"));
}

TEST(Folders, SkipUnrelatedFilesButNotDamagedExports) {
    auto const result = read_folder({exported("R", "A"),
                                     exported("S", "B"),
                                     {"f/package.json", R"({"name":"x"})"},
                                     {"f/queries.sql", embedded::catalogue_queries()},
                                     {"f/README.md", ""}});
    EXPECT_THAT(said(result.value()), ElementsAre(HasSubstr("package.json, README.md")));
    for (auto const* text : {R"({"sys":{"routes":[{"na)", "db,remote_service_name,address\nD,S,LOCAL\n",
                             "Msg 916, Level 14, State 1\nNo access."})
        EXPECT_THAT(error_of(read_folder({exported("R", "A"), {"f/b.txt", text}})), StartsWith("f/b.txt"));
}

TEST(Refusals, NameTheirCause) {
    auto const refusal = [](std::string const& text) { return error_of(read({{"x", text}})); };
    EXPECT_THAT(refusal("db,remote_service_name,address\nD,S,LOCAL\n"),
                HasSubstr("as sys.routes, it lacks the column name"));
    EXPECT_THAT(refusal("name    route_id\n----    --------\nToParts    65537\n"),
                AllOf(HasSubstr("missing column address"), HasSubstr("Format-Table")));
    EXPECT_THAT(refusal("name,address" + std::string(5000, ',') + "\nR,LOCAL\n"), HasSubstr("4,096 columns"));
    EXPECT_THAT(refusal("Msg 916, Level 14, State 1\nNo access."), HasSubstr("No access."));
    EXPECT_THAT(error_of(read({{"Sales.dacpac", "PK\3\4"}})), HasSubstr(".sqlproj"));
}

Source project(std::string const& path, std::string const& items, std::string const& properties = "") {
    return {path, R"(<Project Sdk="Microsoft.Build.Sql"><PropertyGroup>)" + properties +
                      "</PropertyGroup><ItemGroup>" + items + "</ItemGroup></Project>"};
}

TEST(Projects, InClassicStyleBuildOnlyWhatTheyList) {
    Source const classic{
        "f/D.sqlproj",
        R"(<Project><ItemGroup><Build Include="Routes\A%20B.sql"/><Build Include="old.sql" Condition="'$(X)' == '1'"/></ItemGroup></Project>)"};
    EXPECT_THAT(
        routes_of(read_folder({classic, {"f/routes/a b.sql", create("R")}, {"f/old.sql", create("S")}})),
        ElementsAre("(local)/D/R"));
    EXPECT_THAT(error_of(read({classic})), StartsWith("f/D.sqlproj: cannot read f/Routes/A B.sql"));
    EXPECT_THAT(error_of(read({{"D.sqlproj", "<Project>\n<a></Project>"}})),
                StartsWith("D.sqlproj: line 2: invalid XML"));
}

TEST(Projects, RunDeploymentScriptsAroundTheirObjects) {
    auto const result =
        read_folder({project("f/D.sqlproj", R"(<PostDeploy Include="a.sql"/><PreDeploy Include="z.sql"/>)"
                                            R"(<Build Remove="old/**"/><None Include="n.sql"/>)"),
                     {"f/a.sql", ":r b.sql"},
                     {"f/b.sql", create("Post")},
                     {"f/m.sql", create("Built")},
                     {"f/z.sql", create("Pre")},
                     {"f/n.sql", create("N")},
                     {"f/old/o.sql", create("O")},
                     {"f/obj/p.sql", create("P")}});
    ASSERT_THAT(routes_of(result), ElementsAre("(local)/D/Pre", "(local)/D/Built", "(local)/D/Post"));
    EXPECT_THAT(said(*result), ElementsAre(HasSubstr("does not publish: n.sql, o.sql;")));
}

TEST(Projects, ReplaceObjectsOfTheSameName) {
    auto const result = read({exported("R", "A"), project("D.sqlproj", ""), {"r.sql", create("R")}}).value();
    EXPECT_THAT(said(result), IsEmpty());
    EXPECT_EQ(result.instances[0].instance.database("D")->routes.as_given()[0]->address,
              Address("TCP://a:1"));
    EXPECT_THAT(said(read({project("D.sqlproj", ""), {"r.sql", create("AutoCreatedLocal")}}).value()),
                IsEmpty());
    EXPECT_THAT(
        said(read({project("D.sqlproj", ""), {"r.sql", create("R")}, {"s.sql", create("R")}}).value()),
        ElementsAre(HasSubstr("DEFINE-11")));
}

TEST(Projects, HaveOptionsAndVariablesThatTheCallerOverrides) {
    std::vector<Source> const files = {
        project("P.sqlproj", R"(<SqlCmdVariable Include="V" DefaultValue="R"/>)",
                "<Name>D</Name><ServiceBrokerOption>DisableBroker</ServiceBrokerOption>"),
        {"r.sql", create("$(V)$(DatabaseName)")}};
    EXPECT_THAT(routes_of(read(files)), ElementsAre("(local)/D/RD"));
    EXPECT_EQ(read(files).value().instances[0].instance.database("D")->broker, Broker::disabled);
    auto options = test::import_options();
    options.variables = {{"v", "S"}};
    options.database = "E";
    EXPECT_THAT(routes_of(import({{"", files}}, options)), ElementsAre("(local)/E/SE"));
}

TEST(Projects, ShareAServerOrByReferenceADatabase) {
    auto const with = [](std::string const& items) {
        return routes_of(read_folder({project("f/A/A.sqlproj", ""),
                                      {"f/A/r.sql", create("R")},
                                      project("f/B/B.sqlproj", items),
                                      {"f/B/s.sql", create("S")}}));
    };
    EXPECT_THAT(with(R"(<ProjectReference Include="../A/A.sqlproj" DatabaseSqlCmdVariable="A"/>)"),
                ElementsAre("(local)/A/R", "(local)/B/S"));
    EXPECT_THAT(with(R"(<ProjectReference Include="../A/A.sqlproj"/>)"),
                ElementsAre("(local)/B/R", "(local)/B/S"));
}

TEST(Projects, WarnAboutAServiceWhoseQueueNoFileCreates) {
    auto const remarks = [](std::string const& object, std::string const& before = "") {
        return said(read_folder({project("f/D.sqlproj", R"(<PreDeploy Include="pre.sql"/>)",
                                         "<ServiceBrokerOption>EnableBroker</ServiceBrokerOption>"),
                                 {"f/a.sql", "CREATE SERVICE S ON QUEUE dbo.Inbox"},
                                 {"f/b.sql", object},
                                 {"f/pre.sql", before}})
                        .value());
    };
    EXPECT_THAT(remarks("CREATE QUEUE Inbx"), ElementsAre(HasSubstr("queue 'Inbox', which no file")));
    EXPECT_THAT(remarks("CREATE QUEUE app.Inbox"), SizeIs(1));
    EXPECT_THAT(remarks("CREATE QUEUE [INBOX]"), IsEmpty());
    EXPECT_THAT(remarks("CREATE QUEUE Other", "CREATE QUEUE Inbox"), IsEmpty());
}

}  // namespace
}  // namespace ssbroute::formats::sets_test
