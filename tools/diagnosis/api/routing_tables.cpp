#include "diagnosis/api/routing_tables.hpp"

#include <cstdint>
#include <limits>

#include "api/options.hpp"
#include "diagnosis/api/findings_json.hpp"
#include "diagnosis/api/imported_estate.hpp"
#include "diagnosis/checks/lint.hpp"
#include "diagnosis/import/emit_tsql.hpp"
#include "diagnosis/import/import.hpp"
#include "formats/json/json_text.hpp"
#include "formats/json/object_reader.hpp"
#include "formats/status/known_status.hpp"

namespace ssbroute::api {
namespace {

using formats::Json;
using formats::ObjectReader;
using formats::OrderedJson;

Expected<std::int64_t> read_days(Json const& value) {
    constexpr auto most = std::numeric_limits<std::uint32_t>::max();
    if (!value.is_number_unsigned() || value.get<std::uint64_t>() > most)
        return tl::unexpected(Error{"", formats::expected_but_found("a whole number of days", value)});
    return value.get<std::int64_t>();
}

Expected<diagnosis::Kind> read_kind(Json const& value) {
    if (value.is_string())
        if (auto const kind = diagnosis::kind_with_id(value.get_ref<std::string const&>())) return *kind;
    return tl::unexpected(Error{"", formats::expected_but_found("the id of a finding", value)});
}

}  // namespace

Expected<std::string> import_sql(Input const& input, std::string_view options) {
    auto const value = parse_options(options);
    if (!value) return tl::unexpected(value.error());
    ObjectReader reader(*value, {"name", "instance", "database", "now", "variables", "lenient",
                                 "database_for", "aliases", "redact_statuses"});
    auto const name = reader.text("name").value_or("");
    auto const server = reader.text("instance").value_or("");
    auto reading = read_import_options(reader);
    if (auto const aliases = read_aliases(reader); !aliases.empty()) reading = with_aliases(reading, aliases);
    bool const redacts = reader.flag("redact_statuses", false);
    if (reader.fault()) return tl::unexpected(*reader.fault());

    auto named = input;
    for (auto& file : named) {
        if (file.name.empty()) file.name = name;
        if (file.server.empty()) file.server = server;
    }
    return import_input(named, reading).map([&](formats::Import import) {
        for (auto& one : import.messages)
            if (auto& status = one.transmission_status; status && redacts) status = redacted_status(*status);
        return formats::to_line(formats::write_import(import));
    });
}

Expected<std::string> emit_sql(Input const& input, std::string_view options) {
    auto const value = parse_options(options);
    if (!value) return tl::unexpected(value.error());
    ObjectReader reader(*value, {"now", "database", "variables", "lenient", "database_for", "keep_hosts"});
    auto const reading = read_import_options(reader);
    formats::RouteHosts const hosts{.keeps_others = reader.flag("keep_hosts", false)};
    if (reader.fault()) return tl::unexpected(*reader.fault());

    return import_input(input, reading).map([&](formats::Import const& import) {
        auto const script = formats::write_tsql(import.instances, reading.now, hosts);
        return formats::to_line(OrderedJson{{"text", script.text}, {"left_out", script.left_out}});
    });
}

Expected<std::string> lint(Input const& input, std::string_view options) {
    auto const value = parse_options(options);
    if (!value) return tl::unexpected(value.error());
    ObjectReader reader(
        *value, {"now", "soon", "ignore", "aliases", "database", "variables", "lenient", "database_for"});
    auto const reading = read_diagnosis_options(reader);
    auto const aliases = read_aliases(reader);
    diagnosis::LintOptions checks;
    if (auto const days = reader.made("soon", reader.find("soon"), read_days)) checks.soon = *days * 86400;
    checks.ignored = reader.list("ignore", reader.find("ignore"), read_kind);
    if (reader.fault()) return tl::unexpected(*reader.fault());

    auto const import = import_input(input, with_aliases(reading, aliases));
    if (!import) return tl::unexpected(import.error());
    return estate_of(*import, aliases, reading.now).map([&](diagnosis::Estate const& estate) {
        return formats::to_line(write_findings(diagnosis::lint(estate, checks),
                                               excusing_standbys(estate, import->reported), estate.now()));
    });
}

}  // namespace ssbroute::api
