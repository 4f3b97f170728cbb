#include "formats/sql/script.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <vector>

#include "formats/sql/tsql_text.hpp"
#include "text/trim.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::sql {
namespace {

constexpr std::string_view indentation = "    ";

// Editors also break lines at U+0085, U+2028 and U+2029.
bool is_control(char32_t c) { return c < 0x20 || (c >= 0x7F && c <= 0x9F) || c == 0x2028 || c == 0x2029; }

// The start of a SQLCMD variable, or a comment delimiter.
bool is_special_pair(char32_t first, char32_t second) {
    return (first == '$' && second == '(') || (first == '/' && second == '*') ||
           (first == '*' && second == '/');
}

// SSMS template parameters have the form <name, type, value>.
bool may_have_template_parameter(std::string_view text) {
    for (auto open = text.find('<'); open != std::string_view::npos; open = text.find('<', open + 1)) {
        auto const next = text.find_first_of("<>,", open + 1);
        if (next != std::string_view::npos && text[next] == ',') return true;
    }
    return false;
}

bool is_safe_for_clients(std::string_view text) {
    auto const letters = letters_of(text);
    return std::none_of(letters.begin(), letters.end(), is_control) &&
           std::adjacent_find(letters.begin(), letters.end(), is_special_pair) == letters.end() &&
           !may_have_template_parameter(text);
}

// Writes the text as a T-SQL string expression that sqlcmd and SSMS pass through unchanged.
std::string string_expression(std::string_view text) {
    std::string result = "N'";
    char32_t previous = 0;
    for (auto const c : letters_of(doubled(text, '\''))) {
        if (is_special_pair(previous, c) || previous == '<') result += "' + N'";
        if (is_control(c))
            result += fmt::format("' + NCHAR({}) + N'", static_cast<unsigned>(c));
        else
            append(result, c);
        previous = c;
    }
    return result + "'";
}

std::string safe_prose(std::string_view prose) {
    std::string result;
    char32_t previous = 0;
    for (auto const c : letters_of(prose)) {
        if (is_special_pair(previous, c)) result += ' ';
        append(result, is_control(c) ? U' ' : c);
        previous = c;
    }
    return result;
}

std::string connect_argument(std::string_view server) {
    if (!is_connectable(server)) return "<server>";
    bool const needs_quotes = server.find_first_of(" '") != std::string_view::npos;
    return needs_quotes ? fmt::format("\"{}\"", server) : std::string(server);
}

std::string server_name_list(std::span<std::string const> names) {
    std::vector<std::string> expressions;
    for (auto const& name : names) expressions.push_back(fmt::format("UPPER({})", safe_string(name)));
    return fmt::format("{}", fmt::join(expressions, ", "));
}

// The two names differ after a computer is renamed, and @@SERVERNAME can be NULL.
std::string compare_server_name(std::string_view list, std::string_view comparison,
                                std::string_view conjunction) {
    return fmt::format(
        "UPPER(ISNULL(@@SERVERNAME, N'')) {0} ({1})\n"
        "        {2} UPPER(CONVERT(nvarchar(128), SERVERPROPERTY('ServerName'))) {0} ({1})",
        comparison, list, conjunction);
}

}  // namespace

std::string safe_string(std::string_view text) {
    return is_safe_for_clients(text) ? fmt::format("N'{}'", doubled(text, '\'')) : string_expression(text);
}

bool is_connectable(std::string_view server) {
    auto const comma = std::min(server.find(','), server.size());
    auto const host = trim_end(server.substr(0, comma), " ");
    auto const port = trim_start(server.substr(comma), ", ");
    return !host.empty() && host.front() != '-' && host.front() != '/' && is_safe_for_clients(server) &&
           fmt::format("{}{}", host, port).find_first_of("\" ;=@,") == std::string::npos;
}

Script::Script(std::string_view title) { line(fmt::format("{}: {}", signature, safe_prose(title))); }

void Script::line(std::string_view content) {
    text_ += margin_;
    for (char const c : content) {
        text_ += c;
        if (c == '\n') text_ += margin_;
    }
    text_ += '\n';
}

void Script::blank_line() { text_ += '\n'; }

void Script::comment(std::string_view prose) {
    constexpr std::size_t width = 110;
    auto const safe = safe_prose(prose);
    std::string_view rest = safe;
    while (rest.size() > width) {
        auto space = rest.rfind(' ', width);
        if (space == std::string_view::npos) space = rest.find(' ');
        if (space == std::string_view::npos) break;
        line(fmt::format("-- {}", rest.substr(0, space)));
        rest.remove_prefix(space + 1);
    }
    line(rest.empty() ? "--" : fmt::format("-- {}", rest));
}

void Script::use(std::string_view database) {
    auto const statement = fmt::format("USE {};", tsql_name(database));
    use_prefix_.clear();
    if (is_safe_for_clients(statement))
        line(statement);
    else
        use_prefix_ = statement + ' ';
}

void Script::add(std::string_view statement) {
    auto const whole = use_prefix_ + std::string(statement);
    if (is_safe_for_clients(whole)) return line(whole);
    // Starting from an nvarchar(max) keeps the concatenation from being truncated at 4,000 characters.
    line(fmt::format("DECLARE @sql{0} nvarchar(max) = N''; SET @sql{0} = @sql{0} + {1}; EXEC (@sql{0});",
                     ++variables_, string_expression(whole)));
}

void Script::add_if(std::string_view condition, std::string_view statement) {
    if (condition.empty()) return add(statement);
    auto const whole = fmt::format("IF {} {}", condition, statement);
    if (!is_safe_for_clients(use_prefix_ + whole)) return add(whole);
    line(fmt::format("IF {}", condition));
    line(fmt::format("{}{}", indentation, statement));
}

// The condition is never made dynamic SQL, because SET NOEXEC would end with the EXEC.
void Script::stop_if(std::string_view condition, std::string_view message) {
    may_stop_ = true;
    line(fmt::format("IF {}", condition));
    line("BEGIN");
    line(fmt::format("{}RAISERROR (N'{}', 16, 1);", indentation, doubled(message, '\'')));
    line(fmt::format("{}SET NOEXEC ON;", indentation));
    line("END;");
}

void Script::stop_unless_on(std::span<std::string const> names, std::string_view message) {
    stop_if(compare_server_name(server_name_list(names), "NOT IN", "AND"), message);
}

void Script::set_server_list(std::string_view variable, std::span<std::string const> names) {
    set_variable(variable, server_name_list(names));
}

void Script::stop_if_on(std::string_view variable, std::string_view message) {
    stop_if(compare_server_name(fmt::format("$({})", variable), "IN", "OR"), message);
}

void Script::resume() {
    line("SET NOEXEC OFF;");
    end_batch();
}

void Script::end_batch() {
    line("GO");
    use_prefix_.clear();
}

void Script::begin_try() {
    line("BEGIN TRY");
    margin_ += indentation;
}

void Script::end_try() {
    margin_.resize(margin_.size() - indentation.size());
    line("END TRY");
    line("BEGIN CATCH");
    line("    THROW;");
    line("END CATCH;");
}

void Script::require_sqlcmd_mode() {
    line(":on error exit");
    set_variable("SqlcmdMode", "on");
    end_batch();
    stop_if("N'$(SqlcmdMode)' <> N'on'",
            "Nothing was changed. Run this script with sqlcmd, or select Query > SQLCMD Mode in SSMS.");
    end_batch();
}

void Script::set_variable(std::string_view variable, std::string_view value) {
    line(fmt::format(":setvar {} \"{}\"", variable, doubled(value, '"')));
}

// go-sqlcmd splits a :connect line at every space before it substitutes variables, and without -P it does not
// read SQLCMDPASSWORD.
void Script::log_in_as(Login const& login) {
    has_login_ = login.has_value();
    if (!login)
        return comment(
            "Connections use integrated authentication. For a SQL login, run ssbroute with --user.");
    comment("Set the environment variable SQLCMDPASSWORD to the password of this login.");
    set_variable("SqlLogin", is_safe_for_clients(*login) ? *login : "<login>");
}

void Script::connect(std::string_view server) { connect_with(connect_argument(server)); }

void Script::connect_to_variable(std::string_view variable) { connect_with(fmt::format("$({})", variable)); }

// When :connect fails, go-sqlcmd ignores `:on error exit` and stays on the previous server. So the old
// session is marked, and the batch refuses to run in a marked session.
void Script::connect_with(std::string_view argument) {
    constexpr std::string_view mark = "0x737362726F757465";  // "ssbroute"
    line(fmt::format("SET CONTEXT_INFO {};  -- marks this session, to detect a failed connection", mark));
    end_batch();
    line(fmt::format(":connect {}{}", argument, has_login_ ? " -U $(SqlLogin) -P $(SQLCMDPASSWORD)" : ""));
    stop_if(fmt::format("SUBSTRING(CONTEXT_INFO(), 1, 8) = {}", mark),
            "Could not connect to the next server. The script stops here.");
}

std::string Script::text() const { return may_stop_ ? text_ + "\nSET NOEXEC OFF;\nGO\n" : text_; }

}  // namespace ssbroute::sql
