using System.Collections.Concurrent;
using Npgsql;

namespace Actors.SystemTests.Storage;

/// <summary>
/// Tests writes while PostgreSQL is failing, and writes after the database was restored from a backup or replaced.
/// </summary>
public sealed class PostgresFailureTests : IDisposable
{
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(10);

    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Append_WhilePostgresRestarts_KeepsAcknowledgedScansAndRecovers()
    {
        await using var server = await PostgresServer.StartAsync();
        await using var storage = OpenStorage(await server.CreateDatabaseAsync());
        var log = storage.GetRequiredService<ITallyLog>();
        var health = storage.GetRequiredService<Tables>();
        var acknowledged = new ConcurrentBag<Guid>();
        var failed = new ConcurrentBag<Exception>();
        using var stop = new CancellationTokenSource();
        var writers = Task.WhenAll(Enumerable.Range(0, 8).Select(_ => Task.Run(WriteUntilStoppedAsync, Cancellation)));

        await Poll.UntilAsync(() => !acknowledged.IsEmpty, Cancellation);
        await server.StopAsync("immediate");
        await Poll.UntilAsync(() => health.WriteProblem is not null, Cancellation);

        await Assert.ThrowsAsync<DependencyUnavailableException>(() => log.FindAsync(Guid.Empty));
        var beforeRestart = acknowledged.Count;
        await server.StartAgainAsync();
        await Poll.UntilAsync(async () => await health.ProbeAsync(Cancellation), Cancellation);
        await Poll.UntilAsync(() => acknowledged.Count > beforeRestart, Cancellation);

        await stop.CancelAsync();
        await writers;
        Assert.NotEmpty(failed);
        foreach (var scan in acknowledged)
        {
            Assert.NotNull(await log.FindAsync(scan));
        }

        async Task WriteUntilStoppedAsync()
        {
            while (!stop.IsCancellationRequested)
            {
                var row = SampleScanLogRows.Create();
                try
                {
                    Assert.NotNull(await log.AppendAsync(row));
                    acknowledged.Add(row.Scan.EventId);
                }
                catch (DependencyUnavailableException exception)
                {
                    failed.Add(exception);
                    await Task.Delay(s_retryDelay, TimeProvider.System, Cancellation);
                }
            }
        }
    }

    [Fact]
    public async Task Append_WhileAnotherTransactionLocksTheLog_FailsWithTheReason()
    {
        var database = await CreateDatabaseAsync();
        await using var storage = OpenStorage(database);
        var log = storage.GetRequiredService<ITallyLog>();
        await log.AppendAsync(SampleScanLogRows.Create());
        await using var other = new NpgsqlConnection(database);
        await other.OpenAsync(Cancellation);
        await using var transaction = await other.BeginTransactionAsync(Cancellation);
        await ExecuteAsync(other, "UPDATE log_head SET place = place");

        var exception = await Assert.ThrowsAsync<DependencyUnavailableException>(() =>
            log.AppendAsync(SampleScanLogRows.Create())
        );

        Assert.Contains("another transaction", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Write_ToADatabaseRestoredFromABackup_IsRejected()
    {
        await using var server = await PostgresServer.StartAsync();
        await using var storage = OpenStorage(await server.CreateDatabaseAsync());
        var log = storage.GetRequiredService<ITallyLog>();
        await log.AppendAsync(SampleScanLogRows.Create());
        await server.StopAsync();
        await server.BackUpAsync();
        await server.StartAgainAsync();
        await AppendWithRetriesAsync(log);
        await server.StopAsync();
        await server.RestoreAsync();
        await server.StartAgainAsync();

        await WriteUntilRejectedAsync(log);
        await Assert.ThrowsAsync<DatabaseRestoredException>(() => log.FindAsync(Guid.Empty));
    }

    [Theory]
    [InlineData("UPDATE storage_generation SET id = gen_random_uuid()", "another database")]
    [InlineData("UPDATE storage_generation SET counter = 0", "generation is 0")]
    [InlineData("DELETE FROM storage_generation", "empty")]
    public async Task Write_AfterTheStorageGenerationChanged_IsRejected(string change, string expected)
    {
        var database = await CreateDatabaseAsync();
        await using var storage = OpenStorage(database);
        var log = storage.GetRequiredService<ITallyLog>();
        await log.AppendAsync(SampleScanLogRows.Create());
        await using (var other = new NpgsqlConnection(database + ";Pooling=false"))
        {
            await other.OpenAsync(Cancellation);
            await ExecuteAsync(other, change);
            await ExecuteAsync(
                other,
                "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity "
                    + "WHERE datname = current_database() AND pid <> pg_backend_pid()"
            );
        }

        Assert.Contains(expected, (await WriteUntilRejectedAsync(log)).Message, StringComparison.Ordinal);
    }

    /// <summary>
    /// Retries a write until it is rejected because the database was restored. Earlier attempts may fail on a dead
    /// pooled connection instead.
    /// </summary>
    private static async Task<DatabaseRestoredException> WriteUntilRejectedAsync(ITallyLog log)
    {
        Exception? exception = null;
        await Poll.UntilAsync(IsRefusedAsync, Cancellation);
        return Assert.IsType<DatabaseRestoredException>(exception);

        async Task<bool> IsRefusedAsync()
        {
            exception = await Record.ExceptionAsync(() => log.AppendAsync(SampleScanLogRows.Create()));
            return exception is DatabaseRestoredException or not (null or DependencyUnavailableException);
        }
    }

    private static Task AppendWithRetriesAsync(ITallyLog log)
    {
        var row = SampleScanLogRows.Create();
        return Poll.UntilAsync(TryAppendAsync, Cancellation);

        async Task<bool> TryAppendAsync()
        {
            try
            {
                Assert.NotNull(await log.AppendAsync(row));
                return true;
            }
            catch (DependencyUnavailableException)
            {
                return false;
            }
        }
    }

    private static async Task ExecuteAsync(NpgsqlConnection connection, string sql)
    {
        await using var command = new NpgsqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync(Cancellation);
    }

    private static async Task<string> CreateDatabaseAsync() =>
        await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();

    private ServiceProvider OpenStorage(string database) =>
        new ServiceCollection()
            .AddPostgresStorage(database, _folder.Path)
            .AddStores(SiloModules.All)
            .BuildServiceProvider();
}
