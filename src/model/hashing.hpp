// A hash function and a random number generator. Unlike those of the standard library, they give the same
// values on every platform and in every release. Saved files and seeds depend on that.
#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <string_view>

namespace ssbroute {

/// The 32-bit or 64-bit FNV-1a hash of the text, after applying `projection` to each byte.
template <std::unsigned_integral Hash, typename Projection = std::identity>
constexpr Hash fnv_1a(std::string_view text, Projection projection = {}) {
    static_assert(sizeof(Hash) == 4 || sizeof(Hash) == 8);
    constexpr bool is_wide = sizeof(Hash) == 8;
    constexpr auto offset_basis = static_cast<Hash>(is_wide ? 0xCBF29CE484222325U : 0x811C9DC5U);
    constexpr auto prime = static_cast<Hash>(is_wide ? 0x100000001B3U : 0x1000193U);

    Hash hash = offset_basis;
    for (char const c : text) hash = (hash ^ static_cast<unsigned char>(projection(c))) * prime;
    return hash;
}

/// SplitMix64 (Steele, Lea, Flood: Fast Splittable Pseudorandom Number Generators, 2014). Seeding it is free,
/// whereas seeding a standard engine costs more than a routing decision.
class SplitMix64 {
public:
    explicit constexpr SplitMix64(std::uint64_t seed) : state_(seed) {}

    constexpr std::uint64_t next() {
        state_ += 0x9E3779B97F4A7C15U;
        std::uint64_t z = state_;
        z = (z ^ (z >> 30U)) * 0xBF58476D1CE4E5B9U;
        z = (z ^ (z >> 27U)) * 0x94D049BB133111EBU;
        return z ^ (z >> 31U);
    }

private:
    std::uint64_t state_;
};

}  // namespace ssbroute
