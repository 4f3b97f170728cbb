// An adapter in C++. Replace `route` with a call to your own router, and build it against an installation:
//   c++ -std=c++20 adapter.cpp $(pkg-config --cflags --libs ssbroute-testing nlohmann_json)
#include <iostream>
#include <nlohmann/json.hpp>
#include <ssbroute/testing/core.hpp>
#include <string>
#include <variant>

using namespace ssbroute;
using nlohmann::json;

namespace {

Outcome route(Scenario const& scenario) {
    RoutingProcess process(scenario);
    return sample(process, 0);
}

json with_addresses(char const* kind, auto const& outcome) {
    json result = {{"outcome", kind}, {"address", outcome.address.text()}};
    if (outcome.mirror_address) result["mirror_address"] = outcome.mirror_address->text();
    return result;
}

json outcome_json(Outcome const& outcome) {
    if (auto const* deliver = std::get_if<Deliver>(&outcome))
        return {{"outcome", "deliver"}, {"database", deliver->database}};
    if (auto const* send = std::get_if<Send>(&outcome)) return with_addresses("send", *send);
    if (auto const* forward = std::get_if<Forward>(&outcome)) return with_addresses("forward", *forward);
    if (auto const* delay = std::get_if<Delay>(&outcome))
        return {{"outcome", "delay"}, {"route_requested", delay->route_request == RouteRequest::made}};
    return {{"outcome", "drop"}};
}

json reply(json const& request) {
    if (request.contains("protocol"))
        return {{"protocol", 1}, {"implementation", "ssbroute library"}, {"version", "1"}};
    auto const id = request.contains("id") ? request["id"] : json();
    if (request.contains("timeline")) return {{"id", id}, {"unsupported", "timelines"}};
    if (!request.contains("scenario")) return {{"id", id}, {"error", "unknown request"}};
    auto const scenario = scenario_from_json(request["scenario"].dump());
    if (!scenario) return {{"id", id}, {"error", scenario.error().where + ": " + scenario.error().message}};
    return {{"id", id}, {"outcome", outcome_json(route(*scenario))}};
}

}  // namespace

int main() {
    std::ios::sync_with_stdio(false);
    // Flush each reply, because the suite waits for it.
    for (std::string line; std::getline(std::cin, line);)
        std::cout << reply(json::parse(line, nullptr, /*allow_exceptions=*/false)) << std::endl;
}
