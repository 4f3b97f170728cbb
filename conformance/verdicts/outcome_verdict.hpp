// Judges one outcome of any scenario. `is_permitted`, `check-decisions`, `serve` and the bindings all use
// this.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "conformance/verdicts/verdict.hpp"
#include "oracle/limits.hpp"

namespace ssbroute::conformance {

struct OutcomeVerdict {
    enum class Kind : std::uint8_t { permitted, tolerated, contested, not_permitted };

    Kind kind = Kind::not_permitted;
    /// Why a tolerated outcome passes.
    std::string_view reason = {};
    /// The fewest changes to the profile that would permit a contested outcome.
    PartialProfile permitted_under = {};

    [[nodiscard]] bool passed() const { return kind == Kind::permitted || kind == Kind::tolerated; }
};

std::string_view verdict_name(OutcomeVerdict::Kind kind);

/// Unlike a conformance run, this judge infers no reading and excuses no scenario as optional.
struct OutcomeJudge {
    Profile profile = {};
    Conventions conventions = Conventions::optional;
    Limits limits = no_limits;

    /// Returns an Error only if the scenario exceeds the limits.
    [[nodiscard]] Expected<OutcomeVerdict> verdict(Scenario const& scenario, Outcome const& outcome) const;
    /// Several lines of text. This is much slower than `verdict`, and applies no limits of its own.
    [[nodiscard]] std::string explanation(Scenario const& scenario, Outcome const& outcome) const;
    /// Adds the members of spec/schema/verdict.schema.json to `line`, and explains a failure.
    void write(formats::OrderedJson& line, OutcomeVerdict const& found, Scenario const& scenario,
               Outcome const& outcome) const;
};

/// The convention that would make the scenario optional in a conformance run. Empty if there is none.
std::string_view convention_in(Scenario const& scenario);

/// For example, `--reading absent-service-outgoing=drop`.
std::string as_reading_options(PartialProfile const& needed);

/// The judgement's line, the router's mistake and the expected steps. The last line is the scenario.
std::string explanation_of(formats::GoldenCase const& golden, Judgement const& judgement,
                           Profile const& profile);

}  // namespace ssbroute::conformance
