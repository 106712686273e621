namespace Actors.Tallying.Sources;

/// <summary>Decides who gets an event's places at one moment, and collects the changes. It does no I/O.</summary>
/// <remarks>
/// Whatever frees a place serves the waiting list at once, so a newcomer sees only what that leaves. It gives no place
/// in a session that the snapshot lacks. <see cref="Assess"/> is the one test of who may have a place.
/// </remarks>
internal sealed class PlaceLedger
{
    private readonly PlaceSnapshot _stored;
    private readonly EntryRules _rules;
    private readonly DateTimeOffset _now;

    /// <summary>The one session of an event without sessions has the empty ID.</summary>
    private readonly Dictionary<Guid, SessionLedger> _sessions;
    private readonly ILookup<string, OwnedPlace> _ticketsByMailbox;
    private readonly HashSet<Guid> _candidates = [];

    /// <summary>The places of the sign-ups that this ledger completed, which the snapshot has not counted.</summary>
    private readonly PlaceTally _completed = new();
    private readonly List<OwnedPlace> _completedTickets = [];
    private SignUpPhase _scheduledPhase;

    public PlaceLedger(PlaceSnapshot stored, EntryRules rules, DateTimeOffset now)
    {
        _stored = stored;
        _rules = rules;
        _now = now;
        _ticketsByMailbox = stored
            .OwnedTickets.Where(ticket => !AreTimesOver(ticket.TicketType))
            .ToLookup(ticket => ticket.Mailbox, StringComparer.Ordinal);
        _sessions = stored.HasSessions
            ? stored.Sessions.ToDictionary(
                session => session.Id,
                session => new SessionLedger(this, session, rules, now)
            )
            : new() { [Guid.Empty] = new(this, session: null, rules, now) };
        Setup = stored.Setup;
        Book.ResetChanges();
        Book.ListExpired(now).ForEach(Expire);

        // A session that is called off keeps its waiting list until the notice to it has been requested.
        var ended = stored.Sessions.Where(session => now >= session.End).Select(session => session.Id);
        foreach (var session in ended.Concat(stored.MissingSessions))
        {
            Close(session);
        }

        ApplySetup();
    }

    public SignUpSetup Setup { get; private set; }

    public DateTimeOffset Now => _now;

    public ClaimBook Book => _stored.Claims;

    public PlaceChanges Changes => Book.Changes;

    public IEnumerable<PlaceClaim> Claims => Book.All;

    /// <summary>
    /// The waiting parties whose turn came. The decisions hold only if the snapshot has the tickets of all of them.
    /// </summary>
    public IReadOnlySet<Guid> Candidates => _candidates;

    /// <summary>Whether something can become due without a command.</summary>
    public bool NeedsReminder =>
        Claims.Any(claim => IsRunning || claim is not { State: SignUpState.Waiting, Caller: "", SessionId: null });

    public SignUpPhase Phase =>
        _stored.IsPaused && _scheduledPhase == SignUpPhase.Open ? SignUpPhase.Paused : _scheduledPhase;

    public bool IsServing => IsRunning && !_stored.IsPaused;

    private bool IsRunning =>
        _scheduledPhase is not (SignUpPhase.Unpublished or SignUpPhase.EventOver or SignUpPhase.CalledOff);

    private SignUpSettings Settings => Setup.Settings;

    public void Configure(SignUpSettings settings, string site)
    {
        Setup = new(settings, site, EventHours.GetEventWindow(_rules)?.From);
        ApplySetup();
    }

    public void FollowMove(SignUpTimes times) => Configure(times.ApplyTo(Settings), Setup.Site);

    /// <remarks>
    /// Anyone can type an address, so nothing here may depend on its other places. Confirming assesses those.
    /// </remarks>
    public SubmitSignUpStatus Submit(SubmitSignUp form, CertificateSecret secret)
    {
        if (Book.ListForm(form.Id).Count > 0)
        {
            return SubmitSignUpStatus.Accepted;
        }

        if (Phase != SignUpPhase.Open)
        {
            return Phase == SignUpPhase.Paused ? SubmitSignUpStatus.Paused : SubmitSignUpStatus.Closed;
        }

        if (!SignUpRules.IsValid(form, Settings, _rules) || FindChosenSessions(form) is not { } sessions)
        {
            return SubmitSignUpStatus.Invalid;
        }

        if (sessions.Exists(session => form.Places > session.CountFree(form.Type) && !CanWait(session)))
        {
            return SubmitSignUpStatus.Full;
        }

        var caller = CallerRules.HashCaller(secret, form.Caller);
        var recent = Book.ListByCaller(caller);
        if (
            !sessions.TrueForAll(session => CallerRules.MayTake(recent, form.Places, form.Type, session))
            || !TryMakeRoom(sessions.Count)
        )
        {
            return SubmitSignUpStatus.TooMany;
        }

        AddClaims(form, sessions, caller, secret);
        return SubmitSignUpStatus.Accepted;
    }

    /// <summary>Returns the sign-ups of a form that have no hold, and would now join a waiting list.</summary>
    /// <remarks>Unlike <see cref="Review"/>, it changes nothing and ignores the address's other sign-ups.</remarks>
    public List<Guid> ListWaitingOnly(Guid form) =>
        [
            .. Book.ListForm(form)
                .Where(claim =>
                    claim.State == SignUpState.Unconfirmed
                    && FindSession(claim.SessionId) is { } session
                    && claim.Places > session.CountFree(claim.TicketType)
                    && CanWait(session)
                )
                .Select(claim => claim.Id),
        ];

    /// <inheritdoc cref="ISignUpGrain.ReviewAsync"/>
    public ImmutableArray<SignUpOutlook> Review(Guid id)
    {
        List<SignUpOutlook> outlooks = [];
        List<PlaceClaim> accepted = [];
        foreach (var claim in ListForm(id).Where(claim => !claim.IsConfirmed()))
        {
            var (wanted, status) = Decide(claim, accepted);
            outlooks.Add(new(claim.Id, status, claim.Places - wanted.Places));
            if (status is ConfirmSignUpStatus.Booked or ConfirmSignUpStatus.Waiting)
            {
                accepted.Add(wanted);
            }
            else if (IsOwnersRefusal(status))
            {
                Release(claim);
            }
        }

        return [.. outlooks];
    }

    /// <inheritdoc cref="ISignUpGrain.ConfirmAsync"/>
    public ConfirmSignUpStatus Confirm(Guid id)
    {
        if (Book.Find(id) is { State: SignUpState.Offered } offer)
        {
            return Confirm(offer);
        }

        // An offer for another session of the form is accepted by itself.
        return ListForm(id)
            .ConvertAll(claim => claim.State == SignUpState.Offered ? ConfirmSignUpStatus.Waiting : Confirm(claim))
            .DefaultIfEmpty(ConfirmSignUpStatus.Expired)
            .Min();
    }

    /// <inheritdoc cref="ISignUpGrain.GivePlaceAsync"/>
    public ConfirmSignUpStatus GivePlace(Guid id)
    {
        if (Book.Find(id) is not { State: SignUpState.Waiting or SignUpState.Offered } claim)
        {
            return ConfirmSignUpStatus.Expired;
        }

        var (wanted, refusal) = Assess(claim, accepted: []);
        if (!_stored.IsActive || refusal == ConfirmSignUpStatus.Expired)
        {
            return ConfirmSignUpStatus.Closed;
        }

        if (refusal is not null)
        {
            return refusal.Value;
        }

        SaveAndServe(wanted.MoveTo(SignUpState.Issuing) with { QueueNumber = 0 });
        return ConfirmSignUpStatus.Booked;
    }

    /// <inheritdoc cref="ISignUpGrain.CloseAsync"/>
    public void Close(Guid? session)
    {
        var claims = session is null
            ? Claims
            : Enum.GetValues<SignUpState>().SelectMany(state => Book.List(session, state));
        claims.Where(claim => claim.State < SignUpState.Issuing).ToList().ForEach(Book.Delete);
    }

    /// <summary>Deletes a waiting sign-up, or all that is unconfirmed of an unconfirmed one's form.</summary>
    public void Withdraw(Guid id)
    {
        if (Book.Find(id) is { State: < SignUpState.Issuing } claim)
        {
            var withdrawn = claim.IsConfirmed() ? [claim] : Book.ListForm(id).FindAll(other => !other.IsConfirmed());
            withdrawn.ForEach(DeleteAndServe);
        }
    }

    /// <summary>Deletes a sign-up whose session was called off before it got its tickets.</summary>
    public void Abandon(Guid id)
    {
        if (Book.Find(id) is { State: SignUpState.Issuing } claim)
        {
            Book.Delete(claim);
        }
    }

    /// <summary>Records that the tickets or the email of a state exist, unless the sign-up has moved on.</summary>
    public void Complete(Guid id, SignUpState state)
    {
        if (Book.Find(id) is not { } claim || claim.State != state)
        {
            return;
        }

        if (state != SignUpState.Issuing)
        {
            Book.Save(claim with { IsMailDue = false });
            return;
        }

        if (claim.FormerSessionId is not null)
        {
            // The tickets stay in their own sign-ups, and the snapshot has counted them in their new session.
            DeleteAndServe(claim);
            return;
        }

        Book.Save(claim.MoveTo(SignUpState.Booked).WithNames([]));
        _completed.Add(claim.TicketType, claim.Places, claim.SessionId);
        _completedTickets.AddRange(OwnedPlace.From(claim));
    }

    /// <inheritdoc cref="ISignUpGrain.GetPlacesAsync" path="/remarks"/>
    public SignUpPlaces GetPlaces()
    {
        var types = SignUpPageRules.GetOfferedTypes(Settings, _rules).Select(type => AddUp(type.Id));
        return FindSession(id: null)?.GetPlaces() ?? new(Phase, AddUp(type: null), [.. types]);

        PlaceCount AddUp(string? type) =>
            new(
                type,
                Limit: null,
                Tickets: 0,
                Book.CountPlacesInAllSessions(SignUpState.Held, type),
                Book.CountPlacesInAllSessions(SignUpState.Offered, type),
                Book.CountPlacesInAllSessions(SignUpState.Waiting, type),
                Free: null
            );
    }

    public ImmutableDictionary<Guid, SignUpPlaces> GetPlaces(IEnumerable<Guid> sessions) =>
        sessions
            .Distinct()
            .Where(id => FindSession(id) is not null)
            .ToImmutableDictionary(id => id, id => _sessions[id].GetPlaces());

    /// <summary>Counts the places that are taken for good, including those whose tickets are being issued.</summary>
    public int CountTickets(string? type, Guid? session) =>
        _stored.Tickets.Places.Get(type, session)
        + _stored.TicketsWithoutSession.Get(type, session)
        - _stored.TicketsBeingIssued.Get(type, session)
        + Book.CountPlaces(SignUpState.Issuing, type, session)
        + _completed.Get(type, session);

    /// <inheritdoc cref="SignUpPlaces.TicketsWithoutSession"/>
    public int CountTicketsWithoutSession(Guid? session) => _stored.TicketsWithoutSession.Get(type: null, session);

    public bool CanWait(SessionLedger session) =>
        Settings.HasWaitingList && session.HasOffers && Book.Count(SignUpState.Waiting) < SignUpLimits.MaxWaiting;

    /// <summary>Assesses a waiting party whose turn has come, and adds it to <see cref="Candidates"/>.</summary>
    public PlaceAssessment AssessCandidate(PlaceClaim claim)
    {
        _candidates.Add(claim.Id);
        return Assess(claim, accepted: []);
    }

    /// <summary>
    /// Decides whether a party may have places, and for whom. Confirming, offering, accepting, giving and changing a
    /// date all ask this, and differ only in whether the page must be open and a place free.
    /// </summary>
    /// <param name="accepted">Unconfirmed claims that would be confirmed before it.</param>
    public PlaceAssessment Assess(PlaceClaim claim, List<PlaceClaim> accepted)
    {
        if (FindSession(claim.SessionId) is not { IsUpcoming: true } session)
        {
            return new(claim, ConfirmSignUpStatus.Closed);
        }

        // A hold or an offer outlasts its type's removal from the form, but not its deletion or its times.
        var hasLeftForm = !SignUpPageRules.IsOffered(claim.TicketType, Settings, _rules);
        if (!session.Admits(claim.TicketType) || (hasLeftForm && claim.State == SignUpState.Unconfirmed))
        {
            return new(claim, ConfirmSignUpStatus.Expired);
        }

        var ahead = Book.ListByMailbox(claim.Mailbox).Where(other => other.IsAheadOf(claim) && MayGetTickets(other));
        var others = ahead.Concat(accepted).ToList();

        // A ticket that is changing its date counts once, as part of that claim.
        var leaving = others.Append(claim).SelectMany(other => other.ListFormerTickets()).Cast<Guid?>().ToHashSet();
        List<OwnedPlace> owned =
        [
            .. ListTickets(claim.Mailbox).Where(ticket => ticket.IsBlocked || !leaving.Contains(ticket.Certificate)),
            .. _completedTickets.Where(ticket => ticket.Mailbox == claim.Mailbox),
            .. others.SelectMany(OwnedPlace.From),
        ];
        return OwnerRules.Apply(claim, owned, Settings);
    }

    public SessionLedger? FindSession(Guid? id) =>
        id == Guid.Empty ? null : _sessions.GetValueOrDefault(id ?? Guid.Empty);

    /// <summary>Returns a mailbox's upcoming tickets, if the snapshot has them.</summary>
    public IEnumerable<OwnedPlace> ListTickets(string mailbox) => _ticketsByMailbox[mailbox];

    private static bool IsOwnersRefusal(ConfirmSignUpStatus status) =>
        status
            is ConfirmSignUpStatus.AlreadySignedUp
                or ConfirmSignUpStatus.HasTicket
                or ConfirmSignUpStatus.LimitReached
                or ConfirmSignUpStatus.Blocked;

    private bool AreTimesOver(string? type) =>
        _rules.FindType(type) is not null && !SignUpPageRules.IsUsable(type, _rules, _now);

    private void ApplySetup()
    {
        _scheduledPhase = _stored.IsActive ? SignUpPageRules.GetPhase(Settings, _rules, _now) : SignUpPhase.Unpublished;
        foreach (var session in _sessions.Values)
        {
            session.ExpireOffers();
            session.ServeWaitingList();
        }
    }

    /// <summary>Returns a form's sessions, or null unless all of them can be booked.</summary>
    private List<SessionLedger>? FindChosenSessions(SubmitSignUp form)
    {
        var chosen = form.Sessions.Distinct().Cast<Guid?>().DefaultIfEmpty().Select(FindSession).ToList();
        var open = chosen.OfType<SessionLedger>().Where(session => session.Admits(form.Type)).ToList();
        return open.Count == chosen.Count ? open : null;
    }

    private void AddClaims(SubmitSignUp form, List<SessionLedger> sessions, string caller, CertificateSecret secret)
    {
        var mailbox = SignUpRules.HashMailbox(secret, form.Email);
        var answers = SignUpAnswers.ToPairs(Settings, form.Answers);
        var disclosed = SignUpAnswers.ListQuestions(Settings, form.Disclosed);
        foreach (var (index, session) in sessions.Index())
        {
            var id = index == 0 ? form.Id : secret.GetAttendeeId($"sign-up-session:{form.Id:N}:{session.Id:N}");
            var claim = new PlaceClaim(id, SignUpState.Unconfirmed, form.Type, form.Places, mailbox, caller, _now)
            {
                SessionId = session.Id,
                FormId = index == 0 ? null : form.Id,
            }.WithNames([form.Name, .. form.OtherNames]);
            var free = session.CountFree(form.Type);
            var isHeld = CallerRules.MayHold(Book.ListByCaller(caller), claim, free, Settings.MaxPlaces);
            Changes.Added[id] = new(form, answers, disclosed, SignUpTickets.GetBooking(secret, id).Id);
            Book.Save(isHeld ? claim.MoveTo(SignUpState.Held, _now + SignUpLimits.HoldTime) : claim);
        }
    }

    /// <summary>The earliest sessions come first, so that it is the later ones that exceed a mailbox's limit.</summary>
    private List<PlaceClaim> ListForm(Guid id) =>
        [.. Book.ListForm(id).OrderBy(claim => FindSession(claim.SessionId)?.Start).ThenBy(claim => claim.Id)];

    private ConfirmSignUpStatus Confirm(PlaceClaim claim)
    {
        if (claim.State >= SignUpState.Issuing)
        {
            return ConfirmSignUpStatus.Booked;
        }

        if (IsServing && !claim.IsConfirmed())
        {
            Book.ListByMailbox(claim.Mailbox).FindAll(other => IsHoldOfSameRequest(other, claim)).ForEach(Release);
        }

        var (wanted, status) = Decide(claim, accepted: []);
        switch (status)
        {
            case ConfirmSignUpStatus.Booked:
                SaveAndServe(wanted.MoveTo(SignUpState.Issuing) with { QueueNumber = 0 });
                break;
            case ConfirmSignUpStatus.Waiting when !claim.IsConfirmed():
                SaveAndServe(wanted.MoveTo(SignUpState.Waiting) with { QueueNumber = Book.LastQueueNumber + 1 });
                break;
            case ConfirmSignUpStatus.Expired:
                DeleteAndServe(claim);
                break;
            // A waiting party keeps its position, because a block or a ticket can end.
            case var refusal when IsOwnersRefusal(refusal) && claim.State != SignUpState.Waiting:
                Release(claim);
                break;
        }

        return status;
    }

    /// <summary>Another caller's hold stays, because its end would reveal the confirmation.</summary>
    private static bool IsHoldOfSameRequest(PlaceClaim other, PlaceClaim claim) =>
        other.State == SignUpState.Held
        && other.Id != claim.Id
        && other.Caller == claim.Caller
        && other.SessionId == claim.SessionId
        && NameKey.AreSame(other.ListNames()[0], claim.ListNames()[0]);

    /// <summary>Returns what confirming a claim would do, and the claim without its repeated places.</summary>
    /// <param name="accepted">Unconfirmed claims that would be confirmed before it.</param>
    private (PlaceClaim Wanted, ConfirmSignUpStatus Status) Decide(PlaceClaim claim, List<PlaceClaim> accepted)
    {
        var (wanted, refusal) = Assess(claim, accepted);
        if (!IsRunning || refusal == ConfirmSignUpStatus.Closed)
        {
            return (claim, ConfirmSignUpStatus.Closed);
        }

        if (_stored.IsPaused)
        {
            return (claim, ConfirmSignUpStatus.Paused);
        }

        var session = FindSession(claim.SessionId)!;
        var status = claim.State switch
        {
            SignUpState.Held or SignUpState.Offered => ConfirmSignUpStatus.Booked,
            SignUpState.Waiting => ConfirmSignUpStatus.Waiting,
            _ when wanted.Places <= session.CountFree(claim.TicketType) => ConfirmSignUpStatus.Booked,
            _ => CanWait(session) ? ConfirmSignUpStatus.Waiting : ConfirmSignUpStatus.Full,
        };
        return (wanted, refusal ?? status);
    }

    private bool MayGetTickets(PlaceClaim claim) =>
        claim.State switch
        {
            SignUpState.Waiting or SignUpState.Offered => FindSession(claim.SessionId) is { HasOffers: true } session
                && session.Admits(claim.TicketType),
            var state => state == SignUpState.Issuing,
        };

    private void Release(PlaceClaim claim) =>
        SaveAndServe(claim.MoveTo(SignUpState.Unconfirmed) with { QueueNumber = 0 });

    private void SaveAndServe(PlaceClaim claim)
    {
        Book.Save(claim);
        FindSession(claim.SessionId)?.ServeWaitingList();
    }

    private void DeleteAndServe(PlaceClaim claim)
    {
        Book.Delete(claim);
        FindSession(claim.SessionId)?.ServeWaitingList();
    }

    private void Expire(PlaceClaim claim)
    {
        var age = _now - claim.CreatedAt;
        if (!claim.IsConfirmed() && age >= SignUpLimits.UnconfirmedLifetime)
        {
            Book.Delete(claim);
            return;
        }

        var next = claim.State == SignUpState.Held ? claim.MoveTo(SignUpState.Unconfirmed) : claim;
        Book.Save(age >= SignUpLimits.CallerWindow ? next with { Caller = "" } : next);
    }

    /// <summary>At the limit of unconfirmed sign-ups, drops the oldest, unless they are from the last hour.</summary>
    private bool TryMakeRoom(int count)
    {
        var unconfirmed = Book.Count(SignUpState.Unconfirmed) + Book.Count(SignUpState.Held);
        var excess = unconfirmed + count - SignUpLimits.MaxUnconfirmed;
        if (excess <= 0)
        {
            return true;
        }

        var old = Claims.Where(claim => !claim.IsConfirmed() && _now - claim.CreatedAt >= SignUpLimits.CallerWindow);
        var dropped = old.OrderBy(claim => claim.CreatedAt).Take(excess).ToList();
        dropped.ForEach(Book.Delete);
        return dropped.Count == excess;
    }
}
