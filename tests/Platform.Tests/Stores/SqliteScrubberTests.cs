using Actors.Jobs;
using Actors.Operations;
using Dapper;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Platform.Tests.Stores;

public sealed class SqliteScrubberTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Installation _installation;
    private readonly ServiceProvider _services;

    public SqliteScrubberTests()
    {
        _installation = new Installation(_folder.Path, Database: null);
        _services = _installation.OpenStorageServices();
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private StorageScrubber Scrubber => _services.GetRequiredService<StorageScrubber>();

    private FakeTimeProvider Clock => (FakeTimeProvider)_services.GetRequiredService<TimeProvider>();

    public void Dispose()
    {
        _services.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(7, "", true)]
    [InlineData(8, "", false)]
    [InlineData(8, "-keep", true)]
    public async Task TryScrub_DeletesReplacedDataAfterItsLastDay(int ageInDays, string suffix, bool isKept)
    {
        var restoredAt = Clock.GetUtcNow().AddDays(-ageInDays);
        var replaced = ReplacedFolders.GetPath(_folder.Path, restoredAt, holdsDatabase: true) + suffix;
        TestStorage.CopyEmptyDatabase(replaced);

        Assert.True(await Scrubber.TryScrubAsync(Cancellation));

        Assert.Equal(isKept, Directory.Exists(replaced));
    }

    [Fact]
    public async Task TryScrub_AfterDeletions_LeavesNoRemnantAndKeepsWorking()
    {
        var log = _services.GetRequiredService<ITallyLog>();
        var row = SampleScanLogRows.Create();
        await log.AppendAsync(row);
        await Remnants.LeaveAsync(_services);
        Assert.Contains(Remnants.FindFiles(_folder.Path), name => name.StartsWith("actors", StringComparison.Ordinal));
        Assert.Contains(Remnants.FindFiles(_folder.Path), name => name.StartsWith("state", StringComparison.Ordinal));

        Assert.True(await Scrubber.TryScrubAsync(Cancellation));

        Assert.Empty(Remnants.FindFiles(_folder.Path));
        Assert.NotNull(await log.FindAsync(row.Scan.EventId));
        Assert.NotNull(await log.AppendAsync(SampleScanLogRows.Create()));
    }

    [Fact]
    public async Task TryScrub_BeforeTheFirstRebuild_RemovesWhatAWriterWithoutSecureDeleteLeft()
    {
        await using (var earlier = _installation.ConnectToSqlite())
        {
            await earlier.ExecuteAsync(
                "INSERT INTO setting VALUES ('remnant', @value); DELETE FROM setting WHERE name = 'remnant'",
                new { value = Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat(Remnants.Marker, 50_000))) }
            );
        }

        Assert.NotEmpty(Remnants.FindFiles(_folder.Path));

        Assert.True(await Scrubber.TryScrubAsync(Cancellation));

        Assert.Empty(Remnants.FindFiles(_folder.Path));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task TryScrub_WhileAReadHoldsOldPages_ReturnsFalse(bool isRebuilt)
    {
        if (isRebuilt)
        {
            Assert.True(await Scrubber.TryRebuildAsync(Cancellation));
        }

        await using (var reader = _installation.ConnectToSqlite())
        {
            await reader.ExecuteScalarAsync("BEGIN; SELECT count(*) FROM mail");
            await Remnants.LeaveAsync(_services);

            Assert.False(await Scrubber.TryScrubAsync(Cancellation));
        }

        Assert.True(await Scrubber.TryScrubAsync(Cancellation));
    }

    [Fact]
    public async Task TryScrub_WithABackupWorkFolder_WaitsForTheBackupAndDeletesWhatItLeft()
    {
        var work = Directory.CreateDirectory(Path.Combine(_folder.Path, "backup.work")).FullName;
        await using (OwnerOnlyFile.TryLock(Path.Combine(_folder.Path, "backup.lock")))
        {
            Assert.False(await Scrubber.TryScrubAsync(Cancellation));
        }

        Assert.True(await Scrubber.TryScrubAsync(Cancellation));
        Assert.False(Directory.Exists(work));
    }

    [Fact]
    public async Task TryRebuild_LargeDatabase_WaitsForAPauseInScanningAndIsRateLimited()
    {
        using var scrubber = new SqliteScrubber(
            _folder.Path,
            (SqliteTables)_services.GetRequiredService<Tables>(),
            (SqliteOrleansDatabase)_services.GetRequiredService<OrleansDatabase>(),
            _services.GetRequiredService<JobRunStore>(),
            _services.GetRequiredService<DateGuard>(),
            Clock,
            NullLogger.Instance
        )
        {
            MaxSmallBytes = 0,
        };
        await _services.GetRequiredService<ITallyLog>().AppendAsync(SampleScanLogRows.Create());
        Assert.False(await scrubber.TryRebuildAsync(Cancellation));
        Assert.False(await scrubber.TryScrubAsync(Cancellation));

        Clock.Advance(TimeSpan.FromMinutes(2));
        Assert.True(await scrubber.TryRebuildAsync(Cancellation));
        Assert.False(await scrubber.TryRebuildAsync(Cancellation));

        Clock.Advance(TimeSpan.FromMinutes(10));
        Assert.True(await scrubber.TryRebuildAsync(Cancellation));

        // Without a rebuild, neither the pause nor a scan holds back an erasure.
        await _services.GetRequiredService<ITallyLog>().AppendAsync(SampleScanLogRows.Create());
        Assert.True(await scrubber.TryScrubAsync(Cancellation));
    }

    [Fact]
    public async Task TryRebuild_WhenARequestHasWaitedTooLong_GivesWay()
    {
        await _services
            .GetRequiredService<Tables>()
            .WriteAsync(
                """
                WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000)
                INSERT INTO setting SELECT i, x'00' FROM n
                """,
                parameters: null,
                Cancellation
            );
        var file = Path.Combine(_folder.Path, SqliteDatabase.TablesFileName);

        Assert.False(await new SqliteFileScrubber(file, new BusyWriter(Clock)).TryRebuildAsync(Cancellation));

        Assert.NotNull(await _services.GetRequiredService<SettingStore>().ReadAsync("5000", Cancellation));
    }

    [Fact]
    public async Task Job_WithinADay_ScrubsOnlyAfterADeletion()
    {
        var runs = _services.GetRequiredService<JobRunStore>();
        var tables = _services.GetRequiredService<Tables>();
        using var job = new StorageScrubJob(
            Scrubber,
            tables,
            runs,
            scheduler: null!,
            Clock,
            NullLogger<StorageScrubJob>.Instance
        );
        await job.ScrubIfDueAsync(Cancellation);
        var rebuiltAt = Clock.GetUtcNow();
        await Remnants.LeaveAsync(_services);
        await job.ScrubIfDueAsync(Cancellation);
        Assert.NotEmpty(Remnants.FindFiles(_folder.Path));

        Clock.Advance(TimeSpan.FromHours(1));
        await job.ScrubIfDueAsync(Cancellation);
        Assert.Empty(Remnants.FindFiles(_folder.Path));

        Clock.Advance(TimeSpan.FromHours(22));
        await runs.SaveLastRunAsync("SomeRetention", Clock.GetUtcNow(), Cancellation);
        await tables.WriteAsync("DELETE FROM setting WHERE name = 'absent'", parameters: null, Cancellation);
        await tables.ProbeAsync(Cancellation);
        await job.ScrubIfDueAsync(Cancellation);
        Assert.NotEqual(0, new FileInfo(Path.Combine(_folder.Path, "actors.db-wal")).Length);
        Assert.Equal(rebuiltAt, await runs.FindLastRunAsync(nameof(StorageScrubJob), Cancellation));

        Clock.Advance(TimeSpan.FromHours(1));
        await job.ScrubIfDueAsync(Cancellation);
        Assert.Equal(Clock.GetUtcNow(), await runs.FindLastRunAsync(nameof(StorageScrubJob), Cancellation));
    }

    /// <summary>A writer for which a request has always been waiting for five seconds.</summary>
    private sealed class BusyWriter(FakeTimeProvider clock) : ISqliteWriter
    {
        public WriteWaitTracker Waits { get; } = new(clock);

        public Task<T> RunExclusiveAsync<T>(Func<T> action, CancellationToken cancellationToken)
        {
            Waits.RecordWrite();
            clock.Advance(TimeSpan.FromSeconds(5));
            return Task.FromResult(action());
        }
    }
}
