#include "delivery/timeline/decided.hpp"

#include <utility>
#include <variant>
#include <vector>

#include "routing/routing_process.hpp"
#include "routing/sending_on.hpp"

namespace ssbroute::delivery {
namespace {

class CopyRouter final : public Arbiter, public Observer {
public:
    CopyRouter(bool is_message, ProfileOverTime const& profile, Arbiter& arbiter, Observer& observer)
        : is_message_(is_message), profile_(profile), arbiter_(arbiter), observer_(observer) {}

    RoutedCopy route(Scenario const& scenario) {
        decided_.service = scenario.message().to_service_name;
        decided_.carried = scenario.message().to_broker_instance;
        auto outcome = RoutingProcess(scenario).run(*this, *this);
        if (identical_.size() > 1) decided_.route = identical_[pick(Rule::choose_0, identical_.size())].name;
        return {std::move(outcome), std::move(decided_)};
    }

    std::size_t pick(Rule rule, std::size_t alternatives) override {
        return arbiter_.pick(rule, alternatives);
    }

    AnswerNumber answer(Reading reading) override {
        if (reading == Reading::route_identifier && !is_message_)
            return static_cast<AnswerNumber>(RouteIdentifier::not_carried);
        return arbiter_.answer(reading);
    }

    void passed(Step const& step) override {
        observer_.passed(step);
        decided_.rules.insert(step.rule);
        track_identical_routes(step);
        if (auto const* found = std::get_if<TableFound>(&step.finding)) decided_.table = found->database.name;
        if (auto const* chosen = std::get_if<RouteChosen>(&step.finding)) record(chosen->route);
        if (step.rule == Rule::send_1 || step.rule == Rule::loop_1)
            decided_.carried = routing::identifier_on_leaving(decided_.carried, decided_.identifier, *this);
        if (step.rule == Rule::forward_2 && forwarder_adds_identifier())
            decided_.carried = decided_.identifier;
    }

    void handed_on(Step const& step) override { observer_.handed_on(step); }

private:
    // Any of several identical routes may represent them. The pick matters only for mirrored routes, which
    // each have their own state.
    void track_identical_routes(Step const& step) {
        if (step.rule == Rule::loop_1) identical_.clear();
        auto const* matched = std::get_if<RoutesFound>(&step.finding);
        if (matched != nullptr && step.rule == Rule::choose_0)
            identical_.assign(matched->routes.begin(), matched->routes.end());
        if (auto const* chosen = std::get_if<RouteChosen>(&step.finding))
            std::erase_if(identical_, [&route = chosen->route](Route const& one) {
                return !one.mirror_address || one.mirror_address != route.mirror_address ||
                       one.address != route.address || one.broker_instance != route.broker_instance;
            });
    }

    void record(Route const& chosen) {
        decided_.route = chosen.name;
        decided_.identifier = chosen.broker_instance;
        if (decided_.rules.contains(Rule::match_3) && !decided_.rules.contains(Rule::scope_2))
            decided_.picked = chosen.broker_instance;
    }

    [[nodiscard]] bool forwarder_adds_identifier() const {
        return is_message_ && !decided_.carried && decided_.identifier &&
               profile_.answer<ForwarderIdentifier>() == ForwarderIdentifier::added;
    }

    bool is_message_;
    ProfileOverTime const& profile_;
    Arbiter& arbiter_;
    Observer& observer_;
    std::vector<Route> identical_;
    Decided decided_;
};

}  // namespace

RoutedCopy route_copy(Scenario const& scenario, bool is_message, ProfileOverTime const& profile,
                      Arbiter& arbiter, Observer& observer) {
    return CopyRouter(is_message, profile, arbiter, observer).route(scenario);
}

}  // namespace ssbroute::delivery
