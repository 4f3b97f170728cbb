// Records the facts that T-SQL statements establish, other than the routing tables.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "diagnosis/import/catalog/server.hpp"
#include "diagnosis/import/tsql/evaluation.hpp"
#include "diagnosis/import/tsql/statement.hpp"
#include "diagnosis/model/facts.hpp"

namespace ssbroute::formats {

/// Whether a name in ALTER or DROP ENDPOINT refers to the Service Broker endpoint.
Truth is_broker_endpoint(EndpointFacts const& endpoint, Name const& name);

/// The name as written, except that DEFAULT is always uppercase.
std::string spelled_contract(std::string_view contract);

/// Updates a server's facts for one statement.
class FactRecorder {
public:
    /// `database` is the current database. The arguments must outlive the recorder.
    FactRecorder(Server& server, std::string const& database, Place const& place)
        : server_(server), database_(database), place_(place) {}

    // The statement ran and succeeded.
    void record_route(Name const& route);
    void record_broker(std::string const& database);
    void record(CreateDatabase const& statement);
    void record(AlterDatabase const& statement);
    void record(CreateService const& statement);
    void record(AlterService const& statement);
    void record(SetEndpoint const& statement);
    void record(Setting const& statement);

    // The statement is about to run.
    void record(DropRoute const& statement);
    void record(DropService const& statement);

private:
    void alter_contracts(ServiceFacts& service, AlterService const& statement) const;
    void set_queue(ServiceFacts& service, QueueName const& queue) const;

    template <typename T>
    [[nodiscard]] Known<T> here(T value) const {
        return {std::move(value), place_};
    }
    [[nodiscard]] std::string const& or_current(std::optional<Name> const& database) const {
        return database ? database->text : database_;
    }

    Server& server_;
    std::string const& database_;
    Place const& place_;
};

}  // namespace ssbroute::formats
