CREATE PROCEDURE dbo.SendOrder @order xml AS
DECLARE @dialog uniqueidentifier;
BEGIN DIALOG @dialog FROM SERVICE OrderEntry TO SERVICE 'OrderParts' WITH ENCRYPTION = OFF;
SEND ON CONVERSATION @dialog (@order);
