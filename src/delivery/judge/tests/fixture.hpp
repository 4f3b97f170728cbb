// The network and the builders for the judge's tests. The histories are derived from spec/histories.md, never
// recorded from the simulator.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <initializer_list>
#include <string>
#include <utility>
#include <vector>

#include "delivery/judge/judge.hpp"
#include "test_support/timelines.hpp"

namespace ssbroute::validator_test {

using namespace ssbroute::delivery;
using namespace ssbroute::test;
using Kind = ObservationKind;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

constexpr InstanceNumber at_shop = 0;
constexpr InstanceNumber at_store = 1;
constexpr InstanceNumber at_hub = 2;
constexpr InstanceNumber at_spare = 3;

inline std::string address_of(std::string const& name) { return "TCP://" + name + ".example:4022"; }
inline Event event(Seconds when, EventKind kind) { return {start.after_seconds(when), std::move(kind)}; }
inline Event send(Seconds when, std::string message) { return event(when, SendMessage{std::move(message)}); }
inline Event send_reply(Seconds when, std::string message) {
    return event(when, SendMessage{std::move(message), 0, SentBy::target});
}
inline Event down(Seconds when, InstanceNumber instance) {
    return event(when, InstanceReach{instance, Reach::down});
}
inline Event up(Seconds when, InstanceNumber instance) {
    return event(when, InstanceReach{instance, Reach::up});
}
inline Event cut(Seconds when, InstanceNumber from = at_shop) {
    return event(when, LinkReach{from, at_store, Reach::down});
}
inline Event repair(Seconds when, InstanceNumber from = at_shop) {
    return event(when, LinkReach{from, at_store, Reach::up});
}
inline Event fail_over(Seconds when) { return event(when, RoleChanged{at_spare, MirrorRole::principal}); }
inline Event restore(Seconds when) {
    return event(when, IdentifierChanged{{at_store, "Parts"}, BrokerIdentifier(guid_2)});
}
inline Event request_ended(Seconds when, InstanceNumber instance = at_shop) {
    return event(when, RequestEnded{instance, ServiceName("OrderParts")});
}
inline Event acknowledge(Seconds when, std::string message = "m") {
    return event(when, Acknowledge{std::move(message)});
}
inline Event create_route(Seconds when, Route route, Endpoint table = {at_shop, "Shop"}) {
    return event(when, RouteCreated{std::move(table), std::move(route)});
}
inline Event alter_route(Seconds when, Route route, Endpoint table = {at_shop, "Shop"}) {
    return event(when, RouteAltered{std::move(table), std::move(route)});
}
inline Event drop_route(Seconds when, std::string name, Endpoint table = {at_shop, "Shop"}) {
    return event(when, RouteDropped{std::move(table), std::move(name)});
}
inline Event end(Seconds when) { return event(when, Advance{}); }

inline Observation step(Seconds when, std::string instance, std::string message, Kind kind,
                        std::string object = {}) {
    if (entry(kind).object == "address") object = Address(address_of(object)).canonical();
    return {start.after_seconds(when), std::move(instance), std::move(message), Part::message, kind,
            std::move(object)};
}
inline Observation answer(Seconds when, std::string instance, Kind kind, std::string object = {},
                          std::string message = "m") {
    auto result = step(when, std::move(instance), std::move(message), kind, std::move(object));
    result.part = Part::acknowledgement;
    return result;
}
inline Observation delivery(Seconds when, std::string message = "m") {
    return step(when, "store", std::move(message), Kind::deliver, "Parts");
}
inline Observation route_request(Seconds when, std::string instance = "shop", std::string message = "m") {
    return step(when, std::move(instance), std::move(message), Kind::request_route, "OrderParts");
}
inline History direct(Seconds when, std::string const& message = "m", Kind arrival = Kind::deliver) {
    return {step(when, "shop", message, Kind::send, "store"), step(when, "store", message, arrival, "Parts")};
}
inline History pinning(Seconds when, std::string const& message = "m") {
    return {answer(when, "store", Kind::send, "shop", message),
            answer(when, "shop", Kind::pin, guid_1, message)};
}
inline History joined(std::initializer_list<History> parts) {
    History result;
    for (auto const& part : parts) result.insert(result.end(), part.begin(), part.end());
    return result;
}

inline Route route_to(std::string const& name) { return route("Out").to("OrderParts").at(address_of(name)); }
inline Route route_to(std::string const& name, std::string identifier) {
    return route(name).to("OrderParts").with(std::move(identifier)).at(address_of(name));
}
inline Route return_route(std::string const& name = "shop") {
    return route("Back").to("Orders").at(address_of(name));
}
inline Route catch_all_route() { return route("Any").at(address_of("store")); }
inline Route mirrored_route() {
    return route("Out")
        .to("OrderParts")
        .with(guid_1)
        .at(address_of("store"))
        .mirrored_at(address_of("spare"));
}
inline Route dynamic_route() {
    return route("Dynamic").to(dynamic_routing_service).at(address_of("directory"));
}

// The shop sends to the store, which has a mirror. Nothing is acknowledged or resent unless a test says so.
class ValidatorTest : public testing::Test {
public:
    void set_up(std::vector<Route> routes, std::vector<Event> events) {
        auto const parts_database = [] { return target(guid_1).routing_by({return_route()}); };
        parts.instances = {
            instance(
                "shop",
                {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by(std::move(routes))}),
            instance("store", {parts_database()}), forwarder("hub", {route_to("store")}),
            instance("spare", {parts_database()})};
        parts.instances[1].mirrored_databases = {{"Parts", MirrorRole::principal}};
        parts.instances[3].mirrored_databases = {{"Parts", MirrorRole::mirror}};
        parts.events = std::move(events);
    }

    // Both sides are at the shop.
    void set_up_local(std::vector<Route> routes, std::vector<Event> events) {
        parts.instances = {instance(
            "shop",
            {database("Shop").identified_by(guid_3).offering({"Orders"}).routing_by(std::move(routes)),
             target(guid_1).routing_by({route("Local")})})};
        parts.events = std::move(events);
    }

    // Replaces the hub with a second target.
    void add_depot() {
        parts.instances[at_hub] = instance("depot", {target(guid_2).routing_by({return_route()})});
    }

    void add_second_conversation() {
        parts.conversations.push_back(
            {"d", {at_shop, "Shop"}, ServiceName("Orders"), ServiceName("OrderParts")});
    }

    // "permitted", or the verdict with the wrong step's index and the first rule.
    [[nodiscard]] std::string verdict(History const& history, Level level = Level::steps) const {
        auto const found = judged(history, level);
        if (found.verdict == Check::Verdict::permitted) return "permitted";
        auto const place =
            found.verdict == Check::Verdict::incomplete ? "missing" : std::to_string(found.place);
        return place + " " + std::string(found.rules.at(0));
    }
    [[nodiscard]] Check judged(History const& history, Level level = Level::steps) const {
        return check(Timeline::create(parts).value(), profile, history, {timing, level, checks});
    }
    // The steps that the report suggests, each with its rules over time: "deliver ORDER-1".
    [[nodiscard]] std::vector<std::string> suggestions(History const& history) const {
        auto const found = judged(history);
        std::vector<std::string> result;
        for (auto const& suggested : found.instead) {
            auto& text = result.emplace_back(entry(suggested.kind).word);
            for (auto const& one : rules_over_time)
                if (suggested.rules_over_time.contains(one.rule)) text.append(" ").append(id(one.rule));
        }
        return result;
    }
    [[nodiscard]] std::string deliveries(History const& history) const {
        return verdict(history, Level::deliveries);
    }

    TimelineParts parts{start,
                        {.resend_after = {}, .acknowledgements = Acknowledgements::by_event},
                        {},
                        {{"c", {at_shop, "Shop"}, ServiceName("Orders"), ServiceName("OrderParts")}}};
    ProfileOverTime profile;
    Timing timing;
    // A test selects one check if the other would reject its histories too.
    Checks checks = Checks::both;
};

}  // namespace ssbroute::validator_test
