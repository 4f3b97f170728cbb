#include "diagnosis/import/exports/listed_table.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "diagnosis/import/exports/named_columns.hpp"
#include "diagnosis/import/exports/surroundings.hpp"
#include "diagnosis/import/exports/views.hpp"

namespace ssbroute::formats {
namespace {

struct NameAndValue {
    std::string_view name;
    std::string_view value;
};

// `remote_service_name : //acme.example/Parts`, with a colon or a bar.
std::optional<NameAndValue> entry_in(std::string_view line) {
    constexpr std::string_view of_names = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_ ";
    if (line.empty() || line.front() == ' ') return std::nullopt;
    auto const end = line.find_first_not_of(of_names);
    if (end == std::string_view::npos || (line[end] != ':' && line[end] != '|')) return std::nullopt;
    auto const value = line.substr(end + 1);
    if (!value.empty() && value.front() != ' ') return std::nullopt;
    return NameAndValue{trimmed(line.substr(0, end)), trimmed(value)};
}

// Joins a wrapped value. A value with spaces was wrapped at a space.
void continue_text(std::string& text, std::string_view rest) {
    if (text.find(' ') != std::string::npos) text += ' ';
    text += rest;
}

// Empty if each row names its own view.
std::optional<CatalogueView> view_of_record(TextLines const& lines) {
    KnownColumns const columns(names_in_list(lines));
    return columns.has(Column::view_name) ? std::nullopt : view_of(columns);
}

}  // namespace

std::vector<std::string> names_in_list(TextLines lines) {
    constexpr int most = 64;
    std::vector<std::string> names;
    for (int i = 0; i < most && !lines.at_end(); ++i, lines.advance()) {
        auto const entry = entry_in(lines.here().text);
        // A repeated name starts the next row.
        if (entry && !names.empty() && names.front() == entry->name) break;
        if (entry)
            names.emplace_back(entry->name);
        else if (names.empty() || is_blank(lines.here().text))
            break;
    }
    return names;
}

Table read_listed(TextLines& lines) {
    NamedColumns columns(lines.here().position());
    auto const view = view_of_record(lines);
    std::optional<Row> row;
    auto const end_row = [&] {
        if (row) columns.add(std::move(*row));
        row.reset();
    };
    for (; !lines.at_end(); lines.advance()) {
        auto const line = lines.here();
        if (is_blank(line.text) || is_remark(line.text)) {
            end_row();
            continue;
        }
        auto const entry = entry_in(line.text);
        if (!entry) {
            // `-[ RECORD 2 ]---` and `*** [ 2. row ] ***` separate rows.
            bool const is_between =
                line.text.find(" ]") != std::string_view::npos && line.text.find_first_of("-*") == 0;
            if (!is_between && (!row || line.text.front() != ' ')) break;
            if (is_between)
                end_row();
            else
                continue_text(row->cells.back().text, trimmed(line.text));
            continue;
        }
        // After a blank line, an unknown name or the columns of another view start a different list.
        if (!row && (columns.is_other(std::string(entry->name)) || view_of_record(lines) != view)) break;
        auto const column = columns.number_of(std::string(entry->name));
        bool const begins_row = row && column <= row->cells.back().column;
        if (begins_row) end_row();
        if (!row) row = Row{line.position()};
        row->cells.push_back({column, std::string(entry->value), Quoted::no, line.position()});
    }
    end_row();
    return columns.take();
}

}  // namespace ssbroute::formats
