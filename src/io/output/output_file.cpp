#include "io/output/output_file.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <memory>
#include <system_error>
#include <thread>

#include "io/files.hpp"
#include "io/output/script_file.hpp"
#include "io/system/file.hpp"

namespace ssbroute::formats {
namespace {

namespace fs = std::filesystem;
using system::status_of;

tl::unexpected<Error> write_error(std::string const& path, std::string const& cause) {
    return tl::unexpected(Error{path, "could not be written: " + cause});
}

std::string last_system_error() { return std::generic_category().message(errno); }

// Renaming over a file that a standard stream is redirected to would discard the stream's output.
std::FILE* standard_stream_named(std::string const& path) {
    if (path == "-" || system::is_open_as(stdout, path)) return stdout;
    return system::is_open_as(stderr, path) ? stderr : nullptr;
}

// Unlike fs::canonical, this also follows a link whose target does not exist yet.
fs::path link_target(fs::path path) {
    constexpr int max_links = 40;
    std::error_code ignored;
    for (int links = 0; links < max_links && fs::is_symlink(path, ignored); ++links)
        path = path.parent_path() / fs::read_symlink(path, ignored);
    return path;
}

bool is_regular_or_missing(fs::file_status status) {
    return status.type() == fs::file_type::regular || status.type() == fs::file_type::not_found;
}

bool is_written_by_renaming(std::string const& path) {
    return !path.empty() && standard_stream_named(path) == nullptr && is_regular_or_missing(status_of(path));
}

// A file that does not exist yet is identified by its directory and name.
bool is_same_file(std::string const& a, std::string const& b) {
    std::error_code ignored;
    if (fs::equivalent(a, b, ignored)) return true;
    auto const first = fs::absolute(link_target(a), ignored);
    auto const second = fs::absolute(link_target(b), ignored);
    return first.filename() == second.filename() &&
           fs::equivalent(first.parent_path(), second.parent_path(), ignored);
}

bool is_input(std::string const& path) {
    auto const inputs = recorded_inputs();
    return std::any_of(inputs.begin(), inputs.end(), [&](std::string const& input) {
        return input == "-" ? system::is_open_as(stdin, path) : is_same_file(input, path);
    });
}

// Creates STEM.EXTENSION, or STEM.2.EXTENSION and so on if that exists. Returns the name.
tl::expected<std::string, std::error_code> create_unique(std::string const& stem, std::string_view extension,
                                                         std::string_view text, std::string const& original) {
    for (int number = 1;; ++number) {
        auto name = number == 1 ? fmt::format("{}.{}", stem, extension)
                                : fmt::format("{}.{}.{}", stem, number, extension);
        auto const error = system::create_file(name, text, original);
        if (!error) return name;
        if (error != std::errc::file_exists) return tl::unexpected(error);
    }
}

Expected<void> replace_atomically(std::string const& path, std::string_view text) {
    auto const target = link_target(path);
    system::DeferredInterrupts const until_renamed;
    auto const temporary = create_unique((target.parent_path() / ".ssbroute").string(), "tmp", text, path);
    if (!temporary) return write_error(path, temporary.error().message());
    std::error_code error;
    fs::rename(*temporary, target, error);
    if (!error) return {};
    std::remove(temporary->c_str());
    return write_error(path, error.message());
}

Expected<void> write_in_place(std::string const& path, std::string_view text) {
    std::ofstream device(path, std::ios::binary);
    if (device << text << std::flush) return {};
    return write_error(path, last_system_error());
}

Expected<std::string> back_up_if_needed(std::string const& path, std::string_view replacement) {
    if (!replaces_file(path)) return "";
    std::error_code error;
    auto const size = fs::file_size(path, error);
    if (error) return write_error(path, error.message());
    std::string old(static_cast<std::size_t>(size), '\0');
    if (!std::ifstream(path, std::ios::binary).read(old.data(), static_cast<std::streamsize>(size)))
        return write_error(path, "cannot read it to make a backup: " + last_system_error());
    if (old.empty() || old == replacement) return "";
    system::DeferredInterrupts const until_complete;
    auto const backup = create_unique(path, "bak", old, path);
    if (!backup) return write_error(path, "cannot create a backup: " + backup.error().message());
    return *backup;
}

}  // namespace

bool replaces_file(std::string const& path) {
    return standard_stream_named(path) == nullptr && fs::is_regular_file(status_of(path));
}

Expected<void> check_output(std::string const& path, Overwrite overwrite) {
    if (path == "-") return {};
    if (path.empty()) return tl::unexpected(Error{"", "the output file name is empty"});
    auto const status = status_of(path);
    if (fs::is_directory(status)) return write_error(path, "it is a directory");
    if (status.type() == fs::file_type::not_found) {
        auto const directory = link_target(path).parent_path();
        if (!directory.empty() && !fs::is_directory(status_of(directory)))
            return write_error(path, "no such directory: " + directory.string());
    }
    if (!is_regular_or_missing(status)) return {};
    if (overwrite == Overwrite::refuse_input && is_input(path))
        return tl::unexpected(
            Error{"", fmt::format("refusing to overwrite input file {}; choose another output file", path)});
    // A rename would succeed even on a read-only file.
    if (replaces_file(path) && !std::ofstream(path, std::ios::app))
        return write_error(path, last_system_error());
    return {};
}

Expected<void> check_distinct_outputs(std::vector<std::string> const& paths) {
    for (auto path = paths.begin(); path != paths.end(); ++path) {
        auto const collides = [&](std::string const& earlier) {
            return *path == "-" ? earlier == "-"
                                : is_written_by_renaming(*path) && is_same_file(earlier, *path);
        };
        if (std::any_of(paths.begin(), path, collides))
            return tl::unexpected(
                Error{"", fmt::format("refusing to write two outputs to {}; give each its own file",
                                      *path == "-" ? "standard output" : *path)});
    }
    return {};
}

Expected<std::unique_ptr<system::FileLock>> lock_output(std::string const& file,
                                                        std::function<bool()> const& is_cancelled,
                                                        std::chrono::milliseconds timeout) {
    if (!is_written_by_renaming(file)) return nullptr;
    auto const lock_path = link_target(file).string() + ".ssbroute.lock";
    auto lock = std::make_unique<system::FileLock>(lock_path);
    auto const deadline = std::chrono::steady_clock::now() + timeout;
    while (auto const error = lock->try_lock()) {
        if (error != std::errc::operation_would_block)
            return write_error(file, fmt::format("cannot lock {}: {}", lock_path, error.message()));
        if (is_cancelled() || std::chrono::steady_clock::now() >= deadline)
            return write_error(
                file, fmt::format("another process has locked {}; wait for it, or end it", lock_path));
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    return lock;
}

Expected<void> write_output(std::string const& path, std::string_view text, Overwrite overwrite) {
    if (auto checked = check_output(path, overwrite); !checked) return checked;
    if (auto* const stream = standard_stream_named(path); stream != nullptr) {
        bool const written = text.empty() || std::fwrite(text.data(), text.size(), 1, stream) == 1;
        if (written && std::fflush(stream) == 0) return {};
        return write_error(path == "-" ? "standard output" : path, last_system_error());
    }
    return is_written_by_renaming(path) ? replace_atomically(path, text) : write_in_place(path, text);
}

Expected<std::string> write_script(std::string const& path, std::string_view script) {
    if (auto const checked = check_output(path); !checked) return tl::unexpected(checked.error());
    auto const content = with_encoding_mark(script);
    auto backup = back_up_if_needed(path, content);
    if (!backup) return backup;
    auto const written = write_output(path, content);
    if (written) return backup;
    // The original is still in place.
    if (!backup->empty()) std::remove(backup->c_str());
    return tl::unexpected(written.error());
}

}  // namespace ssbroute::formats
