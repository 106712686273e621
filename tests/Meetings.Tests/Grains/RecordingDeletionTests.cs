using Actors.Privacy;

namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests that erasure and retention delete recordings, however long BigBlueButton takes.</summary>
public sealed class RecordingDeletionTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Erase_WhileTheServerIsDownAndThenProcessing_DeletesOnlyThatRecordingLater()
    {
        await using var world = await MeetingWorld.StartAsync();
        var startedAt = world.Now;
        world.Bbb.SetRecording(world.MeetingId, startedAt, "processing");
        world.Bbb.SetRecording(Guid.NewGuid(), startedAt);
        var meetings = world.Cluster.Services.GetServices<IPersonalDataHandler>().OfType<MeetingDataHandler>().Single();
        var id = Assert.Single(await meetings.FindAsync(new("rdv"), Cancellation)).Id;
        Assert.Contains((await meetings.ExportAsync(id, Cancellation))!, section => section.Name == "recordings");
        world.Bbb.IsUnavailable = true;

        await meetings.EraseAsync(id, Cancellation);
        await AdvanceUntilAskedAsync(world);
        world.Bbb.IsUnavailable = false;
        await AdvanceUntilAskedAsync(world);
        Assert.Equal(2, world.Bbb.RecordingCount);
        world.Bbb.SetRecording(world.MeetingId, startedAt);

        await AdvanceUntilAsync(world, () => world.Bbb.RecordingCount == 1);
        Assert.DoesNotContain(
            await world.Bbb.GetRecordingsAsync(MeetingWorld.BbbServerName, "", Cancellation),
            recording => recording.MeetingId == $"{world.MeetingId}"
        );
    }

    [Fact]
    public async Task Meeting_Expired_LosesItsRecordings()
    {
        await using var world = await MeetingWorld.StartAsync(keepForDays: 1);
        world.Bbb.SetRecording(world.MeetingId, world.Now);

        world.AdvanceDays(5);
        Assert.True(await world.Cluster.Grains.GetMeetingGrain(world.MeetingId).ApplyRetentionAsync());

        await AdvanceUntilAsync(world, () => world.Bbb.RecordingCount == 0);
    }

    [Fact]
    public async Task Erasure_OnARemovedServer_StaysPending()
    {
        await using var world = await MeetingWorld.StartAsync();
        var queue = world.Cluster.Services.GetRequiredService<RecordingDeletionQueue>();
        var now = world.Now;
        var deletion = new RecordingDeletion(world.MeetingId, "removed", now, now);
        await queue.AddAsync([deletion], isErasure: true, now, Cancellation);

        await world.Cluster.AdvanceUntilAsync(
            async () => (await queue.ListDueServersAsync(now, Cancellation)).IsEmpty,
            TimeSpan.FromSeconds(20),
            Cancellation
        );

        Assert.True(await queue.HasErasuresAsync(Cancellation));
    }

    private static Task AdvanceUntilAskedAsync(MeetingWorld world)
    {
        var before = world.Bbb.GetRecordingsCallCount;
        return AdvanceUntilAsync(world, () => world.Bbb.GetRecordingsCallCount > before);
    }

    private static Task AdvanceUntilAsync(MeetingWorld world, Func<bool> condition) =>
        world.Cluster.AdvanceUntilAsync(() => Task.FromResult(condition()), TimeSpan.FromSeconds(20), Cancellation);
}
