// Enumerates and caches the permitted results of routing decisions.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <tuple>
#include <vector>

#include "delivery/judge/chronology.hpp"
#include "delivery/rules/reading_over_time.hpp"
#include "delivery/timeline/decided.hpp"
#include "model/outcome.hpp"

namespace ssbroute::delivery::judge {

/// The input of a decision, apart from the state of the network.
struct DecisionInput {
    /// The sending database of an outgoing copy.
    std::optional<DatabaseNumber> origin;
    /// Where the copy is. An outgoing copy follows its database from there.
    InstanceNumber at;
    SentBy sent_by;
    ServiceName service;
    std::optional<BrokerIdentifier> identifier = std::nullopt;
    /// When the conversation began, if that can affect the outcome.
    std::optional<UtcTime> begun = std::nullopt;
    /// A service for which the instance has a pending request.
    std::optional<ServiceName> pending = std::nullopt;
    /// False for an acknowledgement or error.
    bool is_message = true;

    [[nodiscard]] auto members() const {
        return std::tie(origin, at, sent_by, service, identifier, begun, pending, is_message);
    }
    friend bool operator<(DecisionInput const& one, DecisionInput const& other) {
        return one.members() < other.members();
    }
};

/// One permitted result of a decision.
struct DecisionResult : RoutedCopy {
    /// If no mirrored database has the identifier of a mirrored route, a partner may report the role of the
    /// database that has the service instead. True if this result assumes that it does.
    bool queries_by_service = false;
};

/// How an address answers an attempt to send to it.
struct NextInstance {
    Address address;
    /// Nothing if the address is not reachable.
    std::optional<InstanceNumber> instance;
    /// True if the address is reachable and, on a mirrored route, belongs to the principal.
    bool accepts = false;
};

/// A period in which every attempt makes progress, and the copy's location does not change.
struct ProgressPeriod {
    UtcTime begin;
    UtcTime end;
    InstanceNumber instance;
};

class Decisions {
public:
    Decisions(Chronology const& chronology, ProfileOverTime const& profile)
        : chronology_(chronology), profile_(profile) {}

    /// The input for a copy that travels in the direction of `sent_by`'s messages, without an identifier.
    [[nodiscard]] DecisionInput decision_input(std::size_t conversation, SentBy sent_by,
                                               std::optional<DatabaseNumber> origin, InstanceNumber at) const;
    [[nodiscard]] InstanceNumber location(DecisionInput const& input, NetworkView view) const;
    /// The permitted results. There are none while the instance is down.
    std::shared_ptr<std::vector<DecisionResult> const> results(DecisionInput const& input, NetworkView view);
    /// One entry for a plain route, two for a mirrored route, and none if the copy does not leave `from`.
    [[nodiscard]] std::vector<NextInstance> next_instances(DecisionResult const& decision,
                                                           InstanceNumber from, NetworkView view) const;
    /// Whether an attempt is certain to reach one of these instances.
    [[nodiscard]] bool is_passable(std::vector<NextInstance> const& next) const;
    /// The identifier that the conversation keeps after the initiator's message has had this result.
    [[nodiscard]] std::optional<BrokerIdentifier> kept(std::optional<BrokerIdentifier> const& identifier,
                                                       DecisionResult const& decision) const;

    /// Whether the routes can lead a copy that is in transit at `input.at` into a loop.
    bool can_loop(DecisionInput const& input, NetworkView view);

    /// Whether every result sends, delivers or drops the copy, or requests a route for it.
    bool guarantees_progress(DecisionInput const& input, NetworkView view);
    /// The periods in which `guarantees_progress` holds, in chronological order. Periods too short to contain
    /// a deadline are omitted.
    std::vector<ProgressPeriod> const& progress_periods(DecisionInput const& input);

    /// Whether a decision had too many ways. From then on, `results` is incomplete.
    [[nodiscard]] bool is_past_limit() const { return is_past_limit_; }

private:
    std::vector<DecisionResult> all_results(Scenario const& scenario, bool is_message);
    // `on_path` has the inputs that were visited, and whether each is on the current path.
    bool can_loop(DecisionInput const& input, NetworkView view, std::map<DecisionInput, bool>& on_path);

    Chronology const& chronology_;
    ProfileOverTime const& profile_;
    // Copies of an unchanged instance share their databases, so the address of msdb identifies its state.
    // The numbers are the last change of its routes and the expiry epoch.
    std::map<std::tuple<void const*, std::size_t, std::size_t, DecisionInput>,
             std::shared_ptr<std::vector<DecisionResult> const>>
        results_;
    std::map<DecisionInput, std::vector<ProgressPeriod>> progress_periods_;
    bool is_past_limit_ = false;
};

/// The facts and caches that do not depend on the history. Copies of a validator share them.
struct Context {
    Context(Timeline const& timeline, ProfileOverTime const& readings, Timing timing)
        : profile(readings), chronology(timeline, timing), decisions(chronology, profile) {}
    Context(Context const&) = delete;
    Context& operator=(Context const&) = delete;

    ProfileOverTime const profile;
    Chronology const chronology;
    Decisions decisions;
};

/// Whether the decision ends at MATCH-4.
inline bool requests_route(DecisionResult const& decision) {
    return decision.outcome == Outcome(Delay{RouteRequest::made});
}

}  // namespace ssbroute::delivery::judge
