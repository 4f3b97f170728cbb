// Reports a transmission_status that the causes found in the configuration do not explain.
#pragma once

#include <optional>
#include <span>

#include "diagnosis/status/transmission_status.hpp"
#include "diagnosis/walk/path.hpp"

namespace ssbroute::diagnosis {

/// A message from a transmission queue, and its diagnosis so far.
struct WaitingMessage {
    Estate const& estate;
    Conversation const& conversation;
    RoundTrip const& trip;
    /// The outcomes of its first routing decision.
    std::span<ExplainedOutcome const> outcomes;
    /// The problems that were found for it.
    std::span<Diagnostic const> problems;
    /// A previewed script has removed the reason for the status (preview.hpp).
    bool predates_fix = false;
    /// The input leaves part of its round trip unknown.
    bool has_doubts = false;

    [[nodiscard]] std::string status() const { return conversation.transmission_status.value_or(""); }
};

struct StatusCheck {
    /// Empty if the status was not given, or a fix has made it obsolete.
    std::optional<StatusComparison> comparison = {};
    std::optional<Diagnostic> diagnostic = {};
};

/// Compares the status with the routes that were live when it was exported.
StatusCheck check_status(WaitingMessage const& waiting);

}  // namespace ssbroute::diagnosis
