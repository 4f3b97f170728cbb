#include "conformance/results/report.hpp"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <iterator>
#include <map>
#include <set>
#include <system_error>
#include <utility>

#include "conformance/derived/derived_id.hpp"
#include "conformance/results/caveats.hpp"
#include "conformance/results/failing_rules.hpp"
#include "conformance/results/json_members.hpp"
#include "conformance/results/likely_cause.hpp"
#include "conformance/results/majority.hpp"
#include "conformance/verdicts/recorded_answers.hpp"
#include "delivery/rules/rule_over_time.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "routing/rule.hpp"
#include "text/phrases.hpp"

namespace ssbroute::conformance {
namespace {

using formats::Json;
using formats::OrderedJson;

// Addresses and identifiers in the spelling that equal ones share.
std::string canonical_history(OrderedJson const& value) {
    auto history = formats::read_history(Json(value));
    if (!history) return "";
    for (auto& one : *history) one.spelled.clear();
    return formats::to_line(formats::write_history(*history, formats::Account::observable));
}

// Outcomes are compared as values: the same address may be spelled in several ways. The trace is no part of
// one.
std::string canonical_of(OrderedJson const& value) {
    if (value.is_array()) return canonical_history(value);
    auto const outcome = outcome_in(value);
    return outcome ? canonical(*outcome) : "";
}

std::vector<OrderedJson> outcomes_of(OrderedJson const& response) {
    for (auto const* one : {"outcome", "history"})
        if (response.contains(one)) return {response[one]};
    for (auto const* all : {"permitted", "histories"})
        if (response.contains(all)) return {response[all].begin(), response[all].end()};
    return {};
}

// What differs between reports that cannot be shards of one run; nothing if they can.
std::string difference(Report const& a, Report const& b) {
    if (a.shard.of != b.shard.of) return "the number of shards";
    // Such a shard may not know its implementation or its cases, and fails the merged report anyway.
    if (!has_results(a) || !has_results(b)) return "";
    if (a.suite != b.suite) return "the suite";
    if (a.suite_version != b.suite_version) return "the version of the suite";
    if (a.implementation.name != b.implementation.name ||
        a.implementation.version != b.implementation.version)
        return "the implementation";
    if (a.implementation.level != b.implementation.level) return "the level";
    if (a.implementation.parameters != b.implementation.parameters) return "the set of declared parameters";
    if (a.timing != b.timing) return "--tolerance or --network-timeout";
    if (a.requires_optional != b.requires_optional) return "--optional";
    if (a.repeat != b.repeat) return "the number of repetitions";
    if (!(a.declared == b.declared)) return "the declared profile";
    if (a.selection.has_value() != b.selection.has_value()) return "the case selection";
    if (a.selection && a.selection->filters != b.selection->filters) return "--filter";
    if (a.selection != b.selection) return "the corpus";
    return "";
}

void append_distinct(std::vector<std::string>& all, std::vector<std::string> const& more) {
    for (auto const& one : more)
        if (std::find(all.begin(), all.end(), one) == all.end()) all.push_back(one);
}

// A check fails if it failed in any shard. It keeps the distinct texts of the shards with that result.
std::vector<Check> merged_checks(std::vector<Check> const& checks) {
    std::vector<Check> merged;
    for (auto const& check : checks) {
        auto const same =
            std::find_if(merged.begin(), merged.end(), [&](Check const& one) { return one.id == check.id; });
        if (same == merged.end())
            merged.push_back(check);
        else if (same->held == Held::yes && check.held == Held::no)
            *same = check;
        else if (same->held == check.held && same->text.find(check.text) == std::string::npos)
            same->text += "\n" + check.text;
    }
    return merged;
}

std::vector<RuleScore> scores_of(Report const& report) {
    std::vector<RuleScore> scores;
    for (auto const rule : rule_ids()) scores.push_back({rule});
    for (auto const& one : report.cases)
        for (auto const rule : one.rules) {
            auto& score = *std::find_if(scores.begin(), scores.end(),
                                        [&](RuleScore const& entry) { return entry.rule == rule; });
            ++score.cases;
            if (one.verdict == Verdict::conforms) ++score.conform;
        }
    scores.erase(
        std::remove_if(scores.begin(), scores.end(), [](RuleScore const& score) { return score.cases == 0; }),
        scores.end());
    return scores;
}

TalliedCase tallied(Report const& report, CaseReport const& one) {
    return {one.verdict, is_required(report, one), one.known, one.was_asked};
}

// The shards together can show an answer that none of them shows alone.
void check_recorded_answers(Report& merged) {
    if (merged.recorded_answers.fixed == 0 || !merged.ratchet.empty()) return;
    std::vector<EvidenceOfCase> evidence;
    for (auto const& one : merged.cases)
        if (is_required(merged, one) && !is_failure(one.verdict) && one.known == Known::no)
            for (auto const& clue : one.evidence) evidence.push_back({one.id, clue});
    auto const shown = open_answers(std::move(evidence), merged.declared).followed({});
    if (auto const changed = shown.conflicts_with(merged.recorded_answers); changed != 0)
        merged.ratchet.push_back(fmt::format(
            "the shards together show {}, but the list records otherwise; update it without --shard",
            text(PartialProfile::keeping(changed, shown.answers))));
}

std::vector<UnsupportedReason> reasons_of(Report const& report) {
    std::vector<UnsupportedReason> reasons;
    for (auto const& one : report.cases) {
        if (one.verdict != Verdict::unsupported) continue;
        std::string why;
        for (auto const& seen : one.seen)
            if (seen.response.contains("unsupported")) why = seen.response["unsupported"].get<std::string>();
        auto const known = std::find_if(reasons.begin(), reasons.end(),
                                        [&](UnsupportedReason const& reason) { return reason.why == why; });
        if (known == reasons.end())
            reasons.push_back({std::move(why), {one.id}});
        else
            known->cases.push_back(one.id);
    }
    std::stable_sort(reasons.begin(), reasons.end(),
                     [](UnsupportedReason const& a, UnsupportedReason const& b) {
                         return a.cases.size() > b.cases.size();
                     });
    return reasons;
}

}  // namespace

std::optional<Shard> shard_from(std::string_view text) {
    Shard shard;
    auto const* const end = text.data() + text.size();
    auto const [slash, fault] = std::from_chars(text.data(), end, shard.number);
    if (fault != std::errc() || slash == end || *slash != '/') return std::nullopt;
    auto const [rest, other_fault] = std::from_chars(slash + 1, end, shard.of);
    bool const is_sound =
        other_fault == std::errc() && rest == end && shard.number >= 1 && shard.number <= shard.of;
    return is_sound ? std::optional(shard) : std::nullopt;
}

bool has_results(Report const& report) { return report.ending == Ending::complete || !report.cases.empty(); }

std::string early_ending_text(Report const& report) {
    auto const has_failed = [&](std::string_view check_id) {
        return std::any_of(report.checks.begin(), report.checks.end(), [&](Check const& check) {
            return check.id == check_id && check.held == Held::no;
        });
    };
    // A stopped run selects no cases, so any cases come from other shards.
    std::string const subject = report.selected == 0 ? "the run" : "a shard";
    if (has_failed("handshake")) return subject + " did not start";
    if (report.selected == 0 || has_failed("run")) return subject + " ended without results";
    return fmt::format("interrupted after {} of {} cases", report.cases.size(), report.selected);
}

std::vector<std::string> all_warnings(Report const& report) {
    auto warnings = report.warnings;
    if (!report.exit_warning.empty()) warnings.push_back(report.exit_warning);
    return warnings;
}

std::vector<std::string_view> rule_ids() {
    std::vector<std::string_view> ids;
    ids.reserve(rules.size() + delivery::rules_over_time.size());
    for (auto const& entry : rules) ids.push_back(entry.id);
    for (auto const& entry : delivery::rules_over_time)
        if (!rule_with_id(entry.id)) ids.push_back(entry.id);
    return ids;
}

std::optional<std::string_view> rule_id(std::string_view wanted) {
    if (auto const rule = rule_with_id(wanted)) return id(*rule);
    if (auto const rule = delivery::rule_over_time_with_id(wanted)) return id(*rule);
    return std::nullopt;
}

std::string Summary::rule_text(std::string_view rule) const {
    auto const found = rule_texts.find(rule);
    auto text = found == rule_texts.end() ? "" : found->second;
    std::erase(text, '`');
    return text;
}

Tally tally_of(Report const& report) {
    Tally tally(report.is_strict);
    for (auto const& one : report.cases) tally.add(tallied(report, one));
    for (auto const& check : report.checks) tally.require(check.held == Held::yes);
    if (report.ending != Ending::complete) tally.end_early();
    return tally;
}

Summary summarize(Report const& report) {
    Summary summary;
    std::vector<EvidenceOfCase> evidence;
    for (auto const& one : report.cases) {
        if (!is_required(report, one)) continue;
        for (auto const& clue : one.evidence) evidence.push_back({one.id, clue});
    }
    summary.by_rule = scores_of(report);
    summary.failing_rules = failing_rules(report);
    summary.profile = derive_profile(evidence);
    summary.tally = tally_of(report);
    summary.tally.require(report.ratchet.empty() && summary.profile.is_consistent());
    summary.causes = likely_causes(report, summary.profile.followed(report.declared));
    if (report.suite == Suite::decisions) summary.smallest_failure = smallest_failure(report);
    summary.unsupported = reasons_of(report);
    return summary;
}

std::string failures_text(FailingRule const& score) {
    return fmt::format("{}: {} of {} {}", score.rule, score.failing, counted(score.cases, "case"),
                       inflected(score.failing, "fails", "fail"));
}

std::string parameters_text(Report const& report) {
    auto const& parameters = report.implementation.parameters;
    return report.suite != Suite::timelines || parameters.empty() ? "" : parameters_text(parameters);
}

std::string timing_text(delivery::Timing timing) {
    return fmt::format("tolerance {} s, network timeout {} s", timing.tolerance, timing.network_timeout);
}

bool is_required(Report const& report, CaseReport const& one) {
    return one.convention.empty() || report.requires_optional;
}

void excuse_optional_failures(Report& report) {
    for (auto& one : report.cases) {
        if (!is_failure(one.verdict) || is_fault(one.verdict) || is_required(report, one)) continue;
        auto judgement = excused({one.verdict, one.explanation}, one.convention);
        one.verdict = judgement.verdict;
        one.explanation = std::move(judgement.explanation);
    }
}

bool fails(Report const& report, CaseReport const& one) {
    return tallied(report, one).fails(report.is_strict);
}

bool fails_a_rule(Report const& report, CaseReport const& one) {
    return fails(report, one) && is_failure(one.verdict) && one.verdict != Verdict::garbage && one.was_asked;
}

Rank rank_of(CaseReport const& one) {
    if (!is_failure(one.verdict)) return Rank::no_failure;
    if (one.known == Known::yes)
        return one.some_reading_permits ? Rank::known_wrong_reading : Rank::known_always_wrong;
    return one.some_reading_permits ? Rank::wrong_reading : Rank::always_wrong;
}

void sort_by_rank(std::vector<CaseReport const*>& cases) {
    std::stable_sort(cases.begin(), cases.end(), [](CaseReport const* a, CaseReport const* b) {
        return std::pair(rank_of(*a), !is_example(*a)) < std::pair(rank_of(*b), !is_example(*b));
    });
}

std::vector<CaseReport const*> informative_cases(Report const& report) {
    std::map<std::string_view, CaseReport const*> golden;
    auto const repeats_original = [&](CaseReport const& one) {
        auto const original = golden.find(original_of(one.id));
        return original != golden.end() && original->second->verdict == one.verdict &&
               rank_of(*original->second) <= rank_of(one);
    };
    std::vector<CaseReport const*> result;
    // Derived cases come after all golden cases.
    for (auto const& one : report.cases) {
        if (!is_derived(one.id))
            golden.emplace(one.id, &one);
        else if (!is_failure(one.verdict) || repeats_original(one))
            continue;
        result.push_back(&one);
    }
    sort_by_rank(result);
    return result;
}

std::span<AnyReading const> readings_of(Report const& report) {
    if (report.suite == Suite::errors) return {};
    if (report.suite == Suite::timelines) return all_readings;
    return decision_readings;
}

std::size_t times_asked(CaseReport const& report) {
    std::size_t asked = 0;
    for (auto const& seen : report.seen) asked += seen.times;
    return asked;
}

std::vector<OutcomeFrequency> frequencies(CaseReport const& report) {
    auto const asked = times_asked(report);
    std::map<std::string, std::size_t> times_seen;
    for (auto const& seen : report.seen)
        for (auto const& outcome : outcomes_of(seen.response))
            times_seen[canonical_of(outcome)] += seen.times;
    std::vector<OutcomeFrequency> result;
    for (auto const& outcome : report.permitted) {
        auto const times = times_seen[canonical_of(outcome)];
        auto const frequency = times == 0       ? Frequency::never
                               : times == asked ? Frequency::always
                                                : Frequency::sometimes;
        result.push_back({outcome, frequency, times});
    }
    return result;
}

std::vector<Outcome> permitted_answers(CaseReport const& report) {
    std::vector<Outcome> answers;
    for (auto const& one : frequencies(report))
        if (auto const outcome = outcome_in(one.outcome); outcome && one.times > 0)
            answers.push_back(*outcome);
    return answers;
}

std::string_view id(Frequency frequency) {
    switch (frequency) {
        case Frequency::never: return "never";
        case Frequency::sometimes: return "sometimes";
        case Frequency::always: return "always";
    }
    return "";
}

Expected<Report> merge(std::vector<Report> shards) {
    if (shards.empty()) return tl::unexpected(Error{"", "expected at least one report"});
    std::stable_partition(shards.begin(), shards.end(), has_results);
    auto result = std::move(shards.front());
    std::set<std::size_t> numbers = {result.shard.number};
    for (auto one = std::next(shards.begin()); one != shards.end(); ++one) {
        if (auto const what = difference(result, *one); !what.empty())
            return tl::unexpected(
                Error{"", fmt::format("these reports are not from the same run: {} differs", what)});
        if (!numbers.insert(one->shard.number).second)
            return tl::unexpected(Error{"", fmt::format("shard {} was given twice", one->shard.number)});
        if (one->ending == Ending::interrupted) result.ending = Ending::interrupted;
        result.selected += one->selected;
        result.is_strict = result.is_strict || one->is_strict;
        std::move(one->checks.begin(), one->checks.end(), std::back_inserter(result.checks));
        std::move(one->cases.begin(), one->cases.end(), std::back_inserter(result.cases));
        std::move(one->ratchet.begin(), one->ratchet.end(), std::back_inserter(result.ratchet));
        // Shards that update a list can see different versions of it.
        auto& recorded = result.recorded_answers;
        recorded = PartialProfile::keeping(
            recorded.fixed & one->recorded_answers.fixed & ~recorded.conflicts_with(one->recorded_answers),
            recorded.answers);
        append_distinct(result.notes, one->notes);
        for (auto& caveat : run_caveats(*one)) add_caveat(result, std::move(caveat));
        append_distinct(result.warnings, all_warnings(*one));
    }
    for (std::size_t number = 1; number <= result.shard.of; ++number)
        if (!numbers.contains(number))
            return tl::unexpected(Error{"", fmt::format("shard {}/{} is missing", number, result.shard.of)});
    std::sort(result.cases.begin(), result.cases.end(),
              [](CaseReport const& a, CaseReport const& b) { return a.position < b.position; });
    for (std::size_t i = 1; i < result.cases.size(); ++i)
        if (result.cases[i - 1].id == result.cases[i].id)
            return tl::unexpected(Error{"", fmt::format("duplicate case {}", result.cases[i].id)});
    result.shard = {};
    result.checks = merged_checks(result.checks);
    overrule_minority(result, [](CaseReport const& one) {
        return one.known == Known::yes && one.verdict != Verdict::differs;
    });
    excuse_optional_failures(result);
    if (shards.size() > 1) check_recorded_answers(result);
    return result;
}

}  // namespace ssbroute::conformance
