#include "diagnosis/diff/comparison.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <iterator>
#include <set>
#include <utility>

#include "diagnosis/diff/changes.hpp"
#include "diagnosis/model/built_in_services.hpp"
#include "model/scenario.hpp"

namespace ssbroute::diagnosis {
namespace {

struct Name {
    ServiceName name;
    StandsFor stands_for = StandsFor::itself;
};

struct Identifier {
    std::optional<BrokerIdentifier> identifier;
    StandsFor stands_for = StandsFor::itself;
};

using Differences = std::vector<Difference>;

// The outcomes in an order that does not hang on how addresses are spelled.
std::vector<std::string> permitted_of(Answer const& answer) {
    std::vector<std::string> result;
    result.reserve(answer.permitted.size());
    for (auto const& outcome : answer.permitted) result.push_back(canonical(outcome));
    std::sort(result.begin(), result.end());
    return result;
}

bool same_contested(Answer const& a, Answer const& b) {
    if (a.contested.size() != b.contested.size()) return false;
    return std::all_of(a.contested.begin(), a.contested.end(), [&](ContestedOutcome const& one) {
        return std::any_of(b.contested.begin(), b.contested.end(), [&](ContestedOutcome const& other) {
            return same(one.outcome, other.outcome) && one.readings == other.readings;
        });
    });
}

bool same_answer(Answer const& a, Answer const& b, Compared compared) {
    if (permitted_of(a) != permitted_of(b)) return false;
    return compared == Compared::permitted || same_contested(a, b);
}

// Without the built-in services, unless only some of them are there: then somebody has named them.
std::vector<ServiceName> named_services(Database const& database) {
    auto services = database.services;
    auto const count = std::count_if(services.begin(), services.end(), is_built_in);
    if (static_cast<std::size_t>(count) == built_in_services.size()) std::erase_if(services, is_built_in);
    return services;
}

class Comparer {
public:
    Comparer(Instance const& first, Instance const& second, UtcTime now, ComparisonOptions options)
        : instances_{&first, &second}, changes_(first, second), now_(now), options_(std::move(options)) {
        for (auto const* instance : instances_) {
            for (auto const& database : instance->databases())
                for (auto const& service : named_services(database)) services_.insert(service.text());
            for (auto const& service : instance->pending_route_requests()) services_.insert(service.text());
            own_addresses_.insert(instance->addresses().begin(), instance->addresses().end());
        }
        for (auto const& group : changes_.identifier_groups()) guids_.insert(group.begin(), group.end());
        for (auto const& service : services_)
            if (changes_.affect_all_to(ServiceName(service))) changed_services_.insert(service);
    }

    Expected<Comparison> run() {
        Comparison result;
        std::size_t done = 0;
        for (auto const& database : instances_[0]->databases()) {
            if (options_.progress) options_.progress(done++, instances_[0]->databases().size());
            if (instances_[1]->database(database.name) == nullptr)
                result.databases_only_in_first.push_back(database.name);
            else
                compare_from(database.name);
        }
        for (auto const& database : instances_[1]->databases())
            if (instances_[0]->database(database.name) == nullptr)
                result.databases_only_in_second.push_back(database.name);
        compare_from(std::nullopt);
        if (refusal_) return tl::unexpected(*refusal_);
        result.differences = std::move(differences_);
        return result;
    }

private:
    void compare_from(std::optional<std::string> const& origin) {
        auto const tables = tables_for(origin);
        for (auto const& name : is_wholly_affected(origin) ? names_in(tables) : affected_names(*origin)) {
            auto found = compare_service(origin, name, tables);
            std::move(found.begin(), found.end(), std::back_inserter(differences_));
        }
    }

    [[nodiscard]] bool is_wholly_affected(std::optional<std::string> const& origin) const {
        // Under another reading, an identifier leads to its database even if that lacks the service.
        bool const identifiers_matter = options_.compared == Compared::permitted_and_contested;
        return !origin || changes_.affect_all_from(*origin) ||
               (identifiers_matter && changes_.affect_identifiers());
    }

    [[nodiscard]] std::vector<Name> affected_names(std::string const& origin) const {
        std::set<ServiceName> routed;
        for (auto const* instance : instances_)
            for (auto const* route : instance->database(origin)->routes.as_given())
                if (route->remote_service_name) routed.insert(*route->remote_service_name);
        auto names = changed_services_;
        for (auto const& service : routed)
            if (changes_.affect_routes(origin, service.text()) ||
                (is_built_in(service) && changes_.affect_all_to(service)))
                names.insert(service.text());
        std::vector<Name> result;
        result.reserve(names.size());
        for (auto const& name : names) result.push_back({ServiceName(name)});
        return result;
    }

    [[nodiscard]] Differences compare_service(std::optional<std::string> const& origin, Name const& name,
                                              std::vector<RoutingTable> const& tables) {
        auto identifiers = identifiers_for(name, tables);
        auto const any_other = compare_one(origin, name, {unused_guid(identifiers), StandsFor::any_other});
        for (auto const& group : changes_.identifier_groups()) {
            auto const sample = std::find_if(group.begin(), group.end(),
                                             [&](auto const& guid) { return !identifiers.contains(guid); });
            if (sample != group.end() && needs_listing(compare_one(origin, name, {*sample}), any_other))
                identifiers.insert(group.begin(), group.end());
        }
        auto found = compare_one(origin, name, {std::nullopt});
        for (auto const& identifier : identifiers)
            for (auto& one : compare_one(origin, name, {identifier})) found.push_back(std::move(one));
        found.insert(found.end(), any_other.begin(), any_other.end());
        return found;
    }

    [[nodiscard]] bool needs_listing(Differences const& found, Differences const& any_other) const {
        if (options_.listed == Listed::every_identifier || any_other.empty()) return !found.empty();
        return std::any_of(found.begin(), found.end(),
                           [&](Difference const& one) { return !is_same_change(one, any_other.front()); });
    }

    // The tables that may come to decide: of either configuration the sender's, and msdb's.
    [[nodiscard]] std::vector<RoutingTable> tables_for(std::optional<std::string> const& origin) const {
        std::vector<RoutingTable> tables;
        for (auto const* instance : instances_) {
            if (origin) tables.push_back(instance->database(*origin)->routes);
            // LOOP-1 leads from the one to the other.
            if (!origin || !own_addresses_.empty()) tables.push_back(instance->msdb().routes);
        }
        return tables;
    }

    // The names that the tables or the databases know, and names that nobody knows. Any other name is to the
    // tables as one that nobody knows.
    [[nodiscard]] std::vector<Name> names_in(std::vector<RoutingTable> const& tables) const {
        auto names = services_;
        bool reads_addresses = false;
        for (auto const& table : tables) {
            for (auto const* route : table.as_given()) {
                if (route->remote_service_name) names.insert(route->remote_service_name->text());
                reads_addresses |= route->address.is_transport();
            }
        }
        std::vector<Name> result;
        result.reserve(names.size() + 1);
        for (auto const& name : names) result.push_back({ServiceName(name)});
        auto const add = [&](std::string const& wanted, StandsFor stands_for) {
            result.push_back({ServiceName(unused(wanted, names)), stands_for});
        };
        add("UnknownService", StandsFor::any_other);
        if (!reads_addresses) return result;
        add(elsewhere().text() + "/UnknownService", StandsFor::any_other_with_address);
        for (auto const& address : own_addresses_)
            if (address.is_well_formed() && address.is_network())
                add(address.canonical() + "/UnknownService", StandsFor::any_other_with_own_address);
        return result;
    }

    static std::string unused(std::string const& wanted, std::set<std::string> const& taken) {
        auto name = wanted;
        for (int number = 2; taken.contains(name); ++number) name = wanted + std::to_string(number);
        return name;
    }

    // An address that is none of the instance's.
    [[nodiscard]] Address elsewhere() const {
        Address address("TCP://unknown.example:4022");
        for (int number = 2; own_addresses_.contains(address); ++number)
            address = Address(fmt::format("TCP://unknown{}.example:4022", number));
        return address;
    }

    // The identifiers of the service's databases and routes. A route without a service name matches its
    // identifier only under another reading.
    [[nodiscard]] std::set<BrokerIdentifier> identifiers_for(Name const& name,
                                                             std::vector<RoutingTable> const& tables) const {
        std::set<BrokerIdentifier> identifiers;
        auto const insert = [&](BrokerIdentifier const& identifier) {
            auto const as_the_database_spells_it = guids_.find(identifier);
            identifiers.insert(as_the_database_spells_it == guids_.end() ? identifier
                                                                         : *as_the_database_spells_it);
        };
        for (auto const* instance : instances_)
            for (auto const* database : instance->databases_with_service(name.name))
                if (database->service_broker_guid) insert(*database->service_broker_guid);
        auto const add = [&](RoutesOfOneName const& routes) {
            for (auto const& set : routes.by_identifier()) insert(*set[0].broker_instance);
        };
        for (auto const& table : tables) {
            add(table.named(name.name.text()));
            if (options_.compared == Compared::permitted_and_contested) add(table.unnamed());
        }
        return identifiers;
    }

    [[nodiscard]] BrokerIdentifier unused_guid(std::set<BrokerIdentifier> const& taken) const {
        for (std::uint64_t number = 0;; ++number) {
            BrokerIdentifier guid(fmt::format("00000000-0000-0000-0000-{:012x}", number));
            if (!taken.contains(guid) && !guids_.contains(guid)) return guid;
        }
    }

    // One difference for each side of a conversation, or one for both, or none.
    [[nodiscard]] Differences compare_one(std::optional<std::string> const& origin, Name const& name,
                                          Identifier const& identifier) {
        auto const sent_by = [&](SentBy side) {
            Message const message{.origin_database = origin,
                                  .sent_by = side,
                                  .to_service_name = name.name,
                                  .to_broker_instance = identifier.identifier};
            // Both have the sending database, and there is a time.
            auto const first = *Scenario::create(*instances_[0], message, now_);
            auto const second = *Scenario::create(*instances_[1], message, now_);
            return Difference{message,
                              name.stands_for,
                              identifier.stands_for,
                              side,
                              ask(first),
                              ask(second),
                              refusal_ ? std::vector<CarriedIdentifierChange>()
                                       : carried_identifier_changes(first, second)};
        };
        Differences found;
        found.push_back(sent_by(SentBy::initiator));
        if (side_matters(found.front().witness))
            if (auto reply = sent_by(SentBy::target); !is_same_change(found.front(), reply))
                found.push_back(std::move(reply));
        if (found.size() == 1) found.front().sent_by.reset();
        std::erase_if(found, [&](Difference const& one) {
            return same_answer(one.first, one.second, options_.compared) && one.identifier_changes.empty();
        });
        return found;
    }

    // REPLY-1 is the only rule that asks which side sent a message. It needs an identifier, which LOOP-1 can
    // supply.
    [[nodiscard]] bool side_matters(Message const& message) const {
        if (!message.to_broker_instance) return message.origin_database && !own_addresses_.empty();
        bool const may_be_incoming = !message.origin_database || !own_addresses_.empty();
        return may_be_incoming &&
               std::any_of(instances_.begin(), instances_.end(), [&](Instance const* instance) {
                   return instance->database_with_identifier(*message.to_broker_instance) != nullptr;
               });
    }

    // Once a message has exceeded the limits, the comparison is refused and nothing more is explored.
    [[nodiscard]] Answer ask(Scenario const& scenario) {
        if (refusal_) return {};
        RoutingProcess process(scenario);
        auto found = answer_within(
            options_.limits, process, {},
            options_.compared == Compared::permitted ? OtherReadings::left_out : OtherReadings::explored);
        if (found) return std::move(*found);
        auto const& message = scenario.message();
        refusal_ = Error{fmt::format("{} from {}", message.to_service_name.text(),
                                     message.origin_database.value_or("outside")),
                         found.error().message};
        return {};
    }

    [[nodiscard]] bool is_same_change(Difference const& a, Difference const& b) const {
        return same_answer(a.first, b.first, options_.compared) &&
               same_answer(a.second, b.second, options_.compared) &&
               a.identifier_changes == b.identifier_changes;
    }

    std::array<Instance const*, 2> instances_;
    Changes changes_;
    UtcTime now_;
    ComparisonOptions options_;
    std::set<std::string> services_;  // and what requests are pending for
    std::set<std::string> changed_services_;
    std::set<BrokerIdentifier> guids_;
    std::set<Address> own_addresses_;
    std::vector<Difference> differences_;
    std::optional<Error> refusal_;
};

}  // namespace

Expected<Comparison> compare(Instance const& first, Instance const& second, UtcTime now,
                             ComparisonOptions const& options) {
    return Comparer(first, second, now, options).run();
}

}  // namespace ssbroute::diagnosis
