using Actors.Migrations;
using Dapper;
using Npgsql;

namespace Actors.SystemTests.Storage;

public sealed class PostgresSchemaTests
{
    [Fact]
    public async Task Open_TenTimesConcurrentlyOnAnEmptyDatabase_CreatesOneSchema()
    {
        var server = await PostgresServer.GetSharedAsync();
        // Use a long connect timeout, so that a busy machine does not fail the test.
        var options = new PostgresOptions
        {
            ConnectionString = await server.CreateDatabaseAsync(),
            ConnectTimeoutSeconds = 60,
            Modules = SiloModules.All.GetSchemas(),
        };

        var ids = await Task.WhenAll(
            Enumerable
                .Range(0, 10)
                .Select(_ =>
                    Task.Run(() =>
                    {
                        using var source = PostgresSetup.Open(options);
                        return QueryScalar<Guid>(source, "SELECT id FROM storage_generation");
                    })
                )
        );

        Assert.Single(ids.Distinct());
        using var after = PostgresSetup.Open(options);
        Assert.Equal(Chain.Steps.Length, QueryScalar<long>(after, "SELECT count(*) FROM schemaversions"));
    }

    [Fact]
    public async Task Open_AfterMigrating_LeavesTheTimeoutsOnEveryConnection()
    {
        using var source = PostgresSetup.Open(await CreateOptionsAsync() with { MaxConnections = 3 });
        await using var first = await source.OpenConnectionAsync(TestContext.Current.CancellationToken);
        await using var second = await source.OpenConnectionAsync(TestContext.Current.CancellationToken);
        await using var third = await source.OpenConnectionAsync(TestContext.Current.CancellationToken);

        Assert.All([first, second, third], connection =>
        {
            Assert.NotEqual("0", connection.ExecuteScalar<string>("SHOW lock_timeout"));
            Assert.NotEqual("0", connection.ExecuteScalar<string>("SHOW statement_timeout"));
        });
    }

    [Fact]
    public async Task Open_InEveryScript_BuildsIndexesWithoutTheStatementTimeout()
    {
        var options = await CreateOptionsAsync();
        await using var observer = NpgsqlDataSource.Create(options.ConnectionString);
        Execute(
            observer,
            """
            CREATE SCHEMA test;
            CREATE TABLE test.seen (timeout text);
            CREATE FUNCTION test.record_timeout() RETURNS event_trigger LANGUAGE plpgsql
              AS 'BEGIN INSERT INTO test.seen VALUES (current_setting(''statement_timeout'')); END';
            CREATE EVENT TRIGGER on_index ON ddl_command_start WHEN TAG IN ('CREATE INDEX')
              EXECUTE FUNCTION test.record_timeout()
            """
        );

        using var source = PostgresSetup.Open(options);

        Assert.Equal("0", QueryScalar<string>(observer, "SELECT string_agg(DISTINCT timeout, ' ') FROM test.seen"));
    }

    [Fact]
    public async Task Open_WithANewerSchema_Throws()
    {
        var options = await CreateOptionsAsync();
        using (var source = PostgresSetup.Open(options))
        {
            Execute(source, "INSERT INTO schemaversions (scriptname, applied) VALUES ('999-later.sql', now())");
        }

        Assert.Contains(
            "newer version",
            Assert.Throws<InvalidDataException>(() => PostgresSetup.Open(options)).Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("SET synchronous_commit = off", "synchronous_commit is off")]
    [InlineData("SET default_transaction_read_only = on", "read-only")]
    public async Task Open_WithANonDurableOrReadOnlySetting_Throws(string setting, string expected)
    {
        var server = await PostgresServer.GetSharedAsync();
        var connection = await server.CreateDatabaseAsync();
        var database = new NpgsqlConnectionStringBuilder(connection).Database!;
        await server.ExecuteAsync($"ALTER DATABASE {database} {setting}");

        var exception = Assert.ThrowsAny<Exception>(() =>
            PostgresSetup.Open(new PostgresOptions { ConnectionString = connection })
        );

        Assert.Contains(expected, exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_WithANonUtf8Database_Throws()
    {
        var server = await PostgresServer.GetSharedAsync();
        await server.ExecuteAsync("CREATE DATABASE latin ENCODING 'LATIN1' TEMPLATE template0");

        var exception = Assert.Throws<InvalidDataException>(() =>
            PostgresSetup.Open(new PostgresOptions { ConnectionString = server.GetConnectionString("latin") })
        );

        Assert.Contains("LATIN1", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_WhileTheDatabaseIsDown_WaitsForIt()
    {
        await using var late = await PostgresServer.StartAsync();
        var options = new PostgresOptions
        {
            ConnectionString = await late.CreateDatabaseAsync(),
            StartupTimeout = TimeSpan.FromMinutes(4),
        };
        await late.StopAsync();
        var startupLogger = new FirstEntryLogger();
        var opening = Task.Run(
            () => PostgresSetup.Open(options, logger: startupLogger),
            TestContext.Current.CancellationToken
        );

        await startupLogger.FirstEntryWritten.WaitAsync(
            Poll.Timeout,
            TimeProvider.System,
            TestContext.Current.CancellationToken
        );
        await late.StartAgainAsync();

        using var source = await opening;
        Assert.Equal(1, QueryScalar<int>(source, "SELECT 1"));
    }

    [Theory]
    [InlineData("Username=nobody")]
    [InlineData("Database=nowhere")]
    public async Task Open_WithAnUnknownUserOrDatabase_FailsWithoutRetrying(string wrong)
    {
        var server = await PostgresServer.GetSharedAsync();
        var options = new PostgresOptions
        {
            ConnectionString = $"{server.GetConnectionString("postgres")};{wrong}",
            StartupTimeout = TimeSpan.FromDays(1),
            ConnectTimeoutSeconds = 60,
        };

        Assert.Throws<DependencyUnavailableException>(() => PostgresSetup.Open(options));
    }

    [Fact]
    public async Task Open_ByACommandOnAnOlderFormat_ThrowsAndChangesNothing()
    {
        var options = await CreateOptionsAsync();
        await using var before = NpgsqlDataSource.Create(options.ConnectionString);
        Execute(before, "CREATE TABLE storage_version (number integer)");

        Assert.Contains(
            "start this version once",
            Assert.Throws<InvalidDataException>(() => PostgresSetup.Open(options)).Message,
            StringComparison.Ordinal
        );

        Assert.Equal(1, QueryScalar<long>(before, "SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"));
    }

    private static async Task<PostgresOptions> CreateOptionsAsync() =>
        new()
        {
            ConnectionString = await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync(),
            ConnectTimeoutSeconds = 60,
            Modules = SiloModules.All.GetSchemas(),
        };

    private static T QueryScalar<T>(NpgsqlDataSource source, string sql)
    {
        using var command = source.CreateCommand(sql);
        return (T)command.ExecuteScalar()!;
    }

    private static void Execute(NpgsqlDataSource source, string sql)
    {
        using var command = source.CreateCommand(sql);
        command.ExecuteNonQuery();
    }
}
