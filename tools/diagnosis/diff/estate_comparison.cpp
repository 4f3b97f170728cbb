#include "diagnosis/diff/estate_comparison.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <utility>

#include "diagnosis/diff/stand_ins.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

std::vector<ServerPair> paired_by_name(std::vector<Server>& first, std::vector<Server>& second) {
    std::vector<ServerPair> pairs;
    std::map<std::string, std::size_t> positions;
    auto const pair_of = [&](Server const& server) -> ServerPair& {
        auto const [position, is_new] = positions.emplace(ascii::lower(server.name), pairs.size());
        return is_new ? pairs.emplace_back() : pairs[position->second];
    };
    for (auto& server : first) pair_of(server).first = &server;
    for (auto& server : second) pair_of(server).second = &server;
    // One side may have merged the name under which the other side has the server.
    for (auto& pair : pairs) {
        if (pair.first != nullptr && pair.second != nullptr) continue;
        auto const side = pair.first != nullptr ? &ServerPair::first : &ServerPair::second;
        if (pair.*side == nullptr) continue;
        for (auto const& merged : (pair.*side)->background.facts.merged_names) {
            auto const other = positions.find(ascii::lower(merged.first));
            if (other == positions.end() || pairs[other->second].*side != nullptr) continue;
            pairs[other->second].*side = std::exchange(pair.*side, nullptr);
            break;
        }
    }
    return pairs;
}

// An assumption made for both sides cancels out. A statement that was not evaluated never does.
void add_caveats(ComparedSide side, Server const& server, Server const& other, EstateComparison& result) {
    std::set<std::pair<std::string_view, std::string>> shared;
    for (auto const& one : other.background.assumptions)
        shared.emplace(assumption_id(one), ascii::lower(one.database));
    for (auto const& one : server.background.assumptions)
        if (one.is_about_statement() || !shared.contains({assumption_id(one), ascii::lower(one.database)}))
            result.assumptions.push_back({side, server.name, one});
}

// Every server's msdb has its own identifier, and the services that ship with it only talk to each other.
void omit_msdb_identity(Instance const& first, Instance const& second, Comparison& comparison) {
    auto const& before = first.msdb().service_broker_guid;
    auto const& after = second.msdb().service_broker_guid;
    if (before == after) return;
    std::erase_if(comparison.differences, [&](Difference const& one) {
        auto const& identifier = one.witness.to_broker_instance;
        return ships_with_msdb(one.witness.to_service_name) && identifier &&
               (identifier == before || identifier == after);
    });
}

Expected<EstateComparison::OfServer> compare_servers(Server& first, Server& second, UtcTime now,
                                                     ComparisonOptions const& options) {
    EstateComparison::OfServer result{first.name, {}};
    fill_unreadable_databases(first, second, result.not_compared);
    auto comparison = compare(first.active_instance(), second.active_instance(), now, options);
    if (!comparison) return tl::unexpected(comparison.error());
    result.comparison = std::move(*comparison);
    omit_msdb_identity(first.instance, second.instance, result.comparison);
    result.endpoint_changes = compare_endpoints(first, second, result.not_compared);
    result.has_endpoint =
        is_known_to_be(first.endpoint().exists, true) && is_known_to_be(second.endpoint().exists, true);
    return result;
}

}  // namespace

bool EstateComparison::is_same() const {
    return servers_only_in_first.empty() && servers_only_in_second.empty() &&
           std::all_of(servers.begin(), servers.end(), [](OfServer const& one) { return one.is_same(); });
}

Expected<EstateComparison> compare_estates(std::vector<Server> first, std::vector<Server> second, UtcTime now,
                                           ComparisonOptions const& options) {
    if (first.size() == 1 && second.size() == 1) {
        first.front().name.clear();
        second.front().name.clear();
    }
    auto const pairs = paired_by_name(first, second);
    EstateComparison result;
    result.stand_ins = align_stand_ins(pairs);
    for (auto const& [before, after] : pairs) {
        if (before != nullptr && after != nullptr) {
            add_caveats(ComparedSide::first, *before, *after, result);
            add_caveats(ComparedSide::second, *after, *before, result);
            auto compared = compare_servers(*before, *after, now, options);
            if (!compared) return tl::unexpected(compared.error());
            result.servers.push_back(std::move(*compared));
        } else if (before != nullptr) {
            result.servers_only_in_first.push_back(before->name);
        } else if (after != nullptr) {
            result.servers_only_in_second.push_back(after->name);
        }
    }
    return result;
}

}  // namespace ssbroute::diagnosis
