-- DEFINE-10. A route to the dynamic routing service must not specify an identifier. Source: CREATE ROUTE, argument SERVICE_NAME.
-- The error number is not known.

USE ssbroute_definitions;
-- refused: DEFINE-10
CREATE ROUTE Identified WITH SERVICE_NAME = 'SQL/ServiceBroker/BrokerConfiguration', BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'LOCAL';
GO

USE ssbroute_definitions;
-- taken
CREATE ROUTE Asking WITH SERVICE_NAME = 'SQL/ServiceBroker/BrokerConfiguration', ADDRESS = 'LOCAL';
GO
