namespace Actors.Tallying.Tests.Rules;

/// <summary>Tests <see cref="PlaceLedger"/> with three weekly sessions of two places.</summary>
public sealed class SessionPlacesTests
{
    private const string Parent = "roy@example.org";
    private static readonly CertificateSecret s_secret = new([.. new byte[32]]);
    private static readonly DateTimeOffset s_start = new(2037, 1, 7, 14, 0, 0, TimeSpan.Zero);
    private static readonly EntryRules s_rules = EntryRules.CreateDefault("UTC") with
    {
        Types = [new("child"), new("first", Windows: [new(s_start, s_start.AddHours(1))])],
    };

    private readonly EventSession[] _weeks = [CreateSession(0), CreateSession(7), CreateSession(14)];
    private readonly ClaimBook _claims = new([]);
    private readonly List<OwnedPlace> _owned = [];
    private SignUpSettings _settings = new(IsPublished: true, Limit: 1);
    private DateTimeOffset _now = s_start.AddDays(-3);

    [Fact]
    public void Confirm_SeveralDates_BooksOrWaitsForEachByItself()
    {
        Join(CreateForm(1) with { Places = 2 });
        var form = CreateForm(0, 1, 2);

        Assert.Equal(ConfirmSignUpStatus.Booked, Join(form));

        Assert.Equal([SignUpState.Issuing, SignUpState.Waiting, SignUpState.Issuing], ListStates(form));
        Assert.Equal((1, 0, 1), (Count(0).Free, Count(1).Free, Count(2).Free));
    }

    [Fact]
    public void Confirm_AChildAgainWithASibling_AddsOnlyTheSibling()
    {
        Join(CreateForm(0) with { Name = "Léa Roy", Email = Parent });
        var both = CreateForm(0, 1) with { Name = "LEA ROY", Email = Parent, Places = 2, OtherNames = ["Tom Roy"] };

        Join(both);

        Assert.Equal(["Tom Roy"], _claims.Find(both.Id)!.ListNames());
        Assert.Equal((2, 2), (Count(0).Tickets, Count(1).Tickets));
    }

    [Fact]
    public void Review_BeyondTheLimitOfTheAddress_EndsOnlyTheHoldThatCannotSucceed()
    {
        _settings = _settings with { MaxUpcomingPlaces = 2 };
        Join(CreateForm(0) with { Email = Parent });
        var form = CreateForm(2, 1) with { Email = "roy+more@example.org" };
        Load().Submit(form, s_secret);
        Assert.Equal([SignUpState.Held, SignUpState.Held], ListStates(form));

        var outlooks = Load().Review(form.Id);

        Assert.Equal(
            [ConfirmSignUpStatus.Booked, ConfirmSignUpStatus.LimitReached],
            outlooks.Select(date => date.Status)
        );
        Assert.Equal([SignUpState.Held, SignUpState.Unconfirmed], ListStates(form));
    }

    [Fact]
    public void Confirm_InTheBatchThatCompletesTheSamePlace_IsARepeat()
    {
        var first = CreateForm(0) with { Email = Parent };
        var second = CreateForm(0) with { Email = Parent };
        Join(first);
        var ledger = Load();
        ledger.Submit(second, s_secret);

        ledger.Complete(first.Id, SignUpState.Issuing);

        Assert.Equal(ConfirmSignUpStatus.AlreadySignedUp, ledger.Confirm(second.Id));
    }

    [Fact]
    public void Submit_FromOneNetwork_IsLimitedAcrossSessions()
    {
        var statuses = Enumerable
            .Range(0, 90)
            .Select(number => Load().Submit(CreateForm(number % 3) with { Caller = "attacker" }, s_secret))
            .ToList();

        Assert.Equal(SignUpLimits.SignUpsPerCaller, statuses.Count(status => status == SubmitSignUpStatus.Accepted));
        Assert.Equal(1, Load().GetPlaces().Total.Held);
    }

    [Fact]
    public void Submit_NetworkBeyondItsAllowance_StillGetsHalfOfAnotherSession()
    {
        _weeks[0] = _weeks[0] with { Places = 100 };
        for (var visitor = 0; visitor < SignUpLimits.SignUpsPerCaller; visitor++)
        {
            Join(CreateForm(0) with { Caller = "museum" });
        }

        Assert.Equal(ConfirmSignUpStatus.Booked, Join(CreateForm(1) with { Caller = "museum" }));
        Assert.Equal(SubmitSignUpStatus.TooMany, Load().Submit(CreateForm(1) with { Caller = "museum" }, s_secret));
    }

    [Fact]
    public void Submit_OneFormForWholeSessions_HoldsOnlyOneFullParty()
    {
        Load().Submit(CreateForm(0, 1, 2) with { Places = 2 }, s_secret);

        Assert.Equal(_settings.MaxPlaces, Load().GetPlaces().Total.Held);
    }

    [Fact]
    public void GivePlace_ToAnAddressWithABlockedTicket_IsRefused()
    {
        var claim = _claims.Find(JoinWaitingList().Id)!;
        _owned.Add(new(claim.Mailbox, _weeks[1].Id, TicketType: null, "Tom", IsBlocked: true));

        Assert.Equal(ConfirmSignUpStatus.Blocked, Load().GivePlace(claim.Id));
    }

    [Theory]
    [InlineData(0, false, ConfirmSignUpStatus.HasTicket)]
    [InlineData(1, true, ConfirmSignUpStatus.Blocked)]
    public void EveryWayToAPlace_PersonWhoMayHaveNone_IsRefusedAlike(
        int week,
        bool isBlocked,
        ConfirmSignUpStatus refusal
    )
    {
        var first = JoinWaitingList();
        var second = JoinWaitingList();
        var mailbox = _claims.Find(first.Id)!.Mailbox;
        var ticket = new OwnedPlace(mailbox, _weeks[week].Id, null, first.Name, IsFromSignUp: false, isBlocked);
        _owned.Add(ticket);
        _weeks[0] = _weeks[0] with { Places = 1 };

        Assert.Equal(refusal, Load().GivePlace(first.Id));
        Assert.Equal([SignUpState.Waiting], ListStates(first));
        Assert.Equal([SignUpState.Offered], ListStates(second));
        _owned.Clear();
        Load().Withdraw(second.Id);
        Assert.Equal([SignUpState.Offered], ListStates(first));
        _owned.Add(ticket);
        Assert.Equal(refusal, Load().Confirm(first.Id));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void OfferAndGivePlace_OneOfAPartyGotATicket_AreForTheOther(int places)
    {
        _weeks[0] = _weeks[0] with { Places = 0 };
        var form = CreateForm(0) with { Name = "Léa Roy", Places = 2, OtherNames = ["Tom Roy"] };
        Join(form);
        _owned.Add(new(_claims.Find(form.Id)!.Mailbox, _weeks[0].Id, TicketType: null, "Léa Roy"));
        _weeks[0] = _weeks[0] with { Places = 2 * places };

        Assert.Equal(places, Count(0).Offered);
        Assert.Equal(ConfirmSignUpStatus.Booked, Load().GivePlace(form.Id));
        Assert.Equal(["Tom Roy"], _claims.Find(form.Id)!.ListNames());
    }

    [Fact]
    public void Confirm_AgainWhileWaitingWithAnotherTicket_KeepsThePosition()
    {
        var claim = _claims.Find(JoinWaitingList().Id)!;
        _owned.Add(new(claim.Mailbox, _weeks[0].Id, TicketType: null, claim.ListNames()[0], IsFromSignUp: false));

        Assert.Equal(ConfirmSignUpStatus.HasTicket, Load().Confirm(claim.Id));

        var kept = _claims.Find(claim.Id)!;
        Assert.Equal((SignUpState.Waiting, claim.QueueNumber), (kept.State, kept.QueueNumber));
    }

    [Fact]
    public void Offer_TwoWaitingClaimsForOneName_GoesToTheFirstOnly()
    {
        var first = _claims.Find(JoinWaitingList().Id)!;
        var second = first with { Id = Guid.NewGuid(), QueueNumber = first.QueueNumber + 1 };
        _claims.Save(second);
        _weeks[0] = _weeks[0] with { Places = 2 };

        Assert.Equal(ConfirmSignUpStatus.Booked, Load().Confirm(first.Id));
        Assert.Equal(SignUpState.Waiting, _claims.Find(second.Id)!.State);
    }

    [Fact]
    public void Submit_WithoutAnUpcomingSession_IsRefused()
    {
        _now = _weeks[0].End;
        _weeks[1] = _weeks[1] with { IsCalledOff = true };
        SubmitSignUp[] forms =
        [
            CreateForm(),
            CreateForm(0, 2),
            CreateForm(1),
            CreateForm() with
            {
                Sessions = [Guid.Empty],
            },
        ];

        Assert.All(forms, form => Assert.Equal(SubmitSignUpStatus.Invalid, Load().Submit(form, s_secret)));
        Assert.Empty(_claims.All);
    }

    [Fact]
    public void Type_WithALimitOrTimes_AppliesThemToEachSession()
    {
        _settings = _settings with { Types = [new("child", 1), new("first")] };

        Assert.Equal(ConfirmSignUpStatus.Booked, Join(CreateForm(0) with { Type = "child" }));
        Assert.Equal(ConfirmSignUpStatus.Booked, Join(CreateForm(1) with { Type = "child" }));
        Assert.Equal(ConfirmSignUpStatus.Waiting, Join(CreateForm(1) with { Type = "child" }));
        Assert.Equal(SubmitSignUpStatus.Invalid, Load().Submit(CreateForm(1) with { Type = "first" }, s_secret));
    }

    [Fact]
    public void Type_WhoseTimesAreOver_IsNeitherBookedNorOffered()
    {
        _settings = new(IsPublished: true, Limit: 0) { Types = [new("child"), new("first")] };
        var form = SignUpForms.Create(type: "first");
        Load(hasSessions: false).Submit(form, s_secret);
        Load(hasSessions: false).Confirm(form.Id);

        _now = s_start.AddHours(1);
        _settings = _settings with { Limit = 5 };

        Assert.Equal(
            SubmitSignUpStatus.Invalid,
            Load(hasSessions: false).Submit(SignUpForms.Create(type: "first"), s_secret)
        );
        Assert.Equal([SignUpState.Waiting], ListStates(form));
    }

    [Fact]
    public void Offer_ShortlyBeforeTheSession_EndsAtItsStartAndLeavesAtItsEnd()
    {
        var form = JoinWaitingList();
        _now = s_start.AddMinutes(-10);
        _weeks[0] = _weeks[0] with { Places = 1 };
        Assert.Equal(s_start, Load().Book.Find(form.Id)!.DueAt);

        _now = s_start;
        Assert.Equal(ConfirmSignUpStatus.Waiting, Load().Confirm(form.Id));

        _now = _weeks[0].End;
        Assert.Empty(Load().Claims);
    }

    [Fact]
    public void CallOff_FreesPlaces_OffersNoneAndKeepsTheListUntilItIsClosed()
    {
        var form = JoinWaitingList();

        _weeks[0] = _weeks[0] with { Places = 5, IsCalledOff = true };

        Assert.Equal(ConfirmSignUpStatus.Closed, Load().GivePlace(form.Id));
        Load().Close(_weeks[1].Id);
        Assert.Equal([SignUpState.Waiting], ListStates(form));
        Load().Close(_weeks[0].Id);
        Assert.Empty(_claims.All);
    }

    [Fact]
    public void GivePlace_ToTheSecondInLine_BooksItOverTheLimit()
    {
        JoinWaitingList();
        var second = JoinWaitingList();

        Assert.Equal(ConfirmSignUpStatus.Booked, Load().GivePlace(second.Id));
        Assert.Equal((1, 1), (Count(0).Tickets, Count(0).Waiting));
    }

    private static EventSession CreateSession(int day) =>
        new(Guid.NewGuid(), s_start.AddDays(day), s_start.AddDays(day).AddHours(2), Places: 2);

    private SubmitSignUp CreateForm(params int[] weeks) =>
        SignUpForms.Create() with
        {
            Sessions = [.. weeks.Select(week => _weeks[week].Id)],
        };

    private PlaceLedger Load(bool hasSessions = true)
    {
        var stored = new PlaceSnapshot(Guid.Empty, new(_settings))
        {
            Claims = _claims,
            OwnedTickets = [.. _owned],
            HasSessions = hasSessions,
            Sessions = [.. _weeks],
        };
        return new(stored, s_rules, _now);
    }

    private ConfirmSignUpStatus Join(SubmitSignUp form)
    {
        Assert.Equal(SubmitSignUpStatus.Accepted, Load().Submit(form, s_secret));
        return Load().Confirm(form.Id);
    }

    private SubmitSignUp JoinWaitingList()
    {
        _weeks[0] = _weeks[0] with { Places = 0 };
        var form = CreateForm(0);
        Assert.Equal(ConfirmSignUpStatus.Waiting, Join(form));
        return form;
    }

    private PlaceCount Count(int week) => Load().GetPlaces([_weeks[week].Id]).Values.Single().Total;

    private IEnumerable<SignUpState> ListStates(SubmitSignUp form) =>
        _claims
            .ListForm(form.Id)
            .OrderBy(claim => Array.FindIndex(_weeks, week => week.Id == claim.SessionId))
            .Select(claim => claim.State);
}
