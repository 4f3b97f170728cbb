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

std::string const disabled =
    "<PropertyGroup><ServiceBrokerOption>DisableBroker</ServiceBrokerOption></PropertyGroup>";

// The project with the file `build/site.props`, which has the elements `imported`.
std::string verdict_with_import(std::string const& elements, std::string const& imported,
                                std::string const& more = "") {
    auto files = project(elements, more);
    files.push_back({"build/site.props", "<Project>" + imported + "</Project>"});
    for (auto& file : files) file = {.name = "shop/" + file.name, .text = file.text, .folder = "shop"};
    return verdicts_of(files);
}

std::string const site = R"(<Import Project="build\site.props" />)";

TEST(ProjectImport, IsReadInItsPlace) {
    EXPECT_EQ(verdict_with_import(enabled + site, disabled), "-");
    EXPECT_EQ(verdict_with_import(site + enabled, disabled), "+");
    EXPECT_EQ(verdict_with_import("<ImportGroup>" + site + "</ImportGroup>", enabled), "+");
    EXPECT_EQ(verdict_with_import(enabled + site, post_deployment(), drop_route), "-");
    EXPECT_EQ(verdict_with_import(
                  site, R"(<Import Project="site.props" /><Import Project="..\Shop.sqlproj" />)" + enabled),
              "+");
    EXPECT_EQ(verdict_with_import(
                  enabled + site,
                  R"(<ItemGroup><PostDeploy Include="$(MSBuildThisFileDirectory)..\more.sql" /></ItemGroup>)",
                  drop_route),
              "-");
}

TEST(ProjectImport, FollowsItsCondition) {
    auto const verdict = [](std::string const& condition) {
        return verdict_with_import(
            enabled + R"(<Import Project="build/site.props" Condition=")" + condition + "\" />", disabled);
    };
    EXPECT_EQ(verdict("Exists('build/site.props')"), "-");
    EXPECT_EQ(verdict(R"x( exists( '$(MSBuildProjectDirectory)\Build\site.props' ))x"), "-");
    EXPECT_EQ(verdict("'a' == 'b'"), "+");
    EXPECT_EQ(verdict("Exists('other')"), "?");
}

TEST(ProjectImport, ThatIsMissingPutsTheDatabaseInDoubt) {
    EXPECT_EQ(verdicts_of(project(enabled + site)), "?");
    EXPECT_EQ(verdicts_of(project(enabled + R"x(<Import Project="a.props" Condition="!Exists('b')" />)x")),
              "?");
    for (auto const* element : {R"x(<Import Project="a.props" Condition="Exists('a.props')" />)x",
                                R"(<Import Project="Sdk.props" Sdk="x" />)",
                                R"x(<Import Project="$(Tools)\Microsoft.Sql.targets" />)x",
                                R"x(<Import Project="$(MSBuildExtensionsPath32)\a.targets" />)x"})
        EXPECT_EQ(verdicts_of(project(enabled + element)), "+") << element;
}

TEST(ProjectImport, WhosePathCannotBeComputedIsMissingEvenUnderExists) {
    auto const optional = [](std::string const& path) {
        return R"(<Import Project=")" + path + R"(" Condition="Exists(')" + path + R"x(')" />)x";
    };
    auto const properties = enabled +
                            "<PropertyGroup><Known>build</Known><Empty /><Derived>$(Unset)</Derived>"
                            "<Reset>$(Unset)</Reset><Reset>$(Known)</Reset></PropertyGroup>";
    for (auto const* path : {"$(Unset)/a.props", "$([System.IO.Path]::GetTempPath())a.props",
                             "$(Known.Trim())/a.props", "$(Known)/$(derived)a.props"}) {
        auto const files = project(properties + optional(path));
        EXPECT_EQ(verdicts_of(files), "?") << path;
        EXPECT_THAT(import_of(files).reported,
                    testing::Contains(testing::Field(&formats::Reported::message, testing::HasSubstr(path))));
    }
    for (auto const* path : {"$(known)/a.props", "$(Empty)a.props", "$(Reset)/a.props"})
        EXPECT_EQ(verdicts_of(project(properties + optional(path))), "+") << path;
}

}  // namespace
}  // namespace ssbroute::scripts::projects
