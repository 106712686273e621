namespace Actors.Tallying.Tests.Rules;

public sealed class PlaceLedgerTests
{
    private static readonly CertificateSecret s_secret = new([.. new byte[32]]);
    private static readonly EntryRules s_rules = EntryRules.CreateDefault("UTC") with
    {
        Event = new("UTC", new(2037, 3, 11), StartTime: new(18, 0), EndTime: new(20, 0)),
        Types = [new("adult"), new("child")],
    };

    private readonly PlaceTally _tickets = new();
    private DateTimeOffset _now = new(2037, 3, 1, 18, 0, 0, TimeSpan.Zero);
    private PlaceLedger _ledger;

    public PlaceLedgerTests() => _ledger = new(new(Guid.Empty, new(new SignUpSettings())), s_rules, _now);

    private PlaceCount Total => _ledger.GetPlaces().Total;

    [Theory]
    [InlineData("ada@gmail.com")]
    [InlineData("ADA+talk@gmail.com")]
    [InlineData("a.da@googlemail.com")]
    public void Submit_KnownMailbox_LooksLikeAnyOtherButCannotBeConfirmed(string email)
    {
        Publish(limit: 10);
        var victim = Find(Join(SignUpForms.Create(places: 2, "ada@gmail.com")));
        var form = SignUpForms.Create(places: 2, email);

        Assert.Equal(SubmitSignUpStatus.Accepted, _ledger.Submit(form, s_secret));
        Assert.Equal(6, Total.Free);
        Assert.Equal(ConfirmSignUpStatus.AlreadySignedUp, _ledger.Confirm(form.Id));
        Assert.Equal(8, Total.Free);
        Assert.Equal(victim, Find(victim.Id));
    }

    [Fact]
    public void Submit_ThirtyFromOneNetwork_HoldAQuarterButAllGetAPlace()
    {
        Publish(limit: 30);
        var forms = Enumerable.Range(0, 30).Select(_ => SignUpForms.Create(caller: "library")).ToList();

        Assert.All(forms, form => Assert.Equal(SubmitSignUpStatus.Accepted, _ledger.Submit(form, s_secret)));
        Assert.Equal(7, Total.Held);
        Assert.All(forms, form => Assert.Equal(ConfirmSignUpStatus.Booked, _ledger.Confirm(form.Id)));
    }

    [Theory]
    [InlineData(false, 50)]
    [InlineData(true, 150)]
    public void Submit_FloodFromOneNetwork_IsStopped(bool confirms, int accepted)
    {
        Publish(limit: 300);

        for (var i = 0; i < 300; i++)
        {
            var form = SignUpForms.Create(caller: "attacker");
            if (_ledger.Submit(form, s_secret) == SubmitSignUpStatus.Accepted && confirms)
            {
                _ledger.Confirm(form.Id);
            }
        }

        Assert.Equal(accepted, _ledger.Claims.Count());
    }

    [Fact]
    public void Submit_LargePartiesFromOneNetwork_StopAtHalfOfThePlaces()
    {
        Publish(limit: 200);

        for (var i = 0; i < 50; i++)
        {
            var form = SignUpForms.Create(places: 4, caller: "attacker");
            _ledger.Submit(form, s_secret);
            _ledger.Confirm(form.Id);
        }

        Assert.Equal(100, Total.Free);
    }

    [Theory]
    [InlineData("ada%example.org@relay.example", false)]
    [InlineData("example.org!ada@relay.example", false)]
    [InlineData("=?utf-8?q?ada?=@example.org", false)]
    [InlineData("|sh@example.org", false)]
    [InlineData("ada@[127.0.0.1]", false)]
    [InlineData("ada@10.0.0.1", false)]
    [InlineData("root@localhost", false)]
    [InlineData("ada+your.account.is.locked.so.call.us.today.or.visit.www.evil.example@example.org", false)]
    [InlineData("Ada.O'Neil+talk@163.EXAMPLE", true)]
    [InlineData("ada@école.example", true)]
    public void Submit_UnusualAddress_IsAcceptedOnlyIfPlain(string email, bool isAccepted)
    {
        Publish(limit: 1);

        var status = _ledger.Submit(SignUpForms.Create(email: email), s_secret);

        Assert.Equal(isAccepted ? SubmitSignUpStatus.Accepted : SubmitSignUpStatus.Invalid, status);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("adult")]
    public void Confirm_TypeThatHasLeftTheForm_GivesNoTicketAfterTheHold(string? type)
    {
        _ledger.Configure(new(IsPublished: true) { Types = type is null ? [] : [new(type)] }, site: "");
        var form = SignUpForms.Create(type: type);
        Assert.Equal(SubmitSignUpStatus.Accepted, _ledger.Submit(form, s_secret));

        _ledger.Configure(new(IsPublished: true) { Types = [new("child", 1)] }, site: "");
        Reload(SignUpLimits.HoldTime);

        Assert.Equal(ConfirmSignUpStatus.Expired, _ledger.Confirm(form.Id));
        Assert.Empty(_ledger.Claims);
    }

    [Theory]
    [InlineData("adult", ConfirmSignUpStatus.Booked)]
    [InlineData("deleted", ConfirmSignUpStatus.Expired)]
    public void Confirm_HeldTypeThatHasLeftTheForm_IsHonouredIfItExists(string type, ConfirmSignUpStatus expected)
    {
        var hold = new PlaceClaim(Guid.NewGuid(), SignUpState.Held, type, 1, "ada", "home", _now, _now.AddMinutes(1));
        var stored = new PlaceSnapshot(Guid.Empty, new(new SignUpSettings(IsPublished: true))) { Claims = new([hold]) };

        Assert.Equal(expected, new PlaceLedger(stored, s_rules, _now).Confirm(hold.Id));
    }

    [Fact]
    public void Hold_OfTheLastPlaces_CannotBeRenewedAtOnce()
    {
        Publish(limit: 4);
        _ledger.Submit(SignUpForms.Create(places: 4, caller: "attacker"), s_secret);
        Reload(SignUpLimits.HoldTime);

        _ledger.Submit(SignUpForms.Create(places: 4, caller: "attacker"), s_secret);

        Assert.Equal(4, Total.Free);
    }

    [Fact]
    public void Hold_NotConfirmed_GoesToTheWaitingListAndDisappears()
    {
        Publish(limit: 1);
        var form = SignUpForms.Create();
        _ledger.Submit(form, s_secret);
        _ledger.Submit(SignUpForms.Create(), s_secret);
        var waiting = Join(SignUpForms.Create());

        Reload(SignUpLimits.HoldTime);
        Assert.Equal(SignUpState.Offered, Find(waiting).State);
        Reload(SignUpLimits.UnconfirmedLifetime);

        Assert.Empty(_ledger.Claims);
        Assert.False(_ledger.NeedsReminder);
        Assert.Equal(ConfirmSignUpStatus.Expired, _ledger.Confirm(form.Id));
    }

    [Fact]
    public void WaitingList_LargePartiesAtItsHead_DelayOthersForOnePeriod()
    {
        FillWithTickets(4);
        var large = Join(SignUpForms.Create(places: 3));
        Join(SignUpForms.Create(places: 3));
        var small = Join(SignUpForms.Create());

        Publish(limit: 5);
        var newcomer = Join(SignUpForms.Create());
        Assert.Equal(8, Total.Waiting);
        Reload(TimeSpan.FromHours(24));
        Assert.Equal(SignUpState.Offered, Find(small).State);
        Publish(limit: 8);

        Assert.Equal(SignUpState.Offered, Find(large).State);
        Assert.Equal(SignUpState.Waiting, Find(newcomer).State);
    }

    [Fact]
    public void Configure_LowerLimit_HonoursOffers()
    {
        FillWithTickets(1);
        var id = Join(SignUpForms.Create());
        Publish(limit: 2);

        Publish(limit: 1);

        Assert.Equal(ConfirmSignUpStatus.Booked, _ledger.Confirm(id));
        Assert.Equal(0, Total.Free);
    }

    [Fact]
    public void Confirm_OneTypeIsFull_LeavesTheOthersOpen()
    {
        _ledger.Configure(new(IsPublished: true, Limit: 3) { Types = [new("adult"), new("child", 1)] }, site: "");
        Join(SignUpForms.Create(type: "child"));

        Assert.Equal(SignUpState.Waiting, Find(Join(SignUpForms.Create(type: "child"))).State);
        Assert.Equal(SignUpState.Issuing, Find(Join(SignUpForms.Create(places: 2, type: "adult"))).State);
        Assert.Equal(SignUpState.Waiting, Find(Join(SignUpForms.Create(type: "adult"))).State);
    }

    [Fact]
    public void Offers_AsTheEventNears_GetShorterAndStop()
    {
        FillWithTickets(1);
        var first = Join(SignUpForms.Create());
        Join(SignUpForms.Create());

        _tickets.Add(type: null, -1);
        Reload(TimeSpan.FromDays(10) - TimeSpan.FromHours(4));
        Assert.Equal(_now.AddHours(2), Find(first).DueAt);
        Reload(TimeSpan.FromHours(6));

        Assert.Equal(0, Total.Offered);
        Assert.False(_ledger.NeedsReminder);
        Assert.Equal(SubmitSignUpStatus.Closed, _ledger.Submit(SignUpForms.Create(), s_secret));
    }

    [Theory]
    [InlineData(600, 600, true)]
    [InlineData(10, 10, true)]
    [InlineData(-120, 1_440, false)]
    [InlineData(2_880, 1_440, false)]
    public void Offer_EventIsMoved_IsSentOnceMoreIfItMustEndSooner(int startsIn, int minutesLeft, bool isSent)
    {
        Publish(limit: 0);
        var id = Join(SignUpForms.Create());
        Publish(limit: 1);
        _ledger.Complete(id, SignUpState.Offered);
        var (day, start) = _now.AddMinutes(startsIn).UtcDateTime;
        var moved = s_rules with { Event = new("UTC", day, StartTime: start, EndTime: start.AddHours(1)) };

        Reload(TimeSpan.Zero, moved);

        Assert.Equal(_now.AddMinutes(minutesLeft), Find(id).DueAt);
        Assert.Equal(isSent, Find(id).IsMailDue);
        _ledger.Complete(id, SignUpState.Offered);
        Reload(TimeSpan.FromMinutes(1), moved);
        Assert.False(Find(id).IsMailDue);
    }

    [Theory]
    [InlineData(1, SignUpState.Waiting)]
    [InlineData(3, SignUpState.Offered)]
    public void Offer_EventHasStarted_EndsUnlessTheEventLastsSeveralDays(int lastDay, SignUpState expected)
    {
        Publish(limit: 0);
        var id = Join(SignUpForms.Create());
        Publish(limit: 1);
        var running = s_rules.Event with { StartDate = new(2037, 3, 1), EndDate = new(2037, 3, lastDay) };

        Reload(TimeSpan.FromMinutes(20), s_rules with { Event = running });

        Assert.Equal(expected, Find(id).State);
    }

    [Fact]
    public void Complete_InTheSameBatchAsANewcomer_FreesNothing()
    {
        Publish(limit: 1);

        _ledger.Complete(Join(SignUpForms.Create()), SignUpState.Issuing);

        Assert.Equal(SignUpState.Waiting, Find(Join(SignUpForms.Create())).State);
    }

    [Fact]
    public void Pause_AfterALoss_GivesNoPlaceAwayAndKeepsTheWaitingList()
    {
        FillWithTickets(1);
        var waiting = Join(SignUpForms.Create());
        var unconfirmed = SignUpForms.Create();
        _ledger.Submit(unconfirmed, s_secret);
        _tickets.Add(type: null, -1);

        Reload(SignUpLimits.CallerWindow, isPaused: true);

        Assert.Equal(SignUpPhase.Paused, _ledger.GetPlaces().Phase);
        Assert.Equal(SubmitSignUpStatus.Paused, _ledger.Submit(SignUpForms.Create(), s_secret));
        Assert.Equal(ConfirmSignUpStatus.Paused, _ledger.Confirm(unconfirmed.Id));
        _ledger.Withdraw(unconfirmed.Id);
        Assert.Equal(SignUpState.Waiting, Find(waiting).State);
        Assert.True(_ledger.NeedsReminder);
        Reload(TimeSpan.Zero);
        Assert.Equal(SignUpState.Offered, Find(waiting).State);
    }

    private void Publish(int limit) => _ledger.Configure(new(IsPublished: true, Limit: limit), site: "");

    private void FillWithTickets(int count)
    {
        Publish(count);
        _tickets.Add(type: null, count);
        Reload(TimeSpan.Zero);
    }

    private void Reload(TimeSpan after, EntryRules? rules = null, bool isPaused = false)
    {
        _now += after;
        var stored = new PlaceSnapshot(Guid.Empty, _ledger.Setup)
        {
            IsPaused = isPaused,
            Claims = new(_ledger.Claims),
            Tickets = new(_tickets),
        };
        _ledger = new(stored, rules ?? s_rules, _now);
    }

    private Guid Join(SubmitSignUp form)
    {
        Assert.Equal(SubmitSignUpStatus.Accepted, _ledger.Submit(form, s_secret));
        _ledger.Confirm(form.Id);
        return form.Id;
    }

    private PlaceClaim Find(Guid id) => _ledger.Claims.Single(claim => claim.Id == id);
}
