#include "conformance/timelines/timeline_verdict.hpp"

#include <gmock/gmock.h>

#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance {
namespace {

using delivery::History;
using delivery::ObservationKind;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::StartsWith;

// A message that no route matches: it is delayed, until the end.
constexpr std::string_view delayed_message = R"({"start": "2026-01-01T00:00:00Z",
    "instances": [{"name": "here", "instance": {"databases": [{"name": "Shop", "services": ["Orders"]}, {"name": "msdb"}]}}],
    "conversations": [{"id": "c1", "instance": "here", "database": "Shop", "from_service_name": "Orders",
                       "to_service_name": "OrderParts"}],
    "events": [{"at": "2026-01-01T00:00:00Z", "event": "send", "message": "m1", "conversation": "c1"}]})";

History only(ObservationKind kind) {
    return {{UtcTime::parse("2026-01-01T00:00:00Z").value(), "here", "m1", delivery::Part::message, kind}};
}
History const drops = only(ObservationKind::drop);
History const expires = only(ObservationKind::expire);
History const errs = only(ObservationKind::error);
History const acknowledges = only(ObservationKind::acknowledge);

// What it permits is made up: the judge holds answers to what a case lists.
formats::GoldenTimeline golden() {
    auto json = formats::parse_json(delayed_message).value();
    delivery::ProfileOverTime other;
    other.prefer(delivery::ReadingOverTime::both_claim, 1);
    return {"timelines/a/b",
            "Title",
            "Source",
            formats::read_timeline(json).value(),
            json,
            {delivery::RuleOverTime::delay_1},
            {drops, expires},
            {{other, {delivery::ReadingOverTime::both_claim}, {drops, errs}}}};
}

TEST(TimelineVerdict, APermittedHistoryConforms) {
    EXPECT_EQ(judge(golden(), OneHistory{expires}).verdict, Verdict::conforms);
    EXPECT_EQ(judge(golden(), AllHistories{{expires, drops}}).verdict, Verdict::conforms);
}

TEST(TimelineVerdict, AHistoryOfAnotherReadingIsContested) {
    auto const judgement = judge(golden(), OneHistory{errs});
    EXPECT_EQ(judgement.verdict, Verdict::contested);
    EXPECT_THAT(judgement.explanation, StartsWith("expected a permitted history, got 1 step;"));
    EXPECT_THAT(judgement.explanation, EndsWith("permitted only under both-claim=neither"));
    EXPECT_EQ(judge(golden(), AllHistories{{errs, drops}}).verdict, Verdict::contested);
}

TEST(TimelineVerdict, APartOfASetIsIncomplete) {
    EXPECT_EQ(judge(golden(), AllHistories{{drops}}).verdict, Verdict::incomplete);
}

TEST(TimelineVerdict, AProfileExcludesTheListOfAnotherReading) {
    PartialProfile const declared{bit(delivery::ReadingOverTime::both_claim), 0};
    EXPECT_EQ(judge(under(declared, golden()), OneHistory{errs}, declared).verdict, Verdict::violates);
}

TEST(TimelineVerdict, AViolationIsToldWithItsPlaceAndWhatIsPermittedThere) {
    auto const judgement = judge(golden(), OneHistory{acknowledges});
    EXPECT_EQ(judgement.verdict, Verdict::violates);
    EXPECT_THAT(judgement.explanation, StartsWith("not permitted at /history/0"));
    EXPECT_THAT(judgement.explanation, HasSubstr("here m1: acknowledged"));
    EXPECT_THAT(judge(golden(), OneHistory{}).explanation, HasSubstr("incomplete at /history/0"));
    EXPECT_THAT(judge(golden(), OneHistory{only(ObservationKind::delay)}).explanation,
                EndsWith("the oracle permits it, the case does not"));
    auto const of_all = judge(golden(), AllHistories{{drops, expires, acknowledges}});
    EXPECT_EQ(of_all.verdict, Verdict::violates);
    EXPECT_THAT(of_all.explanation, HasSubstr("not permitted at /histories/2/0"));
}

TEST(TimelineVerdict, NoHistoryIsNoViolation) {
    EXPECT_EQ(judge(golden(), Unsupported{"timelines"}).verdict, Verdict::unsupported);
    EXPECT_EQ(judge(golden(), Refused{"no"}).verdict, Verdict::error);
    EXPECT_EQ(judge_lost_history(Fault{Lost::crash, "crashed", ""}).verdict, Verdict::crash);
    EXPECT_EQ(judge_lost_history(Fault{Lost::timeout, "slept", ""}).verdict, Verdict::timeout);
    EXPECT_EQ(judge_lost_history(Fault{Lost::garbage, "babbled", ""}).verdict, Verdict::garbage);
}

}  // namespace
}  // namespace ssbroute::conformance
