#include "diagnosis/import/tsql/fact_recorder.hpp"

#include <variant>
#include <vector>

#include "model/ascii.hpp"
#include "model/match.hpp"

namespace ssbroute::formats {
namespace {

Fact<bool>& restriction_of(DatabaseFacts& facts, Aspect aspect) {
    if (aspect == Aspect::online) return facts.is_offline;
    return aspect == Aspect::writable ? facts.is_read_only : facts.is_single_user;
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
    server_.mark_empty(statement.database.text);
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
    server_.index_service(database_, statement.service.text);
}

void FactRecorder::record(AlterService const& statement) {
    auto& service = server_.facts(database_).services[statement.service.text];
    if (statement.queue) set_queue(service, *statement.queue);
    if (!statement.added_contracts.empty()) server_.add_contract(database_, statement.service.text);
    if (service.contracts) alter_contracts(service, statement);
    server_.index_service(database_, statement.service.text);
}

void FactRecorder::alter_contracts(ServiceFacts& service, AlterService const& statement) const {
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
    if (statement.statement == SetEndpoint::Statement::create) {
        server_.mark_endpoint_created();
        endpoint = {.state = here(EndpointState::stopped), .forwarding = here(MessageForwarding::disabled)};
    }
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
                         auto const& [schema, queue] = one.queue;
                         if (!one.is_enabled.has_value()) {
                             server_.remove_senders(database, Server::schema_of_notifications(schema, queue),
                                                    place_);
                             return server_.drop_queue(database, schema, queue);
                         }
                         if (one.is_new)
                             return server_.create_queue(database, schema, queue, here(*one.is_enabled));
                         server_.set_queue_status(database, schema, queue, here(*one.is_enabled));
                     },
                     [&](Setting::MasterKey const& one) {
                         facts.has_master_key = here(one.exists);
                         facts.can_open_master_key.reset();
                     },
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
                     [&](Setting::Mode const& one) {
                         // SET ONLINE removes the doubt that a RESTORE has put on that state.
                         facts.is_restoring = facts.is_still_restoring();
                         restriction_of(facts, one.aspect) = here(one.applies);
                     },
                     [&](Setting::Replication const& one) { server_.set_replicated(database, one.joins); }},
               statement.what);
}

void FactRecorder::record(DropRoute const& statement) {
    auto const* route = server_.route(database_, statement.route.text);
    if (route != nullptr && route->remote_service_name) {
        auto const& service = route->remote_service_name->text();
        server_.facts(database_).doubts.add(Object::routing, service,
                                            {place_, service, DoubtReason::route_dropped});
    }
}

void FactRecorder::record(DropService const& statement) {
    auto const& name = statement.service.text;
    if (server_.has_service(database_, name) ||
        server_.doubt_on_object({Aspect::service, Action::removes, database_, name}) != nullptr)
        server_.facts(database_).doubts.add(Object::service, name,
                                            {place_, name, DoubtReason::service_dropped});
}

}  // namespace ssbroute::formats
