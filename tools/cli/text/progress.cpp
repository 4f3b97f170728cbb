#include "cli/text/progress.hpp"

#include <algorithm>
#include <cstdio>
#include <fmt/format.h>
#include <utility>

#include "cli/text/output.hpp"

namespace ssbroute::cli {

Progress::Progress(std::string activity)
    : activity_(std::move(activity)),
      is_enabled_(is_interactive(stderr)),
      next_update_(std::chrono::steady_clock::now() + std::chrono::seconds(2)) {}

Progress::~Progress() {
    if (width_ > 0) std::fprintf(stderr, "\r%*s\r", static_cast<int>(width_), "");
}

void Progress::update(std::size_t done, std::size_t total) {
    if (!is_enabled_) return;
    std::lock_guard const lock(mutex_);
    auto const now = std::chrono::steady_clock::now();
    if (now < next_update_) return;
    next_update_ = now + std::chrono::milliseconds(100);

    auto line = fmt::format("{}: {}", visible(activity_), done);
    if (total > 0) line += fmt::format(" of {}", total);
    width_ = std::max(width_, line.size());
    std::fprintf(stderr, "\r%-*s", static_cast<int>(width_), line.c_str());
    std::fflush(stderr);
}

}  // namespace ssbroute::cli
