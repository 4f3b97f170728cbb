#include <csignal>
#include <gmock/gmock.h>
#include <map>
#include <set>

#include "conformance/runner/asking.hpp"

namespace ssbroute::conformance {
namespace {

using std::chrono::milliseconds;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// A shell program that speaks the protocol. $id is the id of a question, $n its number in this process,
// from 1.
std::string speaking(std::string const& on_question) {
    return "n=0; while read -r line; do case $line in *protocol*) echo '{\"protocol\": 1, "
           "\"implementation\": \"shell\", \"version\": \"1\"}';; *) n=$((n+1)); id=${line#*: }; "
           "id=${id%%,*}; " +
           on_question + ";; esac; done";
}
std::string const drop = R"(echo "{\"id\": $id, \"outcome\": {\"outcome\": \"drop\"}}")";

struct Told {
    std::set<std::size_t> answers;
    std::map<std::size_t, Fault> faults;
};

class NumberedQuestions {
public:
    explicit NumberedQuestions(std::size_t count) : count_(count) {}

    std::optional<std::size_t> next() { return next_ < count_ ? std::optional(next_++) : std::nullopt; }
    static std::string question(std::size_t number) { return std::to_string(number); }
    void put(std::size_t number, OrFault<Response> answer, double /*seconds*/) {
        told.answers.erase(number);
        if (answer)
            told.answers.insert(number);
        else
            EXPECT_TRUE(told.faults.emplace(number, std::move(answer.error())).second) << number;
    }

    Told told;

private:
    std::size_t count_;
    std::size_t next_ = 0;
};

class ImplementationTest : public ::testing::Test {
protected:
    ImplementationTest() { std::signal(SIGPIPE, SIG_IGN); }

    Told asked(std::string const& command, std::size_t count, Implementation::Limits const& limits = {}) {
        NumberedQuestions questions(count);
        Implementation implementation(command, limits, stop);
        ask_all(questions, implementation);
        EXPECT_EQ(questions.told.answers.size() + questions.told.faults.size(), count);
        return std::move(questions.told);
    }
    // Why the first question gets no answer.
    std::string fault_of(std::string const& command, milliseconds timeout = milliseconds(10'000)) {
        auto const answer = Implementation(command, {timeout}, stop).ask("0");
        return answer ? "none" : answer.error().why;
    }

    Stop stop;
};

std::vector<std::size_t> numbers(std::map<std::size_t, Fault> const& faults) {
    std::vector<std::size_t> result;
    result.reserve(faults.size());
    for (auto const& [number, fault] : faults) result.push_back(number);
    return result;
}

TEST_F(ImplementationTest, EveryQuestionIsAnswered) {
    auto const told = asked(speaking(drop), 500);
    EXPECT_EQ(told.answers.size(), 500U);
}

TEST_F(ImplementationTest, TheQuestionAtWhichItCrashesIsFound) {
    auto const told =
        asked(speaking("case $line in *'scenario\": 37}') echo sorry >&2; exit 3;; esac; " + drop), 100);
    ASSERT_THAT(numbers(told.faults), ElementsAre(37U));
    EXPECT_EQ(told.faults.at(37).kind, Lost::crash);
    EXPECT_THAT(told.faults.at(37).why, HasSubstr("status 3"));
    EXPECT_EQ(told.faults.at(37).error_tail, "sorry\n");
}

TEST_F(ImplementationTest, SilenceIsATimeout) {
    auto const told =
        asked(speaking("case $line in *'scenario\": 7}') continue;; esac; " + drop), 20, {milliseconds(300)});
    ASSERT_THAT(numbers(told.faults), ElementsAre(7U));
    EXPECT_EQ(told.faults.at(7).kind, Lost::timeout);
}

TEST_F(ImplementationTest, ContinuesAfterAnAnswerThatFollowsTheEndOfInput) {
    auto const told = asked(speaking("case $line in *'scenario\": 7}') cat >/dev/null;; esac; " + drop), 20,
                            {milliseconds(500)});
    ASSERT_THAT(numbers(told.faults), ElementsAre(7U));
    EXPECT_THAT(told.faults.at(7).why, HasSubstr("increase --timeout"));
}

TEST_F(ImplementationTest, ContinuesAfterALateFirstAnswer) {
    auto const told = asked(speaking("case $line in *'scenario\": 0}') cat >/dev/null;; esac; " + drop), 2,
                            {milliseconds(500)});
    EXPECT_THAT(numbers(told.faults), ElementsAre(0U));
}

TEST_F(ImplementationTest, OneThatNeverAnswersIsGivenUp) {
    auto const told = asked(speaking("continue"), 1000, {milliseconds(20)});
    EXPECT_EQ(told.faults.size(), 1000U);
    EXPECT_THAT(told.faults.at(999).why, HasSubstr("was abandoned"));
}

TEST_F(ImplementationTest, OneThatCrashesAtEveryQuestionIsGivenUp) {
    auto const told = asked(speaking("exit 3"), 22);
    EXPECT_EQ(told.faults.size(), 22U);
    EXPECT_TRUE(told.faults.at(19).was_asked);
    EXPECT_FALSE(told.faults.at(20).was_asked);
    EXPECT_EQ(told.faults.at(20).kind, Lost::crash);
    EXPECT_THAT(told.faults.at(20).why, AllOf(HasSubstr("was abandoned"), HasSubstr("status 3")));
}

TEST_F(ImplementationTest, OneThatAnswersAtTimesIsAskedEveryQuestion) {
    auto const told = asked(speaking("case $line in *'scenario\": 0}') " + drop + ";; *) exit 3;; esac"), 30);
    EXPECT_EQ(told.faults.size(), 29U);
    EXPECT_TRUE(told.faults.at(29).was_asked);
}

TEST_F(ImplementationTest, ARepeatedAnswerSpoilsItself) {
    auto const told = asked(speaking(drop + "; case $line in *'scenario\": 5}') " + drop + ";; esac"), 20);
    ASSERT_THAT(numbers(told.faults), ElementsAre(5U));
    EXPECT_EQ(told.faults.at(5).kind, Lost::garbage);
}

TEST_F(ImplementationTest, ASecondReplyToTheLastRequestIsGarbage) {
    for (auto const& trailing : {drop, "seq 5000; " + drop, "id=1; " + drop, drop + " | tr -d '\\n'"}) {
        auto const told = asked(speaking(drop) + "; " + trailing, 3);
        ASSERT_THAT(numbers(told.faults), ElementsAre(2U)) << trailing;
        EXPECT_EQ(told.faults.at(2).kind, Lost::garbage);
    }
}

TEST_F(ImplementationTest, NamesAMissingNewline) {
    auto const unterminated = drop + " | tr -d '\\n'";
    EXPECT_THAT(fault_of(speaking(unterminated), milliseconds(500)),
                AllOf(HasSubstr("newline"), HasSubstr("drop")));
    EXPECT_THAT(fault_of(speaking(unterminated + "; exit")), HasSubstr("newline"));
}

TEST_F(ImplementationTest, NamesAnEmptyLineAndTheBannerAfterIt) {
    EXPECT_THAT(fault_of(R"(printf '\n> router start\n\n'; )" + speaking(drop)),
                AllOf(HasSubstr("an empty line"), EndsWith("> router start")));
    EXPECT_THAT(fault_of(speaking(R"(printf '\r\n'; )" + drop)), HasSubstr("an empty line"));
}

TEST_F(ImplementationTest, OutputAfterTheLastReplyCausesOnlyAWarning) {
    Implementation::Limits const limits;
    auto const invents_id = speaking(drop) + "; id=21; " + drop;
    auto const says_bye = speaking(drop) + "; printf bye";
    auto const adds_blank_line = speaking(drop) + "; echo";
    for (auto const& command : {invents_id, says_bye, adds_blank_line})
        EXPECT_THAT(asked(command, 20, limits).faults, IsEmpty());
    EXPECT_THAT(limits.exits->warning(invents_id), HasSubstr(R"({"id": 21, )"));
    EXPECT_THAT(limits.exits->warning(says_bye), AllOf(HasSubstr("after its last reply"), EndsWith(": bye")));
    EXPECT_EQ(limits.exits->warning(adds_blank_line), "");
}

TEST_F(ImplementationTest, AnIdThatWasNotAskedIsGarbage) {
    auto const told = asked(speaking("case $line in *'scenario\": 5}') id=99999;; esac; " + drop), 20);
    ASSERT_THAT(numbers(told.faults), ElementsAre(5U));
    EXPECT_THAT(told.faults.at(5).why, HasSubstr("unknown id"));
}

TEST_F(ImplementationTest, AnErrorWithoutIdBelongsToItsQuestion) {
    auto const told = asked(
        speaking(R"(case $line in *'scenario": 5}') echo '{"error": "no"}';; *) )" + drop + ";; esac"), 20);
    EXPECT_THAT(told.faults, IsEmpty());
}

TEST_F(ImplementationTest, NothingIsAskedOnceStopped) {
    stop.request();
    auto const answer = Implementation("sleep 100", {}, stop).ask("0");
    ASSERT_TRUE(answer);
    EXPECT_FALSE(*answer);
}

TEST_F(ImplementationTest, ANoteOnStandardOutputIsNamed) {
    EXPECT_THAT(fault_of("echo Loading routes; " + speaking(drop)),
                AllOf(HasSubstr("log to standard error"), HasSubstr("Loading routes")));
    EXPECT_THAT(fault_of(speaking("echo '[debug] asked'; " + drop)), HasSubstr("log to standard error"));
}

TEST_F(ImplementationTest, AnAnswerOverSeveralLinesIsNamed) {
    EXPECT_THAT(fault_of(speaking(R"(printf '{\n "id": %s,\n "outcome": {"outcome": "drop"}\n}\n' $id)")),
                HasSubstr("spread an answer over 4 lines"));
}

TEST_F(ImplementationTest, ANumberThatComesBackAsTextIsNamed) {
    EXPECT_THAT(fault_of(speaking(R"(echo "{\"id\": \"$id\", \"outcome\": {\"outcome\": \"drop\"}}")")),
                HasSubstr("with the id \"1\" instead of 1"));
}

TEST_F(ImplementationTest, NamesBothCausesOfALateAnswer) {
    EXPECT_THAT(fault_of("{ " + speaking(drop) + "; } | tac | tac", milliseconds(200)),
                AllOf(HasSubstr("flush standard output"), HasSubstr("increase --timeout")));
    EXPECT_THAT(fault_of(speaking("sleep 0.6; " + drop), milliseconds(400)),
                AllOf(HasSubstr("spent more than 0.4 s"), HasSubstr("increase --timeout")));
}

TEST_F(ImplementationTest, ShowsTheExpectedHandshake) {
    EXPECT_THAT(fault_of("cat"), HasSubstr(R"({"protocol": 1, "implementation": "NAME", "version": )"));
}

TEST_F(ImplementationTest, LogsAFailureAtExitButNotACrash) {
    Implementation::Limits const limits;
    asked(speaking("exit 3"), 1, limits);
    EXPECT_THAT(limits.exits->commands(), IsEmpty());
    auto const leaks = speaking(drop) + "; echo leak >&2; exit 23";
    EXPECT_THAT(asked(leaks, 1, limits).faults, IsEmpty());
    EXPECT_EQ(limits.exits->warning(leaks),
              "the implementation ended with status 23 after its input was closed\n    leak");
}

TEST(ExitLog, AnEarlierProblemDoesNotHideAnother) {
    ExitLog log;
    log.record("a", ExitProblem::late_output, {"said\nbye"});
    log.record("a", ExitProblem::failure, {"failed", "one\ntwo\x1b\n"});
    log.record("a", ExitProblem::failure, {"failed again", "three"});
    EXPECT_EQ(log.warning("a"), "the implementation failed. It also said\\u000abye\n    one\n    two\\u001b");
    EXPECT_EQ(log.warning("b"), "");
}

TEST_F(ImplementationTest, DoesNotWaitAgainForACommandThatIgnoredTheEndOfItsInput) {
    Implementation::Limits const limits{milliseconds(60'000)};
    std::string const command = "exec sleep 30 >&-";
    limits.exits->record(command, ExitProblem::ignored_end_of_input, {});
    EXPECT_THAT(asked(command, 1, limits).faults.at(0).why, HasSubstr("was terminated"));
}

TEST_F(ImplementationTest, DoesNotAwaitTheExitAfterATimeout) {
    Implementation::Limits const limits{milliseconds(20)};
    EXPECT_EQ(asked("exec sleep 30", 1, limits).faults.at(0).kind, Lost::timeout);
    EXPECT_THAT(limits.exits->commands(), IsEmpty());
}

TEST_F(ImplementationTest, SingleQuestionsGoOnAfterAFault) {
    Implementation implementation(speaking("[ $n = 2 ] && exit 1; " + drop), {}, stop);
    EXPECT_TRUE(implementation.ask("1").has_value());
    EXPECT_FALSE(implementation.ask("2").has_value());
    EXPECT_TRUE(implementation.ask("3").has_value());
}

}  // namespace
}  // namespace ssbroute::conformance
