// LOCAL routes, and local services that routes keep messages from.
#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <optional>
#include <unordered_map>

#include "diagnosis/checks/checks.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/host_and_port.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "diagnosis/topics.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array local_route_kinds = {
    KindEntry{
        .kind = Kind::local_route_for_absent_service,
        .id = "local-route-for-absent-service",
        .severity = Severity::warning,
        .sentence = "A LOCAL route names a service that no enabled database on the server has.",
        .remedy = "Create the service, enable its broker, or correct the route.",
        .rules = {"CHOOSE-2", "CHOOSE-5", "ENABLED-1"},
        .cause = Kind::service_missing,
        .depends_on = DoubtReason::services_assumed,
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'LOCAL';)",
    },
    KindEntry{
        .kind = Kind::local_route_with_unknown_identifier,
        .id = "local-route-with-unknown-identifier",
        .severity = Severity::error,
        .sentence = "A LOCAL route has a broker identifier that no enabled database on the server has.",
        .remedy = "Use the target database's current service_broker_guid.",
        .rules = {"LOCATE-1", "LOCATE-4"},
        .route_column = "broker_instance",
        .cause = Kind::route_for_another_identifier,
        .example = R"(
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'LOCAL';)",
    },
    KindEntry{
        .kind = Kind::local_route_to_database_without_service,
        .id = "local-route-to-database-without-service",
        .severity = Severity::warning,
        .sentence = "A LOCAL route identifies a database that lacks the service.",
        .remedy = "Correct BROKER_INSTANCE, or create the service there.",
        .rules = {"LOCATE-1", "LOCATE-4", "identified-database-without-service"},
        .cause = Kind::route_for_another_identifier,
        .depends_on = DoubtReason::services_assumed,
        .example_language = "json",
        .example = R"(
{"sys.databases": [{"name": "Sales", "is_broker_enabled": true,
                    "service_broker_guid": "6f9619ff-8b86-d011-b42d-00c04fc964ff"}],
 "sys.services": [{"database_name": "Parts", "name": "Stock"}],
 "sys.routes": [{"database_name": "Sales", "name": "ToStock", "remote_service_name": "Stock",
                 "broker_instance": "6f9619ff-8b86-d011-b42d-00c04fc964ff", "address": "LOCAL"}]})",
    },
    KindEntry{
        .kind = Kind::identifier_hides_local_service,
        .id = "identifier-hides-local-service",
        .severity = Severity::warning,
        .sentence = "Routes with broker identifiers keep dialogs without one from reaching a local service.",
        .remedy = "Add a LOCAL route for the service if local delivery is intended.",
        .rules = {"MATCH-3", "MATCH-5"},
        .example = R"(
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'TCP://parts:4022';)",
    },
    KindEntry{
        .kind = Kind::network_route_hides_local_service,
        .id = "network-route-hides-local-service",
        .severity = Severity::note,
        .sentence = "A route sends messages away even though this server has the service.",
        .remedy = "Add a LOCAL route for the service if local delivery is intended.",
        .rules = {"MATCH-2", "MATCH-5"},
        .example = R"(
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';)",
    },
    KindEntry{
        .kind = Kind::auto_created_local_missing,
        .id = "auto-created-local-missing",
        .severity = Severity::warning,
        .sentence = "A database has no LOCAL catch-all route, such as AutoCreatedLocal.",
        .remedy = "Recreate AutoCreatedLocal, or create a LOCAL route for each service.",
        .rules = {"MATCH-5", "MATCH-6", "MATCH-7"},
        .example = R"(
DROP ROUTE AutoCreatedLocal;)",
    },
    KindEntry{
        .kind = Kind::auto_created_local_altered,
        .id = "auto-created-local-altered",
        .severity = Severity::warning,
        .sentence = "AutoCreatedLocal has been changed and is no longer a LOCAL catch-all route.",
        .remedy = "Create a new LOCAL catch-all route.",
        .rules = {"MATCH-5"},
        .example = R"(
ALTER ROUTE AutoCreatedLocal WITH ADDRESS = 'TCP://parts:4022';)",
    },
};

constexpr auto enable_or_redirect =
    "Enable Service Broker if this is the live database. If it is a copy, point the route at the live one.";

// The service of msdb that takes the mails.
constexpr auto database_mail = "ExternalMailService";

std::string databases_listed(std::vector<Database const*> const& databases) {
    std::vector<std::string_view> names;
    names.reserve(databases.size());
    for (auto const* database : databases) names.emplace_back(database->name);
    return fmt::format("{} {}", inflected(names.size(), "database"), listed(names));
}

// The LOCAL route of a set, or nullptr. Any others are copies of it, and CHOOSE-1 handles a mirrored one.
Route const* local_route(std::span<Route const> set) {
    auto const found = std::find_if(set.begin(), set.end(), [](Route const& route) {
        return route.address.is_local() && !route.mirror_address;
    });
    return found == set.end() ? nullptr : &*found;
}

std::vector<Database const*> having(Table const& table, ServiceName const& service) {
    auto const hosts = table.targets.databases_with_service(service);
    return {hosts.begin(), hosts.end()};
}

std::unordered_map<std::string_view, Database const*> services_of_disabled(Instance const& instance) {
    std::unordered_map<std::string_view, Database const*> result;
    for (auto const& database : instance.databases()) {
        if (database.broker == Broker::enabled) continue;
        for (auto const& service : database.services) result.emplace(service.text(), &database);
    }
    return result;
}

// The answers that the checks of one table ask for again and again.
class LocalRoutesCheck {
public:
    LocalRoutesCheck(Table const& table, Findings& findings)
        : table_(table),
          findings_(findings),
          local_catch_all_(local_route(table.last_resort())),
          services_of_disabled_(services_of_disabled(table.instance())) {}

    void run() {
        for (auto const& name : table_.names) {
            for (auto const& set : name.sets()) check_local_set(set);
            check_hidden_by_identifier(name);
            check_sent_elsewhere(name);
        }
        check_auto_created_local();
    }

private:
    // A LOCAL route of a named set leads somewhere if the instance has the service (CHOOSE-2), and, with an
    // identifier, if the database that has it has the service (LOCATE-1).
    void check_local_set(std::span<Route const> set) {
        auto const* local = local_route(set);
        if (local == nullptr) return;
        auto const& service = *set[0].remote_service_name;
        auto const& identifier = set[0].broker_instance;
        std::vector const routes = {local};
        if (!identifier) return check_presence(routes, service);

        auto const* database = table_.instance().database_with_identifier(*identifier);
        if (database == nullptr) return unknown_identifier(routes, service, *identifier);
        if (table_.instance().has_service(*database, service) || is_opaque(*database)) return;

        auto const elsewhere = having(table_, service);
        auto const where =
            elsewhere.empty() ? "" : fmt::format(" The service is in {}.", databases_listed(elsewhere));
        auto& finding = findings_.add(
            Kind::local_route_to_database_without_service, table_, routes,
            fmt::format("{} the broker identifier of database {}, where service {} was not found.{}",
                        routes_with_verb(routes, "has", "have"), in_quotes(database->name),
                        in_quotes(service.text()), where),
            "Set BROKER_INSTANCE to the service_broker_guid of the database that has the service.",
            note_if(table_.owner.assumed(DoubtReason::services_assumed) != nullptr));
        finding.possible_faults = {table_.fault(Kind::route_for_another_service, *routes.front())};
        depend_on_service(finding, service);
    }

    void depend_on_service(Diagnostic& finding, ServiceName const& service) const {
        for (auto const& named : table_.owner.background.facts.databases)
            depend_on(finding, named.second.doubts.find(Object::service, service.text()));
    }

    void depend_on_default_route(Diagnostic& finding) const {
        auto const& doubts = table_.owner.facts(table_.database.name).doubts;
        depend_on(finding, doubts.find(Object::routing, catch_all));
        depend_on(finding, doubts.find(Object::route, default_route_key));
    }

    // A finding that more input could refute is only a note.
    static std::optional<Severity> note_if(bool is_uncertain) {
        return is_uncertain ? std::optional(Severity::note) : std::nullopt;
    }

    // The input cannot show what the database will contain when it is in use.
    [[nodiscard]] bool is_opaque(Database const& database) const {
        return table_.owner.facts(database.name).is_unreadable || table_.owner.is_standby(database.name);
    }

    void check_presence(std::vector<Route const*> const& routes, ServiceName const& service) {
        if (!table_.instance().databases_with_service(service).empty()) return;
        if (table_.is_msdb() && service.text() == database_mail) return;
        auto const disabled = services_of_disabled_.find(service.text());
        bool const is_disabled = disabled != services_of_disabled_.end();
        if (is_disabled && is_opaque(*disabled->second)) return;
        auto const problem = is_disabled ? fmt::format("is in database {}, where Service Broker is disabled",
                                                       in_quotes(disabled->second->name))
                                         : "was not found on this server";
        auto& finding = findings_.add(
            Kind::local_route_for_absent_service, table_, routes,
            fmt::format("{} LOCAL, but service {} {}.", routes_with_verb(routes, "is", "are"),
                        in_quotes(service.text()), problem),
            is_disabled ? enable_or_redirect
                        : "Check the service name. If the service is on another server, use that "
                          "server's address.",
            note_if(!is_disabled && may_have_other_services(table_.owner)));
        depend_on_service(finding, service);
        finding.possible_faults = {is_disabled
                                       ? table_.disabled_broker(*disabled->second)
                                       : table_.fault(Kind::route_for_another_service, *routes.front())};
    }

    void unconfirmed_identifier(std::vector<Route const*> const& routes) {
        findings_.add(Kind::local_route_with_unknown_identifier, table_, routes,
                      routes_with_verb(routes, "has", "have") +
                          " a broker identifier that cannot be checked, because the target database's "
                          "identifier was not given.",
                      "Compare it with service_broker_guid in sys.databases, which changes with NEW_BROKER.",
                      Severity::note);
    }

    void unknown_identifier(std::vector<Route const*> const& routes, ServiceName const& service,
                            BrokerIdentifier const& identifier) {
        auto const* disabled = disabled_database_with(table_.instance(), identifier);
        if (disabled != nullptr && is_opaque(*disabled)) return;
        if (disabled == nullptr && may_identify_host(table_.owner, identifier, service))
            return unconfirmed_identifier(routes);
        auto const shown = !identifier.is_placeholder() ? " " + in_quotes(identifier.text()) : "";
        auto const owner =
            disabled != nullptr
                ? fmt::format("database {}, where Service Broker is disabled", in_quotes(disabled->name))
                : fmt::format("no database on this server that has service {}", in_quotes(service.text()));
        auto& finding =
            findings_.add(Kind::local_route_with_unknown_identifier, table_, routes,
                          fmt::format("{} LOCAL, but the broker identifier{} belongs to {}.",
                                      routes_with_verb(routes, "is", "are"), shown, owner),
                          disabled != nullptr ? enable_or_redirect
                                              : "Set BROKER_INSTANCE to the target database's current "
                                                "service_broker_guid, which changes with NEW_BROKER.");
        if (disabled != nullptr) finding.possible_faults = {table_.disabled_broker(*disabled)};
    }

    // MATCH-3 takes routes with an identifier for conversations without one, and so keeps them from the LOCAL
    // last-resort route of MATCH-5. It does no harm where LOCAL routes lead to every database with the
    // service.
    void check_hidden_by_identifier(RoutesOfOneName const& name) {
        if (name.by_identifier().empty() || local_catch_all_ == nullptr) return;
        auto const& service = *name.all()[0].remote_service_name;
        if (is_built_in(service)) return;  // every database has it, and the routes are for that of another
        if (table_.router.route(service).matched_by != Rule::match_3) return;
        auto hidden = having(table_, service);
        hidden.erase(std::remove_if(hidden.begin(), hidden.end(),
                                    [&](Database const* database) { return is_reached(name, *database); }),
                     hidden.end());
        if (hidden.empty()) return;

        auto const routes = pointers(name.all());
        auto& finding = findings_.add(
            Kind::identifier_hides_local_service, table_, routes,
            fmt::format("Conversations to {} without a broker identifier use {} instead of {}, "
                        "although the service is also in {}.",
                        in_quotes(service.text()), routes_listed(routes),
                        listed(std::vector{local_catch_all_}), databases_listed(hidden)),
            "If they should stay on this server, create a LOCAL route with the service name and no "
            "BROKER_INSTANCE.");
        if (routes.size() == 1)
            finding.possible_faults = {table_.fault(Kind::route_for_another_identifier, *routes.front())};
    }

    [[nodiscard]] bool is_reached(RoutesOfOneName const& name, Database const& database) const {
        if (!table_.owner.knows_identifier(database.name))
            return any_of(name.all(), [&](Route const& route) {
                return route.address.is_local() &&
                       (route.broker_instance == database.service_broker_guid ||
                        may_identify_host(table_.owner, *route.broker_instance, *route.remote_service_name));
            });
        auto const routing =
            table_.router.route(*name.all()[0].remote_service_name, database.service_broker_guid);
        // A database that can fail over is reached through its listener or its mirroring partners.
        return routing.matched_by == Rule::match_1 &&
               (routing.is_delivered || table_.owner.facts(database.name).role.has_value());
    }

    [[nodiscard]] bool leads_here(Address const& address) const {
        return table_.instance().is_own_address(address) ||
               any_of(table_.owner.background.facts.listeners, [&](std::string const& listener) {
                   return ascii::equal_without_case(first_label(listener),
                                                    first_label(host_and_port(address.text()).host));
               });
    }

    // MATCH-2 takes a route that names the service before any last-resort route.
    void check_sent_elsewhere(RoutesOfOneName const& name) {
        auto const set = name.without_identifier();
        if (set.empty() || local_route(set) != nullptr) return;
        auto const& service = *set[0].remote_service_name;
        if (is_built_in(service)) return;  // as above
        auto const here = having(table_, service);
        if (here.empty()) return;
        auto leading_away = table_.router.route(service).remote_routes();
        std::erase_if(leading_away, [&](Route const* route) { return leads_here(route->address); });
        if (leading_away.empty()) return;
        findings_.add(
            Kind::network_route_hides_local_service, table_, leading_away,
            fmt::format("Messages to {} leave this server by {}, although the service is also in {}.",
                        in_quotes(service.text()), routes_listed(leading_away), databases_listed(here)),
            "If the messages should stay on this server, change the route's address to LOCAL once its "
            "conversations have ended.");
    }

    // Every database but master is made with AutoCreatedLocal: neither service name nor identifier, LOCAL.
    void check_auto_created_local() {
        auto const& routes = table_.routes;
        auto const found = std::find_if(routes.begin(), routes.end(), [](Route const* route) {
            return ascii::equal_without_case(route->name, "AutoCreatedLocal");
        });
        if (found != routes.end()) {
            if (!is_as_made(**found)) altered(**found);
            return;
        }
        if (table_.database.name == "master" || local_catch_all_ != nullptr) return;
        if (is_opaque(table_.database)) return;
        if (table_.is_msdb() && exposes_services()) return check_database_mail();
        depend_on_default_route(findings_.add(
            Kind::auto_created_local_missing, table_, {}, what_is_missing(),
            "Create a LOCAL route for each service that should be reachable. To make all of them "
            "reachable, run CREATE ROUTE AutoCreatedLocal WITH ADDRESS = 'LOCAL'."));
    }

    // The procedures of msdb begin a dialog with this service for each mail.
    void check_database_mail() {
        if (!table_.live.named(database_mail).empty()) return;
        auto& finding = findings_.add(
            Kind::auto_created_local_missing, table_, {},
            fmt::format("No route in msdb leads to {}, so Database Mail cannot send mail. Server-level event "
                        "notifications also need a route.",
                        in_quotes(database_mail)),
            "If you use these features, create a LOCAL route for this service and for each notified service. "
            "Restoring AutoCreatedLocal would expose every service to incoming messages.");
        finding.service = database_mail;
        depend_on_default_route(finding);
    }

    static bool is_as_made(Route const& route) {
        return !route.remote_service_name && !route.broker_instance && !route.lifetime &&
               route.address.is_local() && !route.mirror_address;
    }

    void altered(Route const& route) {
        std::vector<std::string_view> parts;
        if (route.remote_service_name) parts.emplace_back("a service name");
        if (route.broker_instance) parts.emplace_back("a broker identifier");
        if (route.lifetime) parts.emplace_back("a lifetime");
        if (!route.address.is_local()) parts.emplace_back("an address other than LOCAL");
        if (route.mirror_address) parts.emplace_back("a mirror address");
        findings_.add(Kind::auto_created_local_altered, table_, {&route},
                      fmt::format("Route {} is no longer the default route: it has {}.",
                                  in_quotes(route.name), fmt::join(parts, ", ")),
                      "To restore the default, first create a copy of this route under another name. Then "
                      "drop this one and run CREATE ROUTE AutoCreatedLocal WITH ADDRESS = 'LOCAL'.");
    }

    // msdb with a LOCAL route for each service that outsiders may reach is a known set-up.
    [[nodiscard]] bool exposes_services() const {
        return std::any_of(table_.names.begin(), table_.names.end(), [](RoutesOfOneName const& name) {
            return std::any_of(name.sets().begin(), name.sets().end(),
                               [](std::span<Route const> set) { return local_route(set) != nullptr; });
        });
    }

    [[nodiscard]] std::string what_is_missing() const {
        auto const* const whose = table_.is_msdb() ? "Incoming messages" : "Messages from this database";
        if (!table_.last_resort().empty())
            return fmt::format(
                "{} to local services without a route of their own use {}, because there is no LOCAL "
                "catch-all route.",
                whose, routes_listed(pointers(table_.last_resort())));
        return fmt::format(
            "{} to local services without a route of their own wait, unless the conversation specifies a "
            "broker identifier (MATCH-6).",
            whose);
    }

    Table const& table_;
    Findings& findings_;
    Route const* local_catch_all_;
    std::unordered_map<std::string_view, Database const*> services_of_disabled_;
};

}  // namespace

Topic local_route_topic() { return {"Local routes and services", local_route_kinds}; }

void check_local_routes(Table const& table, Findings& findings) { LocalRoutesCheck(table, findings).run(); }

}  // namespace ssbroute::diagnosis
