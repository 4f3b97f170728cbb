// Which part of a route a finding is about, so that an editor can mark it.
#pragma once

#include <string_view>

#include "diagnosis/kinds.hpp"
#include "model/route.hpp"

namespace ssbroute::diagnosis {

/// A column of sys.routes; empty if the finding concerns the whole route.
std::string_view route_column(Kind kind, Route const& route);

}  // namespace ssbroute::diagnosis
