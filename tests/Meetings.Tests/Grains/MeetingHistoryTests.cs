using Actors.Privacy;

namespace Actors.Meetings.Tests.Grains;

[Collection(SharedClusterCollection.Name)]
public sealed class MeetingHistoryTests(SharedCluster cluster)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Move_WhoseAnswerIsLost_IsRecordedOnceWithItsAuthorAndReason()
    {
        await using var world = await cluster.CreateWorldAsync();
        var move = new RescheduleMeeting(world.Start.AddDays(1), Venue: "Room 2", Reason: "Strike");
        ActorContext.Set(new Actor(ActorKind.Staff, await world.CreateAccountAsync("Ines")));
        world.StateFaults.StateNameToFailAfterWrite = "meeting";
        await Assert.ThrowsAnyAsync<Exception>(() => world.Meeting.RescheduleAsync(move));
        world.StateFaults.StateNameToFailAfterWrite = null;

        ActorContext.Set(new Actor(ActorKind.ApiKey));
        await world.Meeting.RescheduleAsync(move);

        var moved = Assert.Single(await ReadAsync(world), line => line.Kind == "moved");
        Assert.Equal(("Ines", "Strike"), (moved.Actor.Name, moved.Reason));
        Assert.Equal(TimeSpan.FromDays(1), moved.Details!.Start - moved.Details.FormerStart);
        Assert.Equal(["place"], moved.Details.Fields!);
    }

    [Fact]
    public async Task HandOver_InTheBackground_NamesWhoAskedForIt()
    {
        await using var world = await cluster.CreateWorldAsync();
        var anna = await CreateHostAsync(world, "Anna");
        var karim = await CreateHostAsync(world, "Karim") with { ReplacedLink = 1 };
        await world.Meeting.AssignHostAsync(anna);
        var manager = new Actor(ActorKind.Staff, await world.CreateAccountAsync("Ines"));

        await world.Cluster.Grains.GetHandOverGrain().StartAsync([new(world.MeetingId, karim, manager)]);

        await MeetingWorld.WaitUntilAsync(async () => (await ReadAsync(world)).Count == 4);
        Assert.Equal(
            ["hostRemoved Anna Ines HandOver", "hostAdded Karim Ines HandOver"],
            (await ReadAsync(world))[2..]
                .Select(line => $"{line.Kind} {line.Participant} {line.Actor.Name} {line.Actor.Via}")
        );
    }

    [Fact]
    public async Task HostsDeparture_NoticedByAColleaguesCommand_IsNotPutDownToThatColleague()
    {
        await using var world = await cluster.CreateWorldAsync();
        var anna = await CreateHostAsync(world, "Anna");
        await world.Meeting.AssignHostAsync(anna);
        await world.SetRolesAsync(anna.Account, "[]");
        ActorContext.Set(new Actor(ActorKind.ApiKey));

        await world.Meeting.CancelAsync("Snow");

        Assert.Equal(
            ["hostLeft System ", "cancelled ApiKey Snow"],
            (await ReadAsync(world))[2..].Select(line => $"{line.Kind} {line.Actor.Kind} {line.Reason}")
        );
    }

    [Fact]
    public async Task Erasure_OfAGuestAndThenOfTheMeeting_RemovesTheirEntriesAndTheReasons()
    {
        await using var world = await cluster.CreateWorldAsync();
        var services = world.Cluster.Services;
        var handler = services.GetServices<IPersonalDataHandler>().OfType<ParticipantDataHandler>().First();
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent() with { Name = "Philippa" });
        await world.Meeting.RescheduleAsync(new(world.Start.AddDays(1), Reason: "Philippa is ill"));
        var record = MeetingRecord.GetId(world.MeetingId, link.GetNumber(), link.Created);
        var export = await handler.ExportAsync($"{record}", Cancellation);
        Assert.Single(export!.Single(section => section.Name == "history").Items);

        await handler.EraseAsync($"{record}", Cancellation);

        var lines = await ReadAsync(world);
        Assert.Equal(["created", "moved", "participantErased"], lines.Select(line => line.Kind));
        Assert.All(lines, line => Assert.Null(line.Reason));

        var created = (await world.Meeting.GetAsync())!.Created;
        await world.Meeting.EraseAsync(MeetingRecord.GetId(world.MeetingId, MeetingRecord.NoLink, created));

        var history = services.GetRequiredService<MeetingHistory>();
        Assert.Empty(await history.ListAsync(world.MeetingId, link: null, Cancellation));
    }

    private static async Task<AssignHost> CreateHostAsync(MeetingWorld world, string name) =>
        new(await world.CreateAccountAsync(name), ReplacedLink: null, "en", "https://example.org");

    /// <summary>Returns the history, oldest first.</summary>
    private static async Task<List<HistoryLine>> ReadAsync(MeetingWorld world)
    {
        var history = world.Cluster.Services.GetRequiredService<MeetingHistory>();
        var meeting = await world.Meeting.GetAsync();
        var links = await world.Meeting.GetLinksAsync();
        return [.. (await history.PageAsync(meeting!, links!.Value, new(), Cancellation)).Items.Reverse()];
    }
}
