-- Temporary procedures that print the evidence. They disappear with the connection.
IF OBJECT_ID('tempdb..#ssbroute_print') IS NOT NULL DROP PROCEDURE #ssbroute_print;
IF OBJECT_ID('tempdb..#ssbroute_print_run') IS NOT NULL DROP PROCEDURE #ssbroute_print_run;
IF OBJECT_ID('tempdb..#ssbroute_print_case') IS NOT NULL DROP PROCEDURE #ssbroute_print_case;
IF OBJECT_ID('tempdb..#ssbroute_read_database') IS NOT NULL DROP PROCEDURE #ssbroute_read_database;
IF OBJECT_ID('tempdb..#ssbroute_read_events') IS NOT NULL DROP PROCEDURE #ssbroute_read_events;
GO
-- Short PRINT lines are neither truncated nor wrapped at the client's default widths.
CREATE PROCEDURE #ssbroute_print @json nvarchar(max) AS
BEGIN
    DECLARE @width int = 68, @lines int = 0;
    WHILE LEN(@json) > @lines * @width
    BEGIN
        PRINT N'ssbroute|' + SUBSTRING(@json, @lines * @width + 1, @width) + N'|';
        SET @lines += 1;
    END;
    PRINT CONCAT(N'ssbroute=', @lines);
END;
GO
-- The column lists show whether this version can report the address of the next hop. A server can lack these
-- views, and CATCH handles a missing view only if the query is dynamic SQL.
CREATE PROCEDURE #ssbroute_print_run AS
BEGIN
    DECLARE @event_columns nvarchar(max), @trace_columns nvarchar(max), @events_error nvarchar(max);
    DECLARE @endpoint_state nvarchar(60);
    IF OBJECT_ID('sys.service_broker_endpoints') IS NOT NULL
        EXEC sys.sp_executesql N'SET @state = (SELECT state_desc FROM sys.service_broker_endpoints);',
            N'@state nvarchar(60) OUTPUT', @endpoint_state OUTPUT;
    BEGIN TRY
        EXEC sys.sp_executesql N'SET @json = (SELECT name, type_name FROM sys.dm_xe_object_columns
            WHERE object_name = N''broker_message_classify'' FOR JSON PATH);',
            N'@json nvarchar(max) OUTPUT', @event_columns OUTPUT;
        EXEC sys.sp_executesql N'SET @json = (SELECT trace_column_id FROM sys.trace_event_bindings
            WHERE trace_event_id = 141 FOR JSON PATH);', N'@json nvarchar(max) OUTPUT', @trace_columns OUTPUT;
    END TRY
    BEGIN CATCH
        SET @events_error = CONCAT(ERROR_NUMBER(), ': ', ERROR_MESSAGE());
    END CATCH;
    DECLARE @json nvarchar(max) = (
        SELECT 1 AS ssbroute_results,
            CAST(SERVERPROPERTY('ProductVersion') AS nvarchar(128)) AS product_version,
            @@VERSION AS full_version,
            CAST(SERVERPROPERTY('Collation') AS nvarchar(128)) AS server_collation,
            @endpoint_state AS endpoint_state,
            JSON_QUERY(@event_columns) AS event_columns, JSON_QUERY(@trace_columns) AS trace_columns,
            @events_error AS events_error
        FOR JSON PATH, WITHOUT_ARRAY_WRAPPER);
    EXEC #ssbroute_print @json;
END;
GO
CREATE PROCEDURE #ssbroute_print_case
    @id nvarchar(400), @fingerprint char(16), @conversation uniqueidentifier = NULL,
    @databases nvarchar(max) = NULL, @events nvarchar(max) = NULL, @events_error nvarchar(max) = NULL,
    @error nvarchar(max) = NULL AS
BEGIN
    DECLARE @json nvarchar(max) = (
        SELECT @id AS id, @fingerprint AS fingerprint, @conversation AS conversation_id, @error AS [error],
            JSON_QUERY(@databases) AS [databases], JSON_QUERY(@events) AS [events], @events_error AS events_error
        FOR JSON PATH, WITHOUT_ARRAY_WRAPPER);
    EXEC #ssbroute_print @json;
END;
GO
-- Runs inside the database, because transmission_status may depend on the current database.
CREATE PROCEDURE #ssbroute_read_database @name sysname, @databases nvarchar(max) OUTPUT AS
BEGIN
    DECLARE @execute nvarchar(300) = QUOTENAME(@name) + N'.sys.sp_executesql', @json nvarchar(max);
    EXEC @execute N'SET @json = (
        SELECT d.name, d.service_broker_guid, d.is_broker_enabled,
            (SELECT r.name, r.remote_service_name, r.broker_instance, r.lifetime, r.address, r.mirror_address
                FROM sys.routes AS r FOR JSON PATH) AS routes,
            (SELECT e.conversation_id, e.conversation_handle, CAST(e.is_initiator AS bit) AS is_initiator,
                    e.state_desc, e.far_service, e.far_broker_instance
                FROM sys.conversation_endpoints AS e FOR JSON PATH) AS conversation_endpoints,
            (SELECT t.conversation_handle, t.to_service_name, t.message_type_name, t.transmission_status,
                    CAST(TRY_CAST(t.message_body AS xml) AS nvarchar(max)) AS body
                FROM sys.transmission_queue AS t FOR JSON PATH) AS transmission_queue,
            (SELECT q.conversation_handle, q.service_name, q.message_type_name,
                    CAST(TRY_CAST(q.message_body AS xml) AS nvarchar(max)) AS body
                FROM dbo.ssbroute_case_queue AS q WITH (NOLOCK) FOR JSON PATH) AS received,
            GETUTCDATE() AS read_at
        FROM sys.databases AS d WHERE d.database_id = DB_ID()
        FOR JSON PATH, WITHOUT_ARRAY_WRAPPER);', N'@json nvarchar(max) OUTPUT', @json OUTPUT;
    SET @databases = JSON_MODIFY(COALESCE(@databases, N'[]'), 'append $', JSON_QUERY(@json));
END;
GO
-- Events of other conversations never reach the results.
CREATE PROCEDURE #ssbroute_read_events @conversation uniqueidentifier, @events nvarchar(max) OUTPUT AS
BEGIN
    DECLARE @buffer xml = (
        SELECT TRY_CAST(t.target_data AS xml)
        FROM sys.dm_xe_session_targets AS t
        JOIN sys.dm_xe_sessions AS s ON s.address = t.event_session_address
        WHERE s.name = N'ssbroute_case_events' AND t.target_name = N'ring_buffer');
    SET @events = (
        SELECT e.item.value('@name', 'nvarchar(128)') AS name,
            e.item.value('@timestamp', 'nvarchar(40)') AS raised_at,
            (SELECT f.item.value('@name', 'nvarchar(128)') AS name,
                    f.item.value('(value)[1]', 'nvarchar(4000)') AS [value],
                    f.item.value('(text)[1]', 'nvarchar(4000)') AS [text]
                FROM e.item.nodes('data') AS f(item) FOR JSON PATH) AS fields
        FROM @buffer.nodes('/RingBufferTarget/event') AS e(item)
        WHERE TRY_CAST(e.item.value('(data[@name="conversation_id"]/value)[1]', 'nvarchar(40)')
            AS uniqueidentifier) = @conversation
        ORDER BY raised_at
        FOR JSON PATH);
END;
GO
