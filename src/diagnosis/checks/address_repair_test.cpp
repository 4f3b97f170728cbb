#include "diagnosis/checks/address_repair.hpp"

#include <gtest/gtest.h>
#include <string>
#include <vector>

namespace ssbroute::diagnosis {
namespace {

std::string repair_of(std::string const& address, std::vector<NamedInstance> const& servers = {}) {
    auto const repair = repaired(Address(address), servers);
    return repair ? repair->address.text() : "none";
}

NamedInstance server_at(std::string const& address) {
    return {"parts", Instance::create({.addresses = {Address("TCP://localhost:5000"), Address(address)},
                                       .databases = {Database{"msdb"}}})
                         .value()};
}

TEST(RepairedAddress, IsNoneWhereTheAddressCanBeRight) {
    for (auto const* address :
         {"LOCAL", "TRANSPORT", "TCP://host2:4022", "tcp://[::1]:4022/", "TCP://host2:9000"})
        EXPECT_EQ(repair_of(address), "none") << address;
}

TEST(RepairedAddress, HasTheFormOfTheDocumentation) {
    for (auto const* address : {"TCP://host2", "TCP://host2/", "host2", "host2:4022", "TCP:\\\\host2:4022",
                                "TCP:/host2:4022", "http://host2:4022", "tcp:host2,4022",
                                "TCP://host2\\SQL1:4022", " TCP://host2:4022 ", "TCP://host2:1433"})
        EXPECT_EQ(repair_of(address), "TCP://host2:4022") << address;
    EXPECT_EQ(repair_of("[fe80::1]:4023"), "TCP://[fe80::1]:4023");
    EXPECT_EQ(repair_of("LOCAL "), "LOCAL");
    EXPECT_EQ(repair_of("LOACL"), "LOCAL");
}

TEST(RepairedAddress, HasAPlaceForAServerThatIsNotNamed) {
    for (auto const* address : {"", "TCP://", "TCP://:4022", "?"})
        EXPECT_EQ(repair_of(address), "TCP://SERVER:4022") << address;
}

TEST(RepairedAddress, HasThePortOfTheServerThatIsKnown) {
    std::vector<NamedInstance> const servers = {server_at("TCP://parts.example:5000")};
    EXPECT_EQ(repair_of("TCP://parts.example:4022", servers), "TCP://parts.example:5000");
    EXPECT_EQ(repair_of("PARTS.example", servers), "TCP://parts.example:5000");
    EXPECT_EQ(repair_of("TCP://parts.example:5000", servers), "none");
    EXPECT_EQ(repair_of("TCP://other.example:4022", servers), "none");
}

TEST(AddressForOthers, IsNotThatOfTheServerItself) {
    EXPECT_EQ(address_for_others(server_at("TCP://parts.example:5000").instance),
              Address("TCP://parts.example:5000"));
    EXPECT_EQ(address_for_others(server_at("TCP://127.0.0.1:5000").instance), std::nullopt);
}

}  // namespace
}  // namespace ssbroute::diagnosis
