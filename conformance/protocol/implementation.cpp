#include "conformance/protocol/implementation.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <stdexcept>

#include "formats/json/timelines/protocol_json.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::conformance {
namespace {

using std::chrono::milliseconds;

// After that many silences in a row an implementation that has answered before, or never, is given up.
constexpr std::size_t most_timeouts = 20;
constexpr std::size_t most_timeouts_at_first = 3;
constexpr std::size_t most_failed_starts = 3;
// For what comes after a fault: a late answer, the rest of a line, words at the end.
constexpr milliseconds short_wait{1000};
constexpr milliseconds next_line_wait{200};
constexpr milliseconds no_wait{0};
// An answer that is spread over more lines than that is not recognized as one.
constexpr int most_lines_of_an_answer = 200;

constexpr std::string_view unknown_request = R"({"id": "unknown-request", "unknown_request": {}})";

double seconds(milliseconds time) { return static_cast<double>(time.count()) / 1000; }

}  // namespace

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
    process_->write(fmt::format("{{\"protocol\": {}}}\n", formats::protocol_version));
    auto const waited = read(limits_.timeout);
    if (waited == Waited::stopped) return std::nullopt;
    if (waited != Waited::line) return tl::unexpected(fail(waited, "answering the handshake"));
    auto greeting = read_greeting(line_);
    if (!greeting) {
        auto const expected =
            fmt::format(R"({{"protocol": {}, "implementation": "NAME", "version": "VERSION"}})",
                        formats::protocol_version);
        return tl::unexpected(fail(Lost::garbage, fmt::format("did not answer the handshake with {}, but {}",
                                                              expected, mistake_in_line(greeting.error()))));
    }
    identity_ = std::move(*greeting);
    return identity_;
}

std::optional<Fault> Implementation::try_unknown_request() {
    auto const started = start();
    if (!started) return started.error();
    if (!*started) return std::nullopt;
    process_->write(fmt::format("{}\n", unknown_request));
    auto const waited = read(limits_.timeout);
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
                                    .was_asked = false});
    auto started = start();
    if (!started) return tl::unexpected(std::move(started.error()));
    if (!*started) return std::nullopt;

    ++last_id_;
    auto const* const quote = form == IdForm::string ? "\"" : "";
    process_->write(
        fmt::format("{{\"id\": {}{}{}, \"{}\": {}}}\n", quote, last_id_, quote, id(subject_), question));
    auto const waited = read(limits_.timeout);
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
    auto const ended = await_exit();
    if (ended.kind == ProcessExit::Kind::failure && !stop_.requested())
        limits_.exits->record(command_,
                              {ended.description + " after its input was closed", process_->error_tail()});
    process_.reset();
}

std::optional<Fault> Implementation::finish() {
    if (process_ && !stop_.requested()) {
        process_->finish_input();
        auto const waited = read(std::min(short_wait, limits_.timeout));
        if (waited == Waited::line || waited == Waited::too_long)
            return fail(Lost::garbage, fmt::format("wrote more than it was asked for: {}", shortened(line_)));
    }
    end();
    return std::nullopt;
}

ProcessExit Implementation::await_exit() {
    auto const patience = limits_.exits->ignores_end_of_input(command_) ? no_wait : limits_.timeout;
    auto ended = process_->end(patience, stop_);
    if (ended.kind == ProcessExit::Kind::killed && !stop_.requested()) {
        auto description = fmt::format(
            "was still running {} s after its input was closed, and was killed; exit at the end of the "
            "input, or increase --timeout",
            seconds(limits_.timeout));
        limits_.exits->record(command_, {.description = std::move(description),
                                         .error_tail = process_->error_tail(),
                                         .was_killed = true});
    }
    return ended;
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
    bool const is_repeated =
        reply.id.is_number_integer() && reply.id >= first_id_of_process_ && reply.id < last_id_;
    if (!is_repeated)
        return tl::unexpected(fail(Lost::garbage, fmt::format("answered with an unknown id: {}", answer)));
    auto fault = fail(Lost::garbage, fmt::format("answered twice: {}", answer));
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
    return fmt::format(
        "wrote a line that is not JSON to standard output, where only answers belong (log to standard "
        "error): {}",
        shown);
}

// Ends the process, and says why.
Fault Implementation::fail(Lost kind, std::string why) {
    auto const ended = kind == Lost::timeout ? process_->end(no_wait, stop_) : await_exit();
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
    if (waited == Waited::closed)
        return fail(Lost::crash, fmt::format("closed its output instead of {}", instead_of));
    return fail(Lost::timeout, silence(instead_of));
}

// A slow answer comes by itself a little later; one that waits in a buffer comes once the input has ended.
std::string Implementation::silence(std::string_view instead_of) {
    auto const patience = std::min(limits_.timeout, short_wait);
    auto const time = seconds(limits_.timeout);
    if (read(patience) == Waited::line)
        return fmt::format("spent more than {} s {}; increase --timeout", time, instead_of);
    process_->finish_input();
    if (read(patience) != Waited::line)
        return fmt::format("wrote nothing for {} s instead of {}", time, instead_of);
    // Earlier answers were flushed, so this one may only have been slow.
    if (has_ever_answered_)
        return fmt::format("spent more than {} s {}; increase --timeout, or flush standard output", time,
                           instead_of);
    // The next question would fare no better.
    given_up_after_ = Fault{Lost::timeout,
                            "answered only when its input was closed: its output is buffered; flush standard "
                            "output after each line",
                            ""};
    return given_up_after_->why;
}

}  // namespace ssbroute::conformance
