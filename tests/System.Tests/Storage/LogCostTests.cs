namespace Actors.SystemTests.Storage;

/// <summary>Counts the statements and rows that the scan log costs PostgreSQL, with one silo and with several.</summary>
public sealed class LogCostTests : IDisposable
{
    private const int ReaderCount = 20;
    private const int Rounds = 10;
    private const string AnyLogStatement = "tally_event|log_head";

    private readonly TemporaryFolder _folder = new();
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 11, 22, 10, 0, 0, TimeSpan.Zero));
    private readonly List<ServiceProvider> _silos = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _silos.ForEach(silo => silo.Dispose());
        _folder.Dispose();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task Read_By20Readers_ReadsEachRowOnceInEachOtherSilo(int siloCount)
    {
        await using var server = await PostgresServer.StartAsync(StatementCounts.ServerOption);
        var database = await server.CreateDatabaseAsync();
        var logs = Enumerable.Range(0, siloCount).Select(_ => OpenLog(database)).ToList();
        var start = (await logs[0].AppendAsync(SampleScanLogRows.Create()))!.Value;
        var readers = Enumerable.Range(0, ReaderCount).Select(i => new Reader(logs[i % siloCount], start)).ToList();
        await Task.WhenAll(readers.Select(reader => reader.ReadAsync()));

        for (var round = 0; round < Rounds; round++)
        {
            var positions = await Task.WhenAll(readers.Select(reader => reader.ScanAsync()));
            _clock.Advance(LogTailCache.MaxLag);
            var before = await StatementCounts.ReadAsync(database, AnyLogStatement, Cancellation);

            var pages = await Task.WhenAll(readers.Select(reader => reader.ReadAsync()));
            var emptyPages = await Task.WhenAll(readers.Select(reader => reader.ReadAsync()));

            var after = await StatementCounts.ReadAsync(database, AnyLogStatement, Cancellation);
            Assert.Equal(new StatementCounts(siloCount, ReaderCount * (siloCount - 1)), after.Since(before));
            Assert.All(pages, page => Assert.Equal(positions.Order(), page));
            Assert.All(emptyPages, page => Assert.Empty(page));
        }
    }

    [Fact]
    public async Task AppendAndRead_InTheOnlySilo_RunOneStatementPerCommit()
    {
        await using var server = await PostgresServer.StartAsync(StatementCounts.ServerOption);
        var database = await server.CreateDatabaseAsync();
        var log = OpenLog(database);
        var reader = new Reader(log, (await log.AppendAsync(SampleScanLogRows.Create()))!.Value);
        var before = await StatementCounts.ReadAsync(database, AnyLogStatement, Cancellation);

        for (var round = 0; round < Rounds; round++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            var position = await reader.ScanAsync();
            Assert.Equal(position, Assert.Single(await reader.ReadAsync()));

            _clock.Advance(TimeSpan.FromSeconds(1));
            var poll = await log.ReadSinceAsync("expo", position, 10, DateTimeOffset.UnixEpoch, LogSource.LocalCache);
            Assert.Empty(poll.Events);
        }

        var after = await StatementCounts.ReadAsync(database, AnyLogStatement, Cancellation);
        Assert.Equal(Rounds, after.Since(before).Statements);
    }

    private ITallyLog OpenLog(string database)
    {
        var silo = new ServiceCollection()
            .AddSingleton<TimeProvider>(_clock)
            .AddPostgresStorage(database, _folder.Path)
            .AddStores(SiloModules.All)
            .BuildServiceProvider();
        _silos.Add(silo);
        return silo.GetRequiredService<ITallyLog>();
    }

    /// <summary>Uses the log as a reader grain does.</summary>
    private sealed class Reader(ITallyLog log, long start)
    {
        private long _cursor = start;

        public async Task<long> ScanAsync() => (await log.AppendAsync(SampleScanLogRows.Create()))!.Value;

        /// <summary>Returns the positions of the new events.</summary>
        public async Task<List<long>> ReadAsync()
        {
            var page = await log.ReadSinceAsync(
                "expo",
                _cursor,
                1_000,
                DateTimeOffset.UnixEpoch,
                LogSource.LaggingCache
            );
            _cursor = page.Cursor;
            return [.. page.Events.Select(logged => logged.Position)];
        }
    }
}
