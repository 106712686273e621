namespace Actors.Meetings.Tests.Grains;

[Collection(SharedClusterCollection.Name)]
public sealed class WaitingRoomTests(SharedCluster cluster)
{
    [Fact]
    public async Task Report_ForManyVisits_IsBoundedPerMeetingAndExpiresUnlessRepeated()
    {
        await using var world = await cluster.CreateWorldAsync();
        var room = world.Cluster.Grains.GetWaitingRoomGrain();
        for (var i = 0; i <= WaitingRoomGrain.MaxGuestsPerMeeting; i++)
        {
            await room.ReportAsync(new(world.MeetingId, Guid.NewGuid(), Name: null, world.Now));
        }

        var marie = new WaitingGuest(Guid.NewGuid(), Guid.NewGuid(), "Marie", world.Now);
        await room.ReportAsync(marie);
        Assert.Equal(WaitingRoomGrain.MaxGuestsPerMeeting + 1, (await room.ListAsync()).Length);

        world.AdvanceSeconds(60);
        await room.ReportAsync(marie with { Since = world.Now });
        world.AdvanceSeconds(60);

        Assert.Equal(marie, Assert.Single(await room.ListAsync()));
    }
}
