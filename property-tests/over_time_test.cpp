// "Over time": state machines driven by chance, and small networks.
#include <algorithm>
#include <array>
#include <gtest/gtest.h>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "conformance/generation/timelines/networks.hpp"
#include "delivery/judge/judge.hpp"
#include "delivery/rules/acknowledgement.hpp"
#include "delivery/rules/dynamic_routing.hpp"
#include "delivery/rules/forwarding_count.hpp"
#include "delivery/rules/order.hpp"
#include "delivery/rules/rule_over_time.hpp"
#include "delivery/simulation/histories.hpp"
#include "delivery/simulation/independence.hpp"
#include "formats/json/timelines/timeline_json.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"

namespace ssbroute::testing {
namespace {

using namespace delivery;

// What happens next is picked by these numbers, one after the other; a shorter script is a simpler run.
using Script = std::vector<std::uint8_t>;

Script script() { return *rc::gen::container<Script>(rc::gen::arbitrary<std::uint8_t>()); }

PROPERTY(AtMostOneRequestForAServiceIsPending, "DYNAMIC-1, fruitless-request", at_least(40)) {
    std::array<ServiceName, 2> const services = {ServiceName("A"), ServiceName("B")};
    auto const reading = *rc::gen::element(FruitlessRequest::after_time_out, FruitlessRequest::at_once);
    RouteRequests requests;
    std::map<ServiceName, int> open;
    for (auto const step : script()) {
        auto const& service = services[step % 2U];
        auto const occasion = step % 3U == 0 ? Occasion::request_ended : Occasion::due;
        if (step % 5U == 0) {
            bool const ended = requests.end(service);
            RC_ASSERT(ended == (open[service] == 1));
            open[service] = 0;
        } else {
            bool const is_postponed =
                occasion == Occasion::request_ended && reading == FruitlessRequest::after_time_out;
            bool const asks = requests.ask(service, occasion, reading) == Asking::asks;
            RC_ASSERT(asks == (open[service] == 0 && !is_postponed));
            open[service] += asks ? 1 : 0;
            interest.when(asks);
        }
        RC_ASSERT(open[service] <= 1);
        RC_ASSERT(requests.is_pending(service) == (open[service] == 1));
    }
}

PROPERTY(AMessageIsDeliveredOnceAsSoonAsAllEarlierOnesHaveArrived, "ORDER-1", at_least(60)) {
    ReceivedMessages received;
    std::set<std::uint64_t> arrived;
    std::vector<std::uint64_t> delivered;
    for (auto const step : script()) {
        std::uint64_t const number = step % 6U;
        auto const result = received.receive(number);
        RC_ASSERT((result == Received::again) == !arrived.insert(number).second);
        if (result == Received::delivered) delivered.push_back(number);
        while (received.deliver_next()) delivered.push_back(received.next() - 1);
        interest.when(result == Received::held);

        std::vector<std::uint64_t> expected;
        while (arrived.contains(expected.size())) expected.push_back(expected.size());
        RC_ASSERT(delivered == expected);
    }
}

PROPERTY(MessagesCarryTheIdentifierFromTheFirstAcknowledgement, "ACK-1", at_least(60)) {
    std::array<std::optional<BrokerIdentifier>, 3> const identifiers = {
        std::nullopt, BrokerIdentifier(guid_of_one), BrokerIdentifier(guid_of_two)};
    auto const specified = *rc::gen::elementOf(identifiers);
    auto const reading = *rc::gen::element(SecondAcknowledgement::refused, SecondAcknowledgement::ignored);
    ConversationIdentifier conversation(specified);
    RC_ASSERT(conversation.carried() == specified);
    std::optional<BrokerIdentifier> first;
    for (auto const step : script()) {
        auto const& target = identifiers[step % 3U];
        interest.when(first && target && target != first);
        conversation.acknowledge(target, reading);
        if (!first) first = target;
        RC_ASSERT(conversation.carried() == (first ? first : specified));
    }
}

// ---- small networks

Timeline built(TimelineParts parts) { return Timeline::create(std::move(parts)).value(); }

Timeline network(Dice& dice, NetworkFocus focus = NetworkFocus::anything) {
    return built(draw_network(dice, focus));
}

// A message that is tried again and again, each time on one of two routes, has more histories than are
// listed.
constexpr Bounds few{5'000, 300};

NetworkFocus any_focus(Dice& dice) { return static_cast<NetworkFocus>(dice.below(5)); }

History drawn_from(Timeline const& timeline, std::uint64_t seed) {
    History history;
    sample(timeline, seed, {}, [&](Observation const& one) { history.push_back(one); });
    return history;
}

using Times = std::vector<UtcTime>;

// When a message, as opposed to its acknowledgement, took steps of this kind.
Times times_of(History const& history, std::string const& message, ObservationKind kind) {
    Times times;
    for (auto const& one : history)
        if (one.message == message && one.part == Part::message && one.kind == kind) times.push_back(one.at);
    return times;
}

Seconds seconds_up_to(Dice& dice, std::size_t most) { return 1 + static_cast<Seconds>(dice.below(most)); }

Route catch_all_route(std::string const& address) { return {.name = "New", .address = Address(address)}; }

constexpr auto address_of_b = "TCP://b.example:4022";
constexpr auto address_of_c = "TCP://c.example:4022";

PROPERTY(ADelayedMessageIsMatchedAgainAfterEachTimeout, "DELAY-1", at_least(40)) {
    SeededDice dice(*seeds());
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
    RC_ASSERT(times_of(history, "m", ObservationKind::delay) == Times{start});
    RC_ASSERT(times_of(history, "m", ObservationKind::deliver) ==
              Times{start.after_seconds(attempts * timeout)});
}

PROPERTY(AnyHistoryThatIsDrawnIsPermittedAndListed, "", at_least(25)) {
    SeededDice dice(*seeds());
    auto const timeline = network(dice, any_focus(dice));
    auto const history = drawn_from(timeline, dice.below(1000));
    RC_ASSERT(check(timeline, {}, history).verdict == Check::Verdict::permitted);
    auto const all = explore(timeline, {}, few);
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

PROPERTY(AHistoryWithAStepMissingIsNotPermitted, "FORWARD-2, ACK-1, ORDER-1", at_least(15)) {
    SeededDice dice(*seeds());
    auto const timeline = network(dice, any_focus(dice));
    if (loses_messages(timeline)) return;
    auto history = drawn_from(timeline, 1);
    std::vector<std::size_t> steps;
    // One acknowledgement may answer both an arrival and an event.
    auto const may_be_merged = [&](Observation const& one) {
        return one.part == Part::acknowledgement && timeline.is_acknowledged_by_event(one.message);
    };
    for (std::size_t i = 0; i < history.size(); ++i)
        if (goes_on(history[i]) && !may_be_merged(history[i]) && !may_be_covered(history[i], history))
            steps.push_back(i);
    if (steps.empty()) return;
    interest.when(true);
    history.erase(history.begin() + static_cast<std::ptrdiff_t>(steps[dice.below(steps.size())]));
    RC_ASSERT(check(timeline, {}, history).verdict != Check::Verdict::permitted);
}

PROPERTY(WhatIsIndependentMayBeToldInAnyOrder, "", at_least(20)) {
    SeededDice dice(*seeds());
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
    RC_ASSERT(check(timeline, {}, history).verdict == Check::Verdict::permitted);
}

PROPERTY(TheApplicationGetsEachMessageOnceAndInOrder, "ORDER-1", at_least(30)) {
    SeededDice dice(*seeds());
    auto parts = draw_network(dice, any_focus(dice));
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
        RC_ASSERT(is_first || latest->second < place);
        latest->second = place;
    }
}

PROPERTY(OnceTheLinkIsUpEveryMessageOfEachSideHasBeenDeliveredInOrder, "ORDER-1", at_least(25)) {
    SeededDice dice(*seeds());
    auto parts = draw_network(dice, NetworkFocus::one_target);
    parts.parameters.resend_after = {5, 20};
    auto at = parts.start;
    parts.events = {{at, SendMessage{"first"}}};
    std::map<std::string, std::vector<std::string>> sent = {{"b", {"first"}}};  // by receiving instance
    for (int i = 0; i < 4; ++i) {
        at = at.after_seconds(seconds_up_to(dice, 3));
        auto const side = dice.percent(50) ? SentBy::target : SentBy::initiator;
        auto const message = "m" + std::to_string(i);
        parts.events.push_back({at, LinkReach{at_a, at_b, dice.percent(50) ? Reach::down : Reach::up}});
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
    RC_ASSERT(delivered == sent);
}

PROPERTY(ATimelineIsPrintedAndReadAgainAsTheSame, "", at_least(90)) {
    SeededDice dice(*seeds());
    auto const timeline = network(dice, any_focus(dice));
    auto const printed = formats::to_line(formats::write_timeline(timeline));
    auto const again = formats::parse_json(printed).and_then(formats::read_timeline);
    RC_ASSERT(again.has_value());
    RC_ASSERT(formats::to_line(formats::write_timeline(*again)) == printed);
    auto const history = drawn_from(timeline, 1);
    interest.when(!history.empty());
    RC_ASSERT(drawn_from(*again, 1) == history);
}

PROPERTY(AForwardedMessageEnds, "LOOP-2, FORWARD-2", at_least(50)) {
    SeededDice dice(*seeds());
    auto const timeline = network(dice, NetworkFocus::forwarding);
    std::map<std::pair<std::string, Part>, std::uint32_t> forwards;
    for (auto const& one : drawn_from(timeline, 1)) {
        if (one.kind != ObservationKind::forward) continue;
        // Nothing is sent again here, but the same message may be acknowledged twice.
        auto const limit = timeline.parameters().forward_limit * (one.part == Part::message ? 1U : 2U);
        RC_ASSERT(++forwards[std::pair(one.message, one.part)] <= limit);
        interest.when(true);
    }
}

// Instances b and c forward every message to each other.
TimelineParts forwarding_loop(Dice& dice) {
    auto parts = draw_network(dice, NetworkFocus::forwarding);
    set_routes(parts, {at_b, "msdb"}, {catch_all_route(address_of_c)});
    set_routes(parts, {at_c, "msdb"}, {catch_all_route(address_of_b)});
    return parts;
}

PROPERTY(AMessageInALoopIsForwardedUpToTheLimitAndThenDiscarded, "LOOP-2, FORWARD-2", at_least(90)) {
    SeededDice dice(*seeds());
    auto parts = forwarding_loop(dice);
    auto const limit = parts.parameters.forward_limit = static_cast<std::uint32_t>(1 + dice.below(6));
    parts.events = {{parts.start, SendMessage{"m"}}};
    auto const history = drawn_from(built(parts), 1);
    interest.when(true);
    RC_ASSERT(times_of(history, "m", ObservationKind::forward).size() == limit);
    RC_ASSERT(history.back().kind == ObservationKind::discard);
    RC_ASSERT(history.back().object == "forward count");
}

PROPERTY(AForwarderDiscardsAMessageThatHasExceededItsLifetime, "LOOP-2", at_least(30)) {
    SeededDice dice(*seeds());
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
    RC_ASSERT(times_of(history, "m", ObservationKind::forward).empty() == is_exceeded);
    RC_ASSERT(times_of(history, "m", ObservationKind::discard) == Times{start.after_seconds(retry)});

    ForwardingCount count = 0;
    RC_ASSERT(loop_2(count, is_exceeded, parts.parameters, ForwardLimit::discards) ==
              (is_exceeded ? PassingOn::discarded_for_its_age : PassingOn::passed_on));
}

PROPERTY(AfterTheFirstAcknowledgementMessagesReachItsTargetOrNone, "ACK-1", at_least(40)) {
    SeededDice dice(*seeds());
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
            RC_ASSERT(Address(one.object) == Address(*pin == guid_of_one ? address_of_b : address_of_c));
        if (one.kind != ObservationKind::deliver || sent_before.contains(one.message)) continue;
        interest.when(true);
        RC_ASSERT(one.instance == (*pin == guid_of_one ? "b" : "c"));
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
    SeededDice dice(*seeds());
    auto const timeline = network(dice, NetworkFocus::mirroring);
    std::map<std::string, bool> claims;
    for (auto const& one : drawn_from(timeline, dice.below(1000))) {
        if (one.instance != "a" || one.part != Part::message) continue;
        bool const is_sent = one.kind == ObservationKind::send;
        interest.when(is_sent);
        // Both addresses have been queried before the first message leaves.
        RC_ASSERT(!is_sent || (claims.size() == 2 && claims[one.object]));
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
    SeededDice dice(*seeds());
    auto parts = draw_network(dice, NetworkFocus::mirroring);
    auto const timeline = built(settled(std::move(parts), dice.below(2) == 0 ? at_b : at_c));
    std::map<std::string, UtcTime> sent;
    for (auto const& one : drawn_from(timeline, dice.below(1000)))
        if (one.kind == ObservationKind::send && one.part == Part::message) sent.emplace(one.message, one.at);
    for (auto const& event : timeline.events()) {
        auto const* send = std::get_if<SendMessage>(&event.kind);
        if (send == nullptr) continue;
        RC_ASSERT(sent.contains(send->message));
        // It had to wait.
        interest.when(event.at < sent.at(send->message));
    }
}

// ---- requests for routes

PROPERTY(ARequestIsMadeAgainOnlyWhenTheLastOneHasEnded, "DYNAMIC-1", at_least(30)) {
    SeededDice dice(*seeds());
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
        RC_ASSERT(!last || has_ended);
        last = one.at;
    }
}

PROPERTY(WaitingMessagesShareOneRequestAndAreMatchedAgainWhenItEnds, "DYNAMIC-1", at_least(90)) {
    SeededDice dice(*seeds());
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
    RC_ASSERT(times_of(history, "m1", ObservationKind::request_route) == Times{start});
    RC_ASSERT(times_of(history, "m2", ObservationKind::request_route).empty());
    for (auto const* message : {"m1", "m2"})
        RC_ASSERT(times_of(history, message, ObservationKind::deliver) == Times{end});
}

TEST(Properties, CoverEveryRuleOverTime) {
    for (auto const& rule : delivery::rules_over_time) EXPECT_TRUE(has_property_about(rule.id)) << rule.id;
}

}  // namespace
}  // namespace ssbroute::testing
