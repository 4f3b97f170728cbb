#include "diagnosis/import/exports/surroundings.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

bool is_letter(char c) { return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z'); }

std::string_view first_word(std::string_view text) {
    auto const end =
        std::find_if_not(text.begin(), text.end(), [](char c) { return is_letter(c) || c == '_'; });
    return text.substr(0, static_cast<std::size_t>(end - text.begin()));
}

template <std::size_t size>
bool is_one_of(std::string_view word, std::array<std::string_view, size> const& words) {
    return std::any_of(words.begin(), words.end(),
                       [&](std::string_view one) { return ascii::equal_without_case(one, word); });
}

constexpr std::array<std::string_view, 3> definitions = {"CREATE", "ALTER", "DROP"};

constexpr std::array<std::string_view, 4> routing_objects = {"ROUTE", "SERVICE", "ENDPOINT", "DATABASE"};

constexpr std::array<std::string_view, 31> other_objects = {
    "APPLICATION",  "ASSEMBLY", "AUTHORIZATION", "BROKER",    "CERTIFICATE", "CLUSTERED", "CONTRACT",
    "CREDENTIAL",   "EVENT",    "FUNCTION",      "INDEX",     "LOGIN",       "MASTER",    "MESSAGE",
    "NONCLUSTERED", "OR",       "PROC",          "PROCEDURE", "QUEUE",       "REMOTE",    "ROLE",
    "SCHEMA",       "SEQUENCE", "STATISTICS",    "SYMMETRIC", "SYNONYM",     "TABLE",     "TRIGGER",
    "TYPE",         "USER",     "VIEW"};

// Keywords that do not start English sentences.
constexpr std::array<std::string_view, 13> unambiguous_keywords = {
    "DBCC",      "DEALLOCATE", "DECLARE",     "EXEC",         "EXECUTE",  "GRANT",  "INSERT",
    "RAISERROR", "REVOKE",     "RECONFIGURE", "SP_CONFIGURE", "TRUNCATE", "WAITFOR"};

// Keywords that can also be the capitalized first word of a sentence.
constexpr std::array<std::string_view, 13> sentence_starters = {
    "BACKUP", "COMMIT",  "DELETE", "DENY", "FETCH", "KILL",  "MERGE",
    "PRINT",  "RECEIVE", "SELECT", "SET",  "THROW", "UPDATE"};

// Keywords that can also start a line in the middle of a sentence, in lower case.
constexpr std::array<std::string_view, 11> everyday_words = {
    "BEGIN", "CLOSE", "END", "GET", "IF", "MOVE", "OPEN", "RETURN", "SEND", "WHILE", "WITH"};

// An ambiguous keyword is code if it is in capitals, alone, or followed by punctuation that prose lacks.
bool is_code(std::string_view word, std::string_view rest) {
    bool const is_in_capitals =
        std::none_of(word.begin(), word.end(), [](char c) { return c >= 'a' && c <= 'z'; });
    return is_in_capitals || rest.empty() || rest.find_first_of("@('=;[*") != std::string_view::npos;
}

// The text after a database name such as `Sales` or `[Two words]`; nothing if there is no name.
std::optional<std::string_view> after_database_name(std::string_view text) {
    if (text.empty()) return std::nullopt;
    auto const end = text.front() == '[' ? text.find(']') : text.find_first_of(" \t;");
    if (end == std::string_view::npos)
        return text.front() == '[' ? std::nullopt : std::optional(text.substr(text.size()));
    return trimmed(text.substr(text.front() == '[' ? end + 1 : end));
}

bool is_sqlcmd_command(std::string_view line) {
    constexpr std::array<std::string_view, 9> commands = {"setvar", "r",   "connect", "on",  "out",
                                                          "error",  "xml", "listvar", "exit"};
    return line.size() > 1 && line.front() == ':' && is_one_of(first_word(line.substr(1)), commands);
}

// Whether `word`, followed by `rest`, starts a statement.
bool is_beginning(std::string_view word, std::string_view rest) {
    if (ascii::equal_without_case(word, "GO"))
        return std::all_of(rest.begin(), rest.end(), [](char c) { return is_digit(c) || c == ';'; });
    if (is_one_of(word, definitions))
        return is_one_of(first_word(rest), routing_objects) || is_one_of(first_word(rest), other_objects);
    if (is_one_of(word, unambiguous_keywords)) return true;
    bool const is_lower_case = word == ascii::lower(word);
    if (is_one_of(word, sentence_starters)) return is_lower_case || is_code(word, rest);
    return is_one_of(word, everyday_words) && is_code(word, rest);
}

}  // namespace

bool is_row_count(std::string_view line) {
    auto const text = trimmed(line);
    if (text.empty()) return false;
    if (is_digit(text.front())) {
        auto const words = text.substr(std::min(text.find_first_not_of("0123456789"), text.size()));
        return words.starts_with(" rows ") || words.starts_with(" row ") || words.starts_with(" row(s) ");
    }
    bool const is_parenthesized =
        text.starts_with("\uFF08") || (text.front() == '(' && text.back() == ')' &&
                                       (is_digit(text[1]) || text.find(')') == text.size() - 1));
    return (is_parenthesized || text.starts_with("SQLRowCount ")) &&
           std::any_of(text.begin(), text.end(), is_digit);
}

bool reads_like_footer(std::string_view text) {
    text = trimmed(text);
    auto const has = [&](std::string_view part) { return text.find(part) != std::string_view::npos; };
    if (text.empty() || has("   ") || has("\t") || has("//") || has("NULL")) return false;
    if (text.back() == '>' || text.starts_with("PS ") ||
        (has(" ") && text.back() == '.' && !text.ends_with("...")))
        return true;
    bool const is_phrase = has(":") || has("\uFF1A") || has("\u884C") ||  // a full-width colon; "rows" in CJK
                           std::count(text.begin(), text.end(), ' ') >= (is_digit(text.front()) ? 1 : 2);
    return is_phrase && std::any_of(text.begin(), text.end(), is_digit);
}

bool is_server_error(std::string_view line) {
    return line.starts_with("Msg ") && line.find(", Level ") != std::string_view::npos;
}

bool is_remark(std::string_view line) {
    auto const text = trimmed(line);
    auto const begins_with = [&](std::string_view words) { return text.substr(0, words.size()) == words; };
    return begins_with("```") || begins_with("~~~") || is_hash_comment(text) || begins_with("#TYPE ") ||
           begins_with("Completion time: ") || is_row_count(text);
}

bool is_remark_at(std::string_view text, std::size_t offset) {
    auto const before = offset == 0 ? std::string_view::npos : text.rfind('\n', offset - 1);
    auto const begin = before == std::string_view::npos ? 0 : before + 1;
    return is_remark(text.substr(begin, text.find('\n', offset) - begin));
}

bool begins_statement(std::string_view line) {
    for (;;) {
        line.remove_prefix(std::min(line.find_first_not_of(" \t;("), line.size()));
        if (is_sqlcmd_command(line)) return true;
        auto const word = first_word(line);
        if (word.empty()) return false;
        auto const rest = trimmed(line.substr(word.size()));
        if (!ascii::equal_without_case(word, "USE")) return is_beginning(word, rest);
        // In T-SQL, only another statement can follow the database name.
        auto const after = after_database_name(rest);
        if (!after) return false;
        if (after->empty() || after->front() == ';' || after->substr(0, 2) == "--" ||
            after->substr(0, 2) == "/*")
            return true;
        line = *after;
    }
}

bool changes_routing(std::string_view line) {
    line = trimmed(line);
    auto const word = first_word(line);
    return is_one_of(word, definitions) &&
           is_one_of(first_word(trimmed(line.substr(word.size()))), routing_objects);
}

}  // namespace ssbroute::formats
