#include "diagnosis/import/exports/times.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ssbroute::formats {
namespace {

using testing::AllOf;
using testing::HasSubstr;

std::string time_or_fault(std::string_view text) {
    auto const time = read_time(text);
    return time ? time->text() : time.error();
}

TEST(ReadTime, AcceptsClientAndRegionalFormats) {
    for (std::string_view const text :
         {"2031-12-31T13:00:00", "2031-12-31 13:00:00.000", "2031-12-31 13:00",
          "2031-12-31 14:00:00.0000000 +01:00", "31.12.2031 13:00", "31.12.2031 13:00:00",
          "12/31/2031 1:00:00 PM", "12/31/2031 13:00", "31/12/2031 13:00:00", "31-12-2031 13:00:00",
          "2031/12/31 13:00:00", "Dec 31 2031  1:00PM", "31 Dec 2031 13:00", "31-Dec-2031 13:00:00",
          "/Date(1956488400000)/", "/Date(1956488400000+0100)/", "2031-Dec-31 13:00"})
        EXPECT_EQ(time_or_fault(text), "2031-12-31T13:00:00Z") << text;
}

TEST(ReadTime, AcceptsNoBreakSpacesBeforeAmAndPm) {
    EXPECT_EQ(time_or_fault("12/31/2031 1:00:00\u202FPM"), "2031-12-31T13:00:00Z");
    EXPECT_EQ(time_or_fault("12/31/2031 1:00\u00A0AM"), "2031-12-31T01:00:00Z");
}

TEST(ReadTime, ReadsADateAsMidnight) { EXPECT_EQ(time_or_fault("31.12.2031"), "2031-12-31T00:00:00Z"); }

TEST(ReadTime, DistinguishesNoonFromMidnight) {
    EXPECT_EQ(time_or_fault("12/31/2031 12:00:00 AM"), "2031-12-31T00:00:00Z");
    EXPECT_EQ(time_or_fault("12/31/2031 12:30 PM"), "2031-12-31T12:30:00Z");
}

TEST(ReadTime, ReadsDottedDatesDayFirst) {
    EXPECT_EQ(time_or_fault("03.04.2031 13:00"), "2031-04-03T13:00:00Z");
}

TEST(ReadTime, RejectsAmbiguousDates) {
    for (std::string_view const text : {"03/04/2031 13:00:00", "3/4/2031 1:00 PM", "03-04-2031"})
        EXPECT_THAT(time_or_fault(text), AllOf(HasSubstr("2031-03-04"), HasSubstr("2031-04-03"))) << text;
    EXPECT_EQ(time_or_fault("04/04/2031"), "2031-04-04T00:00:00Z");
}

TEST(ReadTime, RejectsInvalidTimes) {
    // The last is what Excel leaves of a time with fractions of a second.
    for (std::string_view const text :
         {"", "tomorrow", "31.12.31 13:00", "2031-13-01 00:00", "32/13/2031", "12/31/2031 13:00 PM",
          "2031-12-31 25:00", "2031-12-31 13:00 x", "48213.5", "30-Nov-31", "Nov 30 31", "/Date()/",
          "/Date(12ab)/", "/Date(1956", "/Date(99999999999999999)/", "00:00.0"})
        EXPECT_THAT(time_or_fault(text), HasSubstr("is not a time")) << text;
}

}  // namespace
}  // namespace ssbroute::formats
