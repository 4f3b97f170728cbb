#include "conformance/results/known_failures.hpp"

#include <gmock/gmock.h>

#include "conformance/derived/built_in_cases.hpp"
#include "conformance/derived/edition.hpp"
#include "conformance/verdicts/sampling_plan.hpp"

namespace ssbroute::conformance {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

std::string const header = "complete decisions edition " + std::to_string(current_edition);

Report report_of_verdicts(std::vector<std::pair<std::string, Verdict>> const& verdicts) {
    Report report;
    for (auto const& [id, verdict] : verdicts) {
        report.cases.emplace_back();
        report.cases.back().id = id;
        report.cases.back().verdict = verdict;
    }
    report.selected = report.cases.size();
    report.is_strict = true;
    return report;
}

// The cases in `new/` and all derived cases are of the second edition.
std::size_t test_edition(std::string const& case_id) {
    return case_id.starts_with("new/") || case_id.starts_with("derived/") ? 2 : 1;
}

// Applies the list to the report, and returns the lines that the user must change.
std::vector<std::string> applied(std::vector<KnownFailure> failures, CaseIds const& existing,
                                 Report& report) {
    apply({"k", std::move(failures)}, existing, test_edition, report);
    return report.ratchet;
}

TEST(KnownFailures, AreMarkedAndRatchetBothWays) {
    auto report = report_of_verdicts({{"a/same", Verdict::violates},
                                      {"a/fixed", Verdict::conforms},
                                      {"a/other", Verdict::crash},
                                      {"a/new", Verdict::error}});
    auto const lines = applied({{1, Verdict::violates, "a/same"},
                                {2, Verdict::violates, "a/fixed"},
                                {3, Verdict::violates, "a/other"},
                                {4, Verdict::violates, "a/gone"},
                                {5, Verdict::violates, "a/not-run"}},
                               {"a/same", "a/fixed", "a/other", "a/new", "a/not-run"}, report);
    EXPECT_EQ(report.cases[0].known, Known::yes);
    EXPECT_THAT(lines, ElementsAre("k:2: remove `violates a/fixed`: the verdict is conforms now",
                                   "k:3: change `violates a/other` to `crash a/other`",
                                   "k:4: remove `violates a/gone`: there is no such case",
                                   "k: add `error a/new`, or fix the failure"));
}

TEST(KnownFailures, NeedNotListUnsupportedCasesUnlessTheRunIsStrict) {
    auto report = report_of_verdicts({{"a/b", Verdict::unsupported}, {"a/c", Verdict::unsupported}});
    report.is_strict = false;
    EXPECT_THAT(applied({{1, Verdict::unsupported, "a/c"}}, {"a/b", "a/c"}, report), IsEmpty());
}

TEST(KnownFailures, MustListAllUnsupportedCases) {
    CaseIds const existing = {"a/1", "a/2", "b/1"};
    auto const lines = [&](char const* pattern, Verdict a2, Verdict b1) {
        auto report = report_of_verdicts({{"a/1", Verdict::unsupported}, {"a/2", a2}, {"b/1", b1}});
        return applied({{1, Verdict::unsupported, pattern}}, existing, report);
    };
    EXPECT_THAT(lines("a/*", Verdict::unsupported, Verdict::conforms), IsEmpty());
    EXPECT_THAT(lines("a/*", Verdict::unsupported, Verdict::unsupported),
                ElementsAre("k: add `unsupported b/1`, or fix the failure"));
    EXPECT_THAT(lines("a/*", Verdict::conforms, Verdict::conforms),
                ElementsAre("k:1: narrow `unsupported a/*`: a/2 is answered now"));
    EXPECT_THAT(lines("a/*", Verdict::violates, Verdict::conforms),
                ElementsAre("k: add `violates a/2`, or fix the failure"));
    EXPECT_THAT(lines("a/x*", Verdict::conforms, Verdict::conforms),
                ElementsAre("k:1: remove `unsupported a/x*`: there is no such case",
                            "k: add `unsupported a/1`, or fix the failure"));
}

TEST(KnownFailures, AreUpdated) {
    auto report = report_of_verdicts({{"a/same", Verdict::violates},
                                      {"a/fixed", Verdict::conforms},
                                      {"a/new", Verdict::crash},
                                      {"a/x", Verdict::unsupported}});
    CaseIds const existing = {"a/same", "a/fixed", "a/new", "a/x", "a/not-run"};
    auto const update = [&](std::string const& text) {
        return updated(parse_known_failures("k", text).value(), existing, report);
    };
    auto const text =
        update("# why\nviolates a/same # a reason\nviolates a/fixed\nviolates a/gone\n\nerror a/not-run\n");
    EXPECT_EQ(text, "# why\nviolates a/same # a reason\n\nerror a/not-run\n" + header +
                        "\ncrash "
                        "a/new\nunsupported a/x\n");
    EXPECT_EQ(update(text), text);
}

TEST(KnownFailures, AnUpdateLeavesTheSectionsOfOtherSuitesAlone) {
    auto const known =
        parse_known_failures("k", "complete decisions\nerror a/gone\ncomplete timelines\nerror mine/t\n");
    EXPECT_EQ(updated(known.value(), {"a/new"}, report_of_verdicts({{"a/new", Verdict::crash}})),
              header + "\ncrash a/new\ncomplete timelines\nerror mine/t\n");
}

std::vector<std::string> applied_text(std::string const& text, Report& report) {
    CaseIds existing = {"a/b", "a/skipped"};
    for (auto const& one : report.cases) existing.insert(one.id);
    apply(parse_known_failures("k", text).value(), existing, test_edition, report);
    return report.ratchet;
}

TEST(KnownFailures, TolerateUnsupportedCasesOfALaterEdition) {
    auto report = report_of_verdicts(
        {{"a/old", Verdict::unsupported}, {"new/1", Verdict::unsupported}, {"new/2", Verdict::violates}});
    auto current = report;
    EXPECT_THAT(applied_text("complete decisions\n", report),
                ElementsAre("k: add `unsupported a/old`, or fix the failure",
                            "k: add `violates new/2`, or fix the failure"));
    EXPECT_EQ(tally_of(report).newer_than_list(), 1U);
    EXPECT_THAT(applied_text("complete decisions edition 2\nunsupported a/old\nviolates new/2\n", current),
                ElementsAre("k: add `unsupported new/1`, or fix the failure"));
}

TEST(KnownFailures, DoNotNarrowAPatternForACaseOfALaterEdition) {
    auto report = report_of_verdicts({{"a/old", Verdict::unsupported}, {"new/1", Verdict::conforms}});
    auto current = report;
    EXPECT_THAT(applied_text("complete decisions\nunsupported *\n", report), IsEmpty());
    EXPECT_THAT(applied_text("complete decisions edition 2\nunsupported *\n", current),
                ElementsAre("k:2: narrow `unsupported *`: new/1 is answered now"));
}

TEST(KnownFailures, CoverDerivedCasesWithTheVerdictOfTheirOriginal) {
    auto report = report_of_verdicts({{"a/b/c", Verdict::violates},
                                      {"derived/a/b/c/same", Verdict::violates},
                                      {"derived/a/b/c/passes", Verdict::conforms},
                                      {"derived/a/b/c/worse", Verdict::crash}});
    EXPECT_EQ(updated({"k", {}}, {}, report), header + "\nviolates a/b/c\ncrash derived/a/b/c/worse\n");
    EXPECT_THAT(applied_text("violates a/b/c\n", report),
                ElementsAre("k: add `crash derived/a/b/c/worse`, or fix the failure"));
}

TEST(KnownFailures, AnUpdateRaisesTheEditionAndKeepsTheComment) {
    auto const report = report_of_verdicts({{"new/1", Verdict::unsupported}});
    auto const update = [&](std::string const& text) {
        return updated(parse_known_failures("k", text).value(), {"new/1"}, report);
    };
    EXPECT_EQ(update("complete decisions  # ours\n"), header + "  # ours\nunsupported new/1\n");
    EXPECT_EQ(update("complete decisions\r\n"), header + "\r\nunsupported new/1\r\n");
    EXPECT_EQ(update("complete decisions edition 99\n"),
              "complete decisions edition 99\nunsupported new/1\n");
}

// Every case with the verdict `differs` has the reply `error`.
Report report_with_errors(std::vector<std::pair<std::string, Verdict>> const& results) {
    auto report = report_of_verdicts(results);
    for (auto& one : report.cases)
        if (one.verdict == Verdict::differs) one.seen = {{{{"error", "invalid route"}}, 1}};
    return report;
}

std::vector<std::string> changes_for(std::string const& text, Report report) {
    return applied_text(text, report);
}

TEST(KnownFailures, ListToleratedRepliesFromEditionSix) {
    auto const report =
        report_with_errors({{"a/b/c", Verdict::differs}, {"derived/a/b/c/x", Verdict::differs}});
    std::string const section = "complete decisions edition 6\n";
    EXPECT_THAT(changes_for(section, report),
                ElementsAre("k: add `differs a/b/c`, or fix the tolerated error"));
    EXPECT_THAT(changes_for(section + "differs a/b/c\n", report), IsEmpty());
    EXPECT_THAT(changes_for(section + "differs a/b/c\n", report_of_verdicts({{"a/b/c", Verdict::conforms}})),
                ElementsAre("k:2: remove `differs a/b/c`: the verdict is conforms now"));
    EXPECT_EQ(updated({"k", {}}, {}, report), header + "\ndiffers a/b/c\n");
}

TEST(KnownFailures, OnlyNoteAToleratedReplyThatIsNewerThanTheList) {
    for (auto const* text : {"complete decisions edition 5\n", "complete timelines edition 6\n", ""}) {
        auto report = report_with_errors({{"a/b", Verdict::differs}, {"a/c", Verdict::conforms}});
        EXPECT_THAT(applied_text(text, report), IsEmpty());
        EXPECT_THAT(report.notes, ElementsAre(HasSubstr("--update-known")));
    }
    auto report = report_with_errors({{"a/b", Verdict::differs}});
    apply(
        parse_known_failures("k", "complete decisions edition 6").value(), {},
        [](std::string const&) { return std::size_t{7}; }, report);
    EXPECT_THAT(report.ratchet, IsEmpty());
    EXPECT_THAT(report.notes, ElementsAre(HasSubstr("--update-known")));
}

TEST(KnownFailures, DoNotListTheFailureOfAnOptionalCaseAsTolerated) {
    auto report = report_with_errors({{"a/b", Verdict::differs}});
    report.cases[0].convention = "invalid-route";
    EXPECT_THAT(changes_for("complete decisions edition 6\n", report), IsEmpty());
    EXPECT_EQ(updated({"k", {}}, {}, report), header + "\n");
}

TEST(KnownFailures, MatchAToleratedReplyOnlyWithItsOwnFailingVerdict) {
    auto const report = report_with_errors({{"a/b", Verdict::differs}});
    EXPECT_THAT(changes_for("complete decisions edition 6\nerror a/b\n", report), IsEmpty());
    EXPECT_THAT(changes_for("complete decisions edition 6\nviolates a/b\n", report),
                ElementsAre("k:2: change `violates a/b` to `differs a/b`"));
    EXPECT_THAT(changes_for("complete decisions edition 5\nviolates a/b\n", report),
                ElementsAre("k:2: remove `violates a/b`: the verdict is differs now"));
}

TEST(KnownFailures, ExcuseOnlyWhatTheyNameWithoutASectionForTheSuite) {
    auto const report = report_of_verdicts({{"new/1", Verdict::unsupported}});
    for (auto const* list : {"", "\r\n# unsupported new/1\r\n", "complete errors\n"})
        EXPECT_THAT(changes_for(list, report), ElementsAre(HasSubstr("add `unsupported new/1`"))) << list;
    EXPECT_THAT(changes_for("unsupported new/1\n", report), IsEmpty());
}

TEST(KnownFailures, LetARunTestNothingOnlyIfTheyNameEveryRequiredCase) {
    auto const fails_with = [](char const* list) {
        auto report = report_with_errors({{"a/b", Verdict::unsupported}, {"a/c", Verdict::differs}});
        applied_text(list, report);
        return tally_of(report).fails_untested();
    };
    EXPECT_TRUE(fails_with("unsupported a/b\n"));
    EXPECT_TRUE(fails_with("differs a/c\n"));
    EXPECT_FALSE(fails_with("unsupported a/b\ndiffers a/c\n"));
}

TEST(KnownFailures, DoNotLetARunOfOnlyNewerCasesTestNothing) {
    auto report = report_of_verdicts({{"new/1", Verdict::unsupported}});
    applied_text("complete decisions edition 1\n", report);
    ASSERT_EQ(tally_of(report).newer_than_list(), 1U);
    EXPECT_TRUE(tally_of(report).fails_untested());
}

TEST(KnownFailures, ExcuseNoCaseThatWasNotAsked) {
    auto report =
        report_of_verdicts({{"a/b", Verdict::conforms}, {"a/c", Verdict::crash}, {"a/d", Verdict::crash}});
    report.cases[1].was_asked = report.cases[2].was_asked = false;
    EXPECT_THAT(applied_text("crash a/c\n", report), IsEmpty());
    EXPECT_EQ(tally_of(report).failures(), 2U);
}

TEST(KnownFailures, ApplyAPatternOnlyToItsSectionAndACaseAnywhere) {
    auto const declined = report_of_verdicts({{"a/b", Verdict::unsupported}});
    std::string const timelines = "complete timelines\nunsupported *\n";
    EXPECT_THAT(changes_for(timelines, declined), ElementsAre(HasSubstr("add `unsupported a/b`")));
    EXPECT_THAT(changes_for(timelines, report_of_verdicts({{"a/b", Verdict::conforms}})), IsEmpty());
    EXPECT_THAT(changes_for(header + "\nunsupported *\n" + timelines, declined), IsEmpty());
    EXPECT_THAT(changes_for(timelines + "unsupported a/b\n", declined), IsEmpty());
    EXPECT_FALSE(parse_known_failures("k", timelines + "unsupported *\n"));
}

std::string updated_text(std::string const& text, Report const& report) {
    CaseIds existing = {"a/skipped"};
    for (auto const& one : report.cases) existing.insert(one.id);
    return updated(parse_known_failures("k", text).value(), existing, report);
}

TEST(KnownFailures, KeepTheLinesOfCasesFromOtherFiles) {
    auto const report = report_of_verdicts({{"a/b", Verdict::conforms}});
    auto const list = header + "\nviolates mine/b\nunsupported ab/*\ncrash alone\n";
    EXPECT_THAT(changes_for(list, report), IsEmpty());
    EXPECT_EQ(updated_text(list + "violates a/gone\n", report), list);
}

TEST(KnownFailures, AnUpdateKeepsLineEndingsAndTheCommentOfAChangedLine) {
    auto const report = report_of_verdicts({{"a/b", Verdict::crash}, {"a/c", Verdict::error}});
    EXPECT_EQ(updated_text(header + "\r\nviolates a/b\t# why\r\n# last", report),
              header + "\r\ncrash a/b\t# why\r\n# last\r\nerror a/c\r\n");
}

TEST(KnownFailures, AnUpdateThatIsNotStrictKeepsTheCommentOfACaseThatIsNowUnsupported) {
    auto report = report_of_verdicts({{"a/b", Verdict::unsupported}});
    report.is_strict = false;
    EXPECT_EQ(updated_text(header + "\nviolates a/b # why\n", report), header + "\nunsupported a/b # why\n");
}

// A filtered run in which each case shows an answer to expiry-instant.
Report report_of_answers(std::vector<std::pair<std::string, std::string>> const& answers) {
    Answers const reading = bit(Reading::expiry_instant);
    auto report = report_of_verdicts({});
    report.is_partial = true;
    for (auto const& [case_id, answer] : answers) {
        auto& one = report.cases.emplace_back();
        one.id = case_id;
        one.verdict = answer == "live" ? Verdict::contested : Verdict::conforms;
        one.evidence = {{reading, {answer == "live" ? reading : 0}}};
    }
    return report;
}

TEST(RecordedAnswers, FailARunThatShowsTheOtherAnswer) {
    auto const list = updated_text("", report_of_answers({{"a/b", "expired"}}));
    EXPECT_EQ(list, header + "\nreading expiry-instant=expired a/b\n");
    auto changed = report_of_answers({{"a/c", "live"}});
    EXPECT_THAT(
        changes_for(list, changed),
        ElementsAre("k:2: change `reading expiry-instant=expired a/b` to `reading expiry-instant=live a/c`"));
    EXPECT_THAT(changes_for(list, report_of_verdicts({{"a/b", Verdict::conforms}})), IsEmpty());
    EXPECT_THAT(changes_for(header + "\ncomplete timelines\nreading expiry-instant=expired\n", changed),
                IsEmpty());
    changed.declared = {bit(Reading::expiry_instant), bit(Reading::expiry_instant)};
    EXPECT_THAT(changes_for(list, changed), IsEmpty());
    EXPECT_EQ(updated_text(list, changed), list);
}

TEST(RecordedAnswers, AreReplacedIfTheirCaseWasRunOrIsGone) {
    auto const report = report_of_answers({{"a/b", "live"}});
    for (auto const* witness : {"", " a/b", " a/gone"})
        EXPECT_EQ(updated_text(header + "\nreading expiry-instant=expired" + witness + " # why\n", report),
                  header + "\nreading expiry-instant=live a/b # why\n");
}

TEST(RecordedAnswers, AreBothKeptForFiltersThatDisagree) {
    auto const first = report_of_answers({{"a/skipped", "expired"}});
    auto const second = report_of_answers({{"a/b", "live"}});
    auto const list = updated_text(updated_text("", first), second);
    EXPECT_THAT(changes_for(list, first), IsEmpty());
    EXPECT_THAT(changes_for(list, second), IsEmpty());
    EXPECT_THAT(changes_for(list, report_of_answers({{"a/b", "expired"}})),
                ElementsAre(HasSubstr("k:3: remove `reading expiry-instant=live a/b`")));
}

TEST(RecordedAnswers, LetAFilterSelectOnlyTheListedMinority) {
    for (auto const& [majority, minority] : {std::pair("expired", "live"), std::pair("live", "expired")}) {
        auto const list = header + "\nviolates a/b\nreading expiry-instant=" + majority + " a/skipped\n";
        auto report = report_of_answers({{"a/b", minority}});
        EXPECT_THAT(applied_text(list, report), IsEmpty()) << majority;
        EXPECT_EQ(report.cases[0].known, Known::yes) << "a merge overrules it";
    }
}

TEST(RecordedAnswers, MustNameAReadingAndOneOfItsAnswers) {
    for (auto const* line : {"reading", "reading expiry-instant", "reading expiry-instant=drop",
                             "reading expiry=live", "reading expiry-instant=live a/b a/c"})
        EXPECT_FALSE(parse_known_failures("k", line)) << line;
}

std::string const timelines_header = section_header(Suite::timelines, current_edition) + "\n";

Report timeline_report(std::string const& case_id, Verdict verdict, bool fails_deliveries = false) {
    auto report = report_of_verdicts({{case_id, verdict}});
    report.suite = Suite::timelines;
    report.cases[0].fails_deliveries = fails_deliveries;
    return report;
}

TEST(KnownFailures, NeedTheirOwnLineForWrongDeliveries) {
    auto const wrong_step = timeline_report("a/b", Verdict::violates);
    auto loss = timeline_report("a/b", Verdict::violates, true);
    auto const steps = timelines_header + "violates a/b # why\n";
    auto const deliveries = timelines_header + "misdelivers a/b # why\n";
    EXPECT_THAT(changes_for(steps, wrong_step), IsEmpty());
    EXPECT_THAT(changes_for(deliveries, loss), IsEmpty());
    EXPECT_THAT(changes_for(deliveries, wrong_step),
                ElementsAre("k:2: change `misdelivers a/b` to `violates a/b`"));
    EXPECT_EQ(updated_text(steps, loss), deliveries);
    EXPECT_EQ(updated_text(deliveries, wrong_step), steps);
    EXPECT_THAT(applied_text(steps, loss), ElementsAre("k:2: change `violates a/b` to `misdelivers a/b`"));
    EXPECT_EQ(loss.cases[0].known, Known::no);
}

TEST(KnownFailures, ExcuseWrongDeliveriesAsViolationsUntilEditionNine) {
    auto const loss = timeline_report("a/b", Verdict::violates, true);
    for (std::string const section : {"complete timelines edition 9\n", ""})
        EXPECT_THAT(changes_for(section + "violates a/b\n", loss), IsEmpty());
    EXPECT_EQ(updated_text("complete timelines edition 9\nviolates a/b\n", loss),
              timelines_header + "misdelivers a/b\n");
}

TEST(KnownFailures, RepeatACaseUntilItsDeliveriesAreWrongAsListed) {
    auto const listed = parse_known_failures("k", "misdelivers a/b").value().listed_verdicts();
    for (bool const fails_deliveries : {false, true}) {
        auto const report = timeline_report("a/b", Verdict::violates, fails_deliveries);
        EXPECT_NE(SamplingPlan(Sampled::listed_cases, listed).next_round(status_of(report)).has_value(),
                  fails_deliveries);
    }
}

TEST(KnownFailures, KeepTheLineOfAValidRowThatTheSuiteLacks) {
    auto const report = timeline_report("derived/timelines/idle/no-fault", Verdict::conforms);
    auto const list = timelines_header + "violates derived/timelines/delayed/no-fault+idle-day\n";
    EXPECT_THAT(changes_for(list, report), IsEmpty());
    EXPECT_EQ(updated_text(list + "violates derived/timelines/idle/failover-at-sender\n", report), list);
}

Report report_showing(std::string const& case_id, PartialProfile answer) {
    auto report = timeline_report(case_id, answer.answers == 0 ? Verdict::conforms : Verdict::contested);
    report.cases[0].evidence = {{answer.fixed, {answer.answers}}};
    return report;
}

TEST(RecordedAnswers, AreKeptIfTheirRowWasSkipped) {
    auto const list = timelines_header + "reading both-claim=neither derived/timelines/idle/no-fault\n";
    auto const report = report_showing("timelines/a/b", {bit(delivery::ReadingOverTime::both_claim), 0});
    EXPECT_EQ(updated_text(list, report), list + "reading both-claim=either timelines/a/b\n");
}

TEST(RecordedAnswers, AreImpliedIfNoHistoryCanShowThem) {
    using enum delivery::ReadingOverTime;
    for (auto const reading : {bit(fruitless_request), bit(role_given_up)}) {
        auto const changed = report_showing("a/b", {reading, reading});
        auto const line = "reading " + text(PartialProfile{reading, reading}) + " a/b";
        EXPECT_THAT(changes_for(timelines_header, changed), ElementsAre(HasSubstr("add `" + line + "`")));
        EXPECT_EQ(updated_text(timelines_header, changed), timelines_header + line + "\n");
        EXPECT_THAT(changes_for(timelines_header + line, changed), IsEmpty());
        EXPECT_THAT(changes_for("complete timelines edition 9\n", changed), IsEmpty());
        auto declared = changed;
        declared.declared = {reading, reading};
        EXPECT_THAT(changes_for(timelines_header, declared), IsEmpty());
    }
    auto preferred = timeline_report("a/b", Verdict::conforms);
    EXPECT_EQ(updated_text("", preferred), timelines_header);
    EXPECT_THAT(applied_text(timelines_header, preferred), IsEmpty());
    EXPECT_EQ(preferred.recorded_answers, (PartialProfile{bit(fruitless_request) | bit(role_given_up), 0}));
}

// After an edition is pinned, the first new case must also increase `current_edition`.
TEST(KnownFailures, RecordAnEditionThatHasEveryCase) {
    for (auto const& case_id : built_in_decision_ids(true))
        ASSERT_LE(edition_of(case_id), current_edition) << case_id << " is new; run ./dev refresh";
}

TEST(KnownFailures, RejectAMalformedEdition) {
    for (auto const* line : {"complete decisions 2", "complete decisions edition",
                             "complete decisions edition 0", "complete decisions edition two"})
        EXPECT_FALSE(parse_known_failures("k", line)) << line;
}

}  // namespace
}  // namespace ssbroute::conformance
