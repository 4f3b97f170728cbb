#include "conformance/runner/self_checks.hpp"

#include <fmt/format.h>
#include <optional>
#include <utility>

#include "conformance/runner/suite_case.hpp"
#include "conformance/timelines/adapted_timeline.hpp"
#include "conformance/verdicts/outcome_text.hpp"
#include "formats/json/golden_json.hpp"
#include "formats/json/timelines/timeline_json.hpp"

namespace ssbroute::conformance {
namespace {

using formats::GoldenCase;

// No database has this name, so no implementation can pass a case that expects it.
constexpr std::string_view canary_database = "ssbroute canary: no database has this name";

GoldenCase canary_case() {
    auto const group = fmt::format(R"({{"group": "canary", "source": "",
        "instance": {{"databases": [{{"name": "msdb", "routes": [{{"name": "AutoCreatedLocal", "address": "LOCAL"}}]}}]}},
        "cases": [{{"id": "canary", "title": "", "message": {{"to_service_name": "Canary"}}, "rules": ["SCOPE-2"],
                   "permitted": [{{"outcome": "deliver", "database": "{}"}}], "contested": []}}]}})",
                                   canary_database);
    return formats::parse_json(group).and_then(formats::read_golden_group).value().front();
}

// A network in which nothing happens.
constexpr std::string_view canary_timeline = R"({"start": "2026-01-01T00:00:00Z",
    "instances": [{"name": "here", "instance": {"databases": [{"name": "msdb"}]}}],
    "conversations": [], "events": []})";

formats::GoldenTimeline canary_of_timelines(DeclaredParameters const& parameters) {
    auto json = adapted(formats::parse_json(canary_timeline).value(), parameters);
    auto timeline = formats::read_timeline(json).value();
    delivery::Observation const impossible{timeline.start(),
                                           "here",
                                           "message",
                                           delivery::Part::message,
                                           delivery::ObservationKind::deliver,
                                           std::string(canary_database)};
    return {"canary", "", "", std::move(timeline), std::move(json), {}, {{impossible}}, {}};
}

Check check(std::string name, std::optional<Fault> const& fault, Exchange const& exchange,
            std::string success_text) {
    if (!fault) return {std::move(name), Held::yes, std::move(success_text)};
    auto const tail = fault->error_tail.empty() ? "" : "\n    end of standard error: " + fault->error_tail;
    return {std::move(name), Held::no, "the implementation " + fault->why + "\n" + exchange.text() + tail};
}

template <typename T>
std::optional<Fault> fault_of(OrFault<T> const& result) {
    return result ? std::nullopt : std::optional(result.error());
}

// A crash or other fault also counts as failing the canary case.
Check check_canary(SuiteCase const& canary, OrFault<std::optional<Response>> const& answer,
                   std::string const& request) {
    bool const is_passed = answer && *answer && canary.judge(**answer).verdict == Verdict::conforms;
    if (!is_passed) return {"canary", Held::yes, "an impossible case failed, as it should"};
    return {"canary", Held::no,
            fmt::format("the suite is at fault: it accepts '{}' for a case that nobody can pass\n{}",
                        text(**answer), Exchange{request, "any other answer"}.text())};
}

SelfChecks run_with(SuiteCase const& canary, Implementation& implementation, Identity const& identity,
                    Stop const& stop, Subject subject) {
    SelfChecks result;
    result.implementation = identity;
    result.checks.push_back({"handshake", Held::yes, "the implementation reports its name and version"});
    if (auto text = disabled_rule_text(identity.parameters); subject == Subject::timeline && !text.empty())
        result.checks.push_back({"parameters", Held::no, std::move(text)});

    auto const question = canary.question();
    auto const first = implementation.ask(question);
    result.checks.push_back(check_canary(canary, first, implementation.last_exchange().request));
    // The other checks would only repeat a protocol mistake that the cases report.
    if (stop.requested() || (!first && first.error().kind == Lost::garbage)) return result;
    auto const answer = implementation.ask(question, Implementation::IdForm::string);
    // If the first request failed too, the cause is probably the scenario, not the subject of the check.
    auto const with_advice = [&](std::optional<Fault> failure) {
        if (failure && !first && subject == Subject::scenario)
            failure->why +=
                R"(; this check sends an incoming message, and declining it with {"id": ..., "unsupported": "REASON"} is enough)";
        return failure;
    };
    result.checks.push_back(check("string-id", with_advice(fault_of(answer)), implementation.last_exchange(),
                                  "a string id is returned unchanged"));
    auto fault = implementation.try_unknown_request();
    if (!fault) fault = with_advice(fault_of(implementation.ask(question)));
    result.checks.push_back(check("unknown-request", fault, implementation.last_exchange(),
                                  "an unknown request is refused, and the next question answered"));
    return result;
}

}  // namespace

OrFault<SelfChecks> run_self_checks(std::string const& command, Implementation::Limits const& limits,
                                    Stop const& stop, Subject subject) {
    Implementation implementation(command, limits, stop, subject);
    auto const started = implementation.start();
    if (!started) return tl::unexpected(started.error());
    auto const& identity = *started;
    if (!identity) return SelfChecks{};
    if (subject == Subject::timeline) {
        auto const golden = canary_of_timelines(identity->parameters);
        return run_with(TimelineCase(golden, {}), implementation, *identity, stop, subject);
    }
    auto const golden = canary_case();
    return run_with(DecisionCase(golden, {}, Conventions::required, Traces::left_out), implementation,
                    *identity, stop, subject);
}

}  // namespace ssbroute::conformance
