#include "diagnosis/status/known_status.hpp"

#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

namespace ssbroute::diagnosis {
namespace {

int number_of(std::string_view text) {
    auto const* status = known_status(text);
    return status == nullptr ? 0 : status->number.value_or(0);
}

// The texts are those of sys.messages (spec/sources.md, ERR9 and ERR28), shortened.
TEST(KnownStatus, HasTheNumberOfTheMessage) {
    std::vector<std::pair<char const*, int>> const texts = {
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

TEST(KnownStatus, KnowsNoTextInAnotherLanguage) { EXPECT_EQ(known_status("Keine Route ..."), nullptr); }

}  // namespace
}  // namespace ssbroute::diagnosis
