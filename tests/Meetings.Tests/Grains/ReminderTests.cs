namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests that the holder of a personal link gets a notification shortly before the meeting starts.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class ReminderTests(SharedCluster cluster)
{
    [Fact]
    public async Task LinkHolder_IsRemindedOnce_FifteenMinutesBeforeTheMeeting()
    {
        await using var world = await CreateWorldAsync();
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent() with { User = GetUserId(world, "marie") });
        await AdvanceAsync(world, TimeSpan.FromMinutes(44));
        Assert.Empty(await ListNotificationsAsync(world, "marie"));

        await AdvanceAsync(world, TimeSpan.FromMinutes(2));

        await AdvanceUntilRemindedAsync(world, "marie");
        var (id, reminder) = (
            (await ListNotificationsAsync(world, "marie"))[0].Id,
            (await ListNotificationsAsync(world, "marie"))[0].Content
        );
        // The notification's ID must be unguessable. Any sender that knows the ID can read the notification, which
        // contains the join link.
        Assert.Matches("^meeting-[0-9a-f]{32}$", id);
        Assert.Equal(
            ("Rappel\u00a0: RDV", Urgency.High, "meetings"),
            (reminder.Summary, reminder.Urgency, reminder.Origin)
        );
        Assert.Equal(
            "Votre rendez-vous commence à 10:00 (Europe/Paris). Ouvrez cette notification pour le rejoindre.",
            reminder.Body
        );
        Assert.Equal($"https://counter.example.org/meeting/{world.MeetingId:D}#link={link.Key}", reminder.Url);
        Assert.Equal(world.Start.AddHours(1), reminder.ValidTo);
        world.Advance(TimeSpan.FromMinutes(10));
        Assert.Single(await ListNotificationsAsync(world, "marie"));
    }

    [Fact]
    public async Task Reminder_IsSkippedForARevokedLink_AndDelayedForALinkThatOpensLater()
    {
        await using var world = await CreateWorldAsync();
        await world.AddLinkAsync(
            MeetingWorld.CreateLinkContent() with
            {
                Id = "gone",
                User = GetUserId(world, "gone"),
            }
        );
        await world.AddLinkAsync(
            MeetingWorld.CreateLinkContent() with
            {
                Id = "there",
                User = GetUserId(world, "there"),
            }
        );
        await world.AddLinkAsync(
            MeetingWorld.CreateLinkContent(opens: world.Start.AddMinutes(30)) with
            {
                Id = "later",
                User = GetUserId(world, "later"),
            }
        );
        await world.Meeting.RevokeLinkAsync("gone", notifies: false);

        await AdvanceAsync(world, TimeSpan.FromMinutes(50));
        await AdvanceUntilRemindedAsync(world, "there");
        Assert.Empty(await ListNotificationsAsync(world, "later"));
        await WaitForReminderScheduledAsync(world, world.Start.AddMinutes(15));
        await AdvanceAsync(world, TimeSpan.FromMinutes(30));

        await AdvanceUntilRemindedAsync(world, "later");
        Assert.Empty(await ListNotificationsAsync(world, "gone"));
    }

    [Fact]
    public async Task User_InvitedAtTheLastMinute_IsRemindedImmediately()
    {
        await using var world = await CreateWorldAsync();
        world.Advance(TimeSpan.FromMinutes(55));

        await world.AddLinkAsync(MeetingWorld.CreateLinkContent() with { User = GetUserId(world, "marie") });

        await AdvanceUntilRemindedAsync(world, "marie");
    }

    [Fact]
    public async Task Reminder_AfterTheMeetingWasMoved_NamesTheNewTime()
    {
        await using var world = await CreateWorldAsync();
        await world.AddLinkAsync(MeetingWorld.CreateLinkContent() with { User = GetUserId(world, "marie") });

        await world.Meeting.RescheduleAsync(new(world.Start.AddMinutes(-55)));

        await world.Cluster.AdvanceUntilAsync(
            async () => (await ListNotificationsAsync(world, "marie")).Count == 2,
            TimeSpan.FromMilliseconds(100),
            TestContext.Current.CancellationToken
        );
        Assert.All(await ListNotificationsAsync(world, "marie"), push =>
            Assert.Contains("09:05", push.Content.Body, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Reminder_OfASilentlyRevokedLink_LeavesTheListWithoutACancellation()
    {
        await using var world = await CreateWorldAsync();
        world.Advance(TimeSpan.FromMinutes(55));
        await world.AddLinkAsync(MeetingWorld.CreateLinkContent() with { User = GetUserId(world, "marie") });
        await AdvanceUntilRemindedAsync(world, "marie");

        await world.Meeting.RevokeLinkAsync("marie", notifies: false);

        Assert.Empty(await ListNotificationsAsync(world, "marie"));
    }

    /// <summary>Creates a meeting that starts in an hour.</summary>
    private async Task<MeetingWorld> CreateWorldAsync()
    {
        var world = await cluster.CreateWorldAsync();
        world.Advance(world.Start.AddHours(-1) - world.Now);
        return world;
    }

    private static string GetUserId(MeetingWorld world, string name) => $"{name}-{world.MeetingId:N}";

    /// <summary>
    /// Advances the clock until the user has a notification. The clock must move because delivery runs on a timer.
    /// </summary>
    private static Task AdvanceUntilRemindedAsync(MeetingWorld world, string user) =>
        world.Cluster.AdvanceUntilAsync(
            async () => (await ListNotificationsAsync(world, user)).Count > 0,
            TimeSpan.FromMilliseconds(100),
            TestContext.Current.CancellationToken
        );

    /// <summary>
    /// Waits until the grain has scheduled its next Orleans reminder. If the test advanced the clock before that, the
    /// reminder would be scheduled too late.
    /// </summary>
    private static Task WaitForReminderScheduledAsync(MeetingWorld world, DateTimeOffset due)
    {
        var reminders = world.Cluster.Services.GetRequiredService<IReminderTable>();
        return MeetingWorld.WaitUntilAsync(async () =>
            (await reminders.ReadRow(world.Meeting.GetGrainId(), MeetingGrain.ReminderName))!.StartAt >= due.UtcDateTime
        );
    }

    private static async Task AdvanceAsync(MeetingWorld world, TimeSpan time)
    {
        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, MeetingGrain.ReminderName);
        world.Advance(time);
    }

    private static async Task<IReadOnlyList<NotificationInfo>> ListNotificationsAsync(
        MeetingWorld world,
        string user
    ) =>
        (
            await world
                .Cluster.Grains.GetUserGrain(GetUserId(world, user))
                .ListNotificationsAsync(new ListNotifications(IsNew: true, Before: null, 10))
        ).Items;
}
