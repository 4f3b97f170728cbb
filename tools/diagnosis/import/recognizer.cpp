#include "diagnosis/import/recognizer.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <utility>

#include "diagnosis/import/exports/collection_results.hpp"
#include "diagnosis/import/exports/surroundings.hpp"
#include "diagnosis/import/exports/text_lines.hpp"
#include "diagnosis/import/files/folders.hpp"
#include "diagnosis/import/foreign_files.hpp"
#include "diagnosis/import/quotation.hpp"
#include "diagnosis/import/relevance.hpp"
#include "diagnosis/import/tsql/markdown.hpp"
#include "formats/json/own_formats.hpp"
#include "io/text_encoding.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

tl::unexpected<Unrecognized> refusal(std::string message,
                                     Unrecognized::Kind kind = Unrecognized::Kind::damaged) {
    return tl::unexpected(Unrecognized{{"", std::move(message)}, kind});
}

Unrecognized as_damaged(Error error) { return {std::move(error)}; }

std::string at(Position position, std::string_view message) {
    return fmt::format("line {}, column {}: {}", position.line, position.column, message);
}

bool ends_without_case(std::string_view text, std::string_view end) {
    return text.size() >= end.size() && ascii::equal_without_case(text.substr(text.size() - end.size()), end);
}

bool is_markdown(std::string const& name, std::string_view text) {
    if (ends_without_case(name, ".md") || ends_without_case(name, ".markdown")) return true;
    return !ends_without_case(name, ".sql") && has_fence(text);
}

// The lines that are neither blank nor comments.
std::vector<std::string_view> significant_lines(std::string_view text,
                                                std::size_t most_lines = std::string_view::npos) {
    std::vector<std::string_view> result;
    for (TextLines lines(text); !lines.at_end() && result.size() < most_lines; lines.advance()) {
        auto const line = trimmed(lines.here().text);
        if (line.substr(0, 2) == "/*") {
            auto const end = text.find("*/", lines.here().offset);
            while (!lines.at_end() && lines.here().offset + lines.here().text.size() < end) lines.advance();
            continue;
        }
        if (!line.empty() && line.substr(0, 2) != "--") result.push_back(line);
    }
    return result;
}

bool is_script(std::string const& name, std::string_view text) {
    if (begins_as_script(text)) return true;
    auto const lines = significant_lines(text);
    auto const code =
        std::find_if(lines.begin(), lines.end(), [](auto line) { return !line.starts_with('#'); });
    if (begins_program(lines.front()) || (code != lines.end() && begins_program(*code))) return false;
    bool const has_statement = std::any_of(lines.begin(), lines.end(), begins_statement);
    bool const is_sql_file = ends_without_case(name, ".sql");
    // A procedure call without EXEC looks like a row of values.
    return has_rows(lines) ? has_statement && is_sql_file : has_statement || is_sql_file;
}

// Web pages and emails align tables with no-break spaces. Names can contain them too, so they are replaced
// only if the table is otherwise unreadable.
Tables tables_in(std::string const& text, std::string_view lost_message) {
    auto const is_read = [](Tables const& tables) {
        return !tables.of_views.empty() && tables.faults.empty();
    };
    auto tables = find_tables(text, lost_message);
    constexpr std::string_view no_break_space = "\xC2\xA0";
    if (is_read(tables) || text.find(no_break_space) == std::string::npos) return tables;
    std::string spaced;
    for (std::size_t at = 0; at < text.size();) {
        auto const end = std::min(text.find(no_break_space, at), text.size());
        spaced.append(text, at, end - at);
        if (end < text.size()) spaced += ' ';
        at = end + no_break_space.size();
    }
    auto others = find_tables(spaced, lost_message);
    return is_read(others) ? others : tables;
}

}  // namespace

bool begins_as_script(std::string_view text) {
    auto const lines = significant_lines(text, 1);
    return lines.empty() || begins_statement(lines.front());
}

tl::expected<Recognized, Unrecognized> recognize(Source const& source) {
    if (source.file_size() > largest_source) return refusal(too_large());
    if (ends_without_case(source.name, ".dacpac") || ends_without_case(source.name, ".bacpac"))
        return refusal(
            "a .dacpac or .bacpac cannot be read; give the project's .sqlproj file, or the script from "
            "SqlPackage /Action:Script");
    if (auto const format = binary_format(source.text))
        return refusal(fmt::format("expected a text file, found {}", *format));
    if (auto error = not_text_error(source))
        return refusal(std::move(error->message), Unrecognized::Kind::not_text);
    auto text = without_quotation(without_console_codes(source.text));
    if (is_blank(without_leading_marks(text))) return refusal("the file is empty", Unrecognized::Kind::empty);
    // Exports can be large, so the usual ones are not scanned for another format.
    if (!begins_collection_result(text))
        if (auto other = other_format(text, {OwnFormat::scenario, OwnFormat::instance, OwnFormat::import,
                                             OwnFormat::server_export}))
            return refusal(std::move(other->message), Unrecognized::Kind::unrelated);

    auto const recognized = [](auto content) { return Recognized{std::move(content)}; };
    // A column list, or a string with JSON or XML, can look like a table. Only a script that the user named
    // may be a console session with its results.
    bool const is_script_file = has_script_extension(source.name) && begins_as_script(text);
    auto tables =
        is_script_file && !source.folder.empty() ? Tables() : tables_in(text, lost_character_message(source));
    if (is_script_file && !has_broker_table(tables)) tables = {};
    if (tables.has_own_json && trimmed(text).front() == '{') {
        if (auto error = invalid_bytes_error(source)) return tl::unexpected(as_damaged(std::move(*error)));
        return parse_json(text).map(recognized).map_error(as_damaged);
    }
    if (tables.end) return refusal(at(tables.end->position, tables.end->message));
    if (!tables.of_views.empty() && tables.changed_at)
        return refusal(at(*tables.changed_at,
                          "the file mixes T-SQL statements with the rows of a "
                          "catalog view; save them in two files and list the export first"));
    if (!tables.of_views.empty()) return recognized(std::move(tables));

    auto script = is_markdown(source.name, text) ? fenced_tsql(text) : text;
    bool const is_markup = trimmed(text).front() == '<';
    if (!is_markup && !is_blank(script) && is_script(source.name, script))
        return recognized(ScriptText{std::move(script)});
    auto const damaged = damaged_export(text, tables);
    return refusal(fmt::format("expected T-SQL or an export of a catalog view, found {}",
                               damaged ? *damaged : describe_text(text, tables)),
                   damaged ? Unrecognized::Kind::damaged : Unrecognized::Kind::unrelated);
}

}  // namespace ssbroute::formats
