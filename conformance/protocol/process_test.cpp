#include "conformance/protocol/process.hpp"

#include <chrono>
#include <csignal>
#include <filesystem>
#include <gmock/gmock.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace ssbroute::conformance {
namespace {

using std::chrono::milliseconds;
using ::testing::EndsWith;
using ::testing::HasSubstr;

class ProcessTest : public ::testing::Test {
protected:
    ProcessTest() { std::signal(SIGPIPE, SIG_IGN); }

    Waited read(Process& process, milliseconds timeout = milliseconds(10'000)) {
        return process.read_line(line, Process::Clock::now() + timeout, stop);
    }
    std::string end(Process& process) const { return process.end(patient, stop).description; }

    static constexpr ExitTimeouts patient{milliseconds(60'000), milliseconds(60'000)};

    Stop stop;
    std::string line;
};

TEST_F(ProcessTest, EchoesLines) {
    auto process = Process::start("cat").value();
    process.write("one\ntwo\n");
    EXPECT_EQ(read(process), Waited::line);
    EXPECT_EQ(line, "one");
    EXPECT_EQ(read(process), Waited::line);
    EXPECT_EQ(line, "two");
    process.finish_input();
    EXPECT_EQ(read(process), Waited::closed);
    EXPECT_EQ(end(process), "ended with status 0");
}

TEST_F(ProcessTest, LinesArriveInPieces) {
    auto process = Process::start("printf o; sleep 0.05; printf n; sleep 0.05; printf 'e\\nrest'").value();
    EXPECT_EQ(read(process), Waited::line);
    EXPECT_EQ(line, "one");
    EXPECT_EQ(read(process), Waited::closed);  // a line without an end is none
}

// Neither side waits for the other, though both pipes are full.
TEST_F(ProcessTest, MuchGoesBothWays) {
    auto process = Process::start("cat; cat >&2 </dev/null").value();
    std::string const long_line(1U << 20U, 'x');
    for (int i = 0; i < 8; ++i) process.write(long_line + "\n");
    for (int i = 0; i < 8; ++i) {
        ASSERT_EQ(read(process), Waited::line);
        ASSERT_EQ(line.size(), long_line.size());
    }
}

TEST_F(ProcessTest, ALineCanBeTooLong) {
    auto process = Process::start("exec yes | tr -d '\\n'").value();
    EXPECT_EQ(read(process), Waited::too_long);
}

TEST_F(ProcessTest, TimesOut) {
    auto process = Process::start("sleep 100").value();
    EXPECT_EQ(read(process, milliseconds(30)), Waited::timed_out);
    EXPECT_EQ(process.end({}, stop).description, "did not exit and was terminated");
}

TEST_F(ProcessTest, StopsWhenAsked) {
    auto process = Process::start("sleep 100").value();
    std::thread other([&] {
        std::this_thread::sleep_for(milliseconds(50));
        stop.request();
    });
    EXPECT_EQ(read(process, milliseconds(60'000)), Waited::stopped);
    other.join();
}

TEST_F(ProcessTest, SaysHowItEnded) {
    auto status = Process::start("exit 3").value();
    EXPECT_EQ(read(status), Waited::closed);
    EXPECT_EQ(end(status), "ended with status 3");
    auto signal = Process::start("kill -SEGV $$").value();
    EXPECT_EQ(read(signal), Waited::closed);
    EXPECT_THAT(end(signal), HasSubstr("signal 11"));
}

TEST_F(ProcessTest, KeepsTheEndOfStandardError) {
    auto process =
        Process::start("i=0; while [ $i -lt 5000 ]; do echo line $i >&2; i=$((i+1)); done; exit 1").value();
    EXPECT_EQ(read(process), Waited::closed);
    end(process);
    EXPECT_LE(process.error_tail().size(), Process::longest_tail);
    EXPECT_THAT(process.error_tail(), EndsWith("line 4999\n"));
}

TEST_F(ProcessTest, WritingToOneThatReadsNoMoreIsNoHarm) {
    auto process = Process::start("exec 0<&-; sleep 0.1; echo still here").value();
    for (int i = 0; i < 100; ++i) process.write(std::string(10'000, 'x') + "\n");
    EXPECT_EQ(read(process), Waited::line);
    EXPECT_EQ(line, "still here");
}

TEST_F(ProcessTest, WaitsForASlowExitAndKeepsOnlyTheStartOfTheOutput) {
    auto process = Process::start("cat; sleep 0.3; head -c 70000000 /dev/zero; exit 7").value();
    auto const ended = process.end(patient, stop);
    EXPECT_EQ(ended.description, "ended with status 7");
    EXPECT_EQ(ended.unread_output.size(), Process::longest_line);
}

TEST_F(ProcessTest, DoesNotWaitForTheExitAfterAStop) {
    auto process = Process::start("exec sleep 30").value();
    stop.request();
    EXPECT_EQ(end(process), "did not exit and was terminated");
}

TEST_F(ProcessTest, LetsADescendantHandleSigtermAfterTheShellHasExited) {
    auto process =
        Process::start("(trap 'echo cleaned up >&2; exit' TERM; sleep 100 & echo ready; wait) & cat").value();
    ASSERT_EQ(read(process), Waited::line);
    EXPECT_EQ(end(process), "ended with status 0");
    EXPECT_THAT(process.error_tail(), HasSubstr("cleaned up"));
}

TEST_F(ProcessTest, DoesNotClaimToHaveEndedAProcessInAnotherGroup) {
    // `timeout` starts its own group. The loop ends when the process's output is closed.
    auto process = Process::start("timeout 20 sh -c 'while echo running; do sleep 0.1; done'; exit").value();
    ASSERT_EQ(read(process), Waited::line);
    EXPECT_EQ(process.end({}, stop).fate, "may still be running outside its process group");
}

TEST_F(ProcessTest, KillsAProcessThatIgnoresSigterm) {
    auto process = Process::start("trap '' TERM; echo ready; sleep 30; echo survived >&2").value();
    ASSERT_EQ(read(process), Waited::line);
    auto const ended = process.end({}, stop);
    EXPECT_EQ(ended.kind, ProcessExit::Kind::overdue);
    EXPECT_TRUE(ended.needed_sigkill);
    EXPECT_EQ(process.error_tail(), "");
}

TEST_F(ProcessTest, WaitsForADescendantThatIsSlowToHandleSigterm) {
    auto process = Process::start(
                       "(trap 'sleep 0.7; echo flushed >&2; exit' TERM; echo ready; "
                       "while :; do sleep 0.05; done) & cat")
                       .value();
    ASSERT_EQ(read(process), Waited::line);
    EXPECT_FALSE(process.end(patient, stop).needed_sigkill);
    EXPECT_THAT(process.error_tail(), HasSubstr("flushed"));
}

TEST_F(ProcessTest, DoesNotWaitForTheGroupAfterAStop) {
    auto process = Process::start("trap '' TERM; sleep 30 & echo ready; cat").value();
    ASSERT_EQ(read(process), Waited::line);
    stop.request();
    EXPECT_TRUE(process.end(patient, stop).needed_sigkill);
}

TEST_F(ProcessTest, ResumesAStoppedProcessToTerminateIt) {
    auto process = Process::start("echo ready; kill -STOP $$").value();
    ASSERT_EQ(read(process), Waited::line);
    EXPECT_FALSE(process.end({milliseconds(0), patient.after_sigterm}, stop).needed_sigkill);
}

TEST_F(ProcessTest, DoesNotWaitForAZombieInTheGroup) {
    if (!std::filesystem::exists("/proc/self/stat")) GTEST_SKIP() << "needs Linux's /proc";
    auto process = Process::start("echo $$; exec cat").value();
    ASSERT_EQ(read(process), Waited::line);
    auto const group = static_cast<pid_t>(std::stol(line));
    pid_t const zombie = fork();
    if (zombie == 0) _exit(setpgid(0, group));
    siginfo_t info{};
    ASSERT_EQ(waitid(P_PID, static_cast<id_t>(zombie), &info, WEXITED | WNOWAIT), 0);
    ASSERT_EQ(getpgid(zombie), group);
    EXPECT_FALSE(process.end(patient, stop).needed_sigkill);
    waitpid(zombie, nullptr, 0);
}

TEST_F(ProcessTest, ReadsTheLastLinesAndThenReportsAFailureAlthoughADescendantHoldsTheOutput) {
    for (std::string const failure : {"exit 3", "kill -KILL $$"}) {
        auto process = Process::start("sleep 100 & echo one; echo two; " + failure).value();
        EXPECT_EQ(read(process), Waited::line);
        EXPECT_EQ(read(process), Waited::line);
        EXPECT_EQ(line, "two");
        EXPECT_EQ(read(process), Waited::failed) << failure;
    }
}

TEST_F(ProcessTest, ReadsFromADescendantAndAwaitsItsExitAfterStatusZero) {
    auto process =
        Process::start("exec 3<&0; (sleep 0.5; echo ready; cat <&3; sleep 0.3; echo saved >&2) &").value();
    ASSERT_EQ(read(process), Waited::line);
    EXPECT_EQ(process.end(patient, stop).kind, ProcessExit::Kind::success);
    EXPECT_EQ(process.error_tail(), "saved\n");
}

TEST_F(ProcessTest, KeepsTheExitStatusIfSigchldWasIgnored) {
    std::signal(SIGCHLD, SIG_IGN);
    auto success = Process::start("exit 0").value();
    EXPECT_EQ(success.end(patient, stop).kind, ProcessExit::Kind::success);
    auto failure = Process::start("exit 3").value();
    EXPECT_EQ(end(failure), "ended with status 3");
}

TEST_F(ProcessTest, TheWholeGroupIsEnded) {
    if (!std::filesystem::exists("/proc/self/status")) GTEST_SKIP() << "needs Linux's /proc";
    pid_t child = 0;
    {
        auto process = Process::start("sleep 100 & echo $!; wait").value();
        ASSERT_EQ(read(process), Waited::line);
        child = static_cast<pid_t>(std::stol(line));
        ASSERT_EQ(kill(child, 0), 0);
    }
    // Its new parent may take a moment to let it go; a zombie runs no more.
    auto look =
        Process::start("for i in 1 2 3 4 5; do grep -qs '^State:.[^Z]' /proc/" + std::to_string(child) +
                       "/status || { echo gone; exit; }; sleep 0.1; done; echo there")
            .value();
    ASSERT_EQ(read(look), Waited::line);
    EXPECT_EQ(line, "gone");
}

}  // namespace
}  // namespace ssbroute::conformance
