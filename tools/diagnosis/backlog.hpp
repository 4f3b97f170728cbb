// Backlogs: messages that have waited too long (model/message_age.hpp).
#pragma once

#include <optional>
#include <span>
#include <string>

#include "diagnosis/planner/planner.hpp"

namespace ssbroute::diagnosis {

/// When the oldest message of the conversation was sent. Empty unless it is a backlog that a fix releases.
std::optional<UtcTime> backlog_since(Estate const& estate, Conversation const& conversation);

/// The count, target service and age of a backlog.
std::string backlog_sentence(Estate const& estate, Conversation const& conversation);

/// A `message-backlog` warning at the conversation's row.
Diagnostic backlog_warning(Estate const& estate, Conversation const& conversation, std::string message);

/// The warning for a backlog without a known cause. It also names the destination.
Diagnostic unexplained_backlog(Estate const& estate, Conversation const& conversation);

/// A note for a fix that releases a backlog. Empty if there is none.
std::string backlog_note(std::optional<UtcTime> const& oldest);

/// Adds that note to each fix of the plan, for the oldest of the conversations that need it.
void note_backlogs(Estate const& given, Plan& plan, std::span<Conversation const> conversations);

}  // namespace ssbroute::diagnosis
