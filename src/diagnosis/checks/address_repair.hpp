// What was meant by an address to which nothing can be sent.
#pragma once

#include <optional>
#include <span>

#include "diagnosis/checks/lint.hpp"
#include "model/address.hpp"

namespace ssbroute::diagnosis {

struct AddressRepair {
    Address address;
    /// What is wrong with the one that it replaces: "has no port".
    std::string fault;
};

/// Nothing where the address can be right. It has to lead to one of `servers`, if one of them has its host.
std::optional<AddressRepair> repaired(Address const& address, std::span<NamedInstance const> servers);

/// An address by which other servers reach this one; nothing if none is known.
std::optional<Address> address_for_others(Instance const& instance);

}  // namespace ssbroute::diagnosis
