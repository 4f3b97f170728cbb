// The simulator treats its input as complete, so it may follow only the paths that the input determines.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "diagnosis/estate/estate.hpp"
#include "diagnosis/trace/trace_route.hpp"

namespace ssbroute::diagnosis {

class UnknownPaths {
public:
    /// No path is unknown, as in a timeline.
    UnknownPaths() = default;
    /// The conversation must begin in a database of the estate.
    UnknownPaths(Estate const& estate, Conversation const& conversation);

    /// What is missing and how to supply it. Empty if the input determines every path.
    [[nodiscard]] std::string const& reason() const { return reason_; }
    /// Removes the traces of unknown paths. Returns false if the result of the conversation is unknown too,
    /// because no other path is blocked.
    bool remove_from(std::vector<delivery::RouteTrace>& traces) const;

private:
    struct UnknownHop {
        bool is_return = false;
        std::string server;
        std::optional<Address> address;  // unset if the path ends on the server

        [[nodiscard]] bool is_on(delivery::Leg const& leg) const;
    };

    std::string reason_;
    bool is_blocked_ = false;
    std::vector<UnknownHop> hops_;
};

}  // namespace ssbroute::diagnosis
