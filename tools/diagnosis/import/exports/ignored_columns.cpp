#include "diagnosis/import/exports/ignored_columns.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string_view>
#include <vector>

#include "diagnosis/import/exports/values.hpp"
#include "model/ascii.hpp"
#include "text/phrases.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

std::vector<Column> significant_columns(CatalogueView view) {
    switch (view) {
        case CatalogueView::databases: return {Column::service_broker_guid, Column::is_broker_enabled};
        case CatalogueView::routes:
            return {Column::remote_service_name, Column::broker_instance, Column::lifetime,
                    Column::mirror_address};
        case CatalogueView::services: return {Column::is_enqueue_enabled};
        case CatalogueView::service_broker_endpoints: return {Column::port, Column::state_desc};
        case CatalogueView::transmission_queue:
            return {Column::to_broker_instance, Column::from_service_name, Column::transmission_status,
                    Column::enqueue_time, Column::message_count};
        default: return {};
    }
}

// The views' own columns that no answer depends on, and those that PowerShell adds.
bool is_irrelevant_column(CatalogueView view, std::string const& header) {
    constexpr std::array<std::string_view, 26> names = {"conversation_handle",
                                                        "from_broker_instance",
                                                        "message_sequence_number",
                                                        "message_type_name",
                                                        "is_conversation_error",
                                                        "is_end_of_dialog",
                                                        "message_body",
                                                        "priority",
                                                        "protocol",
                                                        "protocol_desc",
                                                        "type",
                                                        "type_desc",
                                                        "state",
                                                        "is_admin_endpoint",
                                                        "message_forwarding_size",
                                                        "connection_auth",
                                                        "connection_auth_desc",
                                                        "encryption_algorithm",
                                                        "encryption_algorithm_desc",
                                                        "rowerror",
                                                        "rowstate",
                                                        "table",
                                                        "itemarray",
                                                        "haserrors",
                                                        "pscomputername",
                                                        "runspaceid"};
    auto const lower = ascii::lower(header);
    // In a table of routes, a column such as broker_id may hold the broker identifier.
    bool const is_id = view == CatalogueView::routes ? lower == "principal_id" || lower == "database_id"
                                                     : lower.ends_with("_id");
    return is_id || std::find(names.begin(), names.end(), lower) != names.end();
}

}  // namespace

std::vector<std::size_t> unused_columns(Table const& table, CatalogueView view, KnownColumns const& columns) {
    std::vector<bool> has_value(columns.size());
    for (auto const& row : table.rows)
        for (auto const& cell : row.cells)
            if (!has_value[cell.column] && !is_null(cell, std::nullopt)) has_value[cell.column] = true;
    std::vector<std::size_t> unused;
    for (std::size_t i = 0; i < columns.size(); ++i) {
        auto const column = columns.at(i);
        bool const is_used = column && (reads(view, *column) || *column >= Column::route_id);
        if (has_value[i] && !is_used && !is_irrelevant_column(view, table.columns[i])) unused.push_back(i);
    }
    return unused;
}

std::optional<std::string> ignored_columns(Table const& table, CatalogueView view,
                                           KnownColumns const& columns, std::optional<std::size_t> excepted) {
    std::vector<std::string_view> lacking;
    for (auto const column : significant_columns(view))
        if (!columns.has(column)) lacking.push_back(name(column));
    bool const is_collected = table.result != 0;
    if (lacking.empty() && !is_collected) return std::nullopt;

    std::vector<std::string> ignored;
    for (auto const index : unused_columns(table, view, columns))
        if (index != excepted) ignored.push_back("'" + table.columns[index] + "'");
    if (ignored.empty()) return std::nullopt;
    auto text = fmt::format("{}: skipped the unknown {} {}", name(view), inflected(ignored.size(), "column"),
                            shortened(fmt::format("{}", fmt::join(ignored, ", "))));
    if (!is_collected) text += fmt::format("; rename any that holds {}", fmt::join(lacking, " or "));
    return text;
}

}  // namespace ssbroute::formats
