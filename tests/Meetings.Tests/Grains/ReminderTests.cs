namespace Actors.Meetings.Tests.Grains;

/// <summary>Tests that the holder of a personal link gets a notification shortly before the meeting starts.</summary>
public sealed class ReminderTests
{
    private const string ReminderName = "remind";
    private static readonly DateTimeOffset s_meetingStart = new(2026, 1, 7, 9, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task LinkHolder_IsRemindedOnce_FifteenMinutesBeforeTheMeeting()
    {
        await using var world = await StartAsync();
        var link = await world.AddLinkAsync(MeetingWorld.CreateLinkContent() with { User = "marie" });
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
        Assert.Equal(s_meetingStart.AddHours(1), reminder.ValidTo);
        world.Advance(TimeSpan.FromMinutes(10));
        Assert.Single(await ListNotificationsAsync(world, "marie"));
    }

    [Fact]
    public async Task Reminder_IsSkippedForARevokedLink_AndDelayedForALinkThatOpensLater()
    {
        await using var world = await StartAsync();
        await world.AddLinkAsync(MeetingWorld.CreateLinkContent() with { Id = "gone", User = "gone" });
        await world.AddLinkAsync(MeetingWorld.CreateLinkContent() with { Id = "there", User = "there" });
        await world.AddLinkAsync(
            MeetingWorld.CreateLinkContent(opens: s_meetingStart.AddMinutes(30)) with
            {
                Id = "later",
                User = "later",
            }
        );
        await world.Meeting.RevokeLinkAsync("gone");

        await AdvanceAsync(world, TimeSpan.FromMinutes(50));
        await AdvanceUntilRemindedAsync(world, "there");
        Assert.Empty(await ListNotificationsAsync(world, "later"));
        await WaitForReminderScheduledAsync(world, s_meetingStart.AddMinutes(15));
        await AdvanceAsync(world, TimeSpan.FromMinutes(30));

        await AdvanceUntilRemindedAsync(world, "later");
        Assert.Empty(await ListNotificationsAsync(world, "gone"));
    }

    [Fact]
    public async Task User_InvitedAtTheLastMinute_IsRemindedImmediately()
    {
        await using var world = await StartAsync();
        world.Advance(TimeSpan.FromMinutes(55));

        await world.AddLinkAsync(MeetingWorld.CreateLinkContent() with { User = "marie" });

        await AdvanceUntilRemindedAsync(world, "marie");
    }

    [Fact]
    public async Task Reminder_AfterTheMeetingWasMoved_NamesTheNewTime()
    {
        await using var world = await StartAsync();
        await world.AddLinkAsync(MeetingWorld.CreateLinkContent() with { User = "marie" });

        await world.Meeting.RescheduleAsync(new(s_meetingStart.AddMinutes(-55)));

        await AdvanceUntilRemindedAsync(world, "marie");
        var reminder = Assert.Single(await ListNotificationsAsync(world, "marie"));
        Assert.Contains("09:05", reminder.Content.Body, StringComparison.Ordinal);
    }

    /// <summary>Creates a meeting that starts in an hour.</summary>
    private static async Task<MeetingWorld> StartAsync()
    {
        var world = await MeetingWorld.StartAsync();
        world.AdvanceDays(2);
        Assert.Equal(s_meetingStart, world.Now.AddHours(1));
        return world;
    }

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
            (await reminders.ReadRow(world.Meeting.GetGrainId(), ReminderName))!.StartAt >= due.UtcDateTime
        );
    }

    private static async Task AdvanceAsync(MeetingWorld world, TimeSpan time)
    {
        await world.Cluster.WaitForReminderScheduledAsync(world.Meeting, ReminderName);
        world.Advance(time);
    }

    private static async Task<IReadOnlyList<NotificationInfo>> ListNotificationsAsync(
        MeetingWorld world,
        string user
    ) =>
        (
            await world
                .Cluster.Grains.GetUserGrain(user)
                .ListNotificationsAsync(new ListNotifications(IsNew: true, Before: null, 10))
        ).Items;
}
