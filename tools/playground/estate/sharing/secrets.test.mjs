import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withoutSecrets } from './secrets.mjs';

const cleaned = (script) => withoutSecrets([script], '').scripts[0];
const literal = (text) => `N'${text.replaceAll("'", "''")}'`;
const route = "CREATE ROUTE R WITH SERVICE_NAME = 'PasswordReset', ADDRESS = 'TCP://secret:4022';";

// In each script, § marks the place of the secret.
const statements = [
    "CREATE MASTER KEY ENCRYPTION BY PASSWORD = '§';",
    "create login L with password/* new */=\n N'§', check_policy = off",
    "ALTER LOGIN L WITH PASSWORD = '§' OLD_PASSWORD = '§'",
    "CREATE CREDENTIAL C WITH IDENTITY = 'me', SECRET = '§'",
    "CREATE SYMMETRIC KEY K WITH KEY_SOURCE = '§', IDENTITY_VALUE = '§' ENCRYPTION BY CERTIFICATE C",
    "BACKUP CERTIFICATE C TO FILE = 'c.cer' WITH PRIVATE KEY (FILE = 'c.pvk', ENCRYPTION BY PASSWORD = '§')",
    "EXEC master..sp_addlinkedsrvlogin 'far', 'false', NULL, 'me', '§'",
    "EXEC @result = sp_addlinkedsrvlogin @rmtsrvname = 'far', @rmtpassword = '§'",
    "sp_addlogin 'me', '§'",
    "EXEC sp_setapprole 'role', {Encrypt N'§'}, 'odbc'",
    "EXEC sp_executesql N'EXEC sp_addlogin @n, @v', N'@n sysname, @v sysname', 'me', '§'",
    "SELECT EncryptByPassPhrase('§', Card) FROM T",
    "SELECT * FROM OPENROWSET('SQLNCLI', 'far'; 'me'; '§', 'SELECT 1')",
    "DECLARE @a int = 1, @p AS nvarchar(max) = N'§'; EXEC ('OPEN MASTER KEY DECRYPTION BY PASSWORD = ''' + @p + '''')",
    "SET @a = '§'; SELECT @B = @a; SET @sql = 'CREATE LOGIN L WITH PASSWORD = ' + QUOTENAME(@b, '''') + ', DEFAULT_DATABASE = D'",
    "EXEC ('CREATE LOGIN L WITH PASSWORD = ' + QUOTENAME('§', '''') + '; PRINT ''done''')",
    "SET @p = '§'; SET @sql = 'CREATE LOGIN L WITH PASSWORD = '; SET @sql += CHAR(39); SET @sql = @sql + @p + CHAR(39)",
    "SET @p = '§'; SET @sql = CONCAT('CREATE LOGIN ', QUOTENAME(@login), ' WITH PASSWORD = ''', REPLACE(@p, '''', ''''''), '''')",
    "SET @DbPassword = CASE @stage WHEN 'test' THEN '§' ELSE '§' END",
    "CREATE PROC dbo.AddKey @name sysname, @p sysname AS EXEC ('ALTER LOGIN L WITH PASSWORD = ''' + @p + '''')\nGO\nEXEC AddKey 'kept', '§'",
];

for (const statement of statements) {
    test(`removes the secret from ${statement.replaceAll('\n', ' ')}`, () => {
        const forms = [(sql) => sql, (sql) => `EXEC (${literal(sql)})`, (sql) => `EXEC sp_executesql ${literal(`EXEC (${literal(sql)})`)}`];
        for (const secret of ['hush', "it''s -- /* so; secret"]) {
            for (const form of forms) {
                const script = (value) => `${route}\n${form(`${statement.replaceAll('§', value)}\n${route}`)}\n${route}`;
                assert.equal(cleaned(script(secret)), script('REMOVED'));
            }
        }
    });
}

const lines = [
    ':connect sales -U me -P §',
    ':CONNECT sales -P§ -U me',
    '-- :connect sales -U me -P §',
    '!!sqlcmd -S sales -P § -Q "SELECT 1"',
    "EXEC xp_cmdshell 'bcp T out t.dat -U me -P §'",
    ":setvar Key §\nCREATE MASTER KEY ENCRYPTION BY PASSWORD = '$(key)'",
    ':setvar Key §\n:connect sales -U me -P $(Key)',
    ':setvar SQLCMDPASSWORD §',
    "EXEC sp_addlinkedserver 'far', @provstr = 'Server=far;Pwd=§;Uid=me'",
    "SELECT * FROM OPENROWSET('MSOLEDBSQL', 'Server=far; Password = §', 'SELECT 1')",
    'CREATE LOGIN L WITH PASSWORD = "§"',
    'EXEC sp_addlogin me, §',
    'EXEC sp_addlogin @loginame = me, @passwd = §',
    "BULK INSERT T FROM 'https://store/t.csv?sv=1&sig=§'",
    '-- The password is §',
    "/* Don't run /* this */ it's old:\nCREATE LOGIN L WITH PASSWORD =\n'§' */",
    "Don't skip this step.\nCREATE LOGIN L WITH PASSWORD = '§'",
    "PRINT 'Password: §'",
    '<Connection>Data Source=far;Password=§</Connection>',
    '{"user": "me", "password": "§"}',
];

for (const line of lines) {
    test(`removes the secret from ${line.replaceAll('\n', ' ')}`, () => {
        assert.equal(cleaned(`${line.replace('§', 'hush')}\n${route}`), `${line.replace('§', 'REMOVED')}\n${route}`);
    });
}

test('removes quoted options, hashes and private keys, but no public key', () => {
    assert.equal(cleaned(':connect a -P "two words" -U me'), ':connect a -P REMOVED -U me');
    assert.equal(cleaned('CREATE LOGIN L WITH PASSWORD = 0x0200AB HASHED'), 'CREATE LOGIN L WITH PASSWORD = REMOVED HASHED');
    const certificate = (key) => `CREATE CERTIFICATE C FROM BINARY = 0x3082 WITH PRIVATE KEY (BINARY = ${key})`;
    assert.equal(cleaned(certificate('0x1EF1B5B0')), certificate('REMOVED'));
});

test('removes the credentials of net use', () => {
    const command = (rest) => String.raw`EXEC xp_cmdshell 'net use Z: \\files\keys ${rest}'`;
    for (const rest of ['hush /user:me', '/user:me hush']) assert.equal(cleaned(command(rest)), command('REMOVED'));
});

test('removes a secret that is split, or that fills a template', () => {
    for (const script of [
        "EXEC ('CREATE LOGIN L WITH PASSWORD = ''hu' + 'sh''')",
        "EXEC (REPLACE('CREATE LOGIN L WITH PASSWORD = ''<value>''', '<value>', 'hush'))",
        "SET @sql = FORMATMESSAGE('CREATE LOGIN L WITH PASSWORD = ''%s''', 'hush')",
    ]) {
        assert.doesNotMatch(cleaned(script), /hu|sh/u);
    }
});

test('removes a distinctive secret wherever it is repeated', () => {
    assert.equal(cleaned("CREATE LOGIN L WITH PASSWORD = 'Tr0ub4dor' -- was Tr0ub4dor too"), "CREATE LOGIN L WITH PASSWORD = 'REMOVED' -- was REMOVED too");
});

test('follows SQLCMD variables and parameters across files', () => {
    const files = (secret) => [
        "CREATE LOGIN L WITH PASSWORD = '$(A)$(B)$(C)'; CREATE PROC P @value sysname AS EXEC sp_addlogin 'me', @value",
        `:setvar A ${secret}\nEXEC P @value = '${secret}'`,
        `<SqlCmdVariable Include="B">\n<DefaultValue>${secret}</DefaultValue>`,
        "DECLARE @value sysname = 'OrderParts'",
    ];
    assert.deepEqual(withoutSecrets(files('hush'), 'Host=sales\nC=hush'), { scripts: files('REMOVED'), variables: 'Host=sales\nC=REMOVED' });
});

test('keeps a script without secrets as it is', () => {
    const script = `-- Set the environment variable SQLCMDPASSWORD to the password of this login.
:setvar Host sales
:connect $(Host) -U $(SqlLogin) -P $(SQLCMDPASSWORD)
DECLARE @PasswordService sysname = 'urn:secret:reset';
UPDATE Users SET Password = NewPassword WHERE Password = '';
BEGIN DIALOG @h FROM SERVICE [Password] TO SERVICE @PasswordService;
${route}`;
    assert.equal(cleaned(script), script);
});

test('keeps the line numbers', () => assert.equal(cleaned("PASSWORD = 'a\nb'"), "PASSWORD = 'REMOVED\n'"));
