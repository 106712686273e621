namespace Actors.Tallying.Sources;

/// <summary>Decides who gets an event's places at one moment, and collects the changes. It does no I/O.</summary>
/// <remarks>Whatever frees a place serves the waiting list at once, so a newcomer sees only what that leaves.</remarks>
internal sealed class PlaceLedger
{
    private readonly PlaceSnapshot _stored;
    private readonly EntryRules _rules;
    private readonly DateTimeOffset _now;
    private readonly DateTimeOffset? _latestDeadline;
    private readonly Dictionary<Guid, PlaceClaim> _claims = [];
    private readonly HashSet<string> _bookedMailboxes;
    private readonly PlaceTally _claimed = new();

    /// <summary>The free places that are kept for waiting parties that need more.</summary>
    private PlaceTally _saved = new();

    public PlaceLedger(PlaceSnapshot stored, EntryRules rules, DateTimeOffset now)
    {
        _stored = stored;
        _rules = rules;
        _now = now;
        _latestDeadline = SignUpRules.GetLatestOfferDeadline(rules, now);
        _bookedMailboxes = new(stored.BookedMailboxes, StringComparer.Ordinal);
        Setup = stored.Setup;
        foreach (var claim in stored.Claims)
        {
            _claims.Add(claim.Id, claim);
            _claimed.Add(claim.TicketType, claim.CountTakenPlaces());
            Expire(claim);
        }

        ServeWaitingList();
    }

    public SignUpSetup Setup { get; private set; }

    public PlaceChanges Changes { get; } = new();

    public IEnumerable<PlaceClaim> Claims => _claims.Values;

    /// <summary>Whether something can become due without a command.</summary>
    public bool NeedsReminder =>
        Claims.Any(claim => IsRunning || claim is not { State: SignUpState.Waiting, Caller: "" });

    private SignUpSettings Settings => Setup.Settings;

    private SignUpPhase ScheduledPhase =>
        _stored.IsActive ? SignUpPageRules.GetPhase(Settings, _rules, _now) : SignUpPhase.Unpublished;

    private SignUpPhase Phase =>
        _stored.IsPaused && ScheduledPhase == SignUpPhase.Open ? SignUpPhase.Paused : ScheduledPhase;

    private bool IsRunning => ScheduledPhase is not (SignUpPhase.Unpublished or SignUpPhase.EventOver);

    private bool IsServing => IsRunning && !_stored.IsPaused;

    public void Configure(SignUpSettings settings, string site)
    {
        Setup = new(settings, site, EventHours.GetEventWindow(_rules)?.From);
        ServeWaitingList();
    }

    public void FollowMove(SignUpTimes times) => Configure(times.ApplyTo(Settings), Setup.Site);

    public SubmitSignUpStatus Submit(SubmitSignUp form, CertificateSecret secret)
    {
        if (_claims.ContainsKey(form.Id))
        {
            return SubmitSignUpStatus.Accepted;
        }

        if (Phase != SignUpPhase.Open)
        {
            return Phase == SignUpPhase.Paused ? SubmitSignUpStatus.Paused : SubmitSignUpStatus.Closed;
        }

        if (!SignUpRules.IsValid(form, Settings, _rules))
        {
            return SubmitSignUpStatus.Invalid;
        }

        var mailbox = secret.HashForSignUp($"mailbox:{SignUpRules.GetMailbox(form.Email)}");
        var caller = secret.HashForSignUp($"caller:{form.Caller}");
        var claim = new PlaceClaim(form.Id, SignUpState.Unconfirmed, form.Type, form.Places, mailbox, caller, _now);
        var free = CountFree(form.Type);
        if (form.Places > free && !CanWait())
        {
            return SubmitSignUpStatus.Full;
        }

        var recent = Claims.Where(other => other.Caller == caller).ToList();
        if (!CallerRules.MaySubmit(recent, GetLimit(form.Type) ?? Settings.Limit) || !TryMakeRoom())
        {
            return SubmitSignUpStatus.TooMany;
        }

        var answers = Settings.Questions.Zip(form.Answers, (question, text) =>
            new TextPair(question.Text, text.Trim())
        );
        Changes.Added[form.Id] = new(form, [.. answers], SignUpTickets.GetBooking(secret, form.Id).Id);
        var isHeld = CallerRules.MayHold(recent, form.Places, free);
        Save(isHeld ? claim.MoveTo(SignUpState.Held, _now + SignUpLimits.HoldTime) : claim);
        return SubmitSignUpStatus.Accepted;
    }

    /// <param name="hasTicket">Whether the address has a ticket from another source.</param>
    public ConfirmSignUpStatus Confirm(Guid id, bool hasTicket = false) =>
        _claims.GetValueOrDefault(id) switch
        {
            null => ConfirmSignUpStatus.Expired,
            { State: >= SignUpState.Issuing } => ConfirmSignUpStatus.Booked,
            _ when !IsRunning => ConfirmSignUpStatus.Closed,
            _ when _stored.IsPaused => ConfirmSignUpStatus.Paused,
            var claim when hasTicket => RefuseSecondTicket(claim),
            { State: SignUpState.Waiting } => ConfirmSignUpStatus.Waiting,
            { State: SignUpState.Offered } offer => Book(offer),
            var unconfirmed => ConfirmAddress(unconfirmed),
        };

    public ConfirmSignUpStatus GivePlace(Guid id) =>
        _claims.GetValueOrDefault(id) is { State: SignUpState.Waiting or SignUpState.Offered } claim
            ? Book(claim)
            : ConfirmSignUpStatus.Expired;

    public void Close(Guid? session) =>
        Claims
            .Where(claim => claim.State < SignUpState.Issuing && (session is null || claim.SessionId == session))
            .ToList()
            .ForEach(Delete);

    public void Withdraw(Guid id)
    {
        if (_claims.GetValueOrDefault(id) is { State: < SignUpState.Issuing } claim)
        {
            Delete(claim);
            ServeWaitingList();
        }
    }

    /// <summary>Records that the tickets or the email of a state exist, unless the sign-up has moved on.</summary>
    public void Complete(Guid id, SignUpState state)
    {
        if (!_claims.TryGetValue(id, out var claim) || claim.State != state)
        {
            return;
        }

        if (state != SignUpState.Issuing)
        {
            Save(claim with { IsMailDue = false });
            return;
        }

        // The snapshot has not counted these tickets, so their places stay claimed in this ledger.
        Save(claim.MoveTo(SignUpState.Booked));
        _claimed.Add(claim.TicketType, claim.Places);
        _bookedMailboxes.Add(claim.Mailbox);
    }

    public SignUpPlaces GetPlaces() =>
        new(
            Phase,
            Count(type: null),
            [.. SignUpPageRules.GetOfferedTypes(Settings, _rules).Select(type => Count(type.Id))]
        );

    private ConfirmSignUpStatus ConfirmAddress(PlaceClaim claim)
    {
        if (!IsTypeAvailable(claim))
        {
            Withdraw(claim.Id);
            return ConfirmSignUpStatus.Expired;
        }

        var sameMailbox = Claims.Where(other => other.Mailbox == claim.Mailbox && other.Id != claim.Id).ToList();
        if (
            _bookedMailboxes.Contains(claim.Mailbox)
            || sameMailbox.Exists(other => other.IsConfirmed() && other.State != SignUpState.Booked)
        )
        {
            ReleaseHold(claim);
            return ConfirmSignUpStatus.AlreadySignedUp;
        }

        // The form was sent twice. Another caller's hold stays, because its end would reveal this confirmation.
        sameMailbox.FindAll(other => other.Caller == claim.Caller).ForEach(ReleaseHold);
        if (claim.State == SignUpState.Held || claim.Places <= CountFree(claim.TicketType))
        {
            return Book(claim);
        }

        if (!CanWait())
        {
            return ConfirmSignUpStatus.Full;
        }

        Save(claim.MoveTo(SignUpState.Waiting) with { QueueNumber = Claims.Max(other => other.QueueNumber) + 1 });
        if (CountFree(claim.TicketType) > 0)
        {
            ServeWaitingList();
        }

        return ConfirmSignUpStatus.Waiting;
    }

    /// <summary>A hold outlasts its type's removal from the form, but not its deletion.</summary>
    private bool IsTypeAvailable(PlaceClaim claim) =>
        claim.State == SignUpState.Held
            ? claim.TicketType is null || _rules.FindType(claim.TicketType) is not null
            : SignUpPageRules.IsOffered(claim.TicketType, Settings, _rules);

    private ConfirmSignUpStatus RefuseSecondTicket(PlaceClaim claim)
    {
        Save(claim.MoveTo(SignUpState.Unconfirmed) with { QueueNumber = 0 });
        ServeWaitingList();
        return ConfirmSignUpStatus.HasTicket;
    }

    private ConfirmSignUpStatus Book(PlaceClaim claim)
    {
        Save(claim.MoveTo(SignUpState.Issuing) with { QueueNumber = 0 });
        return ConfirmSignUpStatus.Booked;
    }

    private void ReleaseHold(PlaceClaim claim)
    {
        if (claim.State == SignUpState.Held)
        {
            Save(claim.MoveTo(SignUpState.Unconfirmed));
            ServeWaitingList();
        }
    }

    private void Expire(PlaceClaim claim)
    {
        var age = _now - claim.CreatedAt;
        var isDue = _now >= claim.DueAt;
        var isAbandoned = !claim.IsConfirmed() && age >= SignUpLimits.UnconfirmedLifetime;
        if (isAbandoned || (isDue && claim.State == SignUpState.Offered && IsServing))
        {
            Delete(claim);
            return;
        }

        var next = claim.State switch
        {
            SignUpState.Held when isDue => claim.MoveTo(SignUpState.Unconfirmed),

            // The offer could not be accepted while the page was off or paused, so the party keeps its position.
            SignUpState.Offered when isDue => claim.MoveTo(SignUpState.Waiting) with { IsMailDue = false },

            // The event was brought forward. The new deadline is emailed like a new offer.
            SignUpState.Offered when claim.DueAt > _latestDeadline && IsServing => claim.MoveTo(
                SignUpState.Offered,
                _latestDeadline
            ),
            _ => claim,
        };
        Save(age >= SignUpLimits.CallerWindow ? next with { Caller = "" } : next);
    }

    /// <summary>
    /// Offers free places in order. For a party that needs more, they are saved for as long as an offer lasts. They
    /// then go to smaller parties, and the large one keeps its position.
    /// </summary>
    private void ServeWaitingList()
    {
        _saved = new();
        if (!IsServing)
        {
            return;
        }

        var nothingSaved = new PlaceTally();
        var deadline = SignUpRules.GetOfferDeadline(Settings, _rules, _now);
        var waiting = Claims.Where(claim => claim.State == SignUpState.Waiting && FitsLimits(claim));
        foreach (var claim in waiting.OrderBy(claim => claim.QueueNumber).ToList())
        {
            var free = CountFree(claim.TicketType);
            if (claim.Places <= free)
            {
                Save(claim.MoveTo(SignUpState.Offered, deadline));
                continue;
            }

            // The periods of all parties run together, so that several large ones do not add up their delays.
            var hasIdlePlaces = CountFree(claim.TicketType, nothingSaved) > 0;
            DateTimeOffset? savedUntil = hasIdlePlaces ? claim.DueAt ?? deadline : null;
            Save(claim with { DueAt = savedUntil });
            _saved.Add(claim.TicketType, _now < savedUntil ? free : 0);
        }
    }

    /// <summary>At the limit of unconfirmed sign-ups, drops the oldest, unless it is from the last hour.</summary>
    private bool TryMakeRoom()
    {
        if (Claims.Count(claim => !claim.IsConfirmed()) < SignUpLimits.MaxUnconfirmed)
        {
            return true;
        }

        var oldest = Claims.Where(claim => !claim.IsConfirmed()).MinBy(claim => claim.CreatedAt)!;
        if (_now - oldest.CreatedAt < SignUpLimits.CallerWindow)
        {
            return false;
        }

        Delete(oldest);
        return true;
    }

    private bool CanWait() =>
        Settings.HasWaitingList && Claims.Count(other => other.State == SignUpState.Waiting) < SignUpLimits.MaxWaiting;

    private bool FitsLimits(PlaceClaim claim) =>
        !(claim.Places > Settings.Limit || claim.Places > GetLimit(claim.TicketType));

    /// <summary>A type that has left the form has no places, so that its waiting list is not served.</summary>
    private int? GetLimit(string? type) =>
        type is null
            ? Settings.Limit
            : Settings.Types.FirstOrDefault(offered => offered.Id == type, new(type, Limit: 0)).Limit;

    private int CountFree(string? type) => CountFree(type, _saved);

    private int CountFree(string? type, PlaceTally saved)
    {
        return Math.Max(0, Math.Min(CountLeft(scope: null), CountLeft(type)));

        int CountLeft(string? scope) =>
            (GetLimit(scope) ?? SignUpLimits.MaxLimit) - CountTaken(scope) - saved.Get(scope);
    }

    private int CountTaken(string? type) => _stored.Tickets.Places.Get(type) + _claimed.Get(type);

    private PlaceCount Count(string? type)
    {
        var held = Sum(SignUpState.Held);
        var offered = Sum(SignUpState.Offered);
        int? free = (GetLimit(type) ?? Settings.Limit) is null ? null : CountFree(type);
        return new(
            type,
            GetLimit(type),
            CountTaken(type) - held - offered,
            held,
            offered,
            Sum(SignUpState.Waiting),
            free
        );

        int Sum(SignUpState state) =>
            Claims
                .Where(claim => claim.State == state && (type is null || claim.TicketType == type))
                .Sum(claim => claim.Places);
    }

    private void Save(PlaceClaim claim)
    {
        var previous = _claims.GetValueOrDefault(claim.Id);
        if (claim != previous)
        {
            _claimed.Add(claim.TicketType, claim.CountTakenPlaces() - (previous?.CountTakenPlaces() ?? 0));
            _claims[claim.Id] = claim;
            Changes.Saved[claim.Id] = claim;
        }
    }

    private void Delete(PlaceClaim claim)
    {
        _claimed.Add(claim.TicketType, -claim.CountTakenPlaces());
        _claims.Remove(claim.Id);
        Changes.Deleted.Add(claim.Id);
    }
}
