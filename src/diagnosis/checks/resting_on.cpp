#include "diagnosis/checks/resting_on.hpp"

#include <algorithm>
#include <iterator>
#include <string>

#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

// What a way through the procedure looked at.
struct Used {
    /// Databases whose routes were looked at.
    std::vector<std::string> tables;
    /// Those of them in which nothing named the service: a route that was not given may.
    std::vector<std::string> without_route;
    bool misses_service = false;
    bool comes_back = false;
};

// Whether the instance would need a service that it is not known to have for this step to go on otherwise.
bool misses_service(TraceStep const& step, Scenario const& scenario) {
    if (step.passing == Passing::passed) return false;
    switch (step.rule) {
        case Rule::choose_2: return step.reason.has_value();
        case Rule::match_6: return scenario.message().to_broker_instance.has_value();
        case Rule::locate_1:
        case Rule::locate_3: return true;
        default: return false;
    }
}

// MATCH-5 and on are for services that no route names.
bool is_without_route(TraceStep const& step) {
    return step.passing == Passing::passed && step.rule >= Rule::match_5 && step.rule <= Rule::match_7;
}

Used used_by(Scenario const& scenario, std::vector<ExplainedOutcome> const& answer) {
    Used used;
    for (auto const& outcome : answer) {
        std::string table;
        for (auto const& step : outcome.explanation.trace) {
            if (step.table) used.tables.push_back(table = *step.table);
            if (is_without_route(step)) used.without_route.push_back(table);
            used.misses_service |= misses_service(step, scenario);
            used.comes_back |= step.rule == Rule::loop_1 && step.passing == Passing::passed;
        }
    }
    return used;
}

bool contains(std::vector<std::string> const& databases, std::string const& database) {
    return std::any_of(databases.begin(), databases.end(),
                       [&](auto const& one) { return ascii::equal_without_case(one, database); });
}

bool rests_on(Used const& used, Assumption const& assumption) {
    switch (assumption.unknown) {
        case Unknown::routes: return contains(used.without_route, assumption.database);
        case Unknown::services: return used.misses_service;
        case Unknown::port: return used.comes_back;
        case Unknown::statement:
            return assumption.database.empty() || contains(used.tables, assumption.database);
    }
    return false;
}

// Whether a finding would not be there, or be another, if something of its own instance were known.
bool rests_on(Kind kind, Unknown unknown) {
    switch (kind) {
        case Kind::local_route_for_absent_service:
        case Kind::local_route_to_database_without_service:
        case Kind::service_name_is_route_name: return unknown == Unknown::services;
        case Kind::own_address:
        case Kind::own_address_without_delivery:
        case Kind::forwarding_to_itself: return unknown == Unknown::port;
        default: return false;
    }
}

// The same of another instance: which address it has, what its routes are and which services it has.
bool rests_on(TablePlace const& followed_to, Assumption const& assumption) {
    switch (assumption.unknown) {
        case Unknown::routes: return ascii::equal_without_case(assumption.database, followed_to.database);
        case Unknown::services:
        case Unknown::port: return true;
        case Unknown::statement: return false;
    }
    return false;
}

bool has_only_auto_created_local(Database const* database) {
    return database != nullptr && database->routes.size() == 1;
}

}  // namespace

std::vector<Assumption> resting_on(Scenario const& scenario, std::vector<ExplainedOutcome> const& answer,
                                   std::vector<Assumption> const& assumptions) {
    auto const used = used_by(scenario, answer);
    std::vector<Assumption> result;
    std::copy_if(assumptions.begin(), assumptions.end(), std::back_inserter(result),
                 [&](Assumption const& one) { return rests_on(used, one); });
    return result;
}

std::vector<AssumedThere> resting_on(Finding const& finding, std::span<NamedInstance const> instances) {
    std::vector<AssumedThere> result;
    for (auto const& instance : instances) {
        for (auto const& one : instance.background.assumptions) {
            bool const is_of_its_own =
                instance.name == finding.instance && rests_on(finding.kind, one.unknown);
            bool const is_of_another = std::any_of(
                finding.followed_to.begin(), finding.followed_to.end(),
                [&](auto const& place) { return place.instance == instance.name && rests_on(place, one); });
            if (is_of_its_own || is_of_another) result.push_back({instance.name, one});
        }
    }
    return result;
}

std::vector<AssumedThere> unseen(std::span<NamedInstance const> instances) {
    std::vector<AssumedThere> result;
    for (auto const& instance : instances) {
        for (auto const& one : instance.background.assumptions) {
            // Most people leave msdb as it is.
            bool const is_database = one.unknown == Unknown::routes &&
                                     !ascii::equal_without_case(one.database, "msdb") &&
                                     has_only_auto_created_local(instance.instance.database(one.database));
            if (is_database || one.unknown == Unknown::statement) result.push_back({instance.name, one});
        }
    }
    return result;
}

}  // namespace ssbroute::diagnosis
