// The steps that a copy can take: the tables under "Steps" in spec/histories.md.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "delivery/judge/history_state.hpp"

namespace ssbroute::delivery::judge {

/// What a step does to its copy.
enum class Effect : std::uint8_t {
    // The copy waits.
    fail,
    receive_claim,
    delay,
    join_delay,
    request_route,
    // The copy moves on.
    depart,
    drop,
    discard,
    /// A forwarder discards a copy that it could pass on.
    discard_under_load,
    receive,
    stray,
    acknowledge,
    end_with_error,
};

constexpr bool makes_progress(Effect effect) { return effect >= Effect::depart; }

/// A step that a copy can take, with everything needed to record it.
struct CandidateStep {
    Copies* copies;
    Header header;
    NetworkView view;
    Observation step;
    Effect effect;
    /// Other kinds of step with the same meaning.
    std::vector<ObservationKind> synonyms = {};
    /// Set if a rule forbids the step. It is kept to explain a violation.
    std::optional<BrokenRule> broken_rule = std::nullopt;
    /// The history may leave the step out.
    bool is_optional = false;
    /// The step is accepted, but not suggested in a report.
    bool is_alternative = false;
    /// Only the network timeout permits the step. If it is a departure, the copy is lost.
    bool needs_timeout = false;
    /// The decision ended at MATCH-4, so the instance must request a route.
    bool owes_request = false;
    /// A `delay` that no request may accompany (fruitless-request).
    bool ends_request = false;
    /// The reply is early only if a `send` event that may have done nothing took effect.
    bool needs_optional_predecessor = false;
    /// The identifier that the conversation keeps if this is the initiator's copy.
    std::optional<BrokerIdentifier> kept = std::nullopt;
    /// Where the step happens, and where a departing copy arrives.
    InstanceNumber at = 0;
    InstanceNumber to = 0;
    /// The database in which the copy arrives.
    Incarnation database = {};
    std::optional<Partner> partner = std::nullopt;

    [[nodiscard]] bool matches(Observation const& recorded) const;
};

/// Whether the candidates are for a step of the history, or for one that it may have left out.
enum class Logged : std::uint8_t { yes, no };

/// Every candidate step of the copies at that time, including the forbidden ones. An outgoing copy is taken
/// to be at `instance` if its database can be there.
std::vector<CandidateStep> candidate_steps(HistoryState& state, MessageRecord& message, Copies& copies,
                                           InstanceNumber instance, UtcTime at, Logged logged = Logged::yes);

}  // namespace ssbroute::delivery::judge
