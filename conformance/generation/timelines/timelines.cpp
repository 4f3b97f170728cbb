#include "conformance/generation/timelines/timelines.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include "conformance/generation/timelines/networks.hpp"

namespace ssbroute::generation {
namespace {

using namespace delivery;

void draw_timers(Parameters& parameters, Dice& dice) {
    parameters.resend_after = dice.percent(25) ? std::vector<Seconds>{10, 30} : Parameters().resend_after;
    // Some timelines turn resending off, because resends would hide a forwarder that loses messages.
    if (dice.percent(15)) parameters.resend_after.clear();
    if (dice.percent(25)) parameters.match_again_after = 20;
}

// Adds replies, lifetimes and repairs to a network. Unlike a row, it can have routing choices, two principals
// and acknowledgements on command.
class TimelineDrawing {
public:
    explicit TimelineDrawing(Dice& dice)
        : dice_(dice), focus_(draw_focus(dice)), parts_(draw_network(dice, focus_)) {}

    Timeline draw() && {
        draw_timers(parts_.parameters, dice_);
        if (dice_.percent(80)) parts_.parameters.acknowledgements = Acknowledgements::at_once;
        for (auto& conversation : parts_.conversations) vary(conversation);
        for (auto left = dice_.below(4); left > 0; --left) add_messages();
        std::stable_sort(parts_.events.begin(), parts_.events.end(),
                         [](Event const& a, Event const& b) { return a.at < b.at; });
        if (dice_.percent(85)) heal();
        // Both lengths allow several retries. The longer one exposes a backoff that has no ceiling.
        return with_quiet_period(std::move(parts_), dice_.percent(20) ? 600 : 300).value();
    }

private:
    // Networks that deliver their messages have more obligations to test, so they are drawn more often.
    static NetworkFocus draw_focus(Dice& dice) {
        constexpr std::array choices = {
            NetworkFocus::one_target, NetworkFocus::one_target, NetworkFocus::mirroring,
            NetworkFocus::mirroring,  NetworkFocus::mirroring,  NetworkFocus::two_targets,
            NetworkFocus::requests,   NetworkFocus::forwarding, NetworkFocus::anything};
        return choices.at(dice.below(choices.size()));
    }

    Seconds seconds_below(std::size_t limit) { return static_cast<Seconds>(dice_.below(limit)); }

    void vary(Conversation& conversation) {
        if (dice_.percent(15)) conversation.lifetime = 10 + seconds_below(240);
        if (dice_.percent(15)) conversation.to_broker_instance = BrokerIdentifier(guid_of_one);
    }

    // A reply comes after a message of its conversation. A burst has several messages in flight.
    void add_messages() {
        auto const earlier = parts_.events[dice_.below(parts_.events.size())];
        auto const* request = std::get_if<SendMessage>(&earlier.kind);
        SendMessage send{fmt::format("n{}", parts_.events.size())};
        send.conversation =
            request != nullptr ? request->conversation : dice_.below(parts_.conversations.size());
        if (request != nullptr && dice_.percent(70)) send.sent_by = SentBy::target;
        if (dice_.percent(30)) send.count = 2 + dice_.below(2);
        parts_.events.push_back({earlier.at.after_seconds(1 + seconds_below(90)), std::move(send)});
    }

    // Ends the outages of `draw_network`, which draws them without their repairs.
    void heal() {
        auto const at = parts_.events.back().at.after_seconds(1 + seconds_below(100));
        std::set<InstanceNumber> instances_down;
        std::set<std::pair<InstanceNumber, InstanceNumber>> links_down;
        auto const track = [](auto& down, auto const& what, Reach reach) {
            down.erase(what);
            if (reach == Reach::down) down.insert(what);
        };
        for (auto const& event : parts_.events) {
            if (auto const* one = std::get_if<InstanceReach>(&event.kind))
                track(instances_down, one->instance, one->reach);
            if (auto const* one = std::get_if<LinkReach>(&event.kind))
                track(links_down, std::pair(std::min(one->one, one->other), std::max(one->one, one->other)),
                      one->reach);
        }
        for (auto const instance : instances_down)
            parts_.events.push_back({at, InstanceReach{instance, Reach::up}});
        for (auto const& [one, other] : links_down)
            parts_.events.push_back({at, LinkReach{one, other, Reach::up}});
        if (focus_ == NetworkFocus::mirroring)
            parts_.events.push_back(
                {at, RoleChanged{dice_.percent(30) ? at_c : at_b, MirrorRole::principal}});
    }

    Dice& dice_;
    NetworkFocus focus_;
    TimelineParts parts_;
};

}  // namespace

Expected<Timeline> with_quiet_period(TimelineParts parts, Seconds length) {
    auto const last = parts.events.empty() ? parts.start : parts.events.back().at;
    parts.events.push_back({last.after_seconds(length), Advance{}});
    return Timeline::create(std::move(parts));
}

std::optional<PacedRow> draw_paced_row(Dice& dice, rows::Size size) {
    if (!dice.percent(size == rows::Size::small ? 25 : 50)) return std::nullopt;
    PacedRow drawn{rows::draw_row(dice, size)};
    draw_timers(drawn.pace.parameters, dice);
    // The pauses shift the faults against the retries.
    for (auto left = dice.below(5); left > 0; --left) {
        auto const second = 50 + static_cast<Seconds>(dice.below(85));
        drawn.pace.pauses[second] = 1 + static_cast<Seconds>(dice.below(70));
    }
    return drawn;
}

Timeline draw_free_timeline(Dice& dice) { return TimelineDrawing(dice).draw(); }

Timeline draw_timeline(Dice& dice) {
    auto const drawn = draw_paced_row(dice, rows::Size::small);
    return drawn ? rows::timeline_of(drawn->row, drawn->pace) : draw_free_timeline(dice);
}

}  // namespace ssbroute::generation
