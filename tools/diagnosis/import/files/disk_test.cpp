#include "diagnosis/import/files/disk.hpp"

#include <filesystem>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <unistd.h>
#include <vector>

#include "diagnosis/import/import.hpp"
#include "diagnosis/test_support/imports.hpp"
#include "io/files.hpp"
#include "test_support/builders.hpp"
#include "test_support/temporary_directory.hpp"

namespace ssbroute::formats {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

using test::said;

// The names of the routes that a script made in Sales.
std::vector<std::string> made_routes(Import const& import) {
    std::vector<std::string> result;
    for (auto const* route : import.instances.front().instance.database("Sales")->routes.as_given())
        if (route->name != "AutoCreatedLocal") result.push_back(route->name);
    return result;
}

class IncludedFiles : public testing::Test {
protected:
    void write(std::string const& name, std::string const& text) { directory_.write(name, text); }
    Import import_file(std::string const& name) {
        ImportOptions const options{.now = test::time("2026-01-01T00:00:00Z"),
                                    .read_included = read_included_file};
        auto sources = read_sources({directory_.path() + "/" + name}).value();
        return import({{"(local)", std::move(sources)}}, options).value();
    }

    test::TemporaryDirectory directory_;
};

TEST_F(IncludedFiles, ReadsFilesBesideTheOneThatNamesThem) {
    write("main.sql", ":r sub\\first.sql\n:r \"second.sql\"\n");
    write("sub/first.sql", "USE Sales\n:r third.sql\n");
    write("sub/third.sql", "CREATE ROUTE Third WITH ADDRESS = 'LOCAL'\n");
    write("second.sql", "CREATE ROUTE Second WITH ADDRESS = 'LOCAL'\nDROP ROUTE Missing\n");
    auto const result = import_file("main.sql");
    EXPECT_THAT(made_routes(result), ElementsAre("Third", "Second"));
    EXPECT_THAT(said(result).back(), HasSubstr("second.sql:2: error: message 15151"));
}

TEST_F(IncludedFiles, ReadsThemInTheirOwnEncoding) {
    write("main.sql", "USE Sales\n:r wide.sql\n");
    std::string wide = "\xFF\xFE";
    for (char const c : std::string("CREATE ROUTE R WITH ADDRESS = 'LOCAL'\n")) wide += std::string{c, '\0'};
    write("wide.sql", wide);
    EXPECT_THAT(made_routes(import_file("main.sql")), ElementsAre("R"));
}

TEST_F(IncludedFiles, TellsWhatCannotBeRead) {
    write("main.sql", ":r missing.sql\nUSE Sales\nCREATE ROUTE R WITH ADDRESS = 'LOCAL'\n");
    auto const result = import_file("main.sql");
    EXPECT_THAT(said(result), Contains(AllOf(HasSubstr("main.sql:1: error:"), HasSubstr("missing.sql"))));
    for (auto const* never : {":r /dev/zero\n", ":r .\n", ":r -\n"}) {
        write("main.sql", never);
        EXPECT_THAT(said(import_file("main.sql")), Contains(HasSubstr("main.sql:1: error:"))) << never;
    }
}

TEST_F(IncludedFiles, AFileThatIncludesItselfEnds) {
    write("main.sql", "USE Sales\n:r main.sql\n");
    EXPECT_THAT(said(import_file("main.sql")), Contains(HasSubstr("error:")));
}

class UnreadableFolder : public testing::Test {
protected:
    // Imports a folder, a wildcard or a project with these items. Returns the error.
    std::string refusal(std::string const& input, std::string const& items = "") {
        namespace fs = std::filesystem;
        test::TemporaryDirectory directory;
        directory.write("open/a.sql", "CREATE ROUTE A WITH ADDRESS = 'LOCAL'");
        directory.write("closed/sub/b.sql", "CREATE ROUTE B WITH ADDRESS = 'LOCAL'");
        if (input == "P.sqlproj")
            directory.write(input, "<Project Sdk='x'><ItemGroup>" + items + "</ItemGroup></Project>");
        fs::path const root = directory.path();
        fs::permissions(root, fs::perms::all);
        for (auto const& entry : fs::recursive_directory_iterator(root))
            fs::permissions(entry, fs::perms::all);
        fs::permissions(root / "closed", fs::perms::none);
        auto options = test::import_options();
        options.read_included = read_included_file;
        options.find_files = find_matching_files;
        // Permissions do not apply to root.
        constexpr uid_t nobody = 65534;
        auto const user = geteuid();
        EXPECT_EQ(seteuid(user == 0 ? nobody : user), 0);
        auto const result = InputReader()
                                .read((root / input).string())
                                .and_then([&](auto const& sources) -> Expected<Import> {
                                    return import({{"", sources}}, options);
                                });
        EXPECT_EQ(seteuid(user), 0);
        fs::permissions(root / "closed", fs::perms::owner_all);
        return result ? "" : result.error().where + ": " + result.error().message;
    }

    testing::Matcher<std::string> is_refused_ = AllOf(HasSubstr("/closed"), HasSubstr("--exclude"));
};

TEST_F(UnreadableFolder, IsRefusedIfTheInputCanMatchBelowIt) {
    for (auto const* input : {"", "*", "**/*.sql", "*/*.sql", "*/sub/b.sql", "closed/sub/*.sql"})
        EXPECT_THAT(refusal(input), is_refused_) << input;
    for (auto const* input : {"o*/*.sql", "o*/**/*.sql", "open"}) EXPECT_EQ(refusal(input), "") << input;
}

TEST_F(UnreadableFolder, IsRefusedIfAProjectCanBuildFilesBelowIt) {
    for (auto const* items : {"", "<None Include='**/*.txt'/>", "<Build Remove='closed/*.sql'/>",
                              "<Build Remove='closed/**'/><PostDeploy Include='closed/sub/*.sql'/>"})
        EXPECT_THAT(refusal("P.sqlproj", items), is_refused_) << items;
    for (auto const* items : {"<Build Remove='closed/**'/>", "<None Include='closed/**/*.sql'/>"})
        EXPECT_EQ(refusal("P.sqlproj", items), "") << items;
}

}  // namespace
}  // namespace ssbroute::formats
