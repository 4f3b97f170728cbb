// The transformations never consult the oracle, so it is an independent check of their side conditions.
#include "conformance/derived/derived_cases.hpp"

#include <fmt/format.h>
#include <functional>
#include <gtest/gtest.h>
#include <iostream>
#include <iterator>
#include <map>
#include <tuple>

#include "conformance/derived/base_cases.hpp"
#include "conformance/derived/built_in_cases.hpp"
#include "conformance/derived/contexts.hpp"
#include "conformance/derived/derived_id.hpp"
#include "conformance/derived/edition.hpp"
#include "conformance/derived/value_probes.hpp"
#include "conformance/generation/drawing.hpp"
#include "conformance/generation/real_values.hpp"
#include "conformance/runner/runner.hpp"
#include "conformance/verdicts/generated_case.hpp"
#include "formats/json/answer_json.hpp"
#include "formats/json/scenario_json.hpp"
#include "oracle/answer.hpp"
#include "test_support/corpus.hpp"

namespace ssbroute::conformance::derivation {
namespace {

using formats::GoldenCase;

std::vector<GoldenCase>& originals() {
    static std::vector<GoldenCase> cases;
    return cases;
}

std::vector<GoldenCase> const& derived_cases() {
    static auto const cases = DerivedCases(originals()).build();
    return cases;
}

// Serializes the outcomes, readings and step rules, so that spelling and order are compared too.
std::string expectation_of(auto const& outcomes, std::vector<Rule> const& applied,
                           std::set<Rule> const& ignored) {
    std::string text = "permitted ";
    for (auto const& outcome : outcomes.permitted) text += formats::write_outcome(outcome).dump();
    text += " contested ";
    for (auto const& one : outcomes.contested)
        text += formats::write_outcome(one.outcome, one.readings, {}).dump();
    for (auto const rule : applied)
        if (!ignored.contains(rule) && rules[static_cast<std::size_t>(rule)].kind == RuleKind::step)
            text.append(" ").append(id(rule));
    return text;
}

testing::AssertionResult agrees_with_oracle(GoldenCase const& derived, std::set<Rule> const& ignored = {}) {
    RoutingProcess process(derived.scenario);
    auto const passed = rules_passed(process);
    std::vector<Rule> applied;
    for (auto const& entry : rules)
        if (passed.contains(entry.rule)) applied.push_back(entry.rule);
    auto const expected = expectation_of(derived, derived.rules, ignored);
    auto const actual = expectation_of(answer(process), applied, ignored);
    if (expected == actual) return testing::AssertionSuccess();
    return testing::AssertionFailure() << "derived " << expected << "\noracle  " << actual << "\n"
                                       << derived.scenario_json;
}

TEST(DerivedCases, AgreeWithTheOracle) {
    std::map<std::string, std::set<Rule>, std::less<>> tested;
    for (auto const& one : all_transformations())
        if (one.tested_rule) tested[one.id].insert(*one.tested_rule);
    for (auto const& probe : value_probes())
        for (auto const& one : probe.transformations)
            if (one.tested_rule) tested[one.id].insert(*one.tested_rule);
    ASSERT_GT(derived_cases().size(), 3000U);
    for (auto const& one : derived_cases())
        EXPECT_TRUE(agrees_with_oracle(one, tested[std::string(last_transformation_of(one.id))])) << one.id;
}

TEST(DerivedCases, HaveOnlyRoutesThatSqlServerAccepts) {
    for (auto const& one : derived_cases())
        for (auto const& database : one.scenario.instance().databases())
            for (auto const* route : database.routes.as_given())
                ASSERT_TRUE(generation::is_well_formed(*route)) << one.id << " " << route->name;
}

TEST(DerivedCases, NameTheirOriginalAndUseEveryTransformation) {
    std::set<std::string_view> original_ids;
    for (auto const& one : originals()) original_ids.insert(one.id);
    std::string chains;
    for (auto const& one : derived_cases()) {
        ASSERT_TRUE(is_derived(one.id) && original_ids.contains(original_of(one.id))) << one.id;
        chains += "+" + one.id.substr(one.id.rfind('/') + 1) + "+";
    }
    for (auto const& one : all_transformations())
        EXPECT_NE(chains.find("+" + one.id + "+"), std::string::npos) << one.id;
}

TEST(DerivedCases, HaveUniqueIds) {
    std::set<std::string_view> ids;
    for (auto const& one : derived_cases()) EXPECT_TRUE(ids.insert(one.id).second) << one.id;
}

std::vector<std::string> lines_of(std::vector<GoldenCase> const& cases,
                                  std::function<bool(std::string const&)> const& is_wanted = nullptr) {
    std::vector<std::string> lines;
    for (auto const& one : cases)
        if (!is_wanted || is_wanted(one.id)) lines.push_back(formats::to_line(formats::write_flat(one)));
    return lines;
}

TEST(BuiltInCases, AreListedWithoutBeingBuilt) {
    std::vector<std::string> expected;
    for (auto const& one : originals()) expected.push_back(one.id);
    for (auto const& one : derived_cases()) expected.push_back(one.id);
    EXPECT_EQ(built_in_decision_ids(true), expected);
}

TEST(BuiltInCases, AreTheSameWhenBuiltAlone) {
    std::string const golden_id = "rules/route-kinds/outgoing-transport";
    auto const is_in_family = [&](std::string const& id) { return original_of(id) == golden_id; };
    auto family = lines_of(originals(), is_in_family);
    std::ranges::copy(lines_of(derived_cases(), is_in_family), std::back_inserter(family));
    ASSERT_GT(family.size(), 100U);
    EXPECT_EQ(lines_of(built_in_family(golden_id)), family);
    EXPECT_TRUE(built_in_family("rules/route-kinds").empty());

    for (auto const& one : {derived_cases().front(), derived_cases().back()}) {
        EXPECT_EQ(lines_of({built_in_decision(one.id).value()}), lines_of({one}));
        EXPECT_FALSE(built_in_decision(one.id.substr(0, one.id.size() - 1)));
    }
}

TEST(BuiltInCases, AreBuiltOnlyIfAGlobMatches) {
    auto const expected = lines_of(derived_cases(), [](std::string const& id) {
        return id.starts_with("derived/rules/expiry/") || id.ends_with("+duplicates");
    });
    ASSERT_GT(expected.size(), 20U);
    EXPECT_EQ(lines_of(derived_decisions(filter_of({"derived/rules/expiry/*", "*+duplicates"}))), expected);
    EXPECT_TRUE(derived_decisions(filter_of({"rules/*"})).empty());
}

TEST(ValueCases, ReachEveryPathOfTheirProbe) {
    auto const bases = base_cases_of(originals());
    std::map<std::string, MutableCase const*> base_by_prefix;
    for (auto const& base : bases)
        base_by_prefix[base.id() + (base.transformations.empty() ? "" : "+")] = &base.test_case;
    std::map<std::string_view, std::vector<MutableCase const*>> applied_to;
    for (auto const& one : derived_cases()) {
        if (!is_value_case(one.id)) continue;
        auto const last = last_transformation_of(one.id);
        applied_to[last].push_back(base_by_prefix.at(one.id.substr(0, one.id.size() - last.size())));
    }
    for (auto const& probe : value_probes())
        for (auto const& one : probe.transformations)
            for (std::size_t i = 0; i < probe.paths.size(); ++i) {
                auto const is_on_path = [&](MutableCase const* base) {
                    return probe.paths[i]->contains(*base);
                };
                EXPECT_TRUE(std::ranges::any_of(applied_to[one.id], is_on_path))
                    << one.id << " misses path " << i;
            }
}

TEST(ValueCases, HaveJsonThatReadsBackAsTheirScenario) {
    for (auto const& one : derived_cases()) {
        auto const topic = topic_of(one.id);
        if (!topic.starts_with("time-") && !topic.starts_with("json-")) continue;
        auto const read = formats::read_scenario(formats::Json(one.scenario_json));
        ASSERT_TRUE(read) << one.id;
        EXPECT_EQ(formats::write_scenario(*read), formats::write_scenario(one.scenario)) << one.id;
    }
}

TEST(Sequences, ChangeOneMemberAndWithItTheOutcome) {
    auto const& cases = derived_cases();
    int sequences = 0;
    for (std::size_t i = 1; i < cases.size(); ++i) {
        if (!continues_sequence(cases[i].id)) continue;
        auto const& [before, after] = std::tie(cases[i - 1], cases[i]);
        ASSERT_EQ(before.id.substr(0, before.id.rfind('.')), after.id.substr(0, after.id.rfind('.')));
        EXPECT_NE(before.permitted, after.permitted) << after.id;
        // A move is a removal and an addition.
        EXPECT_LE(formats::Json::diff(before.scenario_json, after.scenario_json).size(),
                  topic_of(after.id).ends_with("-moved") ? 2U : 1U)
            << after.id;
        ++sequences;
    }
    EXPECT_GT(sequences, 100);
}

template <typename Value>
void expect_distinct_entries(generation::ValueCatalog const& catalog, std::size_t (*expected)(std::size_t)) {
    for (auto const& entry : catalog) {
        std::set<Value> values;
        for (auto const* texts : {&entry.values, &entry.decoys})
            for (auto const& text : *texts) values.emplace(text);
        EXPECT_EQ(values.size(), expected(entry.values.size() + entry.decoys.size())) << entry.id;
    }
}

TEST(ValueCatalog, HasDistinctLookalikesAndEqualSpellings) {
    auto const all = [](std::size_t count) { return count; };
    auto const one = [](std::size_t /*count*/) -> std::size_t { return 1; };
    expect_distinct_entries<ServiceName>(generation::similar_service_names(), all);
    expect_distinct_entries<std::string>(generation::similar_object_names(), all);
    expect_distinct_entries<BrokerIdentifier>(generation::similar_guids(), all);
    expect_distinct_entries<BrokerIdentifier>(generation::similar_identifier_texts(), all);
    expect_distinct_entries<Address>(generation::similar_network_addresses(), all);
    expect_distinct_entries<BrokerIdentifier>(generation::guid_spellings(), one);
    expect_distinct_entries<Address>(generation::address_spellings(), one);
}

// The side conditions must also hold for golden cases that are added later.
TEST(Transformations, AgreeWithTheOracleOnRandomScenarios) {
    auto const transformations = all_transformations();
    generation::SeededDice dice(36);
    int applied = 0;
    for (int round = 0; round < 200; ++round) {
        auto parts = generation::draw_scenario(dice, {.definitions = generation::Definitions::well_formed});
        parts.message.conversation_begun_at.reset();
        if (dice.percent(70)) generation::clear_lifetimes(parts);
        auto const original = MutableCase::of(generated_case(parts.built()));
        if (!original) continue;
        for (auto const& transformation : transformations) {
            if (!transformation.applies(*original)) continue;
            auto test_case = *original;
            transformation.apply(test_case);
            EXPECT_TRUE(agrees_with_oracle(finished(test_case)))
                << transformation.id << " in round " << round;
            ++applied;
        }
    }
    EXPECT_GT(applied, 2000);
}

TEST(DerivedCases, AreNotDisplacedByNewGoldenCases) {
    auto const released_ids = [](std::vector<GoldenCase> const& cases) {
        auto ids = DerivedCases(cases).ids();
        std::erase_if(ids, [](std::string const& one) { return edition_of(one) != first_derived_edition; });
        return ids;
    };
    // Each copy ties with its original in everything but the edition, and comes before it.
    std::vector<GoldenCase> released;
    for (auto const& one : originals())
        if (one.id.starts_with("examples/3-")) released.push_back(one);
    auto extended = released;
    for (auto& one : extended) one.id += "-copy";
    extended.insert(extended.end(), released.begin(), released.end());
    auto const expected = released_ids(released);
    ASSERT_GT(expected.size(), 100U);
    EXPECT_EQ(released_ids(extended), expected);
}

TEST(DerivedCases, KeepTheirIdsAndScenariosWhenContestedOutcomesChange) {
    // Each released case loses its contested outcomes, or gains some if it had none.
    auto const reading = deviating_in(Reading::expiry_instant);
    auto corrected = originals();
    for (auto& one : corrected) {
        if (edition_of(one.id) > last_released_edition()) continue;
        if (one.contested.empty())
            one.contested = {{Deliver{"msdb"}, reading},
                             {Send{Address("TCP://new.example:1")}, reading},
                             {Drop{}, reading}};
        else
            one.contested.clear();
    }
    auto const cases = DerivedCases(corrected).build();
    ASSERT_EQ(cases.size(), derived_cases().size());
    std::size_t changed_results = 0;
    for (std::size_t i = 0; i < cases.size(); ++i) {
        auto const& before = derived_cases()[i];
        ASSERT_EQ(cases[i].id, before.id);
        ASSERT_EQ(cases[i].scenario_json, before.scenario_json) << before.id;
        if (cases[i].contested.size() != before.contested.size()) ++changed_results;
    }
    EXPECT_GT(changed_results, cases.size() / 2);
}

TEST(Edition, IsThatOfTheNewestPartOfAnId) {
    EXPECT_EQ(edition_of("errors/no-msdb"), 1U);
    EXPECT_EQ(edition_of("rules/route-kinds/outgoing-transport"), 2U);
    EXPECT_EQ(edition_of("errata/c-39/outgoing-without-an-identifier"), 4U);
    EXPECT_EQ(edition_of("errata/c-16/outgoing-reply-by-the-tutorials-msdb-table"), 6U);
    EXPECT_EQ(edition_of("rules/route-kinds/unreleased"), last_released_edition() + 1);
    EXPECT_EQ(edition_of("derived/choices/databases/outgoing-two-databases/incoming+large-last"), 2U);
    EXPECT_EQ(edition_of("derived/choices/databases/outgoing-two-databases/incoming+unreleased"),
              last_released_edition() + 1);
    EXPECT_EQ(edition_of("derived/choices/databases/unreleased/incoming"), last_released_edition() + 1);
}

TEST(DerivedId, SplitsIntoOriginalAndTransformation) {
    EXPECT_EQ(original_of("derived/rules/expiry/late/incoming+large-last"), "rules/expiry/late");
    EXPECT_EQ(original_of("rules/expiry/late"), "rules/expiry/late");
    EXPECT_EQ(last_transformation_of("derived/rules/expiry/late/incoming+large-last"), "large-last");
    EXPECT_EQ(last_transformation_of("derived/rules/expiry/late/incoming"), "incoming");
}

TEST(DerivedId, RulesOutOnlyGlobsWithAnotherPrefix) {
    for (auto const* glob : {"*", "*/expiry/*", "d*", "derived/rules/*", "[a-z]*"})
        EXPECT_TRUE(may_match_derived(glob)) << glob;
    for (auto const* glob : {"examples/*", "r*", "derivative/*"})
        EXPECT_FALSE(may_match_derived(glob)) << glob;
}

}  // namespace
}  // namespace ssbroute::conformance::derivation

int main(int argc, char** argv) {
    testing::InitGoogleTest(&argc, argv);
    auto corpus = ssbroute::test::read_corpus({argv + 1, argv + argc});
    if (argc != 2 || !corpus) {
        std::cerr << "usage: derived-tests GOLDEN_DIRECTORY\n";
        return 2;
    }
    ssbroute::conformance::derivation::originals() = std::move(*corpus);
    return RUN_ALL_TESTS();
}
