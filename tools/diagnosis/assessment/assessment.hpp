// Assesses one conversation: its path, the problems that a list of checks finds on it, and its doubts.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "diagnosis/assessment/dialog_checks.hpp"
#include "diagnosis/diagnostic.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {

struct Assessment {
    /// Each hop has the doubts about its own outcome.
    RoundTrip trip;
    /// What the checks found.
    std::vector<Diagnostic> problems = {};
    /// All doubts that withhold "arrives", each with its server: those of unknown hops come first.
    std::vector<Doubt> doubts = {};

    /// The first doubt that has at least this effect; null if there is none.
    [[nodiscard]] Doubt const* doubt(Effect least) const;
    [[nodiscard]] bool has_error() const;
};

/// The round trip, without the faults that only a lack of input suggests.
RoundTrip follow(Estate const& estate, Conversation const& conversation, Limits const& limits = {});

/// Assesses a trip that was already followed.
Assessment assess(Estate const& estate, Conversation const& conversation, RoundTrip trip,
                  std::span<DialogCheck const> checks = all_checks);

inline Assessment assess(Estate const& estate, Conversation const& conversation,
                         std::span<DialogCheck const> checks = all_checks) {
    return assess(estate, conversation, follow(estate, conversation), checks);
}

/// The reasons for "cannot tell". A blocked trip has only those of its unknown hops.
std::vector<Diagnostic> cannot_tell_reasons(Estate const& estate, Assessment const& assessment);

/// The reason for an unknown hop, or nothing if it has none.
std::optional<Diagnostic> cannot_tell_reason(Estate const& estate, Walk const& walk, Hop const& hop);

/// The reasons that concern the dialog's later messages. Empty if the trip is blocked.
std::vector<Diagnostic> later_message_reasons(Estate const& estate, Conversation const& conversation,
                                              RoundTrip const& trip);

}  // namespace ssbroute::diagnosis
