#include "model/outcome_words.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string_view>

#include "model/match.hpp"
#include "text/phrases.hpp"
#include "text/utf_8.hpp"

namespace ssbroute {
namespace {

bool asks_for_a_route(Delay const& delay) { return delay.route_request == RouteRequest::made; }

std::string to_addresses(std::string_view verb, Address const& address, std::string_view joint,
                         std::optional<Address> const& mirror) {
    auto const text = fmt::format("{} to {}", verb, quoted_if_empty(address.text()));
    return mirror ? fmt::format("{} {} {}", text, joint, quoted_if_empty(mirror->text())) : text;
}

std::string to_principal(std::string_view verb, Address const& address,
                         std::optional<Address> const& mirror) {
    return fmt::format("{} to {}", verb,
                       addresses_in_words(address.text(), mirror ? &mirror->text() : nullptr));
}

}  // namespace

std::string in_words(Outcome const& outcome) {
    return std::visit(
        Match{[](Deliver const& one) { return "deliver to the service in database " + one.database; },
              [](Send const& one) { return to_principal("send", one.address, one.mirror_address); },
              [](Forward const& one) { return to_principal("forward", one.address, one.mirror_address); },
              [](Delay const& one) {
                  return std::string(asks_for_a_route(one)
                                         ? "delay, and ask the dynamic routing service for a route"
                                         : "delay");
              },
              [](Drop const&) { return std::string("drop"); }},
        outcome);
}

std::string as_done(Outcome const& outcome) {
    return std::visit(
        Match{
            [](Deliver const& one) {
                return fmt::format("delivered to the service in database '{}'", shortened(one.database, 80));
            },
            [](Send const& one) { return to_addresses("sent", one.address, "or", one.mirror_address); },
            [](Forward const& one) {
                return to_addresses("forwarded", one.address, "or", one.mirror_address);
            },
            [](Delay const& one) {
                return std::string(asks_for_a_route(one) ? "delayed while a route is requested" : "delayed");
            },
            [](Drop const&) { return std::string("dropped"); }},
        outcome);
}

std::string as_done(std::vector<Outcome> const& outcomes) {
    constexpr std::size_t most_shown = 6;
    auto const shown = std::min(outcomes.size(), most_shown);
    std::vector<std::string> parts;
    parts.reserve(shown + 1);
    for (std::size_t i = 0; i < shown; ++i) parts.push_back(as_done(outcomes[i]));
    if (shown < outcomes.size()) parts.push_back(fmt::format("{} more", outcomes.size() - shown));
    return fmt::format("{}", fmt::join(parts, ", or "));
}

std::string by_members(Outcome const& outcome) {
    return std::visit(
        Match{[](Deliver const& one) { return "deliver to " + quoted_if_empty(one.database); },
              [](Send const& one) {
                  return to_addresses("send", one.address, "with mirror_address", one.mirror_address);
              },
              [](Forward const& one) {
                  return to_addresses("forward", one.address, "with mirror_address", one.mirror_address);
              },
              [](Delay const& one) {
                  return std::string(asks_for_a_route(one) ? "delay with route_requested" : "delay");
              },
              [](Drop const&) { return std::string("drop"); }},
        outcome);
}

std::string addresses_in_words(std::string const& address, std::string const* mirror_address) {
    if (mirror_address == nullptr) return quoted_if_empty(address);
    return fmt::format("{} or {}, whichever is the principal", quoted_if_empty(address),
                       quoted_if_empty(*mirror_address));
}

}  // namespace ssbroute
