// Waiting messages in several exports of one server.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "diagnosis/import/import.hpp"
#include "diagnosis/test_support/imports.hpp"

namespace ssbroute::formats::repeated_messages_test {
namespace {

using testing::ElementsAre;
using testing::UnorderedElementsAre;

// Each export has rows of `SERVICE,COUNT,STATUS,TIME`. The result has `SERVICE COUNT STATUS`.
std::vector<std::string> waiting_in(std::vector<std::vector<std::string>> const& exports) {
    std::vector<Source> files;
    for (auto const& rows : exports) {
        auto text = fmt::format(
            "Export {}\n\ndb,to_service_name,message_count,transmission_status,enqueue_time\n", files.size());
        for (auto const& row : rows) text += "Port," + row + "\n";
        files.push_back({fmt::format("{}.csv", files.size()), text});
    }
    auto const result = import({{"", files}}, test::import_options()).value();
    std::vector<std::string> found;
    for (auto const& one : result.messages)
        found.push_back(
            fmt::format("{} {} {}{}", one.message.to_service_name.text(), one.dialog.count,
                        one.transmission_status.value_or(""),
                        one.dialog.enqueue_time ? one.dialog.enqueue_time->text().substr(0, 4) : ""));
    return found;
}

TEST(RepeatedMessages, CountAsOftenAsInTheLargestExport) {
    EXPECT_THAT(waiting_in({{"Dock,70,,"}, {"Dock,70,,"}}), ElementsAre("Dock 70 "));
    EXPECT_THAT(waiting_in({{"Dock,1,,"}, {"Dock,1,,"}}), ElementsAre("Dock 1 "));
    EXPECT_THAT(waiting_in({{"Dock,70,,"}, {"Dock,40,,", "Dock,50,,"}, {"Dock,5,,"}}),
                ElementsAre("Dock 40 ", "Dock 50 "));
}

TEST(RepeatedMessages, AreComparedForEachService) {
    EXPECT_THAT(waiting_in({{"Dock,70,,", "Pier,2,,"}, {"Dock,9,,", "Pier,3,,", "Quay,1,,"}}),
                UnorderedElementsAre("Dock 70 ", "Pier 3 ", "Quay 1 "));
}

TEST(RepeatedMessages, KeepEveryStatusAndTheOldestAndNewestTimes) {
    EXPECT_THAT(waiting_in({{"Dock,70,,2020-01-01"}, {"Dock,2,,2021-01-01"}}),
                ElementsAre("Dock 68 2020", "Dock 2 2021"));
    EXPECT_THAT(waiting_in({{"Dock,70,,"}, {"Dock,2,down,"}}), ElementsAre("Dock 68 ", "Dock 2 down"));
    EXPECT_THAT(waiting_in({{"Dock,1,,"}, {"Dock,1,down,"}}), ElementsAre("Dock 1 down"));
    EXPECT_THAT(waiting_in({{"Dock,1,busy,"}, {"Dock,1,down,"}}), ElementsAre("Dock 1 busy", "Dock 1 down"));
    EXPECT_THAT(waiting_in({{"Dock,70,,2021-01-01"}, {"Dock,2,,2020-01-01"}}),
                ElementsAre("Dock 68 2021", "Dock 2 2020"));
}

}  // namespace
}  // namespace ssbroute::formats::repeated_messages_test
