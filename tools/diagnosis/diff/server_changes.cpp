#include "diagnosis/diff/server_changes.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <string_view>
#include <utility>

#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

std::string setting_text(int port) { return std::to_string(port); }

std::string setting_text(bool exists) { return exists ? "yes" : "no"; }

std::string setting_text(EndpointState state) {
    if (state == EndpointState::started) return "STARTED";
    return state == EndpointState::stopped ? "STOPPED" : "DISABLED";
}

Database const* counterpart(Server const& server, std::string_view name) {
    auto const databases = server.instance.databases();
    auto const found = std::find_if(databases.begin(), databases.end(), [&](Database const& one) {
        return ascii::equal_without_case(one.name, name);
    });
    return found == databases.end() ? nullptr : &*found;
}

void fill_from(Server const& other, Server& server, std::vector<std::string>& not_compared) {
    for (auto const& [name, facts] : server.background.facts.databases) {
        auto const* known = facts.is_unreadable ? counterpart(other, name) : nullptr;
        if (known == nullptr) continue;
        auto sentence = fmt::format("the routes and services of database {}, which could not be read", name);
        if (std::find(not_compared.begin(), not_compared.end(), sentence) == not_compared.end())
            not_compared.push_back(std::move(sentence));
        if (other.facts(known->name).is_unreadable) continue;
        auto parts = parts_of(server.instance);
        for (auto& database : parts.databases) {
            if (database.name != name) continue;
            database.routes = known->routes;
            database.services = known->services;
        }
        auto completed = Instance::create(std::move(parts));
        if (completed) server.instance = std::move(*completed);
    }
}

}  // namespace

std::vector<EndpointChange> compare_endpoints(Server const& first, Server const& second,
                                              std::vector<std::string>& not_compared) {
    std::vector<EndpointChange> changes;
    auto const compare = [&](std::string const& setting, auto const& before, auto const& after) {
        if (before && after && before->value != after->value)
            changes.push_back({setting, setting_text(before->value), setting_text(after->value)});
        else if (before.has_value() != after.has_value() || before.doubt() != nullptr ||
                 after.doubt() != nullptr)
            not_compared.push_back(
                fmt::format("the endpoint's {}, which is not known for both configurations", setting));
    };
    auto const& before = first.endpoint();
    auto const& after = second.endpoint();
    if (before.exists && after.exists) compare("exists", before.exists, after.exists);
    if (!changes.empty()) return changes;
    compare("state", before.state, after.state);
    compare("port", before.port, after.port);
    return changes;
}

void fill_unreadable_databases(Server& first, Server& second, std::vector<std::string>& not_compared) {
    fill_from(first, second, not_compared);
    fill_from(second, first, not_compared);
}

}  // namespace ssbroute::diagnosis
