// Whether a run requires the conventions of conventions.hpp.
#pragma once

#include <cstdint>

namespace ssbroute::generation {

/// Whether an implementation must follow ssbroute's conventions, as with `--optional`. If so, optional cases
/// can fail and no reply is tolerated.
enum class Conventions : std::uint8_t { optional, required };

}  // namespace ssbroute::generation
