#include "conformance/sql_server/safeguards.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <vector>

#include "formats/sql/change.hpp"
#include "formats/sql/statements.hpp"
#include "formats/sql/tsql_text.hpp"

namespace ssbroute::conformance::sql_server {
namespace {

constexpr std::string_view lock_arguments = "@Resource = 'ssbroute_case_run', @LockOwner = 'Session'";

Route local_route(std::string const& name) { return {name, {}, {}, {}, Address("LOCAL"), {}}; }

std::string string_list(std::set<std::string> const& texts) {
    std::vector<std::string> quoted;
    quoted.reserve(texts.size());
    for (auto const& text : texts) quoted.push_back(tsql_string(text));
    return fmt::format("({})", fmt::join(quoted, ", "));
}

std::string has_row(std::string_view view, std::string_view condition) {
    return fmt::format("EXISTS (SELECT * FROM {} WHERE {})", view, condition);
}

std::string has_named(std::string_view view, std::string_view name) {
    return has_row(view, "name = " + tsql_string(name));
}

std::string has_certificate() { return has_named("sys.certificates", certificate_name); }
std::string has_key_marker() { return has_named("sys.database_principals", master_key_marker); }

std::string has_any_database(Footprint const& footprint) {
    return has_row("sys.databases", "name IN " + string_list(footprint.databases));
}

// A server can lack the view of event sessions, and only dynamic SQL can name a missing view.
void if_event_session_exists(sql::Script& script, std::string_view statement) {
    constexpr std::string_view view = "sys.server_event_sessions";
    script.add_if(fmt::format("OBJECT_ID('{}') IS NOT NULL", view),
                  fmt::format("EXEC ({});", tsql_string(fmt::format(
                                                "IF {} {}", has_named(view, event_session), statement))));
}

std::string refusal(std::string_view reason) {
    return raise_error(fmt::format("Nothing was changed. {}", reason));
}

void refuse_if(sql::Script& script, std::string_view condition, std::string_view reason) {
    script.add_if(condition, refusal(reason));
}

// A LOCAL route can deliver to any database of the instance.
void refuse_existing_services(sql::Script& script, Footprint const& footprint) {
    auto names = footprint.unprefixed_services;
    names.insert(dynamic_routing_service);
    auto const conflict =
        has_row("sys.services", fmt::format("LEFT(name, {}) = {} OR name IN {}", reserved_prefix.size(),
                                            tsql_string(reserved_prefix), string_list(names)));
    script.add("DECLARE @database int = 0, @execute nvarchar(300), @conflict sysname;");
    script.add("WHILE @database IS NOT NULL");
    script.add("BEGIN");
    script.add(
        "    SET @database = (SELECT MIN(database_id) FROM sys.databases WHERE database_id > @database AND "
        "state = 0 "
        "AND (is_broker_enabled = 1 OR name = 'model'));");
    script.add("    SET @execute = QUOTENAME(DB_NAME(@database)) + N'.sys.sp_executesql';");
    script.add(
        fmt::format("    IF @database IS NOT NULL EXEC @execute N'IF {} SET @conflict = DB_NAME();', "
                    "N'@conflict sysname OUTPUT', @conflict OUTPUT;",
                    doubled(conflict, '\'')));
    script.add("END;");
    script.add_if(
        "@conflict IS NOT NULL",
        "RAISERROR ('Nothing was changed. Database %s has a dynamic routing service or a service name that "
        "the cases use. Use another instance.', 16, 1, @conflict);");
}

void refuse_instance_in_use(sql::Script& script) {
    std::string const remedy = "Use an empty instance, or run cases.sql (ssbroute cases --format tsql).";
    refuse_if(script,
              has_row("sys.databases",
                      "name <> 'master' AND name <> 'model' AND name <> 'msdb' AND name <> 'tempdb'"),
              "The instance has user databases. " + remedy);
    refuse_if(script, "EXISTS (SELECT * FROM sys.service_broker_endpoints)",
              "The instance has a Service Broker endpoint. " + remedy);
    refuse_if(script,
              fmt::format("{} OR NOT {}", has_row("msdb.sys.routes", "name <> 'AutoCreatedLocal'"),
                          has_row("msdb.sys.routes",
                                  "address = 'LOCAL' AND remote_service_name IS NULL AND lifetime IS NULL")),
              "The routes in msdb are not the default. " + remedy);
}

void restore_instance(sql::Script& script, Footprint const& footprint) {
    script.add("IF " + has_named("sys.endpoints", endpoint_name));
    script.add("BEGIN");
    script.use("msdb");
    sql::CreateRoute const restore{"msdb", local_route("AutoCreatedLocal")};
    script.add_if(sql::guard(restore), sql::statement(restore, schedule::at(0)));
    for (auto const& name : footprint.msdb_routes) write_drop_route(script, "msdb", name);
    script.use("master");
    script.add(fmt::format("DROP ENDPOINT {};", endpoint_name));
    script.add("END;");
    script.add_if(has_certificate(), fmt::format("DROP CERTIFICATE {};", certificate_name));
    script.add_if(fmt::format("{} AND {}", has_key_marker(), has_master_key), "DROP MASTER KEY;");
    script.add_if(has_key_marker(), fmt::format("DROP ROLE {};", master_key_marker));
}

// Dynamic SQL, because a batch that names a missing database does not compile.
void drop_marked_database(sql::Script& script, std::string const& name) {
    auto const drop = fmt::format(
        "IF {} BEGIN {} DROP DATABASE {}; END;", has_named(tsql_name(name) + ".sys.services", marker_service),
        sql::set_database_option(name, "SINGLE_USER WITH ROLLBACK IMMEDIATE"), tsql_name(name));
    script.add_if(has_named("sys.databases", name), fmt::format("EXEC ({});", tsql_string(drop)));
}

// Ends a TRY block and its batch. After an error nothing else executes, even in a client that continues.
void write_catch_and_stop(sql::Script& script) {
    script.add("END TRY");
    script.add("BEGIN CATCH");
    script.add("    DECLARE @reason nvarchar(2048) = ERROR_MESSAGE();");
    script.add("    RAISERROR ('%s', 16, 1, @reason);");
    script.add("    SET NOEXEC ON;");
    script.add("END CATCH;");
    script.end_batch();
}

}  // namespace

void Footprint::add(StagedCase const& staged) {
    auto const add_service = [this](ServiceName const& service) {
        if (!service.text().starts_with(reserved_prefix)) unprefixed_services.insert(service.text());
    };
    add_service(staged.message.to_service_name);
    for (auto const& database : staged.databases) {
        databases.insert(database.name);
        for (auto const& service : database.services) add_service(service);
    }
    if (!staged.instance_changes) return;
    changes_instance = true;
    for (auto const& route : staged.instance_changes->msdb_routes) msdb_routes.insert(route.name);
}

std::string raise_error(std::string_view message) {
    return fmt::format("RAISERROR ({}, 16, 1);", tsql_string(message));
}

void write_drop_route(sql::Script& script, std::string const& database, std::string const& name) {
    sql::DropRoute const drop{database, local_route(name)};
    script.add_if(fmt::format("DB_NAME() = {} AND {}", tsql_string(database), sql::guard(drop)),
                  sql::statement(drop, schedule::at(0)));
}

void write_session_start(sql::Script& script) {
    // An earlier run may have stopped in this connection.
    script.add("SET NOEXEC OFF;");
    script.end_batch();
    script.require_sqlcmd_mode();
    script.use("master");
    script.add("SET NOCOUNT ON;");
    script.add("SET IMPLICIT_TRANSACTIONS OFF;");
    script.add("SET QUOTED_IDENTIFIER ON;");
    script.add("SET ANSI_NULLS, ANSI_PADDING, ANSI_WARNINGS, ARITHABORT, CONCAT_NULL_YIELDS_NULL ON;");
    script.add("SET LOCK_TIMEOUT 60000;");
    script.add("SET LANGUAGE us_english;");
    script.end_batch();
    script.add("BEGIN TRY");
    refuse_if(script, "COALESCE(IS_SRVROLEMEMBER('sysadmin'), 0) = 0",
              "Connect as a member of the sysadmin role.");
    refuse_if(script,
              "13 > COALESCE(CAST(SERVERPROPERTY('ProductMajorVersion') AS int), 0) OR "
              "CAST(SERVERPROPERTY('EngineEdition') AS int) > 4",
              "The script requires SQL Server 2016 or later and does not support Azure SQL.");
    refuse_if(script, "@@TRANCOUNT > 0", "This connection has an open transaction.");
    script.add("DECLARE @lock int;");
    script.add(fmt::format("EXEC @lock = sys.sp_getapplock {}, @LockMode = 'Exclusive', @LockTimeout = 0;",
                           lock_arguments));
    refuse_if(script, "0 > @lock", "Another connection is running the cases. Wait for it, or close it.");
    write_catch_and_stop(script);
}

void write_session_end(sql::Script& script) {
    script.add(fmt::format("EXEC sys.sp_releaseapplock {};", lock_arguments));
    script.end_batch();
}

void write_preflight(sql::Script& script, Footprint const& footprint) {
    script.add("BEGIN TRY");
    auto const leftover = fmt::format(
        "An object named {}* already exists. After an interrupted run, run cleanup.sql "
        "(ssbroute cases --format tsql --cleanup).",
        reserved_prefix);
    refuse_if(script,
              fmt::format("{} OR {}", has_any_database(footprint), has_named("sys.endpoints", endpoint_name)),
              leftover);
    if (footprint.changes_instance)
        refuse_if(script, has_certificate() + " OR " + has_key_marker(), leftover);
    if_event_session_exists(script, refusal(leftover));
    refuse_if(script, has_row("model.sys.routes", "name <> 'AutoCreatedLocal'"),
              "The model database has routes, which the test databases would inherit. Use another instance.");
    if (footprint.changes_instance) refuse_instance_in_use(script);
    refuse_existing_services(script, footprint);
    write_catch_and_stop(script);
}

void write_teardown(sql::Script& script, Footprint const& footprint) {
    script.comment("Teardown");
    script.add("BEGIN TRY");
    script.use("master");
    if (footprint.changes_instance) restore_instance(script, footprint);
    if_event_session_exists(script, fmt::format("DROP EVENT SESSION {} ON SERVER;", event_session));
    for (auto const& name : footprint.databases) drop_marked_database(script, name);
    script.add_if(has_any_database(footprint),
                  raise_error(fmt::format("A database named {}* was kept because it lacks the service {}. "
                                          "Inspect it, then drop or rename it.",
                                          reserved_prefix, marker_service)));
    write_catch_and_stop(script);
}

}  // namespace ssbroute::conformance::sql_server
