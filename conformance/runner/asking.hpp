// Many questions, one after the other.
#pragma once

#include <chrono>
#include <optional>

#include "conformance/runner/implementation.hpp"

namespace ssbroute::conformance {

/// Asks until there are no more questions or the run is stopped, and ends the process.
///
/// `questions.next()` gives the number of a question, or nothing; `question(number)` its text; and
/// `put(number, answer, seconds)` takes what became of it: a second time if the implementation answers it
/// twice, which is a fault.
template <typename Questions>
void ask_all(Questions& questions, Implementation& implementation) {
    using Clock = std::chrono::steady_clock;
    using Seconds = std::chrono::duration<double>;
    std::optional<std::size_t> previous;
    while (auto const number = questions.next()) {
        auto const question = questions.question(*number);
        auto begun = Clock::now();
        auto answer = implementation.ask(question);
        if (!answer && answer.error().is_about_previous && previous) {
            questions.put(*previous, tl::unexpected(answer.error()), 0);
            begun = Clock::now();
            answer = implementation.ask(question);
        }
        auto const seconds = Seconds(Clock::now() - begun).count();
        if (!answer)
            questions.put(*number, tl::unexpected(std::move(answer.error())), seconds);
        else if (*answer)
            questions.put(*number, std::move(**answer), seconds);
        else
            return;  // stopped
        previous = number;
    }
    auto fault = implementation.finish();
    if (fault && previous) questions.put(*previous, tl::unexpected(std::move(*fault)), 0);
}

}  // namespace ssbroute::conformance
