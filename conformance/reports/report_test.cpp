#include "conformance/results/report.hpp"

#include <gmock/gmock.h>

#include "conformance/reports/report_html.hpp"
#include "conformance/reports/report_json.hpp"
#include "conformance/reports/report_junit.hpp"
#include "conformance/reports/report_tap.hpp"

namespace ssbroute::conformance {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

CaseReport case_report(std::size_t position, std::string id, Verdict verdict) {
    CaseReport one{position, std::move(id), "Title", "Source", {"SCOPE-2"}};
    one.question = {{"instance", {{"databases", formats::OrderedJson::array()}}},
                    {"message", {{"to_service_name", "S"}}}};
    one.permitted = formats::OrderedJson::array({{{"outcome", "drop"}}});
    one.contested = formats::OrderedJson::array();
    one.verdict = verdict;
    one.explanation = "because";
    one.seen = {{{{"outcome", {{"outcome", "drop"}}}}, 1}};
    return one;
}

Report report_with(std::vector<CaseReport> cases) {
    Report report;
    report.suite_version = "1";
    report.implementation = {"name", "2"};
    report.checks = {{"canary", Held::yes, "fine"}};
    report.selected = cases.size();
    report.cases = std::move(cases);
    return report;
}

bool passed(Report const& report) { return summarize(report).tally.passes(); }

TEST(Report, PassesWithoutFailuresOnly) {
    auto const with = [](Verdict verdict) { return report_with({case_report(0, "a/b", verdict)}); };
    for (auto const good : {Verdict::conforms, Verdict::contested}) EXPECT_TRUE(passed(with(good)));
    for (auto const bad : {Verdict::unsupported, Verdict::incomplete, Verdict::violates, Verdict::error,
                           Verdict::crash, Verdict::timeout, Verdict::garbage})
        EXPECT_FALSE(passed(with(bad)));
}

TEST(Report, DoesNotPassWithoutCasesSoundChecksOrAnEnd) {
    EXPECT_FALSE(passed(report_with({})));
    auto report = report_with({case_report(0, "a/b", Verdict::conforms)});
    report.ending = Ending::interrupted;
    EXPECT_FALSE(passed(report));
    report.ending = Ending::complete;
    report.checks.push_back({"canary", Held::no, "bad"});
    EXPECT_FALSE(passed(report));
}

TEST(Report, CountsByVerdictAndRule) {
    auto const summary = summarize(
        report_with({case_report(0, "a/b", Verdict::conforms), case_report(1, "a/c", Verdict::violates)}));
    EXPECT_EQ(summary.tally.count(Verdict::violates), 1U);
    ASSERT_EQ(summary.by_rule.size(), 1U);
    EXPECT_EQ(summary.by_rule[0].rule, "SCOPE-2");
    EXPECT_EQ(summary.by_rule[0].cases, 2U);
    EXPECT_EQ(summary.by_rule[0].conform, 1U);
}

// Adds a conforming golden case without rules, so that a rule of all the others is still ranked.
std::vector<std::string> ranking_of(std::vector<CaseReport> cases) {
    cases.push_back(case_report(cases.size(), "other/case", Verdict::conforms));
    cases.back().rules.clear();
    std::vector<std::string> lines;
    for (auto const& one : summarize(report_with(std::move(cases))).failing_rules)
        lines.push_back(failures_text(one));
    return lines;
}

TEST(Report, RanksRulesByGoldenCasesUnlessOnlyDerivedOnesFail) {
    std::vector cases = {case_report(0, "a/b", Verdict::violates),
                         case_report(1, "derived/a/c/x", Verdict::violates),
                         case_report(2, "derived/a/c/y", Verdict::violates)};
    cases[0].rules = {"EXPIRY-1"};
    EXPECT_THAT(ranking_of(cases), ElementsAre("EXPIRY-1: 1 of 1 case fails"));
    cases[0].verdict = Verdict::conforms;
    EXPECT_THAT(ranking_of(cases), ElementsAre("SCOPE-2: 2 of 2 cases fail"));
}

TEST(Report, RanksARuleThatAGroupTestsAlthoughItDoesNotApply) {
    std::vector cases = {case_report(0, "a/b", Verdict::violates), case_report(1, "c/d", Verdict::conforms)};
    cases[0].tested_rules = {"EXPIRY-1", "SCOPE-2"};
    EXPECT_THAT(ranking_of(cases), ElementsAre("EXPIRY-1: 1 of 1 case fails", "SCOPE-2: 1 of 2 cases fails"));
}

TEST(Report, RanksRulesOnlyByJudgedCases) {
    std::vector cases = {case_report(0, "a/b", Verdict::violates),
                         case_report(1, "a/c", Verdict::unsupported), case_report(2, "a/d", Verdict::crash)};
    cases[2].was_asked = false;
    EXPECT_THAT(ranking_of(cases), ElementsAre("SCOPE-2: 1 of 1 case fails"));
}

TEST(Report, DoesNotRankARuleThatNineInTenJudgedCasesUse) {
    std::vector cases = {case_report(0, "a/0", Verdict::violates)};
    cases[0].rules.emplace_back("EXPIRY-1");
    while (cases.size() < 8)
        cases.push_back(case_report(cases.size(), "a/" + std::to_string(cases.size()), Verdict::conforms));
    EXPECT_THAT(ranking_of(cases), ElementsAre("EXPIRY-1: 1 of 1 case fails", "SCOPE-2: 1 of 8 cases fails"));
    cases.push_back(case_report(8, "a/8", Verdict::conforms));
    EXPECT_THAT(ranking_of(cases), ElementsAre("EXPIRY-1: 1 of 1 case fails"));
}

TEST(Report, FrequenciesCompareAddressesAsAddresses) {
    auto one = case_report(0, "a/b", Verdict::conforms);
    one.permitted =
        formats::OrderedJson::array({{{"outcome", "send"}, {"address", "TCP://a:1"}}, {{"outcome", "drop"}}});
    one.seen = {{{{"outcome", {{"outcome", "send"}, {"address", "tcp://A:1/x"}}}}, 3}};
    auto const seen = frequencies(one);
    ASSERT_EQ(seen.size(), 2U);
    EXPECT_EQ(seen[0].frequency, Frequency::always);
    EXPECT_EQ(seen[0].times, 3U);
    EXPECT_EQ(seen[1].frequency, Frequency::never);
}

TEST(Merge, JoinsShardsInTheOrderOfTheCorpus) {
    auto first =
        report_with({case_report(0, "a/0", Verdict::conforms), case_report(2, "a/2", Verdict::conforms)});
    auto second = report_with({case_report(1, "a/1", Verdict::conforms)});
    first.shard = {1, 2};
    second.shard = {2, 2};
    auto const merged = merge({second, first});
    ASSERT_TRUE(merged);
    ASSERT_EQ(merged->cases.size(), 3U);
    EXPECT_EQ(merged->cases[1].id, "a/1");
    EXPECT_EQ(merged->selected, 3U);
    EXPECT_FALSE(merge({first})) << "a shard is missing";
    EXPECT_FALSE(merge({first, first})) << "a shard is there twice";
    second.implementation.version = "3";
    EXPECT_FALSE(merge({first, second}));
    EXPECT_FALSE(merge({}));
}

TEST(Merge, FailsIfOnlyTheShardsTogetherContradictARecordedAnswer) {
    Answers const first_reading = bit(Reading::expiry_instant);
    Answers const second_reading = bit(Reading::only_route);
    auto first = report_with({case_report(0, "a/0", Verdict::contested)});
    auto second = report_with({case_report(1, "a/1", Verdict::conforms)});
    first.shard = {1, 2};
    second.shard = {2, 2};
    first.cases[0].evidence = {{first_reading | second_reading, {first_reading, second_reading}}};
    second.cases[0].evidence = {{second_reading, {0}}};
    EXPECT_TRUE(passed(merge({first, second}).value()));
    first.recorded_answers = second.recorded_answers = {first_reading, 0};
    EXPECT_THAT(merge({first, second}).value().ratchet, ElementsAre(HasSubstr("expiry-instant=live")));
}

TEST(Merge, DoesNotExcuseAFaultOnAnOptionalCase) {
    auto report =
        report_with({case_report(0, "a/b", Verdict::conforms), case_report(1, "a/c", Verdict::crash)});
    report.cases[1].convention = "invalid-route";
    EXPECT_FALSE(passed(merge({report}).value()));
}

TEST(Merge, RefusesPartsThatWereChosenOtherwise) {
    auto const difference = [](std::optional<Selection> one, std::optional<Selection> other) {
        auto first = report_with({case_report(0, "a/0", Verdict::conforms)});
        auto second = report_with({case_report(1, "a/1", Verdict::conforms)});
        first.shard = {1, 2};
        second.shard = {2, 2};
        first.selection = std::move(one);
        second.selection = std::move(other);
        auto const merged = merge({first, second});
        return merged ? "" : merged.error().message;
    };
    Selection const whole{{}, "1"};
    EXPECT_EQ(difference(whole, whole), "");
    EXPECT_THAT(difference(whole, Selection{{"a/*"}, "1"}), HasSubstr("--filter differs"));
    EXPECT_THAT(difference(whole, Selection{{}, "2"}), HasSubstr("the corpus differs"));
    EXPECT_THAT(difference(whole, std::nullopt), HasSubstr("the case selection differs"));
}

TEST(Report, UnsupportedFailsOnlyIfStrict) {
    auto report =
        report_with({case_report(0, "a/b", Verdict::unsupported), case_report(1, "a/c", Verdict::conforms)});
    EXPECT_TRUE(passed(report));
    report.is_strict = true;
    EXPECT_FALSE(passed(report));
    EXPECT_THAT(tap_report(report, summarize(report)), HasSubstr("not ok 2 - a/b\n"));
    report.cases[0].known = Known::yes;
    EXPECT_TRUE(passed(report));
}

TEST(Report, UnsupportedCasesAreGroupedByReason) {
    std::vector<CaseReport> cases;
    for (auto const* why : {"x", "y", "y"}) {
        cases.push_back(case_report(cases.size(), "a/b", Verdict::unsupported));
        cases.back().seen = {{{{"unsupported", why}}, 1}};
    }
    auto const summary = summarize(report_with(cases));
    ASSERT_EQ(summary.unsupported.size(), 2U);
    EXPECT_EQ(summary.unsupported[0].why, "y");
    EXPECT_EQ(summary.unsupported[0].cases.size(), 2U);
}

TEST(JsonReport, IsReadBackAsItWas) {
    auto one = case_report(3, "a/b", Verdict::crash);
    one.error_tail = "tail";
    one.was_asked = false;
    one.tested_rules = {"LOOP-1"};
    one.evidence = {{static_cast<Answers>(bit(Reading::expiry_instant)), {0}}};
    auto report = report_with(
        {one, case_report(4, "a/c", Verdict::violates), case_report(5, "a/d", Verdict::unsupported)});
    report.cases[1].known = Known::yes;
    report.cases[2].known = Known::newer_than_list;
    report.recorded_answers = {bit(Reading::only_route), 0};
    report.shard = {2, 3};
    report.ending = Ending::interrupted;
    report.ratchet = {"line"};
    report.declared = {bit(Reading::self_address), bit(Reading::self_address)};
    auto const text = json_report(report, summarize(report));
    auto const read =
        formats::parse_json(text).and_then([](formats::Json const& value) { return read_report(value); });
    ASSERT_TRUE(read) << read.error().where << read.error().message;
    EXPECT_EQ(json_report(*read, summarize(*read)), text);
    EXPECT_EQ(read->cases[2].known, Known::newer_than_list);
    EXPECT_EQ(read->recorded_answers, report.recorded_answers);
}

CaseReport timeline_report(Verdict verdict) {
    auto const history = formats::OrderedJson::array({{{"at", "2026-01-01T00:00:00Z"},
                                                       {"instance", "here"},
                                                       {"message", "m1"},
                                                       {"what", "send"},
                                                       {"address", "TCP://a:1"}}});
    auto one = case_report(0, "timelines/b/c", verdict);
    one.rules = {"DELAY-1", "FORWARD-2"};
    one.question = {{"conversations", formats::OrderedJson::array({{{"id", "<i>"}}})},
                    {"instances", formats::OrderedJson::array({{{"name", "<b>"}}})}};
    one.permitted = formats::OrderedJson::array({history, formats::OrderedJson::array()});
    one.contested = formats::OrderedJson::array(
        {{{"readings", {{"both-claim", "neither"}}}, {"permitted", formats::OrderedJson::array({history})}}});
    auto spelled_otherwise = history;
    spelled_otherwise[0]["address"] = "tcp://A:1";
    one.seen = {{{{"history", spelled_otherwise}}, 2}};
    return one;
}

Report report_of_timelines(Verdict verdict) {
    auto report = report_with({timeline_report(verdict)});
    report.suite = Suite::timelines;
    return report;
}

TEST(JsonReport, OfTimelinesIsReadBackAsItWas) {
    auto const report = report_of_timelines(Verdict::violates);
    auto const written = formats::parse_json(json_report(report, summarize(report)));
    ASSERT_TRUE(written);
    auto const read = read_report(*written);
    ASSERT_TRUE(read) << read.error().where << read.error().message;
    EXPECT_EQ(formats::parse_json(json_report(*read, summarize(*read))), written);
}

TEST(Report, OfTimelinesCountsRulesOverTimeAndListsAllReadings) {
    auto const report = report_of_timelines(Verdict::conforms);
    auto const summary = summarize(report);
    ASSERT_EQ(summary.by_rule.size(), 2U);
    EXPECT_EQ(summary.by_rule[0].rule, "FORWARD-2");
    EXPECT_EQ(summary.by_rule[1].rule, "DELAY-1");
    EXPECT_EQ(readings_of(report).size(), all_readings.size());
    EXPECT_THAT(tap_report(report, summary),
                HasSubstr("1.." + std::to_string(all_readings.size() + 2) + "\n"));
    EXPECT_THAT(junit_report(report, summary), HasSubstr("both-claim: not seen"));
}

TEST(Report, FrequenciesOfHistoriesCompareAddressesAsAddresses) {
    auto const seen = frequencies(timeline_report(Verdict::conforms));
    ASSERT_EQ(seen.size(), 2U);
    EXPECT_EQ(seen[0].frequency, Frequency::always);
    EXPECT_EQ(seen[1].frequency, Frequency::never);
}

TEST(HtmlReport, ShowsATimelineAndItsHistories) {
    auto const report = report_of_timelines(Verdict::violates);
    auto const html = html_report(report, summarize(report));
    EXPECT_THAT(html, HasSubstr("Contested, under {&quot;both-claim&quot;:&quot;neither&quot;}"));
    EXPECT_THAT(html, HasSubstr("Instance &lt;b&gt;"));
    EXPECT_THAT(html, HasSubstr("<td>&lt;i&gt;</td>"));
    EXPECT_THAT(html, HasSubstr("Nothing happens."));
    EXPECT_THAT(html, HasSubstr("Actual, 2 times"));
    EXPECT_THAT(html, HasSubstr("Inferred readings"));
}

TEST(Merge, RefusesDecisionsWithTimelines) {
    auto first = report_with({case_report(0, "a/0", Verdict::conforms)});
    auto second = report_of_timelines(Verdict::conforms);
    first.shard = {1, 2};
    second.shard = {2, 2};
    auto const merged = merge({first, second});
    ASSERT_FALSE(merged);
    EXPECT_THAT(merged.error().message, HasSubstr("the suite differs"));
}

TEST(Reports, NothingFromOutsideIsTakenForMarkup) {
    auto one = case_report(0, "a/b", Verdict::violates);
    one.title = "<b>&'\"";
    one.explanation = "]]> # SKIP\n\x01\xff";
    one.question["message"]["to_service_name"] = "<script>";
    auto report = report_with({one});
    report.implementation.name = "\x1b[31m\xC2\x9B";
    auto const html = html_report(report, summarize(report));
    EXPECT_THAT(html, Not(HasSubstr("<script")));
    EXPECT_THAT(html, HasSubstr("\\u001b[31m\\u009b"));
    EXPECT_THAT(html, HasSubstr("&lt;b&gt;&amp;'&quot;"));
    auto const junit = junit_report(report, summarize(report));
    EXPECT_THAT(junit, Not(HasSubstr("\x01")));
    // In an attribute these three characters may stand; in an element's text they may not.
    EXPECT_THAT(junit, HasSubstr(">]]&gt; # SKIP"));
    auto const tap = tap_report(report, summarize(report));
    EXPECT_THAT(tap, HasSubstr("not ok 2 - a/b\n"));
    EXPECT_THAT(tap, Not(HasSubstr("\x01")));
}

TEST(TapReport, TellsUnsupportedAndKnownApart) {
    auto known = case_report(1, "a/k", Verdict::violates);
    known.known = Known::yes;
    auto const report = report_with({case_report(0, "a/u", Verdict::unsupported), known});
    auto const tap = tap_report(report, summarize(report));
    EXPECT_THAT(tap, HasSubstr("ok 2 - a/u # SKIP unsupported\n"));
    EXPECT_THAT(tap, HasSubstr("not ok 3 - a/k # TODO known: violates\n"));
}

TEST(Shard, IsReadStrictly) {
    EXPECT_EQ(shard_from("2/3")->number, 2U);
    for (auto const* text : {"", "1", "0/3", "4/3", "1/3x", "a/b", "-1/3", "1/"})
        EXPECT_FALSE(shard_from(text)) << text;
}

}  // namespace
}  // namespace ssbroute::conformance
