#include "delivery/judge/paths.hpp"

#include <algorithm>
#include <set>
#include <variant>

#include "delivery/judge/connections.hpp"

namespace ssbroute::delivery::judge {
namespace {

bool is_principal(InstanceState const& instance) {
    return instance.role == MirrorRole::principal ||
           std::any_of(instance.mirrored_databases.begin(), instance.mirrored_databases.end(),
                       [](MirroredDatabase const& one) { return one.role == MirrorRole::principal; });
}

std::optional<std::size_t> first_from(std::vector<std::pair<std::size_t, std::size_t>> const& pairs,
                                      std::size_t from) {
    auto const first =
        std::partition_point(pairs.begin(), pairs.end(), [&](auto const& one) { return one.second < from; });
    return first == pairs.end() ? std::nullopt : std::optional(std::max(first->first, from));
}

class PathFinder {
public:
    PathFinder(Context& context, PathQuery const& query)
        : chronology_(context.chronology),
          decisions_(context.decisions),
          profile_(context.profile),
          query_(query),
          identifiers_{query.sender.identifier},
          view_(chronology_.phases().front().view) {}

    // Each round covers the phases until the next change that the messages can meet.
    Paths find() {
        auto const& phases = chronology_.phases();
        for (phase_ = query_.only_phase.value_or(0); phase_ < phases.size(); phase_ = next_phase_) {
            view_ = phases[phase_].view;
            auto before = known_;
            next_phase_ = phase_ + 1;
            find_arrivals();
            if (query_.only_phase) break;
            // Messages that are sent in the skipped phases arrive too.
            next_phase_ = chronology_.next_phase(phase_, visited_);
            if (next_phase_ > phase_ + 1) find_arrivals();
            if (phases[phase_].begin <= chronology_.timeline().end()) find_guarantees();
            before.until = phases[phase_].begin;
            if (before.direct_from() < known_.direct_from() && before.direct_from() < phase_ &&
                phases[before.direct_from()].begin.after_seconds(grace) < before.until)
                paths_.earlier.push_back(before);
            if (phase_ < known_.works_from) paths_.blocked.emplace_back(phase_, next_phase_ - 1);
        }
        paths_.at_end = known_;
        return std::move(paths_);
    }

private:
    struct Copy {
        // The last phase in which it can have left the sender.
        std::size_t sent;
        ForwardingCount forwards;

        [[nodiscard]] bool subsumes(Copy other) const {
            return other.sent <= sent && forwards <= other.forwards;
        }
    };

    [[nodiscard]] Configuration const& network() const { return chronology_.network(view_); }

    [[nodiscard]] std::vector<DecisionInput> at_sender() const {
        auto const hosts = chronology_.hosts(query_.side.database, view_);
        auto identifiers = identifiers_;
        identifiers.insert(pins_.begin(), pins_.end());
        std::vector<DecisionInput> inputs;
        for (auto const host : hosts)
            for (auto const& identifier : identifiers) {
                inputs.push_back(query_.sender);
                inputs.back().at = host;
                inputs.back().identifier = identifier;
            }
        return inputs;
    }

    static DecisionInput at_next(DecisionInput input, DecisionResult const& decision, InstanceNumber next) {
        input.origin.reset();
        input.at = next;
        input.identifier = decision.decided.carried;
        return input;
    }

    // Deliveries do not show whether a request is pending, so both cases count.
    std::vector<DecisionResult> results(DecisionInput input) {
        auto result = *decisions_.results(input, view_);
        if (std::none_of(result.begin(), result.end(), requests_route)) return result;
        input.pending = input.service;
        auto const while_pending = decisions_.results(input, view_);
        result.insert(result.end(), while_pending->begin(), while_pending->end());
        return result;
    }

    [[nodiscard]] std::optional<DatabaseNumber> receiver(DecisionResult const& decision,
                                                         InstanceNumber instance) const {
        auto const* deliver = std::get_if<Deliver>(&decision.outcome);
        if (deliver == nullptr) return std::nullopt;
        auto const database = network().database({instance, deliver->database});
        return !query_.addressee || database == query_.addressee ? database : std::nullopt;
    }

    bool has_been_principal(InstanceNumber instance) {
        auto const& phases = chronology_.phases();
        auto& first = first_principal_phase_[instance];
        while (first <= phase_ && !is_principal(chronology_.network(phases[first].view).instance(instance)))
            ++first;
        return first <= phase_;
    }

    [[nodiscard]] bool may_accept(NextInstance const& one, std::vector<NextInstance> const& next) {
        return one.accepts ||
               (one.instance && !decisions_.is_passable(next) && has_been_principal(*one.instance) &&
                profile_.answer<RoleGivenUp>() == RoleGivenUp::last_principal);
    }

    // ---- possible deliveries

    void find_arrivals() {
        std::erase_if(in_transit_,
                      [&](auto const& one) { return network().instance(one.first.at).reach == Reach::down; });
        for (auto const& [input, copies] : std::map(in_transit_))
            for (auto const copy : copies) follow(input, copy);
        if (query_.side < network().incarnation(query_.side.database)) return;
        if (query_.pinners) pins_.clear();
        for (std::size_t known = 0; known != identifiers_.size() + pins_.size();) {
            known = identifiers_.size() + pins_.size();
            for (auto const& input : at_sender()) follow(input, {next_phase_ - 1, 0});
            if (!query_.addressee) add_pins();
        }
    }

    // Any target that has been reached may have pinned the conversation (ACK-1).
    void add_pins() {
        for (auto const& [target, destination] : paths_.destinations)
            if (auto const& identifier = network().identifier(target.database, destination.instance);
                identifier && target == network().incarnation(target.database) &&
                (!query_.pinners || query_.pinners->contains(target.database)))
                pins_.insert(identifier);
    }

    void follow(DecisionInput const& input, Copy copy) {
        auto const instance = decisions_.location(input, view_);
        visited_.insert(instance);
        for (auto const& decision : results(input)) {
            if (input.origin && !input.identifier && !query_.addressee)
                identifiers_.insert(decisions_.kept(input.identifier, decision));
            if (auto const database = receiver(decision, instance)) arrive(*database, instance, copy.sent);
            if (!input.origin && std::holds_alternative<Drop>(decision.outcome))
                paths_.never_dropped_in_transit_from = next_phase_;
            if (std::holds_alternative<Delay>(decision.outcome) &&
                chronology_.phases()[phase_].begin <= chronology_.timeline().end())
                known_.never_delayed_from = next_phase_;
            auto leaving = copy;
            if (std::holds_alternative<Forward>(decision.outcome) && !count_forward(leaving)) continue;
            auto const next = decisions_.next_instances(decision, instance, view_);
            for (auto const& one : next) {
                visited_.insert(network().resolve(instance, one.address).value_or(instance));
                if (!may_accept(one, next)) continue;
                auto const there = at_next(input, decision, one.instance.value_or(0));
                auto& known = in_transit_[there];
                if (std::any_of(known.begin(), known.end(),
                                [&](Copy other) { return other.subsumes(leaving); }))
                    continue;
                std::erase_if(known, [&](Copy other) { return leaving.subsumes(other); });
                known.push_back(leaving);
                follow(there, leaving);
            }
        }
    }

    // Returns false if LOOP-2 stops the copy.
    bool count_forward(Copy& copy) {
        auto const& parameters = chronology_.timeline().parameters();
        auto const reading = copy.forwards < parameters.forward_limit ? ForwardLimit::discards
                                                                      : profile_.answer<ForwardLimit>();
        if (loop_2(copy.forwards, parameters, reading) != PassingOn::discarded_for_its_count) return true;
        paths_.meets_forward_limit = true;
        return false;
    }

    void arrive(DatabaseNumber database, InstanceNumber instance, std::size_t sent) {
        auto& destination = paths_.destinations[network().incarnation(database)];
        destination.instance = instance;
        auto& arrivals = destination.arrivals;
        if (!arrivals.empty() && sent <= arrivals.back().second) return;
        if (!arrivals.empty() && arrivals.back().first == phase_) arrivals.pop_back();
        arrivals.emplace_back(phase_, sent);
    }

    // ---- required deliveries

    void find_guarantees() {
        forwards_.clear();
        for (auto const& input : at_sender()) {
            auto const instance = decisions_.location(input, view_);
            auto const all = results(input);
            if (all.empty()) known_.works_from = next_phase_;
            for (auto const& decision : all) {
                auto const next = decisions_.next_instances(decision, instance, view_);
                add_connection_failures(instance, next);
                bool const is_delay = std::holds_alternative<Delay>(decision.outcome);
                if (receiver(decision, instance)) known_.never_local_from = next_phase_;
                if (!next.empty()) known_.never_remote_from = next_phase_;
                auto const count = forwards(input, decision);
                // Any forwarder may discard the message (FORWARD-2).
                if (count > 0U) known_.lossless_from = known_.never_forwarded_from = next_phase_;
                if (is_within_limit(count)) continue;
                known_.works_from = next_phase_;
                bool const is_discarded =
                    std::holds_alternative<Forward>(decision.outcome) && !is_within_limit(1);
                if (is_discarded || (!is_delay && next.empty())) known_.never_dropped_from = next_phase_;
                if (std::any_of(next.begin(), next.end(),
                                [&](auto const& one) { return may_accept(one, next); }))
                    known_.lossless_from = next_phase_;
            }
        }
    }

    // A copy that leaves at the end of this phase is in flight for up to the tolerance.
    void add_connection_failures(InstanceNumber from, std::vector<NextInstance> const& next) {
        auto const& phases = chronology_.phases();
        if (next_phase_ == phases.size()) return;
        NetworkView const left{view_.version, phases[next_phase_].begin};
        for (auto const& one : next)
            if (one.accepts && may_lose_in_flight(chronology_, from, one.instance.value_or(0), left))
                paths_.connection_failures.insert(next_phase_);
    }

    [[nodiscard]] bool is_within_limit(std::optional<std::size_t> count) const {
        return count && *count <= chronology_.timeline().parameters().forward_limit;
    }

    // The maximum number of forwards before delivery, or nothing if delivery is not guaranteed.
    std::optional<std::size_t> forwards(DecisionInput const& input, DecisionResult const& decision) {
        auto const instance = decisions_.location(input, view_);
        if (receiver(decision, instance)) return 0;
        auto const next = decisions_.next_instances(decision, instance, view_);
        if (!decisions_.is_passable(next)) return std::nullopt;
        std::size_t most = 0;
        for (auto const& one : next) {
            auto const rest =
                one.accepts ? forwards(at_next(input, decision, one.instance.value_or(0))) : most;
            if (!rest) return std::nullopt;
            most = std::max(most, *rest);
        }
        return std::holds_alternative<Forward>(decision.outcome) ? most + 1 : most;
    }

    std::optional<std::size_t> forwards(DecisionInput const& input) {
        // Reaching an input that is still being evaluated means that the routes loop.
        auto const [known, is_new] = forwards_.try_emplace(input);
        if (!is_new) return known->second;
        std::size_t most = 0;
        for (auto const& decision : results(input)) {
            auto const count = forwards(input, decision);
            if (!count) return std::nullopt;
            most = std::max(most, *count);
        }
        return known->second = most;
    }

    Chronology const& chronology_;
    Decisions& decisions_;
    ProfileOverTime const& profile_;
    PathQuery const& query_;
    // The conversation may have these before a pin, and these after one.
    std::set<std::optional<BrokerIdentifier>> identifiers_;
    std::set<std::optional<BrokerIdentifier>> pins_;
    // The first phase in which each instance is a principal, or else the first that has not been checked.
    std::map<InstanceNumber, std::size_t> first_principal_phase_;
    // The copies that may be waiting in transit.
    std::map<DecisionInput, std::vector<Copy>> in_transit_;
    std::map<DecisionInput, std::optional<std::size_t>> forwards_;
    // The instances that a message has been at or been addressed to.
    std::set<InstanceNumber> visited_;
    std::size_t phase_ = 0;
    std::size_t next_phase_ = 0;
    NetworkView view_;
    Guarantees known_;
    Paths paths_;
};

}  // namespace

std::optional<std::size_t> Paths::first_arrival(Incarnation database, std::size_t sent) const {
    auto const found = destinations.find(database);
    return found == destinations.end() ? std::nullopt : first_from(found->second.arrivals, sent);
}

std::optional<std::size_t> Paths::first_blocked(std::size_t from) const { return first_from(blocked, from); }

bool Paths::may_drop(std::size_t from) const {
    return from < at_end.never_dropped_from ||
           from < std::min(at_end.lossless_from, never_dropped_in_transit_from);
}

Guarantees const& Paths::period_after(UtcTime from) const {
    auto const found = std::partition_point(earlier.begin(), earlier.end(),
                                            [&](Guarantees const& one) { return one.until <= from; });
    return found == earlier.end() ? at_end : *found;
}

Paths find_paths(Context& context, PathQuery const& query) { return PathFinder(context, query).find(); }

}  // namespace ssbroute::delivery::judge
