namespace Actors.Tallying.Tests.Grains;

public sealed class AttendanceIndexerTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task BackgroundIndexer_FailsForOneCampaign_StillIndexesTheOthers()
    {
        await using var world = await TallyWorld.StartAsync();
        var tables = world.Cluster.Services.GetRequiredService<Tables>();
        await tables.WriteAsync(
            """
            CREATE TRIGGER reject_broken BEFORE INSERT ON tally_attendee WHEN new.campaign = 'broken'
            BEGIN SELECT RAISE(ABORT, 'rejected'); END
            """,
            parameters: null,
            Cancellation
        );
        await world.Cluster.Grains.GetCampaignGrain("broken").ApplyAsync(new CampaignChange("Broken"));
        await world.CreateCertificateAsync(campaign: "broken");

        var certificate = await world.CreateCertificateAsync();
        await AdvanceUntilAsync(world, TallyWorld.CampaignSlug, attendance => attendance.People == 1);
        await world.ScanAsync(await world.CreateReaderAsync(), world.CreateScan(certificate));
        await AdvanceUntilAsync(world, TallyWorld.CampaignSlug, attendance => attendance.Came == 1);
        Assert.Equal(0, (await CountAsync(world, "broken")).People);

        await tables.WriteAsync("DROP TRIGGER reject_broken", parameters: null, Cancellation);
        await AdvanceUntilAsync(world, "broken", attendance => attendance.People == 1);
    }

    [Fact]
    public async Task BackgroundIndexer_ChangeOfAStoppedSilo_IsFoundByTheSweep()
    {
        await using var world = await TallyWorld.StartAsync();
        await world.CreateCertificateAsync();
        await AdvanceUntilAsync(world, TallyWorld.CampaignSlug, attendance => attendance.People == 1);

        await world.CreateCertificateAsync();
        world.Cluster.Services.GetRequiredService<ChangedCampaigns>().TakeDue();
        world.Cluster.Clock.Advance(AttendanceIndexer.SweepInterval);

        await AdvanceUntilAsync(world, TallyWorld.CampaignSlug, attendance => attendance.People == 2);
    }

    private static Task AdvanceUntilAsync(TallyWorld world, string campaign, Func<Attendance, bool> condition) =>
        world.Cluster.AdvanceUntilAsync(
            async () => condition(await CountAsync(world, campaign)),
            AttendanceIndexer.Interval,
            Cancellation
        );

    private static Task<Attendance> CountAsync(TallyWorld world, string campaign) =>
        world
            .Cluster.Services.GetRequiredService<AttendanceStore>()
            .GetAttendanceAsync(campaign, new AttendeeFilter(EntryRules.CreateDefault("UTC"), world.Now), Cancellation);
}
