using System.Data.Common;
using Actors.Silo.Tests.Storage.Permits;
using Actors.Silo.Tests.Tallying;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Silo.Tests.Storage;

public sealed class BackupTests : IDisposable
{
    private const string Passphrase = "correct horse é battery";

    private static readonly DateTimeOffset s_now = new(2026, 3, 29, 2, 30, 0, TimeSpan.Zero);

    private static readonly ReportCount s_none = new([], []);
    private static readonly StoredReport s_report = new(
        new MonthlyReport(Sample.Paris, new DateOnly(2026, 3, 1), s_none, s_none, s_none, s_none), Revision: 1, s_now, MailedAt: s_now);
    private static readonly ScheduleRun s_run = new(Guid.NewGuid(), "alerts", s_now, Ended: null, Done: 3, Error: null);

    private static readonly byte[] s_upload = System.Security.Cryptography.RandomNumberGenerator.GetBytes(600_000);

    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task Restore_FromAndIntoEitherDatabase_HasEverything(bool fromPostgres, bool intoPostgres)
    {
        var (source, target, certificate) = (await PlaceAsync(fromPostgres), await PlaceAsync(intoPostgres), Guid.NewGuid());
        var row = Rows.Next(certificate);
        await using var serving = source.Open();
        await FillAsync(serving, row);
        OwnerFile.Write(Path.Combine(OwnerFile.MakeFolder(Path.Combine(source.Folder, "https")), "ca.key"), "key");

        var contents = await target.RestoreAsync(await source.BackUpAsync());

        Assert.Equal(1, contents.Uploads);
        Assert.Equal("key", await File.ReadAllTextAsync(Path.Combine(target.Folder, "https", "ca.key"), Cancel));
        await using var restored = target.Open();
        var log = restored.GetRequiredService<ITallyLog>();
        var stored = (await log.FindAsync(row.Scan.EventId))!;
        Assert.Equal(Rows.Text(row with { Place = stored.Place }), Rows.Text(stored));
        Assert.True(await log.AppendAsync(Rows.Next(certificate, number: 2)) > stored.Place);
        Assert.Null(await log.AppendAsync(Rows.Next(certificate, number: 1)));
        var known = await restored.GetRequiredService<CertificateStore>().FindAsync(certificate);
        Assert.Equal((2, "Zoé"), (known.Number, known.State!.Data[0].Value));
        Assert.Equal("a", Assert.Single(await restored.GetRequiredService<TokenStore>().ListAsync(Cancel)).Id);
        Assert.Equal([4, 2], await restored.GetRequiredService<SettingStore>().ReadAsync("keys", Cancel));
        await using var orleans = await restored.GetRequiredService<OrleansDatabase>().Source.OpenConnectionAsync(Cancel);
        Assert.Equal("""{"Name":"Zoé"}""", await orleans.ExecuteScalarAsync<string>("SELECT payload FROM grain_state"));
        await using (var reminder = await orleans.ExecuteReaderAsync("SELECT StartTime FROM reminder"))
        {
            Assert.True(await reminder.ReadAsync(Cancel));
            Assert.Equal(s_now.UtcDateTime.AddMicroseconds(123_456), reminder.GetDateTime(0));
        }

        Assert.Equal(1, (await restored.GetRequiredService<MailStore>().ReadAsync("mail", Cancel))!.Tries);
        Assert.Equal(2, await restored.GetRequiredService<MemberDirectory>().AddAsync(new("NEW", "2", null), Cancel));
        await CheckPermitsAsync(restored);
        await CheckUploadAsync(restored.GetRequiredService<IFileStore>());
    }

    [Fact]
    public async Task Restore_ThroughPostgresAndBack_HasEveryRowOfEveryTable()
    {
        var (first, shared, last) = (await PlaceAsync(false), await PlaceAsync(true), await PlaceAsync(false));
        await using var serving = first.Open();
        await FillAsync(serving, Rows.Next());

        await shared.RestoreAsync(await first.BackUpAsync());
        await last.RestoreAsync(await shared.BackUpAsync());

        Assert.Contains(RowsOf(first), row => row.StartsWith("permit_alert ", StringComparison.Ordinal));
        Assert.Equal(RowsOf(first), RowsOf(last));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Backup_WhileBothDatabasesAreWritten_IsOfOneMoment(bool isPostgres)
    {
        var source = await PlaceAsync(isPostgres);
        await using var serving = source.Open();
        await FillAsync(serving, Rows.Next());
        var (tables, orleans) = (serving.GetRequiredService<Tables>(), serving.GetRequiredService<OrleansDatabase>().Source);
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var writing = Task.Run(async () =>
        {
            await using var state = await orleans.OpenConnectionAsync(Cancel);
            while (!enough.IsCancellationRequested)
            {
                await tables.WriteAsync("UPDATE mail SET tries = tries + 1", parameters: null, Cancel);
                await state.ExecuteAsync("UPDATE grain_state SET version = version + 1");
                begun.TrySetResult();
            }
        }, Cancel);

        await await Task.WhenAny(begun.Task, writing);
        var backup = await source.BackUpAsync();
        await enough.CancelAsync();
        await writing;

        var target = await PlaceAsync(false);
        await target.RestoreAsync(backup);
        using var copy = Connect(target);
        var (mail, state) = await copy.QuerySingleAsync<(long, long)>("SELECT tries, version FROM mail, grain_state");
        Assert.True(state > 1, "the backup lacks what was written before it began");
        Assert.InRange(mail - state, 0, 1);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Restore_OverOtherData_NeedsStoppedServersAndReplace(bool isPostgres)
    {
        var (backup, target) = (await SampleAsync(), await PlaceAsync(isPostgres));
        await using (var serving = target.Open())
        {
            await serving.GetRequiredService<SettingStore>().GetOrCreateAsync("other", () => [1], Cancel);
            var inUse = await Assert.ThrowsAnyAsync<IOException>(() => target.RestoreAsync(backup, replace: true));
            Assert.Matches("in use by process|Stop all of them", inUse.Message);
        }

        Assert.Contains("--replace", (await Assert.ThrowsAsync<InvalidDataException>(() => target.RestoreAsync(backup))).Message, StringComparison.Ordinal);
        await target.RestoreAsync(backup, replace: true);

        await using var restored = target.Open();
        var settings = restored.GetRequiredService<SettingStore>();
        Assert.Null(await settings.ReadAsync("other", Cancel));
        Assert.Equal([4, 2], await settings.ReadAsync("keys", Cancel));
        Assert.Equal(isPostgres ? 0 : 1, Directory.GetDirectories(target.Folder, "replaced-*").Count(folder => File.Exists($"{folder}/actors.db")));
    }

    [Fact]
    public async Task Restore_ThatPostgresChanges_IsNoticed_AndKeepsWhatWasThere()
    {
        var (backup, target) = (await SampleAsync(), await PlaceAsync(true));
        await using (var before = target.Open())
        {
            await before.GetRequiredService<SettingStore>().GetOrCreateAsync("other", () => [1], Cancel);
            await before.GetRequiredService<Tables>().WriteAsync(
                """
                CREATE FUNCTION spoil() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.reader_name = ''x''; RETURN NEW; END';
                CREATE TRIGGER spoil BEFORE INSERT ON tally_event FOR EACH ROW EXECUTE FUNCTION spoil()
                """,
                parameters: null, Cancel);
        }

        var problem = await Assert.ThrowsAsync<InvalidDataException>(() => target.RestoreAsync(backup, replace: true));

        Assert.Contains("tally_event differs", problem.Message, StringComparison.Ordinal);
        await using var after = target.Open();
        Assert.Equal([1], await after.GetRequiredService<SettingStore>().ReadAsync("other", Cancel));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(Passphrase)]
    public async Task Restore_OfWhatIsCutOrChangedOrNoBackup_LeavesNothing(string? passphrase)
    {
        var (backup, target) = (await SampleAsync(passphrase), await PlaceAsync(false));
        var changed = backup.ToArray();
        changed[changed.Length / 2] ^= 1;

        foreach (var file in (byte[][])[[], backup[..3], backup[..(backup.Length / 2)], backup[..^2_000], changed, "%PDF-1.7"u8.ToArray(), [0x89, .. "PNG"u8], [0xff, 0xd8, 0xff]])
        {
            var problem = await Assert.ThrowsAsync<InvalidDataException>(() => target.RestoreAsync(file, passphrase: passphrase));
            Assert.Contains("damaged", problem.Message, StringComparison.Ordinal);
        }

        Assert.Equal(["actors.lock", "backup.lock"], Directory.GetFileSystemEntries(target.Folder).Select(Path.GetFileName).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Backup_WithAPassphrase_OpensWithItAlone_AlsoByGpgAndTar()
    {
        var (backup, target) = (await SampleAsync(Passphrase), await PlaceAsync(false));
        foreach (var wrong in (string?[])[null, "another passphrase"])
        {
            await Assert.ThrowsAsync<InvalidDataException>(() => target.RestoreAsync(backup, passphrase: wrong));
        }

        await target.RestoreAsync(backup, passphrase: Passphrase);

        await File.WriteAllBytesAsync(Path.Combine(_folder.Path, "backup"), backup, Cancel);
        var listed = await new Shell(_folder.Path).RunAsync($"gpg --homedir . --no-autostart -q --batch --passphrase '{Passphrase}' -d backup 2>/dev/null | tar -tz", Cancel);
        Assert.Equal("backup.json\nactors.db\nfiles/a.pdf\nstate.db", listed);
    }

    [Theory]
    [InlineData("cat plain")]
    [InlineData("$gpg --store -z 0 plain")]
    [InlineData("$gpg --store -z 6 plain")]
    [InlineData($"$gpg --rfc2440 --s2k-mode 1 --cipher-algo AES -z 0 --passphrase '{Passphrase}' -c plain")]
    [InlineData("head -c -1 encrypted")]
    [InlineData("head -c -22 encrypted")]
    // a session key packet that names the cipher 0, "plaintext", and a protected data packet with a plain message
    [InlineData(@"printf '\x8c\x04\x04\x00\x00\x08\xd2\xff\x00\x20\x00\x00\x01'; $gpg --store -z 0 plain")]
    public async Task Restore_WithAPassphraseOfWhatItDoesNotAuthenticate_LeavesNothing(string command)
    {
        await File.WriteAllBytesAsync(Path.Combine(_folder.Path, "plain"), await SampleAsync(), Cancel);
        await File.WriteAllBytesAsync(Path.Combine(_folder.Path, "encrypted"), await SampleAsync(Passphrase), Cancel);
        await new Shell(_folder.Path).RunAsync(
            $"gpg='gpg --homedir . --no-autostart -q --batch -o -'; ({command}) >forged 2>/dev/null", Cancel);
        var forged = await File.ReadAllBytesAsync(Path.Combine(_folder.Path, "forged"), Cancel);
        Assert.True(forged.Length > s_upload.Length);
        var target = await PlaceAsync(false);

        await Assert.ThrowsAsync<InvalidDataException>(() => target.RestoreAsync(forged, passphrase: Passphrase));

        var left = Directory.GetFileSystemEntries(target.Folder);
        Assert.All(left, path => Assert.EndsWith(".lock", path, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Restore_OfAnArchiveWhosePathsLeadOut_IsRefused()
    {
        await File.WriteAllBytesAsync(Path.Combine(_folder.Path, "backup"), await SampleAsync(), Cancel);
        await new Shell(_folder.Path).RunAsync(
            "tar -xf backup; sed -i 's|files/a|files/../../../out|' backup.json; tar -Pczf backup --transform 's|files/a|files/../../../out|' backup.json *.db files/a.pdf", Cancel);
        var target = await PlaceAsync(false);

        await Assert.ThrowsAsync<InvalidDataException>(async () => await target.RestoreAsync(await File.ReadAllBytesAsync(Path.Combine(_folder.Path, "backup"), Cancel)));

        Assert.False(File.Exists(Path.Combine(_folder.Path, "out.pdf")));
    }

    [Fact]
    public async Task Restore_BrokenOffAmongItsFiles_StopsTheServer_UntilItIsRepeated()
    {
        var (backup, target) = (await SampleAsync(), await PlaceAsync(false));
        // the second database finds its name taken
        var obstacle = Directory.CreateDirectory(Path.Combine(target.Folder, "state.db"));
        await Assert.ThrowsAsync<IOException>(() => target.RestoreAsync(backup));
        Assert.Contains("Run it again", Assert.Throws<InvalidDataException>(() => SqliteDatabase.Open(target.Folder)).Message, StringComparison.Ordinal);

        obstacle.Delete();
        await target.RestoreAsync(backup);

        await using var restored = target.Open();
        await CheckUploadAsync(restored.GetRequiredService<IFileStore>());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Backup_OfNothingOrOfAnotherVersion_IsRefused(bool isPostgres)
    {
        var source = await PlaceAsync(isPostgres);
        await Assert.ThrowsAsync<InvalidDataException>(() => source.BackUpAsync());

        await using var serving = source.Open();
        await serving.GetRequiredService<Tables>().WriteAsync("DELETE FROM schemaversions WHERE scriptname LIKE 'tables/015%'", parameters: null, Cancel);

        Assert.Contains("another version", (await Assert.ThrowsAsync<InvalidDataException>(() => source.BackUpAsync())).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Restore_WhoseUploadsCannotBeWritten_LeavesTheDatabaseEmpty(bool isPostgres)
    {
        var (backup, target) = (await SampleAsync(), await PlaceAsync(isPostgres));

        await Assert.ThrowsAnyAsync<IOException>(() =>
            new Backups(target.Folder, target.Database, "/dev/null/files", passphrase: null, TimeProvider.System).RestoreAsync(new MemoryStream(backup), replace: false, Cancel));

        await target.RestoreAsync(backup, replace: false);
    }

    [Fact]
    public async Task Backup_WithoutTheFolderOfTheUploadsOrWithAnEmptiedState_SaysSo()
    {
        var source = await PlaceAsync(false);
        await using (var serving = source.Open())
        {
            var file = new PrintFileInfo(Guid.NewGuid(), "PIN", "a", null, PrintOptions.Default, "a.pdf", 1, 1, s_now.AddYears(100), null, null, null);
            await serving.GetRequiredService<PrintFileList>().PutAsync(file, s_now, Cancel);
        }

        var contents = await new Backups(source.Folder, connectionString: null, uploadFolder: null, passphrase: null, TimeProvider.System).WriteAsync(Stream.Null, Cancel);
        Assert.Equal(1, contents.MissingUploads);

        await File.WriteAllBytesAsync(Path.Combine(source.Folder, "state.db"), [], Cancel);
        Assert.Contains("damaged", (await Assert.ThrowsAsync<IOException>(() => source.BackUpAsync())).Message, StringComparison.Ordinal);
    }

    private static SqliteConnection Connect(Place place)
    {
        var connection = new SqliteConnection($"Data Source={place.Folder}/actors.db;Pooling=false");
        connection.Open();
        connection.Execute($"ATTACH '{place.Folder}/state.db' AS orleans");
        return connection;
    }

    private static List<string> RowsOf(Place place)
    {
        using var connection = Connect(place);
        return [.. TableCopy.NamesIn(connection)
            .SelectMany(table => connection.Query($"SELECT * FROM {table}").Select(row => $"{table} {JsonSerializer.Serialize((IDictionary<string, object>)row)}"))
            .Order(StringComparer.Ordinal)];
    }

    private static async Task CheckUploadAsync(IFileStore files)
    {
        await using (var content = await files.OpenAsync("a.pdf", Cancel))
        {
            using var read = new MemoryStream();
            await content!.CopyToAsync(read, Cancel);
            Assert.Equal(s_upload, read.ToArray());
        }

        Assert.Equal(0, await files.DeleteOldAsync(s_now.AddDays(-1), Cancel));
        Assert.Equal(1, await files.DeleteOldAsync(s_now.AddDays(1), Cancel));
    }

    private static async Task FillAsync(ServiceProvider source, TallyRow row)
    {
        await source.GetRequiredService<ITallyLog>().AppendAsync(row);
        await source.GetRequiredService<CertificateStore>().SaveAsync(
            new CertificateInfo(row.Certificate, "expo", [new TextPair("nom", "Zoé")], [], ValidityStart: null, ValidityEnd: null, Version: 0, Revoked: false, ""), "ABCD1234");
        await source.GetRequiredService<TokenStore>().InsertAsync(new ApiToken("a", "n", ["admin"], [1, 2], s_now, RevokedAt: null), Cancel);
        await source.GetRequiredService<SettingStore>().GetOrCreateAsync("keys", () => [4, 2], Cancel);
        await using (DbConnection orleans = await source.GetRequiredService<OrleansDatabase>().Source.OpenConnectionAsync(Cancel))
        {
            await orleans.ExecuteAsync(
                """
                INSERT INTO reminder VALUES ('actors', 'g/k', 'n', -7, @start, 60000, 1);
                INSERT INTO grain_state VALUES ('actors', 'meeting', 0, 0, 'k', '{"Name":"Zoé"}', 1)
                """,
                new { start = s_now.UtcDateTime.AddMicroseconds(123_456) });
        }

        var (mails, members, files) = (source.GetRequiredService<MailStore>(), source.GetRequiredService<MemberDirectory>(), source.GetRequiredService<IFileStore>());
        await mails.EnqueueAsync("mail", [9], s_now, Cancel);
        await mails.ClaimDueAsync(s_now, s_now.AddHours(1), 1, Cancel);
        await members.AddAsync(new("GONE", "1", null), Cancel);
        await members.DeleteAsync("1", Cancel);
        var path = Path.Combine(files.Spool, "a.pdf");
        await File.WriteAllBytesAsync(path, s_upload, Cancel);
        File.SetLastWriteTimeUtc(path, s_now.UtcDateTime);
        await files.SaveAsync("a.pdf", path, Cancel);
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

    private async Task<Place> PlaceAsync(bool isPostgres) =>
        new(Path.Combine(_folder.Path, $"{Guid.NewGuid():N}"), isPostgres ? await (await PostgresServer.SharedAsync()).CreateDatabaseAsync() : null);

    private async Task<byte[]> SampleAsync(string? passphrase = null)
    {
        var source = await PlaceAsync(false);
        await using var serving = source.Open();
        await FillAsync(serving, Rows.Next());
        return await source.BackUpAsync(passphrase);
    }

    /// <summary>An installation.</summary>
    private sealed record Place(string Folder, string? Database)
    {
        public ServiceProvider Open()
        {
            var services = new ServiceCollection().AddSingleton<TimeProvider>(new FakeTimeProvider(s_now));
            return (Database is null ? services.AddSqliteStorage(Folder) : services.AddPostgresStorage(Database, Folder)).BuildServiceProvider();
        }

        public async Task<byte[]> BackUpAsync(string? passphrase = null)
        {
            using var output = new MemoryStream();
            await new Backups(Folder, Database, uploadFolder: null, passphrase, TimeProvider.System).WriteAsync(output, Cancel);
            return output.ToArray();
        }

        public Task<BackupContents> RestoreAsync(byte[] backup, bool replace = false, string? passphrase = null) =>
            new Backups(Folder, Database, uploadFolder: null, passphrase, TimeProvider.System).RestoreAsync(new MemoryStream(backup), replace, Cancel);
    }
}
