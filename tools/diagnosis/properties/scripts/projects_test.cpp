// Database projects whose broker option or files are not determined.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::projects {
namespace {

std::string const enabled =
    "<PropertyGroup><ServiceBrokerOption>EnableBroker</ServiceBrokerOption></PropertyGroup>";

// Till begins a dialog with Stock. `elements` can add `more.sql`, which has the text `more`.
std::vector<Source> project(std::string const& elements, std::string const& more = "") {
    std::vector<Source> files = {
        {"Shop.sqlproj",
         R"(<Project><ItemGroup><Build Include="objects.sql" /></ItemGroup>)" + elements + "</Project>"},
        {"objects.sql",
         "CREATE QUEUE Q\nGO\nCREATE SERVICE Till ON QUEUE Q\nGO\nCREATE SERVICE Stock ON QUEUE Q "
         "([DEFAULT])\nGO\n"
         "CREATE PROCEDURE Post AS BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock' WITH ENCRYPTION = "
         "OFF"}};
    if (!more.empty()) files.push_back({"more.sql", more});
    return files;
}

std::string post_deployment(std::string const& condition = "") {
    return R"(<ItemGroup Condition=")" + condition + R"("><PostDeploy Include="more.sql" /></ItemGroup>)";
}

std::string chosen(std::string const& group) {
    return R"(<Choose><When Condition="'$(Stage)' == 'live'">)" + group + "</When></Choose>";
}

constexpr auto drop_route = "DROP ROUTE AutoCreatedLocal";

TEST(BrokerOption, IsNeededForArrives) {
    EXPECT_EQ(verdicts_of(project("")), "?");
    EXPECT_THAT(diagnosis_of(project("")).answers.at(0).diagnostics.at(0).advice,
                testing::HasSubstr("EnableBroker"));
    EXPECT_EQ(verdicts_of(project(enabled)), "+");
    EXPECT_EQ(verdicts_of(project(post_deployment(), "ALTER DATABASE Shop SET ENABLE_BROKER")), "+");
}

TEST(BrokerOption, IsNotNeededForBlocked) {
    EXPECT_EQ(verdicts_of(project(post_deployment(), drop_route)), "-");
}

TEST(ProjectCondition, ThatIsNotEvaluatedPutsTheBrokerOptionInDoubt) {
    std::string const option = "<ServiceBrokerOption>DisableBroker</ServiceBrokerOption></PropertyGroup>";
    EXPECT_EQ(verdicts_of(project(enabled + chosen("<PropertyGroup>" + option))), "?");
    EXPECT_EQ(verdicts_of(project(enabled + "<PropertyGroup Condition=\"Exists('x')\">" + option)), "?");
    EXPECT_EQ(verdicts_of(project(enabled + "<PropertyGroup Condition=\"'a' == 'a'\">" + option)), "-");
    EXPECT_EQ(verdicts_of(project(enabled + chosen("<PropertyGroup><Other>1</Other></PropertyGroup>"))), "+");
}

TEST(ProjectCondition, ThatIsNotEvaluatedPutsOnlyABrokerFileInDoubt) {
    for (auto const& elements : {chosen(post_deployment()), post_deployment("Exists('x')")}) {
        EXPECT_EQ(verdicts_of(project(enabled + elements, drop_route)), "?") << elements;
        EXPECT_EQ(verdicts_of(project(enabled + elements, "INSERT T VALUES (1)")), "+") << elements;
    }
}

}  // namespace
}  // namespace ssbroute::scripts::projects
