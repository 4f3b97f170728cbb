// The copies that each forwarder has passed on, or has discarded although it could have passed them on.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "delivery/judge/validator.hpp"

namespace ssbroute::delivery::judge {

class ForwarderLog {
public:
    void record_forward(InstanceNumber instance, UtcTime at) { forwarders_[instance].forwards.insert(at); }
    /// `instead` has the steps that would have passed the copy on.
    void record_discard(InstanceNumber instance, UtcTime at, std::vector<Observation> const& instead);

    /// Needs the whole history, because the steps of different conversations can be listed in any order.
    [[nodiscard]] std::optional<Violation> missing_forward() const;

private:
    struct Forwarder {
        std::set<UtcTime> forwards;
        std::map<UtcTime, std::vector<Observation>> discards;
    };

    std::map<InstanceNumber, Forwarder> forwarders_;
};

}  // namespace ssbroute::delivery::judge
