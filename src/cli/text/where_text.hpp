// Answers of `where` for people.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "api/message_answer.hpp"
#include "import/import.hpp"

namespace ssbroute::cli {

enum class Depth : std::uint8_t { causes, rules };

/// `OrderParts from Sales`.
std::string message_in_words(formats::Import const& import, api::AskedMessage const& asked);

/// The first line says where the message goes; indented below stand the cause, the repair and what was
/// assumed, and, if they are told, the rules.
std::string answer_text(formats::Import const& import, api::AskedMessage const& asked,
                        api::MessageAnswer const& answer, Depth depth);

/// Each cause with its repair, on indented lines. `database`: where whoever reads them is taken to be.
std::string text_of_causes(std::vector<diagnosis::Cause> const& causes, std::string_view database);
/// Where the message, or what comes back, does not get further.
std::string obstacle_text(formats::Import const& import, api::Obstacle const& obstacle);
/// What the queue shows of a message that waits, or is known to show. That it agrees with the answer is for
/// who wants to know the rules.
std::string status_text(api::MessageAnswer const& answer, Depth depth);
/// A line for each assumption.
std::string assumptions_text(std::vector<Assumption> const& assumptions);
/// `send to TCP://host2:4022, by route R; or delay`.
std::string outcomes_text(api::MessageAnswer const& answer);

/// Why a route is not used for the message.
std::string expected_text(Scenario const& scenario, std::string const& route);

}  // namespace ssbroute::cli
