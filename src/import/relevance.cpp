#include "import/relevance.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <tuple>

#include "import/exports/collection_results.hpp"
#include "import/exports/views.hpp"
#include "model/ascii.hpp"
#include "sql/script.hpp"

namespace ssbroute::formats {
namespace {

// Dropping the other bytes reduces UTF-16, byte order marks and every code page to ASCII.
std::string ascii_only(std::string_view bytes) {
    std::string text(bytes);
    std::erase_if(text, [](char c) { return c == '\0' || static_cast<unsigned char>(c) >= 0x80U; });
    return text;
}

bool is_word_character(char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_'; }

// The lowercase words outside comments, each surrounded by single spaces. Strings are included, because they
// may be dynamic SQL.
std::string words_of_code(std::string_view bytes) {
    auto const ascii_text = ascii_only(bytes);
    std::string_view const text = ascii_text;
    std::string words = " ";
    bool is_in_string = false;
    for (std::size_t at = 0; at < text.size(); ++at) {
        char const c = ascii::lower(text[at]);
        if (c == '\'') is_in_string = !is_in_string;
        if (!is_in_string && c == '-' && text.substr(at, 2) == "--")
            at = std::min(text.find_first_of("\r\n", at), text.size());
        else if (!is_in_string && c == '/' && text.substr(at, 2) == "/*")
            at = std::min(text.find("*/", at + 2), text.size()) + 1;
        if (is_word_character(c) || c == ':')
            words += c;
        else if (words.back() != ' ')
            words += ' ';
    }
    if (words.back() != ' ') words += ' ';
    return words;
}

bool contains_words(std::string_view text, std::string_view words) {
    return text.find(" " + std::string(words) + " ") != std::string_view::npos;
}

bool defines_broker_object(std::string_view words, std::string_view verb) {
    constexpr std::array objects = {"route ",    "service ",      "queue ",          "contract ",
                                    "endpoint ", "message type ", "remote service ", "event notification "};
    for (auto at = words.find(verb); at != std::string_view::npos; at = words.find(verb, at + 1)) {
        auto const rest = words.substr(at + verb.size());
        if (std::any_of(objects.begin(), objects.end(),
                        [&](auto object) { return rest.starts_with(object); }))
            return true;
    }
    return false;
}

bool has_route_address(Table const& table, KnownColumns const& columns) {
    return std::any_of(table.rows.begin(), table.rows.end(), [&](Row const& row) {
        return std::any_of(row.cells.begin(), row.cells.end(), [&](Cell const& cell) {
            return columns.at(cell.column) == Column::address &&
                   (cell.text == "LOCAL" || ascii::lower(cell.text).starts_with("tcp://"));
        });
    });
}

bool is_broker_table(Table const& table) {
    KnownColumns const columns(table.columns);
    if (columns.has_any({Column::service_broker_guid, Column::is_broker_enabled, Column::remote_service_name,
                         Column::broker_instance, Column::mirror_address, Column::to_broker_instance,
                         Column::is_message_forwarding_enabled, Column::transmission_status,
                         Column::service_queue_id, Column::is_enqueue_enabled}))
        return true;
    if (columns.has(Column::database_name))
        return columns.has_any({Column::service_id, Column::to_service_name}) ||
               has_route_address(table, columns);
    // In JSON or XML, these could be the settings of an application.
    return table.nulls == Nulls::shown &&
           (columns.has(Column::to_service_name) ||
            (columns.has(Column::service_id) && columns.count() == columns.size()));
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

bool has_broker_statement(std::string_view bytes) {
    constexpr std::array verbs = {" create ", " alter ", " drop "};
    constexpr std::array phrases = {"begin dialog",
                                    "enable_broker",
                                    "disable_broker",
                                    "new_broker",
                                    "error_broker_conversations",
                                    "for service_broker",
                                    "with service_name"};
    auto const words = words_of_code(bytes);
    return std::any_of(verbs.begin(), verbs.end(),
                       [&](auto verb) { return defines_broker_object(words, verb); }) ||
           std::any_of(phrases.begin(), phrases.end(), [&](auto one) { return contains_words(words, one); });
}

bool has_phrase(std::string_view bytes, std::string_view words) {
    return contains_words(words_of_code(bytes), words);
}

bool mentions_broker_catalog(std::string_view bytes) {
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
    auto text = ascii::lower(ascii_only(bytes));
    std::erase_if(text, [](char c) { return c <= ' '; });
    // Column headers have many spellings, but RemoteServiceName in JSON or XML is probably a setting.
    bool const ignores_underscores = text.find_first_of("{[<") != 0;
    if (ignores_underscores) std::erase(text, '_');
    return std::any_of(names.begin(), names.end(), [&](std::string name) {
        if (ignores_underscores) std::erase(name, '_');
        return text.find(name) != std::string::npos;
    });
}

bool is_generated_script(std::string_view bytes) {
    return ascii_only(bytes.substr(0, 4 * sql::signature.size())).starts_with(sql::signature);
}

bool is_result_json(std::string_view bytes) {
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
    auto const text = ascii_only(bytes);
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
