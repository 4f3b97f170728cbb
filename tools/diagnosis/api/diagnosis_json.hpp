// Diagnoses as JSON (spec/schema/message-answer.schema.json).
#pragma once

#include "diagnosis/diagnose.hpp"
#include "formats/json/json_text.hpp"

namespace ssbroute::api {

/// One line of `where --json`.
formats::OrderedJson write_message_answer(diagnosis::Estate const& estate,
                                          diagnosis::MessageAnswer const& answer);

/// An object with the members `answers` (one per input message), `groups` and `script`.
formats::OrderedJson write_diagnosis(diagnosis::Diagnosis const& found);

}  // namespace ssbroute::api
