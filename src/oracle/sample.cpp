#include "oracle/sample.hpp"

#include <limits>

namespace ssbroute {

std::size_t SamplingArbiter::pick(Rule /*rule*/, std::size_t alternatives) {
    if (alternatives == 1) return 0;
    // The highest multiple of `alternatives` that fits: what is drawn beyond it would favor the first.
    auto const count = static_cast<std::uint64_t>(alternatives);
    auto const limit =
        std::numeric_limits<std::uint64_t>::max() - std::numeric_limits<std::uint64_t>::max() % count;
    for (;;) {
        auto const drawn = generator_.next();
        if (drawn < limit) return static_cast<std::size_t>(drawn % count);
    }
}

Outcome sample(RoutingProcess& process, std::uint64_t seed, Profile const& profile) {
    Observer nobody;
    return sample(process, seed, profile, nobody);
}

Outcome sample(RoutingProcess& process, std::uint64_t seed, Profile const& profile, Observer& observer) {
    SamplingArbiter arbiter(seed, profile);
    return process.run(arbiter, observer);
}

Picks sampled_picks(RoutingProcess& process, std::uint64_t seed, Profile const& profile) {
    SamplingArbiter arbiter(seed, profile);
    PickRecorder recorder(arbiter);
    Observer nobody;
    process.run(recorder, nobody);
    return recorder.picks();
}

}  // namespace ssbroute
