using Actors.Platform.Tests.Stores;
using Actors.Silo.Hosting;

namespace Actors.SystemTests.Upgrades;

/// <summary>Tests that the data and the clusters of other versions are refused, and left as they are.</summary>
[Trait("Category", "Gate")]
public sealed class OtherVersionTests : IDisposable
{
    private const string Version1Script = "tables/001-storage.sql";
    private const string Version2Script = "tables/platform-001-baseline.sql";
    private const string UnfinishedUpgradeScript = "tables/platform-100-baseline.sql";

    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false, Version1Script, "1.0.0 or earlier.*not modified.*version 2.0.0, 2.1.0 and then 2.2.0")]
    [InlineData(true, Version1Script, "1.0.0 or earlier.*not modified.*version 2.0.0, 2.1.0 and then 2.2.0")]
    [InlineData(false, Version2Script, "Actors 2.0 or 2.1.*not modified.*version 2.2.0 first")]
    [InlineData(true, Version2Script, "Actors 2.0 or 2.1.*not modified.*version 2.2.0 first")]
    [InlineData(false, UnfinishedUpgradeScript, "unfinished.*not modified.*version 2.2.0 first")]
    [InlineData(true, UnfinishedUpgradeScript, "unfinished.*not modified.*version 2.2.0 first")]
    public async Task Start_BeforeTheLastRelease_NamesTheWayThroughIt(bool isPostgres, string script, string expected)
    {
        var installation = new Installation(_folder.Path, isPostgres ? await CreateDatabaseAsync() : null);
        CreateJournal(installation, script);
        await using var services = new ServiceCollection()
            .AddActorsStorage(SiloModules.All, installation.Folder, installation.Database, exclusive: true)
            .BuildServiceProvider();

        var exception = Assert.Throws<InvalidDataException>(services.GetRequiredService<Tables>);

        Assert.Matches(expected, exception.Message);
        Assert.Equal([script], installation.Query("SELECT scriptname FROM schemaversions"));
    }

    [Theory]
    [InlineData(Version1Script)]
    [InlineData(Version2Script)]
    public async Task Restore_OfABackupBeforeTheLastRelease_IsRefusedBeforeAnythingIsReplaced(string script)
    {
        var older = new Installation(_folder.Path, Database: null);
        CreateJournal(older, script);
        using var backup = new MemoryStream();
        BackupArchive.Write(older.Folder, DateTimeOffset.UnixEpoch, backup, passphrase: null, 0, Cancellation);
        var target = new Installation(Path.Combine(_folder.Path, "target"), Database: null);
        var backups = new BackupService(
            [],
            target.Folder,
            null,
            uploadFolder: null,
            passphrase: null,
            TimeProvider.System
        );
        backup.Position = 0;

        var exception = await Assert.ThrowsAsync<InvalidDataException>(() =>
            backups.RestoreAsync(backup, replace: true, Cancellation)
        );

        Assert.Matches("Nothing was restored.*2.2.0", exception.Message);
        target.AssertFolderIsEmpty();
    }

    [Fact]
    public async Task Open_WithTheSameSchemaButAnotherMinorVersion_WaitsUntilTheClusterHasStopped()
    {
        var current = new PostgresOptions
        {
            ConnectionString = await CreateDatabaseAsync(),
            ConnectTimeoutSeconds = 60,
            CanUpgrade = true,
        };
        var next = current with { MinorVersion = new(current.MinorVersion.Major, current.MinorVersion.Minor + 1) };
        var installation = new Installation(_folder.Path, current.ConnectionString);
        await using (var running = PostgresSetup.Open(current))
        {
            await PostgresSetup.Open(current).DisposeAsync();
            var beside = Assert.Throws<InvalidDataException>(() => PostgresSetup.Open(next));
            Assert.Contains(
                $"version {current.MinorVersion} are still using",
                beside.Message,
                StringComparison.Ordinal
            );
        }

        await Poll.UntilAsync(
            () =>
                installation
                    .Query(
                        "SELECT usename FROM pg_stat_activity WHERE application_name = 'actors' "
                            + "AND datname = current_database()"
                    )
                    .Count == 0,
            Cancellation
        );
        await PostgresSetup.Open(next).DisposeAsync();

        var afterwards = Assert.Throws<InvalidDataException>(() => PostgresSetup.Open(current));
        Assert.Contains("newer version", afterwards.Message, StringComparison.Ordinal);
    }

    private static async Task<string> CreateDatabaseAsync() =>
        await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();

    private static void CreateJournal(Installation installation, string script)
    {
        installation.Execute(
            $"""
            CREATE TABLE schemaversions (schemaversionsid integer, scriptname text, applied text);
            INSERT INTO schemaversions VALUES (1, '{script}', '')
            """
        );
        if (installation.Database is null)
        {
            installation.Execute($"PRAGMA application_id = {Schema.ApplicationId}");
        }
    }
}
