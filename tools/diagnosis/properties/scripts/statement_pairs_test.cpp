// Every pair of Service Broker statements, in every context that changes the effect of an error. One of the
// two is conditional. If the condition is unknown, each verdict must be "cannot tell", or the same as for
// both a true and a false condition.
#include <array>
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <map>
#include <string>
#include <string_view>

#include "diagnosis/properties/scripts/verdicts.hpp"

namespace ssbroute::scripts::statement_pairs {
namespace {

// Stock shows the effects on existing objects, and Probe those on new ones. Reached shows whether the
// statement after the pair has run, and Kept whether the one before it has lasted. Caught shows whether CATCH
// has run.
constexpr std::string_view setup = R"sql(
CREATE DATABASE Shop USE Shop
CREATE MESSAGE TYPE Used CREATE CONTRACT Terms (Used SENT BY ANY)
CREATE QUEUE Inbox CREATE SERVICE Stock ON QUEUE Inbox (Terms)
CREATE QUEUE Own CREATE SERVICE Till ON QUEUE Own
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'LOCAL'
BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock' ON CONTRACT Terms WITH ENCRYPTION = OFF
BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Probe' WITH ENCRYPTION = OFF
BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Kept' WITH ENCRYPTION = OFF
BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Reached' WITH ENCRYPTION = OFF
BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Caught' WITH ENCRYPTION = OFF
GO
)sql";

constexpr auto statements = std::to_array<std::string_view>({
    "CREATE MESSAGE TYPE Note",
    "DROP MESSAGE TYPE Note",
    "DROP MESSAGE TYPE Used",
    "CREATE CONTRACT Extra (Note SENT BY ANY)",
    "CREATE CONTRACT Extra (Used SENT BY ANY)",
    "DROP CONTRACT Extra",
    "DROP CONTRACT Terms",
    "CREATE QUEUE Spare",
    "CREATE QUEUE Spare WITH ACTIVATION (PROCEDURE_NAME = Reader, MAX_QUEUE_READERS = 1, EXECUTE AS SELF)",
    "EXEC ('CREATE PROCEDURE Reader AS RETURN')",
    "ALTER QUEUE Spare WITH STATUS = OFF",
    "DROP QUEUE Spare",
    "DROP QUEUE Inbox",
    "CREATE SERVICE Probe ON QUEUE Spare ([DEFAULT])",
    "CREATE SERVICE Probe ON QUEUE Own ([DEFAULT], Extra)",
    "ALTER SERVICE Stock ON QUEUE Spare",
    "ALTER SERVICE Stock (DROP CONTRACT Terms)",
    "DROP SERVICE Probe",
    "DROP SERVICE Stock",
    "CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://far:4022'",
    "CREATE ROUTE Invalid WITH ADDRESS = 'LOCAL', MIRROR_ADDRESS = 'TCP://far:4022'",
    "ALTER ROUTE ToStock WITH SERVICE_NAME = 'Other'",
    "DROP ROUTE ToStock",
    "CREATE REMOTE SERVICE BINDING Secure TO SERVICE 'Other' WITH USER = app",
    "DROP REMOTE SERVICE BINDING Secure",
});

// {0} and {1} are the pair. {2} comes before it, {3} after it, and {4} in CATCH.
struct Context {
    std::string_view name;
    std::string_view script;
};

constexpr auto contexts = std::to_array<Context>({
    {"Batch", "{2} {0} {1} {3}"},
    {"OnErrorExit", ":on error exit\n{2} {0}\nGO\n{1}\nGO\n{3}"},
    {"XactAbort", "SET XACT_ABORT ON {2} {0} {1} {3}"},
    {"Transaction", "BEGIN TRAN {2} {0}\nGO\n{1}\nGO\n{3} COMMIT"},
    {"XactAbortInTransaction", "SET XACT_ABORT ON BEGIN TRAN {2} {0}\nGO\n{1}\nGO\n{3} COMMIT"},
    {"Try", "BEGIN TRY {2} {0} {1} {3} END TRY BEGIN CATCH {4} END CATCH"},
    {"TryInTransaction", "BEGIN TRAN BEGIN TRY {2} {0} {1} {3} END TRY BEGIN CATCH {4} END CATCH COMMIT"},
    {"LastError", "{2} {0}\nGO\nIF @@ERROR <> 0 SET NOEXEC ON\nGO\n{1}\nGO\nIF @@ERROR = 0 {3}"},
});

std::string service(std::string_view name) {
    return fmt::format("CREATE SERVICE {} ON QUEUE Own ([DEFAULT])", name);
}

class StatementPairs : public testing::TestWithParam<Context> {
protected:
    void check(std::string_view first, std::string_view second, bool is_first_conditional) {
        auto const script = [&](std::string_view condition) {
            auto const conditional =
                fmt::format("IF {} {}", condition, is_first_conditional ? first : second);
            return fmt::format(fmt::runtime(GetParam().script), is_first_conditional ? conditional : first,
                               is_first_conditional ? second : conditional, service("Kept"),
                               service("Reached"), service("Caught"));
        };
        auto const unknown = verdicts(script("EXISTS (SELECT * FROM dbo.Flags)"));
        auto const if_true = verdicts(script("1 = 1"));
        // With a false condition, the result depends only on the other statement.
        auto& if_false = skipped_[{is_first_conditional ? second : first, is_first_conditional}];
        if (if_false.empty()) if_false = verdicts(script("1 = 0"));
        ASSERT_EQ(unknown.size(), 5U);
        for (std::size_t i = 0; i < unknown.size(); ++i) {
            bool const is_definite = unknown[i] != '?';
            definite += is_definite ? 1 : 0;
            agreed += if_true.at(i) == if_false.at(i) && if_true[i] != '?' ? 1 : 0;
            ASSERT_TRUE(!is_definite || (unknown[i] == if_true[i] && unknown[i] == if_false[i]))
                << unknown << " if unknown, " << if_true << " if true, " << if_false << " if false:\n"
                << script("...");
        }
    }

    int definite = 0;
    int agreed = 0;

private:
    static std::string verdicts(std::string const& script) {
        return verdicts_of({{"s.sql", std::string(setup) + script}});
    }

    std::map<std::pair<std::string_view, bool>, std::string> skipped_;
};

TEST_P(StatementPairs, AnUnknownConditionContradictsNeitherConstantOne) {
    for (auto const first : statements)
        for (auto const second : statements)
            for (bool const is_first_conditional : {true, false}) check(first, second, is_first_conditional);
    // "Cannot tell" everywhere would contradict nothing.
    EXPECT_GT(definite, agreed * 3 / 4);
}

INSTANTIATE_TEST_SUITE_P(Contexts, StatementPairs, testing::ValuesIn(contexts),
                         [](auto const& one) { return std::string(one.param.name); });

}  // namespace
}  // namespace ssbroute::scripts::statement_pairs
