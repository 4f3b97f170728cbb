// Checks the claims of explanations against full traces, independently of PermittedPaths and the ranking.
#include <algorithm>
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <map>
#include <set>

#include "conformance/generation/drawing.hpp"
#include "conformance/mistakes/mistakes.hpp"
#include "conformance/verdicts/readings.hpp"
#include "conformance/verdicts/wrong_outcome.hpp"
#include "formats/json/scenario_json.hpp"
#include "model/ascii.hpp"
#include "model/outcome_words.hpp"

namespace ssbroute::conformance::wrong_outcome_truth_test {
namespace {

using generation::ScenarioParts;
using ::testing::HasSubstr;
using ::testing::Not;

bool includes(std::string_view text, std::string_view part) { return text.find(part) != std::string::npos; }

// Route names are unique in the instance, and none is a part of another.
ScenarioParts draw(generation::Dice& dice) {
    auto parts = generation::draw_scenario(dice);
    for (auto count = dice.below(4); count > 0; --count)
        generation::add_route(parts.searched(), generation::draw_route(dice, parts.message));
    if (!parts.now) parts.now = generation::noon();
    if (dice.percent(30)) let_routes_meet(dice, parts);
    if (dice.percent(40)) let_services_be_found(dice, parts, 60);
    if (dice.percent(20)) point_to_itself(dice, parts);
    if (auto& routes = parts.searched().routes; !routes.empty() && dice.percent(25))
        routes.back().remote_service_name = ServiceName(ascii::lower(parts.message.to_service_name.text()));
    bool const has_gateway = dice.percent(60);
    for (auto& database : parts.databases)
        for (auto& route : database.routes) {
            route.name = fmt::format("<{}.{}>", database.name, route.name);
            if (has_gateway && route.address.is_network()) route.address = Address("TCP://gateway:4022");
        }
    return parts;
}

ScenarioParts shuffled(generation::Dice& dice, ScenarioParts parts) {
    shuffle(dice, parts.databases);
    for (auto& database : parts.databases) {
        shuffle(dice, database.routes);
        shuffle(dice, database.services);
    }
    return parts;
}

struct Facts {
    std::vector<Outcome> permitted;
    std::set<std::string> searched;
    std::set<std::string> expired;
    std::set<std::string> matched;
    std::set<std::string> chosen;
    /// For each outcome, the routes that a path to it chooses or asks for a route.
    std::map<std::string, std::set<std::string>> used;

    [[nodiscard]] bool permits(Outcome const& outcome) const { return used.contains(canonical(outcome)); }
};

Facts facts_of(Scenario const& scenario, Profile const& profile) {
    Facts facts;
    RoutingProcess process(scenario);
    TraceRecorder recorder;
    std::size_t next = 0;
    explore(process, profile, OtherReadings::left_out, recorder, [&](WayTaken const& taken) {
        if (!facts.permits(taken.outcome)) facts.permitted.push_back(taken.outcome);
        auto& used = facts.used[canonical(taken.outcome)];
        for (; next < recorder.steps().size(); ++next) {
            auto const& step = recorder.steps()[next];
            if (step.table) facts.searched.insert(*step.table);
            if (step.expired) facts.expired.insert(step.expired->begin(), step.expired->end());
            if (step.routes) facts.matched.insert(step.routes->begin(), step.routes->end());
            if (step.routes && step.rule == Rule::match_4)
                used.insert(step.routes->begin(), step.routes->end());
            if (!step.chosen) continue;
            facts.chosen.insert(*step.chosen);
            used.insert(*step.chosen);
        }
    });
    return facts;
}

class Checker {
public:
    Checker(ScenarioParts parts, Profile const& profile)
        : parts_(std::move(parts)),
          paths_(parts_.built(), profile),
          facts_(facts_of(parts_.built(), profile)) {}

    [[nodiscard]] Facts const& facts() const { return facts_; }

    std::string checked_sentence(Outcome const& outcome) {
        auto const wrong = explain_wrong_outcome(paths_, outcome);
        auto const& sentence = wrong.sentence;
        SCOPED_TRACE(by_members(outcome) + ": " + sentence);
        EXPECT_NE(sentence, "");
        EXPECT_THAT(sentence, Not(HasSubstr("picked")));
        for (auto const& table : paths_.scenario().instance().databases())
            for (auto const* route : table.routes.as_given()) {
                if (std::find(wrong.routes.begin(), wrong.routes.end(), route) != wrong.routes.end())
                    check_reason(clause_about(*route, sentence), {&table, route}, outcome);
                check_denials(sentence, {&table, route}, outcome);
            }
        return sentence;
    }

private:
    // A reason quotes the names of other routes.
    static std::string clause_about(Route const& route, std::string const& sentence) {
        auto const name = sentence.find(" " + route.name);
        auto const previous = sentence.rfind(").", name);
        auto const start = previous == std::string::npos ? 0 : previous + 2;
        return sentence.substr(start, sentence.find(").", name) - start);
    }

    static std::optional<Address> address_of(Outcome const& outcome) {
        if (auto const* send = std::get_if<Send>(&outcome)) return send->address;
        if (auto const* forward = std::get_if<Forward>(&outcome)) return forward->address;
        return std::nullopt;
    }

    [[nodiscard]] bool is_permitted(TableRoute one) const {
        auto const rows = one.table->routes.as_given();
        return !facts_.expired.contains(one.route->name) &&
               std::any_of(rows.begin(), rows.end(), [&](Route const* row) {
                   return facts_.chosen.contains(row->name) && are_identical(*row, *one.route) &&
                          row->mirror_address == one.route->mirror_address;
               });
    }

    [[nodiscard]] bool is_in_scope(TableRoute one) const {
        auto const& wanted = parts_.message.to_service_name;
        return facts_.searched.contains(one.table->name) &&
               ascii::equal_without_case(one.route->remote_service_name.value_or(wanted).text(),
                                         wanted.text());
    }

    // Forces the choice by making the route a catch-all route, and the only one in its table.
    [[nodiscard]] bool would_give(TableRoute one, Outcome const& outcome) const {
        auto parts = parts_;
        parts.database(one.table->name).routes = {Route{
            .name = "Only", .address = one.route->address, .mirror_address = one.route->mirror_address}};
        auto const facts = facts_of(parts.built(), paths_.profile());
        return facts.permits(outcome) && facts.used.at(canonical(outcome)) == std::set<std::string>{"Only"};
    }

    void check_reason(std::string const& clause, TableRoute one, Outcome const& outcome) const {
        auto const& route = *one.route;
        auto const claims = [&](std::string_view words) { return includes(clause, words); };
        auto const expect_if_claimed = [&](std::string_view words, bool is_true) {
            EXPECT_TRUE(is_true || !claims(words)) << route.name << ": " << words;
        };
        expect_if_claimed(" the address of <", route.address == address_of(outcome));
        expect_if_claimed(" the mirror address of <", route.mirror_address == address_of(outcome));
        expect_if_claimed("the TRANSPORT route <", route.address.is_transport());
        expect_if_claimed(" is LOCAL, but", route.address.is_local());
        expect_if_claimed("is for the dynamic routing service", generation::is_to_dynamic_routing(route));
        expect_if_claimed("is not searched", !facts_.searched.contains(one.table->name));
        expect_if_claimed("it expired", facts_.expired.contains(route.name));
        expect_if_claimed("it has no mirror address", !route.mirror_address);
        expect_if_claimed("missing its mirror address", route.mirror_address.has_value());
        expect_if_claimed("is pending", !parts_.pending_route_requests.empty());
        expect_if_claimed("no message can match it",
                          paths_.profile().preferred(Reading::identifier_only_route) ==
                              static_cast<AnswerNumber>(IdentifierOnlyRoute::never));
        if (!std::holds_alternative<Delay>(outcome)) {
            EXPECT_EQ(claims("The route is right") || claims("which is permitted"), is_permitted(one));
        }
    }

    // The claims that no route of some kind exists.
    void check_denials(std::string const& sentence, TableRoute one, Outcome const& outcome) const {
        auto const& route = *one.route;
        auto const expect_unless_denied = [&](std::string_view words, bool is_such_a_route) {
            EXPECT_FALSE(is_such_a_route && includes(sentence, words)) << route.name << ": " << words;
        };
        expect_unless_denied("No route has the address", route.address == address_of(outcome));
        expect_unless_denied("no route to the dynamic", generation::is_to_dynamic_routing(route));
        expect_unless_denied("none matches", route.address.is_local() &&
                                                 facts_.matched.contains(route.name) &&
                                                 !generation::is_to_dynamic_routing(route));
        if (includes(sentence, "The route is right"))
            expect_unless_denied("The route is right", is_in_scope(one) && would_give(one, outcome));
    }

    ScenarioParts parts_;
    PermittedPaths paths_;
    Facts facts_;
};

std::vector<Outcome> outcomes_of_any_row(ScenarioParts const& parts) {
    std::vector<Outcome> outcomes = {Delay{RouteRequest::made}};
    auto const add = [&](Outcome const& one) {
        if (std::find(outcomes.begin(), outcomes.end(), one) == outcomes.end()) outcomes.push_back(one);
    };
    for (auto const& database : parts.databases) {
        add(Deliver{database.name});
        for (auto const& row : database.routes) {
            add(Send{row.address, row.mirror_address});
            add(Forward{row.mirror_address.value_or(row.address)});
        }
    }
    return outcomes;
}

TEST(ExplanationTruth, EveryClaimHoldsInAnyRowOrder) {
    generation::SeededDice dice(20260101);
    std::map<std::string_view, int> seen = {
        {"The route is right", 0}, {"which is permitted", 0}, {"it expired", 0},
        {"none matches", 0},       {"is LOCAL, but", 0},      {"is for the dynamic routing service", 0}};
    for (int run = 0; run < 150 && !HasFailure(); ++run) {
        auto const parts = draw(dice);
        auto const answers = static_cast<Answers>(dice.percent(50) ? 0 : dice.below(1U << readings.size()));
        SCOPED_TRACE(formats::to_line(formats::write_scenario(parts.built())) + " " +
                     text(PartialProfile{answers, answers}));
        Checker checker(parts, profile_of(answers));
        PermittedPaths reordered(shuffled(dice, parts).built(), profile_of(answers));
        for (auto const& outcome : outcomes_of_any_row(parts)) {
            if (checker.facts().permits(outcome)) continue;
            auto const sentence = checker.checked_sentence(outcome);
            EXPECT_EQ(explain_wrong_outcome(reordered, outcome).sentence, sentence);
            for (auto& [claim, count] : seen) count += includes(sentence, claim) ? 1 : 0;
        }
    }
    for (auto const& [claim, count] : seen) EXPECT_GE(count, 3) << claim;
}

TEST(ExplanationTruth, NamesTheRouteThatAFaultyRouterUsed) {
    std::map<std::string, int> failures = {{"ignores the lifetime of routes", 0},
                                           {"compares names ignoring case in routes", 0},
                                           {"accepts any identifier in routes", 0},
                                           {"ignores the mirror address of routes", 0}};
    auto planted = mistakes::all_mistakes();
    std::erase_if(planted, [&](mistakes::Mistake const& one) { return !failures.contains(one.name); });

    generation::SeededDice dice(20260102);
    for (int run = 0; run < 350 && !HasFailure(); ++run) {
        auto parts = draw(dice);
        // After LOOP-1, a mistake in the first table leaves no trace in the outcome.
        parts.addresses.clear();
        SCOPED_TRACE(formats::to_line(formats::write_scenario(parts.built())));
        Checker checker(parts, {});
        for (auto const& mistake : planted) {
            auto const distorted = mistake.distort(parts);
            if (!distorted) continue;
            auto const router = facts_of(distorted->built(), {});
            for (auto const& outcome : router.permitted) {
                auto const& used = router.used.at(canonical(outcome));
                if (checker.facts().permits(outcome) || outcome == Outcome(Delay{}) ||
                    outcome == Outcome(Drop{}))
                    continue;
                auto const sentence = checker.checked_sentence(outcome);
                EXPECT_TRUE(
                    std::any_of(used.begin(), used.end(),
                                [&](std::string const& name) { return includes(sentence, " " + name); }))
                    << mistake.name << ", using " << *used.begin() << ": " << sentence;
                ++failures[mistake.name];
            }
        }
    }
    for (auto const& [name, count] : failures) EXPECT_GE(count, 3) << name;
}

}  // namespace
}  // namespace ssbroute::conformance::wrong_outcome_truth_test
