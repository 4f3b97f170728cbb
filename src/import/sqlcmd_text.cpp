#include "import/sqlcmd_text.hpp"

#include "model/tsql_text.hpp"

namespace ssbroute::formats {
namespace {

constexpr std::string_view dollar = "$(ssbroute_dollar)";
constexpr std::string_view less_than = "$(ssbroute_less_than)";

}  // namespace

// What is put in for a variable is not read again.
std::string for_sqlcmd(std::string_view text) {
    std::string result;
    auto const last_comma = text.rfind(',');
    for (std::size_t i = 0; i < text.size(); ++i) {
        bool const begins_variable = text.substr(i, 2) == "$(";
        bool const may_begin_parameter =
            text[i] == '<' && last_comma != std::string_view::npos && last_comma > i;
        if (begins_variable)
            result += dollar;
        else if (may_begin_parameter)
            result += less_than;
        else
            result += text[i];
    }
    return result;
}

std::string sqlcmd_connect(std::string_view server) {
    bool const is_one_word = !server.empty() && server.find_first_of(" \t\"'") == std::string_view::npos;
    return ":connect " + for_sqlcmd(is_one_word ? std::string(server) : "\"" + doubled(server, '"') + "\"");
}

std::string sqlcmd_definitions(std::string_view script) {
    std::string definitions;
    if (script.find(dollar) != std::string_view::npos) definitions += ":setvar ssbroute_dollar \"$\"\n";
    if (script.find(less_than) != std::string_view::npos) definitions += ":setvar ssbroute_less_than \"<\"\n";
    return definitions;
}

}  // namespace ssbroute::formats
