#include "conformance/sql_server/case_batches.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <fmt/format.h>
#include <initializer_list>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "conformance/sql_server/results.hpp"
#include "conformance/sql_server/safeguards.hpp"
#include "formats/sql/change.hpp"
#include "formats/sql/statements.hpp"
#include "formats/sql/tsql_text.hpp"

namespace ssbroute::conformance::sql_server {
namespace {

using generation::DatabaseParts;

constexpr std::string_view case_queue = "dbo.ssbroute_case_queue";
constexpr std::string_view dynamic_routing_contract =
    "http://schemas.microsoft.com/SQL/ServiceBroker/BrokerConfigurationNotice";
// Time for the broker to classify the message and for the events to reach the ring buffer.
constexpr std::int64_t settling_seconds = 5;
// A server tries to connect every 10 seconds, and waits 60 more after a failed attempt (Service Broker
// Periodic Tasks).
constexpr int one_connection_attempt_seconds = 15;
constexpr int two_connection_attempts_seconds = 90;

constexpr std::string_view error_text = "CONCAT(ERROR_NUMBER(), ': ', ERROR_MESSAGE())";

// The password is random and never needed again, because the service master key opens the key.
constexpr std::string_view declare_create_key =
    "DECLARE @create_key nvarchar(200) = CONCAT('CREATE MASTER KEY ENCRYPTION BY PASSWORD = ''Aa1-', "
    "NEWID(), ''';');";

// CATCH handles a compilation error only if it occurs in dynamic SQL.
std::string dynamic_sql(std::string_view statement) {
    return fmt::format("EXEC ({});", tsql_string(statement));
}

// Delivery across databases needs a TRUSTWORTHY sender and owners that the server can impersonate.
void create_database(sql::Script& script, DatabaseParts const& database) {
    auto const name = tsql_name(database.name);
    script.add(fmt::format("CREATE DATABASE {};", name));
    script.add(dynamic_sql(fmt::format("USE {0}; CREATE QUEUE {1}; CREATE SERVICE {2} ON QUEUE {1};", name,
                                       case_queue, marker_service)));
    script.add(
        fmt::format("EXEC ({} + @sa);", tsql_string("ALTER AUTHORIZATION ON DATABASE::" + name + " TO ")));
    auto const* broker = database.broker == Broker::enabled ? "ENABLE_BROKER WITH ROLLBACK IMMEDIATE"
                                                            : "DISABLE_BROKER WITH ROLLBACK IMMEDIATE";
    for (auto const* option : {"AUTO_CLOSE OFF", "TRUSTWORTHY ON", broker})
        script.add(sql::set_database_option(database.name, option));
}

std::string print_case(formats::GoldenCase const& golden, std::string_view arguments) {
    return fmt::format("EXEC #ssbroute_print_case {}, '{}', {};", tsql_string(golden.id),
                       scenario_fingerprint(golden), arguments);
}

// A case without a delivery waits until the deadline, so the long one is used only if a reading permits one.
int delivery_deadline(formats::GoldenCase const& golden) {
    auto const delivers = [](Outcome const& one) { return std::holds_alternative<Deliver>(one); };
    bool const may_deliver = std::any_of(golden.permitted.begin(), golden.permitted.end(), delivers) ||
                             std::any_of(golden.contested.begin(), golden.contested.end(),
                                         [&](auto const& other) { return delivers(other.outcome); });
    return may_deliver ? two_connection_attempts_seconds : one_connection_attempt_seconds;
}

// Writes the statements that run after the case's databases have been created.
class CaseWriter {
public:
    explicit CaseWriter(StagedCase const& staged) : staged_(staged) {}

    std::vector<std::string> lines(formats::GoldenCase const& golden) {
        script_.add("DECLARE @dialog uniqueidentifier, @conversation uniqueidentifier;");
        script_.add("DECLARE @databases nvarchar(max), @events nvarchar(max), @events_error nvarchar(max);");
        check_encoding(golden);
        set_up();
        begin_dialog();
        send_and_read(golden);
        script_.add(print_case(golden, "@conversation, @databases, @events, @events_error"));
        std::vector<std::string> result;
        std::istringstream text(script_.text());
        for (std::string line; std::getline(text, line);)
            if (!line.starts_with(sql::signature)) result.push_back(line);
        return result;
    }

private:
    // Deliveries and delays can be judged without events, so the case goes on if these statements fail.
    void try_events(std::initializer_list<std::string> statements) {
        script_.add("BEGIN TRY");
        for (auto const& statement : statements) script_.add("    " + statement);
        script_.add("END TRY");
        script_.add("BEGIN CATCH");
        script_.add(fmt::format("    SET @events_error = COALESCE(@events_error, {});", error_text));
        script_.add("END CATCH;");
    }

    void check_encoding(formats::GoldenCase const& golden) {
        auto const scenario = formats::to_line(golden.scenario_json);
        if (std::any_of(scenario.begin(), scenario.end(), [](unsigned char c) { return c >= 0x80; }))
            script_.add_if("UNICODE(N'é') <> 233", raise_error("The script was not read as UTF-8."));
    }

    // Routes come last, because their lifetimes start at once.
    void set_up() {
        script_.use("master");
        start_event_session();
        script_.add(declare_create_key);
        if (staged_.instance_changes) create_endpoint(*staged_.instance_changes);
        declare_identifiers();
        for (auto const& database : staged_.databases) create_services(database);
        // SQL Server 2025 is reported to hold a remote message without this key, even with ENCRYPTION = OFF.
        script_.use(*staged_.message.origin_database);
        script_.add_if(fmt::format("NOT {}", has_master_key), "EXEC (@create_key);");
        for (auto const& database : staged_.databases) replace_routes(database.name, database.routes);
        if (staged_.instance_changes) replace_routes("msdb", staged_.instance_changes->msdb_routes);
    }

    void start_event_session() {
        auto const create = fmt::format(
            "CREATE EVENT SESSION {} ON SERVER ADD EVENT sqlserver.broker_message_classify, "
            "ADD EVENT sqlserver.broker_message_undeliverable{} "
            "ADD TARGET package0.ring_buffer WITH (MAX_DISPATCH_LATENCY = 1 SECONDS);",
            event_session,
            staged_.instance_changes ? ", ADD EVENT sqlserver.broker_forwarded_message_sent, "
                                       "ADD EVENT sqlserver.broker_forwarded_message_dropped"
                                     : "");
        auto const start = fmt::format("ALTER EVENT SESSION {} ON SERVER STATE = START;", event_session);
        try_events({dynamic_sql(create), dynamic_sql(start)});
    }

    // Endpoints on Linux have no Windows authentication. The instance connects only to itself, so one
    // certificate serves both ends.
    void create_endpoint(InstanceChanges const& changes) {
        script_.add_if(fmt::format("NOT {}", has_master_key),
                       fmt::format("BEGIN CREATE ROLE {}; EXEC (@create_key); END;", master_key_marker));
        script_.add(
            fmt::format("CREATE CERTIFICATE {} WITH SUBJECT = 'ssbroute', START_DATE = '20200101', "
                        "EXPIRY_DATE = '20991231';",
                        certificate_name));
        script_.add(fmt::format(
            "CREATE ENDPOINT {} STATE = STARTED AS TCP (LISTENER_PORT = {}, LISTENER_IP = (127.0.0.1)) "
            "FOR SERVICE_BROKER (AUTHENTICATION = CERTIFICATE {});",
            endpoint_name, changes.port, certificate_name));
        script_.add(sql::set_forwarding(std::string(endpoint_name), changes.forwarding));
    }

    // The T-SQL variable that holds the server-assigned identifier, if this is a staged database's
    // placeholder.
    [[nodiscard]] std::optional<std::string> variable_for(
        std::optional<BrokerIdentifier> const& identifier) const {
        for (std::size_t i = 0; identifier && i < staged_.databases.size(); ++i)
            if (staged_.databases[i].service_broker_guid == identifier)
                return fmt::format("@broker{}", i + 1);
        return std::nullopt;
    }

    void declare_identifiers() {
        for (auto const& database : staged_.databases)
            if (auto const variable = variable_for(database.service_broker_guid))
                script_.add(
                    fmt::format("DECLARE {} nvarchar(128) = (SELECT service_broker_guid FROM sys.databases "
                                "WHERE name = {});",
                                *variable, tsql_string(database.name)));
    }

    void create_services(DatabaseParts const& database) {
        if (database.services.empty()) return;
        script_.use(database.name);
        for (auto const& service : database.services) {
            auto const name = tsql_name(service.text());
            auto const extra =
                service.text() == dynamic_routing_service ? ", " + tsql_name(dynamic_routing_contract) : "";
            script_.add(fmt::format("CREATE SERVICE {} ON QUEUE {} ([DEFAULT]{});", name, case_queue, extra));
            // Without dialog security, a message from the network is sent as public.
            if (staged_.instance_changes)
                script_.add(fmt::format("GRANT SEND ON SERVICE::{} TO public;", name));
        }
    }

    void replace_routes(std::string const& database, std::vector<Route> const& routes) {
        script_.use(database);
        write_drop_route(script_, database, "AutoCreatedLocal");
        for (auto const& route : routes) {
            create_route(database, route);
            if (route.lifetime == schedule::at(schedule::early_expiry)) has_early_expiry_ = true;
        }
    }

    // BROKER_INSTANCE accepts only a literal, so the server's identifier is spliced into the statement.
    void create_route(std::string const& database, Route const& route) {
        auto const statement = sql::statement(sql::CreateRoute{database, route}, schedule::at(0));
        auto const variable = variable_for(route.broker_instance);
        if (!variable) return script_.add(statement);
        auto const& placeholder = route.broker_instance->text();
        auto const start = statement.rfind(placeholder);
        script_.add(fmt::format("EXEC ({} + {} + {});", tsql_string(statement.substr(0, start)), *variable,
                                tsql_string(statement.substr(start + placeholder.size()))));
    }

    void wait(std::int64_t seconds) { script_.add(fmt::format("WAITFOR DELAY '00:00:{:02}';", seconds)); }

    void begin_dialog() {
        auto const& message = staged_.message;
        auto target = tsql_string(message.to_service_name.text());
        script_.use(*message.origin_database);
        script_.add(fmt::format("CREATE SERVICE {} ON QUEUE {};", sender_service, case_queue));
        if (auto const& identifier = message.to_broker_instance) {
            // In a variable, a malformed identifier cannot keep the batch from compiling.
            script_.add(fmt::format("DECLARE @to_broker nvarchar(128) = {};",
                                    variable_for(identifier).value_or(tsql_string(identifier->text()))));
            target += ", @to_broker";
        }
        if (has_early_expiry_) wait(schedule::begin_dialog);
        script_.add(fmt::format(
            "BEGIN DIALOG CONVERSATION @dialog FROM SERVICE {} TO SERVICE {} WITH ENCRYPTION = OFF;",
            sender_service, target));
        script_.add(
            "SET @conversation = (SELECT conversation_id FROM sys.conversation_endpoints WHERE "
            "conversation_handle = @dialog);");
    }

    // A delivery creates the target's conversation endpoint, or returns an error to the initiator's.
    void poll_for_delivery(int seconds) {
        script_.add(
            fmt::format("DECLARE @deadline datetime2 = DATEADD(SECOND, {}, SYSUTCDATETIME());", seconds));
        script_.add("WHILE @deadline > SYSUTCDATETIME()");
        for (auto const& database : staged_.databases)
            script_.add(
                fmt::format("    AND NOT EXISTS (SELECT * FROM {}.sys.conversation_endpoints WHERE "
                            "conversation_id = @conversation AND (is_initiator = 0 OR state = 'ER'))",
                            tsql_name(database.name)));
        script_.add("    WAITFOR DELAY '00:00:01';");
    }

    void send_and_read(formats::GoldenCase const& golden) {
        script_.add("SEND ON CONVERSATION @dialog;");
        script_.use("master");
        if (staged_.instance_changes) poll_for_delivery(delivery_deadline(golden));
        wait(settling_seconds);
        for (auto const& database : staged_.databases)
            script_.add(fmt::format("EXEC #ssbroute_read_database {}, @databases OUTPUT;",
                                    tsql_string(database.name)));
        try_events({"EXEC #ssbroute_read_events @conversation, @events OUTPUT;"});
    }

    sql::Script script_{"case"};
    StagedCase const& staged_;
    bool has_early_expiry_ = false;
};

}  // namespace

// A batch that names a missing database does not compile, and that would end the run. As dynamic SQL, the
// statements are compiled only after the databases exist, and any error is recorded for this case alone.
void write_case(sql::Script& script, formats::GoldenCase const& golden, StagedCase const& staged) {
    script.add("BEGIN TRY");
    script.add("DECLARE @sa nvarchar(258) = QUOTENAME(SUSER_SNAME(0x01));");
    for (auto const& database : staged.databases) create_database(script, database);
    script.add("EXEC (N'");
    for (auto const& line : CaseWriter(staged).lines(golden)) script.add("    " + doubled(line, '\''));
    script.add("');");
    script.add("END TRY");
    script.add("BEGIN CATCH");
    script.add(fmt::format("    DECLARE @error nvarchar(max) = {};", error_text));
    script.add("    " + print_case(golden, "@error = @error"));
    script.add("END CATCH;");
    script.end_batch();
}

}  // namespace ssbroute::conformance::sql_server
