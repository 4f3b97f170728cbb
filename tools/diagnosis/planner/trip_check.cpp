#include "diagnosis/planner/trip_check.hpp"

#include <vector>

#include "diagnosis/fixes/dba_decisions.hpp"
#include "diagnosis/fixes/harm.hpp"
#include "diagnosis/fixes/link_rule.hpp"
#include "diagnosis/planner/unblocked_conversations.hpp"

namespace ssbroute::diagnosis {

std::vector<Conversation> blocked_later_messages(Estate const& estate, Conversation const& conversation,
                                                 RoundTrip const& trip) {
    std::vector<Conversation> found;
    if (conversation.is_implied) return found;
    for (auto const& target : Arrivals(trip.outward()).sites)
        if (auto const later = walk_of_later_messages(estate, conversation, target);
            later && later->is_blocked())
            found.emplace_back(conversation).message = later->message;
    return found;
}

std::optional<Objection> check_trip(Estate const& given, Trial const& trial, Task const& task,
                                    std::size_t index, Limits const& limits) {
    if (auto const decision = trial.dba_decisions.find(index); decision != trial.dba_decisions.end())
        return depends_on_decision(decision->second, given.now());
    auto const& conversation = task.conversation;
    auto const trip = round_trip(trial.estate, conversation, limits);
    if (trip.is_blocked()) return Objection{Condition::effective, leaves_trip_blocked};
    if (auto found = confirm_trip(given, trial.estate, conversation, trip)) return found;
    if (!blocked_later_messages(trial.estate, conversation, trip).empty())
        return Objection{Condition::effective,
                         "Only the first message would arrive. Later ones carry the target's broker "
                         "identifier, and take a route that is blocked."};
    if (trial.still_blocked.contains(index))
        return Objection{Condition::harmless,
                         "This would let messages that arrive now take a path that is blocked."};
    for (auto const& [key, other] : task.related)
        if (auto found =
                check_links(given, other.conversation, round_trip(trial.estate, other.conversation, limits),
                            Requirement::no_contradiction))
            return found;
    return std::nullopt;
}

}  // namespace ssbroute::diagnosis
