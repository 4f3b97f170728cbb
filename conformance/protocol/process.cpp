#include "conformance/protocol/process.hpp"

#include <algorithm>
#include <thread>

#include "conformance/protocol/time_zone.hpp"

namespace ssbroute::conformance {
namespace {

using std::chrono::milliseconds;
using system::Child;

// How often a waiter checks whether the process has exited or the run is to end.
constexpr milliseconds longest_nap{10};
// Even without patience, a process gets this long to notice the end of its input.
constexpr milliseconds grace{200};
// The minimum time between SIGTERM and SIGKILL.
constexpr milliseconds termination_grace{500};

}  // namespace

Expected<Process> Process::start(std::string const& command) {
    export_adapter_time_zone();
    return Child::start(command).map([](Child child) { return Process(std::move(child)); });
}

void Process::finish_input() {
    if (!input_finished_at_) {
        input_finished_at_ = Clock::now();
        has_delegated_ = child_.has_succeeded();
    }
    if (written_ == unwritten_.size()) child_.close_input();
}

Waited Process::read_line(std::string& line, Clock::time_point deadline, Stop const& stop) {
    bool has_failed = false;
    for (;;) {
        if (take_line(line)) return line.size() > longest_line ? Waited::too_long : Waited::line;
        if (unread_.size() - taken_ > longest_line) return Waited::too_long;
        if (!child_.is_open(Child::Stream::output)) return Waited::closed;
        if (stop.requested()) return Waited::stopped;
        auto const left = std::chrono::duration_cast<milliseconds>(deadline - Clock::now());
        if (left.count() <= 0) return Waited::timed_out;
        if (exchange(std::min(left, longest_nap))) continue;
        // Only a read that follows the exit shows that all of the process's output has arrived.
        if (has_failed) return Waited::failed;
        has_failed = child_.has_ended() && !child_.has_succeeded();
    }
}

bool Process::take_line(std::string& line) {
    auto const end = unread_.find('\n', searched_);
    if (end == std::string::npos) {
        // What was handed out is dropped only now: dropping it line by line would move the rest each time.
        unread_.erase(0, taken_);
        taken_ = 0;
        searched_ = unread_.size();
        return false;
    }
    line.assign(unread_, taken_, end - taken_);
    taken_ = searched_ = end + 1;
    return true;
}

// Moves bytes in all directions; returns when some were moved, or after `longest`. Returns whether
// standard output had data or was closed.
bool Process::exchange(milliseconds longest) {
    auto const has_more = [&] { return child_.has_input() && written_ < unwritten_.size(); };
    // The pipe mostly takes a question at once.
    if (has_more()) write_some();
    child_.wait(has_more() ? Child::Writing::yes : Child::Writing::no, longest);
    read_errors();
    if (!child_.is_open(Child::Stream::output)) return false;
    auto const before = unread_.size();
    child_.read(Child::Stream::output, unread_);
    return unread_.size() > before || !child_.is_open(Child::Stream::output);
}

// Whether it matters that the process reads no more is told by what it writes.
void Process::write_some() {
    written_ += child_.write(std::string_view(unwritten_).substr(written_));
    if (written_ < unwritten_.size()) return;
    unwritten_.clear();
    written_ = 0;
    if (input_finished_at_) child_.close_input();
}

void Process::read_errors() {
    if (!child_.is_open(Child::Stream::errors)) return;
    child_.read(Child::Stream::errors, error_tail_);
    if (error_tail_.size() > longest_tail) error_tail_.erase(0, error_tail_.size() - longest_tail);
}

bool Process::has_open_stream() const {
    return child_.is_open(Child::Stream::output) || child_.is_open(Child::Stream::errors);
}

// A launcher's work is done by the descendant that has its output.
bool Process::has_exited() {
    return has_delegated_ ? !child_.is_open(Child::Stream::output) : child_.has_ended();
}

// Keeps reading, so that a full pipe cannot block the process.
void Process::drain_until(Clock::time_point deadline, std::function<bool()> const& is_done) {
    for (milliseconds nap{1}; !is_done(); nap = std::min(nap + milliseconds(1), longest_nap)) {
        if (has_open_stream())
            exchange(nap);
        else
            std::this_thread::sleep_for(nap);
        unread_.resize(std::min(unread_.size(), taken_ + longest_line));
        if (Clock::now() >= deadline) return;
    }
}

ProcessExit Process::end(ExitTimeouts timeouts, Stop const& stop) {
    auto const wait = [&](milliseconds at_least, Clock::time_point deadline, auto const& is_done) {
        drain_until(Clock::now() + at_least, is_done);
        drain_until(deadline, [&] { return stop.requested() || is_done(); });
        return is_done();
    };
    finish_input();
    child_.close_input();
    bool const was_in_time =
        wait(grace, input_finished_at_.value_or(Clock::now()) + timeouts.after_end_of_input,
             [&] { return has_exited(); });
    auto kind = child_.has_succeeded() ? ProcessExit::Kind::success : ProcessExit::Kind::failure;
    if (!was_in_time) kind = ProcessExit::Kind::overdue;

    child_.request_termination();
    bool const is_gone = wait(termination_grace, Clock::now() + timeouts.after_sigterm,
                              [&] { return !child_.is_terminating(); });
    auto const description = child_.end();
    // This reads the rest of both streams. The pipes close when the last killed process is gone.
    drain_until(Clock::now() + grace, [&] { return !has_open_stream(); });
    std::string const fate =
        has_open_stream() ? "may still be running outside its process group" : "was terminated";
    return {kind, was_in_time ? description : "did not exit and " + fate, !is_gone, unread_.substr(taken_),
            fate};
}

}  // namespace ssbroute::conformance
