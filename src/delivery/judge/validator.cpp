#include "delivery/judge/validator.hpp"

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

}  // namespace ssbroute::delivery::judge
