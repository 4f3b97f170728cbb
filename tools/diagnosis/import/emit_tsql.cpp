#include "diagnosis/import/emit_tsql.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "formats/sql/script.hpp"
#include "formats/sql/statements.hpp"
#include "formats/sql/tsql_text.hpp"
#include "model/ascii.hpp"
#include "model/stand_in.hpp"
#include "routing/route_definition.hpp"
#include "text/whole_number.hpp"

namespace ssbroute::formats {
namespace {

bool is_named(Database const& database, std::string_view name) {
    return ascii::equal_without_case(database.name, name);
}

std::string route_exists(std::string_view route) {
    return fmt::format("EXISTS (SELECT * FROM sys.routes WHERE name = {})", sql::safe_string(route));
}

bool is_auto_created_local(Route const& route) {
    return route.name == "AutoCreatedLocal" && !route.remote_service_name && !route.broker_instance &&
           !route.lifetime && route.address.text() == "LOCAL" && !route.mirror_address;
}

std::optional<int> port_of(Address const& address) {
    if (!address.is_network() || !address.is_well_formed()) return std::nullopt;
    auto const text = address.canonical();
    return parse_port(text.substr(text.rfind(':') + 1));
}

// Addresses that rest on an assumed port do not count.
std::span<Address const> given_addresses(ImportedInstance const& one) {
    auto const& assumptions = one.background.assumptions;
    bool const is_port_assumed =
        std::any_of(assumptions.begin(), assumptions.end(),
                    [](Doubt const& assumption) { return assumption.reason == DoubtReason::port_assumed; });
    return is_port_assumed ? std::span<Address const>() : one.instance.addresses();
}

constexpr std::string_view source_list = "SourceServers";

// The offset and length of the host. An address that the server would reject can have one too.
std::pair<std::size_t, std::size_t> host_range(std::string_view address) {
    constexpr std::string_view scheme_end = "://";
    auto const scheme = address.find(scheme_end);
    auto const begin = scheme == std::string_view::npos ? 0 : scheme + scheme_end.size();
    auto const rest = address.substr(begin, address.find('/', begin) - begin);
    auto const port = rest.rfind(':');
    return {begin, port == std::string_view::npos || rest.ends_with(']') ? rest.size() : port};
}

class HostReplacer {
public:
    explicit HostReplacer(RouteHosts hosts) : hosts_(std::move(hosts)) {}

    Route replace(Route route) {
        route.address = replace(route.address);
        if (route.mirror_address) route.mirror_address = replace(*route.mirror_address);
        return route;
    }

    // TRANSPORT takes the host from a service name, where it cannot be replaced.
    [[nodiscard]] bool must_omit(Route const& route) const {
        return !hosts_.keeps_others && (route.address.is_transport() ||
                                        (route.mirror_address && route.mirror_address->is_transport()));
    }

    // A sentence for each host that got a name that does not resolve.
    [[nodiscard]] std::vector<std::string> const& remarks() const { return remarks_; }

private:
    Address replace(Address const& address) {
        auto text = address.text();
        auto const [begin, length] = host_range(text);
        auto const host = text.substr(begin, length);
        if (!address.is_network() || (hosts_.keeps_others && !hosts_.replacements.contains(host)))
            return address;
        auto const [entry, is_new] =
            hosts_.replacements.try_emplace(host, fmt::format("host{}.invalid", remarks_.size() + 1));
        if (is_new)
            remarks_.push_back(fmt::format("the route host {} is replaced with {}", host, entry->second));
        return Address(text.replace(begin, length, entry->second));
    }

    RouteHosts hosts_;
    std::vector<std::string> remarks_;
};

class InstanceWriter {
public:
    InstanceWriter(ImportedInstance const& source, std::string_view target_variable, bool has_source_list,
                   HostReplacer& hosts, UtcTime now, sql::Script& script, std::vector<std::string>& left_out)
        : source_(source),
          target_variable_(target_variable),
          has_source_list_(has_source_list),
          hosts_(hosts),
          now_(now),
          script_(script),
          left_out_(left_out) {
        for (auto const& one : source.background.services_without_contract)
            without_contract_.emplace(one.database, one.service);
    }

    void check_target();
    void write();

private:
    // A new session does not know that an earlier one has stopped, so it checks the server's name again.
    void begin_batch() {
        if (target_variable_.empty()) return;
        script_.connect_to_variable(target_variable_);
        check_name();
    }
    void check_name() {
        if (has_source_list_)
            script_.stop_if_on(source_list,
                               "This is a source server. Nothing was changed here. Name a test server.");
    }
    void leave_out(std::string text) {
        script_.comment("Not reproduced: " + text);
        left_out_.push_back(std::move(text));
    }
    [[nodiscard]] ServerFacts const& facts() const { return source_.background.facts; }
    [[nodiscard]] bool is_managed() const { return is_known_to_be(facts().is_managed_instance, true); }

    void write_endpoint();
    void compare_addresses(std::optional<int> port);
    void write_database(Database const& database);
    void write_broker(Database const& database);
    void write_services(Database const& database);
    void write_routes(Database const& database);
    void write_route(sql::CreateRoute const& change);

    ImportedInstance const& source_;
    std::string_view target_variable_;
    bool has_source_list_;
    HostReplacer& hosts_;
    UtcTime now_;
    sql::Script& script_;
    std::vector<std::string>& left_out_;
    std::set<std::pair<std::string, std::string>> without_contract_;
};

// The input may not name the source, so its databases and forwarding routes identify it too.
void InstanceWriter::check_target() {
    begin_batch();
    if (target_variable_.empty()) check_name();
    for (auto const& database : source_.instance.databases())
        if (!is_system_database(database.name))
            script_.stop_if(fmt::format("DB_ID({}) IS NOT NULL", sql::safe_string(database.name)),
                            "This server already has a database of the source. Nothing was changed.");
    script_.use("msdb");
    if (auto const* msdb = source_.instance.database("msdb"); msdb != nullptr)
        for (auto const* route : msdb->routes.as_given())
            if (!ascii::equal_without_case(route->name, "AutoCreatedLocal"))
                script_.stop_if(route_exists(route->name),
                                "This server already has an msdb route of the source. Nothing was changed.");
    script_.end_batch();
}

void InstanceWriter::write() {
    write_endpoint();
    for (auto const& service : source_.instance.pending_route_requests())
        leave_out(fmt::format("the request for a route to '{}' is pending", service.text()));
    for (auto const& database : source_.instance.databases()) write_database(database);
}

void InstanceWriter::write_endpoint() {
    constexpr int conventional_port = 4022;
    if (is_managed()) return leave_out("Azure manages the endpoint of a managed instance");
    std::optional<int> port;
    for (auto const& address : given_addresses(source_))
        if (!port) port = port_of(address);
    compare_addresses(port);
    auto const forwarding = source_.instance.message_forwarding();
    if (!port && forwarding == MessageForwarding::disabled) return;
    if (!port) leave_out(fmt::format("the endpoint's port was not given; using {}", conventional_port));
    auto const& endpoint = facts().endpoint;
    begin_batch();
    script_.comment("An existing endpoint keeps its name, port and state.");
    script_.add_if(
        sql::has_no_endpoint,
        sql::create_endpoint(endpoint.name ? std::string_view(endpoint.name->value) : sql::new_endpoint_name,
                             endpoint.state ? endpoint.state->value : EndpointState::started,
                             port.value_or(conventional_port), forwarding));
    if (forwarding == MessageForwarding::enabled) script_.add(sql::set_forwarding(std::nullopt, forwarding));
    script_.end_batch();
}

// Lists the differences between the instance's addresses and those that an endpoint on this port gives.
void InstanceWriter::compare_addresses(std::optional<int> port) {
    Servers servers;
    servers.named(source_.name).set_endpoint(port, std::nullopt);
    auto const scripted = servers.named(source_.name).instance().value();
    for (auto const& address : given_addresses(source_))
        if (!scripted.is_own_address(address))
            leave_out(fmt::format("{} is an address of the instance", address.text()));
    for (auto const& address : scripted.addresses())
        if (!source_.instance.is_own_address(address))
            leave_out(fmt::format("{} is not an address of the instance", address.text()));
}

void InstanceWriter::write_database(Database const& database) {
    script_.blank_line();
    if (is_named(database, "model"))
        return leave_out("system database 'model' is the template for new databases");
    if (auto const known = facts().databases.find(database.name);
        known != facts().databases.end() && known->second.is_unreadable)
        return leave_out(fmt::format("the export could not read database '{}'", database.name));
    if (is_named(database, "master") && database.routes.as_given().empty() &&
        std::all_of(database.services.begin(), database.services.end(), is_built_in))
        return leave_out("system database 'master' has no routes or user services");
    if (!is_system_database(database.name)) {
        begin_batch();
        script_.add(fmt::format("CREATE DATABASE {};", tsql_name(database.name)));
        script_.end_batch();
    }
    write_broker(database);
    begin_batch();
    script_.use(database.name);
    write_services(database);
    write_routes(database);
    script_.end_batch();
}

void InstanceWriter::write_broker(Database const& database) {
    if (auto const& guid = database.service_broker_guid)
        leave_out(fmt::format("the broker GUID of database '{}' is {}", database.name,
                              is_stand_in(*guid) ? "unknown" : guid->text()));
    if (database.broker == Broker::enabled) return;
    if (is_managed() || is_named(database, "master") || is_named(database, "tempdb"))
        return leave_out(fmt::format("the broker of database '{}' is disabled", database.name));
    begin_batch();
    if (is_named(database, "msdb"))
        script_.comment("Caution: this disables Database Mail. Stop SQL Server Agent first.");
    script_.add(sql::set_broker_option(database.name, "DISABLE_BROKER"));
    script_.end_batch();
}

// Queues are numbered because service names are case-sensitive and queue names usually are not.
void InstanceWriter::write_services(Database const& database) {
    std::size_t queues = 0;
    for (auto const& service : database.services) {
        if (is_built_in(service)) continue;
        if (is_named(database, "msdb") && ships_with_msdb(service)) {
            leave_out(fmt::format("service '{}' ships with msdb", service.text()));
            continue;
        }
        script_.add(fmt::format("CREATE QUEUE ServiceQueue{};", ++queues));
        script_.add(
            fmt::format("CREATE SERVICE {} ON QUEUE ServiceQueue{}{};", tsql_name(service.text()), queues,
                        without_contract_.contains({database.name, service.text()}) ? "" : " ([DEFAULT])"));
    }
}

void InstanceWriter::write_routes(Database const& database) {
    auto routes = database.routes.as_given();
    if (auto const known = facts().databases.find(database.name); known != facts().databases.end())
        for (auto const& doubted : known->second.doubts.of(Object::route))
            if (doubted.second.reason == DoubtReason::default_route_filtered)
                leave_out(
                    fmt::format("database '{}' may have AutoCreatedLocal, which the export does not list",
                                database.name));
    // Every new database has AutoCreatedLocal as its first route. Sources disagree about master.
    if (is_named(database, "master"))
        script_.add_if(route_exists("AutoCreatedLocal"), "DROP ROUTE AutoCreatedLocal;");
    else if (!routes.empty() && is_auto_created_local(*routes.front()))
        routes.erase(routes.begin());
    else
        script_.add("DROP ROUTE AutoCreatedLocal;");
    for (auto const* route : routes) write_route({database.name, hosts_.replace(*route)});
}

void InstanceWriter::write_route(sql::CreateRoute const& change) {
    auto const& route = change.route;
    if (hosts_.must_omit(route))
        return leave_out(
            fmt::format("route '{}' of database '{}' uses TRANSPORT, which can reach the original servers",
                        route.name, change.database));
    if (route.lifetime && *route.lifetime < now_.after_seconds(1))
        return leave_out(fmt::format("route '{}' {} at {}", route.name,
                                     *route.lifetime > now_ ? "expires within a second," : "expired",
                                     route.lifetime->text()));
    if (route.lifetime && *route.lifetime > now_.after_seconds(sql::longest_lifetime))
        leave_out(
            fmt::format("route '{}' expires at {}, so its lifetime is shortened to the maximum LIFETIME",
                        route.name, route.lifetime->text()));
    auto const statement = sql::statement(change, now_);
    for (auto const& violation : refusals(definition_of(route)))
        script_.comment(fmt::format("The next route does not have the documented form ({}: {}).",
                                    id(violation.rule), violation.message));
    if (!sql::has_placeholder(change)) return script_.add(statement);
    leave_out(fmt::format("route '{}' needs a broker GUID that was not given", route.name));
    script_.commented_out([&] { script_.add(statement); });
}

// What @@SERVERNAME returns on each source, as far as the input tells.
std::vector<std::string> source_server_names(std::vector<ImportedInstance> const& instances) {
    std::vector<std::string> names;
    for (auto const& one : instances) {
        auto const given = ServerIdentity::parse(one.name);
        auto const suffix = given.instance.value_or("");
        if (auto const& reported = one.background.facts.server_name)
            names.push_back(reported->value);
        else if (!diagnosis::is_loopback_host(given.host))
            names.push_back(given.key() + (suffix.starts_with('\\') ? suffix : ""));
    }
    return names;
}

std::vector<std::string> target_variables(std::vector<ImportedInstance> const& instances) {
    std::vector<std::string> variables;
    if (instances.size() == 1) return variables;
    std::set<std::string, std::less<>> taken;
    for (auto const& one : instances) {
        auto stem = "Target_" + one.name;
        std::replace_if(
            stem.begin(), stem.end(),
            [](char c) { return (c < '0' || c > '9') && (ascii::lower(c) < 'a' || ascii::lower(c) > 'z'); },
            '_');
        auto variable = stem;
        for (int number = 2; !taken.insert(ascii::lower(variable)).second; ++number)
            variable = fmt::format("{}_{}", stem, number);
        variables.push_back(std::move(variable));
    }
    return variables;
}

void write_instructions(sql::Script& script, std::span<std::string const> variables, RouteHosts const& hosts,
                        UtcTime now) {
    if (variables.empty()) {
        script.comment("Name the test server: sqlcmd -S TESTSERVER -N -b -i FILE");
    } else {
        script.comment(
            "Name a test server for each source: sqlcmd -S TESTSERVER1 -N -b -i FILE, followed by");
        for (std::size_t i = 0; i < variables.size(); ++i)
            script.comment(fmt::format("  -v {}=TESTSERVER{}", variables[i], i + 1));
    }
    script.comment(fmt::format("In SSMS, select Query > SQLCMD Mode{}.",
                               variables.empty() ? "" : " and set these variables with :setvar"));
    script.comment("The script stops if it recognizes a source server, and at the first batch that fails.");
    script.comment(
        hosts.keeps_others
            ? "Caution: routes keep their hosts, so a copy can send messages to the original servers."
            : "Routes lead to hosts that do not resolve. To use test servers, run ssbroute with --route-host "
              "OLD=NEW.");
    script.comment("Queues and contracts are placeholders, and security settings are not copied.");
    script.comment(fmt::format("LIFETIME counts from {}.", now.text()));
}

}  // namespace

TsqlScript write_tsql(std::vector<ImportedInstance> const& instances, UtcTime now, RouteHosts const& hosts,
                      sql::Login const& login) {
    auto variables = target_variables(instances);
    sql::Script script("a copy of the routing configuration, for a new test server.");
    write_instructions(script, variables, hosts, now);
    script.resume();
    script.require_sqlcmd_mode();
    if (!variables.empty()) script.log_in_as(login);
    auto const source_names = source_server_names(instances);
    if (!source_names.empty()) script.set_server_list(source_list, source_names);
    HostReplacer replacer(hosts);

    std::vector<std::string> left_out;
    std::vector<InstanceWriter> writers;
    writers.reserve(instances.size());
    for (std::size_t i = 0; i < instances.size(); ++i)
        writers.emplace_back(instances[i], variables.empty() ? std::string_view() : variables[i],
                             !source_names.empty(), replacer, now, script, left_out);
    // Every target is checked before the first one is changed.
    for (auto& writer : writers) writer.check_target();
    for (auto& writer : writers) writer.write();
    for (auto const& remark : replacer.remarks())
        script.comment("Not reproduced: " + left_out.emplace_back(remark));
    return {script.text(), std::move(left_out), std::move(variables)};
}

}  // namespace ssbroute::formats
