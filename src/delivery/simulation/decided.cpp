#include "delivery/simulation/decided.hpp"

#include <utility>
#include <variant>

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
        if (auto const* found = std::get_if<TableFound>(&step.finding)) decided_.table = found->database.name;
        if (auto const* chosen = std::get_if<RouteChosen>(&step.finding)) record(chosen->route);
        if (step.rule == Rule::send_1 || step.rule == Rule::loop_1)
            decided_.carried = routing::identifier_on_leaving(decided_.carried, decided_.identifier, *this);
        if (step.rule == Rule::forward_2 && forwarder_adds_identifier())
            decided_.carried = decided_.identifier;
    }

    void handed_on(Step const& step) override { observer_.handed_on(step); }

private:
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
    Decided decided_;
};

}  // namespace

RoutedCopy route_copy(Scenario const& scenario, bool is_message, ProfileOverTime const& profile,
                      Arbiter& arbiter, Observer& observer) {
    return CopyRouter(is_message, profile, arbiter, observer).route(scenario);
}

}  // namespace ssbroute::delivery
