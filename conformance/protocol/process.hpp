// A program that is talked to through pipes, a line at a time.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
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
    /// The line is longer than any that makes sense.
    too_long,
    timed_out,
    /// The run is to end.
    stopped,
};

/// A command of the system's shell that never blocks its owner: what it does not read waits in memory, what
/// it says on standard error is read and all but its tail forgotten. Whatever it has started ends with it.
class Process {
public:
    using Clock = std::chrono::steady_clock;

    static constexpr std::size_t longest_line = std::size_t{16} << 20U;
    static constexpr std::size_t longest_tail = std::size_t{4} << 10U;

    /// An Error if the system has no more processes or pipes.
    static Expected<Process> start(std::string const& command);

    /// Puts text into the queue of what the process is to read.
    void write(std::string_view text) { unwritten_ += text; }
    /// Nothing more will be written; the process sees the end of its input once it has read what there is.
    void finish_input();

    /// Writes, and waits for the next line of standard output, which `line` then holds without its end.
    Waited read_line(std::string& line, Clock::time_point deadline, Stop const& stop);

    /// The end of what it has said on standard error, so far as it has been read.
    [[nodiscard]] std::string const& error_tail() const { return error_tail_; }

    /// Gives the process a moment to end by itself, kills what is left of its group, and says how it ended.
    std::string end();

private:
    explicit Process(system::Child child) : child_(std::move(child)) {}

    bool take_line(std::string& line);
    void exchange(std::chrono::milliseconds longest);
    void write_some();
    void read_errors();

    system::Child child_;
    bool input_ends_ = false;
    std::string unwritten_;
    std::size_t written_ = 0;  // of unwritten_
    std::string unread_;
    std::size_t taken_ = 0;     // of unread_: lines that were handed out
    std::size_t searched_ = 0;  // of unread_: has no end of a line
    std::string error_tail_;
};

}  // namespace ssbroute::conformance
