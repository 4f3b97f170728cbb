// All evidence here is synthetic: it follows the documentation of the views and events.
#include "conformance/sql_server/observation.hpp"

#include <algorithm>
#include <gmock/gmock.h>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/sql_server/suite_script.hpp"
#include "conformance/sql_server/tests/golden_cases.hpp"
#include "conformance/verdicts/evidence.hpp"

namespace ssbroute::conformance::sql_server {
namespace {

constexpr auto absent_service = "readings/absent-service-outgoing/outgoing-service-absent";
constexpr auto one_destination = "examples/2-network-route-to-a-specific-service/outgoing-order-parts";
constexpr auto two_destinations =
    "examples/5-network-routes-to-different-instances-of-a-service/outgoing-balanced-service";
constexpr auto not_found = "The target service name could not be found.";
constexpr auto no_transport = "The Service Broker protocol transport is disabled or not configured.";

class Observation : public ::testing::Test {
public:
    CaseRecord record{"", "", "C", {{"ssbroute_case_Sales", "", {{"C", "H", true, "", ""}}, {}, {}}}, {}};

    DatabaseRecord& sales() { return record.databases.front(); }
    void queue(std::string const& status) { sales().transmission_queue = {{"H", "DEFAULT", status, ""}}; }
    void classify(std::map<std::string, std::string> fields) {
        record.events.push_back({"broker_message_classify", std::move(fields)});
    }
    void remote(std::string const& hop) { classify({{"route_type", "Remote"}, {"next_hop_address", hop}}); }

    Response response(std::string const& case_id) {
        auto const& golden = test::golden_case(case_id);
        record.fingerprint = scenario_fingerprint(golden);
        return observe(golden, {"0", true, {{case_id, record}}});
    }
    void expect(std::string const& case_id, Outcome const& outcome) {
        EXPECT_EQ(write_response(response(case_id)).dump(), write_response(OneOutcome{outcome}).dump());
    }
    void expect_not_observed(std::string const& case_id, std::string const& reason) {
        EXPECT_THAT(write_response(response(case_id)).dump(),
                    ::testing::HasSubstr("not observed: " + reason));
    }
};

TEST_F(Observation, DeliveryNeedsATargetEndpointOfThisConversation) {
    sales().conversation_endpoints.push_back({"other", "T", false, "", ""});
    expect_not_observed(absent_service, "neither");
    sales().conversation_endpoints.back().conversation_id = "C";
    expect(absent_service, Deliver{"Sales"});
    record.databases.push_back({"ssbroute_case_Shop", "", {{"C", "U", false, "", ""}}, {}, {}});
    expect_not_observed(absent_service, "the evidence is contradictory");
}

TEST_F(Observation, ADatabaseThatReportsAMissingServiceWasReached) {
    sales().received = {{"H", "Error", "", "<Error><Code>-8490</Code></Error>"}};
    expect_not_observed(absent_service, "neither");
    sales().service_broker_guid = "A1000000-0000-4000-8000-000000000001";
    sales().conversation_endpoints.front().far_broker_instance = "a1000000-0000-4000-8000-000000000001";
    expect(absent_service, Deliver{"Sales"});
}

TEST_F(Observation, OnlyARoutingStatusIsADelay) {
    for (auto const* status :
         {"", "An exception occurred while enqueueing a message in the target queue. Error: 916",
          "Classification has been delayed because the routing information is currently being updated."}) {
        queue(status);
        expect_not_observed(absent_service, "queued");
    }
    queue(not_found);
    expect(absent_service, Delay{});
    classify({{"route_type", "Remote"}});
    expect_not_observed(absent_service, "the evidence is contradictory");
}

TEST_F(Observation, EventIdentifiesADelayInAnyLanguage) {
    queue("Der Zieldienstname wurde nicht gefunden.");
    classify({{"route_type", "Delayed"}, {"delayed_error_number", "9793"}});
    expect(absent_service, Delay{});
}

TEST_F(Observation, ARouteRequestMustNameTheTargetService) {
    queue(not_found);
    sales().conversation_endpoints.push_back({"other", "R", true, dynamic_routing_service, ""});
    sales().received = {{"R", "Notice/MissingRemoteServiceBinding", "", "<S>ssbroute_case_OrderParts</S>"},
                        {"R", "Notice/MissingRoute", "", "<S>ssbroute_case_OrderParts2</S>"}};
    expect_not_observed(one_destination, "no route request");
    sales().received.back().body = "<S>ssbroute_case_OrderParts</S>";
    expect(one_destination, Delay{RouteRequest::made});
}

TEST_F(Observation, ASendNeedsItsAddress) {
    queue("");
    classify({{"route_type", "Remote"}});
    expect(one_destination, Send{Address("TCP://host2.Adventure-Works.com:4022/")});
    expect(absent_service, Send{Address("(address not recorded)")});
    expect_not_observed(two_destinations, "sent, but");
    classify({{"route_type", "Remote"}, {"next_hop", "tcp://server2.Adventure-Works.com.example:4022"}});
    expect(two_destinations, Send{Address("TCP://server2.Adventure-Works.com:4022/")});
}

TEST_F(Observation, UnknownNextHopIsAViolation) {
    queue("");
    // The second address is the permitted one, but the script gives the route another host name.
    for (std::string const hop : {"TCP://stranger.example:1", "TCP://host2.Adventure-Works.com:4022"}) {
        record.events.clear();
        remote(hop);
        expect(one_destination, Send{Address(hop + " (no route has this address)")});
    }
}

TEST_F(Observation, ARetryDoesNotHideAWrongHop) {
    queue("");
    remote("TCP://stranger.example:1");
    remote("TCP://host2.Adventure-Works.com.example:4022");
    expect(one_destination, Send{Address("TCP://stranger.example:1 (no route has this address)")});
}

TEST_F(Observation, AnUnreadableHopIsNotReplacedByTheOnlyRoute) {
    queue("");
    remote("somewhere");
    expect_not_observed(one_destination, "sent, but the next hop is not an address");
    remote("host2.Adventure-Works.com.example:4022");
    expect(one_destination, Send{Address("TCP://host2.Adventure-Works.com:4022/")});
}

TEST_F(Observation, EitherMirrorPartnerCanBeTheNextHop) {
    queue("");
    std::size_t checked = 0;
    for (auto const& golden : test::golden_cases()) {
        auto const* send = std::get_if<Send>(&golden.permitted.front());
        if (!golden.id.starts_with("examples/3-") || !stage_within(Reach::own_databases, golden.scenario) ||
            send == nullptr || !send->mirror_address)
            continue;
        for (auto const& partner : {send->address, *send->mirror_address}) {
            record.events.clear();
            remote(std::string(partner.text()).insert(partner.text().rfind(':'), ".example"));
            expect(golden.id, *send);
            ++checked;
        }
    }
    EXPECT_GT(checked, 0U);
}

TEST_F(Observation, WithoutEventsDeliveriesAndDelaysAreStillJudged) {
    record.events_error = "25623: The event name is invalid.";
    queue(not_found);
    expect(absent_service, Delay{});
    queue(no_transport);
    expect(absent_service, Send{Address("(address not recorded)")});
    expect_not_observed(two_destinations, "sent, but the address is unknown (no events: error 25623");
    sales().conversation_endpoints.push_back({"C", "T", false, "", ""});
    expect(absent_service, Deliver{"Sales"});
}

TEST_F(Observation, MissingTransportConfirmsASendToTheOnlyDestination) {
    Send const sent{Address("TCP://host2.Adventure-Works.com:4022/")};
    queue(no_transport);
    expect(one_destination, sent);
    queue("The Service Broker endpoint is in disabled or stopped state.");
    expect(one_destination, sent);
    classify({{"route_type", "Delayed"}, {"delayed_error_number", "9666"}});
    expect(one_destination, sent);
    queue("Der Transport ist deaktiviert.");
    expect(one_destination, sent);
    expect_not_observed(two_destinations, "sent, but the address is unknown");
}

TEST_F(Observation, MissingTransportDoesNotOverruleAnEvent) {
    queue(no_transport);
    classify({{"route_type", "Local"}});
    expect_not_observed(one_destination, "the evidence is contradictory");
    classify({{"route_type", "Delayed"}, {"delayed_error_number", "9793"}});
    expect_not_observed(one_destination, "the evidence is contradictory");
    classify({{"route_type", "Delayed"},
              {"delayed_error_number", "9666"},
              {"next_hop_address", "TCP://stranger.example:1"}});
    expect(one_destination, Send{Address("TCP://stranger.example:1 (no route has this address)")});
}

TEST_F(Observation, ErrorWhileReadingEventsKeepsOtherEvidence) {
    queue(not_found);
    record.error = "208: Invalid object name 'sys.dm_xe_sessions'.";
    expect_not_observed(absent_service, "error 208");
    sales().name = "ssbroute_case_msdb";
    expect(absent_service, Delay{});
}

TEST_F(Observation, AcknowledgmentEventsAreIgnored) {
    queue("");
    classify({{"route_type", "Remote"}, {"to_service_name", "ssbroute_case_sender"}});
    expect_not_observed(one_destination, "queued");
}

TEST_F(Observation, ARejectionByTheTargetIsNotADrop) {
    record.events.push_back({"broker_message_undeliverable", {}});
    expect(absent_service, Drop{});
    classify({{"route_type", "Local"}});
    expect_not_observed(absent_service, "neither");
}

TEST_F(Observation, SenderQueueIsIgnoredForIncomingMessages) {
    queue(not_found);
    expect_not_observed("examples/1-default-configuration/incoming-service-in-one-database",
                        "only deliveries");
}

TEST_F(Observation, FailedSetupIsNotObserved) {
    queue(not_found);
    record.error = "9744: The address is not valid.";
    expect_not_observed(absent_service, "error 9744");
    record = {};
    expect_not_observed(absent_service, "the conversation was not recorded");
}

// Simulates a server that records all the evidence that it can.
class IdealRun : public Observation {
public:
    // The answers that some recording tells apart from the opposite answer, as `reading=answer`.
    std::set<std::string> observable_answers(Reach reach) {
        std::set<std::string> answers;
        for (auto const& golden : test::golden_cases()) {
            auto const staged = stage_within(reach, golden.scenario);
            if (!staged) continue;
            auto outcomes = golden.permitted;
            for (auto const& other : golden.contested) outcomes.push_back(other.outcome);
            for (auto const& outcome : outcomes) {
                record_evidence(*staged, outcome);
                if (auto const evidence = Expectation(golden.scenario).evidence(response(golden.id)))
                    add_answers(*evidence, answers);
            }
        }
        return answers;
    }

private:
    static void add_answers(Evidence const& evidence, std::set<std::string>& answers) {
        auto const& allowed = evidence.allowed;
        for (auto const& reading : decision_readings)
            for (auto const profile : allowed)
                if (!std::binary_search(allowed.begin(), allowed.end(),
                                        (profile ^ reading.mask) & evidence.met))
                    answers.insert(text(PartialProfile{reading.mask, profile & reading.mask}));
    }

    void record_evidence(StagedCase const& staged, Outcome const& outcome) {
        record = blank_;
        if (auto const* deliver = std::get_if<Deliver>(&outcome))
            record.databases.push_back(
                {"ssbroute_case_" + deliver->database, "", {{"C", "T", false, "", ""}}, {}, {}});
        if (std::holds_alternative<Drop>(outcome))
            record.events.push_back({"broker_message_undeliverable", {}});
        if (std::holds_alternative<Delay>(outcome)) queue(not_found);
        if (outcome == Outcome(Delay{RouteRequest::made}))
            sales().received = {
                {"R", "Notice/MissingRoute", "", ">" + staged.message.to_service_name.text() + "<"}};
        for (auto const& destination : staged.destinations) {
            if (outcome != Outcome(destination.in_scenario)) continue;
            queue(no_transport);
            remote(destination.on_server.address.text());
        }
    }

    CaseRecord blank_ = record;
};

TEST_F(IdealRun, SettlesTheReadingsThatTheReadmeLists) {
    std::set<std::string> listed;
    for (auto const reading : {Reading::absent_service_outgoing, Reading::dynamic_routing_order,
                               Reading::identified_database_without_service, Reading::only_route})
        listed.insert(
            {text(PartialProfile{bit(reading), 0}), text(PartialProfile{bit(reading), bit(reading)})});
    // If an unmirrored route represents its mirrored twin, another route can win.
    listed.insert("identical-routes=one-representative");
    EXPECT_EQ(observable_answers(Reach::own_databases), listed);
    // Only these answers lead to a delivery through the endpoint.
    listed.insert({"route-identifier=carried", "route-identifier=not-carried",
                   "mirrored-self-address=outside", "self-address=address-or-mirror",
                   "transport-self-address=outside"});
    EXPECT_EQ(observable_answers(Reach::instance_wide), listed);
}

}  // namespace
}  // namespace ssbroute::conformance::sql_server
