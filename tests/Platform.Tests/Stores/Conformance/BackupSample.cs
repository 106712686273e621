using System.Data;
using System.Data.Common;
using Dapper;

namespace Actors.Platform.Tests.Stores;

/// <summary>Creates the sample data for backup tests, and checks that a restore reproduces it.</summary>
internal static class BackupSample
{
    public const string Passphrase = "correct horse é battery";
    public const int UploadSizeInBytes = 600_000;

    private static readonly DateTimeOffset s_now = new(2026, 3, 29, 2, 30, 0, TimeSpan.Zero);

    private static readonly ReportCategory s_emptyCount = new([], []);
    private static readonly StoredReport s_report = new(
        new MonthlyReport(
            PermitSample.ParisDepartment,
            new DateOnly(2026, 3, 1),
            s_emptyCount,
            s_emptyCount,
            s_emptyCount,
            s_emptyCount
        ),
        Revision: 1,
        s_now,
        MailedAt: s_now
    );
    private static readonly ScheduleRun s_scheduleRun = new(
        Guid.NewGuid(),
        "alerts",
        s_now,
        Ended: null,
        Done: 3,
        Error: null
    );

    private static readonly byte[] s_uploadContent = System.Security.Cryptography.RandomNumberGenerator.GetBytes(
        UploadSizeInBytes
    );

    private static byte[]? s_unencryptedBackup;

    public static DateTimeOffset Now => s_now;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Returns a backup of a SQLite installation that holds the sample data.</summary>
    public static async Task<byte[]> CreateBackupAsync(string? passphrase = null)
    {
        if (passphrase is not null)
        {
            return await BackUpSampleDataAsync(passphrase);
        }

        // Tests that start at the same time may each make one, which is harmless.
        s_unencryptedBackup ??= await BackUpSampleDataAsync(passphrase: null);
        return [.. s_unencryptedBackup];
    }

    /// <summary>
    /// Writes the sample data to the source, backs it up, restores it into the target, and verifies the target's data.
    /// </summary>
    public static async Task AssertRoundTripAsync(Installation source, Installation target)
    {
        var certificate = Guid.NewGuid();
        var row = SampleScanLogRows.Create(certificate);
        await using var serving = source.OpenStorageServices();
        await WriteSampleDataAsync(serving, row);
        OwnerOnlyFile.Write(
            Path.Combine(OwnerOnlyFile.CreateFolder(Path.Combine(source.Folder, "https")), "ca.key"),
            "key"
        );

        var contents = await target.RestoreAsync(await source.BackUpAsync());

        Assert.Equal(1, contents.UploadCount);
        Assert.Equal("key", await File.ReadAllTextAsync(Path.Combine(target.Folder, "https", "ca.key"), Cancellation));
        await using var restored = target.OpenStorageServices();
        var log = restored.GetRequiredService<ITallyLog>();
        var stored = (await log.FindAsync(row.Scan.EventId))!;
        Assert.Equal(
            SampleScanLogRows.ToJson(row with { Position = stored.Position }),
            SampleScanLogRows.ToJson(stored)
        );
        Assert.True(await log.AppendAsync(SampleScanLogRows.Create(certificate, number: 2)) > stored.Position);
        Assert.Null(await log.AppendAsync(SampleScanLogRows.Create(certificate, number: 1)));
        var known = await restored.GetRequiredService<CertificateStore>().FindAsync(certificate);
        Assert.Equal((2, "Zoé"), (known.LastSequenceNumber, known.Content!.Data[0].Value));
        Assert.Equal("a", Assert.Single(await restored.GetRequiredService<TokenStore>().ListAsync(Cancellation)).Id);
        Assert.Equal([4, 2], await restored.GetRequiredService<SettingStore>().ReadAsync("keys", Cancellation));
        await using var orleans = await restored
            .GetRequiredService<OrleansDatabase>()
            .Source.OpenConnectionAsync(Cancellation);
        Assert.Equal("""{"Name":"Zoé"}""", await orleans.ExecuteScalarAsync<string>("SELECT payload FROM grain_state"));
        await using (var reminder = await orleans.ExecuteReaderAsync("SELECT StartTime FROM reminder"))
        {
            Assert.True(await reminder.ReadAsync(Cancellation));
            Assert.Equal(s_now.UtcDateTime.AddMicroseconds(123_456), reminder.GetDateTime("StartTime"));
        }

        Assert.Equal(1, (await restored.GetRequiredService<MailStore>().ReadAsync("mail", Cancellation))!.Tries);
        Assert.Equal(
            2,
            await restored.GetRequiredService<MemberDirectory>().AddAsync(new("NEW", "2", null), Cancellation)
        );
        await CheckPermitsAsync(restored);
        await CheckUploadAsync(restored.GetRequiredService<IFileStore>());
    }

    /// <summary>Asserts that truncated or changed copies of a backup, and files of other types, are refused.</summary>
    public static async Task AssertDamagedBackupsAreRejectedAsync(
        byte[] backup,
        Installation target,
        string? passphrase
    )
    {
        var changed = backup.ToArray();
        changed[changed.Length / 2] ^= 1;

        foreach (
            var file in (byte[][])
                [
                    [],
                    backup[..3],
                    backup[..(backup.Length / 2)],
                    backup[..^2_000],
                    changed,
                    "%PDF-1.7"u8.ToArray(),
                    [0x89, .. "PNG"u8],
                    [0xff, 0xd8, 0xff],
                ]
        )
        {
            var exception = await Assert.ThrowsAsync<InvalidDataException>(() =>
                target.RestoreAsync(file, passphrase: passphrase)
            );
            Assert.Contains("damaged", exception.Message, StringComparison.Ordinal);
        }

        target.AssertFolderIsEmpty();
    }

    public static async Task CheckUploadAsync(IFileStore files)
    {
        await using (var content = await files.OpenAsync("a.pdf", Cancellation))
        {
            using var read = new MemoryStream();
            await content!.CopyToAsync(read, Cancellation);
            Assert.Equal(s_uploadContent, read.ToArray());
        }

        Assert.Equal(0, await files.DeleteOldAsync(s_now.AddDays(-1), Cancellation));
        Assert.Equal(1, await files.DeleteOldAsync(s_now.AddDays(1), Cancellation));
    }

    public static async Task WriteSampleDataAsync(ServiceProvider source, TallyRow row)
    {
        await source.GetRequiredService<ITallyLog>().AppendAsync(row);
        await source
            .GetRequiredService<CertificateStore>()
            .SaveAsync(
                new CertificateInfo(
                    row.Certificate,
                    "expo",
                    [new TextPair("nom", "Zoé")],
                    [],
                    ValidityStart: null,
                    ValidityEnd: null,
                    Version: 0,
                    Revoked: false,
                    ""
                ),
                "ABCD1234"
            );
        await source
            .GetRequiredService<TokenStore>()
            .InsertAsync(new ApiToken("a", "n", ["admin"], [1, 2], s_now, RevokedAt: null), Cancellation);
        await source.GetRequiredService<SettingStore>().GetOrCreateAsync("keys", () => [4, 2], Cancellation);
        await using (
            DbConnection orleans = await source
                .GetRequiredService<OrleansDatabase>()
                .Source.OpenConnectionAsync(Cancellation)
        )
        {
            await orleans.ExecuteAsync(
                """
                INSERT INTO reminder VALUES ('actors', 'g/k', 'n', -7, @start, 60000, 1);
                INSERT INTO grain_state VALUES ('actors', 'meeting', 0, 0, 'k', '{"Name":"Zoé"}', 1)
                """,
                new { start = s_now.UtcDateTime.AddMicroseconds(123_456) }
            );
        }

        var (mails, members, files) = (
            source.GetRequiredService<MailStore>(),
            source.GetRequiredService<MemberDirectory>(),
            source.GetRequiredService<IFileStore>()
        );
        await mails.EnqueueAsync("mail", [9], s_now, Cancellation);
        await mails.ClaimDueAsync(s_now, s_now.AddHours(1), 1, Cancellation);
        var gone = await members.AddAsync(new("GONE", "1", null), Cancellation);
        await members.DeleteAsync(gone!.Value, Cancellation);
        await source.GetRequiredService<MemberDataStore>().EraseAsync([gone.Value], Cancellation);
        var path = Path.Combine(files.SpoolFolder, "a.pdf");
        await File.WriteAllBytesAsync(path, s_uploadContent, Cancellation);
        File.SetLastWriteTimeUtc(path, s_now.UtcDateTime);
        await files.SaveAsync("a.pdf", path, Cancellation);
        await WriteSamplePermitDataAsync(source);
    }

    private static async Task<byte[]> BackUpSampleDataAsync(string? passphrase)
    {
        using var folder = new TemporaryFolder();
        var source = new Installation(folder.Path, Database: null);
        await using var serving = source.OpenStorageServices();
        await WriteSampleDataAsync(serving, SampleScanLogRows.Create());
        return await source.BackUpAsync(passphrase);
    }

    private static async Task WriteSamplePermitDataAsync(ServiceProvider source)
    {
        Assert.True(
            await source
                .GetRequiredService<DossierStore>()
                .WriteAsync(PermitSample.CreateFullDossier("1-1"), Cancellation)
        );
        Assert.True(
            await source
                .GetRequiredService<DossierStore>()
                .WriteAsync(PermitSample.CreateMinimalDossier("1-2"), Cancellation)
        );
        await source
            .GetRequiredService<PermitStore>()
            .AddLookupAsync(new PermitLookup(s_now, 1, IsValid: true, "ada"), PermitSample.Day, Cancellation);
        await source.GetRequiredService<ReportStore>().WriteAsync(s_report, Cancellation);
        await source.GetRequiredService<ScheduleRunStore>().WriteAsync(s_scheduleRun, Cancellation);
    }

    private static async Task CheckPermitsAsync(ServiceProvider restored)
    {
        var dossiers = restored.GetRequiredService<DossierStore>();
        var full = PermitSample.CreateFullDossier("1-1");
        Assert.Equal(PermitSample.ToJson(full), PermitSample.ToJson(await dossiers.ReadAsync("1-1", Cancellation)));
        Assert.Equal(
            ["1-2"],
            await restored.GetRequiredService<DossierQueries>().ListKeysAsync("1-1", 10, Cancellation)
        );
        Assert.True(await dossiers.WriteAsync(full with { Version = 2 }, Cancellation));
        Assert.Equal(
            2,
            (
                await restored
                    .GetRequiredService<AlertStore>()
                    .ListAsync(new AlertFilter(), after: null, 10, Cancellation)
            ).Length
        );
        var permits = restored.GetRequiredService<PermitStore>();
        Assert.Equal("1-1", (await permits.ListAsync(full.Permit!.Number, Cancellation))[0].Key);
        await permits.AddLookupAsync(new PermitLookup(s_now, 2, IsValid: false, "lin"), PermitSample.Day, Cancellation);
        Assert.Equal(
            ["lin", "ada"],
            (await permits.ListLookupsAsync(number: null, before: null, 10, Cancellation)).Select(placed =>
                placed.Lookup.Client
            )
        );
        Assert.Equal(
            PermitSample.ToJson(s_report),
            PermitSample.ToJson(
                await restored.GetRequiredService<ReportStore>().ReadAsync("75", new DateOnly(2026, 3, 1), Cancellation)
            )
        );
        Assert.Equal(
            [s_scheduleRun],
            await restored.GetRequiredService<ScheduleRunStore>().ListAsync("alerts", 10, Cancellation)
        );
    }
}
