#include "conformance/laws/laws.hpp"

#include <functional>
#include <gtest/gtest.h>
#include <map>
#include <string>

#include "conformance/laws/law_check.hpp"
#include "conformance/laws/law_scenarios.hpp"
#include "conformance/laws/law_testing.hpp"
#include "model/ascii.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::conformance::law_test {
namespace {

using generation::ScenarioParts;
using Distortion = std::function<void(ScenarioParts&)>;

// The oracle, given a scenario as a faulty router would see it.
AskForReply router(
    Profile const& profile, Distortion const& distort = [](ScenarioParts& /*parts*/) {}) {
    return [=](ScenarioParts parts) -> Expected<Response> {
        distort(parts);
        auto const scenario = parts.build();
        if (!scenario) return Unsupported{};
        RoutingProcess process(*scenario);
        return WholeSet{answer(process, profile, OtherReadings::left_out).permitted};
    };
}

bool breaks(std::string_view name, Distortion const& distort) {
    return check_law(law_named(name), {}, router({}, distort), Conventions::required)
        .value()
        .counterexample.has_value();
}

Profile all_other_answers() {
    Profile profile;
    for (auto const& one : readings) profile.prefer(one.reading, 1);
    return profile;
}

TEST(Laws, HoldUnderPreferredAndOtherReadings) {
    for (auto const& followed : {Profile(), all_other_answers()}) {
        auto const ask = router(followed);
        auto const probed = probe_readings(ask, Conventions::required).value();
        for (auto one : laws()) {
            one.scenarios = 20;
            auto const result = check_law(one, probed, ask, Conventions::required).value();
            EXPECT_FALSE(result.counterexample) << one.name;
            EXPECT_GE(result.held, 8U) << one.name;
        }
    }
}

TEST(Laws, AProbeIsNotMisledByAnotherReading) {
    for (auto const& changed : readings) {
        Profile followed;
        followed.prefer(changed.reading, 1);
        auto const probed = probe_readings(router(followed), Conventions::required).value();
        EXPECT_TRUE(probed == followed || probed == Profile()) << changed.id;
    }
}

// ---- One mistake, for one kind of route and one kind of message

using RouteMistake = std::function<void(Route&, Message const&)>;

void expect_caught_on_every_path(std::string_view name, RouteMistake const& mistake) {
    std::map<std::string, std::function<bool(Route const&)>> const routes = {
        {"LOCAL", [](Route const& r) { return r.address.is_local(); }},
        {"TRANSPORT", [](Route const& r) { return r.address.is_transport(); }},
        {"network", [](Route const& r) { return r.address.is_network() && !r.mirror_address; }},
        {"mirrored", [](Route const& r) { return r.mirror_address.has_value(); }}};
    std::map<std::string, std::function<bool(Message const&)>> const messages = {
        {"outgoing with an identifier",
         [](Message const& m) { return m.origin_database && m.to_broker_instance; }},
        {"incoming without one",
         [](Message const& m) { return !m.origin_database && !m.to_broker_instance; }},
        {"from a target", [](Message const& m) { return m.sent_by == SentBy::target; }}};
    for (auto const& route_kind : routes)
        for (auto const& message_kind : messages) {
            auto const distort = [&](ScenarioParts& parts) {
                if (!message_kind.second(parts.message)) return;
                for (auto& database : parts.databases)
                    for (auto& route : database.routes)
                        if (route_kind.second(route)) mistake(route, parts.message);
            };
            EXPECT_TRUE(breaks(name, distort)) << route_kind.first << " routes, " << message_kind.first;
        }
}

TEST(Laws, CatchAnIgnoredLifetimeOnEveryPath) {
    expect_caught_on_every_path("LIFETIME",
                                [](Route& route, Message const& /*message*/) { route.lifetime.reset(); });
}

TEST(Laws, CatchALiveRouteTreatedAsExpiredOnEveryPath) {
    expect_caught_on_every_path("LIFETIME", [](Route& route, Message const& /*message*/) {
        if (route.lifetime) route.lifetime = UtcTime::from_unix_seconds(0);
    });
}

TEST(Laws, CatchCaseInsensitiveNamesOnEveryPath) {
    expect_caught_on_every_path("UNRELATED", [](Route& route, Message const& message) {
        auto& name = route.remote_service_name;
        if (name && ascii::lower(name->text()) == ascii::lower(message.to_service_name.text()))
            name = message.to_service_name;
    });
}

// ---- A fault for each of the other laws

template <typename Test>
Distortion overlooking(Test test) {
    return [test](ScenarioParts& parts) {
        std::erase_if(parts.searched().routes, [&](Route const& route) { return test(route, parts); });
    };
}

TEST(Laws, CarriedCatchesAnIdentifierThatIsLostInTheLoop) {
    Profile loses_it;
    loses_it.prefer(Reading::route_identifier, static_cast<AnswerNumber>(RouteIdentifier::not_carried));
    EXPECT_TRUE(
        check_law(law_named("CARRIED"), {}, router(loses_it), Conventions::required).value().counterexample);
}

TEST(Laws, ArrivalCatchesAnIgnoredSecondOwnAddress) {
    EXPECT_TRUE(breaks("ARRIVAL", [](ScenarioParts& parts) {
        if (parts.addresses.size() > 1) parts.addresses.pop_back();
    }));
}

TEST(Laws, DisabledCatchesADisabledBrokerTreatedAsEnabled) {
    EXPECT_TRUE(
        breaks("DISABLED", [](ScenarioParts& parts) { parts.database("C").broker = Broker::enabled; }));
}

TEST(Laws, MsdbCatchesIgnoredServicesInMsdb) {
    EXPECT_TRUE(breaks("MSDB", [](ScenarioParts& parts) { parts.database("msdb").services.clear(); }));
}

TEST(Laws, ReplyCatchesRepliesThatOverlookMirroredRoutes) {
    EXPECT_TRUE(breaks("REPLY", overlooking([](Route const& route, ScenarioParts const& parts) {
                           return route.mirror_address && parts.message.sent_by == SentBy::target;
                       })));
}

TEST(Laws, DynamicCatchesAnOverlookedRemoteDynamicRoutingService) {
    EXPECT_TRUE(breaks("DYNAMIC", overlooking([](Route const& route, ScenarioParts const& /*parts*/) {
                           return generation::is_to_dynamic_routing(route) && route.address.is_network();
                       })));
}

TEST(Laws, TransportCatchesAnAddressInTheNameThatOverridesLocalRoutes) {
    EXPECT_TRUE(breaks("TRANSPORT", overlooking([](Route const& route, ScenarioParts const& parts) {
                           return route.address.is_local() &&
                                  Address::that_begins(parts.message.to_service_name.text());
                       })));
}

TEST(Laws, OrderCatchesARouteThatIsSkippedByName) {
    EXPECT_TRUE(breaks("ORDER", overlooking([](Route const& route, ScenarioParts const& /*parts*/) {
                           return route.name == "AutoCreatedLocal";
                       })));
}

TEST(Laws, RenamingCatchesIdentifiersThatAreComparedAsText) {
    EXPECT_TRUE(breaks("RENAMING", overlooking([](Route const& route, ScenarioParts const& parts) {
                           auto const& given = parts.message.to_broker_instance;
                           return given && route.broker_instance &&
                                  route.broker_instance->text() != given->text();
                       })));
}

}  // namespace
}  // namespace ssbroute::conformance::law_test
