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

// The states before and after each choice, each once, and what happens between them. Copying and comparing a
// state takes time proportional to its size, so the steps without a choice run in place.
class Graph {
public:
    struct Edge {
        History happened;
        std::size_t to;

        friend bool operator==(Edge const&, Edge const&) = default;
    };

    Graph(Network const& network, ProfileOverTime const& profile, Bounds const& bounds)
        : network_(network), profile_(profile), bounds_(bounds) {}

    Histories::End build() {
        static_cast<void>(place_of(network_.start()));
        for (std::size_t node = 0; node < edges_.size(); ++node) {
            auto const state = std::exchange(states_[node], {}).value();
            if (!run_to_choice(node, state) && !branch(node, state)) return Histories::End::too_many_ways;
            if (size() > bounds_.states || choices_ > bounds_.choices) return Histories::End::too_many_states;
            if (bounds_.is_canceled && bounds_.is_canceled()) return Histories::End::canceled;
        }
        return Histories::End::complete;
    }

    [[nodiscard]] std::size_t size() const { return edges_.size() + passed_states_; }
    [[nodiscard]] std::vector<Edge> const& from(std::size_t state) const { return edges_[state]; }
    [[nodiscard]] Backlog const& backlog(std::size_t final_state) const { return backlogs_.at(final_state); }

private:
    // Adds the edge to the next choice or to the end. Returns false if the first step has a choice.
    bool run_to_choice(std::size_t node, NetworkState const& start) {
        PathArbiter arbiter(profile_);
        auto state = start;
        History happened;
        Listener const record = [&](Observation const& one) { happened.push_back(one); };
        std::size_t steps = 0;
        while (size() + steps <= bounds_.states && network_.step(state, arbiter, record) &&
               !arbiter.has_choice())
            ++steps;
        bool const is_end = !arbiter.has_choice();
        if (steps == 0) {
            if (is_end) backlogs_.emplace(node, network_.backlog(state));
            return is_end;
        }
        if (!is_end) {
            // A choice shows only once it is made, so the steps before it are repeated.
            state = start;
            happened.clear();
            for (std::size_t i = 0; i < steps; ++i) network_.step(state, arbiter, record);
        }
        passed_states_ += steps - 1;
        add_edge(node, std::move(happened), std::move(state));
        return true;
    }

    // Adds an edge for each way of the next step. Returns false if its decision has too many.
    bool branch(std::size_t node, NetworkState const& start) {
        if (auto const scenario = network_.next_decision(start);
            scenario && has_too_many_ways(*scenario, profile_))
            return false;
        ++choices_;
        PathArbiter arbiter(profile_);
        do {
            auto state = start;
            History happened;
            network_.step(state, arbiter, [&](Observation const& one) { happened.push_back(one); });
            add_edge(node, std::move(happened), std::move(state));
        } while (arbiter.move_on());
        return true;
    }

    void add_edge(std::size_t node, History happened, NetworkState after) {
        Edge edge{std::move(happened), place_of(std::move(after))};
        auto& edges = edges_[node];
        if (std::find(edges.begin(), edges.end(), edge) == edges.end()) edges.push_back(std::move(edge));
    }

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
    Bounds const& bounds_;
    std::size_t passed_states_ = 0;  // within the edges
    std::size_t choices_ = 0;
    std::unordered_map<std::string, std::size_t> places_;
    std::vector<std::vector<Edge>> edges_;
    std::unordered_map<std::size_t, Backlog> backlogs_;
    std::vector<std::optional<NetworkState>> states_;  // until its edges were found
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

Histories explore(Timeline const& timeline, ProfileOverTime const& profile, Bounds const& bounds,
                  Statuses statuses) {
    Network const network(timeline, profile, statuses);
    Graph graph(network, profile, bounds);
    Histories result;
    result.end = graph.build();
    result.states = graph.size();
    if (result.end != Histories::End::complete) return result;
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

std::optional<History> sample_within(std::size_t states, Timeline const& timeline, std::uint64_t seed,
                                     ProfileOverTime const& profile) {
    Network const network(timeline, profile, Statuses::left_out);
    auto state = network.start();
    SamplingArbiter arbiter(seed, profile.decision);
    History history;
    Listener const record = [&](Observation const& one) { history.push_back(one); };
    for (std::size_t i = 0; i < states; ++i)
        if (!network.step(state, arbiter, record)) return history;
    return std::nullopt;
}

}  // namespace ssbroute::delivery
