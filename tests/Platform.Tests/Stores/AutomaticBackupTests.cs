using Actors.Operations;
using Actors.Silo.Hosting;
using Microsoft.Extensions.Hosting;

namespace Actors.Platform.Tests.Stores;

public sealed class AutomaticBackupTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2027, 1, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly BackupOptions _options = new() { KeyDerivationCost = Installation.KeyDerivationCost };
    private ServiceProvider? _services;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ServiceProvider Services => _services ??= Start();

    private BackupFolder Folder => Services.GetRequiredService<BackupFolder>();

    private BackupMaker Maker => Services.GetRequiredService<BackupMaker>();

    private Installation Installation => new(_folder.Path, Database: null);

    public void Dispose()
    {
        _services?.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Nightly_OverSeveralDays_MakesOnePerNightAndMakesUpForAMissedOne()
    {
        await RunAfterAsync(TimeSpan.Zero);
        await RunAfterAsync(TimeSpan.FromHours(13.9));
        await RunAfterAsync(TimeSpan.FromHours(0.1));
        Restart();
        await RunAfterAsync(TimeSpan.FromHours(1));
        Restart();
        await RunAfterAsync(TimeSpan.FromHours(30));

        // Three o'clock in Paris is two o'clock in UTC.
        Assert.Equal(["03 09:00", "02 02:00", "01 12:00"], Folder.List().Select(backup => $"{backup.MadeAt:dd HH:mm}"));
    }

    [Fact]
    public async Task Nightly_AfterFourteenDays_DeletesOldBackupsButNotThoseOfAnotherInstallation()
    {
        await RunAfterAsync(TimeSpan.Zero);
        await Maker.MakeAsync(BackupReason.Upgrade, Cancellation);
        var foreign = Path.Combine(Folder.FullPath, "actors-20200101-033000-0ff1ce-nightly.backup");
        await File.WriteAllTextAsync(foreign, "", Cancellation);
        await RunAfterAsync(TimeSpan.FromDays(13));
        Assert.Equal(4, Folder.List().Count);

        await RunAfterAsync(TimeSpan.FromDays(2));
        Assert.Equal([16, 14, 1], Folder.List().Select(backup => backup.MadeAt.Day));
        Assert.True(File.Exists(foreign));
    }

    [Fact]
    public async Task FindRestorable_BesideAnotherInstallationsBackups_IsOwnAndHasRecords()
    {
        var foreign = Path.Combine(
            Directory.CreateDirectory(Folder.FullPath).FullName,
            "actors-20270101-115900-0ff1ce-nightly.backup"
        );
        await File.WriteAllTextAsync(foreign, "", Cancellation);
        var tables = Services.GetRequiredService<Tables>();

        await RunAfterAsync(TimeSpan.Zero);
        Assert.True(Assert.Single(Folder.ListOwn()).IsEmpty);
        Assert.Null(Folder.FindRestorable());

        await tables.WriteAsync(
            "INSERT INTO push_topic (id, name, name_key) VALUES ('t', 't', 't')",
            parameters: null,
            Cancellation
        );
        await RunAfterAsync(TimeSpan.FromDays(1));
        await tables.WriteAsync("DELETE FROM push_topic", parameters: null, Cancellation);
        await RunAfterAsync(TimeSpan.FromDays(1));
        File.Move(foreign, foreign.Replace("20270101", "20270103", StringComparison.Ordinal));
        Assert.Equal(2, Folder.FindRestorable()!.MadeAt.Day);

        // Without a readable database, the note of the last backup says whose they are.
        var folder = Folder;
        Restart();
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, SqliteDatabase.TablesFileName), "zero", Cancellation);
        Assert.Equal(2, folder.FindRestorable()!.MadeAt.Day);
    }

    [Theory]
    [InlineData("usb")]
    [InlineData("usb/actors")]
    public async Task Backup_WhenItsDiskIsGone_FailsAndCreatesNoFolder(string removed)
    {
        _options.Folder = Path.Combine(Directory.CreateDirectory(Path.Combine(_folder.Path, "usb")).FullName, "actors");
        await RunAfterAsync(TimeSpan.Zero);
        Directory.Delete(Path.Combine(_folder.Path, removed), recursive: true);
        Restart();

        await RunAfterAsync(TimeSpan.FromDays(1));

        Assert.Contains("is gone", Maker.Problem, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_options.Folder));
        Directory.CreateDirectory(_options.Folder);
        await RunAfterAsync(TimeSpan.FromHours(1));
        Assert.Null(Maker.Problem);
    }

    [Fact]
    public async Task Backup_IntoTheEmptyMountPointOfItsDisk_Fails()
    {
        _options.Folder = Directory.CreateDirectory(Path.Combine(_folder.Path, "usb")).FullName;
        new LastBackup(Path.Combine(_options.Folder, "earlier.backup"), WasOnOtherDisk: true).Write(
            Services.GetRequiredService<DataOptions>()
        );

        await Assert.ThrowsAsync<IOException>(() => Maker.MakeAsync(BackupReason.Manual, Cancellation));

        Folder.UpdateErasures();
        Assert.Empty(Directory.GetFileSystemEntries(_options.Folder));
    }

    [Fact]
    public async Task Nightly_WithoutRoom_GivesUpOnlyExpiredBackupsAndNeverTheLast()
    {
        await RunAfterAsync(TimeSpan.Zero);
        await RunAfterAsync(TimeSpan.FromDays(1));
        Maker.GetFreeBytes = _ => 50_000_000;

        await RunAfterAsync(TimeSpan.FromDays(1));
        Assert.Equal(2, Folder.List().Count);
        Assert.Matches("needs 1[0-9][0-9] MB of free space .* only 50 MB", Maker.Problem);
        await RunAfterAsync(TimeSpan.FromDays(20));
        Assert.Equal(2, Assert.Single(Folder.List()).MadeAt.Day);

        Maker.GetFreeBytes = _ => long.MaxValue;
        await RunAfterAsync(TimeSpan.FromHours(1));
        Assert.Equal(23, Assert.Single(Folder.List()).MadeAt.Day);
        Assert.Null(Maker.Problem);
    }

    [Fact]
    public async Task Nightly_WhileTheDateIsInDoubt_BacksUpButDeletesNothing()
    {
        await RunAfterAsync(TimeSpan.Zero);
        Restart();

        await RunAfterAsync(TimeSpan.FromDays(1_826));
        Assert.Equal(2, Folder.List().Count);

        await Services.GetRequiredService<DateGuard>().ConfirmAsync(Cancellation);
        await RunAfterAsync(TimeSpan.Zero);
        Assert.Equal(2032, Assert.Single(Folder.List()).MadeAt.Year);
    }

    [Fact]
    public async Task Nightly_WithABackupThatIsDatedInTheFuture_IgnoresItAndLetsItExpire()
    {
        var misdated = Path.Combine(
            Directory.CreateDirectory(Folder.FullPath).FullName,
            $"actors-20320101-020000-{Services.GetRequiredService<BackupSource>().ReadInstallation()}-nightly.backup"
        );
        await File.WriteAllTextAsync(misdated, "", Cancellation);
        File.SetLastWriteTimeUtc(misdated, new DateTime(2032, 1, 1, 2, 0, 0, DateTimeKind.Utc));

        await RunAfterAsync(TimeSpan.Zero);
        Assert.Equal([2027, 2032], Folder.List().Select(backup => backup.MadeAt.Year));

        await RunAfterAsync(TimeSpan.FromDays(14));
        Assert.False(File.Exists(misdated));
    }

    [Fact]
    public async Task Nightly_WithAPassphrase_LeavesAnEncryptedBackupAndNoPartialFile()
    {
        _options.Passphrase = "six words that nobody will guess";
        _options.Folder = Path.Combine(_folder.Path, "other disk");
        var partial = Path.Combine(
            Directory.CreateDirectory(_options.Folder).FullName,
            "actors-20261231-020000-0ff1ce-nightly.backup.7.part"
        );
        await File.WriteAllTextAsync(partial, "", Cancellation);

        await RunAfterAsync(TimeSpan.Zero);

        var file = Folder.GetPath(Assert.Single(Folder.List()));
        Assert.Equal(
            [file, Path.Combine(_options.Folder, "erasures.json")],
            Directory.GetFiles(_options.Folder).Order(StringComparer.Ordinal)
        );
        Assert.True(Folder.IsOnDataDisk());
        var backup = await File.ReadAllBytesAsync(file, Cancellation);
        var target = new Installation(Path.Combine(_folder.Path, "restored"), Database: null);
        await Assert.ThrowsAsync<InvalidDataException>(() => target.RestoreAsync(backup));
        await target.RestoreAsync(backup, passphrase: _options.Passphrase);
    }

    [Fact]
    public async Task Nightly_OnADamagedDatabase_FailsAndReportsTheDamage()
    {
        await RunAfterAsync(TimeSpan.Zero);
        Restart();
        Installation.ZeroFirstPageOf("tally_certificate");

        await RunAfterAsync(TimeSpan.FromDays(1));

        Assert.Single(Folder.List());
        Assert.Contains("damaged", Maker.Problem, StringComparison.Ordinal);
        Assert.True(Services.GetRequiredService<Tables>().IsDamaged);
    }

    [Fact]
    public async Task Start_OnAnOlderSchema_BacksUpBeforeItUpgrades()
    {
        CreateOlderSchema();

        var backup = Folder.GetPath(Assert.Single(Folder.List(), backup => backup.Reason is BackupReason.Upgrade));

        var unpacked = Path.Combine(_folder.Path, "unpacked");
        await using var input = File.OpenRead(backup);
        BackupArchive.Read(input, passphrase: null, allowUnencrypted: true, unpacked, Cancellation);
        Assert.False(IsCurrent(new Installation(unpacked, Database: null)));
        Assert.True(IsCurrent(Installation));
    }

    [Fact]
    public void Start_WhenTheBackupBeforeAnUpgradeFails_ChangesNothingAndNamesTheWayOn()
    {
        CreateOlderSchema();
        _options.Folder = Path.Combine(_folder.Path, SqliteDatabase.TablesFileName, "not a folder");

        var exception = Assert.Throws<IOException>(Start);
        Assert.Matches("was not upgraded.*Backup:Automatic=false", exception.Message);
        Assert.False(IsCurrent(Installation));

        _options.Automatic = false;
        Assert.Empty(Folder.List());
        Assert.True(IsCurrent(Installation));
    }

    private static bool IsCurrent(Installation installation)
    {
        using var connection = installation.ConnectToSqlite();
        return Migrations.StoredFormat.Read(connection)!.IsCurrent;
    }

    private void CreateOlderSchema()
    {
        Start().Dispose();
        Installation.WriteOlderFormat();
    }

    private void Restart()
    {
        _services?.Dispose();
        _services = null;
    }

    private async Task RunAfterAsync(TimeSpan time)
    {
        _clock.Advance(time);
        await Services.GetServices<IHostedService>().OfType<NightlyBackup>().Single().RunNowAsync(Cancellation);
    }

    private ServiceProvider Start()
    {
        if (!SqliteDataFolder.HasDatabase(_folder.Path))
        {
            TestStorage.CopyEmptyDatabase(_folder.Path);
        }

        var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton<TimeProvider>(_clock)
            .AddSingleton(_options)
            .AddSingleton(new DataOptions { Path = _folder.Path })
            .AddSingleton(new SecretsOptions())
            .AddSingleton(new PublicOptions())
            .AddActorsStorage(SiloModules.All, _folder.Path, connectionString: null, exclusive: true)
            .AddSqliteMaintenance()
            .BuildServiceProvider();
        try
        {
            services.GetRequiredService<Tables>();
            return services;
        }
        catch
        {
            services.Dispose();
            throw;
        }
    }
}
