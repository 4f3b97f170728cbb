-- DEFINE-11. Route names must be unique within a database. Source: sys.routes, column name.
USE Sales;

-- taken
CREATE ROUTE Parts WITH ADDRESS = 'TCP://one.example:4022';

-- refused: DEFINE-11 (2714)
CREATE ROUTE Parts WITH ADDRESS = 'TCP://two.example:4022';

-- In another database the name is free.
USE Shop;

-- taken
CREATE ROUTE Parts WITH ADDRESS = 'TCP://two.example:4022';
