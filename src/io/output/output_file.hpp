// Output files. Every file that the program writes goes through here.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "io/system/file.hpp"
#include "model/error.hpp"

namespace ssbroute::formats {

enum class Overwrite : std::uint8_t { refuse_input, allow_input };

/// Whether writing would replace an existing file, as opposed to creating one or writing to a stream.
bool replaces_file(std::string const& path);

/// Fails if the path is a directory, is in a missing directory, is read-only, or is an input that has been
/// read under any name. Call it before a long run; writing checks again.
Expected<void> check_output(std::string const& path, Overwrite overwrite = Overwrite::refuse_input);

/// Fails if two paths name one file, even one that does not exist yet. Devices, pipes and empty paths are
/// exempt.
Expected<void> check_distinct_outputs(std::vector<std::string> const& paths);

/// Waits until no other process is updating the file, and keeps the others waiting while the result lives. It
/// locks `FILE.ssbroute.lock`, because an update replaces the file itself. Fails after `timeout`, or as soon
/// as `is_cancelled` returns true. A device or an empty path needs no lock, so the result is null.
Expected<std::unique_ptr<system::FileLock>> lock_output(
    std::string const& file, std::function<bool()> const& is_cancelled,
    std::chrono::milliseconds timeout = std::chrono::seconds(30));

/// Replaces a regular file atomically, keeping its permissions and any symbolic links to it. Devices and
/// pipes are written in place, and `-` is standard output.
Expected<void> write_output(std::string const& path, std::string_view text,
                            Overwrite overwrite = Overwrite::refuse_input);

/// Writes a T-SQL script. An existing file is first copied to `PATH.bak`, or `PATH.2.bak` and so on, unless
/// it is empty or has the same text. Returns the name of the backup, or an empty string.
Expected<std::string> write_script(std::string const& path, std::string_view script);

}  // namespace ssbroute::formats
