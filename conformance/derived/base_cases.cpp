#include "conformance/derived/base_cases.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string_view>
#include <tuple>
#include <utility>

#include "conformance/derived/contexts.hpp"
#include "conformance/derived/derived_id.hpp"
#include "conformance/derived/edition.hpp"

namespace ssbroute::conformance::derivation {
namespace {

std::size_t size_of(MutableCase const& test_case) {
    std::size_t size = 0;
    for (auto const& database : test_case.scenario.databases) size += 1 + database.routes.size();
    return size;
}

// Lower is better. Older editions come first, so that a new golden case only fills groups that were empty and
// never displaces a released case. A wrong router can hide behind the drop of FORWARD-1, a pending request or
// a contested outcome.
auto rank_of(BaseCase const& base) {
    auto const& test_case = base.test_case;
    return std::tuple(std::max(edition_of(base.original->id), first_derived_edition),
                      !test_case.is_outgoing() && !test_case.is_forwarding_on(),
                      test_case.scenario.pending_route_requests.size(), test_case.pinned_contested.size(),
                      size_of(test_case) + base.transformations.size());
}

}  // namespace

void BaseCase::apply(Transformation const& transformation) {
    transformation.apply(test_case);
    transformations.push_back(&transformation);
}

std::string BaseCase::id() const {
    std::vector<std::string_view> ids;
    for (auto const* one : transformations) ids.emplace_back(one->id);
    return fmt::format("{}{}/{}", derived_prefix, original->id, fmt::join(ids, "+"));
}

std::vector<BaseCase> base_cases_of(std::span<formats::GoldenCase const> originals) {
    constexpr std::size_t largest_base = 16;
    std::vector<BaseCase> bases;
    for (auto const& golden : originals)
        if (auto test_case = MutableCase::of(golden); test_case && size_of(*test_case) <= largest_base)
            bases.push_back({&golden, std::move(*test_case), {}});
    for (auto const& dimension : main_dimensions())
        for (std::size_t i = 0, count = bases.size(); i < count; ++i)
            for (auto const& transformation : dimension)
                if (transformation.applies(bases[i].test_case))
                    bases.emplace_back(BaseCase(bases[i])).apply(transformation);

    std::vector<std::pair<decltype(rank_of(bases.front())), std::size_t>> order;
    for (std::size_t i = 0; i < bases.size(); ++i) order.emplace_back(rank_of(bases[i]), i);
    std::ranges::sort(order);
    std::vector<BaseCase> sorted;
    for (auto const& [rank, i] : order) sorted.push_back(std::move(bases[i]));
    return sorted;
}

}  // namespace ssbroute::conformance::derivation
