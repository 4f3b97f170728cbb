// The kinds that name the cause of a blocked hop.
#include <array>

#include "diagnosis/topics.hpp"

namespace ssbroute::diagnosis {
namespace {

constexpr std::array cause_kinds = {
    KindEntry{
        .kind = Kind::forwarding_loop,
        .id = "forwarding-loop",
        .severity = Severity::error,
        .sentence = "Servers forward a message to each other in a loop.",
        .remedy = "Point one of the routes at the service.",
        .rules = {"FORWARD-2", "LOOP-2"},
        .example = R"(
:connect east
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022)
    FOR SERVICE_BROKER (MESSAGE_FORWARDING = ENABLED);
USE msdb;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://west:4022';
GO
:connect west
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022)
    FOR SERVICE_BROKER (MESSAGE_FORWARDING = ENABLED);
USE msdb;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://east:4022';)",
    },
    KindEntry{
        .kind = Kind::broker_disabled,
        .id = "broker-disabled",
        .severity = Severity::error,
        .sentence = "A message depends on a database whose broker is disabled.",
        .remedy = "Enable the broker, unless the database is a restored copy.",
        .rules = {"ENABLED-1", "ENABLED-2", "ENABLED-3"},
        .example_command = "where",
        .example = R"(
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
ALTER DATABASE Parts SET DISABLE_BROKER;
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::route_for_another_service,
        .id = "route-for-another-service",
        .severity = Severity::error,
        .sentence = "A route's service name is almost, but not exactly, that of the message.",
        .remedy = "Correct the name, or add a route with the exact name.",
        .rules = {"NAME-1", "MATCH-2"},
        .example_command = "where",
        .example = R"(
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'stock', ADDRESS = 'TCP://parts:4022';
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::route_for_another_identifier,
        .id = "route-for-another-identifier",
        .severity = Severity::error,
        .sentence =
            "A route has a different broker identifier than the message or its target, as after a restore.",
        .remedy = "Use the target database's current service_broker_guid.",
        .rules = {"MATCH-1", "LOCATE-1"},
        .example_command = "where",
        .example = R"(
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock',
    BROKER_INSTANCE = '6f9619ff-8b86-d011-b42d-00c04fc964ff', ADDRESS = 'TCP://parts:4022';
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock',
    '0e984725-c51c-4bf4-9960-e1c80e27aba0' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::route_expired,
        .id = "route-expired",
        .severity = Severity::error,
        .sentence = "The route that a message needs has expired.",
        .remedy = "Create a route without a lifetime.",
        .rules = {"EXPIRY-1"},
        .example_command = "where",
        .example_language = "json",
        .example = R"(
{"sys.routes": [{"database_name": "Sales", "name": "ToStock", "remote_service_name": "Stock",
                 "lifetime": "2020-01-01T00:00:00", "address": "TCP://parts:4022"}],
 "sys.transmission_queue": [{"database_name": "Sales", "to_service_name": "Stock"}]})",
    },
    KindEntry{
        .kind = Kind::route_in_another_database,
        .id = "route-in-another-database",
        .severity = Severity::error,
        .sentence = "The route that a message needs exists only in another database.",
        .remedy = "Create the route in the sending database too.",
        .rules = {"SCOPE-1", "SCOPE-2"},
        .example_command = "where",
        .example = R"(
USE msdb;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::route_with_wrong_address,
        .id = "route-with-wrong-address",
        .severity = Severity::error,
        .sentence = "A route has a malformed address, or leads to the wrong server or port.",
        .remedy = "Correct the address.",
        .rules = {"DEFINE-6", "SEND-1"},
        .example_command = "where",
        .example = R"(
:connect sales
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;
GO
:connect parts
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4023)
    FOR SERVICE_BROKER (AUTHENTICATION = WINDOWS);
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);)",
    },
    KindEntry{
        .kind = Kind::route_missing,
        .id = "route-missing",
        .severity = Severity::error,
        .sentence = "No route leads to the service.",
        .remedy = "Create a route.",
        .rules = {"MATCH-7", "CHOOSE-5"},
        .example_command = "where",
        .example = R"(
:connect sales
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;
GO
:connect parts
USE Parts;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);)",
    },
    KindEntry{
        .kind = Kind::service_missing,
        .id = "service-missing",
        .severity = Severity::error,
        .sentence = "A message is routed to a server or database that lacks its service.",
        .remedy = "Create the service, or correct the route.",
        .rules = {"CHOOSE-2", "CHOOSE-5"},
        .example_command = "where",
        .example = R"(
CREATE DATABASE Sales;
GO
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::message_to_another_service,
        .id = "message-to-another-service",
        .severity = Severity::error,
        .sentence = "The dialog has a misspelled service name, or the name of a route.",
        .remedy = "Begin a new dialog with the correct name.",
        .rules = {"NAME-1"},
        .example_command = "where",
        .example = R"(
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::message_to_another_identifier,
        .id = "message-to-another-identifier",
        .severity = Severity::error,
        .sentence = "A dialog or event notification names a broker identifier that the service's database "
                    "does not have.",
        .remedy = "Recreate it with the current service_broker_guid.",
        .rules = {"MATCH-1", "LOCATE-1"},
        .example_command = "where",
        .example = R"(
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE SERVICE Stock ON QUEUE StockQueue ([DEFAULT]);
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock', 'Parts' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::duplicate_broker_identifier,
        .id = "duplicate-broker-identifier",
        .severity = Severity::error,
        .sentence = "A copy of a database receives messages meant for the original.",
        .remedy = "Correct the route, and keep the broker enabled in only one copy.",
        .rules = {"REPLY-1", "LOCATE-1"},
        .example_command = "where --to Stock --from Sales",
        .example_language = "json",
        .example = R"(
{"instances": [
 {"name": "sales", "instance": {"addresses": ["TCP://sales:4022"], "databases": [
  {"name": "msdb"},
  {"name": "Sales", "service_broker_guid": "6f9619ff-8b86-d011-b42d-00c04fc964ff",
   "services": ["Orders"], "routes": [{"name": "Out", "address": "TCP://parts:4022"}]}]}},
 {"name": "parts", "instance": {"addresses": ["TCP://parts:4022"], "databases": [
  {"name": "msdb", "routes": [{"name": "Here", "address": "LOCAL"}]},
  {"name": "Parts", "services": ["Stock"], "routes": [{"name": "Here", "address": "LOCAL"}]},
  {"name": "SalesCopy", "service_broker_guid": "6f9619ff-8b86-d011-b42d-00c04fc964ff",
   "services": ["Orders"]}]}}]})",
    },
    KindEntry{
        .kind = Kind::endpoint_stopped,
        .id = "endpoint-stopped",
        .severity = Severity::error,
        .sentence = "A route needs a Service Broker endpoint that is stopped or disabled.",
        .remedy = "Start the endpoint.",
        .example_command = "where",
        .example = R"(
CREATE ENDPOINT Broker STATE = STOPPED AS TCP (LISTENER_PORT = 4022)
    FOR SERVICE_BROKER (AUTHENTICATION = WINDOWS);
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
    KindEntry{
        .kind = Kind::endpoint_missing,
        .id = "endpoint-missing",
        .severity = Severity::error,
        .sentence = "A route needs a Service Broker endpoint, and the server has none.",
        .remedy = "Create an endpoint.",
        .example_command = "where",
        .example = R"(
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022)
    FOR SERVICE_BROKER (AUTHENTICATION = WINDOWS);
DROP ENDPOINT Broker;
USE Sales;
CREATE SERVICE Orders ON QUEUE OrderQueue;
CREATE ROUTE ToStock WITH SERVICE_NAME = 'Stock', ADDRESS = 'TCP://parts:4022';
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE Orders TO SERVICE 'Stock' WITH ENCRYPTION = OFF;)",
    },
};

}  // namespace

Topic cause_topic() { return {"Causes of blocked messages", cause_kinds}; }

}  // namespace ssbroute::diagnosis
