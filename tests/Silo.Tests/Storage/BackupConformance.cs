using Actors.Silo.Tests.Tallying;
using Dapper;

namespace Actors.Silo.Tests.Storage;

/// <summary>Backup tests that run on both SQLite and PostgreSQL.</summary>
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
                "DELETE FROM schemaversions WHERE scriptname LIKE 'tables/015%'",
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
            new BackupService(
                target.Folder,
                target.Database,
                uploads,
                passphrase: null,
                TimeProvider.System
            ).RestoreAsync(new MemoryStream(backup), replace: false, Cancellation)
        );

        await target.RestoreAsync(backup, replace: false);
    }

    /// <summary>Returns an empty installation on the database under test.</summary>
    protected abstract Task<Installation> CreateInstallationAsync();

    protected Installation CreateSqliteInstallation() =>
        new(Path.Combine(Folder, $"{Guid.NewGuid():N}"), Database: null);
}
