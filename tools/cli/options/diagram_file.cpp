#include "cli/options/diagram_file.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/text/output.hpp"

namespace ssbroute::cli {
namespace {

bool ends_with(std::string_view text, std::string_view end) {
    return text.size() >= end.size() && text.substr(text.size() - end.size()) == end;
}

}  // namespace

void DiagramFile::add_to(CLI::App& command, std::string const& what,
                         std::vector<std::string> const& endings) {
    default_ending_ = endings.front();
    auto const expected = fmt::format("{}", fmt::join(endings, " or "));
    command
        .add_option("--diagram", name_,
                    fmt::format("Draw {} to FILE ({}); - writes {} to standard output", what, expected,
                                endings.front()))
        ->type_name("FILE")
        ->check([endings, expected](std::string const& file) {
            bool const is_known = std::any_of(endings.begin(), endings.end(),
                                              [&](std::string const& end) { return ends_with(file, end); });
            return is_known || file == "-" ? std::string() : "expected a name that ends in " + expected;
        });
}

picture::Format DiagramFile::format() const {
    std::string_view const file = name_ == "-" ? default_ending_ : name_;
    return *picture::format_with_extension(file.substr(file.rfind('.') + 1));
}

ExitStatus DiagramFile::write(std::string_view text) const { return replace_file(name_, text); }

}  // namespace ssbroute::cli
