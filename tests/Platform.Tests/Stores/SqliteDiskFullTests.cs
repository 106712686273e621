namespace Actors.Platform.Tests.Stores;

/// <summary>
/// Tests behavior on a full disk. The test limits the size of the SQLite database, which causes the same error.
/// </summary>
public sealed class SqliteDiskFullTests : IDisposable
{
    private const int MaxDatabasePages = 120;

    private readonly TemporaryFolder _folder = new();
    private readonly SqliteDatabase _database;

    public SqliteDiskFullTests() => _database = SqliteDatabase.Open(_folder.Path, SiloModules.All.GetSchemas());

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _database.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Append_WhenFull_FailsClearlyAndIsUnhealthyUntilThereIsRoom()
    {
        var written = new List<Guid>();
        using (var tables = new SqliteTables(_database.TablesConnectionString, new StorageHealth(), MaxDatabasePages))
        {
            using var log = new TallyLog(
                tables,
                new(TimeProvider.System),
                new(tables, TimeProvider.System),
                TimeProvider.System
            );
            while (tables.WriteProblem is null)
            {
                var row = SampleScanLogRows.Create();
                try
                {
                    await log.AppendAsync(row);
                    written.Add(row.Scan.EventId);
                }
                catch (DependencyUnavailableException exception)
                {
                    Assert.Contains("Nothing was written", exception.Message, StringComparison.Ordinal);
                }
            }

            Assert.Contains("full", tables.WriteProblem, StringComparison.Ordinal);
            Assert.False(await tables.ProbeAsync(Cancellation));
            Assert.NotNull(await log.FindAsync(written[0]));
        }

        using var unlimitedTables = new SqliteTables(_database.TablesConnectionString, new StorageHealth());
        using var reopenedLog = new TallyLog(
            unlimitedTables,
            new(TimeProvider.System),
            new(unlimitedTables, TimeProvider.System),
            TimeProvider.System
        );
        Assert.True(await unlimitedTables.ProbeAsync(Cancellation));
        Assert.Equal(
            written,
            (await reopenedLog.ReadAsync("expo", 0, 1_000, Cancellation)).Events.Select(tallied => tallied.EventId)
        );
        Assert.NotNull(await reopenedLog.AppendAsync(SampleScanLogRows.Create()));
    }
}
