#include "formats/status/known_status.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

namespace ssbroute {
namespace {

using testing::HasSubstr;

int number_of(std::string_view text) {
    auto const* status = known_status(text);
    return status == nullptr ? 0 : status->number.value_or(0);
}

// The texts are those of sys.messages (spec/sources.md, ERR9 and ERR28), shortened.
TEST(KnownStatus, ReturnsTheMessageNumber) {
    std::vector<std::pair<char const*, int>> const texts = {
        {"The Service Broker endpoint is in disabled or stopped state.", 9666},
        {"The broker in the sender's database is in single user mode. Messages cannot be delivered ...",
         28075},
        {"Unable to route the incoming message. The system database msdb ... is in SINGLE USER mode.", 9790},
        {"Unable to route the incoming message. ... is not available. The broker is disabled in msdb.", 9789},
        {"Unable to route the incoming message. The system database msdb containing routing information is "
         "not "
         "available.",
         9788},
        {"An exception occurred while enqueueing a message in the target queue. Error: 15517, State: 1. ...",
         28005},
        {"The Service Broker in the target database is unavailable: 'The database is in single-user mode.'.",
         28012},
        {"Dialog security is not available for this conversation because there is no remote service binding "
         "...",
         9727},
        {"Dialog security is unavailable for this conversation because there is no security certificate "
         "bound to "
         "the database principal (Id: 5). ...",
         9731},
        {"There is no private key for the security certificate bound to database principal (Id: 1). ...",
         9733},
        {"The security certificate bound to database principal (Id: 5) has expired. Create or install ...",
         28025},
        {"The security certificate bound to database principal (Id: 5) is not yet valid. Either wait ...",
         28024},
    };
    for (auto const& [text, number] : texts) EXPECT_EQ(number_of(text), number) << text;
}

TEST(KnownStatus, DoesNotRecognizeLocalizedText) { EXPECT_EQ(known_status("Keine Route ..."), nullptr); }

TEST(ExplainStatus, AdvisesOnTheErrorInsideAFailedEnqueue) {
    std::vector<std::pair<std::string, char const*>> const errors = {
        {"15581", "CREATE MASTER KEY"},   {"916", "TRUSTWORTHY ON"}, {"15517", "ALTER AUTHORIZATION"},
        {"33009", "ALTER AUTHORIZATION"}, {"33019", "dbo"},          {"15404", "domain"}};
    for (auto const& [number, advice] : errors) {
        auto const meaning =
            explain_status("... enqueueing a message in the target queue. Error: " + number + ", State: 1.");
        EXPECT_THAT(meaning.sentence, HasSubstr("(error " + number + " in message 28005)"));
        EXPECT_THAT(meaning.advice, HasSubstr(advice));
    }
}

TEST(ExplainStatus, DoesNotGuessAtAnUnknownInnerError) {
    for (std::string const number : {"9160", "1916"})
        EXPECT_THAT(
            explain_status("... enqueueing a message in the target queue. Error: " + number + ", State: 1.")
                .advice,
            HasSubstr("the error quoted"));
}

TEST(ExplainStatus, RecognizesAnInnerErrorByNumberOrByText) {
    EXPECT_THAT(explain_status("Ausnahme ... Fehler: 15581, Status: 7.").advice, HasSubstr("MASTER KEY"));
    EXPECT_THAT(
        explain_status("... is not able to access the database \"B\" under the current security context.")
            .sentence,
        HasSubstr("(error 916)"));
}

TEST(ExplainStatus, DistinguishesConnectionFailures) {
    EXPECT_THAT(explain_status("Connection attempt failed with error: '10061(...)'.").advice,
                HasSubstr("STARTED"));
    EXPECT_THAT(explain_status("Connection attempt failed with error: '10060(...)'.").sentence,
                HasSubstr("timed out"));
    EXPECT_THAT(explain_status("Connection handshake failed. ...: Certificate expired. State 85.").advice,
                HasSubstr("valid now"));
}

TEST(ExplainStatus, QuotesEveryStatusInFull) {
    for (std::string const start : {"Connection handshake failed. ", "Fehler beim Handshake. "}) {
        auto const status = start + std::string(1000, 'x') + " State 84.";
        EXPECT_THAT(explain_status(status).sentence, HasSubstr(status));
    }
}

TEST(RedactedStatus, KeepsTheMeaningButNoOtherText) {
    for (std::string const status :
         {"Connection handshake failed. The login 'hush' does not have CONNECT permission on the endpoint.",
          "Connection attempt failed with error: '10060(hush)'.",
          "Connection handshake failed. hush: Certificate expired. State 85.",
          "Please create a master key in the database hush.", "Ausnahme hush. Fehler: 15581, Status: 7.",
          "Fehler beim Verbindungsversuch: '10061(hush)'.", "Fehler bei der DNS-Suche: '11001(hush)'.",
          "hush", " \r\n"}) {
        SCOPED_TRACE(status);
        auto const redacted = redacted_status(status);
        EXPECT_THAT(redacted, testing::Not(HasSubstr("hush")));
        EXPECT_EQ(known_status(redacted), known_status(status));
        EXPECT_EQ(inner_error(redacted), inner_error(status));
        EXPECT_EQ(status_kind(redacted), status_kind(status));
        EXPECT_EQ(redacted_status(redacted), redacted);
    }
}

TEST(ExplainStatus, PointsToTheReturnRouteWhenBlank) {
    EXPECT_THAT(explain_status(" \r\n").advice, HasSubstr("return route"));
}

}  // namespace
}  // namespace ssbroute
