// Every golden script of route definitions, as a test of its own. Above each statement a comment says what
// the documents say of it: `-- taken`, or `-- refused:` with the rules that it breaks and the numbers of
// their messages.
#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>
#include <gtest/gtest.h>
#include <iostream>
#include <iterator>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "diagnosis/import/tsql/interpreter.hpp"

namespace {

namespace fs = std::filesystem;
using ssbroute::formats::ScriptResult;
using ssbroute::formats::Server;
using Texts = std::vector<std::string>;

// What is said of each statement, by its line: `taken`, or `refused: DEFINE-1 (9659), DEFINE-6 (9744)`.
using Verdicts = std::map<std::uint64_t, std::string>;

struct Expectations {
    Verdicts verdicts;
    Texts created;  // the names of the routes that are there in the end, in order
};

Expectations expectations(std::string const& script) {
    static std::regex const verdict("-- (taken|refused: .*)");
    static std::regex const creation("CREATE ROUTE (\\w+) .*");
    Expectations expected;
    std::istringstream lines(script);
    std::string above;
    std::string line;
    for (std::uint64_t number = 1; std::getline(lines, line); ++number, above = line) {
        std::smatch said;
        if (!std::regex_match(above, said, verdict)) continue;
        expected.verdicts[number] = said[1];
        std::smatch created;
        if (said[1] == "taken" && std::regex_match(line, created, creation))
            expected.created.push_back(created[1]);
    }
    std::sort(expected.created.begin(), expected.created.end());
    return expected;
}

// The refusals of a script in the words of its comments; of what is refused for another reason, the reason.
std::map<std::uint64_t, Texts> refusals(ScriptResult const& result) {
    static std::regex const refusal("(?:message (\\d+): )?(DEFINE-\\d+): .*");
    std::map<std::uint64_t, Texts> found;
    for (auto const& one : result.reported) {
        if (one.severity != ssbroute::Severity::error) continue;
        std::smatch parts;
        bool const is_refusal = std::regex_match(one.message, parts, refusal);
        auto const number = parts[1].matched ? fmt::format(" ({})", parts[1].str()) : "";
        found[one.place.line].push_back(is_refusal ? parts[2].str() + number : one.message);
    }
    return found;
}

Texts routes_created(Server const& server) {
    Texts names;
    for (auto const& database : server.databases())
        server.any_route(database, [&](ssbroute::Route const& route) {
            if (route.name != "AutoCreatedLocal") names.push_back(route.name);
            return false;
        });
    std::sort(names.begin(), names.end());
    return names;
}

class DefinitionTest : public testing::Test {
public:
    explicit DefinitionTest(fs::path const& path) : path_(path) {}

    void TestBody() override {
        std::ifstream file(path_);
        std::string const script{std::istreambuf_iterator(file), {}};
        auto const expected = expectations(script);
        ASSERT_FALSE(expected.verdicts.empty());
        // A rejected statement must not hide the next one, nor run in another database if USE fails.
        std::regex const batch("USE ssbroute_\\w+;\n(--.*\n)+.*\nGO\n");
        EXPECT_EQ(std::distance(std::sregex_iterator(script.begin(), script.end(), batch), {}),
                  std::ssize(expected.verdicts));

        ssbroute::formats::Servers servers;
        ssbroute::formats::ScriptVariables variables;
        auto const now = ssbroute::UtcTime::parse("2026-01-01T00:00:00Z").value();
        auto const result =
            run_script({path_.filename(), script}, {"S", std::nullopt, now, {}}, servers, variables);

        Verdicts verdicts;
        for (auto const& [line, _] : expected.verdicts) verdicts[line] = "taken";
        for (auto const& [line, refused] : refusals(result))
            verdicts[line] = fmt::format("refused: {}", fmt::join(refused, ", "));
        EXPECT_EQ(expected.verdicts, verdicts);
        EXPECT_EQ(expected.created, routes_created(servers.named("S")));
    }

private:
    fs::path const& path_;
};

}  // namespace

int main(int argc, char** argv) {
    testing::InitGoogleTest(&argc, argv);
    if (argc != 2) {
        std::cerr << "usage: definition-test GOLDEN\n";
        return 2;
    }
    std::set<fs::path> const scripts(fs::directory_iterator(fs::path(argv[1]) / "definitions"), {});
    for (auto const& script : scripts)
        testing::RegisterTest("definitions", script.stem().c_str(), nullptr, nullptr, __FILE__, __LINE__,
                              [&script] { return new DefinitionTest(script); });
    return RUN_ALL_TESTS();
}
