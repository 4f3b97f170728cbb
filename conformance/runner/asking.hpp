// Sends a sequence of requests to an implementation.
#pragma once

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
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
/// replies twice.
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

/// Runs `ask_all` in `options.jobs` threads, and reports `questions.progress()` to `watch` until they end.
template <typename Questions>
void run_jobs(Questions& questions, RunOptions const& options, Stop const& stop,
              std::function<void(Progress const&)> const& watch) {
    constexpr std::chrono::milliseconds tick{100};
    std::mutex mutex;
    std::condition_variable changed;
    std::size_t running = std::min(options.jobs, questions.progress().all);
    std::vector<std::thread> jobs;
    for (std::size_t i = running; i > 0; --i)
        jobs.emplace_back([&] {
            Implementation implementation(options.command, options.limits, stop, subject_of(options.suite));
            ask_all(questions, implementation);
            std::lock_guard const lock(mutex);
            --running;
            changed.notify_one();
        });
    {
        std::unique_lock lock(mutex);
        while (!changed.wait_for(lock, tick, [&] { return running == 0; })) watch(questions.progress());
    }
    for (auto& job : jobs) job.join();
    watch(questions.progress());
}

}  // namespace ssbroute::conformance
