// Every golden timeline, as a test of its own: what the documents permit is what exploring finds, no more and
// no less, and a checked history is judged the same.
#include <algorithm>
#include <gtest/gtest.h>
#include <iostream>
#include <string>
#include <vector>

#include "delivery/judge/judge.hpp"
#include "delivery/simulation/histories.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "test_support/corpus.hpp"

namespace {

using ssbroute::delivery::Check;
using ssbroute::delivery::Histories;
using ssbroute::delivery::History;
using ssbroute::delivery::ProfileOverTime;
using ssbroute::formats::GoldenTimeline;
using Texts = std::vector<std::string>;

// Message by message: what is independent has no order.
std::string text_of(History history) {
    std::stable_sort(history.begin(), history.end(),
                     [](auto const& a, auto const& b) { return a.message < b.message; });
    std::string text = "\n";
    for (auto const& one : history)
        text += ssbroute::formats::to_line(
                    ssbroute::formats::write_observation(one, ssbroute::formats::Account::observable)) +
                "\n";
    return text;
}

Texts texts_of(std::vector<History> const& histories) {
    Texts texts;
    for (auto const& history : histories) texts.push_back(text_of(history));
    std::sort(texts.begin(), texts.end());
    return texts;
}

Texts rules_of(std::vector<History> const& histories) {
    ssbroute::delivery::RuleOverTimeSet rules;
    for (auto const& history : histories)
        for (auto const& one : history) rules |= one.rules_over_time;
    Texts ids;
    for (auto const& entry : ssbroute::delivery::rules_over_time)
        if (rules.contains(entry.rule)) ids.emplace_back(entry.id);
    return ids;
}

class TimelineTest : public testing::Test {
public:
    explicit TimelineTest(GoldenTimeline const& golden) : golden_(golden) {}

    void TestBody() override {
        expect_quiet_period();
        auto const found = explore(golden_.timeline, {});
        ASSERT_EQ(found.end, Histories::End::complete);
        EXPECT_EQ(texts_of(golden_.permitted), texts_of(found.histories));
        EXPECT_EQ(rules_named(), rules_of(found.histories));
        for (auto const& history : golden_.permitted) expect_permitted_and_long_enough(history, {});
        for (auto const& otherwise : golden_.otherwise) look_at(otherwise);
    }

private:
    // A missing retry is a violation only after its deadline, so the timeline must outlast several of them.
    void expect_quiet_period() const {
        constexpr int quiet_seconds = 300;
        auto const& events = golden_.timeline.events();
        ASSERT_GE(events.size(), 2U);
        EXPECT_GE(events.back().at, events[events.size() - 2].at.after_seconds(quiet_seconds));
        EXPECT_EQ(golden_.timeline_json.at("events").back().at("event"), "advance");
    }

    void expect_permitted_and_long_enough(History const& history, ProfileOverTime const& profile) const {
        using ssbroute::delivery::Level;
        for (auto const level : {Level::steps, Level::deliveries}) {
            ssbroute::delivery::Judge judge(golden_.timeline, profile, {.level = level});
            for (auto const& step : history) judge.accept_step(step);
            auto const coverage = judge.coverage();
            ASSERT_TRUE(coverage) << judge.finish().reason;
            EXPECT_FALSE(coverage->early_end)
                << "too short until " << coverage->early_end->record_until.text();
        }
    }

    void look_at(ssbroute::formats::OtherwisePermitted const& otherwise) {
        auto const found = explore(golden_.timeline, otherwise.profile);
        ASSERT_EQ(found.end, Histories::End::complete);
        EXPECT_EQ(texts_of(otherwise.permitted), texts_of(found.histories));
        auto const permitted = texts_of(golden_.permitted);
        for (auto const& history : otherwise.permitted) {
            bool const also =
                std::find(permitted.begin(), permitted.end(), text_of(history)) != permitted.end();
            if (also) {
                EXPECT_EQ(verdict(history, {}), Check::Verdict::permitted);
            }
            expect_permitted_and_long_enough(history, otherwise.profile);
        }
    }

    [[nodiscard]] Check::Verdict verdict(History const& history, ProfileOverTime const& profile) const {
        return check(golden_.timeline, profile, history).verdict;
    }

    [[nodiscard]] Texts rules_named() const {
        Texts ids;
        for (auto const& entry : ssbroute::delivery::rules_over_time)
            if (std::find(golden_.rules.begin(), golden_.rules.end(), entry.rule) != golden_.rules.end())
                ids.emplace_back(entry.id);
        return ids;
    }

    GoldenTimeline const& golden_;
};

}  // namespace

int main(int argc, char** argv) {
    testing::InitGoogleTest(&argc, argv);
    if (argc != 2) {
        std::cerr << "usage: timeline-test GOLDEN\n";
        return 2;
    }
    auto const timelines = ssbroute::test::read_timelines({argv[1]});
    if (!timelines) {
        std::cerr << timelines.error().where << ": " << timelines.error().message << "\n";
        return 2;
    }
    for (auto const& golden : *timelines) {
        auto const slash = golden.id.rfind('/');
        testing::RegisterTest(golden.id.substr(0, slash).c_str(), golden.id.substr(slash + 1).c_str(),
                              nullptr, nullptr, __FILE__, __LINE__,
                              [&golden] { return new TimelineTest(golden); });
    }
    return RUN_ALL_TESTS();
}
