IF EXISTS (SELECT * FROM sys.routes WHERE name = 'ToParts')
    DROP ROUTE ToParts;
CREATE ROUTE ToParts WITH SERVICE_NAME = 'OrderParts', ADDRESS = '$(PartsAddress)';
