#include "diagnosis/assessment/assessment.hpp"

#include <array>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/estate/doubt_advice.hpp"
#include "diagnosis/estate_testing.hpp"
#include "diagnosis/trace/unknown_paths.hpp"

namespace ssbroute::test::assessment_test {
namespace {

using diagnosis::assess;
using diagnosis::Diagnostic;
using testing::ElementsAre;
using testing::Field;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

class Assessing : public EstateTest {
public:
    Doubt const statement = {{"depot.sql", 7}, "IF RAND() > 0.5"};

    [[nodiscard]] std::string why_untraceable() const {
        auto const all = estate();
        return diagnosis::why_untraceable(all, order, assess(all, order, diagnosis::routing_checks));
    }
};

// No check of the program reads whether the target is TRUSTWORTHY.
std::vector<Diagnostic> check_trust_of_target(diagnosis::CheckedDialog const& dialog) {
    std::vector<Diagnostic> found;
    for (auto const& target : diagnosis::receiving_databases(dialog.trip))
        if (is_known_to_be(dialog.facts.read(target, &DatabaseFacts::is_trustworthy), false))
            found.push_back({.severity = Severity::error});
    return found;
}

TEST_F(Assessing, ANewCheckThatReadsADoubtedFactWithholdsArrivesWithoutBeingListed) {
    constexpr std::array new_checks = {check_trust_of_target};
    EXPECT_THAT(assess(estate(), order, new_checks).doubts, IsEmpty());

    facts("depot", "Parts").is_trustworthy.put_in_doubt(statement);
    EXPECT_EQ(result(), "arrives");
    auto const found = assess(estate(), order, new_checks);
    EXPECT_THAT(found.problems, IsEmpty());
    EXPECT_THAT(cannot_tell_reasons(estate(), found),
                ElementsAre(Field(&Diagnostic::message, HasSubstr("depot.sql:7"))));
    EXPECT_NE(found.doubt(Effect::unverifiable), nullptr);
}

TEST_F(Assessing, AFactMattersOnlyIfACheckGetsToReadIt) {
    facts("shop", "Sales").has_master_key.put_in_doubt(statement);
    order.dialog.is_encrypted = false;
    EXPECT_EQ(result(), "arrives");
    order.dialog.is_encrypted = true;
    EXPECT_EQ(result(), "cannot tell; not-given shop");
}

TEST_F(Assessing, ATraceIgnoresQueuesWhetherTheyAreDisabledOrInDoubt) {
    auto& queue = facts("depot", "Parts").services["Stock"].is_queue_enabled;
    queue = Known<bool>{false};
    EXPECT_EQ(why_untraceable(), "");
    queue.put_in_doubt(statement);
    EXPECT_EQ(result(), "cannot tell; not-given shop");
    EXPECT_EQ(why_untraceable(), "");
}

TEST_F(Assessing, ATraceAgreesThatNoBrokerRunsInARestrictedDatabase) {
    for (auto* database : {&facts("shop", "Sales"), &facts("depot", "Parts"), &facts("depot", "msdb")})
        for (auto* restriction :
             {&database->is_offline, &database->is_read_only, &database->is_single_user}) {
            *restriction = Known<bool>{true};
            EXPECT_THAT(result(), StartsWith("blocked; database-unavailable"));
            EXPECT_THAT(why_untraceable(), StartsWith("blocked"));
            restriction->put_in_doubt(statement);
            EXPECT_THAT(why_untraceable(), StartsWith("cannot tell"));
            restriction->reset();
        }
    EXPECT_EQ(why_untraceable(), "");
}

TEST_F(Assessing, EveryReasonHasTextsThatCanBeFilledIn) {
    auto const all = estate();
    for (int number = 0; number < static_cast<int>(DoubtReason::count); ++number) {
        Doubt const doubt{{"a.sql", 1}, "subject", static_cast<DoubtReason>(number), {}, "shop"};
        auto const& texts = reason_entry(doubt.reason);
        EXPECT_NE(sentence(doubt), "") << number;
        for (auto const text : {texts.sentence, texts.advice, texts.script_advice, texts.exclude_advice})
            EXPECT_EQ(filled(text, doubt).find('{'), std::string::npos) << text;
        // A saved import stores the id.
        EXPECT_TRUE(!doubt.is_about_statement() || reason_with_id(texts.id) == doubt.reason) << texts.id;
        EXPECT_EQ(note_about(all, doubt).severity, Severity::note);
    }
}

}  // namespace
}  // namespace ssbroute::test::assessment_test
