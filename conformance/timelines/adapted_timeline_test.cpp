#include "conformance/timelines/adapted_timeline.hpp"

#include <gtest/gtest.h>
#include <string>

#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance::adapted_timeline_test {
namespace {

using formats::Json;

Json commanded_timeline() {
    return Json::parse(R"({"start": "2026-01-01T00:00:00Z",
    "parameters": {"acknowledgements": "by-event", "resend_after": [], "forward_limit": 3},
    "instances": [{"name": "here", "instance": {"databases": [{"name": "Shop", "services": ["Orders"]}, {"name": "msdb"}]}}],
    "conversations": [{"id": "c", "instance": "here", "database": "Shop", "from_service_name": "Orders", "to_service_name": "Parts"}],
    "events": [{"at": "2026-01-01T00:00:10Z", "event": "send", "message": "m", "conversation": "c"},
               {"at": "2026-01-01T00:01:00Z", "event": "acknowledge", "message": "m"},
               {"at": "2026-01-01T00:06:00Z", "event": "advance"}]})");
}

DeclaredParameters declaring(std::string const& text) {
    return read_declared_parameters(Json::parse(text)).value();
}

TEST(AdaptedTimeline, ReplacesOnlyTheDeclaredMembers) {
    auto expected = commanded_timeline();
    expected["parameters"]["resend_after"] = {7, 45};
    EXPECT_EQ(adapted(commanded_timeline(), declaring(R"({"resend_after": [7, 45], "forward_limit": null})")),
              expected);
    EXPECT_EQ(adapted(commanded_timeline(), {}), commanded_timeline());
}

TEST(AdaptedTimeline, KeepsZeroAndAnEmptyListAsDeclaredValues) {
    auto timeline = commanded_timeline();
    timeline.erase("parameters");
    auto const* const text = R"({"resend_after": [], "forward_limit": 0})";
    EXPECT_EQ(adapted(timeline, declaring(text))["parameters"], Json::parse(text));
}

TEST(AdaptedTimeline, RemovesAcknowledgeEventsOnlyForAtOnce) {
    auto events = commanded_timeline()["events"];
    EXPECT_EQ(adapted(commanded_timeline(), declaring(R"({"acknowledgements": "by-event"})"))["events"],
              events);
    events.erase(1);
    EXPECT_EQ(adapted(commanded_timeline(), declaring(R"({"acknowledgements": "at-once"})"))["events"],
              events);
}

TEST(AdaptedTimeline, KeepsItsEndIfTheLastEventIsRemoved) {
    auto timeline = commanded_timeline();
    timeline["events"].erase(2);
    timeline["events"][1]["at"] = "2026-01-01T00:10:00Z";
    EXPECT_EQ(adapted(timeline, declaring(R"({"acknowledgements": "at-once"})"))["events"].back(),
              Json::parse(R"({"at": "2026-01-01T00:10:00Z", "event": "advance"})"));
}

TEST(AdaptedTimeline, EndsTwoQuietPeriodsAfterTheLastEvent) {
    auto timeline = commanded_timeline();
    timeline["events"].erase(2);
    EXPECT_EQ(adapted(timeline, {}), commanded_timeline());
    timeline["parameters"]["resend_after"] = {510, 4};
    EXPECT_EQ(adapted(timeline, {})["events"].back()["at"], "2026-01-01T00:21:00Z");
    timeline = commanded_timeline();
    timeline["parameters"].erase("resend_after");
    EXPECT_EQ(adapted(timeline, {})["events"].back()["at"], "2026-01-01T00:06:08Z");
}

TEST(AdaptedTimeline, ExtendsTheQuietPeriodToTwoDeadlinesOfTheLongestDeclaredWait) {
    auto const end_with = [](std::string const& text) {
        auto const once = adapted(commanded_timeline(), declaring(text));
        EXPECT_EQ(adapted(once, declaring(text)), once);
        EXPECT_EQ(once["events"].size(), 3U);
        return once["events"].back()["at"];
    };
    EXPECT_EQ(end_with(R"({"resend_after": [60]})"), "2026-01-01T00:06:00Z");
    EXPECT_EQ(end_with(R"({"resend_after": [61, 5]})"), "2026-01-01T00:06:02Z");
    EXPECT_EQ(end_with(R"({"resend_after": [5], "match_again_after": 510})"), "2026-01-01T00:21:00Z");
}

TEST(AdaptedTimeline, AddsTheNetworkTimeoutAndExtraToleranceToTheQuietPeriod) {
    auto const end_with = [](delivery::Timing timing, std::string const& text = "{}") {
        return adapted(commanded_timeline(), declaring(text), timing)["events"].back()["at"];
    };
    EXPECT_EQ(end_with({.tolerance = 0}), "2026-01-01T00:06:00Z");
    EXPECT_EQ(end_with({.tolerance = 11}), "2026-01-01T00:06:10Z");
    EXPECT_EQ(end_with({.tolerance = 0, .network_timeout = 300}), "2026-01-01T00:11:00Z");
    EXPECT_EQ(end_with({.tolerance = 3, .network_timeout = 25}, R"({"match_again_after": 510})"),
              "2026-01-01T00:21:27Z");
}

TEST(AdaptedTimeline, EndsWithinTheYear9999) {
    auto timeline = commanded_timeline();
    timeline["start"] = "9999-01-01T00:00:00Z";
    timeline["events"] = Json::array();
    EXPECT_EQ(adapted(timeline, declaring(R"({"match_again_after": 2147483647})"))["events"].back()["at"],
              "9999-12-31T23:59:59Z");
}

TEST(AdaptedTimeline, KeepsTheListedHistoriesOnlyIfItsMeaningIsUnchanged) {
    formats::GoldenTimeline const golden{"id",
                                         "",
                                         "",
                                         formats::read_timeline(commanded_timeline()).value(),
                                         commanded_timeline(),
                                         {},
                                         {delivery::History{}},
                                         {{}}};
    auto const same = adapted(golden, declaring(R"({"match_again_after": 60})"));
    EXPECT_EQ(same.timeline_json["parameters"]["match_again_after"], 60);
    EXPECT_EQ(same.permitted.size(), 1U);
    EXPECT_EQ(same.otherwise.size(), 1U);
    auto const changed = adapted(golden, declaring(R"({"match_again_after": 20})"));
    EXPECT_EQ(changed.timeline.parameters().match_again_after, 20);
    EXPECT_TRUE(changed.permitted.empty());
    EXPECT_TRUE(changed.otherwise.empty());
}

TEST(AdaptedTimeline, OnlyACaseWithListedHistoriesMayEndAfterFiveMinutes) {
    auto json = commanded_timeline();
    json["parameters"].erase("resend_after");
    formats::GoldenTimeline golden{"id", "", "", formats::read_timeline(json).value(), json, {}, {}, {}};
    EXPECT_EQ(adapted(golden, {}).timeline.end().text(), "2026-01-01T00:06:08Z");
    golden.permitted = {delivery::History{}};
    EXPECT_EQ(adapted(golden, {}).timeline.end().text(), "2026-01-01T00:06:00Z");
}

}  // namespace
}  // namespace ssbroute::conformance::adapted_timeline_test
