// A failure to answer.
#pragma once

#include <cstdint>
#include <string>
#include <tl/expected.hpp>

namespace ssbroute::conformance {

/// How an implementation can fail to answer at all.
enum class Lost : std::uint8_t {
    /// It ended, or closed its output.
    crash,
    /// It wrote nothing for longer than it may.
    timeout,
    /// What it wrote is no answer to the question.
    garbage,
};

struct Fault {
    Lost kind;
    /// What it did, so that it can stand behind "the implementation".
    std::string why;
    /// The end of its standard error.
    std::string error_tail;
    /// It wrote more than one answer to the question before: the fault is that question's, and this one was
    /// not answered.
    bool is_about_previous = false;
    /// False if no process got the request, because none started or the implementation was abandoned.
    bool was_asked = true;
    bool is_abandoned = false;
};

template <typename T>
using OrFault = tl::expected<T, Fault>;

}  // namespace ssbroute::conformance
