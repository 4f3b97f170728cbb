#include "delivery/judge/validator.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace ssbroute::delivery::judge {

std::optional<Violation> check_names(Chronology const& chronology, Observation const& step,
                                     std::optional<MessageKey> message,
                                     std::optional<InstanceNumber> instance) {
    auto const rule = id(Rule::send_1);
    if (!message) return Violation{{rule}, "no event of the timeline sends this message"};
    if (!instance) return Violation{{rule}, "the timeline has no such instance"};
    auto const sent = chronology.time_of(message->event);
    if (chronology.latest(step.at) < sent)
        return Violation{{rule}, fmt::format("the message is not sent until {}", sent.text())};
    return std::nullopt;
}

std::optional<Violation> StepTimes::accept(Chronology const& chronology, MessageKey message,
                                           InstanceNumber instance, UtcTime at) {
    auto& latest = latest_.try_emplace({chronology.send(message).conversation, instance}, at).first->second;
    latest = std::max(latest, at);
    if (latest <= chronology.latest(at)) return std::nullopt;
    return Violation{{id(RuleOverTime::order_1)},
                     fmt::format("an earlier step of the conversation at this instance has the later time {}",
                                 latest.text())};
}

}  // namespace ssbroute::delivery::judge
