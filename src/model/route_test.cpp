#include "model/route.hpp"

#include <gtest/gtest.h>

#include "test_support/builders.hpp"

namespace ssbroute::test {
namespace {

TEST(Route, RoutesEqualInIdentifierServiceNameAndAddressAreIdentical) {
    EXPECT_TRUE(are_identical(route("A").to("Svc").with(guid_1).at("TCP://a:1"),
                              route("B").to("Svc").with(guid_1).at("TCP://a:1")));
    EXPECT_TRUE(are_identical(route("A"), route("B")));
}

TEST(Route, LifetimeAndNamePlayNoPartInBeingIdentical) {
    EXPECT_TRUE(are_identical(route("A").at("TCP://a:1").until("2026-01-01T00:00:00Z"),
                              route("B").at("TCP://a:1").until("2027-01-01T00:00:00Z")));
    EXPECT_TRUE(
        are_identical(route("A").at("TCP://a:1").until("2026-01-01T00:00:00Z"), route("B").at("TCP://a:1")));
}

TEST(Route, RoutesEqualUpToSpellingAreIdentical) {
    EXPECT_TRUE(are_identical(route("A").at("TCP://a:1"), route("B").at("tcp://A:01/x")));
    EXPECT_TRUE(are_identical(route("A").at("local"), route("B").at("LOCAL")));
    EXPECT_TRUE(are_identical(route("A").with("aaaaaaaa-0000-0000-0000-000000000000"),
                              route("B").with("{AAAAAAAA-0000-0000-0000-000000000000}")));
}

TEST(Route, RoutesThatDifferInOneOfTheThreeAreNotIdentical) {
    EXPECT_FALSE(are_identical(route("A").at("TCP://a:1"), route("B").at("TCP://a:2")));
    EXPECT_FALSE(are_identical(route("A").to("Svc"), route("B").to("svc")));
    EXPECT_FALSE(are_identical(route("A").to("Svc"), route("B")));
    EXPECT_FALSE(are_identical(route("A").to(""), route("B")));
    EXPECT_FALSE(are_identical(route("A").with(guid_1), route("B").with(guid_2)));
    EXPECT_FALSE(are_identical(route("A").with(guid_1), route("B")));
}

TEST(Route, RoutesThatDifferInMirrorAddressOnlyAreIdentical) {
    EXPECT_TRUE(
        are_identical(route("A").at("TCP://a:1"), route("B").at("TCP://a:1").mirrored_at("TCP://b:1")));
    EXPECT_TRUE(are_identical(route("A").at("TCP://a:1").mirrored_at("TCP://c:1"),
                              route("B").at("TCP://a:1").mirrored_at("TCP://b:1")));
}

TEST(Route, AddressAndMirrorAddressDoNotChangePlaces) {
    EXPECT_FALSE(are_identical(route("A").at("TCP://a:1").mirrored_at("TCP://b:1"),
                               route("B").at("TCP://b:1").mirrored_at("TCP://a:1")));
}

}  // namespace
}  // namespace ssbroute::test
