#include "conformance/runner/distribution.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <fmt/format.h>
#include <optional>
#include <string_view>
#include <utility>

#include "conformance/deduplication/probe.hpp"
#include "conformance/results/caveats.hpp"
#include "conformance/runner/recording.hpp"
#include "conformance/verdicts/generated_case.hpp"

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
OrFault<std::optional<int>> sent_to_first(Implementation& implementation, std::string const& scenario) {
    auto const sent_to = [](std::string_view address) {
        return Response(OneOutcome{Send{Address(std::string(address))}});
    };
    int count = 0;
    for (int i = 0; i < messages_per_sample; ++i) {
        auto const answer = implementation.ask(scenario);
        if (!answer) return tl::unexpected(answer.error());
        if (!*answer) return std::nullopt;
        if (**answer == sent_to(balanced_addresses[0]))
            ++count;
        else if (**answer != sent_to(balanced_addresses[1]))
            return std::nullopt;
    }
    return count;
}

CaseReport shape_report(std::string const& case_id, deduplication::ShapeResult const& result,
                        RunOptions const& options) {
    auto const golden = generated_case(result.scenario);
    DecisionCase const asked(golden, options.declared, options.conventions(), Traces::left_out);
    auto report = asked.report();
    report.id = case_id;
    report.title = "Copies of a route do not raise its share of the messages";
    report.source = "spec/routing.md, CHOOSE-0";
    // A wrong answer keeps the rules of its scenario.
    if (result.is_measured) report.rules = {id(Rule::choose_0)};
    add_reply(report, asked, result.response, result.judgement);
    report.evidence.clear();
    return report;
}

}  // namespace

void warn_of_fixed_picks(Report& report, Implementation& implementation) {
    for (auto const& pair : balanced_pairs) {
        auto const even = sent_to_first(implementation, balanced_scenario(pair));
        if (!even)
            add_warning(report,
                        fmt::format("with {}, the implementation {}", pair.description, even.error().why),
                        "The implementation failed on repeated messages for balanced routes.");
        else if (auto const sent = even->value_or(-1); sent == 0 || sent == messages_per_sample)
            add_warning(
                report,
                fmt::format("balanced routes never alternate: with {}, all {} messages took the same route",
                            pair.description, messages_per_sample),
                "Some balanced routes never alternate.");
    }
}

void run_deduplication_cases(Report& report, std::span<std::string const> case_ids,
                             std::size_t first_position, RunOptions const& options, Stop const& stop) {
    if (case_ids.empty()) return;
    // After the implementation was abandoned, the run has failed, and its report is complete without these.
    if (report.ending != Ending::complete) report.selected += case_ids.size();
    if (!tally_of(report).is_finished()) return;
    report.selected += case_ids.size();
    Implementation implementation(options.command, options.limits, stop);
    std::optional<Scenario> last_asked;
    auto const ask = [&](Scenario const& scenario, std::string const& json) {
        last_asked = scenario;
        return implementation.ask(json).map(
            [](std::optional<Response> response) { return std::move(response).value_or(Unsupported{}); });
    };
    for (auto const& case_id : case_ids) {
        auto const begun = std::chrono::steady_clock::now();
        auto result = deduplication::measure(case_id, ask);
        if (auto const fault = case_id == case_ids.back() ? implementation.end_and_check() : std::nullopt)
            result = deduplication::unmeasured(last_asked.value(), tl::unexpected(*fault));
        if (stop.requested()) {
            report.ending = Ending::interrupted;
            return;
        }
        if (!result) {
            --report.selected;
            continue;
        }
        auto& one = report.cases.emplace_back(shape_report(case_id, *result, options));
        one.position = first_position++;
        one.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begun).count();
        if (!result->warning.empty())
            add_warning(
                report, result->warning,
                "A broker identifier with more routes is picked more often, which is permitted (MATCH-3).");
    }
    if (report.cases.empty())
        report.notes.emplace_back("a set of outcomes shows no shares; answer with single outcomes");
}

}  // namespace ssbroute::conformance
