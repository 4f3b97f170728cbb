// An implementation that is asked over the protocol, one question at a time, and started anew when it fails.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <utility>

#include "conformance/protocol/exit_log.hpp"
#include "conformance/protocol/fault.hpp"
#include "conformance/protocol/level.hpp"
#include "conformance/protocol/process.hpp"
#include "conformance/protocol/reply.hpp"
#include "conformance/protocol/stop.hpp"

namespace ssbroute::conformance {

/// A request, and the form of a correct reply.
struct Exchange {
    std::string request;
    std::string expected_reply;

    static Exchange handshake();
    /// Two indented lines, without a final line break.
    [[nodiscard]] std::string text() const;
};

class Implementation {
public:
    struct Limits {
        /// How long it may write nothing while a question is open, and how long each step of its exit may
        /// take.
        std::chrono::milliseconds timeout{10'000};
        /// How many crashes and protocol mistakes are tolerated before the first valid answer.
        std::size_t faults_at_first = 20;
        /// Copies share this log, so that a whole run waits only once for a command that never exits.
        std::shared_ptr<ExitLog> exits = std::make_shared<ExitLog>();
        /// Copies share these too, so that every process of a run is judged at the same level.
        std::shared_ptr<FirstLevels> levels = std::make_shared<FirstLevels>();
    };
    enum class IdForm : std::uint8_t { integer, string };

    /// `stop` must live as long as this. All questions are about `subject`.
    Implementation(std::string command, Limits limits, Stop const& stop, Subject subject = Subject::scenario)
        : command_(std::move(command)), limits_(std::move(limits)), stop_(stop), subject_(subject) {}
    Implementation(Implementation const&) = delete;
    Implementation& operator=(Implementation const&) = delete;
    ~Implementation() { end(); }

    /// Starts a process and greets it, unless one is running. Nothing: the run was stopped.
    OrFault<std::optional<Identity>> start();
    /// Sends a line that is no request and waits for the refusal. What it did instead, if it did not refuse;
    /// then the process is ended.
    std::optional<Fault> try_unknown_request();
    /// Asks one question, in a fresh process if the last one failed. Nothing: the run was stopped. One that
    /// cannot be started again, crashes or breaks the protocol at every question, or runs out of time again
    /// and again is given up: it is not asked any more.
    OrFault<std::optional<Response>> ask(std::string_view question, IdForm form = IdForm::integer);
    /// Ends the running process, if any, and logs an unclean exit. The next request starts a new process.
    void end();
    /// Like `end`, but returns a second reply in the remaining output as a fault of the last request.
    [[nodiscard]] std::optional<Fault> end_and_check();

    [[nodiscard]] Exchange const& last_exchange() const { return last_exchange_; }

private:
    using Id = std::int64_t;

    OrFault<std::optional<Identity>> start_and_greet();
    Waited send(Exchange exchange);
    ProcessExit await_exit();
    void log_end(ProcessExit const& ended) const;
    [[nodiscard]] bool was_asked(formats::Json const& reply_id) const;
    ProcessExit end_process(std::chrono::milliseconds after_end_of_input);
    void log_exit(ExitProblem problem, UncleanExit unclean) const;
    Waited read(std::chrono::milliseconds patience);
    OrFault<Response> check_id(Reply reply, IdForm form);
    std::string mistake_in_line(Error const& error);
    Fault fail(Lost kind, std::string why);
    Fault fail(Waited waited, std::string_view instead_of);
    bool was_one_too_many(Lost kind);
    std::string silence(std::string_view instead_of);

    std::string command_;
    Limits limits_;
    Stop const& stop_;
    Subject subject_;
    std::optional<Process> process_;
    std::optional<Identity> identity_;
    Id last_id_ = 0;
    Id first_id_of_process_ = 1;
    std::size_t failed_starts_in_a_row_ = 0;
    std::size_t timeouts_in_a_row_ = 0;
    std::size_t faults_ = 0;
    bool has_ever_answered_ = false;
    std::optional<Fault> given_up_after_;
    Exchange last_exchange_;
    std::string line_;
};

}  // namespace ssbroute::conformance
