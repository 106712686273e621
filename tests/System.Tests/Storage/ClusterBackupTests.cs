using Actors.Migrations;
using Actors.Privacy;
using Actors.Silo.Hosting;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace Actors.SystemTests.Storage;

/// <summary>The nightly backups of PostgreSQL. Each service provider stands for one process of a cluster.</summary>
public sealed class ClusterBackupTests : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2027, 1, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly List<ServiceProvider> _processes = [];
    private string _database = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _database = await CreateDatabaseAsync();

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
        {
            await process.DisposeAsync();
        }

        _folder.Dispose();
    }

    [Theory]
    [InlineData("first")]
    [InlineData("second")]
    public async Task Nightly_InTwoProcessesAtOnce_MakesOneBackupPerNightThatBothKnow(string secondFolder)
    {
        ServiceProvider[] both = [Start("first"), Start(secondFolder)];

        for (var night = 1; night <= 2; night++)
        {
            await Task.WhenAll(both.Select(RunAsync));
            await Task.WhenAll(both.Select(RunAsync));

            Assert.Equal(night, ListFiles().Length);
            foreach (var process in both)
            {
                Assert.Equal(_clock.GetUtcNow(), (await ReadAsync(process)).NewestAt);
            }

            _clock.Advance(TimeSpan.FromDays(1));
        }
    }

    [Fact]
    public async Task Read_InAProcessThatDoesNotShareTheFolder_SaysWhereTheBackupIs()
    {
        var withoutFolder = Start(folder: null);
        Assert.Null((await ReadAsync(withoutFolder)).NewestAt);
        Assert.Empty(withoutFolder.GetServices<IHostedService>().OfType<NightlyBackup>());

        await RunAsync(Start("first"));

        var state = await ReadAsync(withoutFolder);
        Assert.Empty(state.Own);
        Assert.Equal(Path.Combine(_folder.Path, "first"), state.NewerElsewhere?.Folder);
        Assert.Null((await ReadAsync(Start("first"))).NewerElsewhere);
    }

    [Fact]
    public async Task Upgrade_WithoutAFolder_IsRefusedUnlessTheOperatorHasABackup()
    {
        _database = await CreateDatabaseAsync();
        await using var connection = new NpgsqlConnection($"{_database};Pooling=false");
        await connection.OpenAsync(Cancellation);
        await using (var transaction = await connection.BeginTransactionAsync(Cancellation))
        {
            StoredFormat.Before("2.3/").CreateTables(connection, new UpgradeHost(SecretCipher.None, null, _clock));
            await transaction.CommitAsync(Cancellation);
        }

        var refusal = Assert.Throws<IOException>(() => Start(folder: null));

        Assert.Contains("Backup:Folder is not set", refusal.Message, StringComparison.Ordinal);
        Assert.Equal("2.2", StoredFormat.Read(connection)!.Release.ToString());

        Start(folder: null, isAutomatic: false);

        Assert.True(StoredFormat.Read(connection)!.IsCurrent);
    }

    [Fact]
    public async Task Read_AfterTheBackupWasDeleted_DoesNotClaimIt()
    {
        var api = Start("first");
        await RunAsync(api);

        File.Delete(Assert.Single(ListFiles()));

        Assert.Null((await ReadAsync(api)).NewestAt);
    }

    [Fact]
    public async Task Nightly_InASiloWithItsOwnFolder_DeletesItsUpgradeBackupAfterFourteenDays()
    {
        var api = Start("api");
        var silo = Start("silo", isSilo: true);
        var upgrade = await silo.GetRequiredService<BackupMaker>().MakeAsync(BackupReason.Upgrade, Cancellation);

        foreach (var (days, isKept) in new[] { (13, true), (2, false) })
        {
            _clock.Advance(TimeSpan.FromDays(days));
            await RunAsync(silo);
            await RunAsync(api);
            await RunAsync(silo);

            Assert.Equal(isKept ? [upgrade] : Array.Empty<StoredBackup>(), (await ReadAsync(silo)).Own);
        }
    }

    [Fact]
    public async Task Nightly_WhenTheApiProcessFails_IsReportedEverywhereUntilASiloStepsIn()
    {
        var api = Start("api");
        var silo = Start("silo", isSilo: true);
        api.GetRequiredService<BackupMaker>().GetFreeBytes = _ => 0;

        await RunAsync(api);
        await RunAsync(silo);
        Assert.Empty(ListFiles());
        Assert.Contains("free space", (await ReadAsync(silo)).ClusterProblem, StringComparison.Ordinal);

        _clock.Advance(TimeSpan.FromMinutes(15));
        await RunAsync(silo);
        Assert.Single(ListFiles());
        Assert.Null((await ReadAsync(api)).ClusterProblem);
    }

    [Fact]
    public async Task Nightly_InASiloWithoutThePassphraseOfTheApiProcesses_MakesNoBackupInClear()
    {
        await RunAsync(Start("shared", passphrase: "six words that nobody will guess"));
        var silo = Start("shared", isSilo: true);
        _clock.Advance(TimeSpan.FromDays(1));

        await RunAsync(silo);
        _clock.Advance(TimeSpan.FromMinutes(15));
        await RunAsync(silo);

        var backup = await File.ReadAllBytesAsync(Assert.Single(ListFiles()), Cancellation);
        Assert.True(BackupPassphrase.IsMissingOrWrong(backup, passphrase: null));
    }

    [Fact]
    public async Task TryMake_WhileAnotherProcessHoldsTheLock_MakesNone()
    {
        var catalog = Start("api").GetRequiredService<BackupCatalog>();
        await using (var other = new PostgresBackupLock(_database, ClusterBackupCatalog.BackupLockId))
        {
            await other.AcquireAsync(Cancellation);
            Assert.Null(await catalog.TryMakeAsync(BackupReason.Manual, unlessMadeSince: null, Cancellation));
        }

        Assert.NotNull(await catalog.TryMakeAsync(BackupReason.Manual, unlessMadeSince: null, Cancellation));
    }

    [Fact]
    public async Task Nightly_OfARunningCluster_RestoresIntoANewDatabaseWithALaterErasure()
    {
        var backups = Path.Combine(_folder.Path, "backups");
        await using var silo = SiloProcess.Start(_database);
        await silo.WaitUntilActiveAsync(Cancellation);
        await using var api = await ApiProcess.StartAsync(
            Cancellation,
            $"--ConnectionStrings:Actors={_database}",
            $"--Backup:Folder={backups}",
            $"--Backup:WorkFolder={Path.Combine(_folder.Path, "work")}"
        );
        using var admin = api.CreateClient();
        var invitation = new
        {
            email = "ada@example.org",
            name = "Ada",
            roles = new[] { new RoleAssignment("admin", []) },
        };
        using var invited = await admin.PostAsJsonAsync("/api/staff", invitation, Cancellation);
        var id = (string)(await invited.EnsureSuccessStatusCode().ReadJsonAsync())["accountId"]!;

        await admin.GetUntilAsync("/api/status", status => (string?)status["stored"]?["lastBackup"]?["by"] == "Actors");
        var records = new[] { new { kind = "staff-account", id } };
        using var erased = await admin.PostAsJsonAsync("/api/privacy/erasures", new { records }, Cancellation);
        erased.EnsureSuccessStatusCode();
        var list = new ErasureFile(Path.Combine(backups, ErasureFile.DefaultName));
        await admin.GetUntilAsync("/api/status", _ => list.Read().Count > 0);
        await api.StopAsync();

        using var program = new Cli.CommandLine();
        var (code, output, errors) = await program.RunAsync([
            "restore",
            Assert.Single(ListFiles()),
            $"--ConnectionStrings:Actors={await CreateDatabaseAsync()}",
        ]);
        Assert.True(code == 0, errors);
        Assert.Contains("(of 1 known)", output, StringComparison.Ordinal);
    }

    private static async Task<string> CreateDatabaseAsync() =>
        await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();

    private static Task RunAsync(ServiceProvider process) =>
        process.GetServices<IHostedService>().OfType<NightlyBackup>().Single().RunNowAsync(Cancellation);

    private static Task<BackupState> ReadAsync(ServiceProvider process) =>
        process.GetRequiredService<BackupCatalog>().ReadAsync(Cancellation);

    private string[] ListFiles() => Directory.GetFiles(_folder.Path, "*.backup", SearchOption.AllDirectories);

    private ServiceProvider Start(
        string? folder,
        bool isSilo = false,
        string? passphrase = null,
        bool isAutomatic = true
    )
    {
        var data = new DataOptions { Path = Path.Combine(_folder.Path, $"data-{_processes.Count}") };
        var options = new BackupOptions
        {
            Folder = folder is null ? null : Path.Combine(_folder.Path, folder),
            Passphrase = passphrase,
            Automatic = isAutomatic,
        };
        var process = new ServiceCollection()
            .AddLogging()
            .AddSingleton<TimeProvider>(_clock)
            .AddSingleton(options)
            .AddSingleton(data)
            .AddSingleton(new SecretsOptions())
            .AddSingleton(new PublicOptions())
            .AddSingleton<IErasureSource>(provider => new ErasureExporter(provider.GetRequiredService<Tables>(), []))
            .AddActorsStorage(SiloModules.All, data.FullPath, _database, exclusive: true)
            .AddClusterBackups(options, _database, isSilo)
            .BuildServiceProvider();
        _processes.Add(process);
        process.GetRequiredService<Tables>();
        return process;
    }
}
