#include "diagnosis/api/imported_estate.hpp"

#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/server_identity.hpp"
#include "model/ascii.hpp"

namespace ssbroute::api {
namespace {

// A single export is imported as `(local)`, but users call it by the name that it reports.
void add_names(ServerNames& names, diagnosis::Server const& server) {
    names.add(ServerIdentity::parse(server.name), server.name);
    if (server.name == formats::local_server && !server.connection_name().empty())
        names.add(ServerIdentity::parse(server.connection_name()), server.name);
}

std::vector<diagnosis::Server> with_instances(std::vector<diagnosis::Server> servers,
                                              formats::ImportedPreview::Instances const& instances) {
    for (auto& server : servers)
        if (auto const found = instances.find(server.name); found != instances.end()) {
            server.instance = found->second.instance;
            server.background = found->second.background;
        }
    return servers;
}

// Only waiting messages have a status that can predate a script.
std::optional<diagnosis::Estate> earlier_estate(diagnosis::Estate const& estate,
                                                std::vector<diagnosis::Server> servers,
                                                std::vector<diagnosis::Alias> const& aliases) {
    auto waiting = estate.index().conversations;
    std::erase_if(waiting, [](diagnosis::Conversation const& one) { return !one.is_waiting(); });
    auto const lacks_origin = [&](diagnosis::Conversation const& one) {
        return servers[one.server].instance.database(one.message.origin_database.value_or("msdb")) == nullptr;
    };
    if (waiting.empty() || diagnosis::any_of(waiting, lacks_origin)) return std::nullopt;
    auto const earlier = diagnosis::Estate::create(std::move(servers), std::move(waiting), aliases,
                                                   estate.now(), estate.profile());
    return earlier ? std::optional(*earlier) : std::nullopt;
}

}  // namespace

formats::ImportOptions with_aliases(formats::ImportOptions options,
                                    std::vector<diagnosis::Alias> const& aliases) {
    options.accepts_aliases = true;
    for (auto const& alias : aliases) {
        auto const address = diagnosis::host_and_port(alias.host);
        if (has_client_port(alias.host))
            options.aliases.push_back({alias.host, alias.server});
        else
            options.aliases.push_back({address.host, alias.server, address.port.has_value()});
    }
    return options;
}

std::string imported_origin(diagnosis::Estate const& estate, std::string const& origin) {
    auto const slash = origin.find('/');
    if (slash == std::string::npos) return origin;
    ServerNames names;
    for (diagnosis::ServerId id = 0; id < estate.size(); ++id) add_names(names, estate.server(id));
    auto const found = names.find(ServerIdentity::parse(origin.substr(0, slash)));
    return found.size() == 1 && found.front() == formats::local_server ? found.front() + origin.substr(slash)
                                                                       : origin;
}

Expected<diagnosis::Estate> estate_of(formats::Import import, std::vector<diagnosis::Alias> const& aliases,
                                      UtcTime now, std::set<std::string> const& live_servers,
                                      Profile const& profile) {
    std::vector<diagnosis::Server> servers;
    std::unordered_map<std::string, diagnosis::ServerId> ids;
    for (auto& one : import.instances) {
        ids.emplace(ascii::lower(one.name), servers.size());
        bool const is_live = live_servers.contains(one.name);
        servers.push_back({std::move(one.name), std::move(one.instance), std::move(one.background), is_live});
        servers.back().has_only_scripts = true;
        servers.back().discarded = std::move(one.discarded);
    }
    for (auto const& source : import.sources)
        for (auto const& server : source.servers) {
            auto const id = ids.find(ascii::lower(server));
            if (id == ids.end()) continue;
            if (source.is_dispensable && import.sources.size() > 1)
                servers[id->second].dispensable_scripts.insert(source.file);
            if (!source.is_script) servers[id->second].has_only_scripts = false;
        }
    std::vector<diagnosis::Conversation> conversations;
    conversations.reserve(import.messages.size());
    for (auto& one : import.messages)
        conversations.push_back({ids.at(ascii::lower(one.instance)), std::move(one.message),
                                 std::move(one.from_service_name), std::move(one.dialog),
                                 std::move(one.transmission_status), std::move(one.place)});
    auto resolved = aliases;
    ServerNames names;
    for (auto const& server : servers) add_names(names, server);
    for (auto& alias : resolved) {
        if (auto const found = names.find(ServerIdentity::parse(alias.server)); found.size() == 1)
            alias.server = found.front();
        alias.binds_files = diagnosis::any_of(import.used_names, [&](std::string const& name) {
            auto const host = ServerIdentity::parse(name).host;
            return ascii::equal_without_case(alias.host, host) ||
                   ascii::equal_without_case(alias.host, first_label(host));
        });
    }
    // If a script connects to an alias's HOST,PORT, no route can use that port. An alias for an unknown
    // server stays, so that it is rejected.
    ServerNames used;
    for (auto const& name : import.used_names)
        if (has_client_port(name)) used.add(ServerIdentity::parse(name), name);
    std::erase_if(resolved, [&](diagnosis::Alias const& alias) {
        return !used.find(ServerIdentity::parse(alias.host)).empty() &&
               ids.contains(ascii::lower(alias.server));
    });
    auto const& preview = import.preview;
    auto const current = preview.scripts.empty() ? std::vector<diagnosis::Server>() : servers;
    auto const before = with_instances(current, preview.baseline);
    auto estate = diagnosis::Estate::create(std::move(servers), std::move(conversations), resolved,
                                            import.scenario_time.value_or(now), profile);
    if (!estate || before.empty()) return estate;
    auto const baseline = earlier_estate(*estate, before, resolved);
    if (!baseline) return estate;
    auto const variant = [&](std::vector<diagnosis::Server> const& base,
                             formats::ImportedPreview::Instances const& instances) {
        return instances.empty() ? std::nullopt
                                 : earlier_estate(*estate, with_instances(base, instances), resolved);
    };
    std::vector<diagnosis::Preview::FixStates> fixes;
    for (auto const& fix : preview.fixes) {
        auto const found = variant(before, fix.before);
        auto const left = variant(current, fix.after);
        if (found && (left || fix.after.empty())) fixes.push_back({*found, left});
    }
    return estate->previewing(
        {*baseline, variant(before, preview.before_folder_scripts), std::move(fixes), preview.scripts});
}

std::vector<formats::Reported> excusing_standbys(diagnosis::Estate const& estate,
                                                 std::vector<formats::Reported> reported) {
    std::vector<Place> rows;
    for (diagnosis::ServerId id = 0; id < estate.size(); ++id) {
        auto const& server = estate.server(id);
        if (server.standby_copies.empty()) continue;
        for (auto const& name : server.standby_copies)
            if (server.facts(name).is_restoring) rows.push_back(server.facts(name).place);
        bool const needs_endpoint = diagnosis::any_of(server.instance.databases(), [&](Database const& one) {
            return !server.standby_copies.contains(one.name) &&
                   diagnosis::any_of(one.routes.as_given(),
                                     [](Route const* route) { return !route->address.is_local(); });
        });
        if (!needs_endpoint && server.endpoint().state) rows.push_back(server.endpoint().state->place);
    }
    for (auto& one : reported)
        if (one.severity == Severity::warning && diagnosis::is_one_of(one.place, rows))
            one.severity = Severity::note;
    return reported;
}

}  // namespace ssbroute::api
