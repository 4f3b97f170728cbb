// File operations that the standard library lacks.
#pragma once

#include <cstdio>
#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace ssbroute::system {

/// Like std::filesystem::status, but also recognizes Windows devices such as NUL.
std::filesystem::file_status status_of(std::filesystem::path const& path);

/// Whether the stream is connected to the file at `path`.
bool is_open_as(std::FILE* stream, std::string const& path);

/// Creates a file that must not exist yet and flushes it to disk. A failure leaves no file behind. On POSIX
/// systems the file gets the permissions of `original`, if that exists, and where allowed its owner and
/// group.
std::error_code create_file(std::string const& path, std::string_view text, std::string const& original);

/// An exclusive lock on a file, which the system also releases if the process dies. The file is created if it
/// is missing, and deleted on release if it is empty. On a file system without locks, locking always
/// succeeds, and the file stays.
class FileLock {
public:
    explicit FileLock(std::string path) : path_(std::move(path)) {}
    ~FileLock();
    FileLock(FileLock const&) = delete;
    FileLock(FileLock&&) = delete;
    FileLock& operator=(FileLock const&) = delete;
    FileLock& operator=(FileLock&&) = delete;

    /// Returns `std::errc::operation_would_block` if the lock is held.
    std::error_code try_lock();

private:
    std::string path_;
    int descriptor_ = -1;
};

/// Delays SIGINT, SIGTERM and SIGHUP in this thread until it is destroyed. Does nothing on Windows or in
/// WebAssembly.
class DeferredInterrupts {
public:
    DeferredInterrupts() : blocked_(block()) {}
    ~DeferredInterrupts() { unblock(blocked_); }
    DeferredInterrupts(DeferredInterrupts const&) = delete;
    DeferredInterrupts(DeferredInterrupts&&) = delete;
    DeferredInterrupts& operator=(DeferredInterrupts const&) = delete;
    DeferredInterrupts& operator=(DeferredInterrupts&&) = delete;

private:
    // Returns the signals that were not blocked already.
    static std::vector<int> block();
    static void unblock(std::vector<int> const& signals);

    std::vector<int> blocked_;
};

}  // namespace ssbroute::system
