#include "delivery/judge/decisions.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <variant>

#include "delivery/timeline/path_arbiter.hpp"

namespace ssbroute::delivery::judge {
namespace {

constexpr std::size_t most_cached_decisions = 10'000;
constexpr std::size_t work_per_decision = 100;

}  // namespace

std::vector<DecisionResult> Decisions::all_results(Scenario const& scenario, bool is_message) {
    PathArbiter arbiter(profile_);
    Observer untraced;
    std::vector<DecisionResult> all = {{route_copy(scenario, is_message, profile_, arbiter, untraced)}};
    is_past_limit_ = is_past_limit_ || (arbiter.has_choice() && has_too_many_ways(scenario, profile_));
    while (!is_past_limit_ && arbiter.move_on())
        all.push_back({route_copy(scenario, is_message, profile_, arbiter, untraced)});
    return all;
}

DecisionInput Decisions::decision_input(std::size_t conversation, SentBy sent_by,
                                        std::optional<DatabaseNumber> origin, InstanceNumber at) const {
    auto const& names = chronology_.timeline().conversations()[conversation];
    DecisionInput result{origin, at, sent_by,
                         sent_by == SentBy::initiator ? names.to_service_name : names.from_service_name};
    // Without the time, conversations between the same services share their decisions.
    if (chronology_.has_route_lifetimes() &&
        profile_.answer(Reading::expired_route_existing_conversation) ==
            static_cast<AnswerNumber>(ExpiredRouteExistingConversation::kept))
        result.begun = chronology_.dialog(conversation).begun;
    return result;
}

InstanceNumber Decisions::location(DecisionInput const& input, NetworkView view) const {
    if (!input.origin) return input.at;
    return chronology_.network(view).place(*input.origin, input.at).instance;
}

std::shared_ptr<std::vector<DecisionResult> const> Decisions::results(DecisionInput const& input,
                                                                      NetworkView view) {
    auto const& network = chronology_.network(view);
    auto const at = location(input, view);
    auto const& host = network.instance(at);
    if (host.reach == Reach::down) return std::make_shared<std::vector<DecisionResult>>();
    if (results_.size() >= most_cached_decisions) results_.clear();
    auto const& timeline = chronology_.timeline();
    auto const* origin = input.origin ? &network.place(*input.origin, input.at).database : nullptr;
    auto const routes = timeline.last_route_change(at, origin, input.service, input.identifier, view.version);
    auto& cached = results_[{host.cache_key(), routes, chronology_.expiry_epoch(view.now), input}];
    if (cached) return cached;

    Message message{std::nullopt, input.sent_by, input.service, input.identifier, input.begun};
    if (origin != nullptr) message.origin_database = *origin;
    auto instance = timeline.instance_for(message, at, view.version);
    if (input.pending) instance = with_pending_requests(instance, {*input.pending});
    auto all = all_results(Scenario::create(instance, message, view.now).value(), input.is_message);
    // An instance need not recognize a listener that it holds as its own address.
    if (auto const& listed = timeline.instances()[at].instance;
        instance.addresses().size() > listed.addresses().size() &&
        std::any_of(all.begin(), all.end(),
                    [](auto const& one) { return one.decided.rules.contains(Rule::loop_1); }))
        for (auto& one :
             all_results(Scenario::create(with_addresses_of(listed, instance), message, view.now).value(),
                         input.is_message))
            all.push_back(std::move(one));
    chronology_.count_work(work_per_decision * all.size());
    for (std::size_t i = all.size(); i-- > 0;) {
        auto const& identifier = all[i].decided.identifier;
        if (!all[i].decided.rules.contains(Rule::choose_1) || !identifier ||
            chronology_.is_mirrored(*identifier))
            continue;
        all.push_back({{all[i].outcome, all[i].decided}, true});
    }
    cached = std::make_shared<std::vector<DecisionResult>>(std::move(all));
    return cached;
}

std::vector<NextInstance> Decisions::next_instances(DecisionResult const& decision, InstanceNumber from,
                                                    NetworkView view) const {
    auto const& network = chronology_.network(view);
    auto const identifier = decision.queries_by_service ? std::nullopt : decision.decided.identifier;
    std::vector<NextInstance> result;
    auto const add = [&](Address const& address, bool is_partner) {
        auto const there = network.reached(from, address);
        bool const accepts =
            there && (!is_partner || network.claims(*there, identifier, decision.decided.service));
        result.push_back({address, there, accepts});
    };
    auto const add_all = [&](auto const& hop) {
        add(hop.address, hop.mirror_address.has_value());
        if (hop.mirror_address) add(*hop.mirror_address, true);
    };
    if (auto const* send = std::get_if<Send>(&decision.outcome)) add_all(*send);
    if (auto const* forward = std::get_if<Forward>(&decision.outcome)) add_all(*forward);
    return result;
}

bool Decisions::is_passable(std::vector<NextInstance> const& next) const {
    auto const accepting =
        std::count_if(next.begin(), next.end(), [](NextInstance const& one) { return one.accepts; });
    return accepting == 1 || (accepting == 2 && profile_.answer<BothClaim>() == BothClaim::either);
}

std::optional<BrokerIdentifier> Decisions::kept(std::optional<BrokerIdentifier> const& identifier,
                                                DecisionResult const& decision) const {
    auto const& picked = decision.decided.picked;
    return picked && profile_.answer<PickedIdentifier>() == PickedIdentifier::kept ? picked : identifier;
}

bool Decisions::can_loop(DecisionInput const& input, NetworkView view) {
    std::map<DecisionInput, bool> on_path;
    return can_loop(input, view, on_path);
}

bool Decisions::can_loop(DecisionInput const& input, NetworkView view,
                         std::map<DecisionInput, bool>& on_path) {
    auto const [visit, is_new] = on_path.try_emplace(input, true);
    if (!is_new) return visit->second;
    // A pending request changes the outcome of MATCH-4.
    for (auto const& pending : {std::optional<ServiceName>(), std::optional(input.service)}) {
        auto asked = input;
        asked.pending = pending;
        auto const all = results(asked, view);
        for (auto const& decision : *all)
            for (auto const& next : next_instances(decision, input.at, view)) {
                auto const to = chronology_.network(view).resolve(input.at, next.address);
                auto there = input;
                there.at = to.value_or(0);
                there.identifier = decision.decided.carried;
                if (to && can_loop(there, view, on_path)) return true;
            }
    }
    return visit->second = false;
}

bool Decisions::guarantees_progress(DecisionInput const& input, NetworkView view) {
    auto const all = results(input, view);
    return !all->empty() && std::all_of(all->begin(), all->end(), [&](DecisionResult const& decision) {
        if (std::holds_alternative<Delay>(decision.outcome)) return requests_route(decision);
        auto const next = next_instances(decision, location(input, view), view);
        return next.empty() || is_passable(next);
    });
}

std::vector<ProgressPeriod> const& Decisions::progress_periods(DecisionInput const& input) {
    auto const [entry, is_new] = progress_periods_.try_emplace(input);
    auto& periods = entry->second;
    if (!is_new) return periods;
    std::set<InstanceNumber> involved;
    for (std::size_t i = 0; i < chronology_.phases().size(); i = chronology_.next_phase(i, involved)) {
        auto const& phase = chronology_.phases()[i];
        auto const instance = location(input, phase.view);
        involved = {instance};
        auto const all = results(input, phase.view);
        for (auto const& decision : *all)
            for (auto const& next : next_instances(decision, instance, phase.view))
                involved.insert(
                    chronology_.network(phase.view).resolve(instance, next.address).value_or(instance));
        bool const was_guaranteed = !periods.empty() && periods.back().end == never();
        bool const is_guaranteed = guarantees_progress(input, phase.view);
        if (was_guaranteed && is_guaranteed && periods.back().instance == instance) continue;
        if (was_guaranteed) periods.back().end = phase.begin;
        if (was_guaranteed && phase.begin < periods.back().begin.after_seconds(grace)) periods.pop_back();
        if (is_guaranteed) periods.push_back({phase.begin, never(), instance});
    }
    return periods;
}

}  // namespace ssbroute::delivery::judge
