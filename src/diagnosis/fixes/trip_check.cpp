#include "diagnosis/fixes/trip_check.hpp"

#include <fmt/format.h>
#include <string_view>

#include "diagnosis/estate/copies.hpp"
#include "diagnosis/fixes/route_intent.hpp"
#include "diagnosis/lookup.hpp"
#include "diagnosis/walk/unseen.hpp"
#include "model/built_in_services.hpp"

namespace ssbroute::diagnosis {
namespace {

using MaybeObjection = std::optional<Objection>;

class TripCheck {
public:
    TripCheck(Estate const& given, UnlistedServices const& unlisted, Conversation const& conversation,
              RoundTrip const& trip)
        : given_(given),
          unlisted_(unlisted),
          conversation_(conversation),
          service_(conversation.message.to_service_name),
          sender_{conversation.server, conversation.message.origin_database.value_or("msdb")},
          trip_(trip),
          given_walk_(walk_from(given, conversation.server, {conversation.message})) {}

    [[nodiscard]] MaybeObjection confirm() const {
        for (auto const& hop : trip_.outward().hops) {
            if (auto found = contradict(hop)) return found;
            if (hop.ending != Ending::delivered) continue;
            if (auto found = check_receiver(hop)) return found;
            if (auto found = check_sender(hop)) return found;
            if (auto found = check_pair(hop)) return found;
        }
        return std::nullopt;
    }

    [[nodiscard]] MaybeObjection contradict() const {
        for (auto const& hop : trip_.outward().hops)
            if (auto found = contradict(hop)) return found;
        return std::nullopt;
    }

private:
    [[nodiscard]] bool has_sender() const { return conversation_.message.origin_database.has_value(); }
    [[nodiscard]] std::string name(Site const& site) const { return site_name(given_, site); }
    [[nodiscard]] RouteIntent outward(Site const& receiver) const {
        return route_intent(given_, sender_, service_, receiver);
    }
    [[nodiscard]] RouteIntent back(Site const& receiver) const {
        return has_sender() ? return_intent(given_, receiver, conversation_.from_service, sender_)
                            : RouteIntent();
    }
    [[nodiscard]] bool is_named_by_message(Site const& receiver) const {
        return conversation_.message.to_broker_instance == given_.database(receiver).service_broker_guid;
    }

    // --- what the fixes changed ---

    [[nodiscard]] bool is_given(ServerId server, TableLookup const& lookup) const {
        if (!lookup.route) return true;
        auto const& routes = given_.database({server, lookup.table}).routes;
        auto const& service = lookup.route->remote_service_name;
        auto const named = service ? routes.named(service->text()) : routes.unnamed();
        auto const& identifier = lookup.route->broker_instance;
        return any_of((identifier ? named.with_identifier(*identifier) : named.without_identifier()).all(),
                      [&](Route const& route) {
                          return route.name == lookup.route->name && route.address == lookup.route->address;
                      });
    }

    // Whether the given routes take the message to the server of this hop.
    [[nodiscard]] bool follows_given_routes(Walk const& walk, Hop const& last) const {
        for (auto const* hop = last.previous ? walk.before(last) : &last; hop != nullptr;
             hop = walk.before(*hop))
            if (!is_given(hop->server, hop->decision.looped.value_or(hop->decision.lookup))) return false;
        return true;
    }

    // Whether the route has an identifier, and is a given route or a correction of one.
    [[nodiscard]] bool keeps_given_identifier(ServerId server, TableLookup const& lookup) const {
        auto const& used = lookup.route;
        return used && used->broker_instance &&
               any_of(given_.database({server, lookup.table}).routes.as_given(), [&](Route const* route) {
                   return route->broker_instance == used->broker_instance &&
                          (route->name == used->name || route->address == used->address);
               });
    }

    // Whether a changed route decides where the message goes before one of the user's routes names the
    // receiver. A LOCAL route at the end of the path decides nothing.
    [[nodiscard]] bool is_chosen_by_fix(Hop const& delivery) const {
        auto const& identifier = given_.database({delivery.server, delivery.database}).service_broker_guid;
        bool is_chosen = false;
        // The lookups are visited last to first, so the earliest one that matters wins.
        auto const visit = [&](ServerId server, TableLookup const& lookup) {
            if (!keeps_given_identifier(server, lookup))
                is_chosen |= !is_given(server, lookup);
            else if (lookup.route->broker_instance == identifier)
                is_chosen = false;
        };
        for (auto const* hop = &delivery; hop != nullptr; hop = trip_.outward().before(*hop)) {
            auto const& looped = hop->decision.looped;
            if (hop != &delivery || (!hop->previous && !looped)) visit(hop->server, hop->decision.lookup);
            if (looped) visit(hop->server, *looped);
        }
        return is_chosen;
    }

    // Whether a disabled broker or a stopped endpoint kept the sender from sending this way.
    [[nodiscard]] bool was_fenced_off(Hop const& last) const {
        return given_.database(sender_).broker == Broker::disabled ||
               ((last.previous || last.link) && given_.server(sender_.server).is_endpoint_down());
    }

    [[nodiscard]] bool was_path_closed(Hop const& last) const {
        for (auto const* hop = &last; hop->previous; hop = trip_.outward().before(*hop))
            if (given_.server(hop->server).is_endpoint_down() ||
                given_.routing(hop->server).message_forwarding() == MessageForwarding::disabled ||
                given_.routing(hop->server).msdb().broker == Broker::disabled)
                return true;
        return was_fenced_off(last);
    }

    [[nodiscard]] bool arrived_before(Hop const& delivery) const {
        return any_of(given_walk_.hops, [&](Hop const& hop) {
            return hop.ending == Ending::delivered && hop.server == delivery.server &&
                   hop.database == delivery.database;
        });
    }

    [[nodiscard]] bool reached_before(ServerId server) const {
        return any_of(given_walk_.hops, [&](Hop const& hop) {
            return hop.server == server && possible_receiver(given_, given_walk_, hop) != nullptr;
        });
    }

    // --- evidence against a link ---

    [[nodiscard]] MaybeObjection contradict(Hop const& hop) const {
        if (hop.ending == Ending::leaves || (may_reach_other_instance(hop) && was_path_closed(hop)))
            return check_exit(hop);
        if (auto const* site = possible_receiver(given_, trip_.outward(), hop);
            site != nullptr && !reached_before(hop.server))
            return Objection{Condition::known,
                             fmt::format("The messages would reach {} if it has the service. Its services "
                                         "were not given.",
                                         name(*site))};
        Site const receiver{hop.server, hop.database};
        if (hop.ending != Ending::delivered || receiver == sender_) return std::nullopt;
        if (auto const* twin = twin_of(given_, receiver); twin != nullptr && !arrived_before(hop))
            return shared_identifier(receiver, *twin);
        auto const answer = back(receiver);
        if (answer.lead == Lead::elsewhere) return leads_elsewhere(answer, "Return route", sender_);
        // A restored copy has the routes of its original, so only the other side can vouch for it.
        // A catch-all route vouches only for a link that the sender's routes show too.
        bool const is_expected = answer.lead == Lead::there &&
                                 (answer.route->remote_service_name || outward(receiver).lead == Lead::there);
        if (was_fenced_off(hop) && !is_expected && receiver.server != sender_.server)
            return Objection{
                Condition::corroborated,
                fmt::format("No route in {} leads back to {}, which may be a copy that was cut off "
                            "on purpose.",
                            name(receiver), name(sender_))};
        return std::nullopt;
    }

    [[nodiscard]] Objection shared_identifier(Site const& site, Site const& twin) const {
        return {Condition::unambiguous,
                fmt::format("The broker identifier of {} also belongs to {}.", name(site), name(twin))};
    }

    [[nodiscard]] Objection leads_elsewhere(RouteIntent const& intent, std::string_view what,
                                            Site const& expected) const {
        auto const& route = *intent.route;
        auto target = route.address.text();
        if (route.broker_instance)
            for (auto const& owner : given_.sites_with(*route.broker_instance))
                if (route.broker_instance != given_.database(expected).service_broker_guid)
                    target = name(owner);
        return {Condition::corroborated,
                fmt::format("{} {} in {} leads to {}, which may not be meant for {}.", what, route.name,
                            name(intent.table), target, name(expected))};
    }

    // A server that was not given cannot confirm anything, so the user's own route must name it.
    [[nodiscard]] MaybeObjection check_exit(Hop const& hop) const {
        auto const& address = hop.link->address;
        if (any_of(given_walk_.hops, [&](Hop const& one) {
                return one.ending == Ending::leaves && one.link->address == address;
            }))
            return std::nullopt;
        auto const unconfirmed = [&](std::string_view why) {
            return Objection{
                Condition::corroborated,
                fmt::format("The messages would go to {}, which was not given. {}", address.text(), why)};
        };
        if (was_path_closed(hop))
            return unconfirmed(
                "Add that server to show that it expects them; the path may have been closed on purpose.");
        if (auto const* twin = twin_of(given_, sender_)) return shared_identifier(sender_, *twin);
        if (auto const known = destinations_of(given_, trip_.outward().addressee(hop));
            !known.sites.empty() && !known.is_guess)
            return unconfirmed(fmt::format("The service is in {}.", name(known.sites.front())));
        for (auto const& site : given_.sites_with(service_))
            if (!conversation_.message.to_broker_instance && site != sender_ &&
                back(site).lead == Lead::there)
                return unconfirmed(
                    fmt::format("The service is in {}, which has a return route.", name(site)));
        for (auto const* one = &hop; one != nullptr; one = trip_.outward().before(*one))
            if (!is_given(one->server, one->decision.lookup) && !corrects_given_route(*one))
                return unconfirmed(fmt::format("No route in {} shows that they belong there.",
                                               name({one->server, one->decision.lookup.table})));
        return std::nullopt;
    }

    // Whether the table already had a route for these messages to the host that the hop uses.
    [[nodiscard]] bool corrects_given_route(Hop const& hop) const {
        auto const& routes = given_.database({hop.server, hop.decision.lookup.table}).routes;
        auto const& fixed = *hop.decision.lookup.route;
        auto const is_model = [&](Route const& route) {
            return (!route.broker_instance || route.broker_instance == fixed.broker_instance) &&
                   (route.name == fixed.name || route.address == fixed.address);
        };
        auto names = given_.service_names().look_alikes(service_.text());
        names.emplace_back(service_.text());
        return any_of(routes.unnamed().all(), is_model) ||
               any_of(names, [&](std::string_view one) { return any_of(routes.named(one).all(), is_model); });
    }

    // --- the destination of each leg is unambiguous ---

    // The other databases that have the service or may have it, whatever their state.
    [[nodiscard]] std::vector<Site> rivals_of(Site const& site, ServiceName const& service) const {
        auto rivals = given_.sites_with(service);
        for (auto const& unlisted : {std::string(any_name), service.text()})
            for (auto const& other : values_of(unlisted_, unlisted)) rivals.push_back(other);
        std::erase_if(rivals, [&](Site const& other) { return is_same_database(given_, site, other); });
        return rivals;
    }

    // A broker identifier singles out a database only among those whose identifiers are known.
    [[nodiscard]] MaybeObjection check_identifier(Site const& site, ServiceName const& service) const {
        if (auto const* twin = twin_of(given_, site)) return shared_identifier(site, *twin);
        if (!given_.server(site.server).knows_identifier(site.database) || is_built_in(service))
            return std::nullopt;
        for (auto const& other : given_.sites_with(service))
            if (!given_.server(other.server).knows_identifier(other.database))
                return Objection{
                    Condition::unambiguous,
                    fmt::format("The broker identifier of {} was not given, so it may be a copy of {}.",
                                name(other), name(site))};
        return std::nullopt;
    }

    // Whether the given routes of both ends lead to each other and involve no rival. The fixes then choose
    // no destination.
    [[nodiscard]] bool is_established(Hop const& delivery, std::vector<Site> const& rivals) const {
        Site const receiver{delivery.server, delivery.database};
        if (!follows_given_routes(trip_.outward(), delivery)) return false;
        if (receiver == sender_ && !delivery.decision.looped) return true;  // LOCATE-2
        return given_.database(receiver).broker == Broker::enabled && back(receiver).lead == Lead::there &&
               !any_of(rivals, [&](Site const& rival) {
                   return rival.server == receiver.server || !has_service(given_.database(rival), service_) ||
                          (rival != sender_ && back(rival).lead == Lead::there);
               });
    }

    [[nodiscard]] MaybeObjection check_receiver(Hop const& delivery) const {
        Site const receiver{delivery.server, delivery.database};
        // A route's identifier is not sent, so the server picks any database that has the service (LOCATE-3).
        if (auto const* other = possible_other_receiver(given_, trip_.outward(), delivery);
            other != nullptr && !arrived_before(delivery))
            return Objection{
                Condition::unambiguous,
                fmt::format("Service '{}' is in {}, and may also be in database {} on the same server.",
                            service_.text(), name(receiver), other->name)};
        auto const intent = outward(receiver);
        if (is_named_by_message(receiver) ||
            (intent.lead == Lead::there && intent.names_database && !is_chosen_by_fix(delivery)))
            return arrived_before(delivery) ? std::nullopt : check_identifier(receiver, service_);
        if (delivery.gap && intent.lead != Lead::there)
            return Objection{Condition::known, delivery.gap->sentence};
        auto const rivals = rivals_of(receiver, service_);
        if (arrived_before(delivery)) {
            if (back(receiver).lead == Lead::there) return std::nullopt;
            for (auto const& rival : rivals)
                if (rival != sender_ && back(rival).lead == Lead::there)
                    return Objection{
                        Condition::corroborated,
                        fmt::format(
                            "The return route is in {}, so the messages may be meant for that database.",
                            name(rival))};
            return std::nullopt;
        }
        if (rivals.empty() || is_established(delivery, rivals)) return std::nullopt;
        auto const& rival = rivals.front();
        return Objection{
            Condition::unambiguous,
            fmt::format("Service '{}' is in {}, and {} in {}.", service_.text(), name(receiver),
                        has_service(given_.database(rival), service_) ? "also" : "may also be", name(rival))};
    }

    [[nodiscard]] MaybeObjection check_sender(Hop const& delivery) const {
        for (auto const& walk : trip_.walks) {
            if (!walk.answers || &trip_.outward().hops[*walk.answers] != &delivery) continue;
            bool const is_rerouted = any_of(walk.hops, [&](Hop const& hop) {
                return hop.ending == Ending::delivered && !follows_given_routes(walk, hop);
            });
            if (is_rerouted || was_fenced_off(delivery))
                return check_identifier(sender_, walk.message.to_service_name);
        }
        return std::nullopt;
    }

    // --- something besides the service name connects the two ends ---

    // Another database on the sender's server that uses the same link. A return route without an identifier
    // may exist only for its sake.
    [[nodiscard]] Site const* sending_neighbor(Site const& receiver) const {
        if (!conversation_.from_service || is_built_in(*conversation_.from_service)) return nullptr;
        for (auto const& other : given_.sites_with(*conversation_.from_service))
            if (other.server == sender_.server && other != sender_ && other != receiver &&
                route_intent(given_, other, service_, receiver).lead == Lead::there)
                return &other;
        return nullptr;
    }

    // Another database with the sending service whose network route leads to the receiver. One of the two may
    // be a restored copy, which has the routes of its original.
    [[nodiscard]] Site const* rival_sender(Site const& receiver) const {
        if (!conversation_.from_service || is_built_in(*conversation_.from_service)) return nullptr;
        for (auto const& other : given_.sites_with(*conversation_.from_service)) {
            if (other == receiver || is_same_database(given_, sender_, other)) continue;
            auto const intent = route_intent(given_, other, service_, receiver);
            if (intent.lead == Lead::there && !intent.route->address.is_local()) return &other;
        }
        return nullptr;
    }

    // A database on the receiver's server that has the sending service. It needs no route, so the sender may
    // be a copy of it, unless the sender has a route of its own to the receiver.
    [[nodiscard]] Site const* local_rival_sender(Site const& receiver) const {
        if (!conversation_.from_service || is_built_in(*conversation_.from_service)) return nullptr;
        auto const& own = given_.database(sender_).routes;
        for (auto const& other : given_.sites_with(*conversation_.from_service)) {
            if (other.server != receiver.server || is_same_database(given_, sender_, other)) continue;
            auto const theirs = given_.database(other).routes.as_given();
            bool const has_own_route = any_of(own.as_given(), [&](Route const* route) {
                return route->remote_service_name.value_or(service_) == service_ &&
                       !route->address.is_local() && !any_of(theirs, [&](Route const* one) {
                           return one->name == route->name && one->address == route->address;
                       });
            });
            if (!has_own_route) return &other;
        }
        return nullptr;
    }

    // A database on the sender's server whose route has the receiver's identifier, while the sender's route
    // has one that no given database has. The two may be tenants with a target each.
    [[nodiscard]] Site const* tenant_of(Site const& receiver, RouteIntent const& intent) const {
        if (intent.lead != Lead::there || intent.names_database || !intent.route->broker_instance)
            return nullptr;
        auto const& identifier = *given_.database(receiver).service_broker_guid;
        for (auto const& table : values_of(given_.index().tables, service_.text()))
            if (table.server == sender_.server && table != sender_ && table != receiver &&
                table.database != "msdb" &&
                !given_.database(table).routes.named(service_.text()).with_identifier(identifier).empty())
                return &table;
        return nullptr;
    }

    // The sender's own routes do not show that it belongs to the receiver if another database has a claim
    // too.
    [[nodiscard]] MaybeObjection check_rival_senders(Site const& receiver, RouteIntent const& intent,
                                                     RouteIntent const& answer) const {
        if (answer.lead == Lead::there && answer.names_database) return std::nullopt;
        if (auto const* tenant = is_named_by_message(receiver) ? nullptr : tenant_of(receiver, intent))
            return Objection{
                Condition::corroborated,
                fmt::format("A route in {} has the broker identifier of {}, so route {} in {} may be meant "
                            "for another database.",
                            name(*tenant), name(receiver), intent.route->name, name(intent.table))};
        if (answer.lead == Lead::there || receiver.server == sender_.server) return std::nullopt;
        if (auto const* rival = rival_sender(receiver))
            return Objection{
                Condition::corroborated,
                fmt::format("Service '{}' also sends to {} from {}, and no return route shows that {} is not "
                            "a copy.",
                            conversation_.from_service->text(), name(receiver), name(*rival), name(sender_))};
        if (auto const* rival = local_rival_sender(receiver))
            return Objection{
                Condition::corroborated,
                fmt::format("Service '{}' is also in {}, and no route shows that {} is not a copy of it.",
                            conversation_.from_service->text(), name(*rival), name(sender_))};
        return std::nullopt;
    }

    [[nodiscard]] MaybeObjection check_pair(Hop const& delivery) const {
        Site const receiver{delivery.server, delivery.database};
        auto const intent = outward(receiver);
        bool const is_named = is_named_by_message(receiver);
        if (intent.lead == Lead::elsewhere && given_.is_live(*intent.route) && !is_named)
            return leads_elsewhere(intent, "Route", receiver);
        if (receiver == sender_) return std::nullopt;
        auto const answer = back(receiver);
        if (auto found = check_rival_senders(receiver, intent, answer)) return found;
        // The sender's routes prove nothing if it may be a restored copy. The identifier in its message never
        // does, because a copy of either end keeps it.
        if (given_.database(sender_).broker == Broker::enabled && intent.lead == Lead::there)
            return std::nullopt;
        if (answer.lead != Lead::there && receiver.server != sender_.server)
            return Objection{
                Condition::corroborated,
                fmt::format("Only the {} connects {} with {}; neither has a route to the other.",
                            is_named ? "broker identifier, which a restored copy keeps," : "service name",
                            name(sender_), name(receiver))};
        if (auto const* neighbor = answer.names_database ? nullptr : sending_neighbor(receiver))
            return Objection{
                Condition::corroborated,
                fmt::format("Database {} on the same server also sends from '{}' to {}, and no route tells "
                            "the two apart.",
                            neighbor->database, conversation_.from_service->text(), name(receiver))};
        return std::nullopt;
    }

    Estate const& given_;
    UnlistedServices const& unlisted_;
    Conversation const& conversation_;
    ServiceName const& service_;
    Site sender_;
    RoundTrip const& trip_;
    Walk given_walk_;
};

}  // namespace

std::optional<Objection> confirm_trip(Estate const& given, UnlistedServices const& unlisted,
                                      Conversation const& conversation, RoundTrip const& trip) {
    return TripCheck(given, unlisted, conversation, trip).confirm();
}

std::optional<Objection> contradict_trip(Estate const& given, UnlistedServices const& unlisted,
                                         Conversation const& conversation, RoundTrip const& trip) {
    return TripCheck(given, unlisted, conversation, trip).contradict();
}

}  // namespace ssbroute::diagnosis
