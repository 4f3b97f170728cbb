// For tests: a healthy estate that each test breaks in its own way.
#pragma once

#include <gtest/gtest.h>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "diagnosis/checks/lint_testing.hpp"
#include "diagnosis/diagnose.hpp"

namespace ssbroute::test {

/// A host with a started endpoint named Broker.
struct TestHost {
    struct Contents {
        std::string identifier = {};
        std::vector<std::string> services = {};
        /// Apart from AutoCreatedLocal.
        std::vector<Route> routes = {};
        bool is_enabled = true;
        bool has_default_route = true;
    };
    std::map<std::string, Contents> databases = {{"msdb", {}}};
    std::optional<int> port = 4022;
    bool forwards = false;
    bool has_only_scripts = false;
    Background background = {
        .facts = {.endpoint = {.name = Known<std::string>{"Broker"}, .state = Known<EndpointState>{}},
                  .describes_services = true}};
};

inline RouteBuilder route_via(std::string const& service, std::string const& host) {
    return route("To" + service).to(service).at("TCP://" + host + ":4022");
}

/// Orders, in Sales on shop, talks to Stock, in Parts on depot.
class EstateTest : public testing::Test {
public:
    std::map<std::string, TestHost> hosts;
    TestHost::Contents& sales =
        hosts["shop"].databases["Sales"] = {guid_1, {"Orders"}, {route_via("Stock", "depot")}};
    TestHost::Contents& parts =
        hosts["depot"].databases["Parts"] = {guid_2, {"Stock"}, {route_via("Orders", "shop")}};
    std::vector<diagnosis::Alias> aliases;
    /// Server 0 is shop. The others follow in alphabetical order.
    diagnosis::Conversation order = {
        0, {"Sales", SentBy::initiator, ServiceName("Stock")}, ServiceName("Orders")};
    std::vector<diagnosis::Conversation> other_conversations;

    /// Routes both directions through a forwarder, and returns its routes.
    std::vector<Route>& add_hub() {
        hosts["hub"].forwards = true;
        sales.routes = {route_via("Stock", "hub")};
        parts.routes = {route_via("Orders", "hub")};
        return hosts["hub"].databases["msdb"].routes = {route_via("Stock", "depot"),
                                                        route_via("Orders", "shop")};
    }

    DatabaseFacts& facts(std::string const& host, std::string const& name) {
        return hosts[host].background.facts.databases[name];
    }

    [[nodiscard]] diagnosis::Estate estate() const {
        std::vector<diagnosis::Server> servers;
        for (auto const& [name, host] : hosts) {
            InstanceParts made{host.forwards ? MessageForwarding::enabled : MessageForwarding::disabled};
            if (host.port) made.addresses.emplace_back("TCP://" + name + ":" + std::to_string(*host.port));
            for (auto [called, contents] : host.databases) {
                if (contents.has_default_route) contents.routes.push_back(auto_created_local());
                auto one = database(called).offering(contents.services).routing_by(contents.routes);
                if (!contents.identifier.empty()) one.identified_by(contents.identifier);
                if (!contents.is_enabled) one.disabled();
                made.databases.push_back(one);
            }
            servers.insert(name == "shop" ? servers.begin() : servers.end(),
                           {.name = name,
                            .instance = Instance::create(std::move(made)).value(),
                            .background = host.background,
                            .has_only_scripts = host.has_only_scripts});
        }
        auto conversations = other_conversations;
        conversations.insert(conversations.begin(), order);
        return diagnosis::Estate::create(std::move(servers), std::move(conversations), aliases,
                                         time(lint_time))
            .value();
    }

    [[nodiscard]] diagnosis::MessageAnswer answered() const {
        return diagnosis::diagnose(estate()).value().answers.front();
    }

    /// The verdict, then each diagnostic as `id server route`.
    [[nodiscard]] std::string result() const {
        auto const got = answered();
        std::string text = got.verdict == diagnosis::Verdict::blocked ? "blocked" : "cannot tell";
        if (got.verdict == diagnosis::Verdict::arrives) text = "arrives";
        for (auto const& one : got.diagnostics)
            text += "; " + std::string(id(one.kind)) + " " + one.server +
                    (one.routes.empty() ? "" : " " + one.routes.front());
        return text;
    }

    /// The steps of one grade, as lines of `server: statement`.
    static std::string steps(sql::FixPlan const& plan, sql::Grade grade) {
        std::string text;
        for (auto const& step : plan.steps)
            if (step.fix.grade == grade)
                text += (text.empty() ? "" : "\n") + step.server + ": " +
                        sql::statement(step.fix.change, time(lint_time));
        return text;
    }
    [[nodiscard]] std::string fixes(sql::Grade grade = sql::Grade::verified) const {
        return steps(diagnosis::diagnose(estate()).value().plan, grade);
    }
    [[nodiscard]] std::string decisions() const { return fixes(sql::Grade::your_decision); }
};

}  // namespace ssbroute::test
