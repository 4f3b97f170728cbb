#include "diagnosis/import/relevance.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <tuple>

#include "diagnosis/import/exports/collection_results.hpp"
#include "diagnosis/import/exports/views.hpp"
#include "formats/sql/script.hpp"
#include "model/ascii.hpp"

namespace ssbroute::formats {
namespace {

template <typename Predicate>
bool has_value(Table const& table, KnownColumns const& columns, Column column, Predicate const& predicate) {
    return std::any_of(table.rows.begin(), table.rows.end(), [&](Row const& row) {
        return std::any_of(row.cells.begin(), row.cells.end(), [&](Cell const& cell) {
            return columns.at(cell.column) == column && predicate(cell.text);
        });
    });
}

bool is_route_address(std::string_view text) {
    return text == "LOCAL" || ascii::lower(text).starts_with("tcp://");
}

bool is_broker_type(std::string_view text) { return ascii::equal_without_case(text, "SERVICE_BROKER"); }

bool is_broker_table(Table const& table) {
    KnownColumns const columns(table.columns);
    if (columns.has_any({Column::service_broker_guid, Column::is_broker_enabled, Column::remote_service_name,
                         Column::broker_instance, Column::mirror_address, Column::to_broker_instance,
                         Column::is_message_forwarding_enabled, Column::transmission_status,
                         Column::service_queue_id, Column::is_enqueue_enabled}))
        return true;
    if (view_named(table.name) == CatalogueView::tcp_endpoints ||
        has_value(table, columns, Column::type_desc, is_broker_type))
        return true;
    if (columns.has(Column::database_name))
        return columns.has_any({Column::service_id, Column::to_service_name}) ||
               has_value(table, columns, Column::address, is_route_address);
    // In JSON or XML, these could be the settings of an application.
    return table.nulls == Nulls::shown && (columns.has(Column::to_service_name) ||
                                           (columns.has_any({Column::service_id, Column::endpoint_id}) &&
                                            columns.count() == columns.size()));
}

bool has_msdb(Json const& instance) {
    if (!instance.contains("databases") || !instance["databases"].is_array()) return false;
    return std::any_of(instance["databases"].begin(), instance["databases"].end(), [](Json const& database) {
        return database.contains("name") && database["name"].is_string() &&
               ascii::equal_without_case(database["name"].get<std::string>(), "msdb");
    });
}

bool holds_instance(Json const& json) { return json.contains("instance") && has_msdb(json["instance"]); }

}  // namespace

bool mentions_broker_catalog(std::string_view input) {
    constexpr std::array names = {"service_broker_guid",
                                  "is_broker_enabled",
                                  "remote_service_name",
                                  "broker_instance",
                                  "mirror_address",
                                  "is_message_forwarding_enabled",
                                  "to_service_name",
                                  "transmission_status",
                                  "service_queue_id",
                                  "autocreatedlocal",
                                  "sys.routes",
                                  "sys.services",
                                  "servicebroker/servicebroker",
                                  R"({"server_properties)",
                                  R"("sys":{"databases)",
                                  R"("sys":{"routes)",
                                  R"("sys":{"service)"};
    // Line breaks can fall inside a name.
    auto text = ascii::lower(input);
    std::erase_if(text, [](char c) { return static_cast<unsigned char>(c) <= ' '; });
    // Column headers have many spellings, but RemoteServiceName in JSON or XML is probably a setting.
    bool const ignores_underscores = text.find_first_of("{[<") != 0;
    if (ignores_underscores) std::erase(text, '_');
    return std::any_of(names.begin(), names.end(), [&](std::string name) {
        if (ignores_underscores) std::erase(name, '_');
        return text.find(name) != std::string::npos;
    });
}

bool is_generated_script(std::string_view text) { return text.starts_with(sql::signature); }

bool is_result_json(std::string_view text) {
    constexpr std::array members = {
        "permitted",       "outcome", "example",  "findings", "runs",  "instances_only_in_first",
        "ssbroute_report", "group",   "scenario", "timeline", "start", "history",
        "histories"};
    bool is_result = false;
    // A callback sees the leading members even if the parse fails, as it does for truncated JSON or JSON
    // Lines.
    auto const on_event = [&](int depth, Json::parse_event_t event, Json const& value) {
        if (depth == 1 && event == Json::parse_event_t::key)
            is_result = is_result || std::find(members.begin(), members.end(),
                                               value.get_ref<std::string const&>()) != members.end();
        return true;
    };
    if (text.starts_with('{') && !begins_collection_result(text))
        std::ignore = Json::parse(text, on_event, false);
    return is_result;
}

bool has_broker_table(Tables const& tables) {
    return std::any_of(tables.of_views.begin(), tables.of_views.end(), is_broker_table);
}

bool is_configuration_json(Json const& json) {
    if (json.contains("instances") && json["instances"].is_array())
        return std::any_of(json["instances"].begin(), json["instances"].end(), holds_instance);
    return holds_instance(json) || has_msdb(json);
}

}  // namespace ssbroute::formats
