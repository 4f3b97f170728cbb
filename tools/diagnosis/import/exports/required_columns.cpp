#include "diagnosis/import/exports/required_columns.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <string_view>
#include <vector>

#include "diagnosis/import/exports/ignored_columns.hpp"
#include "diagnosis/import/exports/values.hpp"

namespace ssbroute::formats {
namespace {

template <typename Test>
bool any_cell(Table const& table, Test const& test) {
    return std::any_of(table.rows.begin(), table.rows.end(),
                       [&](Row const& row) { return std::any_of(row.cells.begin(), row.cells.end(), test); });
}

// FOR JSON and FOR XML omit a column that is NULL in every row. If the table writes a NULL, an absent column
// was not selected. If it has an unused column, that may be the absent one under another name.
bool absent_means_null(Table const& table, KnownColumns const& columns) {
    return table.nulls == Nulls::left_out &&
           !any_cell(table, [&](Cell const& cell) { return is_null(cell, columns.at(cell.column)); }) &&
           (columns.has(Column::view_name) || unused_columns(table, CatalogueView::routes, columns).empty());
}

// The table comes from SELECT *, is labeled as the view, or has the row that the collection query writes for
// a database without routes.
bool is_whole_view(Table const& table, KnownColumns const& columns) {
    auto const names_only_a_database = [&](Row const& row) {
        return row.cells.size() == 1 && columns.at(row.cells.front().column) == Column::database_name;
    };
    return view_named(table.name) || columns.has_any({Column::route_id, Column::view_name}) ||
           std::any_of(table.rows.begin(), table.rows.end(), names_only_a_database);
}

std::vector<Column> required_route_columns(Table const& table, KnownColumns const& columns) {
    if (!absent_means_null(table, columns))
        return {Column::name, Column::address, Column::remote_service_name, Column::broker_instance};
    auto const is_user_route = [&](Cell const& cell) {
        return columns.at(cell.column) == Column::name && cell.text != "AutoCreatedLocal";
    };
    if (is_whole_view(table, columns) || !any_cell(table, is_user_route))
        return {Column::name, Column::address};
    return {Column::name, Column::address, Column::remote_service_name};
}

std::vector<Column> required_columns(Table const& table, CatalogueView view, KnownColumns const& columns) {
    switch (view) {
        case CatalogueView::routes: return required_route_columns(table, columns);
        case CatalogueView::services: return {Column::name};
        case CatalogueView::service_broker_endpoints: return {Column::is_message_forwarding_enabled};
        case CatalogueView::tcp_endpoints: return {Column::name, Column::port};
        case CatalogueView::transmission_queue: return {Column::to_service_name};
        default: return {};
    }
}

std::string_view why_required(Column column) {
    if (column == Column::remote_service_name) return ", without which each route would match any service";
    if (column == Column::broker_instance)
        return ", the identifier, without which each route would match any database";
    return "";
}

}  // namespace

std::optional<std::string> missing_required_column(Table const& table, CatalogueView view,
                                                   KnownColumns const& columns) {
    bool const says_only_databases =
        columns.has(Column::database_name) && columns.count() == 1 && !table.rows.empty();
    if (says_only_databases || (table.columns.empty() && table.rows.empty())) return std::nullopt;
    for (auto const column : required_columns(table, view, columns)) {
        if (columns.has(column)) continue;
        auto const why = why_required(column);
        auto text = fmt::format("{}: missing column {}{}", name(view), name(column), why);
        if (table.is_ruled) text += console_advice;
        if (table.nulls == Nulls::left_out && !why.empty())
            text += "; select it, with INCLUDE_NULL_VALUES in FOR JSON or ELEMENTS XSINIL in FOR XML";
        return text;
    }
    return std::nullopt;
}

bool shows_lifetimes(Table const& table, KnownColumns const& columns) {
    return columns.has(Column::lifetime) ||
           (is_whole_view(table, columns) && absent_means_null(table, columns));
}

}  // namespace ssbroute::formats
