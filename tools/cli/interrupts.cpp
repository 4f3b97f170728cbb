#include "cli/interrupts.hpp"

#include <atomic>
#include <csignal>

#include "io/system/system.hpp"

namespace ssbroute::cli {
namespace {

conformance::Stop
    stop;  // NOLINT(cppcoreguidelines-avoid-non-const-global-variables): a handler has no other way

// timeout(1) and a closing terminal send their signal twice, so the handler stays installed.
extern "C" void request_stop(int /*number*/) { stop.request(); }

extern "C" void on_ctrl_c(int number) {
    static std::atomic_flag was_pressed;
    bool const is_second = was_pressed.test_and_set();
    // Windows resets the handler before it calls it.
    std::signal(number, is_second ? SIG_DFL : on_ctrl_c);
    stop.request();
    if (!is_second) return;
    system::kill_children();
    std::raise(number);
}

}  // namespace

conformance::Stop& stop_on_interrupt() {
    std::signal(SIGINT, on_ctrl_c);
    std::signal(SIGTERM, request_stop);
    system::on_hangup(request_stop);
    return stop;
}

void exit_on_interrupt() {
    for (int const number : {SIGINT, SIGTERM}) std::signal(number, SIG_DFL);
    system::on_hangup(SIG_DFL);
}

}  // namespace ssbroute::cli
