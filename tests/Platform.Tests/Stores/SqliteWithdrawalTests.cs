using Dapper;
using static Actors.Platform.Tests.Stores.WithdrawalSample;

namespace Actors.Platform.Tests.Stores;

public sealed class SqliteWithdrawalTests : WithdrawalConformance
{
    private const int RowCount = 120;

    [Fact]
    public async Task Restore_OverADamagedPageOfTickets_KeepsTheRevocationsOnOtherPages()
    {
        var installation = CreateSqliteInstallation();
        var tickets = Enumerable.Range(0, RowCount).Select(_ => CreateTicket(Guid.NewGuid())).ToList();
        await ChangeAsync(installation, sample => sample.InstallAsync());
        await ChangeAsync(installation, sample => Task.WhenAll(tickets.Select(sample.SaveAsync)));
        var backup = await installation.BackUpAsync();
        await ChangeAsync(installation, sample =>
            sample.ExecuteAsync("UPDATE tally_certificate SET revoked = TRUE; UPDATE api_token SET revoked_at = 1")
        );
        var damagedRows = await ZeroFirstLeafAsync(installation, SqliteDatabase.TablesFileName, "tally_certificate");

        var report = (await installation.RestoreAsync(backup, replace: true)).Loss!.Report!;

        Assert.InRange(damagedRows, 1, RowCount - 1);
        Assert.Equal((RowCount - damagedRows, 1), (report.Kept["revoked-tickets"], report.Kept["revoked-tokens"]));
        Assert.Contains("revoked-tickets", report.Incomplete);
        Assert.DoesNotContain("ended-readers", report.Incomplete);
    }

    [Fact]
    public async Task Restore_OverADamagedPageOfGrainStates_EndsOnlyTheReadersThatWereEnded()
    {
        var installation = CreateSqliteInstallation();
        var readers = Enumerable.Range(0, RowCount).Select(_ => Guid.NewGuid()).OrderBy(id => $"{id:N}").ToList();
        await ChangeAsync(installation, sample => sample.InstallAsync());
        await ChangeAsync(installation, async sample =>
        {
            foreach (var id in readers)
            {
                await sample.WriteReaderAsync(id, end: null);
            }
        });
        var backup = await installation.BackUpAsync();
        await ChangeAsync(installation, sample => sample.WriteReaderAsync(readers[^1], BackupSample.Now));
        await ZeroFirstLeafAsync(installation, SqliteDatabase.StateFileName, "grain_state");

        var report = (await installation.RestoreAsync(backup, replace: true)).Loss!.Report!;

        Assert.Equal(new("ended-readers", 1), Assert.Single(report.Kept));
        Assert.Contains("ended-readers", report.Incomplete);
    }

    [Theory]
    [InlineData("api_token", "revoked-tokens")]
    [InlineData("staff_account", "removed-roles")]
    [InlineData("permit", "deleted-permits")]
    public async Task Restore_OverAnUnreadableTable_NamesItsKindAndKeepsTheOthers(string table, string kind)
    {
        var (installation, backup) = await CreateWithdrawnAsync();
        await ZeroFirstLeafAsync(installation, SqliteDatabase.TablesFileName, table);

        var report = (await installation.RestoreAsync(backup, replace: true)).Loss!.Report!;

        Assert.Contains(kind, report.Incomplete);
        Assert.Contains("revoked-tickets", report.Kept.Keys);
        Assert.Contains("ended-readers", report.Kept.Keys);
        Assert.Equal(1, report.Kept["withdrawn-permits"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Restore_FromBeforeAPermitWasKeptAsAnEnteredOne_WithdrawsItOnlyIfStaffHave(bool isWithdrawn)
    {
        var installation = CreateSqliteInstallation();
        var dossier = PermitSample.CreateFullDossier("1-1");
        await ChangeAsync(installation, sample => sample.InstallAsync());
        await UseDossiersAsync(store => store.WriteAsync(dossier, Cancellation));
        var backup = await installation.BackUpAsync();
        var kept = EnteredCopies.Create(dossier, PermitSample.Day)!.Record;
        var entered = StoredDossier.From(old: null, kept, PermitSample.Noon) with
        {
            Version = 1,
            WithdrawnAt = isWithdrawn ? PermitSample.Noon : null,
        };
        await UseDossiersAsync(store => store.WriteAsync(entered, Cancellation));
        await UseDossiersAsync(store =>
            store.WriteAsync(dossier.Detach(isPermitMoved: true) with { Version = 2 }, Cancellation)
        );

        var report = (await installation.RestoreAsync(backup, replace: true)).Loss!.Report!;

        Assert.Equal(isWithdrawn, report.Kept.ContainsKey("deleted-permits"));

        async Task UseDossiersAsync(Func<DossierStore, ValueTask<bool>> write)
        {
            await using var services = installation.OpenStorageServices();
            Assert.True(await write(services.GetRequiredService<DossierStore>()));
        }
    }

    [Fact]
    public async Task Restore_OverADamagedScanLog_KeepsEveryWithdrawal()
    {
        var (installation, backup) = await CreateWithdrawnAsync();
        await ZeroFirstLeafAsync(installation, SqliteDatabase.TablesFileName, "tally_event");

        await installation.RestoreAsync(backup, replace: true);

        await AssertWithdrawnAsync(installation);
    }

    [Fact]
    public async Task Restore_WithoutTheStateFile_DeletesNothingThatItHeld()
    {
        var installation = CreateSqliteInstallation();
        await ChangeAsync(installation, sample => sample.GrantAsync());
        var backup = await installation.BackUpAsync();
        File.Delete(Path.Combine(installation.Folder, SqliteDatabase.StateFileName));

        var loss = (await installation.RestoreAsync(backup, replace: true)).Loss!;

        Assert.True(loss.IsUnconfirmed);
        Assert.Empty(loss.Report!.Kept);
        Assert.Contains("deleted-files", loss.Report.Incomplete);
    }

    [Fact]
    public async Task Restore_InterruptedAfterTheDatabaseWasMovedAway_KeepsTheWithdrawalsWhenRepeated()
    {
        var (installation, backup) = await CreateWithdrawnAsync();
        // The restore fails after it has moved actors.db away, because a folder is where state.db must go.
        var clock = new FakeTimeProvider(TimeProvider.System.GetUtcNow());
        var replaced = ReplacedFolders.GetPath(installation.Folder, clock.GetUtcNow(), holdsDatabase: true);
        Directory.CreateDirectory(Path.Combine(replaced, SqliteDatabase.StateFileName));
        await Assert.ThrowsAsync(
            OperatingSystem.IsWindows() ? typeof(UnauthorizedAccessException) : typeof(IOException),
            () => (installation with { Time = clock }).RestoreAsync(backup, replace: true)
        );
        Assert.False(File.Exists(Path.Combine(installation.Folder, SqliteDatabase.TablesFileName)));

        var report = (await installation.RestoreAsync(backup)).Loss!.Report!;

        Assert.Empty(report.Incomplete);
        Assert.False(File.Exists(Path.Combine(installation.Folder, ReplacedExtract.FileName)));
        await AssertWithdrawnAsync(installation);
    }

    [Fact]
    public async Task Restore_OverTheSchemaOfTheLastRelease_KeepsEveryWithdrawal()
    {
        var (installation, backup) = await CreateWithdrawnAsync();
        installation.WriteOlderFormat();

        var report = (await installation.RestoreAsync(backup, replace: true)).Loss!.Report!;

        Assert.Empty(report.Incomplete);
        await AssertWithdrawnAsync(installation);
    }

    protected override Task<Installation> CreateInstallationAsync() => Task.FromResult(CreateSqliteInstallation());

    /// <summary>Overwrites the first page with a table's rows, and returns how many it had.</summary>
    private static async Task<int> ZeroFirstLeafAsync(Installation installation, string fileName, string table)
    {
        var path = Path.Combine(installation.Folder, fileName);
        int pageSize;
        int page;
        await using (var database = SqliteDatabase.Connect(path))
        {
            await database.ExecuteAsync("PRAGMA wal_checkpoint(TRUNCATE)");
            pageSize = await database.ExecuteScalarAsync<int>("PRAGMA page_size");
            page = await database.ExecuteScalarAsync<int>(
                "SELECT rootpage FROM sqlite_schema WHERE name = @table",
                new { table }
            );
        }

        // The layout of pages is in https://sqlite.org/fileformat.html#b_tree_pages. Types 2 and 5 have children.
        var bytes = await File.ReadAllBytesAsync(path, Cancellation);
        while (bytes[(page - 1) * pageSize] is 2 or 5)
        {
            var firstCell = ReadNumber(offset: 12, length: 2);
            page = ReadNumber(firstCell, length: 4);
        }

        var rowCount = ReadNumber(offset: 3, length: 2);
        Array.Clear(bytes, (page - 1) * pageSize, pageSize);
        await File.WriteAllBytesAsync(path, bytes, Cancellation);
        return rowCount;

        int ReadNumber(int offset, int length) =>
            bytes.Skip((page - 1) * pageSize + offset).Take(length).Aggregate(0, (sum, next) => sum * 256 + next);
    }
}
