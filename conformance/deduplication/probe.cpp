#include "conformance/deduplication/probe.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <utility>
#include <variant>

#include "conformance/deduplication/shapes.hpp"
#include "conformance/verdicts/generated_case.hpp"
#include "formats/json/scenario_json.hpp"
#include "text/escape.hpp"
#include "text/phrases.hpp"

namespace ssbroute::conformance::deduplication {
namespace {

// A block repeats one request, so that a router that takes turns moves through the table. Each side has the
// copies in half of the blocks, so a correct router is expected to give them half of the messages, whichever
// side it prefers. A router that picks among the rows gives them nine tenths.
//
// A shape fails at three quarters. If blocks are independent, Hoeffding's inequality bounds a false failure
// by exp(-2 * 140 / 16) for one shape, and so by 2.8e-7 for the eleven that can fail.
constexpr std::size_t blocks = 140;
constexpr std::size_t requests_per_block = 4;
constexpr std::size_t max_failing_rival_count = blocks * requests_per_block / 4;
static_assert(shapes.size() == 12, "recompute the chance of a false failure");

// The order is shuffled, so that it cannot coincide with a router's turns.
std::vector<Side> copied_sides(generation::Dice& dice) {
    std::vector<Side> sides(blocks, Side::first);
    std::fill_n(sides.begin(), blocks / 2, Side::second);
    generation::shuffle(dice, sides);
    return sides;
}

Route const* route_taken(generation::ScenarioParts const& scenario, Response const& response) {
    for (auto const& route : scenario.searched().routes) {
        auto const outcome = scenario.is_outgoing() ? Outcome(Send{route.address, route.mirror_address})
                                                    : Outcome(Forward{route.address, route.mirror_address});
        if (response == Response(OneOutcome{outcome})) return &route;
    }
    return nullptr;
}

std::vector<std::string> table_lines(Scenario const& scenario) {
    auto const json = formats::write_scenario(scenario);
    std::vector<std::string> lines = {"message: " + formats::to_line(json.at("message"))};
    if (json.contains("now")) lines.push_back("now: " + formats::to_line(json.at("now")));
    for (auto const& database : json.at("instance").at("databases")) {
        if (!database.contains("routes") || database.at("routes").empty()) continue;
        lines.push_back(fmt::format("routes of {}:", database.at("name").get<std::string>()));
        for (auto const& route : database.at("routes")) lines.push_back("  " + formats::to_line(route));
    }
    return lines;
}

// The result for a reply that does not take one of the routes.
ShapeResult unmeasured(Shape const& shape, Scenario const& scenario, OrFault<Response> const& response) {
    if (auto const* declined = response ? std::get_if<Unsupported>(&*response) : nullptr)
        return {shape.id, Finding::unsupported, "unsupported: " + declined->why};
    auto judgement = assess(scenario, {}, response, conventions_required_if(true)).judgement;
    if (!is_failure(judgement.verdict))
        return {shape.id, Finding::answered_with_set, "a set of outcomes does not show their shares"};
    auto details = table_lines(scenario);
    if (!response && !response.error().error_tail.empty())
        details.push_back("end of standard error: " + response.error().error_tail);
    return {shape.id, Finding::wrong_answer, std::move(judgement.explanation), std::move(details)};
}

ShapeResult measure(Shape const& shape, generation::Dice& dice, Ask const& ask) {
    std::size_t copied_count = 0;
    std::size_t rival_count = 0;
    auto const counts = [&] {
        if (shape.layout == Layout::interleaved)
            return fmt::format(
                "two routes with {} copies each got {} messages, and the other two routes got {}", copies,
                copied_count, rival_count);
        return fmt::format("{} identical routes got {} messages, and the other route got {}", copies,
                           copied_count, rival_count);
    };
    std::vector<std::string> first_table;
    for (auto const side : copied_sides(dice)) {
        auto const contest = draw_contest(shape, side, dice);
        auto const scenario = contest.scenario.built();
        auto const json = formats::to_line(formats::write_scenario(scenario));
        if (first_table.empty()) first_table = table_lines(scenario);
        for (std::size_t i = 0; i < requests_per_block; ++i) {
            auto const response = ask(scenario, json);
            auto const* route = response ? route_taken(contest.scenario, *response) : nullptr;
            if (route == nullptr) return unmeasured(shape, scenario, response);
            auto const& copied = contest.copied_addresses;
            ++(std::find(copied.begin(), copied.end(), route->address) != copied.end() ? copied_count
                                                                                       : rival_count);
        }
        // The remaining blocks cannot raise the share to the threshold.
        if (rival_count > max_failing_rival_count) return {shape.id, Finding::fair_share, counts()};
    }
    std::string const problem = shape.layout == Layout::two_identifiers
                                    ? "copies of a route raise the share of its identifier (MATCH-3): "
                                    : "copies of a route raise its share (CHOOSE-0): ";
    return {shape.id, Finding::raised_share, problem + counts(), std::move(first_table)};
}

bool is_passed(ShapeResult const& result) { return result.finding == Finding::fair_share; }

bool is_wrong(ShapeResult const& result) {
    return result.finding == Finding::raised_share || result.finding == Finding::wrong_answer;
}

bool is_failed(ShapeResult const& result, bool is_strict) {
    return !result.only_warns && (is_wrong(result) || (is_strict && result.finding == Finding::unsupported));
}

}  // namespace

std::vector<ShapeResult> probe(Ask const& ask) {
    std::vector<ShapeResult> results;
    bool has_fault = false;
    for (auto const& shape : shapes) {
        generation::SeededDice dice(results.size());
        results.push_back(measure(shape, dice, [&](Scenario const& scenario, std::string const& json) {
            auto response = ask(scenario, json);
            has_fault = !response;
            return response;
        }));
        results.back().only_warns = shape.only_warns();
        if (has_fault) break;
    }
    return results;
}

bool is_warning(ShapeResult const& result) { return result.only_warns && is_wrong(result); }

bool passes(std::vector<ShapeResult> const& results, bool is_strict) {
    return std::any_of(results.begin(), results.end(),
                       [](auto const& one) { return is_passed(one) && !one.only_warns; }) &&
           std::none_of(results.begin(), results.end(),
                        [&](auto const& one) { return is_failed(one, is_strict); });
}

std::string results_text(std::vector<ShapeResult> const& results, bool is_strict, std::string_view caveats) {
    std::string text;
    std::size_t passed = 0;
    std::size_t failed = 0;
    std::size_t warned = 0;
    bool has_details = false;
    for (auto const& result : results) {
        std::string_view status = "skipped";
        if (is_passed(result)) {
            status = "passed";
            ++passed;
        } else if (is_failed(result, is_strict)) {
            status = "failed";
            ++failed;
        } else if (is_warning(result)) {
            status = "warning";
            ++warned;
        }
        text += fmt::format("{} {}: {}\n", status, result.shape, printable(result.summary));
        if (!result.details.empty() && !std::exchange(has_details, true))
            for (auto const& line : result.details) text += fmt::format("    {}\n", printable(line));
    }
    if (failed == 0 && !passes(results, is_strict))
        return text + "failed: no shape was measured for CHOOSE-0; the test needs single outcomes\n";
    if (failed == 0) text += caveats;
    return text + fmt::format("{} of {} shapes passed, {} failed, {} skipped{}\n", passed, shapes.size(),
                              failed, shapes.size() - passed - failed - warned,
                              warned == 0 ? "" : ", " + counted(warned, "warning"));
}

}  // namespace ssbroute::conformance::deduplication
