// A program that was started, and the pipes to it.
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

/// A process in a process group of its own, all of which ends with this object. Reading
/// and writing never wait.
class Child {
public:
    enum class Stream : std::uint8_t { output, errors };
    enum class Writing : std::uint8_t { no, yes };

    /// Runs a command of the system's shell. An Error if the system has no more processes or pipes.
    static Expected<Child> start(std::string const& command);
    /// Starts a program without a shell. A name without a folder is looked up in PATH.
    static Expected<Child> start(std::string const& program, std::vector<std::string> arguments);

    /// Returns when there is something to read, or room for what is to be written, or after `longest`.
    void wait(Writing writing, std::chrono::milliseconds longest);

    /// How much of the text was taken. The input is closed once the child reads no more.
    std::size_t write(std::string_view text);
    void close_input();
    [[nodiscard]] bool has_input() const;

    /// Appends what has arrived. The stream is closed once nobody can write to it any more.
    void read(Stream stream, std::string& text);
    [[nodiscard]] bool is_open(Stream stream) const;

    [[nodiscard]] bool has_ended();
    /// Whether it has exited with status 0. Call this before `end`.
    [[nodiscard]] bool has_succeeded();
    /// Kills what is left of the group, and says how the child ended.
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
