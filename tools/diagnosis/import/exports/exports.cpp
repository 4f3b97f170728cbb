#include "diagnosis/import/exports/exports.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <map>
#include <span>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "diagnosis/import/exports/ignored_columns.hpp"
#include "diagnosis/import/exports/required_columns.hpp"
#include "diagnosis/import/exports/text_lines.hpp"
#include "diagnosis/import/exports/view_rows.hpp"
#include "model/ascii.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

// `HOST` or `HOST\INSTANCE`; nothing if the row names no more than a machine.
std::optional<std::string> server_name_in(RowValues const& row) {
    if (auto server = row.text(Column::server_name)) return server;
    auto instance = row.text(Column::instance_name);
    auto machine = row.text(Column::machine_name);
    if (!instance || !machine || instance->find('\\') != std::string::npos) return instance;
    if (ascii::equal_without_case(*instance, "MSSQLSERVER")) return machine;
    return *machine + "\\" + *instance;
}

using TableSpan = std::span<Table const>;

bool has_several_servers(TableSpan tables) {
    std::unordered_set<std::string> servers;
    std::unordered_set<std::string> machines;
    for (auto const& table : tables) {
        KnownColumns const columns(table.columns);
        if (!columns.has_any({Column::server_name, Column::machine_name, Column::instance_name})) continue;
        for (auto const& row : table.rows) {
            RowValues const values(CatalogueView::server_properties, row, columns);
            if (auto const server = server_name_in(values)) servers.insert(ascii::lower(*server));
            if (auto const machine = values.text(Column::machine_name))
                machines.insert(ascii::lower(*machine));
        }
    }
    return servers.size() > 1 || machines.size() > 1;
}

// Every release of the collection query writes these members.
bool is_collection_result(TableSpan tables) {
    auto const has = [&](CatalogueView view) {
        return std::any_of(tables.begin(), tables.end(),
                           [&](Table const& table) { return table.name == name(view); });
    };
    return has(CatalogueView::databases) && has(CatalogueView::routes) && has(CatalogueView::services);
}

// Each whole result of the collection query describes a server, even if several were saved in one file.
std::vector<TableSpan> split_into_results(TableSpan tables) {
    std::vector<TableSpan> parts;
    for (std::size_t begin = 0, end = 0; begin < tables.size(); begin = end) {
        while (end < tables.size() && tables[end].result == tables[begin].result) ++end;
        parts.push_back(tables.subspan(begin, end - begin));
    }
    if (std::count_if(parts.begin(), parts.end(), is_collection_result) < 2) return {tables};
    return parts;
}

// `SourceDb`, `Datenbank`, or the header that clients give to a bare DB_NAME().
bool may_name_database(std::string_view header) {
    constexpr std::array parts = {"db", "base", "datenbank", "catalog", "parent", "column", "("};
    auto const lower = ascii::lower(header);
    return lower.empty() || std::any_of(parts.begin(), parts.end(), [&](char const* part) {
               return lower.find(part) != std::string::npos;
           });
}

bool contradicts(EndpointFacts const& a, EndpointFacts const& b) {
    auto const differ = [](auto const& one, auto const& other) {
        return one && other && one->value != other->value;
    };
    return differ(a.name, b.name) || differ(a.port, b.port) || differ(a.state, b.state) ||
           differ(a.forwarding, b.forwarding);
}

class ExportReader {
public:
    ExportReader(std::string const& file, std::optional<std::string> const& database,
                 OptionNames const& option_names)
        : file_(file), database_(database), option_names_(option_names) {}

    Export read(Tables const& tables) {
        lost_message_ = tables.lost_message;
        if (tables.server_error)
            report(tables.server_error->position, Severity::warning,
                   "rows may be missing after " + tables.server_error->message);
        for (auto const& fault : tables.faults) report(fault);
        if (tables.warning) report(tables.warning->position, Severity::warning, tables.warning->message);
        for (auto const& table : tables.others) report_other(table);
        auto const parts = split_into_results(tables.of_views);
        for (auto const part : parts) read_part(part, parts.size() > 1);
        if (result_.servers.empty()) result_.servers.emplace_back();
        for (auto& server : result_.servers) server.may_lack_rows = tables.server_error || tables.warning;
        std::stable_sort(result_.reported.begin(), result_.reported.end(), [](auto const& a, auto const& b) {
            return std::pair(a.place.line, a.place.column) < std::pair(b.place.line, b.place.column);
        });
        return std::move(result_);
    }

private:
    void read_part(TableSpan tables, bool needs_name) {
        has_several_servers_ = has_several_servers(tables);
        servers_ = std::vector<ServerRows>(has_several_servers_ ? 0 : 1);
        indexes_.clear();
        has_queue_ = lacks_lifetimes_ = false;
        unlabeled_names_.clear();
        has_tables_per_database_ = std::count_if(tables.begin(), tables.end(), [](Table const& table) {
                                       return view_of(KnownColumns(table.columns)) == CatalogueView::routes;
                                   }) > 1;
        for (auto const& table : tables) read(table);
        if (servers_.empty()) servers_.emplace_back();
        for (auto& server : servers_) {
            server.has_queue = has_queue_;
            server.lacks_lifetimes = lacks_lifetimes_;
        }
        auto& first = servers_.front();
        if (!has_several_servers_ && is_collection_result(tables)) {
            first.is_whole = true;
            // FOR JSON omits the member of a view without rows.
            read_no_endpoint(tables.front());
        }
        if (first.name().empty() && !tables.empty() && !tables.front().server_label.empty())
            first.server_name = {tables.front().server_label, place_in_file(tables.front().position)};
        if (needs_name && first.name().empty())
            return report(tables.front().position, Severity::error,
                          "the file has results from several servers, and this one does not name its server; "
                          "save one file per server");
        std::move(servers_.begin(), servers_.end(), std::back_inserter(result_.servers));
    }

    [[nodiscard]] Place place_in_file(Position position) const {
        return {file_, position.line, position.column};
    }

    // In an export, an error always means that a row or table is left out.
    void report(Position position, Severity severity, std::string message) {
        result_.reported.push_back({.place = place_in_file(position),
                                    .severity = severity,
                                    .message = std::move(message),
                                    .is_omission = severity == Severity::error});
    }
    void report_omission(Position position, Severity severity, std::string message) {
        result_.reported.push_back(omission(place_in_file(position), severity, std::move(message)));
    }
    void report(Fault const& fault) { report(fault.position, Severity::error, fault.message); }
    void report(Fault const& fault, CatalogueView view) {
        report(fault);
        if (view == CatalogueView::transmission_queue)
            result_.reported.back().kind = RemarkKind::unreadable_message;
    }

    void report_other(Table const& table) {
        auto const missing = missing_column(table.columns);
        report_omission(
            table.position, missing ? Severity::warning : Severity::note,
            fmt::format("skipped {}{}", describe_table(table.columns), missing ? "; " + *missing : ""));
    }

    void read(Table const& table) {
        KnownColumns const columns(table.columns);
        auto view = view_named(table.name);
        if (!view && !columns.has(Column::view_name)) {
            auto const views = views_of(columns);
            if (views.size() > 1)
                return report(
                    table.position, Severity::error,
                    fmt::format(
                        "the table has columns of both {} and {}; export each view with its own query",
                        name(views[0]), name(views[1])));
            view = view_of(columns);
        }
        reported_in_table_.clear();
        readable_views_.clear();
        if (view && !is_readable(table, *view, columns)) return;
        if (table.rows.empty() && view) return read_empty(table, *view, columns);
        std::optional<std::size_t> database_column;
        if (view != CatalogueView::databases && view != CatalogueView::service_broker_endpoints &&
            view != CatalogueView::tcp_endpoints)
            database_column = report_other_databases(table, columns);
        if (auto remark = view ? ignored_columns(table, *view, columns, database_column) : std::nullopt)
            report_omission(table.position, Severity::note, std::move(*remark));
        std::vector<SkippedValue> skipped;
        for (auto const& row : rows_to_read(table, view, columns)) {
            if (auto const of_row = columns.has(Column::view_name) ? view_of_row(row, columns) : view) {
                RowValues const values(*of_row, row, columns, &skipped);
                if (values.has_only_its_database() || is_readable(table, *of_row, columns))
                    read(*of_row, values, table.nulls);
            }
            for (auto const& [column, fault] : std::exchange(skipped, {}))
                if (reported_in_table_.emplace(name(column)).second)
                    report_omission(fault.position, Severity::warning,
                                    fault.message + "; such values are skipped");
        }
    }

    // Without a database column, a repeated name is the only sign that the rows of another database begin:
    // with a table that repeats a name from an earlier one, or at a table's second AutoCreatedLocal.
    std::span<Row const> rows_to_read(Table const& table, std::optional<CatalogueView> view,
                                      KnownColumns const& columns) {
        std::span<Row const> const rows = table.rows;
        if (!database_ || columns.has(Column::database_name) ||
            (view != CatalogueView::routes && view != CatalogueView::services))
            return rows;
        for (std::size_t i = 0; i < rows.size(); ++i) {
            RowValues const values(*view, rows[i], columns);
            auto const object = values.text(Column::name).value_or("");
            auto const [first, is_new] = unlabeled_names_.try_emplace(
                fmt::format("{}\n{}\n{}", name(*view), server_name_in(values).value_or(""),
                            view == CatalogueView::routes ? ascii::lower(object) : object),
                &table);
            bool const is_same_table = first->second == &table;
            if (is_new || object.empty() || (is_same_table && object != "AutoCreatedLocal")) continue;
            auto const repeated =
                fmt::format("{}: '{}' appears twice in {}", name(*view), shortened(object), *database_);
            // Two queries of one database can return different columns for the same services.
            if (view == CatalogueView::services) {
                report(rows[i].position, Severity::warning,
                       repeated + "; if the tables are from different databases, add a database_name column");
                return rows;
            }
            report(rows[i].position, Severity::error,
                   fmt::format(
                       "{}, so {} another database or server; add a database_name or server_name column",
                       repeated, is_same_table ? "the rows from here on are from" : "this table is from"));
            return rows.first(is_same_table ? i : 0);
        }
        return rows;
    }

    // Reports the reason once for each view of the table.
    bool is_readable(Table const& table, CatalogueView view, KnownColumns const& columns) {
        if (auto const known = readable_views_.find(view); known != readable_views_.end())
            return known->second;
        if (view == CatalogueView::event_notifications) {
            met(view);
            report_omission(
                table.position, Severity::note,
                "skipped sys.event_notifications; to check them, add the scripts that create them");
            return readable_views_[view] = false;
        }
        auto const missing = missing_required_column(table, view, columns);
        if (missing) report(table.position, Severity::error, *missing);
        lacks_lifetimes_ |= view == CatalogueView::routes && !missing && !shows_lifetimes(table, columns);
        return readable_views_[view] = !missing;
    }

    // Rows are about to go to the default database, although an unknown column seems to name another one.
    // Returns that column.
    std::optional<std::size_t> report_other_databases(Table const& table, KnownColumns const& columns) {
        if (!database_ || columns.has(Column::database_name)) return std::nullopt;
        std::vector<bool> is_suspect(columns.size());
        for (std::size_t i = 0; i < columns.size(); ++i)
            is_suspect[i] = !columns.at(i) && may_name_database(table.columns[i]);
        for (auto const& row : table.rows)
            for (auto const& cell : row.cells) {
                if (!is_suspect[cell.column] || cell.text.empty() || is_digit(cell.text.front())) continue;
                if (ascii::equal_without_case(cell.text, *database_) || cell.text == "[" + *database_ + "]")
                    continue;
                report_omission(
                    cell.position, Severity::warning,
                    fmt::format("all rows are read into '{}', but column '{}' has '{}'; if that is a "
                                "database, rename the column to database_name",
                                *database_, shortened(table.columns[cell.column]), shortened(cell.text)));
                return cell.column;
            }
        return std::nullopt;
    }

    // A header without rows: the database, or the server, has none.
    void read_empty(Table const& table, CatalogueView view, KnownColumns const& columns) {
        met(view);
        if (has_several_servers_) return;
        if (view == CatalogueView::service_broker_endpoints) return read_no_endpoint(table);
        if (columns.has(Column::database_name) || !database_) return;
        if (view == CatalogueView::routes) rows_in(*database_, servers_.front().routes, table.position);
        if (view == CatalogueView::services) rows_in(*database_, servers_.front().services, table.position);
    }

    void read_no_endpoint(Table const& table) {
        auto& exists = servers_.front().endpoint.exists;
        if (!exists) exists = {false, place_in_file(table.position)};
    }

    std::optional<CatalogueView> view_of_row(Row const& row, KnownColumns const& columns) {
        auto const cell = std::find_if(row.cells.begin(), row.cells.end(), [&](Cell const& one) {
            return columns.at(one.column) == Column::view_name;
        });
        auto const written = cell == row.cells.end() ? "" : cell->text;
        if (auto const view = view_named(written)) return view;
        report(cell == row.cells.end() ? row.position : cell->position, Severity::error,
               fmt::format("expected the name of a catalog view like sys.routes, found '{}'",
                           shortened(written)));
        return std::nullopt;
    }

    [[nodiscard]] bool has_met(CatalogueView view) const {
        return std::find(result_.views.begin(), result_.views.end(), view) != result_.views.end();
    }

    void met(CatalogueView view) {
        has_queue_ |= view == CatalogueView::transmission_queue;
        if (!has_met(view)) result_.views.push_back(view);
    }

    void read(CatalogueView view, RowValues const& row, Nulls nulls) {
        met(view);
        if (auto const fault = row.fault_of_row(nulls, lost_message_)) return report(*fault, view);
        auto* server = server_of(row);
        if (server == nullptr) return;
        switch (view) {
            case CatalogueView::databases: return read_database(row, *server);
            case CatalogueView::service_broker_endpoints: return read_endpoint(row, *server);
            case CatalogueView::tcp_endpoints: return read_tcp_endpoint(row, *server);
            case CatalogueView::routes: return read_element(row, server->routes, route_row);
            case CatalogueView::services: return read_element(row, server->services, service_row);
            case CatalogueView::transmission_queue: return read_message(row, *server);
            case CatalogueView::service_contract_usages:
                return read_element(row, server->contracts, contract_row);
            case CatalogueView::remote_service_bindings:
                return read_element(row, server->bindings, binding_row);
            case CatalogueView::availability_group_listeners: return read_listener(row, *server);
            case CatalogueView::event_notifications: return;
            case CatalogueView::server_properties:
                server->has_properties = true;
                if (auto properties = parsed(row, properties_row))
                    server->properties = std::move(*properties);
        }
    }

    template <typename Value>
    using RowParser = Read<Value> (*)(RowValues const&, Place const&);

    template <typename Value>
    std::optional<Value> parsed(RowValues const& row, RowParser<Value> parse) {
        auto value = parse(row, place_in_file(row.position()));
        if (value) return std::move(*value);
        report(value.error(), row.view());
        return std::nullopt;
    }

    void report_once(RowValues const& row, Severity severity, std::string const& message) {
        if (reported_in_table_.insert(message).second) report_omission(row.position(), severity, message);
    }

    ServerRows* server_of(RowValues const& row) {
        auto const server_name = server_name_in(row);
        auto const machine_name = row.text(Column::machine_name);
        std::size_t index = 0;
        if (has_several_servers_) {
            if (!server_name && !machine_name) {
                report_once(row, Severity::error,
                            "the file has rows from several servers, and this row names none; add a "
                            "server_name column, or save one file per server");
                return nullptr;
            }
            index =
                indexes_.emplace(ascii::lower(server_name ? *server_name : *machine_name), indexes_.size())
                    .first->second;
            servers_.resize(indexes_.size());
        }
        auto& server = servers_[index];
        if (server_name && !server.server_name)
            server.server_name = {*server_name, place_in_file(row.position())};
        if (machine_name) server.machine_name = machine_name;
        return &server;
    }

    std::optional<std::string> database_of(RowValues const& row) {
        if (auto named = row.text(Column::database_name)) return named;
        if (!database_)
            report_once(
                row, Severity::error,
                has_tables_per_database_
                    ? "missing column database_name in a file with one table per database; add it, or "
                      "export the server with the collection query (ssbroute import --queries)"
                    : "missing column database_name; add it, or name the database with " +
                          option_names_.database);
        return database_;
    }

    void read_database(RowValues const& row, ServerRows& server) {
        // A snapshot has the identifier of its source, and no broker that runs.
        if (row.text(Column::source_database_id)) return;
        if (auto database = parsed(row, database_row)) server.databases.push_back(std::move(*database));
    }

    void read_endpoint(RowValues const& row, ServerRows& server) {
        auto const state = row.text(Column::state_desc);
        if (state && !ascii::equal_without_case(*state, "STARTED"))
            report(
                row.position(), Severity::warning,
                fmt::format(
                    "the Service Broker endpoint is {}, so this server cannot exchange messages with others",
                    shortened(*state)));
        auto endpoint = parsed(row, endpoint_row);
        if (!endpoint) return;
        if (auto const& earlier = server.endpoint;
            is_known_to_be(earlier.exists, true) && contradicts(earlier, *endpoint))
            report_omission(row.position(), Severity::warning,
                            "sys.service_broker_endpoints: this row replaces an earlier one; rows from "
                            "several servers need a server_name column");
        server.endpoint = std::move(*endpoint);
    }

    void read_tcp_endpoint(RowValues const& row, ServerRows& server) {
        auto const type = row.text(Column::type_desc);
        if (type && !ascii::equal_without_case(*type, "SERVICE_BROKER")) return;
        // Endpoints of other types can have port 0, so an invalid port matters only in the broker's row.
        if (!type && !row.port(Column::port)) return;
        if (auto endpoint = parsed(row, endpoint_row))
            server.tcp_endpoints.push_back({std::move(*endpoint), type.has_value()});
    }

    static void read_listener(RowValues const& row, ServerRows& server) {
        for (auto const column : {Column::dns_name, Column::ip_address})
            if (auto host = row.text(column))
                server.listeners.push_back(
                    {std::move(*host), ascii::lower(row.text(Column::group_id).value_or(""))});
    }

    template <typename Element>
    std::vector<Element>& rows_in(std::string const& database, ByDatabase<Element>& all, Position position) {
        auto* rows = all.find(database);
        if (rows == nullptr) rows = all.add(database, {database, place_in_file(position)});
        return rows->elements;
    }

    template <typename Element>
    void read_element(RowValues const& row, ByDatabase<Element>& all, RowParser<Element> parse) {
        auto const database = database_of(row);
        if (!database) return;
        auto& elements = rows_in(*database, all, row.position());
        if (row.has_only_its_database()) return;
        if (auto element = parsed(row, parse)) elements.push_back(std::move(*element));
    }

    void read_message(RowValues const& row, ServerRows& server) {
        auto database = database_of(row);
        if (!database) return;
        if (!row.text(Column::to_service_name))
            return report_once(
                row, Severity::warning,
                "sys.transmission_queue: messages without to_service_name cannot be routed and are skipped");
        auto waiting = parsed(row, message_row);
        if (!waiting) return;
        waiting->message.origin_database = std::move(database);
        server.messages.push_back(std::move(*waiting));
    }

    std::string const& file_;
    std::optional<std::string> const& database_;
    OptionNames const& option_names_;
    std::string_view lost_message_;
    Export result_;
    // The rest describes the part that is being read.
    std::vector<ServerRows> servers_;
    bool has_several_servers_ = false;
    bool has_queue_ = false;
    bool lacks_lifetimes_ = false;
    bool has_tables_per_database_ = false;
    std::unordered_map<std::string, std::size_t> indexes_;  // of servers, by lower-case name
    std::unordered_set<std::string> reported_in_table_;
    std::map<CatalogueView, bool> readable_views_;  // of the current table
    // The first table that has each route or service without naming its database.
    std::unordered_map<std::string, Table const*> unlabeled_names_;
};

}  // namespace

Export read_export(std::string const& file, Tables const& tables, std::optional<std::string> const& database,
                   OptionNames const& option_names) {
    return ExportReader(file, database, option_names).read(tables);
}

std::optional<Error> unreadable_row(std::vector<Reported> const& reported, Strictness strictness,
                                    OptionNames const& option_names) {
    auto const error = std::find_if(reported.begin(), reported.end(),
                                    [](Reported const& one) { return one.severity == Severity::error; });
    if (error == reported.end() || strictness == Strictness::lenient) return std::nullopt;
    auto message =
        fmt::format("line {}, column {}: {}", error->place.line, error->place.column, error->message);
    // Skipping a row of any other view changes the answers, for example to a false "no route".
    if (std::all_of(error, reported.end(), [](Reported const& one) {
            return one.severity != Severity::error || one.kind == RemarkKind::unreadable_message;
        }))
        message += fmt::format(" ({} skips such rows)", option_names.lenient);
    return Error{"", std::move(message)};
}

}  // namespace ssbroute::formats
