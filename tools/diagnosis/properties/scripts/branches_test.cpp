// A definite verdict for a script with conditions on data holds however the conditions turn out.
#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <iostream>
#include <rapidcheck.h>
#include <string>
#include <string_view>

#include "diagnosis/properties/scripts/verdicts.hpp"
#include "formats/sql/tsql_text.hpp"
#include "test_support/shares.hpp"

namespace ssbroute::scripts {
namespace {

constexpr unsigned condition_count = 3;

constexpr auto object_changes = std::to_array<std::string_view>({
    "ALTER QUEUE StockQueue WITH STATUS = OFF",
    "ALTER QUEUE StockQueue WITH STATUS = ON",
    "ALTER QUEUE Books.dbo.LedgerQueue WITH STATUS = OFF",
    "CREATE QUEUE Spare WITH STATUS = OFF",
    "ALTER SERVICE Stock ON QUEUE Spare",
    "ALTER SERVICE Stock (DROP CONTRACT [DEFAULT])",
    "ALTER SERVICE Stock (ADD CONTRACT [DEFAULT])",
    "DROP SERVICE Stock",
    "DROP SERVICE Till",
    "CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT])",
    "CREATE SERVICE Ledger ON QUEUE TillQueue",
    "DROP ROUTE Out",
    "DROP ROUTE AutoCreatedLocal",
    "CREATE ROUTE Out WITH SERVICE_NAME = 'Depot', ADDRESS = 'TCP://depot:4022'",
    "CREATE ROUTE Out WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://depot:4022'",
    "CREATE ROUTE Rest WITH ADDRESS = 'TCP://depot:4022'",
    "ALTER ROUTE Out WITH ADDRESS = 'TCP://depot:1433'",
    "ALTER ROUTE Out WITH SERVICE_NAME = 'Ledger'",
    "UPDATE dbo.Prices SET Amount = 0",
});

constexpr auto other_changes = std::to_array<std::string_view>({
    "ALTER DATABASE Books SET DISABLE_BROKER",
    "ALTER DATABASE Books SET ENABLE_BROKER",
    "ALTER DATABASE CURRENT SET DISABLE_BROKER",
    "ALTER DATABASE msdb SET DISABLE_BROKER",
    "ALTER DATABASE Books SET READ_ONLY",
    "ALTER DATABASE Books SET READ_WRITE",
    "ALTER DATABASE Store SET TRUSTWORTHY OFF",
    "DROP DATABASE Books",
    "CREATE DATABASE Books",
    "ALTER ENDPOINT Gate STATE = STOPPED",
    "ALTER ENDPOINT Gate STATE = STARTED",
    "ALTER ENDPOINT Gate AS TCP (LISTENER_PORT = 5022)",
    "DROP ENDPOINT Gate",
    "USE msdb",  // not Books, because USE is assumed to succeed unless its database is known to be gone
    "USE Store",
    "SET @sql = 'DROP ROUTE Out'",
    "SET @sql += ' ALTER QUEUE StockQueue WITH STATUS = OFF'",
    "EXEC (@sql)",
    "SET @flag = 1",
    "RETURN",
    "BEGIN RETURN END",
    "BEGIN THROW 50000, 'stop', 1 END",
    "RAISERROR ('stop', 16, 1)",
    "GOTO done",
    "BEGIN SET NOEXEC ON END",
});

constexpr auto known_conditions = std::to_array<std::string_view>({
    "@flag = 1",
    "EXISTS (SELECT * FROM sys.routes WHERE name = 'Out')",
    "NOT EXISTS (SELECT * FROM sys.services WHERE name = 'Stock')",
    "DB_ID('Books') IS NULL",
    "(SELECT is_broker_enabled FROM sys.databases WHERE name = 'Books') = 0",
});

// A piece of script, and an equivalent one that the importer can evaluate once its conditions are constant.
// Both have {0}, {1} and {2} for the conditions on data.
struct Piece {
    std::string original;
    std::string plain;
};

int choice(int count) { return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(0, count)); }

template <typename Texts>
std::string one_text(Texts const& texts) {
    return std::string(texts.at(static_cast<std::size_t>(choice(static_cast<int>(texts.size())))));
}

std::string data_condition() { return fmt::format("{{{}}}", choice(condition_count)); }

Piece same(std::string const& text) { return {text, text}; }
Piece operator+(Piece const& a, Piece const& b) { return {a.original + b.original, a.plain + b.plain}; }

// Statements that change a fact indirectly. The plain piece has the same effect directly.
Piece indirect_piece() {
    auto const change = one_text(object_changes);
    auto const quoted = doubled(change, '\'');
    // An uncaught error could skip the ROLLBACK or end the script, which the plain piece would not do.
    auto const caught = fmt::format("BEGIN TRY {}; END TRY BEGIN CATCH PRINT 1; END CATCH", change);
    switch (choice(7)) {
        case 0: return {fmt::format("BEGIN TRANSACTION; {}; ROLLBACK;\n", caught), "PRINT 1;\n"};
        case 1: {
            auto const undoes = data_condition();
            return {fmt::format("BEGIN TRANSACTION; {}; IF {} ROLLBACK ELSE COMMIT;\n", caught, undoes),
                    fmt::format("IF NOT {} BEGIN {} END;\n", undoes, caught)};
        }
        case 2:
            return {fmt::format("EXEC ('CREATE OR ALTER PROCEDURE Step AS {}'); EXEC Step;\n", quoted),
                    change + ";\n"};
        case 3:
            return {fmt::format("EXEC ('CREATE OR ALTER PROCEDURE Step @run bit = 1 AS IF @run = 1 {}'); "
                                "SET @step = 'dbo.Step'; EXEC @step;\n",
                                quoted),
                    change + ";\n"};
        case 4:
            return {fmt::format("DECLARE c CURSOR FOR SELECT '{}' FROM dbo.Steps; SET @step = NULL; "
                                "FETCH c INTO @step; EXEC (@step); DEALLOCATE c;\n",
                                quoted),
                    fmt::format("IF {} {};\n", data_condition(), change)};
        case 5:
            return same(
                fmt::format("ALTER QUEUE StockQueue WITH STATUS = OFF; {}; "
                            "ALTER QUEUE StockQueue WITH STATUS = ON;\n",
                            choice(2) == 0 ? change : one_text(other_changes)));
        default: {
            // The name of the object is only known at run time.
            auto const name = quoted.find(' ', quoted.find(' ') + 1) + 1;
            auto const rest = std::min(quoted.find(' ', name), quoted.size());
            return {fmt::format("EXEC ('{}' + @name + '{}');\n", quoted.substr(0, name), quoted.substr(rest)),
                    change + ";\n"};
        }
    }
}

Piece statements(int depth, bool is_in_loop);

Piece block(int depth, bool is_in_loop) {
    return same("BEGIN\n") + statements(depth - 1, is_in_loop) + same("END\n");
}

Piece statement(int depth, bool is_in_loop) {
    switch (choice(depth == 0 ? 4 : 10)) {
        case 0:
        case 1: return same(one_text(object_changes) + ";\n");
        case 2: return same(one_text(other_changes) + ";\n");
        case 3:
            if (is_in_loop) return same(choice(2) == 0 ? "BREAK;\n" : "CONTINUE;\n");
            return indirect_piece();
        case 4:
        case 5: return same("IF " + data_condition() + " ") + block(depth, is_in_loop);
        case 6: {
            auto const first = same("IF " + data_condition() + " ") + block(depth, is_in_loop);
            return first + same("ELSE ") + block(depth, is_in_loop);
        }
        case 7: return same("IF " + one_text(known_conditions) + " ") + block(depth, is_in_loop);
        case 8: {
            auto const tried =
                same("BEGIN TRY\n") + statements(depth - 1, is_in_loop) + same("END TRY BEGIN CATCH\n");
            return tried + statements(depth - 1, is_in_loop) + same("END CATCH\n");
        }
        default: {
            auto const head =
                fmt::format("SET @n{0} = ''; WHILE @n{0} <> 'xx' AND {1} BEGIN SET @n{0} += 'x';\n", depth,
                            data_condition());
            return same(head) + statements(depth - 1, true) + same("END\n");
        }
    }
}

Piece statements(int depth, bool is_in_loop) {
    auto all = statement(depth, is_in_loop);
    for (int more = choice(3); more > 0; --more) all = all + statement(depth, is_in_loop);
    return all;
}

Piece script() {
    auto const batch = [] {
        return same(
                   "DECLARE @flag int = 0, @sql varchar(max) = 'PRINT 1', @name sysname = (SELECT Name FROM "
                   "dbo.Steps);\n") +
               statements(2, false) + same("done:\nGO\nSET NOEXEC OFF\nGO\n");
    };
    auto const first = same(choice(4) == 0 ? ":on error exit\n" : "") + batch();
    return choice(2) == 0 ? first : first + batch();
}

std::string with_constants(std::string const& text, unsigned truths) {
    auto const constant = [&](unsigned number) { return ((truths >> number) & 1U) != 0 ? "1 = 1" : "1 = 0"; };
    return fmt::format(fmt::runtime(text), constant(0), constant(1), constant(2));
}

// All three dialogs are left out if a script drops their sending service.
constexpr auto left_out = "xxx";

std::string verdicts_or_left_out(std::string const& script) {
    auto const verdicts = verdicts_after(script);
    return verdicts.empty() ? left_out : verdicts;
}

TEST(Branches, ADefiniteVerdictHoldsOnEveryBranch) {
    auto const property = rc::detail::toProperty([] {
        auto const piece = script();
        auto const original = fmt::format(fmt::runtime(piece.original), "EXISTS (SELECT * FROM dbo.A)",
                                          "(SELECT COUNT(*) FROM dbo.B) > 9", "EXISTS (SELECT * FROM dbo.C)");
        auto const verdicts = verdicts_or_left_out(original);
        RC_TAG(fmt::format("the verdict {}", verdicts.at(static_cast<std::size_t>(choice(3)))));
        RC_LOG() << original << verdicts << '\n';
        for (unsigned truths = 0; truths < 1U << condition_count && verdicts != "???"; ++truths) {
            auto const on_branch = verdicts_or_left_out(with_constants(piece.plain, truths));
            RC_LOG() << "branch " << truths << ": " << on_branch << '\n';
            for (std::size_t i = 0; i < verdicts.size() && on_branch != left_out; ++i)
                RC_ASSERT(verdicts[i] == '?' || verdicts[i] == on_branch.at(i));
        }
    });
    // Always answering "cannot tell" would satisfy the property.
    auto const result = test::check_with_shares(property, {{"the verdict +", 20}, {"the verdict -", 5}});
    rc::detail::printResultMessage(result, std::cerr);
    EXPECT_TRUE(result.is<rc::detail::SuccessResult>());
}

}  // namespace
}  // namespace ssbroute::scripts
