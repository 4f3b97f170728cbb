// spec/histories.md, "Copies": a step without a copy at its instance is forbidden.
#include <algorithm>
#include <cstddef>
#include <utility>
#include <variant>

#include "conformance/generation/timelines/timelines.hpp"
#include "support/generators.hpp"
#include "support/property.hpp"
#include "support/simulating.hpp"

namespace ssbroute::testing {
namespace {

bool leaves_copy_waiting(Observation const& step) {
    using enum ObservationKind;
    return step.kind == unreachable || step.kind == no_answer || step.kind == denies || step.kind == delay ||
           step.kind == request_route;
}

bool moves_a_database(Event const& event) {
    return std::holds_alternative<DatabaseMoved>(event.kind) ||
           std::holds_alternative<RoleChanged>(event.kind);
}

// A retry can repeat a step if a copy has had to wait at its instance, or if the sender still has the
// message.
bool may_be_retried(Observation const& step, Timeline const& timeline, History const& history) {
    using enum ObservationKind;
    if (step.kind == deliver || step.kind == expire || step.kind == error) return false;
    auto const any = [&](auto const& matches) {
        return std::any_of(history.begin(), history.end(), [&](Observation const& one) {
            return one.message == step.message && matches(one);
        });
    };
    auto const first = std::find_if(history.begin(), history.end(),
                                    [&](Observation const& one) { return one.message == step.message; });
    bool const is_queued =
        !any([](Observation const& one) { return confirms_delivery(one) || one.kind == expire; });
    bool const may_be_at_sender =
        step.instance == first->instance ||
        std::any_of(timeline.events().begin(), timeline.events().end(), moves_a_database);
    return (is_queued && may_be_at_sender) || any([&](Observation const& one) {
               return one.instance == step.instance && one.part == step.part && leaves_copy_waiting(one);
           });
}

// An `acknowledge` event can leave an acknowledgement that is not required, and so has no deadline.
bool may_answer_an_event(Observation const& step, Timeline const& timeline) {
    return step.part == Part::acknowledgement &&
           std::any_of(timeline.events().begin(), timeline.events().end(), [&](Event const& one) {
               auto const* event = std::get_if<Acknowledge>(&one.kind);
               return event != nullptr && event->message == step.message;
           });
}

PROPERTY(OnlyARetryRepeatsAStepMuchLater, "ACK-1, FORWARD-2, LOOP-2", at_least(30)) {
    auto dice = any_dice();
    auto const timeline = draw_timeline(dice);
    auto history = drawn_from(timeline, dice.below(1000));
    if (history.empty()) return;
    auto step = history[dice.below(history.size())];
    if (may_be_retried(step, timeline, history) || may_answer_an_event(step, timeline)) return;
    interest.when(true);
    REQUIRE_EQ(verdict_on(timeline, history), "permitted");
    step.at = timeline.end().after_seconds(200);
    history.push_back(std::move(step));
    REQUIRE_NE(verdict_on(timeline, history), "permitted");
}

PROPERTY(AnUninvolvedInstanceTakesNoStep, "FORWARD-2", at_least(60)) {
    auto dice = any_dice();
    auto parts = draw_timeline(dice).parts();
    parts.instances.push_back({"bystander", Instance::create({.databases = {Database{"msdb"}}}).value()});
    auto const timeline = built(std::move(parts));
    auto history = drawn_from(timeline, dice.below(1000));
    if (history.empty()) return;
    interest.when(true);
    auto const original = history.begin() + static_cast<std::ptrdiff_t>(dice.below(history.size()));
    auto step = *original;
    step.instance = "bystander";
    history.insert(original + 1, std::move(step));
    REQUIRE_NE(verdict_on(timeline, history), "permitted");
}

}  // namespace
}  // namespace ssbroute::testing
