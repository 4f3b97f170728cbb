#include "diagnosis/estate/destinations.hpp"

#include <algorithm>
#include <cstdint>

#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {
namespace {

bool is_identified(Estate const& estate, Addressee const& addressee) {
    return addressee.identifier && !estate.sites_with(*addressee.identifier).empty();
}

std::vector<Site> const& candidate_sites(Estate const& estate, Addressee const& addressee) {
    return is_identified(estate, addressee) ? estate.sites_with(*addressee.identifier)
                                            : estate.sites_with(addressee.service);
}

// The evidence that a server answers for the addressee, weakest first.
enum class Claim : std::uint8_t { none, standby, forwarder, disabled, active, sender };

// Only standbys are known to have the identifier, so a database whose identifier was not given can be the
// active replica.
bool may_be_principal(Estate const& estate, ServerId server, Addressee const& addressee) {
    auto const is_active = [&](Site const& site) {
        return !estate.server(site.server).is_standby(site.database);
    };
    return !any_of(candidate_sites(estate, addressee), is_active) &&
           any_of(estate.routing(server).databases_with_service(addressee.service),
                  [&](Database const* one) { return !estate.server(server).knows_identifier(one->name); });
}

Claim claim_of(Estate const& estate, ServerId server, Addressee const& addressee) {
    if (addressee.site && addressee.site->server == server) return Claim::sender;
    auto claim = Claim::none;
    for (auto const& site : candidate_sites(estate, addressee)) {
        if (site.server != server) continue;
        if (estate.database(site).broker == Broker::enabled) return Claim::active;
        claim = std::max(claim,
                         estate.server(server).is_standby(site.database) ? Claim::standby : Claim::disabled);
    }
    if (may_be_principal(estate, server, addressee)) return Claim::active;
    bool const forwards = estate.routing(server).message_forwarding() == MessageForwarding::enabled;
    return claim == Claim::none && forwards ? Claim::forwarder : claim;
}

bool has_role(std::vector<HostMatch> const& matches, ListenerRole role) {
    return any_of(matches, [&](HostMatch const& one) { return one.role == role; });
}

// Empty if the matches are not the replicas behind a listener.
std::optional<Link> link_to_primary(Address const& address, std::vector<HostMatch> const& matches) {
    auto const is_primary = [](HostMatch const& one) { return one.role == ListenerRole::primary; };
    auto const primaries = std::count_if(matches.begin(), matches.end(), is_primary);
    if (primaries == 0 && has_role(matches, ListenerRole::none)) return std::nullopt;
    // Exports from before and after a failover can show two primaries.
    if (primaries != 1) {
        bool const is_ambiguous = primaries > 1 || has_role(matches, ListenerRole::unknown);
        return Link{.address = address,
                    .given_replicas = is_ambiguous ? ListenerRole::unknown : ListenerRole::secondary};
    }
    return Link{address, *std::find_if(matches.begin(), matches.end(), is_primary)};
}

}  // namespace

Destinations destinations_of(Estate const& estate, Addressee const& addressee) {
    if (addressee.site) return {{*addressee.site}};
    bool const identified = is_identified(estate, addressee);
    Destinations found{candidate_sites(estate, addressee), addressee.identifier && !identified};
    std::erase_if(found.sites, [&](Site const& site) {
        return estate.server(site.server).is_standby(site.database) ||
               (identified &&
                !has_service(*estate.targets(site.server).database(site.database), addressee.service));
    });
    auto const is_disabled = [&](Site const& site) {
        return estate.database(site).broker == Broker::disabled;
    };
    if (!std::all_of(found.sites.begin(), found.sites.end(), is_disabled))
        std::erase_if(found.sites, is_disabled);
    return found;
}

std::vector<Link> links_to(Estate const& estate, ServerId from, std::vector<Address> const& addresses,
                           Addressee const& addressee) {
    std::vector<Link> links;
    Address const* unresolved = nullptr;
    Address const* without_listener = nullptr;  // its host may be given, but with another port
    for (auto const& address : addresses) {
        auto const matches = estate.index().hosts.resolve(from, address);
        if (matches.empty() && unresolved == nullptr) unresolved = &address;
        if (!any_of(matches, [](HostMatch const& one) { return one.has_port; })) without_listener = &address;
        if (!matches.empty() && addresses.size() == 1)
            if (auto link = link_to_primary(address, matches)) return {std::move(*link)};
        for (auto const& match : matches) links.push_back({address, match});
    }
    if (links.empty()) return {{addresses.front()}};
    if (links.size() == 1 && unresolved == nullptr) return links;
    // The sender's server has the mirror, so the first address may be its own (LOOP-1).
    if (unresolved == &addresses.front() && claim_of(estate, from, addressee) == Claim::standby)
        return {{*unresolved}};

    auto best = Claim::none;
    std::optional<ServerId> on_other_port;
    for (auto const& link : links) {
        best = std::max(best, claim_of(estate, link.to->server, addressee));
        if (link.to->is_alias && !link.to->has_port) on_other_port = link.to->server;
    }
    if (best <= Claim::forwarder) {
        auto const elsewhere = destinations_of(estate, addressee);
        bool const is_unlocated = elsewhere.sites.empty() || elsewhere.is_guess;
        if (addresses.size() > 1 && without_listener != nullptr && best == Claim::standby)
            return {{*without_listener}};
        if (unresolved != nullptr && is_unlocated) return {{*unresolved}};
        if (addresses.size() == 1 && best == Claim::none && is_unlocated) return {{addresses.front()}};
    }
    std::erase_if(links,
                  [&](Link const& link) { return claim_of(estate, link.to->server, addressee) < best; });
    if (any_of(links, [](Link const& link) { return link.to->has_port; })) {
        std::erase_if(links, [](Link const& link) { return !link.to->has_port; });
        links.front().replica_on_other_port = on_other_port;
    }
    if (best == Claim::none) return {links.front()};
    return links;
}

bool only_forwards(Estate const& estate, ServerId server, Addressee const& addressee) {
    if (estate.routing(server).message_forwarding() == MessageForwarding::disabled) return false;
    auto const claim = claim_of(estate, server, addressee);
    if (claim != Claim::standby && claim != Claim::disabled) return claim == Claim::forwarder;
    // An inactive copy does not count if the database is active on another server.
    auto const sites = destinations_of(estate, addressee).sites;
    return any_of(sites, [&](Site const& site) { return estate.database(site).broker == Broker::enabled; });
}

}  // namespace ssbroute::diagnosis
