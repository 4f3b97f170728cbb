#include "cli/case_script.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <utility>

#include "conformance/reports/outcome_text.hpp"
#include "generation/scenario_parts.hpp"
#include "import/catalog/lifetime.hpp"
#include "import/catalog/servers.hpp"
#include "import/emit_tsql.hpp"
#include "model/ascii.hpp"
#include "model/outcome_words.hpp"
#include "model/tsql_text.hpp"

namespace ssbroute::cli {
namespace {

using formats::GoldenCase;
using generation::DatabaseParts;
using generation::ScenarioParts;

constexpr auto sending_service = "ssbroute/sender";

class Writer {
public:
    explicit Writer(GoldenCase const& golden)
        : golden_(golden), parts_(ScenarioParts::of(golden.scenario)), message_(parts_.message) {}

    CaseScript write() {
        auto const routes = take_routes_with_identifiers();
        forget_identifiers();
        leave_out_names_in_another_case();
        auto const now = parts_.now.value_or(UtcTime::parse("2026-01-01T00:00:00Z").value());
        auto const set_up =
            formats::write_tsql({{std::string(formats::local_server), parts_.built().instance()}}, now);
        script_.left_out.insert(script_.left_out.end(), set_up.left_out.begin(), set_up.left_out.end());
        leave_out_what_a_message_cannot_say();

        write_header();
        script_.text += set_up.text;
        for (auto const& [database, route] : routes) write_route(database, route);
        if (message_.origin_database) write_message(*message_.origin_database);
        write_look();
        return std::move(script_);
    }

private:
    void line(std::string const& text) { script_.text += text + "\n"; }
    void comment(std::string const& text) { line(tsql_comment(text)); }

    // The database whose identifier is meant.
    [[nodiscard]] std::optional<std::string> owner_of(
        std::optional<BrokerIdentifier> const& identifier) const {
        if (!identifier) return std::nullopt;
        for (auto const& database : golden_.scenario.instance().databases())
            if (database.service_broker_guid == identifier) return database.name;
        return std::nullopt;
    }

    // They need a statement that is put together on the server.
    std::vector<std::pair<std::string, Route>> take_routes_with_identifiers() {
        std::vector<std::pair<std::string, Route>> taken;
        for (auto& database : parts_.databases) {
            auto& routes = database.routes;
            auto const rest = std::stable_partition(routes.begin(), routes.end(), [&](Route const& route) {
                return !owner_of(route.broker_instance);
            });
            for (auto route = rest; route != routes.end(); ++route) taken.emplace_back(database.name, *route);
            routes.erase(rest, routes.end());
        }
        return taken;
    }

    // A server gives each database its own.
    void forget_identifiers() {
        std::vector<BrokerIdentifier> seen;
        for (auto& database : parts_.databases) {
            if (!database.service_broker_guid) continue;
            if (std::find(seen.begin(), seen.end(), *database.service_broker_guid) != seen.end())
                script_.left_out.push_back(
                    fmt::format("database '{}' has the identifier of another one", database.name));
            seen.push_back(*database.service_broker_guid);
            database.service_broker_guid.reset();
        }
    }

    void leave_out_names_in_another_case() {
        auto const& databases = parts_.databases;
        for (auto one = databases.begin(); one != databases.end(); ++one)
            if (std::any_of(databases.begin(), one, [&](DatabaseParts const& earlier) {
                    return ascii::equal_without_case(earlier.name, one->name);
                }))
                script_.left_out.push_back(
                    fmt::format("database '{}' differs from another one in letter case alone", one->name));
    }

    void leave_out_what_a_message_cannot_say() {
        auto const leave_out = [&](std::string text) { script_.left_out.push_back(std::move(text)); };
        if (!message_.origin_database) leave_out("the message arrives from outside the instance");
        if (message_.sent_by == SentBy::target) leave_out("the target of the conversation sends the message");
        if (message_.conversation_begun_at)
            leave_out(fmt::format("the conversation began at {}", message_.conversation_begun_at->text()));
    }

    void write_header() {
        comment(fmt::format("{}: {}", golden_.id, golden_.title));
        comment(fmt::format("Expected: {} ({})",
                            conformance::text(std::span<Outcome const>(golden_.permitted)),
                            conformance::text(std::span<Rule const>(golden_.rules))));
        for (auto const& other : golden_.contested) {
            std::vector<std::string> answers;
            for (auto const& reading : readings)
                if (other.readings.contains(reading.reading))
                    answers.push_back(fmt::format("{} is {}", reading.id, reading.answers[1]));
            comment(fmt::format("Or, if {}: {}", fmt::join(answers, " and "), by_members(other.outcome)));
        }
        for (auto const& one : script_.left_out) comment("No statement can set this up: " + one);
        comment("For an instance without databases of its own: routes of msdb are changed.");
    }

    void use(std::string const& database) { line(fmt::format("USE {};\nGO", tsql_name(database))); }

    // DECLARE of a variable with the identifier that the server has given a database.
    void look_up(std::string const& database) {
        line(
            fmt::format("DECLARE @identifier nvarchar(36) = (SELECT service_broker_guid FROM sys.databases "
                        "WHERE name = {});",
                        tsql_string(database)));
    }

    void write_route(std::string const& database, Route const& route) {
        use(database);
        look_up(*owner_of(route.broker_instance));
        std::string rest = fmt::format("ADDRESS = {}", tsql_string(route.address.text()));
        if (route.remote_service_name)
            rest += ", SERVICE_NAME = " + tsql_string(route.remote_service_name->text());
        if (route.mirror_address) rest += ", MIRROR_ADDRESS = " + tsql_string(route.mirror_address->text());
        if (route.lifetime && parts_.now) {
            auto const seconds = formats::seconds_between(*parts_.now, *route.lifetime);
            if (seconds < 1) {
                comment(fmt::format("route '{}' has expired", route.name));
                return line("GO");
            }
            rest += fmt::format(", LIFETIME = {}", seconds);
        }
        auto const before = fmt::format("CREATE ROUTE {} WITH BROKER_INSTANCE = '", tsql_name(route.name));
        line(
            fmt::format("EXEC ({} + @identifier + {});\nGO", tsql_string(before), tsql_string("', " + rest)));
    }

    void write_message(std::string const& database) {
        use(database);
        line(fmt::format("CREATE QUEUE {0};\nCREATE SERVICE {0} ON QUEUE {0};", tsql_name(sending_service)));
        auto target = tsql_string(message_.to_service_name.text());
        if (auto const owner = owner_of(message_.to_broker_instance)) {
            look_up(*owner);
            target += ", @identifier";
        } else if (message_.to_broker_instance) {
            target += ", " + tsql_string(message_.to_broker_instance->text());
        }
        line(fmt::format(
            "DECLARE @dialog uniqueidentifier;\n"
            "BEGIN DIALOG CONVERSATION @dialog FROM SERVICE {} TO SERVICE {} WITH ENCRYPTION = OFF;\n"
            "SEND ON CONVERSATION @dialog ('ssbroute');\nGO",
            tsql_name(sending_service), target));
    }

    void write_look() {
        comment("What became of it. Sent or delayed, it waits in a queue, and its status says why.");
        line("WAITFOR DELAY '00:00:05';");
        std::vector<std::string> queries;
        for (auto const& database : golden_.scenario.instance().databases()) {
            auto const name = tsql_name(database.name);
            queries.push_back(fmt::format(
                "SELECT {} AS place, to_service_name AS service, transmission_status AS status FROM "
                "{}.sys.transmission_queue",
                tsql_string("waits in " + database.name), name));
            queries.push_back(
                fmt::format("SELECT {}, far_service, state_desc FROM {}.sys.conversation_endpoints WHERE "
                            "is_initiator = 0",
                            tsql_string("delivered to " + database.name), name));
        }
        line(fmt::format("{};\nGO", fmt::join(queries, "\nUNION ALL ")));
    }

    GoldenCase const& golden_;
    ScenarioParts parts_;
    Message message_;
    CaseScript script_;
};

}  // namespace

CaseScript case_script(GoldenCase const& golden) { return Writer(golden).write(); }

}  // namespace ssbroute::cli
