#include "conformance/reports/report_junit.hpp"

#include <fmt/format.h>
#include <pugixml.hpp>
#include <utility>

#include "conformance/results/caveats.hpp"
#include "text/escape.hpp"

namespace ssbroute::conformance {
namespace {

void set(pugi::xml_node node, char const* name, std::string const& value) {
    node.append_attribute(name).set_value(printable(value).c_str());
}

void set_text(pugi::xml_node node, std::string const& value) { node.text().set(printable(value).c_str()); }

pugi::xml_node add_case(pugi::xml_node suite, std::string const& group, std::string const& name) {
    auto one = suite.append_child("testcase");
    set(one, "classname", group);
    set(one, "name", name);
    return one;
}

void add_failure(pugi::xml_node one, char const* element, std::string const& type, std::string const& message,
                 std::string const& details = "") {
    auto failure = one.append_child(element);
    set(failure, "type", type);
    set(failure, "message", message);
    set_text(failure, message + details);
}

// JUnit tells failures, which were judged, from errors, which could not be.
char const* element_of(Verdict verdict) { return verdict <= Verdict::violates ? "failure" : "error"; }

// The paragraphs that follow a failing case's message.
std::string failure_details(Summary const& summary, CaseReport const& report, std::string const& opening) {
    std::string text;
    if (auto const found = summary.explain_commands.find(report.id); found != summary.explain_commands.end())
        text = "\n\nTo explain this case, run:\n" + found->second;
    return opening.empty() ? text : text + "\n\n" + opening;
}

// The first case that fails the run takes `opening`, and leaves it empty.
void add(pugi::xml_node suite, Report const& run, Summary const& summary, CaseReport const& report,
         std::string& opening) {
    auto const slash = report.id.rfind('/');
    bool const has_group = slash != std::string::npos;
    auto one = add_case(suite, has_group ? report.id.substr(0, slash) : "",
                        report.id.substr(has_group ? slash + 1 : 0));
    set(one, "time", fmt::format("{:.3f}", report.seconds));
    auto const type = std::string(id(report.verdict));
    if (fails(run, report))
        add_failure(one, element_of(report.verdict), type, report.explanation,
                    failure_details(summary, report, std::exchange(opening, "")));
    else if (report.known != Known::no || report.verdict == Verdict::unsupported ||
             report.verdict == Verdict::differs)
        set(one.append_child("skipped"), "message",
            (report.known != Known::no ? "known: " : "") + type + ": " + report.explanation);
    else if (report.verdict != Verdict::conforms)
        set_text(one.append_child("system-out"), type + ": " + report.explanation);
    if (!report.error_tail.empty()) set_text(one.append_child("system-err"), report.error_tail);
}

// What fails without being a case.
void add_checks(pugi::xml_node suite, Report const& report, Summary const& summary) {
    for (auto const& check : report.checks) {
        auto one = add_case(suite, "checks", check.id);
        if (check.held == Held::no) add_failure(one, "failure", "check", check.text);
    }
    if (has_results(report))
        for (auto const& reading : readings_of(report)) {
            auto one = add_case(suite, "profile", std::string(reading.id));
            set_text(one.append_child("system-out"), text(reading, summary.profile.of(reading)));
        }
    if (summary.tally.fails_untested())
        add_failure(add_case(suite, "checks", "tested"), "failure", "check", untested_text);
    if (report.ending == Ending::interrupted)
        add_failure(add_case(suite, "checks", "complete"), "failure", "interrupted",
                    early_ending_text(report));
}

void add_property(pugi::xml_node properties, char const* name, std::string const& value) {
    auto property = properties.append_child("property");
    set(property, "name", name);
    set(property, "value", value);
}

// How many of the suite's cases have an element of this name.
std::size_t count(pugi::xml_node suite, char const* element) {
    std::size_t result = 0;
    for (auto const one : suite.children("testcase"))
        if (!one.child(element).empty()) ++result;
    return result;
}

// Unlike a stream, this also links with a pugixml that was built for another standard library.
struct StringWriter : pugi::xml_writer {
    void write(void const* data, std::size_t size) override {
        text.append(static_cast<char const*>(data), size);
    }

    std::string text;
};

}  // namespace

std::string junit_report(Report const& report, Summary const& summary) {
    pugi::xml_document document;
    auto declaration = document.append_child(pugi::node_declaration);
    declaration.append_attribute("version") = "1.0";
    declaration.append_attribute("encoding") = "UTF-8";
    auto suite = document.append_child("testsuites").append_child("testsuite");
    set(suite, "name", "ssbroute conform");
    auto properties = suite.append_child("properties");
    add_property(properties, "implementation", report.implementation.name);
    add_property(properties, "implementation_version", report.implementation.version);
    add_property(properties, "suite_version", report.suite_version);
    if (report.suite == Suite::timelines) {
        add_property(properties, "level", std::string(level_id(report.implementation.level)));
        add_property(properties, "tolerance", std::to_string(report.timing.tolerance));
        add_property(properties, "network_timeout", std::to_string(report.timing.network_timeout));
    }
    if (auto const parameters = parameters_text(report); !parameters.empty())
        add_property(properties, "parameters", parameters);
    add_property(properties, "platform", report.platform);
    add_property(properties, "reproduce", report.reproduce);
    for (auto const& warning : all_warnings(report)) add_property(properties, "warning", warning);
    for (auto const& caveat : ci_caveats(report, summary)) add_property(properties, "caveat", caveat);
    add_checks(suite, report, summary);
    double seconds = 0;
    auto opening = summary.opening;
    for (auto const& one : report.cases) {
        add(suite, report, summary, one, opening);
        seconds += one.seconds;
    }
    for (auto const& line : report.ratchet)
        add_failure(add_case(suite, "known failures", line), "failure", "ratchet", line);

    auto const total = static_cast<std::size_t>(
        std::distance(suite.children("testcase").begin(), suite.children("testcase").end()));
    set(suite, "time", fmt::format("{:.3f}", seconds));
    set(suite, "tests", std::to_string(total));
    set(suite, "failures", std::to_string(count(suite, "failure")));
    set(suite, "errors", std::to_string(count(suite, "error")));
    set(suite, "skipped", std::to_string(count(suite, "skipped")));
    StringWriter out;
    document.save(out, "  ");
    return std::move(out.text);
}

}  // namespace ssbroute::conformance
