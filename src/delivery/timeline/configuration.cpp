#include "delivery/timeline/configuration.hpp"

#include <algorithm>
#include <fmt/format.h>

#include "model/match.hpp"

namespace ssbroute::delivery {
namespace {

std::pair<InstanceNumber, InstanceNumber> link(InstanceNumber one, InstanceNumber other) {
    return std::minmax(one, other);
}

tl::unexpected<Error> fault(std::string where, std::string message) {
    return tl::unexpected(Error{std::move(where), std::move(message)});
}

InstanceParts parts_of(Instance const& instance) {
    InstanceParts parts;
    parts.message_forwarding = instance.message_forwarding();
    parts.addresses.assign(instance.addresses().begin(), instance.addresses().end());
    parts.databases.assign(instance.databases().begin(), instance.databases().end());
    return parts;
}

template <typename Mirrored>
auto find_mirrored(Mirrored& databases, std::string const& name) {
    return std::find_if(databases.begin(), databases.end(),
                        [&](MirroredDatabase const& one) { return one.name == name; });
}

}  // namespace

bool is_loopback(Address const& address) {
    auto const text = address.canonical();
    auto const begins = [&](std::string_view host) { return text.rfind(host, 0) == 0; };
    return begins("tcp://localhost:") || begins("tcp://127.0.0.1:") || begins("tcp://[::1]:");
}

Instance with_pending_requests(Instance const& instance, std::vector<ServiceName> services) {
    auto parts = parts_of(instance);
    parts.pending_route_requests = std::move(services);
    return Instance::create(std::move(parts)).value();
}

Instance with_addresses_of(Instance const& other, Instance const& instance) {
    auto parts = parts_of(instance);
    parts.addresses.assign(other.addresses().begin(), other.addresses().end());
    return Instance::create(std::move(parts)).value();
}

InstanceState::InstanceState(InstanceSetup const& setup)
    : role(setup.role),
      mirrored_databases(setup.mirrored_databases),
      links(setup.links),
      configured_(setup.instance),
      effective_(setup.instance) {
    for (auto& one : mirrored_databases)
        if (!one.role) one.role = role;
    // This cannot fail: the mirrored databases exist, and disabling a broker causes no conflict.
    if (auto view = routing_view()) effective_ = std::move(*view);
}

// The instance as routing sees it. A mirror copy has its broker disabled, and a listener's address belongs to
// the principal.
Expected<Instance> InstanceState::routing_view() const {
    if (mirrored_databases.empty() && configured_.pending_route_requests().empty()) return configured_;
    auto parts = parts_of(configured_);
    for (auto const& one : mirrored_databases) {
        if (one.role == MirrorRole::mirror)
            for (auto& database : parts.databases)
                if (database.name == one.name) database.broker = Broker::disabled;
        bool const has_listener =
            one.role == MirrorRole::principal && one.listener && !configured_.is_own_address(*one.listener);
        if (has_listener) parts.addresses.push_back(*one.listener);
    }
    return Instance::create(std::move(parts));
}

Configuration::Configuration(std::vector<InstanceSetup> const& setups) {
    for (auto const& setup : setups) instances_.push_back(std::make_shared<InstanceState const>(setup));
    index_addresses();
    number_databases();
    synchronize_mirrors();
    index_services();
}

void Configuration::index_services() {
    auto services = std::make_shared<std::set<std::pair<TableNumber, ServiceName>>>();
    for (auto const& [place, number] : databases_->tables)
        for (auto const& service : instances_[place.instance]->configured_.database(place.database)->services)
            services->emplace(number, service);
    services_ = std::move(services);
}

void Configuration::index_addresses() {
    auto owners = std::make_shared<std::multimap<Address, InstanceNumber>>();
    for (InstanceNumber i = 0; i < instances_.size(); ++i) {
        for (auto const& address : instances_[i]->configured_.addresses()) owners->emplace(address, i);
        for (auto const& database : instances_[i]->mirrored_databases)
            if (database.listener) owners->emplace(*database.listener, i);
    }
    address_owners_ = std::move(owners);
}

// Mirrored databases on different instances are copies of one database if they have the same name, unless
// their identifiers differ.
void Configuration::number_databases() {
    Databases databases;
    std::vector<std::pair<Endpoint, Database const*>> mirrored;
    for (InstanceNumber i = 0; i < instances_.size(); ++i) {
        auto const& now = *instances_[i];
        for (auto const& database : now.configured_.databases()) {
            Endpoint const place{i, database.name};
            databases.tables.emplace(place, databases.tables.size());
            auto const as = find_mirrored(now.mirrored_databases, database.name);
            bool const is_mirrored = as != now.mirrored_databases.end();
            auto const copy = std::find_if(mirrored.begin(), mirrored.end(), [&](auto const& one) {
                auto const& other = one.second->service_broker_guid;
                auto const& own = database.service_broker_guid;
                return one.first.database == database.name && (!own || !other || own == other);
            });
            if (!is_mirrored || copy == mirrored.end()) {
                databases.numbers.emplace(place, databases.places.size());
                databases.places.push_back(place);
                if (is_mirrored) mirrored.emplace_back(place, &database);
                continue;
            }
            auto const number = databases.numbers.at(copy->first);
            databases.numbers.emplace(place, number);
            databases.partners[number].insert({copy->first.instance, i});
            auto const& first = databases.places[number];
            auto const& role =
                find_mirrored(instances_[first.instance]->mirrored_databases, first.database)->role;
            if (as->role == MirrorRole::principal && role != MirrorRole::principal)
                databases.places[number] = place;
        }
    }
    databases_ = std::make_shared<Databases const>(std::move(databases));
}

std::optional<InstanceNumber> Configuration::reached(InstanceNumber from, Address const& address) const {
    auto const to = resolve(from, address);
    if (is_loopback(address) && !instances_[from]->links) return to;
    return to && can_reach(from, *to) ? to : std::nullopt;
}

bool Configuration::can_reach(InstanceNumber from, InstanceNumber to) const {
    return instances_[to]->reach == Reach::up && !links_down_.contains(link(from, to));
}

std::optional<InstanceNumber> Configuration::resolve(InstanceNumber from, Address const& address) const {
    if (auto const& links = instances_[from]->links) {
        auto const found = links->find(address);
        return found == links->end() ? std::nullopt : std::optional(found->second);
    }
    if (is_loopback(address))
        return instances_[from]->effective_.is_own_address(address) ? std::optional(from) : std::nullopt;
    auto const [first, last] = address_owners_->equal_range(address);
    for (auto owner = first; owner != last; ++owner)
        if (instances_[owner->second]->effective_.is_own_address(address)) return owner->second;
    return std::nullopt;
}

std::optional<DatabaseNumber> Configuration::database(Endpoint const& place) const {
    auto const found = databases_->numbers.find(place);
    return found == databases_->numbers.end() ? std::nullopt : std::optional(found->second);
}

Endpoint const& Configuration::place(DatabaseNumber number, InstanceNumber last) const {
    auto const& live = databases_->places[number];
    if (live.instance == last) return live;
    // If both partners claim to be the principal, each uses its own copy.
    auto const found = databases_->numbers.find({last, live.database});
    if (found == databases_->numbers.end() || found->second != number) return live;
    auto const& mirrored = instances_[last]->mirrored_databases;
    auto const as = find_mirrored(mirrored, live.database);
    return as != mirrored.end() && as->role == MirrorRole::principal ? found->first : live;
}

std::set<InstanceNumber> Configuration::hosts(DatabaseNumber number) const {
    std::set result = {databases_->places[number].instance};
    if (auto const partners = databases_->partners.find(number); partners != databases_->partners.end())
        for (auto const partner : partners->second) result.insert(place(number, partner).instance);
    return result;
}

bool Configuration::lacks_principal(DatabaseNumber number) const {
    auto const& live = databases_->places[number];
    auto const& mirrored = instances_[live.instance]->mirrored_databases;
    auto const as = find_mirrored(mirrored, live.database);
    return as != mirrored.end() && as->role == MirrorRole::mirror;
}

bool Configuration::lists_service(Endpoint const& place, ServiceName const& service) const {
    return services_->contains({table(place), service});
}

std::vector<Database const*> Configuration::databases_listing(InstanceNumber number,
                                                              ServiceName const& service) const {
    auto const& now = *instances_[number];
    auto const indexed = now.effective_.databases_listing(service);
    std::vector result(indexed.begin(), indexed.end());
    if (now.has_services_) return result;
    for (auto const& database : now.effective_.databases())
        if (lists_service({number, database.name}, service)) result.push_back(&database);
    return result;
}

std::optional<BrokerIdentifier> const& Configuration::identifier(DatabaseNumber number,
                                                                 InstanceNumber last) const {
    auto const& found = place(number, last);
    return instances_[found.instance]->configured_.database(found.database)->service_broker_guid;
}

Incarnation Configuration::incarnation(DatabaseNumber number) const {
    auto const found = restores_.find(number);
    return {number, found == restores_.end() ? 0 : found->second};
}

bool Configuration::claims(InstanceNumber number, std::optional<BrokerIdentifier> const& identifier,
                           ServiceName const& service) const {
    auto const& now = *instances_[number];
    for (auto const& one : now.mirrored_databases) {
        auto const* database = now.configured_.database(one.name);
        if (database == nullptr) continue;
        bool const is_target = identifier && database->service_broker_guid
                                   ? *identifier == *database->service_broker_guid
                                   : lists_service({number, one.name}, service);
        if (is_target) return one.role == MirrorRole::principal;
    }
    return now.role == MirrorRole::principal;
}

Expected<void> Configuration::replace(InstanceNumber number, InstanceState now) {
    if (services_) {
        auto parts = parts_of(now.configured_);
        for (auto& database : parts.databases) database.services = std::vector<ServiceName>();
        now.configured_ = Instance::create(std::move(parts)).value();
        now.has_services_ = false;
    }
    auto view = now.routing_view();
    if (!view) return fault("", view.error().message);
    now.effective_ = std::move(*view);
    instances_[number] = std::make_shared<InstanceState const>(std::move(now));
    return {};
}

Expected<std::vector<Endpoint>> Configuration::copies(Endpoint const& place) const {
    auto const number = database(place);
    if (!number)
        return fault(
            "/database",
            fmt::format("expected a database of the instance at that time, found \"{}\"", place.database));
    std::vector<Endpoint> result = {place};
    for (auto const& [copy, of] : databases_->numbers)
        if (of == *number && copy != place) result.push_back(copy);
    return result;
}

// Applies a change to every copy of a database. Only the named copy has to accept it.
template <typename Change>
Expected<void> Configuration::change(Endpoint const& place, Change const& change) {
    auto const all = copies(place);
    if (!all) return tl::unexpected(all.error());
    for (auto const& copy : *all)
        if (auto changed = change_copy(copy, change); !changed && copy == place) return changed;
    return {};
}

template <typename Change>
Expected<void> Configuration::change_copy(Endpoint const& place, Change const& change) {
    auto now = *instances_[place.instance];
    auto parts = parts_of(now.configured_);
    auto const found = std::find_if(parts.databases.begin(), parts.databases.end(),
                                    [&](Database const& one) { return one.name == place.database; });
    if (auto changed = change(*found); !changed) return changed;
    auto configured = Instance::create(std::move(parts));
    if (!configured) return fault("", configured.error().message);
    now.configured_ = std::move(*configured);
    return replace(place.instance, std::move(now));
}

// A mirror is a copy of its principal, whatever the timeline lists for it.
void Configuration::synchronize_mirrors() {
    for (auto const& [copy, number] : databases_->numbers) {
        auto const& live = databases_->places[number];
        if (copy == live ||
            find_mirrored(instances_[copy.instance]->mirrored_databases, copy.database)->role !=
                MirrorRole::mirror)
            continue;
        auto const& principal = *instances_[live.instance]->configured_.database(live.database);
        // This fails only if another database of the mirror's instance has the principal's identifier.
        static_cast<void>(change_copy(copy, [&](Database& database) -> Expected<void> {
            database = principal;
            return {};
        }));
    }
}

Expected<void> Configuration::change_role(RoleChanged const& event) {
    auto now = *instances_[event.instance];
    if (!event.database) now.role = event.role;
    std::vector<std::string> taken_over;
    bool is_known = !event.database;
    for (auto& one : now.mirrored_databases) {
        if (event.database && one.name != *event.database) continue;
        is_known = true;
        one.role = event.role;
        if (event.role == MirrorRole::principal) taken_over.push_back(one.name);
    }
    if (!is_known)
        return fault("/database", fmt::format("expected a mirrored database of the instance, found \"{}\"",
                                              *event.database));
    if (auto replaced = replace(event.instance, std::move(now)); !replaced) return replaced;
    for (auto const& name : taken_over) take_over(event.instance, name);
    if (event.role == MirrorRole::mirror) follow_remaining_principals(event.instance);
    return {};
}

// If both partners were the principal, the database stays with the one that keeps the role.
void Configuration::follow_remaining_principals(InstanceNumber instance) {
    for (auto const& one : instances_[instance]->mirrored_databases) {
        auto const number = database({instance, one.name});
        if (!number || one.role != MirrorRole::mirror) continue;
        for (InstanceNumber other = 0; other < instances_.size(); ++other) {
            auto const live = place(*number, other);
            if (live.instance == instance || databases_->places[*number].instance != instance) continue;
            auto databases = *databases_;
            databases.places[*number] = live;
            databases_ = std::make_shared<Databases const>(std::move(databases));
        }
    }
}

void Configuration::take_over(InstanceNumber instance, std::string const& database) {
    auto databases = *databases_;
    auto const number = databases.numbers.at({instance, database});
    databases.places[number] = {instance, database};
    for (auto const& [copy, of] : databases.numbers) {
        if (of != number || copy.instance == instance) continue;
        auto other = *instances_[copy.instance];
        find_mirrored(other.mirrored_databases, copy.database)->role = MirrorRole::mirror;
        static_cast<void>(replace(copy.instance, std::move(other)));
    }
    databases_ = std::make_shared<Databases const>(std::move(databases));
}

Expected<void> Configuration::move(DatabaseMoved const& event) {
    auto const number = database(event.database);
    if (!number)
        return fault("/database",
                     fmt::format("expected a database of the instance at that time, found \"{}\"",
                                 event.database.database));
    auto here = *instances_[event.database.instance];
    auto parts = parts_of(here.configured_);
    auto const found = std::find_if(parts.databases.begin(), parts.databases.end(),
                                    [&](Database const& one) { return one.name == event.database.database; });
    auto moved = std::move(*found);
    parts.databases.erase(found);
    auto without = Instance::create(std::move(parts));
    if (!without) return fault("", without.error().message);
    here.configured_ = std::move(*without);
    if (auto replaced = replace(event.database.instance, std::move(here)); !replaced) return replaced;

    auto there = *instances_[event.to];
    auto others = parts_of(there.configured_);
    others.databases.push_back(std::move(moved));
    auto with = Instance::create(std::move(others));
    if (!with) return fault("", with.error().message);
    there.configured_ = std::move(*with);
    if (auto replaced = replace(event.to, std::move(there)); !replaced) return replaced;

    auto databases = *databases_;
    Endpoint const place{event.to, event.database.database};
    databases.numbers.erase(event.database);
    databases.numbers.insert_or_assign(place, *number);
    if (databases.partners.contains(*number)) databases.partners[*number].insert(event.to);
    databases.tables.erase(event.database);
    databases.tables.emplace(place, table(event.database));
    if (databases.places[*number] == event.database) databases.places[*number] = place;
    databases_ = std::make_shared<Databases const>(std::move(databases));
    return {};
}

Expected<void> Configuration::apply(EventKind const& event) {
    return std::visit(Match{[&](InstanceReach const& one) -> Expected<void> {
                                auto now = std::make_shared<InstanceState>(*instances_[one.instance]);
                                now->reach = one.reach;
                                instances_[one.instance] = std::move(now);
                                return {};
                            },
                            [&](LinkReach const& one) -> Expected<void> {
                                if (one.reach == Reach::down)
                                    links_down_.insert(link(one.one, one.other));
                                else
                                    links_down_.erase(link(one.one, one.other));
                                return {};
                            },
                            [&](RoleChanged const& one) { return change_role(one); },
                            [&](BrokerChanged const& one) {
                                return change(one.database, [&](Database& database) -> Expected<void> {
                                    database.broker = one.broker;
                                    return {};
                                });
                            },
                            [&](IdentifierChanged const& one) {
                                if (auto const number = database(one.database)) ++restores_[*number];
                                return change(one.database, [&](Database& database) -> Expected<void> {
                                    database.service_broker_guid = one.identifier;
                                    return {};
                                });
                            },
                            [&](DatabaseMoved const& one) { return move(one); },
                            [](auto const&) -> Expected<void> { return {}; }},
                      event);
}

}  // namespace ssbroute::delivery
