// Routes that have expired, and those that soon will.
#include <array>
#include <fmt/format.h>

#include "diagnosis/checks/checks.hpp"
#include "diagnosis/topics.hpp"
#include "routing/routes_in_scope.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array lifetime_kinds = {
    KindEntry{
        .kind = Kind::expired_route,
        .id = "expired-route",
        .severity = Severity::warning,
        .sentence = "A route has expired and is ignored.",
        .remedy = "Renew or replace the route if it is still needed.",
        .rules = {"EXPIRY-1", "expiry-instant"},
        .route_column = "lifetime",
        .cause = Kind::route_expired,
        .example_language = "csv",
        .example = R"(
database_name,name,remote_service_name,broker_instance,lifetime,address
Sales,ToStock,Stock,NULL,2020-01-01 00:00:00,TCP://parts:4022)",
    },
    KindEntry{
        .kind = Kind::route_expires_soon,
        .id = "route-expires-soon",
        .severity = Severity::note,
        .sentence = "A route expires soon.",
        .remedy = "Extend its LIFETIME if it is still needed.",
        .rules = {"EXPIRY-1"},
        .route_column = "lifetime",
        .example = R"(
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', LIFETIME = 3600, ADDRESS = 'TCP://parts:4022';)",
    },
};

constexpr auto renew =
    "If the route is still needed, set a new LIFETIME with ALTER ROUTE, or re-create it without one. "
    "Otherwise, drop it.";

std::string what_it_is_for(Route const& route) {
    if (!route.remote_service_name) return "any service";
    return in_quotes(route.remote_service_name->text());
}

}  // namespace

Topic lifetime_topic() { return {"Route lifetimes", lifetime_kinds}; }

// See EXPIRY-1. A route whose lifetime has passed is as if it were not in the table.
void check_lifetimes(Table const& table, UtcTime now, LintOptions const& options, Findings& findings) {
    Expiry const expiry{now};
    for (auto const* route : table.database.routes.by_lifetime()) {
        auto const about = fmt::format("Route {} for {}", in_quotes(route->name), what_it_is_for(*route));
        if (expiry.removes(*route)) {
            findings.add(Kind::expired_route, table, {route},
                         fmt::format("{} expired at {} and is ignored.", about, route->lifetime->text()),
                         renew);
            continue;
        }
        if (route->lifetime->unix_seconds() - now.unix_seconds() > options.soon) return;
        findings.add(Kind::route_expires_soon, table, {route},
                     fmt::format("{} expires at {}.", about, route->lifetime->text()), renew);
    }
}

}  // namespace ssbroute::diagnosis
