#include "conformance/generation/timelines/timelines.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include "conformance/generation/timelines/networks.hpp"

namespace ssbroute::generation {
namespace {

using namespace delivery;

constexpr auto guid_after_restore = "c7a41e09-3b52-4f6d-9e18-2d5b8a70f3c4";
constexpr auto hub_address = "TCP://hub.example:4022";
constexpr auto spare_address = "TCP://spare.example:4022";
constexpr auto relay_address = "TCP://relay.example:4022";
constexpr auto listener_address = "TCP://listener.example:4022";
constexpr auto unused_address = "TCP://nowhere.example:4022";

Route route_to(char const* service, char const* address) {
    return {service, ServiceName(service), std::nullopt, std::nullopt, Address(address), std::nullopt};
}

// Adds variations and faults to a network, then removes the events that earlier ones made impossible.
class TimelineDrawing {
public:
    explicit TimelineDrawing(Dice& dice)
        : dice_(dice), focus_(draw_focus(dice)), parts_(draw_network(dice, focus_)) {}

    Timeline draw() && {
        draw_parameters();
        if (focus_ == NetworkFocus::mirroring && dice_.percent(15)) use_listener();
        if (focus_ != NetworkFocus::requests && dice_.percent(45)) add_hub();
        if (hub_ && dice_.percent(20)) add_relay();
        if (dice_.percent(25)) add_route_lifetime();
        for (auto& conversation : parts_.conversations) vary(conversation);
        if (dice_.percent(10)) add_wait_at_target();
        if (dice_.percent(30)) add_spare();
        for (auto left = dice_.below(4); left > 0; --left) add_messages();
        for (auto left = dice_.below(4); left > 0; --left) add_fault();
        std::stable_sort(parts_.events.begin(), parts_.events.end(),
                         [](Event const& a, Event const& b) { return a.at < b.at; });
        if (dice_.percent(85)) heal();
        remove_impossible_events();
        // Both lengths allow several retries. The longer one exposes a backoff that has no ceiling.
        return with_quiet_period(std::move(parts_), dice_.percent(20) ? 600 : 300).value();
    }

private:
    // Networks that deliver their messages have more obligations to test, so they are drawn more often.
    static NetworkFocus draw_focus(Dice& dice) {
        constexpr std::array choices = {
            NetworkFocus::one_target, NetworkFocus::one_target, NetworkFocus::mirroring,
            NetworkFocus::mirroring,  NetworkFocus::mirroring,  NetworkFocus::two_targets,
            NetworkFocus::requests,   NetworkFocus::forwarding, NetworkFocus::anything};
        return choices.at(dice.below(choices.size()));
    }

    Seconds seconds_below(std::size_t limit) { return static_cast<Seconds>(dice_.below(limit)); }
    UtcTime any_time() { return parts_.start.after_seconds(seconds_below(200)); }
    InstanceNumber any_instance() { return dice_.below(parts_.instances.size()); }
    Endpoint any_target() { return {dice_.percent(30) ? at_c : at_b, "Parts"}; }
    Endpoint any_database() { return dice_.percent(50) ? any_target() : Endpoint{at_a, "Shop"}; }

    // The table of the sender, of a target or of the hub.
    Endpoint any_table() { return hub_ && dice_.percent(50) ? Endpoint{*hub_, "msdb"} : any_database(); }

    [[nodiscard]] std::vector<Route> routes_in(Endpoint const& table) const {
        return routes_of(*parts_.instances[table.instance].instance.database(table.database));
    }

    // The routes to the initiator's instance, each with its table. A mirrored database is listed once.
    [[nodiscard]] std::vector<std::pair<Endpoint, Route>> return_routes() const {
        Configuration const network(parts_.instances);
        std::vector<std::pair<Endpoint, Route>> found;
        for (InstanceNumber i = at_b; i < parts_.instances.size(); ++i)
            for (auto const& database : parts_.instances[i].instance.databases()) {
                Endpoint const table{i, database.name};
                if (i == at_c && network.database(table) == network.database({at_b, database.name})) continue;
                for (auto const& route : routes_of(database))
                    if (route.remote_service_name == ServiceName("Orders") &&
                        parts_.instances[at_a].instance.is_own_address(route.address))
                        found.emplace_back(table, route);
            }
        return found;
    }

    void replace_route(Endpoint const& table, Route const& route) {
        auto routes = routes_in(table);
        std::replace_if(
            routes.begin(), routes.end(), [&](Route const& one) { return one.name == route.name; }, route);
        set_routes(parts_, table, routes);
    }

    InstanceNumber add_instance(std::string name, char const* address, std::vector<Route> routes_of_msdb,
                                MessageForwarding forwarding, std::vector<Database> databases = {}) {
        InstanceParts instance{forwarding, {Address(address)}};
        instance.databases = std::move(databases);
        instance.databases.push_back({.name = "msdb", .routes = RoutingTable(std::move(routes_of_msdb))});
        parts_.instances.push_back({std::move(name), Instance::create(std::move(instance)).value()});
        return parts_.instances.size() - 1;
    }

    void draw_parameters() {
        auto& parameters = parts_.parameters;
        // Some timelines turn resending off, because resends would hide a forwarder that loses messages.
        if (dice_.percent(85))
            parameters.resend_after =
                dice_.percent(25) ? std::vector<Seconds>{10, 30} : Parameters().resend_after;
        if (dice_.percent(25)) parameters.match_again_after = 20;
        if (dice_.percent(80)) parameters.acknowledgements = Acknowledgements::at_once;
    }

    // The pair becomes an availability group.
    void use_listener() {
        for (auto const partner : {at_b, at_c})
            parts_.instances[partner].mirrored_databases.front().listener = Address(listener_address);
        auto route = routes_in({at_a, "Shop"}).front();
        route.address = Address(listener_address);
        route.mirror_address.reset();
        replace_route({at_a, "Shop"}, route);
    }

    // A forwarder takes over the sender's routes, and usually the return route too.
    void add_hub() {
        auto routes = routes_in({at_a, "Shop"});
        routes.push_back(routes_in({at_b, "Parts"}).front());
        hub_ = add_instance("hub", hub_address, std::move(routes), MessageForwarding::enabled);
        set_routes(parts_, {at_a, "Shop"}, {route_to("OrderParts", hub_address)});
        if (dice_.percent(30)) return;
        for (auto const target : {at_b, at_c})
            set_routes(parts_, {target, "Parts"}, {route_to("Orders", hub_address)});
    }

    // For a while, the hub sends acknowledgements and replies to a relay. The relay sends them back, or has
    // forwarding turned off.
    void add_relay() {
        Endpoint const table{hub_.value_or(0), "msdb"};
        auto const direct = routes_in(table).back();
        auto detour = direct;
        detour.address = Address(relay_address);
        add_instance("relay", relay_address, {route_to("Orders", hub_address)},
                     dice_.percent(60) ? MessageForwarding::enabled : MessageForwarding::disabled);
        replace_route(table, detour);
        parts_.events.push_back({any_time().after_seconds(100), RouteAltered{table, direct}});
    }

    void add_route_lifetime() {
        auto const table = any_table();
        auto const routes = routes_in(table);
        if (routes.empty()) return;
        auto route = routes[dice_.below(routes.size())];
        route.lifetime = any_time();
        replace_route(table, route);
    }

    // The target's instance has no route for incoming messages until about the end of their lifetime.
    void add_wait_at_target() {
        Endpoint const table{at_b, "msdb"};
        auto const lifetime = 20 + seconds_below(100);
        for (auto& conversation : parts_.conversations) conversation.lifetime = lifetime;
        auto const at = parts_.start.after_seconds(lifetime + seconds_below(150));
        for (auto const& route : routes_in(table)) parts_.events.push_back({at, RouteCreated{table, route}});
        set_routes(parts_, table, {});
    }

    // The initiator's database fails over or moves to a spare instance. Both sides then send again.
    void add_spare() {
        has_spare_ = true;
        auto const at = any_time();
        if (dice_.percent(70))
            mirror_initiator(at);
        else
            move_initiator(at);
        for (auto const side : {SentBy::initiator, SentBy::target})
            parts_.events.push_back({at.after_seconds(1 + seconds_below(90)),
                                     SendMessage{fmt::format("n{}", parts_.events.size()),
                                                 dice_.below(parts_.conversations.size()), side}});
    }

    void mirror_initiator(UtcTime failover) {
        auto const returning = return_routes();
        auto const spare =
            add_instance("spare", spare_address, routes_in({at_a, "msdb"}), MessageForwarding::disabled,
                         {*parts_.instances[at_a].instance.database("Shop")});
        parts_.instances[at_a].mirrored_databases = {{"Shop", MirrorRole::principal}};
        parts_.instances[spare].mirrored_databases = {{"Shop", MirrorRole::mirror}};
        for (auto [table, route] : returning) {
            route.broker_instance = BrokerIdentifier(guid_of_shop);
            route.mirror_address = Address(spare_address);
            replace_route(table, route);
        }
        parts_.events.push_back({failover, RoleChanged{spare, MirrorRole::principal}});
        if (dice_.percent(30))
            parts_.events.push_back(
                {failover.after_seconds(1 + seconds_below(200)), RoleChanged{at_a, MirrorRole::principal}});
    }

    void move_initiator(UtcTime at) {
        auto const spare =
            add_instance("spare", spare_address, routes_in({at_a, "msdb"}), MessageForwarding::disabled);
        parts_.events.push_back({at, DatabaseMoved{{at_a, "Shop"}, spare}});
        for (auto [table, route] : return_routes()) {
            route.address = Address(spare_address);
            parts_.events.push_back({at.after_seconds(seconds_below(100)), RouteAltered{table, route}});
        }
    }

    void vary(Conversation& conversation) {
        if (dice_.percent(15)) conversation.lifetime = 10 + seconds_below(240);
        if (dice_.percent(15)) conversation.to_broker_instance = BrokerIdentifier(guid_of_one);
    }

    // A reply comes after a message of its conversation. A burst has several messages in flight.
    void add_messages() {
        auto const earlier = parts_.events[dice_.below(parts_.events.size())];
        auto const* request = std::get_if<SendMessage>(&earlier.kind);
        SendMessage send{fmt::format("n{}", parts_.events.size())};
        send.conversation =
            request != nullptr ? request->conversation : dice_.below(parts_.conversations.size());
        if (request != nullptr && dice_.percent(70)) send.sent_by = SentBy::target;
        if (dice_.percent(30)) send.count = 2 + dice_.below(2);
        parts_.events.push_back({earlier.at.after_seconds(1 + seconds_below(90)), std::move(send)});
    }

    void add_fault() {
        enum class Fault : std::uint8_t { outage, link, route, broker, identifier, move };
        constexpr std::array faults = {Fault::outage,     Fault::outage, Fault::outage, Fault::outage,
                                       Fault::link,       Fault::link,   Fault::link,   Fault::route,
                                       Fault::route,      Fault::route,  Fault::route,  Fault::broker,
                                       Fault::identifier, Fault::move};
        switch (faults.at(dice_.below(faults.size()))) {
            case Fault::outage: {
                auto const instance = any_instance();
                return add_temporary(InstanceReach{instance, Reach::down},
                                     InstanceReach{instance, Reach::up});
            }
            case Fault::link: {
                auto const one = any_instance();
                auto const other =
                    (one + 1 + dice_.below(parts_.instances.size() - 1)) % parts_.instances.size();
                return add_temporary(LinkReach{one, other, Reach::down}, LinkReach{one, other, Reach::up});
            }
            case Fault::route: return add_route_fault();
            case Fault::broker: {
                auto const database = any_database();
                return add_temporary(BrokerChanged{database, Broker::disabled},
                                     BrokerChanged{database, Broker::enabled});
            }
            case Fault::identifier:
                parts_.events.push_back(
                    {any_time(), IdentifierChanged{any_target(), BrokerIdentifier(guid_after_restore)}});
                return;
            case Fault::move:
                if (focus_ != NetworkFocus::mirroring && !has_spare_) add_move();
                return;
        }
    }

    void add_route_fault() {
        auto const table = any_table();
        auto const routes = routes_in(table);
        if (routes.empty()) return;
        auto const& route = routes[dice_.below(routes.size())];
        if (dice_.percent(40))
            return add_temporary(RouteDropped{table, route.name}, RouteCreated{table, route});
        auto altered = route;
        if (altered.mirror_address && dice_.percent(50))
            std::swap(altered.address, *altered.mirror_address);
        else
            altered.address =
                dice_.percent(50) ? Address(unused_address) : address_of_another(table.instance, route);
        add_temporary(RouteAltered{table, std::move(altered)}, RouteAltered{table, route});
    }

    // An instance other than the given one and the route's mirror.
    Address address_of_another(InstanceNumber own, Route const& route) {
        auto const other = any_instance();
        auto const& address = parts_.instances[other].instance.addresses().front();
        return other == own || address == route.mirror_address ? Address(unused_address) : address;
    }

    // The sender's database moves to b, and c's return route follows it.
    void add_move() {
        auto const at = any_time();
        parts_.events.push_back({at, DatabaseMoved{{at_a, "Shop"}, at_b}});
        auto back = routes_in({at_c, "Parts"}).front();
        back.address = parts_.instances[at_b].instance.addresses().front();
        parts_.events.push_back(
            {at.after_seconds(seconds_below(100)), RouteAltered{{at_c, "Parts"}, std::move(back)}});
    }

    // Half of the faults are as short as a restart. The others can outlast several retries.
    void add_temporary(EventKind fault, EventKind repair) {
        auto const at = any_time();
        parts_.events.push_back({at, std::move(fault)});
        parts_.events.push_back(
            {at.after_seconds(1 + seconds_below(dice_.percent(50) ? 200 : 10)), std::move(repair)});
    }

    // Ends the outages of `draw_network`, which draws them without their repairs.
    void heal() {
        auto const at = parts_.events.back().at.after_seconds(1 + seconds_below(100));
        std::set<InstanceNumber> instances_down;
        std::set<std::pair<InstanceNumber, InstanceNumber>> links_down;
        auto const track = [](auto& down, auto const& what, Reach reach) {
            down.erase(what);
            if (reach == Reach::down) down.insert(what);
        };
        for (auto const& event : parts_.events) {
            if (auto const* one = std::get_if<InstanceReach>(&event.kind))
                track(instances_down, one->instance, one->reach);
            if (auto const* one = std::get_if<LinkReach>(&event.kind))
                track(links_down, std::pair(std::min(one->one, one->other), std::max(one->one, one->other)),
                      one->reach);
        }
        for (auto const instance : instances_down)
            parts_.events.push_back({at, InstanceReach{instance, Reach::up}});
        for (auto const& [one, other] : links_down)
            parts_.events.push_back({at, LinkReach{one, other, Reach::up}});
        if (focus_ == NetworkFocus::mirroring)
            parts_.events.push_back({at, RoleChanged{any_target().instance, MirrorRole::principal}});
    }

    void remove_impossible_events() {
        if (Timeline::create(parts_)) return;
        for (auto& event : std::exchange(parts_.events, {})) {
            parts_.events.push_back(std::move(event));
            if (!Timeline::create(parts_)) parts_.events.pop_back();
        }
    }

    Dice& dice_;
    NetworkFocus focus_;
    TimelineParts parts_;
    std::optional<InstanceNumber> hub_;
    bool has_spare_ = false;
};

}  // namespace

Expected<Timeline> with_quiet_period(TimelineParts parts, Seconds length) {
    auto const last = parts.events.empty() ? parts.start : parts.events.back().at;
    parts.events.push_back({last.after_seconds(length), Advance{}});
    return Timeline::create(std::move(parts));
}

Timeline draw_timeline(Dice& dice) { return TimelineDrawing(dice).draw(); }

}  // namespace ssbroute::generation
