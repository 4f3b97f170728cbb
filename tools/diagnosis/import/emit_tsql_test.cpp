#include "diagnosis/import/emit_tsql.hpp"

#include <algorithm>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/model/built_in_services.hpp"
#include "formats/json/scenario_json.hpp"
#include "test_support/builders.hpp"

namespace ssbroute::formats {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::SizeIs;

auto const now = test::time("2026-01-01T00:00:00Z");

ImportOptions options(Strictness strictness = Strictness::lenient) {
    return {.now = now, .strictness = strictness};
}

Import import_script(std::string const& text, Strictness strictness = Strictness::lenient) {
    return import({{"(local)", {{"s.sql", text}}}}, options(strictness)).value();
}

// What a script says of an instance: it does not create built-in services, nor an endpoint that was assumed.
Instance as_scripted(ImportedInstance const& one) {
    auto const& instance = one.instance;
    auto const& assumptions = one.background.assumptions;
    InstanceParts parts{instance.message_forwarding()};
    if (std::none_of(assumptions.begin(), assumptions.end(),
                     [](Doubt const& assumption) { return assumption.reason == DoubtReason::port_assumed; }))
        parts.addresses.assign(instance.addresses().begin(), instance.addresses().end());
    parts.databases.assign(instance.databases().begin(), instance.databases().end());
    for (auto& database : parts.databases) std::erase_if(database.services, is_built_in);
    return Instance::create(std::move(parts)).value();
}

// Instances in one line each.
std::vector<std::string> lines(std::vector<ImportedInstance> const& instances) {
    std::vector<std::string> result;
    result.reserve(instances.size());
    for (auto const& one : instances)
        result.push_back(one.name + " " + to_line(write_instance(as_scripted(one))));
    return result;
}

std::vector<ImportedInstance> instance_of(std::vector<Database> databases,
                                          std::vector<Address> addresses = {},
                                          MessageForwarding forwarding = MessageForwarding::disabled) {
    InstanceParts parts;
    parts.databases = std::move(databases);
    parts.addresses = std::move(addresses);
    parts.message_forwarding = forwarding;
    return {{"(local)", Instance::create(std::move(parts)).value()}};
}

// Writes instances, reads what was written, and expects the same.
void expect_to_come_back(std::vector<ImportedInstance> const& instances) {
    auto const script = write_tsql(instances, now, {.keeps_others = true});
    SCOPED_TRACE(script.text);
    EXPECT_THAT(script.left_out, IsEmpty());
    auto reading = options();
    for (std::size_t i = 0; i < script.target_variables.size(); ++i)
        reading.variables[script.target_variables[i]] = instances[i].name;
    auto const again = import({{instances.front().name, {{"s.sql", script.text}}}}, reading).value();
    EXPECT_EQ(lines(again.instances), lines(instances));
    for (auto const& remark : again.reported) EXPECT_NE(remark.severity, Severity::error) << remark.message;
}

auto const local = test::route("AutoCreatedLocal");

TEST(WriteTsql, ANewInstanceComesBack) {
    expect_to_come_back(instance_of({test::database("msdb").routing_by({local})}));
}

TEST(WriteTsql, WhatARouteHasComesBack) {
    expect_to_come_back(
        instance_of({test::database("msdb").routing_by({local}),
                     test::database("Sales")
                         .offering({"Orders", "orders"})
                         .routing_by({local,
                                      test::route("All")
                                          .to("OrderParts")
                                          .with(test::guid_1)
                                          .until("2026-01-01T00:01:00Z")
                                          .at("TCP://a:1")
                                          .mirrored_at("TCP://b:1/x"),
                                      test::route("Any").at("transport"),
                                      test::route("Longest").until("2094-01-19T03:14:07Z")})}));
}

TEST(WriteTsql, NamesAndTextsAreQuoted) {
    expect_to_come_back(
        instance_of({test::database("msdb").routing_by({local}),
                     test::database("a]b c'd")
                         .offering({"//x/[y]", "it's"})
                         .routing_by({local, test::route("r]]'\"").to("it's 'quoted' \u8DEF").at("TCP://a:1"),
                                      test::route("--").to("/* no comment").at("LOCAL")})}));
}

TEST(WriteTsql, WhatSqlcmdWouldNotTakeAsItStandsComesBack) {
    expect_to_come_back(
        instance_of({test::database("msdb").routing_by({local}),
                     test::database("$(x)").routing_by(
                         {local, test::route("$(name)").to("$$(a)$(").at("TCP://a:1"),
                          test::route("<name, sysname, R>").to("<<a,,b>> $(c)").at("TCP://a:1")})}));
}

TEST(WriteTsql, InstancesOfAnyNameComeBack) {
    InstanceParts parts;
    parts.databases = {test::database("msdb").routing_by({local})};
    auto const instance = Instance::create(parts).value();
    std::vector<ImportedInstance> instances;
    for (auto const* name :
         {"(local)", "db1.example", "db1\\SQL2", "db2,1433", "the+old+one", "it's", "it-s"})
        instances.push_back({name, instance});
    expect_to_come_back(instances);
    expect_to_come_back({{"db1", instance}});
}

TEST(WriteTsql, AutoCreatedLocalIsDroppedWhereItIsNot) {
    expect_to_come_back(
        instance_of({test::database("msdb"), test::database("Sales").routing_by({test::route("R")})}));
    auto const script = write_tsql(instance_of({test::database("msdb")}), now);
    EXPECT_THAT(script.text, HasSubstr("DROP ROUTE AutoCreatedLocal;"));
}

TEST(WriteTsql, AutoCreatedLocalThatWasChangedOrMovedComesBack) {
    expect_to_come_back(
        instance_of({test::database("msdb").routing_by({test::route("AutoCreatedLocal").at("TCP://a:1")}),
                     test::database("Sales").routing_by({test::route("R"), local}),
                     test::database("Other").routing_by({test::route("autocreatedlocal")})}));
}

TEST(WriteTsql, MasterHasRoutesOnlyIfItIsGivenThem) {
    expect_to_come_back(instance_of({test::database("master").routing_by({test::route("R")}),
                                     test::database("msdb").routing_by({local})}));
}

TEST(WriteTsql, RunsWhetherOrNotMasterHasAutoCreatedLocal) {
    auto const instances = instance_of(
        {test::database("master").routing_by({local}), test::database("msdb").routing_by({local})});
    for (std::string const before :
         {"", "USE master CREATE ROUTE AutoCreatedLocal WITH ADDRESS = 'LOCAL'\nGO\n"}) {
        auto const after = import_script(before + write_tsql(instances, now).text);
        for (auto const& remark : after.reported)
            EXPECT_NE(remark.severity, Severity::error) << remark.message;
        EXPECT_THAT(after.instances.front().instance.database("master")->routes.as_given(), SizeIs(1));
    }
}

TEST(WriteTsql, ChecksEveryTargetAgainstEverySourceBeforeTheFirstChange) {
    auto const sources = import_script(
        ":connect tcp:a.example,1500\nCREATE DATABASE Sales\nGO\n"
        ":connect b\\two\nCREATE DATABASE Parts\n");
    auto const text = write_tsql(sources.instances, now).text;
    EXPECT_THAT(text, HasSubstr(R"x(:setvar SourceServers "UPPER(N'a'), UPPER(N'b\two')")x"));
    EXPECT_THAT(text, Not(testing::ContainsRegex(":connect [^$]")));
    auto const second_check = text.find(" IN ($(SourceServers))", text.find(":connect $(Target_b_two)"));
    EXPECT_LT(second_check, text.find("CREATE "));
}

// The addresses in the copy of some routes.
std::vector<std::string> copied_addresses(RouteHosts const& hosts) {
    auto const source = instance_of({test::database("msdb").routing_by(
        {local,
         test::route("A")
             .to("S")
             .with(test::guid_1)
             .at("TCP://live.example:4022")
             .mirrored_at("tcp://[::1]:5022/x"),
         test::route("B").at("TCP://LIVE.example:1"), test::route("C").at("TRANSPORT"),
         test::route("D").at("TCP://10.0.0.9")})});
    auto const copy = import_script(write_tsql(source, now, hosts).text);
    std::vector<std::string> addresses;
    for (auto const* route : copy.instances.front().instance.database("msdb")->routes.as_given()) {
        addresses.push_back(route->address.text());
        if (route->mirror_address) addresses.push_back(route->mirror_address->text());
    }
    return addresses;
}

TEST(WriteTsql, ReplacesEveryRouteHostUnlessAsked) {
    EXPECT_THAT(copied_addresses({}),
                testing::ElementsAre("LOCAL", "TCP://host1.invalid:4022", "tcp://host2.invalid:5022/x",
                                     "TCP://host1.invalid:1", "TCP://host3.invalid"));
    EXPECT_THAT(copied_addresses({{{"Live.Example", "lab"}}}),
                testing::ElementsAre("LOCAL", "TCP://lab:4022", "tcp://host1.invalid:5022/x", "TCP://lab:1",
                                     "TCP://host2.invalid"));
    EXPECT_THAT(copied_addresses({{{"live.example", "lab"}}, true}),
                testing::ElementsAre("LOCAL", "TCP://lab:4022", "tcp://[::1]:5022/x", "TCP://lab:1",
                                     "TRANSPORT", "TCP://10.0.0.9"));
}

TEST(WriteTsql, ListsATransportRouteAsLeftOut) {
    auto const source = import_script("USE msdb CREATE ROUTE Anywhere WITH ADDRESS = 'transport'").instances;
    auto const script = write_tsql(source, now);
    EXPECT_THAT(script.left_out, testing::Contains(HasSubstr("route 'Anywhere' of database 'msdb'")));
    EXPECT_THAT(script.text, Not(HasSubstr("CREATE ROUTE")));
}

TEST(WriteTsql, GrowsLinearlyWithTheServers) {
    auto const size_for = [](int servers) {
        std::vector<ImportedInstance> instances;
        for (int i = 0; i < servers; ++i)
            instances.push_back(
                {"store" + std::to_string(i), instance_of({test::database("msdb")}).front().instance});
        return write_tsql(instances, now).text.size();
    };
    EXPECT_LT(size_for(200), 11 * size_for(20));
}

TEST(WriteTsql, ChecksTheServerInEveryNewSession) {
    auto const sources =
        import_script(":connect a\nCREATE DATABASE Sales\nGO\n:connect b\nCREATE DATABASE Parts\n");
    auto const text = write_tsql(sources.instances, now).text;
    for (auto at = text.find("\n:connect"); at != std::string::npos; at = text.find("\n:connect", at + 1))
        EXPECT_LT(text.find("@@SERVERNAME", at), std::min(text.find("\nGO", at), text.find("CREATE", at)));
}

TEST(WriteTsql, ChangesNothingOnASourceThatTheInputDoesNotName) {
    for (std::string const source :
         {"USE msdb DROP ROUTE AutoCreatedLocal CREATE ROUTE R WITH ADDRESS = 'TCP://a:1' "
          "CREATE ROUTE AutoCreatedLocal WITH ADDRESS = 'LOCAL'\nGO\n",
          "CREATE DATABASE Sales\nGO\nUSE msdb ALTER ROUTE AutoCreatedLocal WITH ADDRESS = "
          "'TCP://a:1'\nGO\n"}) {
        auto const before = import_script(source);
        auto const script = write_tsql(before.instances, now).text;
        // The client continues after errors.
        auto const after = import_script(source + "-- " + script.substr(script.find(":on error")));
        EXPECT_EQ(lines(after.instances), lines(before.instances));
    }
}

TEST(WriteTsql, DisabledBrokersComeBack) {
    expect_to_come_back(instance_of({test::database("msdb").disabled().routing_by({local}),
                                     test::database("Sales").disabled().routing_by({local})}));
}

TEST(WriteTsql, AnEndpointComesBack) {
    std::vector<Address> const addresses = {Address("TCP://localhost:4022"), Address("TCP://127.0.0.1:4022"),
                                            Address("TCP://[::1]:4022")};
    expect_to_come_back(
        instance_of({test::database("msdb").routing_by({local})}, addresses, MessageForwarding::enabled));
    expect_to_come_back(instance_of({test::database("msdb").routing_by({local})}, addresses));
}

TEST(WriteTsql, ForwardingWithoutAPortCreatesTheEndpoint) {
    auto const script =
        write_tsql(instance_of({test::database("msdb")}, {}, MessageForwarding::enabled), now);
    EXPECT_THAT(script.left_out, ElementsAre(HasSubstr("4022")));
    EXPECT_THAT(script.text, HasSubstr("CREATE ENDPOINT"));
    EXPECT_EQ(import_script(script.text).instances.front().instance.message_forwarding(),
              MessageForwarding::enabled);
}

TEST(WriteTsql, KeepsTheEndpointNameAndState) {
    auto const read = import_script("CREATE ENDPOINT Gate AS TCP (LISTENER_PORT = 5000) FOR SERVICE_BROKER");
    EXPECT_THAT(write_tsql(read.instances, now).text, HasSubstr("CREATE ENDPOINT Gate STATE = STOPPED"));
}

TEST(WriteTsql, LeavesSystemObjectsAlone) {
    auto const script = write_tsql(
        instance_of({test::database("tempdb").routing_by({local}), test::database("model").disabled(),
                     test::database("msdb")
                         .offering({"InternalMailService", "ExternalMailService", "syspolicy_event_listener"})
                         .routing_by({local})}),
        now);
    for (auto const* verb : {"CREATE ", "ALTER ", "DROP "}) EXPECT_THAT(script.text, Not(HasSubstr(verb)));
}

TEST(WriteTsql, DoesNotTouchAnExistingDatabase) {
    auto const script = write_tsql(
        instance_of({test::database("msdb").routing_by({local}), test::database("Sales").disabled()}), now);
    auto const after = import_script("CREATE DATABASE Sales\nGO\n" + script.text);
    EXPECT_EQ(after.instances.front().instance.database("Sales")->broker, Broker::enabled);
}

TEST(WriteTsql, SeveralInstancesComeBack) {
    auto const import = import_script(
        ":connect HostA\nCREATE ENDPOINT E STATE = STARTED AS TCP (LISTENER_PORT = 4022) "
        "FOR SERVICE_BROKER ()\nCREATE DATABASE Sales\nGO\n:connect HostB\\SQL2\n"
        "CREATE DATABASE Billing\nGO\nUSE Billing\nCREATE ROUTE R WITH LIFETIME = 60, "
        "ADDRESS = 'TCP://HostA:4022'\n");
    ASSERT_THAT(import.instances, SizeIs(2));
    expect_to_come_back(import.instances);
}

TEST(WriteTsql, ARouteThatTheServerRejectsIsKeptWithAWarning) {
    auto const instances = instance_of({test::database("msdb").routing_by(
        {local, test::route("R").to("X").at("nowhere").mirrored_at("LOCAL")})});
    auto const script = write_tsql(instances, now, {.keeps_others = true});
    EXPECT_TRUE(script.left_out.empty());
    EXPECT_THAT(script.text, HasSubstr("-- The next route does not have the documented form (DEFINE-"));
    EXPECT_THAT(script.text, HasSubstr("\nCREATE ROUTE R "));
}

TEST(WriteTsql, WhatTsqlCannotSayIsLeftOutAndTold) {
    InstanceParts parts;
    parts.addresses = {Address("TCP://here.example:4022")};
    parts.pending_route_requests = {ServiceName("OrderParts\nDROP DATABASE msdb")};
    parts.databases = {test::database("msdb")
                           .identified_by(test::guid_1)
                           .routing_by({local, test::route("Old").until("2026-01-01T00:00:00Z"),
                                        test::route("Late").until("2094-01-19T03:14:08Z")})};
    auto const script = write_tsql({{"(local)", Instance::create(parts).value()}}, now);
    EXPECT_THAT(script.left_out,
                ElementsAre(HasSubstr("TCP://here.example:4022 is an address"),
                            HasSubstr("TCP://localhost:4022 is no"), HasSubstr("TCP://127.0.0.1:4022 is no"),
                            HasSubstr("TCP://[::1]:4022 is no"),
                            HasSubstr("'OrderParts\nDROP DATABASE msdb' is pending"), HasSubstr(test::guid_1),
                            HasSubstr("route 'Old' expired"), HasSubstr("route 'Late' expires at")));
    EXPECT_THAT(script.text, HasSubstr("-- Not reproduced: route 'Old' expired"));
    EXPECT_THAT(script.text, Not(HasSubstr("\nDROP DATABASE")));
    EXPECT_THAT(script.text, Not(HasSubstr("CREATE ROUTE Old")));
    EXPECT_THAT(script.text, HasSubstr("CREATE ROUTE Late WITH LIFETIME = 2147483647,"));
}

TEST(WriteTsql, AMasterWithNothingInItIsLeftOut) {
    auto const script =
        write_tsql(instance_of({test::database("master"), test::database("msdb").routing_by({local})}), now);
    EXPECT_THAT(script.left_out, ElementsAre(HasSubstr("'master'")));
}

TEST(WriteTsql, IsWhatSqlcmdReads) {
    auto const script = write_tsql(
        instance_of(
            {test::database("msdb").routing_by({local}),
             test::database("Sales")
                 .offering({"Orders", "orders"})
                 .routing_by(
                     {test::route("R").to("OrderParts").until("2026-01-02T00:00:00Z").at("TCP://a:1")})}),
        now);
    EXPECT_THAT(
        script.text,
        HasSubstr("CREATE DATABASE Sales;\nGO\nUSE Sales;\n"
                  "CREATE QUEUE ServiceQueue1;\nCREATE SERVICE Orders ON QUEUE ServiceQueue1 ([DEFAULT]);\n"
                  "CREATE QUEUE ServiceQueue2;\nCREATE SERVICE orders ON QUEUE ServiceQueue2 ([DEFAULT]);\n"
                  "DROP ROUTE AutoCreatedLocal;\n"
                  "CREATE ROUTE R WITH SERVICE_NAME = 'OrderParts', LIFETIME = 86400, ADDRESS = "
                  "'TCP://host1.invalid:1';\nGO\n"));
}

}  // namespace
}  // namespace ssbroute::formats
