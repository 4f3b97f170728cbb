-- DEFINE-1. A route option must not be an empty string. Source: message 9659.
USE Sales;

-- refused: DEFINE-1 (9659)
CREATE ROUTE EmptyService WITH SERVICE_NAME = '', ADDRESS = 'LOCAL';

-- refused: DEFINE-1 (9659)
CREATE ROUTE EmptyIdentifier WITH SERVICE_NAME = 'OrderParts', BROKER_INSTANCE = '', ADDRESS = 'LOCAL';

-- Nor has an empty text the form of an address.
-- refused: DEFINE-1 (9659), DEFINE-6 (9744)
CREATE ROUTE EmptyAddress WITH SERVICE_NAME = 'OrderParts', ADDRESS = '';

-- Two empty options are one refusal.
-- refused: DEFINE-1 (9659)
CREATE ROUTE TwoEmpty WITH SERVICE_NAME = '', BROKER_INSTANCE = '', ADDRESS = 'LOCAL';

-- What is not given is not empty.
-- taken
CREATE ROUTE AddressAlone WITH ADDRESS = 'TCP://one.example:4022';
