-- DEFINE-4. A route with an identifier must specify a service name. Source: message 9662.

USE ssbroute_definitions;
-- refused: DEFINE-4 (9662)
CREATE ROUTE IdentifierAlone WITH BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'TCP://one.example:4022';
GO

USE ssbroute_definitions;
-- taken
CREATE ROUTE WithServiceName WITH SERVICE_NAME = 'OrderParts', BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'TCP://one.example:4022';
GO
