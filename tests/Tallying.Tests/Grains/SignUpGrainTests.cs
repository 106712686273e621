namespace Actors.Tallying.Tests.Grains;

public sealed class SignUpGrainTests(SharedCluster shared) : IClassFixture<SharedCluster>, IAsyncLifetime
{
    private TallyWorld _world = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Slug => _world.Slug;

    private ISignUpGrain Grain => _world.Cluster.Grains.GetSignUpGrain(Slug);

    private IEventSessionsGrain Schedule => _world.Cluster.Grains.GetEventSessionsGrain(Slug);

    private SignUpPageStore Pages => _world.Cluster.Services.GetRequiredService<SignUpPageStore>();

    private SignUpStore Store => _world.Cluster.Services.GetRequiredService<SignUpStore>();

    public async ValueTask InitializeAsync()
    {
        _world = await shared.CreateWorldAsync();
        await Grain.SaveSettingsAsync(new(IsPublished: true, Limit: 3), site: "");
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task Confirm_PersonWithATicketFromStaff_GetsNoSecondOneUntilThatIsRevoked()
    {
        var id = Guid.NewGuid();
        var added = _world.GetCertificateGrain(id);
        await added.SaveAsync(Slug, new(Name: "Luc", Email: "luc@example.org"));
        await _world.ScanAsync(await _world.CreateReaderAsync(), _world.CreateScan(id));
        var form = SignUpForms.Create(email: "Luc@example.org") with { Name = "luc" };
        await Grain.SubmitAsync(form);

        Assert.Equal(ConfirmSignUpStatus.HasTicket, await Grain.ConfirmAsync(form.Id));
        Assert.Equal(2, (await Grain.RefreshAsync()).Total.Free);

        await added.RevokeAsync(Slug);
        Assert.Equal(ConfirmSignUpStatus.Booked, await Grain.ConfirmAsync(form.Id));
        Assert.Equal(2, (await Grain.RefreshAsync()).Total.Free);
    }

    [Fact]
    public async Task Confirm_CrashAfterTheFirstTicket_IsCompletedByTheReminder()
    {
        var form = SignUpForms.Create(places: 3);
        await Grain.SubmitAsync(form);
        shared.Outage.Start(Slug, afterSaves: 1);
        await Assert.ThrowsAsync<TimeoutException>(() => Grain.ConfirmAsync(form.Id));

        await _world.Cluster.StopAsync(graceful: false);
        shared.Outage.End(Slug);
        await _world.Cluster.StartAgainAsync();
        await _world.Cluster.AdvanceUntilAsync(
            async () => (await FindAsync(form.Id)).State == SignUpState.Booked,
            TimeSpan.FromSeconds(30),
            Cancellation
        );

        Assert.Equal(ConfirmSignUpStatus.Booked, await Grain.ConfirmAsync(form.Id));
        Assert.Equal(3, (await ListTicketsAsync(form.Id)).Length);
    }

    [Fact]
    public async Task ChangeAnswers_CrashBeforeTheTicketIsRepublished_IsCompletedByTheReminder()
    {
        await Grain.SaveSettingsAsync(new(IsPublished: true) { Questions = [new("Allergies")] }, site: "");
        var form = SignUpForms.Create() with { Answers = ["Sesame"], Disclosed = [0] };
        await Grain.SubmitAsync(form);
        await Grain.ConfirmAsync(form.Id);
        var campaign = _world.Cluster.Grains.GetCampaignGrain(Slug);
        var cursor = (await campaign.ReadChangesAsync(after: 0, limit: 9, ["Allergies"]))!.Cursor;
        shared.Outage.Start(Slug, afterSaves: 0);

        Assert.True(await Grain.ChangeAnswersAsync(form.Id, ["Nuts"], disclosed: [0]));
        Assert.Empty(await ReadFeedAsync());
        await _world.Cluster.StopAsync(graceful: false);
        shared.Outage.End(Slug);
        await _world.Cluster.StartAgainAsync();

        await _world.Cluster.AdvanceUntilAsync(
            async () => await ReadFeedAsync() is [{ Details: [{ Value: "Nuts" }] }],
            TimeSpan.FromSeconds(30),
            Cancellation
        );

        async Task<ImmutableArray<ReaderCertificate>> ReadFeedAsync() =>
            (
                await _world.Cluster.Grains.GetCampaignGrain(Slug).ReadChangesAsync(cursor, limit: 9, ["Allergies"])
            )!.Certificates;
    }

    [Fact]
    public async Task Confirm_SessionCalledOffBeforeTheTicketsExist_EndsTheSignUpAndSaysSo()
    {
        var start = new DateTimeOffset(2090, 3, 16, 12, 0, 0, TimeSpan.Zero);
        var schedule = _world.Cluster.Grains.GetEventSessionsGrain(Slug);
        var session = (await schedule.AddAsync([new(start, start.AddHours(1))], places: 1)).Sessions[0].Id;
        var form = SignUpForms.Create() with { Sessions = [session] };
        await Grain.SubmitAsync(form);
        shared.Outage.Start(Slug, afterSaves: 0);
        await Assert.ThrowsAsync<TimeoutException>(() => Grain.ConfirmAsync(form.Id));

        await schedule.CallOffAsync(session, site: "", text: null);
        shared.Outage.End(Slug);
        await Grain.RefreshAsync();

        Assert.Null(await Store.FindAsync(Slug, form.Id, Cancellation));
        var tables = _world.Cluster.Services.GetRequiredService<Tables>();
        var mails = await tables.ListAsync<string>("SELECT id FROM mail", parameters: null, Cancellation);
        Assert.Single(mails, id => id.Contains($"{form.Id:N}:{SignUpNoticeKind.CalledOff}", StringComparison.Ordinal));
    }

    [Fact]
    public async Task RequestToConfirm_ShortlyBeforeItsSession_ExpiresWithIt()
    {
        var end = _world.Now.AddHours(2);
        var form = SignUpForms.Create() with { Sessions = [await AddSessionAsync(new(end.AddHours(-1), end))] };

        await Grain.SubmitAsync(form);

        var queued = Assert.Single(await ListQueuedNoticesAsync(form, SignUpNoticeKind.Confirmation));
        Assert.Equal(end, queued.Mail.ExpiresAt);
    }

    [Fact]
    public async Task RequestToConfirm_SessionMovedWhileItIsQueued_HasTheNewDate()
    {
        var session = await AddSessionAsync(InMarch(16));
        var form = SignUpForms.Create() with { Sessions = [session], Language = "en" };
        await Grain.SubmitAsync(form);

        await Schedule.ChangeAsync(session, new(InMarch(17)));

        var mail = Assert.Single(await ReviewNoticesAsync(form, SignUpNoticeKind.Confirmation));
        Assert.Contains("17 March 2090", mail.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("16 March 2090", mail.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task RequestToConfirm_SessionCalledOffWhileItIsQueued_IsSentOnlyForTheOthers()
    {
        var first = await AddSessionAsync(InMarch(16));
        var both = SignUpForms.Create() with
        {
            Sessions = [first, await AddSessionAsync(InMarch(17))],
            Language = "en",
        };
        var onlyFirst = SignUpForms.Create() with { Sessions = [first] };
        await Grain.SubmitAsync(both);
        await Grain.SubmitAsync(onlyFirst);
        Assert.Single(await ReviewNoticesAsync(onlyFirst, SignUpNoticeKind.Confirmation));

        await Schedule.CallOffAsync(first, site: "", text: null);
        await Grain.CloseAsync(first);

        Assert.Empty(await ReviewNoticesAsync(onlyFirst, SignUpNoticeKind.Confirmation));
        var mail = Assert.Single(await ReviewNoticesAsync(both, SignUpNoticeKind.Confirmation));
        Assert.Contains("17 March 2090", mail.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("16 March 2090", mail.Text, StringComparison.Ordinal);
        Assert.Equal(ConfirmSignUpStatus.Booked, await Grain.ConfirmAsync(both.Id));
    }

    [Fact]
    public async Task Offer_SessionMovedWhileItIsQueued_HasTheNewDate()
    {
        var session = await AddSessionAsync(InMarch(16));
        var form = await GetOfferAsync(session);

        await Schedule.ChangeAsync(session, new(InMarch(17)));

        var mail = Assert.Single(await ReviewNoticesAsync(form, SignUpNoticeKind.Offer));
        Assert.Contains("17 March 2090", mail.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("16 March 2090", mail.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task WaitingPerson_WhoGotATicketMeanwhile_IsOfferedAPlaceOnlyOnceThatIsGone()
    {
        var session = await AddSessionAsync(InMarch(16));
        var waiting = await JoinWaitingListAsync(session);
        var ticket = _world.GetCertificateGrain(Guid.NewGuid());
        await ticket.SaveAsync(Slug, new(Name: waiting.Name, Email: waiting.Email, SessionId: session));

        await Schedule.ChangeAsync(session, new(Places: new(3)));
        await Grain.RefreshAsync();
        Assert.Empty(await ListQueuedNoticesAsync(waiting, SignUpNoticeKind.Offer));
        Assert.Equal(ConfirmSignUpStatus.HasTicket, await Grain.GivePlaceAsync(waiting.Id));

        await ticket.RevokeAsync(Slug);
        await Grain.RefreshAsync();
        Assert.Single(await ListQueuedNoticesAsync(waiting, SignUpNoticeKind.Offer));
    }

    [Fact]
    public async Task Offer_PlaceGivenWhileItIsQueued_IsNotSent()
    {
        var form = await GetOfferAsync(await AddSessionAsync(InMarch(16)));
        Assert.Single(await ReviewNoticesAsync(form, SignUpNoticeKind.Offer));

        await Grain.GivePlaceAsync(form.Id);

        Assert.Empty(await ReviewNoticesAsync(form, SignUpNoticeKind.Offer));
    }

    [Fact]
    public async Task Confirm_SameChildInManyFormsAtOnce_GivesOnePlace()
    {
        var forms = Enumerable.Range(0, 3).Select(_ => SignUpForms.Create(email: "roy@example.org")).ToList();
        await Task.WhenAll(forms.Select(form => Grain.SubmitAsync(form)));

        var statuses = await Task.WhenAll(forms.Select(form => Grain.ConfirmAsync(form.Id)));

        Assert.Single(statuses, status => status == ConfirmSignUpStatus.Booked);
        Assert.Equal(2, (await Grain.GetPlacesAsync()).Total.Free);
    }

    [Fact]
    public async Task CancelTicket_OneOfABooking_OffersItsPlaceUnlessCheckedIn()
    {
        var manual = await _world.CreateCertificateAsync();
        var tickets = await ListTicketsAsync(await JoinAsync(places: 2));
        var waiting = await JoinAsync(places: 1);
        await _world.ScanAsync(await _world.CreateReaderAsync(), _world.CreateScan(tickets[0].Id));

        Assert.Equal(CancelTicketStatus.NotCancellable, await Grain.CancelTicketAsync(manual));
        Assert.Equal(CancelTicketStatus.CheckedIn, await Grain.CancelTicketAsync(tickets[0].Id));
        Assert.Equal(CancelTicketStatus.Cancelled, await Grain.CancelTicketAsync(tickets[1].Id));
        Assert.Equal(CancelTicketStatus.Cancelled, await Grain.CancelTicketAsync(tickets[1].Id));
        Assert.Equal(SignUpState.Offered, (await FindAsync(waiting)).State);
        Assert.Equal(ConfirmSignUpStatus.Booked, await Grain.ConfirmAsync(waiting));
    }

    [Fact]
    public async Task CancelTicket_ByItsAttendee_IsNotPutDownToStaff()
    {
        var ticket = Assert.Single(await ListTicketsAsync(await JoinAsync(places: 1)));

        await Grain.CancelTicketAsync(ticket.Id);

        var passages = _world.Cluster.Services.GetRequiredService<PassageStore>();
        var revocation = Assert.Single(await passages.ReadHistoryAsync(ticket.Id, Cancellation));
        Assert.Equal(new Actor(ActorKind.Attendee), revocation.Actor);
    }

    [Fact]
    public async Task Refresh_AfterStaffActions_OffersOnlyThePlacesThatTheyFreed()
    {
        var tickets = await ListTicketsAsync(await JoinAsync(places: 3));
        await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => JoinAsync(places: 1)));

        var replacement = await _world.Cluster.Grains.GetTicketReplacementGrain(tickets[0].Id).ReplaceAsync(Slug);
        Assert.Equal(CancelTicketStatus.NotCancellable, await Grain.CancelTicketAsync(tickets[0].Id));
        Assert.Equal(0, (await Grain.RefreshAsync()).Total.Offered);
        await _world.GetCertificateGrain(replacement!.Value).RevokeAsync(Slug);
        await _world.GetCertificateGrain(tickets[1].Id).DeleteAsync(Slug, onlyIfUntouched: false);
        await _world.GetCertificateGrain(tickets[2].Id).EraseAsync(Slug, revoke: true);

        Assert.Equal(3, (await Grain.RefreshAsync()).Total.Offered);
    }

    [Fact]
    public async Task ClosingTime_EventIsMovedAndCopied_FollowsIt()
    {
        var grains = _world.Cluster.Grains;
        var closing = new DateTimeOffset(2037, 3, 16, 12, 0, 0, TimeSpan.Zero);
        await grains.GetEntryRulesGrain(Slug).ChangeAsync(new(Event: new("UTC", new(2037, 3, 17))));
        await Grain.SaveSettingsAsync(new(IsPublished: true, ClosesAt: closing), site: "");

        var times = new SignUpTimes(OpensAt: null, closing.AddDays(2));
        await grains.GetEventMoveGrain(Slug).StartAsync(new MoveEvent(new("UTC", new(2037, 3, 19)), SignUp: times));
        await Grain.FollowMoveAsync(times);
        await grains.GetCampaignCopyGrain("next").CopyAsync(new(Slug, "Next", new(2037, 3, 26), WithReaders: false));

        Assert.Equal(closing.AddDays(2), (await Pages.FindEventAsync(Slug, Cancellation))!.Settings.ClosesAt);
        var copy = await Pages.FindEventAsync("next", Cancellation);
        Assert.Equal(closing.AddDays(9), copy!.Settings.ClosesAt);
        Assert.False(copy.IsPublic);
    }

    private static TimeWindow InMarch(int day)
    {
        var start = new DateTimeOffset(2090, 3, day, 12, 0, 0, TimeSpan.Zero);
        return new(start, start.AddHours(1));
    }

    private async Task<Guid> AddSessionAsync(TimeWindow times) =>
        (await Schedule.AddAsync([times], places: 1)).Sessions[0].Id;

    /// <summary>Books the session's only place, and returns a second form, which is then waiting.</summary>
    private async Task<SubmitSignUp> JoinWaitingListAsync(Guid session)
    {
        var booked = SignUpForms.Create() with { Sessions = [session] };
        var waiting = SignUpForms.Create() with { Sessions = [session], Language = "en" };
        foreach (var form in new[] { booked, waiting })
        {
            await Grain.SubmitAsync(form);
            await Grain.ConfirmAsync(form.Id);
        }

        return waiting;
    }

    private async Task<SubmitSignUp> GetOfferAsync(Guid session)
    {
        var waiting = await JoinWaitingListAsync(session);
        await Schedule.ChangeAsync(session, new(Places: new(2)));
        await Grain.RefreshAsync();
        return waiting;
    }

    /// <summary>This cluster sends no email, so its notices stay in the queue, as they do during an outage.</summary>
    private async Task<List<WaitingMail>> ListQueuedNoticesAsync(SubmitSignUp form, SignUpNoticeKind kind)
    {
        var services = _world.Cluster.Services;
        var ids = await services
            .GetRequiredService<Tables>()
            .ListAsync<string>(
                "SELECT id FROM mail WHERE id LIKE @pattern",
                new { pattern = $"%:{kind}:%>{form.Email}" },
                Cancellation
            );
        var store = services.GetRequiredService<MailStore>();
        var rows = await Task.WhenAll(ids.Select(id => store.ReadAsync(id, Cancellation).AsTask()));
        return [.. rows.Select(row => row!.ToWaiting())];
    }

    /// <summary>Returns the notices that would be sent if the mail server returned now.</summary>
    private async Task<List<OutgoingMail>> ReviewNoticesAsync(SubmitSignUp form, SignUpNoticeKind kind)
    {
        var reviewers = _world.Cluster.Services.GetServices<IMailReviewer>().ToList();
        var mails = new List<OutgoingMail>();
        foreach (var queued in await ListQueuedNoticesAsync(form, kind))
        {
            var reviewer = reviewers.Single(candidate => candidate.CanReview(queued.Mail.Id));
            if (await reviewer.ReviewAsync(queued, Cancellation) is { } mail)
            {
                mails.Add(mail);
            }
        }

        return mails;
    }

    private async Task<Guid> JoinAsync(int places)
    {
        var form = SignUpForms.Create(places);
        Assert.Equal(SubmitSignUpStatus.Accepted, await Grain.SubmitAsync(form));
        await Grain.ConfirmAsync(form.Id);
        return form.Id;
    }

    private async Task<SignUp> FindAsync(Guid id) => (await Store.FindAsync(Slug, id, Cancellation))!;

    private async Task<ImmutableArray<CertificateInfo>> ListTicketsAsync(Guid id) =>
        await _world
            .Cluster.Services.GetRequiredService<BookingStore>()
            .ListTicketsAsync(Slug, (await FindAsync(id)).Booking, Cancellation);
}
