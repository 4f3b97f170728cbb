#include "conformance/reports/report_json.hpp"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <optional>
#include <utility>

#include "conformance/derived/derived_id.hpp"
#include "conformance/results/caveats.hpp"
#include "formats/json/object_reader.hpp"
#include "model/match.hpp"
#include "text/escape.hpp"

namespace ssbroute::conformance {
namespace {

using formats::expected_but_found;
using formats::Json;
using formats::ObjectReader;
using formats::OrderedJson;

constexpr int report_version = 1;

OrderedJson write_evidence(Evidence const& evidence) {
    auto value = OrderedJson::array();
    for (auto const answers : evidence.allowed) value.push_back(write_profile({evidence.met, answers}));
    return value;
}

// The member of a case that holds what was asked.
constexpr std::string_view question_member(Suite suite) {
    return suite == Suite::errors ? "input" : id(suite);
}

// In microseconds; more digits say nothing.
double rounded(double seconds) { return std::round(seconds * 1e6) / 1e6; }

OrderedJson write_seen(AnswerSeen const& seen) {
    OrderedJson value = {{"answer", seen.response}, {"times", seen.times}};
    if (auto const& wrong = seen.wrong_step)
        value["wrong_step"] = {{"history", wrong->history}, {"step", wrong->step}};
    return value;
}

OrderedJson write_case(CaseReport const& one, Suite suite) {
    OrderedJson value = {{"position", one.position},   {"id", one.id},
                         {"title", one.title},         {"source", one.source},
                         {"verdict", id(one.verdict)}, {"explanation", printable(one.explanation)}};
    if (one.known != Known::no) value["known"] = true;
    if (one.known == Known::newer_than_list) value["newer_than_list"] = true;
    if (is_failure(one.verdict) && one.some_reading_permits) value["some_reading_permits"] = true;
    if (one.fails_deliveries) value["fails_deliveries"] = true;
    if (one.is_only_inconsistent) value["only_inconsistent"] = true;
    if (one.needs_profile) value["needs_profile"] = true;
    if (!one.convention.empty()) value["optional"] = one.convention;
    if (!one.transcribes.empty()) value["transcribes"] = one.transcribes;
    if (!one.departure.empty()) value["departure"] = one.departure;
    if (!one.was_asked) value["asked"] = false;
    if (!one.error_tail.empty()) value["standard_error"] = printable(one.error_tail);
    if (!one.violated_rule.empty()) value["violated_rule"] = one.violated_rule;
    value["rules"] = one.rules;
    if (!one.tested_rules.empty()) value["tested_rules"] = one.tested_rules;
    value[std::string(question_member(suite))] = one.question;
    value["permitted"] = one.permitted;
    value["contested"] = one.contested;
    value["answers"] = OrderedJson::array();
    // The conforming histories of the derived timelines would be most of the report.
    if (suite != Suite::timelines || !is_derived(one.id) || one.verdict != Verdict::conforms)
        for (auto const& seen : one.seen) value["answers"].push_back(write_seen(seen));
    if (one.seconds > 0) value["seconds"] = rounded(one.seconds);
    if (!one.evidence.empty()) value["evidence"] = OrderedJson::array();
    for (auto const& evidence : one.evidence) value["evidence"].push_back(write_evidence(evidence));
    return value;
}

OrderedJson write_finding(AnyReading const& reading, Finding const& finding) {
    auto const answer = [&](AnswerNumber number) { return reading.answers[number]; };
    return std::visit(
        Match{[](NotSeen const&) -> OrderedJson {
                  return {{"finding", "not seen"}};
              },
              [&](Follows const& one) -> OrderedJson {
                  return {{"finding", "follows"}, {"answer", answer(one.answer)}, {"shown_by", one.shown_by}};
              },
              [&](Inconsistent const& one) {
                  OrderedJson value = {{"finding", "inconsistent"}, {"cases", OrderedJson::array()}};
                  for (auto const& shown : one.cases)
                      value["cases"].push_back({{"case", shown.case_id}, {"answer", answer(shown.answer)}});
                  return value;
              }},
        finding);
}

OrderedJson write_cause(Cause const& cause) {
    OrderedJson value = {{"rule", cause.rule},
                         {"failing", cause.failing},
                         {"cases", cause.cases},
                         {"simplest", cause.simplest}};
    if (!cause.as_if.empty()) value["as_if"] = cause.as_if;
    return value;
}

OrderedJson write_report(Report const& report, Summary const& summary) {
    OrderedJson value = {{"ssbroute_report", report_version},
                         {"about", id(report.suite)},
                         {"passed", summary.tally.passes()},
                         {"implementation",
                          {{"name", printable(report.implementation.name)},
                           {"version", printable(report.implementation.version)}}},
                         {"suite_version", report.suite_version},
                         {"platform", report.platform},
                         {"command", report.command},
                         {"reproduce", report.reproduce},
                         {"repeat", report.repeat},
                         {"shard", fmt::format("{}/{}", report.shard.number, report.shard.of)},
                         {"ending", report.ending == Ending::complete ? "complete" : "interrupted"},
                         {"selected", report.selected}};
    if (report.selection)
        value["selection"] = {{"filter", report.selection->filters}, {"corpus", report.selection->corpus}};
    if (report.suite == Suite::timelines) {
        value["level"] = level_id(report.implementation.level);
        value["tolerance"] = report.timing.tolerance;
        value["network_timeout"] = report.timing.network_timeout;
    }
    if (!parameters_text(report).empty()) value["parameters"] = Json(report.implementation.parameters);
    if (report.is_strict) value["strict"] = true;
    if (report.requires_optional) value["requires_optional"] = true;
    for (std::size_t i = 0; i < verdicts.size(); ++i)
        value["summary"][std::string(verdicts[i])] = summary.tally.count(static_cast<Verdict>(i));
    value["likely_causes"] = OrderedJson::array();
    for (auto const& cause : summary.causes) value["likely_causes"].push_back(write_cause(cause));
    value["failing_rules"] = OrderedJson::array();
    for (auto const& score : summary.failing_rules)
        value["failing_rules"].push_back(
            {{"rule", score.rule}, {"failing", score.failing}, {"cases", score.cases}});
    value["rules"] = OrderedJson::object();
    for (auto const& score : summary.by_rule)
        value["rules"][std::string(score.rule)] = {{"cases", score.cases}, {"conform", score.conform}};
    value["declared"] = write_profile(report.declared);
    value["profile"] = OrderedJson::object();
    // Readers of version 1 can rely on an empty `profile` in a report on timelines.
    auto& findings = value[report.suite == Suite::timelines ? "timeline_profile" : "profile"];
    for (auto const& reading : readings_of(report))
        findings[std::string(reading.id)] = write_finding(reading, summary.profile.of(reading));
    value["checks"] = OrderedJson::array();
    for (auto const& check : report.checks)
        value["checks"].push_back(
            {{"check", check.id}, {"held", check.held == Held::yes}, {"text", printable(check.text)}});
    value["known_failures"] = report.ratchet;
    if (report.recorded_answers.fixed != 0)
        value["recorded_answers"] = write_profile(report.recorded_answers);
    if (auto const warnings = all_warnings(report); !warnings.empty()) value["warnings"] = warnings;
    if (auto const caveats = run_caveats(report); !caveats.empty()) value["caveats"] = caveats;
    if (!report.notes.empty()) value["notes"] = report.notes;
    value["cases"] = OrderedJson::array();
    for (auto const& one : report.cases) value["cases"].push_back(write_case(one, report.suite));
    return value;
}

// The members of a report, read back.

Expected<std::size_t> read_count(Json const& value) {
    if (value.is_number_unsigned()) return value.get<std::size_t>();
    return tl::unexpected(Error{"", expected_but_found("a whole number", value)});
}

Expected<bool> read_flag(Json const& value) {
    if (value.is_boolean()) return value.get<bool>();
    return tl::unexpected(Error{"", expected_but_found("true or false", value)});
}

Expected<std::string_view> read_rule(Json const& value) {
    if (value.is_string())
        if (auto const rule = rule_id(value.get_ref<std::string const&>())) return *rule;
    return tl::unexpected(Error{"", expected_but_found("the id of a rule", value)});
}

Expected<Verdict> read_verdict(Json const& value) {
    if (value.is_string())
        if (auto const verdict = verdict_with_id(value.get_ref<std::string const&>())) return *verdict;
    return tl::unexpected(Error{"", expected_but_found("a verdict", value)});
}

// Other values of a report are only passed on.
Expected<OrderedJson> read_as_it_is(Json const& value) { return OrderedJson(value); }

Expected<OrderedJson> read_array(Json const& value) {
    if (value.is_array()) return read_as_it_is(value);
    return tl::unexpected(Error{"", expected_but_found("an array", value)});
}

Expected<PartialProfile> read_readings(Json const& value) { return read_profile({{"readings", value}}); }

Expected<Evidence> read_evidence(Json const& value) {
    if (!value.is_array() || value.empty())
        return tl::unexpected(Error{"", expected_but_found("a list of answers to readings", value)});
    Evidence evidence;
    for (auto const& one : value) {
        auto const profile = read_readings(one);
        if (!profile) return tl::unexpected(profile.error());
        bool const same_readings = evidence.allowed.empty() || evidence.met == profile->fixed;
        if (!same_readings) return tl::unexpected(Error{"", "expected answers to the same readings"});
        evidence.met = profile->fixed;
        evidence.allowed.push_back(profile->answers);
    }
    std::sort(evidence.allowed.begin(), evidence.allowed.end());
    return evidence;
}

Expected<WrongStep> read_wrong_step(Json const& value) {
    ObjectReader reader(value, {"history", "step"});
    WrongStep const wrong{reader.made("history", reader.require("history"), read_count).value_or(0),
                          reader.made("step", reader.require("step"), read_count).value_or(0)};
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return wrong;
}

Expected<AnswerSeen> read_seen(Json const& value) {
    ObjectReader reader(value, {"answer", "times", "wrong_step"});
    auto const wrong_step = reader.made("wrong_step", reader.find("wrong_step"), read_wrong_step);
    auto response = reader.made("answer", reader.require("answer"), read_as_it_is);
    auto const times = reader.made("times", reader.require("times"), read_count);
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return AnswerSeen{std::move(*response), *times, wrong_step};
}

Expected<Check> read_check(Json const& value) {
    ObjectReader reader(value, {"check", "held", "text"});
    Check check{reader.required_text("check"),
                reader.made("held", reader.require("held"), read_flag).value_or(false) ? Held::yes : Held::no,
                reader.required_text("text")};
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return check;
}

Expected<Suite> read_suite(Json const& value) {
    for (auto const suite : {Suite::decisions, Suite::timelines, Suite::errors})
        if (value == id(suite)) return suite;
    return tl::unexpected(Error{"", expected_but_found("scenario, timeline or error", value)});
}

Expected<double> read_seconds(Json const& value) {
    if (value.is_number() && value >= 0) return value.get<double>();
    return tl::unexpected(Error{"", expected_but_found("seconds", value)});
}

Expected<Selection> read_selection(Json const& value) {
    ObjectReader reader(value, {"filter", "corpus"});
    Selection selection{reader.list("filter", reader.require("filter"), formats::read_string),
                        reader.required_text("corpus")};
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return selection;
}

// As CaseReport has it.
Expected<CaseReport> read_case(Json const& value, Suite suite) {
    auto const question = question_member(suite);
    ObjectReader reader(value, {"position",
                                "id",
                                "title",
                                "source",
                                "verdict",
                                "explanation",
                                "some_reading_permits",
                                "fails_deliveries",
                                "only_inconsistent",
                                "known",
                                "standard_error",
                                "rules",
                                question,
                                "permitted",
                                "contested",
                                "answers",
                                "evidence",
                                "seconds",
                                "asked",
                                "violated_rule",
                                "optional",
                                "transcribes",
                                "departure",
                                "needs_profile",
                                "newer_than_list",
                                "tested_rules"});
    CaseReport one{reader.made("position", reader.require("position"), read_count).value_or(0),
                   reader.required_text("id"),
                   reader.required_text("title"),
                   reader.required_text("source"),
                   reader.list("rules", reader.require("rules"), read_rule),
                   reader.made(question, reader.require(question), read_as_it_is).value_or(OrderedJson()),
                   reader.made("permitted", reader.require("permitted"), read_array).value_or(OrderedJson()),
                   reader.made("contested", reader.require("contested"), read_array).value_or(OrderedJson()),
                   reader.made("verdict", reader.require("verdict"), read_verdict).value_or(Verdict::error),
                   reader.required_text("explanation"),
                   reader.text("standard_error").value_or(""),
                   reader.list("answers", reader.require("answers"), read_seen),
                   reader.list("evidence", reader.find("evidence"), read_evidence),
                   reader.flag("known", false) ? Known::yes : Known::no,
                   reader.made("seconds", reader.find("seconds"), read_seconds).value_or(0),
                   reader.flag("asked", true)};
    if (reader.flag("newer_than_list", false)) one.known = Known::newer_than_list;
    // Until 0.11.0, a list could name cases that were not asked.
    if (!one.was_asked) one.known = Known::no;
    one.tested_rules = reader.list("tested_rules", reader.find("tested_rules"), read_rule);
    one.some_reading_permits = reader.flag("some_reading_permits", false);
    one.fails_deliveries = reader.flag("fails_deliveries", false);
    one.is_only_inconsistent = reader.flag("only_inconsistent", false);
    one.needs_profile = reader.flag("needs_profile", false);
    one.transcribes = reader.text("transcribes").value_or("");
    one.departure = reader.text("departure").value_or("");
    one.convention = reader.text("optional").value_or("");
    one.violated_rule = reader.made("violated_rule", reader.find("violated_rule"), read_rule).value_or("");
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return one;
}

Expected<Identity> read_identity(Json const& value) {
    ObjectReader reader(value, {"name", "version"});
    Identity identity{reader.required_text("name"), reader.required_text("version")};
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return identity;
}

Expected<Shard> read_shard(Json const& value) {
    if (value.is_string())
        if (auto const shard = shard_from(value.get_ref<std::string const&>())) return *shard;
    return tl::unexpected(Error{"", expected_but_found("a shard like 1/4", value)});
}

Expected<Ending> read_ending(Json const& value) {
    if (value == "complete") return Ending::complete;
    if (value == "interrupted") return Ending::interrupted;
    return tl::unexpected(Error{"", expected_but_found("complete or interrupted", value)});
}

Expected<int> read_report_version(Json const& value) {
    if (value == report_version) return report_version;
    return tl::unexpected(Error{"", expected_but_found(std::to_string(report_version), value)});
}

}  // namespace

std::string json_report(Report const& report, Summary const& summary) {
    return write_report(report, summary).dump(2, ' ', false, OrderedJson::error_handler_t::replace) + "\n";
}

Expected<Report> read_report(Json const& value) {
    ObjectReader reader(
        value,
        {"ssbroute_report", "about",           "passed",          "implementation",   "suite_version",
         "platform",        "command",         "reproduce",       "repeat",           "shard",
         "ending",          "selected",        "selection",       "strict",           "summary",
         "likely_causes",   "failing_rules",   "rules",           "declared",         "profile",
         "checks",          "known_failures",  "cases",           "timeline_profile", "level",
         "tolerance",       "network_timeout", "parameters",      "warnings",         "requires_optional",
         "notes",           "caveats",         "recorded_answers"});
    reader.made("ssbroute_report", reader.require("ssbroute_report"), read_report_version);
    Report report;
    report.suite = reader.made("about", reader.require("about"), read_suite).value_or(Suite::decisions);
    report.implementation =
        reader.made("implementation", reader.require("implementation"), read_identity).value_or(Identity{});
    report.implementation.level =
        reader.made("level", reader.find("level"), read_level).value_or(Level::steps);
    report.implementation.parameters =
        reader.made("parameters", reader.find("parameters"), read_declared_parameters)
            .value_or(DeclaredParameters{});
    if (auto const seconds = reader.made("tolerance", reader.find("tolerance"), read_count))
        report.timing.tolerance = static_cast<delivery::Seconds>(*seconds);
    if (auto const seconds = reader.made("network_timeout", reader.find("network_timeout"), read_count))
        report.timing.network_timeout = static_cast<delivery::Seconds>(*seconds);
    report.suite_version = reader.required_text("suite_version");
    report.platform = reader.required_text("platform");
    report.command = reader.required_text("command");
    report.reproduce = reader.required_text("reproduce");
    report.repeat = reader.made("repeat", reader.require("repeat"), read_count).value_or(1);
    report.shard = reader.made("shard", reader.require("shard"), read_shard).value_or(Shard{});
    report.ending =
        reader.made("ending", reader.require("ending"), read_ending).value_or(Ending::interrupted);
    report.selected = reader.made("selected", reader.require("selected"), read_count).value_or(0);
    report.selection = reader.made("selection", reader.find("selection"), read_selection);
    report.requires_optional = reader.flag("requires_optional", false);
    report.is_strict = reader.flag("strict", false);
    report.declared =
        reader.made("declared", reader.require("declared"), read_readings).value_or(PartialProfile{});
    report.checks = reader.list("checks", reader.require("checks"), read_check);
    report.ratchet = reader.list("known_failures", reader.require("known_failures"), formats::read_string);
    report.recorded_answers = reader.made("recorded_answers", reader.find("recorded_answers"), read_readings)
                                  .value_or(PartialProfile{});
    report.warnings = reader.list("warnings", reader.find("warnings"), formats::read_string);
    report.caveats = reader.list("caveats", reader.find("caveats"), formats::read_string);
    // Older reports have only the warnings.
    if (report.caveats.empty())
        for (auto const& warning : report.warnings) add_caveat(report, warning.substr(0, warning.find('\n')));
    report.notes = reader.list("notes", reader.find("notes"), formats::read_string);
    report.cases = reader.list("cases", reader.require("cases"),
                               [&](Json const& one) { return read_case(one, report.suite); });
    if (reader.fault()) return tl::unexpected(*reader.fault());
    return report;
}

}  // namespace ssbroute::conformance
