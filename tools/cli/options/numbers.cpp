#include "cli/options/numbers.hpp"

#include <charconv>
#include <fmt/format.h>
#include <system_error>
#include <utility>

namespace ssbroute::cli {
namespace {

bool read_number(std::string const& text, std::uint64_t& number) {
    auto const* const end = text.data() + text.size();
    auto const [rest, fault] = std::from_chars(text.data(), end, number);
    return fault == std::errc() && rest == end;
}

}  // namespace

CLI::Option* add_whole_number(CLI::App& command, std::string const& option, std::string const& what,
                              std::function<void(std::uint64_t)> take) {
    auto const read = [option, take = std::move(take)](std::string const& text) {
        std::uint64_t number = 0;
        if (!read_number(text, number))
            throw CLI::ValidationError(option + " " + text,
                                       "expected a whole number from 0 to 18446744073709551615");
        take(number);
    };
    return command.add_option_function<std::string>(option, read, what)->type_name("N");
}

CLI::Validator whole_number_between(std::uint64_t least, std::uint64_t most) {
    auto const read = [=](std::string& text) {
        std::uint64_t number = 0;
        if (!read_number(text, number) || number < least || number > most)
            return fmt::format("expected a whole number from {} to {}", least, most);
        text = std::to_string(number);
        return std::string();
    };
    return {read, ""};
}

}  // namespace ssbroute::cli
