#include "conformance/verdicts/outcome_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/match.hpp"
#include "model/outcome_words.hpp"
#include "text/escape.hpp"
#include "text/phrases.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::conformance {
namespace {

// More outcomes than that are counted, not listed.
constexpr std::size_t most_outcomes = 6;

// What `outcome` lacks of `permitted`, if it is the same otherwise.
std::string_view missing_member(Outcome const& outcome, Outcome const& permitted) {
    auto without = permitted;
    auto const lacks = [&] { return !same(permitted, without) && same(outcome, without); };
    if (auto* delay = std::get_if<Delay>(&without)) {
        delay->route_request = RouteRequest::none;
        return lacks() ? "route_requested" : "";
    }
    if (auto* send = std::get_if<Send>(&without)) send->mirror_address.reset();
    if (auto* forward = std::get_if<Forward>(&without)) forward->mirror_address.reset();
    return lacks() ? "mirror_address" : "";
}

}  // namespace

std::string text(std::span<Outcome const> outcomes) {
    std::vector<std::string> parts;
    for (auto const& outcome : outcomes.first(std::min(outcomes.size(), most_outcomes)))
        parts.push_back(visible(by_members(outcome)));
    auto const more = outcomes.size() - parts.size();
    auto const list = fmt::format("{}", fmt::join(parts, ", "));
    return more == 0 ? list : fmt::format("{} and {} more", list, more);
}

std::string text(Response const& response) {
    return std::visit(
        Match{[](OneOutcome const& one) { return visible(by_members(one.outcome)); },
              [](WholeSet const& set) {
                  return fmt::format("permitted: {}", text(std::span<Outcome const>(set.outcomes)));
              },
              [](OneHistory const& one) { return counted(one.history.size(), "step"); },
              [](AllHistories const& all) { return counted(all.histories.size(), "history", "histories"); },
              [](Unsupported const& one) { return "unsupported: " + shortened(one.why); },
              [](Refused const& one) { return "error: " + shortened(one.why); }},
        response);
}

std::string text(Response const& response, std::span<Outcome const> permitted) {
    auto const* one = std::get_if<OneOutcome>(&response);
    if (one == nullptr) return text(response);
    for (auto const& other : permitted)
        if (auto const member = missing_member(one->outcome, other); !member.empty())
            return fmt::format("{} without {}", text(response), member);
    return text(response);
}

std::string text(std::span<Rule const> passed) {
    std::vector<std::string_view> ids;
    for (auto const rule : passed) ids.push_back(id(rule));
    return fmt::format("{}", fmt::join(ids, ", "));
}

}  // namespace ssbroute::conformance
