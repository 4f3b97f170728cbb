#include "import/tsql/fact_recorder.hpp"

#include <variant>
#include <vector>

#include "model/ascii.hpp"
#include "model/match.hpp"

namespace ssbroute::formats {
namespace {

// A fact survives a statement that would leave it as it is.
template <typename T>
void forget_if_changed(Fact<T>& fact, std::optional<T> const& new_value) {
    if (new_value.has_value() && !is_known_to_be(fact, *new_value)) fact.reset();
}

}  // namespace

Truth is_broker_endpoint(EndpointFacts const& endpoint, Name const& name) {
    if (is_known_to_be(endpoint.exists, false)) return Truth::no;
    if (name.text == unnamed_endpoint) return Truth::yes;
    if (!endpoint.name) return Truth::not_known;
    if (ascii::equal_without_case(endpoint.name->value, name.text)) return Truth::yes;
    return endpoint.exists ? Truth::no : Truth::not_known;
}

std::string spelled_contract(std::string_view contract) {
    return std::string(ascii::equal_without_case(contract, "DEFAULT") ? "DEFAULT" : contract);
}

void FactRecorder::record_route(Name const& route) {
    if (auto const* row = server_.route(database_, route.text))
        server_.facts(database_).routes[row->name] = place_;
}

void FactRecorder::record_broker(std::string const& database) {
    server_.facts(database).broker = here(*server_.broker(database));
}

// The owner is whoever runs the script, so it stays unknown.
void FactRecorder::record(CreateDatabase const& statement) {
    auto& facts = server_.facts(statement.database.text);
    facts.place = place_;
    facts.is_trustworthy = here(statement.is_trustworthy.value_or(false));
    if (statement.origin != DatabaseOrigin::made) return;
    facts.broker = here(Broker::enabled);
    facts.has_master_key = here(false);
    facts.bound_services = here(std::vector<std::string>());
}

void FactRecorder::record(AlterDatabase const& statement) {
    if (statement.is_trustworthy.has_value())
        server_.facts(or_current(statement.database)).is_trustworthy = here(*statement.is_trustworthy);
}

void FactRecorder::set_queue(ServiceFacts& service, QueueName const& queue) const {
    service.queue_schema = queue.schema;
    service.queue = here(queue.name);
    service.is_queue_enabled.reset();
}

void FactRecorder::record(CreateService const& statement) {
    auto& service = server_.facts(database_).services[statement.service.text];
    service = {.place = place_, .contracts = here(std::vector<std::string>())};
    for (auto const& contract : statement.contracts)
        service.contracts->value.push_back(spelled_contract(contract.text));
    set_queue(service, statement.queue);
}

void FactRecorder::record(AlterService const& statement) {
    auto& service = server_.facts(database_).services[statement.service.text];
    if (statement.queue) set_queue(service, *statement.queue);
    if (!statement.added_contracts.empty()) server_.add_contract(database_, statement.service.text);
    if (!service.contracts) return;
    auto contracts = service.contracts->value;
    for (auto const& contract : statement.dropped_contracts)
        std::erase(contracts, spelled_contract(contract.text));
    for (auto const& contract : statement.added_contracts) {
        std::erase(contracts, spelled_contract(contract.text));
        contracts.push_back(spelled_contract(contract.text));
    }
    if (contracts != service.contracts->value) service.contracts = here(std::move(contracts));
}

void FactRecorder::record(SetEndpoint const& statement) {
    auto& endpoint = server_.facts().endpoint;
    if (statement.statement == SetEndpoint::Statement::create)
        endpoint = {.state = here(EndpointState::stopped), .forwarding = here(MessageForwarding::disabled)};
    if (statement.endpoint.text != unnamed_endpoint && (!endpoint.name || !endpoint.exists))
        endpoint.name = here(statement.endpoint.text);
    if (!endpoint.exists) endpoint.exists = here(true);
    if (statement.state) endpoint.state = here(*statement.state);
    if (statement.port) endpoint.port = here(*statement.port);
    if (statement.forwarding) endpoint.forwarding = here(*statement.forwarding);
    server_.set_endpoint(statement.port,
                         endpoint.forwarding ? std::optional(endpoint.forwarding->value) : std::nullopt);
}

void FactRecorder::record(Setting const& statement) {
    auto const& database = or_current(statement.database);
    if (!server_.has_database(database)) return;
    auto& facts = server_.facts(database);
    std::visit(Match{[&](Setting::Queue const& one) {
                         auto const status =
                             one.is_enabled.has_value() ? Fact<bool>(here(*one.is_enabled)) : std::nullopt;
                         server_.set_queue_status(database, one.queue.schema, one.queue.name, status);
                     },
                     [&](Setting::MasterKey const& one) { facts.has_master_key = here(one.exists); },
                     [&](Setting::Binding const& one) {
                         if (!one.service) return server_.drop_binding(database, one.name, place_);
                         server_.create_binding(database, one.name, here(*one.service));
                     },
                     // A Windows login is only valid while its domain can be reached.
                     [&](Setting::Owner const& one) {
                         bool const is_sql_login =
                             !one.login.empty() && one.login.find('\\') == std::string::npos;
                         facts.has_valid_owner = is_sql_login ? Fact<bool>(here(true)) : std::nullopt;
                     },
                     [&](Setting::Mode const& one) { facts.*one.restriction = here(one.applies); }},
               statement.what);
}

void FactRecorder::forget(Statement const& statement) {
    std::visit(Match{[&](AlterDatabase const& one) { forget(one); },
                     [&](DropDatabase const& one) { forget_database(one.database.text); },
                     [&](AlterService const& one) { forget_service(one.service); },
                     [&](DropService const& one) { forget_service(one.service); },
                     [&](SetEndpoint const& one) { forget(one); },
                     [&](DropEndpoint const& one) { forget(one); }, [&](Setting const& one) { forget(one); },
                     [&](Unsimulated const& one) { forget(one); }, [](auto const&) {}},
               statement.what);
}

void FactRecorder::forget(SetEndpoint const& statement) {
    auto& endpoint = server_.facts().endpoint;
    if (statement.statement == SetEndpoint::Statement::create) {
        if (!is_known_to_be(endpoint.exists, true)) endpoint = {};
        return;
    }
    if (is_broker_endpoint(endpoint, statement.endpoint) == Truth::no) return;
    forget_if_changed(endpoint.state, statement.state);
    forget_if_changed(endpoint.port, statement.port);
    forget_if_changed(endpoint.forwarding, statement.forwarding);
}

void FactRecorder::forget(DropEndpoint const& statement) {
    if (is_broker_endpoint(server_.facts().endpoint, statement.endpoint) != Truth::no)
        server_.forget(Topic::endpoint);
}

void FactRecorder::forget(Unsimulated const& statement) {
    if (statement.restored) forget_database(statement.restored->text);
}

void FactRecorder::forget(AlterDatabase const& statement) {
    auto const& database = or_current(statement.database);
    if (!server_.has_database(database)) return;
    auto& facts = server_.facts(database);
    forget_if_changed(facts.is_trustworthy, statement.is_trustworthy);
    for (auto const& one : statement.settings)
        forget_if_changed<Broker>(facts.broker,
                                  one.setting == BrokerSetting::disable ? Broker::disabled : Broker::enabled);
}

void FactRecorder::forget(Setting const& statement) {
    auto const& database = or_current(statement.database);
    if (!server_.has_database(database)) return;
    std::visit(Match{[&](Setting::Queue const& one) {
                         server_.set_queue_status(database, one.queue.schema, one.queue.name, std::nullopt);
                     },
                     [&](Setting::MasterKey const& one) {
                         forget_if_changed<bool>(server_.facts(database).has_master_key, one.exists);
                     },
                     [&](Setting::Binding const&) { server_.forget(database, Topic::bindings); },
                     [&](Setting::Owner const&) { server_.forget(database, Topic::owner); },
                     [&](Setting::Mode const& one) {
                         forget_if_changed<bool>(server_.facts(database).*one.restriction, one.applies);
                     }},
               statement.what);
}

void FactRecorder::forget_service(Name const& service) {
    if (!server_.has_service(database_, service.text)) return;
    auto& facts = server_.facts(database_).services[service.text];
    facts = {.place = facts.place};
    server_.add_contract(database_, service.text);  // no longer known to have none
}

void FactRecorder::forget_database(std::string const& database) {
    for (auto const topic : all_topics) server_.forget(database, topic);
}

}  // namespace ssbroute::formats
