namespace Actors.Tallying.Tests.Stores;

public abstract partial class OutboxConformance<THarness>
{
    [Fact]
    public async Task Reminder_AcrossARestart_GoesOnceToThoseWhoHadATicketWhenItWasDue()
    {
        var session = await PrepareReminderAsync();
        await AddSignUpAsync("waiting@example.org", session);
        Assert.Empty(await RemindAsync(session.Start.AddHours(-24).AddSeconds(-1)));
        Storage.Clock.Advance(TimeSpan.FromMinutes(1));
        await SaveCertificateAsync("Late", "late@example.org", session: session);

        Assert.Equal(["ada@example.org"], await RemindAsync(session.Start.AddHours(-23)));
        Storage.Restart();

        Assert.Empty(await RemindAsync(session.Start.AddHours(-22)));
        Assert.Empty((await Messages.ListAsync("expo", new(), Cancellation)).Items);
    }

    [Fact]
    public async Task Reminder_InterruptedBeforeItsRelease_IsFinishedByTheNextRun()
    {
        var session = await PrepareReminderAsync();
        await RequestRemindersAsync(session.Start.AddHours(-24));
        await ExecuteAsync($"UPDATE tally_message SET state = {(int)MessageState.Preparing}");
        Assert.Empty(await QueueMessageAsync());

        Assert.Equal(["ada@example.org"], await RemindAsync(session.Start.AddHours(-23)));
    }

    [Theory]
    [InlineData(false, true, 24)]
    [InlineData(true, false, 24)]
    [InlineData(true, true, 14)]
    public async Task Reminder_UnpublishedOrOffOrOnTheDay_IsNotSent(bool isPublished, bool isOn, int hoursBefore)
    {
        var session = await PrepareReminderAsync(new(isPublished, SendsReminder: isOn));

        Assert.Empty(await RemindAsync(session.Start.AddHours(-hoursBefore)));
    }

    [Fact]
    public async Task Reminder_StillQueuedAtMidnight_IsWithdrawn()
    {
        var session = await PrepareReminderAsync();
        Assert.Single(await RemindAsync(session.Start.AddHours(-24)));

        Storage.Clock.SetUtcNow(session.Start.AddHours(-14));

        await AssertWithdrawnAsync();
    }

    [Fact]
    public async Task Reminder_SessionMoved_IsWithdrawnAndSentBeforeTheNewDate()
    {
        var session = await PrepareReminderAsync();
        Assert.Single(await RemindAsync(session.Start.AddHours(-24)));

        var moved = await PostponeAsync(session);

        await AssertWithdrawnAsync();
        Assert.Single(await RemindAsync(moved.Start.AddHours(-24)));
    }

    [Fact]
    public async Task Reminder_TicketMovedToAnotherSession_IsWithdrawn()
    {
        var session = await PrepareReminderAsync();
        Assert.Single(await RemindAsync(session.Start.AddHours(-24)));
        var ada = Assert.Single(await TicketStore.ListAsync("expo", since: null, Cancellation));

        await SaveCertificateAsync("Ada", "ada@example.org", ada.Id, session: await AddSessionAsync(day: 10));

        await AssertWithdrawnAsync();
    }

    [Fact]
    public async Task Reminder_EventWithoutSessions_IsRepeatedByAMoveButNotByOtherChanges()
    {
        var morning = new DateTimeOffset(2027, 5, 31, 9, 0, 0, TimeSpan.Zero);
        await AddPageAsync();
        await SaveDetailsAsync(_june.Event, revision: 1);
        await SaveCertificateAsync("Ada", "ada@example.org");
        Assert.Single(await RemindAsync(morning));

        await SaveDetailsAsync(_june.Event with { Description = "Bring a pen." }, revision: 2);
        Assert.Empty(await RemindAsync(morning.AddHours(1)));
        Assert.True(await Queue.IsQueuedAsync("ada@example.org", Cancellation));

        await SaveDetailsAsync(_july.Event, revision: 3);
        await RequestRemindersAsync(morning.AddHours(2));
        await AssertWithdrawnAsync();
        Assert.Single(await RemindAsync(morning.AddDays(30)));
    }

    private async Task<EventSession> PrepareReminderAsync(SignUpSettings? settings = null)
    {
        await AddPageAsync(settings);
        await SaveDetailsAsync(_june.Event with { HasSessions = true }, revision: 1);
        var session = await AddSessionAsync(day: 3);
        await SaveCertificateAsync("Ada", "ada@example.org", session: session);
        return session;
    }

    private Task AddPageAsync(SignUpSettings? settings = null) =>
        ExecuteAsync(
            """
            INSERT INTO tally_campaign_list (slug, version, name, created_at) VALUES ('expo', 1, 'Expo', 0);
            INSERT INTO tally_sign_up_page (campaign, version, settings, is_listed, site)
            VALUES ('expo', @version, @settings, FALSE, '')
            """,
            new
            {
                version = Guid.NewGuid(),
                settings = ColumnTypes.ToJson(settings ?? new(IsPublished: true, SendsReminder: true)),
            }
        );

    private Task SaveDetailsAsync(EventDetails details, int revision) =>
        Storage
            .GetService<CampaignStore>()
            .PutDetailsAsync("expo", EntryRules.CreateDefault("UTC") with { Event = details }, revision, Cancellation);

    private Task RequestRemindersAsync(DateTimeOffset now)
    {
        Storage.Clock.SetUtcNow(now);
        return Storage.GetService<AttendeeReminders>().RequestDueAsync(Cancellation);
    }

    private async Task<List<string>> RemindAsync(DateTimeOffset now)
    {
        await RequestRemindersAsync(now);
        return await QueueMessageAsync();
    }
}
