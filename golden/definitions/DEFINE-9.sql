-- DEFINE-9. The address and the mirror address of a route must differ. Source: message 9747.

USE ssbroute_definitions;
-- refused: DEFINE-9 (9747)
CREATE ROUTE Same WITH SERVICE_NAME = 'OrderParts', BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'TCP://one.example:4022', MIRROR_ADDRESS = 'TCP://one.example:4022';
GO

USE ssbroute_definitions;
-- Host names are case-insensitive, so these addresses are equal.
-- refused: DEFINE-9 (9747)
CREATE ROUTE SameHost WITH SERVICE_NAME = 'OrderParts', BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'TCP://one.example:4022', MIRROR_ADDRESS = 'TCP://ONE.example:4022';
GO

USE ssbroute_definitions;
-- taken
CREATE ROUTE OtherPort WITH SERVICE_NAME = 'OrderParts', BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'TCP://one.example:4022', MIRROR_ADDRESS = 'TCP://one.example:4023';
GO
