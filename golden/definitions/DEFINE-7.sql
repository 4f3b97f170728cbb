-- DEFINE-7. A TRANSPORT route must not specify a service name, and therefore cannot have an identifier.
-- Source: CREATE ROUTE, argument ADDRESS; message 9745.

USE ssbroute_definitions;
-- taken
CREATE ROUTE Anywhere WITH ADDRESS = 'TRANSPORT';
GO

USE ssbroute_definitions;
-- refused: DEFINE-7 (9745)
CREATE ROUTE ToService WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TRANSPORT';
GO

USE ssbroute_definitions;
-- DEFINE-4 rejects an identifier without a service name.
-- refused: DEFINE-4 (9662)
CREATE ROUTE ToIdentifier WITH BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'TRANSPORT';
GO
