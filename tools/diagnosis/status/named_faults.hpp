// Matches the transmission_status of a waiting message with the faults that the input shows.
#pragma once

#include "diagnosis/diagnostic.hpp"
#include "diagnosis/estate/estate.hpp"

namespace ssbroute::diagnosis {

/// A transmission queue does not show the setting, but a status can show that the dialog needs encryption.
bool is_known_to_be_encrypted(Conversation const& conversation);

bool is_named_by_status(Estate const& estate, Conversation const& waiting, Diagnostic const& fault);

/// If the status names the fault, makes the fault an error and adds the status as a note.
void confirm_by_status(Estate const& estate, Conversation const& waiting, Diagnostic& fault);

}  // namespace ssbroute::diagnosis
