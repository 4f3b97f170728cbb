// Matches a transmission_status with the faults found in the configuration, and reports it if none fits.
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

/// If the status names the fault, makes the fault an error and adds the status as a note.
void confirm_by_status(Estate const& estate, Conversation const& waiting, Diagnostic& fault);

/// A transmission queue does not show the setting, but a status can show that the dialog needs encryption.
bool is_known_to_be_encrypted(Conversation const& conversation);

}  // namespace ssbroute::diagnosis
