#include "diagnosis/walk/decision_facts.hpp"

#include <string>
#include <variant>

#include "diagnosis/lookup.hpp"

namespace ssbroute::diagnosis {
namespace {

class DecisionFacts {
public:
    DecisionFacts(Estate const& estate, Walk const& walk, Hop const& hop, FactReader& facts)
        : estate_(estate),
          walk_(walk),
          hop_(hop),
          decision_(hop.decision),
          service_(walk.message.to_service_name),
          facts_(facts) {}

    void read() {
        // ENABLED-2 and ENABLED-3.
        if (!walk_.is_incoming(hop_))
            facts_.read(here(*walk_.message.origin_database), &DatabaseFacts::broker);
        if (walk_.is_incoming(hop_) || decision_.looped) facts_.read(here("msdb"), &DatabaseFacts::broker);
        if (decision_.looped) read_routes(*decision_.looped);
        read_routes(decision_.lookup);
        read_services();
        read_identifiers();
        if (std::holds_alternative<Forward>(decision_.outcome) || decision_.last_rule == Rule::forward_1)
            facts_.read(hop_.server, &EndpointFacts::forwarding);
        read_unnamed_table();
    }

private:
    [[nodiscard]] Site here(std::string const& database) const { return {hop_.server, database}; }
    [[nodiscard]] bool is_delivered() const { return std::holds_alternative<Deliver>(decision_.outcome); }

    // Routes without a service name count only if no route with the name matched. AutoCreatedLocal decides
    // only for a service of this server that is not reached without it.
    void read_routes(TableLookup const& lookup) {
        auto const table = here(lookup.table);
        facts_.read(table, Object::routing, service_.text());
        if (lookup.is_unnamed) facts_.read(table, Object::routing, catch_all);
        facts_.read(table, Object::route);
        if (lookup.is_unnamed && !is_delivered() &&
            any_of(estate_.sites_with(service_),
                   [&](Site const& site) { return site.server == hop_.server; }))
            facts_.read(table, Object::route, default_route_key);
    }

    // LOCATE-1 to LOCATE-3.
    void read_services() {
        if (!is_delivered() && !decision_.misses_service && hop_.database.empty()) return;
        bool const is_own = !walk_.is_incoming(hop_) && hop_.database == walk_.message.origin_database;
        if (is_delivered() && (is_own || walk_.addressee(hop_).identifier))
            return read_service(here(hop_.database), true);
        for (auto const& database : values_of(estate_.index().doubted_databases, hop_.server)) {
            auto const& known = estate_.server(hop_.server).facts(database);
            // An unrelated database with unknown contents, such as a restored one, is no reason to doubt
            // where a given service is. CREATE SERVICE with an unknown name is.
            bool const has_unknown_contents =
                known.broker.doubt() != nullptr && known.doubts.has(Object::route);
            read_service(here(database), !has_unknown_contents || database == walk_.message.origin_database ||
                                             estate_.sites_with(service_).empty());
        }
    }

    void read_service(Site const& site, bool is_likely) {
        auto const& known = estate_.server(site.server).facts(site.database);
        // Many databases can have one service, so they are searched only if this one has a doubt.
        if (known.doubts.of(Object::service).empty() && known.broker.doubt() == nullptr) return;
        if (facts_.read(site, Object::service, service_.text())) return;
        if (is_one_of(site, estate_.sites_with(service_)))
            facts_.read(site, &DatabaseFacts::broker);
        else if (is_likely)
            facts_.read(site, Object::service);
    }

    // A reply always carries the sender's current identifier. Only a copy of it in a script can be stale.
    void read_identifiers() {
        auto const doubt = estate_.index().doubted_identifiers.find(service_);
        if (doubt == estate_.index().doubted_identifiers.end()) return;
        auto const& table = decision_.lookup.table;
        if ((decision_.identifier && !walk_.intended) ||
            (!table.empty() &&
             !estate_.database(here(table)).routes.named(service_.text()).by_identifier().empty()))
            facts_.record(&doubt->second);
    }

    // The unnamed database may be one that has a route for the service.
    void read_unnamed_table() {
        if (decision_.lookup.table != unnamed_database || !decision_.lookup.is_unnamed) return;
        auto const doubt = missing_use(estate_.server(hop_.server));
        for (auto const& site : values_of(estate_.index().tables, service_.text()))
            if (site.server == hop_.server && site.database != unnamed_database &&
                !is_system_database(site.database))
                facts_.record(&doubt);
    }

    Estate const& estate_;
    Walk const& walk_;
    Hop const& hop_;
    Decision const& decision_;
    ServiceName const& service_;
    FactReader& facts_;
};

}  // namespace

void read_decision_facts(Estate const& estate, Walk const& walk, Hop const& hop, FactReader& facts) {
    DecisionFacts(estate, walk, hop, facts).read();
}

Doubt missing_use(Server const& server) {
    return {server.place_of(unnamed_database), "", DoubtReason::missing_use};
}

}  // namespace ssbroute::diagnosis
