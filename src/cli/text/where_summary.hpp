// Many messages, grouped by what keeps them from arriving.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/message_answer.hpp"
#include "import/import.hpp"

namespace ssbroute::cli {

enum class Form : std::uint8_t { text, json };

/// A group a line, the largest first, each with its repair below or in it. An Error if a message goes beyond
/// the limits.
Expected<std::string> summary(formats::Import const& import, std::vector<api::AskedMessage> const& asked,
                              api::Advisor const& advisor, Form form);

}  // namespace ssbroute::cli
