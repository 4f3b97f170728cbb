#include "diagnosis/api/findings_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <string>
#include <string_view>

#include "diagnosis/api/diagnostic_json.hpp"
#include "diagnosis/import/import.hpp"
#include "model/ascii.hpp"
#include "version.hpp"

namespace ssbroute::api {
namespace {

using formats::OrderedJson;

std::string percent_encoded(std::string_view path) {
    constexpr std::string_view plain = "-._~/";
    std::string result;
    for (char const c : path) {
        bool const is_alphanumeric =
            (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
        if (is_alphanumeric || plain.find(c) != std::string_view::npos)
            result += c;
        else
            result += fmt::format("%{:02X}", static_cast<unsigned char>(c));
    }
    return result;
}

// The URI of a POSIX or Windows path. A relative path stays relative.
std::string uri(std::string_view given) {
    std::string path(given);
    std::replace(path.begin(), path.end(), '\\', '/');
    if (given.starts_with("\\\\")) return "file:" + percent_encoded(path);
    if (char const drive = ascii::lower(path.front());
        drive >= 'a' && drive <= 'z' && path.compare(1, 2, ":/") == 0)
        return "file:///" + path.substr(0, 2) + percent_encoded(path.substr(2));
    return (path.starts_with('/') ? "file://" : "") + percent_encoded(path);
}

// Braces mark placeholders (SARIF 2.1.0, 3.11.5), and [text](target) is a link (3.11.6). Other brackets and
// backslashes need no escape, and are common in SQL Server names.
OrderedJson sarif_message(std::string_view text) {
    bool const resembles_link = text.find("](") != std::string_view::npos;
    std::string escaped;
    for (char const c : text) {
        if (c == '{' || c == '}') escaped += c;
        if (resembles_link && (c == '[' || c == ']' || c == '\\')) escaped += '\\';
        escaped += c;
    }
    return {{"text", escaped}};
}

OrderedJson sarif_rules() {
    constexpr auto about_input = "SQL Server would reject a statement, or an input file has another problem.";
    auto rules = OrderedJson::array();
    for (auto const& one : diagnosis::kinds())
        rules.push_back({{"id", one.id},
                         {"shortDescription", sarif_message(one.sentence)},
                         {"fullDescription", sarif_message(one.sentence)},
                         {"help", sarif_message(one.remedy)},
                         {"defaultConfiguration", {{"level", name(one.severity)}}},
                         {"properties", {{"tags", diagnosis::rules_of(one.kind)}}}});
    rules.push_back({{"id", input_rule},
                     {"shortDescription", sarif_message(about_input)},
                     {"fullDescription", sarif_message(about_input)},
                     {"help", {{"text", "Correct the file as the message describes."}}},
                     {"defaultConfiguration", {{"level", name(Severity::error)}}}});
    return rules;
}

OrderedJson logical_location(std::string_view kind, std::string const& full_name) {
    return {{"fullyQualifiedName", full_name}, {"kind", kind}};
}

OrderedJson logical_locations(diagnosis::Diagnostic const& finding) {
    auto locations = OrderedJson::array();
    for (auto const& one : finding.routes)
        locations.push_back(
            logical_location("route", fmt::format("{}.{}.{}", finding.server, finding.database, one)));
    if (!locations.empty()) return locations;
    if (finding.database.empty()) return OrderedJson::array({logical_location("instance", finding.server)});
    return OrderedJson::array(
        {logical_location("database", fmt::format("{}.{}", finding.server, finding.database))});
}

std::string text_of(diagnosis::Diagnostic const& finding) {
    auto text = finding.message;
    for (auto const& note : finding.notes) text += " " + note;
    text += fmt::format(" {}", finding.advice.empty() ? entry(finding.kind).remedy : finding.advice);
    for (auto const& one : finding.assumptions) text += " (" + assumption_text(one) + ")";
    return text;
}

// Returns nothing for standard input, which is not a file. GitHub requires the region.
std::optional<OrderedJson> at_place(Place const& place) {
    if (place.file.empty() || place.file == "-") return std::nullopt;
    return OrderedJson{{"artifactLocation", {{"uri", uri(place.file)}}},
                       {"region", {{"startLine", place.line}, {"startColumn", place.column}}}};
}

OrderedJson result_location(Place const& place, std::string const& default_file) {
    OrderedJson location = OrderedJson::object();
    if (auto file = at_place(place.file.empty() ? Place{default_file} : place))
        location["physicalLocation"] = std::move(*file);
    return location;
}

OrderedJson sarif_result(formats::Reported const& reported, std::string const& default_file) {
    return {{"ruleId", input_rule},
            {"ruleIndex", diagnosis::kinds().size()},
            {"level", name(reported.weight())},
            {"message", sarif_message(reported.message)},
            {"locations", OrderedJson::array({result_location(reported.place, default_file)})}};
}

OrderedJson sarif_result(diagnosis::Diagnostic const& finding, std::string const& default_file) {
    auto location = result_location(finding.place, default_file);
    location["logicalLocations"] = logical_locations(finding);
    return {{"ruleId", diagnosis::id(finding.kind)},
            {"ruleIndex", static_cast<std::size_t>(finding.kind)},
            {"level", name(finding.severity)},
            {"message", sarif_message(text_of(finding))},
            {"locations", OrderedJson::array({location})}};
}

OrderedJson sarif_notification(formats::Reported const& reported) {
    OrderedJson value = {{"level", name(reported.weight())}, {"message", sarif_message(reported.message)}};
    if (auto file = at_place(reported.place)) {
        value["locations"] = OrderedJson::array({OrderedJson{{"physicalLocation", std::move(*file)}}});
    }
    return value;
}

}  // namespace

OrderedJson write_findings(diagnosis::LintReport const& report,
                           std::vector<formats::Reported> const& reported, UtcTime now) {
    OrderedJson value = {{"findings", OrderedJson::array()}, {"reported", OrderedJson::array()}};
    for (auto const& one : report.findings) value["findings"].push_back(write_diagnostic(one, now));
    for (auto const& one : reported) value["reported"].push_back(formats::write_reported(one));
    for (auto const& one : report.unseen) value["assumptions"].push_back(write_assumed(one));
    if (!report.waiting.empty()) value["waiting"] = report.waiting;
    return value;
}

OrderedJson write_sarif(diagnosis::LintReport const& report, std::vector<formats::Reported> const& reported,
                        std::string const& default_file) {
    auto results = OrderedJson::array();
    for (auto const& one : report.findings) results.push_back(sarif_result(one, default_file));
    // Code scanning services show only results.
    for (auto const& one : reported)
        if (one.can_fail_check()) results.push_back(sarif_result(one, default_file));
    auto notifications = OrderedJson::array();
    for (auto const& one : reported) notifications.push_back(sarif_notification(one));
    for (auto const& one : report.unseen)
        notifications.push_back(
            {{"level", name(Severity::note)}, {"message", sarif_message(assumption_text(one))}});
    OrderedJson const invocation = {{"executionSuccessful", true},
                                    {"toolExecutionNotifications", std::move(notifications)}};
    OrderedJson const driver = {{"name", "ssbroute"}, {"version", version}, {"rules", sarif_rules()}};
    OrderedJson const run = {{"tool", {{"driver", driver}}},
                             {"columnKind", "unicodeCodePoints"},
                             {"invocations", OrderedJson::array({invocation})},
                             {"results", std::move(results)}};
    return {{"$schema", "https://json.schemastore.org/sarif-2.1.0.json"},
            {"version", "2.1.0"},
            {"runs", OrderedJson::array({run})}};
}

OrderedJson write_kinds() {
    auto list = OrderedJson::array();
    for (auto const& one : diagnosis::kinds()) {
        OrderedJson value = {{"id", one.id},
                             {"severity", name(one.severity)},
                             {"meaning", one.sentence},
                             {"fix", one.remedy},
                             {"rules", diagnosis::rules_of(one.kind)},
                             {"topic", diagnosis::topic_of(one.kind)}};
        if (auto const start = one.example.find_first_not_of('\n'); start != std::string_view::npos)
            value["example"] = {{"command", one.example_command},
                                {"language", one.example_language},
                                {"input", one.example.substr(start)}};
        list.push_back(std::move(value));
    }
    return list;
}

}  // namespace ssbroute::api
