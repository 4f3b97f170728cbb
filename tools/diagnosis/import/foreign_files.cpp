#include "diagnosis/import/foreign_files.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <utility>

#include "diagnosis/import/exports/delimited_table.hpp"
#include "diagnosis/import/exports/text_lines.hpp"
#include "diagnosis/import/exports/views.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

using namespace std::string_view_literals;

struct Signature {
    std::string_view text;
    std::string_view format;
};

// As decoded: each invalid sequence of bytes is U+FFFD.
constexpr std::array signatures = {
    Signature{"PK\x03\x04"sv, "a ZIP archive, perhaps an Excel workbook (.xlsx); save the sheet as CSV"sv},
    Signature{"\uFFFD\uFFFD\x11\u0871"sv,
              "an Excel workbook (.xls) or another Office file; save the sheet as CSV"sv},
    Signature{"%PDF"sv, "a PDF"sv},
    Signature{"\x1F\uFFFD"sv, "a gzip archive"sv},
    Signature{"7z\uFFFD\uFFFD"sv, "a 7z archive"sv},
    Signature{"\uFFFDPNG"sv, "a picture (PNG)"sv},
    Signature{"\uFFFD\uFFFD\uFFFD\uFFFD\0\x10JFIF"sv, "a picture (JPEG)"sv},
    Signature{"\177ELF"sv, "an executable program"sv},
    Signature{"MZ\uFFFD\0"sv, "an executable program"sv},
    Signature{"TAPE\0"sv, "a SQL Server backup"sv},
    Signature{"{\\rtf"sv, "an RTF document; save it as plain text"sv},
};

constexpr auto without_headers =
    "rows without column headers; in SSMS, use Copy with Headers (Ctrl+Shift+C), or turn on Options > Query "
    "Results > SQL Server > Results to Grid > Include column headers";

// Only this much of a line is examined.
constexpr std::size_t examined_length = 10'000;

// Whether a value is typical of the views' rows, and so is not a column name.
bool is_data(std::string_view value) {
    constexpr std::array<std::string_view, 3> words = {"NULL", "LOCAL", "TRANSPORT"};
    constexpr std::size_t length_of_guid = 36;
    constexpr std::string_view address = "tcp://";
    return std::find(words.begin(), words.end(), value) != words.end() ||
           ascii::equal_without_case(value.substr(0, address.size()), address) ||
           (value.size() == length_of_guid && std::count(value.begin(), value.end(), '-') == 4) ||
           (!value.empty() && std::all_of(value.begin(), value.end(), is_digit));
}

// Splits a line at the separator that gives the most values.
std::vector<std::string> values_of(std::string_view line) {
    line = line.substr(0, examined_length);
    std::vector<std::string> most = {std::string(line)};
    for (char const separator : separators)
        if (auto values = values_in(line, separator); values.size() > most.size()) most = std::move(values);
    return most;
}

// Columns separated by two or more spaces.
std::vector<std::string> aligned_values_of(std::string_view line) {
    line = line.substr(0, examined_length);
    std::vector<std::string> values;
    for (std::size_t at = 0; at < line.size();) {
        auto const end = std::min(line.find("  ", at), line.size());
        values.emplace_back(trimmed(line.substr(at, end - at)));
        at = std::min(line.find_first_not_of(' ', end), line.size());
    }
    return values;
}

bool has_data(std::vector<std::string> const& values) {
    return values.size() > 1 && std::any_of(values.begin(), values.end(), is_data);
}

std::vector<std::string_view> first_lines(std::string_view text) {
    std::vector<std::string_view> result;
    for (TextLines lines(text); !lines.at_end() && result.size() < 2; lines.advance())
        if (!is_blank(lines.here().text)) result.push_back(trimmed(lines.here().text));
    return result;
}

std::string describe_markup(std::string_view text) {
    constexpr std::size_t beginning = 2000;
    auto const lower = ascii::lower(text.substr(0, beginning));
    auto const has = [&](std::string_view word) { return lower.find(word) != std::string::npos; };
    if (has("<!doctype html") || has("<html") || has("<body") || has("<table") || has("<div"))
        return "a web page (HTML); copy the script out of it, or save the table as CSV";
    if (has("<showplanxml")) return "an execution plan in XML; save the results of the query, not its plan";
    if (has("urn:schemas-microsoft-com:office")) return "an Excel workbook in XML; save the sheet as CSV";
    return "XML without rows of such a view";
}

}  // namespace

std::optional<std::string> binary_format(std::string_view text) {
    for (auto const& [begin, format] : signatures)
        if (text.starts_with(begin)) return std::string(format);
    return std::nullopt;
}

// Prose has commas too, but rarely the same number on each line. Column names rarely contain spaces.
bool has_rows(std::vector<std::string_view> const& lines) {
    auto const values = values_of(lines.front());
    if (has_data(values)) return true;
    if (values.size() == 1 || lines.size() == 1 || values_of(lines[1]).size() != values.size()) return false;
    bool const has_only_names = std::all_of(values.begin(), values.end(), [](std::string const& value) {
        return !value.empty() && value.find(' ') == std::string::npos;
    });
    return values.size() > 2 || has_only_names;
}

bool begins_program(std::string_view line) {
    constexpr std::array beginnings = {"$"sv,
                                       "#!"sv,
                                       "@echo"sv,
                                       "param("sv,
                                       "param ("sv,
                                       "function "sv,
                                       "Invoke-"sv,
                                       "Import-Module"sv,
                                       "import "sv,
                                       "from "sv,
                                       "using "sv,
                                       "namespace "sv,
                                       "package "sv,
                                       "#include"sv,
                                       "def "sv,
                                       "<#"sv,
                                       "[CmdletBinding"sv,
                                       "Param("sv,
                                       "Param ("sv,
                                       "Add-PSSnapin"sv,
                                       "Get-"sv,
                                       "Set-"sv,
                                       "New-"sv,
                                       "Write-"sv};
    return std::any_of(beginnings.begin(), beginnings.end(),
                       [&](std::string_view one) { return line.substr(0, one.size()) == one; });
}

std::optional<std::string> damaged_export(std::string_view text, Tables const& tables) {
    if (tables.server_error) return tables.server_error->message;
    auto const header = first_lines(text).front();
    auto others = tables.others;
    if (std::string_view("<{[").find(header.front()) == std::string_view::npos) {
        for (char const separator : separators)
            if (static_cast<std::size_t>(std::count(header.begin(), header.end(), separator)) >= most_columns)
                return "a table with more than 4,096 columns";
        others.push_back({.position = {}, .columns = values_of(header)});
    }
    for (auto const& table : others) {
        // Many JSON and XML files have a member `name` or `port`.
        if (table.nulls == Nulls::left_out && KnownColumns(table.columns).count() < 3) continue;
        if (auto const missing = missing_column(table.columns))
            return fmt::format("{}; {}{}", describe_table(table.columns), *missing,
                               table.is_ruled ? console_advice : "");
    }
    return std::nullopt;
}

std::string describe_text(std::string_view text, Tables const& tables) {
    auto const first = trimmed(text).front();
    if (first == '<') return describe_markup(text);
    if (first == '{' || first == '[')
        return "JSON that has neither rows of such a view nor the members instances, instance or databases";
    auto const lines = first_lines(text);
    if (has_data(values_of(lines.front())) || has_data(aligned_values_of(lines.front())))
        return without_headers;
    if (!tables.others.empty())
        return fmt::format("{}{}", describe_table(tables.others.front().columns),
                           tables.others.front().is_ruled ? console_advice : "");
    if (has_rows(lines)) return describe_table(values_of(lines.front()));
    if (begins_program(lines.front())) return "a program in another language; copy the T-SQL out of it";
    return "other text";  // it may be a password, so it is not quoted
}

}  // namespace ssbroute::formats
