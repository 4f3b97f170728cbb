#include "cli/options/given_options.hpp"

#include "cli/text/shell_word.hpp"

namespace ssbroute::cli {

std::string given_options(CLI::App const& command, std::set<std::string> omitted) {
    std::string text;
    for (auto const* option : command.parse_order()) {
        auto const name = option->get_name();
        // A repeated option is listed once for each value.
        if (!omitted.insert(name).second) continue;
        bool const is_flag = option->get_expected_max() == 0;
        for (auto const& value : option->results()) {
            text += " " + name;
            if (!is_flag || value != "true") text += (is_flag ? "=" : " ") + shell_word(value);
        }
    }
    return text;
}

}  // namespace ssbroute::cli
