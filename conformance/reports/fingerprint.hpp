#pragma once

#include <cstdint>
#include <fmt/format.h>
#include <string>
#include <string_view>

namespace ssbroute::conformance {

/// The 64-bit FNV-1a hash in hexadecimal. Reports and results files store it, so it must not change.
inline std::string fingerprint_of(std::string_view text) {
    std::uint64_t hash = 0xCBF29CE484222325U;
    for (char const c : text) {
        hash ^= static_cast<unsigned char>(c);
        hash *= 0x100000001B3U;
    }
    return fmt::format("{:016x}", hash);
}

}  // namespace ssbroute::conformance
