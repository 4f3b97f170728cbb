#include "delivery/simulation/histories.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "delivery/simulation/network.hpp"
#include "delivery/timeline/path_arbiter.hpp"
#include "oracle/sample.hpp"

namespace ssbroute::delivery {
namespace {

// One way of one step.
struct NextState {
    History happened;
    NetworkState after;
    bool goes_on = false;
};

// Every way of the next step that can be told from the others.
std::vector<NextState> ways_from(Network const& network, ProfileOverTime const& profile,
                                 NetworkState const& state) {
    std::vector<NextState> ways;
    std::vector<std::string> keys;
    PathArbiter arbiter(profile);
    do {
        NextState way{{}, state};
        way.goes_on =
            network.step(way.after, arbiter, [&](Observation const& one) { way.happened.push_back(one); });
        auto key = key_of(way.after);
        bool known = false;
        for (std::size_t i = 0; i < ways.size() && !known; ++i)
            known = keys[i] == key && ways[i].happened == way.happened;
        if (known) continue;
        keys.push_back(std::move(key));
        ways.push_back(std::move(way));
    } while (arbiter.move_on());
    return ways;
}

// The states that can be reached, each once, and what happens between them.
class Graph {
public:
    struct Edge {
        History happened;
        std::size_t to;
    };

    Graph(Network const& network, ProfileOverTime const& profile, std::size_t most)
        : network_(network), profile_(profile), most_(most) {}

    // False if the bound is reached.
    bool build() {
        static_cast<void>(place_of(network_.start()));
        for (std::size_t i = 0; i < edges_.size(); ++i) {
            auto const state = std::exchange(states_[i], {});
            for (auto& way : ways_from(network_, profile_, *state)) {
                if (!way.goes_on) {
                    backlogs_.emplace(i, network_.backlog(way.after));
                    continue;
                }
                auto const to = place_of(std::move(way.after));
                edges_[i].push_back({std::move(way.happened), to});
            }
            if (edges_.size() > most_) return false;
        }
        return true;
    }

    [[nodiscard]] std::size_t size() const { return edges_.size(); }
    [[nodiscard]] std::vector<Edge> const& from(std::size_t state) const { return edges_[state]; }
    [[nodiscard]] Backlog const& backlog(std::size_t final_state) const { return backlogs_.at(final_state); }

private:
    std::size_t place_of(NetworkState state) {
        auto const [place, is_new] = places_.try_emplace(key_of(state), edges_.size());
        if (is_new) {
            edges_.emplace_back();
            states_.emplace_back(std::move(state));
        }
        return place->second;
    }

    Network const& network_;
    ProfileOverTime const& profile_;
    std::size_t most_;
    std::unordered_map<std::string, std::size_t> places_;
    std::vector<std::vector<Edge>> edges_;
    std::unordered_map<std::size_t, Backlog> backlogs_;
    std::vector<std::optional<NetworkState>> states_;  // until its ways were found
};

std::string text_of(History const& history) {
    std::string text;
    for (auto const& one : history)
        text += fmt::format("{}\x1f{}\x1f{}\x1f{}\x1f{}\x1f{}\x1e", one.at.text(), one.instance, one.message,
                            static_cast<int>(one.part), static_cast<int>(one.kind), one.object);
    return text;
}

// The histories along a graph that has no way back.
class Listing {
public:
    Listing(Graph const& graph, std::size_t most) : graph_(graph), most_(most) {}

    // False if the bound is reached.
    bool list(std::size_t state) {
        // Without a choice there is nothing to come back to.
        while (graph_.from(state).size() == 1) {
            auto const& edge = graph_.from(state).front();
            history_.insert(history_.end(), edge.happened.begin(), edge.happened.end());
            state = edge.to;
        }
        bool goes_on = true;
        if (graph_.from(state).empty()) goes_on = keep(graph_.backlog(state));
        for (auto const& edge : graph_.from(state)) {
            if (!goes_on) break;
            auto const here = history_.size();
            history_.insert(history_.end(), edge.happened.begin(), edge.happened.end());
            goes_on = list(edge.to);
            history_.erase(history_.begin() + static_cast<History::difference_type>(here), history_.end());
        }
        return goes_on;
    }

    std::vector<History> found;
    std::vector<Backlog> backlogs;

private:
    bool keep(Backlog const& backlog) {
        if (!seen_.insert(text_of(history_)).second) return true;
        if (found.size() == most_) return false;
        found.push_back(history_);
        backlogs.push_back(backlog);
        return true;
    }

    Graph const& graph_;
    std::size_t most_;
    History history_;
    std::unordered_set<std::string> seen_;
};

}  // namespace

Histories explore(Timeline const& timeline, ProfileOverTime const& profile, Bounds bounds,
                  Statuses statuses) {
    Network const network(timeline, profile, statuses);
    Graph graph(network, profile, bounds.states);
    bool const is_whole = graph.build();
    Histories result;
    result.states = graph.size();
    if (!is_whole) {
        result.end = Histories::End::too_many_states;
        return result;
    }
    Listing listing(graph, bounds.histories);
    if (!listing.list(0)) result.end = Histories::End::too_many_histories;
    result.histories = std::move(listing.found);
    result.backlogs = std::move(listing.backlogs);
    return result;
}

Backlog sample(Timeline const& timeline, std::uint64_t seed, ProfileOverTime const& profile,
               Listener const& listener, Statuses statuses) {
    Network const network(timeline, profile, statuses);
    auto state = network.start();
    SamplingArbiter arbiter(seed, profile.decision);
    while (network.step(state, arbiter, listener)) {
    }
    return network.backlog(state);
}

}  // namespace ssbroute::delivery
