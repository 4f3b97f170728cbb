// How long-running analyses report progress.
#pragma once

#include <cstddef>
#include <functional>

namespace ssbroute::diagnosis {

/// May be empty. `done` starts again at zero with each pass over the messages.
using ReportProgress = std::function<void(std::size_t done, std::size_t total)>;

}  // namespace ssbroute::diagnosis
