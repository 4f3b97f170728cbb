#include "diagnosis/walk/doubts.hpp"

#include <fmt/format.h>
#include <initializer_list>
#include <utility>

#include "diagnosis/estate/sending_service.hpp"
#include "diagnosis/lookup.hpp"
#include "model/ascii.hpp"

namespace ssbroute::diagnosis {
namespace {

Doubt const* first_doubt(std::initializer_list<Doubt const*> doubts) {
    for (auto const* doubt : doubts)
        if (doubt != nullptr) return doubt;
    return nullptr;
}

Doubt const* doubt_named(ByName<Doubt> const& doubts, std::string_view name) {
    auto const found = doubts.find(name);
    return found == doubts.end() ? nullptr : &found->second;
}

bool lacks_broker_option(DatabaseFacts const& facts) {
    return facts.broker.doubt() != nullptr && facts.broker.doubt()->statement == missing_broker_option;
}

// A project's missing option can only disable the broker, so it is no reason to doubt another fault.
Doubt const* doubt_on_broker(DatabaseFacts const& facts) {
    return lacks_broker_option(facts) ? nullptr : facts.broker.doubt();
}

constexpr std::string_view default_route = "autocreatedlocal";

// Finds the first doubted fact that one routing decision, or its connection, depends on.
class HopDoubts {
public:
    HopDoubts(Estate const& estate, Walk const& walk, Hop const& hop)
        : estate_(estate),
          walk_(walk),
          hop_(hop),
          server_(estate.server(hop.server)),
          service_(walk.message.to_service_name) {}

    [[nodiscard]] std::optional<Doubt> first() const {
        auto const& looped = hop_.decision.looped;
        auto const* doubt =
            first_doubt({of_brokers(), looped ? of_routes(*looped) : nullptr, of_routes(hop_.decision.lookup),
                         of_services(), of_identifiers(), of_endpoints()});
        return doubt != nullptr ? *doubt : of_unnamed_sender();
    }

private:
    // ENABLED-2 and ENABLED-3.
    [[nodiscard]] Doubt const* of_brokers() const {
        bool const is_incoming = walk_.is_incoming(hop_);
        return first_doubt(
            {is_incoming ? nullptr : doubt_on_broker(server_.facts(*walk_.message.origin_database)),
             is_incoming || hop_.decision.looped ? doubt_on_broker(server_.facts("msdb")) : nullptr});
    }

    // Routes without a service name count only if no route with the name matched.
    [[nodiscard]] Doubt const* of_routes(TableLookup const& lookup) const {
        auto const& facts = server_.facts(lookup.table);
        return first_doubt({doubt_named(facts.doubted_routing, service_.text()),
                            lookup.is_unnamed ? doubt_named(facts.doubted_routing, catch_all) : nullptr,
                            doubt_named(facts.doubted_routes, any_name), of_default_route(lookup)});
    }

    // AutoCreatedLocal decides only for a service of this server that is not reached without it.
    [[nodiscard]] Doubt const* of_default_route(TableLookup const& lookup) const {
        auto const* doubt = doubt_named(server_.facts(lookup.table).doubted_routes, default_route);
        if (doubt == nullptr || !lookup.is_unnamed || std::holds_alternative<Deliver>(hop_.decision.outcome))
            return nullptr;
        auto const is_local = [&](Site const& site) { return site.server == hop_.server; };
        return any_of(estate_.sites_with(service_), is_local) ? doubt : nullptr;
    }

    // LOCATE-1 to LOCATE-3.
    [[nodiscard]] Doubt const* of_services() const {
        auto const& decision = hop_.decision;
        bool const is_delivered = std::holds_alternative<Deliver>(decision.outcome);
        if (!is_delivered && !decision.misses_service && hop_.database.empty()) return nullptr;
        auto const identifier = walk_.addressee(hop_).identifier;
        bool const is_own = !walk_.is_incoming(hop_) && hop_.database == walk_.message.origin_database;
        if (is_delivered && (identifier || is_own)) return of_service_in(hop_.database, true);
        for (auto const& database : values_of(estate_.index().doubted_databases, hop_.server)) {
            auto const& facts = server_.facts(database);
            // An unrelated database with unknown contents, such as a restored one, is no reason to doubt
            // where a given service is. CREATE SERVICE with an unknown name is.
            bool const has_unknown_contents =
                facts.broker.doubt() != nullptr && facts.doubted_routes.contains(any_name);
            bool const is_likely = !has_unknown_contents || database == walk_.message.origin_database ||
                                   estate_.sites_with(service_).empty();
            if (auto const* doubt = of_service_in(database, is_likely)) return doubt;
        }
        return nullptr;
    }

    [[nodiscard]] Doubt const* of_service_in(std::string const& database, bool is_likely) const {
        auto const& facts = server_.facts(database);
        if (facts.doubted_services.empty() && facts.broker.doubt() == nullptr) return nullptr;
        if (auto const* doubt = doubt_named(facts.doubted_services, service_.text())) return doubt;
        if (is_one_of(Site{hop_.server, database}, estate_.sites_with(service_)))
            return doubt_on_broker(facts);
        return is_likely ? doubt_named(facts.doubted_services, any_name) : nullptr;
    }

    // A reply always carries the sender's current identifier. Only a copy of it in a script can be stale.
    [[nodiscard]] Doubt const* of_identifiers() const {
        auto const& table = hop_.decision.lookup.table;
        bool const is_compared =
            (hop_.decision.identifier && !walk_.intended) ||
            (!table.empty() &&
             !estate_.database({hop_.server, table}).routes.named(service_.text()).by_identifier().empty());
        auto const& doubts = estate_.index().doubted_identifiers;
        return is_compared && doubts.contains(service_) ? &doubts.at(service_) : nullptr;
    }

    [[nodiscard]] Doubt const* of_endpoints() const {
        auto const& decision = hop_.decision;
        auto const& here = server_.endpoint();
        bool const forwards =
            std::holds_alternative<Forward>(decision.outcome) || decision.last_rule == Rule::forward_1;
        if (forwards && here.forwarding.doubt() != nullptr) return here.forwarding.doubt();
        if (!hop_.link && !decision.looped) return nullptr;
        auto const& there =
            hop_.link && hop_.link->to ? estate_.server(hop_.link->to->server).endpoint() : here;
        return first_doubt({here.exists.doubt(), here.state.doubt(), there.exists.doubt(),
                            there.state.doubt(), there.port.doubt()});
    }

    // The unnamed database may be one that has a route for the service.
    [[nodiscard]] std::optional<Doubt> of_unnamed_sender() const {
        auto const& lookup = hop_.decision.lookup;
        if (lookup.table != unnamed_database || !lookup.is_unnamed) return std::nullopt;
        for (auto const& site : values_of(estate_.index().tables, service_.text()))
            if (site.server == hop_.server && site.database != unnamed_database &&
                !is_system_database(site.database))
                return Doubt{server_.place_of(unnamed_database), std::string(missing_use)};
        return std::nullopt;
    }

    Estate const& estate_;
    Walk const& walk_;
    Hop const& hop_;
    Server const& server_;
    ServiceName const& service_;
};

void set_doubt(Estate const& estate, Hop& hop, std::optional<Doubt> const& doubt, bool is_inherited) {
    if (!doubt || hop.doubt) return;
    hop.doubt = doubt;
    hop.inherits_doubt = is_inherited;
    if (!hop.is_blocked() && hop.ending != Ending::undecided) return;
    hop.doubted_ending = std::exchange(hop.ending, Ending::undecided);
    hop.gap = gap_of(estate, *doubt);
}

// If the sending service is in another database and one of the two is unnamed, they may be the same.
std::optional<Doubt> doubt_on_origin(Estate const& estate, Conversation const& conversation) {
    for (auto const& site : other_sites_of_sender(estate, conversation)) {
        bool const is_unnamed =
            site.database == unnamed_database || conversation.message.origin_database == unnamed_database;
        if (is_unnamed)
            return Doubt{estate.server(site.server).place_of(unnamed_database), std::string(missing_use)};
    }
    return std::nullopt;
}

// A question may be about the time after a skipped teardown, unless that leaves no service to send it.
bool may_follow_teardown(Estate const& estate, Conversation const& conversation) {
    auto const& origin = conversation.message.origin_database;
    if (conversation.dialog.source != MessageSource::question) return false;
    if (!origin) return true;
    auto const& removed = estate.server(conversation.server).facts(*origin).torn_down_services;
    auto const remains = [&](ServiceName const* service) { return !removed.contains(service->text()); };
    if (conversation.from_service) return remains(&*conversation.from_service);
    return removed.empty() || any_of(user_services(estate.database({conversation.server, *origin})), remains);
}

std::optional<Doubt> doubt_on_teardown(Server const& server, Hop const& hop, ServiceName const& service) {
    auto const& table = server.facts(hop.decision.lookup.table);
    auto const& target = server.facts(hop.database);
    for (auto const& [removed, name] :
         {std::pair(&target.torn_down_services, std::string_view(service.text())),
          std::pair(&table.torn_down_routing, std::string_view(service.text())),
          std::pair(&table.torn_down_routing, catch_all), std::pair(&target.torn_down_routing, catch_all)})
        if (auto const found = removed->find(name); found != removed->end())
            return Doubt{found->second, std::string(skipped_teardown)};
    return std::nullopt;
}

std::optional<Doubt> doubt_on_reading(Server const& server, std::string const& database) {
    auto const& facts = server.facts(database);
    if (facts.is_unreadable)
        return Doubt{facts.place, fmt::format("database {} could not be read", database)};
    auto const& sees_all = server.background.facts.login_sees_everything;
    if (is_known_to_be(sees_all, false))
        return Doubt{sees_all->place, "the login cannot see all routes and services"};
    return std::nullopt;
}

bool is_dispensable(Estate const& estate, Place const& place) {
    for (ServerId id = 0; id < estate.size(); ++id)
        if (estate.server(id).dispensable_scripts.contains(place.file)) return true;
    return false;
}

}  // namespace

void apply_doubts(Estate const& estate, Walk& walk) {
    for (auto& hop : walk.hops) {
        if (auto const* before = walk.before(hop)) set_doubt(estate, hop, before->doubt, true);
        set_doubt(estate, hop, HopDoubts(estate, walk, hop).first(), false);
    }
}

void apply_doubts(Estate const& estate, Conversation const& conversation, RoundTrip& trip) {
    auto const origin = doubt_on_origin(estate, conversation);
    bool const may_be_later = may_follow_teardown(estate, conversation);
    for (auto& walk : trip.walks)
        for (auto& hop : walk.hops) {
            if (may_be_later)
                set_doubt(estate, hop,
                          doubt_on_teardown(estate.server(hop.server), hop, walk.message.to_service_name),
                          false);
            set_doubt(estate, hop, walk.is_return() ? trip.outward().hops[*walk.answered_hop].doubt : origin,
                      walk.is_return() || hop.previous);
            if (hop.is_blocked()) set_doubt(estate, hop, conversation.dialog.doubt, false);
        }
}

RoundTrip disregarding_doubts(RoundTrip trip) {
    for (auto& walk : trip.walks)
        for (auto& hop : walk.hops) hop.ending = hop.doubted_ending.value_or(hop.ending);
    return trip;
}

std::optional<Doubt> doubt_on_path(RoundTrip const& trip) {
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops)
            if (hop.doubt) return hop.doubt;
    return std::nullopt;
}

// The facts are those that check_dialog reads.
std::vector<Doubt> doubts_on_dialog(Estate const& estate, Conversation const& conversation,
                                    RoundTrip const& trip) {
    std::vector<Doubt> found;
    auto const add = [&](std::initializer_list<Doubt const*> doubts) {
        if (auto const* doubt = first_doubt(doubts)) add_once(found, *doubt);
    };
    auto const add_availability = [&](DatabaseFacts const& facts) {
        add({facts.is_offline.doubt(), facts.is_read_only.doubt(), facts.is_single_user.doubt()});
        if (lacks_broker_option(facts)) add({facts.broker.doubt()});
    };
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops) {
            auto const& server = estate.server(hop.server);
            add_availability(server.facts(hop.decision.lookup.table));
            if (hop.ending != Ending::delivered) continue;
            add_availability(server.facts(hop.database));
            auto const& service = server.facts(hop.database, walk.message.to_service_name);
            bool const needs_contract = !walk.is_return() && walk.message.sent_by == SentBy::initiator;
            add({service.is_queue_enabled.doubt(), needs_contract ? service.contracts.doubt() : nullptr,
                 server.facts(hop.database).has_valid_owner.doubt()});
        }

    auto const& origin = conversation.message.origin_database;
    if (!origin) return found;
    auto const& sender = estate.server(conversation.server).facts(*origin);
    if (conversation.from_service)
        add({doubt_named(sender.doubted_services, conversation.from_service->text()),
             sender_assumption(estate, conversation) ? doubt_named(sender.doubted_services, any_name)
                                                     : nullptr});
    bool const is_bound = sender.bound_services && is_one_of(conversation.message.to_service_name.text(),
                                                             sender.bound_services->value);
    for (auto const& hop : trip.outward().hops) {
        if (hop.ending != Ending::delivered) continue;
        bool const is_remote = hop.server != conversation.server;
        if (conversation.dialog.is_encrypted.value_or(false) || (is_remote && is_bound))
            add({sender.has_master_key.doubt(), sender.can_open_master_key.doubt(),
                 estate.server(hop.server).facts(hop.database).has_master_key.doubt(),
                 estate.server(hop.server).facts(hop.database).can_open_master_key.doubt()});
        if (is_remote) add({sender.bound_services.doubt()});
        bool const needs_trust = !is_remote && hop.database != *origin && !is_bound &&
                                 conversation.dialog.source != MessageSource::event_notification;
        if (needs_trust) add({sender.is_trustworthy.doubt()});
    }
    return found;
}

std::optional<Doubt> doubt_on(Estate const& estate, Conversation const& conversation, RoundTrip const& trip) {
    if (auto doubt = doubt_on_path(trip)) return doubt;
    if (auto doubts = doubts_on_dialog(estate, conversation, trip); !doubts.empty())
        return std::move(doubts.front());
    for (auto const& walk : trip.walks)
        for (auto const& hop : walk.hops)
            for (auto const* database : {&hop.decision.lookup.table, &hop.database})
                if (auto doubt = doubt_on_reading(estate.server(hop.server), *database)) return doubt;
    return std::nullopt;
}

std::optional<Doubt> doubt_on(Estate const& estate, Diagnostic const& finding) {
    auto const& server = estate.server(estate.index().servers.at(finding.server));
    auto const& facts = server.facts(finding.database);
    if (finding.database == unnamed_database) return Doubt{facts.place, std::string(missing_use)};
    for (auto const& route : finding.routes)
        if (auto const* doubt = first_doubt({doubt_named(facts.doubted_routes, ascii::lower(route)),
                                             doubt_named(facts.doubted_routes, any_name)}))
            return *doubt;
    return doubt_on_reading(server, finding.database);
}

std::optional<Doubt> doubt_on_subject(Estate const& estate, Diagnostic const& finding) {
    auto const& server = estate.server(estate.index().servers.at(finding.server));
    auto const& facts = server.facts(finding.database);
    Doubt const* doubt = nullptr;
    if (finding.kind == Kind::disabled_broker || finding.kind == Kind::disabled_msdb)
        doubt = doubt_on_broker(facts);
    if (finding.kind == Kind::forwarding_disabled) doubt = server.endpoint().forwarding.doubt();
    if (finding.kind == Kind::auto_created_local_missing)
        doubt = first_doubt({doubt_named(facts.doubted_routing, catch_all),
                             doubt_named(facts.doubted_routes, default_route)});
    for (auto const& route : finding.routes)
        doubt = first_doubt({doubt, doubt_named(facts.doubted_routes, ascii::lower(route))});
    bool const lacks_service = finding.kind == Kind::local_route_for_absent_service ||
                               finding.kind == Kind::local_route_to_database_without_service;
    if (doubt != nullptr || !lacks_service) return doubt != nullptr ? std::optional(*doubt) : std::nullopt;
    for (auto const& database : server.background.facts.databases)
        for (auto const& [service, cause] : database.second.doubted_services)
            if (any_of(server.instance.database(finding.database)->routes.named(service).all(),
                       [&](Route const& route) { return is_one_of(route.name, finding.routes); }))
                return cause;
    return std::nullopt;
}

std::string describe(Doubt const& doubt) {
    if (doubt.statement == missing_use)
        return fmt::format(
            "a missing USE: {} does not name its database",
            doubt.place == Place() ? "a script" : "the statement at " + file_and_line(doubt.place));
    if (doubt.statement == missing_broker_option)
        return fmt::format("the missing ServiceBrokerOption of {}", doubt.place.file);
    if (doubt.place == Place()) return fmt::format("an assumption ({})", doubt.statement);
    return fmt::format("{} ({})", file_and_line(doubt.place), doubt.statement);
}

Gap gap_of(Estate const& estate, Doubt const& doubt) {
    if (doubt.statement == missing_default_route)
        return {fmt::format("The result depends on route AutoCreatedLocal, which {} does not list.",
                            doubt.place.file),
                "The route was dropped, or the query filtered it out. Export the server with the collection "
                "query (ssbroute import --queries), or add the script that drops the route."};
    if (doubt.statement == skipped_teardown)
        return {fmt::format("The result depends on {}.", describe(doubt)),
                "To apply the teardown, put it in a separate file. To ignore it, comment it out."};
    if (doubt.statement == missing_use)
        return {fmt::format("The result depends on {}.", describe(doubt)),
                "Add USE to the script, or name the database with --database."};
    if (doubt.statement == missing_broker_option)
        return {fmt::format("Publishing {} may disable the broker, because {}.", doubt.place.file,
                            doubt.statement),
                "Add <ServiceBrokerOption>EnableBroker</ServiceBrokerOption> to the project, or list an "
                "export of sys.databases after it."};
    if (doubt.statement == timer_without_send || doubt.statement == notification_created_again)
        return {fmt::format("The message would meet a fault, but it may never be sent: {}.", describe(doubt)),
                doubt.statement == timer_without_send
                    ? "If other code sends on this dialog, check it with --from, --from-service and --to."
                    : "Add DROP EVENT NOTIFICATION before that statement, or give it another name."};
    return {
        fmt::format("The result depends on a statement that could not be evaluated: {}.", describe(doubt)),
        is_dispensable(estate, doubt.place)
            ? "Check what it does. If the deployment does not run its script, leave it out with --exclude."
            : "Check what it does, or check an export of the server after the script has run."};
}

std::string cleanup_advice(Estate const& estate, Place const& place) {
    return is_dispensable(estate, place) ? "If that is cleanup code, leave its file out with --exclude."
                                         : "If that is cleanup code, comment it out.";
}

Assumed assumed_about(Server const& server, std::string const& database, Doubt const& doubt) {
    return {id(Unknown::statement), server.name, database, assumption_about(doubt)};
}

}  // namespace ssbroute::diagnosis
