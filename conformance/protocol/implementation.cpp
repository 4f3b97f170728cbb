#include "conformance/protocol/implementation.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <sstream>
#include <stdexcept>

#include "formats/json/timelines/protocol_json.hpp"
#include "text/trim.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::conformance {
namespace {

using std::chrono::milliseconds;

// After that many silences in a row an implementation that has answered before, or never, is given up.
constexpr std::size_t most_timeouts = 20;
constexpr std::size_t most_timeouts_at_first = 3;
constexpr std::size_t most_failed_starts = 3;
// For what comes after a fault: a late answer, or the rest of a line.
constexpr milliseconds short_wait{1000};
constexpr milliseconds next_line_wait{200};
constexpr milliseconds no_wait{0};
// An answer that is spread over more lines than that is not recognized as one.
constexpr int most_lines_of_an_answer = 200;

double seconds(milliseconds time) { return static_cast<double>(time.count()) / 1000; }

std::string answered_twice(std::string_view line) { return "answered twice: " + shortened(line); }

}  // namespace

Exchange Exchange::handshake() {
    return {fmt::format(R"({{"protocol": {}}})", formats::protocol_version),
            fmt::format(R"({{"protocol": {}, "implementation": "NAME", "version": "VERSION"}})",
                        formats::protocol_version)};
}

std::string Exchange::text() const {
    return fmt::format("    request: {}\n    expected reply: {}", request, expected_reply);
}

OrFault<std::optional<Identity>> Implementation::start() {
    if (process_) return identity_;
    if (stop_.requested()) return std::nullopt;
    auto started = start_and_greet();
    if (started)
        failed_starts_in_a_row_ = 0;
    else if (++failed_starts_in_a_row_ == most_failed_starts)
        given_up_after_ = started.error();
    return started;
}

OrFault<std::optional<Identity>> Implementation::start_and_greet() {
    auto process = Process::start(command_);
    // The shell did not start, so this is no fault of the implementation.
    if (!process)
        throw std::runtime_error(process.error().message +
                                 "; lower --jobs, or raise the system's limit (ulimit)");
    process_ = std::move(*process);
    first_id_of_process_ = last_id_ + 1;
    auto const waited = send(Exchange::handshake());
    if (waited == Waited::stopped) return std::nullopt;
    if (waited != Waited::line) return tl::unexpected(fail(waited, "answering the handshake"));
    auto greeting = read_greeting(line_);
    if (!greeting)
        return tl::unexpected(fail(
            Lost::garbage, fmt::format("did not answer the handshake with {}, but {}",
                                       last_exchange_.expected_reply, mistake_in_line(greeting.error()))));
    greeting->level = limits_.levels->of(command_, greeting->level);
    identity_ = std::move(*greeting);
    return identity_;
}

std::optional<Fault> Implementation::try_unknown_request() {
    auto const started = start();
    if (!started) return started.error();
    if (!*started) return std::nullopt;
    auto const waited = send({R"({"id": "unknown-request", "unknown_request": {}})",
                              R"({"id": "unknown-request", "error": "REASON"})"});
    if (waited == Waited::stopped) return std::nullopt;
    if (waited != Waited::line) return fail(waited, "refusing an unknown request");
    auto const reply = read_reply(line_, subject_);
    if (reply && std::holds_alternative<Refused>(reply->response)) return std::nullopt;
    return fail(Lost::garbage,
                fmt::format("did not refuse an unknown request, but answered {}", shortened(line_)));
}

OrFault<std::optional<Response>> Implementation::ask(std::string_view question, IdForm form) {
    if (given_up_after_)
        return tl::unexpected(Fault{.kind = given_up_after_->kind,
                                    .why = "was abandoned after it " + given_up_after_->why,
                                    .was_asked = false,
                                    .is_abandoned = true});
    auto started = start();
    if (!started) {
        started.error().was_asked = false;
        return tl::unexpected(std::move(started.error()));
    }
    if (!*started) return std::nullopt;

    ++last_id_;
    auto const request_id =
        form == IdForm::string ? fmt::format("\"{}\"", last_id_) : std::to_string(last_id_);
    auto const waited =
        send({fmt::format(R"({{"id": {}, "{}": {}}})", request_id, id(subject_), question),
              fmt::format(R"({{"id": {}, "{}": ...}}, or another answer with this id)", request_id,
                          subject_ == Subject::scenario ? "outcome" : "history")});
    if (waited == Waited::stopped) return std::nullopt;
    if (waited != Waited::line) return tl::unexpected(fail(waited, "answering"));
    auto reply = read_reply(line_, subject_);
    if (!reply) return tl::unexpected(fail(Lost::garbage, mistake_in_line(reply.error())));
    auto response = check_id(std::move(*reply), form);
    if (!response) return tl::unexpected(std::move(response.error()));
    if (auto* one = std::get_if<OneHistory>(&*response)) one->level = (*started)->level;
    if (auto* all = std::get_if<AllHistories>(&*response)) all->level = (*started)->level;
    timeouts_in_a_row_ = 0;
    has_ever_answered_ = true;
    return std::move(*response);
}

void Implementation::end() {
    if (!process_) return;
    log_end(await_exit());
    process_.reset();
}

std::optional<Fault> Implementation::end_and_check() {
    if (!process_) return std::nullopt;
    auto ended = await_exit();
    std::optional<Fault> fault;
    std::istringstream lines(std::exchange(ended.unread_output, {}));
    auto const is_second_reply = [&](std::string const& line) {
        // The output may be a long log, so most lines are not parsed.
        if (line.find("\"id\"") == std::string::npos) return false;
        auto const reply = read_reply(line, subject_);
        return reply && was_asked(reply->id);
    };
    for (std::string line; std::getline(lines, line);) {
        if (!fault && is_second_reply(line))
            fault = Fault{Lost::garbage, answered_twice(line), process_->error_tail()};
        else
            ended.unread_output += line + "\n";
    }
    log_end(ended);
    process_.reset();
    return fault;
}

// Whether the running process has received a request with this id.
bool Implementation::was_asked(formats::Json const& reply_id) const {
    return reply_id.is_number_integer() && reply_id >= first_id_of_process_ && reply_id <= last_id_;
}

void Implementation::log_end(ProcessExit const& ended) const {
    if (ended.kind == ProcessExit::Kind::failure)
        log_exit(ExitProblem::failure,
                 {ended.description + " after its input was closed", process_->error_tail()});
    if (auto const output = trim(ended.unread_output); !output.empty())
        log_exit(
            ExitProblem::late_output,
            {"wrote to standard output after its last reply (log to standard error): " + shortened(output)});
}

ProcessExit Implementation::await_exit() {
    bool const is_futile = limits_.exits->has(command_, ExitProblem::ignored_end_of_input);
    auto ended = end_process(is_futile ? no_wait : limits_.timeout);
    if (ended.kind == ProcessExit::Kind::overdue)
        log_exit(ExitProblem::ignored_end_of_input,
                 {fmt::format("was still running {} s after its input was closed, and {}; exit at the "
                              "end of the input, or increase --timeout",
                              seconds(limits_.timeout), ended.fate),
                  process_->error_tail()});
    return ended;
}

// The group gets time to handle SIGTERM even after a fault, because the next process may need its locks.
ProcessExit Implementation::end_process(milliseconds after_end_of_input) {
    bool const is_futile = limits_.exits->has(command_, ExitProblem::ignored_sigterm);
    auto ended = process_->end({after_end_of_input, is_futile ? no_wait : limits_.timeout}, stop_);
    if (ended.needed_sigkill)
        log_exit(
            ExitProblem::ignored_sigterm,
            {fmt::format("had a process that was still running {} s after SIGTERM, and was killed; exit on "
                         "SIGTERM, or increase --timeout",
                         seconds(limits_.timeout)),
             process_->error_tail()});
    return ended;
}

// An interruption cuts the waits short, so the exit shows nothing about the implementation.
void Implementation::log_exit(ExitProblem problem, UncleanExit unclean) const {
    if (!stop_.requested()) limits_.exits->record(command_, problem, std::move(unclean));
}

// Sends the request, and waits for the next line.
Waited Implementation::send(Exchange exchange) {
    last_exchange_ = std::move(exchange);
    process_->write(last_exchange_.request);
    process_->write("\n");
    return read(limits_.timeout);
}

Waited Implementation::read(milliseconds patience) {
    return process_->read_line(line_, Process::Clock::now() + patience, stop_);
}

OrFault<Response> Implementation::check_id(Reply reply, IdForm form) {
    auto const number = std::to_string(last_id_);
    bool const is_text = form == IdForm::string;
    auto const expected = is_text ? formats::Json(number) : formats::Json(last_id_);
    // An error may come without an id.
    if (reply.id == expected || reply.id.is_null()) return std::move(reply.response);
    auto const answer = shortened(line_);
    if (reply.id == (is_text ? formats::Json(last_id_) : formats::Json(number)))
        return tl::unexpected(fail(
            Lost::garbage, fmt::format("answered with the id {} instead of {}; return the id unchanged: {}",
                                       reply.id.dump(), expected.dump(), answer)));
    if (!was_asked(reply.id))
        return tl::unexpected(fail(Lost::garbage, fmt::format("answered with an unknown id: {}", answer)));
    auto fault = fail(Lost::garbage, answered_twice(line_));
    fault.is_about_previous = true;
    return tl::unexpected(std::move(fault));
}

// Names the usual mistakes. The lines behind it tell a note from the first line of a longer answer.
std::string Implementation::mistake_in_line(Error const& error) {
    auto const first = line_;
    auto const shown = shortened(first);
    if (formats::parse_json(first))
        return fmt::format("wrote an invalid answer: {}: {}", formats::place_and_message(error), shown);
    auto text = first;
    for (int i = 1; i < most_lines_of_an_answer && read(next_line_wait) == Waited::line; ++i) {
        if (read_reply(line_, subject_) || read_greeting(line_)) break;
        text += "\n" + line_;
        if (formats::parse_json(text))
            return fmt::format("spread an answer over {} lines; it has to be one line of JSON: {}", i + 1,
                               shortened(text));
    }
    if (trim(first).empty()) {
        auto const rest = trim(text);
        return fmt::format(
            "wrote an empty line to standard output, where only answers belong{}{}",
            rest.empty() ? "" : ", followed by: ", shortened(rest.substr(0, rest.find_first_of("\r\n"))));
    }
    return fmt::format(
        "wrote a line that is not JSON to standard output, where only answers belong (log to standard "
        "error): {}",
        shown);
}

// Ends the process, and says why.
Fault Implementation::fail(Lost kind, std::string why) {
    auto const ended = kind == Lost::timeout ? end_process(no_wait) : await_exit();
    if (kind == Lost::crash) why += ": the process " + ended.description;
    Fault fault{kind, std::move(why), process_->error_tail()};
    process_.reset();
    if (was_one_too_many(kind)) given_up_after_ = fault;
    return fault;
}

bool Implementation::was_one_too_many(Lost kind) {
    if (kind == Lost::timeout)
        return ++timeouts_in_a_row_ == (has_ever_answered_ ? most_timeouts : most_timeouts_at_first);
    // A crash or a protocol mistake costs only a restart, so an implementation that has answered once is
    // asked every question.
    return !has_ever_answered_ && ++faults_ == limits_.faults_at_first;
}

Fault Implementation::fail(Waited waited, std::string_view instead_of) {
    if (waited == Waited::too_long)
        return fail(Lost::garbage, fmt::format("wrote more than {} MiB on one line instead of {}",
                                               Process::longest_line >> 20U, instead_of));
    if (waited != Waited::timed_out && !process_->partial_line().empty())
        instead_of = "ending its last line with a newline";
    if (waited == Waited::closed)
        return fail(Lost::crash, fmt::format("closed its output instead of {}", instead_of));
    if (waited == Waited::failed) return fail(Lost::crash, fmt::format("exited instead of {}", instead_of));
    return fail(Lost::timeout, silence(instead_of));
}

// An answer that comes by itself was slow. One that follows the end of the input was slow or buffered.
std::string Implementation::silence(std::string_view instead_of) {
    auto const patience = std::min(limits_.timeout, short_wait);
    auto const time = seconds(limits_.timeout);
    if (read(patience) == Waited::line)
        return fmt::format("spent more than {} s {}; increase --timeout", time, instead_of);
    std::string partial(process_->partial_line());
    process_->finish_input();
    constexpr std::string_view remedy = "increase --timeout, or flush standard output after each line";
    if (partial.empty()) {
        if (read(patience) == Waited::line)
            return fmt::format("spent more than {} s {}, so it is slow or buffers its output; {}", time,
                               instead_of, remedy);
        partial = process_->partial_line();
    }
    if (!partial.empty())
        return fmt::format(
            "left a line unfinished for {} s; end each reply with a newline, and flush standard output: {}",
            time, shortened(partial));
    return fmt::format("wrote nothing for {} s instead of {}; unless it hangs, {}", time, instead_of, remedy);
}

}  // namespace ssbroute::conformance
