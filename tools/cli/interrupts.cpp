#include "cli/interrupts.hpp"

#include <csignal>

#include "io/system/system.hpp"

namespace ssbroute::cli {
namespace {

conformance::Stop
    stop;  // NOLINT(cppcoreguidelines-avoid-non-const-global-variables): a handler has no other way

extern "C" void request_stop(int number) {
    std::signal(number, SIG_DFL);
    stop.request();
}

extern "C" void request_stop_on_hangup(int /*number*/) { stop.request(); }

}  // namespace

conformance::Stop& stop_on_interrupt() {
    for (int const number : {SIGINT, SIGTERM}) std::signal(number, request_stop);
    system::on_hangup(request_stop_on_hangup);
    return stop;
}

void exit_on_interrupt() {
    for (int const number : {SIGINT, SIGTERM}) std::signal(number, SIG_DFL);
    system::on_hangup(SIG_DFL);
}

}  // namespace ssbroute::cli
