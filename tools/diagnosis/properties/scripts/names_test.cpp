// Which names are one server, from the files to the verdict and the fix.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <set>
#include <string>
#include <vector>

#include "diagnosis/checks/lint.hpp"
#include "diagnosis/diff/estate_comparison.hpp"
#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::names {
namespace {

using diagnosis::Alias;
using diagnosis::Verdict;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::UnorderedElementsAre;
using Groups = std::vector<formats::InstanceSources>;

// A server with one database and service of the same name. It has a route for `partner` unless `host` is
// empty.
Source export_of(std::string const& server, std::string const& service, std::string const& partner,
                 std::string const& host) {
    auto const route = fmt::format(
        R"(, {{"database_name": "{}", "name": "Out", "remote_service_name": "{}", "address": "TCP://{}:4022"}})",
        service, partner, host);
    return {service + ".json",
            fmt::format(R"({{"server_properties": [{{"server_name": "{0}", "machine_name": "{0}"}}], "sys": {{
        "databases": [{{"name": "{1}", "is_broker_enabled": true,
                        "service_broker_guid": "0000000{3}-1111-4111-8111-111111111111"}}],
        "service_broker_endpoints": [{{"name": "Gate", "state_desc": "STARTED", "port": 4022,
                                       "is_message_forwarding_enabled": false}}],
        "routes": [{{"database_name": "msdb", "name": "AutoCreatedLocal", "address": "LOCAL"}},
                   {{"database_name": "{1}", "name": "AutoCreatedLocal", "address": "LOCAL"}}{2}],
        "services": [{{"database_name": "{1}", "name": "{1}", "contracts": 1}}]}}}})",
                        server, service, host.empty() ? "" : route, service.size())};
}

Source store(std::string const& depot_host = "depot.live.test") {
    return export_of("STORE", "Till", "Stock", depot_host);
}
Source depot(std::string const& store_host = "store.live.test") {
    return export_of("DEPOT", "Stock", "Till", store_host);
}

constexpr auto extra = "CREATE DATABASE Extra USE Extra CREATE QUEUE Q";

Source script(std::string const& server, std::string const& text = extra) {
    return {server + ".sql", fmt::format(":connect {}\n{}\nGO\n", server, text)};
}

Source route_to(std::string const& host) {
    return script("hub",
                  fmt::format("CREATE DATABASE Hub USE Hub CREATE ROUTE Far WITH SERVICE_NAME = 'Far', "
                              "ADDRESS = 'TCP://{}:4022'",
                              host));
}

formats::Import imported(Groups const& groups, std::vector<Alias> const& aliases = {}) {
    return formats::import(groups, api::with_aliases({.now = script_time()}, aliases)).value();
}

Source saved(formats::Import const& import) { return {"saved.json", formats::write_import(import).dump()}; }

// What `where` says about the dialog from Till to Stock.
struct Result {
    explicit Result(Groups const& groups, std::vector<Alias> const& aliases = {}) {
        auto import = imported(groups, aliases);
        for (auto const& one : import.instances) servers.insert(one.name);
        for (auto const& one : import.reported)
            if (one.severity == Severity::warning) warnings += one.message + "\n";
        auto const estate = api::estate_of(std::move(import), aliases, script_time()).value();
        auto const found =
            diagnosis::diagnose(
                estate, {Message{"Till", SentBy::initiator, ServiceName("Stock")}, ServiceName("Till")})
                .value();
        auto const& answer = found.answers.at(0);
        verdict = answer.verdict;
        for (auto const& hop : answer.path) path.push_back(hop.server);
        for (auto const& one : answer.assumptions) assumptions.insert(assumption_text(one));
        for (auto const& plan : {found.plan, diagnosis::lint(estate).plan})
            for (auto const& step : plan.steps)
                if (auto const* route = std::get_if<sql::CreateRoute>(&step.fix.change))
                    (step.fix.grade == sql::Grade::verified ? verified : offered)
                        .insert(step.server + " " + route->route.address.text());
    }

    std::set<std::string> servers;
    std::string warnings;
    Verdict verdict = Verdict::blocked;
    std::vector<std::string> path;
    std::set<std::string> assumptions;
    // The server and address of each new route.
    std::set<std::string> verified;
    std::set<std::string> offered;
};

Result result_of(std::vector<Source> sources, std::vector<Alias> const& aliases = {}) {
    return Result({{"", std::move(sources)}}, aliases);
}

TEST(ServerNames, AreMergedAndListedIfTheHostHasOneDomain) {
    auto const result = result_of({store(), depot("store"), script("store.live.test")});
    EXPECT_THAT(result.servers, UnorderedElementsAre("STORE", "DEPOT"));
    EXPECT_EQ(result.verdict, Verdict::arrives);
    EXPECT_THAT(result.assumptions, Contains("store.live.test is another name for STORE"));
    EXPECT_EQ(result.warnings, "");
}

TEST(ServerNames, StayApartAndInDoubtIfARouteHasAnotherDomain) {
    Source const by_variable = {"v.sql",
                                ":setvar Site lab\n:connect store.$(Site).test\n" + std::string(extra)};
    Source const unnamed = {"u.sql", extra};
    for (auto const& groups : {Groups{{"", {store(), depot(), by_variable}}},
                               Groups{{"", {store(), depot()}}, {"store.lab.test", {unnamed}}}}) {
        Result const result(groups);
        EXPECT_THAT(result.servers, UnorderedElementsAre("STORE", "DEPOT", "store.lab.test"));
        EXPECT_EQ(result.verdict, Verdict::cannot_tell);
        EXPECT_THAT(result.warnings, HasSubstr("'store.lab.test' could be STORE"));
    }
}

TEST(ServerNames, AnExportDoesNotReplaceItsNamesakeInAnotherDomain) {
    Result const result(
        {{"", {store(), depot()}}, {"depot.lab.test", {export_of("DEPOT", "Sandbox", "", "")}}});
    EXPECT_THAT(result.servers, UnorderedElementsAre("STORE", "DEPOT", "depot.lab.test"));
    EXPECT_EQ(result.verdict, Verdict::cannot_tell);
}

TEST(ServerNames, AnExactNameOrAnAliasRemovesTheDoubt) {
    std::vector const files = {store(), depot(), script("store.lab.test")};
    EXPECT_EQ(result_of(files, {{"store.live.test", "STORE"}}).verdict, Verdict::arrives);
    EXPECT_EQ(Result({{"store.live.test", {store()}}, {"", {depot(), files.back()}}}).verdict,
              Verdict::arrives);
    auto const* const disable = "ALTER DATABASE Till SET DISABLE_BROKER";
    auto const other = route_to("store.old.test");
    EXPECT_EQ(result_of({store(), depot(), other, script("store", disable)}).verdict, Verdict::blocked);
    for (auto const* host : {"store.live.test", "store.live.test:4022"})
        EXPECT_EQ(result_of({store(), depot(), other, script("store.live.test", disable)}, {{host, "STORE"}})
                      .verdict,
                  Verdict::blocked);
}

TEST(ServerNames, AScriptThatStaysApartTakesNoRoutes) {
    auto const result = result_of({store(), depot(), route_to("depot.old.test"), script("depot.live.test")});
    EXPECT_THAT(result.path, ElementsAre("STORE", "DEPOT", "DEPOT", "STORE"));
    EXPECT_EQ(result.verdict, Verdict::cannot_tell);
}

TEST(ServerNames, ANamedInstanceTakesNoRoutesFromAKnownEndpoint) {
    auto const result = result_of({store(), depot(), script("depot.live.test\\AUDIT")});
    EXPECT_THAT(result.path, ElementsAre("STORE", "DEPOT", "DEPOT", "STORE"));
    EXPECT_EQ(result.verdict, Verdict::arrives);
}

TEST(ServerNames, AMergeSuppliesNoAddress) {
    auto const lab_route = script("depot.lab.test",
                                  "USE Stock CREATE ROUTE Far WITH SERVICE_NAME = 'Far', "
                                  "ADDRESS = 'TCP://store.lab.test:4022'");
    auto const import = imported({{"", {store("depot"), depot(""), script("store.lab.test"), lab_route}}});
    auto earlier_release = formats::write_import(import);
    earlier_release.erase("ssbroute_import");
    earlier_release["instances"][0]["facts"].erase("merged_names");
    for (auto const& one : {saved(import), Source{"saved.json", earlier_release.dump()}})
        EXPECT_THAT(result_of({one}).verified, ElementsAre("DEPOT TCP://STORE:4022"));
    EXPECT_THAT(Result({{"", {store("depot"), depot("")}}, {"store.lab.test", {{"u.sql", extra}}}}).verified,
                ElementsAre("DEPOT TCP://STORE:4022"));
}

TEST(ServerNames, ARouteInAnotherDatabaseSuppliesNoHost) {
    for (std::string const model :
         {"CREATE DATABASE Lab USE Lab CREATE ROUTE Back WITH SERVICE_NAME = 'Till'",
          "USE msdb CREATE ROUTE Back WITH SERVICE_NAME = 'Till'"}) {
        auto const verified_with = [&](std::string const& server) {
            return result_of({store("depot"), depot(""),
                              script(server, model + ", ADDRESS = 'TCP://store.lab.test:4022'")})
                .verified;
        };
        EXPECT_THAT(verified_with("depot.lab.test"), ElementsAre("DEPOT TCP://STORE:4022")) << model;
        EXPECT_THAT(verified_with("depot"), ElementsAre("DEPOT TCP://STORE:4022")) << model;
    }
}

TEST(ServerNames, AFixHasTheSameAddressInEitherFileOrder) {
    auto const with_route = [](std::string const& database, std::string const& host) {
        return script("depot",
                      fmt::format("CREATE DATABASE {0} USE {0} CREATE ROUTE Back WITH SERVICE_NAME = 'Till', "
                                  "ADDRESS = 'TCP://{1}:4022'",
                                  database, host));
    };
    auto const audit = with_route("Audit", "store.live.test");
    auto billing = with_route("Billing", "store");
    billing.name = "billing.sql";
    auto const verified = result_of({store(), depot(""), audit, billing}).verified;
    EXPECT_THAT(verified, Not(IsEmpty()));
    EXPECT_EQ(result_of({store(), depot(""), billing, audit}).verified, verified);
}

TEST(ServerNames, NoFixIsVerifiedThatDependsOnAChoiceOfDomain) {
    auto const live = route_to("store.live.test");
    EXPECT_THAT(result_of({store(), depot(""), live}).verified, ElementsAre("DEPOT TCP://STORE:4022"));
    EXPECT_THAT(
        result_of({store(), depot(""), live, script("store.lab.test")}, {{"store.live.test", "STORE"}})
            .verified,
        ElementsAre("DEPOT TCP://store.live.test:4022"));
    auto const old =
        script("attic",
               "USE msdb CREATE ROUTE Old WITH SERVICE_NAME = 'Old', ADDRESS = 'TCP://store.old.test:4022'");
    auto const lab = script(
        "depot.lab.test",
        "USE Stock CREATE ROUTE Back WITH SERVICE_NAME = 'Till', ADDRESS = 'TCP://store.lab.test:4022'");
    for (auto const& other : {script("store.lab.test"), script("depot.lab.test"), lab, old}) {
        auto const result = result_of({store(), depot(""), live, other});
        EXPECT_EQ(result.verdict, Verdict::blocked) << other.name;
        EXPECT_THAT(result.verified, IsEmpty()) << other.name;
        EXPECT_THAT(result.offered, Contains("DEPOT TCP://STORE:4022")) << other.name;
    }
}

TEST(ServerNames, NoFixIsVerifiedForAConnectionNameThatFitsTwoServers) {
    auto const with_name = [](std::string const& name) {
        return Result({{"", {store()}},
                       {name, {depot("")}},
                       {"depot.lab.test", {export_of("DEPOT", "Sandbox", "", "")}}});
    };
    EXPECT_THAT(with_name("depot.live.test").verified, ElementsAre("depot.live.test TCP://STORE:4022"));
    EXPECT_THAT(with_name("production").verified, IsEmpty());
    EXPECT_THAT(with_name("production").offered, Not(IsEmpty()));
}

TEST(ServerNames, AnUnusedAliasThatBindsAFileSuppliesNoAddress) {
    std::vector files = {store("depot"), depot("")};
    EXPECT_THAT(result_of(files, {{"front", "STORE"}}).verified, ElementsAre("DEPOT TCP://front:4022"));
    EXPECT_THAT(Result({{"", files}, {"front", {{"u.sql", extra}}}}, {{"front", "STORE"}}).verified,
                ElementsAre("DEPOT TCP://STORE:4022"));
    files.push_back(script("front"));
    EXPECT_THAT(result_of(files, {{"front", "STORE"}}).verified, ElementsAre("DEPOT TCP://STORE:4022"));
    files.push_back(route_to("front"));
    EXPECT_THAT(result_of(files, {{"front", "STORE"}}).verified, ElementsAre("DEPOT TCP://front:4022"));
}

// The sender has a route to `depot`. Both depots report that name, and only the live one has a return route.
Result with_two_depots(std::string const& sender, std::vector<Alias> const& aliases = {},
                       std::string const& live = "depot.live.test",
                       std::string const& lab = "depot.lab.test") {
    auto copy = depot("");
    copy.name = "copy.json";
    copy.text.replace(copy.text.find("-1111-"), 6, "-2222-");
    return Result({{sender, {store("depot")}}, {lab, {copy}}, {live, {depot("store")}}}, aliases);
}

TEST(ServerNames, AShortNameMeansTheComputerInTheSendersDomain) {
    auto const live = with_two_depots("store.live.test");
    EXPECT_EQ(live.verdict, Verdict::arrives);
    EXPECT_THAT(live.assumptions, Contains("depot is another name for depot.live.test"));
    auto const lab = with_two_depots("store.lab.test");
    EXPECT_EQ(lab.verdict, Verdict::blocked);
    EXPECT_THAT(lab.path, Not(Contains("depot.live.test")));
    EXPECT_EQ(with_two_depots("store", {{"store.live.test", "store"}}).verdict, Verdict::arrives);
}

TEST(ServerNames, AShortNameForSeveralComputersIsUndecidedOutsideTheirDomains) {
    for (auto const& result : {with_two_depots("store"), with_two_depots("store.old.test"),
                               with_two_depots("store", {}, "production", "staging")}) {
        EXPECT_EQ(result.verdict, Verdict::cannot_tell);
        EXPECT_EQ(result.path.size(), 1U);
        EXPECT_THAT(result.verified, IsEmpty());
    }
    EXPECT_EQ(with_two_depots("store", {{"depot", "depot.live.test"}}).verdict, Verdict::arrives);
}

TEST(ServerNames, APortDoesNotChooseBetweenComputers) {
    auto moved = depot("store");
    moved.name = "moved.json";
    moved.text.replace(moved.text.find("4022"), 4, "4023");
    Result const result({{"store.live.test", {store("depot")}},
                         {"depot.live.test", {moved}},
                         {"depot.lab.test", {depot("store")}}});
    EXPECT_EQ(result.verdict, Verdict::blocked);
    EXPECT_THAT(result.path, Not(Contains("depot.lab.test")));
}

TEST(ServerNames, AComparisonPairsAServerByItsMergedName) {
    auto const servers_of = [](std::vector<Source> sources) {
        std::vector<diagnosis::Server> servers;
        auto const imported = import_of(std::move(sources));
        for (auto const& one : imported.instances)
            servers.push_back({one.name, one.instance, one.background});
        return servers;
    };
    auto const before = servers_of({script("hub"), script("db.east.test")});
    auto const after =
        servers_of({script("hub"), script("db.east.test"), script("db", "USE Extra CREATE QUEUE Second")});
    EXPECT_TRUE(diagnosis::compare_estates(before, after, script_time(), {}).value().is_same());
    EXPECT_TRUE(diagnosis::compare_estates(after, before, script_time(), {}).value().is_same());
}

std::string capitalized(std::string name) {
    name.front() = static_cast<char>(name.front() - 'a' + 'A');
    return name;
}

std::string any_spelling(std::string const& host) {
    return *rc::gen::element(host, capitalized(host), host + ".live.test", host + ".live.test",
                             host + ".lab.test");
}

// Each side is an export or a script. The other scripts have databases of their own.
std::vector<Source> any_files() {
    auto const side = [](std::string const& host, std::string const& service, std::string const& partner,
                         std::string const& address) {
        if (*rc::gen::arbitrary<bool>()) return export_of(capitalized(host), service, partner, address);
        auto text = fmt::format(
            "CREATE ENDPOINT Gate STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER\n"
            "CREATE DATABASE {0} USE {0} CREATE QUEUE Q CREATE SERVICE {0} ON QUEUE Q ([DEFAULT])\n",
            service);
        if (!address.empty())
            text += fmt::format("CREATE ROUTE Out WITH SERVICE_NAME = '{}', ADDRESS = 'TCP://{}:4022'",
                                partner, address);
        return script(any_spelling(host), text);
    };
    std::vector files = {
        side("store", "Till", "Stock", any_spelling("depot")),
        side("depot", "Stock", "Till", *rc::gen::arbitrary<bool>() ? any_spelling("store") : "")};
    for (int count = *rc::gen::element(1, 2, 3); count > 0; --count) {
        auto const server = any_spelling(*rc::gen::element<std::string>("store", "depot", "hub"));
        auto const service = *rc::gen::element<std::string>("Far", "Till");
        files.push_back(
            script(server + *rc::gen::element<std::string>("", "", "\\AUDIT"),
                   fmt::format("CREATE DATABASE D{0} USE D{0} CREATE ROUTE Far WITH SERVICE_NAME = '{1}', "
                               "ADDRESS = 'TCP://{2}:4022'",
                               count, service, any_spelling("store"))));
    }
    for (std::size_t i = 0; i < files.size(); ++i) files[i].name.insert(0, std::to_string(i));
    return files;
}

TEST(ServerNames, DoNotDependOnFileOrderOrOnSaving) {
    auto const summary = [](std::vector<Source> sources) {
        auto const result = result_of(std::move(sources));
        return std::tuple(result.servers, static_cast<int>(result.verdict), result.verified, result.offered);
    };
    EXPECT_TRUE(rc::check([&] {
        auto const files = any_files();
        auto shuffled = files;
        for (auto i = shuffled.size(); i > 1; --i)
            std::swap(shuffled[i - 1],
                      shuffled[*rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::size_t>(0, i))]);
        // An export replaces what earlier scripts did to its server.
        std::stable_partition(shuffled.begin(), shuffled.end(),
                              [](Source const& one) { return one.name.ends_with(".json"); });
        auto ordered = files;
        std::stable_partition(ordered.begin(), ordered.end(),
                              [](Source const& one) { return one.name.ends_with(".json"); });
        for (auto const& one : ordered) RC_LOG() << one.text << '\n';
        auto const expected = summary(ordered);
        RC_ASSERT(summary(shuffled) == expected);
        RC_ASSERT(summary({saved(import_of(shuffled))}) == expected);
    }));
}

}  // namespace
}  // namespace ssbroute::scripts::names
