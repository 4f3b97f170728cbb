#include "delivery/judge/decisions.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "delivery/timeline/path_arbiter.hpp"

namespace ssbroute::delivery::validation {
namespace {

constexpr std::size_t most_cached_decisions = 10'000;

std::vector<Way> all_ways(Scenario const& scenario, bool is_message, ProfileOverTime const& profile) {
    std::vector<Way> ways;
    PathArbiter arbiter(profile);
    Observer untraced;
    do {
        ways.push_back({route_copy(scenario, is_message, profile, arbiter, untraced)});
    } while (arbiter.move_on());
    return ways;
}

}  // namespace

Question Decisions::question(std::size_t conversation, SentBy sent_by, std::optional<DatabaseNumber> origin,
                             InstanceNumber at) const {
    auto const& names = chronology_.timeline().conversations()[conversation];
    Question result{origin, at, sent_by,
                    sent_by == SentBy::initiator ? names.to_service_name : names.from_service_name};
    // Without the time, conversations between the same services share their decisions.
    if (chronology_.has_route_lifetimes() &&
        profile_.answer(Reading::expired_route_existing_conversation) ==
            static_cast<AnswerNumber>(ExpiredRouteExistingConversation::kept))
        result.begun = chronology_.dialog(conversation).begun;
    return result;
}

InstanceNumber Decisions::location(Question const& question, View view) const {
    if (!question.origin) return question.at;
    return chronology_.network(view).place(*question.origin, question.at).instance;
}

std::shared_ptr<std::vector<Way> const> Decisions::ways(Question const& question, View view) {
    auto const& network = chronology_.network(view);
    auto const& host = network.instance(location(question, view));
    if (host.reach == Reach::down) return std::make_shared<std::vector<Way>>();
    if (ways_.size() >= most_cached_decisions) ways_.clear();
    auto& cached = ways_[{&host.instance.msdb(), chronology_.expiry_epoch(view.now), question}];
    if (cached) return cached;

    Message message{std::nullopt, question.sent_by, question.service, question.identifier, question.begun};
    if (question.origin) message.origin_database = network.place(*question.origin, question.at).database;
    auto instance =
        question.pending ? with_pending_requests(host.instance, {*question.pending}) : host.instance;
    auto const scenario = Scenario::create(std::move(instance), std::move(message), view.now);
    auto all = all_ways(scenario.value(), question.is_message, profile_);
    for (std::size_t i = all.size(); i-- > 0;) {
        auto const& identifier = all[i].decided.identifier;
        if (!all[i].decided.rules.contains(Rule::choose_1) || !identifier ||
            chronology_.is_mirrored(*identifier))
            continue;
        all.push_back({{all[i].outcome, all[i].decided}, true});
    }
    cached = std::make_shared<std::vector<Way>>(std::move(all));
    return cached;
}

std::vector<NextInstance> Decisions::next_instances(Way const& way, InstanceNumber from, View view) const {
    auto const& network = chronology_.network(view);
    auto const identifier = way.queries_by_service ? std::nullopt : way.decided.identifier;
    std::vector<NextInstance> result;
    auto const add = [&](Address const& address, bool is_partner) {
        auto const there = network.reached(from, address);
        bool const accepts =
            there && (!is_partner || network.claims(*there, identifier, way.decided.service));
        result.push_back({address, there, accepts});
    };
    auto const add_all = [&](auto const& hop) {
        add(hop.address, hop.mirror_address.has_value());
        if (hop.mirror_address) add(*hop.mirror_address, true);
    };
    if (auto const* send = std::get_if<Send>(&way.outcome)) add_all(*send);
    if (auto const* forward = std::get_if<Forward>(&way.outcome)) add_all(*forward);
    return result;
}

bool Decisions::is_passable(std::vector<NextInstance> const& next) const {
    auto const accepting =
        std::count_if(next.begin(), next.end(), [](NextInstance const& one) { return one.accepts; });
    return accepting == 1 || (accepting == 2 && profile_.answer<BothClaim>() == BothClaim::either);
}

std::optional<BrokerIdentifier> Decisions::kept(std::optional<BrokerIdentifier> const& identifier,
                                                Way const& way) const {
    auto const& picked = way.decided.picked;
    return picked && profile_.answer<PickedIdentifier>() == PickedIdentifier::kept ? picked : identifier;
}

bool Decisions::is_open(Question const& question, View view) {
    auto const all = ways(question, view);
    return !all->empty() && std::all_of(all->begin(), all->end(), [&](Way const& way) {
        if (std::holds_alternative<Delay>(way.outcome)) return requests_route(way);
        auto const next = next_instances(way, location(question, view), view);
        return next.empty() || is_passable(next);
    });
}

std::vector<OpenPeriod> const& Decisions::open_periods(Question const& question) {
    auto const [entry, is_new] = open_periods_.try_emplace(question);
    auto& periods = entry->second;
    if (!is_new) return periods;
    for (auto const& phase : chronology_.phases()) {
        auto const instance = location(question, phase.view);
        bool const was_open = !periods.empty() && periods.back().end == never();
        bool const is_now_open = is_open(question, phase.view);
        if (was_open && is_now_open && periods.back().instance == instance) continue;
        if (was_open) periods.back().end = phase.begin;
        if (was_open && phase.begin < periods.back().begin.after_seconds(grace)) periods.pop_back();
        if (is_now_open) periods.push_back({phase.begin, never(), instance});
    }
    return periods;
}

}  // namespace ssbroute::delivery::validation
