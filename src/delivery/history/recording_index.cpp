#include "delivery/history/recording_index.hpp"

#include <variant>

#include "delivery/history/independence.hpp"

namespace ssbroute::delivery {

RecordingIndex::RecordingIndex(Timeline const& timeline)
    : messages(timeline),
      groups(independent_conversations(timeline)),
      group_of(timeline.conversations().size()),
      sends(timeline.conversations().size()),
      acknowledgements(timeline.conversations().size()) {
    for (std::size_t i = 0; i < groups.size(); ++i)
        for (auto const conversation : groups[i]) group_of[conversation] = i;
    auto const& events = timeline.events();
    for (std::size_t i = 0; i < events.size(); ++i) {
        auto const& kind = events[i].kind;
        if (auto const* send = std::get_if<SendMessage>(&kind)) {
            sends[send->conversation].push_back(i);
        } else if (auto const* acknowledge = std::get_if<Acknowledge>(&kind)) {
            // It was sent before.
            auto const sending = messages.event(acknowledge->message).value_or(0);
            acknowledgements[messages.send(sending).conversation].push_back(i);
            acknowledgements_of[acknowledge->message].push_back(i);
        } else if (!std::holds_alternative<Advance>(kind)) {
            changes.push_back(i);
        }
    }
}

}  // namespace ssbroute::delivery
