// Every golden case, as a test of its own: what the documents say of it is what the oracle answers, and the
// rules that it names are those passed on the way to its permitted outcomes.
//
// With --required, it tests only what a conformance run can see: the outcomes of the required cases.
#include "test_support/corpus.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <iostream>
#include <set>
#include <string>
#include <vector>

#include "conformance/generation/conventions.hpp"
#include "formats/json/answer_json.hpp"
#include "oracle/answer.hpp"
#include "oracle/exploration.hpp"
#include "oracle/trace.hpp"
#include "routing/rule.hpp"

namespace {

using ssbroute::formats::GoldenCase;

class GoldenTest : public testing::Test {
public:
    GoldenTest(GoldenCase const& golden, bool checks_rules) : golden_(golden), checks_rules_(checks_rules) {}

    void TestBody() override {
        SCOPED_TRACE(golden_.title + "\n  ssbroute decide --explain --case " + golden_.id);
        ssbroute::RoutingProcess process(golden_.scenario);
        auto const answer = ssbroute::answer(process);
        EXPECT_EQ(expected_permitted(), actual_permitted(answer));
        EXPECT_EQ(expected_contested(), actual_contested(answer));
        if (!checks_rules_) return;
        EXPECT_EQ(rules_named(), rules_passed(process));
        if (golden_.selections.empty()) return;
        EXPECT_EQ(selections_named(), selections_made(process));
    }

private:
    using Texts = std::vector<std::string>;

    static Texts in_order(Texts texts) {
        std::sort(texts.begin(), texts.end());
        return texts;
    }

    // Outcomes with their spelling: of equal ones the first spelling is to be given.
    [[nodiscard]] Texts expected_permitted() const {
        Texts texts;
        for (auto const& outcome : golden_.permitted)
            texts.push_back(ssbroute::formats::to_line(ssbroute::formats::write_outcome(outcome)));
        return in_order(texts);
    }

    static Texts actual_permitted(ssbroute::Answer const& answer) {
        Texts texts;
        for (auto const& outcome : answer.permitted)
            texts.push_back(ssbroute::formats::to_line(ssbroute::formats::write_outcome(outcome)));
        return in_order(texts);
    }

    [[nodiscard]] Texts expected_contested() const {
        Texts texts;
        for (auto const& contested : golden_.contested)
            texts.push_back(ssbroute::formats::to_line(
                ssbroute::formats::write_outcome(contested.outcome, contested.readings, {})));
        return in_order(texts);
    }

    static Texts actual_contested(ssbroute::Answer const& answer) {
        Texts texts;
        for (auto const& contested : answer.contested)
            texts.push_back(ssbroute::formats::to_line(
                ssbroute::formats::write_outcome(contested.outcome, contested.readings, {})));
        return in_order(texts);
    }

    // Rules without a step of their own are named where a case shows them; nothing reports them.
    [[nodiscard]] Texts rules_named() const {
        Texts ids;
        for (auto const rule : golden_.rules)
            if (ssbroute::rules[static_cast<std::size_t>(rule)].kind == ssbroute::RuleKind::step)
                ids.emplace_back(id(rule));
        return in_order(ids);
    }

    static Texts rules_passed(ssbroute::RoutingProcess& process) {
        auto const passed = ssbroute::rules_passed(process);
        Texts ids;
        for (auto const& entry : ssbroute::rules)
            if (passed.contains(entry.rule)) ids.emplace_back(entry.id);
        return in_order(ids);
    }

    // A passage need not state the final choice.
    [[nodiscard]] std::string selection_text(ssbroute::formats::RouteSelection const& selection) const {
        auto const matching = fmt::format("matching: {}", fmt::join(in_order(selection.matching), ", "));
        bool const states_choice = std::any_of(golden_.selections.begin(), golden_.selections.end(),
                                               [](auto const& one) { return one.chosen.has_value(); });
        return matching + (states_choice ? "; chosen: " + selection.chosen.value_or("none") : "");
    }

    [[nodiscard]] std::set<std::string> selections_named() const {
        std::set<std::string> texts;
        for (auto const& selection : golden_.selections) texts.insert(selection_text(selection));
        return texts;
    }

    // The examples choose a single matching route even if its service is missing.
    std::set<std::string> selections_made(ssbroute::RoutingProcess& process) const {
        using namespace ssbroute;
        Profile profile;
        profile.prefer(Reading::only_route, static_cast<AnswerNumber>(OnlyRoute::taken));
        std::set<std::string> texts;
        TraceRecorder recorder;
        explore(process, profile, OtherReadings::left_out, recorder, [&](WayTaken const& /*path*/) {
            formats::RouteSelection selection;
            for (auto const& step : recorder.steps()) {
                if (step.rule >= Rule::match_1 && step.rule <= Rule::match_7 && step.routes)
                    selection.matching = *step.routes;
                if (step.chosen) selection.chosen = step.chosen;
            }
            texts.insert(selection_text(selection));
            recorder = {};
        });
        return texts;
    }

    GoldenCase const& golden_;
    bool checks_rules_;
};

}  // namespace

int main(int argc, char** argv) {
    testing::InitGoogleTest(&argc, argv);
    bool const only_required = argc == 3 && std::string(argv[2]) == "--required";
    if (argc != 2 && !only_required) {
        std::cerr << "usage: corpus_test GOLDEN [--required]\n";
        return 2;
    }
    auto const corpus = ssbroute::test::read_corpus({argv[1]});
    if (!corpus) {
        std::cerr << corpus.error().where << ": " << corpus.error().message << "\n";
        return 2;
    }
    for (auto const& golden : *corpus) {
        if (only_required && !convention_of(ssbroute::generation::ScenarioParts::of(golden.scenario)).empty())
            continue;
        auto const slash = golden.id.rfind('/');
        testing::RegisterTest(golden.id.substr(0, slash).c_str(), golden.id.substr(slash + 1).c_str(),
                              nullptr, nullptr, __FILE__, __LINE__,
                              [&golden, only_required] { return new GoldenTest(golden, !only_required); });
    }
    return RUN_ALL_TESTS();
}
