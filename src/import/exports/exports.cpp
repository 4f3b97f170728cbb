#include "import/exports/exports.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "import/exports/view_rows.hpp"
#include "json/json_text.hpp"
#include "model/ascii.hpp"
#include "model/utf_8.hpp"

namespace ssbroute::formats {
namespace {

// Without these, no row of the view can be read rightly.
std::vector<Column> required_columns(CatalogueView view, Nulls nulls) {
    switch (view) {
        case CatalogueView::databases: return {};
        case CatalogueView::routes:
            if (nulls == Nulls::left_out) return {Column::name, Column::address};
            return {Column::name, Column::address, Column::remote_service_name, Column::broker_instance};
        case CatalogueView::services: return {Column::name};
        case CatalogueView::service_broker_endpoints: return {Column::is_message_forwarding_enabled};
        case CatalogueView::transmission_queue: return {Column::to_service_name};
    }
    return {};
}

std::string_view why_required(Column column) {
    if (column == Column::remote_service_name) return ", without which each route would match any service";
    if (column == Column::broker_instance)
        return ", the identifier, without which each route would match any database";
    return "";
}

// What a database has of one view.
template <typename Element>
struct Contents {
    std::string database;
    std::vector<Element> elements;
    std::vector<Position> positions;
};

// By database, in the order in which they are met; without regard to case (ASCII), as the server finds them.
template <typename Element>
class ByDatabase {
public:
    Contents<Element>& of(std::string const& database) {
        auto const [known, is_new] = numbers_.emplace(ascii::lower(database), all_.size());
        if (is_new) all_.push_back({database, {}, {}});
        return all_[known->second];
    }

    [[nodiscard]] std::vector<Contents<Element>>& all() { return all_; }

private:
    std::vector<Contents<Element>> all_;
    std::unordered_map<std::string, std::size_t> numbers_;
};

// Collects everything first, because a later table may say which databases there are.
class ExportReader {
public:
    ExportReader(std::string const& file, std::optional<std::string> const& database)
        : file_(file), database_(database) {}

    Export read_into(Tables const& tables, Server& server) {
        for (auto const& fault : tables.faults) report(fault);
        if (tables.warning) report(tables.warning->position, Severity::warning, tables.warning->message);
        for (auto const& table : tables.others) report_other(table);
        for (auto const& table : tables.of_views) read(table);
        apply_to(server);
        std::stable_sort(result_.reported.begin(), result_.reported.end(), [](auto const& a, auto const& b) {
            return std::pair(a.place.line, a.place.column) < std::pair(b.place.line, b.place.column);
        });
        return std::move(result_);
    }

private:
    [[nodiscard]] Place place_in_file(Position position) const {
        return {file_, position.line, position.column};
    }

    void report(Position position, Severity severity, std::string message) {
        result_.reported.push_back({place_in_file(position), severity, std::move(message)});
    }
    void report(Fault const& fault) { report(fault.position, Severity::error, fault.message); }

    void report_other(Table const& table) {
        report(table.position, Severity::note,
               fmt::format("passed over a table of another view; its columns: {}",
                           shortened(fmt::format("{}", fmt::join(table.columns, ", ")))));
    }

    void read(Table const& table) {
        KnownColumns const columns(table.columns);
        auto view = view_named(table.name);
        if (!view && !columns.has(Column::view_name)) view = view_of(columns);
        if (view && !has_required(table, *view, columns)) return;
        report_repeated(table, columns);
        is_missing_database_reported_ = false;
        is_missing_service_reported_ = false;
        if (table.rows.empty() && view) return read_empty(*view, columns);
        for (auto const& row : table.rows)
            if (auto const of_row = columns.has(Column::view_name) ? view_of_row(row, columns) : view)
                read(*of_row, RowValues(*of_row, row, columns));
    }

    bool has_required(Table const& table, CatalogueView view, KnownColumns const& columns) {
        bool const says_only_databases =
            columns.has(Column::database_name) && columns.count() == 1 && !table.rows.empty();
        if (says_only_databases || (table.columns.empty() && table.rows.empty())) return true;
        auto const required = required_columns(view, table.nulls);
        auto const missing = std::find_if(required.begin(), required.end(),
                                          [&](Column column) { return !columns.has(column); });
        if (missing == required.end()) return true;
        report(table.position, Severity::error,
               fmt::format("{}: expected a column {}{}", name(view), name(*missing), why_required(*missing)));
        return false;
    }

    void report_repeated(Table const& table, KnownColumns const& columns) {
        for (std::size_t i = 0; i < column_count; ++i)
            if (auto const column = static_cast<Column>(i); columns.is_repeated(column))
                report(table.position, Severity::warning,
                       fmt::format("column {} is repeated; the first is read", name(column)));
    }

    // A header without rows: the database has none.
    void read_empty(CatalogueView view, KnownColumns const& columns) {
        met(view);
        if (columns.has(Column::database_name) || !database_) return;
        if (view == CatalogueView::routes) routes_.of(*database_);
        if (view == CatalogueView::services) services_.of(*database_);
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

    void met(CatalogueView view) {
        if (std::find(result_.views.begin(), result_.views.end(), view) == result_.views.end())
            result_.views.push_back(view);
    }

    void read(CatalogueView view, RowValues const& row) {
        met(view);
        if (auto const fault = row.fault_of_row()) return report(*fault);
        switch (view) {
            case CatalogueView::databases: return read_database(row);
            case CatalogueView::service_broker_endpoints: return read_endpoint(row);
            case CatalogueView::routes: return read_element(row, routes_, route_row);
            case CatalogueView::services: return read_element(row, services_, service_row);
            case CatalogueView::transmission_queue: return read_message(row);
        }
    }

    template <typename Value>
    void keep(Read<Value> value, std::vector<Value>& values) {
        if (value)
            values.push_back(std::move(*value));
        else
            report(value.error());
    }

    void read_database(RowValues const& row) {
        // A snapshot has the identifier of its source, and no broker that runs.
        if (!row.text(Column::source_database_id)) keep(database_row(row), databases_);
    }

    void read_endpoint(RowValues const& row) {
        auto const state = row.text(Column::state_desc);
        if (state && *state != "STARTED")
            report(
                row.position(Column::state_desc), Severity::warning,
                fmt::format(
                    "the Service Broker endpoint is {}: no message comes from other instances or goes there",
                    shortened(*state)));
        keep(endpoint_row(row), endpoints_);
    }

    // Told once a table where it is unknown.
    std::optional<std::string> database_of(RowValues const& row) {
        if (auto named = row.text(Column::database_name)) return named;
        if (database_) return database_;
        if (!is_missing_database_reported_)
            report(
                row.position(), Severity::error,
                "expected a column database_name, or the database of these rows (--database), found neither");
        is_missing_database_reported_ = true;
        return std::nullopt;
    }

    template <typename Element>
    void read_element(RowValues const& row, ByDatabase<Element>& all,
                      Read<Element> (*make)(RowValues const&)) {
        auto const database = database_of(row);
        if (!database) return;
        auto& contents = all.of(*database);
        if (row.has_only_its_database()) return;
        keep(make(row), contents.elements);
        if (contents.positions.size() < contents.elements.size())
            contents.positions.push_back(row.position(Column::name));
    }

    void read_message(RowValues const& row) {
        auto const database = database_of(row);
        if (!database) return;
        if (!row.text(Column::to_service_name)) {
            if (!is_missing_service_reported_)
                report(row.position(), Severity::warning,
                       "sys.transmission_queue: messages without to_service_name cannot be routed and are "
                       "left out");
            is_missing_service_reported_ = true;
            return;
        }
        auto message = message_row(row);
        if (!message) return report(message.error());
        message->origin_database = *database;
        auto const from = row.text(Column::from_service_name);
        result_.messages.push_back({std::move(*message), row.text(Column::transmission_status),
                                    place_in_file(row.position()),
                                    from ? std::optional(ServiceName(*from)) : std::nullopt});
    }

    // sys.routes holds no name twice, so two exports are mixed here.
    void leave_out_repeated(Contents<Route>& contents) {
        std::unordered_set<std::string> names;
        std::vector<Route> routes;
        for (std::size_t i = 0; i < contents.elements.size(); ++i) {
            auto& route = contents.elements[i];
            if (names.insert(ascii::lower(route.name)).second)
                routes.push_back(std::move(route));
            else
                report(
                    contents.positions[i], Severity::error,
                    fmt::format("sys.routes, name: expected each name once in a database (DEFINE-11), found "
                                "'{}' again in {}",
                                shortened(route.name), contents.database));
        }
        contents.elements = std::move(routes);
    }

    void apply_to(Server& server) {
        for (auto& database : databases_)
            server.set_database(database.name, std::move(database.service_broker_guid), database.broker);
        for (auto const& endpoint : endpoints_) {
            server.set_endpoint(endpoint.port, endpoint.forwarding);
            if (endpoint.machine_name) server.add_host(*endpoint.machine_name);
        }
        for (auto& contents : services_.all()) {
            std::vector<ServiceName> names;
            std::vector<ServiceName> without_contract;
            for (auto& service : contents.elements) {
                if (!service.has_contract) without_contract.push_back(service.name);
                names.push_back(std::move(service.name));
            }
            server.set_services(contents.database, std::move(names), without_contract);
        }
        for (auto& contents : routes_.all()) {
            leave_out_repeated(contents);
            for (auto& complaint : server.set_routes(contents.database, std::move(contents.elements)))
                report(contents.positions.front(), complaint.severity, std::move(complaint.message));
        }
        for (auto& one : result_.messages) {
            server.assume_database(*one.message.origin_database);
            one.message.origin_database = server.spelled(*one.message.origin_database);
        }
    }

    std::string const& file_;
    std::optional<std::string> const& database_;
    Export result_;
    std::vector<DatabaseRow> databases_;
    std::vector<EndpointRow> endpoints_;
    ByDatabase<Route> routes_;
    ByDatabase<ServiceRow> services_;
    // Of the table that is being read.
    bool is_missing_database_reported_ = false;
    bool is_missing_service_reported_ = false;
};

}  // namespace

Export read_export(std::string const& file, Tables const& tables, std::optional<std::string> const& database,
                   Server& server) {
    return ExportReader(file, database).read_into(tables, server);
}

}  // namespace ssbroute::formats
