-- DEFINE-11. Route names must be unique within a database. Source: sys.routes, column name.

USE ssbroute_definitions;
-- taken
CREATE ROUTE Parts WITH ADDRESS = 'TCP://one.example:4022';
GO

USE ssbroute_definitions;
-- refused: DEFINE-11 (2714)
CREATE ROUTE Parts WITH ADDRESS = 'TCP://two.example:4022';
GO

USE ssbroute_definitions_2;
-- Another database can use the same name.
-- taken
CREATE ROUTE Parts WITH ADDRESS = 'TCP://two.example:4022';
GO
