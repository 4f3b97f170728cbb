// A conditional fault is a mistake that a router makes only under some condition, as when it has one code
// path for incoming messages and another for outgoing ones.
//
// A scenario *exposes* a fault if every outcome that the faulty router could give is wrong under every
// reading, so that a router that answers with a single outcome fails too. A fault is *visible* if a random
// scenario exposes it, and *caught* if a case does.
//
// Every visible fault whose condition is about the message must be caught. Conditions about the state of the
// instance are only counted.
#include <algorithm>
#include <bitset>
#include <fmt/format.h>
#include <iterator>

#include "conformance/mistakes/mistakes.hpp"
#include "conformance/strength/case_strength.hpp"
#include "conformance/strength/sample_scenarios.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::strength {
namespace {

using generation::ScenarioParts;
using mistakes::Mistake;

struct Condition {
    std::string name;
    std::function<bool(ScenarioParts const&)> holds;
};

using Alternatives = std::vector<Condition>;

// The condition and its negation.
Alternatives either(std::string yes, std::string no, bool (*holds)(ScenarioParts const&)) {
    return {{std::move(yes), holds},
            {std::move(no), [holds](ScenarioParts const& parts) { return !holds(parts); }}};
}

// Each of `conditions` alone, and together with each alternative.
std::vector<Condition> refined(std::vector<Condition> conditions, Alternatives const& alternatives) {
    for (auto const& first : std::vector(conditions))
        for (auto const& second : alternatives)
            conditions.push_back({first.name + ", " + second.name, [=](ScenarioParts const& parts) {
                                      return first.holds(parts) && second.holds(parts);
                                  }});
    return conditions;
}

using Sample = ScenarioParts const&;

std::vector<Condition> directions() {
    return refined({{"any message", [](Sample) { return true; }}},
                   either("outgoing", "incoming", [](Sample parts) { return parts.is_outgoing(); }));
}

// Every combination of direction, sender and identifier.
std::vector<Condition> message_conditions() {
    auto const senders = either("from a target", "from an initiator",
                                [](Sample parts) { return parts.message.sent_by == SentBy::target; });
    auto const identifiers = either("with an identifier", "without an identifier", [](Sample parts) {
        return parts.message.to_broker_instance.has_value();
    });
    return refined(refined(directions(), senders), identifiers);
}

// Each state, in each direction and in both.
std::vector<Condition> state_conditions() {
    std::vector<Condition> conditions;
    for (auto const& state : {
             either("forwarding on", "forwarding off",
                    [](Sample parts) { return parts.message_forwarding == MessageForwarding::enabled; }),
             either("service here", "service absent",
                    [](Sample parts) { return is_offered(parts, parts.message.to_service_name); }),
             either("identified database here", "no identified database",
                    [](Sample parts) { return identified(parts) != nullptr; }),
             either("request pending", "no request pending",
                    [](Sample parts) { return !parts.pending_route_requests.empty(); }),
             either("address in the name", "plain name",
                    [](Sample parts) {
                        return Address::that_begins(parts.message.to_service_name.text()).has_value();
                    }),
             either("known start", "unknown start",
                    [](Sample parts) { return parts.message.conversation_begun_at.has_value(); }),
             either("table in msdb", "table elsewhere",
                    [](Sample parts) { return parts.searched().name == "msdb"; }),
             Alternatives{
                 {"three or more routes", [](Sample parts) { return parts.searched().routes.size() >= 3; }}},
         }) {
        auto const more = refined(directions(), state);
        conditions.insert(conditions.end(), more.begin() + std::ssize(directions()), more.end());
    }
    return conditions;
}

struct Score {
    std::size_t visible = 0;
    std::size_t caught = 0;
};

using ConditionSet = std::bitset<128>;

struct Witness {
    ScenarioParts parts;
    /// Permitted or contested.
    std::vector<Outcome> tolerated;
    ConditionSet conditions;
};

Witness witness_of(Scenario const& scenario, std::vector<Condition> const& conditions) {
    RoutingProcess process(scenario);
    auto const all = answer(process);
    Witness witness{ScenarioParts::of(scenario), all.permitted, {}};
    for (auto const& one : all.contested) witness.tolerated.push_back(one.outcome);
    for (std::size_t i = 0; i < conditions.size(); ++i)
        witness.conditions.set(i, conditions[i].holds(witness.parts));
    return witness;
}

bool exposes(Witness const& witness, Mistake const& mistake) {
    auto const seen = mistake.distort(witness.parts);
    if (!seen) return false;
    auto scenario = seen->build();
    if (!scenario) return false;
    RoutingProcess process(std::move(*scenario));
    auto const possible = answer(process, {}, OtherReadings::left_out).permitted;
    return std::ranges::find_first_of(possible, witness.tolerated) == possible.end();
}

// The conditions among `wanted` under which a witness exposes the mistake.
ConditionSet exposed_by(std::vector<Witness> const& witnesses, Mistake const& mistake,
                        ConditionSet const& wanted) {
    ConditionSet found;
    for (auto const& witness : witnesses)
        if ((witness.conditions & wanted & ~found).any() && exposes(witness, mistake))
            found |= witness.conditions & wanted;
    return found;
}

}  // namespace

bool report_conditional_faults(std::span<formats::GoldenCase const> cases, Listing listing) {
    auto conditions = message_conditions();
    auto const message_count = conditions.size();
    std::ranges::move(state_conditions(), std::back_inserter(conditions));
    std::vector<Witness> samples;
    for (auto const& parts : sample_scenarios(4000)) samples.push_back(witness_of(parts.built(), conditions));
    std::vector<Witness> suite;
    for (auto const& one : cases) suite.push_back(witness_of(one.scenario, conditions));

    Score by_message;
    Score by_state;
    for (auto const& mistake : mistakes::all_mistakes()) {
        auto const visible = exposed_by(samples, mistake, ConditionSet().set());
        auto const caught = exposed_by(suite, mistake, visible);
        for (std::size_t i = 0; i < conditions.size(); ++i) {
            if (!visible[i]) continue;
            auto& score = i < message_count ? by_message : by_state;
            ++score.visible;
            if (caught[i])
                ++score.caught;
            else if (i < message_count || listing == Listing::all_missed)
                fmt::print("missed: {}: {}\n", mistake.name, conditions[i].name);
        }
    }
    fmt::print(
        "{} cases catch {} of {} faults that depend on the message, and {} of {} that depend on the "
        "instance\n",
        cases.size(), by_message.caught, by_message.visible, by_state.caught, by_state.visible);
    return by_message.visible > 0 && by_message.caught == by_message.visible;
}

}  // namespace ssbroute::strength
