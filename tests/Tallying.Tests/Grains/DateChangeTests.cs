namespace Actors.Tallying.Tests.Grains;

/// <summary>Changes the date of a party of two, with three weekly sessions of two places.</summary>
public sealed class DateChangeTests(SharedCluster shared) : IClassFixture<SharedCluster>, IAsyncLifetime
{
    private const string Parent = "roy@example.org";

    private static readonly DateTimeOffset s_start = new(2090, 3, 16, 12, 0, 0, TimeSpan.Zero);
    private static readonly SignUpSettings s_settings = new(IsPublished: true, MaxPlaces: 2);

    private TallyWorld _world = null!;
    private Guid[] _weeks = [];
    private ChangeDate _change = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Slug => _world.Slug;

    private ISignUpGrain Grain => _world.Cluster.Grains.GetSignUpGrain(Slug);

    private IEventSessionsGrain Schedule => _world.Cluster.Grains.GetEventSessionsGrain(Slug);

    public async ValueTask InitializeAsync()
    {
        _world = await shared.CreateWorldAsync();
        var starts = Enumerable.Range(0, 3).Select(week => s_start.AddDays(7 * week));
        var added = await Schedule.AddAsync(
            [.. starts.Select(start => new TimeWindow(start, start.AddHours(1)))],
            places: 2
        );
        _weeks = [.. added.Sessions.Select(session => session.Id)];
        await Grain.SaveSettingsAsync(s_settings, site: "");
        var signUp = await JoinAsync(week: 0, SignUpForms.Create(places: 2, Parent) with { OtherNames = ["Tom Roy"] });
        _change = new(signUp.Id, await ListCertificatesAsync(signUp), _weeks[0], _weeks[1]);
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task ChangeDate_ManyTimesAtOnceAtTheLimitOfTheAddress_MovesOnceAndOffersTheFormerPlaces()
    {
        await Grain.SaveSettingsAsync(s_settings with { MaxUpcomingPlaces = 2 }, site: "");
        await JoinAsync(week: 0, SignUpForms.Create());

        var statuses = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Grain.ChangeDateAsync(_change)));

        Assert.All(statuses, status => Assert.Equal(ChangeDateStatus.Changed, status));
        Assert.Equal([0, 2, 0], await CountTicketsAsync());
        Assert.Equal(1, (await Grain.GetPlacesAsync()).Total.Offered);
    }

    [Fact]
    public async Task ChangeDate_ToTwoSessionsAtOnce_MovesThePartyToOne()
    {
        var statuses = await Task.WhenAll(
            Grain.ChangeDateAsync(_change),
            Grain.ChangeDateAsync(_change with { To = _weeks[2] })
        );

        Assert.Equal([ChangeDateStatus.Changed, ChangeDateStatus.NotChangeable], statuses.Order());
        Assert.Equal([0, 0, 2], (await CountTicketsAsync()).Order());
    }

    [Fact]
    public async Task ChangeDate_WhileANewcomerAsksForTheSamePlaces_OverbooksNothing()
    {
        await Task.WhenAll(Grain.ChangeDateAsync(_change), JoinAsync(week: 1, SignUpForms.Create()));

        Assert.True(await CountTicketsAsync() is [0, 2, 0] or [2, 1, 0]);
    }

    [Fact]
    public async Task ChangeDate_IntoAPlaceThatIsSavedForAWaitingParty_IsRefused()
    {
        await JoinAsync(week: 1, SignUpForms.Create());
        await JoinAsync(week: 1, SignUpForms.Create(places: 2));

        await AssertRefusedAsync(ChangeDateStatus.Full, _change with { Certificates = [_change.Certificates[0]] });
    }

    [Fact]
    public async Task ChangeDate_ToASessionThatOneOfThePartyHas_IsRefused()
    {
        await JoinAsync(week: 1, SignUpForms.Create(email: Parent) with { Name = "TOM ROY" });

        await AssertRefusedAsync(ChangeDateStatus.HasPlace, _change);
    }

    [Fact]
    public async Task ChangeDate_AfterOneOfThePartyWasLetIn_IsRefused()
    {
        var scan = _world.CreateScan(_change.Certificates[1]) with { Answer = ScanAnswer.Admitted, Offline = true };
        await _world.ScanAsync(await _world.CreateReaderAsync(), scan);

        await AssertRefusedAsync(ChangeDateStatus.NotChangeable, _change);
    }

    [Fact]
    public async Task ChangeDate_WithABlockedTicketOfTheAddress_IsRefused()
    {
        await _world.GetCertificateGrain(_change.Certificates[1]).ChangeAsync(Slug, new(Blocked: true));

        await AssertRefusedAsync(ChangeDateStatus.Blocked, _change with { Certificates = [_change.Certificates[0]] });
    }

    [Fact]
    public async Task ChangeDate_OfAnotherAddressesTicket_IsRefused()
    {
        var stranger = await JoinAsync(week: 2, SignUpForms.Create());

        await AssertRefusedAsync(ChangeDateStatus.NotChangeable, _change with { SignUp = stranger.Id });
    }

    [Fact]
    public async Task ChangeDate_ToASessionThatIsCalledOffOrAfterSignUpHasClosed_IsRefused()
    {
        await Schedule.CallOffAsync(_weeks[2], site: "", text: null);
        await AssertRefusedAsync(ChangeDateStatus.Unavailable, _change with { To = _weeks[2] });

        await Grain.SaveSettingsAsync(s_settings with { ClosesAt = DateTimeOffset.UnixEpoch }, site: "");
        await AssertRefusedAsync(ChangeDateStatus.Closed, _change);
    }

    [Fact]
    public async Task ChangeDate_AFourthTimeInADay_IsRefused()
    {
        var back = _change with { From = _change.To, To = _change.From };
        foreach (var change in (ChangeDate[])[_change, back, _change])
        {
            Assert.Equal(ChangeDateStatus.Changed, await Grain.ChangeDateAsync(change));
        }

        await AssertRefusedAsync(ChangeDateStatus.TooMany, back);
    }

    [Fact]
    public async Task ChangeDate_CrashAfterTheFirstTicket_KeepsTheNewPlacesAndIsCompletedByTheReminder()
    {
        shared.Outage.Start(Slug, afterSaves: 1);
        await Assert.ThrowsAsync<TimeoutException>(() => Grain.ChangeDateAsync(_change));
        await _world.Cluster.StopAsync(graceful: false);
        await _world.Cluster.StartAgainAsync();
        Assert.Equal(SignUpState.Waiting, (await JoinAsync(week: 1, SignUpForms.Create())).State);

        shared.Outage.End(Slug);

        await _world.Cluster.AdvanceUntilAsync(
            async () => await CountTicketsAsync() is [0, 2, 0],
            TimeSpan.FromSeconds(30),
            Cancellation
        );
        Assert.Equal(ChangeDateStatus.Changed, await Grain.ChangeDateAsync(_change));
    }

    [Fact]
    public async Task ChangeDate_NewSessionCalledOffDuringAnOutage_KeepsTheFormerDate()
    {
        shared.Outage.Start(Slug, afterSaves: 0);
        await Assert.ThrowsAsync<TimeoutException>(() => Grain.ChangeDateAsync(_change));
        await Schedule.CallOffAsync(_weeks[1], site: "", text: null);
        shared.Outage.End(Slug);

        await Grain.RefreshAsync();

        Assert.Equal([2, 0, 0], await CountTicketsAsync());
    }

    [Fact]
    public async Task ChangeDate_OfMorePlacesThanANetworksAllowance_LeavesHalfOfTheSession()
    {
        await UseLargeSessionsAsync();
        var changes = await JoinInTensAsync("attacker", 0, 0, 0, 1, 1, 1);

        Assert.Equal(30, await CountMovedAsync(changes));
        await CleanUpAndReloadAsync();
        Assert.Equal(ChangeDateStatus.ShareReached, await Grain.ChangeDateAsync(changes[^1]));
        Assert.Equal(SubmitSignUpStatus.TooMany, await SubmitToLastWeekAsync("attacker"));
        Assert.Equal(SubmitSignUpStatus.Accepted, await SubmitToLastWeekAsync("neighbour"));
    }

    [Fact]
    public async Task ChangeDate_OfTicketsFromOtherNetworks_CountsForAnHourAgainstTheOneThatChanges()
    {
        await UseLargeSessionsAsync();
        var booked = await JoinInTensAsync(caller: null, 0, 0, 0, 1, 1, 1);
        var changes = booked.ConvertAll(change => change with { Caller = "attacker" });

        var statuses = await Task.WhenAll(changes.Select(Grain.ChangeDateAsync));

        // A change in progress holds its new places twice, so the session may have looked full to the others.
        foreach (var index in Enumerable.Range(0, statuses.Length).Where(i => statuses[i] == ChangeDateStatus.Full))
        {
            statuses[index] = await Grain.ChangeDateAsync(changes[index]);
        }

        var refused = Array.IndexOf(statuses, ChangeDateStatus.ShareReached);
        Assert.Equal(50, (await CountTicketsAsync())[2]);
        await CleanUpAndReloadAsync();
        Assert.Equal(SubmitSignUpStatus.TooMany, await SubmitToLastWeekAsync("attacker"));
        _world.Advance(SignUpLimits.CallerWindow);
        Assert.Equal(ChangeDateStatus.Changed, await Grain.ChangeDateAsync(changes[refused]));
    }

    [Fact]
    public async Task ChangeDate_OfAClassThatChoseTheWrongSessionTwice_CountsEachPlaceOnce()
    {
        await UseLargeSessionsAsync();
        var changes = await JoinInTensAsync("school", 0, 0, 0, 0, 0);

        Assert.Equal(50, await CountMovedAsync(changes));
        await CleanUpAndReloadAsync();
        Assert.Equal(
            50,
            await CountMovedAsync(changes.Select(change => change with { From = change.To, To = _weeks[1] }))
        );
    }

    [Fact]
    public async Task ChangeDate_OfManyFormsOfOneAddressAtOnce_GetsNoMoreThanTheFormsWould()
    {
        await UseLargeSessionsAsync();
        await Grain.SaveSettingsAsync(s_settings with { MaxPlaces = 10, MaxUpcomingPlaces = 200 }, site: "");
        List<Guid> certificates = [];
        SignUp signUp = null!;
        for (var form = 0; form < 6; form++)
        {
            var names = Enumerable.Range(0, 10).Select(place => $"Guest {(char)('a' + form)}{(char)('a' + place)}");
            var party = SignUpForms.Create(places: 10, "club@example.org");
            signUp = await JoinAsync(week: 0, party with { Name = names.First(), OtherNames = [.. names.Skip(1)] });
            certificates.AddRange(await ListCertificatesAsync(signUp));
        }

        await AssertRefusedAsync(
            ChangeDateStatus.ShareReached,
            new(signUp.Id, [.. certificates], _weeks[0], _weeks[2])
        );
    }

    private async Task UseLargeSessionsAsync()
    {
        var starts = Enumerable.Range(3, 3).Select(week => s_start.AddDays(7 * week));
        var added = await Schedule.AddAsync(
            [.. starts.Select(start => new TimeWindow(start, start.AddHours(1)))],
            places: 60
        );
        _weeks = [.. added.Sessions.Select(session => session.Id)];
        await Grain.SaveSettingsAsync(s_settings with { MaxPlaces = 10 }, site: "");
    }

    /// <summary>Books a party of ten for each given week, and returns their changes to the last week.</summary>
    private async Task<List<ChangeDate>> JoinInTensAsync(string? caller, params int[] weeks)
    {
        List<ChangeDate> changes = [];
        foreach (var week in weeks)
        {
            var form = SignUpForms.Create(places: 10, caller: caller);
            var signUp = await JoinAsync(week, form);
            var certificates = await ListCertificatesAsync(signUp);
            changes.Add(new(signUp.Id, certificates, _weeks[week], _weeks[2], Caller: form.Caller));
        }

        return changes;
    }

    private async Task<int> CountMovedAsync(IEnumerable<ChangeDate> changes)
    {
        var moved = 0;
        foreach (var change in changes)
        {
            moved += await Grain.ChangeDateAsync(change) == ChangeDateStatus.Changed ? change.Certificates.Length : 0;
        }

        return moved;
    }

    private Task<SubmitSignUpStatus> SubmitToLastWeekAsync(string caller) =>
        Grain.SubmitAsync(SignUpForms.Create(caller: caller) with { Sessions = [_weeks[2]] });

    /// <summary>Runs retention, and has the grain read its claims again.</summary>
    private async Task CleanUpAndReloadAsync()
    {
        var records = _world.Cluster.Services.GetRequiredService<SignUpRecordStore>();
        await records.DeleteObsoleteAsync(DateTimeOffset.UnixEpoch, Cancellation);
        await Grain.RefreshAsync();
    }

    private async Task AssertRefusedAsync(ChangeDateStatus expected, ChangeDate change)
    {
        var before = await CountTicketsAsync();
        Assert.Equal(expected, await Grain.ChangeDateAsync(change));
        Assert.Equal(before, await CountTicketsAsync());
    }

    private async Task<List<int>> CountTicketsAsync()
    {
        var places = await Grain.GetSessionPlacesAsync([.. _weeks]);
        return [.. _weeks.Select(week => places[week].Total.Tickets)];
    }

    private async Task<SignUp> JoinAsync(int week, SubmitSignUp form)
    {
        Assert.Equal(SubmitSignUpStatus.Accepted, await Grain.SubmitAsync(form with { Sessions = [_weeks[week]] }));
        await Grain.ConfirmAsync(form.Id);
        return (
            await _world.Cluster.Services.GetRequiredService<SignUpStore>().FindAsync(Slug, form.Id, Cancellation)
        )!;
    }

    private async Task<ImmutableArray<Guid>> ListCertificatesAsync(SignUp signUp)
    {
        var bookings = _world.Cluster.Services.GetRequiredService<BookingStore>();
        return [.. (await bookings.ListTicketsAsync(Slug, signUp.Booking, Cancellation)).Select(ticket => ticket.Id)];
    }
}
