namespace Actors.Grains.Tests.Tallying;

public sealed class AttendanceIndexerTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Run_AnotherCampaignIsBroken_IndexesTicketsAndScansWithoutAQuery()
    {
        await using var world = await TallyWorld.StartAsync();
        var tables = world.Cluster.Services.GetRequiredService<Tables>();
        await tables.WriteAsync(
            """
            CREATE TRIGGER reject_broken BEFORE INSERT ON tally_person WHEN new.campaign = 'broken'
            BEGIN SELECT RAISE(ABORT, 'rejected'); END
            """,
            parameters: null,
            Cancel
        );
        await world.Cluster.Grains.GetCampaignGrain("broken").SaveAsync("Broken");
        await world.NewCertificateAsync(campaign: "broken");

        var certificate = await world.NewCertificateAsync();
        await AdvanceUntilAsync(world, TallyWorld.Campaign, attendance => attendance.People == 1);
        await world.ScanAsync(await world.NewReaderAsync(), world.CreateScan(certificate));
        await AdvanceUntilAsync(world, TallyWorld.Campaign, attendance => attendance.Came == 1);
        Assert.Equal(0, (await CountAsync(world, "broken")).People);

        await tables.WriteAsync("DROP TRIGGER reject_broken", parameters: null, Cancel);
        await AdvanceUntilAsync(world, "broken", attendance => attendance.People == 1);
    }

    private static Task AdvanceUntilAsync(TallyWorld world, string campaign, Func<Attendance, bool> condition) =>
        world.Cluster.AdvanceUntilAsync(
            async () => condition(await CountAsync(world, campaign)),
            AttendanceIndexer.Interval,
            Cancel
        );

    private static Task<Attendance> CountAsync(TallyWorld world, string campaign) =>
        world.Cluster.Services.GetRequiredService<AttendanceStore>().CountAsync(campaign, Cancel);
}
