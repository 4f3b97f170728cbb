// One message has one answer: the oracle, the simulator, the judge and the diagnosis agree on random
// networks.
#include <algorithm>
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <set>
#include <string>
#include <vector>

#include "delivery/judge/judge.hpp"
#include "delivery/simulation/histories.hpp"
#include "diagnosis/api/imported_estate.hpp"
#include "diagnosis/diagnose.hpp"
#include "diagnosis/estate/simulated_network.hpp"
#include "diagnosis/properties/estates/generator.hpp"
#include "model/match.hpp"

namespace ssbroute::estates::one_answer {
namespace {

using delivery::History;
using delivery::Observation;
using delivery::ObservationKind;
using delivery::ProfileOverTime;
using Steps = std::set<std::string>;

ProfileOverTime any_profile() {
    auto const any_answer = [] { return *rc::gen::element<AnswerNumber>(0, 1); };
    ProfileOverTime profile;
    for (auto const& one : readings) profile.decision.prefer(one.reading, any_answer());
    for (auto const& one : delivery::readings_over_time) profile.prefer(one.reading, any_answer());
    return profile;
}

delivery::Timeline with_one_message(Deployment const& deployment) {
    for (auto const& server : exports_of(deployment)) RC_LOG() << server.sources.front().text << '\n';
    auto parts = simulated_network(deployment).parts();
    parts.parameters.forward_limit = 3;
    parts.conversations = deployment.waiting;
    parts.events.push_back({now(), delivery::SendMessage{"m", 0}});
    return delivery::Timeline::create(std::move(parts)).value();
}

std::vector<Outcome> permitted_at_sender(delivery::Timeline const& timeline, Profile const& profile) {
    auto const& conversation = timeline.conversations().front();
    Message const message{conversation.initiator.database, SentBy::initiator, conversation.to_service_name,
                          conversation.to_broker_instance};
    auto const sender = timeline.instance_for(message, conversation.initiator.instance, 0);
    RoutingProcess process(Scenario::create(sender, message, now()).value());
    return answer(process, profile, OtherReadings::left_out).permitted;
}

// The step with which a history of this outcome begins. On a mirrored route, that is a query to a partner.
std::string first_step(Outcome const& outcome) {
    auto const hop = [](std::string const& verb, auto const& to) {
        return (to.mirror_address ? "query " : verb) + to.address.canonical();
    };
    return std::visit(Match{[](Deliver const& one) { return "deliver " + one.database; },
                            [&](Send const& one) { return hop("send ", one); },
                            [&](Forward const& one) { return hop("forward ", one); },
                            [](Delay const&) { return std::string("delay "); },
                            [](Drop const&) { return std::string("drop "); }},
                      outcome);
}

std::string first_step(History const& history) {
    auto const& step = history.front();
    bool const is_query = step.kind == ObservationKind::claims || step.kind == ObservationKind::denies;
    return std::string(is_query ? "query" : entry(step.kind).word) + " " + step.object;
}

template <typename T>
Steps first_steps(std::vector<T> const& results) {
    Steps steps;
    for (auto const& one : results) steps.insert(first_step(one));
    return steps;
}

// Every step, right or wrong, that would end the decision at the sender.
std::vector<Observation> conceivable_steps(Deployment const& deployment) {
    std::vector<Observation> steps;
    auto const add = [&](ObservationKind kind, std::string const& object) {
        steps.push_back({now(), deployment.servers.front().name, "m", delivery::Part::message, kind, object});
    };
    add(ObservationKind::delay, "");
    add(ObservationKind::drop, "");
    for (auto const& database : deployment.databases) add(ObservationKind::deliver, database.name);
    return steps;
}

TEST(OneAnswer, TheOracleTheSimulatorAndTheJudgeAgreeUnderEveryReading) {
    EXPECT_TRUE(rc::check([] {
        auto const deployment = arbitrary_deployment();
        auto const timeline = with_one_message(deployment);
        for (auto const& profile : {ProfileOverTime(), any_profile()}) {
            auto const expected = first_steps(permitted_at_sender(timeline, profile.decision));
            auto const simulated = delivery::explore(timeline, profile);
            RC_PRE(simulated.end == delivery::Histories::End::complete);
            RC_ASSERT(first_steps(simulated.histories) == expected);
            for (auto const& history : simulated.histories) {
                auto const judged = delivery::check(timeline, profile, history);
                if (judged.verdict != delivery::Check::Verdict::permitted) RC_FAIL(judged.reason);
            }
            for (auto const& step : conceivable_steps(deployment))
                RC_ASSERT(delivery::Judge(timeline, profile).accept_step(step) ==
                          expected.contains(first_step(History{step})));
        }
    }));
}

TEST(OneAnswer, TheDiagnosisAgreesWithTheOracleAndTheSimulator) {
    EXPECT_TRUE(rc::check([] {
        auto const deployment = arbitrary_deployment();
        auto const timeline = with_one_message(deployment);
        auto import = formats::import(exports_of(deployment), {.now = now()}).value();
        auto const found = diagnosis::diagnose(api::estate_of(std::move(import), {}, now()).value()).value();
        auto const& diagnosed = found.answers.at(0);

        Steps permitted;
        for (auto const& one : diagnosed.outcomes)
            if (one.readings.empty()) permitted.insert(first_step(one.outcome));
        RC_ASSERT(permitted == first_steps(permitted_at_sender(timeline, {})));

        // This is the network that `trace-route` runs for the same exports.
        auto const network =
            delivery::Timeline::create(diagnosis::simulated_network(found.estate).parts).value();
        auto const trip = simulate(deployment, deployment.waiting.front(), network);
        if (diagnosed.verdict == diagnosis::Verdict::arrives) RC_ASSERT(trip.works);
        if (diagnosed.verdict == diagnosis::Verdict::blocked) RC_ASSERT_FALSE(trip.works);
    }));
}

}  // namespace
}  // namespace ssbroute::estates::one_answer
