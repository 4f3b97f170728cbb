// What the texts of transmission_status mean, by the numbers that they have in sys.messages.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ssbroute::diagnosis {

/// Which outcomes a status goes with.
enum class GoesWith : std::uint8_t {
    /// With a decision that ends for this very reason.
    its_own_reason,
    /// With every decision that finds no route or no service.
    nothing_found,
    /// With a message that goes over the network.
    network,
    /// With one that goes to a mirrored address.
    mirrored,
    /// With one that stays in the instance.
    local,
    /// With any: it tells nothing about where the message goes.
    any,
};

struct KnownStatus {
    /// Nothing: the documentation has the words, sys.messages has others.
    std::optional<int> number;
    /// A part that no other text has, in lower case.
    std::string_view part;
    GoesWith goes_with;
    std::string_view meaning;
    /// What to do or to look at next, in sentences.
    std::string_view advice;
};

/// Texts are known by telling parts of the English messages; nullptr: this one is not known.
KnownStatus const* known_status(std::string_view transmission_status);

/// SQL Server leaves the status blank until an attempt to send fails.
bool is_blank_status(std::string_view transmission_status);

/// The most specific known meaning, as a clause with its error numbers. Empty if the status is unknown.
std::string summarize_status(std::string_view transmission_status);

struct StatusMeaning {
    /// Quotes the status in full, so different statuses never share a sentence.
    std::string sentence;
    std::string advice;
};

/// Explains any status: blank, known, unknown or localized. An error inside the status determines the advice.
StatusMeaning explain_status(std::string_view transmission_status);

}  // namespace ssbroute::diagnosis
