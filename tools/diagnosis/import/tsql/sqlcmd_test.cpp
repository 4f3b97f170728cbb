#include "diagnosis/import/tsql/sqlcmd.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <map>
#include <string>
#include <utility>

#include "diagnosis/import/tsql/statement.hpp"
#include "text/trim.hpp"

namespace ssbroute::formats {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

Expected<Source> no_file(std::string const& path, std::string const& /*including*/) {
    return tl::unexpected(Error{path, "cannot be read"});
}

// A script that other files belong to.
struct Reading {
    std::map<std::string, std::string> files = {};
    ScriptVariables variables = {};

    Script operator()(std::string const& text) {
        return read_script({"a.sql", text}, variables,
                           [this](std::string const& path, std::string const& /*including*/) {
                               auto const found = files.find(path);
                               return found == files.end() ? no_file(path, "")
                                                           : Expected<Source>(Source{path, found->second});
                           });
    }
};

Script script(std::string const& text) { return Reading()(text); }

// The batches and :connect lines of a script, in their order.
std::vector<std::string> steps_of(Script const& script) {
    std::vector<std::string> result;
    for (auto const& step : script.steps) {
        if (auto const* const batch = std::get_if<Batch>(&step))
            result.push_back(std::string(trim(batch->text(), " \r\n")) +
                             (batch->times == 1 ? "" : " x " + std::to_string(batch->times)));
        else if (auto const* const on_error = std::get_if<OnError>(&step))
            result.emplace_back(*on_error == OnError::exit ? "exit on error" : "go on after errors");
        else if (auto const* const connection = std::get_if<Connection>(&step))
            result.push_back("-> " + connection->server);
    }
    return result;
}

std::vector<std::string> steps_of(std::string const& text) {
    auto const result = script(text);
    for (auto const& remark : result.reported) ADD_FAILURE() << remark.message << "\nin: " << text;
    return steps_of(result);
}

std::vector<std::string> reported_by(Script const& script) {
    std::vector<std::string> result;
    for (auto const& remark : script.reported)
        result.push_back(remark.place.file + ":" + std::to_string(remark.place.line) + ":" +
                         std::to_string(remark.place.column) + " " + std::string(name(remark.severity)) +
                         " " + remark.message);
    return result;
}
std::vector<std::string> reported_by(std::string const& text) { return reported_by(script(text)); }

Batch batch_of(Script const& script) {
    EXPECT_EQ(script.steps.size(), 1U);
    return std::get<Batch>(script.steps.at(0));
}

TEST(ReadScript, SaysWhatBecomesOfErrors) {
    EXPECT_THAT(steps_of("a\n:on error exit\ngo\nb\ngo\n:On  Error IGNORE\nc"),
                ElementsAre("exit on error", "a", "b", "go on after errors", "c"));
}

TEST(ReadScript, AnEditorIsNoPartOfTheBatch) {
    auto const read = script("a\nED\ngo\nED = 1");
    EXPECT_THAT(steps_of(read), ElementsAre("a", "ED = 1"));
    EXPECT_THAT(reported_by(read), ElementsAre(HasSubstr("ED has no effect here")));
}

TEST(ReadScript, SplitsAtGo) {
    EXPECT_THAT(steps_of("a\nGO\nb\n  go  \nc\r\nGo\r\nd"), ElementsAre("a", "b", "c", "d"));
    EXPECT_THAT(steps_of("a\nGO 3\nb\ngo\t2 -- twice\nc\nGO -- it's\nd\nGO /* x */\ne"),
                ElementsAre("a x 3", "b x 2", "c", "d", "e"));
    EXPECT_THAT(steps_of("\nGO\n\nGO\n-- nothing\nGO\n/* nor\nhere */\nGO\n"), IsEmpty());
    EXPECT_THAT(steps_of("a\nGO 99999999999999999999999"), ElementsAre("a x 18446744073709551615"));
}

TEST(ReadScript, SplitsOnlyAtALineOfGo) {
    EXPECT_THAT(steps_of("goto x\nGO_ON\n[GO]\nx GO\n@GO\nGOING"),
                ElementsAre("goto x\nGO_ON\n[GO]\nx GO\n@GO\nGOING"));
}

TEST(ReadScript, DoesNotSplitWithinStringsNamesAndComments) {
    for (std::string const text : {"'\nGO\n'", "N'it''s\nGO\n'", "[\nGO\n]", "[a]]\nGO\n]", "\"\nGO\n\"",
                                   "x /*\nGO\n*/", "x /* /*\nGO\n*/\nGO\n*/ y", "'\n:setvar a b\n'"})
        EXPECT_THAT(steps_of(text), ElementsAre(text));
    EXPECT_THAT(steps_of("a -- '\nGO\nb -- /*\nGO\nc"), ElementsAre("a -- '", "b -- /*", "c"));
    EXPECT_THAT(steps_of("a /* ' */\nGO\nb '--'\nGO\nc [']\nGO\nd"),
                ElementsAre("a /* ' */", "b '--'", "c [']", "d"));
}

TEST(ReadScript, ToldOfAMalformedGo) {
    auto const result = script("a\n GO now\nb\nGO 0\nc\nGO;\nd");
    EXPECT_THAT(steps_of(result), ElementsAre("a", "c", "d"));
    EXPECT_THAT(reported_by(result), ElementsAre(StartsWith("a.sql:2:2 error only a count"),
                                                 StartsWith("a.sql:4:1 error expected a count of at least 1"),
                                                 StartsWith("a.sql:6:1 error only a count")));
}

TEST(ReadScript, PutsVariablesIn) {
    EXPECT_THAT(
        steps_of(
            ":setvar Db \"my db\"\n:setvar x 1\nUSE [$(db)]; -- $(nothing)\nSELECT '$(X)$(x)' /* $(no) */"),
        ElementsAre("USE [my db]; -- $(nothing)\nSELECT '11' /* $(no) */"));
    EXPECT_THAT(steps_of("  :SETVAR a \"say \"\"hi\"\"\" -- x\n:setvar empty \"\"\n$(a)$(empty)"),
                ElementsAre("say \"hi\""));
    EXPECT_THAT(steps_of(":setvar a-b.c_1 x\n$(a-b.c_1) $5 $( a ) $(a b) $"),
                ElementsAre("x $5 $( a ) $(a b) $"));
}

TEST(ReadScript, WarnsOfAVariableInAValueAndLeavesTheValueUnknown) {
    auto const result = script(":setvar a x\n:setvar b \"$(a)!\"\n:setvar price $5\n$(b)$(price)");
    EXPECT_THAT(steps_of(result), ElementsAre(fmt::format("{}$5", unknown_text)));
    EXPECT_THAT(reported_by(result),
                ElementsAre(AllOf(StartsWith("a.sql:2:1 warning"), HasSubstr("write the value out"))));
}

TEST(ReadScript, WarnsIfAVariableChangesAfterItsBatchUsedIt) {
    auto const adds_go = ElementsAre(AllOf(StartsWith("a.sql:3:1 warning"), HasSubstr("add GO")));
    auto const result = script(":setvar a x\n$(a)\n:setvar A y\n$(a)");
    EXPECT_THAT(steps_of(result), ElementsAre(fmt::format("{}\ny", unknown_text)));
    EXPECT_THAT(reported_by(result), adds_go);
    EXPECT_THAT(reported_by(script(":setvar a x\n$(a)\n:setvar a")), adds_go);
    EXPECT_THAT(reported_by(Reading{{{"b.sql", "$(a)"}}}(":setvar a x\n:r b.sql\n:setvar a y")), adds_go);
    for (auto const* middle : {"$(a)\nGO", "-- $(a)", ":connect $(a)", ""})
        EXPECT_THAT(reported_by(script(fmt::format(":setvar a x\n{}\n:setvar a y\n$(a)", middle))), IsEmpty())
            << middle;
    EXPECT_THAT(steps_of(":setvar a x\n$(a)\n:setvar a x\n$(a)"), ElementsAre("x\nx"));
}

TEST(ReadScript, TreatsABuiltInVariableAsUnknownUnlessItIsSet) {
    for (auto const* name : {"SQLCMDSERVER", "sqlcmddbname", "SqlcmdColSep", "SQLCMDWORKSTATION"})
        EXPECT_THAT(reported_by(script(fmt::format("PRINT '$({0}) $({0})'", name))),
                    ElementsAre(StartsWith("a.sql:1:8 note")));
    for (auto const* name : {"SQLCMD", "SQLCMDSERVERS", "SERVER"})
        EXPECT_THAT(reported_by(script(fmt::format("PRINT '$({})'", name))),
                    ElementsAre(StartsWith("a.sql:1:8 error")));
    EXPECT_THAT(steps_of(Reading{{}, {{"SQLCMDSERVER", "a"}}}("$(SQLCMDSERVER)")), ElementsAre("a"));
}

TEST(ReadScript, ReconnectsToTheCurrentServerByItsBuiltInVariable) {
    EXPECT_THAT(steps_of(script(":connect $(SQLCMDSERVER)\n:connect a\n:connect $(SQLCMDSERVER)")),
                ElementsAre("-> (local)", "-> a", "-> a"));
    EXPECT_THAT(steps_of(":setvar SQLCMDSERVER b\n:connect $(sqlcmdserver)"), ElementsAre("-> b"));
    EXPECT_THAT(steps_of(script(":setvar First $(SQLCMDSERVER)\n:connect a\n:connect $(First)")),
                ElementsAre("-> a", "-> $(First)"));
    for (auto const* command :
         {":connect $(SQLCMDWORKSTATION)", ":connect $(SQLCMDSERVER)\\OTHER", ":r $(SQLCMDDBNAME).sql"})
        EXPECT_THAT(reported_by(command),
                    testing::Contains(AllOf(HasSubstr("warning"), HasSubstr("with -v"))));
}

TEST(ReadScript, ChangesTheVariablesThatItIsGiven) {
    Reading read{{}, {{"A", "1"}, {"b", "2"}, {"c", "3"}}};
    EXPECT_THAT(steps_of(read("$(a)$(B)\nGO\n:setvar B 9\n$(b)\n:setvar c")), ElementsAre("12", "9"));
    EXPECT_THAT(read.variables, ElementsAre(testing::Pair("A", "1"), testing::Pair("b", "9")));
}

TEST(ReadScript, ToldOfAnUndefinedVariableOnce) {
    auto const result =
        script("USE [$(Db)]\nGO\n SELECT '$(db)', $(other)\n:setvar late x\n:setvar a $(third)");
    EXPECT_THAT(steps_of(result), ElementsAre("USE [$(Db)]", "SELECT '$(db)', $(other)"));
    EXPECT_THAT(reported_by(result),
                ElementsAre("a.sql:1:6 error the variable Db is not defined (-v Db=VALUE, or :setvar)",
                            StartsWith("a.sql:3:18 error the variable other"),
                            StartsWith("a.sql:5:1 error the variable third")));
    auto const batch = std::get<Batch>(result.steps.at(0));
    EXPECT_TRUE(batch.is_refused(0, batch.text().size()));
}

TEST(ReadScript, KnowsWhereEverythingComesFrom) {
    Reading read{{{"b.sql", "bb\ncc"}}, {{"long", "a\nlong value"}, {"empty", ""}}};
    auto const batch = batch_of(read("x $(long) y$(empty)z\n:r b.sql\nend\n"));
    auto const place_of = [&](std::string_view text) { return batch.place_of(batch.text().find(text)); };
    EXPECT_EQ(place_of("x"), (Place{"a.sql", 1, 1}));
    EXPECT_EQ(place_of("a\n"), (Place{"a.sql", 1, 3}));
    EXPECT_EQ(place_of("value"), (Place{"a.sql", 1, 3}));
    EXPECT_EQ(place_of("y"), (Place{"a.sql", 1, 11}));
    EXPECT_EQ(place_of("z"), (Place{"a.sql", 1, 20}));
    EXPECT_EQ(place_of("bb"), (Place{"b.sql", 1, 1}));
    EXPECT_EQ(place_of("cc"), (Place{"b.sql", 2, 1}));
    EXPECT_EQ(place_of("end"), (Place{"a.sql", 3, 1}));
}

TEST(ReadScript, IncludesFiles) {
    Reading read{{{"b.sql", "b\nGO\nc\n"}, {"my file.sql", "d\n:r b.sql\n"}, {"sub/e.sql", "e"}},
                 {{"dir", "sub"}}};
    EXPECT_THAT(
        steps_of(read("a\n:r b.sql\nGO\n:r \"my file.sql\"\nGO\n:r $(dir)/e.sql\r\nf\n:R my file.sql")),
        ElementsAre("a\nb", "c", "d\nb", "c",
                    "e"
                    "f\nd\nb",
                    "c"));
}

TEST(ReadScript, ToldOfWhatCannotBeIncluded) {
    EXPECT_THAT(reported_by("a\n  :r none.sql\nb"), ElementsAre("a.sql:2:3 error none.sql: cannot be read"));
    Reading loop{{{"a.sql", "x\n:r a.sql\n"}}};
    EXPECT_THAT(reported_by(loop(":r a.sql")),
                ElementsAre(HasSubstr("error :r is nested more than 16 levels deep")));
    Reading wide;
    for (int i = 0; i < 15; ++i)
        wide.files["f" + std::to_string(i)] =
            ":r f" + std::to_string(i + 1) + "\n:r f" + std::to_string(i + 1) + "\n";
    wide.files["f15"] = "x\n";
    EXPECT_THAT(reported_by(wide(":r f0")),
                testing::Contains(HasSubstr("more than 1000 files are included")));
}

TEST(ReadScript, GoesToOtherServers) {
    auto const result = script(
        ":connect a\\b,1433 -U me -P secret\nx\nGO\n:CONNECT tcp:host.example,4\ny\nGO\n:connect "
        "\"(local)\"\nz");
    EXPECT_THAT(steps_of(result),
                ElementsAre("-> a\\b,1433", "x", "-> tcp:host.example,4", "y", "-> (local)", "z"));
    auto const& first = std::get<Connection>(result.steps.at(0));
    EXPECT_EQ(first.host, "a");
    EXPECT_EQ(first.instance, "b");
    EXPECT_EQ(first.port, 1433);
    EXPECT_EQ(first.place, (Place{"a.sql", 1, 1}));
    auto const& second = std::get<Connection>(result.steps.at(2));
    EXPECT_EQ(second.host, "host.example");
    EXPECT_FALSE(second.instance);
    EXPECT_EQ(second.port, 4);
    EXPECT_EQ(second.place.line, 4U);
    Reading read{{}, {{"server", "s\\i"}}};
    EXPECT_EQ(std::get<Connection>(read(":connect $(server)").steps.at(0)).instance, "i");
}

TEST(ReadScript, SendsABatchToTheServerOfItsEnd) {
    auto const result = script("a\n:connect b\nc\nGO");
    EXPECT_THAT(steps_of(result), ElementsAre("-> b", "a\nc"));
    EXPECT_THAT(reported_by(result), ElementsAre(StartsWith("a.sql:2:1 warning earlier statements")));
}

TEST(ReadScript, ToldOfOtherCommands) {
    auto const result = script(
        ":help\n:out x.txt\na\n!! dir\n:!!dir\n:xml on\n:nonsense\n:setvar\n:setvar a b "
        "c\n:connect\n:r\n");
    EXPECT_THAT(steps_of(result), ElementsAre("a"));
    EXPECT_THAT(
        reported_by(result),
        ElementsAre("a.sql:1:1 note :help has no effect here", StartsWith("a.sql:2:1 note :out"),
                    StartsWith("a.sql:4:1 note"), StartsWith("a.sql:5:1 note"),
                    StartsWith("a.sql:6:1 note :xml"), "a.sql:7:1 error :nonsense is not a sqlcmd command",
                    AllOf(StartsWith("a.sql:8:1 error :setvar: expected a name"), HasSubstr("double quotes")),
                    StartsWith("a.sql:9:1 error :setvar"),
                    StartsWith("a.sql:10:1 error :connect: expected HOST"),
                    "a.sql:11:1 error :r: expected the name of a file"));
}

TEST(ReadScript, TakesColonsOfTheServerForNoCommands) {
    EXPECT_THAT(steps_of("x\n::y\n:\n: \nlabel:\n"), ElementsAre("x\n::y\n:\n: \nlabel:"));
}

TEST(ReadScript, EndsWhereTheScriptSaysSo) {
    EXPECT_THAT(steps_of("a\nGO\n:exit\nb"), ElementsAre("a"));
    EXPECT_THAT(steps_of("a\nGO\nQUIT\nb"), ElementsAre("a"));
    EXPECT_THAT(steps_of("a\nEXIT(SELECT 1)\nb"), ElementsAre("a"));
    EXPECT_THAT(reported_by("a\n:quit\nb"),
                ElementsAre(HasSubstr("2:1 warning the batch before this line is not executed")));
    EXPECT_THAT(steps_of(script("a\n:quit\nb")), IsEmpty());
    EXPECT_THAT(steps_of("a\n:reset\nb"), ElementsAre("b"));
    EXPECT_THAT(steps_of("a\n  Reset\nb"), ElementsAre("b"));
    EXPECT_THAT(steps_of("reset = 1"), ElementsAre("reset = 1"));
    EXPECT_THAT(steps_of("exit_code\nquit.x"), ElementsAre("exit_code\nquit.x"));
}

TEST(ReadScript, RefusesTemplateParameters) {
    auto const result = script(
        "CREATE ROUTE <route name, sysname, my_route>\nWITH ADDRESS = 'TCP://<host, , h>:<port,int,1(2)>'");
    EXPECT_THAT(
        reported_by(result),
        ElementsAre(StartsWith("a.sql:1:14 error <route name, ...> is a template parameter"),
                    StartsWith("a.sql:2:23 error <host, ...>"), StartsWith("a.sql:2:35 error <port, ...>")));
    auto const batch = batch_of(result);
    EXPECT_FALSE(batch.is_refused(0, 13));
    EXPECT_TRUE(batch.is_refused(13, 14));
    EXPECT_THAT(steps_of("IF IIF(a <b, c, d) > 1 AND x < y, z, 1 <2, 3, 4> 'a<b>' '<a, b>' '<>' <a,\nb,c>"),
                testing::SizeIs(1));
}

TEST(ReadScript, RefusesWhatWebPagesMakeOfTsql) {
    auto const result = script(
        "ADDRESS = \u2018it's\u2019, SERVICE\\_NAME = N\u201CGO\u201D -- \u2018 \\_\n'\u2018 \\_' "
        "[\u201D]\nGO");
    EXPECT_THAT(steps_of(result), testing::SizeIs(1));
    EXPECT_THAT(reported_by(result), ElementsAre(StartsWith("a.sql:1:11 error a curly quote"),
                                                 StartsWith("a.sql:1:26 error \\_ is a Markdown"),
                                                 StartsWith("a.sql:1:36 error a curly quote")));
    EXPECT_THAT(reported_by("x \u2018 y\nz"), ElementsAre(StartsWith("a.sql:1:3 error a curly quote")));
}

TEST(ReadScript, LeavesOtherCharactersAlone) {
    EXPECT_THAT(steps_of("\u20AC \u2026 \\a - / $ < \xE2"), testing::SizeIs(1));
}

TEST(ReadScript, LeavesWhatHasNoEndToTheParser) {
    EXPECT_THAT(steps_of("a '\nGO\nb"), ElementsAre("a '\nGO\nb"));
    EXPECT_THAT(steps_of("/*\nGO\nb"), ElementsAre("/*\nGO\nb"));
    EXPECT_THAT(steps_of(""), IsEmpty());
}

TEST(ReadScript, LimitsWhatVariablesMake) {
    Reading read{{}, {{"a0", "xxxxxxxxxx"}}};
    std::string text;
    for (int i = 0; i < 40; ++i) {
        text += fmt::format(":setvar a{0} $(a{1})$(a{1})\n", i + 1, i);
    }
    EXPECT_THAT(reported_by(read(text)), testing::Contains(HasSubstr("is longer than 100000 bytes")));

    Reading much{{}, {{"a", std::string(100'000, 'x')}}};
    std::string references;
    for (int i = 0; i < 1000; ++i) references += "$(a)\n";
    auto const result = much(references);
    EXPECT_THAT(reported_by(result), ElementsAre(HasSubstr("exceed 64 MB")));
    EXPECT_LT(batch_of(result).text().size(), std::size_t{70} << 20U);
}

TEST(Liquibase, ChangesetsStartBatchesOnlyInAChangelog) {
    std::string const changes =
        "--changeset a:1\r\nA\r\n-- ChangeSet a:2 runOnChange:true\r\nB '\n--changeset "
        "a:3\n'\n--changesets\nC";
    EXPECT_THAT(steps_of("\r\n-- Liquibase formatted SQL\r\n" + changes),
                ElementsAre("--changeset a:1\r\nA", StartsWith("-- ChangeSet a:2")));
    EXPECT_EQ(steps_of(changes).size(), 1U);
    EXPECT_EQ(steps_of("USE D\n--liquibase formatted sql\n" + changes).size(), 1U);
}

}  // namespace
}  // namespace ssbroute::formats
