// What an answer is worth.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/protocol/fault.hpp"
#include "conformance/protocol/reply.hpp"
#include "conformance/verdicts/evidence.hpp"
#include "formats/json/golden_json.hpp"

namespace ssbroute::conformance {

/// From good to bad: of several answers to one case the last in this order counts.
enum class Verdict : std::uint8_t {
    /// Permitted.
    conforms,
    /// Permitted only under another reading.
    contested,
    /// A tolerated reply, or a failure of an optional case, in a run that does not require our conventions.
    differs,
    /// The implementation said that it does not cover this.
    unsupported,
    /// A whole set was told, and outcomes are missing in it.
    incomplete,
    /// Not permitted under any reading that may be followed.
    violates,
    /// The implementation said that it failed.
    error,
    crash,
    timeout,
    garbage,
};

inline constexpr std::array<std::string_view, 10> verdicts = {
    "conforms", "contested", "differs", "unsupported", "incomplete",
    "violates", "error",     "crash",   "timeout",     "garbage"};

constexpr std::string_view id(Verdict verdict) { return verdicts[static_cast<std::size_t>(verdict)]; }
std::optional<Verdict> verdict_with_id(std::string_view wanted);

/// Whether a run with this verdict fails.
constexpr bool is_failure(Verdict verdict) { return verdict >= Verdict::incomplete; }

/// Whether there was no valid reply.
constexpr bool is_fault(Verdict verdict) { return verdict >= Verdict::crash; }

/// The first wrong step of an answer to a timeline.
struct WrongStep {
    /// Which history, if the answer has several.
    std::size_t history = 0;
    /// The length of the history if a step is missing at its end.
    std::size_t step = 0;
};

struct Judgement {
    Verdict verdict;
    /// One line: what was expected, by which rules, and what came.
    std::string explanation;
    /// The id of the rule that a history breaks.
    std::string_view violated_rule = {};
    std::optional<WrongStep> wrong_step = std::nullopt;
    /// The outcomes in a reply to a scenario, unless it conforms or is tolerated.
    std::vector<Outcome> replied = {};
    /// Whether a failure would pass under other readings. If so, it ranks below one that no reading permits.
    bool some_reading_permits = false;
    /// What a reply to a timeline shows about the readings.
    std::optional<Evidence> evidence = std::nullopt;
    /// Whether the deliveries of a history that `violates` are wrong too.
    bool fails_deliveries = false;
    /// The wrong or missing steps that the explanation names.
    delivery::History cited_steps = {};
};

bool contains_all(std::span<Outcome const> outcomes, std::span<Outcome const> wanted);

/// Turns a failure into `differs` if a convention makes the case optional.
Judgement excused(Judgement judgement, std::string_view convention);

/// The verdict for a tolerated reply.
Judgement tolerated_because(std::string_view reason, std::string const& explanation);
/// The verdict for a response that the answers in `needed` permit. It also names the alternatives in `fit`.
Judgement contested_under(PartialProfile const& needed, ReadingFit const& fit, PartialProfile const& declared,
                          std::string const& explanation);
/// Judges a response that the case does not list. Nothing if no reading permits it.
std::optional<Judgement> judge_by_readings(ReadingFit const& fit, PartialProfile const& declared,
                                           std::string const& explanation);

/// The case under these readings. The oracle's outcomes replace the permitted ones only if the profile
/// reverses a preferred answer that changes them.
formats::GoldenCase under(PartialProfile const& declared, formats::GoldenCase golden);

/// Judges an answer to a golden case. What the case lists is the measure, or with `declared` readings what it
/// lists under them. A reply that `expectation` tolerates gets `differs`.
Judgement judge(formats::GoldenCase const& golden, Expectation const& expectation,
                PartialProfile const& declared, Response const& response);
Judgement judge(formats::GoldenCase const& documented, PartialProfile const& declared, Fault const& fault);
/// What an implementation gets that failed so.
Verdict verdict_of(Fault const& fault);

}  // namespace ssbroute::conformance
