#include "conformance/protocol/time_zone.hpp"

#include <gtest/gtest.h>

namespace ssbroute::conformance {
namespace {

TEST(AdapterTimeZone, ReplacesEveryNameOfUtc) {
    for (auto const* zone : {"", ":", "UTC", "utc", ":UTC", "Etc/UTC", "UTC0", "UTC+00:00", "GMT",
                             "Etc/GMT-0", "Zulu", "/usr/share/zoneinfo/UTC", ":/etc/localtime"})
        EXPECT_EQ(adapter_time_zone(zone, "no-such-folder"), "JST-9") << zone;
}

TEST(AdapterTimeZone, KeepsOtherZones) {
    for (auto const* zone : {"EST5", "Europe/London", "Etc/GMT+10", "UTC-1", "GMT0BST,M3.5.0/1,M10.5.0"})
        EXPECT_EQ(adapter_time_zone(zone, "no-such-folder"), zone);
}

}  // namespace
}  // namespace ssbroute::conformance
