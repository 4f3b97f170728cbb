// A child process and the pipes to it.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "model/error.hpp"

namespace ssbroute::system {

/// A process in its own process group. The destructor kills the whole group. Reads and writes never block.
class Child {
public:
    enum class Stream : std::uint8_t { output, errors };
    enum class Writing : std::uint8_t { no, yes };

    /// Runs a command in the system shell. Fails if the process or its pipes cannot be created.
    static Expected<Child> start(std::string const& command);
    /// Starts a program without a shell. A name without a folder is looked up in PATH.
    static Expected<Child> start(std::string const& program, std::vector<std::string> arguments);

    /// Blocks until there is data to read, there is room to write (with `Writing::yes`), or `timeout` has
    /// passed.
    void wait(Writing writing, std::chrono::milliseconds timeout);

    /// Returns the number of bytes written. Closes the input if the child has stopped reading it.
    std::size_t write(std::string_view text);
    void close_input();
    [[nodiscard]] bool has_input() const;

    /// Appends the available data to `text`. Closes the stream at end of file.
    void read(Stream stream, std::string& text);
    [[nodiscard]] bool is_open(Stream stream) const;

    [[nodiscard]] bool has_ended();
    /// Whether it has exited with status 0. Call this before `request_termination` or `end`.
    [[nodiscard]] bool has_succeeded();
    /// Sends SIGTERM to the group, and resumes its stopped processes. Does nothing on Windows.
    void request_termination();
    /// After `request_termination`, whether a process of the group has yet to exit. Always false on Windows.
    [[nodiscard]] bool is_terminating();
    /// Kills any remaining processes of the group, and describes how the child ended.
    std::string end();

    Child(Child&& other) noexcept;
    Child& operator=(Child&& other) noexcept;
    Child(Child const&) = delete;
    Child& operator=(Child const&) = delete;
    ~Child();

private:
    struct Parts;
    explicit Child(std::unique_ptr<Parts> parts);

    std::unique_ptr<Parts> parts_;
};

}  // namespace ssbroute::system
