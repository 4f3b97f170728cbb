#include "cli/text/progress_bar.hpp"

#include <cstdio>
#include <fmt/format.h>
#include <string>

#include "system/system.hpp"

namespace ssbroute::cli {

void show_progress(conformance::Progress const& progress) {
    if (!system::is_terminal(stderr) || progress.all == 0) return;
    constexpr std::size_t width = 40;
    auto const filled = width * progress.done / progress.all;
    auto const line =
        fmt::format("\r[{}{}] {}/{}, {} failed ", std::string(filled, '#'), std::string(width - filled, '-'),
                    progress.done, progress.all, progress.failures);
    std::fputs(line.c_str(), stderr);
}

void clear_progress() {
    if (system::is_terminal(stderr)) std::fputs("\r\x1b[K", stderr);
}

}  // namespace ssbroute::cli
