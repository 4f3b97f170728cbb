#include "cli/case_script.hpp"

#include <gmock/gmock.h>

#include "cli/corpus.hpp"
#include "import/import.hpp"
#include "json/corpus.hpp"
#include "oracle/answer.hpp"

namespace ssbroute::cli {
namespace {

using ::testing::HasSubstr;

std::vector<formats::GoldenCase> const& corpus() {
    static auto const cases = formats::decisions_of(golden_corpus()).value();
    return cases;
}

formats::GoldenCase const& golden(std::string_view id) {
    return *std::find_if(corpus().begin(), corpus().end(),
                         [&](formats::GoldenCase const& one) { return one.id == id; });
}

std::vector<std::string> canonical_texts(std::vector<Outcome> const& outcomes) {
    std::vector<std::string> texts;
    texts.reserve(outcomes.size());
    for (auto const& outcome : outcomes) texts.push_back(canonical(outcome));
    std::sort(texts.begin(), texts.end());
    return texts;
}

// What is permitted to the message that an imported script sends.
std::vector<std::string> permitted_after_import(formats::GoldenCase const& golden,
                                                std::string const& script) {
    auto const now = golden.scenario.now().value_or(UtcTime::parse("2026-01-01T00:00:00Z").value());
    formats::ImportOptions const options{.now = now, .strictness = formats::Strictness::lenient};
    auto const imported = formats::import({{"(local)", {{"case.sql", script}}}}, options);
    if (!imported || imported->messages.size() != 1) return {"no message"};
    auto const scenario =
        Scenario::create(imported->instances.front().instance, imported->messages.front().message, now);
    RoutingProcess process(*scenario);
    return canonical_texts(answer(process).permitted);
}

// Whatever statements can set up comes back with the outcome of the case.
TEST(CaseScript, ImportedAgainItHasTheOutcomeOfTheCase) {
    std::size_t compared = 0;
    for (auto const& one : corpus()) {
        auto const script = case_script(one);
        if (!script.left_out.empty()) continue;
        SCOPED_TRACE(one.id + "\n" + script.text);
        EXPECT_EQ(permitted_after_import(one, script.text), canonical_texts(one.permitted));
        ++compared;
    }
    EXPECT_GE(compared, corpus().size() / 3);
}

TEST(CaseScript, NamesWhatNoStatementCanSetUp) {
    auto const script =
        case_script(golden("examples/1-default-configuration/incoming-service-in-one-database"));
    EXPECT_THAT(script.left_out, ::testing::Contains("the message arrives from outside the instance"));
    EXPECT_THAT(script.text,
                HasSubstr("-- No statement can set this up: the message arrives from outside the instance"));
}

TEST(CaseScript, SaysWhatIsExpected) {
    auto const script = case_script(golden("readings/absent-service-outgoing/outgoing-service-absent"));
    EXPECT_THAT(script.text, HasSubstr("-- Expected: delay ("));
    EXPECT_THAT(script.text, HasSubstr("-- Or, if absent-service-outgoing is drop: drop\n"));
}

}  // namespace
}  // namespace ssbroute::cli
