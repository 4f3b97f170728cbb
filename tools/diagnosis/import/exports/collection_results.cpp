#include "diagnosis/import/exports/collection_results.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <unordered_map>

#include "diagnosis/import/exports/delimited_table.hpp"
#include "diagnosis/import/exports/surroundings.hpp"
#include "diagnosis/import/exports/views.hpp"

namespace ssbroute::formats {
namespace {

constexpr std::size_t json_row_length = 2033;
// The default of sqlcmd -y, and of text results in SSMS.
constexpr std::size_t default_display_width = 256;

// How the rows of a server group are printed. SSMS can put a login column after the server's name.
struct GroupLayout {
    char separator = ',';
    // The number of values before the JSON. For aligned text, their width in characters.
    std::size_t labels = 0;
    bool is_csv = false;
};

std::optional<GroupLayout> group_layout(std::string_view line) {
    auto const begin = line.find("{\"");
    if (begin == std::string_view::npos || begin < 2) return std::nullopt;
    bool const is_csv = line[begin - 1] == '"';
    if (!begins_collection_result(line.substr(begin))) return std::nullopt;
    auto const labels = line.substr(0, begin - (is_csv ? 1 : 0));
    char const separator = labels.back();
    if (is_blank(labels) || labels.find_first_of("'{") != std::string_view::npos) return std::nullopt;
    if (separator == ' ' && !is_csv) return GroupLayout{separator, width_of(labels), false};
    if (separators.find(separator) == std::string_view::npos) return std::nullopt;
    return GroupLayout{separator, values_in(labels, separator).size() - 1, is_csv};
}

// The offset of the JSON in a line without quotes; npos if the line is too short to have any.
std::size_t json_offset(std::string_view line, GroupLayout const& layout) {
    std::size_t passed = 0;
    for (std::size_t at = 0; at < line.size(); ++at) {
        passed += layout.separator == ' ' ? width_of(line[at])
                                          : static_cast<std::size_t>(line[at] == layout.separator);
        if (passed == layout.labels) return at + 1;
    }
    return std::string_view::npos;
}

std::optional<LabeledResult> group_row(std::string_view line, GroupLayout const& layout) {
    if (layout.is_csv) {
        auto values = raw_values_in(line, layout.separator);
        if (values.size() <= layout.labels) return std::nullopt;
        return LabeledResult{values.front(), std::move(values[layout.labels])};
    }
    auto const offset = json_offset(line, layout);
    if (offset == std::string_view::npos) return std::nullopt;
    // The line break lets find_cut_rows see where the row ended.
    return LabeledResult{std::string(trimmed(line.substr(0, line.find(layout.separator)))),
                         std::string(line.substr(offset)) + "\n"};
}

// The width that every line but the last has, if there are several lines. Blank lines do not count.
std::optional<std::size_t> common_width(std::string_view text) {
    std::optional<std::size_t> common;
    for (TextLines lines(text); !lines.at_end();) {
        auto const width = width_of(lines.here().text, Measure::utf_16);
        do lines.advance();
        while (!lines.at_end() && lines.here().text.empty());
        if (lines.at_end()) break;
        if (common.value_or(width) != width) return std::nullopt;
        common = width;
    }
    return common;
}

// Truncated rows join parts of two names into an unknown one, or lose a whole view.
bool has_splices(std::vector<Table> const& tables) {
    auto const has = [&](CatalogueView view) {
        return std::any_of(tables.begin(), tables.end(),
                           [&](Table const& table) { return table.name == name(view); });
    };
    auto const has_unknown_name = [](Table const& table) {
        return !view_named(table.name) ||
               std::any_of(table.columns.begin(), table.columns.end(), [](std::string const& column) {
                   return !column_named(column) && column != "enqueue_time";
               });
    };
    return !has(CatalogueView::databases) || !has(CatalogueView::routes) || !has(CatalogueView::services) ||
           std::any_of(tables.begin(), tables.end(), has_unknown_name);
}

}  // namespace

bool begins_collection_result(std::string_view text) {
    constexpr std::size_t longest_opening = 80;
    std::string opening(text.substr(0, longest_opening));
    std::erase_if(opening,
                  [](char c) { return c == '"' || c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
    return opening.starts_with("{server_properties:") || opening.starts_with("{sys:");
}

std::vector<LabeledResult> read_labeled_results(TextLines& lines) {
    auto const layout = group_layout(lines.here().text);
    if (!layout) return {};
    std::vector<LabeledResult> results;
    std::unordered_map<std::string, std::size_t> indexes;
    for (; !lines.at_end() && !is_remark(lines.here().text); lines.advance()) {
        auto const row = group_row(lines.here().text, *layout);
        // Rows of different servers can alternate, but each server begins with the start of its result.
        if (!row || (!indexes.contains(row->server) && !begins_collection_result(row->json))) break;
        auto const [index, is_new] = indexes.emplace(row->server, results.size());
        if (is_new) results.push_back({row->server, ""});
        results[index->second].json += row->json;
    }
    return results;
}

std::optional<CutRows> find_cut_rows(std::string_view json, std::vector<Table> const& tables) {
    auto const width = common_width(json);
    constexpr std::size_t narrowest_display = 30;
    if (!width || *width < narrowest_display || *width >= json_row_length) return std::nullopt;
    bool const is_spliced = begins_collection_result(json) && has_splices(tables);
    if (!is_spliced && (*width != default_display_width ||
                        std::none_of(tables.begin(), tables.end(),
                                     [](Table const& one) { return is_of_a_view(one.name, one.columns); })))
        return std::nullopt;
    // A client that wraps rows instead leaves a shorter line at the end of each.
    bool const is_certain = is_spliced || json.size() > json_row_length + default_display_width;
    return CutRows{
        fmt::format("each row of the result {} cut off after {} characters; run sqlcmd with -y 0 -w "
                    "65535, or save the whole grid in SSMS",
                    is_certain ? "is" : "may be", *width),
        is_certain};
}

}  // namespace ssbroute::formats
