namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests creating meetings while BigBlueButton is unreachable.</summary>
public sealed class OutageBookingTests
{
    [Fact]
    public async Task Create_DuringAnOutage_BooksOnlyForLater_AndTheLinkWorksAfterwards()
    {
        await using var world = await MeetingWorld.StartAsync();
        var later = (await world.Meeting.GetAsync())!.Content;
        var meeting = world.Cluster.Grains.GetMeetingGrain(Guid.NewGuid());
        const string Origin = "https://counter.example.org";
        world.Bbb.IsUnavailable = true;

        Assert.Equal(MeetingStatus.Unavailable, await CreateAsync(later, tolerates: false));
        Assert.Equal(MeetingStatus.Unavailable, await CreateAsync(later with { Metadata = "{}" }, tolerates: true));
        Assert.Equal(MeetingStatus.Done, await CreateAsync(later, tolerates: true));

        var added = await meeting.AddLinkAsync(new AddLink(MeetingWorld.CreateLinkContent(), false, Origin));
        world.Bbb.IsUnavailable = false;
        world.AdvanceSeconds(2);
        var joined = await meeting.JoinByLinkAsync(new JoinByLink(added.Link!.Key, "a", true));
        Assert.Equal(MeetingStatus.Done, joined.Outcome.Status);

        async Task<MeetingStatus> CreateAsync(MeetingDefinition content, bool tolerates) =>
            (await world.AdvanceUntilCompletedAsync(meeting.CreateAsync(new(content, Origin, tolerates)))).Status;
    }
}
