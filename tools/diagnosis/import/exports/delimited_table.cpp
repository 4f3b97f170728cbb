#include "diagnosis/import/exports/delimited_table.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <utility>

#include "diagnosis/import/exports/surroundings.hpp"
#include "diagnosis/import/exports/values.hpp"
#include "diagnosis/import/exports/views.hpp"
#include "model/ascii.hpp"
#include "text/trim.hpp"

// Debian's CSV libraries (libcsv, fast-cpp-csv-parser) do not report the line and column of a value, and the
// second needs the columns at compile time.
namespace ssbroute::formats {
namespace {

struct Value {
    std::string text;
    Quoted quoted = Quoted::no;
    Position position;
    // The white space after an unquoted text.
    std::string_view suffix = {};
    bool is_padded = false;
};

struct Record {
    std::vector<Value> values;
    std::optional<Fault> fault;
};

// Reads the record that starts on the current line. A quoted value can span lines.
class RecordReader {
public:
    RecordReader(TextLines const& lines, char separator)
        : text_(lines.text()),
          separator_(separator),
          at_(lines.here().offset),
          here_(lines.here().position()) {}

    Record read() {
        do record_.values.push_back(value());
        while (record_.values.size() <= most_columns && take_if(separator_));
        if (record_.values.size() > most_columns) record_.fault = {here_, too_many_columns};
        if (!at_end_of_line() && !record_.fault)
            record_.fault = {here_, "expected a separator or the end of the line after the closing quote"};
        while (!at_end_of_line()) take();
        return std::move(record_);
    }

    // The line after the record.
    [[nodiscard]] TextLines::Start next_line() const {
        return {here_.line + 1, std::min(at_ + 1, text_.size()), 0};
    }

private:
    [[nodiscard]] bool at_end() const { return at_ >= text_.size(); }
    [[nodiscard]] bool at_end_of_line() const { return at_end() || text_[at_] == '\n'; }

    char take() {
        auto const byte = text_[at_++];
        here_.column += width_of(byte);
        if (byte == '\n') here_ = {here_.line + 1, 1};
        return byte;
    }

    bool take_if(char byte) {
        if (at_end() || text_[at_] != byte) return false;
        take();
        return true;
    }

    // Returns whether there were any, apart from carriage returns.
    bool skip_spaces() {
        bool has_spaces = false;
        while (!at_end() && text_[at_] != separator_ &&
               (text_[at_] == ' ' || text_[at_] == '\r' || text_[at_] == '\t'))
            has_spaces = take() != '\r' || has_spaces;
        return has_spaces;
    }

    Value value() {
        bool const is_indented = skip_spaces();
        Value value{{}, Quoted::no, here_};
        if (take_if('"')) {
            value.quoted = Quoted::yes;
            quoted_into(value);
            value.is_padded = skip_spaces() || is_indented;
            return value;
        }
        auto const begin = at_;
        while (!at_end_of_line() && text_[at_] != separator_) take();
        auto written = text_.substr(begin, at_ - begin);
        while (written.ends_with('\r')) written.remove_suffix(1);
        value.text = trimmed(written);
        value.suffix = written.substr(written.find(value.text) + value.text.size());
        value.is_padded = is_indented || !value.suffix.empty();
        return value;
    }

    void quoted_into(Value& value) {
        while (!at_end()) {
            auto const byte = take();
            if (byte != '"')
                value.text += byte;
            else if (take_if('"'))
                value.text += '"';
            else
                return;
        }
        record_.fault = {value.position, "this quoted value has no closing quote"};
    }

    std::string_view text_;
    char separator_;
    std::size_t at_;
    Position here_;
    Record record_;
};

bool is_empty(Record const& record) {
    return std::all_of(record.values.begin(), record.values.end(),
                       [](Value const& value) { return value.text.empty(); });
}

// Ignores empty values after the last column.
std::size_t length_of(Record const& record, std::size_t columns) {
    auto length = record.values.size();
    while (length > columns && record.values[length - 1].text.empty()) --length;
    return length;
}

std::ptrdiff_t count_padded(Record const& record) {
    return std::count_if(record.values.begin(), record.values.end(),
                         [](Value const& value) { return value.is_padded; });
}

bool has_service_name(Record const& record, std::size_t index, KnownColumns const& columns) {
    auto const column = columns.at(index);
    if (column != Column::name)
        return column == Column::remote_service_name || column == Column::to_service_name ||
               column == Column::from_service_name || column == Column::service_name;
    for (std::size_t i = 0; i < record.values.size(); ++i)
        if (columns.at(i) == Column::view_name)
            return view_named(record.values[i].text) == CatalogueView::services;
    return view_of(columns) == CatalogueView::services;
}

// Service names are compared byte by byte. A client that pads values does so in more than one column.
void restore_service_name(Record& record, KnownColumns const& columns) {
    if (count_padded(record) != 1) return;
    for (std::size_t i = 0; i < record.values.size(); ++i)
        if (auto& value = record.values[i]; value.is_padded && has_service_name(record, i, columns) &&
                                            !is_null({.text = value.text, .position = {}}, std::nullopt))
            value.text += value.suffix;
}

Row row_of(Record record, Position position) {
    Row row{position, {}, record.values.size()};
    for (std::size_t i = 0; i < record.values.size(); ++i) {
        auto& value = record.values[i];
        if (!value.text.empty() || value.quoted == Quoted::yes)
            row.cells.push_back({i, std::move(value.text), value.quoted, value.position});
    }
    return row;
}

std::vector<std::string> names_in(Record const& record) {
    std::vector<std::string> names;
    names.reserve(record.values.size());
    for (auto const& value : record.values) names.emplace_back(trimmed(value.text));
    return names;
}

// Whether the text is NULL, a bit, a number, a time, a GUID or an address, and so not the name of a column.
bool is_typed_value(std::string const& text) {
    constexpr std::array words = {"", "null", "\\n", "true", "false", "local", "transport"};
    return std::find(words.begin(), words.end(), ascii::lower(trim(text, "(<[{}]>)"))) != words.end() ||
           is_digit(text.front()) || std::count_if(text.begin(), text.end(), is_digit) >= 4;
}

bool is_number(Value const& value) {
    return !value.text.empty() && std::all_of(value.text.begin(), value.text.end(), is_digit);
}

// A record of names alone is a header if it is too wide for a row, or has a name where a typed value belongs.
// A row can end early, so a narrower record also needs a known column name, or a number under one of its
// names.
bool is_unrelated_header(Record const& record, std::vector<std::string> columns, std::string_view next_line,
                         char separator) {
    auto names = names_in(record);
    names.resize(length_of(record, 0));
    if (names.empty() || std::any_of(names.begin(), names.end(), is_typed_value)) return false;
    if (names.size() > columns.size()) return true;
    bool const ends_early = record.values.size() < columns.size();
    if (ends_early && KnownColumns(names).count() > 0) return true;
    // A spreadsheet pads a narrower grid with empty cells.
    if (ends_early || names.front() == columns.front()) {
        auto const below = RecordReader(TextLines(next_line), separator).read();
        if (length_of(below, 0) == names.size() &&
            std::any_of(below.values.begin(), below.values.end(), is_number))
            return true;
    }
    columns.resize(names.size());
    return KnownColumns(columns).has_any(
        {Column::broker_instance, Column::service_broker_guid, Column::is_broker_enabled, Column::service_id,
         Column::is_message_forwarding_enabled, Column::port, Column::to_broker_instance,
         Column::message_count, Column::enqueue_time});
}

}  // namespace

std::vector<std::string> values_in(std::string_view line, char separator) {
    return names_in(RecordReader(TextLines(line), separator).read());
}

std::vector<std::string> raw_values_in(std::string_view line, char separator) {
    auto record = RecordReader(TextLines(line), separator).read();
    std::vector<std::string> values;
    values.reserve(record.values.size());
    for (auto& value : record.values) values.push_back(std::move(value.text));
    return values;
}

Table read_delimited(TextLines& lines, char separator, IsHeader is_header, std::vector<Fault>& faults) {
    auto const header = RecordReader(TextLines(lines.here().text), separator).read();
    bool const is_header_padded = count_padded(header) > 0;
    Table table{lines.here().position(), names_in(header)};
    KnownColumns const known(table.columns);
    auto const columns = table.columns.size();
    bool after_gap = false;
    for (lines.advance(); !lines.at_end();) {
        auto const line = lines.here();
        if (is_server_error(line.text)) break;
        bool const is_row =
            columns > 1 && is_hash_comment(line.text) && values_in(line.text, separator).size() == columns;
        if (is_blank(line.text) || (is_remark(line.text) && !is_row)) {
            after_gap = true;
            lines.advance();
            continue;
        }
        if (table.rows.size() + faults.size() >= most_rows) {
            faults.push_back({line.position(), too_many_rows, true});
            lines.go_to({line.number, lines.text().size()});
            break;
        }
        RecordReader reader(lines, separator);
        auto record = reader.read();
        auto const length = length_of(record, columns);
        // After a blank line, a record with far fewer values is prose.
        if (after_gap && !record.fault && length < std::max<std::size_t>(2, columns / 2 + 1)) break;
        // Grids that are pasted without a blank line often begin with the same column.
        bool const may_begin_table = after_gap || (length_of(record, 0) < columns &&
                                                   record.values.front().text == table.columns.front());
        if (is_header(line.text, separator) ||
            (may_begin_table &&
             is_unrelated_header(record, table.columns, lines.behind().here().text, separator)))
            break;
        lines.go_to(reader.next_line());
        if (!record.fault && is_empty(record)) continue;
        bool const may_end_early = length > 1 || columns == 1;
        if (!record.fault && columns > 1 && length_of(record, 1) == 1 &&
            reads_like_footer(record.values.front().text))
            after_gap = true;
        else if (record.fault)
            faults.push_back(std::move(*record.fault));
        else if (length > columns || !may_end_early)
            faults.push_back({line.position(), fmt::format("expected {} values, as the header has, found {}",
                                                           columns, length)});
        else {
            record.values.resize(std::min(length, record.values.size()));
            if (!is_header_padded) restore_service_name(record, known);
            table.rows.push_back(row_of(std::move(record), line.position()));
        }
    }
    return table;
}

std::string read_quoted(TextLines& lines) {
    std::string text;
    while (!lines.at_end() && trimmed(lines.here().text).substr(0, 1) == "\"") {
        RecordReader reader(lines, ',');
        auto const record = reader.read();
        text += record.values.front().text;
        lines.go_to(reader.next_line());
    }
    return text;
}

}  // namespace ssbroute::formats
