#include "conformance/timelines/timeline_verdict.hpp"

#include <cstddef>
#include <gmock/gmock.h>
#include <optional>
#include <string>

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

// Messages wait for a route from second 0. The next one is delayed only under delayed-conversation=waits.
class ReadingEvidence : public testing::Test {
public:
    void set_up(int waiting, ObservationKind next) {
        auto json = formats::parse_json(delayed_message).value();
        json["conversations"][0]["to_service_name"] = "Orders";
        auto& events = json["events"];
        events[0]["count"] = waiting;
        events.push_back(formats::parse_json(R"({"at": "2026-01-01T00:00:05Z", "event": "route-created",
            "instance": "here", "database": "Shop", "route": {"name": "Out", "address": "LOCAL"}})")
                             .value());
        events.push_back(
            {{"at", "2026-01-01T00:00:10Z"}, {"event", "send"}, {"message", "n"}, {"conversation", "c1"}});
        own.timeline = formats::read_timeline(json).value();
        own.permitted.clear();
        own.otherwise.clear();
        reply.history.assign(static_cast<std::size_t>(waiting), only(ObservationKind::delay).front());
        int number = 0;
        for (auto& step : reply.history) step.message += "-" + std::to_string(++number);
        reply.history.push_back({own.timeline.end(), "here", "n", delivery::Part::message, next});
        if (next == ObservationKind::hold) reply.history.back().object = "Shop";
    }

    formats::GoldenTimeline own = golden();
    OneHistory reply;
    Answers at_once = bit(delivery::ReadingOverTime::delayed_conversation);
};

TEST_F(ReadingEvidence, ComesWithTheVerdictOnAShortHistory) {
    set_up(99, ObservationKind::delay);
    EXPECT_EQ(judge(own, reply).evidence, (Evidence{at_once, {0}}));
}

TEST_F(ReadingEvidence, IsInferredFromALongHistoryOnlyIfOtherAnswersRejectIt) {
    set_up(100, ObservationKind::delay);
    auto const judgement = judge(own, reply);
    EXPECT_EQ(judgement.verdict, Verdict::conforms);
    EXPECT_EQ(judgement.evidence, std::nullopt);
    EXPECT_EQ(evidence_against(bit(delivery::ReadingOverTime::both_claim), own.timeline, reply, {}),
              std::nullopt);
    EXPECT_EQ(evidence_against(at_once, own.timeline, reply, {}), (Evidence{at_once, {0}}));
}

TEST_F(ReadingEvidence, ComesWithTheVerdictOnALongContestedHistory) {
    set_up(100, ObservationKind::hold);
    auto const judgement = judge(own, reply);
    EXPECT_EQ(judgement.verdict, Verdict::contested);
    EXPECT_EQ(judgement.evidence, (Evidence{at_once, {at_once}}));
}

// After a wrong step, the message is delivered to a database that has the identifier but not the service.
TEST(TimelineVerdict, AnOpenReadingCanPermitADelivery) {
    auto json = formats::parse_json(delayed_message).value();
    auto& shop = json["instances"][0]["instance"]["databases"][0];
    shop["routes"] = formats::parse_json(R"([{"name": "Here", "address": "LOCAL"}])").value();
    shop["service_broker_guid"] = json["conversations"][0]["to_broker_instance"] =
        "00000001-abcd-4111-8111-111111111111";
    formats::GoldenTimeline const own{"", "", "", formats::read_timeline(json).value(), {}, {}, {}, {}};
    History history = {expires.front(), only(ObservationKind::deliver).front()};
    history.back().object = "Shop";

    auto const open = judge(own, OneHistory{history});
    EXPECT_EQ(open.verdict, Verdict::violates);
    EXPECT_FALSE(open.fails_deliveries);
    PartialProfile const not_found{bit(Reading::identified_database_without_service), 0};
    auto const declared = judge(own, OneHistory{history}, not_found);
    EXPECT_TRUE(declared.fails_deliveries);
    EXPECT_THAT(declared.explanation, HasSubstr("the deliveries are wrong too: not permitted at /history/1"));
    EXPECT_FALSE(judge(own, OneHistory{expires}, not_found).fails_deliveries);
    EXPECT_TRUE(judge(own, AllHistories{{expires, history}}, not_found).fails_deliveries);
}

// The route request never ends, so only a timeout makes the message take the new route.
TEST(TimelineVerdict, OnlyADeclaredAnswerExcusesAMissingDelivery) {
    auto json = formats::parse_json(delayed_message).value();
    auto& shop = json["instances"][0]["instance"]["databases"][0];
    shop["services"].push_back("OrderParts");
    shop["routes"] = formats::parse_json(R"([{"name": "Dynamic", "address": "LOCAL",
        "remote_service_name": "SQL/ServiceBroker/BrokerConfiguration"}])")
                         .value();
    json["events"].push_back(formats::parse_json(R"({"at": "2026-01-01T00:00:05Z", "event": "route-created",
        "instance": "here", "database": "Shop",
        "route": {"name": "Parts", "remote_service_name": "OrderParts", "address": "LOCAL"}})")
                                 .value());
    json["events"].push_back({{"at", "2026-01-01T00:10:00Z"}, {"event", "advance"}});
    formats::GoldenTimeline const own{"", "", "", formats::read_timeline(json).value(), {}, {}, {}, {}};

    auto const open = judge(own, OneHistory{expires});
    EXPECT_TRUE(open.fails_deliveries);
    EXPECT_THAT(open.explanation, HasSubstr("the deliveries are wrong too: incomplete"));
    auto const request_end = bit(delivery::ReadingOverTime::waiting_for_a_request);
    auto const declared = judge(own, OneHistory{expires}, PartialProfile{request_end, request_end});
    EXPECT_EQ(declared.verdict, Verdict::violates);
    EXPECT_FALSE(declared.fails_deliveries);

    OneHistory const nothing{{}, Level::deliveries};
    auto const undeclared = judge(own, nothing);
    EXPECT_EQ(undeclared.verdict, Verdict::violates);
    EXPECT_TRUE(undeclared.fails_deliveries);
    EXPECT_THAT(undeclared.explanation, HasSubstr("waiting-for-a-request=request-end"));
    EXPECT_THAT(undeclared.explanation, EndsWith("declare it with --profile"));
    EXPECT_EQ(undeclared.violated_rule, "");
    EXPECT_EQ(undeclared.evidence, std::nullopt);
    EXPECT_EQ(judge(own, nothing, PartialProfile{request_end, request_end}).verdict, Verdict::conforms);
}

// At the level `steps`, each drop would restart the quiet period.
TEST(TimelineVerdict, WrongDropsDoNotExcuseAMissingDelivery) {
    auto json = formats::parse_json(delayed_message).value();
    auto& shop = json["instances"][0]["instance"]["databases"][0];
    shop["services"].push_back("OrderParts");
    shop["routes"] = formats::parse_json(R"([{"name": "Here", "address": "LOCAL"}])").value();
    json["events"].insert(
        json["events"].begin(),
        formats::Json{{"at", json["start"]}, {"event", "instance-down"}, {"instance", "here"}});
    json["events"].push_back(
        {{"at", "2026-01-01T00:00:10Z"}, {"event", "instance-up"}, {"instance", "here"}});
    json["events"].push_back({{"at", "2026-01-01T00:05:00Z"}, {"event", "advance"}});
    formats::GoldenTimeline const own{"", "", "", formats::read_timeline(json).value(), {}, {}, {}, {}};
    History history(4, drops.front());
    int minutes = 0;
    for (auto& step : history) step.at = step.at.after_seconds(++minutes * delivery::Seconds{60});

    auto const judgement = judge(own, OneHistory{history});
    EXPECT_EQ(judgement.verdict, Verdict::violates);
    EXPECT_TRUE(judgement.fails_deliveries);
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
