// Records the processes of a run that did not exit cleanly at the end of their input.
#pragma once

#include <map>
#include <mutex>
#include <set>
#include <string>
#include <utility>

namespace ssbroute::conformance {

struct UncleanExit {
    /// Completes the sentence "the implementation ...".
    std::string description;
    std::string error_tail;
    bool was_killed = false;
};

/// Thread-safe, because all jobs and phases of a run share one log.
class ExitLog {
public:
    void record(std::string const& command, UncleanExit unclean) {
        std::lock_guard const lock(mutex_);
        if (unclean.was_killed) killed_.insert(command);
        first_by_command_.emplace(command, std::move(unclean));
    }

    [[nodiscard]] bool ignores_end_of_input(std::string const& command) const {
        std::lock_guard const lock(mutex_);
        return killed_.contains(command);
    }

    [[nodiscard]] std::map<std::string, UncleanExit> first_by_command() const {
        std::lock_guard const lock(mutex_);
        return first_by_command_;
    }

private:
    mutable std::mutex mutex_;
    std::set<std::string> killed_;
    std::map<std::string, UncleanExit> first_by_command_;
};

}  // namespace ssbroute::conformance
