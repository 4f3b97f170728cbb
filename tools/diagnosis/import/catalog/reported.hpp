// What is told about a script or an export beside its result: where, how bad, what.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "diagnosis/model/place.hpp"
#include "diagnosis/model/severity.hpp"

namespace ssbroute::formats {

/// Here: something to know, something that may not be meant, something without effect.
using ssbroute::name;
using ssbroute::Severity;

using ssbroute::Place;

/// Whether the server says so for certain, or only if it is as it was assumed to be.
enum class Certainty : std::uint8_t { certain, assumed };

/// How the remark on a dialog with a run-time target begins.
inline constexpr std::string_view dialog_not_evaluated = "dialog not evaluated: ";

/// Part of the remark on an ALTER ROUTE whose route was not given.
inline constexpr std::string_view alter_not_applied = ", so ALTER ROUTE could not be applied";

/// A remark on an input.
struct Reported {
    Place place;
    Severity severity = Severity::error;
    std::string message;
    /// An error that rests on an assumption is no failure.
    Certainty certainty = Certainty::certain;
    /// It concerns which files were read, or a file that is not about Service Broker. It never fails a check.
    bool is_advisory = false;
    bool is_missing_include = false;

    /// How much it matters.
    [[nodiscard]] Severity weight() const {
        return certainty == Certainty::certain ? severity : Severity::note;
    }

    friend bool operator==(Reported const&, Reported const&) = default;
};

}  // namespace ssbroute::formats
