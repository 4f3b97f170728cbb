#include "api/imported_messages.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ssbroute::api {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

auto const noon = UtcTime::from_unix_seconds(43200);

formats::Import import_of(std::string const& text) {
    return formats::import({{"(local)", {{"file", text}}}}, {.now = noon}).value();
}

constexpr auto two_services = R"(CREATE DATABASE Shop;
GO
USE Shop;
CREATE SERVICE Orders ON QUEUE Q;
CREATE SERVICE Bills ON QUEUE Q;
GO
DECLARE @h uniqueidentifier;
BEGIN DIALOG @h FROM SERVICE Orders TO SERVICE 'Stock';
BEGIN DIALOG @h FROM SERVICE Bills TO SERVICE 'Stock', '5FB8D92B-ED69-4C80-AFBB-2AA6A7D3CB2D';
)";

TEST(ImportedMessagesTest, EachDialogOfAScriptIsAConversationWithAMessage) {
    auto const sent = conversations_of(import_of(two_services), noon);
    EXPECT_THAT(sent.remarks, IsEmpty());
    ASSERT_THAT(sent.conversations, SizeIs(2));
    EXPECT_EQ(sent.conversations[0].id, "Stock from Shop");
    EXPECT_EQ(sent.conversations[0].from_service_name, ServiceName("Orders"));
    EXPECT_EQ(sent.conversations[1].id, "Stock from Shop (2)");
    EXPECT_EQ(sent.conversations[1].from_service_name, ServiceName("Bills"));
    EXPECT_TRUE(sent.conversations[1].to_broker_instance);
    ASSERT_THAT(sent.events, SizeIs(2));
    EXPECT_EQ(sent.events[1].at, noon);
    EXPECT_EQ(std::get<delivery::SendMessage>(sent.events[1].kind).conversation, 1U);
}

TEST(ImportedMessagesTest, SoIsWhatWaitsInAQueueUnlessItIsAReply) {
    auto const sent = conversations_of(
        import_of("database_name,to_service_name,from_service_name,is_initiator,transmission_status\n"
                  "Shop,Stock,Orders,1,\nShop,Offers,Stock,0,\n"),
        noon);
    ASSERT_THAT(sent.conversations, SizeIs(1));
    EXPECT_EQ(sent.conversations[0].from_service_name, ServiceName("Orders"));
    EXPECT_THAT(sent.remarks, ElementsAre(HasSubstr("Offers from Shop: left out")));
}

TEST(ImportedMessagesTest, WhereNothingSaysWhoSendsItIsTheOnlyServiceOfTheDatabase) {
    auto import = import_of(two_services);
    for (auto& message : import.messages) message.from_service_name.reset();
    EXPECT_THAT(conversations_of(import, noon).remarks, SizeIs(2));
    import = import_of(
        "CREATE DATABASE D;\nGO\nUSE D;\nCREATE SERVICE Orders ON QUEUE Q;\nGO\n"
        "DECLARE @h uniqueidentifier;\nBEGIN DIALOG @h FROM SERVICE Orders TO SERVICE 'Stock';\n");
    import.messages.at(0).from_service_name.reset();
    EXPECT_EQ(conversations_of(import, noon).conversations.at(0).from_service_name, ServiceName("Orders"));
}

}  // namespace
}  // namespace ssbroute::api
