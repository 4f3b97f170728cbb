#include "diagnosis/import/exports/tables.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <utility>

#include "diagnosis/import/exports/collection_results.hpp"
#include "diagnosis/import/exports/delimited_table.hpp"
#include "diagnosis/import/exports/json_table.hpp"
#include "diagnosis/import/exports/listed_table.hpp"
#include "diagnosis/import/exports/ruled_table.hpp"
#include "diagnosis/import/exports/surroundings.hpp"
#include "diagnosis/import/exports/views.hpp"
#include "diagnosis/import/exports/xml_table.hpp"
#include "io/text_encoding.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

// Imports, instances and scenarios have members that no export has.
bool is_own_json(std::vector<std::string> const& members) {
    auto const has = [&](std::string_view name) {
        return std::find(members.begin(), members.end(), name) != members.end();
    };
    if (has("ssbroute_import") || has("instances") || has("instance")) return true;
    return has("databases") && std::none_of(members.begin(), members.end(), [](std::string const& member) {
               return member == "sys" || (member != "databases" && view_named(member));
           });
}

// A header that sqlcmd wrapped over several lines consists only of words.
bool has_only_words(std::string_view line) {
    return std::all_of(line.begin(), line.end(), [](char c) {
        return is_digit(c) || c == '_' || c == ' ' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    });
}

std::vector<std::string> words_in(std::string_view text) {
    constexpr std::string_view spaces = " \t\r\n";
    std::vector<std::string> words;
    for (auto at = text.find_first_not_of(spaces); at < text.size();
         at = text.find_first_not_of(spaces, at)) {
        auto const end = std::min(text.find_first_of(spaces, at), text.size());
        words.emplace_back(text.substr(at, end - at));
        at = end;
    }
    return words;
}

// The header of a table that is not recognized must not become a row of the table before it.
bool begins_any_table(std::string_view line, char separator) {
    if (!may_be_header(line) ||
        static_cast<std::size_t>(std::count(line.begin(), line.end(), separator)) >= most_columns)
        return false;
    auto const header = values_in(line, separator);
    auto const known = KnownColumns(header).count();
    return is_of_a_view("", header) || (known > 1 && 2 * known >= header.size());
}

class TableFinder {
public:
    enum class Level : bool { file, cell };

    explicit TableFinder(std::string_view text, Level level = Level::file) : lines_(text), level_(level) {}

    Tables find() {
        while (!lines_.at_end() && !found_.end) {
            auto const line = lines_.here();
            if (!has_only_words(line.text) && !is_rule(line.text))
                words_begin_ = line.offset + line.text.size();
            if (!read_next()) lines_.advance();
            if (found_.of_views.size() > most_columns)
                found_.end = {lines_.here().position(), too_many_tables};
        }
        for (auto const& fault : found_.faults)
            if (fault.is_final) found_.end = fault;
        add(single_objects_.take());
        if (!found_.of_views.empty())
            std::move(lookalikes_.begin(), lookalikes_.end(), std::back_inserter(found_.others));
        // JSON that has no rows of a view is harmless; it may be a string in a script.
        if (json_fragment_ && !found_.end && !found_.of_views.empty())
            found_.end = {*json_fragment_, "the beginning of the JSON is missing; copy or save all of it"};
        return std::move(found_);
    }

private:
    // Consumes a table, statement or comment that starts on the current line. False if there is none.
    bool read_next() {
        auto const line = trimmed(lines_.here().text);
        if (line.empty()) return false;
        if (is_server_error(line)) {
            found_.server_error = {
                lines_.here().position(),
                fmt::format("an error from the server: {} {}", line, trimmed(lines_.behind().here().text))};
            return false;
        }
        if (begins_json(lines_)) return read_json();
        if (begins_xml(lines_)) return read_xml();
        if (line.substr(0, 2) == "\"{" || line.substr(0, 3) == "\"[{" || line.substr(0, 2) == "\"<")
            return read_document(read_quoted(lines_));
        if (level_ == Level::file && read_server_group()) return true;
        if (detect_wrapped_table()) return false;
        if (auto const header = header_over_rule(lines_)) return read_under_rule(*header);
        if (line.substr(0, 2) == "/*") return skip_comment();
        if (begins_statement(line)) return skip_statement();
        if (auto const separator = separator_of_header(line)) {
            found_.of_views.push_back(read_delimited(lines_, *separator, begins_any_table, found_.faults));
            return true;
        }
        if (begins_list()) {
            found_.of_views.push_back(read_listed(lines_));
            return true;
        }
        detect_delimited_lookalike(line);
        return false;
    }

    void add_lookalike(std::vector<std::string> header) {
        if (lookalikes_.size() < most_columns)
            lookalikes_.push_back({.position = lines_.here().position(), .columns = std::move(header)});
    }

    // Without a rule under it, only known column names and a matching row tell a header from prose.
    void detect_delimited_lookalike(std::string_view line) {
        if (!may_be_header(line) || lines_.here().offset < list_end_) return;
        auto const row = trimmed(lines_.behind().here().text);
        for (char const separator : separators) {
            if (static_cast<std::size_t>(std::count(line.begin(), line.end(), separator)) >= most_columns)
                return;
            auto header = values_in(line, separator);
            if (!row.empty() && KnownColumns(header).count() >= std::min<std::size_t>(header.size(), 2) &&
                values_in(row, separator).size() == header.size())
                return add_lookalike(std::move(header));
        }
    }

    bool read_json() {
        // Consecutive objects are rows of one table. An array, or a whole result of the collection query, is
        // read separately.
        bool const is_array = trimmed(lines_.here().text).front() == '[';
        auto const position = lines_.here().position();
        auto const rest = lines_.text().substr(lines_.here().offset);
        bool const is_result = begins_collection_result(rest);
        NestedRows own_rows;
        auto value = formats::read_json(lines_, is_array || is_result ? own_rows : single_objects_);
        found_.end = std::move(value.fault);
        if (value.is_fragment && !json_fragment_) json_fragment_ = position;
        if (is_own_json(value.members)) {
            found_.has_own_json = true;
            single_objects_ = {};
            return true;
        }
        if (value.shortened_line)
            found_.warning = {{*value.shortened_line, 1},
                              "the line ends inside a string and is shorter than others; it may have lost "
                              "spaces at its end"};
        auto tables = own_rows.take();
        if (!found_.end) check_rows(rest.substr(0, value.length), tables, position);
        if (is_result) ++results_;
        for (auto& table : tables) table.result = is_result ? results_ : 0;
        add(std::move(tables));
        return value.document.empty() || read_document(value.document);
    }

    void check_rows(std::string_view json, std::vector<Table> const& tables, Position position) {
        auto const cut = find_cut_rows(json, tables);
        if (cut) (cut->is_certain ? found_.end : found_.warning) = Fault{position, cut->message};
    }

    bool read_server_group() {
        auto const results = read_labeled_results(lines_);
        for (auto const& [server, text] : results) read_document(text, server);
        return !results.empty();
    }

    bool read_xml() {
        NestedRows rows;
        auto fault = formats::read_xml(lines_, rows);
        add(rows.take());
        if (!found_.of_views.empty()) found_.end = std::move(fault);
        return true;
    }

    // Reads JSON or XML that was the value of a cell.
    bool read_document(std::string const& text, std::string const& server = {}) {
        auto const position = lines_.here().position();
        auto inside = TableFinder(text, Level::cell).find();
        auto const earlier_results = results_;
        for (auto& table : inside.of_views) {
            if (table.result != 0) table.result += earlier_results;
            results_ = std::max(results_, table.result);
            table.server_label = server;
        }
        add(std::move(inside.of_views));
        for (auto& table : inside.others)
            lookalikes_.push_back({.position = position, .columns = std::move(table.columns)});
        if (inside.warning) found_.warning = {position, std::move(inside.warning->message)};
        if (inside.end) found_.end = {position, std::move(inside.end->message)};
        return true;
    }

    void add(std::vector<Table> tables) {
        for (auto& table : tables) {
            bool const is_known = is_of_a_view(table.name, table.columns);
            if (!is_known) table.rows = {};
            auto& place = is_known ? found_.of_views : found_.others;
            if (is_known || !table.columns.empty()) place.push_back(std::move(table));
        }
    }

    bool read_under_rule(std::vector<std::string> const& header) {
        auto const rule = lines_.behind();
        bool const is_broken_header = begins_wrapped_rule(rule);
        if (!is_broken_header && is_of_a_view("", header)) {
            found_.of_views.push_back(read_ruled(lines_, found_.faults));
            return true;
        }
        if (header.size() > 1 && !is_document(header.back()))
            found_.others.push_back(
                {.position = lines_.here().position(), .columns = header, .is_ruled = true});
        // Any other single word over a rule is probably a title.
        else if (header.size() == 1 && column_named(header.front()))
            add_lookalike(header);
        lines_ = rule;
        return true;
    }

    // Two consecutive lines of dashes: a wrapped rule, or the frame of an empty table.
    static bool begins_wrapped_rule(TextLines const& lines) {
        auto const line = lines.here().text;
        return line.substr(0, 1) == "-" && is_rule(line) && is_rule(lines.behind().here().text);
    }

    // sqlcmd breaks lines at the width of the screen (-w): header, rule and rows.
    bool detect_wrapped_table() {
        if (!begins_wrapped_rule(lines_)) return false;
        // Examines the header only once, however many rules follow.
        auto const begin = std::min(std::exchange(words_begin_, lines_.here().offset), lines_.here().offset);
        if (is_of_a_view("", words_in(lines_.text().substr(begin, lines_.here().offset - begin))))
            found_.end = {
                lines_.here().position(),
                fmt::format("expected each row on one line, found lines broken after {} characters; with "
                            "-w 65535 sqlcmd does not wrap them",
                            width_of(lines_.here().text))};
        return true;
    }

    static std::optional<char> separator_of_header(std::string_view line) {
        // A fragment of JSON has commas and column names too.
        if (line.find("\":") != std::string_view::npos) return std::nullopt;
        auto const found = std::find_if(separators.begin(), separators.end(), [&](char separator) {
            bool const is_there = line.find(separator) != std::string_view::npos;
            return is_there && is_header_of_a_view(line, separator);
        });
        // A single column has no separator.
        if (found == separators.end() && is_header_of_a_view(line, ',')) return ',';
        return found == separators.end() ? std::nullopt : std::optional(*found);
    }

    // Skips the rest of a list that is already known not to be a view.
    bool begins_list() {
        if (lines_.here().offset < list_end_) return false;
        auto const names = names_in_list(lines_);
        if (names.empty() || is_of_a_view("", names)) return !names.empty();
        if (KnownColumns(names).count() > 1) add_lookalike(names);
        auto rest = lines_;
        for (std::size_t i = 0; i < names.size(); ++i) rest.advance();
        list_end_ = rest.here().offset;
        return false;
    }

    bool skip_comment() {
        auto const end = lines_.text().find("*/", lines_.here().offset);
        while (!lines_.at_end() && lines_.here().offset <= end) lines_.advance();
        return true;
    }

    // A statement's column list looks like a header. The statement ends at a semicolon, GO or a blank line.
    bool skip_statement() {
        for (; !lines_.at_end() && !is_blank(lines_.here().text); lines_.advance()) {
            auto const line = trimmed(lines_.here().text);
            if (changes_routing(line) && !found_.changed_at) found_.changed_at = lines_.here().position();
            if (header_over_rule(lines_)) return true;
            if (line.back() == ';' || ascii::equal_without_case(line, "GO")) break;
        }
        lines_.advance();
        return true;
    }

    TextLines lines_;
    Level level_;
    Tables found_;
    NestedRows single_objects_;
    // Possible tables, which count only beside a table of a view.
    std::vector<Table> lookalikes_;
    std::optional<Position> json_fragment_;
    std::size_t results_ = 0;  // of the collection query
    // The offset after the last line that has more than words.
    std::size_t words_begin_ = 0;
    // The offset after the last list that is not a view.
    std::size_t list_end_ = 0;
};

}  // namespace

Tables find_tables(std::string_view text, std::string_view lost_message) {
    auto found = TableFinder(text).find();
    found.lost_message = lost_message;
    if (!has_lost_characters(text)) return found;
    // A damaged header can hide its column or its whole table. Headers ignore underscores in every layout.
    auto const filled = TableFinder(with_lost_characters_as('_', text)).find();
    auto const known = [](Table const& table) {
        return std::count_if(table.columns.begin(), table.columns.end(),
                             [](std::string const& header) { return column_named(header).has_value(); });
    };
    auto const hidden = std::mismatch(filled.of_views.begin(), filled.of_views.end(), found.of_views.begin(),
                                      found.of_views.end(),
                                      [&](Table const& a, Table const& b) {
                                          return a.position.line >= b.position.line && known(a) <= known(b);
                                      })
                            .first;
    if (hidden != filled.of_views.end())
        found.end = {hidden->position, fmt::format("in a column name, {}", lost_message)};
    return found;
}

std::string with_lost_characters_as(char filler, std::string_view text) {
    constexpr std::string_view lost = "\uFFFD";
    std::string result;
    for (auto at = text.find(lost); at != std::string_view::npos; at = text.find(lost)) {
        result.append(text.substr(0, at)) += filler;
        text.remove_prefix(at + lost.size());
    }
    return result.append(text);
}

}  // namespace ssbroute::formats
