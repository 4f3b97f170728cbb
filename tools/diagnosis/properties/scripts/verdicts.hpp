// The verdicts of `where` for scripts that continue a working setup.
#pragma once

#include <string>
#include <vector>

#include "diagnosis/api/imported_estate.hpp"
#include "diagnosis/diagnose.hpp"
#include "test_support/builders.hpp"

namespace ssbroute::scripts {

using formats::Source;

/// Two servers with three working dialogs from Till: to Stock in the same database, to Ledger in another one,
/// and to Depot on the other server. It ends in database Store.
inline constexpr auto working_setup = R"sql(
:connect depot
CREATE ENDPOINT Gate STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER
CREATE DATABASE Yard USE Yard
CREATE QUEUE DepotQueue CREATE SERVICE Depot ON QUEUE DepotQueue ([DEFAULT])
CREATE ROUTE Back WITH SERVICE_NAME = 'Till', ADDRESS = 'TCP://store:4022'
GO
:connect store
CREATE ENDPOINT Gate STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER
CREATE DATABASE Books USE Books
CREATE QUEUE LedgerQueue CREATE SERVICE Ledger ON QUEUE LedgerQueue ([DEFAULT])
CREATE DATABASE Store WITH TRUSTWORTHY ON USE Store
CREATE QUEUE TillQueue CREATE SERVICE Till ON QUEUE TillQueue
CREATE QUEUE StockQueue CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT])
CREATE ROUTE Out WITH SERVICE_NAME = 'Depot', ADDRESS = 'TCP://depot:4022'
BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Stock' WITH ENCRYPTION = OFF
BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Ledger' WITH ENCRYPTION = OFF
BEGIN DIALOG @h FROM SERVICE Till TO SERVICE 'Depot' WITH ENCRYPTION = OFF
GO
)sql";

inline UtcTime script_time() { return test::time("2026-01-01T00:00:00Z"); }

inline formats::Import import_of(std::vector<Source> sources) {
    return formats::import({{"", std::move(sources)}}, {.now = script_time()}).value();
}

inline diagnosis::Diagnosis diagnosis_of(std::vector<Source> sources) {
    return diagnosis::diagnose(api::estate_of(import_of(std::move(sources)), {}, script_time()).value())
        .value();
}

/// One character for each dialog: `+` arrives, `-` is blocked, `?` cannot tell.
inline std::string verdicts_of(std::vector<Source> sources) {
    std::string verdicts;
    auto const found = diagnosis_of(std::move(sources));
    for (auto const& answer : found.answers) {
        if (answer.verdict == diagnosis::Verdict::cannot_tell)
            verdicts += '?';
        else
            verdicts += answer.verdict == diagnosis::Verdict::arrives ? '+' : '-';
    }
    return verdicts;
}

inline std::string verdicts_after(std::string const& script) {
    return verdicts_of({Source{"s.sql", working_setup + script}});
}

}  // namespace ssbroute::scripts
