#include "support/odds.hpp"

#include <cstdint>
#include <fmt/format.h>
#include <numeric>
#include <variant>

#include "oracle/exploration.hpp"
#include "oracle/follow.hpp"
#include "support/asking.hpp"

namespace ssbroute::testing {
namespace {

struct Fraction {
    std::uint64_t numerator = 0;
    std::uint64_t denominator = 1;

    void add_one_in(std::uint64_t count) {
        numerator = numerator * count + denominator;
        denominator *= count;
        auto const divisor = std::gcd(numerator, denominator);
        numerator /= divisor;
        denominator /= divisor;
    }
};

Outcome without_mirror_address(Outcome outcome) {
    if (auto* send = std::get_if<Send>(&outcome)) send->mirror_address.reset();
    if (auto* forward = std::get_if<Forward>(&outcome)) forward->mirror_address.reset();
    return outcome;
}

}  // namespace

std::map<std::string, std::string> odds_by_address(ScenarioParts const& scenario) {
    RoutingProcess process(tested(scenario));
    Observer observer;
    std::map<std::string, Fraction> sums;
    explore(process, {}, OtherReadings::left_out, observer, [&](WayTaken const& path) {
        // Without other readings, a path consists only of picks.
        auto const followed = follow(process, path.way).value();
        std::uint64_t one_in = 1;
        for (auto const& choice : followed.choices) one_in *= choice.alternatives.size();
        sums[line(without_mirror_address(path.outcome))].add_one_in(one_in);
    });
    std::map<std::string, std::string> odds;
    for (auto const& [outcome, sum] : sums)
        odds[outcome] = fmt::format("{}/{}", sum.numerator, sum.denominator);
    return odds;
}

}  // namespace ssbroute::testing
