// Sends a sequence of requests to an implementation.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <future>
#include <map>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "conformance/protocol/implementation.hpp"
#include "conformance/runner/runner.hpp"

namespace ssbroute::conformance {

/// Hands out request numbers to the threads of the jobs. The caller must hold a lock.
class RequestQueue {
public:
    /// The thread that starts a sequence also gets each following number for which `continues` is true.
    template <typename Continues>
    std::optional<std::size_t> next(std::size_t total, Continues const& continues) {
        auto& [number, end] = reserved_[std::this_thread::get_id()];
        if (number == end) {
            if (next_ == total) return std::nullopt;
            number = next_++;
            while (next_ < total && continues(next_)) ++next_;
            end = next_;
        }
        return number++;
    }

private:
    std::size_t next_ = 0;
    std::map<std::thread::id, std::pair<std::size_t, std::size_t>> reserved_;  // half-open ranges
};

/// Sends requests until none is left or the run is stopped, then ends the process.
///
/// `questions.next()` returns the next request's number, if any, and `question(number)` its text.
/// `put(number, answer, seconds)` records the result. It is called again, with a fault, if the implementation
/// replies twice. `another_job_failed` ends the loop after the current
/// request.
template <typename Questions>
void ask_all(Questions& questions, Implementation& implementation, Stop const& another_job_failed = {}) {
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
        if (another_job_failed.requested()) return;
    }
    if (auto fault = implementation.end_and_check(); fault && previous)
        questions.put(*previous, tl::unexpected(std::move(*fault)), 0);
}

/// Runs `ask_all` in `options.jobs` threads, and reports `questions.progress()` to `watch` until they end.
/// An exception in one thread ends the others, and is rethrown.
template <typename Questions>
void run_jobs(Questions& questions, RunOptions const& options, Stop const& stop,
              std::function<void(Progress const&)> const& watch) {
    constexpr std::chrono::milliseconds tick{100};
    Stop failed;
    auto const work = [&] {
        try {
            Implementation implementation(options.command, options.limits, stop, subject_of(options.suite));
            ask_all(questions, implementation, failed);
        } catch (...) {
            failed.request();
            throw;
        }
    };
    std::vector<std::future<void>> jobs(std::min(options.jobs, questions.progress().all));
    for (auto& job : jobs) job = std::async(std::launch::async, work);
    for (auto& job : jobs) {
        while (job.wait_for(tick) != std::future_status::ready) watch(questions.progress());
        job.get();
    }
    watch(questions.progress());
}

}  // namespace ssbroute::conformance
