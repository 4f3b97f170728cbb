-- DEFINE-1. A route option must not be an empty string. Source: message 9659.

USE ssbroute_definitions;
-- refused: DEFINE-1 (9659)
CREATE ROUTE EmptyService WITH SERVICE_NAME = '', ADDRESS = 'LOCAL';
GO

USE ssbroute_definitions;
-- refused: DEFINE-1 (9659)
CREATE ROUTE EmptyIdentifier WITH SERVICE_NAME = 'OrderParts', BROKER_INSTANCE = '', ADDRESS = 'LOCAL';
GO

USE ssbroute_definitions;
-- An empty string is also not a valid address.
-- refused: DEFINE-1 (9659), DEFINE-6 (9744)
CREATE ROUTE EmptyAddress WITH SERVICE_NAME = 'OrderParts', ADDRESS = '';
GO

USE ssbroute_definitions;
-- Two empty options produce a single error.
-- refused: DEFINE-1 (9659)
CREATE ROUTE TwoEmpty WITH SERVICE_NAME = '', BROKER_INSTANCE = '', ADDRESS = 'LOCAL';
GO

USE ssbroute_definitions;
-- An omitted option does not count as empty.
-- taken
CREATE ROUTE AddressAlone WITH ADDRESS = 'TCP://one.example:4022';
GO
