// Addresses of the instance itself, and addresses that are read from service names.
#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <map>
#include <utility>
#include <variant>

#include "diagnosis/checks/checks.hpp"
#include "diagnosis/topics.hpp"
#include "model/scenario.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array address_kinds = {
    KindEntry{
        .kind = Kind::own_address,
        .id = "own-address",
        .severity = Severity::note,
        .sentence = "A route leads back to this server, where the routes of msdb apply.",
        .remedy = "Use the address LOCAL, unless this is intended.",
        .rules = {"LOOP-1", "SCOPE-2", "self-address"},
        .route_column = "address",
        .depends_on = DoubtReason::port_assumed,
        .example = R"(
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022)
    FOR SERVICE_BROKER (AUTHENTICATION = WINDOWS);
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
USE Sales;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://localhost:4022';)",
    },
    KindEntry{
        .kind = Kind::own_address_without_delivery,
        .id = "own-address-without-delivery",
        .severity = Severity::warning,
        .sentence = "A route leads back to this server, and the routes of msdb do not deliver the message.",
        .remedy = "Correct the address, or add a LOCAL route to msdb.",
        .rules = {"LOOP-1", "SCOPE-2"},
        .route_column = "address",
        .depends_on = DoubtReason::port_assumed,
        .example = R"(
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022)
    FOR SERVICE_BROKER (AUTHENTICATION = WINDOWS);
USE msdb;
DROP ROUTE AutoCreatedLocal;
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
USE Sales;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://localhost:4022';)",
    },
    KindEntry{
        .kind = Kind::transport_without_address,
        .id = "transport-without-address",
        .severity = Severity::warning,
        .sentence =
            "A TRANSPORT route is chosen for a service whose name does not begin with a network address.",
        .remedy = "Create a route for the service.",
        .rules = {"CHOOSE-4", "TRANSPORT-1", "TRANSPORT-2"},
        .route_column = "address",
        .example = R"(
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
USE Sales;
DROP ROUTE AutoCreatedLocal;
CREATE ROUTE ByName WITH ADDRESS = 'TRANSPORT';)",
    },
};

bool is_delivered(Outcome const& outcome) { return std::holds_alternative<Deliver>(outcome); }
bool is_sent_on(Outcome const& outcome) { return std::holds_alternative<Forward>(outcome); }

// What msdb's table makes of a message that comes back.
class Returning {
public:
    Returning(Table const& table, KnownServices const& services, UtcTime now, Findings& findings)
        : table_(table),
          now_(now),
          findings_(findings),
          msdb_(table.instance(), table.instance().msdb(), table.instance().msdb().routes, now) {
        auto const& msdb = table.instance().msdb().routes;
        unknown_ = unused_name(
            [&](ServiceName const& name) { return services.has(name) || !msdb.named(name.text()).empty(); });
    }

    // See LOOP-1. A message that would be sent to this instance is routed again as if it came from outside.
    void check(MatchedSet const& matched) {
        if (matched.routing.stays_local()) return;
        auto const& set = matched.set;
        auto own = matched.routing.remote_routes();
        std::erase_if(own,
                      [&](Route const* route) { return !table_.instance().is_own_address(route->address); });
        if (own.empty()) return check_mirrors(set);

        auto const message = returning(set);
        bool const is_unknown = message.to_service_name == unknown_;
        auto const reception = reception_of(message);
        auto const about =
            is_unknown ? std::string("an unknown service") : in_quotes(message.to_service_name.text());
        bool const is_open = reception.fails && depends_on_missing_input(message);
        auto const result =
            is_open ? fmt::format("The input does not show whether a message to {} then arrives.", about)
                    : fmt::format("A message to {} is then {}.", about, reception.words);
        auto& finding = findings_.add(
            !reception.fails || is_open ? Kind::own_address : Kind::own_address_without_delivery, table_, own,
            fmt::format("{} to this server ({}), so the routes in msdb apply next. {}",
                        routes_with_verb(own, "points", "point"), own.front()->address.text(), result),
            "If the service is always on this server, use the address LOCAL. Otherwise, check the address "
            "and make sure that msdb has a route for the service.");
        if (finding.kind == Kind::own_address_without_delivery)
            finding.possible_faults = obstacles_to(message.to_service_name);
    }

private:
    // What msdb makes of a message.
    struct Reception {
        bool fails = false;
        std::string words;
    };

    // The faults of this server that can keep an incoming message from the service.
    [[nodiscard]] std::vector<Fault> obstacles_to(ServiceName const& service) const {
        auto const& msdb = table_.instance().msdb();
        std::vector faults = {table_.disabled_broker(msdb)};
        for (auto const& database : table_.instance().databases())
            if (database.broker == Broker::disabled && has_service(database, service))
                faults.push_back(table_.disabled_broker(database));
        for (auto const& route : msdb.routes.named(service.text()).all())
            for (auto const kind : {Kind::forwarding_disabled, Kind::route_for_another_identifier})
                faults.push_back({kind, table_.owner.name, msdb.name, route.name});
        return faults;
    }

    [[nodiscard]] bool depends_on_missing_input(Message const& message) const {
        auto const& service = message.to_service_name;
        if (message.to_broker_instance &&
            may_identify_host(table_.owner, *message.to_broker_instance, service))
            return true;
        return table_.instance().databases_with_service(service).empty() &&
               may_have_other_services(table_.owner);
    }

    [[nodiscard]] Reception ask(Message const& message) const {
        // The message comes from outside, and there is a time.
        RoutingProcess process(*Scenario::create(table_.instance(), message, now_));
        auto const found = answer_within({}, process, {}, OtherReadings::left_out);
        if (!found) return {false, "routed in too many ways to check"};
        auto const& outcomes = found->permitted;
        bool const arrives = std::all_of(outcomes.begin(), outcomes.end(), [](Outcome const& outcome) {
            return is_delivered(outcome) || is_sent_on(outcome);
        });
        return {!arrives, as_done(outcomes)};
    }

    // Exploring a choice among many network routes is slow, so messages with the same steps share the result.
    Reception reception_of(Message const& message) {
        auto const routing = msdb_.route(message.to_service_name, message.to_broker_instance);
        auto const& remote = routing.remote_choice();
        bool const has_earlier_pick =
            routing.matched_by == Rule::match_3 || routing.choice.rule == Rule::choose_1;
        if (remote.rule != Rule::choose_3 || has_earlier_pick) return ask(message);
        auto const [position, is_new] =
            by_choice_.try_emplace({routing.choice.rule, remote.candidates.data()});
        if (is_new) position->second = ask(message);
        return position->second;
    }

    // A mirror address that is this instance: whether LOOP-1 looks at it is open.
    void check_mirrors(std::span<Route const> set) {
        std::vector<Route const*> own;
        for (auto const& route : set)
            if (route.mirror_address && table_.instance().is_own_address(*route.mirror_address))
                own.push_back(&route);
        auto const are_copies = [](Route const* a, Route const* b) {
            return are_identical(*a, *b) && a->mirror_address == b->mirror_address;
        };
        own.erase(std::unique(own.begin(), own.end(), are_copies), own.end());
        if (own.empty()) return;
        findings_.add(
            Kind::own_address, table_, own,
            fmt::format("{} this server ({}) as the mirror. The documentation does not say whether the "
                        "routes in msdb then apply (reading self-address).",
                        routes_with_verb(own, "names", "name"), own.front()->mirror_address->text()),
            "Make sure that msdb has a route for the service.");
    }

    // A message that would come back by the set: to the service that the set is for; for a set without
    // service name, to a service of the instance that no other route takes, or to none.
    [[nodiscard]] Message returning(std::span<Route const> set) const {
        Route const& route = set.front();
        if (route.remote_service_name)
            return {.to_service_name = *route.remote_service_name,
                    .to_broker_instance = route.broker_instance};
        for (auto const& database : table_.instance().databases())
            for (auto const& service : database.services) {
                if (is_built_in(service)) continue;
                auto const routing = table_.router.route(service);
                if (routing.matched_by == Rule::match_5)
                    return {.to_service_name = routing.choice.rule == Rule::choose_2 ? unknown_ : service};
            }
        return {.to_service_name = unknown_};
    }

    Table const& table_;
    UtcTime now_;
    Findings& findings_;
    Router msdb_;
    ServiceName unknown_{""};
    std::map<std::pair<Rule, Route const*>, Reception> by_choice_;
};

// See TRANSPORT-2. The names that a TRANSPORT route would take and cannot read an address from.
std::vector<std::string_view> names_without_address(Table const& table, std::span<Route const> set,
                                                    KnownServices const& services) {
    if (auto const& service = set[0].remote_service_name) return {service->text()};
    std::vector<std::string_view> result;
    for (auto const& known : services.distinct()) {
        ServiceName const name{std::string(known.name)};
        auto const routing = table.router.route(name);
        if (routing.matched_by == Rule::match_5 && routing.lacks_address && !is_built_in(name))
            result.push_back(known.name);
    }
    return result;
}

void check_transport(Table const& table, MatchedSet const& matched, KnownServices const& services,
                     Findings& findings) {
    if (!matched.routing.lacks_address) return;
    auto const routes = matched.routing.remote_routes();
    auto const names = names_without_address(table, matched.set, services);
    if (names.empty()) return;
    findings.add(Kind::transport_without_address, table, routes,
                 fmt::format("{} TRANSPORT, which needs a service name that begins with an address. Messages "
                             "to {} cannot be sent.",
                             routes_with_verb(routes, "uses", "use"), listed(names)),
                 "Create a route with a service name for each of these services.");
}

}  // namespace

Topic address_topic() { return {"Own addresses and TRANSPORT routes", address_kinds}; }

void check_addresses(Table const& table, KnownServices const& services, UtcTime now, Findings& findings) {
    // What msdb itself does with its own addresses is for check_forwarding.
    if (!table.is_msdb() && !table.instance().addresses().empty()) {
        Returning returning(table, services, now, findings);
        for (auto const& matched : table.matched) returning.check(matched);
    }
    for (auto const& matched : table.matched) check_transport(table, matched, services, findings);
}

}  // namespace ssbroute::diagnosis
