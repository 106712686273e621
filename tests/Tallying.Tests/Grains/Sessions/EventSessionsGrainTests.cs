namespace Actors.Tallying.Tests.Grains;

public sealed class EventSessionsGrainTests(SharedCluster shared) : IClassFixture<SharedCluster>, IAsyncLifetime
{
    private const string Site = "https://town.example";

    private TallyWorld _world = null!;
    private EventSession _first = null!;
    private EventSession _second = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Slug => _world.Slug;

    private IGrainFactory Grains => _world.Cluster.Grains;

    private IEventSessionsGrain Schedule => Grains.GetEventSessionsGrain(Slug);

    public async ValueTask InitializeAsync()
    {
        _world = await shared.CreateWorldAsync();
        await Grains.GetEntryRulesGrain(Slug).ChangeAsync(new(Event: new("Europe/Paris")));
        var added = await Schedule.AddAsync([OnDay(7), OnDay(14)], places: 2);
        _first = added.Sessions[0];
        _second = added.Sessions[1];
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task CallOff_InterruptedHalfway_TellsEverybodyOnceAndOffersNoPlace()
    {
        Guid[] affected = [await IssueAsync("ada", _first), await IssueAsync("bob", _first)];
        var other = await IssueAsync("cy", _second);
        await JoinWaitingListAsync("dee", _first);
        shared.Outage.Start(Slug, afterSaves: 1);

        await Schedule.CallOffAsync(_first.Id, Site, "The teacher is ill.");
        await CrashAndFinishAsync();
        await Schedule.CallOffAsync(_first.Id, Site, "The teacher is ill.");
        await FinishAsync();

        Assert.All(await Task.WhenAll(affected.Select(ReadAsync)), ticket => Assert.True(ticket.Revoked));
        Assert.False((await ReadAsync(other)).Revoked);
        Assert.Equal(["ada", "bob", "dee"], await ListToldAsync(ScheduleNoticeKind.CalledOff));
        Assert.Empty((await Get<SignUpStore>().ListAsync(Slug, [], new ListQuery(), Cancellation)).Items);
        Assert.Null(await Get<Tickets>().ReplaceAsync(Slug, affected[0]));
        Assert.Equal(ScheduleStatus.CalledOff, (await Schedule.ChangeAsync(_first.Id, new(OnDay(8)))).Status);
    }

    [Fact]
    public async Task Move_InterruptedHalfway_MovesEveryTicketAndTellsEverybodyOnce()
    {
        Guid[] tickets = [await IssueAsync("ada", _second), await IssueAsync("bob", _second)];
        await JoinWaitingListAsync("dee", _second);
        shared.Outage.Start(Slug, afterSaves: 1);

        var moved = (await Schedule.ChangeAsync(_second.Id, new(OnDay(21)))).Sessions[0];
        await WaitForAsync(WorkStatus.Retrying);
        Assert.Single(await ListToldAsync(ScheduleNoticeKind.Moved), name => name is "ada" or "bob");
        await CrashAndFinishAsync();
        await Schedule.ChangeAsync(_second.Id, new(OnDay(21)));
        await FinishAsync();

        Assert.Equal(OnDay(21).From, moved.Start);
        Assert.All(await Task.WhenAll(tickets.Select(ReadAsync)), ticket =>
            Assert.Equal(moved.GetValidity().From, ticket.ValidityStart)
        );
        Assert.Equal(["ada", "bob", "dee"], await ListToldAsync(ScheduleNoticeKind.Moved));
        Assert.Equal(new DateOnly(2037, 1, 21), (await ReadEventAsync()).EndDate);
    }

    [Fact]
    public async Task Move_IntoThePastWithAWaitingList_IsRefused()
    {
        await Schedule.ChangeAsync(_first.Id, new(Places: new(0)));
        await JoinWaitingListAsync("dee", _first);
        var past = SessionRules.ToWholeSeconds(_world.Now.AddHours(-2), _world.Now.AddHours(-1));

        var outcome = await Schedule.ChangeAsync(_first.Id, new(past));

        Assert.Equal(ScheduleStatus.PeopleWaiting, outcome.Status);
        Assert.Equal(SignUpState.Waiting, await ReadSignUpStateAsync());
    }

    [Fact]
    public async Task Move_ThatCorrectsAMoveIntoThePast_ReplacesTheTimesThatAttendeesKnew()
    {
        await IssueAsync("ada", _first);
        var past = SessionRules.ToWholeSeconds(_world.Now.AddDays(-2), _world.Now.AddDays(-1));
        await Schedule.ChangeAsync(_first.Id, new(past));
        await FinishAsync();

        await Schedule.ChangeAsync(_first.Id, new(OnDay(8)));
        await FinishAsync();

        Assert.Equal(["ada"], await ListToldAsync(ScheduleNoticeKind.Moved));
        Assert.Equal(OnDay(7), await Get<EventSessionStore>().FindFormerTimesAsync(_first.Id, Cancellation));
    }

    [Fact]
    public async Task Move_ThenANewTicket_DoesNotTellItsHolder()
    {
        await IssueAsync("ada", _first);
        await Schedule.ChangeAsync(_first.Id, new(OnDay(8)));
        await WaitForAsync(WorkStatus.Done);

        await IssueAsync("bob", _first);
        await FinishAsync();

        Assert.Equal(["ada"], await ListToldAsync(ScheduleNoticeKind.Moved));
    }

    [Fact]
    public async Task CallOff_ThenASaveThatHadPassedItsCheck_RevokesThatTicketToo()
    {
        await Schedule.CallOffAsync(_first.Id, Site, text: null);
        await WaitForAsync(WorkStatus.Done);
        var id = Guid.NewGuid();
        var save = CertificateEdits.Apply(
            CertificateEdits.CreateBlank(id, Slug),
            new(Email: "ada@example.org", SessionId: _first.Id)
        );

        await _world.GetCertificateGrain(id).CreateReplacementAsync(save);
        await FinishAsync();

        Assert.True((await ReadAsync(id)).Revoked);
        Assert.Equal(["ada"], await ListToldAsync(ScheduleNoticeKind.CalledOff));
    }

    [Fact]
    public async Task CallOff_LastSession_ShortensTheEventUnlessNoneIsLeft()
    {
        var before = await ReadDetailsAsync();

        await Schedule.CallOffAsync(_second.Id, Site, text: null);
        Assert.Equal(EventDays.GetDate(_first.End, before), (await ReadDetailsAsync()).EndDate);

        await Schedule.CallOffAsync(_first.Id, Site, text: null);
        Assert.Equal(before.EndDate, (await ReadDetailsAsync()).EndDate);

        async Task<EventDetails> ReadDetailsAsync() =>
            (await Grains.GetEntryRulesGrain(Slug).GetAsync()).GetCurrent().Event;
    }

    [Fact]
    public async Task CallOff_WholeEvent_SparesWhatIsOverAndRefusesWhatIsNew()
    {
        var yesterday = SessionRules.ToWholeSeconds(_world.Now.AddHours(-25), _world.Now.AddHours(-24));
        var ended = (await Schedule.AddAsync([yesterday], places: null)).Sessions[0];
        Guid[] kept =
        [
            await IssueAsync("old", ended),
            await _world.CreateCertificateAsync(yesterday.From, yesterday.Until),
        ];
        Guid[] revoked =
        [
            await IssueAsync("ada", _first),
            await IssueAsync("ada", _second),
            await IssueAsync("pass", null),
        ];

        await Schedule.CallOffAsync(id: null, Site, text: null);
        await FinishAsync();
        await Grains.GetEntryRulesGrain(Slug).ChangeAsync(new(Event: new("Europe/Paris", Venue: "Hall")));

        Assert.True((await ReadEventAsync()).IsCalledOff);
        Assert.All(await Task.WhenAll(kept.Select(ReadAsync)), ticket => Assert.False(ticket.Revoked));
        Assert.All(await Task.WhenAll(revoked.Select(ReadAsync)), ticket => Assert.True(ticket.Revoked));
        Assert.Equal(["ada", "pass"], await ListToldAsync(ScheduleNoticeKind.CalledOff));
        var issued = await Get<Tickets>().IssueAsync(Slug, [new NewTicket(Guid.NewGuid(), new())], Cancellation);
        Assert.Equal(SaveCertificateStatus.SessionCalledOff, issued[0].Status);
        Assert.Equal(ScheduleStatus.CalledOff, (await Schedule.AddAsync([OnDay(21)], places: 2)).Status);
        Assert.Equal(ScheduleStatus.Ended, (await Schedule.CallOffAsync(ended.Id, Site, text: null)).Status);
    }

    [Fact]
    public async Task Resize_DownAndUp_RevokesNothingAndServesTheWaitingList()
    {
        var ticket = await IssueAsync("ada", _first);
        await Schedule.ChangeAsync(_first.Id, new(Places: new(0)));
        await JoinWaitingListAsync("dee", _first);

        var resized = await Schedule.ChangeAsync(_first.Id, new(Places: new(Count: null)));

        Assert.Equal(_first with { Places = null, IsEdited = true }, resized.Sessions[0]);
        Assert.False((await ReadAsync(ticket)).Revoked);
        Assert.Equal(SignUpState.Offered, await ReadSignUpStateAsync());
    }

    [Fact]
    public async Task Delete_SessionsWithAndWithoutUse_KeepsTheUsedOnesAndShortensTheEvent()
    {
        await Schedule.AddAsync([OnDay(21)], places: 2);
        await Get<Tickets>().RevokeAsync(Slug, await IssueAsync("ada", _first));
        await Schedule.ChangeAsync(_second.Id, new(Places: new(0)));
        await JoinWaitingListAsync("dee", _second);

        var count = await Schedule.DeleteUnusedAsync(new(OnDay(1).From, OnDay(31).Until), id: null);

        Assert.Equal(1, count);
        Assert.Equal(new DateOnly(2037, 1, 14), (await ReadEventAsync()).EndDate);
    }

    [Fact]
    public async Task Span_Changed_IsNotReadAsAMoveOfTheEvent()
    {
        var rules = Grains.GetEntryRulesGrain(Slug);
        await rules.ChangeAsync(new(Zones: [new(Zone.MainId, Windows: [OnDay(14)])]));
        _world.AdvanceSeconds(5);

        await Schedule.ChangeAsync(_first.Id, new(OnDay(21)));

        Assert.Equal([OnDay(14)], MovedRules.GetTimesForReopening(await rules.GetAsync(), Zone.MainId)!);
    }

    [Fact]
    public async Task Copy_IntoSummerTime_KeepsTheLocalTimesOfLiveSessions()
    {
        await Schedule.CallOffAsync(_first.Id, Site, text: null);

        await Grains.GetCampaignCopyGrain("summer").CopyAsync(new(Slug, "Summer", new DateOnly(2037, 7, 1), false));

        var window = new TimeWindow(_world.Now, DateTimeOffset.MaxValue);
        var copy = Assert.Single(await Get<EventSessionStore>().ListAsync("summer", window, 9, Cancellation));
        Assert.Equal(new DateTimeOffset(2037, 7, 1, 14, 0, 0, TimeSpan.FromHours(2)), copy.Start);
        Assert.Equal(2, copy.Places);
    }

    [Fact]
    public async Task Session_ADayBeforeItsStart_RemindsItsHoldersWithoutAnyCall()
    {
        var start = DateTimeOffset.FromUnixTimeSeconds(_world.Now.AddHours(24).AddMinutes(1).ToUnixTimeSeconds());
        var added = await Schedule.AddAsync([new(start, start.AddHours(1))], places: 2);
        await Grains.GetSignUpGrain(Slug).SaveSettingsAsync(new(IsPublished: true, SendsReminder: true), Site);
        await IssueAsync("ada", added.Sessions[0]);
        await IssueAsync("bob", _first);

        await _world.Cluster.AdvanceUntilAsync(
            async () => await ListToldAsync(ScheduleNoticeKind.Reminder) is not [],
            TimeSpan.FromSeconds(20),
            Cancellation
        );

        Assert.Equal(["ada"], await ListToldAsync(ScheduleNoticeKind.Reminder));
    }

    private static TimeWindow OnDay(int day)
    {
        var start = new DateTimeOffset(2037, 1, day, 14, 0, 0, TimeSpan.FromHours(1));
        return new(start, start.AddHours(2));
    }

    private T Get<T>()
        where T : notnull => _world.Cluster.Services.GetRequiredService<T>();

    private async Task<CertificateInfo> ReadAsync(Guid id) => (await _world.GetCertificateGrain(id).GetAsync())!;

    private async Task<EventDetails> ReadEventAsync() =>
        (await Grains.GetEntryRulesGrain(Slug).GetAsync()).GetCurrent().Event;

    private async Task<SignUpState> ReadSignUpStateAsync() =>
        Assert.Single((await Get<SignUpStore>().ListAsync(Slug, [], new ListQuery(), Cancellation)).Items).State;

    private async Task<Guid> IssueAsync(string name, EventSession? session)
    {
        var details = new TicketEdit(Name: name, Email: $"{name}@example.org", SessionId: session?.Id);
        return (await Get<Tickets>().IssueAsync(Slug, new NewTicket(Guid.NewGuid(), details))).Certificate!.Id;
    }

    private async Task JoinWaitingListAsync(string name, EventSession session)
    {
        var signUps = Grains.GetSignUpGrain(Slug);
        var form = SignUpForms.Create(email: $"{name}@example.org") with { Sessions = [session.Id] };
        await signUps.SaveSettingsAsync(new(IsPublished: true), Site);
        await signUps.SubmitAsync(form);
        await signUps.ConfirmAsync(form.Id);
        Assert.Equal(SignUpState.Waiting, await ReadSignUpStateAsync());
    }

    /// <summary>Returns the local part of the address of each email.</summary>
    private async Task<List<string>> ListToldAsync(ScheduleNoticeKind kind)
    {
        var addresses = await Get<Tables>()
            .ListAsync<string>(
                """
                SELECT o.address FROM tally_outbox o JOIN tally_message m ON m.id = o.message
                WHERE o.campaign = @campaign AND m.notice = @kind GROUP BY o.address, m.id ORDER BY o.address
                """,
                new { campaign = Slug, kind = (int)kind },
                Cancellation
            );
        return [.. addresses.Select(address => address.Split('@')[0])];
    }

    private Task WaitForAsync(WorkStatus status) =>
        Poll.UntilAsync(async () => (await Schedule.GetProgressAsync()).Status == status, Cancellation);

    private async Task CrashAndFinishAsync()
    {
        await WaitForAsync(WorkStatus.Retrying);
        await _world.Cluster.StopAsync(graceful: false);
        shared.Outage.End(Slug);
        await _world.Cluster.StartAgainAsync();
        await FinishAsync();
    }

    /// <summary>Lets the reminder finish the work, without calling the grain.</summary>
    private Task FinishAsync() =>
        _world.Cluster.AdvanceUntilAsync(
            async () => !await _world.Cluster.HasStoredStateAsync(Schedule, "event-schedule-intent"),
            TimeSpan.FromSeconds(10),
            Cancellation
        );
}
