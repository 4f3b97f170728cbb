#include "diagnosis/import/exports/values.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "diagnosis/import/exports/text_lines.hpp"
#include "diagnosis/import/exports/times.hpp"
#include "formats/json/json_text.hpp"
#include "io/text_encoding.hpp"
#include "model/address.hpp"
#include "model/ascii.hpp"
#include "text/phrases.hpp"
#include "text/utf_8.hpp"
#include "text/whole_number.hpp"

namespace ssbroute::formats {
namespace {

bool can_be_null(Column column) {
    constexpr std::array never_null = {Column::view_name,         Column::server_name,
                                       Column::database_name,     Column::name,
                                       Column::is_broker_enabled, Column::address,
                                       Column::contracts,         Column::is_message_forwarding_enabled,
                                       Column::state_desc,        Column::route_id,
                                       Column::service_id,        Column::service_queue_id};
    return std::find(never_null.begin(), never_null.end(), column) == never_null.end();
}

// `NULL`, `(null)`, `<null>`, `[NULL]`, `\N`.
bool means_null(std::string_view text) {
    if (text == "\\N") return true;
    constexpr std::string_view opening = "(<[{";
    constexpr std::string_view closing = ")>]}";
    auto const bracket = text.empty() ? std::string_view::npos : opening.find(text.front());
    if (bracket != std::string_view::npos && text.back() == closing[bracket])
        text = text.substr(1, text.size() - 2);
    return ascii::equal_without_case(text, "null");
}

bool ends_with(std::string_view text, std::string_view end) {
    return text.size() > end.size() && text.substr(text.size() - end.size()) == end;
}

// SMO prints a server or a database as its name in brackets.
bool is_smo_object(Cell const& cell, Column column, Cell const* named) {
    return (column == Column::server_name || column == Column::database_name) && named != nullptr &&
           ascii::equal_without_case(cell.text, "[" + named->text + "]");
}

// Spreadsheets write 30000 as `30,000`, `30 000` or `30000.0`.
std::string without_number_format(std::string_view number) {
    constexpr std::u32string_view group_separators = U",. '\u00A0\u202F";
    if (number.ends_with(".0")) number.remove_suffix(2);
    auto const letters = letters_of(number);
    std::string digits;
    for (std::size_t i = 0; i < letters.size(); ++i)
        if ((letters.size() - i) % 4 != 0 || group_separators.find(letters[i]) == std::u32string_view::npos)
            append(digits, letters[i]);
    return digits;
}

}  // namespace

bool is_null(Cell const& cell, std::optional<Column> column) {
    if (cell.text.empty()) return true;
    return means_null(cell.text) && (cell.quoted == Quoted::no || !column || can_be_null(*column));
}

RowValues::RowValues(CatalogueView view, Row const& row, KnownColumns const& columns,
                     std::vector<SkippedValue>* skipped)
    : view_(view), row_(row), columns_(columns), skipped_(skipped) {
    // Most formats cannot tell an empty text from NULL, so both are a blank status.
    static Cell const blank{};
    if (view == CatalogueView::transmission_queue && columns.has(Column::transmission_status))
        cells_[place(Column::transmission_status)] = &blank;
    for (auto const& cell : row.cells) {
        auto const column = columns.at(cell.column);
        if (column && !is_null(cell, *column) && !is_smo_object(cell, *column, cells_[place(*column)]))
            cells_[place(*column)] = &cell;
    }
    for (std::size_t i = row.length; i < columns.size() && !missing_; ++i)
        if (auto const column = columns.at(i); column && !can_be_null(*column)) missing_ = column;
}

Position RowValues::position(Column column) const {
    auto const* cell = cells_[place(column)];
    return cell == nullptr ? row_.position : cell->position;
}

std::optional<std::string> RowValues::text(Column column) const {
    auto const* cell = cells_[place(column)];
    return cell == nullptr ? std::nullopt : std::optional(cell->text);
}

Read<std::string> RowValues::required(Column column) const {
    if (auto value = text(column)) return std::move(*value);
    return tl::unexpected(fault(column, "expected a value, found none"));
}

template <typename Value, typename Parse>
Read<std::optional<Value>> RowValues::parsed(Column column, std::string_view expected,
                                             Parse const& parse) const {
    auto const written = text(column);
    if (!written) return std::nullopt;
    auto const word = trimmed(*written);
    if (std::optional<Value> value = parse(word)) return value;
    return tl::unexpected(fault(column, fmt::format("expected {}, found {}", expected, in_quotes(word))));
}

Read<std::optional<bool>> RowValues::bit(Column column) const {
    return parsed<bool>(column, "0 or 1", [](std::string_view word) -> std::optional<bool> {
        if (word == "1" || ascii::equal_without_case(word, "true")) return true;
        if (word == "0" || ascii::equal_without_case(word, "false")) return false;
        return std::nullopt;
    });
}

Read<std::optional<std::uint32_t>> RowValues::count(Column column) const {
    return parsed<std::uint32_t>(column, "a whole number", [](std::string_view word) {
        auto const digits = without_number_format(word);
        return parse_whole_number<std::uint32_t>(digits);
    });
}

Read<std::optional<int>> RowValues::port(Column column) const {
    return parsed<int>(column, "a port from 1 to 65535", parse_port);
}

Read<std::optional<BrokerIdentifier>> RowValues::guid(Column column) const {
    return parsed<BrokerIdentifier>(
        column, "a GUID like 0f0e0d0c-0b0a-0908-0706-050403020100",
        [](std::string_view word) { return BrokerIdentifier::from_guid(std::string(word)); });
}

Read<std::optional<UtcTime>> RowValues::time(Column column) const {
    auto const written = text(column);
    if (!written) return std::nullopt;
    auto const time = read_time(trimmed(*written));
    if (!time) return tl::unexpected(fault(column, fmt::format("{} {}", in_quotes(*written), time.error())));
    constexpr std::string_view year_2 = "0002";
    return time->text() < year_2 ? std::nullopt : std::optional(*time);
}

bool RowValues::has_only_its_database() const {
    return std::all_of(cells_.begin() + place(Column::name), cells_.end(),
                       [](Cell const* cell) { return cell == nullptr; });
}

bool RowValues::agrees_with(Cell const& cell, Column column) const {
    auto const* used = cells_[place(column)];
    if (cell.text == used->text || is_smo_object(cell, column, used)) return true;
    if (is_null(cell, column)) return false;
    auto other = *this;
    other.cells_[place(column)] = &cell;
    if (name(column).starts_with("is_") || name(column).starts_with("has_"))
        return bit(column) == other.bit(column);
    switch (column) {
        case Column::view_name: return view_named(cell.text) == view_named(used->text);
        case Column::contracts:
        case Column::engine_edition:
        case Column::message_count: return count(column) == other.count(column);
        case Column::port: return port(column) == other.port(column);
        case Column::service_broker_guid: return guid(column) == other.guid(column);
        case Column::lifetime:
        case Column::utc_time:
        case Column::enqueue_time:
        case Column::newest_enqueue_time: return time(column) == other.time(column);
        case Column::broker_instance:
        case Column::to_broker_instance: return BrokerIdentifier(cell.text) == BrokerIdentifier(used->text);
        case Column::address:
        case Column::mirror_address: return Address(cell.text) == Address(used->text);
        default: break;
    }
    bool const is_case_sensitive = name(column).ends_with("service_name") ||
                                   column == Column::service_contract_name ||
                                   (column == Column::name && view_ == CatalogueView::services);
    return !is_case_sensitive && ascii::equal_without_case(cell.text, used->text);
}

std::optional<Column> RowValues::column_with_two_values(Nulls nulls) const {
    std::array<std::size_t, column_count> counts{};
    for (auto const& cell : row_.cells) {
        auto const column = columns_.at(cell.column);
        if (!column || !reads(view_, *column)) continue;
        auto const* used = cells_[place(*column)];
        if (used == nullptr || used->text.empty()) continue;
        // role_desc and mirroring_role_desc share a column, and a database has at most one of those roles.
        if (column == Column::role_desc && is_null(cell, column)) continue;
        if (!agrees_with(cell, *column)) return column;
        if (column != Column::role_desc) ++counts[place(*column)];
    }
    // Outside JSON and XML, an empty value has no cell.
    for (std::size_t i = 0; i < column_count && nulls == Nulls::shown; ++i)
        if (auto const column = static_cast<Column>(i);
            counts[i] > 0 && counts[i] < columns_.occurrences(column))
            return column;
    return std::nullopt;
}

std::optional<Fault> RowValues::fault_of_row(Nulls nulls, std::string_view lost_message) const {
    if (missing_) return fault(*missing_, "the row ends before this column");
    // The server translates a status, so it can be in any code page.
    for (std::size_t i = 0; i < cells_.size(); ++i)
        if (auto const column = static_cast<Column>(i); column != Column::transmission_status &&
                                                        cells_[i] != nullptr &&
                                                        has_lost_characters(cells_[i]->text))
            return fault(column, lost_message);
    if (auto const column = column_with_two_values(nulls))
        return fault(*column, "the row has this column twice, with different values; remove or rename one");
    for (auto const column :
         {Column::server_name, Column::from_service_name, Column::service_broker_guid, Column::database_name,
          Column::name, Column::remote_service_name, Column::broker_instance, Column::address,
          Column::mirror_address, Column::to_service_name, Column::to_broker_instance}) {
        auto const* cell = cells_[place(column)];
        if (cell != nullptr && cell->quoted == Quoted::no &&
            (ends_with(cell->text, "...") || ends_with(cell->text, "\u2026")))
            return fault(
                column,
                fmt::format(
                    "'{}' is cut off by the console; in PowerShell, use Export-Csv instead of Format-Table",
                    shortened(cell->text)));
    }
    return std::nullopt;
}

Fault RowValues::fault(Column column, std::string_view message) const {
    return {position(column), fmt::format("{}, {}: {}", name(view_), name(column), message)};
}

void RowValues::skip(Column column, Fault why) const {
    if (skipped_ != nullptr) skipped_->push_back({column, std::move(why)});
}

}  // namespace ssbroute::formats
