#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <tuple>
#include <unistd.h>

#include "io/system/file.hpp"

namespace ssbroute::system {
namespace {

using FileStatus = struct stat;

// Best effort: only root may change an owner, and some file systems have no permissions.
void copy_access(FileStatus const& original, [[maybe_unused]] int descriptor,
                 [[maybe_unused]] std::string const& path) {
#ifdef __EMSCRIPTEN__
    // Emscripten reports every file as owned by root.
    chmod(path.c_str(), original.st_mode & 0777U);
#else
    if (fchown(descriptor, original.st_uid, original.st_gid) != 0)
        std::ignore = fchown(descriptor, static_cast<uid_t>(-1), original.st_gid);
    fchmod(descriptor, original.st_mode & 0777U);
#endif
}

bool write_to_disk(int descriptor, std::string_view text) {
    while (!text.empty()) {
        auto const count = write(descriptor, text.data(), text.size());
        if (count < 0 && errno != EINTR) return false;
        if (count > 0) text.remove_prefix(static_cast<std::size_t>(count));
    }
    return fsync(descriptor) == 0 || errno == EINVAL;
}

bool has_name(FileStatus const& opened, std::string const& path) {
    FileStatus named{};
    return stat(path.c_str(), &named) == 0 && opened.st_dev == named.st_dev && opened.st_ino == named.st_ino;
}

// Blocks or unblocks a signal, and returns whether it was blocked before.
bool change_mask([[maybe_unused]] int how, [[maybe_unused]] int number) {
#ifdef __EMSCRIPTEN__
    return false;
#else
    sigset_t signals{};
    sigset_t before{};
    sigemptyset(&signals);
    sigaddset(&signals, number);
    pthread_sigmask(how, &signals, &before);
    return sigismember(&before, number) == 1;
#endif
}

}  // namespace

std::filesystem::file_status status_of(std::filesystem::path const& path) {
    std::error_code ignored;
    return std::filesystem::status(path, ignored);
}

bool is_open_as(std::FILE* stream, std::string const& path) {
    FileStatus opened{};
    int const descriptor = fileno(stream);
    // Under Node.js, fstat fails on the standard streams.
    if (fstat(descriptor, &opened) != 0 &&
        stat(("/dev/fd/" + std::to_string(descriptor)).c_str(), &opened) != 0)
        return false;
    return has_name(opened, path);
}

std::error_code create_file(std::string const& path, std::string_view text, std::string const& original) {
    FileStatus status{};
    bool const has_original = stat(original.c_str(), &status) == 0;
    int const descriptor =
        open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, has_original ? 0600 : 0666);
    if (descriptor < 0) return {errno, std::generic_category()};
    if (has_original) copy_access(status, descriptor, path);
    int error = write_to_disk(descriptor, text) ? 0 : errno;
    if (close(descriptor) != 0 && error == 0) error = errno;
    if (error != 0) unlink(path.c_str());
    return {error, std::generic_category()};
}

std::error_code FileLock::try_lock() {
    constexpr int flags = O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC;
    // NFS locks only a file that is open for writing, but another user's file may be read-only.
    int descriptor = open(path_.c_str(), O_RDWR | flags, 0666);
    if (descriptor < 0 && errno == EACCES) descriptor = open(path_.c_str(), O_RDONLY | flags, 0666);
    if (descriptor < 0) return {errno, std::generic_category()};
    if (flock(descriptor, LOCK_EX | LOCK_NB) != 0) {
        int const error = errno;
        close(descriptor);
        if (error == ENOLCK || error == ENOSYS || error == EOPNOTSUPP) return {};
        // NFS returns EBADF for the read-only file, which its holder will delete.
        return {error == EBADF ? EWOULDBLOCK : error, std::generic_category()};
    }
    // The previous holder may have deleted the file since it was opened.
    if (FileStatus opened{}; fstat(descriptor, &opened) != 0 || !has_name(opened, path_)) {
        close(descriptor);
        return std::make_error_code(std::errc::operation_would_block);
    }
    descriptor_ = descriptor;
    return {};
}

// Deleting the file after releasing the lock could delete it from under the next holder.
FileLock::~FileLock() {
    if (descriptor_ < 0) return;
    if (FileStatus opened{};
        fstat(descriptor_, &opened) == 0 && S_ISREG(opened.st_mode) && opened.st_size == 0)
        unlink(path_.c_str());
    close(descriptor_);
}

std::vector<int> DeferredInterrupts::block() {
    std::vector<int> blocked;
    for (int const number : {SIGINT, SIGTERM, SIGHUP})
        if (!change_mask(SIG_BLOCK, number)) blocked.push_back(number);
    return blocked;
}

void DeferredInterrupts::unblock(std::vector<int> const& signals) {
    for (int const number : signals) change_mask(SIG_UNBLOCK, number);
}

}  // namespace ssbroute::system
