namespace Actors.Deploy.Tests.Upgrades;

/// <summary>
/// Fills an earlier version through its API, stops it, and continues the same work on the current build.
/// <see cref="Documents.ClusterGuideTests"/> covers the rolling upgrade.
/// </summary>
public sealed class UpgradeTests
{
    private static readonly string[] s_settings =
    [
        "--Push:AllowPrivateEndpoints=true",
        "--Webhooks:InternalHosts=127.0.0.1",
    ];

    public static TheoryData<string> Commits => [EarlierVersions.FirstRelease, EarlierVersions.Preview];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Commits))]
    public async Task Upgrade_OnSqlite_KeepsDataLinksAndKeys(string commit)
    {
        var programs = await EarlierVersions.BuildAsync(commit, Cancellation);
        await using var api = await ApiProcess.StartPublishedAsync(programs, Cancellation, s_settings);

        await UseAcrossUpgradeAsync(api, async () =>
        {
            await api.StopAsync();
            await api.RestartWithCurrentBuildAsync(Cancellation, s_settings);
        });
    }

    [Theory]
    [MemberData(nameof(Commits))]
    public async Task Upgrade_OnPostgreSql_KeepsDataLinksAndKeys(string commit)
    {
        await using var postgres = await PostgresServer.StartAsync();
        var programs = await EarlierVersions.BuildAsync(commit, Cancellation);
        var database = await postgres.CreateDatabaseAsync();
        string[] apiSettings = [.. s_settings, "--ConnectionStrings:Actors", database];
        await using var oldSilo = SiloProcess.StartPublished(programs, database, s_settings);
        await using var api = await ApiProcess.StartPublishedAsync(programs, Cancellation, apiSettings);
        await using var newSilo = new SupervisedSilo(token => SiloProcess.StartAsync(database, token, s_settings));

        await UseAcrossUpgradeAsync(api, async () =>
        {
            await api.StopAsync();
            await oldSilo.StopGracefullyAsync();
            await newSilo.StartAsync(Cancellation);
            await api.RestartWithCurrentBuildAsync(Cancellation, apiSettings);
        });

        Assert.Equal(0, newSilo.CrashCount);
        Assert.DoesNotContain("Z error ", newSilo.Output, StringComparison.Ordinal);
    }

    private static async Task UseAcrossUpgradeAsync(ApiProcess api, Func<Task> upgrade)
    {
        await using var webhooks = await WebhookReceiver.StartAsync();
        await using var bbb = await BbbDouble.StartAsync();
        await using var push = await PushServiceDouble.StartAsync();
        using var device = push.Subscribe();
        using var admin = await JsonClient.CreateWithNewApiKeyAsync(api);
        var fair = new RunningEvent(admin, webhooks);
        var counter = new OpenErrands(admin, bbb, push);
        await fair.BeginAsync();
        await counter.BeginAsync(device);
        var oldOutputLength = api.Output.Length;

        await upgrade();

        await fair.ContinueAsync();
        await counter.FinishAsync();
        Assert.DoesNotContain("Z error ", api.Output[oldOutputLength..], StringComparison.Ordinal);
    }
}
