using Actors.Privacy;
using Dapper;

namespace Actors.Platform.Tests.Stores;

/// <summary>Backup tests that run on both SQLite and PostgreSQL.</summary>
[Trait("Category", "Gate")]
public abstract class BackupConformance : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    protected string Folder => _folder.Path;

    public void Dispose()
    {
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task Restore_IntoTheSameKindOfDatabase_RestoresAllData() =>
        await BackupSample.AssertRoundTripAsync(await CreateInstallationAsync(), await CreateInstallationAsync());

    [Fact]
    public async Task Backup_KeepsStaffAccounts_ButNotTheirLinksChallengesOrEmailedSecrets()
    {
        var source = await CreateInstallationAsync();
        await using var serving = source.OpenStorageServices();
        var account = new StaffAccount(StaffAccount.CreateId(), "ada@example.org", "Ada", [], "stamp");
        var link = new StaffLink([1], DateTimeOffset.MaxValue);
        var mailId = StaffLink.GetMailIdPrefix(account.Id);
        await serving.GetRequiredService<StaffAccountStore>().TryInviteAsync(account, link, Cancellation);
        await serving.GetRequiredService<PasskeyStore>().AddChallengeAsync("1", "", "", link.ExpiresAt, Cancellation);
        await serving.GetRequiredService<MailStore>().EnqueueAsync(mailId, [1], link.ExpiresAt, Cancellation);

        var target = CreateSqliteInstallation();
        await target.RestoreAsync(await source.BackUpAsync());

        using var copy = target.ConnectToSqlite();
        Assert.Equal(1, await copy.ExecuteScalarAsync<long>("SELECT count(*) FROM staff_account"));
        foreach (var table in (string[])["staff_link", "staff_challenge", "mail"])
        {
            Assert.Equal(0, await copy.ExecuteScalarAsync<long>($"SELECT count(*) FROM {table}"));
        }
    }

    [Fact]
    public async Task Backup_DuringWritesToTablesAndGrainState_IsAConsistentSnapshot()
    {
        var source = await CreateInstallationAsync();
        await using var serving = source.OpenStorageServices();
        await BackupSample.WriteSampleDataAsync(serving, SampleScanLogRows.Create());
        var (tables, orleans) = (
            serving.GetRequiredService<Tables>(),
            serving.GetRequiredService<OrleansDatabase>().Source
        );
        using var stopWriting = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var writing = Task.Run(
            async () =>
            {
                await using var state = await orleans.OpenConnectionAsync(Cancellation);
                while (!stopWriting.IsCancellationRequested)
                {
                    await tables.WriteAsync("UPDATE mail SET tries = tries + 1", parameters: null, Cancellation);
                    await state.ExecuteAsync("UPDATE grain_state SET version = version + 1");
                    started.TrySetResult();
                }
            },
            Cancellation
        );

        await await Task.WhenAny(started.Task, writing);
        var backup = await source.BackUpAsync();
        await stopWriting.CancelAsync();
        await writing;

        var target = CreateSqliteInstallation();
        await target.RestoreAsync(backup);
        using var copy = target.ConnectToSqlite();
        var (mail, state) = await copy.QuerySingleAsync<(long, long)>("SELECT tries, version FROM mail, grain_state");
        Assert.True(state > 1, "the backup lacks what was written before it began");
        Assert.InRange(mail - state, 0, 1);
    }

    [Fact]
    public async Task Restore_OverExistingData_RequiresStoppedServersAndTheReplaceOption()
    {
        var (backup, target) = (await BackupSample.CreateBackupAsync(), await CreateInstallationAsync());
        await using (var serving = target.OpenStorageServices())
        {
            await serving.GetRequiredService<SettingStore>().GetOrCreateAsync("other", () => [1], Cancellation);
            var inUse = await Assert.ThrowsAnyAsync<IOException>(() => target.RestoreAsync(backup, replace: true));
            Assert.Matches("in use by process|Stop all of them", inUse.Message);
        }

        Assert.Contains(
            "--replace",
            (await Assert.ThrowsAsync<InvalidDataException>(() => target.RestoreAsync(backup))).Message,
            StringComparison.Ordinal
        );
        await target.RestoreAsync(backup, replace: true);

        await using var restored = target.OpenStorageServices();
        var settings = restored.GetRequiredService<SettingStore>();
        Assert.Null(await settings.ReadAsync("other", Cancellation));
        Assert.Equal([4, 2], await settings.ReadAsync("keys", Cancellation));
        Assert.Equal(
            target.Database is null ? 1 : 0,
            Directory.GetDirectories(target.Folder, "replaced-*").Count(folder => File.Exists($"{folder}/actors.db"))
        );
    }

    [Fact]
    public async Task Backup_MissingDatabaseOrOtherVersion_IsRejected()
    {
        var source = await CreateInstallationAsync();
        await Assert.ThrowsAsync<InvalidDataException>(() => source.BackUpAsync());

        await using var serving = source.OpenStorageServices();
        await serving
            .GetRequiredService<Tables>()
            .WriteAsync(
                "DELETE FROM schemaversions WHERE scriptname LIKE '2.3/permits%'",
                parameters: null,
                Cancellation
            );

        Assert.Contains(
            "another version",
            (await Assert.ThrowsAsync<InvalidDataException>(() => source.BackUpAsync())).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Restore_WhoseUploadsCannotBeWritten_LeavesTheDatabaseEmpty()
    {
        var (backup, target) = (await BackupSample.CreateBackupAsync(), await CreateInstallationAsync());
        var file = Path.Combine(Folder, "file");
        await File.WriteAllBytesAsync(file, [], Cancellation);
        var uploads = Path.Combine(file, "uploads");

        await Assert.ThrowsAnyAsync<IOException>(() =>
            new BackupRestorer(
                new(SiloModules.All.GetSchemas(), target.Folder, target.Database, uploads),
                passphrase: null,
                new(),
                TimeProvider.System
            ).RestoreAsync(new MemoryStream(backup), replace: false, Cancellation)
        );

        await target.RestoreAsync(backup, replace: false);
    }

    [Fact]
    public async Task Restore_WithErasuresThatTheBackupLacks_MakesThemPending()
    {
        const string Kind = "dossier";
        var installation = await CreateInstallationAsync();
        byte[] backup;
        await using (var serving = installation.OpenStorageServices())
        {
            await EraseAsync(serving, "before", "twice");
            backup = await installation.BackUpAsync();
            ((FakeTimeProvider)serving.GetRequiredService<TimeProvider>()).Advance(TimeSpan.FromDays(1));
            await EraseAsync(serving, "after", "twice");
        }

        var data = new BackupSource(
            SiloModules.All.GetSchemas(),
            installation.Folder,
            installation.Database,
            uploadFolder: null
        );
        var options = new RestoreOptions
        {
            AdditionalErasures = [new(Kind, ErasureFingerprint.Compute(Kind, "listed"), BackupSample.Now)],
        };
        var restorer = new BackupRestorer(data, passphrase: null, options, TimeProvider.System);
        var summary = (await restorer.RestoreAsync(new MemoryStream(backup), replace: true, Cancellation)).Erasures!;

        Assert.Equal((4, 3), (summary.KnownCount, summary.RepeatedCount));
        Assert.Empty(summary.Warnings);
        await using var restored = installation.OpenStorageServices();
        foreach (var id in (string[])["before", "twice", "after", "listed"])
        {
            var erasure = await restored.GetRequiredService<ErasureStore>().FindAsync(Kind, id, Cancellation);
            Assert.Equal(id == "before", erasure!.CompletedAt is not null);
        }

        static async Task EraseAsync(IServiceProvider services, params string[] ids)
        {
            foreach (var erased in ids)
            {
                await services.GetRequiredService<ErasureStore>().RequestAsync(Kind, erased, Cancellation);
            }

            await services
                .GetRequiredService<Tables>()
                .WriteAsync(
                    "UPDATE erasure SET erased_at = requested_at, completed_at = requested_at",
                    parameters: null,
                    Cancellation
                );
        }
    }

    [Fact]
    public async Task Restore_OverAnotherInstallation_DoesNotApplyItsErasures()
    {
        var (backup, trial) = (await BackupSample.CreateBackupAsync(), await CreateInstallationAsync());
        await using (var serving = trial.OpenStorageServices())
        {
            var token = new ApiToken("trial", "n", ["admin"], [3], BackupSample.Now, RevokedAt: null);
            await serving.GetRequiredService<TokenStore>().InsertAsync(token, Cancellation);
            await serving.GetRequiredService<ErasureStore>().RequestAsync("print-member", "1", Cancellation);
        }

        new ErasureFile(Path.Combine(OwnerOnlyFile.CreateFolder(trial.Folder), ErasureFile.DefaultName)).Write([
            new("print-member", ErasureFingerprint.Compute("print-member", "1"), BackupSample.Now, "1"),
            new("print-member", ErasureFingerprint.Compute("print-member", "2"), BackupSample.Now.AddDays(-1), "2"),
        ]);

        var erasures = (await trial.RestoreAsync(backup, replace: true)).Erasures!;

        Assert.Equal(0, erasures.RepeatedCount);
        Assert.Contains("another installation", Assert.Single(erasures.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restore_WithTheErasureOfALaterMember_NeverReusesTheId()
    {
        var installation = await CreateInstallationAsync();
        byte[] backup;
        await using (var serving = installation.OpenStorageServices())
        {
            var token = new ApiToken("first", "n", ["admin"], [3], BackupSample.Now, RevokedAt: null);
            await serving.GetRequiredService<TokenStore>().InsertAsync(token, Cancellation);
            backup = await installation.BackUpAsync();
            await serving.GetRequiredService<ErasureStore>().RequestAsync("print-member", "7", Cancellation);
        }

        await installation.RestoreAsync(backup, replace: true);

        await using var restored = installation.OpenStorageServices();
        var members = restored.GetRequiredService<MemberDirectory>();
        Assert.Equal(8L, await members.AddAsync(new NewMember("Lovelace", "1", null), Cancellation));
    }

    [Fact]
    public async Task Restore_KeepsLaterRevocationsDeactivationsAndLongerPeriods()
    {
        var installation = await CreateInstallationAsync();
        var month = TimeSpan.FromDays(30);
        foreach (var rule in (string[])["longer", "shorter", "reset"])
        {
            installation.DefaultPeriods[rule] = month;
        }

        var account = new StaffAccount(StaffAccount.CreateId(), "ada@example.org", "Ada", [], "stamp");
        byte[] backup;
        await using (var serving = installation.OpenStorageServices())
        {
            var tokens = serving.GetRequiredService<TokenStore>();
            var accounts = serving.GetRequiredService<StaffAccountStore>();
            var retention = serving.GetRequiredService<RetentionStore>();
            await tokens.InsertAsync(new("first", "n", ["admin"], [3], BackupSample.Now, null), Cancellation);
            await accounts.TryInviteAsync(account, new([1], DateTimeOffset.MaxValue), Cancellation);
            var days = new Dictionary<string, int?>(StringComparer.Ordinal) { ["reset"] = 2 };
            await retention.SavePeriodsAsync(days, Cancellation);
            backup = await installation.BackUpAsync();
            await tokens.RevokeAsync("first", BackupSample.Now, Cancellation);
            await accounts.TryDeactivateAsync(account.Id, allowLastAdmin: true, Cancellation);
            (days["longer"], days["shorter"], days["reset"]) = (60, 1, null);
            await retention.SavePeriodsAsync(days, Cancellation);
        }

        var summary = await installation.RestoreAsync(backup, replace: true);

        var kept = summary.Loss!.Report!.Kept;
        Assert.Equal((1, 1, 2), (kept["revoked-tokens"], kept["deactivated-accounts"], kept["longer-periods"]));
        await using var restored = installation.OpenStorageServices();
        Assert.Equal(0, await restored.GetRequiredService<TokenStore>().CountActiveAsync("admin", Cancellation));
        var ada = await restored.GetRequiredService<StaffAccountStore>().FindAsync(account.Id, Cancellation);
        Assert.NotNull(ada!.DeactivatedAt);
        var periods = await restored.GetRequiredService<RetentionStore>().ReadPeriodsAsync(Cancellation);
        Assert.Equal((2, 2 * month, month), (periods.Count, periods["longer"], periods["reset"]));
    }

    [Fact]
    public async Task Restore_WithAnotherInstallationsList_NeverAppliesItsErasures()
    {
        var (backup, target) = (await BackupSample.CreateBackupAsync(), await CreateInstallationAsync());
        await using var other = CreateSqliteInstallation().OpenStorageServices();
        var token = new ApiToken("other", "n", ["admin"], [3], BackupSample.Now, RevokedAt: null);
        await other.GetRequiredService<TokenStore>().InsertAsync(token, Cancellation);
        await other.GetRequiredService<ErasureStore>().RequestAsync("dossier", "1-1", Cancellation);
        var foreign = await new ErasureExporter(other.GetRequiredService<Tables>(), []).ListAsync(Cancellation);
        var own = foreign[0] with { Fingerprint = ErasureFingerprint.Compute("dossier", "1-2"), Installation = "a" };

        var refusal = await Assert.ThrowsAsync<InvalidDataException>(() =>
            (target with { Erasures = foreign }).RestoreAsync(backup)
        );
        var mixed = await (target with { Erasures = KnownErasure.Merge([.. foreign, own]) }).RestoreAsync(backup);

        Assert.Contains("another installation", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(1, mixed.Erasures!.RepeatedCount);
        Assert.Equal(ReplacedData.None, mixed.Loss!.Report!.Replaced);
    }

    /// <summary>Returns an empty installation on the database under test.</summary>
    protected abstract Task<Installation> CreateInstallationAsync();

    protected Installation CreateSqliteInstallation() =>
        new(Path.Combine(Folder, $"{Guid.NewGuid():N}"), Database: null);
}
