-- DEFINE-5. The two addresses of a mirrored route must be real network addresses, neither LOCAL nor TRANSPORT.
-- Source: CREATE ROUTE, argument MIRROR_ADDRESS; message 9743.

USE ssbroute_definitions;
-- refused: DEFINE-5 (9743)
CREATE ROUTE MirroredLocal WITH SERVICE_NAME = 'OrderParts', BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'LOCAL', MIRROR_ADDRESS = 'TCP://two.example:4022';
GO

USE ssbroute_definitions;
-- refused: DEFINE-5 (9743)
CREATE ROUTE MirrorIsTransport WITH SERVICE_NAME = 'OrderParts', BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'TCP://one.example:4022', MIRROR_ADDRESS = 'TRANSPORT';
GO

USE ssbroute_definitions;
-- taken
CREATE ROUTE Parts WITH SERVICE_NAME = 'OrderParts', BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'TCP://one.example:4022', MIRROR_ADDRESS = 'TCP://two.example:4022';
GO

USE ssbroute_definitions;
-- refused: DEFINE-5 (9743)
ALTER ROUTE Parts WITH ADDRESS = 'LOCAL';
GO
