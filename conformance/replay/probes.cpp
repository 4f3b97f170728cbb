#include "conformance/replay/probes.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "conformance/generation/conventions.hpp"
#include "conformance/verdicts/readings.hpp"
#include "conformance/verdicts/tolerance.hpp"
#include "model/match.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::conformance::replays {
namespace {

// A database that moves back is as it was in `golden`.
void apply(delivery::EventKind const& change, ScenarioParts const& golden, ScenarioParts& state) {
    using namespace delivery;
    auto const routes = [&](Endpoint const& table) -> auto& { return state.database(table.database).routes; };
    auto const erase = [](auto& named, std::string const& name) {
        std::erase_if(named, [&](auto const& one) { return one.name == name; });
    };
    std::visit(
        Match{[&](RouteCreated const& one) { routes(one.table).push_back(one.route); },
              [&](RouteAltered const& one) {
                  for (auto& route : routes(one.table))
                      if (route.name == one.route.name) route = one.route;
              },
              [&](RouteDropped const& one) { erase(routes(one.table), one.route); },
              [&](RequestEnded const& one) { std::erase(state.pending_route_requests, one.service); },
              [&](BrokerChanged const& one) { state.database(one.database.database).broker = one.broker; },
              [&](IdentifierChanged const& one) {
                  state.database(one.database.database).service_broker_guid = one.identifier;
              },
              [&](DatabaseMoved const& one) {
                  erase(state.databases, one.database.database);
                  if (one.to == here) state.databases.push_back(golden.database(one.database.database));
              },
              [](auto const&) {}},
        change);
}

// A reply is addressed to the service and the database that began its conversation.
bool can_occur(ScenarioParts const& parts) {
    auto const& message = parts.message;
    auto const lacks_service = [&](generation::DatabaseParts const& one) {
        return one.service_broker_guid == message.to_broker_instance &&
               std::count(one.services.begin(), one.services.end(), message.to_service_name) == 0;
    };
    return message.sent_by == SentBy::initiator ||
           (message.to_broker_instance &&
            std::none_of(parts.databases.begin(), parts.databases.end(), lacks_service));
}

// The suite of decisions tolerates other replies for a mirrored route without an identifier, and for a loop.
std::optional<std::vector<Outcome>> permitted_outcomes(ScenarioParts const& parts) {
    auto const scenario = parts.build();
    if (!scenario || !can_occur(parts) || !generation::convention_of(parts).empty()) return std::nullopt;
    RoutingProcess process(*scenario);
    auto permitted = answer(process, {}, OtherReadings::left_out).permitted;
    if (!tolerated_replies(scenario->instance(), permitted, bit(Reading::self_address)).empty())
        return std::nullopt;
    return permitted;
}

}  // namespace

std::optional<std::vector<Probe>> probes_of(ScenarioParts const& golden, std::vector<Round> const& rounds) {
    std::vector<Probe> probes;
    auto state = golden;
    for (std::size_t i = 0; i < rounds.size(); ++i) {
        for (auto const& change : rounds[i].changes) apply(change, golden, state);
        state.now = start_of(i).after_seconds(1);
        for (auto const& message :
             rounds[i].messages.empty() ? std::vector{golden.message} : rounds[i].messages) {
            state.message = message;
            auto permitted = permitted_outcomes(state);
            if (!permitted) return std::nullopt;
            probes.push_back({i, state, std::move(*permitted)});
        }
    }
    return probes;
}

}  // namespace ssbroute::conformance::replays
