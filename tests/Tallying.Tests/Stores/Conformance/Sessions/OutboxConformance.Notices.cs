namespace Actors.Tallying.Tests.Stores;

public abstract partial class OutboxConformance<THarness>
{
    private ScheduleNotices Notices => Storage.GetService<ScheduleNotices>();

    [Fact]
    public async Task CallOff_TicketsRevokedAndWaitingListRemoved_StillReachesEachAddressOnce()
    {
        var session = await AddSessionAsync(day: 3);
        var other = await AddSessionAsync(day: 10);
        var ada = await SaveCertificateAsync("Ada", "ada@example.org", session: session);
        await SaveCertificateAsync("Gone", "gone@example.org", revoked: true, session: session);
        await SaveCertificateAsync("Other", "other@example.org", session: other);
        await AddSignUpAsync("ADA@example.org", session);
        await AddSignUpAsync("bob@example.org", session, SignUpState.Offered);
        await AddSignUpAsync("unconfirmed@example.org", session, SignUpState.Held);
        await AddSignUpAsync("later@example.org", other);

        await RequestNoticeAsync(ScheduleNoticeKind.CalledOff, session);
        await SaveCertificateAsync("Ada", "ada@example.org", ada, revoked: true, session: session);
        await ExecuteAsync("DELETE FROM tally_sign_up");

        Assert.Equal(["ada@example.org", "bob@example.org"], await QueueMessageAsync());
        await SaveCertificateAsync("Ada's son", "ada@example.org", session: session);
        await SaveCertificateAsync("Late", "late@example.org", session: session);
        await RequestNoticeAsync(ScheduleNoticeKind.CalledOff, session);
        Assert.Equal(["late@example.org"], await QueueMessageAsync());
        var message = Assert.Single((await Messages.ListAsync("expo", new(), Cancellation)).Items);
        Assert.Equal((ScheduleNoticeKind.CalledOff, 3), (message.Notice, message.Counts.Waiting));
    }

    [Fact]
    public async Task CallOff_ExpectedHolderIsRevokedWhileTheEmailWaits_ReachesOnlyTheOthers()
    {
        var session = await AddSessionAsync(day: 3);
        await SaveCertificateAsync("Ada", "ada@example.org");
        var bob = await SaveCertificateAsync("Bob", "bob@example.org");
        var audiences = Storage.GetService<ChangeAudiences>();
        var rules = EntryRules.CreateDefault("Europe/Paris");
        Assert.Empty(await audiences.ListOthersAsync("expo", session, rules, includesNotChosen: false, Cancellation));
        var others = await audiences.ListOthersAsync("expo", session, rules, includesNotChosen: true, Cancellation);
        Assert.Equal(2, others.Count);

        var notice = new ScheduleNotice(ScheduleNoticeKind.CalledOff, session.Id, Revision: 1, Site: "");
        await Notices.RequestAsync("expo", notice with { Others = others }, Cancellation);
        await SaveCertificateAsync("Bob", "bob@example.org", bob, revoked: true);

        Assert.Equal(["ada@example.org"], await QueueMessageAsync());
    }

    [Fact]
    public async Task HasMissedPreviousMove_IsTrueOnlyForAnAddressWhoseNoticeWasNotSent()
    {
        var session = await AddSessionAsync(day: 3);
        await SaveCertificateAsync("Ada", "ada@example.org", session: session);
        await SaveCertificateAsync("Bob", "bob@example.org", session: session);
        var first = new ScheduleNotice(ScheduleNoticeKind.Moved, session.Id, Revision: 1, Site: "");
        await Notices.RequestAsync("expo", first, Cancellation);
        await ExecuteAsync($"UPDATE tally_outbox SET state = {(int)OutboxState.Sent} WHERE address LIKE 'ada%'");
        await SaveCertificateAsync("Cy", "cy@example.org", session: session);

        var second = first with { Revision = 2 };
        await Notices.RequestAsync("expo", second, Cancellation);

        var message = second.GetId("expo");
        Assert.False(await Notices.HasMissedPreviousMoveAsync(message, "ada@example.org", Cancellation));
        Assert.True(await Notices.HasMissedPreviousMoveAsync(message, "bob@example.org", Cancellation));
        Assert.False(await Notices.HasMissedPreviousMoveAsync(message, "cy@example.org", Cancellation));
    }

    [Fact]
    public async Task CallOff_TicketRescuedIntoAnotherSession_IsWithdrawn()
    {
        var session = await AddSessionAsync(day: 3);
        var ada = await SaveCertificateAsync("Ada", "ada@example.org", session: session);
        await RequestNoticeAsync(ScheduleNoticeKind.CalledOff, session);

        await SaveCertificateAsync("Ada", "ada@example.org", ada, session: await AddSessionAsync(day: 10));

        await AssertWithdrawnAsync();
    }

    [Theory]
    [InlineData(ScheduleNoticeKind.CalledOff, "next@example.org pass@example.org waiting@example.org")]
    [InlineData(ScheduleNoticeKind.Moved, "waiting@example.org")]
    public async Task Notice_AboutTheWholeEvent_LeavesOutPastSessions(ScheduleNoticeKind kind, string expected)
    {
        var past = await AddSessionAsync(day: -4);
        var next = await AddSessionAsync(day: 3);
        await SaveCertificateAsync("Past", "past@example.org", session: past);
        await SaveCertificateAsync("Next", "next@example.org", session: next);
        await SaveCertificateAsync("Pass", "pass@example.org");
        await AddSignUpAsync("waited@example.org", past);
        await AddSignUpAsync("waiting@example.org", next);

        await RequestNoticeAsync(kind, session: null);

        Assert.Equal(expected.Split(' '), await QueueMessageAsync());
    }

    [Fact]
    public async Task CallOff_WaitingPartiesWithoutSignUps_AreErasedOnRequestOrOnceThePeriodHasPassed()
    {
        var session = await AddSessionAsync(day: 3);
        await AddSignUpAsync("ada@example.org", session);
        await AddSignUpAsync("bob@example.org", session);
        await RequestNoticeAsync(ScheduleNoticeKind.CalledOff, session);
        await ExecuteAsync("DELETE FROM tally_sign_up");
        var history = new FormerAddresses(Storage.GetService<Tables>(), Outbox, Storage.GetService<AttendanceIndex>());
        var retention = Storage.GetService<OutboxRetention>();
        Assert.Equal(2, await history.ReadAsync(TextFilter.None, Cancellation).CountAsync(Cancellation));

        await history.EraseAsync(ImmutableHashSet.Create("ada@example.org"), Cancellation);
        await retention.ApplyAsync(Cancellation);
        Assert.Equal(["bob@example.org"], await QueueMessageAsync());

        var postponed = new CampaignLifecycle(PostponedUntil: Storage.Clock.GetUtcNow().AddDays(9));
        await Storage.GetService<CampaignLifecycleStore>().SaveAsync("expo", postponed, Cancellation);
        Storage.Clock.Advance(TimeSpan.FromDays(8));
        await retention.ApplyAsync(Cancellation);
        Assert.Single((await Messages.ListAsync("expo", new(), Cancellation)).Items);

        Storage.Clock.Advance(TimeSpan.FromDays(1));
        await retention.ApplyAsync(Cancellation);
        Assert.Null(await Queue.ReadAsync("bob@example.org", Cancellation));
        Assert.Empty((await Messages.ListAsync("expo", new(), Cancellation)).Items);
    }

    [Fact]
    public async Task Message_ToAPartyThatLeavesTheWaitingList_IsRecalled()
    {
        await AddSignUpAsync("ada@example.org", session: null);
        Assert.Empty(await Messages.ListWaitingAsync("expo", session: null, "child", Cancellation));
        var waiting = await Messages.ListWaitingAsync("expo", session: null, type: null, Cancellation);
        await Messages.AddAsync(_message, new("expo", "News", "Soon.", ""), new("waiting"), waiting, Cancellation);
        Assert.Equal(["ada@example.org"], await QueueMessageAsync());

        await ExecuteAsync("DELETE FROM tally_sign_up");

        await AssertWithdrawnAsync();
    }

    [Fact]
    public async Task Move_Twice_SendsOnlyTheLatestAndLeavesNoTicketOutdated()
    {
        var session = await AddSessionAsync(day: 3);
        var ada = await SaveCertificateAsync("Ada", "ada@example.org", session: session);
        await Queue.MarkSentAsync(GetQueueId(Assert.Single(await QueueAllAsync())), Cancellation);
        await Outbox.SyncWithQueueAsync(Cancellation);
        Assert.Equal(0, (await CountAsync(_july)).Outdated);

        session = await PostponeAsync(session);
        await RequestNoticeAsync(ScheduleNoticeKind.Moved, session);
        session = await PostponeAsync(session);
        await SaveCertificateAsync("Ada", "ada@example.org", ada, session: session);
        await RequestNoticeAsync(ScheduleNoticeKind.Moved, session);

        Assert.Equal(0, (await CountAsync()).Outdated);
        Assert.Equal(["ada@example.org"], await QueueMessageAsync());
        Assert.Equal(0, (await CountAsync()).Outdated);
        var elsewhere = _june with { Event = _june.Event with { Venue = "The annex" } };
        Assert.Equal(1, (await CountAsync(elsewhere)).Outdated);
        Storage.Clock.SetUtcNow(session.GetValidity().Until);
        Assert.Equal(0, (await CountAsync(elsewhere)).Outdated);
    }

    private async Task AssertWithdrawnAsync()
    {
        Assert.Empty(await QueueMessageAsync());
        Assert.False(await Queue.IsQueuedAsync("ada@example.org", Cancellation));
        Assert.False(await Outbox.HasUnfinishedAsync(Cancellation));
    }

    private Task RequestNoticeAsync(ScheduleNoticeKind kind, EventSession? session) =>
        Notices.RequestAsync("expo", new(kind, session?.Id, session?.Revision ?? 0, Site: ""), Cancellation);

    /// <summary>Adds a session at 14:00 UTC, a number of days from today.</summary>
    private async Task<EventSession> AddSessionAsync(int day)
    {
        var start = new DateTimeOffset(Storage.Clock.GetUtcNow().Date, TimeSpan.Zero).AddDays(day).AddHours(14);
        var session = new EventSession(Guid.NewGuid(), start, start.AddHours(1));
        await Storage.GetService<EventSessionStore>().AddAsync("expo", [session], Cancellation);
        return session;
    }

    private async Task<EventSession> PostponeAsync(EventSession session)
    {
        var moved = session with
        {
            Start = session.Start.AddDays(7),
            End = session.End.AddDays(7),
            Revision = session.Revision + 1,
        };
        await ExecuteAsync(
            "UPDATE tally_session SET starts_at = @Start, ends_at = @End, revision = @Revision WHERE id = @Id",
            moved
        );
        return moved;
    }

    private Task AddSignUpAsync(string email, EventSession? session, SignUpState state = SignUpState.Waiting) =>
        ExecuteAsync(
            $"""
            INSERT INTO tally_sign_up (id, campaign, state, name, name_key, email, recipient, mailbox, caller, places,
              answers, booking, created_at, session_id)
            VALUES (@id, 'expo', {(int)state}, 'Ada', '', @email, '', '', '', 1, '[]', @id, 0, @session)
            """,
            new
            {
                id = Guid.NewGuid(),
                email,
                session = session?.Id,
            }
        );

    private async Task ExecuteAsync(string sql, object? parameters = null) =>
        await Storage.GetService<Tables>().WriteAsync(sql, parameters, Cancellation);
}
