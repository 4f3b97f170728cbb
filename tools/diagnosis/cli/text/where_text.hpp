// The answers of `where` as text.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "diagnosis/diagnose.hpp"
#include "diagnosis/import/catalog/reported.hpp"

namespace ssbroute::cli {

enum class Depth : std::uint8_t { causes, rules };

/// `OrderParts from Sales`, after the server's name if there are several.
std::string message_in_words(diagnosis::Estate const& estate, diagnosis::MessageAnswer const& answer);

/// For the answers about the estate's known conversations: where each comes from, if it would otherwise look
/// like another one or stands for several messages.
std::vector<std::string> answer_sources(diagnosis::Diagnosis const& found);

std::string answer_text(diagnosis::Estate const& estate, diagnosis::MessageAnswer const& answer,
                        std::string const& source, Depth depth);
std::string group_text(diagnosis::Diagnosis const& found, diagnosis::MessageGroup const& group);
/// Notes that apply to all answers. They are printed once, at the end.
std::string closing_text(diagnosis::Diagnosis const& found, std::vector<formats::Reported> const& reported,
                         bool lists_assumptions);

/// Whether the message takes the route, and if not, why.
std::string expected_text(Scenario const& scenario, std::string const& route);

}  // namespace ssbroute::cli
