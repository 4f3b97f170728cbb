-- PARTS01 as it was deployed, without a return route.
:connect PARTS01
CREATE ENDPOINT BrokerEndpoint STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER;
CREATE DATABASE Parts;
GO
USE Parts;
CREATE QUEUE PartsQueue;
CREATE SERVICE OrderParts ON QUEUE PartsQueue ([DEFAULT]);
GO
