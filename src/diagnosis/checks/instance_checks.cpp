// Brokers, services and forwarding of one instance.
#include <algorithm>
#include <fmt/format.h>
#include <unordered_set>

#include "diagnosis/checks/checks.hpp"

namespace ssbroute::diagnosis {
namespace {

// A database that sends or offers something, as far as can be seen.
bool is_in_use(Database const& database) {
    bool const has_service = std::any_of(database.services.begin(), database.services.end(),
                                         [](ServiceName const& service) { return !is_built_in(service); });
    return has_service || database.routes.size() > 1;
}

// Message 9772 refuses ENABLE_BROKER for a copy, such as a restored backup, beside its original.
std::string how_to_enable(Instance const& instance, Database const& database) {
    auto const& identifier = database.service_broker_guid;
    auto const* original = identifier ? instance.database_with_identifier(*identifier) : nullptr;
    if (original == nullptr) return enabling(instance, database) + " (it needs the database for itself).";
    return fmt::format(
        "{}. It has the identifier of {}, so the server refuses ENABLE_BROKER (message 9772); "
        "NEW_BROKER gives it another one and ends its conversations.",
        enabling(instance, database), in_quotes(original->name));
}

// ENABLED-2: what such a database sends waits. ENABLED-1: its services and its identifier are not seen.
// ENABLED-3: without msdb's broker nothing arrives from outside.
void check_brokers(NamedInstance const& instance, Findings& findings) {
    for (auto const& database : instance.instance.databases()) {
        if (database.broker == Broker::enabled) continue;
        auto const advice = how_to_enable(instance.instance, database);
        if (&database == &instance.instance.msdb())
            findings.add(Kind::disabled_msdb, instance, database.name,
                         "the broker of msdb is disabled: everything that arrives from outside is dropped",
                         advice);
        else if (is_in_use(database))
            findings.add(
                Kind::disabled_broker, instance, database.name,
                fmt::format("the broker of database {} is disabled: its messages wait, and its services "
                            "receive none",
                            in_quotes(database.name)),
                advice);
    }
}

// LOCATE-3. Any database that has it; LOCATE-2 only helps senders in one of them.
void check_services(NamedInstance const& instance, Findings& findings) {
    auto const databases = instance.instance.databases();
    auto const with_services =
        std::count_if(databases.begin(), databases.end(), [](Database const& database) {
            return database.broker == Broker::enabled && !database.services.empty();
        });
    if (with_services < 2) return;

    std::unordered_set<std::string_view> seen;
    for (auto const& database : instance.instance.databases()) {
        for (auto const& service : database.services) {
            if (is_built_in(service) || !seen.insert(service.text()).second) continue;
            auto const having_it = instance.instance.databases_with_service(service);
            if (having_it.size() < 2) continue;
            std::vector<std::string_view> names;
            names.reserve(having_it.size());
            for (auto const* one : having_it) names.emplace_back(one->name);
            findings.add(
                Kind::service_in_several_databases, instance, "",
                fmt::format("databases {} have the service {}: a conversation that gives no identifier is "
                            "delivered to any of them, unless it is sent by one of them",
                            listed(names), in_quotes(service.text())),
                "Give the identifier of the intended database in BEGIN DIALOG, or as BROKER_INSTANCE of the "
                "route.");
        }
    }
}

// CREATE SERVICE. A service without a contract can begin conversations and not be their target.
void check_contracts(NamedInstance const& instance, UtcTime now, Findings& findings) {
    auto const& without = instance.background.services_without_contract;
    auto const refuses = [&](Outcome const& outcome, ServiceName const& service) {
        auto const* deliver = std::get_if<Deliver>(&outcome);
        return deliver != nullptr &&
               std::find(without.begin(), without.end(),
                         ServiceOfDatabase{deliver->database, service.text()}) != without.end();
    };
    std::unordered_set<std::string> told;
    for (auto const& message : instance.messages) {
        auto const& service = message.to_service_name;
        bool const may_be = std::any_of(without.begin(), without.end(),
                                        [&](auto const& one) { return one.service == service.text(); });
        if (!may_be || message.sent_by == SentBy::target || !told.insert(service.text()).second) continue;
        auto const outcomes = permitted(instance.instance, message, now);
        auto const refusing = std::find_if(outcomes.begin(), outcomes.end(),
                                           [&](Outcome const& one) { return refuses(one, service); });
        if (refusing == outcomes.end()) continue;
        auto const& database = std::get<Deliver>(*refusing).database;
        findings.add(
            Kind::target_without_contract, instance, database,
            fmt::format("dialogs with {} reach it in database {}, and are refused there: the service "
                        "has no contract, so it can only begin dialogs",
                        in_quotes(service.text()), in_quotes(database)),
            "ALTER SERVICE ... (ADD CONTRACT ...) with the contract of the dialogs.");
    }
}

// The messages of msdb itself, such as those of event notifications ON SERVER, need no forwarding.
bool is_for_messages_of_msdb(Table const& msdb, RouteSet const& set) {
    auto const& service = set.all().front().remote_service_name;
    auto const& messages = msdb.owner.messages;
    return std::any_of(messages.begin(), messages.end(), [&](Message const& message) {
        if (message.origin_database != msdb.database.name) return false;
        return service ? *service == message.to_service_name
                       : msdb.live.named(message.to_service_name.text()).empty();
    });
}

// FORWARD-1. Incoming messages that choose such a route are dropped.
void check_forwarding_disabled(Table const& msdb, Findings& findings) {
    std::vector<Route const*> routes;
    for (auto const& set : msdb.sets())
        for (auto const& route : set.all())
            if (is_matched(set) && !route.address.is_local() && !is_for_messages_of_msdb(msdb, set))
                routes.push_back(&route);
    if (routes.empty()) return;
    findings.add(
        Kind::forwarding_disabled, msdb, routes,
        fmt::format("messages from outside that choose {} are dropped, because message forwarding is "
                    "disabled",
                    routes_listed(routes)),
        "If messages should pass through this instance, ALTER ENDPOINT ... FOR SERVICE_BROKER "
        "(MESSAGE_FORWARDING = ENABLED). Keep routes that msdb's own messages need, such as those of event "
        "notifications ON SERVER. Messages of another database use the routes of that database.");
}

// MATCH-5 and FORWARD-2: whoever can connect to the endpoint can have anything passed on.
void check_open_relay(Table const& msdb, Findings& findings) {
    auto const routes = pointers(leading_elsewhere(msdb.last_resort()));
    if (routes.empty()) return;
    bool const to_anywhere = routes.front()->address.is_transport();
    findings.add(
        Kind::open_relay, msdb, routes,
        fmt::format("messages from outside for any service that is not here are forwarded by {}{}",
                    routes_listed(routes), to_anywhere ? ", to whatever address the service name gives" : ""),
        "Create a route with a service name for each service that should be forwarded, and drop this one.");
}

// FORWARD-2. A message that is incoming already is forwarded to such an address like to any other (LOOP-1),
// and comes back, until its forward count ends it (LOOP-2).
void check_forwarding_to_itself(Table const& msdb, Findings& findings) {
    for (auto const& set : msdb.sets()) {
        for (auto const& route : set.all()) {
            if (!is_matched(set) || !msdb.instance().is_own_address(route.address)) continue;
            findings.add(
                Kind::forwarding_to_itself, msdb, {&route},
                fmt::format("messages from outside that choose route {} are forwarded to {}, which is this "
                            "instance, again and again",
                            in_quotes(route.name), route.address.text()),
                "Change its address to LOCAL, or to the address of the intended instance.");
        }
    }
}

}  // namespace

void check_instance(NamedInstance const& instance, UtcTime now, Findings& findings) {
    check_brokers(instance, findings);
    check_services(instance, findings);
    check_contracts(instance, now, findings);
}

void check_forwarding(Table const& msdb, Findings& findings) {
    if (msdb.instance().message_forwarding() == MessageForwarding::disabled)
        return check_forwarding_disabled(msdb, findings);
    check_open_relay(msdb, findings);
    check_forwarding_to_itself(msdb, findings);
}

}  // namespace ssbroute::diagnosis
