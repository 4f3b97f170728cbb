#include "diagnosis/import/tsql/liquibase.hpp"

#include <algorithm>
#include <limits>

#include "model/ascii.hpp"
#include "text/trim.hpp"
#include "text/whole_number.hpp"

namespace ssbroute::formats::liquibase {
namespace {

constexpr std::string_view whitespace = " \t\r\n\v\f";

// The rest of the text, if it begins with a line comment that has this case-insensitive prefix.
std::optional<std::string_view> after_directive(std::string_view text, std::string_view prefix) {
    text = trim_start(text);
    if (!text.starts_with("--")) return std::nullopt;
    text = trim_start(text.substr(2), " \t");
    if (!ascii::equal_without_case(text.substr(0, prefix.size()), prefix)) return std::nullopt;
    return text.substr(prefix.size());
}

bool is_directive(std::string_view text, std::string_view words) {
    auto const rest = after_directive(text, words);
    return rest && (rest->empty() || whitespace.find(rest->front()) != std::string_view::npos);
}

// Removes the first word from the text, and returns it without double quotes.
std::string take_word(std::string_view& text) {
    text = trim_start(text, whitespace);
    std::string word(text.substr(0, text.find_first_of(whitespace)));
    text.remove_prefix(word.size());
    std::erase(word, '"');
    return word;
}

// A delimiter is a regular expression, and is often anchored to the start of a line.
bool is_delimiter(std::string_view pattern, std::string_view delimiter) {
    if (pattern.starts_with("\\n")) pattern.remove_prefix(2);
    return ascii::equal_without_case(pattern, delimiter);
}

// The value is a list such as `mssql,oracle`, or one of exclusions, such as `!h2,!db2`.
bool selects_sql_server(std::string_view dbms) {
    auto const list = "," + ascii::lower(dbms) + ",";
    auto const has = [&](std::string_view part) { return list.find(part) != std::string::npos; };
    if (has(",!mssql,") || has(",none,")) return false;
    return has(",mssql,") || has(",all,") ||
           std::count(list.begin(), list.end(), '!') + 1 == std::count(list.begin(), list.end(), ',');
}

}  // namespace

bool is_changelog(std::string_view text) { return is_directive(text, "liquibase formatted sql"); }

bool starts_changeset(std::string_view line) { return is_directive(line, "changeset"); }

bool is_slash_line(std::string_view line) {
    if (!line.starts_with('/')) return trim(line, whitespace) == "/";
    auto const rest = trim(line.substr(1), whitespace);
    return rest.empty() || rest.starts_with("--") ||
           (rest.starts_with("/*") && rest.find("*/") >= rest.size() - 2);
}

std::string_view property_reference(std::string_view text) {
    if (!text.starts_with("${")) return {};
    auto const end = text.find_first_of("}$'\n", 2);
    return end != std::string_view::npos && text[end] == '}' ? text.substr(0, end + 1) : std::string_view();
}

void Changelog::read(std::string_view line, Place const& place) {
    if (starts_changeset(line)) {
        doubt_.reset();
        delimiter_.clear();
        splits_at_semicolons_ = true;
        read_attributes(after_directive(line, "changeset").value_or(""), place);
    }
    if (is_directive(line, "preconditions") || after_directive(line, "precondition-"))
        put_in_doubt("a precondition", place);
    if (ignored_lines_ > 0) {
        --ignored_lines_;
        put_in_doubt("ignoreLines", place);
    }
    if (auto rest = after_directive(line, "ignoreLines:")) {
        auto const count = ascii::lower(take_word(*rest));
        ignored_lines_ = count == "start" ? std::numeric_limits<std::size_t>::max()
                                          : parse_whole_number<std::size_t>(count).value_or(0);
        put_in_doubt("ignoreLines", place);
    }
}

void Changelog::read_attributes(std::string_view text, Place const& place) {
    take_word(text);  // author:id
    while (!text.empty()) {
        auto const word = take_word(text);
        auto const colon = word.find(':');
        if (colon == std::string::npos) continue;
        auto const name = ascii::lower(word.substr(0, colon));
        auto const value = colon + 1 < word.size() ? word.substr(colon + 1) : take_word(text);
        bool const replaces_semicolon = name == "enddelimiter" && !is_delimiter(value, ";");
        if (replaces_semicolon || (name == "splitstatements" && ascii::equal_without_case(value, "false")))
            splits_at_semicolons_ = false;
        bool const is_custom_delimiter = replaces_semicolon && !is_delimiter(value, "GO");
        if (is_custom_delimiter) delimiter_ = value;
        if (is_custom_delimiter || name.starts_with("context") || name == "labels" ||
            (name == "dbms" && !selects_sql_server(value)) ||
            (name == "ignore" && !ascii::equal_without_case(value, "false")))
            put_in_doubt(word.substr(0, colon), place);
    }
}

void Changelog::put_in_doubt(std::string_view directive, Place const& place) {
    if (!doubt_) doubt_ = Doubt{place, "a Liquibase changeset with " + std::string(directive)};
}

}  // namespace ssbroute::formats::liquibase
