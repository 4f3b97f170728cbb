#include "conformance/verdicts/verdict.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "conformance/generation/scenario_parts.hpp"
#include "conformance/verdicts/outcome_text.hpp"
#include "conformance/verdicts/settled_readings.hpp"
#include "model/match.hpp"

namespace ssbroute::conformance {
namespace {

using formats::GoldenCase;

bool contains(std::span<Outcome const> outcomes, Outcome const& wanted) {
    return std::any_of(outcomes.begin(), outcomes.end(),
                       [&](Outcome const& one) { return same(one, wanted); });
}

std::string expected(GoldenCase const& golden) {
    return fmt::format("expected {}{}", golden.permitted.size() > 1 ? "one of " : "",
                       text(std::span<Outcome const>(golden.permitted)));
}

// Whether a reply arrives, from outside or by LOOP-1, with an identifier that only disabled databases have.
bool is_reply_for_disabled_database(GoldenCase const& golden) {
    auto const& message = golden.scenario.message();
    auto const& instance = golden.scenario.instance();
    bool const is_incoming =
        !message.origin_database || std::count(golden.rules.begin(), golden.rules.end(), Rule::loop_1) > 0;
    return is_incoming && message.sent_by == SentBy::target && message.to_broker_instance &&
           !instance.databases_listing(*message.to_broker_instance).empty() &&
           instance.database_with_identifier(*message.to_broker_instance) == nullptr;
}

// Whether a target's outgoing message would get this response if its database had the routes of msdb (C-16).
bool is_reply_through_msdb(Scenario const& scenario, Answers answers, Response const& response) {
    if (scenario.origin() == nullptr || scenario.message().sent_by != SentBy::target) return false;
    auto parts = generation::ScenarioParts::of(scenario);
    parts.searched().routes = parts.database("msdb").routes;
    RoutingProcess process(parts.built());
    // The verdict does not need this search, so a table with too many paths only loses the remark.
    constexpr Limits budget{.ways = 100'000};
    auto const found = answer_within(budget, process, profile_of(answers), OtherReadings::left_out);
    if (!found) return false;
    if (auto const* one = std::get_if<OneOutcome>(&response)) return contains(found->permitted, one->outcome);
    auto const* set = std::get_if<WholeSet>(&response);
    return set != nullptr && set->outcomes.size() == found->permitted.size() &&
           contains_all(found->permitted, set->outcomes);
}

// Names the inferences of spec/routing.md that decide the case. The others would appear on unrelated
// failures.
std::string inferred_rules_text(GoldenCase const& golden) {
    constexpr std::array<std::pair<Rule, std::string_view>, 2> sources = {
        {{Rule::enabled_3, "messages 9788 to 9790"},
         {Rule::transport_2, "CREATE ROUTE, remarks on TRANSPORT, and message 9785"}}};
    std::string result;
    if (is_reply_for_disabled_database(golden))
        result =
            "; that a disabled database has no identifier (ENABLED-1) is not documented, but inferred from "
            "Managing Service Broker Identities";
    for (auto const& [rule, source] : sources)
        if (std::find(golden.rules.begin(), golden.rules.end(), rule) != golden.rules.end())
            result += fmt::format("; {} is not documented, but inferred from {}", id(rule), source);
    return result;
}

std::string only_under(std::vector<PartialProfile> const& alternatives) {
    std::string result;
    for (auto const& one : alternatives)
        result += (result.empty() ? "only under " : " or under ") + text(one);
    return result;
}

// The verdict for a response that only answers other than the declared ones accept.
std::optional<Judgement> excluded_by_profile(ReadingFit const& fit, PartialProfile const& declared,
                                             std::string const& explanation, std::string_view accepted_as) {
    auto const excluded = fit.minimal_changes(Fit::right, {}, declared.answers);
    if (excluded.empty()) return std::nullopt;
    Answers changed = 0;
    for (auto const& one : excluded) changed |= one.fixed;
    PartialProfile const in_force{declared.fixed & changed, declared.answers & changed};
    // The oracle fills in every answer that the user did not give.
    bool const may_be_default = in_force.answers == 0 && declared.fixed == fully_declared({}).fixed;
    auto reason = fmt::format(
        "{} {}", may_be_default ? "not under the preferred" : "and the profile declares", text(in_force));
    if (auto const objection = objection_to(excluded.front()); !may_be_default && !objection.empty())
        reason = "but " + objection;
    return Judgement{Verdict::violates,
                     fmt::format("{}; {} {}, {}", explanation, accepted_as, only_under(excluded), reason)};
}

bool is_left_open(formats::ContestedOutcomeRead const& contested, PartialProfile const& declared) {
    return (answers_in(contested.readings) & declared.fixed) == 0;
}

// What the case itself says an outcome would need, unless the profile rules that out.
std::optional<PartialProfile> listed(GoldenCase const& golden, PartialProfile const& declared,
                                     Response const& response) {
    auto const* one = std::get_if<OneOutcome>(&response);
    if (one == nullptr) return std::nullopt;
    for (auto const& contested : golden.contested)
        if (same(contested.outcome, one->outcome) && is_left_open(contested, declared))
            return PartialProfile{answers_in(contested.readings), answers_in(contested.readings)};
    return std::nullopt;
}

// An answer that is not the permitted one, whatever else it may be.
Judgement judge_other(GoldenCase const& golden, Expectation const& expectation,
                      PartialProfile const& declared, Response const& response,
                      std::string const& explanation) {
    auto const fit = expectation.fit(response);
    if (auto const needed = listed(golden, declared, response))
        return contested_under(*needed, fit, declared, explanation);
    if (auto judgement = judge_by_readings(fit, declared, explanation)) return std::move(*judgement);
    return excluded_by_profile(expectation.tolerant_fit(response), declared, explanation, "tolerated")
        .value_or(Judgement{Verdict::violates, explanation + "; no reading of the specification permits it"});
}

Judgement judge_outcome(GoldenCase const& golden, Expectation const& expectation,
                        PartialProfile const& declared, Response const& response,
                        std::string const& explanation) {
    auto const& permitted = golden.permitted;
    if (auto const* one = std::get_if<OneOutcome>(&response)) {
        if (contains(permitted, one->outcome)) return {Verdict::conforms, explanation};
        return judge_other(golden, expectation, declared, response, explanation);
    }
    auto const& outcomes = std::get<WholeSet>(response).outcomes;
    bool const is_part = contains_all(permitted, outcomes);
    if (is_part && outcomes.size() == permitted.size()) return {Verdict::conforms, explanation};
    auto other = judge_other(golden, expectation, declared, response, explanation);
    // The whole set under another reading says more than a part of the permitted one.
    if (is_part && other.verdict != Verdict::contested)
        return {Verdict::incomplete, explanation + "; outcomes are missing"};
    return other;
}

Judgement judge_strictly(GoldenCase const& golden, Expectation const& expectation,
                         PartialProfile const& declared, Response const& response,
                         std::string const& explanation) {
    return std::visit(Match{[&](Unsupported const&) -> Judgement {
                                return {Verdict::unsupported, explanation};
                            },
                            [&](Refused const&) -> Judgement {
                                return {Verdict::error, explanation};
                            },
                            // A history is no answer to a scenario, and is not read as one.
                            [&](OneHistory const&) -> Judgement {
                                return {Verdict::garbage, explanation};
                            },
                            [&](AllHistories const&) -> Judgement {
                                return {Verdict::garbage, explanation};
                            },
                            [&](auto const&) {
                                return judge_outcome(golden, expectation, declared, response, explanation);
                            }},
                      response);
}

// The measure is what the case lists.
Judgement judge_as_listed(GoldenCase const& golden, Expectation const& expectation,
                          PartialProfile const& declared, Response const& response) {
    auto explanation = fmt::format("{}, got {}", expected(golden), text(response, golden.permitted));
    if (!golden.rules.empty()) explanation += fmt::format(" ({})", text(std::span<Rule const>(golden.rules)));
    auto judgement = judge_strictly(golden, expectation, declared, response, explanation);
    if (judgement.verdict == Verdict::conforms) return judgement;
    // A contested reply stays contested unless it is tolerated without changing any reading.
    auto profile = declared;
    if (judgement.verdict == Verdict::contested) profile.fixed |= expectation.met();
    auto const reason = expectation.tolerance(response, profile);
    if (!reason.empty()) return tolerated_because(reason, explanation);
    if (judgement.verdict != Verdict::unsupported) judgement.explanation += inferred_rules_text(golden);
    if (is_failure(judgement.verdict) && !expectation.is_right(response, declared.answers) &&
        is_reply_through_msdb(golden.scenario, declared.answers, response))
        judgement.explanation +=
            "; the table of msdb would give that answer, and SCOPE-1 is inferred for replies (C-16)";
    judgement.some_reading_permits =
        expectation.fit(response).can_be_right() || !expectation.tolerance(response, {}).empty();
    if (auto const* one = std::get_if<OneOutcome>(&response)) judgement.replied = {one->outcome};
    if (auto const* set = std::get_if<WholeSet>(&response)) judgement.replied = set->outcomes;
    return judgement;
}

}  // namespace

bool contains_all(std::span<Outcome const> outcomes, std::span<Outcome const> wanted) {
    return std::all_of(wanted.begin(), wanted.end(),
                       [&](Outcome const& one) { return contains(outcomes, one); });
}

std::optional<Verdict> verdict_with_id(std::string_view wanted) {
    auto const found = std::find(verdicts.begin(), verdicts.end(), wanted);
    if (found == verdicts.end()) return std::nullopt;
    return static_cast<Verdict>(found - verdicts.begin());
}

Judgement excused(Judgement judgement, std::string_view convention) {
    if (is_failure(judgement.verdict) && !convention.empty()) {
        judgement.verdict = Verdict::differs;
        judgement.explanation += fmt::format("; the case is optional ({})", convention);
    }
    return judgement;
}

Judgement tolerated_because(std::string_view reason, std::string const& explanation) {
    return {Verdict::differs, fmt::format("{}; tolerated because {}", explanation, reason)};
}

Judgement contested_under(PartialProfile const& needed, ReadingFit const& fit, PartialProfile const& declared,
                          std::string const& explanation) {
    std::vector alternatives = {needed};
    for (auto const& other : fit.minimal_changes(Fit::right, declared, declared.answers))
        if (other.fixed != 0 && other != needed) alternatives.push_back(other);
    return {Verdict::contested, fmt::format("{}; permitted {}", explanation, only_under(alternatives))};
}

std::optional<Judgement> judge_by_readings(ReadingFit const& fit, PartialProfile const& declared,
                                           std::string const& explanation) {
    if (auto const needed = fit.nearest(Fit::right, declared, declared.answers)) {
        if (needed->fixed != 0) return contested_under(*needed, fit, declared, explanation);
        return Judgement{Verdict::violates, explanation + "; the oracle permits it, the case does not"};
    }
    if (auto const needed = fit.nearest(Fit::part, declared, declared.answers))
        return Judgement{Verdict::incomplete,
                         fmt::format("{}; a part of what is permitted under {}", explanation,
                                     needed->fixed == 0 ? "the same readings" : text(*needed))};
    return excluded_by_profile(fit, declared, explanation, "permitted");
}

GoldenCase under(PartialProfile const& declared, GoldenCase golden) {
    std::erase_if(golden.contested, [&](auto const& one) { return !is_left_open(one, declared); });
    if (declared.answers == 0) return golden;
    auto const profile = profile_of(declared.answers);
    RoutingProcess process(golden.scenario);
    auto const passed = rules_passed(process, profile);
    auto const is_named = [named = golden.rules](Rule rule) {
        return std::find(named.begin(), named.end(), rule) != named.end();
    };
    golden.rules.clear();
    for (auto const& rule : rules)
        if (passed.contains(rule.rule) || (rule.kind == RuleKind::without_step && is_named(rule.rule)))
            golden.rules.push_back(rule.rule);
    auto all = answer(process, profile);
    auto const preferred = answer(process, {}, OtherReadings::left_out).permitted;
    if (all.permitted.size() != preferred.size() || !contains_all(all.permitted, preferred))
        golden.permitted = std::move(all.permitted);
    golden.contested.clear();
    for (auto& one : all.contested)
        if ((answers_in(one.readings) & declared.fixed) == 0)
            golden.contested.push_back({std::move(one.outcome), one.readings});
    return golden;
}

Judgement judge(GoldenCase const& golden, Expectation const& expectation, PartialProfile const& declared,
                Response const& response) {
    // Most runs reverse no answer, and copy no case.
    if (declared.answers == 0) return judge_as_listed(golden, expectation, declared, response);
    return judge_as_listed(under(declared, golden), expectation, declared, response);
}

Verdict verdict_of(Fault const& fault) {
    switch (fault.kind) {
        case Lost::crash: return Verdict::crash;
        case Lost::timeout: return Verdict::timeout;
        case Lost::garbage: return Verdict::garbage;
    }
    return Verdict::garbage;
}

Judgement judge(GoldenCase const& documented, PartialProfile const& declared, Fault const& fault) {
    return {verdict_of(fault),
            fmt::format("{}, but it {}", expected(under(declared, documented)), fault.why)};
}

}  // namespace ssbroute::conformance
