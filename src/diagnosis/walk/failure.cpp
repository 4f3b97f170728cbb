#include "diagnosis/walk/failure.hpp"

#include <utility>
#include <variant>

#include "diagnosis/checks/address_repair.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::diagnosis {
namespace {

// A message that can take more ways has no cause in a sentence.
constexpr Limits limits_of_a_cause{.ways = 20'000};

bool arrives(Scenario const& scenario, Known const& known, Outcome const& outcome) {
    auto const* address = next_address(outcome);
    if (address == nullptr) return std::holds_alternative<Deliver>(outcome);
    bool const comes_back =
        std::holds_alternative<Forward>(outcome) && scenario.instance().is_own_address(*address);
    return !comes_back && !repaired(*address, known.having_it);
}

}  // namespace

Known::Known(ServiceName const& service, Surroundings const& around) : surroundings(around) {
    for (auto const& server : around.other_servers)
        if (!server.instance.databases_with_service(service).empty()) having_it.push_back(server);
}

Address const* next_address(Outcome const& outcome) {
    if (auto const* send = std::get_if<Send>(&outcome)) return &send->address;
    if (auto const* forward = std::get_if<Forward>(&outcome)) return &forward->address;
    return nullptr;
}

std::optional<Failure> first_failure(Scenario const& scenario, Known const& known) {
    RoutingProcess process(scenario);
    auto const answer = answer_with_ways_within(limits_of_a_cause, process, {}, OtherReadings::left_out);
    if (!answer) return std::nullopt;
    for (auto const& found : *answer)
        if (!arrives(scenario, known, found.outcome))
            return Failure{found.outcome, trace(process, found, {}, OtherReadings::left_out)};
    return std::nullopt;
}

std::optional<Scenario> after(Scenario const& scenario, Change const& change) {
    auto instance = changed(scenario.instance(), change, scenario.now());
    if (!instance) return std::nullopt;
    auto result = Scenario::create(std::move(*instance), scenario.message(), scenario.now());
    if (!result) return std::nullopt;
    return std::move(*result);
}

}  // namespace ssbroute::diagnosis
