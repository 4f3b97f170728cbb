#include "diagnosis/import/catalog/servers.hpp"

#include <gtest/gtest.h>

namespace ssbroute::formats {
namespace {

TEST(Servers, AreMadeWhenTheyAreMetAndFoundWithoutCase) {
    Servers servers;
    EXPECT_TRUE(servers.all().empty());
    auto& first = servers.named("HostB");
    servers.named("HostA");
    EXPECT_EQ(&servers.named("hostb"), &first);
    EXPECT_TRUE(servers.has("HOSTA"));
    EXPECT_FALSE(servers.has("HostC"));
    ASSERT_EQ(servers.all().size(), 2U);
    EXPECT_EQ(servers.all()[0].name(), "HostB");
    EXPECT_EQ(servers.all()[1].name(), "HostA");
}

TEST(Servers, AreAllAsStrict) {
    Servers servers(Strictness::lenient);
    auto const moment = UtcTime::from_unix_seconds(0);
    EXPECT_EQ(servers.named("A").create_route("msdb", "R", {.address = "nowhere"}, moment).front().severity,
              Severity::warning);
}

TEST(Servers, TheNameOfAServerIsThatOfItsComputer) {
    Servers servers;
    auto const last_address = [&](char const* name) {
        auto& server = servers.named(name);
        server.set_endpoint(4022, std::nullopt);
        return server.instance()->addresses().back().text();
    };
    EXPECT_EQ(last_address("db1.example"), "TCP://db1.example:4022");
    EXPECT_EQ(last_address("db2\\SQL2"), "TCP://db2:4022");
    EXPECT_EQ(last_address("db3,1433"), "TCP://db3:4022");
    for (auto const* here : {"(local)", ".", "localhost\\SQL2", "the server of ours"})
        EXPECT_EQ(last_address(here), "TCP://[::1]:4022") << here;
}

TEST(Servers, StandInsAreGuidsThatDiffer) {
    Servers servers;
    auto const first = servers.stand_in();
    EXPECT_EQ(first.text(), "00000000-0000-0000-0000-000000000001");
    EXPECT_TRUE(first.is_guid());
    EXPECT_NE(first, servers.stand_in());
}

Servers servers_for(std::set<std::string> const& names) {
    NameCensus census{.used = names};
    for (auto const& name : names) census.domains.add(ServerIdentity::parse(name).host);
    Servers servers(Strictness::as_the_server, ServerBinding(census));
    servers.binding().declare_all({});
    return servers;
}

TEST(Servers, MergeShortAndQualifiedNamesOfOneDomain) {
    auto servers = servers_for({"db", "DB.east.example", "db\\TEST", "db.east.example\\test"});
    for (auto const* name : {"DB.east.example", "tcp:db,1433", "db\\MSSQLSERVER", "np:db"})
        EXPECT_EQ(servers.named(name).name(), "db") << name;
    for (auto const* name : {"db,1500", "10.0.0.1", "10.0.0.2"}) EXPECT_EQ(servers.named(name).name(), name);
    EXPECT_EQ(servers.named("db.east.example\\test").name(), "db\\TEST");
}

TEST(Servers, KeepAShortNameApartFromTwoDomains) {
    auto servers = servers_for({"db", "db.east.example", "db.west.example\\TEST"});
    for (auto const* name : {"db.east.example", "db"}) EXPECT_EQ(servers.named(name).name(), name);
    EXPECT_EQ(servers.binding().namesakes("db"), std::vector<std::string>{"db.east.example"});
}

}  // namespace
}  // namespace ssbroute::formats
