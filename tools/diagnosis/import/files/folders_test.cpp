// Folders like those in real repositories, where most files are unrelated to Service Broker.
#include "diagnosis/import/files/folders.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/import/files/file_set.hpp"
#include "diagnosis/import/import.hpp"
#include "diagnosis/model/fix_script.hpp"
#include "diagnosis/test_support/imports.hpp"
#include "io/text_encoding.hpp"

namespace ssbroute::formats::folders_test {
namespace {

using namespace std::string_literals;
using test::said;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;

std::vector<Source> in_folder(std::vector<Source> files) {
    for (auto& file : files) {
        file = decoded(std::move(file));
        file.folder = "repo";
        file.name = "repo/" + file.name;
    }
    return files;
}

Expected<Import> scan(std::vector<Source> files, ImportOptions const& options = test::import_options()) {
    return import({{"", in_folder(std::move(files))}}, options);
}

// `SERVER/DATABASE/ROUTE` without AutoCreatedLocal, or else the error.
std::vector<std::string> routes(Expected<Import> const& result) {
    if (!result) return {result.error().where + ": " + result.error().message};
    std::vector<std::string> found;
    for (auto const& one : result->instances)
        for (auto const& database : one.instance.databases())
            for (auto const* route : database.routes.as_given())
                if (route->name != "AutoCreatedLocal")
                    found.push_back(fmt::format("{}/{}/{}", one.name, database.name, route->name));
    return found;
}

std::vector<std::string> failures(Import const& result) {
    std::vector<std::string> found;
    for (auto const& one : result.reported)
        if (!one.is_advisory && one.weight() != Severity::note) found.push_back(one.message);
    return found;
}

std::string route(std::string const& name) {
    return "CREATE ROUTE " + name + " WITH ADDRESS = 'TCP://a:1'\n";
}

Source setup() { return {"setup.sql", "CREATE DATABASE Fleet\nGO\nUSE Fleet\n" + route("R")}; }

Source routes_of(std::string const& server) {
    return {server + ".csv",
            "server,db,name,remote_service_name,broker_instance,address\n" + server + ",Fleet,R,,,LOCAL\n"};
}

std::string in_utf_16(std::string const& text) {
    std::string wide = "\xFF\xFE";
    for (char const c : text) wide += std::string{c, '\0'};
    return wide;
}

std::vector<Source> unrelated_files() {
    return {
        {"fixture.json", R"([{"id": 1},])"},
        {"settings.json", "{\n\"instance\": \"live\", // comment\n\"RemoteServiceName\": \"x\"}"},
        {"hosts.json", R"({"instances": [{"name": "web"}]})"},
        {"pools.json", R"({"databases": [{"name": "main"}]})"},
        {"gateway.json",
         R"({"routes": [{"name": "home", "address": "/"}], "services": {"web": {"port": 80}}})"},
        {"client.json", R"({"Broker": {"ToServiceName": "Depot"}})"},
        {"answers.json", R"({"instance":"A","message":{"to_service_name":"S"},"permitted":[]})"
                         "\n"
                         R"({"instance":"A","message":{"to_service_name":"T"},"permitted":[]})"},
        {"summary.json", in_utf_16(R"({"messages":2,"example":{"message":{"to_service_name":"S"}}})")},
        {"drivers.csv", "id,name,address\n1,Kim,4 High Street\n"},
        {"prices.csv", "service_id,name,price\n1,Wash,9\n"},
        {"ports.csv", "host,port\nweb,80\n"},
        {"drivers.xml", R"(<drivers><driver name="Kim" address="4 High Street"/><driver)"},
        {"a.out", "\177ELF\0\0select * from sys.routes"s},
        {"core.out", "\1\0\0\2\x81"s},
        {"license.txt", "Permission is granted to\nuse it.\nIF ANY WARRANTY APPLIES, USE THE following\n"},
        {"readme.txt", "For example, run this:\n\nUSE Fleet\n" + route("R")},
        {"failure.txt", "Msg 208, Level 16, State 1\nInvalid object name 'Trips'."},
        {"deploy.sql", "# Deploys\n$server = 'x'\nif ($server) { Invoke-Sqlcmd \"\n" + route("P") + "\" }\n"},
        {"template.sql", "USE $(Target)\nGO\nCREATE TABLE <name, sysname, T> (id int)\n"},
        {"seed.sql", "AddTrip 1,'north',2\nGO\nAddTrip 2,'south',3\nGO\n"},
        {"query.sql", "SELECT\n\n  to_service_name, transmission_status\nFROM sys.transmission_queue\n"},
        {"literal.sql", "DECLARE @j nvarchar(99) = '\n\n{\"a\": [1,]}\n'\n"},
        {"create.sql", "CREATE DATABASE Fleet"},
        {"binary.sql", "\x1F\x8B\x08\0"s},
        {"notes.txt", in_utf_16("Use the blue van\n").substr(2)},
        {"howto.txt", "F\xFCr den Test:\n\nUSE Fleet\n" + route("R")},
        {"query.txt", "\xA0SELECT 1\nGO\n"},
        {"customers.csv", "id,name\xA0,address\n1,Kim,4 High Street\n"},
        {"Empty/Empty.sqlproj", "<Project/>"},
        {"Old/Old.sqlproj", R"(<Project><ItemGroup><Build Include="Gone.sql"/></ItemGroup></Project>)"},
        {.name = "trips.csv", .text = "id,name,address\n", .unread_bytes = largest_source},
    };
}

TEST(UnrelatedFiles, ChangeNothingBesideAScript) {
    for (auto const& file : unrelated_files()) {
        SCOPED_TRACE(file.name);
        auto const result = scan({file, setup()});
        ASSERT_THAT(routes(result), ElementsAre("(local)/Fleet/R"));
        EXPECT_THAT(failures(*result), IsEmpty());
    }
}

TEST(UnrelatedFiles, NeedNoServerBesideSeveralExports) {
    auto const result = scan({routes_of("A"), routes_of("B"), {"report.sql", "SELECT * FROM sys.routes"}});
    EXPECT_THAT(routes(result), ElementsAre("A/Fleet/R", "B/Fleet/R"));
    EXPECT_THAT(routes(scan({routes_of("A"), routes_of("B"), setup()})),
                ElementsAre(HasSubstr("several servers")));
}

TEST(LargeScripts, AreAppliedIfTheyCanChangeADatabase) {
    auto const data = "-- " + std::string(large_file, 'x') + "\nINSERT T VALUES ('a database')\n";
    EXPECT_TRUE(scan({setup(), {"z.sql", data}}).value().sources.back().is_skipped);
    EXPECT_THAT(routes(scan({setup(), {"z.sql", data + "DROP DATABASE Fleet"}})), IsEmpty());
}

TEST(UnrelatedScripts, PrintNothingAndNeedNoServer) {
    for (std::string const text :
         {"CREATE DATABASE Lab CREATE DATABASE Lab", "USE Fleet EXEC (@x)",
          "ALTER DATABASE <name> SET OFFLINE", ":connect C\nRESTORE DATABASE Lab FROM DISK = 'b'",
          "ALTER ENDPOINT Hadr STATE = STARTED", "ALTER SERVICE MASTER KEY REGENERATE",
          "USE master CREATE MASTER KEY ENCRYPTION BY PASSWORD = '$(Secret)'",
          "USE Fleet SELECT * FROM sys.services"}) {
        SCOPED_TRACE(text);
        auto const result = scan({routes_of("A"), routes_of("B"), {"tool.sql", text}});
        ASSERT_THAT(routes(result), ElementsAre("A/Fleet/R", "B/Fleet/R"));
        EXPECT_EQ(write_import(*result), write_import(scan({routes_of("A"), routes_of("B")}).value()));
    }
    EXPECT_TRUE(scan({routes_of("A"),
                      routes_of("B"),
                      {"Lab/Lab.sqlproj", R"(<Project Sdk="x"/>)"},
                      {"Lab/t.sql", "CREATE TABLE T (id int)"}}));
}

TEST(UnrelatedScripts, StillSetVariablesAndReportAMissingInclude) {
    auto const result =
        scan({{"1.sql", ":setvar Name R\n:r gone.sql"}, {"2.sql", "USE Fleet " + route("$(Name)")}});
    ASSERT_THAT(routes(result), ElementsAre("(local)/Fleet/R"));
    EXPECT_THAT(said(*result), Contains(AllOf(HasSubstr("warning"), HasSubstr("gone.sql"))));
    EXPECT_THAT(failures(*result), IsEmpty());
}

// The substitute for an included file, among files with these paths.
std::string substitute(std::string const& included, std::vector<std::string> const& given) {
    std::vector<InstanceSources> sources(1);
    for (auto const& name : given) sources.front().sources.push_back({name, "PRINT 1"});
    auto const options = test::import_options();
    auto const found = FileSet(sources, options).as_sqlcmd()(included, "repo/main/all.sql");
    return found ? found->name : "none";
}

TEST(MissingInclude, IsReplacedByTheOnlyFileWithItsName) {
    EXPECT_EQ(substitute(R"(D:\prod\X.sql)", {"repo/test/x.sql", "repo/test/y.sql"}), "repo/test/x.sql");
    EXPECT_EQ(substitute("x.sql", {"/srv/x.sql"}), "/srv/x.sql");
    EXPECT_EQ(substitute(R"(D:\prod\x.sql)", {"repo/test/ax.sql"}), "none");
}

TEST(MissingInclude, IsReplacedByTheLongestPathThatEndsIt) {
    std::vector<std::string> given = {"repo/db/routes/x.sql", "repo/db/roles/x.sql",
                                      "repo/db/eu/routes/x.sql", "other/y.sql"};
    for (int order = 0; order < 2; ++order) {
        EXPECT_EQ(substitute(R"(D:\build\ROUTES\x.sql)", given), "repo/db/routes/x.sql");
        EXPECT_EQ(substitute(R"(D:\build\eu\routes\x.sql)", given), "repo/db/eu/routes/x.sql");
        EXPECT_EQ(substitute(R"(..\..\..\roles\.\x.sql)", given), "repo/db/roles/x.sql");
        std::reverse(given.begin(), given.end());
    }
}

TEST(MissingInclude, IsNotReplacedByAPartialMatchOrByTheIncludingFile) {
    EXPECT_EQ(substitute(R"(D:\prod\sql\x.sql)", {"repo/test/sql/x.sql", "repo/old/x.sql"}), "none");
    EXPECT_EQ(substitute(R"(D:\build\x.sql)", {"repo/a/x.sql", "repo/b/x.sql"}), "none");
    EXPECT_EQ(substitute(R"(D:\data\x.sql)", {"repo/a/x.sql", "repo/b/x.sql"}), "none");
    EXPECT_EQ(substitute(R"(D:\main\all.sql)", {"repo/main/all.sql", "repo/old/all.sql"}), "none");
}

TEST(UnrelatedProjects, StillReportAMissingInclude) {
    Source const project{"Lab/Lab.sqlproj",
                         R"(<Project><ItemGroup><PostDeploy Include="p.sql"/></ItemGroup></Project>)"};
    EXPECT_THAT(said(scan({setup(), project, {"Lab/p.sql", ":r gone.sql"}}).value()),
                ElementsAre(HasSubstr("gone.sql")));
}

TEST(RelatedFiles, AreNotHiddenByAnUnterminatedComment) {
    EXPECT_THAT(failures(scan({setup(), {"more.sql", "USE Fleet /* new:\n" + route("S")}}).value()),
                Not(IsEmpty()));
}

TEST(RelatedFiles, ThatNeedAServerAreRefusedTogether) {
    auto const result = scan({routes_of("A"),
                              routes_of("B"),
                              setup(),
                              {"drop.sql", "DROP DATABASE Fleet"},
                              {"rows.csv", "db,name,service_id\nFleet,Depot,1\n"},
                              {"lab.sql", "DROP DATABASE Lab"}});
    EXPECT_THAT(routes(result), ElementsAre(AllOf(HasSubstr("setup.sql"), HasSubstr("drop.sql"),
                                                  HasSubstr("rows.csv"), Not(HasSubstr("lab.sql")))));
}

TEST(UnrelatedFiles, AreSummarizedInOneLine) {
    std::vector<Source> files = {setup()};
    for (int i = 1; i <= 8; ++i) files.push_back({fmt::format("{}.txt", i), "Call Kim"});
    EXPECT_THAT(said(scan(files).value()),
                Contains(AllOf(HasSubstr("skipped 8 files"), HasSubstr("5.txt and 3 more"))));
}

TEST(UnrelatedFiles, AreErrorsIfTheyAreNamed) {
    for (auto const& file :
         {Source{"repo/a.json", "[{\"id\": 1},]"}, Source{"repo/a.csv", "name,address\nKim,x\n"}}) {
        auto files = in_folder({setup(), {file.name.substr(5), file.text}});
        files.push_back(file);
        EXPECT_THAT(routes(import({{"", files}}, test::import_options())),
                    ElementsAre(StartsWith(file.name)));
    }
}

TEST(RelatedFiles, AreErrorsIfTheyAreDamaged) {
    for (auto const& file :
         std::vector<Source>{{"cut.json", R"({"server_properties":[{"server_na)"},
                             {"cut.json", in_utf_16(R"([{"name":"R","remote_service_name":"S","addr)")},
                             {"no-mark.sql", in_utf_16("DROP DATABASE Fleet").substr(3)},
                             {"odd.sql", in_utf_16("-- note") + "\n"},
                             {"zero.sql", "note\0"s},
                             {"code-page.sql", "DROP\xA0ROUTE R"},
                             {.name = "closed.sql", .text = "", .read_error = "cannot open the file"},
                             {.name = "huge.sql", .text = "INSERT", .unread_bytes = largest_source},
                             {"routes.csv", "Database,RemoteServiceName,Address\nFleet,S,LOCAL\n"},
                             {"failed.json", "Msg 18456, Level 14, State 1\nLogin failed."},
                             {"instance.json", R"({"databases": [{"name": "msdb", "rotes": []}]})"},
                             {"joined.sql", "USE Fleet\n" + in_utf_16(route("S"))},
                             {.name = "huge.csv",
                             .text = "name,remote_service_name,address\n",
                             .unread_bytes = largest_source}})
        EXPECT_THAT(routes(scan({setup(), file})), ElementsAre(StartsWith("repo/" + file.name)));
    EXPECT_THAT(
        failures(scan({setup(), {"typo.sql", "USE Fleet\nCREATE ROUTE S WITH ADDRESS = '$(Host)'"}}).value()),
        Not(IsEmpty()));
}

TEST(RelatedFiles, ThatCannotBeDecodedAreNamedInOneRefusal) {
    auto const files = in_folder({setup(),
                                  {"t.sql", "USE Fleet DROP ROUTE [\xE9]"},
                                  {"u.csv", "db,name,service_id\nFleet,\xE9,1\n"},
                                  {"v.sql", "-- note\0"s},
                                  {"w.sql", "USE Fleet DROP SERVICE [\xE9]"}});
    auto const error = import({{"", files}}, test::import_options()).error();
    EXPECT_EQ(error.unreadable.size(), 4);
    auto const text = error.where + error.message;
    for (auto const* file : {"t.sql", "u.csv", "v.sql", "w.sql"}) EXPECT_THAT(text, HasSubstr(file));
    EXPECT_LT(text.find("--exclude"), text.find("w.sql"));
}

TEST(RelatedFiles, AreReadAsSqlcmdWritesThemWithoutAMark) {
    EXPECT_THAT(routes(scan({{"a.csv", in_utf_16(routes_of("A").text).substr(2)}})),
                ElementsAre("(local)/Fleet/R"));
}

TEST(RelatedFiles, AreErrorsWithAnyExtensionIfTheyCannotBeDecoded) {
    std::string const script = "ALTER DATABASE Fleet SET DISABLE_BROKER\nGO\n";
    for (auto const& text :
         {"\0"s + in_utf_16(script).substr(2, script.size() * 2 - 1), "\xA0" + script, "DROP\xA0ROUTE R"s,
          "Name,BrokerEnabled\xA0\nFleet,0\n"s, "db,name\xA0,service_id\nFleet,Depot,1\n"s})
        EXPECT_THAT(routes(scan({setup(), {"z.txt", text}})),
                    ElementsAre(AllOf(StartsWith("repo/z.txt: line 1"), HasSubstr("as UTF-8"),
                                      HasSubstr("--exclude"))));
    EXPECT_TRUE(scan({setup(), {"z.txt", "-- f\xFCr Kim\n" + script}}));
}

Expected<Import> scan_project(std::string const& properties, std::string const& items) {
    return scan(
        {{"Fleet.sqlproj",
          fmt::format(
              R"(<Project Sdk="x"><PropertyGroup>{}</PropertyGroup><ItemGroup>{}</ItemGroup></Project>)",
              properties, items)},
         {"r.sql", route("R") + "-- $(Used)"}});
}

TEST(ProjectFiles, MustNotLoseCharactersThatAreUsed) {
    auto const is_refused = ElementsAre(AllOf(StartsWith("repo/Fleet.sqlproj"), HasSubstr("as UTF-8")));
    for (auto const* property :
         {"<Name>L\xF6we</Name>", "<A>\xF6</A><TargetDatabase>$(A)</TargetDatabase>",
          "<Trustworthy>True\xA0</Trustworthy>", "<ServiceBrokerOption>\xA0</ServiceBrokerOption>"})
        EXPECT_THAT(routes(scan_project(property, "")), is_refused) << property;
    for (auto const* item :
         {"<PostDeploy Include='p\xF6st.sql'/>", "<Build Remove='\xF6/**'/>", "<None Include='\xF6.sql'/>",
          "<SqlCmdVariable Include='USED' DefaultValue='\xF6'/>"})
        EXPECT_THAT(routes(scan_project("", item)), is_refused) << item;
    EXPECT_THAT(routes(scan_project(
                    "<Name>L\xF6we</Name><TargetDatabase>Fleet</TargetDatabase><Company>\xF6</Company>",
                    "<None Include='\xF6.txt'/><Folder Include='\xF6'/>"
                    "<SqlCmdVariable Include='Unused' DefaultValue='\xF6'/>")),
                ElementsAre("(local)/Fleet/R"));
    EXPECT_THAT(said(scan_project("", "<Build Include='r.sql' Condition=\"'\xF6' == '\xFC'\"/>").value()),
                Contains(HasSubstr("is not evaluated")));
}

TEST(RelatedFiles, CountWithAnyExtensionAndOnlyTheRequiredColumns) {
    EXPECT_THAT(routes(scan({{"mail.txt", "Please run this:\n\n" + setup().text}})),
                ElementsAre("(local)/Fleet/R"));
    EXPECT_THAT(
        routes(
            scan({{"r.json", R"([{"db":"Fleet","name":"R","remote_service_name":"S","address":"LOCAL"}])"}})),
        ElementsAre("(local)/Fleet/R"));
    auto const services = scan({{"s.csv", "db,name,service_id\nFleet,Depot,1\n"}}).value();
    EXPECT_THAT(services.instances[0].instance.database("Fleet")->services, Contains(ServiceName("Depot")));
}

TEST(GeneratedScripts, AreAppliedOnlyIfTheyAreNamed) {
    auto const fix = sql::fix_script({}, test::import_options().now) + "\nUSE Fleet\n" + route("Fix");
    for (auto const& text : {fix, "\xEF\xBB\xBF" + fix, in_utf_16(fix)}) {
        auto files = in_folder({{"fix.sql", text}, setup()});
        auto const scanned = import({{"", files}}, test::import_options());
        ASSERT_THAT(routes(scanned), ElementsAre("(local)/Fleet/R"));
        EXPECT_THAT(said(*scanned), Contains(HasSubstr("generated by ssbroute: fix.sql")));
        files.push_back(decoded(Source{"repo/fix.sql", text}));
        EXPECT_THAT(routes(import({{"", files}}, test::import_options())),
                    ElementsAre("(local)/Fleet/R", "(local)/Fleet/Fix"));
    }
    EXPECT_THAT(
        routes(scan({{"Fleet.sqlproj", R"(<Project Sdk="x"/>)"}, {"r.sql", route("R")}, {"fix.sql", fix}})),
        ElementsAre("(local)/Fleet/R"));
}

TEST(SavedImports, AreSkippedBesideTheirSources) {
    Source const saved{"saved.json", to_line(write_import(scan({setup()}).value()))};
    auto const result = scan({saved, setup()});
    ASSERT_THAT(routes(result), ElementsAre("(local)/Fleet/R"));
    EXPECT_THAT(failures(*result), IsEmpty());
    EXPECT_THAT(routes(scan({saved, {"tomorrow.sql", "USE Fleet\n" + route("S")}})),
                ElementsAre("(local)/Fleet/R", "(local)/Fleet/S"));
}

std::string endpoint(std::string const& name, std::string const& purpose = "SERVICE_BROKER") {
    return "CREATE ENDPOINT " + name + " STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR " + purpose +
           "\nGO\n";
}

TEST(TwoEndpoints, AreTwoServers) {
    std::string const drop = "IF EXISTS (SELECT * FROM sys.endpoints WHERE name = 'E') DROP ENDPOINT E\nGO\n";
    std::string const guard = "IF NOT EXISTS (SELECT * FROM sys.endpoints WHERE name = 'E')\n";
    for (auto const& text : {endpoint("E"), drop + endpoint("E"), guard + endpoint("E"),
                             "IF SERVERPROPERTY('EngineEdition') < 5 " + endpoint("E")})
        EXPECT_THAT(routes(scan({{"a.sql", text}, {"b.sql", text}})),
                    ElementsAre(AllOf(HasSubstr("repo/a.sql and repo/b.sql"), HasSubstr("--instance"))));
    EXPECT_FALSE(scan({{"1.sql", endpoint("E")}, {"2.sql", drop}, {"3.sql", endpoint("F")}}));
    std::vector<Source> const named = {{"a.sql", endpoint("E")}, {"b.sql", drop + endpoint("F")}};
    EXPECT_THAT(routes(import({{"", named}}, test::import_options())), ElementsAre(HasSubstr("two servers")));
}

TEST(TwoEndpoints, CanBeOneServer) {
    for (auto const& second :
         {std::string("DROP ENDPOINT E\nGO\n"), "-- " + endpoint("F"),
          endpoint("M", "DATABASE_MIRRORING (ROLE = ALL)"), ":connect other\n" + endpoint("F")})
        EXPECT_TRUE(scan({{"1.sql", endpoint("E")}, {"2.sql", second}})) << second;
    EXPECT_TRUE(import({{"A", in_folder({{"1.sql", endpoint("E")}, {"2.sql", endpoint("F")}})}},
                       test::import_options()));
}

std::string service(std::string const& name, std::string const& contract = "C") {
    return "CREATE SERVICE " + name + " ON QUEUE Q (" + contract + ")\n";
}

// The services and routes in doubt in database Fleet.
std::vector<std::string> doubted(Import const& result) {
    auto const& facts = result.instances.front().background.facts.databases.at("Fleet");
    std::vector<std::string> names;
    for (auto const object : {Object::service, Object::route})
        for (auto const& one : facts.doubts.of(object)) names.push_back(one.first);
    return names;
}

TEST(IndependentScripts, GetOneWarningInPlaceOfErrors) {
    for (std::string const start : {"CREATE DATABASE Fleet\nGO\nUSE Fleet\n", "USE Fleet\n"}) {
        auto const demo = start + "CREATE QUEUE Q CREATE CONTRACT C ([DEFAULT] SENT BY ANY)\n" +
                          service("A") + service("B") + route("R");
        auto const result = scan({{"a.sql", demo}, {"b.sql", demo}, {"c.sql", demo}}).value();
        EXPECT_THAT(failures(result), IsEmpty());
        EXPECT_THAT(said(result), Contains(AllOf(HasSubstr("repo/a.sql and repo/b.sql each create"),
                                                 HasSubstr("not one deployment")))
                                      .Times(1));
        EXPECT_THAT(doubted(result), IsEmpty());
    }
}

TEST(IndependentScripts, PutWhatTheyDisagreeOnInDoubt) {
    auto const both = "USE Fleet\n" + service("Same");
    auto const differing =
        scan({{"a.sql", both + service("A") + route("r")},
              {"b.sql", both + service("A", "D") + "CREATE ROUTE R WITH ADDRESS = 'LOCAL'"}});
    EXPECT_THAT(doubted(differing.value()), ElementsAre("A", "r"));
    auto const& services = differing->instances.front().background.facts.databases.at("Fleet").services;
    EXPECT_NE(services.at("A").contracts.doubt(), nullptr);
    EXPECT_TRUE(services.at("Same").contracts);
    auto const fresh = "USE master DROP DATABASE IF EXISTS Fleet CREATE DATABASE Fleet\nGO\n" + both;
    auto const replaced = scan({{"a.sql", fresh + service("A")}, {"b.sql", fresh + service("B")}});
    EXPECT_THAT(doubted(replaced.value()), ElementsAre("A"));
}

TEST(IndependentScripts, DoNotHideTheMistakesOfADeployment) {
    auto const first = "USE Fleet\n" + service("A") + route("R");
    auto const is_duplicate = ElementsAre(HasSubstr("already exists"));
    EXPECT_THAT(failures(scan({{"1.sql", first}, {"2.sql", "USE Fleet\n" + route("R")}}).value()),
                is_duplicate);
    EXPECT_THAT(failures(scan({{"1.sql", first}, {"2.sql", first + service("B") + service("B")}}).value()),
                is_duplicate);
    auto const named = in_folder({{"1.sql", first}, {"2.sql", "USE Fleet\n" + service("A")}});
    EXPECT_THAT(failures(import({{"S", named}}, test::import_options()).value()), is_duplicate);
    auto const migrated =
        scan({{"1.sql", first}, {"2.sql", "USE Fleet DROP SERVICE A\n" + service("A", "D")}});
    EXPECT_THAT(said(migrated.value()), Not(Contains(HasSubstr("not one deployment"))));
}

TEST(UnpublishedScripts, AreNamedIfTheyHaveBrokerStatements) {
    Source const project{"Fleet.sqlproj", R"(<Project><ItemGroup><Build Include="r.sql"/>)"
                                          R"(<None Include="manual.sql"/></ItemGroup></Project>)"};
    auto const result = scan({project,
                              {"r.sql", route("R")},
                              {"manual.sql", route("M")},
                              {"stray.sql", route("S")},
                              {"bin/out.sql", route("R")},
                              {"table.sql", "CREATE TABLE T (id int)"}});
    ASSERT_THAT(routes(result), ElementsAre("(local)/Fleet/R"));
    EXPECT_THAT(said(*result), ElementsAre(HasSubstr("does not publish: manual.sql, stray.sql;")));
}

TEST(ScopedDatabases, PreferTheMostSpecificScope) {
    auto options = test::import_options();
    options.database = "Usual";
    options.scoped_databases = {{"b", "OfServer"}, {"repo/hr", "Staff"}, {"./repo/HR/pay*.sql", "Pay"}};
    auto const files = in_folder({{"a.sql", route("A")},
                                  {"hr/b.sql", route("B")},
                                  {"hr/pay.sql", route("$(DatabaseName)")},
                                  {"z.sql", route("$(DatabaseName)")}});
    Source const rows{"r.csv", "name,remote_service_name,broker_instance,address\nC,,,LOCAL\n"};
    EXPECT_THAT(
        routes(import({{"A", files}, {"B", {rows, {"d.sql", route("D")}}}}, options)),
        ElementsAre("A/Usual/A", "A/Usual/Usual", "A/Staff/B", "A/Pay/Pay", "B/OfServer/C", "B/OfServer/D"));
    EXPECT_THAT(routes(import({{"A", files}}, options)), ElementsAre(StartsWith("b: ")));
}

TEST(ScopedDatabases, FollowConnect) {
    auto options = test::import_options();
    options.database = "Usual";
    options.scoped_databases = {{"a", "OfA"}, {"b", "OfB"}};
    Source const script{"s.sql",
                        route("R") + "GO\n:connect B\n" + route("S") + "GO\n:connect C\n" + route("T")};
    EXPECT_THAT(routes(import({{"A", {script}}}, options)), ElementsAre("A/OfA/R", "B/OfB/S", "C/Usual/T"));
}

TEST(NamedServers, LeaveAnExportItsOwnName) {
    EXPECT_THAT(routes(import({{"", {routes_of("A")}}, {"B", {setup()}}}, test::import_options())),
                ElementsAre("A/Fleet/R", "B/Fleet/R"));
}

}  // namespace
}  // namespace ssbroute::formats::folders_test
