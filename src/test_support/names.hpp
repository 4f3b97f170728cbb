// For tests: the names of routes and databases.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "model/instance.hpp"
#include "model/route.hpp"

namespace ssbroute::test {

using Names = std::vector<std::string>;

inline Names names(std::span<Route const> routes) {
    Names result;
    for (auto const& one : routes) result.push_back(one.name);
    return result;
}

inline Names names(std::span<Route const* const> routes) {
    Names result;
    for (auto const* one : routes) result.push_back(one->name);
    return result;
}

inline Names names(std::span<Database const* const> databases) {
    Names result;
    for (auto const* one : databases) result.push_back(one->name);
    return result;
}

}  // namespace ssbroute::test
