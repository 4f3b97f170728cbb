// Progress of a long operation.
#pragma once

#include <chrono>
#include <cstddef>
#include <mutex>
#include <string>

namespace ssbroute::cli {

/// A status line on standard error. It appears only on a terminal and only after two seconds. The destructor
/// erases it, so let the object go out of scope before printing results.
class Progress {
public:
    explicit Progress(std::string activity);
    Progress(Progress const&) = delete;
    Progress& operator=(Progress const&) = delete;
    ~Progress();

    /// A total of zero means that it is unknown. Any thread may call this.
    void update(std::size_t done, std::size_t total);

private:
    std::string activity_;
    bool is_enabled_;
    std::mutex mutex_;
    std::chrono::steady_clock::time_point next_update_;
    std::size_t width_ = 0;
};

}  // namespace ssbroute::cli
