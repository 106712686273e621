using Actors.Jobs;
using Actors.Platform.Tests.Stores;
using Dapper;
using Microsoft.Extensions.Hosting;

namespace Actors.Platform.Tests.Releases;

/// <summary>Opens the data folder and the backup that each release wrote.</summary>
public sealed class FixtureTests
{
    public static TheoryData<string> Folders => Fixture.ListFormats("embedded/folder.tar.gz");

    public static TheoryData<string> Backups => Fixture.ListFormats("embedded/backup");

    [Theory]
    [MemberData(nameof(Folders))]
    public async Task Start_OnTheFolderOfARelease_GivesItsAnswersFromTodaysTables(string format)
    {
        var fixture = new Fixture(format, Fixture.Embedded);
        await using var api = fixture.CreateApi();
        fixture.UnpackFolder(api.DataPath);

        await fixture.AssertSameAnswersAsync(api, "folder");

        using var empty = new TemporaryFolder();
        SqliteDatabase.Open(empty.Path, SiloModules.All.GetSchemas()).Dispose();
        new Installation(api.DataPath, Database: null).AssertSameSchemaAs(new(empty.Path, Database: null));
    }

    [Theory]
    [MemberData(nameof(Backups))]
    public async Task Restore_OfTheBackupOfARelease_GivesItsAnswers(string format)
    {
        var fixture = new Fixture(format, Fixture.Embedded);
        await using var api = fixture.CreateApi();
        var target = new Installation(api.DataPath, Database: null)
        {
            Secrets = fixture.Secrets,
            Time = fixture.Clock,
            IsPlannedMove = true,
        };

        await target.RestoreAsync(fixture.ReadBackup(), passphrase: fixture.Passphrase);

        await fixture.AssertSameAnswersAsync(api, "backup");
    }

    [Theory]
    [Slow]
    [MemberData(nameof(Folders))]
    public async Task Start_OnTheFolderOfARelease_QueuesNoMessageAboutThePast(string format)
    {
        var fixture = new Fixture(format, Fixture.Embedded);
        await using var api = fixture.CreateApi();
        fixture.UnpackFolder(api.DataPath);
        var before = ListMessages(api.DataPath);

        await api.StartAsync();
        foreach (var job in api.Services.GetServices<IHostedService>().OfType<ClusterJob>())
        {
            await job.RunNowAsync();
        }

        Assert.NotEmpty(before);
        Assert.Empty(ListMessages(api.DataPath).Except(before));
    }

    private static List<string> ListMessages(string folder)
    {
        using var connection = SqliteDatabase.Connect(Path.Combine(folder, SqliteDatabase.TablesFileName));
        string[] tables = ["mail", "webhook_delivery", "push_message"];
        return
        [
            .. tables
                .Where(table => Schema.HasTable(connection, table))
                .SelectMany(table => connection.Query<string>($"SELECT '{table} ' || id FROM {table}")),
        ];
    }
}
