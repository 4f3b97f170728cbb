// Decides whether a run passes. Every mode of `conform`, `fuzz`, `report merge` and the testing library use
// it.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "conformance/verdicts/verdict.hpp"

namespace ssbroute::conformance {

/// Whether a list of known failures excuses a case.
enum class Known : std::uint8_t {
    no,
    yes,
    /// The case is unsupported and unlisted, but belongs to a later edition than the list.
    newer_than_list,
};

struct TalliedCase {
    Verdict verdict = Verdict::conforms;
    bool is_required = true;
    Known known = Known::no;
    bool was_asked = true;

    /// Whether the case fails its run. No list excuses a case that was not asked.
    [[nodiscard]] constexpr bool fails(bool is_strict) const {
        bool const is_gap = is_strict && is_required && verdict == Verdict::unsupported;
        return !was_asked || (known == Known::no && (is_failure(verdict) || is_gap));
    }
};

class Tally {
public:
    /// In a strict run, a required case fails if it is unsupported.
    explicit Tally(bool is_strict = true) : is_strict_(is_strict) {}

    void add(TalliedCase const& one, std::size_t times = 1);
    /// Adds a requirement on the run as a whole, such as a protocol check or consistent readings.
    void require(bool holds) { requirements_hold_ = requirements_hold_ && holds; }
    /// Records that the run ended before it had a verdict for every selected case.
    void end_early() { has_ended_early_ = true; }

    /// A run passes if it is sound, no case fails, and it tested something or a list names what it skipped.
    [[nodiscard]] bool passes() const { return is_sound() && failures_ == 0 && !fails_untested(); }
    /// Whether every selected case was asked.
    [[nodiscard]] bool is_finished() const { return !has_ended_early_ && not_asked_ == 0; }
    [[nodiscard]] bool is_sound() const { return is_finished() && requirements_hold_; }
    /// Whether every case is unsupported or differs.
    [[nodiscard]] bool has_tested_nothing() const;
    /// Whether a finished run fails for that reason, because no list names its required cases.
    [[nodiscard]] bool fails_untested() const;

    [[nodiscard]] std::size_t cases() const;
    [[nodiscard]] std::size_t count(Verdict verdict) const {
        return counts_[static_cast<std::size_t>(verdict)];
    }
    /// The cases that fail the run.
    [[nodiscard]] std::size_t failures() const { return failures_; }
    /// The cases that fail the run because they are unsupported.
    [[nodiscard]] std::size_t gaps() const { return gaps_; }
    /// The cases with a failing verdict that a list excuses.
    [[nodiscard]] std::size_t known_failures() const { return known_failures_; }
    [[nodiscard]] std::size_t newer_than_list() const { return newer_than_list_; }
    [[nodiscard]] std::size_t contested_required_cases() const { return contested_required_cases_; }

private:
    std::array<std::size_t, verdicts.size()> counts_{};
    std::size_t failures_ = 0;
    std::size_t gaps_ = 0;
    std::size_t known_failures_ = 0;
    std::size_t newer_than_list_ = 0;
    std::size_t contested_required_cases_ = 0;
    std::size_t not_asked_ = 0;
    std::size_t listed_ = 0;
    std::size_t unlisted_required_cases_ = 0;
    bool is_strict_;
    bool requirements_hold_ = true;
    bool has_ended_early_ = false;
};

}  // namespace ssbroute::conformance
