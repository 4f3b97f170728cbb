#include "cli/options/timing_options.hpp"

#include <algorithm>
#include <cstdint>
#include <string>

#include "cli/options/numbers.hpp"

namespace ssbroute::cli {

void add_timing_options(CLI::App& command, delivery::Timing& timing) {
    auto const add = [&](std::string const& name, std::string const& help, delivery::Seconds* value) {
        auto* option = add_whole_number(command, name, help, [value](std::uint64_t seconds) {
            *value = static_cast<delivery::Seconds>(std::min<std::uint64_t>(seconds, 1U << 31U));
        });
        option->type_name("SECONDS");
        if (auto* timelines = command.get_option_no_throw("--timelines")) option->needs(timelines);
    };
    add("--tolerance", "Allowed network latency and clock skew (default: 1)", &timing.tolerance);
    add("--network-timeout", "Allowed time to notice a failed connection (default: 0)",
        &timing.network_timeout);
}

}  // namespace ssbroute::cli
