#include "conformance/verdicts/tolerance.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

namespace ssbroute::conformance {
namespace {

// Example 3 has such a route, but DEFINE-3 forbids it.
bool has_mirrored_route_without_identifier(Instance const& instance) {
    for (auto const& database : instance.databases())
        for (auto const* route : database.routes.as_given())
            if (route->mirror_address && !route->broker_instance) return true;
    return false;
}

// As in LOOP-1, the reading self-address decides whether a mirror address counts.
bool is_forward_to_self(Instance const& instance, Outcome const& outcome, Answers answers) {
    auto const* forward = std::get_if<Forward>(&outcome);
    if (forward == nullptr) return false;
    return instance.is_own_address(forward->address) ||
           ((answers & bit(Reading::self_address)) != 0 && forward->mirror_address &&
            instance.is_own_address(*forward->mirror_address));
}

}  // namespace

bool ToleratedReply::matches(Response const& reply) const {
    if (reply.index() != response.index()) return false;
    if (auto const* set = std::get_if<WholeSet>(&reply)) {
        auto const& outcomes = std::get<WholeSet>(response).outcomes;
        return std::is_permutation(outcomes.begin(), outcomes.end(), set->outcomes.begin(),
                                   set->outcomes.end());
    }
    return std::holds_alternative<Refused>(reply) || reply == response;
}

std::vector<ToleratedReply> tolerated_replies(Instance const& instance, std::span<Outcome const> permitted,
                                              Answers answers) {
    constexpr std::string_view rejected = "CREATE ROUTE rejects a mirrored route without an identifier";
    constexpr std::string_view loop =
        "forwarding to the instance's own address is a loop that ends in a drop";
    std::vector<ToleratedReply> replies;
    if (has_mirrored_route_without_identifier(instance))
        replies.push_back({Refused{std::string(rejected)}, rejected});

    auto const is_loop = [&](Outcome const& one) { return is_forward_to_self(instance, one, answers); };
    if (std::any_of(permitted.begin(), permitted.end(), is_loop)) {
        WholeSet dropping;
        for (auto const& one : permitted)
            if (!is_loop(one) && !std::holds_alternative<Drop>(one)) dropping.outcomes.push_back(one);
        dropping.outcomes.emplace_back(Drop{});
        replies.push_back({OneOutcome{Drop{}}, loop});
        replies.push_back({std::move(dropping), loop});
    }
    return replies;
}

Answers readings_of_tolerance(Instance const& instance, Outcome const& outcome) {
    auto const reading = bit(Reading::self_address);
    return is_forward_to_self(instance, outcome, reading) == is_forward_to_self(instance, outcome, 0)
               ? 0
               : reading;
}

}  // namespace ssbroute::conformance
