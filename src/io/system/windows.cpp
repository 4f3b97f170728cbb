#include <algorithm>
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/write.hpp>
#include <boost/process.hpp>
#include <cstdlib>
#include <fcntl.h>
#include <fmt/format.h>
#include <io.h>
#include <mutex>
#include <utility>
#include <windows.h>

#include "io/system/child.hpp"
#include "io/system/system.hpp"

namespace ssbroute::system {

// The console needs the UTF-8 code page. That setting outlives the program, so it is restored at exit.
void prepare_standard_streams() {
    for (auto* stream : {stdin, stdout, stderr}) _setmode(_fileno(stream), _O_BINARY);
    static UINT const code_page = GetConsoleOutputCP();
    SetConsoleOutputCP(CP_UTF8);
    std::atexit([] { SetConsoleOutputCP(code_page); });
    for (DWORD const stream : {STD_OUTPUT_HANDLE, STD_ERROR_HANDLE}) {
        DWORD mode = 0;
        auto* const console = GetStdHandle(stream);
        if (GetConsoleMode(console, &mode) != 0)
            SetConsoleMode(console, mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
    }
}

void set_environment_variable(std::string const& name, std::string const& value) {
    _putenv_s(name.c_str(), value.c_str());
}

// Windows has no hangup signal.
void on_hangup(void (* /*handler*/)(int)) {}

// Windows kills the children when this program ends and their job objects are closed.
void kill_children() {}

bool is_terminal(std::FILE* stream) { return _isatty(_fileno(stream)) != 0; }

std::size_t terminal_width() {
    CONSOLE_SCREEN_BUFFER_INFO console{};
    if (GetConsoleScreenBufferInfo(GetStdHandle(STD_OUTPUT_HANDLE), &console) == 0) return 0;
    return static_cast<std::size_t>(console.srWindow.Right - console.srWindow.Left + 1);
}

std::string description() {
    char const* processor = std::getenv("PROCESSOR_ARCHITECTURE");
    return fmt::format("Windows {}", processor == nullptr ? "" : processor);
}

// --- children ---

namespace {

namespace asio = boost::asio;
namespace process = boost::process;

constexpr std::size_t chunk_size = 1U << 16U;

// The C runtime's rule: backslashes are doubled before a quotation mark, and nowhere else.
std::string quoted_argument(std::string const& argument) {
    if (!argument.empty() && argument.find_first_of(" \t\"") == std::string::npos) return argument;
    std::string result = "\"";
    std::size_t backslashes = 0;
    for (char const c : argument) {
        if (c == '"') result.append(backslashes + 1, '\\');
        backslashes = c == '\\' ? backslashes + 1 : 0;
        result += c;
    }
    return result.append(backslashes, '\\') + '"';
}

void kill_on_close(HANDLE job) {
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
    QueryInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits, nullptr);
    limits.BasicLimitInformation.LimitFlags |= JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
    SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
}

// An output stream of the child. While it is open, either a read is pending or its data is in the buffer.
struct Incoming {
    explicit Incoming(asio::io_context& context) : pipe(context) {}

    void start_read() {
        pipe.async_read_some(asio::buffer(buffer), [this](auto const& fault, std::size_t count) {
            bytes_read = count;
            if (fault) is_open = false;
        });
    }

    process::async_pipe pipe;
    std::array<char, chunk_size> buffer{};
    std::size_t bytes_read = 0;
    bool is_open = true;
};

}  // namespace

struct Child::Parts {
    asio::io_context context;
    process::async_pipe input{context};
    bool is_input_closed = false;
    bool is_writing = false;
    std::string write_buffer;
    Incoming output{context};
    Incoming errors{context};
    process::group group;
    process::child child;

    Incoming& of(Stream stream) { return stream == Stream::output ? output : errors; }

    // If a write is pending, its completion handler closes the pipe.
    void end_input() {
        is_input_closed = true;
        boost::system::error_code ignored;
        if (!is_writing) input.close(ignored);
    }

    void kill() {
        std::error_code ignored;
        group.terminate(ignored);
        child.wait(ignored);
    }

    static Expected<Child> launch(std::string const& command_line);

    Parts() = default;
    Parts(Parts const&) = delete;
    Parts& operator=(Parts const&) = delete;
    ~Parts() {
        kill();
        // Finish the pending operations before their buffers are destroyed.
        boost::system::error_code ignored;
        for (auto* pipe : {&input, &output.pipe, &errors.pipe}) pipe->close(ignored);
        context.restart();
        context.run();
    }
};

Child::Child(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
Child::Child(Child&& other) noexcept = default;
Child& Child::operator=(Child&& other) noexcept = default;
Child::~Child() = default;

Expected<Child> Child::start(std::string const& command) {
    return Parts::launch(fmt::format("cmd /d /s /c \"{}\"", command));
}

Expected<Child> Child::start(std::string const& program, std::vector<std::string> arguments) {
    // CreateProcess alone would also search the working directory.
    std::array<char, MAX_PATH> path{};
    bool const has_folder = program.find_first_of("/\\") != std::string::npos;
    auto const length = SearchPathA(has_folder ? "." : std::getenv("PATH"), program.c_str(), ".exe", MAX_PATH,
                                    path.data(), nullptr);
    if (length == 0 || length >= MAX_PATH)
        return tl::unexpected(Error{"", "cannot start the program: not found"});
    auto command_line = quoted_argument(path.data());
    for (auto const& argument : arguments) command_line += " " + quoted_argument(argument);
    return Parts::launch(command_line);
}

Expected<Child> Child::Parts::launch(std::string const& command_line) {
    // A child inherits every inheritable handle, including pipes that are being set up for another child.
    static std::mutex launch_mutex;
    std::lock_guard const lock(launch_mutex);
    try {
        auto parts = std::make_unique<Parts>();
        kill_on_close(parts->group.native_handle());
        parts->child = process::child(std::string(command_line),
                                      process::std_in<parts->input, process::std_out> parts->output.pipe,
                                      process::std_err > parts->errors.pipe, parts->group);
        parts->output.start_read();
        parts->errors.start_read();
        return Child(std::move(parts));
    } catch (std::exception const& fault) {
        return tl::unexpected(Error{"", fmt::format("cannot start the program: {}", fault.what())});
    }
}

void Child::wait(Writing writing, std::chrono::milliseconds timeout) {
    if (writing == Writing::yes && !parts_->is_writing) return;
    parts_->context.restart();
    parts_->context.run_one_for(timeout);
    // Other streams may be ready too.
    parts_->context.poll();
}

std::size_t Child::write(std::string_view text) {
    if (parts_->is_writing) return 0;
    parts_->write_buffer = text.substr(0, chunk_size);
    parts_->is_writing = true;
    asio::async_write(parts_->input, asio::buffer(parts_->write_buffer),
                      [parts = parts_.get()](auto const& fault, std::size_t /*count*/) {
                          parts->is_writing = false;
                          if (fault || parts->is_input_closed) parts->end_input();
                      });
    return parts_->write_buffer.size();
}

void Child::close_input() { parts_->end_input(); }

bool Child::has_input() const { return !parts_->is_input_closed; }

void Child::read(Stream stream, std::string& text) {
    auto& incoming = parts_->of(stream);
    if (incoming.bytes_read == 0) return;
    text.append(incoming.buffer.data(), std::exchange(incoming.bytes_read, 0));
    if (incoming.is_open) incoming.start_read();
}

bool Child::is_open(Stream stream) const { return parts_->of(stream).is_open; }

bool Child::has_ended() {
    std::error_code ignored;
    return !parts_->child.running(ignored);
}

bool Child::has_succeeded() { return has_ended() && parts_->child.exit_code() == 0; }

// Windows has no SIGTERM.
void Child::request_termination() {}

bool Child::is_terminating() { return false; }

std::string Child::end() {
    parts_->kill();
    return fmt::format("ended with status {}", parts_->child.exit_code());
}

}  // namespace ssbroute::system
