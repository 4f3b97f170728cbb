#include "diagnosis/api/findings_json.hpp"

#include <gtest/gtest.h>
#include <string>

#include "formats/json/json_text.hpp"

namespace ssbroute::api {
namespace {

using diagnosis::Diagnostic;
using diagnosis::Kind;
using formats::Json;

Diagnostic about_routes() {
    return {Kind::hidden_by_network_route,
            Severity::warning,
            "Server1",
            "Sales",
            {"T", "R"},
            "T is hidden.",
            "Drop it."};
}

formats::Reported remark(std::string file) {
    return {{std::move(file), 3, 7}, Severity::error, "no such route"};
}

Json json(std::vector<Diagnostic> const& findings, std::vector<formats::Reported> const& reported = {}) {
    return Json::parse(write_findings({findings}, reported, UtcTime::from_unix_seconds(0)).dump());
}

// Of the only run.
Json sarif(std::vector<Diagnostic> const& findings, std::vector<formats::Reported> const& reported = {},
           std::string const& default_file = {}) {
    return Json::parse(write_sarif({findings}, reported, default_file).dump()).at("runs").at(0);
}

Json location(Diagnostic const& finding, std::string const& file) {
    return sarif({finding}, {}, file).at("results").at(0).at("locations").at(0);
}

TEST(FindingsJson, AFindingHasAllThatIsKnownOfIt) {
    EXPECT_EQ(json({about_routes()}), Json::parse(R"({
        "findings": [{"id": "hidden-by-network-route", "severity": "warning", "rules": ["CHOOSE-3", "CHOOSE-4"],
                      "instance": "Server1", "database": "Sales",
                      "routes": [{"instance": "Server1", "database": "Sales", "route": "T"},
                                 {"instance": "Server1", "database": "Sales", "route": "R"}],
                      "message": "T is hidden.", "advice": "Drop it."}],
        "reported": []})"));
}

TEST(FindingsJson, AFindingAboutAnInstanceHasNoDatabase) {
    auto finding = about_routes();
    finding.database.clear();
    finding.routes.clear();
    auto const value = json({finding}).at("findings").at(0);
    EXPECT_FALSE(value.contains("database"));
    EXPECT_EQ(value.at("routes"), Json::array());
}

TEST(FindingsJson, ASeverityMayDifferFromThatOfItsKind) {
    auto finding = about_routes();
    finding.severity = Severity::note;
    EXPECT_EQ(json({finding}).at("findings").at(0).at("severity"), "note");
    EXPECT_EQ(sarif({finding}).at("results").at(0).at("level"), "note");
}

TEST(FindingsJson, RemarksOnTheInputStandBeside) {
    EXPECT_EQ(json({}, {remark("a.sql")}), Json::parse(R"({"findings": [], "reported": [
        {"file": "a.sql", "line": 3, "column": 7, "severity": "error", "message": "no such route"}]})"));
}

TEST(Sarif, ADocumentNamesItsFormAndItsTool) {
    auto const document = Json::parse(write_sarif({}, {}, {}).dump());
    EXPECT_EQ(document.at("version"), "2.1.0");
    EXPECT_EQ(document.at("runs").size(), 1U);
    EXPECT_EQ(sarif({}).at("tool").at("driver").at("name"), "ssbroute");
    EXPECT_EQ(sarif({}).at("results"), Json::array());
}

TEST(Sarif, EveryKindIsARuleOfTheTool) {
    auto const rules = sarif({}).at("tool").at("driver").at("rules");
    ASSERT_EQ(rules.size(), diagnosis::kinds().size() + 1);
    for (std::size_t i = 0; i < diagnosis::kinds().size(); ++i) {
        EXPECT_EQ(rules.at(i).at("id"), diagnosis::kinds()[i].id);
        EXPECT_EQ(rules.at(i).at("defaultConfiguration").at("level"), name(diagnosis::kinds()[i].severity));
    }
}

TEST(Sarif, EveryRuleHasTheTextsThatGitHubRequires) {
    auto const run = sarif({});
    for (auto const& rule : run.at("tool").at("driver").at("rules"))
        for (auto const* member : {"shortDescription", "fullDescription", "help"})
            EXPECT_NE(rule.at(member).at("text"), "") << rule.at("id");
}

TEST(Sarif, AResultPointsToItsRule) {
    auto const run = sarif({about_routes()});
    auto const& result = run.at("results").at(0);
    EXPECT_EQ(result.at("ruleId"), "hidden-by-network-route");
    EXPECT_EQ(run.at("tool").at("driver").at("rules").at(result.at("ruleIndex").get<std::size_t>()).at("id"),
              "hidden-by-network-route");
    EXPECT_EQ(result.at("level"), "warning");
    EXPECT_EQ(result.at("message").at("text"), "T is hidden. Drop it.");
}

TEST(Sarif, AResultNamesItsRoutesDatabaseOrInstance) {
    auto finding = about_routes();
    EXPECT_EQ(location(finding, "a.sql").at("logicalLocations"),
              Json::parse(R"([{"fullyQualifiedName": "Server1.Sales.T", "kind": "route"},
                              {"fullyQualifiedName": "Server1.Sales.R", "kind": "route"}])"));
    finding.routes.clear();
    EXPECT_EQ(location(finding, "a.sql").at("logicalLocations"),
              Json::parse(R"([{"fullyQualifiedName": "Server1.Sales", "kind": "database"}])"));
    finding.database.clear();
    EXPECT_EQ(location(finding, "a.sql").at("logicalLocations"),
              Json::parse(R"([{"fullyQualifiedName": "Server1", "kind": "instance"}])"));
}

std::string uri_of(std::string const& file) {
    return location(about_routes(), file).at("physicalLocation").at("artifactLocation").at("uri");
}

TEST(Sarif, AFileIsAUri) {
    EXPECT_EQ(uri_of("scripts/a.sql"), "scripts/a.sql");
    EXPECT_EQ(uri_of("/srv/a b#1.sql"), "file:///srv/a%20b%231.sql");
    EXPECT_EQ(uri_of("ä.sql"), "%C3%A4.sql");
}

TEST(Sarif, ConvertsWindowsPaths) {
    EXPECT_EQ(uri_of(R"(db\Routes.sql)"), "db/Routes.sql");
    EXPECT_EQ(uri_of(R"(C:\My src\Routes.sql)"), "file:///C:/My%20src/Routes.sql");
    EXPECT_EQ(uri_of("d:/Routes.sql"), "file:///d:/Routes.sql");
    EXPECT_EQ(uri_of(R"(\\files\db\Routes.sql)"), "file://files/db/Routes.sql");
    EXPECT_EQ(uri_of("a:b.sql"), "a%3Ab.sql");
    EXPECT_EQ(uri_of("a"), "a");
}

TEST(Sarif, ReportsARejectedStatementAsAResult) {
    auto const run = sarif({}, {remark("a.sql")});
    auto const& result = run.at("results").at(0);
    EXPECT_EQ(result.at("ruleId"), "invalid-input");
    EXPECT_EQ(run.at("tool").at("driver").at("rules").at(result.at("ruleIndex").get<std::size_t>()).at("id"),
              "invalid-input");
    EXPECT_EQ(result.at("level"), "error");
    EXPECT_EQ(result.at("locations").at(0).at("physicalLocation"), Json::parse(R"({
        "artifactLocation": {"uri": "a.sql"}, "region": {"startLine": 3, "startColumn": 7}})"));
}

TEST(Sarif, EscapesLinksAndPlaceholdersInMessages) {
    auto const expect_text = [](std::string const& message, std::string const& expected) {
        auto finding = about_routes();
        auto reported = remark("a.sql");
        finding.message = reported.message = message;
        auto const run = sarif({finding}, {reported});
        for (auto const& one : {run.at("results").at(0), run.at("results").at(1),
                                run.at("invocations").at(0).at("toolExecutionNotifications").at(0)})
            EXPECT_EQ(one.at("message").at("text").get<std::string>().substr(0, expected.size()), expected);
    };
    expect_text("[t](1) {0}", R"(\[t\](1) {{0}})");
    expect_text(R"(\[t](1).)", R"(\\\[t\](1).)");
    expect_text(R"([Sales] on SQL01\A)", R"([Sales] on SQL01\A)");
}

TEST(Sarif, HasNoResultForARemarkThatCannotFailTheCheck) {
    std::vector remarks(3, remark("a.sql"));
    remarks[0].severity = Severity::note;
    remarks[1].certainty = formats::Certainty::assumed;
    remarks[2].is_advisory = true;
    EXPECT_EQ(sarif({}, remarks).at("results"), Json::array());
}

TEST(Sarif, StandardInputIsNoFile) {
    EXPECT_FALSE(location(about_routes(), "-").contains("physicalLocation"));
    EXPECT_FALSE(sarif({}, {remark("-")})
                     .at("invocations")
                     .at(0)
                     .at("toolExecutionNotifications")
                     .at(0)
                     .contains("locations"));
}

TEST(Sarif, AFindingHasTheFileAndLineOfItsSubject) {
    auto finding = about_routes();
    finding.place = {"routes.sql", 12, 5};
    EXPECT_EQ(location(finding, "first.sql").at("physicalLocation"), Json::parse(R"({
        "artifactLocation": {"uri": "routes.sql"}, "region": {"startLine": 12, "startColumn": 5}})"));
}

TEST(Sarif, AResultWithoutAPlaceIsOnTheFirstLineOfTheFirstFile) {
    auto const results = sarif({about_routes()}, {remark("")}, "first.sql").at("results");
    ASSERT_EQ(results.size(), 2U);
    for (auto const& result : results)
        EXPECT_EQ(result.at("locations").at(0).at("physicalLocation"), Json::parse(R"({
            "artifactLocation": {"uri": "first.sql"}, "region": {"startLine": 1, "startColumn": 1}})"));
}

TEST(Sarif, ARemarkIsANotificationWithItsPlace) {
    auto const notification =
        sarif({}, {remark("a.sql")}).at("invocations").at(0).at("toolExecutionNotifications").at(0);
    EXPECT_EQ(notification.at("level"), "error");
    EXPECT_EQ(notification.at("message").at("text"), "no such route");
    auto const& place = notification.at("locations").at(0).at("physicalLocation");
    EXPECT_EQ(place.at("artifactLocation").at("uri"), "a.sql");
    EXPECT_EQ(place.at("region"), Json::parse(R"({"startLine": 3, "startColumn": 7})"));
}

}  // namespace
}  // namespace ssbroute::api
