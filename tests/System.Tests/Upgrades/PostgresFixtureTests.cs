using Actors.Migrations;
using Actors.Platform.Tests.Stores;
using Actors.Silo.Hosting;

namespace Actors.SystemTests.Upgrades;

/// <summary>Opens the PostgreSQL database that each release wrote, with a real silo.</summary>
[Trait("Category", "Gate")]
public sealed class PostgresFixtureTests
{
    public static TheoryData<string> Dumps => Fixture.ListFormats("postgres/dump.sql.gz");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Dumps))]
    public async Task Start_OnTheDatabaseOfARelease_BacksItUpAndGivesItsAnswersFromTodaysTables(string format)
    {
        var server = await PostgresServer.GetSharedAsync();
        var database = await server.CreateDatabaseAsync();
        var fixture = new Fixture(format, Fixture.Postgres);
        await using var api = fixture.CreateApi();
        api.Settings["ConnectionStrings:Actors"] = database;
        fixture.UnpackFolder(api.DataPath);
        var installation = new Installation(api.DataPath, database);
        installation.Execute(fixture.ReadDump());

        using var backups = new TemporaryFolder();
        var known = SiloSettings.Create(SiloModules.All).Names;
        var settings = fixture.Answers.Settings.IntersectBy(
            known,
            setting => setting.Key,
            StringComparer.OrdinalIgnoreCase
        );
        await using var silo = SiloProcess.StartWithClock(
            database,
            fixture.Clock.Offset,
            [
                .. settings.Select(setting => $"--{setting.Key}={setting.Value}"),
                "--Tally:CallTimeout=00:00:20",
                $"--Backup:Folder={backups.Path}",
            ]
        );
        await silo.WaitUntilActiveAsync(Cancellation);

        await fixture.AssertSameAnswersAsync(api, "postgres");

        var empty = await server.CreateDatabaseAsync();
        await PostgresSetup
            .Open(new() { ConnectionString = empty, Modules = SiloModules.All.GetSchemas() })
            .DisposeAsync();
        installation.AssertSameSchemaAs(new(api.DataPath, empty));

        var upgradeBackups = Directory.GetFiles(backups.Path, "*-upgrade.backup");
        if (format == Chain.Steps[^1].Release.ToString())
        {
            Assert.Empty(upgradeBackups);
            return;
        }

        // The journal of a backup must have the name by which the old release looks for it.
        await using var backup = File.OpenRead(Assert.Single(upgradeBackups));
        var unpacked = new Installation(Path.Combine(backups.Path, "unpacked"), Database: null);
        var manifest = BackupArchive.Read(
            backup,
            fixture.Passphrase,
            allowUnencrypted: false,
            unpacked.Folder,
            Cancellation
        );
        Assert.Equal(format == "0.0" ? "0.1" : format, manifest.Format);
        Assert.NotEmpty(unpacked.Query("SELECT name FROM sqlite_schema WHERE name = 'SchemaVersions'"));
        Assert.NotEmpty(unpacked.Query("SELECT code FROM tally_certificate"));
    }
}
