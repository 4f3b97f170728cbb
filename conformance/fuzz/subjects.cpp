#include "conformance/fuzz/subjects.hpp"

#include <fmt/format.h>
#include <utility>

#include "conformance/derived/request_json.hpp"
#include "conformance/generation/drawing.hpp"
#include "conformance/timelines/adapted_timeline.hpp"
#include "conformance/timelines/derived_timelines.hpp"
#include "conformance/timelines/timeline_verdict.hpp"
#include "formats/json/timelines/timeline_json.hpp"
#include "text/phrases.hpp"

namespace ssbroute::conformance {
namespace {

using formats::OrderedJson;

OrderedJson found_case(Judgement const& judgement) {
    return {{"id", "shrunk"}, {"title", "Found by ssbroute fuzz: " + judgement.explanation}};
}

delivery::Timeline adapted_to(delivery::Timeline timeline, DeclaredParameters const& parameters,
                              delivery::Timing timing) {
    if (is_adapted(timeline, parameters, timing)) return timeline;
    return formats::read_timeline(
               adapted(formats::Json(formats::write_timeline(timeline)), parameters, timing))
        .value();
}

}  // namespace

FuzzedScenario FuzzedScenario::draw(std::uint64_t seed, Conventions conventions) {
    return {seed, generation::PaddedScenario::draw(seed, conventions), conventions};
}

std::string FuzzedScenario::question() const { return formats::to_line(request_json(parts())); }

Assessment FuzzedScenario::assess(PartialProfile const& declared, OrFault<Response> const& answer,
                                  Stop const& /*stop*/) const {
    return conformance::assess(parts().built(), declared, answer, conventions);
}

std::vector<FuzzedScenario> FuzzedScenario::simpler() const {
    std::vector<FuzzedScenario> all;
    for (auto& one : drawn.simpler()) all.push_back({seed, std::move(one), conventions});
    return all;
}

std::vector<std::string_view> FuzzedScenario::rules(Judgement const& /*judgement*/) const {
    std::vector<std::string_view> ids;
    for (auto const rule : generated_case(parts().built()).rules) ids.push_back(id(rule));
    return ids;
}

std::string FuzzedScenario::size() const {
    auto const scenario = parts().built();
    std::size_t count = 0;
    for (auto const& database : scenario.instance().databases()) count += database.routes.size();
    return counted(count, "route");
}

OrderedJson FuzzedScenario::group(Judgement const& judgement) const {
    auto const scenario = request_json(parts());
    auto one = found_case(judgement);
    if (scenario.contains("now")) one["now"] = scenario["now"];
    one["message"] = scenario["message"];
    auto flat = formats::write_flat(generated_case(parts().built()));
    for (auto const* name : {"rules", "permitted", "contested"}) one[name] = flat[name];
    return {{"group", fmt::format("found/{}", seed)},
            {"source", fmt::format("ssbroute fuzz {}--seed {} --cases 1",
                                   conventions == Conventions::required ? "--optional " : "", seed)},
            {"instance", scenario["instance"]},
            {"cases", OrderedJson::array({std::move(one)})}};
}

FuzzedTimeline FuzzedTimeline::draw(std::uint64_t seed, DeclaredParameters const& parameters,
                                    delivery::Timing timing) {
    generation::SeededDice dice(seed);
    if (auto row = generation::draw_paced_row(dice, generation::rows::Size::any))
        return of_row(seed, std::move(*row), parameters, timing);
    return {seed, adapted_to(generation::draw_free_timeline(dice), parameters, timing), timing};
}

FuzzedTimeline FuzzedTimeline::of_row(std::uint64_t seed, generation::PacedRow origin,
                                      DeclaredParameters const& parameters, delivery::Timing timing) {
    origin.pace.longest_wait = longest_wait_for(parameters, timing);
    auto built = adapted_to(timeline_of(origin.row, origin.pace), parameters, timing);
    return {seed, std::move(built), timing, std::move(origin), parameters};
}

FuzzedTimeline FuzzedTimeline::derived(std::string const& id, DeclaredParameters const& parameters,
                                       delivery::Timing timing) {
    auto built = derived_timeline(id, longest_wait_for(parameters, timing)).timeline;
    return {
        .seed = 0, .timeline = adapted_to(std::move(built), parameters, timing), .timing = timing, .id = id};
}

std::string FuzzedTimeline::question() const { return formats::to_line(formats::write_timeline(timeline)); }

Assessment FuzzedTimeline::assess(PartialProfile const& declared, OrFault<Response> const& answer,
                                  Stop const& stop) const {
    if (!answer) return {judge_lost_history(answer.error()), std::nullopt};
    auto judgement =
        judge(formats::GoldenTimeline{"", "", "", timeline, {}, {}, {}, {}}, *answer, declared, timing, stop);
    if (judgement.verdict > Verdict::contested) return {std::move(judgement), std::nullopt};
    auto evidence = std::move(judgement.evidence);
    return {std::move(judgement), std::move(evidence)};
}

std::vector<FuzzedTimeline> FuzzedTimeline::simpler() const {
    std::vector<FuzzedTimeline> all;
    if (origin)
        for (auto const& row : generation::rows::simpler(origin->row))
            all.push_back(of_row(seed, {row, origin->pace}, parameters, timing));
    for (auto& one : generation::simpler(timeline)) all.push_back({seed, std::move(one), timing});
    return all;
}

std::vector<std::string_view> FuzzedTimeline::rules(Judgement const& judgement) {
    return {judgement.violated_rule};
}

// The end of the quiet period is not counted.
std::string FuzzedTimeline::size() const { return counted(timeline.events().size() - 1, "event"); }

OrderedJson FuzzedTimeline::group(Judgement const& judgement) const {
    auto one = found_case(judgement);
    one["rules"] = OrderedJson::array();
    if (delivery::rule_over_time_with_id(judgement.violated_rule))
        one["rules"].push_back(judgement.violated_rule);
    return {{"group", fmt::format("found/timeline-{}", seed)},
            {"source", fmt::format("ssbroute fuzz --timelines --seed {} --cases 1", seed)},
            {"timeline", formats::write_timeline(timeline)},
            {"cases", OrderedJson::array({std::move(one)})}};
}

}  // namespace ssbroute::conformance
