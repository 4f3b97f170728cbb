// Every permitted history of a timeline, or one of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <vector>

#include "delivery/simulation/moment.hpp"
#include "delivery/timeline/observation.hpp"
#include "delivery/timeline/timeline.hpp"

namespace ssbroute::delivery {

/// How far exploring goes.
struct Bounds {
    std::size_t states = 100'000;
    std::size_t histories = 1'000;
    /// The choices on all paths together. Exceeding it counts as too many states.
    std::size_t choices = std::numeric_limits<std::size_t>::max();
    /// If set, it is polled, and ends the exploration by returning true.
    std::function<bool()> is_canceled = {};
};

/// What exploring found, and whether a bound stopped it.
struct Histories {
    /// No two of them can be told apart by who observes them.
    std::vector<History> histories;
    /// The states visited. Equal states are merged only where there is a choice.
    std::size_t states = 0;
    /// `too_many_ways`: one routing decision exceeds `Limits::ways`.
    enum class End : std::uint8_t { complete, too_many_states, too_many_histories, too_many_ways, canceled };
    End end = End::complete;
    /// One for each history.
    std::vector<Backlog> backlogs = {};
};

/// Every permitted history, in the order of the choices that lead there.
Histories explore(Timeline const& timeline, ProfileOverTime const& profile, Bounds const& bounds = {},
                  Statuses statuses = Statuses::left_out);

/// One permitted history, drawn from a seed; `listener` hears it as it happens, and nothing of it is kept.
Backlog sample(Timeline const& timeline, std::uint64_t seed, ProfileOverTime const& profile,
               Listener const& listener, Statuses statuses = Statuses::left_out);

/// The same history, or nothing if the simulation has more states than that.
std::optional<History> sample_within(std::size_t states, Timeline const& timeline, std::uint64_t seed,
                                     ProfileOverTime const& profile);

}  // namespace ssbroute::delivery
