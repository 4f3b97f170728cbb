#include "diagnosis/estate/listeners.hpp"

#include <gtest/gtest.h>
#include <string>

#include "diagnosis/estate_testing.hpp"

namespace ssbroute::diagnosis {
namespace {

// depot and spare are replicas of two groups. Parts is in "stores", and Staff is in "office".
class Listeners : public test::EstateTest {
public:
    Listeners() {
        hosts["spare"].databases["Parts"] = parts;
        for (auto const* host : {"depot", "spare"}) {
            hosts[host].databases["Staff"] = {test::guid_3};
            hosts[host].background.facts.listeners = {"office", "192.0.2.9", "stores"};
            hosts[host].background.facts.listener_groups = {
                {"office", "o"}, {"192.0.2.9", "o"}, {"stores", "s"}};
            facts(host, "Parts").group_id = "s";
            facts(host, "Staff").group_id = "o";
        }
        make_primary("Parts", "depot");
        make_primary("Staff", "spare");
        route_to("stores");
    }

    void make_primary(std::string const& database, std::string const& primary) {
        for (std::string const host : {"depot", "spare"})
            facts(host, database).role = {host == primary ? ReplicaRole::primary : ReplicaRole::secondary,
                                          {}};
    }

    void forget_groups() {
        for (auto const* host : {"depot", "spare"}) {
            hosts[host].background.facts.listener_groups.clear();
            for (auto& [name, database] : hosts[host].background.facts.databases) database.group_id.clear();
        }
    }

    void route_to(std::string const& host) { sales.routes = {test::route_via("Stock", host)}; }

    [[nodiscard]] Verdict verdict() const { return answered().verdict; }

    [[nodiscard]] std::string findings() const {
        std::string text;
        for (auto const& one : lint(estate(), {}).findings)
            if (one.severity != Severity::note) text += std::string(id(one.kind)) + " " + one.server + "; ";
        return text;
    }

    [[nodiscard]] std::string listener(std::string const& database) const {
        auto const all = estate();
        return listener_of(all.server(all.index().servers.at("depot")), database);
    }
};

TEST_F(Listeners, LeadToThePrimaryOfTheirOwnGroup) {
    EXPECT_EQ(result(), "arrives");
    route_to("OFFICE");
    EXPECT_NE(verdict(), Verdict::arrives);
    make_primary("Staff", "depot");
    EXPECT_EQ(result(), "arrives");
}

TEST_F(Listeners, DoNotLeadToADatabaseOutsideTheGroup) {
    hosts["spare"].databases.erase("Parts");
    hosts["spare"].background.facts.databases.erase("Parts");
    facts("depot", "Parts") = {};
    route_to("office");
    EXPECT_EQ(verdict(), Verdict::blocked);
    forget_groups();
    EXPECT_EQ(verdict(), Verdict::blocked);
    hosts.erase("spare");
    EXPECT_EQ(result(), "cannot tell; not-given shop");
}

TEST_F(Listeners, AreAmbiguousInOlderExportsUnlessAllGroupsAgree) {
    forget_groups();
    EXPECT_EQ(result(), "cannot tell; not-given shop");
    aliases = {{"stores", "depot"}};
    EXPECT_EQ(result(), "arrives");
    aliases.push_back({"stores", "spare"});
    EXPECT_EQ(result(), "cannot tell; not-given shop");
    make_primary("Staff", "depot");
    EXPECT_EQ(result(), "arrives");
}

TEST_F(Listeners, NeedAStartedEndpointOnTheSamePortOfEveryReplica) {
    EXPECT_EQ(findings(), "");
    hosts["spare"].port = 4023;
    EXPECT_EQ(result(), "arrives; replica-port-differs spare");
    EXPECT_EQ(findings(), "replica-port-differs spare; ");
    hosts["spare"].background.facts.endpoint.state = Known<EndpointState>{EndpointState::stopped};
    EXPECT_EQ(result(), "arrives; replica-endpoint-down spare");
    EXPECT_EQ(findings(), "replica-endpoint-down spare; ");
}

TEST_F(Listeners, AreWhatRoutesShouldName) {
    route_to("depot");
    EXPECT_EQ(result(), "arrives");
    EXPECT_EQ(findings(), "route-to-replica shop; ");
}

TEST_F(Listeners, BelongToADatabaseOnlyIfTheExportShowsIt) {
    EXPECT_EQ(listener("Parts"), "stores");
    EXPECT_EQ(listener("Staff"), "office");
    EXPECT_EQ(listener("msdb"), "");
    forget_groups();
    make_primary("Staff", "depot");
    EXPECT_EQ(listener("Parts"), "");
    hosts["depot"].background.facts.listeners = {"192.0.2.9", "stores"};
    EXPECT_EQ(listener("Parts"), "stores");
    make_primary("Staff", "spare");
    EXPECT_EQ(listener("Parts"), "");
}

class AliasPorts : public test::EstateTest {};

TEST_F(AliasPorts, TellInstancesApart) {
    hosts["other"].databases["Parts"] = parts;
    hosts["other"].port = 4023;
    aliases = {{"box:4022", "depot"}, {"box:4023", "other"}};
    sales.routes = {test::route_via("Stock", "box")};
    EXPECT_EQ(result(), "arrives");
    EXPECT_EQ(estate().index().hosts.shared_alias(estate().index().servers.at("depot")), "");
    parts.services.clear();
    EXPECT_EQ(answered().verdict, Verdict::blocked);
}

}  // namespace
}  // namespace ssbroute::diagnosis
