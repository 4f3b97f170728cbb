#include "delivery/judge/log_merge.hpp"

#include <algorithm>
#include <cstdint>
#include <deque>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <variant>

#include "delivery/judge/connections.hpp"

namespace ssbroute::delivery::judge {
namespace {

// The instances that the step may send a copy to.
std::set<InstanceNumber> destinations_of(Chronology const& time, Observation const& step) {
    if (step.kind != ObservationKind::send && step.kind != ObservationKind::forward) return {};
    auto const from = time.instance(step.instance);
    if (!from) return {};
    Address const address(step.object);
    std::set<InstanceNumber> result;
    for (auto const view : time.views(step.at, 0))
        if (auto const to = time.network(view).reached(*from, address)) result.insert(*to);
    return result;
}

// If both partners are the principal, the one at which a message did not arrive may respond to it.
std::set<InstanceNumber> other_principals(Chronology const& time, Observation const& arrival) {
    auto const here = time.instance(arrival.instance);
    if (!here || arrival.part != Part::message || entry(arrival.kind).object != "database") return {};
    auto const view = time.view_at(time.earliest(arrival.at));
    auto const database = time.network(view).database({*here, arrival.object});
    if (!database) return {};
    auto hosts = time.hosts(*database, view);
    if (hosts.erase(*here) == 0) return {};
    return hosts;
}

bool keeps_copy(ObservationKind kind) {
    return is_connection_failure(kind) || kind == ObservationKind::claims ||
           kind == ObservationKind::denies || kind == ObservationKind::delay ||
           kind == ObservationKind::request_route || kind == ObservationKind::hold;
}

// The departures to one instance that can cause one kind of step there.
struct Inflow {
    /// The times of those that are not merged yet, by the instance that they leave.
    std::map<InstanceNumber, std::list<UtcTime>> pending;
    /// The times of the merged ones that no step has used.
    std::multiset<UtcTime> unused;
    /// The copies that have taken a step and are still there.
    std::size_t waiting = 0;
    /// The time of the last merged one.
    std::optional<UtcTime> last;
};

// How likely it is that a step's cause is already merged, from most to least.
enum class Readiness : std::uint8_t {
    has_new_copy,
    has_waiting_copy,
    may_need_no_copy,
    follows_former_host,
    lacks_copy
};

// The logs that may still contain the cause of a step.
struct Dependencies {
    std::set<InstanceNumber> logs;
    Readiness readiness = Readiness::has_new_copy;
};

class LogMerge {
public:
    LogMerge(Chronology const& time, History const& steps)
        : time_(time),
          steps_(steps),
          logs_(time.timeline().instances().size() + 1),
          former_hosts_(logs_.size()) {
        for (std::size_t i = 0; i < steps.size(); ++i) {
            // The last log has the steps of unknown instances, which the judge rejects.
            auto const log = time.instance(steps[i].instance).value_or(logs_.size() - 1);
            logs_[log].push_back(i);
            for (auto* inflow : inflows_fed_by(steps[i])) inflow->pending[log].push_back(steps[i].at);
        }
        for (std::size_t event = 0; event < time.timeline().events().size(); ++event) add_former_hosts(event);
    }

    std::vector<std::size_t> merge() {
        for (InstanceNumber log = 0; log < logs_.size(); ++log)
            if (!logs_[log].empty()) heads_.insert(head(log));
        std::vector<std::size_t> order;
        order.reserve(steps_.size());
        while (!heads_.empty()) {
            auto const log = next_log();
            order.push_back(logs_[log].front());
            record(log, steps_[order.back()]);
            heads_.erase(head(log));
            logs_[log].pop_front();
            if (!logs_[log].empty()) heads_.insert(head(log));
        }
        return order;
    }

private:
    // The time and position of a log's next step, and the log.
    using Head = std::tuple<UtcTime, std::size_t, InstanceNumber>;

    [[nodiscard]] Observation const& next_step(InstanceNumber log) const {
        return steps_[logs_[log].front()];
    }
    [[nodiscard]] Head head(InstanceNumber log) const { return {next_step(log).at, logs_[log].front(), log}; }

    void add_former_hosts(std::size_t event) {
        auto const& timeline = time_.timeline();
        auto const& [at, kind] = timeline.events()[event];
        auto const add = [&](Endpoint const& place, UtcTime when) {
            auto const database = timeline.after(event).database(place).value_or(0);
            for (auto const from : time_.hosts(database, {event, when}))
                for (auto const to : time_.hosts(database, {event + 1, when}))
                    if (from != to) former_hosts_[to].emplace(when, from);
        };
        if (auto const* moved = std::get_if<DatabaseMoved>(&kind)) add(moved->database, at);
        if (auto const* changed = std::get_if<RoleChanged>(&kind))
            for (auto const& one : timeline.instances()[changed->instance].mirrored_databases)
                add({changed->instance, one.name}, at);
    }

    std::vector<Inflow*> inflows_fed_by(Observation const& step) {
        auto const message = time_.message(step.message);
        if (!message) return {};
        std::vector<Inflow*> result;
        for (auto const to : destinations_of(time_, step)) {
            result.push_back(&copies_[{to, *message, step.part}]);
            result.push_back(&conversations_[{to, time_.send(*message).conversation, step.part}]);
            if (step.part == Part::message) result.push_back(&responses_[{to, *message}]);
        }
        for (auto const to : other_principals(time_, step)) {
            result.push_back(&responses_[{to, *message}]);
            result.push_back(&conversations_[{to, time_.send(*message).conversation, step.part}]);
        }
        return result;
    }

    // The departures that can have brought the step's copy, or null if there are none.
    Inflow* inflow_of(InstanceNumber log, MessageKey message, Observation const& step) {
        auto const copies = copies_.find({log, message, step.part});
        if (step.kind != ObservationKind::send && copies != copies_.end()) return &copies->second;
        auto const responses = responses_.find({log, message});
        return step.part != Part::message && responses != responses_.end() ? &responses->second : nullptr;
    }

    // Follows the dependencies of the earliest step to one that has none. If they form a cycle, one of them
    // is false, so the readiest step goes first.
    InstanceNumber next_log() {
        std::vector<InstanceNumber> visited = {std::get<2>(*heads_.begin())};
        std::pair best(Readiness::lacks_copy, *heads_.begin());
        for (std::size_t i = 0; i < visited.size(); ++i) {
            auto const found = dependencies(visited[i]);
            if (found.logs.empty()) return visited[i];
            best = std::min(best, std::pair(found.readiness, head(visited[i])));
            for (auto const log : found.logs)
                if (std::find(visited.begin(), visited.end(), log) == visited.end()) visited.push_back(log);
        }
        return std::get<2>(best.second);
    }

    Dependencies dependencies(InstanceNumber log) {
        auto const& step = next_step(log);
        auto const message = time_.message(step.message);
        Dependencies result;
        if (!message) return result;
        auto const wait_for = [&](Inflow const& inflow, Readiness readiness) {
            for (auto const& [from, times] : inflow.pending) {
                if (from == log || times.empty() || time_.latest(step.at) < times.front()) continue;
                result.logs.insert(from);
                result.readiness = std::max(result.readiness, readiness);
            }
        };
        auto const& send = time_.send(*message);
        auto const* own = inflow_of(log, *message, step);
        auto const readiness = own == nullptr ? Readiness::lacks_copy : readiness_of(*own, step);
        if (step.kind == ObservationKind::acknowledge && readiness != Readiness::has_new_copy) {
            // The acknowledgement of any other message may cover this one.
            auto const& all = conversations_[{log, send.conversation, step.part}];
            wait_for(all, time_.earliest(step.at) <= all.last ? Readiness::may_need_no_copy : readiness);
        } else if (own != nullptr) {
            wait_for(*own, readiness);
        } else if (send.sent_by == SentBy::target) {
            // A reply needs an arrival, which may not be logged.
            auto const& all = conversations_[{log, send.conversation, Part::message}];
            if (!all.last) wait_for(all, Readiness::may_need_no_copy);
        }
        wait_for_former_hosts(log, step.at, result);
        return result;
    }

    [[nodiscard]] Readiness readiness_of(Inflow const& inflow, Observation const& step) const {
        if (inflow.unused.lower_bound(time_.earliest(step.at)) != inflow.unused.end())
            return Readiness::has_new_copy;
        if (inflow.waiting > 0 && step.kind != ObservationKind::duplicate) return Readiness::has_waiting_copy;
        // A message may be held without a step, and acknowledged late or more than once.
        bool const may_be_late = step.kind == ObservationKind::deliver || step.kind == ObservationKind::send;
        return inflow.last && may_be_late ? Readiness::may_need_no_copy : Readiness::lacks_copy;
    }

    // A database takes the state of its conversations along, without a step.
    void wait_for_former_hosts(InstanceNumber log, UtcTime at, Dependencies& result) const {
        auto const& hosts = former_hosts_[log];
        for (auto one = hosts.lower_bound(time_.earliest(at));
             one != hosts.end() && one->first <= time_.latest(at); ++one) {
            auto const& [moved, host] = *one;
            if (logs_[host].empty() || time_.latest(std::min(at, moved)) < next_step(host).at) continue;
            result.logs.insert(host);
            result.readiness = std::max(result.readiness, Readiness::follows_former_host);
        }
    }

    // A response shows that the copy which left at that time has arrived, even without a step.
    void record_omitted_arrival(InstanceNumber log, MessageKey message, UtcTime left) {
        auto const copies = copies_.find({log, message, Part::message});
        if (copies == copies_.end()) return;
        auto& unused = copies->second.unused;
        if (unused.count(left) > responses_.at({log, message}).unused.count(left))
            unused.erase(unused.find(left));
    }

    void record(InstanceNumber log, Observation const& step) {
        auto const message = time_.message(step.message);
        if (auto* own = message ? inflow_of(log, *message, step) : nullptr) {
            if (auto const copy = own->unused.lower_bound(time_.earliest(step.at));
                copy != own->unused.end()) {
                auto const left = *copy;
                own->unused.erase(copy);
                if (step.kind == ObservationKind::send) record_omitted_arrival(log, *message, left);
                ++own->waiting;
            }
            if (own->waiting > 0 && !keeps_copy(step.kind)) --own->waiting;
        }
        for (auto* inflow : inflows_fed_by(step)) {
            inflow->pending[log].pop_front();
            inflow->unused.insert(step.at);
            inflow->last = step.at;
        }
    }

    Chronology const& time_;
    History const& steps_;
    // By instance: the positions of its remaining steps, and when it took a database over from which other.
    std::vector<std::deque<std::size_t>> logs_;
    std::vector<std::multimap<UtcTime, InstanceNumber>> former_hosts_;
    std::set<Head> heads_;
    // A departure can cause a step for its copy, a response, or a step for another message of its
    // conversation.
    std::map<std::tuple<InstanceNumber, MessageKey, Part>, Inflow> copies_;
    std::map<std::pair<InstanceNumber, MessageKey>, Inflow> responses_;
    std::map<std::tuple<InstanceNumber, std::size_t, Part>, Inflow> conversations_;
};

}  // namespace

std::vector<std::size_t> causal_order(Chronology const& time, History const& logs) {
    return LogMerge(time, logs).merge();
}

bool may_cause(Chronology const& time, Observation const& departure, Observation const& step) {
    bool const is_related =
        departure.message == step.message
            ? departure.part == step.part || departure.part == Part::message
            : departure.part == Part::acknowledgement && step.kind == ObservationKind::acknowledge;
    auto const instance = time.instance(step.instance);
    return is_related && instance && departure.instance != step.instance &&
           departure.at <= time.latest(step.at) && destinations_of(time, departure).contains(*instance);
}

}  // namespace ssbroute::delivery::judge
