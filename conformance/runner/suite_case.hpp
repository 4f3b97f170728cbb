// A case of the suite as a run sees it: what is asked, and what an answer is worth.
#pragma once

#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "conformance/derived/request_json.hpp"
#include "conformance/generation/conventions.hpp"
#include "conformance/protocol/implementation.hpp"
#include "conformance/protocol/reply.hpp"
#include "conformance/results/report.hpp"
#include "conformance/runner/error_case.hpp"
#include "conformance/verdicts/evidence.hpp"
#include "conformance/verdicts/verdict.hpp"
#include "formats/json/golden_json.hpp"
#include "formats/json/timelines/golden_timeline_json.hpp"

namespace ssbroute::conformance {

/// Several threads may ask one case at a time.
class SuiteCase {
public:
    /// Adapts the case to an implementation's handshake, before that implementation is asked. `stop` ends a
    /// long judgment, and must outlive the case.
    virtual void adapt_to(DeclaredParameters const& /*parameters*/, Stop const& /*stop*/) {}
    /// The scenario or timeline, as JSON on one line.
    [[nodiscard]] virtual std::string question() const = 0;
    [[nodiscard]] virtual Judgement judge(Response const& response) const = 0;
    [[nodiscard]] virtual Judgement judge(Fault const& fault) const = 0;
    /// What a conforming answer shows about the readings, if its judgment omits that and the profile rejects
    /// it.
    [[nodiscard]] virtual std::optional<Evidence> evidence_against(Answers /*profile*/,
                                                                   Response const& /*response*/) const {
        return std::nullopt;
    }
    /// What the answer tells about the readings that are followed, unless its judgment has that.
    [[nodiscard]] virtual std::optional<Evidence> evidence(Response const& /*response*/) const {
        return std::nullopt;
    }
    /// The convention that makes the case optional. Empty if it is required.
    [[nodiscard]] virtual std::string_view convention() const { return {}; }
    /// What a report says of the case before any answer.
    [[nodiscard]] virtual CaseReport report() const = 0;
    /// Adds the details that only a failure needs.
    virtual void explain_failure(CaseReport& /*report*/) const {}
    /// Whether the case accepts an answer that the oracle allows under no reading.
    [[nodiscard]] virtual bool contradicts_oracle() const { return false; }
    /// Whether a response has its passing verdict only because the profile replaces the listed outcomes.
    [[nodiscard]] virtual bool needs_profile(Response const& /*response*/, Verdict /*verdict*/) const {
        return false;
    }

    /// The case is not built in, so its outcomes are the user's expectation, and it is required unless
    /// marked.
    bool is_users_own = false;

    SuiteCase() = default;
    SuiteCase(SuiteCase const&) = delete;
    SuiteCase& operator=(SuiteCase const&) = delete;
    virtual ~SuiteCase() = default;
};

/// Whether the way to each permitted outcome is put into the report.
enum class Traces : std::uint8_t { left_out, told, on_failure };

/// A decision. `golden` must live as long as this.
class DecisionCase final : public SuiteCase {
public:
    DecisionCase(formats::GoldenCase const& golden, PartialProfile declared, Conventions conventions,
                 Traces traces);

    [[nodiscard]] std::string question() const override { return question_; }
    [[nodiscard]] std::string_view convention() const override {
        return is_users_own ? golden_.convention : convention_of(golden_);
    }
    [[nodiscard]] Judgement judge(Response const& response) const override;
    [[nodiscard]] Judgement judge(Fault const& fault) const override;
    [[nodiscard]] std::optional<Evidence> evidence(Response const& response) const override;
    [[nodiscard]] CaseReport report() const override;
    void explain_failure(CaseReport& report) const override;
    [[nodiscard]] bool contradicts_oracle() const override;
    [[nodiscard]] bool needs_profile(Response const& response, Verdict verdict) const override;

private:
    [[nodiscard]] Expectation const& expectation() const;
    [[nodiscard]] formats::OrderedJson permitted_with_traces() const;

    formats::GoldenCase const& golden_;
    std::string question_;
    PartialProfile declared_;
    Conventions conventions_;
    Traces traces_;
    // Explored for the first answer.
    mutable std::once_flag once_;
    mutable std::optional<Expectation> expectation_;
};

/// Conversations over time.
class TimelineCase final : public SuiteCase {
public:
    TimelineCase(formats::GoldenTimeline golden, PartialProfile declared,
                 Conventions conventions = Conventions::optional, delivery::Timing timing = {});
    /// A derived timeline, which is built again for the declared parameters.
    TimelineCase(std::string const& derived_id, PartialProfile declared, Conventions conventions,
                 delivery::Timing timing);

    void adapt_to(DeclaredParameters const& parameters, Stop const& stop) override;
    [[nodiscard]] std::string question() const override;
    [[nodiscard]] std::string_view convention() const override {
        return is_users_own ? original_.convention : generation::convention_of(golden_.timeline);
    }
    [[nodiscard]] Judgement judge(Response const& response) const override;
    [[nodiscard]] Judgement judge(Fault const& fault) const override;
    [[nodiscard]] std::optional<Evidence> evidence_against(Answers profile,
                                                           Response const& response) const override;
    [[nodiscard]] CaseReport report() const override;
    [[nodiscard]] bool contradicts_oracle() const override;
    [[nodiscard]] bool needs_profile(Response const& response, Verdict verdict) const override;

private:
    bool is_derived_ = false;
    formats::GoldenTimeline original_;
    DeclaredParameters parameters_;
    formats::GoldenTimeline golden_;  // with those parameters, under the declared readings
    PartialProfile declared_;
    Conventions conventions_;
    delivery::Timing timing_;
    Stop const* stop_;
};

/// An input that has to be refused, or a control that must not be. `input` must live as long as this.
class RefusalCase final : public SuiteCase {
public:
    explicit RefusalCase(ErrorCase const& input) : input_(input) {}

    [[nodiscard]] std::string question() const override { return input_.scenario; }
    [[nodiscard]] std::string_view convention() const override { return input_.convention; }
    [[nodiscard]] Judgement judge(Response const& response) const override;
    [[nodiscard]] Judgement judge(Fault const& fault) const override;
    [[nodiscard]] CaseReport report() const override;

private:
    [[nodiscard]] std::string expected() const;

    ErrorCase const& input_;
};

}  // namespace ssbroute::conformance
