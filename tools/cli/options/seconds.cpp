#include "cli/options/seconds.hpp"

#include <charconv>
#include <fmt/format.h>
#include <string>
#include <system_error>

namespace ssbroute::cli {

CLI::Validator seconds_up_to(double most) {
    auto const check = [most](std::string const& text) {
        constexpr double least = 0.001;
        auto const* const end = text.data() + text.size();
        double seconds = 0;
        auto const [rest, fault] = std::from_chars(text.data(), end, seconds);
        bool const is_valid = fault == std::errc() && rest == end && seconds >= least && seconds <= most;
        return is_valid ? std::string() : fmt::format("expected seconds from {} to {}", least, most);
    };
    return {check, "SECONDS"};
}

}  // namespace ssbroute::cli
