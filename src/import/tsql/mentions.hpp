// Keyword searches in T-SQL that cannot be evaluated. They include strings and comments.
#pragma once

#include <string_view>

namespace ssbroute::formats::tsql {

/// Whether the text mentions routes, brokers, services or endpoints.
bool mentions_routing(std::string_view text);

/// Whether the text contains CREATE, ALTER or DROP ROUTE.
bool mentions_route_statement(std::string_view text);

}  // namespace ssbroute::formats::tsql
