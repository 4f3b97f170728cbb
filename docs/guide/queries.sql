-- Exports the Service Broker configuration of a server (SQL Server 2016 or later) for ssbroute.
-- Read-only. It collects no message bodies, keys or passwords. Not tested against SQL Server.
-- Run it as a sysadmin; with any other login, the export is marked as incomplete.
--
--   sqlcmd -S SERVER -E -N -b -y 0 -w 65535 -u -i queries.sql -o export.json
--   ssbroute where export.json
--
-- A default installation has a self-signed certificate. To trust it, add -C:
--
--   sqlcmd -S SERVER -E -C -N -b -y 0 -w 65535 -u -i queries.sql -o export.json
--
-- If go-sqlcmd reports a "negative serial number", also set the environment variable GODEBUG=x509negativeserial=1.
--
-- In SSMS, send the results to a grid and save the grid.
SET NOCOUNT ON;
-- Open transactions that send or receive can block the conversation views.
SET LOCK_TIMEOUT 5000;

DECLARE @is_sysadmin bit = ISNULL(IS_SRVROLEMEMBER(N'sysadmin'), 0);

-- Both batches run inside each database. Every list that they return is JSON objects separated by commas.
-- The left joins produce a row for an empty view, to tell "none" from "not read".
DECLARE @read_catalog nvarchar(max) = N'
SET @routes = (
    SELECT DB_NAME() AS database_name, r.name, r.remote_service_name, r.broker_instance, r.lifetime,
           r.address, r.mirror_address
    FROM (SELECT 1 AS one) AS one_row
    LEFT JOIN sys.routes AS r ON 1 = 1
    FOR JSON PATH, WITHOUT_ARRAY_WRAPPER);
SET @services = (
    SELECT DB_NAME() AS database_name, s.name,
           CASE WHEN s.service_id IS NOT NULL
                THEN (SELECT COUNT(*) FROM sys.service_contract_usages AS u WHERE u.service_id = s.service_id)
           END AS contracts,
           SCHEMA_NAME(q.schema_id) AS queue_schema, q.name AS queue_name, q.is_enqueue_enabled
    FROM (SELECT 1 AS one) AS one_row
    LEFT JOIN sys.services AS s ON 1 = 1
    LEFT JOIN sys.service_queues AS q ON q.object_id = s.service_queue_id
    FOR JSON PATH, WITHOUT_ARRAY_WRAPPER);
SET @contracts = (
    SELECT DB_NAME() AS database_name, s.name AS service_name, c.name AS service_contract_name
    FROM sys.service_contract_usages AS u
    JOIN sys.services AS s ON s.service_id = u.service_id
    JOIN sys.service_contracts AS c ON c.service_contract_id = u.service_contract_id
    FOR JSON PATH, WITHOUT_ARRAY_WRAPPER);
SET @bindings = (
    SELECT DB_NAME() AS database_name, b.remote_service_name
    FROM (SELECT 1 AS one) AS one_row
    LEFT JOIN sys.remote_service_bindings AS b ON 1 = 1
    FOR JSON PATH, WITHOUT_ARRAY_WRAPPER);
SET @has_master_key = (SELECT COUNT(*) FROM sys.symmetric_keys WHERE name = N''##MS_DatabaseMasterKey##'');
SET @dbo_sid = (SELECT sid FROM sys.database_principals WHERE name = N''dbo'');';

DECLARE @read_queue nvarchar(max) = N'
SET @queue = (
    SELECT DB_NAME() AS database_name, q.to_service_name, q.to_broker_instance, q.from_service_name,
           q.service_contract_name, e.is_initiator, q.transmission_status,
           COUNT(*) AS message_count, MIN(q.enqueue_time) AS enqueue_time,
           MAX(q.enqueue_time) AS newest_enqueue_time
    FROM (SELECT conversation_handle, to_broker_instance, transmission_status, enqueue_time,
                 to_service_name COLLATE Latin1_General_BIN2 AS to_service_name,
                 from_service_name COLLATE Latin1_General_BIN2 AS from_service_name,
                 service_contract_name COLLATE Latin1_General_BIN2 AS service_contract_name
          FROM sys.transmission_queue) AS q
    LEFT JOIN sys.conversation_endpoints AS e ON e.conversation_handle = q.conversation_handle
    GROUP BY q.to_service_name, q.to_broker_instance, q.from_service_name, q.service_contract_name,
             e.is_initiator, q.transmission_status
    FOR JSON PATH, WITHOUT_ARRAY_WRAPPER);';

DECLARE @all_databases nvarchar(max) = N'', @all_routes nvarchar(max) = N'', @all_services nvarchar(max) = N'',
        @all_contracts nvarchar(max) = N'', @all_bindings nvarchar(max) = N'', @all_queues nvarchar(max) = N'';
DECLARE @routes nvarchar(max), @services nvarchar(max), @contracts nvarchar(max), @bindings nvarchar(max),
        @queue nvarchar(max), @has_master_key bit, @dbo_sid varbinary(85), @role nvarchar(60),
        @read_error nvarchar(4000), @queue_error nvarchar(4000), @batch nvarchar(max);
DECLARE @id int, @name sysname, @state nvarchar(60), @replica_id uniqueidentifier, @group_id uniqueidentifier;

DECLARE each_database CURSOR LOCAL STATIC READ_ONLY FOR
    SELECT database_id, name, state_desc, replica_id
    FROM sys.databases
    WHERE source_database_id IS NULL  -- a snapshot has no running broker
    ORDER BY database_id;
OPEN each_database;
FETCH NEXT FROM each_database INTO @id, @name, @state, @replica_id;
WHILE @@FETCH_STATUS = 0
BEGIN
    SELECT @has_master_key = NULL, @dbo_sid = NULL, @read_error = NULL, @queue_error = NULL;
    SET @role = (SELECT mirroring_role_desc FROM sys.database_mirroring WHERE database_id = @id);
    SET @group_id = (SELECT group_id FROM sys.availability_replicas WHERE replica_id = @replica_id);
    -- Without VIEW SERVER STATE, this view raises an error.
    IF @replica_id IS NOT NULL AND @is_sysadmin = 1
        SET @role = (SELECT MAX(role_desc) FROM sys.dm_hadr_availability_replica_states
                     WHERE replica_id = @replica_id);
    -- The forwarder of a distributed availability group is a primary replica, but only a read-only copy.
    IF @role = N'PRIMARY' AND CONVERT(nvarchar(128), DATABASEPROPERTYEX(@name, 'Updateability')) = N'READ_ONLY'
        SET @role = N'SECONDARY';

    IF @state <> N'ONLINE'
        SET @read_error = N'The database is ' + @state + N'.';
    ELSE
    BEGIN TRY
        SET @batch = N'USE ' + QUOTENAME(@name) + N';' + @read_catalog;
        EXEC sys.sp_executesql @batch,
            N'@routes nvarchar(max) OUTPUT, @services nvarchar(max) OUTPUT, @contracts nvarchar(max) OUTPUT,
              @bindings nvarchar(max) OUTPUT, @has_master_key bit OUTPUT, @dbo_sid varbinary(85) OUTPUT',
            @routes OUTPUT, @services OUTPUT, @contracts OUTPUT, @bindings OUTPUT, @has_master_key OUTPUT,
            @dbo_sid OUTPUT;
        IF @routes <> N'' SET @all_routes += N',' + @routes;
        IF @services <> N'' SET @all_services += N',' + @services;
        IF @contracts <> N'' SET @all_contracts += N',' + @contracts;
        IF @bindings <> N'' SET @all_bindings += N',' + @bindings;
    END TRY
    BEGIN CATCH
        SET @read_error = ERROR_MESSAGE();
    END CATCH;

    -- A readable secondary would repeat the messages of its primary.
    IF @read_error IS NULL AND ISNULL(@role, N'') <> N'SECONDARY'
    BEGIN TRY
        SET @batch = N'USE ' + QUOTENAME(@name) + N';' + @read_queue;
        EXEC sys.sp_executesql @batch, N'@queue nvarchar(max) OUTPUT', @queue OUTPUT;
        IF @queue <> N'' SET @all_queues += N',' + @queue;
    END TRY
    BEGIN CATCH
        SET @queue_error = ERROR_MESSAGE();
    END CATCH;

    SET @all_databases += N',' + (
        SELECT @name AS name, d.service_broker_guid, d.is_broker_enabled, d.is_trustworthy_on,
               d.is_master_key_encrypted_by_server, d.is_read_only, d.user_access_desc,
               CASE WHEN @is_sysadmin = 1 THEN @has_master_key END AS has_master_key,
               CASE WHEN @is_sysadmin = 0 OR @dbo_sid IS NULL THEN NULL
                    WHEN d.owner_sid = @dbo_sid AND SUSER_SNAME(d.owner_sid) IS NOT NULL THEN 1
                    ELSE 0 END AS has_valid_owner,
               @role AS role_desc, @group_id AS group_id, @read_error AS read_error, @queue_error AS queue_error
        FROM (SELECT 1 AS one) AS one_row
        LEFT JOIN sys.databases AS d ON d.database_id = @id
        FOR JSON PATH, WITHOUT_ARRAY_WRAPPER);
    FETCH NEXT FROM each_database INTO @id, @name, @state, @replica_id;
END;
CLOSE each_database;
DEALLOCATE each_database;

DECLARE @listeners nvarchar(max);
IF @is_sysadmin = 1 AND CONVERT(int, SERVERPROPERTY('IsHadrEnabled')) = 1
    SET @listeners = (
        SELECT l.dns_name, a.ip_address, l.group_id
        FROM sys.availability_group_listeners AS l
        LEFT JOIN sys.availability_group_listener_ip_addresses AS a ON a.listener_id = l.listener_id
        FOR JSON PATH);

-- STUFF removes the leading comma.
SELECT
    (SELECT CONVERT(nvarchar(128), SERVERPROPERTY('ServerName')) AS server_name,
            CONVERT(nvarchar(128), SERVERPROPERTY('MachineName')) AS machine_name,
            CONVERT(nvarchar(128), SERVERPROPERTY('ProductVersion')) AS product_version,
            CONVERT(int, SERVERPROPERTY('EngineEdition')) AS engine_edition,
            @is_sysadmin AS is_sysadmin,
            GETUTCDATE() AS utc_time
     FOR JSON PATH) AS [server_properties],
    JSON_QUERY(CONCAT(N'[', STUFF(@all_databases, 1, 1, N''), N']')) AS [sys.databases],
    (SELECT b.name, b.is_message_forwarding_enabled, b.state_desc, t.port
     FROM sys.service_broker_endpoints AS b
     LEFT JOIN sys.tcp_endpoints AS t ON t.endpoint_id = b.endpoint_id
     FOR JSON PATH) AS [sys.service_broker_endpoints],
    JSON_QUERY(@listeners) AS [sys.availability_group_listeners],
    JSON_QUERY(CONCAT(N'[', STUFF(@all_routes, 1, 1, N''), N']')) AS [sys.routes],
    JSON_QUERY(CONCAT(N'[', STUFF(@all_services, 1, 1, N''), N']')) AS [sys.services],
    JSON_QUERY(CONCAT(N'[', STUFF(@all_contracts, 1, 1, N''), N']')) AS [sys.service_contract_usages],
    JSON_QUERY(CONCAT(N'[', STUFF(@all_bindings, 1, 1, N''), N']')) AS [sys.remote_service_bindings],
    JSON_QUERY(CONCAT(N'[', STUFF(@all_queues, 1, 1, N''), N']')) AS [sys.transmission_queue]
FOR JSON PATH, WITHOUT_ARRAY_WRAPPER;
