namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests which events reach the outbox. The webhook is switched off, so that they stay there.</summary>
public sealed class MeetingEventTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Move_WhoseAnswerIsLost_IsReportedOnceWithItsAuthor()
    {
        await using var world = await StartAsync();
        var move = new RescheduleMeeting(world.Start.AddDays(1), Venue: "Room 2");
        ActorContext.Set(new Actor(ActorKind.Staff, "staff:ines"));
        world.StateFaults.StateNameToFail = "meeting";
        await Assert.ThrowsAnyAsync<Exception>(() => world.Meeting.RescheduleAsync(new(null, Name: "Refused")));
        world.StateFaults.StateNameToFail = null;
        world.StateFaults.StateNameToFailAfterWrite = "meeting";
        await Assert.ThrowsAnyAsync<Exception>(() => world.Meeting.RescheduleAsync(move));
        world.StateFaults.StateNameToFailAfterWrite = null;

        ActorContext.Set(new Actor(ActorKind.ApiKey));
        await world.Meeting.RescheduleAsync(move);

        Assert.Equal(["moved staff"], await ListEventsAsync(world));
    }

    [Fact]
    public async Task Hosts_ChosenHandedOverAndGone_OnlyTheHandOverIsOne()
    {
        await using var world = await StartAsync();
        var anna = new AssignHost(await world.CreateAccountAsync("Anna"), null, "en", "https://example.org");
        var karim = anna with { Account = await world.CreateAccountAsync("Karim"), ReplacedLink = 1 };
        ActorContext.Set(new Actor(ActorKind.Staff));

        await world.Meeting.AssignHostAsync(anna);
        await world.Cluster.Grains.GetHandOverGrain().StartAsync([new(world.MeetingId, karim, ActorContext.Current)]);
        await MeetingWorld.WaitUntilAsync(async () => (await ListEventsAsync(world)).Count == 2);
        await world.Meeting.AssignHostAsync(anna with { ReplacedLink = 2 });
        await world.SetRolesAsync(anna.Account, "[]");
        await world.Meeting.EndConferenceAsync(close: true);

        Assert.Equal(
            ["changed staff", "handed_over staff handOver", "handed_over staff", "changed system", "closed staff"],
            await ListEventsAsync(world)
        );
    }

    [Fact]
    public async Task Erasure_InterruptedAfterItsWrite_IsStillReportedAfterTheEarlierChanges()
    {
        await using var world = await StartAsync();
        var publicId = MeetingPublicId.Of(world.MeetingId, (await world.Meeting.GetAsync())!.Created);
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent());
        await world.Meeting.EraseLinkAsync(MeetingRecord.GetId(world.MeetingId, link.GetNumber(), link.Created));
        world.StateFaults.StateNameToFailAfterWrite = "meeting";
        await Assert.ThrowsAnyAsync<Exception>(() => world.Meeting.CancelAsync());
        await Assert.ThrowsAnyAsync<Exception>(() => world.Meeting.EraseAsync(publicId));
        world.StateFaults.StateNameToFailAfterWrite = null;

        await world.Meeting.EraseAsync(publicId);

        Assert.Equal(
            ["changed system", "changed system", "cancelled system", "erased system"],
            await ListEventsAsync(world)
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Retention_ReportsTheDeletionOnce(bool isInterrupted)
    {
        await using var world = await StartAsync(keepForDays: 1);
        world.StateFaults.StateNameToFailAfterWrite = isInterrupted ? "meeting" : null;
        world.AdvanceDays(5);
        await Record.ExceptionAsync(() => world.Meeting.ApplyRetentionAsync());
        world.StateFaults.StateNameToFailAfterWrite = null;

        Assert.True(await world.Meeting.ApplyRetentionAsync());

        Assert.Equal(["deleted system"], await ListEventsAsync(world));
    }

    [Fact]
    public void Restore_ThatReplacesOnlyTheSharedHostLink_IsAChange()
    {
        var now = DateTimeOffset.UnixEpoch;
        var content = new MeetingDefinition("visio", "form-1", "RDV", [], [], [], null, "Anna", "{}", null, null);
        var old = new MeetingState { Meeting = new(content, "", now, now, "visio", [], [], null) };
        var restore = Actor.Product.Through(ParentOperation.Restore);

        var next = new MeetingChanges(Guid.NewGuid(), restore, TimeZoneInfo.Utc, now).Record(
            old,
            SharedHostLink.Replace(old)
        );

        var change = Assert.Single(next.PendingEvents!);
        Assert.Equal("meeting.changed Restore", $"{change.Type} {change.Via}");
    }

    private static async Task<MeetingWorld> StartAsync(int? keepForDays = null)
    {
        var world = await MeetingWorld.StartAsync(keepForDays);
        await world
            .Cluster.Services.GetRequiredService<Tables>()
            .WriteAsync(
                """
                INSERT INTO webhook (id, name, url, events, email, site, secret, enabled)
                VALUES ('portal', 'Portal', '', @events, '', '', '', FALSE)
                """,
                new { events = string.Join(' ', MeetingEventTypes.Changes.Select(type => type.Name)) },
                Cancellation
            );
        return world;
    }

    /// <summary>Returns the type, the actor and the operation of each event, in the order of their delivery.</summary>
    private static async Task<List<string>> ListEventsAsync(MeetingWorld world)
    {
        var bodies = await world
            .Cluster.Services.GetRequiredService<Tables>()
            .ListAsync<string>("SELECT body FROM webhook_delivery ORDER BY at, place", parameters: null, Cancellation);
        return
        [
            .. bodies
                .Select(text => JsonNode.Parse(text)!)
                .Select(body => $"{body["type"]} {body["data"]!["actor"]} {body["data"]!["via"]}")
                .Select(line => line["meeting.".Length..].TrimEnd()),
        ];
    }
}
