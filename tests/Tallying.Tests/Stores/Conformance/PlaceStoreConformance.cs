namespace Actors.Tallying.Tests.Stores;

/// <summary>Tests <see cref="PlaceStore"/> and <see cref="SignUpStore"/>.</summary>
public abstract class PlaceStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Campaign = "talk";

    private readonly CertificateSecret _secret = new([.. new byte[32]]);

    private static DateTimeOffset Now => DateTimeOffset.UnixEpoch.AddYears(60);

    private PlaceStore Store => Storage.GetService<PlaceStore>();

    private TicketOriginStore Origins => Storage.GetService<TicketOriginStore>();

    private SignUpStore SignUps => Storage.GetService<SignUpStore>();

    private SignUpAnswerStore Answers => Storage.GetService<SignUpAnswerStore>();

    [Fact]
    public async Task Answers_DisclosedAndThenMadePrivate_AreShownInBetweenAndPublishedEachTime()
    {
        await PublishAsync();
        var signUp = await FindAsync(await JoinAsync(SignUpForms.Create()));
        var ticket = await SaveTicketAsync(new Booking(signUp.Booking, "S-1"));
        var details = new ShownDetails(["diet"]);
        await Answers.SaveAsync(signUp with { Answers = [new("Diet", "Vegan"), new("Bus", "")] }, Cancellation);
        var saved = Assert.Single(await Answers.ListUnpublishedAsync(Campaign, limit: 9, Cancellation));
        Assert.Equal([new("Diet", 1)], await Answers.CountPrivateAsync(Campaign, details, Cancellation));
        Assert.Equal("", await ReadShownAsync());

        await Answers.DiscloseAsync(Campaign, "Diet", Cancellation);
        await Answers.MarkPublishedAsync(saved, Cancellation);

        Assert.Equal("Vegan", await ReadShownAsync());
        Assert.Empty(await Answers.CountPrivateAsync(Campaign, details, Cancellation));
        Assert.Single(await Answers.ListUnpublishedAsync(Campaign, limit: 9, Cancellation));
        await Answers.MarkPublishedAsync((await Answers.MakePrivateAsync(signUp.Id, Cancellation))!, Cancellation);
        Assert.Equal("", await ReadShownAsync());
        Assert.Empty(await Answers.ListUnpublishedAsync(Campaign, limit: 9, Cancellation));

        async Task<string> ReadShownAsync() =>
            (await Storage.GetService<ShownAnswerStore>().ReadAsync(Campaign, [ticket], details, Cancellation)).Find(
                ticket,
                "diet"
            );
    }

    [Fact]
    public async Task Read_AfterAScanOfAValidTicket_ReusesTheCount()
    {
        await PublishAsync();
        var ticket = await SaveTicketAsync();
        var before = await ReadAsync();

        await new SampleScans(Storage) { Campaign = Campaign }.EnterAsync(ticket);
        var after = await ReadAsync(before);

        Assert.Same(before.Tickets.Places, after.Tickets.Places);
        Assert.True(after.Tickets.LastEvent > before.Tickets.LastEvent);
    }

    [Fact]
    public async Task IsFromSignUp_ATicketThatWasTransferredOutOfItsBooking_StillKnowsItsOrigin()
    {
        await PublishAsync();
        var booking = SignUpTickets.GetBooking(_secret, await JoinAsync(SignUpForms.Create()));
        var former = await SaveTicketAsync(booking, isRevoked: true, "Ada");
        var current = await SaveTicketAsync(name: "Bob");

        await Storage.ContinueTicketAsync(former, current, isTransfer: true);

        Assert.True(await Origins.IsFromSignUpAsync(current, Cancellation));
        Assert.False(await Origins.IsFromSignUpAsync(await SaveTicketAsync(), Cancellation));
    }

    [Fact]
    public async Task IsFromSignUp_OnceRecorded_OutlivesTheSignUp()
    {
        await PublishAsync();
        var id = await JoinAsync(SignUpForms.Create());
        await ApplyAsync(ledger => ledger.Complete(id, SignUpState.Issuing));
        var booking = SignUpTickets.GetBooking(_secret, id);
        var transferred = await SaveTicketAsync(booking);
        var kept = await SaveTicketAsync(booking);
        var fromStaff = await SaveTicketAsync();

        await Storage.GetService<TicketStore>().MarkReplacementStartedAsync(transferred, Cancellation);
        await Storage.GetService<TicketStore>().MarkReplacementStartedAsync(fromStaff, Cancellation);
        Assert.True(await Storage.GetService<SignUpRecordStore>().TryDeleteAsync(id, Cancellation));
        Assert.True(await Origins.IsFromSignUpAsync(transferred, Cancellation));
        Assert.False(await Origins.IsFromSignUpAsync(fromStaff, Cancellation));

        await Origins.MarkFromSignUpAsync(Campaign, booking.Id, Cancellation);
        Assert.True(await Origins.IsFromSignUpAsync(kept, Cancellation));
    }

    [Fact]
    public async Task Read_ForASignUp_FindsOnlyTheTicketsOfItsAddress()
    {
        await PublishAsync();
        await SaveTicketAsync(BookingRules.Create(_secret, "B-1", "Ada", "Ada@example.org"), name: "Tom");
        var bob = await SaveTicketAsync(BookingRules.Create(_secret, "B-2", "Bob", "bob@example.org"), name: "Bob");
        var id = await JoinAsync(SignUpForms.Create(email: "ada@EXAMPLE.org"));

        var owned = Assert.Single((await ReadAsync(scope: PlaceScope.ForSignUp(id))).OwnedTickets);

        Assert.Equal(("Tom", false), (owned.Name, owned.IsFromSignUp));
        Assert.Equal([owned], (await ReadAsync(scope: new() { Candidates = [id] })).OwnedTickets);
        Assert.False(await Origins.IsRecipientBlockedAsync(bob, Now, Cancellation));
    }

    [Fact]
    public async Task Read_AfterANewTicket_AddsItToWhatItKnowsUntilASignUpIsErased()
    {
        await PublishAsync();
        await SaveTicketAsync();
        var waiting = await JoinAsync(SignUpForms.Create());
        var before = await ReadAsync();

        await SaveTicketAsync();
        var after = await ReadAsync(await ReadAsync(before));

        Assert.Same(before.Claims, after.Claims);
        Assert.Same(before.Tickets.Places, after.Tickets.Places);
        Assert.Equal(2, after.Tickets.Places.Get(type: null));
        Assert.True(await Storage.GetService<SignUpRecordStore>().TryDeleteAsync(waiting, Cancellation));
        Assert.Empty((await ReadAsync(after)).Claims.All);
    }

    [Fact]
    public async Task Session_OfABookedSignUp_FollowsItsCurrentTickets()
    {
        var first = new EventSession(Guid.NewGuid(), Now.AddDays(1), Now.AddDays(2));
        var second = Guid.NewGuid();
        await Storage.GetService<EventSessionStore>().AddAsync(Campaign, [first], Cancellation);
        await PublishAsync();
        var signUp = await FindAsync(await JoinAsync(SignUpForms.Create() with { Sessions = [first.Id] }));
        await ApplyAsync(ledger => ledger.Complete(signUp.Id, SignUpState.Issuing));
        var booking = new Booking(signUp.Booking, "S-1");
        Assert.Equal(first.Id, (await FindAsync(signUp.Id)).SessionId);

        var moved = await SaveTicketAsync(booking, isRevoked: true, session: second);
        Assert.Equal(1, await CountUnusedAsync());
        var lost = await SaveTicketAsync(booking, isRevoked: true, session: first.Id);
        await Storage.ContinueTicketAsync(lost, moved, isTransfer: false);
        Assert.Equal(second, (await FindAsync(signUp.Id)).SessionId);

        await SaveTicketAsync(booking, session: second);
        Assert.Equal((0, 1), (await CountListedAsync(first.Id), await CountListedAsync(second)));

        await SaveTicketAsync(booking, session: first.Id);
        Assert.Equal((1, 1), (await CountListedAsync(first.Id), await CountListedAsync(second)));
        Assert.Equal(first.Id, (await FindAsync(signUp.Id)).SessionId);

        async Task<int> CountListedAsync(Guid session) =>
            (await SignUps.ListAsync(Campaign, session, [], new ListQuery(), Cancellation)).Items.Count;

        ValueTask<int> CountUnusedAsync() =>
            Storage.GetService<ScheduleStore>().CountUnusedAsync(Campaign, new(Now, first.End), Cancellation);
    }

    [Fact]
    public async Task Queries_FormForTwoSessions_KeepThemApartAndShareTheAnswers()
    {
        var full = new EventSession(Guid.NewGuid(), Now.AddDays(1), Now.AddDays(2), Places: 1);
        var free = new EventSession(Guid.NewGuid(), Now.AddDays(3), Now.AddDays(4), Places: 1);
        await Storage.GetService<EventSessionStore>().AddAsync(Campaign, [full, free], Cancellation);
        await PublishAsync();
        await SaveTicketAsync();
        await SaveTicketAsync(session: full.Id);

        var id = await JoinAsync(SignUpForms.Create() with { Sessions = [full.Id, free.Id] });
        var later = await JoinAsync(SignUpForms.Create() with { Sessions = [free.Id] });
        await Answers.SaveAsync(await FindAsync(id) with { Answers = [new("Diet", "Vegan")] }, Cancellation);

        var form = await SignUps.ListFormAsync(Campaign, id, Cancellation);
        Assert.Equal([SignUpState.Waiting, SignUpState.Issuing], form.Select(signUp => signUp.State));
        Assert.All(form, signUp => Assert.Equal("Vegan", Assert.Single(signUp.Answers).Value));
        var answers = await SignUps.ListAnswersAsync(Campaign, [form[1].Booking], Cancellation);
        Assert.Equal("Vegan", Assert.Single(answers).Value[0].Value);
        Assert.Equal(1, await SignUps.GetPositionAsync(await FindAsync(later), Cancellation));
        Assert.Equal(free.Id, Assert.Single((await ReadAsync(scope: PlaceScope.ForSignUp(later))).Tickets.Sessions));
    }

    [Fact]
    public async Task Read_EntryUploadedAfterTheCancellation_TakesThePlaceUntilItIsUndone()
    {
        await PublishAsync();
        var scans = new SampleScans(Storage) { Campaign = Campaign };
        var ticket = await SaveTicketAsync(isRevoked: true);
        var cancelled = await ReadAsync();

        var entry = await scans.EnterAsync(ticket);
        var used = await ReadAsync(cancelled);
        await scans.UndoAsync(entry);
        var undone = await ReadAsync(used);

        Assert.Equal(1, used.Tickets.Places.Get(type: null));
        Assert.Equal(0, undone.Tickets.Places.Get(type: null));
    }

    [Fact]
    public async Task Write_ByDuplicateActivations_GivesTheLastPlaceOnce()
    {
        await PublishAsync();
        var snapshots = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => ReadAsync()));

        var written = await Task.WhenAll(
            snapshots.Select(stored => TryWriteAsync(stored, ledger => ledger.Submit(SignUpForms.Create(), _secret)))
        );

        Assert.Single(written, isWritten => isWritten);
        Assert.Equal(SignUpState.Held, Assert.Single((await ReadAsync()).Claims.All).State);
    }

    [Fact]
    public async Task Read_TicketsBeingIssuedOrReplaced_CountsEachPlaceOnce()
    {
        await PublishAsync();
        var id = await JoinAsync(SignUpForms.Create());
        await SaveTicketAsync(SignUpTickets.GetBooking(_secret, id));
        await SaveTicketAsync(isRevoked: true);
        var lost = await SaveTicketAsync(isRevoked: true);
        await Storage.GetService<TicketStore>().MarkReplacementStartedAsync(lost, Cancellation);

        Assert.Equal(2, CreateLedger(await ReadAsync()).GetPlaces().Total.Tickets);
        await ApplyAsync(ledger => ledger.Complete(id, SignUpState.Issuing));
        Assert.Equal(2, CreateLedger(await ReadAsync()).GetPlaces().Total.Tickets);
    }

    [Fact]
    public async Task Queries_SignUpsInSeveralStates_FindThem()
    {
        await PublishAsync();
        var booked = await JoinAsync(SignUpForms.Create(email: "ada@example.org"));
        var booking = SignUpTickets.GetBooking(_secret, booked);
        await SaveTicketAsync(booking, name: "Ada Lovelace");
        await ApplyAsync(ledger => ledger.Complete(booked, SignUpState.Issuing));
        var repeated = await JoinAsync(SignUpForms.Create(email: "Ada@example.org"));
        var first = await JoinAsync(SignUpForms.Create());
        var second = await JoinAsync(SignUpForms.Create());

        var own = await SignUps.ListForOwnerAsync(await FindAsync(repeated), Now, Cancellation);
        Assert.Equal([SignUpState.Unconfirmed, SignUpState.Booked], own.Select(signUp => signUp.State));
        Assert.Equal(booked, (await SignUps.FindByBookingAsync(Campaign, booking.Id, Cancellation))!.Id);
        Assert.True(await Origins.IsSignUpBookingAsync(Campaign, booking.Id, Cancellation));
        Assert.False(await Origins.IsSignUpBookingAsync(Campaign, Guid.NewGuid(), Cancellation));
        Assert.Equal(2, await SignUps.GetPositionAsync(await FindAsync(second), Cancellation));
        Assert.Empty((await SignUps.ListAsync(Campaign, Guid.NewGuid(), [], new ListQuery(), Cancellation)).Items);
        var waiting = await SignUps.ListAsync(Campaign, [SignUpState.Waiting], new ListQuery(), Cancellation);
        Assert.Equal([first, second], waiting.Items.Select(signUp => signUp.Id));
        await ApplyAsync(ledger => ledger.Withdraw(first));
        Assert.Null(await SignUps.FindAsync(Campaign, first, Cancellation));
        Assert.Empty(await Storage.GetService<SignUpPageStore>().ListListedEventsAsync(Cancellation));
    }

    [Fact]
    public async Task Retention_DeletesSignUpsWithoutTicketsAndOldWaitingOnes()
    {
        var records = Storage.GetService<SignUpRecordStore>();
        await PublishAsync();
        var booked = await JoinAsync(SignUpForms.Create());
        var waiting = await JoinAsync(SignUpForms.Create());
        Assert.False(await records.TryDeleteAsync(booked, Cancellation));
        await SaveTicketAsync();
        await ApplyAsync(ledger => ledger.Complete(booked, SignUpState.Issuing));

        Assert.Equal(1, await records.DeleteObsoleteAsync(DateTimeOffset.UnixEpoch, Cancellation));

        var left = Assert.Single(await records.SearchAsync(TextFilter.None, _ => true, Cancellation));
        Assert.Equal(waiting, left.Id);
        Assert.Equal(0, await records.CountCertificatesAsync(left, Cancellation));
        Assert.Equal(1, await records.DeleteObsoleteAsync(left.CreatedAt.AddDays(1), Cancellation));
    }

    [Fact]
    public async Task Retention_OfAPartyThatWaitsForASession_CountsFromItsEnd()
    {
        var records = Storage.GetService<SignUpRecordStore>();
        var session = new EventSession(Guid.NewGuid(), Now.AddDays(30), Now.AddDays(31), Places: 1);
        await Storage.GetService<EventSessionStore>().AddAsync(Campaign, [session], Cancellation);
        await SaveTicketAsync(session: session.Id);
        await PublishAsync();
        await JoinAsync(SignUpForms.Create() with { Sessions = [session.Id] });

        Assert.Equal(0, await records.DeleteObsoleteAsync(session.End, Cancellation));

        var lifecycles = Storage.GetService<CampaignLifecycleStore>();
        await lifecycles.SaveAsync(Campaign, new(PostponedUntil: Now.AddDays(500)), Cancellation);
        Assert.Equal(0, await records.DeleteObsoleteAsync(session.End.AddDays(1), Cancellation));

        await lifecycles.SaveAsync(Campaign, new(PostponedUntil: Storage.Clock.GetUtcNow()), Cancellation);
        Assert.Equal(1, await records.DeleteObsoleteAsync(session.End.AddDays(1), Cancellation));
    }

    [Fact]
    public async Task Read_TicketForEverySessionThatIsBeingReplaced_KeepsItsPlace()
    {
        var session = new EventSession(
            Guid.NewGuid(),
            Storage.Clock.GetUtcNow(),
            Storage.Clock.GetUtcNow().AddHours(1)
        );
        await Storage.GetService<EventSessionStore>().AddAsync(Campaign, [session], Cancellation);
        await SaveTicketAsync(scope: SessionScope.Every);
        await SaveTicketAsync(scope: SessionScope.Any);
        await SaveTicketAsync(isRevoked: true, scope: SessionScope.Every);
        var replaced = await SaveTicketAsync(isRevoked: true, scope: SessionScope.Every);
        await Storage.GetService<TicketStore>().MarkReplacementStartedAsync(replaced, Cancellation);

        var stored = await ReadAsync(scope: PlaceScope.ForSession(session.Id));

        Assert.Equal(2, stored.TicketsWithoutSession.Get(type: null, session.Id));
        Assert.Equal(
            2,
            await Storage
                .GetService<SessionPlaceStore>()
                .CountAwaitedAsync(Campaign, EntryRules.CreateDefault("UTC"), session, [Guid.NewGuid()], Cancellation)
        );
    }

    private static PlaceLedger CreateLedger(PlaceSnapshot stored) => new(stored, EntryRules.CreateDefault("UTC"), Now);

    private async Task<SignUp> FindAsync(Guid id) => (await SignUps.FindAsync(Campaign, id, Cancellation))!;

    private Task PublishAsync() => ApplyAsync(ledger => ledger.Configure(new(IsPublished: true, Limit: 1), site: ""));

    private async Task<Guid> JoinAsync(SubmitSignUp form)
    {
        await ApplyAsync(ledger => ledger.Submit(form, _secret), new() { Sessions = form.Sessions });
        await ApplyAsync(ledger => ledger.Confirm(form.Id), PlaceScope.ForSignUp(form.Id));
        return form.Id;
    }

    private Task<PlaceSnapshot> ReadAsync(PlaceSnapshot? known = null, PlaceScope? scope = null) =>
        Store.ReadAsync(Campaign, EntryRules.CreateDefault("UTC"), scope ?? PlaceScope.None, known, Cancellation);

    private async Task ApplyAsync(Action<PlaceLedger> command, PlaceScope? scope = null) =>
        Assert.True(await TryWriteAsync(await ReadAsync(scope: scope), command));

    private Task<bool> TryWriteAsync(PlaceSnapshot stored, Action<PlaceLedger> command)
    {
        var ledger = CreateLedger(stored);
        command(ledger);
        return Store.TryWriteAsync(Campaign, stored.Version, ledger, Cancellation);
    }

    private async Task<Guid> SaveTicketAsync(
        Booking? booking = null,
        bool isRevoked = false,
        string name = "",
        Guid? session = null,
        SessionScope scope = SessionScope.NotChosen
    )
    {
        var data = TextPairExtensions.SetField([], HolderKeys.Name, name);
        var ticket = new CertificateInfo(Guid.NewGuid(), Campaign, data, [], null, null, 1, isRevoked, "AC1:");
        await Storage
            .GetService<CertificateStore>()
            .SaveAsync(ticket with { Booking = booking, SessionId = session, Scope = scope, Revision = 1 }, "ABCD1234");
        return ticket.Id;
    }
}
