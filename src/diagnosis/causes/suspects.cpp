#include "diagnosis/causes/suspects.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>
#include <utility>
#include <variant>

#include "diagnosis/checks/address_repair.hpp"
#include "diagnosis/checks/checks.hpp"
#include "diagnosis/checks/similar_names.hpp"
#include "model/tsql_text.hpp"
#include "model/utf_8.hpp"
#include "routing/routes_in_scope.hpp"

namespace ssbroute::diagnosis {
namespace {

// Each is tried.
constexpr std::size_t most_suspects = 16;
constexpr std::int64_t ten_years = std::int64_t{10} * 365 * 86400;
constexpr std::string_view begin_again = "Begin the conversation again";

// Why names that look alike are not the same: "letter case counts".
std::string what_counts(std::string_view a, std::string_view b) {
    auto const differing = difference(a, b);
    auto const letter = differing.starts_with("case") ? "letter " : "";
    auto const verb = differing.find(" and ") == std::string::npos ? "counts" : "count";
    return fmt::format("{}{} {}", letter, differing, verb);
}

// `Parts1` and `Parts2` are two names, and no typing error.
bool is_misspelt(std::string_view a, std::string_view b) {
    auto const digits = [](std::string_view text) {
        std::string found;
        std::copy_if(text.begin(), text.end(), std::back_inserter(found),
                     [](char c) { return c >= '0' && c <= '9'; });
        return found;
    };
    return digits(a) == digits(b) && differ_by_typing(a, b);
}

// A name that no route of the table has, as far as a column of 128 characters takes it.
std::string free_route_name(Database const& database, std::string_view wanted) {
    constexpr std::size_t longest = 120;
    std::string base;
    std::size_t length = 0;
    for (char32_t const letter : letters_of(wanted)) {
        length += letter > 0xFFFF ? 2 : 1;
        if (length > longest) break;
        append(base, letter);
    }
    auto const routes = database.routes.as_given();
    auto const is_taken = [&](std::string const& name) {
        return std::any_of(routes.begin(), routes.end(),
                           [&](Route const* route) { return folded(route->name) == folded(name); });
    };
    auto name = base;
    for (int number = 2; is_taken(name); ++number) name = fmt::format("{} {}", base, number);
    return name;
}

// Collects what may keep a message from arriving, the likeliest first.
class Search {
public:
    Search(Scenario const& scenario, Known const& known, Failure const& failure);

    std::vector<Cause> run();

private:
    void look_at_services_switched_off();
    void look_at_routes_for_it();
    void look_at_a_route_for_it(Route const& route);
    void look_at_an_identifier_of_a_local_route(Route const& route);
    void look_for_the_service_here();
    void look_at_routes_with_a_like_name();
    void look_at_forwarding();
    void look_at_the_identifier_of_the_message();
    void look_at_tables_of_other_databases();
    void look_at_other_servers();
    void look_at_services_with_a_like_name();
    void look_at_misspelt_names();
    void nothing_is_like_it();

    void add(CauseKind kind, std::string sentence, std::optional<Change> change = std::nullopt,
             std::string advice = {}) {
        if (found_.size() == most_suspects) return;
        found_.push_back({kind, std::move(sentence), std::move(change), std::move(advice)});
    }
    void add_message_to_another_service(std::string const& service, std::string reason);
    void add_switched_off(Database const& database, std::string const& sentence);
    void add_wrong_address(Route const& route, AddressRepair const& repair);

    [[nodiscard]] std::string const& wanted() const { return scenario_.message().to_service_name.text(); }
    [[nodiscard]] Instance const& instance() const { return scenario_.instance(); }
    [[nodiscard]] bool is_live(Route const& route) const {
        return !route.lifetime || !Expiry{scenario_.now()}.removes(route);
    }
    // The name, with its database where that is not the sender.
    [[nodiscard]] std::string named(Route const& route, Database const& database) const;
    [[nodiscard]] std::string named(Route const& route) const { return named(route, *table_); }
    [[nodiscard]] Route const* chosen_from(Database const& database) const;
    // A route of the table for this service, which looks for it on this server.
    [[nodiscard]] Route const* local_route_for_it() const;
    [[nodiscard]] bool is_known(ServiceName const& service) const;
    [[nodiscard]] Change new_route(std::string_view name, Address address) const;
    [[nodiscard]] bool sends_to_other_servers() const {
        return table_ == scenario_.origin() || instance().message_forwarding() == MessageForwarding::enabled;
    }

    Scenario const& scenario_;
    Known const& known_;
    Failure const& failure_;
    Database const* table_;  // whose routes decide
    std::vector<Cause> found_;
};

Search::Search(Scenario const& scenario, Known const& known, Failure const& failure)
    : scenario_(scenario),
      known_(known),
      failure_(failure),
      table_(scenario.origin() != nullptr ? scenario.origin() : &scenario.instance().msdb()) {
    for (auto const& step : failure.trace)
        if (step.table) table_ = scenario.instance().database(*step.table);
}

std::string Search::named(Route const& route, Database const& database) const {
    auto const name = tsql_name(route.name);
    return &database == scenario_.origin() ? name : fmt::format("{} of {}", name, tsql_name(database.name));
}

// The route that was chosen last from the table of a database.
Route const* Search::chosen_from(Database const& database) const {
    std::optional<std::string> name;
    bool is_this_table = false;
    for (auto const& step : failure_.trace) {
        if (step.table) is_this_table = *step.table == database.name;
        if (is_this_table && step.chosen) name = step.chosen;
    }
    auto const routes = database.routes.as_given();
    auto const found =
        std::find_if(routes.begin(), routes.end(), [&](Route const* route) { return route->name == name; });
    return found == routes.end() ? nullptr : *found;
}

Route const* Search::local_route_for_it() const {
    for (auto const& route : table_->routes.named(wanted()).all())
        if (route.address.is_local() && is_live(route)) return &route;
    return nullptr;
}

bool Search::is_known(ServiceName const& service) const {
    auto const has_it = [&](Instance const& one) {
        return std::any_of(one.databases().begin(), one.databases().end(), [&](Database const& database) {
            return std::find(database.services.begin(), database.services.end(), service) !=
                   database.services.end();
        });
    };
    auto const& others = known_.surroundings.other_servers;
    return has_it(instance()) || std::any_of(others.begin(), others.end(),
                                             [&](NamedInstance const& one) { return has_it(one.instance); });
}

Change Search::new_route(std::string_view name, Address address) const {
    return CreateRoute{table_->name,
                       {free_route_name(*table_, name), scenario_.message().to_service_name, std::nullopt,
                        std::nullopt, std::move(address), std::nullopt}};
}

void Search::add_message_to_another_service(std::string const& service, std::string reason) {
    add(CauseKind::message_to_another_service, std::move(reason), std::nullopt,
        fmt::format("{} with TO SERVICE {}.", begin_again, tsql_string(service)));
}

// Two enabled brokers cannot have the same identifier (message 9772).
void Search::add_switched_off(Database const& database, std::string const& sentence) {
    Change const enable = EnableBroker{database.name};
    if (changed(instance(), enable, scenario_.now())) {
        add(CauseKind::broker_disabled, sentence + ".", enable);
        return;
    }
    add(CauseKind::broker_disabled,
        sentence + ", and another database has its broker identifier, as after a restore.",
        NewBroker{database.name});
}

// ENABLED-1. A database whose broker is disabled has no services for routing.
void Search::look_at_services_switched_off() {
    auto const& service = scenario_.message().to_service_name;
    if (!instance().databases_with_service(service).empty()) return;
    for (auto const& database : instance().databases()) {
        bool const has_it =
            std::find(database.services.begin(), database.services.end(), service) != database.services.end();
        if (has_it && database.broker == Broker::disabled)
            add_switched_off(database, fmt::format("Service {} is in database {}, where Service Broker is "
                                                   "switched off",
                                                   in_quotes(wanted()), tsql_name(database.name)));
    }
}

// EXPIRY-1, MATCH-1, LOCATE-1. Routes for this very service that are not taken, or lead nowhere.
void Search::look_at_routes_for_it() {
    for (auto const& route : table_->routes.named(wanted()).all()) look_at_a_route_for_it(route);
}

void Search::look_at_a_route_for_it(Route const& route) {
    if (!is_live(route)) {
        add(CauseKind::route_expired,
            fmt::format("Route {} for {} expired at {}.", named(route), in_quotes(wanted()),
                        route.lifetime->text()),
            AlterRoute{.database = table_->name, .route = route.name, .lifetime = ten_years});
        return;
    }
    if (!route.broker_instance) return;
    auto const& given = scenario_.message().to_broker_instance;
    if (!given && route.address.is_local()) return look_at_an_identifier_of_a_local_route(route);
    if (!given || *given == *route.broker_instance) return;
    add(CauseKind::route_for_another_identifier,
        fmt::format("Route {} is for the database with broker identifier {}, the message for {}.",
                    named(route), in_quotes(route.broker_instance->text()), in_quotes(given->text())),
        AlterRoute{.database = table_->name, .route = route.name, .broker_instance = given});
}

void Search::look_at_an_identifier_of_a_local_route(Route const& route) {
    auto const& identifier = *route.broker_instance;
    if (auto const* disabled = disabled_database_with(instance(), identifier))
        return add_switched_off(*disabled,
                                fmt::format("Route {} leads to database {}, where Service Broker is "
                                            "switched off",
                                            named(route), tsql_name(disabled->name)));
    auto const having_it = instance().databases_with_service(scenario_.message().to_service_name);
    if (having_it.empty()) return;
    auto const& database = *having_it.front();
    auto sentence =
        fmt::format("Route {} is for the database with broker identifier {}, but the service is in {}",
                    named(route), in_quotes(identifier.text()), tsql_name(database.name));
    if (!database.service_broker_guid) {
        add(CauseKind::route_for_another_identifier, sentence + ".", new_route(wanted(), Address("LOCAL")));
        return;
    }
    add(CauseKind::route_for_another_identifier,
        fmt::format("{}, which has {}.", sentence, database.service_broker_guid->text()),
        AlterRoute{
            .database = table_->name, .route = route.name, .broker_instance = database.service_broker_guid});
}

// The service is on this server, and the routes do not lead to it.
void Search::look_for_the_service_here() {
    auto const& message = scenario_.message();
    auto const having_it = instance().databases_with_service(message.to_service_name);
    if (having_it.empty()) return;
    auto const* database = having_it.front();
    if (message.to_broker_instance)
        database = instance().database_with_identifier(*message.to_broker_instance);
    if (database == nullptr || !instance().has_service(*database, message.to_service_name)) return;

    auto const here =
        fmt::format("{} is on this server, in database {}", in_quotes(wanted()), tsql_name(database->name));
    auto const* chosen = chosen_from(*table_);
    auto sentence =
        chosen != nullptr && !chosen->address.is_local()
            ? fmt::format("Service {}, but route {} leads elsewhere.", here, named(*chosen))
            : fmt::format("Service {}, but {} has no route to it.", here, tsql_name(table_->name));
    add(CauseKind::route_missing, std::move(sentence), new_route(wanted(), Address("LOCAL")));
}

// NAME-1. Service names are equal when they are equal byte by byte.
void Search::look_at_routes_with_a_like_name() {
    bool const is_here = !instance().databases_with_service(scenario_.message().to_service_name).empty();
    bool const exists = is_known(scenario_.message().to_service_name);
    auto const& in_use = known_.surroundings.services_in_use;
    for (auto const* route : table_->routes.as_given()) {
        if (!route->remote_service_name || !only_look_alike(route->remote_service_name->text(), wanted()))
            continue;
        auto const& service = *route->remote_service_name;
        auto const reason = what_counts(service.text(), wanted());
        if (!exists && is_known(service)) {
            add_message_to_another_service(
                service.text(), fmt::format("The service is called {}, the message is for {}: {}.",
                                            in_quotes(service.text()), in_quotes(wanted()), reason));
            continue;
        }
        if (route->address.is_local() && !is_here) continue;
        auto sentence = fmt::format("Route {} is for {}, the message for {}: {}.", named(*route),
                                    in_quotes(service.text()), in_quotes(wanted()), reason);
        bool const is_in_use = std::find(in_use.begin(), in_use.end(), service) != in_use.end();
        auto change = is_in_use ? new_route(wanted(), route->address)
                                : AlterRoute{.database = table_->name,
                                             .route = route->name,
                                             .service_name = scenario_.message().to_service_name};
        add(CauseKind::route_for_another_service, std::move(sentence), std::move(change));
    }
}

// FORWARD-1, FORWARD-2.
void Search::look_at_forwarding() {
    auto const* chosen = chosen_from(*table_);
    if (chosen == nullptr) return;
    if (failure_.trace.back().rule == Rule::forward_1)
        add(CauseKind::forwarding_disabled,
            fmt::format("Route {} sends the message on to {}, but this server does not forward messages.",
                        named(*chosen), chosen->address.text()),
            EnableForwarding{});
    if (std::holds_alternative<Forward>(failure_.outcome))
        add(CauseKind::route_with_wrong_address,
            fmt::format("Route {} sends the message back to this server.", named(*chosen)),
            AlterRoute{.database = table_->name,
                       .route = chosen->name,
                       .address = Address(fmt::format("TCP://{}:{}", unknown_server, usual_port))});
}

// LOCATE-1. The identifier says where a message is delivered, if it is delivered here at all.
void Search::look_at_the_identifier_of_the_message() {
    auto const& message = scenario_.message();
    auto const having_it = instance().databases_with_service(message.to_service_name);
    if (!message.to_broker_instance || having_it.empty()) return;
    auto const& identifier = *message.to_broker_instance;
    if (auto const* disabled = disabled_database_with(instance(), identifier))
        return add_switched_off(*disabled,
                                fmt::format("The message is for database {}, where Service Broker is "
                                            "switched off",
                                            tsql_name(disabled->name)));
    auto const* other = instance().database_with_identifier(identifier);
    auto const whose =
        other != nullptr ? "is that of " + tsql_name(other->name) : "no database here is known to have";
    add(CauseKind::message_to_another_identifier,
        fmt::format(
            "The message is for the database with broker identifier {}, which {}; the service is in {}.",
            in_quotes(identifier.text()), whose, tsql_name(having_it.front()->name)),
        std::nullopt,
        fmt::format("{} without an identifier, or with service_broker_guid of sys.databases.", begin_again));
}

// SCOPE-1. Each database has routes of its own.
void Search::look_at_tables_of_other_databases() {
    if (table_ != scenario_.origin()) return;
    for (auto const& database : instance().databases()) {
        if (&database == table_) continue;
        for (auto const& route : database.routes.named(wanted()).all()) {
            if (route.address.is_local() || !is_live(route)) continue;
            auto copy = route;
            copy.name = free_route_name(*table_, route.name);
            copy.lifetime = std::nullopt;
            add(CauseKind::route_in_another_database,
                fmt::format("Route {} does not count: messages from {} go by the routes of {} only.",
                            named(route, database), tsql_name(table_->name), tsql_name(table_->name)),
                CreateRoute{table_->name, std::move(copy)});
        }
    }
}

void Search::look_at_other_servers() {
    if (!sends_to_other_servers()) return;
    for (auto const& server : known_.having_it) {
        auto const address = address_for_others(server.instance);
        if (!address) continue;
        if (auto const* route = local_route_for_it()) {
            add(CauseKind::service_missing,
                fmt::format("Route {} looks for {} on this server, but it is on {}.", named(*route),
                            in_quotes(wanted()), server.name),
                AlterRoute{.database = table_->name, .route = route->name, .address = address});
            continue;
        }
        add(CauseKind::route_missing,
            fmt::format("Service {} is on {}, but {} has no route to it.", in_quotes(wanted()), server.name,
                        tsql_name(table_->name)),
            new_route(wanted(), *address));
    }
}

void Search::look_at_services_with_a_like_name() {
    if (is_known(scenario_.message().to_service_name)) return;
    auto const look_into = [&](Instance const& one) {
        for (auto const& database : one.databases())
            for (auto const& service : database.services)
                if (only_look_alike(service.text(), wanted()))
                    add_message_to_another_service(
                        service.text(), fmt::format("The service is called {}, the message is for {}: {}.",
                                                    in_quotes(service.text()), in_quotes(wanted()),
                                                    what_counts(service.text(), wanted())));
    };
    look_into(instance());
    for (auto const& server : known_.surroundings.other_servers) look_into(server.instance);
}

// A guess: a new route takes nothing from the one that it is made after.
void Search::look_at_misspelt_names() {
    if (is_known(scenario_.message().to_service_name)) return;
    for (auto const* route : table_->routes.as_given()) {
        if (!route->remote_service_name) continue;
        auto const& service = route->remote_service_name->text();
        if (route->name == wanted() && service != wanted())
            add_message_to_another_service(service,
                                           fmt::format("{} is the name of a route; the service is called {}.",
                                                       in_quotes(wanted()), in_quotes(service)));
        else if (is_misspelt(service, wanted()) && !route->address.is_local())
            add(CauseKind::route_for_another_service,
                fmt::format("Route {} is for {}, the message for {}.", named(*route), in_quotes(service),
                            in_quotes(wanted())),
                new_route(wanted(), route->address));
    }
    for (auto const& database : instance().databases())
        for (auto const& service : database.services)
            if (is_misspelt(service.text(), wanted()))
                add_message_to_another_service(service.text(),
                                               fmt::format("The service is called {}, the message is for {}.",
                                                           in_quotes(service.text()), in_quotes(wanted())));
}

void Search::nothing_is_like_it() {
    Address const elsewhere(fmt::format("TCP://{}:{}", unknown_server, usual_port));
    auto const* origin = scenario_.origin();
    auto const* leading_back = origin != nullptr && origin != table_ ? chosen_from(*origin) : nullptr;
    if (leading_back != nullptr)
        return add(CauseKind::service_missing,
                   fmt::format("Route {} leads back to this server, and no database here has the service {}.",
                               named(*leading_back, *origin), in_quotes(wanted())),
                   AlterRoute{.database = origin->name, .route = leading_back->name, .address = elsewhere});
    if (!sends_to_other_servers())
        return add(CauseKind::service_missing,
                   fmt::format("No database on this server has the service {}.", in_quotes(wanted())),
                   std::nullopt, "Create it here, or let the sender's route lead to the server that has it.");
    if (auto const* route = local_route_for_it())
        return add(CauseKind::service_missing,
                   fmt::format("Route {} looks for {} on this server, where no database has it.",
                               named(*route), in_quotes(wanted())),
                   AlterRoute{.database = table_->name, .route = route->name, .address = elsewhere});
    add(CauseKind::route_missing,
        fmt::format("{} has no route for {}, and no database on this server has that service.",
                    tsql_name(table_->name), in_quotes(wanted())),
        new_route(wanted(), elsewhere));
}

void Search::add_wrong_address(Route const& route, AddressRepair const& repair) {
    auto sentence = fmt::format("The address of route {}, {}, {}.", named(route),
                                in_quotes(route.address.text()), repair.fault);
    if (route.address.is_network())
        return add(CauseKind::route_with_wrong_address, std::move(sentence),
                   AlterRoute{.database = table_->name, .route = route.name, .address = repair.address});
    add(CauseKind::route_with_wrong_address,
        fmt::format("The address in the service's name {} {}.", in_quotes(wanted()), repair.fault),
        new_route(wanted(), repair.address));
}

std::vector<Cause> Search::run() {
    auto const last = failure_.trace.back().rule;
    if (last == Rule::enabled_2 || last == Rule::enabled_3) {
        add_switched_off(
            *table_, fmt::format("Service Broker is switched off in database {}", tsql_name(table_->name)));
        return std::move(found_);
    }
    if (auto const* address = next_address(failure_.outcome))
        if (auto const repair = repaired(*address, known_.having_it))
            if (auto const* chosen = chosen_from(*table_)) {
                add_wrong_address(*chosen, *repair);
                return std::move(found_);
            }

    look_at_services_switched_off();
    look_at_routes_for_it();
    look_for_the_service_here();
    look_at_routes_with_a_like_name();
    look_at_forwarding();
    look_at_the_identifier_of_the_message();
    look_at_tables_of_other_databases();
    look_at_other_servers();
    look_at_services_with_a_like_name();
    if (found_.empty()) look_at_misspelt_names();
    if (found_.empty()) nothing_is_like_it();
    return std::move(found_);
}

}  // namespace

std::vector<Cause> suspects(Scenario const& scenario, Known const& known, Failure const& failure) {
    return Search(scenario, known, failure).run();
}

}  // namespace ssbroute::diagnosis
