namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests that a portal user learns of changes, and is reminded the day before.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class MeetingPushTests(SharedCluster cluster)
{
    [Fact]
    public async Task Guest_OfAMeetingThatIsMovedEditedAndCancelled_HasOnlyTheLatestNews()
    {
        await using var world = await CreateWorldAsync();

        await world.Meeting.RescheduleAsync(new(world.Start.AddDays(7).AddMinutes(20)));
        var moved = await WaitForOnlyPushAsync(world, "has been moved to");
        await world.Meeting.RescheduleAsync(new(world.Start.AddDays(7).AddMinutes(20), WaitsForAgent: true));
        Assert.Equal(moved.Id, Assert.Single(await ListAsync(world)).Id);
        await world.Meeting.RescheduleAsync(new(null, Venue: "Room 2"));
        await WaitForOnlyPushAsync(world, "has changed");
        await world.Meeting.CancelAsync("Marie is ill");
        var cancelled = await WaitForOnlyPushAsync(world, "has been cancelled");

        Assert.Equal(("Changed: RDV", Urgency.Normal), (moved.Content.Summary, moved.Content.Urgency));
        Assert.Contains(":20", moved.Content.Body, StringComparison.Ordinal);
        Assert.Equal(moved.Content.Topic, cancelled.Content.Topic);
        Assert.DoesNotContain("is ill", cancelled.Content.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Guest_OneDayBeforeTheStart_IsRemindedWithoutACommand()
    {
        await using var world = await CreateWorldAsync();
        await AdvanceToAsync(world, world.Start.AddDays(-1).AddMinutes(-1));
        Assert.Empty(await ListAsync(world));

        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingGrain.ReminderName);
        world.Advance(TimeSpan.FromMinutes(1));

        var reminder = await WaitForOnlyPushAsync(world, "Your meeting is on");
        Assert.Equal(world.Start, reminder.Content.ValidTo);
    }

    [Fact]
    public async Task Reminder_OfAMovedMeeting_IsSentOnlyForTheNewDate()
    {
        await using var world = await CreateWorldAsync();
        var start = world.Start.AddDays(1);
        await world.Meeting.RescheduleAsync(new(start));

        await AdvanceToAsync(world, world.Start.AddHours(-23));
        await WaitForOnlyPushAsync(world, "has been moved to");
        await AdvanceToAsync(world, start.AddHours(-23));

        await WaitUntilAsync(world, async () => (await ListAsync(world)).Count == 2);
        Assert.Equal(start, (await ListAsync(world))[0].Content.ValidTo);
    }

    [Theory]
    [InlineData("cancel", "has been cancelled")]
    [InlineData("close", "has been cancelled")]
    [InlineData("revoke", "has been cancelled")]
    [InlineData("move", "has been moved to")]
    public async Task Reminder_HeldByQuietHours_NeverLeavesOnceItIsUntrue(string change, string news)
    {
        await using var world = await CreateWorldAsync();
        var pushes = (AcceptingPushSender)world.Cluster.Services.GetRequiredService<IPushSender>();
        var endpoint = $"https://push.example.org/{GetUserId(world)}";
        var user = world.Cluster.Grains.GetUserGrain(GetUserId(world));
        await user.SubscribeDeviceAsync(new(new(endpoint, [4], [1], Expires: null), "Chrome", Replaces: null));
        await user.SetPreferencesAsync(new([], new QuietHours(9 * 60, 12 * 60, "Europe/Paris")));
        await AdvanceToAsync(world, world.Start.AddHours(-23));
        var reminder = await WaitForOnlyPushAsync(world, "Your meeting is on");

        Task changing = change switch
        {
            "cancel" => world.Meeting.CancelAsync(),
            "close" => world.Meeting.EndConferenceAsync(close: true),
            "move" => world.Meeting.RescheduleAsync(new(world.Start.AddDays(7))),
            _ => world.Meeting.RevokeLinkAsync("marie"),
        };
        await changing;

        var notice = await WaitForOnlyPushAsync(world, news);
        await WaitUntilAsync(world, () => Task.FromResult(pushes.ListPayloads(endpoint).Count > 0));
        Assert.Equal(notice.Id, (string?)Assert.Single(pushes.ListPayloads(endpoint))["id"]);
        var deliveries = await world.Cluster.Grains.GetMessageGrain(reminder.Id).GetDeliveriesAsync(reminder.Id);
        Assert.Equal(DeliveryState.Read, Assert.Single(deliveries).State);
    }

    [Fact]
    public async Task Revocation_AfterTheMeeting_IsNoCancellation()
    {
        await using var world = await CreateWorldAsync();
        await AdvanceToAsync(world, world.Start.AddHours(2));

        var link = (await world.Meeting.RevokeLinkAsync("marie")).Link!;

        var keys = new MeetingKeys(world.MeetingId, world.Cluster.Services.GetRequiredService<MeetingSecrets>());
        var stored = new StoredLink(1, link.Content, link.Created, null, null, null, null, 0, null, 0, 0, false);
        Assert.Null(await world.Cluster.Grains.GetMessageGrain(await keys.DeriveNoticeIdAsync(stored, 1)).GetAsync());
    }

    [Fact]
    public async Task Erasure_OfTheGuest_DeletesHerCurrentAndWithdrawnPushes()
    {
        await using var world = await CreateWorldAsync();
        await world.Meeting.RescheduleAsync(new(world.Start.AddDays(7)));
        var moved = await WaitForOnlyPushAsync(world, "has been moved to");
        await world.Meeting.CancelAsync();
        var cancelled = await WaitForOnlyPushAsync(world, "has been cancelled");
        var link = await world.GetOnlyLinkAsync();

        await world.Meeting.EraseLinkAsync(MeetingRecord.GetId(world.MeetingId, link.GetNumber(), link.Created));

        Assert.Null(await world.Cluster.Grains.GetMessageGrain(moved.Id).GetAsync());
        Assert.Null(await world.Cluster.Grains.GetMessageGrain(cancelled.Id).GetAsync());
    }

    private static string GetUserId(MeetingWorld world) => $"marie-{world.MeetingId:N}";

    /// <summary>Jumps to a time, and lets the meeting do what has come due.</summary>
    private static async Task AdvanceToAsync(MeetingWorld world, DateTimeOffset time)
    {
        world.Advance(time - world.Now);
        await world.Meeting.UpdateListAsync();
    }

    /// <summary>The clock must move, because delivery runs on a timer.</summary>
    private static Task WaitUntilAsync(MeetingWorld world, Func<Task<bool>> condition) =>
        world.Cluster.AdvanceUntilAsync(
            condition,
            TimeSpan.FromMilliseconds(100),
            TestContext.Current.CancellationToken
        );

    private static async Task<NotificationInfo> WaitForOnlyPushAsync(MeetingWorld world, string text)
    {
        await WaitUntilAsync(world, async () =>
            (await ListAsync(world)).Any(push => push.Content.Body.Contains(text, StringComparison.Ordinal))
        );
        return Assert.Single(await ListAsync(world));
    }

    private static async Task<IReadOnlyList<NotificationInfo>> ListAsync(MeetingWorld world)
    {
        var user = world.Cluster.Grains.GetUserGrain(GetUserId(world));
        return (await user.ListNotificationsAsync(new ListNotifications(IsNew: true, Before: null, 10))).Items;
    }

    /// <summary>Creates a meeting that starts in two days, and whose guest is a portal user.</summary>
    private async Task<MeetingWorld> CreateWorldAsync()
    {
        var world = await cluster.CreateWorldAsync();
        await world.AddLinkAsync(MeetingWorld.CreateLinkContent() with { User = GetUserId(world), Locale = "en" });
        return world;
    }
}
