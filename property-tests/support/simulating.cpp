#include "support/simulating.hpp"

#include <memory>
#include <rapidcheck.h>
#include <utility>

#include "delivery/judge/judge.hpp"
#include "delivery/judge/order_search.hpp"
#include "delivery/timeline/observation_words.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "formats/json/timelines/timeline_json.hpp"
#include "support/counterexample.hpp"

namespace ssbroute::testing {
namespace {

constexpr std::size_t most_printed_histories = 4;

// Returns the list that the caller fills. The timeline is recorded first, because the simulator may throw.
std::vector<History>& record_timeline(Timeline const& timeline, std::string const& options,
                                      ProfileOverTime const& profile) {
    auto const histories = std::make_shared<std::vector<History>>();
    current_run().add_input([=] {
        auto text = replay_command("simulate " + options, profile, formats::write_timeline(timeline));
        for (std::size_t i = 0; i < histories->size() && i < most_printed_histories; ++i) {
            text += "History " + std::to_string(i + 1) + " of " + std::to_string(histories->size()) + ":\n";
            for (auto const& step : (*histories)[i])
                text += "  " + step.at.text() + ' ' + step.instance + ' ' + step.message + ' ' +
                        step_in_words(step) + '\n';
        }
        return text;
    });
    // cppcheck-suppress returnReference ; the recorded input shares ownership until the run ends
    return *histories;
}

void record_recording(std::string const& command, Timeline const& timeline, History const& history) {
    current_run().add_input([=] {
        return replay_command(command, {},
                              {{"timeline", formats::write_timeline(timeline)},
                               {"history", formats::write_history(history, formats::Account::observable)}});
    });
}

std::string verdict_text(Check const& result) {
    return result.verdict == Check::Verdict::permitted ? "permitted" : "rejected: " + result.reason;
}

}  // namespace

Timeline built(TimelineParts parts) { return Timeline::create(std::move(parts)).value(); }

TimelineParts any_network(ShrinkingDice& dice, NetworkFocus focus) {
    auto parts = draw_network(dice, focus);
    // An event can depend on a removed one.
    if (std::erase_if(parts.events, [&](Event const& /*event*/) { return !dice.keeps(); }) > 0)
        RC_PRE(Timeline::create(parts).has_value());
    return parts;
}

TimelineParts forwarding_loop(Dice& dice) {
    auto parts = draw_network(dice, NetworkFocus::forwarding);
    set_routes(parts, {at_b, "msdb"}, {catch_all_route(address_of_c)});
    set_routes(parts, {at_c, "msdb"}, {catch_all_route(address_of_b)});
    return parts;
}

TimelineParts mirrored_network(Dice& dice, InstanceNumber principal) {
    auto parts = draw_network(dice, NetworkFocus::mirroring);
    for (auto const partner : {at_b, at_c})
        parts.instances[partner].role = partner == principal ? MirrorRole::principal : MirrorRole::mirror;
    return parts;
}

Route catch_all_route(std::string const& address) { return {.name = "New", .address = Address(address)}; }

Seconds seconds_up_to(Dice& dice, std::size_t most) { return 1 + static_cast<Seconds>(dice.below(most)); }

History drawn_from(Timeline const& timeline, std::uint64_t seed, ProfileOverTime const& profile) {
    auto& history = record_timeline(timeline, "--sample " + std::to_string(seed), profile).emplace_back();
    sample(timeline, seed, profile, [&](Observation const& one) { history.push_back(one); });
    return history;
}

Histories all_histories(Timeline const& timeline, ProfileOverTime const& profile, Bounds const& bounds) {
    auto& recorded = record_timeline(timeline, "--all", profile);
    auto all = explore(timeline, profile, bounds);
    recorded = all.histories;
    return all;
}

std::string verdict_on(Timeline const& timeline, History const& history) {
    record_recording("check-history", timeline, history);
    return verdict_text(check(timeline, {}, history));
}

std::string merged_verdict_on(Timeline const& timeline, History const& logs) {
    record_recording("check-history --merge-logs", timeline, logs);
    return verdict_text(judge_logs(timeline, {}, logs, {}, search_budget(logs.size())).check);
}

Times times_of(History const& history, std::string const& message, ObservationKind kind, Part part) {
    Times times;
    for (auto const& one : history)
        if (one.message == message && one.part == part && one.kind == kind) times.push_back(one.at);
    return times;
}

Addresses destinations_of(std::vector<History> const& histories, std::string const& message) {
    Addresses addresses;
    for (auto const& history : histories)
        for (auto const& one : history)
            if (one.message == message && one.part == Part::message && one.kind == ObservationKind::send)
                addresses.insert(one.object);
    return addresses;
}

}  // namespace ssbroute::testing
