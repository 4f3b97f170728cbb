#include "conformance/protocol/process.hpp"

#include <algorithm>
#include <thread>

namespace ssbroute::conformance {
namespace {

using std::chrono::milliseconds;
using system::Child;

// How often a waiter looks whether the run is to end.
constexpr milliseconds longest_nap{100};
// Even without patience, a process gets this long to notice the end of its input.
constexpr milliseconds grace{200};
// The time between SIGTERM and SIGKILL.
constexpr milliseconds termination_grace{500};

}  // namespace

Expected<Process> Process::start(std::string const& command) {
    return Child::start(command).map([](Child child) { return Process(std::move(child)); });
}

void Process::finish_input() {
    if (!input_finished_at_) input_finished_at_ = Clock::now();
    if (written_ == unwritten_.size()) child_.close_input();
}

Waited Process::read_line(std::string& line, Clock::time_point deadline, Stop const& stop) {
    for (;;) {
        if (take_line(line)) return line.size() > longest_line ? Waited::too_long : Waited::line;
        if (unread_.size() - taken_ > longest_line) return Waited::too_long;
        if (!child_.is_open(Child::Stream::output)) return Waited::closed;
        if (stop.requested()) return Waited::stopped;
        auto const left = std::chrono::duration_cast<milliseconds>(deadline - Clock::now());
        if (left.count() <= 0) return Waited::timed_out;
        exchange(std::min(left, longest_nap));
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

// Moves bytes in all directions; returns when some were moved, or after `longest`.
void Process::exchange(milliseconds longest) {
    auto const has_more = [&] { return child_.has_input() && written_ < unwritten_.size(); };
    // The pipe mostly takes a question at once.
    if (has_more()) write_some();
    child_.wait(has_more() ? Child::Writing::yes : Child::Writing::no, longest);
    read_errors();
    if (child_.is_open(Child::Stream::output)) child_.read(Child::Stream::output, unread_);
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

// Keeps reading, so that a full pipe cannot block the process.
void Process::drain_until(Clock::time_point deadline, std::function<bool()> const& is_done) {
    while (!is_done() && Clock::now() < deadline) {
        if (has_open_stream())
            exchange(milliseconds(5));
        else
            std::this_thread::sleep_for(milliseconds(1));
        unread_.clear();
        taken_ = searched_ = 0;
    }
}

ProcessExit Process::end(milliseconds patience, Stop const& stop) {
    child_.close_input();
    auto const deadline = input_finished_at_.value_or(Clock::now()) + patience;
    drain_until(Clock::now() + grace, [&] { return child_.has_ended(); });
    drain_until(deadline, [&] { return child_.has_ended() || stop.requested(); });
    bool const has_exited = child_.has_ended();
    bool const has_succeeded = child_.has_succeeded();

    child_.request_termination();
    drain_until(Clock::now() + termination_grace, [&] { return !child_.is_terminating(); });
    auto description = child_.end();
    // This reads the rest of standard error. The pipes close when the last killed process is gone.
    drain_until(Clock::now() + grace, [&] { return !has_open_stream(); });

    if (!has_exited) return {ProcessExit::Kind::killed, "did not exit and was killed"};
    return {has_succeeded ? ProcessExit::Kind::success : ProcessExit::Kind::failure, std::move(description)};
}

}  // namespace ssbroute::conformance
