#include <cerrno>
#include <fcntl.h>
#include <io.h>
#include <optional>
#include <sys/stat.h>
#include <tuple>
#include <windows.h>

#include "io/system/file.hpp"

namespace ssbroute::system {
namespace {

std::optional<std::tuple<DWORD, DWORD, DWORD>> file_identity(HANDLE file) {
    BY_HANDLE_FILE_INFORMATION info{};
    if (GetFileType(file) != FILE_TYPE_DISK || GetFileInformationByHandle(file, &info) == 0)
        return std::nullopt;
    return std::tuple(info.dwVolumeSerialNumber, info.nFileIndexHigh, info.nFileIndexLow);
}

HANDLE handle_of(int descriptor) { return reinterpret_cast<HANDLE>(_get_osfhandle(descriptor)); }

bool write_to_disk(int descriptor, std::string_view text) {
    while (!text.empty()) {
        auto const chunk = text.substr(0, 1U << 20U);
        int const count = _write(descriptor, chunk.data(), static_cast<unsigned>(chunk.size()));
        if (count < 0) return false;
        text.remove_prefix(static_cast<std::size_t>(count));
    }
    return _commit(descriptor) == 0;
}

}  // namespace

std::filesystem::file_status status_of(std::filesystem::path const& path) {
    std::error_code ignored;
    if (std::filesystem::absolute(path, ignored).native().starts_with(LR"(\\.\)"))
        return std::filesystem::file_status(std::filesystem::file_type::character);
    return std::filesystem::status(path, ignored);
}

bool is_open_as(std::FILE* stream, std::string const& path) {
    auto const opened = file_identity(handle_of(_fileno(stream)));
    if (!opened) return false;
    auto* const named = CreateFileA(path.c_str(), 0, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE,
                                    nullptr, OPEN_EXISTING, 0, nullptr);
    if (named == INVALID_HANDLE_VALUE) return false;
    bool const is_same = file_identity(named) == opened;
    CloseHandle(named);
    return is_same;
}

// A new file inherits its access rights from the directory.
std::error_code create_file(std::string const& path, std::string_view text, std::string const& /*original*/) {
    int const descriptor =
        _open(path.c_str(), _O_WRONLY | _O_CREAT | _O_EXCL | _O_BINARY | _O_NOINHERIT, _S_IREAD | _S_IWRITE);
    if (descriptor < 0) return {errno, std::generic_category()};
    int error = write_to_disk(descriptor, text) ? 0 : errno;
    if (_close(descriptor) != 0 && error == 0) error = errno;
    if (error != 0) _unlink(path.c_str());
    return {error, std::generic_category()};
}

std::error_code FileLock::try_lock() {
    int descriptor = -1;
    // While the previous holder deletes the file, opening it fails with "access denied".
    for (int retries = 50;; --retries) {
        descriptor =
            _open(path_.c_str(), _O_RDWR | _O_CREAT | _O_NOINHERIT | _O_BINARY, _S_IREAD | _S_IWRITE);
        if (descriptor >= 0) break;
        if (errno != EACCES || retries == 0) return {errno, std::generic_category()};
        Sleep(20);
    }
    OVERLAPPED start{};
    if (LockFileEx(handle_of(descriptor), LOCKFILE_EXCLUSIVE_LOCK | LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0,
                   &start) == 0 &&
        GetLastError() == ERROR_LOCK_VIOLATION) {
        _close(descriptor);
        return std::make_error_code(std::errc::operation_would_block);
    }
    descriptor_ = descriptor;
    return {};
}

// Windows does not delete the file while the next holder has it open.
FileLock::~FileLock() {
    if (descriptor_ < 0) return;
    bool const is_empty = _filelength(descriptor_) == 0;
    OVERLAPPED start{};
    UnlockFileEx(handle_of(descriptor_), 0, 1, 0, &start);
    _close(descriptor_);
    if (is_empty) _unlink(path_.c_str());
}

std::vector<int> DeferredInterrupts::block() { return {}; }

void DeferredInterrupts::unblock(std::vector<int> const& /*signals*/) {}

}  // namespace ssbroute::system
