// Recognizes ssbroute's own file formats, so that a command can say which other command reads a file.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>

#include "model/error.hpp"

namespace ssbroute::formats {

enum class OwnFormat : std::uint8_t {
    scenario,
    instance,
    import,
    server_export,
    golden_group,
    decision_lines,
    decision_log,
    timeline,
    timeline_group,
    timeline_lines,
    recording,
    step_log,
    profile,
    report,
    known_failures,
    command_result,
};

/// Recognizes JSON by the member names of its first object, so the rest of the text need not be valid.
std::optional<OwnFormat> own_format(std::string_view text);

/// If the text has one of our formats, but not an accepted one: an error that names the format and the
/// commands that read it.
std::optional<Error> other_format(std::string_view text, std::initializer_list<OwnFormat> accepted);

}  // namespace ssbroute::formats
