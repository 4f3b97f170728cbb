// "Over time": state machines driven by chance, and small networks.
#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "conformance/generation/timelines/networks.hpp"
#include "conformance/generation/timelines/timelines.hpp"
#include "delivery/judge/judge.hpp"
#include "delivery/rules/acknowledgement.hpp"
#include "delivery/rules/dynamic_routing.hpp"
#include "delivery/rules/order.hpp"
#include "delivery/simulation/histories.hpp"
#include "delivery/simulation/independence.hpp"
#include "formats/json/timelines/timeline_json.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"
#include "support/simulating.hpp"

namespace ssbroute::testing {
namespace {

using namespace delivery;

// What happens next is picked by these numbers, one after the other; a shorter script is a simpler run.
using Script = std::vector<std::uint8_t>;

Script script() { return *rc::gen::container<Script>(rc::gen::arbitrary<std::uint8_t>()); }

template <typename Answer>
void record_reading(Answer answer) {
    auto const& reading = entry(reading_of<Answer>);
    current_run().add_event("the reading is " + words(reading.id) + '=' +
                            words(reading.answers[static_cast<std::size_t>(answer)]));
}

PROPERTY(AtMostOneRequestForAServiceIsPending, "DYNAMIC-1, fruitless-request", at_least(40)) {
    std::array<ServiceName, 2> const services = {ServiceName("A"), ServiceName("a")};
    auto const reading = *rc::gen::element(FruitlessRequest::after_time_out, FruitlessRequest::at_once);
    record_reading(reading);
    RouteRequests requests;
    std::map<std::string, int> open;
    for (auto const step : script()) {
        auto const& service = services[step % 2U];
        auto const occasion = step % 3U == 0 ? Occasion::request_ended : Occasion::due;
        if (step % 5U == 0) {
            current_run().add_event("the request for " + service.text() + " ends");
            bool const ended = requests.end(service);
            REQUIRE_EQ(ended, open[service.text()] == 1);
            open[service.text()] = 0;
        } else {
            bool const is_postponed =
                occasion == Occasion::request_ended && reading == FruitlessRequest::after_time_out;
            current_run().add_event("a route to " + service.text() + " is needed after " +
                                    (occasion == Occasion::due ? "a timeout" : "a request"));
            bool const asks = requests.ask(service, occasion, reading) == Asking::asks;
            REQUIRE_EQ(asks, open[service.text()] == 0 && !is_postponed);
            open[service.text()] += asks ? 1 : 0;
            interest.when(asks);
        }
        REQUIRE_LE(open[service.text()], 1);
        REQUIRE_EQ(requests.is_pending(service), open[service.text()] == 1);
    }
}

PROPERTY(AMessageIsDeliveredOnceAsSoonAsAllEarlierOnesHaveArrived, "ORDER-1", at_least(60)) {
    ReceivedMessages received;
    std::set<std::uint64_t> arrived;
    std::vector<std::uint64_t> delivered;
    for (auto const step : script()) {
        std::uint64_t const number = step % 6U;
        current_run().add_event("message " + words(number) + " arrives");
        auto const result = received.receive(number);
        REQUIRE_EQ(result == Received::again, !arrived.insert(number).second);
        if (result == Received::delivered) delivered.push_back(number);
        while (received.deliver_next()) delivered.push_back(received.next() - 1);
        interest.when(result == Received::held);

        std::vector<std::uint64_t> expected;
        while (arrived.contains(expected.size())) expected.push_back(expected.size());
        REQUIRE_EQ(delivered, expected);
    }
}

std::string effect_text(Acknowledged effect) {
    constexpr std::array effects = {"pins the conversation", "counts", "is refused", "is ignored"};
    return effects[static_cast<std::size_t>(effect)];
}

PROPERTY(MessagesCarryTheIdentifierFromTheFirstAcknowledgement, "ACK-1, second-acknowledgement",
         at_least(60)) {
    std::array<std::optional<BrokerIdentifier>, 3> const identifiers = {
        std::nullopt, BrokerIdentifier(guid_of_one), BrokerIdentifier(guid_of_two)};
    auto const specified = *rc::gen::elementOf(identifiers);
    auto const reading = *rc::gen::element(SecondAcknowledgement::refused, SecondAcknowledgement::ignored);
    record_reading(reading);
    current_run().add_event("the dialog begins with identifier " + words(specified));
    ConversationIdentifier conversation(specified);
    REQUIRE_EQ(conversation.carried(), specified);
    std::optional<BrokerIdentifier> first;
    for (auto const step : script()) {
        auto const& target = identifiers[step % 3U];
        auto expected = target && !first ? Acknowledged::pins : Acknowledged::counts;
        if (first && target && target->text() != first->text()) {
            interest.when(true);
            expected =
                reading == SecondAcknowledgement::refused ? Acknowledged::refuses : Acknowledged::ignores;
        }
        current_run().add_event("an acknowledgement arrives with identifier " + words(target));
        REQUIRE_EQ(effect_text(conversation.acknowledge(target, reading)), effect_text(expected));
        if (!first) first = target;
        REQUIRE_EQ(conversation.carried(), first ? first : specified);
    }
}

// ---- small networks

Timeline network(ShrinkingDice& dice, NetworkFocus focus) { return built(any_network(dice, focus)); }

// A message that is tried again and again, each time on one of two routes, has more histories than are
// listed.
Bounds const few{5'000, 300};

NetworkFocus any_focus(Dice& dice) { return static_cast<NetworkFocus>(dice.below(5)); }

PROPERTY(ADelayedMessageIsMatchedAgainAfterEachTimeout, "DELAY-1", at_least(40)) {
    auto dice = any_dice();
    auto parts = draw_network(dice, NetworkFocus::one_target);
    auto const timeout = parts.parameters.match_again_after = seconds_up_to(dice, 90);
    // The route is missing at the sender, or at the instance where the message arrives.
    bool const is_at_sender = dice.percent(50);
    auto const table = is_at_sender ? Endpoint{at_a, "Shop"} : Endpoint{at_b, "msdb"};
    set_routes(parts, table, {});
    auto const start = parts.start;
    auto const missing_for = seconds_up_to(dice, 200);
    parts.events = {{start, SendMessage{"m"}},
                    {start.after_seconds(missing_for),
                     RouteCreated{table, catch_all_route(is_at_sender ? address_of_b : "LOCAL")}},
                    {start.after_seconds(300), Advance{}}};
    auto const history = drawn_from(built(parts), 1);

    auto const attempts = (missing_for + timeout - 1) / timeout;
    interest.when(attempts > 1);
    REQUIRE_EQ(times_of(history, "m", ObservationKind::delay), Times{start});
    REQUIRE_EQ(times_of(history, "m", ObservationKind::deliver),
               Times{start.after_seconds(attempts * timeout)});
}

PROPERTY(AnyHistoryThatIsDrawnIsPermittedAndListed, "", at_least(25)) {
    auto dice = any_dice();
    auto const timeline = network(dice, any_focus(dice));
    auto const history = drawn_from(timeline, dice.below(1000));
    REQUIRE_EQ(verdict_on(timeline, history), "permitted");
    auto const all = all_histories(timeline, {}, few);
    if (all.end != Histories::End::complete) return;
    interest.when(all.histories.size() > 1);
    RC_ASSERT(std::find(all.histories.begin(), all.histories.end(), history) != all.histories.end());
}

// Whether a message got a step further; what is asked, and that it still waits, need not always be told.
bool goes_on(Observation const& one) {
    return one.kind == ObservationKind::send || one.kind == ObservationKind::forward ||
           one.kind == ObservationKind::deliver || one.kind == ObservationKind::pin;
}

// What is on its way to an instance that goes down may be lost.
bool loses_messages(Timeline const& timeline) {
    return std::any_of(timeline.events().begin(), timeline.events().end(), [](Event const& event) {
        return std::holds_alternative<InstanceReach>(event.kind) ||
               std::holds_alternative<LinkReach>(event.kind) ||
               std::holds_alternative<RoleChanged>(event.kind);
    });
}

// An acknowledgement need not leave if that of another message leaves within the tolerance, and covers it.
bool may_be_covered(Observation const& step, History const& history) {
    auto const leaves = [](Observation const& one) {
        return one.part == Part::acknowledgement && one.kind == ObservationKind::send;
    };
    return leaves(step) && std::any_of(history.begin(), history.end(), [&](Observation const& other) {
               return leaves(other) && other.instance == step.instance && other.message != step.message &&
                      step.at <= other.at && other.at <= step.at.after_seconds(1);
           });
}

// A target that only holds messages need not reply, and a reply within one instance can have a single step.
bool may_be_optional_reply(Observation const& step, History const& history) {
    return std::count_if(history.begin(), history.end(),
                         [&](Observation const& one) { return one.message == step.message; }) == 1 &&
           std::any_of(history.begin(), history.end(), [&](Observation const& one) {
               return one.kind == ObservationKind::hold && one.at <= step.at;
           });
}

bool is_too_short(Timeline const& timeline, History const& history) {
    delivery::Judge checker(timeline, {});
    for (auto const& step : history) checker.accept_step(step);
    auto const coverage = checker.coverage();
    return coverage && coverage->early_end;
}

PROPERTY(AHistoryWithAStepMissingIsNotPermitted, "ACK-1, FORWARD-2, ORDER-1", at_least(15)) {
    auto dice = any_dice();
    auto const timeline = network(dice, any_focus(dice));
    if (loses_messages(timeline)) return;
    auto history = drawn_from(timeline, 1);
    std::vector<std::size_t> steps;
    // One acknowledgement may answer both an arrival and an event.
    auto const may_be_merged = [&](Observation const& one) {
        return one.part == Part::acknowledgement && timeline.is_acknowledged_by_event(one.message);
    };
    for (std::size_t i = 0; i < history.size(); ++i)
        if (goes_on(history[i]) && !may_be_merged(history[i]) && !may_be_covered(history[i], history) &&
            !may_be_optional_reply(history[i], history))
            steps.push_back(i);
    if (steps.empty()) return;
    interest.when(true);
    auto const missing = history.begin() + static_cast<std::ptrdiff_t>(steps[dice.below(steps.size())]);
    // An acknowledgement and the delivery of a held message have 90 seconds, and the tolerance.
    bool const may_be_pending =
        (missing->part == Part::acknowledgement || missing->kind == ObservationKind::deliver) &&
        timeline.end() < missing->at.after_seconds(91);
    history.erase(missing);
    if (may_be_pending && is_too_short(timeline, history)) return;
    REQUIRE_NE(verdict_on(timeline, history), "permitted");
}

PROPERTY(WhatIsIndependentMayBeToldInAnyOrder, "", at_least(20)) {
    auto dice = any_dice();
    auto const timeline = network(dice, any_focus(dice));
    auto history = drawn_from(timeline, 1);
    // One conversation behind the other, as long as the clocks allow it.
    std::map<std::string, std::size_t> conversations;
    for (auto const& event : timeline.events())
        if (auto const* send = std::get_if<SendMessage>(&event.kind))
            conversations[send->message] = send->conversation;
    if (independent_conversations(timeline).size() < 2) return;
    auto const before = history;
    std::stable_sort(history.begin(), history.end(), [&](Observation const& a, Observation const& b) {
        return conversations.at(a.message) < conversations.at(b.message);
    });
    interest.when(history != before);
    REQUIRE_EQ(verdict_on(timeline, history), "permitted");
}

PROPERTY(LogsJoinedInAnyOrderOfInstancesArePermitted, "", at_least(40)) {
    auto dice = any_dice();
    auto parts = draw_timeline(dice).parts();
    // A resend within the tolerance makes the order ambiguous.
    if (dice.percent(50)) parts.parameters.resend_after = {1, 64};
    auto const timeline = built(std::move(parts));
    auto const history = drawn_from(timeline, dice.below(1000));
    History logs;
    for (auto rest = timeline.instances(); !rest.empty();) {
        auto const next = rest.begin() + static_cast<std::ptrdiff_t>(dice.below(rest.size()));
        std::copy_if(history.begin(), history.end(), std::back_inserter(logs),
                     [&](Observation const& one) { return one.instance == next->name; });
        rest.erase(next);
    }
    interest.when(logs != history);
    REQUIRE_EQ(merged_verdict_on(timeline, logs), "permitted");
}

PROPERTY(TheApplicationGetsEachMessageOnceAndInOrder, "ORDER-1", at_least(30)) {
    auto dice = any_dice();
    auto parts = any_network(dice, any_focus(dice));
    parts.parameters.resend_after = {5, 20};
    auto const timeline = built(std::move(parts));
    std::map<std::string, std::pair<std::size_t, std::size_t>> sent;  // conversation and place
    for (std::size_t i = 0; i < timeline.events().size(); ++i)
        if (auto const* send = std::get_if<SendMessage>(&timeline.events()[i].kind))
            sent[send->message] = {send->conversation, i};
    std::map<std::pair<std::size_t, DatabaseNumber>, std::size_t> last;
    for (auto const& one : drawn_from(timeline, dice.below(1000))) {
        if (one.kind != ObservationKind::deliver || one.part != Part::message) continue;
        auto const [conversation, place] = sent.at(one.message);
        auto const instance = one.instance == "a" ? at_a : one.instance == "b" ? at_b : at_c;
        auto const database = timeline.after(0).database({instance, one.object}).value();
        auto const [latest, is_first] = last.emplace(std::pair(conversation, database), place);
        interest.when(!is_first);
        if (!is_first) REQUIRE_GT(place, latest->second);
        latest->second = place;
    }
}

PROPERTY(OnceTheLinkIsUpEveryMessageOfEachSideHasBeenDeliveredInOrder, "ORDER-1", at_least(25)) {
    auto dice = any_dice();
    auto parts = draw_network(dice, NetworkFocus::one_target);
    parts.parameters.resend_after = {5, 20};
    auto at = parts.start;
    parts.events = {{at, SendMessage{"first"}}};
    std::map<std::string, std::vector<std::string>> sent = {{"b", {"first"}}};  // by receiving instance
    for (int i = 0; i < 4; ++i) {
        at = at.after_seconds(seconds_up_to(dice, 3));
        auto const side = dice.percent(50) ? SentBy::target : SentBy::initiator;
        auto const message = "m" + std::to_string(i);
        LinkReach const link{at_a, at_b, dice.percent(50) ? Reach::down : Reach::up};
        if (dice.keeps()) parts.events.push_back({at, link});
        if (!dice.keeps()) continue;
        parts.events.push_back({at, SendMessage{message, 0, side}});
        sent[side == SentBy::target ? "a" : "b"].push_back(message);
    }
    parts.events.push_back({at, LinkReach{at_a, at_b, Reach::up}});
    parts.events.push_back({at.after_seconds(30), Advance{}});

    std::map<std::string, std::vector<std::string>> delivered;
    for (auto const& one : drawn_from(built(parts), 1)) {
        interest.when(one.kind == ObservationKind::hold);
        if (one.kind == ObservationKind::deliver) delivered[one.instance].push_back(one.message);
    }
    REQUIRE_EQ(delivered, sent);
}

PROPERTY(ATimelineIsPrintedAndReadAgainAsTheSame, "", at_least(90)) {
    auto dice = any_dice();
    auto const timeline = network(dice, any_focus(dice));
    auto const history = drawn_from(timeline, 1);
    auto const printed = formats::to_line(formats::write_timeline(timeline));
    auto const again = formats::parse_json(printed).and_then(formats::read_timeline);
    RC_ASSERT(again.has_value());
    REQUIRE_EQ(formats::to_line(formats::write_timeline(*again)), printed);
    interest.when(!history.empty());
    RC_ASSERT(drawn_from(*again, 1) == history);
}

PROPERTY(AMessageInALoopIsForwardedUpToTheLimitAndThenDiscarded, "LOOP-2, FORWARD-2", at_least(90)) {
    auto dice = any_dice();
    auto parts = forwarding_loop(dice);
    auto const limit = parts.parameters.forward_limit = static_cast<std::uint32_t>(1 + dice.below(6));
    parts.events = {{parts.start, SendMessage{"m"}}};
    auto const history = drawn_from(built(parts), 1);
    interest.when(true);
    REQUIRE_EQ(times_of(history, "m", ObservationKind::forward).size(), limit);
    REQUIRE_EQ(entry(history.back().kind).word, "discard");
    REQUIRE_EQ(history.back().object, "forward count");
}

PROPERTY(AForwardedMessageEnds, "LOOP-2, FORWARD-2", at_least(50)) {
    auto dice = any_dice();
    auto const timeline = network(dice, NetworkFocus::forwarding);
    std::map<std::pair<std::string, Part>, std::uint32_t> forwards;
    for (auto const& one : drawn_from(timeline, 1)) {
        if (one.kind != ObservationKind::forward) continue;
        // Nothing is sent again here, but the same message may be acknowledged twice.
        auto const limit = timeline.parameters().forward_limit * (one.part == Part::message ? 1U : 2U);
        REQUIRE_LE(++forwards[std::pair(one.message, one.part)], limit);
        interest.when(true);
    }
}

PROPERTY(AForwarderDiscardsAMessageThatHasExceededItsLifetime, "LOOP-2", at_least(30)) {
    auto dice = any_dice();
    auto parts = forwarding_loop(dice);
    // The message waits at b until its retry. The lifetime ends shortly before that, or shortly after.
    auto const retry = parts.parameters.match_again_after;
    bool const is_exceeded = dice.percent(50);
    parts.conversations.front().lifetime = retry + (is_exceeded ? -1 : 1) * seconds_up_to(dice, 3);
    auto const start = parts.start;
    parts.events = {{start, LinkReach{at_b, at_c, Reach::down}},
                    {start, SendMessage{"m"}},
                    {start.after_seconds(1), LinkReach{at_b, at_c, Reach::up}},
                    {start.after_seconds(2 * retry), Advance{}}};
    auto const history = drawn_from(built(parts), 1);
    interest.when(is_exceeded);
    REQUIRE_EQ(times_of(history, "m", ObservationKind::forward).empty(), is_exceeded);
    REQUIRE_EQ(times_of(history, "m", ObservationKind::discard), Times{start.after_seconds(retry)});
}

PROPERTY(AfterTheFirstAcknowledgementMessagesReachItsTargetOrNone, "ACK-1", at_least(40)) {
    auto dice = any_dice();
    auto const timeline = network(dice, NetworkFocus::two_targets);
    std::map<std::string, std::size_t> conversations;
    for (auto const& event : timeline.events())
        if (auto const* send = std::get_if<SendMessage>(&event.kind))
            conversations[send->message] = send->conversation;
    std::array<std::optional<std::string>, 2> pinned;
    std::set<std::string> sent_before;
    for (auto const& one : drawn_from(timeline, 1)) {
        auto& pin = pinned[conversations.at(one.message)];
        if (!pin) sent_before.insert(one.message);
        if (one.kind == ObservationKind::pin) pin = one.object;
        if (pin && one.kind == ObservationKind::send && one.part == Part::message)
            REQUIRE_EQ(one.object, *pin == guid_of_one ? address_of_b : address_of_c);
        if (one.kind != ObservationKind::deliver || sent_before.contains(one.message)) continue;
        interest.when(true);
        REQUIRE_EQ(one.instance, *pin == guid_of_one ? "b" : "c");
    }
}

// ---- mirrored networks

// Whether an observation says that the address takes messages, or that it does not; nothing: it says neither.
std::optional<bool> claim_in(Observation const& one) {
    switch (one.kind) {
        case ObservationKind::claims:
        case ObservationKind::send: return true;
        case ObservationKind::denies:
        case ObservationKind::no_answer:
        case ObservationKind::unreachable: return false;
        default: return std::nullopt;
    }
}

PROPERTY(NoMessageGoesToAPartnerThatHasNotClaimed, "MIRROR-2, MIRROR-3, MIRROR-4, MIRROR-5", at_least(60)) {
    auto dice = any_dice();
    auto const timeline = network(dice, NetworkFocus::mirroring);
    std::map<std::string, bool> claims;
    for (auto const& one : drawn_from(timeline, dice.below(1000))) {
        if (one.instance != "a" || one.part != Part::message) continue;
        bool const is_sent = one.kind == ObservationKind::send;
        interest.when(is_sent);
        // Both addresses have been queried before the first message leaves.
        if (is_sent) {
            REQUIRE_EQ(claims.size(), 2U);
            RC_ASSERT(claims[one.object]);
        }
        if (auto const says = claim_in(one)) claims[one.object] = *says;
    }
}

// Appends events that bring everything up and make b or c the principal, followed by a quiet hour.
TimelineParts settled(TimelineParts parts, InstanceNumber principal) {
    auto const at = parts.events.empty() ? parts.start : parts.events.back().at;
    for (auto const number : {at_b, at_c}) {
        parts.events.push_back({at, LinkReach{at_a, number, Reach::up}});
        parts.events.push_back({at, InstanceReach{number, Reach::up}});
        auto const role = number == principal ? MirrorRole::principal : MirrorRole::mirror;
        parts.events.push_back({at, RoleChanged{number, role}});
    }
    parts.events.push_back({at.after_seconds(3600), Advance{}});
    return parts;
}

PROPERTY(WhenAPrincipalIsThereInTheEndEveryMessageIsSentInTheEnd, "MIRROR-4, MIRROR-6", at_least(40)) {
    auto dice = any_dice();
    auto parts = any_network(dice, NetworkFocus::mirroring);
    auto const timeline = built(settled(std::move(parts), dice.below(2) == 0 ? at_b : at_c));
    auto const history = drawn_from(timeline, dice.below(1000));
    for (auto const& event : timeline.events()) {
        auto const* send = std::get_if<SendMessage>(&event.kind);
        if (send == nullptr) continue;
        auto const times_sent = times_of(history, send->message, ObservationKind::send);
        REQUIRE_NE(times_sent, Times());
        // It had to wait.
        interest.when(event.at < times_sent.front());
    }
}

// ---- requests for routes

PROPERTY(ARequestIsMadeAgainOnlyWhenTheLastOneHasEnded, "DYNAMIC-1", at_least(30)) {
    auto dice = any_dice();
    auto const timeline = network(dice, NetworkFocus::requests);
    std::optional<UtcTime> last;
    for (auto const& one : drawn_from(timeline, 1)) {
        if (one.kind != ObservationKind::request_route) continue;
        auto const& events = timeline.events();
        bool const has_ended = std::any_of(events.begin(), events.end(), [&](Event const& event) {
            return std::holds_alternative<RequestEnded>(event.kind) && last && *last <= event.at &&
                   event.at <= one.at;
        });
        interest.when(last.has_value());
        if (last) RC_ASSERT(has_ended);
        last = one.at;
    }
}

PROPERTY(WaitingMessagesShareOneRequestAndAreMatchedAgainWhenItEnds, "DYNAMIC-1", at_least(90)) {
    auto dice = any_dice();
    auto parts = draw_network(dice, NetworkFocus::requests);
    auto const service = parts.conversations.front().to_service_name;
    auto route = catch_all_route(address_of_b);
    route.remote_service_name = service;
    auto const start = parts.start;
    auto const end = start.after_seconds(seconds_up_to(dice, 200));
    parts.events = {{start, SendMessage{"m1", 0}},
                    {start, SendMessage{"m2", 1}},
                    {end, RouteCreated{{at_a, "Shop"}, route}},
                    {end, RequestEnded{at_a, service}},
                    {end.after_seconds(100), Advance{}}};
    auto const history = drawn_from(built(parts), 1);
    interest.when(true);
    REQUIRE_EQ(times_of(history, "m1", ObservationKind::request_route), Times{start});
    REQUIRE_EQ(times_of(history, "m2", ObservationKind::request_route), Times());
    for (auto const* message : {"m1", "m2"})
        REQUIRE_EQ(times_of(history, message, ObservationKind::deliver), Times{end});
    // They are matched in the order in which they started waiting.
    auto const first_sent = std::find_if(history.begin(), history.end(), goes_on);
    REQUIRE_EQ(first_sent->message, "m1");
}

}  // namespace
}  // namespace ssbroute::testing
