// Replies that the rules do not permit, but that a correct implementation can give (spec/routing.md,
// "Tolerated replies").
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "conformance/generation/conventions_mode.hpp"
#include "conformance/protocol/reply.hpp"
#include "conformance/verdicts/readings.hpp"
#include "model/scenario.hpp"

namespace ssbroute::conformance {

using generation::Conventions;

constexpr Conventions conventions_required_if(bool is_required) {
    return is_required ? Conventions::required : Conventions::optional;
}

struct ToleratedReply {
    /// A `Refused` stands for an error with any text.
    Response response;
    std::string_view reason;

    [[nodiscard]] bool matches(Response const& reply) const;
};

/// `permitted` lists the outcomes of a scenario with this instance under `answers`.
std::vector<ToleratedReply> tolerated_replies(Instance const& instance, std::span<Outcome const> permitted,
                                              Answers answers);

/// The readings that decide whether a reply is tolerated in place of this outcome.
Answers readings_of_tolerance(Instance const& instance, Outcome const& outcome);

}  // namespace ssbroute::conformance
