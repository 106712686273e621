using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Upgrades;

/// <summary>
/// Fills the real version 2.2.0 through its API, stops it, and continues the same work on the current build. Both get
/// the same calls, because the API changes only by addition.
/// </summary>
[Trait("Category", "Gate")]
public sealed class UpgradeTests : IDisposable
{
    /// <summary>Leaves out those of unfinished work, which can end between the backup and the stop.</summary>
    private const string ListReminders =
        "SELECT GrainId || ' ' || ReminderName FROM reminder WHERE ReminderName <> 'resume'";

    /// <summary>The meeting starts in two hours. With this setting, its reminder is due.</summary>
    private const string RemindEarly = "--Bbb:RemindBefore=03:00:00";

    /// <summary>Stands in for a long stop: every retry and reminder of the stopped version 2.2.0 becomes due.</summary>
    private const string PassTimeSql = """
        UPDATE mail SET next_attempt_at = 0 WHERE state = 1;
        UPDATE push_delivery SET due = 0 WHERE state < 2;
        UPDATE webhook SET retry_at = 0;
        UPDATE reminder SET StartTime = '2020-01-01 00:00:00', Period = 1000 WHERE ReminderName = 'remind'
        """;

    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string BackupFile => Path.Combine(_folder.Path, "2.2.0.backup");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public Task Upgrade_OnSqlite_KeepsDataLinksKeysAndQueues() => UpgradeAsync(database: null);

    [Fact]
    public async Task Upgrade_OnPostgreSql_KeepsDataLinksKeysAndQueues() =>
        await UpgradeAsync(await CreateDatabaseAsync());

    private static async Task<string> CreateDatabaseAsync() =>
        await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();

    private static string[] GetDatabaseSettings(string? database) =>
        database is null ? [] : ["--ConnectionStrings:Actors", database];

    /// <summary>Runs the API program until it exits.</summary>
    /// <param name="programs">The folder of version 2.2.0, or null for the current build.</param>
    private static Task<(int Code, string Output)> RunAsync(string? programs, Installation installation, string command)
    {
        var program = Programs.GetAssemblyPath(Programs.Api, programs);
        var database = string.Join(' ', GetDatabaseSettings(installation.Database).Select(word => $"'{word}'"));
        return new Shell(Path.GetTempPath()).TryRunAsync(
            $"timeout {Poll.Timeout.TotalSeconds} dotnet '{program}' {command} "
                + $"--Data:Path '{installation.Folder}' {database}",
            Cancellation
        );
    }

    private static void AssertSucceeds((int Code, string Output) run) => Assert.True(run.Code == 0, run.Output);

    private static void AssertFails(string messagePattern, (int Code, string Output) run)
    {
        Assert.Matches(messagePattern, run.Output);
        Assert.DoesNotContain("   at ", run.Output, StringComparison.Ordinal);
        Assert.Equal(1, run.Code);
    }

    private async Task UpgradeAsync(string? database)
    {
        var lastRelease = await LastRelease.BuildAsync();
        await using var servers = await OtherServers.StartAsync();
        string[] apiSettings = [.. servers.Settings, .. GetDatabaseSettings(database)];
        await using var oldSilo = database is null
            ? null
            : SiloProcess.StartPublished(lastRelease, database, servers.Settings);
        await using var api = await ApiProcess.StartPublishedAsync(lastRelease, Cancellation, apiSettings);
        var installation = new Installation(api.DataPath, database);
        using var admin = await JsonClient.CreateWithNewApiKeyAsync(api);
        var fair = new RunningEvent(admin, installation, servers.Webhooks);
        var club = new ClientTickets(admin);
        var play = new ReplacedTickets(admin, installation);
        using var errands = new OpenErrands(admin, installation, servers);
        var permits = new RenewedPermits(admin);
        var series = new RepeatedDates(admin, installation);
        var audit = new AuditedActions(admin, installation);
        var emails = new WaitingEmails(admin, installation);

        await fair.BeginAsync();
        await club.BeginAsync();
        await play.BeginAsync();
        await permits.BeginAsync();
        await series.BeginAsync();
        await audit.BeginAsync();
        var tooEarly = await RunAsync(
            programs: null,
            installation,
            $"--urls http://127.0.0.1:{LoopbackPorts.Allocate()}"
        );
        AssertFails("in use by process|version 2.2 are still using the database", tooEarly);
        await emails.BeginAsync();
        await errands.BeginAsync();
        AssertSucceeds(await RunAsync(lastRelease, installation, $"backup '{BackupFile}'"));
        await api.StopAsync();
        if (oldSilo is not null)
        {
            await oldSilo.StopGracefullyAsync();
        }

        var reminders = installation.Query(ListReminders);
        var oldOutputLength = api.Output.Length;
        installation.Execute(PassTimeSql);
        await servers.RecoverAsync();
        AssertFails("start this version once", await RunAsync(programs: null, installation, "token list"));

        // On PostgreSQL, both processes start at once, and one of them upgrades the database.
        await using var silo = database is null
            ? null
            : SiloProcess.Start(database, [.. servers.Settings, RemindEarly]);
        await api.RestartWithCurrentBuildAsync(Cancellation, [.. apiSettings, RemindEarly]);

        await fair.ContinueAsync();
        await club.ContinueAsync();
        await play.ContinueAsync();
        await errands.FinishAsync();
        await emails.FinishAsync();
        await permits.ContinueAsync();
        await series.ContinueAsync();
        await audit.ContinueAsync();
        var dailyReminder = Assert.Single(reminders, reminder =>
            reminder.EndsWith(" expiry", StringComparison.Ordinal)
        );
        Assert.Contains(dailyReminder, installation.Query(ListReminders));
        Assert.DoesNotContain("Z error ", api.Output[oldOutputLength..] + silo?.Output, StringComparison.Ordinal);
        await api.KillAsync();
        if (silo is not null)
        {
            await silo.KillAsync();
        }

        await series.AssertMessagesAsync();
        await AssertSchemaIsThatOfANewDatabaseAsync(installation);
        AssertFails("newer version", await RunAsync(lastRelease, installation, "token list"));
        if (database is null)
        {
            // The backup that the upgrade has made is the way back.
            var before = Assert.Single(Directory.GetFiles(Path.Combine(api.DataPath, "backups"), "*-upgrade.backup"));
            AssertSucceeds(await RunAsync(lastRelease, installation, $"restore '{before}' --replace"));
            AssertSucceeds(await RunAsync(lastRelease, installation, "token list"));
        }

        await RestoreBackupAsync(fair, admin.Token, reminders);
    }

    private async Task AssertSchemaIsThatOfANewDatabaseAsync(Installation upgraded)
    {
        var database = upgraded.Database is null ? null : await CreateDatabaseAsync();
        var created = new Installation(Path.Combine(_folder.Path, "new"), database);
        await using var services = created.OpenStorageServices();
        services.GetRequiredService<Tables>();

        Assert.Equal(created.DescribeSchema(), upgraded.DescribeSchema());
    }

    /// <summary>Restores the backup of version 2.2.0 into both databases, and serves the event from one.</summary>
    private async Task RestoreBackupAsync(RunningEvent fair, string apiKey, List<string> reminders)
    {
        var embedded = new Installation(Path.Combine(_folder.Path, "embedded"), Database: null);
        var cluster = new Installation(Path.Combine(_folder.Path, "cluster"), await CreateDatabaseAsync());
        foreach (var target in (Installation[])[embedded, cluster])
        {
            AssertSucceeds(await RunAsync(programs: null, target, $"restore '{BackupFile}'"));
            Assert.Equal(reminders, target.Query(ListReminders));
        }

        const string ListScans = "SELECT concat_ws(' ', campaign, id, type, answer, zone, state) FROM tally_event";
        Assert.Equal(embedded.Query(ListScans), cluster.Query(ListScans));

        await using var api = await ApiProcess.StartAsync(Cancellation, "--Data:Path", embedded.Folder);
        using var admin = new JsonClient(api.BaseAddress, apiKey);
        await fair.AssertReportsAreUnchangedAsync(admin);
    }
}
