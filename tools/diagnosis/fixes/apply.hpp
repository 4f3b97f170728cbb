// Applies changes to a copy of an estate.
#pragma once

#include <string>
#include <vector>

#include "diagnosis/estate/estate.hpp"
#include "diagnosis/model/fix_script.hpp"

namespace ssbroute::diagnosis {

struct PlannedFix {
    ServerId server = 0;
    std::string reason;
    sql::Fix fix;
};

/// Fails if a server would reject a change, or if the routing model cannot represent it.
Expected<Estate> with_fixes(Estate const& estate, std::vector<PlannedFix> const& fixes);

/// The route as a change leaves it; nullptr if the change neither creates nor alters one.
Route const* resulting_route(sql::Change const& change);

bool enables_broker(sql::Change const& change);

}  // namespace ssbroute::diagnosis
