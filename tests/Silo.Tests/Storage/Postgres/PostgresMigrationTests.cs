using Actors.Silo.Tests.Storage.Permits;
using Actors.Silo.Tests.Tallying;
using Microsoft.Data.Sqlite;

namespace Actors.Silo.Tests.Storage.Postgres;

public sealed class PostgresMigrationTests : IDisposable
{
    private static readonly DateTimeOffset s_now = new(2026, 3, 29, 2, 30, 0, TimeSpan.Zero);

    private static readonly ReportCount s_none = new([], []);
    private static readonly StoredReport s_report = new(
        new MonthlyReport(Sample.Paris, new DateOnly(2026, 3, 1), s_none, s_none, s_none, s_none), Revision: 1, s_now, MailedAt: s_now);
    private static readonly ScheduleRun s_run = new(Guid.NewGuid(), "alerts", s_now, Ended: null, Done: 3, Error: null);

    private readonly TemporaryFolder _folder = new();
    private readonly List<string> _notified = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Run_OfAFullDatabase_MovesEverything()
    {
        var (target, certificate) = (await CreateAsync(), Guid.NewGuid());
        var row = Rows.Next(certificate);
        await using (var source = Sqlite())
        {
            await FillAsync(source, row);
            var members = source.GetRequiredService<MemberDirectory>();
            await members.AddAsync(new("GONE", "1", null), Cancel);
            await members.DeleteAsync("1", Cancel);
        }

        await RunAsync(target);

        await using var moved = new ServiceCollection().AddPostgresStorage(target, _folder.Path).BuildServiceProvider();
        var log = moved.GetRequiredService<ITallyLog>();
        var stored = (await log.FindAsync(row.Scan.EventId))!;
        Assert.Equal(Rows.Text(row with { Place = stored.Place }), Rows.Text(stored));
        Assert.True(await log.AppendAsync(Rows.Next(certificate, number: 2)) > stored.Place);
        Assert.Null(await log.AppendAsync(Rows.Next(certificate, number: 1)));
        var known = await moved.GetRequiredService<CertificateStore>().FindAsync(certificate);
        Assert.Equal((2, "Zoé"), (known.Number, known.State!.Data[0].Value));
        Assert.Equal("a", Assert.Single(await moved.GetRequiredService<TokenStore>().ListAsync(Cancel)).Id);
        Assert.Equal([4, 2], await moved.GetRequiredService<SettingStore>().ReadAsync("keys", Cancel));
        await using var orleans = moved.GetRequiredService<PostgresDatabase>().Grains.CreateCommand(
            "SELECT r.ReminderName || ' ' || to_char(r.StartTime AT TIME ZONE 'UTC', 'HH24:MI:SS.US') || ' ' || s.payload FROM reminder r JOIN grain_state s ON s.service = r.ServiceId");
        Assert.Equal("""n 12:00:00.123456 {"Name":"Zoé"}""", await orleans.ExecuteScalarAsync(Cancel));
        Assert.Equal(1, (await moved.GetRequiredService<MailStore>().ReadAsync("mail", Cancel))!.Tries);
        Assert.Equal(2, await moved.GetRequiredService<MemberDirectory>().AddAsync(new("NEW", "2", null), Cancel));
        await CheckPermitsAsync(moved);
    }

    [Fact]
    public async Task Run_Repeated_CopiesNothingAgain()
    {
        var target = await CreateAsync();
        await using (var source = Sqlite())
        {
            await FillAsync(source, Rows.Next());
        }

        await RunAsync(target);
        _notified.Clear();
        await RunAsync(target);

        Assert.All(_notified, line => Assert.Contains("copied before", line, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Run_AfterItWasBrokenOff_GoesOn()
    {
        var target = await CreateAsync();
        await using (var source = Sqlite())
        {
            await FillAsync(source, Rows.Next());
        }

        await Assert.ThrowsAsync<OperationCanceledException>(() => PostgresMigration.RunAsync(
            _folder.Path, target, line => _ = line.StartsWith("setting", StringComparison.Ordinal) ? throw new OperationCanceledException() : 0, Cancel));

        await RunAsync(target);

        Assert.Contains(_notified, line => line.Contains("copied before", StringComparison.Ordinal));
        Assert.Contains("tally_event: 1 rows, verified", _notified);
    }

    [Fact]
    public async Task Run_IntoADatabaseThatIsInUse_IsRefused()
    {
        var target = await CreateAsync();
        await using (var inUse = new ServiceCollection().AddPostgresStorage(target, _folder.Path).BuildServiceProvider())
        {
            await inUse.GetRequiredService<SettingStore>().GetOrCreateAsync("keys", () => [1], Cancel);
        }

        await using (var source = Sqlite())
        {
            await FillAsync(source, Rows.Next());
        }

        var problem = await Assert.ThrowsAsync<InvalidDataException>(() => RunAsync(target));
        Assert.Contains("not empty", problem.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Run_OfAnotherDatabaseIntoTheSame_IsRefused()
    {
        var target = await CreateAsync();
        await using (var source = Sqlite())
        {
            await FillAsync(source, Rows.Next());
        }

        await RunAsync(target);
        using var folder = new TemporaryFolder();
        await using (var other = new ServiceCollection().AddSqliteStorage(folder.Path).BuildServiceProvider())
        {
            await other.GetRequiredService<SettingStore>().GetOrCreateAsync("keys", () => [1], Cancel);
        }

        var problem = await Assert.ThrowsAsync<InvalidDataException>(() => PostgresMigration.RunAsync(folder.Path, target, _notified.Add, Cancel));
        Assert.Contains("another embedded database", problem.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Run_WhileAServerRunsOnTheFolder_IsRefused()
    {
        await using var server = Sqlite();
        server.GetRequiredService<ITallyLog>();

        await Assert.ThrowsAsync<DataFolderInUseException>(async () => await RunAsync(await CreateAsync()));
    }

    [Fact]
    public async Task Run_OfAFolderWithoutADatabase_MakesNone()
    {
        await Assert.ThrowsAsync<InvalidDataException>(async () => await RunAsync(await CreateAsync()));

        Assert.Empty(Directory.GetFiles(_folder.Path));
    }

    [Fact]
    public async Task Run_OfAFolderWithUploads_MovesThemWithTheirAge()
    {
        var target = await CreateAsync();
        var large = new byte[600_000];
        new Random(1).NextBytes(large);
        await using (var source = Sqlite())
        {
            await FillAsync(source, Rows.Next());
            var store = source.GetRequiredService<IFileStore>();
            await SaveAsync(store, "large.pdf", large);
            await SaveAsync(store, "old.pdf", [1]);
        }

        File.SetLastWriteTimeUtc(Path.Combine(_folder.Path, "files", "old.pdf"), s_now.UtcDateTime);

        await RunAsync(target);
        Assert.Contains("files: 2, verified", _notified);
        await RunAsync(target);

        await using var moved = new ServiceCollection().AddPostgresStorage(target, _folder.Path).BuildServiceProvider();
        var contents = moved.GetRequiredService<IFileStore>();
        await using var content = await contents.OpenAsync("large.pdf", Cancel);
        var read = new byte[large.Length];
        await content!.ReadExactlyAsync(read, Cancel);
        Assert.Equal(large, read);
        Assert.Equal(0, await content.ReadAsync(read, Cancel));
        Assert.Equal(1, await contents.DeleteOldAsync(s_now.AddDays(1), Cancel));
        Assert.Null(await contents.OpenAsync("old.pdf", Cancel));
    }

    private static async Task SaveAsync(IFileStore store, string name, byte[] content)
    {
        var path = Path.Combine(store.Spool, name);
        await File.WriteAllBytesAsync(path, content, Cancel);
        await store.SaveAsync(name, path, Cancel);
    }

    private static async Task<string> CreateAsync() => await (await PostgresServer.SharedAsync()).CreateDatabaseAsync();

    private static async Task FillAsync(ServiceProvider source, TallyRow row)
    {
        await source.GetRequiredService<ITallyLog>().AppendAsync(row);
        await source.GetRequiredService<CertificateStore>().SaveAsync(
            new CertificateInfo(row.Certificate, "expo", [new TextPair("nom", "Zoé")], [], ValidityStart: null, ValidityEnd: null, Version: 0, Revoked: false, ""), "ABCD1234");
        await source.GetRequiredService<TokenStore>().InsertAsync(new ApiToken("a", "n", ["admin"], [1, 2], s_now, RevokedAt: null), Cancel);
        await source.GetRequiredService<SettingStore>().GetOrCreateAsync("keys", () => [4, 2], Cancel);
        await using (var orleans = new SqliteConnection(source.GetRequiredService<OrleansDatabase>().Source.ConnectionString))
        {
            await orleans.OpenAsync(Cancel);
            await using var fill = orleans.CreateCommand();
            fill.CommandText = """
                INSERT INTO reminder VALUES ('actors', 'g/k', 'n', -7, '2026-03-01 12:00:00.1234567', 60000, 1);
                INSERT INTO grain_state VALUES ('actors', 'meeting', 0, 0, 'k', '{"Name":"Zoé"}', 5)
                """;
            await fill.ExecuteNonQueryAsync(Cancel);
        }

        var mails = source.GetRequiredService<MailStore>();
        await mails.EnqueueAsync("mail", [9], s_now, Cancel);
        await mails.ClaimDueAsync(s_now, s_now.AddHours(1), 1, Cancel);
        await FillPermitsAsync(source);
    }

    private static async Task FillPermitsAsync(ServiceProvider source)
    {
        Assert.True(await source.GetRequiredService<DossierStore>().WriteAsync(Sample.Full("1-1"), Cancel));
        Assert.True(await source.GetRequiredService<DossierStore>().WriteAsync(Sample.Case("1-2"), Cancel));
        await source.GetRequiredService<PermitStore>().AddLookupAsync(new PermitLookup(s_now, 1, IsValid: true, "ada"), Cancel);
        await source.GetRequiredService<ReportStore>().WriteAsync(s_report, Cancel);
        await source.GetRequiredService<RunStore>().WriteAsync(s_run, Cancel);
    }

    private static async Task CheckPermitsAsync(ServiceProvider moved)
    {
        var cases = moved.GetRequiredService<DossierStore>();
        var full = Sample.Full("1-1");
        Assert.Equal(Sample.Text(full), Sample.Text(await cases.ReadAsync("1-1", Cancel)));
        Assert.Equal(["1-2"], await cases.KeysAsync("1-1", 10, Cancel));
        Assert.True(await cases.WriteAsync(full with { Version = 2 }, Cancel));
        Assert.Equal(2, (await moved.GetRequiredService<AlertStore>().ListAsync(new AlertFilter(), after: null, 10, Cancel)).Length);
        var permits = moved.GetRequiredService<PermitStore>();
        Assert.Equal("1-1", (await permits.FindAsync(full.Permit!.Number, Cancel))?.Key);
        await permits.AddLookupAsync(new PermitLookup(s_now, 2, IsValid: false, "lin"), Cancel);
        Assert.Equal(["lin", "ada"], (await permits.LookupsAsync(number: null, before: null, 10, Cancel)).Select(placed => placed.Lookup.Client));
        Assert.Equal(Sample.Text(s_report), Sample.Text(await moved.GetRequiredService<ReportStore>().ReadAsync("75", new DateOnly(2026, 3, 1), Cancel)));
        Assert.Equal([s_run], await moved.GetRequiredService<RunStore>().ListAsync("alerts", 10, Cancel));
    }

    private ServiceProvider Sqlite() => new ServiceCollection().AddSqliteStorage(_folder.Path).BuildServiceProvider();

    private Task RunAsync(string target) => PostgresMigration.RunAsync(_folder.Path, target, _notified.Add, Cancel);
}
