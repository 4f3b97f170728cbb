// The two kinds of fuzzer input, with the operations to generate, serialize, judge and shrink them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/generation/padded_scenario.hpp"
#include "conformance/generation/scenario_parts.hpp"
#include "conformance/generation/timelines/timelines.hpp"
#include "conformance/protocol/declared_parameters.hpp"
#include "conformance/protocol/stop.hpp"
#include "conformance/verdicts/generated_case.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"

namespace ssbroute::conformance {

struct FuzzedScenario {
    std::uint64_t seed;
    generation::PaddedScenario drawn;
    Conventions conventions;

    static FuzzedScenario draw(std::uint64_t seed, Conventions conventions);
    [[nodiscard]] generation::ScenarioParts parts() const { return drawn.parts(); }
    [[nodiscard]] std::string question() const;
    [[nodiscard]] Assessment assess(PartialProfile const& declared, OrFault<Response> const& answer,
                                    Stop const& stop) const;
    [[nodiscard]] std::vector<FuzzedScenario> simpler() const;
    /// The rules that distinguish this failure from others with the same verdict.
    [[nodiscard]] std::vector<std::string_view> rules(Judgement const& judgement) const;
    /// For example, "3 routes".
    [[nodiscard]] std::string size() const;
    /// A golden group with this one case.
    [[nodiscard]] formats::OrderedJson group(Judgement const& judgement) const;
};

struct FuzzedTimeline {
    std::uint64_t seed;
    delivery::Timeline timeline;
    delivery::Timing timing;
    /// The row of the timeline, until shrinking changes the timeline itself.
    std::optional<generation::PacedRow> origin = std::nullopt;
    DeclaredParameters parameters = {};
    /// Only a derived timeline has one.
    std::string id = {};

    static FuzzedTimeline derived(std::string const& id, DeclaredParameters const& parameters,
                                  delivery::Timing timing);
    static FuzzedTimeline draw(std::uint64_t seed, DeclaredParameters const& parameters,
                               delivery::Timing timing);
    static FuzzedTimeline of_row(std::uint64_t seed, generation::PacedRow origin,
                                 DeclaredParameters const& parameters, delivery::Timing timing);
    [[nodiscard]] std::string question() const;
    [[nodiscard]] Assessment assess(PartialProfile const& declared, OrFault<Response> const& answer,
                                    Stop const& stop) const;
    /// The simpler rows come first. All keep the declared parameters and a quiet period.
    [[nodiscard]] std::vector<FuzzedTimeline> simpler() const;
    [[nodiscard]] static std::vector<std::string_view> rules(Judgement const& judgement);
    [[nodiscard]] std::string size() const;
    /// The case lists no histories, so the rules judge it.
    [[nodiscard]] formats::OrderedJson group(Judgement const& judgement) const;
};

}  // namespace ssbroute::conformance
