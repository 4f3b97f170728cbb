#include "diagnosis/planner/change_keys.hpp"

#include <fmt/format.h>

#include "diagnosis/estate/similar_names.hpp"

namespace ssbroute::diagnosis {

std::string effect_key(std::string const& server, sql::Change change, UtcTime now) {
    if (auto* create = std::get_if<sql::CreateRoute>(&change)) create->route.name.clear();
    return fmt::format("{}\n{}\n{}", server, sql::database_of(change), sql::statement(change, now));
}

std::string object_key(PlannedFix const& one, UtcTime now) {
    auto const& change = one.fix.change;
    auto const* route = resulting_route(change);
    return fmt::format("{}\n{}\n{}", one.server, sql::database_of(change),
                       route != nullptr ? folded(route->name) : sql::statement(change, now));
}

bool add_same_route(sql::Change const& a, sql::Change const& b) {
    auto const* first = std::get_if<sql::CreateRoute>(&a);
    auto const* second = std::get_if<sql::CreateRoute>(&b);
    return first != nullptr && second != nullptr &&
           (!first->route.broker_instance || !second->route.broker_instance ||
            first->route.broker_instance == second->route.broker_instance) &&
           first->database == second->database &&
           first->route.remote_service_name == second->route.remote_service_name;
}

}  // namespace ssbroute::diagnosis
