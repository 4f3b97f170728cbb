// What is told about a script or an export beside its result: where, how bad, what.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "diagnosis/model/place.hpp"
#include "diagnosis/model/severity.hpp"
#include "io/text_encoding.hpp"

namespace ssbroute::formats {

/// Here: something to know, something that may not be meant, something without effect.
using ssbroute::name;
using ssbroute::Severity;

using ssbroute::Place;

/// Whether the server says so for certain, or only if it is as it was assumed to be.
enum class Certainty : std::uint8_t { certain, assumed };

/// The remarks that other code needs to recognize.
enum class RemarkKind : std::uint8_t {
    other,
    dialog_not_evaluated,  ///< a dialog whose target is only known at run time
    database_exists,       ///< CREATE DATABASE of an existing database
    object_exists,         ///< the same for a route, service, queue, contract or endpoint
    undecodable,           ///< decoding has damaged a name or code
    unclosed,              ///< a name or string lacks its closing delimiter
    unreadable_message,    ///< a row of sys.transmission_queue with an invalid value
};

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
    /// A statement, table, row or value was left out, although it could affect an answer.
    bool is_omission = false;
    /// A note that is printed like a warning. The JSON of an import does not keep this flag.
    bool explains_result = false;
    RemarkKind kind = RemarkKind::other;

    /// How much it matters.
    [[nodiscard]] Severity weight() const {
        return certainty == Certainty::certain ? severity : Severity::note;
    }

    /// Whatever was given is used, or reported as unused: every command prints these remarks, not only
    /// `import`.
    [[nodiscard]] bool is_always_shown() const {
        return is_omission || explains_result || weight() >= Severity::warning;
    }

    /// Whether `lint` counts it like a finding.
    [[nodiscard]] bool can_fail_check() const { return !is_advisory && weight() >= Severity::warning; }

    friend bool operator==(Reported const&, Reported const&) = default;
};

/// The remark on a part of the input that is left out.
inline Reported omission(Place place, Severity severity, std::string message) {
    return {
        .place = std::move(place), .severity = severity, .message = std::move(message), .is_omission = true};
}

/// The remark on a name or on code that decoding has damaged. It makes run_script refuse the script.
inline Reported undecodable(Place place) {
    auto remark = omission(std::move(place), Severity::warning, std::string(not_utf_8));
    remark.kind = RemarkKind::undecodable;
    return remark;
}

/// The remark on a name or string that runs on into other statements. The import refuses the script.
inline Reported unclosed(Place place) {
    return {.place = std::move(place),
            .message = "a name or string runs on into the text after it; is a closing ] or quote missing?",
            .kind = RemarkKind::unclosed};
}

}  // namespace ssbroute::formats
