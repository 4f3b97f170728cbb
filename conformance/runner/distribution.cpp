#include "conformance/runner/distribution.hpp"

#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <string_view>
#include <utility>

#include "conformance/results/caveats.hpp"

namespace ssbroute::conformance {
namespace {

using formats::OrderedJson;

constexpr int messages_per_sample = 60;

constexpr std::array<std::string_view, 2> balanced_addresses = {"TCP://east:4022", "TCP://west:4022"};

struct BalancedRoutes {
    std::string_view description;
    std::array<std::string_view, 2> identifiers;
};

constexpr std::array balanced_pairs = {
    BalancedRoutes{"two routes for one service", {}},
    BalancedRoutes{"routes to two broker instances of one service",
                   {"1c6f3a52-7d94-4b08-a1e3-5f2b8c9d0e47", "8e2d5b71-3a6c-4f19-b7d0-94c1e6a3f825"}},
};

std::string balanced_scenario(BalancedRoutes const& pair) {
    auto routes = OrderedJson::array();
    for (std::size_t side = 0; side < balanced_addresses.size(); ++side) {
        OrderedJson route = {{"name", fmt::format("Route{}", routes.size() + 1)},
                             {"remote_service_name", "Stock"},
                             {"address", balanced_addresses[side]}};
        if (!pair.identifiers[side].empty()) route["broker_instance"] = pair.identifiers[side];
        routes.push_back(std::move(route));
    }
    return fmt::format(
        R"({{"instance": {{"databases": [{{"name": "Shop", "routes": {}}}, {{"name": "msdb"}}]}}, )"
        R"("message": {{"origin_database": "Shop", "to_service_name": "Stock"}}}})",
        formats::to_line(routes));
}

// The number of messages sent to the first address, if every message is sent to one of the two.
std::optional<int> sent_to_first(Implementation& implementation, std::string const& scenario) {
    auto const sent_to = [](std::string_view address) {
        return Response(OneOutcome{Send{Address(std::string(address))}});
    };
    int count = 0;
    for (int i = 0; i < messages_per_sample; ++i) {
        auto const answer = implementation.ask(scenario);
        if (!answer || !*answer) return std::nullopt;
        if (**answer == sent_to(balanced_addresses[0]))
            ++count;
        else if (**answer != sent_to(balanced_addresses[1]))
            return std::nullopt;
    }
    return count;
}

}  // namespace

void warn_of_fixed_picks(Report& report, Implementation& implementation) {
    for (auto const& pair : balanced_pairs) {
        auto const even = sent_to_first(implementation, balanced_scenario(pair));
        if (!even) continue;
        if (*even == 0 || *even == messages_per_sample)
            add_warning(
                report,
                fmt::format("balanced routes never alternate: with {}, all {} messages took the same route",
                            pair.description, messages_per_sample),
                "Some balanced routes never alternate.");
    }
}

std::optional<std::vector<deduplication::ShapeResult>> probe_deduplication(Implementation& implementation) {
    bool is_interrupted = false;
    auto results = deduplication::probe([&](Scenario const& /*scenario*/, std::string const& json) {
        return implementation.ask(json).map([&](std::optional<Response> response) {
            is_interrupted = is_interrupted || !response;
            return std::move(response).value_or(Unsupported{});
        });
    });
    if (is_interrupted) return std::nullopt;
    implementation.end();
    return results;
}

void warn_of_raised_shares(Report& report, Implementation& implementation) {
    auto const results = probe_deduplication(implementation);
    if (!results) return;
    std::vector<std::string_view> raised;
    std::vector<std::string> permitted;
    for (auto const& result : *results) {
        if (result.finding != deduplication::Finding::raised_share) continue;
        if (result.only_warns)
            permitted.push_back(result.summary);
        else
            raised.push_back(result.shape);
    }
    // A router that does not deduplicate usually picks identifiers by row too, which needs no second caveat.
    auto const* const caveat =
        raised.empty()
            ? "A broker identifier with more routes is picked more often, which is permitted (MATCH-3)."
            : "Copies of a route attract extra messages; run `conform --deduplication`.";
    for (auto& warning : permitted) add_warning(report, std::move(warning), caveat);
    if (!raised.empty())
        add_warning(report,
                    fmt::format("copies of a route raise its share, although identical routes count as one "
                                "(CHOOSE-0), in these "
                                "shapes: {}. `conform --deduplication` shows the table and the counts",
                                fmt::join(raised, ", ")),
                    caveat);
}

}  // namespace ssbroute::conformance
