#include "diagnosis/api/diagnosis_json.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "diagnosis/api/diagnostic_json.hpp"
#include "formats/json/answer_json.hpp"
#include "formats/json/scenario_json.hpp"

namespace ssbroute::api {
namespace {

using diagnosis::Diagnostic;
using diagnosis::MessageAnswer;
using formats::OrderedJson;

std::string_view verdict_id(diagnosis::Verdict verdict) {
    switch (verdict) {
        case diagnosis::Verdict::arrives: return "arrives";
        case diagnosis::Verdict::blocked: return "blocked";
        case diagnosis::Verdict::cannot_tell: return "cannot-tell";
    }
    return "";
}

std::string_view hop_result_id(diagnosis::HopResult result) {
    switch (result) {
        case diagnosis::HopResult::passed_on: return "passed-on";
        case diagnosis::HopResult::delivered: return "delivered";
        case diagnosis::HopResult::blocked: return "blocked";
        case diagnosis::HopResult::unknown: return "unknown";
    }
    return "";
}

OrderedJson write_hop(diagnosis::PathHop const& hop) {
    OrderedJson value;
    auto const put = [&](char const* member, std::string_view text) {
        if (!text.empty()) value[member] = text;
    };
    put("leg", id(hop.leg));
    put("instance", hop.server);
    put("table", hop.table);
    put("route", hop.route);
    put("result", hop_result_id(hop.result));
    put("address", hop.address);
    put("next_instance", hop.next_server);
    put("database", hop.database);
    if (hop.diagnostic) value["diagnostic"] = *hop.diagnostic;
    value["message"] = formats::write_message(hop.message);
    return value;
}

OrderedJson write_status(diagnosis::StatusComparison const& status) {
    OrderedJson value;
    if (status.number) value["number"] = *status.number;
    if (status.agreement != diagnosis::Agreement::says_nothing)
        value["agrees"] = status.agreement == diagnosis::Agreement::agrees;
    value["sentence"] = status.sentence;
    return value;
}

OrderedJson write_waiting(diagnosis::Waiting const& waiting) {
    OrderedJson value = {{"state", id(waiting.state)}, {"count", waiting.count}};
    if (waiting.since) value["enqueue_time"] = waiting.since->text();
    if (waiting.seconds) value["seconds"] = *waiting.seconds;
    value["sentence"] = describe(waiting);
    return value;
}

// `causes` and `obstacle` are views of the diagnostics. `causes` covers the sender, and `obstacle` covers the
// first later hop that has a problem.

bool is_cause(Diagnostic const& one) {
    return one.severity == Severity::error || one.kind == diagnosis::Kind::reported_by_the_server ||
           one.kind == diagnosis::Kind::waiting_for_dynamic_routing;
}

OrderedJson write_causes(MessageAnswer const& answer, std::string const& server, diagnosis::Leg leg,
                         UtcTime now) {
    auto causes = OrderedJson::array();
    for (auto const& one : answer.diagnostics) {
        if (!is_cause(one) || one.server != server || one.leg != leg) continue;
        OrderedJson value = {{"id", id(one.kind)}, {"sentence", one.message}};
        if (one.fix) value["repair"] = write_fix(one, now);
        if (!one.advice.empty()) value["advice"] = one.advice;
        causes.push_back(std::move(value));
    }
    return causes;
}

Diagnostic const* first_obstacle(diagnosis::Estate const& estate, MessageAnswer const& answer) {
    for (auto const& one : answer.diagnostics)
        if (is_cause(one) && (one.server != answer.server || one.leg != diagnosis::Leg::message)) return &one;
    for (auto const& one : answer.diagnostics)
        if (estate.size() > 1 && !one.unknown_address.empty()) return &one;
    return nullptr;
}

OrderedJson write_obstacle(MessageAnswer const& answer, Diagnostic const& first, UtcTime now) {
    OrderedJson value = {{"what", id(first.leg)}, {"instance", first.server}};
    if (!first.unknown_address.empty()) value["unknown_address"] = first.unknown_address;
    value["causes"] =
        is_cause(first) ? write_causes(answer, first.server, first.leg, now) : OrderedJson::array();
    return value;
}

}  // namespace

OrderedJson write_message_answer(diagnosis::Estate const& estate, MessageAnswer const& answer) {
    OrderedJson value;
    value["instance"] = answer.server;
    value["message"] = formats::write_message(diagnosis::as_given(answer.scenario.message()));
    if (answer.from_service) value["from_service_name"] = answer.from_service->text();
    value["verdict"] = verdict_id(answer.verdict);
    // Create the lists first and fill them later, because adding a member to an ordered object can copy the
    // other members.
    for (auto const* list : {"permitted", "contested", "causes", "diagnostics", "path", "assumptions"})
        value[list] = OrderedJson::array();
    if (answer.waiting) value["waiting"] = write_waiting(*answer.waiting);
    if (answer.status) value["transmission_status"] = write_status(*answer.status);
    if (answer.verdict == diagnosis::Verdict::arrives) value["not_checked"] = diagnosis::not_checked;
    if (auto const* obstacle = first_obstacle(estate, answer))
        value["obstacle"] = write_obstacle(answer, *obstacle, estate.now());

    for (auto const& one : answer.outcomes)
        value[one.readings.empty() ? "permitted" : "contested"].push_back(
            formats::write_outcome(one.outcome, one.readings, estate.profile()));
    value["causes"] = write_causes(answer, answer.server, diagnosis::Leg::message, estate.now());
    for (auto const& one : answer.diagnostics)
        value["diagnostics"].push_back(write_diagnostic(one, estate.now()));
    for (auto const& hop : answer.path) value["path"].push_back(write_hop(hop));
    for (auto const& one : answer.assumptions)
        value["assumptions"].push_back({{"id", assumption_id(one)},
                                        {"instance", one.server},
                                        {"database", one.database},
                                        {"sentence", assumption_text(one)}});
    return value;
}

OrderedJson write_diagnosis(diagnosis::Diagnosis const& found) {
    OrderedJson value = {{"answers", OrderedJson::array()},
                         {"groups", OrderedJson::array()},
                         {"script", sql::fix_script(found.plan, found.estate.now())}};
    std::vector<std::size_t> first_position(found.answers.size(), found.order.size());
    for (auto const index : found.order) {
        first_position[index] = std::min(first_position[index], value["answers"].size());
        value["answers"].push_back(write_message_answer(found.estate, found.answers[index]));
    }
    for (auto const& group : found.groups) {
        auto positions = OrderedJson::array();
        for (auto const index : group.answers) positions.push_back(first_position[index]);
        value["groups"].push_back({{"messages", group.messages}, {"answers", std::move(positions)}});
    }
    return value;
}

}  // namespace ssbroute::api
