#include "conformance/review/passages.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <vector>

#include "conformance/verdicts/outcome_text.hpp"

namespace ssbroute::conformance {

std::string departure_from_passage(formats::GoldenCase const& golden, std::span<Outcome const> expected) {
    if (golden.transcribes.empty()) return "";
    // Every other transcribed case permits exactly the outcome of its passage.
    bool const is_overruled = golden.transcribes == "Example 1 ¶2";
    auto const documented = is_overruled ? std::vector<Outcome>{Drop{}} : golden.permitted;
    if (std::is_permutation(documented.begin(), documented.end(), expected.begin(), expected.end()))
        return "";
    return fmt::format("{} says {}, but {}", golden.transcribes, text(std::span<Outcome const>(documented)),
                       is_overruled ? "ssbroute prefers the other examples; see C-1"
                                    : "the profile selects another reading");
}

std::string contradiction_of_passage(formats::GoldenCase const& golden) {
    bool const is_contradicted =
        golden.transcribes == "Example 6 ¶3" && golden.permitted == std::vector<Outcome>{Drop{}};
    return is_contradicted ? "The introduction of example 6 says delay; see C-23" : "";
}

}  // namespace ssbroute::conformance
