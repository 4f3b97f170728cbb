#include "diagnosis/estate/router.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "diagnosis/lookup.hpp"
#include "model/route_index.hpp"
#include "routing/decision.hpp"
#include "routing/routes_in_scope.hpp"

namespace ssbroute::diagnosis {
namespace {

// At LOCATE-4, the first alternative is to go back and choose again.
class FirstAlternative final : public Arbiter {
public:
    explicit FirstAlternative(Profile const& profile) : profile_(profile) {}

    std::size_t pick(Rule /*rule*/, std::size_t /*alternatives*/) override { return 0; }
    AnswerNumber answer(Reading reading) override { return profile_.preferred(reading); }

private:
    Profile profile_;
};

}  // namespace

class Router::Recorder final : public Observer {
public:
    explicit Recorder(Router const& router) : router_(router) {}

    void passed(Step const& step) override {
        // The steps after LOOP-1 are those of msdb's table.
        has_looped_ = has_looped_ || step.rule == Rule::loop_1;
        if (has_looped_) return;

        if (step.rule >= Rule::match_1 && step.rule <= Rule::match_7) {
            routing_.matched_by = step.rule;
            if (auto const* found = std::get_if<RoutesFound>(&step.finding))
                routing_.matched = router_.keep(found->routes);
        }
        if (auto const* chosen = std::get_if<RouteChosen>(&step.finding)) {
            auto& choice = routing_.choice.rule == Rule::choose_5 ? routing_.choice : routing_.fallback;
            choice.rule = step.rule;
            if (routing_.matched_by != Rule::match_6) choice.candidates = router_.keep(chosen->candidates);
        }
        if (std::holds_alternative<DatabaseFound>(step.finding)) routing_.is_delivered = true;
        if (step.rule == Rule::transport_2) routing_.lacks_address = true;
    }

    [[nodiscard]] Routing const& routing() const { return routing_; }

private:
    Router const& router_;
    Routing routing_;
    bool has_looped_ = false;
};

Choice const& Routing::remote_choice() const {
    bool const can_leave =
        any_of(choice.candidates, [](Route const& one) { return !one.address.is_local(); });
    return can_leave ? choice : fallback;
}

std::vector<Route const*> Routing::remote_routes() const {
    std::vector<Route const*> routes;
    for (auto const& route : remote_choice().candidates)
        if (!route.address.is_local()) routes.push_back(&route);
    return routes;
}

Router::Router(Instance const& instance, Database const& database, RoutingTable routes, UtcTime now,
               Profile const& profile)
    : instance_(instance),
      origin_(&database == &instance.msdb() ? nullptr : &database),
      now_(now),
      profile_(profile),
      routes_(std::move(routes)) {}

Routing Router::route(ServiceName const& service, std::optional<BrokerIdentifier> const& identifier) const {
    Message message{.to_service_name = service, .to_broker_instance = identifier};
    if (origin_ != nullptr) message.origin_database = origin_->name;
    // This cannot fail: the origin is a database of the instance, and the time is given.
    auto const scenario = Scenario::create(instance_, std::move(message), now_);

    auto const route_among = [&](routing::Routes routes) {
        FirstAlternative arbiter(profile_);
        routing::ListCache cache(arbiter);
        Recorder recorder(*this);
        routing::Decision const decision(*scenario, cache, recorder);
        routing::route_with(decision, routing::expiry_1(decision, Expiry{now_}, routes));
        return recorder.routing();
    };

    // The checks route a message for every service. If one of the service's own routes matches, the later
    // steps do not run, so there is no need to scan the catch-all routes each time.
    auto const named = routes_.named(service.text());
    auto const own = route_among(identifier ? named.with_identifier(*identifier) : named.all());
    return own.matched_by <= Rule::match_3 ? own : route_among(relevant_routes(routes_, service, identifier));
}

Routing Router::route_with_foreign_identifier(ServiceName const& service) const {
    return route(service, BrokerIdentifier("(a database on another server)"));
}

std::span<Route const> Router::keep(std::span<Route const> routes) const {
    if (routes.empty()) return {};
    auto const& service = routes.front().remote_service_name;
    auto const& identifier = routes.front().broker_instance;
    auto const named = service ? routes_.named(service->text()) : routes_.unnamed();
    auto const stored = identifier ? named.with_identifier(*identifier) : named.without_identifier();
    auto const have_same_name = [](Route const& a, Route const& b) { return a.name == b.name; };
    if (std::equal(routes.begin(), routes.end(), stored.begin(), stored.end(), have_same_name)) return stored;

    std::vector<std::string> names;
    for (auto const& one : routes) names.push_back(one.name);
    return copies_.try_emplace(std::move(names), routes.begin(), routes.end()).first->second;
}

}  // namespace ssbroute::diagnosis
