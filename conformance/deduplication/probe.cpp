#include "conformance/deduplication/probe.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <utility>

#include "conformance/deduplication/shapes.hpp"
#include "conformance/verdicts/generated_case.hpp"
#include "formats/json/scenario_json.hpp"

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

std::string shares_text(Shape const& shape, std::size_t copied_count, std::size_t rival_count) {
    if (shape.layout == Layout::interleaved)
        return fmt::format("two routes with {} copies each got {} messages, and the other two routes got {}",
                           copies, copied_count, rival_count);
    return fmt::format("{} identical routes got {} messages, and the other route got {}", copies,
                       copied_count, rival_count);
}

std::string raised_share_text(Shape const& shape, std::string const& shares) {
    if (shape.only_warns()) return "copies of a route raise the share of its identifier (MATCH-3): " + shares;
    auto text = "copies of a route raise its share (CHOOSE-0): " + shares;
    if (shape.difference == Difference::mirror)
        text += "; routes are identical even if their mirror addresses differ";
    return text;
}

// The index of the shape is also the seed of its tables.
std::optional<ShapeResult> measure_shape(std::size_t index, Ask const& ask) {
    auto const& shape = shapes.at(index);
    generation::SeededDice dice(index);
    std::size_t copied_count = 0;
    std::size_t rival_count = 0;
    std::optional<ShapeResult> result;
    for (auto const side : copied_sides(dice)) {
        auto const contest = draw_contest(shape, side, dice);
        auto const scenario = contest.scenario.built();
        auto const json = formats::to_line(formats::write_scenario(scenario));
        std::optional<Response> correct_set;
        for (std::size_t i = 0; i < requests_per_block; ++i) {
            auto const response = ask(scenario, json);
            auto const* route = response ? route_taken(contest.scenario, *response) : nullptr;
            if (route == nullptr) {
                bool const is_judged = response && correct_set == *response;
                if (auto failure = is_judged ? std::nullopt : unmeasured(scenario, response)) return failure;
                correct_set = *response;
                ++rival_count;
                continue;
            }
            if (!result) result = ShapeResult{{Verdict::conforms, ""}, scenario, response, true};
            auto const& copied = contest.copied_addresses;
            ++(std::find(copied.begin(), copied.end(), route->address) != copied.end() ? copied_count
                                                                                       : rival_count);
        }
        // The remaining blocks cannot raise the share to the threshold.
        if (rival_count > max_failing_rival_count) break;
    }
    if (!result) return std::nullopt;
    auto const shares = shares_text(shape, copied_count, rival_count);
    result->judgement = rival_count > max_failing_rival_count
                            ? Judgement{Verdict::conforms, shares}
                            : Judgement{Verdict::violates, raised_share_text(shape, shares)};
    return result;
}

// So a case has the same index as its shape.
static_assert(shapes.back().only_warns());

}  // namespace

std::vector<std::string> const& case_ids() {
    static auto const all = [] {
        std::vector<std::string> ids;
        for (auto const& shape : shapes)
            if (!shape.only_warns()) ids.push_back(fmt::format("deduplication/{}", shape.id));
        return ids;
    }();
    return all;
}

bool is_case(std::string_view case_id) {
    return std::find(case_ids().begin(), case_ids().end(), case_id) != case_ids().end();
}

std::optional<ShapeResult> unmeasured(Scenario const& scenario, OrFault<Response> const& response) {
    auto judgement = assess(scenario, {}, response, Conventions::required).judgement;
    if (judgement.verdict < Verdict::unsupported) return std::nullopt;
    return ShapeResult{std::move(judgement), scenario, response};
}

std::optional<ShapeResult> measure(std::string_view case_id, Ask const& ask) {
    auto const found = std::find(case_ids().begin(), case_ids().end(), case_id);
    auto const index = static_cast<std::size_t>(found - case_ids().begin());
    auto result = measure_shape(index, ask);
    if (shapes.at(index).type != RouteType::picked_identifier || !result || !result->is_measured)
        return result;
    // Any shares are permitted for two identifiers, but a wrong answer or a crash is not.
    auto other = measure_shape(shapes.size() - 1, ask);
    if (!other || !is_failure(other->judgement.verdict)) return result;
    if (!other->is_measured) return other;
    result->warning = std::move(other->judgement.explanation);
    return result;
}

}  // namespace ssbroute::conformance::deduplication
