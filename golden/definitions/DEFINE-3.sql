-- DEFINE-3. A route with a mirror address must specify both a service name and an identifier.
-- Source: CREATE ROUTE, argument MIRROR_ADDRESS; message 9661.

USE ssbroute_definitions;
-- taken
CREATE ROUTE Both WITH SERVICE_NAME = 'OrderParts', BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'TCP://one.example:4022', MIRROR_ADDRESS = 'TCP://two.example:4022';
GO

USE ssbroute_definitions;
-- As in example 3 of the routing examples.
-- refused: DEFINE-3 (9661)
CREATE ROUTE NoIdentifier WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://one.example:4022', MIRROR_ADDRESS = 'TCP://two.example:4022';
GO

USE ssbroute_definitions;
-- refused: DEFINE-3 (9661)
CREATE ROUTE Neither WITH ADDRESS = 'TCP://one.example:4022', MIRROR_ADDRESS = 'TCP://two.example:4022';
GO

USE ssbroute_definitions;
-- refused: DEFINE-3 (9661), DEFINE-4 (9662)
CREATE ROUTE NoServiceName WITH BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'TCP://one.example:4022', MIRROR_ADDRESS = 'TCP://two.example:4022';
GO

USE ssbroute_definitions;
-- taken
CREATE ROUTE Later WITH SERVICE_NAME = 'OrderParts', ADDRESS = 'TCP://one.example:4022';
GO

USE ssbroute_definitions;
-- ALTER ROUTE checks the new options together with the route's existing ones.
-- refused: DEFINE-3 (9661)
ALTER ROUTE Later WITH MIRROR_ADDRESS = 'TCP://two.example:4022';
GO

USE ssbroute_definitions;
-- taken
ALTER ROUTE Later WITH BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', MIRROR_ADDRESS = 'TCP://two.example:4022';
GO
