-- DEFINE-8. A lifetime must be a positive number of seconds within the server's range. The bounds are not published, and the
-- lower bound of 1 is inferred. Source: CREATE ROUTE, argument LIFETIME; message 9746, which prints the bounds as 32-bit integers.

USE ssbroute_definitions;
-- taken
CREATE ROUTE ASecond WITH LIFETIME = 1, ADDRESS = 'TCP://one.example:4022';
GO

USE ssbroute_definitions;
-- refused: DEFINE-8 (9746)
CREATE ROUTE NoTime WITH LIFETIME = 0, ADDRESS = 'TCP://one.example:4022';
GO

-- A lifetime above 2147483647 is a syntax error in Microsoft's parser, so it cannot show message 9746.
