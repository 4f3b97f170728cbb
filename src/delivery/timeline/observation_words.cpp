#include "delivery/timeline/observation_words.hpp"

#include <fmt/format.h>
#include <string_view>

#include "model/stand_in.hpp"

namespace ssbroute::delivery {
namespace {

std::string discard_in_words(std::string const& because) {
    if (because == "lifetime" || because == "forward count") return "discarded for its " + because;
    return because.empty() ? "discarded" : fmt::format("discarded ({})", because);
}

std::string observation_in_words(Observation const& one) {
    auto const& object = shown_object(one);
    switch (one.kind) {
        case ObservationKind::send: return "sent to " + object;
        case ObservationKind::forward: return "forwarded to " + object;
        case ObservationKind::deliver: return "delivered to database " + object;
        case ObservationKind::duplicate: return "arrived again in database " + object;
        case ObservationKind::delay: return "delayed";
        case ObservationKind::drop: return "dropped";
        case ObservationKind::discard: return discard_in_words(object);
        case ObservationKind::go_round: return "loops until its lifetime ends";
        case ObservationKind::unreachable: return object + " cannot be reached";
        case ObservationKind::stray:
            return fmt::format("misrouted to database {}, which has no such conversation", object);
        case ObservationKind::hold:
            return fmt::format("held back in database {} until an earlier message arrives", object);
        case ObservationKind::request_route: return "a route to " + object + " is requested";
        case ObservationKind::claims: return object + " reports that it is the principal";
        case ObservationKind::denies: return object + " reports that it is not the principal";
        case ObservationKind::no_answer: return object + " does not answer";
        case ObservationKind::pin:
            return "the conversation is pinned to " +
                   (has_stand_in_identifier(object) ? "its target" : "broker " + object);
        case ObservationKind::acknowledge: return "acknowledged";
        case ObservationKind::refuse: return "refused: the conversation is not with " + object;
        case ObservationKind::ignore: return "ignored: the conversation is not with " + object;
        case ObservationKind::error: return "the conversation ends in an error";
        case ObservationKind::expire: return "the conversation lifetime expired";
    }
    return "";
}

std::string_view prefix_of(Part part) {
    switch (part) {
        case Part::message: return "";
        case Part::acknowledgement: return "acknowledgement: ";
        case Part::error: return "error: ";
    }
    return "";
}

}  // namespace

std::string step_in_words(Observation const& step) {
    return fmt::format("{}{}", prefix_of(step.part), observation_in_words(step));
}

}  // namespace ssbroute::delivery
