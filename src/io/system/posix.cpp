#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <iterator>
#include <mutex>
#include <optional>
#include <poll.h>
#include <spawn.h>
#include <sstream>
#include <sys/ioctl.h>
#include <sys/utsname.h>
#include <sys/wait.h>
#include <system_error>
#include <unistd.h>
#include <utility>

#include "io/system/child.hpp"
#include "io/system/system.hpp"
#include "text/whole_number.hpp"

// POSIX does not require any header to declare this.
extern "C" char**
    environ;  // NOLINT(readability-redundant-declaration,cppcoreguidelines-avoid-non-const-global-variables)

namespace ssbroute::system {

void prepare_standard_streams() {
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);
}

void set_environment_variable(std::string const& name, std::string const& value) {
    setenv(name.c_str(), value.c_str(), 1);
}

void on_hangup(void (*handler)(int)) {
    if (std::signal(SIGHUP, handler) == SIG_IGN) std::signal(SIGHUP, SIG_IGN);
}

bool is_terminal(std::FILE* stream) { return isatty(fileno(stream)) == 1; }

std::size_t terminal_width() {
    winsize size{};
    return ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

std::string description() {
    utsname system{};
    if (uname(&system) != 0) return "unknown";
    return fmt::format("{} {} {}", static_cast<char const*>(system.sysname),
                       static_cast<char const*>(system.release), static_cast<char const*>(system.machine));
}

// --- children ---

namespace {

constexpr std::size_t chunk_size = 1U << 16U;

Error fault(char const* what, int number) {
    return {"", fmt::format("{}: {}", what, std::generic_category().message(number))};
}

// Owns one end of a pipe.
class Pipe {
public:
    Pipe() = default;
    explicit Pipe(int descriptor) : descriptor_(descriptor) {}
    Pipe(Pipe&& other) noexcept : descriptor_(other.release()) {}
    Pipe& operator=(Pipe&& other) noexcept {
        if (this == &other) return *this;
        close();
        descriptor_ = other.release();
        return *this;
    }
    Pipe(Pipe const&) = delete;
    Pipe& operator=(Pipe const&) = delete;
    ~Pipe() { close(); }

    [[nodiscard]] bool is_open() const { return descriptor_ >= 0; }
    [[nodiscard]] int descriptor() const { return descriptor_; }
    void set_nonblocking() const { fcntl(descriptor_, F_SETFL, fcntl(descriptor_, F_GETFL) | O_NONBLOCK); }
    void close() {
        if (is_open()) ::close(release());
    }

private:
    int release() { return std::exchange(descriptor_, -1); }

    int descriptor_ = -1;
};

struct PipeEnds {
    Pipe reading;
    Pipe writing;
};

// FD_CLOEXEC keeps other children from inheriting the pipe, which would prevent end of file.
Expected<PipeEnds> open_pipe() {
    std::array<int, 2> ends{};
    if (::pipe(ends.data()) != 0) return tl::unexpected(fault("cannot open a pipe", errno));
    for (int const end : ends) fcntl(end, F_SETFD, FD_CLOEXEC);
    return PipeEnds{Pipe(ends[0]), Pipe(ends[1])};
}

// Gives the child its own process group, the default signal actions and an empty signal mask.
class SpawnAttributes {
public:
    SpawnAttributes() {
        posix_spawnattr_init(&value_);
        posix_spawnattr_setflags(&value_,
                                 POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK);
        posix_spawnattr_setpgroup(&value_, 0);
        sigset_t signals;
        sigemptyset(&signals);
        posix_spawnattr_setsigmask(&value_, &signals);
        for (int const number : {SIGPIPE, SIGXFSZ, SIGINT, SIGTERM}) sigaddset(&signals, number);
        posix_spawnattr_setsigdefault(&value_, &signals);
    }
    SpawnAttributes(SpawnAttributes const&) = delete;
    SpawnAttributes& operator=(SpawnAttributes const&) = delete;
    ~SpawnAttributes() { posix_spawnattr_destroy(&value_); }

    [[nodiscard]] posix_spawnattr_t const* get() const { return &value_; }

private:
    posix_spawnattr_t value_{};
};

class SpawnActions {
public:
    SpawnActions() { posix_spawn_file_actions_init(&value_); }
    SpawnActions(SpawnActions const&) = delete;
    SpawnActions& operator=(SpawnActions const&) = delete;
    ~SpawnActions() { posix_spawn_file_actions_destroy(&value_); }

    void redirect(Pipe const& pipe, int target) {
        posix_spawn_file_actions_adddup2(&value_, pipe.descriptor(), target);
    }
    [[nodiscard]] posix_spawn_file_actions_t const* get() const { return &value_; }

private:
    posix_spawn_file_actions_t value_{};
};

// Defers SIGINT in the calling thread. Another thread can still handle it.
class DeferredInterrupt {
public:
    DeferredInterrupt() {
        sigset_t signals;
        sigemptyset(&signals);
        sigaddset(&signals, SIGINT);
        pthread_sigmask(SIG_BLOCK, &signals, &previous_);
    }
    DeferredInterrupt(DeferredInterrupt const&) = delete;
    DeferredInterrupt& operator=(DeferredInterrupt const&) = delete;
    ~DeferredInterrupt() { pthread_sigmask(SIG_SETMASK, &previous_, nullptr); }

private:
    sigset_t previous_{};
};

std::string exit_description(int status) {
    if (WIFEXITED(status)) return fmt::format("ended with status {}", WEXITSTATUS(status));
    int const number = WTERMSIG(status);
    return fmt::format("was terminated by signal {} ({})", number, strsignal(number));
}

// Whether every thread of a process has exited, according to Linux's /proc/PID/stat.
bool is_zombie(std::filesystem::path const& process) {
    std::string line;
    std::getline(std::ifstream(process / "stat"), line);
    // The fields are counted from the end of the program's name, which can contain spaces.
    std::istringstream rest(line.substr(line.rfind(')') + 1));
    std::vector<std::string> const fields(std::istream_iterator<std::string>(rest), {});
    constexpr std::size_t state = 0;
    constexpr std::size_t threads = 17;
    return fields.size() > threads && fields[state] == "Z" && fields[threads] == "1";
}

// A zombie stays in its group, and in a container there may be no init process to reap it. Returns false on
// systems without /proc.
bool has_only_zombies(pid_t group) {
    bool has_zombie = false;
    std::error_code error;
    for (std::filesystem::directory_iterator entry("/proc", error), end; entry != end;
         entry.increment(error)) {
        auto const id = parse_whole_number<pid_t>(entry->path().filename().string());
        if (!id || getpgid(*id) != group) continue;
        if (!is_zombie(entry->path())) return false;
        has_zombie = true;
    }
    return has_zombie;
}

// The process groups of the running children. A signal handler reads the list, so it has no lock, and its
// entries are reused instead of freed.
struct RunningChild {
    static constexpr pid_t none = -1;
    std::atomic<pid_t> id;
    RunningChild* next;
};

std::atomic<RunningChild*>& running_children() {
    static std::atomic<RunningChild*> first = nullptr;
    return first;
}

// Only one thread at a time may call this.
std::atomic<pid_t>& register_child(pid_t id) {
    auto* entry = running_children().load();
    while (entry != nullptr && entry->id != RunningChild::none) entry = entry->next;
    if (entry == nullptr)
        running_children() = entry = new RunningChild{RunningChild::none, running_children()};
    entry->id = id;
    return entry->id;
}

}  // namespace

void kill_children() {
    for (auto const* entry = running_children().load(); entry != nullptr; entry = entry->next)
        if (pid_t const id = entry->id; id != RunningChild::none) ::kill(-id, SIGKILL);
}

struct Child::Parts {
    pid_t id;
    std::atomic<pid_t>* registered;
    Pipe input;
    Pipe output;
    Pipe errors;
    std::optional<int> status;  // set once the child is reaped

    Pipe& of(Stream stream) { return stream == Stream::output ? output : errors; }

    void reap(int options) {
        while (!status) {
            int result = 0;
            pid_t const found = waitpid(id, &result, options);
            if (found == 0) return;
            if (found == id || errno != EINTR) status = result;
        }
    }

    // Returns false if the group is empty. Its id can then be reused, so it is never signaled again.
    bool signal_group(int number) {
        if (registered != nullptr && ::kill(-id, number) != 0) unregister();
        return registered != nullptr;
    }

    void unregister() {
        if (registered != nullptr) *std::exchange(registered, nullptr) = RunningChild::none;
    }

    int kill() {
        signal_group(SIGKILL);
        unregister();
        reap(0);
        return *status;
    }

    Parts(pid_t child, Pipe to_input, Pipe from_output, Pipe from_errors)
        : id(child),
          registered(&register_child(child)),
          input(std::move(to_input)),
          output(std::move(from_output)),
          errors(std::move(from_errors)) {}
    Parts(Parts const&) = delete;
    Parts& operator=(Parts const&) = delete;
    ~Parts() { kill(); }
};

Child::Child(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
Child::Child(Child&& other) noexcept = default;
Child& Child::operator=(Child&& other) noexcept = default;
Child::~Child() = default;

Expected<Child> Child::start(std::string const& command) { return start("/bin/sh", {"-c", command}); }

Expected<Child> Child::start(std::string const& program, std::vector<std::string> arguments) {
    // No other thread may start a child between the creation of a pipe and its FD_CLOEXEC.
    static std::mutex starting;
    std::lock_guard const lock(starting);
    // If this program inherited an ignored SIGCHLD, the system would discard the child's exit status.
    std::signal(SIGCHLD, SIG_DFL);
    auto input = open_pipe();
    if (!input) return tl::unexpected(input.error());
    auto output = open_pipe();
    if (!output) return tl::unexpected(output.error());
    auto errors = open_pipe();
    if (!errors) return tl::unexpected(errors.error());

    SpawnActions actions;
    actions.redirect(input->reading, STDIN_FILENO);
    actions.redirect(output->writing, STDOUT_FILENO);
    actions.redirect(errors->writing, STDERR_FILENO);
    SpawnAttributes const attributes;
    arguments.insert(arguments.begin(), program);
    std::vector<char*> pointers(arguments.size() + 1);
    std::transform(arguments.begin(), arguments.end(), pointers.begin(),
                   [](std::string& one) { return one.data(); });
    // kill_children would miss a child that is running but not yet registered.
    DeferredInterrupt const until_registered;
    pid_t id = 0;
    int const failed =
        posix_spawnp(&id, program.c_str(), actions.get(), attributes.get(), pointers.data(), environ);
    if (failed != 0) return tl::unexpected(fault("cannot start the program", failed));

    for (auto const* pipe : {&input->writing, &output->reading, &errors->reading}) pipe->set_nonblocking();
    return Child(std::make_unique<Parts>(id, std::move(input->writing), std::move(output->reading),
                                         std::move(errors->reading)));
}

void Child::wait(Writing writing, std::chrono::milliseconds timeout) {
    // poll ignores negative descriptors.
    int const input = writing == Writing::yes ? parts_->input.descriptor() : -1;
    std::array<pollfd, 3> watched = {{{input, POLLOUT, 0},
                                      {parts_->output.descriptor(), POLLIN, 0},
                                      {parts_->errors.descriptor(), POLLIN, 0}}};
    poll(watched.data(), watched.size(), static_cast<int>(timeout.count()));
}

std::size_t Child::write(std::string_view text) {
    auto const count = ::write(parts_->input.descriptor(), text.data(), text.size());
    if (count >= 0) return static_cast<std::size_t>(count);
    if (errno != EAGAIN && errno != EINTR) parts_->input.close();
    return 0;
}

void Child::close_input() { parts_->input.close(); }

bool Child::has_input() const { return parts_->input.is_open(); }

void Child::read(Stream stream, std::string& text) {
    auto& pipe = parts_->of(stream);
    std::array<char, chunk_size> buffer;  // NOLINT(cppcoreguidelines-pro-type-member-init): filled by read
    auto const count = ::read(pipe.descriptor(), buffer.data(), buffer.size());
    if (count > 0)
        text.append(buffer.data(), static_cast<std::size_t>(count));
    else if (count == 0 || (errno != EAGAIN && errno != EINTR))
        pipe.close();
}

bool Child::is_open(Stream stream) const { return parts_->of(stream).is_open(); }

bool Child::has_ended() {
    siginfo_t info{};
    int const found = waitid(P_PID, static_cast<id_t>(parts_->id), &info, WEXITED | WNOHANG | WNOWAIT);
    return found != 0 ? errno != EINTR : info.si_pid == parts_->id;
}

bool Child::has_succeeded() {
    siginfo_t info{};
    int const found = waitid(P_PID, static_cast<id_t>(parts_->id), &info, WEXITED | WNOHANG | WNOWAIT);
    return found == 0 && info.si_code == CLD_EXITED && info.si_status == 0;
}

void Child::request_termination() {
    parts_->signal_group(SIGTERM);
    parts_->signal_group(SIGCONT);
}

bool Child::is_terminating() {
    // The child remains a member of its group until it is reaped.
    parts_->reap(WNOHANG);
    return parts_->signal_group(0) && !has_only_zombies(parts_->id);
}

std::string Child::end() { return exit_description(parts_->kill()); }

}  // namespace ssbroute::system
