#include "conformance/runner/suite_case.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>
#include <vector>

#include "conformance/review/passages.hpp"
#include "conformance/timelines/adapted_timeline.hpp"
#include "conformance/timelines/derived_timelines.hpp"
#include "conformance/timelines/timeline_verdict.hpp"
#include "conformance/verdicts/outcome_text.hpp"
#include "formats/json/answer_json.hpp"
#include "formats/json/explanation_json.hpp"
#include "formats/json/timelines/history_json.hpp"
#include "oracle/explanation.hpp"

namespace ssbroute::conformance {
namespace {

using formats::OrderedJson;

constexpr Stop never_stopped;

template <typename Rules>
std::vector<std::string_view> ids_of(Rules const& rules) {
    std::vector<std::string_view> ids;
    ids.reserve(rules.size());
    for (auto const rule : rules) ids.push_back(id(rule));
    return ids;
}

// What it says of a case of either kind.
template <typename Golden>
CaseReport report_of(Golden const& golden) {
    CaseReport report;
    report.id = golden.id;
    report.title = golden.title;
    report.source = golden.source;
    report.rules = ids_of(golden.rules);
    return report;
}

std::vector<Outcome> listed_outcomes(formats::GoldenCase const& golden) {
    auto outcomes = golden.permitted;
    for (auto const& one : golden.contested) outcomes.push_back(one.outcome);
    return outcomes;
}

OrderedJson write_histories(std::vector<delivery::History> const& histories) {
    auto value = OrderedJson::array();
    for (auto const& one : histories)
        value.push_back(formats::write_history(one, formats::Account::observable));
    return value;
}

OrderedJson write_readings(delivery::ProfileOverTime const& profile) {
    auto value = OrderedJson::object();
    for (auto const& [reading, answer] : other_answers(profile)) value[std::string(reading)] = answer;
    return value;
}

}  // namespace

// ---- decisions

DecisionCase::DecisionCase(formats::GoldenCase const& golden, PartialProfile declared,
                           Conventions conventions, Traces traces)
    : golden_(golden),
      question_(formats::to_line(golden.scenario_json)),
      declared_(declared),
      conventions_(conventions),
      traces_(traces) {}

Expectation const& DecisionCase::expectation() const {
    std::call_once(once_, [this] { expectation_.emplace(golden_.scenario, conventions_); });
    return *expectation_;
}

Judgement DecisionCase::judge(Response const& response) const {
    return conformance::judge(golden_, expectation(), declared_, response);
}

Judgement DecisionCase::judge(Fault const& fault) const {
    return conformance::judge(golden_, declared_, fault);
}

std::optional<Evidence> DecisionCase::evidence(Response const& response) const {
    return expectation().evidence(response);
}

CaseReport DecisionCase::report() const {
    auto const golden = under(declared_, golden_);
    auto report = report_of(golden);
    report.tested_rules = ids_of(golden.tested_rules);
    report.transcribes = golden.transcribes;
    report.departure = departure_from_passage(golden_, golden.permitted);
    report.question = golden.scenario_json;
    report.permitted = OrderedJson::array();
    for (auto const& one : golden.permitted) report.permitted.push_back(formats::write_outcome(one));
    if (traces_ == Traces::told) report.permitted = permitted_with_traces();
    report.contested = OrderedJson::array();
    for (auto const& one : golden.contested)
        report.contested.push_back(formats::write_outcome(one.outcome, one.readings, {}));
    return report;
}

void DecisionCase::explain_failure(CaseReport& report) const {
    if (traces_ == Traces::on_failure) report.permitted = permitted_with_traces();
}

bool DecisionCase::contradicts_oracle() const {
    auto const accepted = listed_outcomes(golden_);
    return std::any_of(accepted.begin(), accepted.end(), [&](Outcome const& one) {
        return !expectation().tolerant_fit(OneOutcome{one}).can_be_right();
    });
}

bool DecisionCase::needs_profile(Response const& response, Verdict verdict) const {
    if (declared_.answers == 0) return false;
    auto const as_listed = conformance::judge(golden_, expectation(), {}, response);
    // An unlisted outcome passes as contested only while its reading is open.
    return is_failure(as_listed.verdict) ||
           (verdict == Verdict::conforms && !contains_all(listed_outcomes(golden_), as_listed.replied));
}

OrderedJson DecisionCase::permitted_with_traces() const {
    auto result = OrderedJson::array();
    auto const profile = profile_of(declared_.answers);
    RoutingProcess process(golden_.scenario);
    for (auto const& found : explained_answer(process, profile, OtherReadings::left_out))
        result.push_back(formats::write_outcome(found, profile));
    return result;
}

// ---- timelines

TimelineCase::TimelineCase(formats::GoldenTimeline golden, PartialProfile declared, Conventions conventions,
                           delivery::Timing timing)
    : original_(std::move(golden)),
      golden_(under(declared, adapted(original_, {}, timing))),
      declared_(declared),
      conventions_(conventions),
      timing_(timing),
      stop_(&never_stopped) {}

TimelineCase::TimelineCase(std::string const& derived_id, PartialProfile declared, Conventions conventions,
                           delivery::Timing timing)
    : TimelineCase(derived_timeline(derived_id, longest_wait_for({}, timing)), declared, conventions,
                   timing) {
    is_derived_ = true;
}

void TimelineCase::adapt_to(DeclaredParameters const& parameters, Stop const& stop) {
    stop_ = &stop;
    if (parameters == parameters_) return;
    if (auto const wait = longest_wait_for(parameters, timing_);
        is_derived_ && wait != longest_wait_for(parameters_, timing_))
        original_ = derived_timeline(original_.id, wait);
    parameters_ = parameters;
    golden_ = under(declared_, adapted(original_, parameters, timing_));
}

std::string TimelineCase::question() const { return formats::to_line(OrderedJson(golden_.timeline_json)); }

Judgement TimelineCase::judge(Response const& response) const {
    auto judgement = conformance::judge(golden_, response, declared_, timing_, *stop_);
    if (conventions_ == Conventions::required) return judgement;
    for (auto const& setup : golden_.timeline.instances())
        for (auto const& reply : tolerated_replies(setup.instance, {}, declared_.answers))
            if (reply.matches(response)) return tolerated_because(reply.reason, judgement.explanation);
    return judgement;
}

Judgement TimelineCase::judge(Fault const& fault) const { return judge_lost_history(fault); }

std::optional<Evidence> TimelineCase::evidence_against(Answers profile, Response const& response) const {
    return conformance::evidence_against(profile, golden_.timeline, response, timing_, *stop_);
}

CaseReport TimelineCase::report() const {
    auto contested = OrderedJson::array();
    for (auto const& other : golden_.otherwise)
        contested.push_back(
            {{"readings", write_readings(other.profile)}, {"permitted", write_histories(other.permitted)}});
    auto report = report_of(golden_);
    report.question = golden_.timeline_json;
    report.permitted = write_histories(golden_.permitted);
    report.contested = std::move(contested);
    return report;
}

bool TimelineCase::contradicts_oracle() const {
    return std::any_of(original_.permitted.begin(), original_.permitted.end(), [&](auto const& history) {
        return !reading_fit(original_.timeline, OneHistory{history}, timing_).can_be_right();
    });
}

bool TimelineCase::needs_profile(Response const& response, Verdict verdict) const {
    if (declared_.answers == 0 || verdict == Verdict::differs) return false;
    auto const as_listed = adapted(original_, parameters_, timing_);
    return is_failure(conformance::judge(as_listed, response, declared_, timing_, *stop_).verdict);
}

// ---- errors

std::string RefusalCase::expected() const {
    return fmt::format("expected {} ({})", input_.is_control ? "an outcome" : "an error", input_.title);
}

Judgement RefusalCase::judge(Response const& response) const {
    auto const explanation = fmt::format("{}, got {}", expected(), text(response));
    if (std::holds_alternative<Unsupported>(response)) return {Verdict::unsupported, explanation};
    if (std::holds_alternative<Refused>(response))
        return {input_.is_control ? Verdict::error : Verdict::conforms, explanation};
    return {input_.is_control ? Verdict::conforms : Verdict::violates, explanation};
}

Judgement RefusalCase::judge(Fault const& fault) const {
    return {verdict_of(fault), fmt::format("{}, but it {}", expected(), fault.why)};
}

CaseReport RefusalCase::report() const {
    CaseReport report;
    report.id = input_.id;
    report.title = input_.title;
    report.source = "spec/routing.md, Input of a decision";
    report.question = input_.scenario;
    report.permitted = OrderedJson::array();
    report.contested = OrderedJson::array();
    return report;
}

}  // namespace ssbroute::conformance
