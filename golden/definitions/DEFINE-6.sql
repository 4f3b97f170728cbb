-- DEFINE-6. An address must be LOCAL, TRANSPORT, a valid network address or an address without a port.
-- Those are TCP://host:port and TCP://host. Source: CREATE ROUTE, argument ADDRESS and example D; message 9744.

USE ssbroute_definitions;
-- taken
CREATE ROUTE DnsName WITH ADDRESS = 'TCP://parts.example:4022';
GO

USE ssbroute_definitions;
-- taken
CREATE ROUTE IpAddress WITH ADDRESS = 'TCP://192.0.2.1:4022';
GO

USE ssbroute_definitions;
-- As in the routing examples.
-- taken
CREATE ROUTE SlashBehindThePort WITH ADDRESS = 'TCP://host2.example:4022/';
GO

USE ssbroute_definitions;
-- refused: DEFINE-6 (9744)
CREATE ROUTE NoScheme WITH ADDRESS = 'parts.example:4022';
GO

USE ssbroute_definitions;
-- refused: DEFINE-6 (9744)
CREATE ROUTE OtherScheme WITH ADDRESS = 'HTTP://parts.example:4022';
GO

USE ssbroute_definitions;
-- As in example D of CREATE ROUTE, and as reported for SQL Server 2025. The syntax requires the port.
-- taken
CREATE ROUTE NoPort WITH ADDRESS = 'TCP://parts.example';
GO

USE ssbroute_definitions;
-- refused: DEFINE-6 (9744)
CREATE ROUTE CommaBeforeThePort WITH ADDRESS = 'TCP://parts.example,4022';
GO

USE ssbroute_definitions;
-- refused: DEFINE-6 (9744)
CREATE ROUTE PortIsNoNumber WITH ADDRESS = 'TCP://parts.example:broker';
GO

USE ssbroute_definitions;
-- refused: DEFINE-6 (9744)
CREATE ROUTE NoHost WITH ADDRESS = 'TCP://:4022';
GO

USE ssbroute_definitions;
-- refused: DEFINE-6 (9744)
CREATE ROUTE Mirror WITH SERVICE_NAME = 'OrderParts', BROKER_INSTANCE = '0f0e0d0c-0b0a-0908-0706-050403020100', ADDRESS = 'TCP://one.example:4022', MIRROR_ADDRESS = 'two.example';
GO
