// A program that is talked to through pipes, a line at a time.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/protocol/stop.hpp"
#include "io/system/child.hpp"
#include "model/error.hpp"

namespace ssbroute::conformance {

/// What waiting for a line came to.
enum class Waited : std::uint8_t {
    line,
    /// Nobody can write to the pipe any more.
    closed,
    /// The process ended with a failure, although a descendant still holds the pipe open.
    failed,
    /// The line is longer than any that makes sense.
    too_long,
    timed_out,
    /// The run is to end.
    stopped,
};

struct ProcessExit {
    enum class Kind : std::uint8_t { success, failure, overdue };

    Kind kind;
    /// Completes the sentence "the process ...".
    std::string description;
    /// Whether a process of the group outlasted the wait after SIGTERM.
    bool needed_sigkill = false;
    /// The start of the standard output that `read_line` did not return.
    std::string unread_output = {};
    /// What became of a process that did not exit in time. Completes the same sentence.
    std::string fate = {};
};

/// How long `Process::end` waits at each step.
struct ExitTimeouts {
    std::chrono::milliseconds after_end_of_input;
    std::chrono::milliseconds after_sigterm;
};

/// A command of the system's shell that never blocks its owner: what it does not read waits in memory, what
/// it says on standard error is read and all but its tail forgotten. Whatever it has started ends with it.
class Process {
public:
    using Clock = std::chrono::steady_clock;

    static constexpr std::size_t longest_line = std::size_t{64} << 20U;
    static constexpr std::size_t longest_tail = std::size_t{4} << 10U;

    /// An Error if the system has no more processes or pipes.
    static Expected<Process> start(std::string const& command);

    /// Puts text into the queue of what the process is to read.
    void write(std::string_view text) { unwritten_ += text; }
    /// Nothing more will be written; the process sees the end of its input once it has read what there is.
    void finish_input();

    /// Writes, and waits for the next line of standard output, which `line` then holds without its end.
    Waited read_line(std::string& line, Clock::time_point deadline, Stop const& stop);

    /// After `read_line` has found no line: the output that no newline has ended.
    [[nodiscard]] std::string_view partial_line() const { return std::string_view(unread_).substr(taken_); }

    /// The end of what it has said on standard error, so far as it has been read.
    [[nodiscard]] std::string const& error_tail() const { return error_tail_; }

    /// Closes the input and waits for the process to exit. Then sends SIGTERM to the rest of its group, waits
    /// for the group to exit, and sends SIGKILL. Each wait lasts at least a moment, even after `stop`.
    ProcessExit end(ExitTimeouts timeouts, Stop const& stop);

private:
    explicit Process(system::Child child) : child_(std::move(child)) {}

    bool take_line(std::string& line);
    bool exchange(std::chrono::milliseconds longest);
    void write_some();
    void read_errors();
    void drain_until(Clock::time_point deadline, std::function<bool()> const& is_done);
    [[nodiscard]] bool has_open_stream() const;
    [[nodiscard]] bool has_exited();

    system::Child child_;
    std::optional<Clock::time_point> input_finished_at_;
    bool has_delegated_ = false;  // it exited with status 0 before the end of its input
    std::string unwritten_;
    std::size_t written_ = 0;  // of unwritten_
    std::string unread_;
    std::size_t taken_ = 0;     // of unread_: lines that were handed out
    std::size_t searched_ = 0;  // of unread_: has no end of a line
    std::string error_tail_;
};

}  // namespace ssbroute::conformance
