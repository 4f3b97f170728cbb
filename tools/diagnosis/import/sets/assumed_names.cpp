#include "diagnosis/import/sets/assumed_names.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <set>

#include "diagnosis/import/catalog/servers.hpp"
#include "diagnosis/import/tsql/sqlcmd.hpp"
#include "diagnosis/lookup.hpp"
#include "model/ascii.hpp"
#include "text/utf_8.hpp"

namespace ssbroute::formats {
namespace {

class NameRecorder {
public:
    NameRecorder(Servers const& servers, ImportOptions const& options, Import& import)
        : binding_(servers.binding()), options_(options), import_(import) {
        for (auto const& server : servers.all())
            if (server.is_endpoint_created()) endpoint_creators_.insert(server.name());
        for (auto& one : import.instances) facts_.emplace(one.name, &one.background.facts);
        for (auto const& source : import.sources)
            for (auto const& server : source.servers) {
                places_.emplace(server, Place{source.file});
                if (!source.is_script) exported_.insert(server);
            }
    }

    void record_merges() {
        for (auto const& [name, places] : binding_.uses()) {
            auto const bound = binding_.resolve(name);
            if (bound.kind != BoundName::Kind::merged || !facts_.contains(bound.server)) continue;
            auto& files = facts_.at(bound.server)->merged_names[bound.name];
            for (auto const& place : places) diagnosis::add_once(files, place.file);
        }
    }

    void record_namesakes(std::string const& server) {
        if (!exported_.contains(server)) {
            if (record_listener(server)) return;
            record_client_port(server);
        }
        auto const others = link_all(server, binding_.namesakes(server));
        // Between two scripts, the warning is about the short name.
        auto const is_exported = [&](std::string const& one) { return exported_.contains(one); };
        if (!others.empty() &&
            (!ServerIdentity::parse(server).has_domain() || diagnosis::any_of(others, is_exported)))
            warn(server, others,
                 fmt::format("{}; to bind them, use the same name{}; to keep them apart, qualify both names",
                             rival_domains(server), or_alias("HOST", "NAME")));
    }

    // Replaces the assumptions of a saved import, whose facts may have grown.
    void list_assumptions(ImportedInstance& one) const {
        auto& assumptions = one.background.assumptions;
        std::erase_if(assumptions, [](Doubt const& any) {
            return any.reason == DoubtReason::names_merged || any.reason == DoubtReason::names_kept_apart;
        });
        auto const name = shown_name(one.name);
        for (auto const& merged : one.background.facts.merged_names)
            assumptions.push_back(doubt_about(DoubtReason::names_merged, {merged.first, name}));
        for (auto const& other : one.background.facts.namesakes)
            assumptions.push_back(doubt_about(DoubtReason::names_kept_apart, {other, name}));
    }

private:
    [[nodiscard]] std::string shown_name(std::string const& server) const {
        auto const& reported = facts_.at(server)->server_name;
        return server == local_server && reported ? reported->value : server;
    }

    void link(std::string const& from, std::string const& to) {
        auto& facts = *facts_.at(from);
        diagnosis::add_once(facts.namesakes, shown_name(to));
        std::sort(facts.namesakes.begin(), facts.namesakes.end());
        if (!exported_.contains(from) &&
            (exported_.contains(to) || (!facts.endpoint.port && facts_.at(to)->endpoint.port)))
            facts.is_provisional = true;
    }

    // Returns those of the others that were imported.
    std::vector<std::string> link_all(std::string const& server, std::vector<std::string> others) {
        std::erase_if(others, [&](std::string const& other) { return !facts_.contains(other); });
        for (auto const& other : others) {
            link(server, other);
            link(other, server);
        }
        return others;
    }

    // A listener that was not bound to its primary may mean any replica. Returns whether the server is one.
    bool record_listener(std::string const& server) {
        auto replicas = binding_.namesakes(server);
        auto const behind = binding_.replicas_behind(server);
        if (behind.empty()) return false;
        for (auto const& one : behind) diagnosis::add_once(replicas, one.server);
        warn(server, link_all(server, replicas),
             fmt::format("{}, because the input does not identify one primary replica for this listener; "
                         "list the primary's export first, and use its name instead",
                         rival_domains(server)));
        return true;
    }

    // Exports lack the port for clients, so HOST,PORT may mean any exported instance on that host.
    void record_client_port(std::string const& server) {
        auto const& port = facts_.at(server)->endpoint.port;
        std::vector<std::string> others;
        for (auto const& other : binding_.portless_neighbors(server)) {
            if (!exported_.contains(other)) continue;
            auto const& other_port = facts_.at(other)->endpoint.port;
            bool const has_own_endpoint =
                endpoint_creators_.contains(server) && port && other_port && port->value != other_port->value;
            if (!has_own_endpoint) others.push_back(other);
        }
        if (others.empty()) return;
        auto advice = "; to bind them, use the same name" +
                      or_alias(server, others.size() == 1 ? shown_name(others.front()) : "NAME");
        if (options_.accepts_aliases)
            advice +=
                "; to keep them apart, name the export HOST,PORT with " + options_.option_names.instance;
        warn(server, link_all(server, others), advice);
    }

    [[nodiscard]] std::string rival_domains(std::string const& server) const {
        auto const& domains = binding_.seen().domains.names_of(ServerIdentity::parse(server).host);
        return domains.size() > 1 ? shortened(fmt::format(" (the input has {})", fmt::join(domains, " and ")))
                                  : "";
    }

    [[nodiscard]] std::string or_alias(std::string const& host, std::string const& server) const {
        return options_.accepts_aliases
                   ? fmt::format(" or {} {}={}", options_.option_names.alias, host, server)
                   : "";
    }

    void warn(std::string const& server, std::vector<std::string> others, std::string const& details) {
        for (auto& other : others) other = shown_name(other);
        auto const uses = binding_.uses().find(server);
        import_.reported.push_back(omission(
            uses != binding_.uses().end() ? uses->second.front() : places_[server], Severity::warning,
            fmt::format("'{}' could be {}, but is treated as another server{}", shortened(server),
                        shortened(fmt::format("{}", fmt::join(others, " or "))), details)));
    }

    ServerBinding const& binding_;
    ImportOptions const& options_;
    Import& import_;
    std::map<std::string, ServerFacts*> facts_;
    std::map<std::string, Place> places_;  // the first file of each server
    std::set<std::string> exported_;       // the servers that more than scripts describe
    std::set<std::string> endpoint_creators_;
};

}  // namespace

void record_assumed_names(Servers const& servers, std::vector<std::string> const& complete,
                          ImportOptions const& options, Import& import) {
    NameRecorder recorder(servers, options, import);
    recorder.record_merges();
    std::set<std::string, LessWithoutCase> const settled(complete.begin(), complete.end());
    for (auto const& one : import.instances)
        if (!settled.contains(one.name)) recorder.record_namesakes(one.name);
    for (auto& one : import.instances) recorder.list_assumptions(one);
}

std::vector<BoundName> other_names(ImportedInstance const& saved) {
    auto const& facts = saved.background.facts;
    std::vector<BoundName> names;
    if (facts.server_name) names.push_back({facts.server_name->value, saved.name, BoundName::Kind::stated});
    for (auto const& merged : facts.merged_names)
        names.push_back({merged.first, saved.name, BoundName::Kind::merged});
    return names;
}

}  // namespace ssbroute::formats
