// A path can change only at a decision that a fix affects. It is therefore enough to send messages from those
// decisions onward, instead of from every database to every service.
#include "diagnosis/fixes/harm.hpp"

#include <algorithm>
#include <cstdint>
#include <fmt/format.h>
#include <map>
#include <set>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "diagnosis/walk/assumptions.hpp"
#include "diagnosis/walk/round_trip.hpp"

namespace ssbroute::diagnosis {
namespace {

// A message that waits for dynamic routing is expected to arrive too.
bool arrives(Walk const& walk) {
    return !walk.is_blocked() && any_of(walk.hops, [](Hop const& hop) {
        return hop.ending == Ending::delivered || hop.ending == Ending::unknown_server ||
               hop.decision.last_rule == Rule::match_4;
    });
}

bool may_arrive_on_some_path(Walk const& walk) {
    return any_of(walk.hops,
                  [](Hop const& hop) { return !hop.is_blocked() && hop.ending != Ending::passed_on; });
}

// Whether the second walk has a path whose end cannot be determined, and the first does not have that path.
bool gains_unknown_end(Walk const& was, Walk const& is) {
    return any_of(is.hops, [&](Hop const& hop) {
        return (hop.ending == Ending::undecided || hop.ending == Ending::unknown_server) &&
               !any_of(was.hops, [&](Hop const& old) {
                   return old.ending == hop.ending && old.server == hop.server &&
                          old.decision.outcome == hop.decision.outcome;
               });
    });
}

// A database whose services are unknown may be receiving the messages, so they must still reach its server.
bool loses_possible_receiver(Estate const& before, Walk const& was, Walk const& is) {
    return any_of(was.hops, [&](Hop const& old) {
        return old.ending == Ending::undecided && possible_receiver(before, was, old) != nullptr &&
               !any_of(is.hops, [&](Hop const& hop) { return hop.server == old.server; });
    });
}

// A message without an identifier may gain a destination only if a route names that database for the service:
// such routes declare their databases interchangeable (MATCH-3). This says which routes count.
enum class RouteScope : std::uint8_t {
    given_on_path,  // given routes in the tables that the message passes
    any_on_path,    // the routes of the fixes too
    given,
    any,
};

class HarmSearch {
public:
    HarmSearch(Estate const& given, Estate const& before, Estate const& after)
        : given_(given), before_(before), after_(after) {}

    void add(PlannedFix const& planned) {
        auto const& change = planned.fix.change;
        Site const table{planned.server, std::string(sql::database_of(change))};
        if (auto const* route = resulting_route(change)) affected_[*route->remote_service_name].insert(table);
        if (auto const* alter = std::get_if<sql::AlterRoute>(&change))
            affected_[*alter->before.remote_service_name].insert(table);
    }

    [[nodiscard]] std::optional<Harm> run() const {
        for (auto const& one : before_.index().conversations) {
            if (!affected_.contains(one.message.to_service_name) && one.from_service &&
                !affected_.contains(*one.from_service))
                continue;
            if (auto harm = new_destination_of(one)) return harm;
            if (auto harm = harm_to(one, RouteScope::given_on_path)) return harm;
        }
        for (auto const& [service, tables] : affected_)
            if (auto harm = harm_to(service, tables)) return harm;
        return std::nullopt;
    }

private:
    // A dialog that arrives on every path today needs no other destination, whatever the routes suggest.
    [[nodiscard]] std::optional<Harm> new_destination_of(Conversation const& known) const {
        if (known.message.to_broker_instance || !affected_.contains(known.message.to_service_name))
            return std::nullopt;
        auto const today = round_trip(given_, known);
        if (today.is_blocked() || !arrives(today.outward())) return std::nullopt;
        Arrivals const old_ends(today.outward());
        Arrivals const new_ends(walk_from(after_, known.server, {known.message}));
        for (auto const& site : new_ends.sites)
            if (!old_ends.sites.contains(site))
                return Harm{
                    fmt::format("{} They could then reach {}.", describe(known), site_name(given_, site))};
        return std::nullopt;
    }

    [[nodiscard]] std::vector<Message> probes(Site const& table, ServiceName const& service) const {
        auto const& sites = before_.sites_with(service);
        auto const& routes_after = after_.database(table).routes;
        // If only a misspelled route had this name, no such service is known to exist.
        if (sites.empty() && routes_after.named(service.text()).empty()) return {};
        std::set<BrokerIdentifier> identifiers;
        for (auto const& site : sites) identifiers.insert(*before_.database(site).service_broker_guid);
        for (auto const& route : before_.database(table).routes.named(service.text()).all())
            if (route.broker_instance) identifiers.insert(*route.broker_instance);

        std::vector<std::optional<std::string>> origins = {table.database};
        if (table.database == "msdb") origins.emplace_back();
        std::vector<Message> messages;
        for (auto const& origin : origins) {
            messages.push_back({origin, SentBy::initiator, service});
            for (auto const& identifier : identifiers)
                for (auto const side : {SentBy::initiator, SentBy::target})
                    messages.push_back({origin, side, service, identifier});
        }
        return messages;
    }

    [[nodiscard]] std::optional<Harm> harm_to(ServiceName const& service,
                                              std::set<Site> const& tables) const {
        bool gains_destination = false;
        for (auto const& table : tables)
            for (auto const& message : probes(table, service)) {
                auto const was = walk_from(before_, table.server, {message});
                auto const is = walk_from(after_, table.server, {message});
                Conversation const probe{table.server, message};
                if (diverts(was, is, scope_for(table, service))) return Harm{describe(probe)};
                if (arrives(was) && is.is_blocked()) return Harm{describe(probe), probe};
                if (!was.is_blocked() && Arrivals(is).sites != Arrivals(was).sites) gains_destination = true;
            }
        return gains_destination ? harm_to_senders(service) : std::nullopt;
    }

    // Routes with identifiers are usually return routes, and then another one takes no dialogs away from
    // them. That cannot be assumed if the service is a known target, or if the database has it too.
    [[nodiscard]] RouteScope scope_for(Site const& table, ServiceName const& service) const {
        auto const& index = before_.index();
        bool const may_carry_dialogs =
            has_service(before_.database(table), service) ||
            any_of(values_of(index.conversations_to, service.text()),
                   [&](std::size_t one) { return !index.conversations[one].message.to_broker_instance; });
        if (!may_carry_dialogs) return RouteScope::any;
        // A probe that starts in msdb has not passed the table of its sender.
        return table.database == "msdb" ? RouteScope::given : RouteScope::given_on_path;
    }

    // A running database whose services were not exported, so that its conversations cannot be checked.
    [[nodiscard]] std::optional<Site> possible_sender() const {
        for (auto const& [server, sites] : before_.index().unlisted_databases)
            for (auto const& site : sites)
                if (before_.database(site).broker == Broker::enabled &&
                    !before_.server(server).facts(site.database).is_unreadable)
                    return site;
        return std::nullopt;
    }

    // The databases that share the target service are taken to be its targets, unless a message comes from
    // one.
    [[nodiscard]] std::set<ServiceName> possible_sending_services(ServiceName const& target) const {
        std::set<ServiceName> senders;
        for (auto const& one : before_.index().conversations)
            if (one.from_service) senders.insert(*one.from_service);
        for (auto const& [name, sites] : before_.index().services)
            if (sites.size() == 1 || (name != target.text() && !is_built_in(ServiceName(name))))
                senders.emplace(name);
        return senders;
    }

    // A new destination needs a return route to every sender that the old ones can answer.
    [[nodiscard]] std::optional<Harm> harm_to_senders(ServiceName const& service) const {
        if (auto const unknown = possible_sender())
            return Harm{
                fmt::format("Dialogs to '{}' could then reach another database. They may come from {}, whose "
                            "services are unknown.",
                            service.text(), site_name(before_, *unknown))};
        for (auto const& sender : possible_sending_services(service))
            for (auto const& site : before_.sites_with(sender))
                if (auto harm = harm_to({site.server, {site.database, SentBy::initiator, service}, sender},
                                        RouteScope::any_on_path))
                    return harm;
        return std::nullopt;
    }

    [[nodiscard]] std::optional<Harm> harm_to(Conversation const& conversation, RouteScope scope) const {
        auto const was = round_trip(before_, conversation);
        if (was.is_blocked() || !arrives(was.outward())) return std::nullopt;
        auto const is = round_trip(after_, conversation);
        if (diverts(was.outward(), is.outward(), scope)) return Harm{describe(conversation)};
        if (is.is_blocked()) return Harm{describe(conversation), conversation};
        Arrivals const old_ends(was.outward());
        for (auto const& site : Arrivals(is.outward()).sites) {
            if (old_ends.sites.contains(site)) continue;
            // The later messages cannot be followed to a database whose identifier was not given.
            auto const later = walk_of_later_messages(after_, conversation, site);
            if (later ? later->is_blocked() : !conversation.message.to_broker_instance)
                return Harm{describe(conversation)};
        }
        return std::nullopt;
    }

    [[nodiscard]] bool diverts(Walk const& was, Walk const& is, RouteScope scope) const {
        Arrivals const old_ends(was);
        Arrivals const new_ends(is);
        if (!std::includes(new_ends.sites.begin(), new_ends.sites.end(), old_ends.sites.begin(),
                           old_ends.sites.end()) ||
            !std::includes(new_ends.exits.begin(), new_ends.exits.end(), old_ends.exits.begin(),
                           old_ends.exits.end()))
            return true;
        if (arrives(was) && gains_unknown_end(was, is)) return true;
        if (loses_possible_receiver(before_, was, is)) return true;
        if (!may_arrive_on_some_path(was)) return false;
        auto const& path = scope == RouteScope::any_on_path ? is : was;
        return any_of(new_ends.sites, [&](Site const& site) {
            return !old_ends.sites.contains(site) && !is_named_by_route(path, site, scope);
        });
    }

    [[nodiscard]] bool is_named_by_route(Walk const& walk, Site const& site, RouteScope scope) const {
        auto const& estate = scope == RouteScope::any || scope == RouteScope::any_on_path ? after_ : before_;
        auto const& service = walk.message.to_service_name;
        auto const& identifier = *estate.database(site).service_broker_guid;
        auto const names_it = [&](Site const& table) {
            return !estate.database(table).routes.named(service.text()).with_identifier(identifier).empty();
        };
        if (scope == RouteScope::given_on_path || scope == RouteScope::any_on_path)
            return any_of(walk.hops, [&](Hop const& hop) {
                auto const& looped = hop.decision.looped;
                auto const& table = hop.decision.lookup.table;
                return (looped && names_it({hop.server, looped->table})) ||
                       (!table.empty() && names_it({hop.server, table}));
            });
        return any_of(values_of(estate.index().tables, service.text()), names_it) ||
               any_of(values_of(affected_, service), names_it);
    }

    [[nodiscard]] std::string describe(Conversation const& conversation) const {
        auto const& message = conversation.message;
        return fmt::format(
            "This could divert or block messages for '{}' from {} on {}, which may arrive now.",
            message.to_service_name.text(), message.origin_database.value_or("other servers"),
            before_.server(conversation.server).name);
    }

    Estate const& given_;
    Estate const& before_;
    Estate const& after_;
    // By service: the tables whose decisions can change.
    std::map<ServiceName, std::set<Site>> affected_;
};

}  // namespace

Arrivals::Arrivals(Walk const& walk) {
    for (auto const& hop : walk.hops) {
        if (hop.ending == Ending::delivered) sites.insert({hop.server, hop.database});
        if (hop.ending == Ending::unknown_server) exits.insert(hop.link->address);
    }
}

std::optional<Harm> find_harm(Estate const& given, Estate const& before, Estate const& after,
                              std::vector<PlannedFix> const& fixes) {
    HarmSearch search(given, before, after);
    for (auto const& one : fixes) search.add(one);
    return search.run();
}

}  // namespace ssbroute::diagnosis
