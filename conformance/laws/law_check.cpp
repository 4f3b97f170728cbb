#include "conformance/laws/law_check.hpp"

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <string>
#include <utility>
#include <variant>

#include "conformance/delta_debugging.hpp"
#include "conformance/derived/request_json.hpp"
#include "conformance/generation/conventions.hpp"
#include "conformance/laws/law_scenarios.hpp"
#include "conformance/verdicts/evidence.hpp"

namespace ssbroute::conformance {
namespace {

std::string question_of(generation::ScenarioParts const& parts) {
    return formats::to_line(request_json(parts));
}

bool is_optional_scenario(generation::ScenarioParts const& parts) { return !convention_of(parts).empty(); }

// Returns nullopt for `unsupported`.
Expected<std::optional<Outcomes>> permitted_set_in(Response const& reply) {
    if (std::holds_alternative<Unsupported>(reply)) return std::nullopt;
    if (auto const* whole = std::get_if<WholeSet>(&reply)) return outcomes_of(whole->outcomes);
    return tl::unexpected(Error{"", "--laws needs answers that list all permitted outcomes, but got " +
                                        formats::to_line(write_response(reply))});
}

enum class CheckResult : std::uint8_t { not_applicable, held, skipped, tolerated, broken };

struct LawCheck {
    CheckResult result;
    /// Set if the result is `broken`.
    std::optional<Counterexample> counterexample = std::nullopt;
};

class LawTester {
public:
    LawTester(Law const& law, Profile const& profile, AskForReply const& ask, Conventions conventions)
        : law_(law), profile_(profile), ask_(ask), conventions_(conventions) {}

    [[nodiscard]] Expected<LawCheck> check(generation::ScenarioParts parts) const {
        if (conventions_ == Conventions::optional) avoid_conventions(parts);
        avoid_exceptions(parts, profile_);
        auto prediction = law_.predict(parts, profile_);
        if (prediction.scenarios.size() == 1 &&
            question_of(prediction.scenarios.front()) == question_of(parts))
            return LawCheck{CheckResult::not_applicable};
        if (conventions_ == Conventions::optional &&
            (is_optional_scenario(parts) || std::ranges::any_of(prediction.scenarios, is_optional_scenario)))
            return LawCheck{CheckResult::not_applicable};
        // The scenario itself comes first, and then the related ones.
        std::vector<Outcomes> answers;
        for (std::size_t i = 0; i <= prediction.scenarios.size(); ++i) {
            auto const& scenario = i == 0 ? parts : prediction.scenarios[i - 1];
            auto const reply = ask_(scenario);
            if (reply && is_tolerated(scenario, *reply)) return LawCheck{CheckResult::tolerated};
            auto outcomes = reply.and_then(permitted_set_in);
            if (!outcomes) return tl::unexpected(outcomes.error());
            if (!*outcomes) return LawCheck{CheckResult::skipped};
            answers.push_back(std::move(**outcomes));
        }
        auto const predicted = prediction.conclude({answers.begin() + 1, answers.end()});
        if (predicted == answers.front()) return LawCheck{CheckResult::held};
        return LawCheck{CheckResult::broken, Counterexample{std::move(parts), answers.front(),
                                                            std::move(prediction.scenarios), predicted}};
    }

    void shrink(Counterexample& smallest) const {
        auto parts = smallest.scenario;
        auto const is_broken = [&] {
            if (!parts.build()) return false;
            auto checked = check(parts);
            if (!checked || !checked->counterexample) return false;
            smallest = std::move(*checked->counterexample);
            return true;
        };
        for (auto& database : parts.databases) {
            remove_unneeded(database.routes, is_broken);
            remove_unneeded(database.services, is_broken);
        }
        remove_unneeded(parts.databases, is_broken);
        remove_unneeded(parts.pending_route_requests, is_broken);
        remove_unneeded(parts.addresses, is_broken);
    }

private:
    [[nodiscard]] bool is_tolerated(generation::ScenarioParts const& parts, Response const& reply) const {
        if (conventions_ == Conventions::required) return false;
        // Every tolerated set has a drop, so most replies do not need the oracle.
        auto const* set = std::get_if<WholeSet>(&reply);
        if (set != nullptr && !outcomes_of(set->outcomes).contains(Drop{})) return false;
        Expectation const expectation(parts.built());
        return !expectation.is_right(reply, answers_in(delivery::ProfileOverTime{profile_})) &&
               !expectation.tolerance(reply, {}).empty();
    }

    Law law_;
    Profile profile_;
    std::reference_wrapper<AskForReply const> ask_;
    Conventions conventions_;
};

// The database Parts has the target service, and the searched table has one route.
generation::ScenarioParts with_one_route(std::optional<std::string> origin, Address const& address) {
    ServiceName const service("OrderParts");
    generation::ScenarioParts parts{
        .message_forwarding = MessageForwarding::enabled,
        .databases = {{.name = "msdb"}, {.name = "Parts", .services = {service}}},
        .message = {.origin_database = std::move(origin), .to_service_name = service}};
    parts.searched().routes = {Route{.name = "R", .remote_service_name = service, .address = address}};
    return parts;
}

std::vector<Control> controls() {
    Address const local("LOCAL");
    Address const remote("TCP://parts.example:4022");
    return {{with_one_route("Sales", local), Deliver{"Parts"}},
            {with_one_route("Sales", remote), Send{remote}},
            {with_one_route(std::nullopt, local), Deliver{"Parts"}},
            {with_one_route(std::nullopt, remote), Forward{remote}}};
}

// A scenario that permits `outcome` only under the non-preferred answer to `reading`.
struct ReadingProbe {
    Reading reading;
    generation::ScenarioParts scenario;
    Outcome outcome;
};

std::vector<ReadingProbe> reading_probes() {
    using generation::ScenarioParts;
    Address const remote("TCP://parts.example:4022");
    Address const own("TCP://sales.example:4022");
    BrokerIdentifier const identifier("a0000000-0000-4000-8000-000000000000");
    std::vector<ReadingProbe> probes;
    auto const add = [&](Reading reading, Outcome outcome, auto const& change) {
        auto parts = with_one_route("Sales", remote);
        parts.now = generation::noon();
        parts.database("msdb").routes = {{"R", {}, {}, {}, Address("LOCAL"), {}}};
        change(parts, parts.searched().routes.front());
        probes.push_back({reading, std::move(parts), std::move(outcome)});
    };
    add(Reading::expiry_instant, Send{remote},
        [](ScenarioParts& parts, Route& route) { route.lifetime = parts.now; });
    add(Reading::expired_route_existing_conversation, Send{remote}, [](ScenarioParts& parts, Route& route) {
        parts.message.conversation_begun_at = generation::seconds_after_noon(-2);
        route.lifetime = generation::seconds_after_noon(-1);
    });
    add(Reading::pending_request_for, Delay{}, [](ScenarioParts& parts, Route& route) {
        parts.pending_route_requests = {ServiceName("Other")};
        route.remote_service_name = ServiceName(dynamic_routing_service);
    });
    add(Reading::identifier_only_route, Send{remote}, [&](ScenarioParts& /*parts*/, Route& route) {
        route.remote_service_name.reset();
        route.broker_instance = identifier;
    });
    add(Reading::identical_routes, Send{remote}, [&](ScenarioParts& parts, Route& route) {
        route.broker_instance = identifier;
        auto mirrored = route;
        mirrored.mirror_address = own;
        generation::add_route(parts.searched(), std::move(mirrored));
    });
    add(Reading::only_route, Deliver{"Parts"}, [&](ScenarioParts& parts, Route& route) {
        route.address = Address("LOCAL");
        parts.message.to_broker_instance = identifier;
        parts.database("Parts") = {"Parts", identifier};
    });
    add(Reading::self_address, Deliver{"Parts"}, [&](ScenarioParts& parts, Route& route) {
        parts.addresses = {own};
        parts.database("Parts").service_broker_guid = route.broker_instance = identifier;
        route.mirror_address = own;
    });
    add(Reading::transport_self_address, Send{own}, [&](ScenarioParts& parts, Route& route) {
        parts.addresses = {own};
        parts.message.to_service_name = ServiceName(own.text() + "/OrderParts");
        route.remote_service_name.reset();
        route.address = Address("TRANSPORT");
    });
    add(Reading::route_identifier, Deliver{"Parts"}, [&](ScenarioParts& parts, Route& route) {
        parts.addresses = {route.address};
        route.broker_instance = identifier;
    });
    add(Reading::mirrored_self_address, Send{own, remote}, [&](ScenarioParts& parts, Route& route) {
        parts.addresses = {own};
        route.broker_instance = identifier;
        route.mirror_address = std::exchange(route.address, own);
    });
    // No law depends on the remaining readings, but the default profile settles them.
    add(Reading::dynamic_routing_order, Send{remote}, [&](ScenarioParts& parts, Route& route) {
        route.remote_service_name = ServiceName(dynamic_routing_service);
        generation::add_route(parts.searched(), {"Any", {}, {}, {}, remote, {}});
    });
    add(Reading::absent_service_outgoing, Drop{}, [](ScenarioParts& parts, Route& route) {
        parts.database("Parts").services.clear();
        route.address = Address("LOCAL");
    });
    add(Reading::absent_service_incoming, Delay{}, [](ScenarioParts& parts, Route& /*route*/) {
        parts.database("Parts").services.clear();
        parts.message.origin_database.reset();
    });
    add(Reading::no_match_incoming, Drop{}, [](ScenarioParts& parts, Route& /*route*/) {
        parts.database("msdb").routes.clear();
        parts.message.origin_database.reset();
    });
    add(Reading::forwarding_inactive, Delay{}, [&](ScenarioParts& parts, Route& /*route*/) {
        parts.database("msdb").routes.front().address = remote;
        parts.message_forwarding = MessageForwarding::disabled;
        parts.message.origin_database.reset();
    });
    return probes;
}

}  // namespace

Expected<std::vector<Control>> failed_controls(AskForReply const& ask) {
    std::vector<Control> failed;
    for (auto& control : controls()) {
        auto const outcomes = ask(control.scenario).and_then(permitted_set_in);
        if (!outcomes) return tl::unexpected(outcomes.error());
        if (*outcomes && **outcomes != outcomes_of({control.outcome})) failed.push_back(std::move(control));
    }
    return failed;
}

Expected<Profile> probe_readings(AskForReply const& ask, Conventions conventions) {
    Profile profile;
    for (auto const& probe : reading_probes()) {
        if (conventions == Conventions::optional && is_optional_scenario(probe.scenario)) continue;
        auto const outcomes = ask(probe.scenario).and_then(permitted_set_in);
        if (!outcomes) return tl::unexpected(outcomes.error());
        if (*outcomes && (*outcomes)->contains(probe.outcome)) profile.prefer(probe.reading, 1);
    }
    return profile;
}

Expected<LawResult> check_law(Law const& law, Profile const& profile, AskForReply const& ask,
                              Conventions conventions) {
    LawTester const tester(law, profile, ask, conventions);
    LawResult result{law};
    // Each law gets its own scenarios.
    generation::SeededDice dice(std::accumulate(law.name.begin(), law.name.end(), std::uint64_t{0}));
    for (std::size_t i = 0; i < law.scenarios && !result.counterexample; ++i) {
        auto parts = draw_for_laws(dice);
        law.provoke(dice, parts);
        if (auto const lists = law.shortened_lists; !lists.empty() && dice.percent(15))
            generation::draw_padding(dice, lists[dice.below(lists.size())]).apply(parts);
        auto checked = tester.check(std::move(parts));
        if (!checked) return tl::unexpected(checked.error());
        switch (checked->result) {
            case CheckResult::not_applicable: break;
            case CheckResult::held: ++result.held; break;
            case CheckResult::skipped: ++result.skipped; break;
            case CheckResult::tolerated: ++result.tolerated; break;
            case CheckResult::broken: result.counterexample = std::move(checked->counterexample); break;
        }
    }
    if (result.counterexample) tester.shrink(*result.counterexample);
    return result;
}

}  // namespace ssbroute::conformance
