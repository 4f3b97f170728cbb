// The kinds that explain why the walk cannot tell a message's outcome.
#include <array>

#include "diagnosis/topics.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array gap_kinds = {
    KindEntry{
        .kind = Kind::waiting_for_dynamic_routing,
        .id = "waiting-for-dynamic-routing",
        .severity = Severity::note,
        .sentence = "A message waits for the dynamic routing service to supply a route.",
        .remedy = "Check that service, or create a static route.",
        .rules = {"MATCH-4"},
        .example_command = "where",
        .example = R"(
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE Ask WITH SERVICE_NAME = 'SQL/ServiceBroker/BrokerConfiguration',
    ADDRESS = 'TCP://parts:4022';
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::server_not_given,
        .id = "server-not-given",
        .severity = Severity::note,
        .sentence = "A route leads to a server that is not in the input.",
        .remedy = "Add that server's files, or an alias for a given server.",
        .example_command = "where",
        .example = R"(
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::not_given,
        .id = "not-given",
        .severity = Severity::note,
        .sentence = "The outcome depends on something that is not in the input.",
        .remedy = "Add the missing script or export.",
        .example_command = "where",
        .example = R"(
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
IF EXISTS (SELECT * FROM dbo.Flags) DROP ROUTE AutoCreatedLocal;
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
};

}  // namespace

Topic gap_topic() { return {"Unknown outcomes", gap_kinds}; }

}  // namespace ssbroute::diagnosis
