#include "diagnosis/model/doubt.hpp"

#include <array>
#include <cstddef>
#include <fmt/format.h>
#include <utility>

namespace ssbroute {
namespace {

using R = DoubtReason;

constexpr std::string_view not_given_id = "not-given";
constexpr std::string_view export_database_again =
    "Export the server again while that database is accessible.";

constexpr ReasonEntry assumption(R reason, std::string_view id, std::string_view text) {
    return {reason, id, Effect::listed, text};
}

constexpr ReasonEntry removal(R reason, std::string_view id, std::string_view text) {
    return {reason,
            id,
            Effect::listed,
            text,
            "If that is cleanup code, comment it out.",
            "",
            "If that is cleanup code, leave its file out with --exclude."};
}

constexpr ReasonEntry gap(R reason, Effect effect, std::string_view text, std::string_view advice = {},
                          std::string_view script_advice = {}) {
    return {reason, not_given_id, effect, text, advice, script_advice};
}

// In the order of the enumeration.
constexpr std::array reason_entries = {
    ReasonEntry{
        .reason = R::statement_not_evaluated,
        .id = "statement-not-evaluated",
        .effect = Effect::uncertain,
        .sentence = "The result depends on a statement that could not be evaluated: {source}.",
        .advice = "Check what it does, or check an export of the server after the script has run.",
        .exclude_advice =
            "Check what it does. If the deployment does not run its script, leave it out with --exclude.",
        .summary = "{0}"},
    ReasonEntry{.reason = R::missing_use,
                .id = "missing-use",
                .effect = Effect::uncertain,
                .sentence = "The result depends on a missing USE: {statement} does not name its database.",
                .advice = "Add USE to the script, or name the database with --database.",
                .summary = "no USE names its database"},
    // The option can only disable the broker, so it is no reason to doubt another fault.
    ReasonEntry{
        .reason = R::missing_broker_option,
        .id = "missing-broker-option",
        .effect = Effect::unverifiable,
        .sentence =
            "Publishing {file} may disable the broker, because the project does not set ServiceBrokerOption.",
        .advice = "Add <ServiceBrokerOption>EnableBroker</ServiceBrokerOption> to the project, or list an "
                  "export of sys.databases after it.",
        .summary = "the project does not set ServiceBrokerOption"},
    ReasonEntry{
        .reason = R::timer_without_send,
        .id = "timer-without-send",
        .effect = Effect::uncertain,
        .sentence = "The message would meet a fault, but it may never be sent: {source}.",
        .advice = "If other code sends on this dialog, check it with --from, --from-service and --to.",
        .summary = "the dialog gets a timer, but no SEND in its batch"},
    ReasonEntry{.reason = R::notification_repeated,
                .id = "notification-repeated",
                .effect = Effect::uncertain,
                .sentence = "The message would meet a fault, but it may never be sent: {source}.",
                .advice = "Add DROP EVENT NOTIFICATION before that statement, or give it another name.",
                .summary = "the event notification is created again without a DROP"},
    ReasonEntry{.reason = R::skipped_teardown,
                .id = "skipped-teardown",
                .effect = Effect::uncertain,
                .sentence = "The result depends on {source}.",
                .advice = "To apply the teardown, put it in a separate file. To ignore it, comment it out.",
                .summary = "a teardown that removes what the message may need"},
    ReasonEntry{.reason = R::database_recreated,
                .id = "database-recreated",
                .effect = Effect::uncertain,
                .sentence = "The message would meet a fault, but only in a later configuration: {source}.",
                .advice = "Check the scripts one at a time.",
                .summary = "a later script recreates a database that the message needs"},
    ReasonEntry{.reason = R::default_route_filtered,
                .id = "default-route-filtered",
                .effect = Effect::uncertain,
                .sentence = "The result depends on route AutoCreatedLocal, which {file} does not list.",
                .advice =
                    "The route was dropped, or the query filtered it out. Export the server with the "
                    "collection query (ssbroute import --queries), or add the script that drops the route.",
                .summary = "the query may have filtered out AutoCreatedLocal"},

    removal(R::service_dropped, "service-dropped",
            "Service '{0}' in {database} is rejected or dropped at {at}."),
    removal(R::route_dropped, "route-dropped", "A route for '{0}' is dropped at {at}."),
    removal(R::endpoint_dropped, "endpoint-dropped", "The endpoint is dropped at {at}."),
    assumption(R::procedure_not_called, "procedure-not-called",
               "The procedure at {at} creates service '{0}', but nothing in the input calls it."),
    // It becomes `skipped_teardown` for a question that may be about the time after the script.
    assumption(R::teardown_before_question, "teardown-before-question", "The teardown at {at} was skipped."),

    assumption(R::routes_assumed, "routes-not-given",
               "{0} {1} only the default route, AutoCreatedLocal (its routes were not given)"),
    assumption(R::services_assumed, "services-not-given",
               "{0} has no other services (a full list was not given)"),
    assumption(R::sender_assumed, "services-not-given",
               "'{database}' has the sending service '{0}' (the input does not define it)"),
    assumption(R::offline_database_ignored, "services-not-given",
               "'{database}' is not the target (it is not online, so its services are unknown)"),
    assumption(R::port_assumed, "port-not-given",
               "the Service Broker endpoint of {0} listens on port {1} (its port was not given)"),
    assumption(R::port_taken_from_route, "port-not-given",
               "the Service Broker endpoint listens on port {0} (its port was not given)"),
    assumption(R::forwarding_assumed, "forwarding-not-given",
               "message forwarding is disabled (the setting was not given)"),
    assumption(
        R::brokers_assumed, "databases-not-given",
        "Service Broker is enabled in its databases, and none is a standby (sys.databases was not given)"),
    assumption(R::identifier_assumed, "databases-not-given",
               "'{database}' has broker identifier {0} (a return route names it)"),
    assumption(R::lifetimes_assumed, "lifetimes-not-given",
               "no route has expired (an export has no lifetime column)"),
    assumption(R::names_merged, "host-name-assumed", "{0} is another name for {1}"),
    assumption(R::names_kept_apart, "host-name-assumed", "the files for {0} are not meant for {1}"),
    assumption(R::other_instance_ignored, "server-not-given",
               "no other instance listens at {0} (none was given)"),
    assumption(R::partner_ignored, "server-not-given",
               "the mirroring partner at {0} is not the principal (it was not given)"),
    assumption(R::primary_ignored, "server-not-given",
               "no other server has the primary replica (none was given)"),
    assumption(R::route_not_followed, "server-not-given", "route {0} was not followed to {1} ({2})"),
    assumption(R::script_not_run, "script-not-run",
               "{0} had not run when {1} waiting (if {2} had, replace the scripts with new exports)"),

    ReasonEntry{R::server_not_given, "server-not-given", Effect::unconfirmed,
                "The server at {0} was not given."},
    ReasonEntry{R::server_may_have_alias, "server-not-given", Effect::unconfirmed,
                "The server at {0} was not given.",
                "Service '{1}' is on {2}. {3}, add --alias {4}={2}. Otherwise check route {5}."},
    ReasonEntry{R::server_has_other_identifier, "server-not-given", Effect::unconfirmed,
                "The server at {0} was not given.",
                "Add an export of that server. The given databases with service '{1}' have other broker "
                "identifiers."},
    gap(R::server_ambiguous, Effect::unverifiable, "The input does not show which server is at {0}: {1}.",
        "Give each server its qualified name with --instance, or add --alias {2}=NAME."),
    gap(R::address_without_port, Effect::unverifiable,
        "Route {0} leads to {1}, which has no port. The documentation does not say which port is used.",
        "Add the port of that server's Service Broker endpoint to the address. lint proposes the statement."),
    gap(R::files_may_be_for_server, Effect::unverifiable, "The files for {0} may be meant for this server.",
        "If so, use one name for both in the original input, with --instance or :connect. The warning about "
        "these names has the details."),
    gap(R::files_may_be_for_two_servers, Effect::unconfirmed,
        "Delivery assumes that {0} and {1} describe the same server.",
        "Name the server of each file with --instance to confirm that, or to keep them apart."),
    gap(R::routes_not_given, Effect::unverifiable, "The routes of database {0} were not given.",
        "Add the script that creates the routes, or the rows of sys.routes."),
    gap(R::routes_not_evaluated, Effect::unverifiable, "The routes could not be evaluated: {0}."),
    gap(R::routes_unreadable, Effect::unverifiable, "The routes of database {0} could not be read.",
        export_database_again),
    ReasonEntry{R::waiting_for_dynamic_routing, "waiting-for-dynamic-routing", Effect::unverifiable,
                "Database {0} has no route for '{1}', so the message waits for the dynamic routing service "
                "to supply one.",
                "If it keeps waiting, check that service or create a static route."},
    gap(R::services_not_given, Effect::unverifiable, "The services of this server were not given.",
        "Add an export of sys.services from the database that should have '{0}'.",
        "Add the script that creates the services."),
    gap(R::no_service_given, Effect::unverifiable,
        "The input has no service of this server, so it does not show whether '{0}' exists.",
        "Add the script that creates the service, or an export of sys.services from its database."),
    gap(R::service_only_in_procedure, Effect::unverifiable,
        "The procedure at {at} creates service '{0}', but nothing in the input calls it.",
        "Add the script that calls it."),
    gap(R::service_only_sends, Effect::unverifiable,
        "A dialog in database {0} is from service '{1}', but the input does not define it.",
        "Add an export of sys.services from database {0}.", "Add the script that creates the service."),
    gap(R::service_may_be_unlisted, Effect::unverifiable,
        "Service '{0}' may be in database {1}, whose services were not given.",
        "Add an export of sys.services from database {1}."),
    gap(R::service_may_be_unreadable, Effect::unverifiable,
        "Service '{0}' may be in database {1}, which could not be read.", export_database_again),
    gap(R::service_may_be_standby, Effect::unverifiable,
        "Service '{0}' may be in database {1}, which is a standby on this server.", "{2}"),
    gap(R::sender_not_given, Effect::unconfirmed,
        "The sending service was not given, so its return route was not checked."),
    gap(R::sender_is_standby, Effect::unverifiable,
        "Database {0} is a standby on this server, so it sends nothing here.", "{1}"),
    gap(R::database_unreadable, Effect::unverifiable, "Database {0} could not be read.",
        export_database_again),
    gap(R::login_restricted, Effect::unverifiable,
        "The login that made the export cannot see all routes and services.",
        "Export the server again as a member of sysadmin."),
    gap(R::identifier_not_given, Effect::unconfirmed,
        "The service_broker_guid of database {0} was not given. Delivery works only if it is {1}.",
        "Add an export of sys.databases.",
        "Check it after deployment: SELECT name, service_broker_guid FROM sys.databases;"),
    gap(R::endpoint_state_not_given, Effect::unconfirmed,
        "The state of the Service Broker endpoint was not given for {0}.",
        "Add the script that creates it, or an export of sys.service_broker_endpoints."),
    gap(R::forwarding_not_given, Effect::unverifiable,
        "The message has to be forwarded, and the endpoint's MESSAGE_FORWARDING setting was not given.",
        "Add an export of sys.service_broker_endpoints.", "Add the script that creates the endpoint."),
    gap(R::only_secondary_given, Effect::unverifiable,
        "Listener {0} leads to the primary replica, and only a secondary was given.",
        "Add an export of the server that has the primary role."),
    gap(R::primary_not_shown, Effect::unverifiable,
        "The exports do not show which server is the primary replica behind listener {0}.",
        "Export the replicas again with the current collection query, or make the listener an alias of its "
        "primary."),
    gap(R::listener_not_listed, Effect::unverifiable, "The export of the primary does not list listener {0}.",
        "If it leads there, add --alias {0}={1}."),
    gap(R::principal_not_given, Effect::unverifiable,
        "Mirrored route {0} names a broker identifier that no given database at its addresses has.",
        "Add exports of both mirroring partners, and compare the route's BROKER_INSTANCE with the "
        "principal's service_broker_guid."),
    gap(R::mirror_is_forwarder, Effect::unverifiable,
        "Mirrored route {0} leads to {1}, a forwarder that is not known to host the target database. A "
        "mirrored route sends only to a server that claims to be that database's principal.",
        "Use the addresses of the mirroring partners, or a route without MIRROR_ADDRESS to the forwarder."),
};

constexpr bool has_each_reason_in_order() {
    for (std::size_t i = 0; i < reason_entries.size(); ++i)
        if (reason_entries[i].reason != static_cast<R>(i)) return false;
    return reason_entries.size() == static_cast<std::size_t>(R::count);
}
static_assert(has_each_reason_in_order(), "each DoubtReason needs a row, in the order of the enumeration");

}  // namespace

ReasonEntry const& reason_entry(DoubtReason reason) {
    return reason_entries.at(static_cast<std::size_t>(reason));
}

std::optional<DoubtReason> reason_with_id(std::string_view id) {
    for (auto const& one : reason_entries)
        if (one.id == id) return one.reason;
    return std::nullopt;
}

Effect Doubt::effect() const { return reason_entry(reason).effect; }

bool Doubt::is_about_statement() const { return !reason_entry(reason).summary.empty(); }

Doubt Doubt::in(std::string server_name, std::string database_name) const {
    auto copy = *this;
    copy.server = std::move(server_name);
    copy.database = std::move(database_name);
    return copy;
}

Doubt doubt_about(DoubtReason reason, std::vector<std::string> values) {
    if (values.empty()) return {.reason = reason};
    auto subject = std::move(values.front());
    values.erase(values.begin());
    return {{}, std::move(subject), reason, std::move(values)};
}

std::string summary(Doubt const& doubt) {
    return fmt::format(fmt::runtime(reason_entry(doubt.reason).summary), doubt.subject);
}

std::string filled(std::string_view text, Doubt const& doubt) {
    auto const detail = [&](std::size_t i) {
        return i < doubt.details.size() ? std::string_view(doubt.details[i]) : "";
    };
    auto const at = file_and_line(doubt.place);
    bool const has_place = doubt.place != Place();
    auto const source = fmt::format("{} ({})", has_place ? at : "an assumption", summary(doubt));
    auto const statement = has_place ? "the statement at " + at : "a script";
    return fmt::format(fmt::runtime(text), doubt.subject, detail(0), detail(1), detail(2), detail(3),
                       detail(4), fmt::arg("database", doubt.database), fmt::arg("file", doubt.place.file),
                       fmt::arg("at", at), fmt::arg("source", source), fmt::arg("statement", statement));
}

std::string sentence(Doubt const& doubt) { return filled(reason_entry(doubt.reason).sentence, doubt); }

std::string_view assumption_id(Doubt const& doubt) {
    return reason_entry(doubt.is_about_statement() ? R::statement_not_evaluated : doubt.reason).id;
}

std::string assumption_text(Doubt const& doubt) {
    if (doubt.is_verbatim) return doubt.subject;
    if (!doubt.is_about_statement()) return sentence(doubt);
    if (doubt.place == Place()) return summary(doubt);
    return fmt::format("the effect of {} is not known ({})", file_and_line(doubt.place), summary(doubt));
}

}  // namespace ssbroute
