// Prints every step that the state machines take on all sequences of events up to a length, for
// spec/model/check_machines.py, which holds them to the Promela models: machine-steps
// mirroring|dynamic-routing|acknowledgement|order|forwarding LENGTH
#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <fmt/format.h>
#include <iostream>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "delivery/rules/acknowledgement.hpp"
#include "delivery/rules/dynamic_routing.hpp"
#include "delivery/rules/forwarding_count.hpp"
#include "delivery/rules/mirroring.hpp"
#include "delivery/rules/order.hpp"

namespace {

using namespace ssbroute::delivery;
using ssbroute::BrokerIdentifier;
using ssbroute::ServiceName;

using Steps = std::set<std::string>;

// The state as mirroring.pml represents it: a phase, and answers only while no principal is known.
std::string text_of(Mirroring const& pair) {
    auto const number = [](auto value) { return static_cast<int>(value); };
    if (!pair.principal())
        return fmt::format("0{}{}000", number(pair.heard(Side::address)),
                           number(pair.heard(Side::mirror_address)));
    auto const route = pair.facts();
    int const without_principal = mirror_6(route) ? 3 : 2;
    return fmt::format("{}00{}{:d}{}", mirror_3(route) ? 1 : without_principal, number(*pair.principal()),
                       route.has_delivered, number(pair.next().value_or(Side::address)));
}

// What may happen to a sender that does what it is permitted.
std::vector<MirrorEvent> events_after(MirrorAction const& action) {
    using Kind = MirrorEventKind;
    auto const best = action.kind == MirrorActionKind::ask ? Kind::claims : Kind::delivered;
    return {{best, action.side}, {Kind::denies, action.side}, {Kind::unreachable, action.side}};
}

void step_on(Mirroring const& pair, int left, Steps& steps) {
    if (left == 0) return;
    for (auto const& action : pair.permitted({})) {
        for (auto const event : events_after(action)) {
            auto next = pair;
            next.happens(event, {});
            steps.insert(fmt::format("step {} {}{} {}", text_of(pair), static_cast<int>(event.kind),
                                     static_cast<int>(event.side), text_of(next)));
            step_on(next, left - 1, steps);
        }
    }
}

// Two conversations that need a route to one service.
struct Waiting {
    enum Standing { idle, delayed, routed };
    std::array<Standing, 2> conversations{};
    RouteRequests requests = {};
    bool route = false;

    inline static ServiceName const service = ServiceName("OrderParts");

    void match(std::size_t which, Occasion occasion) {
        conversations[which] = route ? routed : delayed;
        if (!route) requests.ask(service, occasion, FruitlessRequest::after_time_out);
    }

    void end() {
        requests.end(service);
        for (std::size_t which = 0; which < conversations.size(); ++which)
            if (conversations[which] == delayed) match(which, Occasion::request_ended);
    }

    [[nodiscard]] std::string text() const {
        return fmt::format("{}{}{}{}", static_cast<int>(conversations[0]), static_cast<int>(conversations[1]),
                           requests.pending().size(), static_cast<int>(route));
    }
};

void step_on(Waiting const& waiting, int left, Steps& steps) {
    if (left == 0) return;
    auto const go_on = [&](std::string const& word, auto change) {
        auto next = waiting;
        change(next);
        steps.insert(fmt::format("step {} {} {}", waiting.text(), word, next.text()));
        step_on(next, left - 1, steps);
    };
    for (std::size_t which = 0; which < waiting.conversations.size(); ++which)
        if (waiting.conversations[which] != Waiting::routed)
            go_on(fmt::format("match-{}", which), [&](Waiting& next) { next.match(which, Occasion::due); });
    if (!waiting.route) go_on("route", [](Waiting& next) { next.route = true; });
    if (!waiting.requests.pending().empty()) go_on("end", [](Waiting& next) { next.end(); });
}

// A conversation of which a message may get to any of two targets, until it carries an identifier.
struct Begun {
    using Identifier = std::optional<BrokerIdentifier>;

    PickedIdentifier picked;
    SecondAcknowledgement second;
    // By BEGIN DIALOG: then a message gets to the target that has it, and to no other.
    Identifier given;
    ConversationIdentifier identifier = ConversationIdentifier(given);

    // An identifier is told by its place here, none by what follows.
    inline static std::array<BrokerIdentifier, 2> const targets = {
        BrokerIdentifier("5fb8d92b-ed69-4c80-afbb-2aa6a7d3cb2d"),
        BrokerIdentifier("81b1d3d0-288e-4d2c-b1d3-456cbb944b4f")};

    [[nodiscard]] static std::vector<Begun> all() {
        std::vector<Begun> all;
        for (auto const picked : {PickedIdentifier::anew, PickedIdentifier::kept})
            for (auto const second : {SecondAcknowledgement::ignored, SecondAcknowledgement::refused})
                for (auto const& given : {Identifier(), Identifier(targets[0]), Identifier(targets[1])})
                    all.push_back({picked, second, given});
        return all;
    }

    [[nodiscard]] std::string answers() const {
        return fmt::format("{:d}{:d}", picked == PickedIdentifier::kept,
                           second == SecondAcknowledgement::refused);
    }

    [[nodiscard]] std::string text() const {
        auto const number = [](Identifier const& one) {
            return std::find(targets.begin(), targets.end(), one) - targets.begin();
        };
        return fmt::format("{}{}", number(identifier.carried()), number(identifier.pinned()));
    }
};

std::string_view word_of(Acknowledged effect) {
    switch (effect) {
        case Acknowledged::pins: return "pins";
        case Acknowledged::counts: return "counts";
        case Acknowledged::refuses: return "refuses";
        case Acknowledged::ignores: return "ignores";
    }
    return {};
}

void step_on(Begun const& begun, int left, Steps& steps) {
    if (left == 0) return;
    auto const go_on = [&](std::string const& event, auto change) {
        auto next = begun;
        std::string_view const effect = change(next);
        steps.insert(
            fmt::format("step {} {} {} {} {}", begun.answers(), begun.text(), event, next.text(), effect));
        step_on(next, left - 1, steps);
    };
    for (std::size_t which = 0; which < Begun::targets.size(); ++which) {
        auto const& target = Begun::targets[which];
        if (!begun.given || begun.given == target)
            go_on(fmt::format("acknowledged-{}", which),
                  [&](Begun& next) { return word_of(next.identifier.acknowledge(target, next.second)); });
        if (!begun.identifier.carried())
            go_on(fmt::format("picked-{}", which), [&](Begun& next) {
                if (next.picked == PickedIdentifier::kept) next.identifier.keep_picked(target);
                return std::string_view();
            });
    }
}

std::string text_of(ReceivedMessages const& received) {
    auto text = std::to_string(received.next());
    for (std::uint64_t const number : {0U, 1U, 2U}) text += received.others().contains(number) ? "1" : "0";
    return text;
}

std::string_view word_of(Received effect) {
    switch (effect) {
        case Received::delivered: return "delivered";
        case Received::held: return "held";
        case Received::again: return "again";
    }
    return {};
}

// Three messages, in any order and as often as they like.
void step_on(ReceivedMessages const& received, int left, Steps& steps) {
    if (left == 0) return;
    for (std::uint64_t const number : {0U, 1U, 2U}) {
        auto next = received;
        auto const effect = next.receive(number);
        while (next.deliver_next()) {
        }
        steps.insert(fmt::format("step {} arrive-{} {} {}", text_of(received), number, text_of(next),
                                 word_of(effect)));
        step_on(next, left - 1, steps);
    }
}

// A message in a routing loop, with the limit and the lifetime of forwarding.pml.
struct Looping {
    static constexpr std::uint32_t limit = 3;
    static constexpr int lifetime = 2;

    ForwardLimit reading = ForwardLimit::discards;
    bool has_lifetime = false;
    int age = 0;
    ForwardingCount count = 0;

    // Returns nothing if the message is discarded for its lifetime.
    std::optional<PassingOn> forward() {
        auto const at = [](int seconds) { return ssbroute::UtcTime::from_unix_seconds(seconds); };
        auto const lives_until = has_lifetime ? std::optional(at(lifetime)) : std::nullopt;
        if (is_past_lifetime(at(age), lives_until)) return std::nullopt;
        return loop_2(count, {.forward_limit = limit}, reading);
    }
};

std::string_view word_of(std::optional<PassingOn> effect) {
    if (!effect) return "lifetime";
    switch (*effect) {
        case PassingOn::passed_on: return "forwarded";
        case PassingOn::discarded_for_its_count: return "limit";
        case PassingOn::goes_round: return "loops";
    }
    return {};
}

void step_on(Looping const& message, int left, Steps& steps) {
    if (left == 0) return;
    if (message.age <= Looping::lifetime) {
        auto older = message;
        ++older.age;
        step_on(older, left - 1, steps);
    }
    auto next = message;
    auto const effect = next.forward();
    steps.insert(fmt::format("step {:d}{:d}{}{} {} {}", message.reading == ForwardLimit::discards,
                             message.has_lifetime, message.age, message.count, next.count, word_of(effect)));
    if (effect == PassingOn::passed_on || effect == PassingOn::goes_round) step_on(next, left - 1, steps);
}

void step_on_loops(int length, Steps& steps) {
    for (auto const reading : {ForwardLimit::discards, ForwardLimit::only_lifetime})
        for (bool const has_lifetime : {false, true}) step_on(Looping{reading, has_lifetime}, length, steps);
}

}  // namespace

int main(int argc, char** argv) {
    std::string const machine = argc == 3 ? argv[1] : "";
    int const length = argc == 3 ? std::atoi(argv[2]) : 0;
    Steps steps;
    if (machine == "mirroring")
        step_on(Mirroring(), length, steps);
    else if (machine == "dynamic-routing")
        step_on(Waiting(), length, steps);
    else if (machine == "acknowledgement")
        for (auto const& begun : Begun::all()) step_on(begun, length, steps);
    else if (machine == "order")
        step_on(ReceivedMessages(), length, steps);
    else if (machine == "forwarding")
        step_on_loops(length, steps);
    else
        return 2;
    for (auto const& step : steps) std::cout << step << "\n";
    return 0;
}
