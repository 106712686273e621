using Actors.TestSilo;

namespace Actors.SystemTests.Cluster;

/// <summary>Tests that each reminder fires at least once, even if a silo is killed or the database restarts.</summary>
[Collection(ExclusiveCollection.Name)]
public sealed class ClusterReminderTests
{
    private const string TestSiloProgram = "Actors.TestSilo";
    private const int AlarmCount = 60;
    private static readonly TimeSpan s_dueTime = TimeSpan.FromSeconds(3);

    [Fact]
    public async Task Reminders_SiloKilledThenDatabaseRestarted_AllAreDelivered()
    {
        using var deadline = Deadline.Start();
        await using var postgres = await PostgresServer.StartAsync();
        var database = await postgres.CreateDatabaseAsync();
        await using var survivor = SiloProcess.StartProgram(TestSiloProgram, database);
        await using var killed = SiloProcess.StartProgram(TestSiloProgram, database);
        await Task.WhenAll(survivor.WaitUntilActiveAsync(deadline.Token), killed.WaitUntilActiveAsync(deadline.Token));
        using var client = AlarmHost.Build(
            ["--ConnectionStrings:Actors", database, "--Logging:LogLevel:Default", "None"],
            isSilo: false
        );
        await client.StartAsync(deadline.Token);
        var grains = client.Services.GetRequiredService<IGrainFactory>();

        var dueDuringKill = await SetAlarmsAsync(grains, "kill", s_dueTime);
        var dueDuringOutage = await SetAlarmsAsync(grains, "outage", 2 * s_dueTime);
        var allAreDue = Task.Delay(2 * s_dueTime, TimeProvider.System, deadline.Token);

        // Kill the silo while the first set of reminders is firing. The second set becomes due while the database is
        // down.
        await Eventually.TrueAsync(async () => await CountFiredAlarmsAsync(dueDuringKill) > 0);
        await killed.KillAsync();
        await postgres.StopAsync();
        await allAreDue;
        await postgres.StartAgainAsync();

        await WaitUntilAllAlarmsFiredAsync([.. dueDuringKill, .. dueDuringOutage]);
        await client.StopAsync(deadline.Token);
    }

    private static async Task<IAlarmGrain[]> SetAlarmsAsync(IGrainFactory grains, string name, TimeSpan dueTime)
    {
        var alarms = Enumerable
            .Range(0, AlarmCount)
            .Select(i => grains.GetGrain<IAlarmGrain>(string.Create(CultureInfo.InvariantCulture, $"alarm:{name}:{i}")))
            .ToArray();
        await Task.WhenAll(alarms.Select(alarm => alarm.SetAsync(dueTime)));
        return alarms;
    }

    private static Task WaitUntilAllAlarmsFiredAsync(IAlarmGrain[] alarms) =>
        Eventually.TrueAsync(async () => await CountFiredAlarmsAsync(alarms) == alarms.Length);

    private static async Task<int> CountFiredAlarmsAsync(IAlarmGrain[] alarms) =>
        (await Task.WhenAll(alarms.Select(HasFiredAsync))).Count(static rang => rang);

    // Returns false if the call fails, which is expected until the cluster has recovered.
    private static async Task<bool> HasFiredAsync(IAlarmGrain alarm)
    {
        try
        {
            return await alarm.GetRingCountAsync() > 0;
        }
        catch (Exception exception) when (exception is OrleansException or TimeoutException or IOException)
        {
            return false;
        }
    }
}
